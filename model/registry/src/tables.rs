//! The parts of a question that its bounds do not affect. Naming one cause asks thousands of questions that differ only
//! in a few values, so the process builds these parts once.

use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError};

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
const MOST_ENTRIES: usize = 2000;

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

impl<P: Tunable> Tables<P> {
    pub(super) fn new() -> Self {
        Self {
            variants: P::variants(),
            mutants: P::mutants(),
            templates: P::templates(),
            schema: schemars::schema_for!(P::Rules).to_value(),
            origins: Cache::default(),
            rule_sets: Cache::default(),
        }
    }

    pub(super) fn family(&self) -> Family<'_> {
        Family { models: const { &[P::NAME] }, variants: &self.variants, fixed: P::FIXED, fixes: Bug::of_kafka() }
    }

    /// See [`Origin::new`].
    pub(super) fn origin(&self, base: &str) -> Result<Arc<Origin<P>>, QuestionError> {
        cached(&self.origins, base.to_owned(), &|| Origin::new(self, base))
    }

    /// See [`RuleSet::new`].
    pub(super) fn rule_set(
        &self,
        origin: &Origin<P>,
        question: &Question,
        returned: Option<&'static Bug>,
    ) -> Result<Arc<RuleSet<P>>, QuestionError> {
        let key = (question.base.clone(), question.rules.clone(), returned.map(|bug| bug.name));
        cached(&self.rule_sets, key, &|| RuleSet::new(self, origin, question, returned))
    }
}

pub(super) type Cache<K, V> = Mutex<HashMap<K, Arc<V>>>;

pub(super) fn cached<K: Eq + Hash, V>(
    cache: &Cache<K, V>,
    key: K,
    build: &dyn Fn() -> Result<V, QuestionError>,
) -> Result<Arc<V>, QuestionError> {
    let entries = || cache.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = entries().get(&key) {
        return Ok(Arc::clone(known));
    }
    let value = Arc::new(build()?);
    let mut entries = entries();
    if entries.len() >= MOST_ENTRIES {
        entries.clear();
    }
    entries.insert(key, Arc::clone(&value));
    Ok(value)
}
