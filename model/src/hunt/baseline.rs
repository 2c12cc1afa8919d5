//! Compares a design with its baseline, which lacks the user's rules, mutant and Kafka settings.
//!
//! Each side has a hunt of its own. A violation of one side is then looked for on the other, by the experiments of
//! [`Hunt::presence`]. What only the design has is added, and what only the baseline has is fixed.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::collections::HashSet;

use fencepost_engine::limits::Limits;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::plan::Change;
use super::triage::{Care, name};
use super::{Entry, Hunt};
use crate::cause::{Case, Cause, repaired};

/// The limit of a search on the other side, once a shorter one has left an entry undecided.
const LAST_STATES: u64 = 2_000_000;
const CUT: &str = "the search of its bounds was too large";
const PERMITTED: &str = "the settings still permit this loss, so larger bounds can have it";
const HIDDEN: &str = "another violation of that property hides it from the search of its bounds";

/// What the user's change does to a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Effect {
    Fixed,
    Added,
    Unchanged,
    Undecided,
}

/// What the experiments have shown about a violation on the other side.
#[derive(Clone)]
pub(crate) enum Presence {
    /// The same steps violate the property there, or other steps with the same cause in the same bounds.
    Same(Case),
    /// Other bounds have the cause there.
    Elsewhere {
        case: Case,
        /// True if a whole search has shown that the same bounds lack it.
        is_earlier: bool,
    },
    Absent,
    /// The steps are harmless there, and no known path has the cause, but the search of their bounds did not finish.
    NotFound(&'static str),
    Undecided(&'static str),
}

/// An entry's comparison with the other side.
#[derive(Clone)]
pub(crate) struct Compared {
    pub(crate) effect: Effect,
    pub(crate) presence: Presence,
    /// The other side within the entry's bounds, unless its settings rule those out.
    pub(crate) other: Option<ResolvedConfig>,
    /// For a fixed or added violation, the step at which the two runs part, and how they differ there.
    pub(crate) parting: Option<(usize, String)>,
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

    /// Shrinks a result of [`Self::beyond_baseline`], and returns it with its cause if the change adds it.
    pub(super) fn added(&self, case: &Case, care: Care) -> Option<(Cause, Case, Compared)> {
        // A long walk can fail to repeat because of steps that have nothing to do with its violation.
        let model = &case.config.instance;
        let script = model.shortened(&model.script(&case.path), case.property);
        let short = self.beyond_baseline(&self.diagnoser.case(case.question.clone(), case.property, &script)?);
        let added = |(cause, case): (Cause, Case)| {
            let compared =
                self.baseline.as_ref()?.compared(self, (&cause, &case), Effect::Added, &self.diagnoser.limits);
            (compared.effect == Effect::Added).then_some((cause, case, compared))
        };
        // Shrinking a stored path without a known cause can end at another violation, which the baseline has too.
        let whole = || {
            let cause = (care == Care::Brief).then(|| self.diagnoser.diagnose(case).cause);
            added((cause.filter(Cause::is_new)?, case.clone()))
        };
        short.and_then(|short| added(self.diagnoser.lowered_with_cause(&short))).or_else(whole)
    }

    /// True if the report would call this violation added.
    pub(super) fn is_added(&self, case: &Case) -> bool {
        self.baseline.as_ref().filter(|_| self.beyond_baseline(case).is_some()).is_some_and(|baseline| {
            let cause = self.diagnoser.diagnose(case).cause;
            baseline.compared(self, (&cause, case), Effect::Added, &self.diagnoser.limits).effect == Effect::Added
        })
    }

    /// Gives each entry its comparison, and returns those of the baseline that the design may not have.
    pub(super) fn compare_with(&self, baseline: &Self) -> Vec<Entry> {
        let longer = Limits { states: Some(LAST_STATES), ..self.diagnoser.limits.clone() };
        let compared = |entry: &Entry, (own, other): (&Self, &Self), if_absent| {
            let run = |limits| other.compared(own, (entry.cause(), &entry.case), if_absent, limits);
            Some(run(&self.diagnoser.limits))
                .filter(|one| !matches!(one.presence, Presence::NotFound(CUT)))
                .unwrap_or_else(|| run(&longer))
        };
        let mut fixed = Vec::new();
        for entry in baseline.entries().into_iter().filter(|entry| self.shown(&entry.name()).is_none()) {
            match compared(&entry, (baseline, self), Effect::Fixed) {
                Compared { presence: Presence::Same(case) | Presence::Elsewhere { case, .. }, .. } => {
                    let diagnosis = self.diagnoser.diagnose(&case);
                    self.record(Entry { diagnosis, case, ..entry });
                }
                compared => fixed.push(Entry { compared: Some(compared), ..entry }),
            }
        }
        let mut entries = self.entries();
        for entry in &mut entries {
            let compared = compared(entry, (self, baseline), Effect::Added);
            // The change can hide a known cause from the experiments, for example if it permits the same steps too.
            if let (Presence::Same(there), None) = (&compared.presence, entry.diagnosis.known())
                && let Some(known) = Some(baseline.diagnoser.diagnose(there)).filter(|one| !one.cause.is_new())
            {
                entry.diagnosis = known;
            }
            entry.compared = Some(compared);
        }
        let mut names = HashSet::new();
        entries.retain(|entry| names.insert(entry.name()));
        self.found().entries = entries;
        fixed
    }

    /// Looks for a violation of `other` on this side. If this side lacks it, the change has the effect `if_absent`.
    fn compared(&self, other: &Self, (cause, case): (&Cause, &Case), if_absent: Effect, limits: &Limits) -> Compared {
        let counterparts = self.counterparts(other, case);
        let presence = match self.presence(cause, case, &counterparts, limits) {
            // A setting such as a higher `min.insync.replicas` only makes such a loss need more brokers or faults.
            Presence::Absent if if_absent == Effect::Fixed && cause.permitted().is_some() => {
                Presence::Undecided(PERMITTED)
            }
            presence => presence,
        };
        let effect = match presence {
            Presence::Same(_) | Presence::Elsewhere { .. } => Effect::Unchanged,
            Presence::Absent => if_absent,
            // A counterexample is enough to blame a change, but only a whole search can credit it.
            Presence::NotFound(_) if if_absent == Effect::Added => Effect::Added,
            Presence::NotFound(_) | Presence::Undecided(_) => Effect::Undecided,
        };
        let other = counterparts.into_iter().next_back().map(|(_, config)| config);
        let lead = if if_absent == Effect::Added { "Without the change" } else { "With the change" };
        let parting = other.as_ref().filter(|_| effect == if_absent).and_then(|other| {
            let instance = &case.config.instance;
            let (own, other) = (instance.timeline(&case.path)?, other.instance.repeated(&instance.script(&case.path)));
            let step = own.fork(&other, case.property_id())?;
            Some((step, own.contrast(&other, lead, step).unwrap_or_default()))
        });
        Compared { effect, presence, other, parting }
    }

    /// Repeats the steps here, then searches their bounds, and then looks for the cause in other bounds.
    fn presence(
        &self,
        cause: &Cause,
        case: &Case,
        counterparts: &[(Question, ResolvedConfig)],
        limits: &Limits,
    ) -> Presence {
        if let Some(same) = counterparts.iter().find_map(|(question, _)| self.diagnoser.moved(case, question.clone())) {
            return Presence::Same(same);
        }
        let name_with =
            |question: &Question| Some(self.diagnoser.registry.configure(question).ok()?.instance.name().to_owned());
        let own = self.own(&case.question);
        if cause.repair().is_some_and(|fix| name_with(&repaired(&own, [&fix])) == name_with(&own)) {
            return Presence::Absent;
        }
        let searched = counterparts.last().ok_or("the settings rule out its bounds");
        let searched = match searched.and_then(|(question, _)| self.sought(cause, case, question.clone(), limits)) {
            Ok(Some(same)) => return Presence::Same(same),
            other => other,
        };
        let Some(elsewhere) = self.elsewhere(cause, case) else {
            return searched.map_or_else(Presence::NotFound, |_| Presence::Absent);
        };
        // Events alone can match a new bug too, so the cause's fix must confirm them, unless only settings differ.
        let is_stopped = cause.repair().is_some_and(|fix| !self.diagnoser.survives(case, [&fix]));
        if is_stopped || self.diagnoser.moved(case, own.clone()).is_some() {
            return Presence::Elsewhere { case: elsewhere, is_earlier: searched.is_ok() };
        }
        let script = case.config.instance.script(&case.path);
        let mut properties = 0..case.config.instance.properties().len();
        match searched {
            Err(doubt) => Presence::Undecided(doubt),
            Ok(_) if properties.any(|property| self.diagnoser.case(own.clone(), property, &script).is_some()) => {
                Presence::Undecided("these steps end in another violation there, and other bounds have this cause")
            }
            Ok(_) => Presence::Absent,
        }
    }

    /// Searches for a violation with this cause. The error says why that is undecided.
    fn sought(
        &self,
        cause: &Cause,
        case: &Case,
        mut question: Question,
        limits: &Limits,
    ) -> Result<Option<Case>, &'static str> {
        if case.is_stall() {
            return Err("no search finds endless work");
        }
        let (own, mut applied) = (question.clone(), Vec::new());
        while let Some(found) = self.diagnoser.shortest(&question, case.property, limits).map_err(|_| CUT)? {
            let other = self.diagnoser.diagnose(&found).cause;
            if name(&other, &found) == name(cause, case) {
                return if applied.is_empty() { Some(found) } else { self.diagnoser.moved(&found, own) }
                    .map(Some)
                    .ok_or(HIDDEN);
            }
            let fix = other.repair().filter(|fix| !applied.contains(fix) && self.keeps_change(fix)).ok_or(HIDDEN)?;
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
