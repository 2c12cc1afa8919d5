//! Compares a design with its baseline, which lacks the user's rules, mutant and Kafka settings.
//!
//! Each side has a hunt of its own. A violation of one side is then looked for on the other. What only the design has is
//! added, and what only the baseline has is fixed. **A cause's name never excuses a violation:** it is added if the baseline
//! avoids it after the same events or within the same bounds, even if the baseline has that cause elsewhere.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::time::Duration;

use fencepost_engine::comparison::{Harm, Harmful, Timing};
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::equal_events::Sides;
use super::plan::Change;
use super::triage::{Care, name};
use super::{Entry, Hunt};
use crate::cause::{Case, Cause, repaired};

/// The time for the first experiments on one violation. Those that leave it undecided are repeated at the end of the hunt.
const FIRST_TIME: Duration = Duration::from_millis(300);

/// What the user's change does to a violation.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize, schemars::JsonSchema, strum::Display,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Effect {
    Fixed,
    Added,
    Unchanged,
    Undecided,
}

/// Why an experiment is undecided.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Doubt {
    #[error("the search of its bounds was too large for this effort")]
    TooLarge,
    #[error("the comparison of its events was too large for this effort")]
    TooManyOrders,
    #[error("another violation of that property hides it from the search of its bounds")]
    Hidden,
    #[error("the settings still permit this loss, so larger bounds can have it")]
    Permitted,
    #[error("the settings rule out its bounds")]
    RuledOut,
    #[error("no search finds endless work")]
    Endless,
    #[error("these steps end in another violation there, and other bounds have this cause")]
    OtherViolation,
    /// The least bounds lack the cause, and this raised budget is in doubt.
    #[error("with {0}, {1}")]
    Beyond(String, Box<Self>),
}

impl Doubt {
    pub(super) fn needs_effort(&self) -> bool {
        match self {
            Self::Beyond(_, doubt) => doubt.needs_effort(),
            _ => matches!(self, Self::TooLarge | Self::TooManyOrders),
        }
    }
}

/// What the experiments have shown about a violation on the other side.
#[derive(Clone)]
pub(crate) enum Presence {
    /// The same steps or events violate the property there, or other steps with the same cause in the same bounds.
    Same(Case),
    /// Other bounds have the cause there. That leaves a violation of the design unchanged only if its settings alone
    /// bring it about, because a setting is a bound.
    Elsewhere(Case),
    /// A whole search of the same bounds lacks the cause, and so does one with each of these raised budgets.
    Absent {
        raised: Vec<String>,
    },
    /// A comparison of equal events has shown that the baseline avoids this harm, which `witness` shows.
    Avoided {
        harmful: Harmful,
        witness: Case,
    },
    /// The steps are harmless in the baseline, which has the cause nowhere, but the search of their bounds did not finish.
    NotFound(Doubt),
    Undecided(Doubt),
}

/// An entry's comparison with the other side.
#[derive(Clone)]
pub(crate) struct Compared {
    pub(crate) effect: Effect,
    pub(crate) presence: Presence,
    /// True for an added violation whose cause the baseline has after other events or in other bounds.
    pub(crate) is_sooner: bool,
    /// The other side within the entry's bounds, unless its settings rule those out.
    pub(crate) other: Option<ResolvedConfig>,
    /// For a fixed or added violation, the step at which the two runs part, and how they differ there.
    pub(crate) parting: Option<(usize, String)>,
}

impl Compared {
    /// `case` is a violation of one side. If the other side lacks it, the change has the effect `if_absent`.
    fn new(case: &Case, presence: Presence, if_absent: Effect, other: Option<ResolvedConfig>) -> Self {
        let effect = match presence {
            Presence::Same(_) | Presence::Elsewhere(_) => Effect::Unchanged,
            // A counterexample is enough to blame a change, but only whole searches can credit it.
            Presence::Absent { .. } | Presence::Avoided { .. } | Presence::NotFound(_) => if_absent,
            Presence::Undecided(_) => Effect::Undecided,
        };
        let lead = if if_absent == Effect::Added { "Without the change" } else { "With the change" };
        let parting = other.as_ref().filter(|_| effect == if_absent).and_then(|other| {
            let instance = &case.config.instance;
            let (own, other) = (instance.timeline(&case.path)?, other.instance.repeated(&instance.script(&case.path)));
            let step = own.fork(&other, case.property_id())?;
            Some((step, own.contrast(&other, lead, step).unwrap_or_default()))
        });
        Self { effect, presence, is_sooner: false, other, parting }
    }

    /// The comparison of a harm that the baseline is known to avoid.
    pub(super) fn avoided(harmful: &Harmful, witness: &Case, sides: &Sides) -> Self {
        let presence = Presence::Avoided { harmful: harmful.clone(), witness: witness.clone() };
        Self::new(witness, presence, Effect::Added, Some(sides.baseline.clone()))
    }

    fn needs_effort(&self) -> bool {
        matches!(&self.presence, Presence::NotFound(doubt) | Presence::Undecided(doubt) if doubt.needs_effort())
    }

    /// True if the design loses a record that the baseline keeps after the same events.
    pub(super) fn loses(&self) -> bool {
        matches!(&self.presence, Presence::Avoided { harmful, .. } if harmful.harm == Harm::Loses)
    }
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

impl Hunt<'_> {
    /// This side's rules, without the fixes that a hunt has applied, within the bounds of `question`.
    pub(super) fn own(&self, question: &Question) -> Question {
        Question { base: self.question.base.clone(), rules: self.question.rules.clone(), ..question.clone() }
    }

    /// This side within the bounds of a violation of `other`. Its own pins can need larger bounds, and it takes over only
    /// those settings of `other` that its own hunt would try.
    fn counterparts(&self, other: &Self, case: &Case) -> Vec<(Question, ResolvedConfig)> {
        let mut bounds = Change::between(&self.general, &case.config);
        let is_foreign = |key: &String| other.diagnoser.pinned.contains(key) && !self.diagnoser.pinned.contains(key);
        bounds.0.retain(|pair| !is_foreign(&pair.0) || self.plan.has(pair));
        let is_equal = |(_, own): &(Question, ResolvedConfig)| Change::between(&case.config, own).0.is_empty();
        let equal = self.within(bounds.clone()).filter(is_equal);
        let mut all = equal.map_or_else(|| self.bounds_of(&bounds, &case.config), |equal| vec![equal]);
        for (question, _) in &mut all {
            question.unconditional = case.question.unconditional;
        }
        all
    }

    /// If the steps violate the property in the user's design, but not in its baseline, returns them in that design.
    pub(super) fn beyond_baseline(&self, case: &Case) -> Option<Case> {
        let mut there = self.baseline.as_ref()?.counterparts(self, case).into_iter();
        there.all(|(question, _)| self.diagnoser.moved(case, question).is_none()).then_some(())?;
        self.diagnoser.moved(case, self.own(&case.question))
    }

    /// Shrinks a result of [`Self::beyond_baseline`], and returns it with its cause if the change adds it, or may add it.
    pub(super) fn added(&self, case: &Case, care: Care) -> Option<(Cause, Case, Compared)> {
        // A long walk can fail to repeat because of steps that have nothing to do with its violation.
        let model = &case.config.instance;
        let script = model.shortened(&model.script(&case.path), case.property);
        let short = self.beyond_baseline(&self.diagnoser.case(case.question.clone(), case.property, &script)?);
        let added = |(cause, case): (Cause, Case)| {
            let compared = self.blame_briefly(&cause, &case)?;
            (compared.effect != Effect::Unchanged).then_some((cause, case, compared))
        };
        // Shrinking a stored path without a known cause can end at another violation, which the baseline has too.
        let whole = || {
            let cause = (care == Care::Brief).then(|| self.diagnoser.diagnose(case).cause);
            added((cause.filter(Cause::is_new)?, case.clone()))
        };
        short.and_then(|short| added(self.diagnoser.lowered_with_cause(&short))).or_else(whole)
    }

    /// The comparison of one of the design's violations, if the report would call it added.
    pub(super) fn if_added(&self, case: &Case) -> Option<Compared> {
        self.beyond_baseline(case)?;
        self.blame_briefly(&self.diagnoser.diagnose(case).cause, case).filter(|one| one.effect == Effect::Added)
    }

    fn blame_briefly(&self, cause: &Cause, case: &Case) -> Option<Compared> {
        let (baseline, limits) = (self.baseline.as_ref()?, Limits { states: None, ..self.diagnoser.limits.clone() });
        Some(effort::within(FIRST_TIME, || baseline.blame(self, cause, case, &limits)))
    }

    /// Gives each entry its comparison, and returns those of the baseline that the design may not have. The longer
    /// experiments on those share the time `crediting`, and the ones on the design's own share `blaming`.
    pub(super) fn compare_with(
        &self,
        baseline: &Self,
        crediting: Duration,
        blaming: Duration,
        limits: &Limits,
    ) -> Vec<Entry> {
        let mut missing = baseline.entries();
        missing.retain(|entry| self.shown(&entry.name()).is_none());
        let credit = |entry: &Entry| self.credit(baseline, entry.cause(), &entry.case, limits);
        decide(&mut missing, crediting, &credit);
        let mut fixed = Vec::new();
        for entry in missing {
            if let Some(Presence::Same(case) | Presence::Elsewhere(case)) =
                entry.compared.as_ref().map(|one| &one.presence)
            {
                self.record(Entry {
                    diagnosis: self.diagnoser.diagnose(case),
                    case: case.clone(),
                    compared: None,
                    ..entry.clone()
                });
            } else {
                fixed.push(entry);
            }
        }
        let mut entries = self.entries();
        decide(&mut entries, blaming, &|entry| baseline.blame(self, entry.cause(), &entry.case, limits));
        for entry in &mut entries {
            // The change can hide a known cause from the experiments, for example if it permits the same steps too.
            if let Some(Compared { presence: Presence::Same(there), .. }) = &entry.compared
                && entry.diagnosis.known().is_none()
                && let Some(known) = Some(baseline.diagnoser.diagnose(there)).filter(|one| !one.cause.is_new())
            {
                entry.diagnosis = known;
            }
        }
        self.found().entries.clear();
        for entry in entries {
            self.record(entry);
        }
        fixed
    }

    /// Marks each added violation whose cause the baseline has too.
    pub(super) fn note_sooner(&self, baseline: &Self) {
        let mut entries = std::mem::take(&mut self.found().entries);
        for Entry { diagnosis, case, compared, .. } in &mut entries {
            if let Some(compared) = compared.as_mut().filter(|one| one.effect == Effect::Added) {
                compared.is_sooner = baseline.elsewhere(&diagnosis.cause, case).is_some();
            }
        }
        self.found().entries = entries;
    }

    /// Looks in this baseline for a violation of `design`. It repeats the steps, then their events in every order, and
    /// then searches their bounds.
    fn blame(&self, design: &Self, cause: &Cause, case: &Case, limits: &Limits) -> Compared {
        let counterparts = self.counterparts(design, case);
        let other = counterparts.last().map(|(_, config)| config.clone());
        let compared = |presence| Compared::new(case, presence, Effect::Added, other.clone());
        if let Some(same) = self.repeated(case, &counterparts) {
            return compared(Presence::Same(same));
        }
        // These rules have the violation too, once they have the user's settings.
        let is_of_settings = self.diagnoser.moved(case, self.own(&case.question)).is_some();
        let after_events = if is_of_settings { AfterEvents::Differs } else { self.after_events(design, case, limits) };
        if let AfterEvents::Avoids(compared) = after_events {
            return *compared;
        }
        if self.has_fix_of(cause, case) {
            return compared(Presence::Absent { raised: Vec::new() });
        }
        let searched = self.sought_in(cause, case, &counterparts, limits);
        match (searched, self.elsewhere(cause, case), after_events) {
            (Ok(Some(_)), _, AfterEvents::TooLarge) => compared(Presence::Undecided(Doubt::TooManyOrders)),
            (Ok(Some(same)), ..) => compared(Presence::Same(same)),
            (_, Some(elsewhere), _) if is_of_settings => compared(Presence::Elsewhere(elsewhere)),
            (Ok(None), ..) => compared(Presence::Absent { raised: Vec::new() }),
            (Err(doubt), None, _) => compared(Presence::NotFound(doubt)),
            (Err(_), Some(_), AfterEvents::Fails(same)) => compared(Presence::Same(*same)),
            (Err(doubt), Some(_), _) => compared(Presence::Undecided(doubt)),
        }
    }

    fn after_events(&self, design: &Self, case: &Case, limits: &Limits) -> AfterEvents {
        let Some(sides) = self.beside(design, &case.question).filter(|_| !case.is_stall()) else {
            return AfterEvents::Differs;
        };
        let script = case.config.instance.script(&case.path);
        let Ok(outcome) = sides.compared(Timing::Any, Some(&script), limits) else { return AfterEvents::TooLarge };
        let mut harms =
            outcome.comparison.harms.iter().filter(|one| matches!(one.harm, Harm::Loses | Harm::Violates(_)));
        if let Some(harmful) = harms.find(|one| one.violated >> case.property & 1 == 1) {
            let steps = sides.changed.instance.script(&harmful.path);
            let witness = self.diagnoser.case(sides.question.clone(), case.property, &steps);
            let witness = witness.expect("the graph has this violation");
            let witness = if witness.path == case.path { case } else { &witness };
            return AfterEvents::Avoids(Box::new(Compared::avoided(harmful, witness, &sides)));
        }
        let own =
            |path| self.diagnoser.case(self.own(&case.question), case.property, &sides.baseline.instance.script(&path));
        match outcome.baseline.violation(case.property).and_then(own) {
            Some(same) => AfterEvents::Fails(Box::new(same)),
            None if outcome.comparison.cut.is_some() => AfterEvents::TooLarge,
            None => AfterEvents::Differs,
        }
    }

    /// Looks in this design for a violation of `baseline`. It repeats the steps, searches their bounds, looks for the cause
    /// in other bounds, and then searches slightly larger ones.
    fn credit(&self, baseline: &Self, cause: &Cause, case: &Case, limits: &Limits) -> Compared {
        let counterparts = self.counterparts(baseline, case);
        let other = counterparts.last().map(|(_, config)| config.clone());
        let compared = |presence| Compared::new(case, presence, Effect::Fixed, other.clone());
        if let Some(same) = self.repeated(case, &counterparts) {
            return compared(Presence::Same(same));
        }
        let searched = self.sought_in(cause, case, &counterparts, limits);
        if let Ok(Some(same)) = searched {
            return compared(Presence::Same(same));
        }
        let elsewhere = self.elsewhere(cause, case);
        let own = self.own(&case.question);
        // Events alone can match another bug too, so the cause's fix must confirm them, unless only settings differ.
        let is_stopped = || cause.repair().is_some_and(|fix| !self.diagnoser.survives(case, [&fix]));
        let script = case.config.instance.script(&case.path);
        let violates = |property| self.diagnoser.case(own.clone(), property, &script).is_some();
        compared(match (searched, elsewhere, counterparts.last()) {
            (_, Some(elsewhere), _) if is_stopped() || violates(case.property) => Presence::Elsewhere(elsewhere),
            (Err(doubt), ..) => Presence::Undecided(doubt),
            (_, Some(_), _) if (0..case.config.instance.properties().len()).any(violates) => {
                Presence::Undecided(Doubt::OtherViolation)
            }
            // A setting such as a higher `min.insync.replicas` only makes such a loss need more brokers or faults.
            _ if cause.permitted().is_some() => Presence::Undecided(Doubt::Permitted),
            (.., Some(least)) => self.presence_beyond(cause, case, least, limits),
            (.., None) => Presence::Undecided(Doubt::RuledOut),
        })
    }

    fn repeated(&self, case: &Case, counterparts: &[(Question, ResolvedConfig)]) -> Option<Case> {
        counterparts.iter().find_map(|(question, _)| self.diagnoser.moved(case, question.clone()))
    }

    /// True if the change that removes the cause is part of this side's rules, as when it only undoes the user's change.
    fn has_fix_of(&self, cause: &Cause, case: &Case) -> bool {
        let name_with =
            |question: &Question| Some(self.diagnoser.registry.configure(question).ok()?.instance.name().to_owned());
        let own = self.own(&case.question);
        cause.repair().is_some_and(|fix| name_with(&repaired(&own, [&fix])) == name_with(&own))
    }

    fn sought_in(
        &self,
        cause: &Cause,
        case: &Case,
        counterparts: &[(Question, ResolvedConfig)],
        limits: &Limits,
    ) -> Result<Option<Case>, Doubt> {
        let (question, _) = counterparts.last().ok_or(Doubt::RuledOut)?;
        self.sought(cause, case, question.clone(), limits)
    }

    /// Searches for a violation with this cause. The search runs again with the fix of each other cause that it meets.
    pub(super) fn sought(
        &self,
        cause: &Cause,
        case: &Case,
        mut question: Question,
        limits: &Limits,
    ) -> Result<Option<Case>, Doubt> {
        if case.is_stall() {
            return Err(Doubt::Endless);
        }
        let (own, mut applied) = (question.clone(), Vec::new());
        while let Some(found) = self.diagnoser.decided(&question, case.property, limits).map_err(|_| Doubt::TooLarge)? {
            let other = self.diagnoser.diagnose(&found).cause;
            // A diagnosis whose own searches were cut short can name any cause.
            if limits.stopped().is_some() {
                return Err(Doubt::TooLarge);
            }
            if name(&other, &found) == name(cause, case) {
                let same = if applied.is_empty() { Some(found) } else { self.diagnoser.moved(&found, own) };
                return same.map(Some).ok_or(Doubt::Hidden);
            }
            let fix = other.repair().filter(|fix| !applied.contains(fix) && self.keeps_change(fix));
            let fix = fix.ok_or(Doubt::Hidden)?;
            question = repaired(&question, [&fix]);
            applied.push(fix);
        }
        Ok(None)
    }

    /// A violation with this cause that this side's hunt has found, or to which a stored path leads, with or without the pins.
    fn elsewhere(&self, cause: &Cause, case: &Case) -> Option<Case> {
        let (own, finding) = (name(cause, case), cause.reported_finding());
        let paths = self.stored.iter().filter(|one| one.about == own || finding.is_some_and(|it| it.name == one.about));
        // Without a later fix, a finding's steps can reach only another of its harms.
        let harms = cause.finding().into_iter().flat_map(|finding| &finding.properties);
        let harms: Vec<_> = harms.filter_map(|id| self.design.instance.find_property(id).ok()).collect();
        let mut replayed = paths.filter_map(|stored| {
            let bounds = self.own_bounds(stored);
            let pinned = self.bounds_of(&bounds, &stored.config).into_iter().map(|(question, _)| question);
            let mut questions = pinned.chain([Question { bounds: bounds.0, ..self.question.clone() }]);
            let properties = [&[stored.property], &harms[..]].concat();
            let case = |question: &Question, property: &usize| {
                self.diagnoser.case(question.clone(), *property, stored.script.as_ref()?)
            };
            questions.find_map(|question| properties.iter().find_map(|property| case(&question, property)))
        });
        let has_cause = |other: &Case| cause.repair().is_none_or(|fix| !self.diagnoser.survives(other, [&fix]));
        self.shown(&own).map(|entry| entry.case).or_else(|| replayed.find(has_cause))
    }
}

/// Gives each entry its comparison. The entries that the first experiments leave undecided share `budget`.
fn decide(entries: &mut [Entry], mut budget: Duration, compare: &dyn Fn(&Entry) -> Compared) {
    let is_avoided = |compared: &Compared| matches!(compared.presence, Presence::Avoided { .. });
    for entry in entries.iter_mut().filter(|entry| !entry.compared.iter().any(is_avoided)) {
        entry.set_comparison(effort::within(FIRST_TIME, || compare(entry)));
    }
    let mut open: Vec<_> =
        entries.iter_mut().filter(|entry| entry.compared.iter().any(Compared::needs_effort)).collect();
    while let Some(entry) = open.pop().filter(|_| !budget.is_zero()) {
        let share = budget / u32::try_from(open.len() + 1).expect("a hunt has few entries");
        let (compared, cost) = effort::measured(|| effort::within(share, || compare(entry)));
        entry.set_comparison(compared);
        budget = budget.saturating_sub(cost);
    }
}
