//! The parts of a question that its bounds do not affect. Naming one cause asks thousands of questions that differ only
//! in a few values, so each thread builds these parts once.

use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::hash::Hash;
use std::rc::Rc;

use foldhash::HashMap;
use serde_json::Value;

use super::config::{Question, QuestionError};
use super::origin::Origin;
use super::rule_set::RuleSet;
use fencepost_bugs::Bug;
use fencepost_bugs::design::Family;
use fencepost_engine::harness::tunable::{Tunable, Variant};
use fencepost_engine::protocol::Configuration;

/// A cache starts afresh beyond this many entries, because a server can receive any number of questions.
const MOST_ENTRIES: usize = 500;

/// A question's name, its rules, and the id of the bug that its bounds bring back.
type Rules = (String, Vec<(String, String)>, Option<&'static str>);

pub(super) struct Tables<P: Tunable> {
    pub(super) variants: Vec<Variant>,
    pub(super) mutants: Vec<(P::Mutant, String, &'static str)>,
    /// They are only copied, and never run, so they record no events.
    pub(super) templates: Vec<Configuration<P>>,
    /// The JSON schema of the rules.
    pub(super) schema: Value,
    origins: Cache<String, Origin<P>>,
    rule_sets: Cache<Rules, RuleSet<P>>,
}

thread_local! {
    static BUILT: RefCell<HashMap<TypeId, Rc<dyn Any>>> = RefCell::default();
}

impl<P: Tunable> Tables<P> {
    pub(super) fn get() -> Rc<Self> {
        let build = || -> Rc<dyn Any> {
            let (schema, (origins, rule_sets)) = (schemars::schema_for!(P::Rules).to_value(), Default::default());
            let (variants, mutants, templates) = (P::variants(), P::mutants(), P::templates());
            Rc::new(Self { variants, mutants, templates, schema, origins, rule_sets })
        };
        let tables = BUILT.with_borrow_mut(|built| Rc::clone(built.entry(TypeId::of::<P>()).or_insert_with(build)));
        tables.downcast().unwrap_or_else(|_| unreachable!("each protocol has its own entry"))
    }

    pub(super) fn family(&self) -> Family<'_> {
        Family { models: const { &[P::NAME] }, variants: &self.variants, fixed: P::FIXED, fixes: Bug::of_kafka() }
    }

    /// See [`Origin::new`].
    pub(super) fn origin(&self, base: &str) -> Result<Rc<Origin<P>>, QuestionError> {
        cached(&self.origins, base.to_owned(), &|| Origin::new(self, base))
    }

    /// See [`RuleSet::new`].
    pub(super) fn rule_set(
        &self,
        origin: &Origin<P>,
        question: &Question,
        returned: Option<&'static Bug>,
    ) -> Result<Rc<RuleSet<P>>, QuestionError> {
        let key = (question.base.clone(), question.rules.clone(), returned.map(|bug| bug.name));
        cached(&self.rule_sets, key, &|| RuleSet::new(self, origin, question, returned))
    }
}

type Cache<K, V> = RefCell<HashMap<K, Rc<V>>>;

fn cached<K: Eq + Hash, V>(
    cache: &Cache<K, V>,
    key: K,
    build: &dyn Fn() -> Result<V, QuestionError>,
) -> Result<Rc<V>, QuestionError> {
    if let Some(known) = cache.borrow().get(&key) {
        return Ok(Rc::clone(known));
    }
    let (value, mut cache) = (Rc::new(build()?), cache.borrow_mut());
    if cache.len() >= MOST_ENTRIES {
        cache.clear();
    }
    cache.insert(key, Rc::clone(&value));
    Ok(value)
}
