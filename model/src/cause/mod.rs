//! Finds the cause of a violation: the one change to the design that removes it, and the events that lead to it.
//!
//! A known cause is named only if its trigger is on the path, both as it was found and after shrinking. A finding also needs its own conditions to hold
//! there, and its fix to remove the violation.
//!
//! | module | subject |
//! |---|---|
//! | `diagnosis` | [`Diagnoser::diagnose`], which every command asks, and its result |
//! | `words` | that result in words and in JSON |
//! | `case` | a violation, and how its bounds and its path are made smaller |
//! | `repair` | the changes that could remove it |
//! | `progress` | the changes that only stop the protocol |
//! | `limits` | the known limits that fit a violation |
//! | `mistake` | the step at which the design errs |
//! | `rejected` | the designs that the KIPs rejected |
//! | `trigger` | patterns on the events of a path |

#![expect(clippy::similar_names, reason = "a case has a cause")]

pub(crate) mod case;
mod diagnosis;
pub(crate) mod limits;
mod mistake;
mod progress;
mod rejected;
pub(crate) mod repair;
pub(crate) mod trigger;
mod words;

use fencepost_bugs::Bug;
use fencepost_bugs::limits::KnownLimits;
use fencepost_registry::config::Question;
use fencepost_registry::shipped::Shipped;

pub(crate) use case::{Case, Diagnoser, StorySearch};
pub(crate) use diagnosis::Diagnosis;
use limits::is_beyond_known_harm;
pub(crate) use limits::{fitting_limits, stored_runs};
pub(crate) use mistake::{Fix, Mistake, ViolatingPath, in_fixed_variant};
pub(crate) use rejected::rejected_in;
pub(crate) use repair::{Repair, repaired};
pub(crate) use trigger::Trigger;
pub(crate) use words::{CauseKeys, Length};

use fencepost_bugs::KafkaRelease;

#[derive(Clone, Debug)]
pub enum Cause {
    /// The finding's own fix removes the violation, and the path has its trigger and meets its conditions.
    Finding(&'static Bug),
    /// The design is a Kafka release with this bug, and the change that stands for Kafka's later fix removes the violation.
    FixedInKafka(&'static Bug, Repair),
    /// The path has the trigger of this known limit, which may stand for a finding of another model or of none.
    Limit(&'static Bug),
    /// The property is not claimed on this path. The text says where, as in "after an unclean election".
    Permitted(&'static str),
    /// This change removes the violation, and no known cause fits the path.
    Design(Repair),
    /// Only several changes together remove the violation.
    Several,
    Unknown,
}

pub fn trigger_of(bug: &Bug) -> Trigger<'_, &'static str> {
    Trigger(&bug.trigger)
}

/// Of the bugs that one change fixes, the one that has the case's events and violates its property.
fn bug_on_path(bugs: impl IntoIterator<Item = &'static Bug>, case: &Case) -> Option<&'static Bug> {
    let fits = |bug: &&Bug| {
        (bug.trigger.is_empty() || Trigger(&bug.trigger).is_on(&case.events()))
            && (bug.violates.is_empty() || bug.violates.iter().any(|id| *id == case.property_id()))
    };
    bugs.into_iter().filter(fits).min_by_key(|bug| bug.violates.is_empty())
}

/// The first limit that the case's events alone show, and that no rule removes.
fn plain_limit(case: &Case) -> Option<&'static Bug> {
    fitting_limits(case).find(|limit| limit.rule.is_none() && limit.attribution.remains_with.is_none())
}

impl Cause {
    pub fn repair(&self) -> Option<Repair> {
        match self {
            Self::Finding(finding) => Repair::of(finding),
            Self::Design(repair) | Self::FixedInKafka(_, repair) => Some(repair.clone()),
            Self::Limit(limit) => Repair::of(limit),
            Self::Permitted(_) | Self::Several | Self::Unknown => None,
        }
    }

    /// Its entry in the catalogue.
    pub(crate) fn bug(&self) -> Option<&'static Bug> {
        self.finding().or(self.kafka_bug()).or(self.limit())
    }

    pub(crate) fn finding(&self) -> Option<&'static Bug> {
        if let Self::Finding(finding) = self { Some(finding) } else { None }
    }

    /// Like `finding`, but also the finding that a known limit stands for. Reports name this one.
    pub fn reported_finding(&self) -> Option<&'static Bug> {
        self.finding().or_else(|| self.limit()?.reporting_finding())
    }

    pub fn kafka_bug(&self) -> Option<&'static Bug> {
        if let Self::FixedInKafka(bug, _) = self { Some(bug) } else { None }
    }

    /// True if the cause is this bug of Kafka's history, which the user's rules or mutant have brought back.
    pub(crate) fn brings_back(&self, id: &str, case: &Case) -> bool {
        let Self::Design(repair) = self else { return false };
        let own = Bug::past().filter(|bug| bug.name == id && bug.protocol == case.config.model());
        bug_on_path(own.filter(|bug| repair.removes(bug, &case.config)), case).is_some()
    }

    pub fn limit(&self) -> Option<&'static Bug> {
        if let Self::Limit(limit) = self { Some(limit) } else { None }
    }

    pub(crate) fn permitted(&self) -> Option<&'static str> {
        if let Self::Permitted(when) = self { Some(when) } else { None }
    }

    pub fn is_new(&self) -> bool {
        matches!(self, Self::Design(_) | Self::Several | Self::Unknown)
    }

    /// The known limit that a violation with a new cause resembles. The repair may only move that limit to larger bounds.
    pub(crate) fn similar_limit(&self, case: &Case) -> Option<&'static Bug> {
        plain_limit(case).filter(|_| matches!(self, Self::Design(_)))
    }

    /// The cause of a violation that `repair` removes. Of the causes with that fix whose triggers are on the path, the most
    /// harmful finding that is known to violate the property wins, then a known limit, and then any other finding.
    pub(crate) fn of_repair(repair: &Repair, case: &Case) -> Self {
        let path = case.events();
        let triggered = || repair.findings(case.config.model()).filter(|finding| case.fits(finding, &path));
        let usual = triggered().find(|finding| finding.properties.contains(&case.property_id())).map(Self::Finding);
        let limit = || fitting_limits(case).find(|limit| Repair::of(limit).as_ref() == Some(repair)).map(Self::Limit);
        let known = usual.or_else(limit).or_else(|| triggered().next().map(Self::Finding));
        known.unwrap_or_else(|| match bug_on_path(repair.kafka_bugs(&case.config), case) {
            Some(bug) => Self::FixedInKafka(bug, repair.clone()),
            None => Self::Design(repair.clone()),
        })
    }

    /// The cause of a violation that no repair removes.
    pub(crate) fn without_repair(diagnoser: &Diagnoser<'_>, case: &Case) -> Self {
        let remains = |(key, value)| {
            diagnoser
                .moved(case, repaired(&case.question, [&Repair::rule(key, value)]))
                .is_some_and(|other| plain_limit(&other).is_some())
        };
        fitting_limits(case)
            .find(|limit| limit.rule.is_none() && limit.attribution.remains_with.is_none_or(remains))
            .map_or(Self::Unknown, Self::Limit)
    }

    /// False if the repair may have removed the violation by accident. A fix can postpone a known limit until the bounds
    /// no longer reach it.
    fn is_expected_of_its_repair(&self, case: &Case) -> bool {
        match self {
            Self::Finding(finding) => finding.properties.contains(&case.property_id()),
            Self::Design(repair) => repair.undoes_a_change(&case.config) && !repair.skips_a_fix(&case.config),
            _ => true,
        }
    }

    /// True for a Kafka bug that is not about the case's events, even if its fix stops the steps.
    pub(crate) fn is_unrelated(&self, case: &Case) -> bool {
        let trigger =
            self.kafka_bug().and_then(|bug| KnownLimits::of(case.config.model())?.scope.unrelated.get(bug.name));
        trigger.is_some_and(|trigger| Trigger(trigger).is_on(&case.events()))
    }

    /// True for a bug that started after the last release of the question's design, unless the user has changed that design.
    pub(crate) fn is_later_than(&self, question: &Question) -> bool {
        let name = question.parts();
        let is_unchanged = name.mutant.is_none() && question.rules.is_empty();
        let since = self.kafka_bug().or(self.finding()).map(|bug| bug.since);
        let Some(since) = since.filter(|_| is_unchanged) else { return false };
        let variants = Shipped::named(name.protocol).map_or_default(|shipped| (shipped.variants)());
        let line = variants.iter().find(|one| one.name == name.variant).and_then(|one| one.kafka.last().copied());
        KafkaRelease::named(line.unwrap_or(name.variant))
            .is_some_and(|last| last < since && !(line.is_some() && last.shares_branch(since)))
    }

    pub(crate) fn fits(&self, case: &Case) -> bool {
        match self {
            Self::Finding(finding) => case.fits(finding, &case.events()),
            Self::Limit(limit) => trigger_of(limit).is_on(&case.events()),
            _ => true,
        }
    }
}

impl Diagnoser<'_> {
    /// Shrinks and attributes a violation. Lower bounds can bring about a known cause that the violation did not have, as
    /// when they remove a setting that a handler ignores. It is then shrunk only as far as that cause stays away.
    pub fn lowered_with_cause(&self, found: &Case) -> (Cause, Case) {
        let mut foreign = Vec::<Cause>::new();
        loop {
            let lowered = self.lowered_while(found.clone(), &|other| foreign.iter().all(|cause| !cause.fits(other)));
            let cause = self.diagnose(&lowered).cause;
            if cause.fits(found) {
                return (cause, lowered);
            }
            assert!(cause.fits(&lowered), "a cause fits the violation that it was named for");
            foreign.push(cause);
        }
    }

    /// In an old release, several known bugs can each lead to one violation, so that no single fix removes it. It then
    /// belongs to the most harmful bug whose fix is needed.
    fn overlapping_bugs(&self, case: &Case) -> Option<Cause> {
        let unchanged = Question { rules: Vec::new(), ..case.question.clone() };
        let mut needed = Repair::of_kafka(&case.config, &self.registry.compared(&unchanged).ok()?);
        needed.retain(|(bug, _)| bug_on_path([*bug], case).is_some());
        let mut needed: Vec<_> = needed.into_iter().map(|(bug, repair)| Cause::FixedInKafka(bug, repair)).collect();
        if needed.is_empty() {
            return None;
        }
        let repairs = |causes: &[Cause]| causes.iter().filter_map(Cause::repair).collect::<Vec<_>>();
        // An older bug can keep a finding's events off the path.
        let later = self.moved(case, repaired(&case.question, &repairs(&needed)));
        let others = Repair::all(&case.config)
            .into_iter()
            .map(|repair| Cause::of_repair(&repair, later.as_ref().unwrap_or(case)));
        needed.extend(others.filter(|cause| cause.finding().is_some()));
        // The fixes may only change the steps of an unknown cause, so a search must confirm them.
        if self.survives(case, &repairs(&needed))
            || self
                .remaining(&self.lowered(case.clone()), &repairs(&needed))
                .is_some_and(|other| self.single_cause(&other).is_new())
        {
            return None;
        }
        for index in (0..needed.len()).rev() {
            let cause = needed.remove(index);
            if self.survives(case, &repairs(&needed)) {
                needed.insert(index, cause);
            }
        }
        match &needed[..] {
            [Cause::FixedInKafka(bug, _), ..] => Some(Cause::FixedInKafka(bug, Repair::together(&repairs(&needed))?)),
            [finding] if finding.fits(case) => Some(finding.clone()),
            _ => None,
        }
    }

    pub fn single_cause(&self, case: &Case) -> Cause {
        // A Kafka feature that is off must stay off, or the shrunk path could meet the conditions of another finding.
        let features_off = case.config.bounds.iter().filter(|key| key.kafka_name.is_some() && key.value == false);
        let diagnoser = Self { pinned: features_off.map(|key| key.name.clone()).collect(), ..self.quickened() };
        let cause = diagnoser.cause_within_bounds(&diagnoser.lowered(case.clone()));
        if !cause.fits(case) {
            return diagnoser.cause_within_bounds(case);
        }
        // A later fix can include the one that the release lacks.
        if cause.kafka_bug().is_some() && cause.is_later_than(&case.question) {
            let stopping = Repair::all(&case.config).into_iter().filter(|repair| !diagnoser.survives(case, [repair]));
            let mut causes = stopping.map(|repair| Cause::of_repair(&repair, case));
            if let Some(own) = causes.find(|own| own.kafka_bug().is_some() && !own.is_later_than(&case.question)) {
                return own;
            }
        }
        // In other bounds, a fix can stop steps that it does not stop in the given ones.
        let is_ineffective = cause.repair().is_some_and(|repair| diagnoser.survives(case, [&repair]));
        let given = is_ineffective.then(|| diagnoser.cause_within_bounds(case));
        given.filter(|given| !given.is_new() || cause.kafka_bug().is_some()).unwrap_or(cause)
    }

    fn cause_within_bounds(&self, case: &Case) -> Cause {
        let (repairs, permitted) = (Repair::all(&case.config), self.permitted(case));
        let relevant = repairs.iter().filter(|repair| permitted.is_none() || repair.undoes_a_change(&case.config));
        let (mut accidental, mut unconfirmed) = (Vec::new(), Vec::new());
        for repair in relevant.filter(|repair| !self.survives(case, [*repair])) {
            let cause = Cause::of_repair(repair, case);
            if cause.is_unrelated(case) || cause.is_new() && self.only_stalls(case, repair) {
                continue;
            }
            // A repair may only change the steps that lead to the violation, so a search must confirm it.
            let is_expected = cause.is_expected_of_its_repair(case) && !self.outlives_its_fix(&cause, case);
            match (self.remaining(case, [repair]), is_expected) {
                // A mistake that has already done other harm can have this one too, and a known fix may only hide it.
                (None, true) if cause.finding().is_some_and(|finding| self.has_other_new_harm(case, finding)) => {}
                (None, true) => return earlier_bug(&cause, &unconfirmed).unwrap_or(cause),
                (None, false) => accidental.push(cause),
                (Some(other), true) => unconfirmed.push((cause, other)),
                (Some(_), false) => {}
            }
        }
        // A fix can soften the later harm of an unknown mistake, which makes that harm no case of its bug.
        if accidental.iter().any(|cause| !cause.is_new())
            && (is_beyond_known_harm(&case.config, case.property_id()) || self.follows_a_new_cause(case, &|_| true))
        {
            accidental.retain(Cause::is_new);
        }
        accidental.retain(|cause| cause.finding().is_none_or(|finding| !self.is_foreign_stall(case, finding)));
        let limit = Cause::without_repair(self, case).limit();
        let limit = limit.filter(|limit| !self.has_events_by_change(case, limit, &unconfirmed)).map(Cause::Limit);
        let unusual_finding = || accidental.iter().find(|cause| !cause.is_new()).cloned();
        // The repair has removed this violation if the one that remains has a cause of its own. That is a known one, or a
        // rule of the user's that these steps do not need. A mutant can break the very fix, so it explains nothing.
        let is_explained = |other: &Case| match self.cause_within_bounds(other) {
            Cause::Design(repair @ (Repair::Rule { .. } | Repair::Patch)) => {
                repair.undoes_a_change(&case.config) && self.survives(case, [&repair])
            }
            cause => !cause.is_new(),
        };
        let beside_another =
            || unconfirmed.iter().find(|(_, other)| is_explained(other)).map(|(cause, _)| cause.clone());
        let several = || {
            let is_removed = !self.survives(case, &repairs) && self.remaining(case, &repairs).is_none();
            if repairs.len() > 1 && is_removed { Cause::Several } else { Cause::Unknown }
        };
        let known = permitted
            .map(Cause::Permitted)
            .or_else(|| self.fixed_event(case, &repairs))
            // A limit fits by its events alone, whereas Kafka's fix stops these very steps.
            .or_else(|| limit.as_ref().and_then(|_| beside_another()).filter(|cause| cause.kafka_bug().is_some()))
            .or(limit)
            .or_else(unusual_finding)
            .or_else(beside_another);
        let by_accident = || accidental.first().map(|cause| earlier_bug(cause, &unconfirmed).unwrap_or(cause.clone()));
        known.or_else(by_accident).unwrap_or_else(several)
    }

    /// True if only a change of the user's gives the path this limit's events, which then mean something else.
    /// `stopping` has the causes whose repairs stop the steps, each with the violation that remains.
    fn has_events_by_change(&self, case: &Case, limit: &Bug, stopping: &[(Cause, Case)]) -> bool {
        stopping.iter().any(|(cause, remaining)| {
            let Cause::Design(undoing) = cause else { return false };
            let Ok(unchanged) = self.registry.compared(&repaired(&case.question, [undoing])) else { return false };
            let path = unchanged.instance.replayed(&case.config.instance.script(&case.path));
            let events = unchanged.instance.events_on(&path, case.property);
            !trigger_of(limit).is_on(&events) && !trigger_of(limit).is_on(&remaining.events())
        })
    }

    /// True if an earlier step of the path violates one of these properties, and has no known cause.
    fn follows_a_new_cause(&self, case: &Case, properties: &dyn Fn(&'static str) -> bool) -> bool {
        self.earlier_violations(case, properties).iter().any(|earlier| self.diagnose(earlier).cause.is_new())
    }

    /// True if the path, up to its last step, violates a property that the finding does not, and has no known cause for that.
    fn has_other_new_harm(&self, case: &Case, finding: &Bug) -> bool {
        // Two violations in one step must not ask about each other without end.
        let diagnoser = Self { weighs_other_harm: false, ..self.quickened() };
        self.weighs_other_harm && diagnoser.follows_a_new_cause(case, &|id| !finding.properties.contains(&id))
    }

    /// True for a bug that Kafka has fixed, if the same steps still fail with today's rules. Its fix then only delays them.
    fn outlives_its_fix(&self, cause: &Cause, case: &Case) -> bool {
        cause.kafka_bug().is_some() && self.survives(case, &Repair::towards_kafka(&case.config))
    }

    /// A bug of Kafka's history whose events are on the path, and whose fix stops these steps. Other steps can then still
    /// fail for another reason. The cause is new unless the design is a release with that bug.
    fn fixed_event(&self, case: &Case, repairs: &[Repair]) -> Option<Cause> {
        repairs.iter().find_map(|repair| {
            let has_events = |bug: &&Bug| Trigger(&bug.trigger).is_on(&case.events());
            let cause = match repair.kafka_bugs(&case.config).into_iter().find(has_events) {
                Some(bug) => Cause::FixedInKafka(bug, repair.clone()),
                None => repair.historic_bugs(&case.config).find(has_events).map(|_| Cause::Design(repair.clone()))?,
            };
            (!self.survives(case, [repair])).then_some(cause)
        })
    }
}

/// A rule of a later release can remove several bugs at once. The path then has the earliest one whose fix stops it.
fn earlier_bug(later: &Cause, stopping: &[(Cause, Case)]) -> Option<Cause> {
    let is_included = |cause: &&Cause| match (cause, later) {
        (Cause::FixedInKafka(_, Repair::Rule { key, .. }), Cause::FixedInKafka(_, whole)) => whole.changes(key),
        _ => cause.kafka_bug().is_some() && later.is_new(),
    };
    stopping.iter().map(|(cause, _)| cause).find(is_included).cloned()
}

/// Ranks a property by harm, in the order of the findings and of their properties. Other properties come last.
pub(crate) fn harm_rank(protocol: &str, property: &str) -> usize {
    let findings = || Bug::modelled_findings().filter(|finding| finding.protocol == protocol);
    let mut ranked = findings().flat_map(|finding| &finding.properties);
    ranked.position(|id| *id == property).unwrap_or(usize::MAX)
}

/// True if the naming of causes may not remove a mutant, as with a real bug. The law `changes` tests with that.
pub(crate) fn keeps_mutant() -> bool {
    std::env::var_os("FENCEPOST_KEEP_MUTANT").is_some()
}
