//! Compares a run with that of its baseline, within their own bounds.

use std::collections::BTreeMap;

use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::outcome::{Run, run_of};
use super::schedule::Decider;
use crate::cause::{Case, Cause, Diagnoser, Repair, rejected_in};
use crate::compare::{Compared, Comparison, Effect, Origin, Side};
use crate::story::Story;

/// The limit of each further search. The two runs themselves have done the large ones.
const MOST_STATES: u64 = 500_000;
/// A fix is not expected to divide the number of states within some depth by more than this.
const MOST_SHRINKING: u64 = 4;

/// What a change does to the violations of both runs, by the ids of their properties.
#[derive(Default)]
pub(crate) struct Effects {
    pub(crate) of_design: BTreeMap<&'static str, Compared>,
    pub(crate) of_baseline: BTreeMap<&'static str, Compared>,
    /// True if the run is that of a rejected design, and no state of it differs from the baseline's.
    pub(crate) is_idle: bool,
}

impl Effects {
    /// Empty unless the run has a baseline that was searched.
    pub(super) fn of(run: &Run, runs: &[Run], registry: &Registry, limits: &Limits) -> Self {
        let sides = || {
            let other = run_of(runs, run.job.baseline.as_ref()?)?;
            Some((RunSide::new(run, registry)?, RunSide::new(other, registry)?))
        };
        let Some((design, baseline)) = sides() else { return Self::default() };
        // A violation that was found before a time limit is still compared.
        let limits = Limits { states: Some(MOST_STATES), deadline: None, ..limits.clone() };
        let comparison = Comparison { design: &design, baseline: &baseline, limits: &limits };
        let judged = |side: &RunSide<'_>, origin| {
            let violations = side.violations().into_iter();
            violations.map(|(id, cause, case)| (id, comparison.judge(origin, &cause, &case))).collect()
        };
        // The user's own rules have their own test, which decides the exit code.
        let is_rejected = run.job.own.is_none() && !rejected_in(design.config).is_empty();
        Self {
            of_design: judged(&design, Origin::Design),
            of_baseline: judged(&baseline, Origin::Baseline),
            is_idle: is_rejected && run.instance.differs_from(baseline.run.instance.as_ref(), &limits) != Ok(true),
        }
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

    /// Those whose causes a report prints.
    fn violations(&self) -> Vec<(&'static str, Cause, Case)> {
        let with_cause = |(_, id, path)| {
            let cause = self.run.causes.get(id)?.cause.clone();
            Some((id, cause, self.diagnoser.case_at(self.run.instance.as_ref(), path, id)?))
        };
        self.run.paths().filter_map(with_cause).collect()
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

    fn counterparts(&self, _: &Self, _: &Case) -> Vec<(Question, ResolvedConfig)> {
        vec![(self.config.question().clone(), self.config.clone())]
    }

    fn keeps_change(&self, repair: &Repair) -> bool {
        repair.keeps_change(self.config)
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

    fn raised_budgets(&self, _: &ResolvedConfig) -> Vec<(String, String)> {
        Vec::new()
    }
}
