//! The judged runs of a check, and its report.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::keys::About;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::runs::Counted;
use fencepost_fixtures::program::printable;
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::{ModelInstance, Registry};
use fencepost_run::ledger::Conclusion;

use super::compared::Effects;
use super::counterexample::Counterexample;
use super::details::{OfRun, OfViolation};
use super::judge::Judgement;
use super::plan::{Expects, Job, Plan};
use super::rows::Rows;
use super::schedule::{Decider, Results};
use super::scope::Unviolated;
use super::story::{StoryReport, Variation};
use super::verdict::{Report, Verdict};
use crate::cause::{Case, Diagnosis, harm_rank};
use crate::compare::Effect;
use crate::matrix::Row;
use crate::question::{Harm, Request, Ruling, Violation};
use crate::story::Story;

/// What a check established about one configuration.
pub(crate) struct Run {
    pub(crate) job: Job,
    pub(crate) instance: Arc<dyn ModelInstance>,
    /// Its row in the matrix, as far as its search can confirm that.
    pub(super) row: Option<Row>,
    pub(super) results: Results,
    pub(crate) decider: Decider,
    pub(crate) story_report: Option<StoryReport>,
    /// `None` if the run was cut short.
    pub(crate) unviolated: Option<Unviolated>,
    /// If the model panicked, the steps that lead there.
    pub(crate) failed_assertion: Option<FailedAssertion>,
    /// True if the search ended because every row of its table had failed. It then says nothing about other properties.
    pub(crate) ended_at_rows: bool,
    /// The causes of the violations, by the property's id.
    pub(crate) causes: BTreeMap<&'static str, Diagnosis>,
    /// The violations that have one of those causes.
    pub(super) cases: BTreeMap<&'static str, Case>,
    /// Its comparison with its baseline.
    pub(crate) effects: Effects,
    pub(crate) judged: Judgement,
    /// That of the first of [`Self::violations`], if it is unexpected.
    pub(crate) counterexample: Option<Counterexample>,
}

/// Follows the length of a counterexample that may not be the shortest.
pub(crate) const PERHAPS_FEWER: &str = " (on a random walk; perhaps fewer)";

impl Run {
    pub(super) fn new(
        job: &Job,
        mut row: Option<Row>,
        (results, decider, story_report): (Results, Decider, Option<StoryReport>),
        rows: Option<Rows>,
        limits: &Limits,
    ) -> Self {
        let (instance, counted) =
            (job.instance.as_ref(), results.counted.as_ref().expect("every configuration is counted"));
        if let Some(row) = &mut row {
            decider.adapt(row, instance, counted);
        }
        let ended_at_rows = results.cut().is_none() && rows.is_some_and(|rows| rows.have_failed(counted.failed));
        let mut unviolated = Unviolated::of(instance, counted);
        if let Some(rest) = &mut unviolated {
            let beyond_rows = rows.map_or(0, |rows| !rows.shown);
            rest.skip_beyond_rows(instance, beyond_rows & !counted.failed);
            if let Decider::Lean { unchecked } = decider {
                rest.skip(instance, unchecked & !beyond_rows & !counted.failed);
            }
        }
        // A search that has not visited all states does not know which faults never occur.
        unviolated.iter_mut().filter(|_| ended_at_rows).for_each(|rest| rest.observed = None);
        let failed_assertion =
            (results.cut() == Some(StopReason::Panicked)).then(|| instance.failed_assertion(limits)).flatten();
        let (job, instance, (causes, judged, counterexample)) =
            (job.clone(), Arc::clone(&job.instance), Default::default());
        Self {
            job,
            instance,
            row,
            results,
            decider,
            story_report,
            unviolated,
            failed_assertion,
            ended_at_rows,
            causes,
            cases: BTreeMap::new(),
            effects: Effects::default(),
            judged,
            counterexample,
        }
    }

    pub(crate) fn counted(&self) -> &Counted {
        self.results.counted.as_ref().expect("every configuration is counted")
    }

    /// The index and the id of each violated property that has a counterexample, with that path.
    pub(crate) fn paths(&self) -> impl Iterator<Item = (usize, &'static str, &Indices)> {
        let properties = self.instance.properties();
        self.results
            .shortest
            .iter()
            .filter_map(move |(index, one)| Some((*index, properties[*index].id, one.path.as_ref()?)))
    }

    /// The violations that its row does not have, one bit each.
    pub(super) fn differing_from_row(&self) -> u64 {
        let is_pinned =
            |id: &str, steps: usize| self.row.as_ref().is_some_and(|row| row.fails.get(id) == Some(&(steps as u64)));
        let differing =
            self.paths().filter(|(_, id, path)| self.job.expects == Expects::Matrix && !is_pinned(id, path.steps()));
        differing.map(|(index, ..)| 1 << index).sum()
    }

    /// Names the causes of these properties' violations. The experiments would meet a failed assertion again.
    pub(super) fn name_causes(&mut self, properties: u64, registry: &Registry) {
        let start = Instant::now();
        let diagnoser = Story::diagnoser(self.story_report.as_ref().map(|story_report| &story_report.story), registry);
        let wanted = self.paths().filter(|(index, ..)| properties >> index & 1 == 1 && self.failed_assertion.is_none());
        self.cases = wanted
            .filter_map(|(_, id, path)| Some((id, diagnoser.case_at(self.instance.as_ref(), path, id)?)))
            .collect();
        self.causes = self.cases.iter().map(|(id, case)| (*id, diagnoser.diagnose(case))).collect();
        self.results.seconds += start.elapsed().as_secs_f64();
    }

    /// The policy's ruling on the shortest violation of the property with this id. `effects` has its comparison.
    pub(super) fn ruling(&self, id: &str, effects: &Effects) -> Ruling {
        let compared = effects.of_design.get(id);
        let mut violation = match self.causes.get(id) {
            Some(diagnosis) => Violation::of(&diagnosis.cause, &self.cases[id], compared),
            None => Violation { property: self.property_name(id), cause: None, is_new: true, effect: None },
        };
        // A limit, or a search on several machines, has left the baseline out.
        if compared.is_none() && self.job.baseline.is_some() {
            violation.effect = Some(Effect::Undecided);
        }
        self.job.policy.judge(Harm::Violation(violation))
    }

    pub(super) fn explain(&mut self, registry: &Registry) {
        let worst =
            self.violations().into_iter().next().filter(|one| !one.as_expected && self.failed_assertion.is_none());
        let Some((_, id, path)) = worst.and_then(|worst| self.paths().find(|(_, id, _)| *id == worst.property)) else {
            return;
        };
        let mut counterexample = Counterexample::of(self.instance.as_ref(), path, id);
        counterexample.explain(registry, self.instance.as_ref(), self.causes.get(id));
        self.counterexample = Some(counterexample);
    }

    /// The user's question, if this run is judged by it.
    pub(crate) fn own(&self) -> Option<&Request> {
        self.job.own.as_ref().filter(|_| self.job.is_judged())
    }

    pub(crate) fn file(&self) -> Option<&Path> {
        self.own()?.file.as_deref()
    }

    pub(super) fn warnings(&self) -> Vec<String> {
        let mut all = Vec::new();
        if let Some(rest) = self.unviolated.as_ref().filter(|_| self.job.is_named) {
            // A story can be about work that is refused. If it tests nothing, it lacks evidence.
            all.extend(rest.missing_work().filter(|_| self.story_report.is_none()));
            all.extend(rest.absent_faults(&|key| self.own().is_none_or(|own| own.story.is_none() || own.changes(key))));
        }
        all.extend(self.job.config.iter().flat_map(|config| config.warnings.clone()));
        all.retain(|warning| !self.effects.unsafe_rules.iter().any(|rule| rule.replaces(warning)));
        all.extend(self.story_report.iter().flat_map(|story_report| story_report.warnings.clone()));
        all
    }

    /// Its bounds, unless it is a row of the matrix.
    pub(crate) fn bounds(&self) -> impl Iterator<Item = &About> {
        self.job.config.iter().filter(|_| self.job.expects != Expects::Matrix).flat_map(|config| &config.bounds)
    }

    /// The line that covers the properties without a violation.
    pub(crate) fn summary(&self) -> &Verdict {
        &self.judged.verdicts[0]
    }

    /// The other lines. The unexpected ones come first, and among them the most harmful.
    pub(crate) fn violations(&self) -> Vec<&Verdict> {
        let mut all: Vec<_> =
            self.judged.verdicts[1..].iter().filter(|one| one.is_violation() || self.unviolated.is_some()).collect();
        all.sort_by_key(|one| (one.as_expected, one.path.is_none(), harm_rank(self.instance.model(), &one.property)));
        all
    }

    pub(crate) fn violation(&self, id: &str) -> Option<&Verdict> {
        self.judged.verdicts.iter().find(|one| one.property == id && one.is_violation())
    }

    pub(crate) fn unexpected(&self) -> impl Iterator<Item = &Verdict> {
        self.judged.verdicts.iter().filter(|verdict| !verdict.as_expected)
    }

    pub(crate) fn passes(&self) -> bool {
        self.unexpected().next().is_none() && self.judged.untested.is_none()
    }

    /// For a breadth-first run that was cut short: every state within this many steps was checked.
    pub(crate) fn complete_depth(&self) -> Option<u64> {
        // A distributed search also counts the depth that it is expanding and the next one, which are both incomplete.
        let open_levels = if self.decider == Decider::Workers { 3 } else { 1 };
        let by_levels = self.counted().cut.is_some()
            && !matches!(self.decider, Decider::Stateright | Decider::Walks | Decider::Story);
        self.counted().progress.depth.checked_sub(open_levels).filter(|_| by_levels)
    }

    /// True if only a random walk had violated the property when a limit ended the search.
    pub(crate) fn is_sampled(&self, id: &str) -> bool {
        let is_cut = |(index, own, _): (usize, &str, _)| own == id && self.results.shortest[&index].cut.is_some();
        self.decider != Decider::Walks && self.paths().any(is_cut)
    }

    /// Sentences on the limit of the model that a story has met.
    pub(crate) fn story_limit(&self) -> Option<&str> {
        Some(&self.story_report.as_ref()?.limit.as_ref()?.text)
    }

    /// What must follow the length of this property's counterexample.
    pub(crate) fn length_caveat(&self, id: &str) -> &'static str {
        if self.is_sampled(id) { PERHAPS_FEWER } else { "" }
    }

    /// What `show` and `explore` need to open it.
    pub(crate) fn arguments(&self) -> &str {
        self.story_report.as_ref().map_or(self.instance.name(), |story_report| &story_report.arguments)
    }

    /// Its name, and its file if it has one.
    pub(crate) fn heading(&self) -> String {
        let file = self.file().map(|file| format!(" ({})", printable(&file.display().to_string())));
        format!("{}{}", self.instance.name(), file.unwrap_or_default())
    }

    pub(crate) fn property_name(&self, id: &str) -> &'static str {
        let index = self.instance.find_property(id).expect("a verdict names one of the properties");
        self.instance.property_name(self.instance.properties()[index].id)
    }

    /// The sentences that every format prints about it. `worded` gives those of a story's variation, if any.
    pub(crate) fn notes(&self, worded: &dyn Fn(&Variation) -> Option<String>) -> Vec<String> {
        let mut notes = Vec::from_iter(self.own().and_then(|own| own.note.clone()));
        let Some(StoryReport { story, impossible, events, variations, .. }) = &self.story_report else { return notes };
        if self.unexpected().next().is_none() {
            notes.extend(impossible.iter().map(|one| format!("As expected: {}", one.text)));
            notes.extend(events.iter().map(|one| one.text.clone()));
            notes.extend(variations.iter().filter_map(worded));
        }
        notes.extend(story.left_out_in_words());
        notes.extend(impossible.as_ref().and_then(|one| one.check.clone()));
        notes
    }
}

/// The result of a check: its plan, and one run per job that started.
///
/// Every verdict in it is final. The exit code and all reports are derived from it, and none of them searches again.
pub(crate) struct CheckResult {
    pub(crate) plan: Plan,
    pub(crate) report: Report,
    /// The judged runs, and then the other columns of the tables.
    pub(super) runs: Vec<Run>,
    /// The names of the bugs that the runs have shown, each with a sentence about its fix.
    pub(crate) confirmed: Vec<(String, String)>,
}

impl CheckResult {
    /// The runs that the exit code and the reports are about.
    pub(crate) fn runs(&self) -> &[Run] {
        &self.runs[..self.runs.partition_point(|run| run.job.is_judged())]
    }

    /// The run of a table's column. `None` if a limit has kept it from starting.
    pub(crate) fn column(&self, config: &ResolvedConfig) -> Option<&Run> {
        run_of(&self.runs, config)
    }

    /// Each of the user's questions needs evidence of its own, unless its own search was cut short.
    pub(crate) fn conclusion(&self) -> Conclusion {
        let mut ledger = self.report.ledger();
        for run in self.runs() {
            let advice = run.judged.untested.as_deref().filter(|_| run.unviolated.is_some());
            ledger.require(&run.heading(), advice.is_none(), || advice.unwrap_or_default().to_owned());
        }
        ledger.close()
    }

    /// The violations of the run's baseline that the user's change fixes, or for which that is undecided.
    pub(crate) fn fixed_by(&self, run: &Run) -> Vec<Verdict> {
        let is_users = run.job.is_asked || run.job.is_changed_column();
        let Some(baseline) = run.job.baseline.as_ref().and_then(|config| self.column(config)) else {
            return Vec::new();
        };
        let mut all = Vec::new();
        for (id, compared) in
            run.effects.of_baseline.iter().filter(|(_, one)| is_users && one.effect != Effect::Unchanged)
        {
            let of_violation = OfViolation::new(baseline, id, Some(compared));
            all.extend(baseline.violation(id).map(|line| Verdict { of_violation, ..line.clone() }));
        }
        all
    }

    /// The report with all its details.
    pub(crate) fn detailed_report(&self) -> Report {
        let conclusion = self.conclusion();
        let mut verdicts = Vec::new();
        for run in self.runs() {
            verdicts.push(Verdict { of_run: OfRun::new(run, &conclusion), ..run.summary().clone() });
            for line in &run.judged.verdicts[1..] {
                let compared = run.effects.of_design.get(line.property.as_str());
                verdicts
                    .push(Verdict { of_violation: OfViolation::new(run, &line.property, compared), ..line.clone() });
            }
        }
        Report {
            verdicts,
            fixed: self.runs().iter().flat_map(|run| self.fixed_by(run)).collect(),
            not_run: self.plan.not_run.clone(),
            assumptions: self.plan.assumptions.clone(),
            ..self.report.clone()
        }
    }
}

/// The run that was planned for `config`, or else one with its name.
pub(super) fn run_of<'a>(runs: &'a [Run], config: &ResolvedConfig) -> Option<&'a Run> {
    runs.iter().filter(|run| run.job.fills(config)).min_by_key(|run| !Arc::ptr_eq(&run.instance, &config.instance))
}
