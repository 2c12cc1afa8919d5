//! A violation with its configuration, and the experiments that make both smaller.

use std::cell::RefCell;
use std::collections::HashMap;

use fencepost_bugs::Bug;
use fencepost_engine::fair;
use fencepost_engine::keys::{ANY_NAME, text};
use fencepost_engine::limits::{Limits, Silent, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::runs::Shortest;
use fencepost_engine::script::Script;
use fencepost_engine::survey::Strategy;
use fencepost_registry::config::{ComparedConfig, Question};
use fencepost_registry::names::Name;
use fencepost_registry::terms;
use fencepost_registry::{ComparedInstance, GENERAL, Lean, Query, Registry, Until};
use serde_json::Value;

use super::trigger::Steps;
use super::{Repair, repaired, trigger_of};
use crate::search_choice::Engine;

/// The limit of a search that shrinks or attributes a violation.
const EXPERIMENT_STATES: u64 = 150_000;
/// A search for another path under lower bounds stops after this many states.
const LOWERING_STATES: u64 = 15_000;
/// The explicit search stops at the first violation, while the symbolic one must first find all states.
const SYMBOLIC_BEYOND_STATES: u64 = 1_000_000;
/// A budget of `any` is lowered to a number up to this one. No key allows more.
const MOST_BUDGET: u8 = 6;

/// The searches in [`SEARCHED`] are forgotten beyond this number.
const MOST_SEARCHES: usize = 2000;

/// A configuration's name, the wanted property or `None` for all, and the limit of states.
type Search = (String, Option<usize>, Option<u64>);
/// Each violated property, with its steps.
type Violations = Vec<(usize, Script)>;

thread_local! {
    /// Many violations shrink to the same bounds, so their diagnoses repeat each other's searches. Each hunt diagnoses on a
    /// thread of its own, so its counted work does not depend on what ran before it.
    static SEARCHED: RefCell<HashMap<Search, Violations>> = RefCell::default();
}

#[derive(Clone)]
pub struct Case {
    pub question: Question,
    pub config: ComparedConfig,
    /// The index of the violated property, or [`fair::PROPERTY`].
    pub(crate) property: usize,
    pub path: Indices,
    /// True if a search has shown that no shorter path exists within these bounds.
    pub shortest: bool,
    script: Script,
}

impl Case {
    pub fn property_id(&self) -> &'static str {
        if self.is_stall() { fair::NAME } else { self.config.instance.properties()[self.property].id }
    }

    pub(crate) fn property_name(&self) -> &'static str {
        self.config.instance.property_name(self.property_id())
    }

    pub(crate) fn statement(&self) -> &'static str {
        if self.is_stall() { fair::STATEMENT } else { self.config.instance.properties()[self.property].statement }
    }

    /// True if the fair run after the path misses a goal. No search can find such a violation.
    pub fn is_stall(&self) -> bool {
        self.property == fair::PROPERTY
    }

    /// The names of the events in the initial state, and then in each step up to the property's verdict.
    pub fn events(&self) -> Vec<Vec<String>> {
        self.config.instance.events_on(&self.path, self.property)
    }

    /// True if the path has the finding's trigger, and the bounds meet its conditions. In a shrunk case, the bounds allow
    /// only what the path needs.
    pub fn fits(&self, finding: &'static Bug, events: &Steps) -> bool {
        let value_of = |name: &str| self.config.bound(name).as_ref().map(text);
        let is_excepted = super::limits::is_excepted(self.config.model(), events);
        !is_excepted && trigger_of(finding).is_on(events) && terms::meet(finding.needs, &value_of)
    }
}

/// Finds the cause of a violation by experiment.
///
/// It repeats the violation's steps in other configurations, such as the same design with one fix or with smaller
/// bounds, and sees whether the property still fails. Every [`Case`] that it returns violates its property in its own
/// configuration.
pub struct Diagnoser<'a> {
    pub registry: &'a Registry,
    /// `states` limits each search. Without a deadline, the results are the same in every run.
    pub limits: Limits,
    /// The keys that must keep their values.
    pub pinned: Vec<String>,
    /// The story that the violation comes from. Only its runs can then refute a fix.
    pub story: Option<&'a dyn StorySearch>,
    /// False to name what the first experiments find, even on a bug's own steps or on a shorter way to a known cause.
    pub uses_record: bool,
    /// False while it diagnoses another violation on the path of the one in question.
    pub weighs_other_harm: bool,
}

/// A story, as the experiments need it.
pub trait StorySearch: Sync {
    /// A run of the story that violates a property under the rules of `design`. The question has the story's bounds.
    fn violation(&self, diagnoser: &Diagnoser<'_>, design: &Question, property: usize) -> Option<(Question, Script)>;
}

impl<'a> Diagnoser<'a> {
    /// Its searches are short, and their results depend on neither the time nor the memory.
    pub fn quick(registry: &'a Registry) -> Self {
        let limits = Limits { states: Some(EXPERIMENT_STATES), ..Limits::default() };
        Self { registry, limits, pinned: Vec::new(), story: None, uses_record: true, weighs_other_harm: true }
    }

    /// Like [`Self::quick`], for the same story.
    pub(super) fn quickened(&self) -> Self {
        Self { story: self.story, weighs_other_harm: self.weighs_other_harm, ..Self::quick(self.registry) }
    }

    /// Returns `None` if the question is invalid, or the script does not violate the property in it.
    pub fn case(&self, question: Question, property: usize, script: &Script) -> Option<Case> {
        let config =
            self.registry.compared(&Question { walks: Some(Question::EXHAUSTIVE), ..question.clone() }).ok()?;
        let path = config.instance.follow(script, property)?;
        let script = config.instance.script(&path);
        Some(Case { question, config, property, path, shortest: false, script })
    }

    /// The violation of the property with this id at which the path arrives.
    pub fn case_at(&self, instance: &dyn ComparedInstance, path: &Indices, property: &str) -> Option<Case> {
        let (question, script) = (instance.question().clone(), instance.script(path));
        self.case(question, instance.find_property(property).ok()?, &script)
    }

    /// The same steps under another question.
    pub fn moved(&self, case: &Case, question: Question) -> Option<Case> {
        self.case(question, case.property, &case.script)
    }

    /// The violations that the path has of the properties whose ids pass `is_wanted`. If its own passes too, they must
    /// come before its last step.
    pub(super) fn earlier_violations(&self, case: &Case, is_wanted: &dyn Fn(&'static str) -> bool) -> Vec<Case> {
        let model = &case.config.instance;
        let steps = case.path.steps() + usize::from(!is_wanted(case.property_id()));
        let is_earlier = |property| model.follow(&case.script, property).is_some_and(|path| path.steps() < steps);
        let properties = case.config.instance.properties();
        let violated = (0..properties.len()).filter(|index| is_wanted(properties[*index].id) && is_earlier(*index));
        violated.filter_map(|property| self.case(case.question.clone(), property, &case.script)).collect()
    }

    /// True if the same steps still violate the property after the repairs.
    pub fn survives<'r>(&self, case: &Case, repairs: impl IntoIterator<Item = &'r Repair>) -> bool {
        self.moved(case, repaired(&case.question, repairs)).is_some()
    }

    /// The violation of the property that a search still finds after the repairs.
    pub(super) fn remaining<'r>(&self, case: &Case, repairs: impl IntoIterator<Item = &'r Repair>) -> Option<Case> {
        let question = repaired(&case.question, repairs);
        let Some(story) = self.story else {
            let (question, limits) = (Question { walks: Some(Question::EXHAUSTIVE), ..question }, &self.limits);
            let search = || Vec::from_iter(self.searched(question.clone(), case.property, limits));
            return self.once(&question, Some(case.property), limits, &search).pop();
        };
        let (question, script) = story.violation(self, &question, case.property)?;
        self.case(question, case.property, &script)
    }

    /// If only `--unconditional` makes this a violation, returns the condition's words, such as "after an unclean election".
    pub(crate) fn permitted(&self, case: &Case) -> Option<&'static str> {
        let question =
            case.question.unconditional.then(|| Question { unconditional: false, ..case.question.clone() })?;
        let instance = self.registry.compared(&question).ok()?.instance;
        let flags = instance.flags_after(&case.script);
        let mut left = (instance.properties().len()..).zip(instance.conditions());
        let (_, condition) =
            left.find(|(bit, one)| flags.applied >> bit & 1 == 1 && one.properties.contains(&case.property_id()))?;
        (flags.failed >> case.property & 1 == 0).then_some(condition.outside)
    }

    /// The shortest violation, if an exhaustive search finds one within `limits`.
    pub fn searched(&self, question: Question, property: usize, limits: &Limits) -> Option<Case> {
        let question = Question { walks: Some(Question::EXHAUSTIVE), ..question };
        (property != fair::PROPERTY).then(|| self.shortest(&question, property, limits).ok()?)?
    }

    /// The shortest violation, or that of the question's walks if it has some. An error means that it is undecided.
    pub(crate) fn shortest(
        &self,
        question: &Question,
        property: usize,
        limits: &Limits,
    ) -> Result<Option<Case>, StopReason> {
        let strategy = Strategy::Beyond(SYMBOLIC_BEYOND_STATES);
        self.first(
            question,
            property,
            Query { properties: 1 << property, until: Until::AllFail, strategy, lean: Lean::IfExact },
            limits,
        )
    }

    /// The shortest violation, by the search with which `check` decides one property. An error means that it is undecided.
    pub(crate) fn decided(
        &self,
        question: &Question,
        property: usize,
        limits: &Limits,
    ) -> Result<Option<Case>, StopReason> {
        let question = Question { walks: Some(Question::EXHAUSTIVE), ..question.clone() };
        let strategy = Engine::Auto.strategy(None);
        // A patch may read data that its model still declares as dead.
        let is_patched = self.registry.baseline().is_some() && !question.is_unpatched;
        let until = if is_patched && !self.may_forget(&question, property) { Until::AllFail } else { Until::Decided };
        self.first(&question, property, Query { properties: 1 << property, until, strategy, lean: Lean::Never }, limits)
    }

    fn may_forget(&self, question: &Question, property: usize) -> bool {
        let space = self.registry.configure(question).ok().and_then(|config| config.instance.state_space());
        space.is_some_and(|space| space.may_forget(1 << property))
    }

    fn first(
        &self,
        question: &Question,
        property: usize,
        query: Query,
        limits: &Limits,
    ) -> Result<Option<Case>, StopReason> {
        let Ok(config) = self.registry.compared(question) else { return Ok(None) };
        let Some(found) = config.instance.find(query, limits) else {
            let walked = config.instance.local().expect("a review asks its baseline only for searches");
            let Shortest { path, cut, .. } = walked.shortest(property, limits, &Silent);
            let Some(path) = path else { return cut.map_or(Ok(None), Err) };
            return Ok(self.case(question.clone(), property, &config.instance.script(&path)));
        };
        let Some((_, path)) = found.paths.into_iter().find(|(index, _)| *index == property) else {
            return found.counted.cut.map_or(Ok(None), Err);
        };
        let script = config.instance.script(&path);
        Ok(Some(Case { question: question.clone(), config, property, path, shortest: true, script }))
    }

    /// The shortest violation of each property that one search finds within `limits`.
    pub(super) fn violations(&self, question: &Question, limits: &Limits) -> Vec<Case> {
        let search = || {
            let instance = self.registry.compared(question).ok()?.instance;
            let strategy = Strategy::Beyond(EXPERIMENT_STATES);
            let query = Query { properties: u64::MAX, until: Until::AnyFails(0), strategy, lean: Lean::Never };
            let paths = instance.find(query, limits)?.paths.into_iter();
            Some(
                paths
                    .filter_map(|(property, path)| self.case(question.clone(), property, &instance.script(&path)))
                    .collect(),
            )
        };
        self.once(question, None, limits, &|| search().unwrap_or_default())
    }

    /// The result of `search`, which runs only if this thread has not yet searched the configuration for `property`.
    fn once(
        &self,
        question: &Question,
        property: Option<usize>,
        limits: &Limits,
        search: &dyn Fn() -> Vec<Case>,
    ) -> Vec<Case> {
        let Ok(config) = self.registry.compared(question) else { return Vec::new() };
        let key = (config.instance.name().to_owned(), property, limits.states);
        if let Some(known) = SEARCHED.with_borrow(|searched| searched.get(&key).cloned()) {
            // Another question can have led to this configuration.
            return known
                .iter()
                .filter_map(|(property, script)| self.case(question.clone(), *property, script))
                .collect();
        }
        let cases = search();
        if limits.stopped().is_none() && limits.memory_bytes.is_none() {
            SEARCHED.with_borrow_mut(|searched| {
                if searched.len() >= MOST_SEARCHES {
                    searched.clear();
                }
                searched.insert(key, cases.iter().map(|case| (case.property, case.script.clone())).collect());
            });
        }
        cases
    }

    /// Drops the steps and lowers the bounds that the violation does not need.
    pub fn lowered(&self, case: Case) -> Case {
        self.lowered_while(case, &|_| true)
    }

    /// Like [`Self::lowered`], but takes only the smaller violations that pass `is_alike`.
    pub(super) fn lowered_while(&self, mut case: Case, is_alike: &dyn Fn(&Case) -> bool) -> Case {
        let same_repair = self.same_repair(&case);
        let same_cause = |other: &Case| same_repair(other) && is_alike(other);
        let script = case.config.instance.shortened(&case.script, case.property);
        case = self.case(case.question.clone(), case.property, &script).filter(&same_cause).unwrap_or(case);
        self.lower(case, &|case, question| self.moved(case, question).filter(&same_cause))
    }

    /// Like [`Self::lowered`], but searches for other paths that are shorter or need lower bounds.
    pub(crate) fn shrunk(&self, case: Case) -> Case {
        let same_cause = self.same_repair(&case);
        let searched =
            |case: &Case, question, limits: &Limits| self.searched(question, case.property, limits).filter(&same_cause);
        let case = searched(&case, case.question.clone(), &self.limits).map_or(case, |shortest| self.lowered(shortest));
        let limits = Limits { states: Some(LOWERING_STATES), ..self.limits.clone() };
        let case = self.lower(case, &|case, question| searched(case, question, &limits));
        searched(&case, case.question.clone(), &self.limits).unwrap_or(case)
    }

    /// Returns a test that the repair which stops this violation also stops another. A smaller violation of the same
    /// property often has a different cause.
    fn same_repair<'b>(&'b self, case: &Case) -> impl Fn(&Case) -> bool + use<'a, 'b> {
        let repair = Repair::all(&case.config).into_iter().find(|repair| !self.survives(case, [repair]));
        move |other| repair.as_ref().is_none_or(|repair| !self.survives(other, [repair]))
    }

    /// Moves each bound towards its value in the general bounds, as far as `test` finds the violation there.
    fn lower(&self, mut case: Case, test: &dyn Fn(&Case, Question) -> Option<Case>) -> Case {
        let base = case.question.parts();
        let least = [Name { bounds: GENERAL, ..base }, base]
            .into_iter()
            .find_map(|name| self.registry.compared(&Question { base: name.to_string(), ..Question::default() }).ok());
        let (least, mut improved) = (least.expect("the case has these bounds").bounds, true);
        while std::mem::take(&mut improved) {
            for (index, key) in least.iter().enumerate().filter(|(_, key)| !self.pinned.contains(&key.name)) {
                let lower = |value| {
                    let mut question = case.question.clone();
                    question.bounds.retain(|(name, _)| *name != key.name);
                    question.bounds.push((key.name.clone(), text(&value)));
                    test(&case, question)
                };
                if self.limits.stopped().is_none()
                    && let Some(smaller) =
                        between(&key.value, &case.config.bounds[index].value).into_iter().find_map(lower)
                {
                    (case, improved) = (smaller, true);
                }
            }
        }
        case
    }
}

/// The values to try instead of `value`, starting with `least`.
pub fn between(least: &Value, value: &Value) -> Vec<Value> {
    let mut values = Vec::from_iter((least != value).then(|| least.clone()));
    match (least, value) {
        (Value::Array(least), Value::Array(items)) => {
            // A value for all brokers also covers those that do not exist, and is valid without them only as a whole.
            for length in 1..items.len() {
                let rest = items.iter().enumerate().skip(length).filter_map(|(index, item)| {
                    if item.is_u64() { Some(&least[index]) } else { least.contains(item).then_some(item) }
                });
                let lower: Vec<_> = items[..length].iter().chain(rest).cloned().collect();
                values.extend((lower != *items).then(|| lower.into()));
            }
            for (index, item) in items.iter().enumerate() {
                let mut lower = items.clone();
                match item.as_u64() {
                    Some(number) if least[index].as_u64() < Some(number) => lower[index] = (number - 1).into(),
                    None if !least.contains(item) => drop(lower.remove(index)),
                    _ => continue,
                }
                values.push(lower.into());
            }
        }
        (Value::Number(_), Value::String(name)) if name == ANY_NAME => {
            values.extend((1..=MOST_BUDGET).map(Value::from));
        }
        _ => values.extend(
            least
                .as_u64()
                .zip(value.as_u64())
                .filter(|(least, value)| least + 1 < *value)
                .map(|(_, value)| Value::from(value - 1)),
        ),
    }
    values.dedup();
    values
}
