//! The one comparison of a design with its baseline. `hunt`, `check --rule`, a KIP's table and its other designs all use it.
//!
//! A violation of one side is looked for on the other. What only the design has is added, and what only the baseline has is
//! fixed. **A cause's name never excuses a violation:** it is added if the baseline avoids it after the same events or within
//! the same bounds, even if the baseline has that cause elsewhere.
//!
//! | module | subject |
//! |---|---|
//! | `presence` | [`Wanted::find`], which decides whether a design has a violation |
//! | `effect` | the result for one violation |
//! | `alone` | a known bug behind another one |
//! | `events` | both designs after the same events |
//! | `faulty_step` | whether a design still makes a known mistake |
//! | `behaviour` | whether a patch changes more than a property |

#![expect(clippy::similar_names, reason = "a case has a cause")]

mod alone;
mod behaviour;
pub(crate) mod effect;
mod events;
mod faulty_step;
pub(crate) mod presence;

use fencepost_engine::comparison::{Harm, Timing};
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::baseline::Unpatched;
use fencepost_registry::config::{ComparedConfig, Question};

pub(crate) use self::behaviour::differs_near;
pub(crate) use self::effect::{Compared, Effect, Presence};
pub(crate) use self::events::{Outcome, Sides};
pub(crate) use self::faulty_step::takes_faulty_step;
pub(crate) use self::presence::{Causes, Doubt, Wanted};
use crate::cause::{Case, Cause, Diagnoser, Diagnosis, Repair, repaired};

/// A design or its baseline. A hunt has it in any bounds, and a check only in its own.
pub(crate) trait Side {
    fn diagnoser(&self) -> &Diagnoser<'_>;
    /// This side's design within the bounds of `question`.
    fn own(&self, question: &Question) -> Question;
    /// This side where it must show a violation of `other`. The last one is searched.
    fn counterparts(&self, other: &Self, case: &Case) -> Vec<(Question, ComparedConfig)>;
    /// False if the repair would undo the change that is being judged.
    fn keeps_change(&self, repair: &Repair) -> bool;
    /// The shortest violation of a property under one of this side's questions.
    fn violation(&self, question: &Question, property: usize, limits: &Limits) -> Result<Option<Case>, StopReason>;
    /// A violation with the same cause that this side is known to have in other bounds.
    fn elsewhere(&self, cause: &Cause, case: &Case) -> Option<Case>;
    /// False if [`Self::elsewhere`] has left this side's settings for that violation.
    fn has_own_settings(&self, _: &Case) -> bool {
        true
    }
    /// The budgets with which a fix must hold too, each with its higher value.
    fn raised_budgets(&self, config: &ComparedConfig) -> Vec<(String, String)>;
}

pub(crate) struct Comparison<'a, S> {
    pub(crate) design: &'a S,
    pub(crate) baseline: &'a S,
    pub(crate) limits: &'a Limits,
}

/// The side that is known to have a violation.
#[derive(Clone, Copy)]
pub(crate) enum Origin {
    Design,
    Baseline,
}

/// What the baseline does after the events of one of the design's counterexamples.
enum AfterEvents {
    Avoids(Box<Compared>),
    /// It violates the same property.
    Fails(Box<Case>),
    /// It cannot have those events, or has another violation or an outage after them.
    Differs,
    TooLarge,
}

impl<S: Side> Comparison<'_, S> {
    /// Calls a violation fixed, added, unchanged or undecided.
    pub(crate) fn judge(&self, origin: Origin, cause: &Cause, case: &Case) -> Compared {
        let (counterparts, if_absent) = match origin {
            Origin::Design => (self.baseline.counterparts(self.design, case), Effect::Added),
            Origin::Baseline => (self.design.counterparts(self.baseline, case), Effect::Fixed),
        };
        let other = counterparts.last().map(|(_, config)| config.clone());
        let presence = match origin {
            Origin::Design if other.as_ref().is_some_and(|other| lacks_property(other, case)) => {
                Presence::Undecided(Doubt::OneSided)
            }
            Origin::Design => match self.in_baseline(cause, case, &counterparts) {
                Ok(presence) => presence,
                Err(avoided) => return *avoided,
            },
            Origin::Baseline => self.in_design(cause, case, &counterparts),
        };
        Compared::new(case, presence, if_absent, other)
    }

    /// Repeats the steps, then their events in every order, and then searches their bounds. The error has other steps, which
    /// the baseline is known to survive.
    fn in_baseline(
        &self,
        cause: &Cause,
        case: &Case,
        counterparts: &[(Question, ComparedConfig)],
    ) -> Result<Presence, Box<Compared>> {
        let baseline = self.baseline;
        let diagnoser = baseline.diagnoser();
        if let Some(same) = counterparts.iter().find_map(|(question, _)| diagnoser.moved(case, question.clone())) {
            return Ok(Presence::Same(same));
        }
        // These rules have the violation too, once they have the user's settings.
        let is_of_settings = diagnoser.moved(case, baseline.own(&case.question)).is_some();
        // A story that the baseline passes has compared the same events already. Its bounds are far too wide for every order.
        let is_told =
            diagnoser.story.is_some() && matches!(self.find(baseline, cause, case, &questions(counterparts)), Ok(None));
        let after_events = if is_of_settings || is_told { AfterEvents::Differs } else { self.after_events(case) };
        if let AfterEvents::Avoids(compared) = after_events {
            return Err(compared);
        }
        if has_fix_of(baseline, cause, case) {
            return Ok(Presence::Absent { raised: Vec::new() });
        }
        let found = self.find(baseline, cause, case, &questions(counterparts));
        Ok(match (found, baseline.elsewhere(cause, case), after_events) {
            (Ok(Some(_)), _, AfterEvents::TooLarge) => Presence::Undecided(Doubt::TooManyOrders),
            (Ok(Some(same)), ..) => Presence::Same(same),
            (_, Some(elsewhere), _) if is_of_settings => Presence::Elsewhere(elsewhere),
            (Ok(None), ..) => Presence::Absent { raised: Vec::new() },
            (Err(doubt), None, _) => Presence::NotFound(doubt),
            (Err(_), Some(_), AfterEvents::Fails(same)) => Presence::Same(*same),
            (Err(doubt), Some(_), _) => Presence::Undecided(doubt),
        })
    }

    fn after_events(&self, case: &Case) -> AfterEvents {
        if case.is_stall() {
            return AfterEvents::Differs;
        }
        let Some(sides) = Sides::new(self.baseline, self.design, &case.question) else { return AfterEvents::Differs };
        let diagnoser = self.baseline.diagnoser();
        let script = case.config.instance.script(&case.path);
        let Ok(outcome) = sides.compared(Timing::Any, Some(&script), self.limits) else { return AfterEvents::TooLarge };
        let mut harms =
            outcome.comparison.harms.iter().filter(|one| matches!(one.harm, Harm::Loses | Harm::Violates(_)));
        if let Some(harmful) = harms.find(|one| one.violated >> case.property & 1 == 1) {
            let steps = sides.changed.instance.script(&harmful.path);
            let witness = diagnoser.case(sides.question.clone(), case.property, &steps);
            let witness = witness.expect("the graph has this violation");
            let witness = if witness.path == case.path { case } else { &witness };
            return AfterEvents::Avoids(Box::new(Compared::avoided(harmful, witness, &sides)));
        }
        let own = |path| {
            diagnoser.case(self.baseline.own(&case.question), case.property, &sides.baseline.instance.script(&path))
        };
        match outcome.baseline.violation(case.property).and_then(own) {
            Some(same) => AfterEvents::Fails(Box::new(same)),
            None if outcome.comparison.cut.is_some() => AfterEvents::TooLarge,
            None => AfterEvents::Differs,
        }
    }

    /// Repeats the steps, searches their bounds, looks for the cause in other bounds, and then searches slightly larger ones.
    fn in_design(&self, cause: &Cause, case: &Case, counterparts: &[(Question, ComparedConfig)]) -> Presence {
        let design = self.design;
        let diagnoser = design.diagnoser();
        let found = self.find(design, cause, case, &questions(counterparts));
        if let Ok(Some(same)) = found {
            return Presence::Same(same);
        }
        let has_fix = has_fix_of(design, cause, case);
        if !has_fix
            && !cause.is_new()
            && let Some(fix) = cause.repair().filter(|fix| design.keeps_change(fix))
            && let Some((question, _)) = counterparts.last()
            && takes_faulty_step(question, case, &fix, diagnoser.registry)
        {
            return Presence::Undecided(Doubt::FaultyStep);
        }
        let own = design.own(&case.question);
        // Events alone can match another bug too, so the cause's fix must confirm them, unless only settings differ.
        let is_stopped = || cause.repair().is_some_and(|fix| !diagnoser.survives(case, [&fix]));
        let script = case.config.instance.script(&case.path);
        let violates = |property| diagnoser.case(own.clone(), property, &script).is_some();
        match (found, design.elsewhere(cause, case), counterparts.last()) {
            (_, Some(elsewhere), _) if is_stopped() || violates(case.property) => {
                if design.has_own_settings(&elsewhere) {
                    Presence::Elsewhere(elsewhere)
                } else {
                    Presence::Undecided(Doubt::OtherSettings)
                }
            }
            (.., Some((_, config)))
                if config.is_patched && !differs_near(&case.config, config, &case.path, self.limits) =>
            {
                Presence::Undecided(if self.limits.stopped().is_some() { Doubt::TooLarge } else { Doubt::OnlyJudged })
            }
            // The steps are harmless, and no search could find a cause whose own fix the design has.
            (Err(doubt), ..) if has_fix && doubt != Doubt::RuledOut => Presence::Absent { raised: Vec::new() },
            (Err(doubt), ..) => Presence::Undecided(doubt),
            (_, Some(_), _) if (0..case.config.instance.properties().len()).any(violates) => {
                Presence::Undecided(Doubt::OtherViolation)
            }
            // A setting such as a higher `min.insync.replicas` only makes such a loss need more brokers or faults.
            _ if cause.permitted().is_some() => Presence::Undecided(Doubt::Permitted),
            (.., Some(least)) => self.beyond(cause, case, least),
            (.., None) => Presence::Undecided(Doubt::RuledOut),
        }
    }

    /// A change often only makes a bug need one more event. So this searches with each budget in turn raised by one.
    fn beyond(&self, cause: &Cause, case: &Case, (question, config): &(Question, ComparedConfig)) -> Presence {
        let mut searched = Vec::new();
        let mut doubt = None;
        for (key, value) in self.design.raised_budgets(config) {
            let mut larger = question.clone();
            larger.bounds.push((key.clone(), value.clone()));
            // The model has no more of it.
            if self.design.diagnoser().registry.compared(&larger).is_err() {
                continue;
            }
            match self.find(self.design, cause, case, &[larger]) {
                Ok(Some(found)) => return Presence::Same(found),
                Ok(None) => searched.push(format!("{key}={value}")),
                Err(why) => doubt = doubt.or(Some(Doubt::Beyond(format!("{key}={value}"), Box::new(why)))),
            }
        }
        match doubt {
            Some(doubt) if !has_fix_of(self.design, cause, case) => Presence::Undecided(doubt),
            _ => Presence::Absent { raised: searched },
        }
    }

    fn find(&self, side: &S, cause: &Cause, case: &Case, questions: &[Question]) -> Result<Option<Case>, Doubt> {
        let name = cause.name(case.property_name());
        let is_same = |other: &Diagnosis, _: &Case| other.name() == name;
        let wanted = Wanted { known: case, is_same: &is_same, may_apply: &|fix| side.keeps_change(fix) };
        wanted.find(side.diagnoser(), questions, &|question| side.violation(question, case.property, self.limits))
    }
}

fn questions(counterparts: &[(Question, ComparedConfig)]) -> Vec<Question> {
    counterparts.iter().map(|(question, _)| question.clone()).collect()
}

/// True if the baseline program does not have the property that the case violates.
fn lacks_property(baseline: &ComparedConfig, case: &Case) -> bool {
    let Some(unpatched) = Unpatched::of(baseline.instance.as_ref()) else { return false };
    !case.is_stall() && !unpatched.own_properties().iter().any(|name| name == case.property_name())
}

/// True if the change that removes the cause is part of the side's rules, as when it only undoes the user's change.
pub(crate) fn has_fix_of(side: &impl Side, cause: &Cause, case: &Case) -> bool {
    let name_with =
        |question: &Question| Some(side.diagnoser().registry.compared(question).ok()?.instance.name().to_owned());
    let own = side.own(&case.question);
    cause.repair().is_some_and(|fix| name_with(&repaired(&own, [&fix])) == name_with(&own))
}
