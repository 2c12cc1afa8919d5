//! Compares a run with that of its baseline, within their own bounds.

use std::collections::BTreeMap;

use fencepost_engine::comparison::Timing;
use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::Registry;
use fencepost_registry::config::ComparedConfig;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::outcome::{Run, run_of};
use super::plan::Expects;
use super::schedule::Decider;
use crate::cause::{Case, Cause, Diagnoser, Diagnosis, Repair, rejected_in};
use crate::compare::{Causes, Compared, Comparison, Effect, Origin, Side, Sides};
use crate::question::UnsafeRule;
use crate::question::change::{Reach, takes_effect};
use crate::story::Story;

/// The limit of each further search. The two runs themselves have done the large ones.
const MOST_STATES: u64 = 500_000;
/// A fix is not expected to divide the number of states within some depth by more than this.
const MOST_SHRINKING: u64 = 4;
/// The comparison of equal events keeps both graphs, so it is tried only up to this size.
const GRAPH_STATES: u64 = 200_000;

/// What a change does to the violations of both runs, by the ids of their properties.
#[derive(Default)]
pub(crate) struct Effects {
    pub(crate) of_design: BTreeMap<&'static str, Compared>,
    pub(crate) of_baseline: BTreeMap<&'static str, Compared>,
    /// True if the run is that of a rejected design, and no state of it differs from the baseline's.
    pub(crate) is_idle: bool,
    /// For each property whose shortest violation passes the policy, the violations that it may hide.
    pub(super) hidden: BTreeMap<&'static str, Hidden>,
    /// The recorded harms of the user's rules.
    pub(super) unsafe_rules: Vec<UnsafeRule>,
}

/// The longer violations of one property.
pub(super) struct Hidden {
    pub(super) found: Vec<HiddenViolation>,
    /// True if the property has no further cause.
    pub(super) is_whole: bool,
}

pub(super) struct HiddenViolation {
    pub(super) diagnosis: Diagnosis,
    pub(super) case: Case,
    pub(super) compared: Compared,
}

impl Effects {
    /// It has no comparison unless the run has a baseline that was searched.
    pub(super) fn of(run: &Run, runs: &[Run], registry: &Registry, limits: &Limits) -> Self {
        let Some(baseline) = &run.job.baseline else { return Self::default() };
        let mut effects = Self::default();
        let is_users = run.job.expects == Expects::Policy;
        if is_users && let Some(config) = &run.job.config {
            effects.unsafe_rules = UnsafeRule::all(&config.compared(), &baseline.compared(), &run.job.policy);
        }
        let Some(design) = RunSide::new(run, registry) else { return effects };
        let Some(baseline) = run_of(runs, baseline).and_then(|other| RunSide::new(other, registry)) else {
            return effects;
        };
        // A violation that was found before a time limit is still compared.
        let limits = Limits { states: Some(MOST_STATES), deadline: None, ..limits.clone() };
        let comparison = Comparison { design: &design, baseline: &baseline, limits: &limits };
        let judged = |side: &Run, origin| {
            let cases = side.cases.iter();
            cases.map(|(id, case)| (*id, comparison.judge(origin, &side.causes[id].cause, case))).collect()
        };
        effects.of_design = judged(run, Origin::Design);
        effects.of_baseline = judged(baseline.run, Origin::Baseline);
        // The user's own rules have their own test, which decides the exit code.
        if run.job.own.is_none() && !rejected_in(&design.config.compared()).is_empty() {
            effects.is_idle =
                takes_effect(&design.config.compared(), &baseline.config.compared(), Reach::Bounds, &limits)
                    != Ok(true);
        }
        let mut passing: Vec<_> = run.cases.keys().copied().collect();
        passing.retain(|id| is_users && !run.ruling(id, &effects).fails);
        passing.retain(|id| !run.job.policy.accepts_any_cause(run.property_name(id)));
        effects.hidden = hidden(&comparison, &passing);
        effects
    }

    pub(crate) fn adds(&self, id: &str) -> bool {
        self.of_design.get(id).is_some_and(|compared| compared.effect == Effect::Added)
    }

    /// The ids of the properties of which one side has a violation with this effect.
    pub(crate) fn with(&self, effect: Effect) -> Vec<&'static str> {
        let side = if effect == Effect::Fixed { &self.of_baseline } else { &self.of_design };
        side.iter().filter(|(_, compared)| compared.effect == effect).map(|(id, _)| *id).collect()
    }
}

/// Looks behind the shortest violations of the properties with these ids: for other causes, and for the same cause after
/// events that the baseline survives.
fn hidden(comparison: &Comparison<'_, RunSide<'_>>, ids: &[&'static str]) -> BTreeMap<&'static str, Hidden> {
    let design = comparison.design;
    let diagnoser = &design.diagnoser;
    let mut all = BTreeMap::new();
    for id in ids {
        let first = &design.run.cases[id];
        let search = |question: &Question| design.violation(question, first.property, comparison.limits);
        let causes = Causes::behind(first.clone(), diagnoser, &search, &|_, _| true);
        let mut found = Vec::new();
        for (diagnosis, repaired) in causes.found.into_iter().skip(1) {
            let Some(case) = diagnoser.moved(&repaired, first.question.clone()) else { continue };
            let compared = comparison.judge(Origin::Design, &diagnosis.cause, &case);
            found.push(HiddenViolation { diagnosis, case, compared });
        }
        all.insert(*id, Hidden { found, is_whole: causes.is_whole });
    }
    let run = design.run;
    let is_small = run.counted().progress.unique <= GRAPH_STATES;
    if ids.is_empty() || !is_small || run.story_report.is_some() || run.instance.walks().is_some() {
        return all;
    }
    let Some(sides) = Sides::new(comparison.baseline, design, design.config.question()) else { return all };
    let limits = Limits { states: Some(GRAPH_STATES), ..comparison.limits.clone() };
    let harms = sides.compared(Timing::Any, None, &limits).map_or_default(|outcome| outcome.comparison.harms);
    for (id, hidden) in &mut all {
        let property = run.cases[id].property;
        let Some(harmful) = harms.iter().find(|harmful| harmful.violated >> property & 1 == 1) else { continue };
        let steps = sides.changed.instance.script(&harmful.path);
        let case = diagnoser.case(sides.question.clone(), property, &steps).expect("the graph has this violation");
        let compared = Compared::avoided(harmful, &case, &sides);
        hidden.found.push(HiddenViolation { diagnosis: diagnoser.diagnose(&case), case, compared });
    }
    all
}

struct RunSide<'a> {
    run: &'a Run,
    config: &'a ResolvedConfig,
    diagnoser: Diagnoser<'a>,
}

impl<'a> RunSide<'a> {
    /// `None` after a failed assertion, which the experiments would meet again.
    fn new(run: &'a Run, registry: &'a Registry) -> Option<Self> {
        if run.failed_assertion.is_some() {
            return None;
        }
        let diagnoser = Story::diagnoser(run.story_report.as_ref().map(|report| &report.story), registry);
        Some(Self { run, config: run.job.config.as_ref()?, diagnoser })
    }

    /// True if the run's own violation of this property lies far beyond the limit of states. A search with a fix of its cause
    /// must get at least as deep, so it could neither finish nor find the next one.
    fn lies_beyond(&self, property: usize, limits: &Limits) -> bool {
        let own = self.run.results.shortest.get(&property).filter(|own| own.path.is_some() && own.cut.is_none());
        own.is_some_and(|own| limits.exceeded(own.progress.unique / MOST_SHRINKING).is_some())
    }

    /// True if the run has searched every state for violations of the property with this id.
    fn has_decided(&self, id: &str) -> bool {
        let Some(rest) = &self.run.unviolated else { return false };
        let is_left_out = rest.unchecked.iter().any(|one| one.is_beyond_rows() && one.properties.contains(&id));
        !(rest.sampled || is_left_out || self.run.ended_at_rows || matches!(self.run.decider, Decider::Lean { .. }))
    }
}

impl Side for RunSide<'_> {
    fn diagnoser(&self) -> &Diagnoser<'_> {
        &self.diagnoser
    }

    /// The two names can have different bases, so it states each bound that differs.
    fn own(&self, question: &Question) -> Question {
        let mut own =
            Question { walks: question.walks, unconditional: question.unconditional, ..self.config.question().clone() };
        let wanted = self.diagnoser.registry.configure(question).map_or_default(|config| config.bounds);
        let differing = wanted.iter().filter(|key| self.config.bound(&key.name).as_ref() != Some(&key.value));
        own.bounds.extend(differing.map(|key| (key.name.clone(), text(&key.value))));
        own
    }

    fn counterparts(&self, _: &Self, _: &Case) -> Vec<(Question, ComparedConfig)> {
        vec![(self.config.question().clone(), self.config.compared())]
    }

    fn keeps_change(&self, repair: &Repair) -> bool {
        repair.keeps_change(&self.config.compared())
    }

    fn violation(&self, question: &Question, property: usize, limits: &Limits) -> Result<Option<Case>, StopReason> {
        if question == self.config.question() {
            if let Some((_, id, path)) = self.run.paths().find(|(index, ..)| *index == property) {
                return Ok(self.diagnoser.case_at(self.run.instance.as_ref(), path, id));
            }
            if self.has_decided(self.run.instance.properties()[property].id) {
                return Ok(None);
            }
        }
        match &self.run.job.own {
            Some(own) if own.story.is_some() => own.violation(&self.diagnoser, question, property, limits),
            _ if self.lies_beyond(property, limits) => Err(StopReason::States),
            _ => self.diagnoser.decided(question, property, limits),
        }
    }

    /// A check says nothing about other bounds.
    fn elsewhere(&self, _: &Cause, _: &Case) -> Option<Case> {
        None
    }

    fn raised_budgets(&self, _: &ComparedConfig) -> Vec<(String, String)> {
        Vec::new()
    }
}
