//! What a finished run did and did not establish. Every command and page takes its words for that from here.

use std::fmt;

use fencepost_engine::events::{Fault, Observed};
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::runs::Counted;
use fencepost_engine::survey::Request;
use fencepost_registry::ComparedInstance;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::terms;
use fencepost_registry::{ModelInstance, Registry};

const LEAN: &str = "by the lean search";
const BEYOND_ROWS: &str = "without --alternatives";
/// The bounds in which a group rebalances, and no member is meant to commit.
const MEMBERSHIP: [(&str, &str); 2] = [
    ("fencing", "!commits !transactions targets|subscriptions|leaves|outside"),
    ("classic", "!commits !transactions joins"),
];

/// Says what is missing if a search did not have its model's work. Without a violation, it then tested little.
pub(crate) fn idleness(instance: &dyn ComparedInstance, counted: &Counted) -> Option<&'static str> {
    // A model that records no events must at least take a step.
    let Some(seen) = instance.observed() else {
        return (counted.progress.unique <= 1).then_some("No step was possible");
    };
    seen.missing_work()
}

/// True if a fault occurred in bounds in which the model has no work to do. Either they are about a group's membership, or
/// the question starts from built-in bounds in which a search of the fixed variant has faults but no work.
pub(crate) fn has_only_faults_to_test(config: &ResolvedConfig, registry: &Registry) -> bool {
    let (instance, value_of) = (config.instance.as_ref(), |key: &str| config.bound(key).as_ref().map(text));
    let has_fault =
        |one: &dyn ModelInstance| one.observed().is_some_and(|seen| seen.faults.iter().any(|fault| seen.has(fault)));
    if MEMBERSHIP.iter().any(|(model, bounds)| *model == config.model() && terms::meet(bounds, &value_of)) {
        return has_fault(instance);
    }
    let name = instance.question().parts();
    let question = Question { base: Name { variant: "fixed", ..name }.to_string(), ..Question::default() };
    let Ok(ResolvedConfig { instance: built_in, .. }) = registry.configure(&question) else { return false };
    let Some(space) = built_in.state_space().filter(|_| has_fault(instance)) else { return false };
    let has_work = || built_in.observed().is_some_and(|seen| seen.missing_work().is_none());
    let survey = space.survey(&Request { enough: &|_| has_work(), ..Request::new(&Limits::default(), &Silent) });
    survey.cut.is_none() && !has_work() && has_fault(built_in.as_ref())
}

/// The result of a property that no state violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// It was exercised, and checked in every reachable state.
    Holds,
    /// It was exercised, but only on a sample of the states.
    Sampled,
    /// It was exercised, but switched off in some states, such as "after an unclean election".
    Conditional(String),
    /// It was never exercised, and switched off in some or all states.
    NotChecked(String),
    NotExercised,
}

impl Standing {
    pub(crate) fn is_exercised(&self) -> bool {
        matches!(self, Self::Holds | Self::Sampled | Self::Conditional(_))
    }
}

impl fmt::Display for Standing {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => formatter.write_str("holds"),
            Self::Sampled => formatter.write_str("not violated, but only sampled"),
            Self::Conditional(when) => write!(formatter, "not violated, but not checked {when}"),
            Self::NotChecked(when) => write!(formatter, "not exercised, and not checked {when}"),
            Self::NotExercised => formatter.write_str("not exercised"),
        }
    }
}

/// The properties of one configuration that no state violated, and the faults that they were tested with.
pub(crate) struct Unviolated {
    /// The properties whose precondition was true in some state, so the run really tested them.
    pub(crate) exercised: Vec<&'static str>,
    /// The properties whose precondition was never true, so the run says nothing about them.
    pub(crate) not_exercised: Vec<&'static str>,
    /// The events in this run, such as an unclean election, after which some properties were not checked.
    pub(crate) unchecked: Vec<Unchecked>,
    /// True if the run took random walks, so that no property is known to hold.
    pub(crate) sampled: bool,
    /// The faults that did not occur, and that the bounds rule out.
    pub(crate) impossible: Vec<&'static str>,
    /// `None` for a model that records no events.
    pub(crate) observed: Option<Observed>,
}

/// Properties that were not checked in some reachable states.
pub(crate) struct Unchecked {
    /// The situation in which the properties were not checked, such as "after an unclean election".
    pub(crate) when: &'static str,
    pub(crate) properties: Vec<&'static str>,
}

impl Unchecked {
    /// True if `--unconditional` would check the properties.
    pub(crate) fn is_condition(&self) -> bool {
        self.when != LEAN && !self.is_beyond_rows()
    }

    /// True if the properties were left out because a KIP's table has no row for them.
    pub(crate) fn is_beyond_rows(&self) -> bool {
        self.when == BEYOND_ROWS
    }
}

impl Unviolated {
    /// For a run of `instance` that has just ended. Returns `None` if it was cut short.
    pub(crate) fn of(instance: &dyn ComparedInstance, counted: &Counted) -> Option<Self> {
        let flags = PropertyFlags { failed: counted.failed, applied: counted.applied };
        let observed = || instance.observed();
        counted.cut.is_none().then(|| Self::new(instance, flags, instance.walks().is_some()).with(instance, observed()))
    }

    /// For the states of which `flags` are known, without the faults.
    pub(crate) fn new(instance: &dyn ComparedInstance, flags: PropertyFlags, sampled: bool) -> Self {
        let properties = instance.properties();
        let ids = |bits: u64| -> Vec<_> {
            let chosen = properties.iter().enumerate().filter(|(index, _)| bits & !flags.failed & (1 << index) != 0);
            chosen.map(|(_, property)| property.id).collect()
        };
        let left = (properties.len()..).zip(instance.conditions()).filter(|(bit, _)| flags.applied >> bit & 1 == 1);
        let unchecked = left.map(|(_, condition)| Unchecked {
            when: condition.outside,
            properties: ids(u64::MAX).into_iter().filter(|id| condition.properties.contains(id)).collect(),
        });
        Self {
            exercised: ids(flags.applied),
            not_exercised: ids(!flags.applied),
            unchecked: unchecked.filter(|unchecked| !unchecked.properties.is_empty()).collect(),
            sampled,
            impossible: Vec::new(),
            observed: None,
        }
    }

    /// Adds the faults. Without a record of them, only the bounds of `instance` are known.
    pub(crate) fn with(self, instance: &dyn ComparedInstance, observed: Option<Observed>) -> Self {
        let ruled_out = |seen: &Observed| seen.words(&|fault| fault.is_ruled_out() && !seen.has(fault));
        Self { impossible: observed.as_ref().map_or_else(|| instance.impossible_faults(), ruled_out), observed, ..self }
    }

    /// Notes that a lean search left out these properties, one bit each.
    pub(crate) fn skip(&mut self, instance: &dyn ComparedInstance, skipped: u64) {
        self.leave_out(instance, skipped, LEAN);
    }

    /// Notes that the search was only for the rows of a KIP's table, so it says nothing about these properties.
    pub(super) fn skip_beyond_rows(&mut self, instance: &dyn ComparedInstance, skipped: u64) {
        let ids = self.leave_out(instance, skipped, BEYOND_ROWS);
        self.exercised.retain(|id| !ids.contains(id));
    }

    /// Returns the ids of the properties.
    fn leave_out(&mut self, instance: &dyn ComparedInstance, skipped: u64, when: &'static str) -> Vec<&'static str> {
        let properties = instance.properties().into_iter().enumerate();
        let ids: Vec<_> = properties.filter(|(index, _)| skipped >> index & 1 == 1).map(|(_, one)| one.id).collect();
        self.not_exercised.retain(|id| !ids.contains(id));
        if !ids.is_empty() {
            self.unchecked.push(Unchecked { when, properties: ids.clone() });
        }
        ids
    }

    /// The result of the unviolated property with this id.
    pub(crate) fn standing(&self, id: &str) -> Standing {
        let left = self.unchecked.iter().filter(|unchecked| unchecked.properties.contains(&id));
        let when = left.map(|unchecked| unchecked.when).collect::<Vec<_>>().join(" or ");
        match (self.exercised.contains(&id), when.is_empty()) {
            (true, true) if self.sampled => Standing::Sampled,
            (true, true) => Standing::Holds,
            (true, false) => Standing::Conditional(when),
            (false, true) => Standing::NotExercised,
            (false, false) => Standing::NotChecked(when),
        }
    }

    /// The exercised properties that were checked in every state of the run.
    pub(crate) fn throughout(&self) -> impl Iterator<Item = &'static str> {
        self.exercised.iter().copied().filter(|id| matches!(self.standing(id), Standing::Holds | Standing::Sampled))
    }

    /// Summarises what the run did not test, as in `9 hold, 12 not exercised`. Empty if every property was exercised
    /// and checked in every state.
    pub(crate) fn caveat(&self) -> String {
        let hold = self.throughout().count();
        let skipped = self.unchecked.iter().filter(|left| !left.is_condition()).map(|left| left.properties.len()).sum();
        let rest = [
            (self.exercised.len() - hold, "only under a condition"),
            (self.not_exercised.len(), "not exercised"),
            (skipped, "not checked"),
        ];
        let rest = rest.iter().filter(|(count, _)| *count > 0).map(|(count, what)| format!("{count} {what}"));
        let verdict = match hold {
            _ if self.sampled => "not violated",
            1 => "holds",
            _ => "hold",
        };
        let rest = rest.collect::<Vec<_>>().join(", ");
        if rest.is_empty() { rest } else { format!("{hold} {verdict}, {rest}") }
    }

    /// The faults that did not occur, and for which `wanted` is true.
    pub(crate) fn absent(&self, wanted: &dyn Fn(&Fault) -> bool) -> Vec<&'static str> {
        self.observed.iter().flat_map(|seen| seen.words(&|fault| !seen.has(fault) && wanted(fault))).collect()
    }

    /// One warning if the run did no work, and one per enabled fault that never occurred. `is_users` selects the keys.
    pub(crate) fn warnings(&self, is_users: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.missing_work().into_iter().chain(self.absent_faults(is_users)).collect()
    }

    pub(crate) fn missing_work(&self) -> Option<String> {
        Some(format!("{}, so the run tests little.", self.observed.as_ref()?.missing_work()?))
    }

    pub(crate) fn absent_faults(&self, is_users: &dyn Fn(&str) -> bool) -> Vec<String> {
        let Some(seen) = &self.observed else { return Vec::new() };
        let absent = seen.faults.iter().filter(|fault| fault.enabled && is_users(&fault.key) && !seen.has(fault));
        let absent = absent.map(|Fault { key, words, needs, .. }| {
            let needs = needs.map_or_default(|needs| format!(" It needs {needs}."));
            format!("The key `{key}` enables a fault that never occurred: {words}.{needs}")
        });
        absent.collect()
    }
}
