//! What every question about a protocol starts from. A hunt builds thousands of questions, so each thread builds this once.

use std::any::{Any, TypeId};
use std::cell::{OnceCell, RefCell};
use std::collections::HashMap;
use std::rc::Rc;

use serde_json::Value;

use super::custom::about;
use crate::engine::keys::About;
use crate::engine::protocol::Configuration;
use crate::harness::shared::tunable::{Tunable, Variant};

pub(super) struct Tables<P> {
    pub(super) variants: Vec<Variant>,
    /// They are only copied, and never run, so they record no events.
    pub(super) templates: Vec<Configuration<P>>,
    /// The JSON schema of the rules.
    pub(super) schema: Value,
    /// The bounds of each template, once a question has needed them.
    described: Vec<OnceCell<Vec<About>>>,
}

thread_local! {
    static BUILT: RefCell<HashMap<TypeId, Rc<dyn Any>>> = RefCell::default();
}

impl<P: Tunable> Tables<P> {
    pub(super) fn get() -> Rc<Self> {
        let build = || -> Rc<dyn Any> {
            let schema = schemars::schema_for!(P::Rules).to_value();
            let templates = P::templates();
            let described = vec![OnceCell::new(); templates.len()];
            Rc::new(Self { variants: P::variants(), templates, schema, described })
        };
        let tables = BUILT.with_borrow_mut(|built| Rc::clone(built.entry(TypeId::of::<P>()).or_insert_with(build)));
        tables.downcast().unwrap_or_else(|_| unreachable!("each protocol has its own entry"))
    }

    /// The bounds of the template with this index. Describing them takes longer than most experiments.
    pub(super) fn bounds_of(&self, template: usize) -> &[About] {
        self.described[template].get_or_init(|| about(P::keys(&mut self.templates[template].protocol.bounds())))
    }
}
