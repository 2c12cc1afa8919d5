//! A hunt in the JSON report. The comments of the fields are the descriptions in the report's schema.

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::fair::Stall;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Number;

use super::brief::table;
use super::coverage::Coverage;
use super::details::{
    command, comparison, cost_command, cost_description, cost_title, description, raised_budgets, recorded_description,
    recorded_title, stall, title,
};
use super::equal_events::Cost;
use super::equal_events::FoundDifference;
use super::kind::HarmKind;
use super::patch::{Runs, Unshared};
use super::recorded::RecordedHarm;
use super::report::{headline, totals};
use super::{HuntResult, Judged, differences};
use crate::cause::{Cause, CauseKeys};
use crate::check::verdict::Answer;
use crate::compare::{Compared, Effect};

/// The result of one hunt.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[schemars(rename = "Hunt")]
pub(crate) struct HuntReport {
    /// The question file, or else the same as `design`.
    pub(crate) name: String,
    /// The question file.
    pub(crate) file: Option<String>,
    /// The design, as the arguments of `hunt`.
    pub(crate) design: String,
    /// What the hunt did not take from the question file.
    pub(crate) ignored: Vec<String>,
    /// What a question file expects of its own bounds in vain. It fails the hunt.
    pub(crate) unmet: Vec<String>,
    /// If the design is a Kafka release, what its model assumes.
    pub(crate) assumptions: Vec<String>,
    /// The conclusion in a sentence.
    pub(crate) summary: String,
    /// The counts, and why they do not explain the exit code.
    pub(crate) totals: String,
    /// The design without the change, in words.
    pub(crate) baseline: Option<String>,
    /// What the change does, in sentences.
    pub(crate) change: Vec<String>,
    /// The cells of the report's table, below a row of headings.
    pub(crate) table: Vec<Vec<String>>,
    /// One violation of the design per cause.
    pub(crate) verdicts: Vec<HuntVerdict>,
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub(crate) fixed: Vec<HuntVerdict>,
    /// The past bugs whose fix the change applies, but of which no run of the baseline was found.
    fixed_without_run: Vec<String>,
    /// The worst of the `costs` that the change adds.
    pub(crate) cost: Option<ReportedCost>,
    /// The harms that only the change has after the same events, in the model, on a cluster or in Kafka's history.
    pub(crate) costs: Vec<ReportedCost>,
    /// What clients see differently. It never fails the hunt.
    pub(crate) differences: Vec<ReportedDifference>,
    /// For the review of a patch, what only one of the two programs has.
    pub(crate) unshared: Option<Unshared>,
    pub(crate) coverage: Coverage,
    /// Enabled faults that never occurred, and missing work.
    pub(crate) warnings: Vec<String>,
    /// Other sentences that qualify the result.
    pub(crate) notes: Vec<String>,
    /// True if the hunt was cut short.
    pub(crate) cut: bool,
    /// What has cut it short.
    pub(crate) cut_by: Option<String>,
    pub(crate) failed_assertion: Option<FailedAssertion>,
    /// Why the hunt tested nothing, or not one of the user's changes.
    pub(crate) untested: Option<String>,
    /// The time that the hunt took. With an `effort`, it is the counted work.
    seconds: f64,
    /// The value of `--effort`.
    effort: Option<Number>,
    /// The value of `--seed`.
    seed: u64,
}

impl HuntReport {
    pub(crate) fn of(outcome: &HuntResult) -> Self {
        let compared = |entry: &Judged, fails: bool| {
            let mut verdict = HuntVerdict::of(entry, fails);
            let experiments = comparison(outcome, entry);
            if !experiments.is_empty() {
                verdict.description = format!("{} {experiments}", verdict.description);
            }
            verdict
        };
        let mut costs: Vec<_> = outcome.costs.iter().map(|cost| ReportedCost::of(cost, outcome)).collect();
        costs.extend(outcome.recorded.iter().map(|harm| ReportedCost::of_recorded(harm, outcome)));
        Self {
            unmet: outcome.label.unmet.clone(),
            name: outcome.label.name.clone(),
            file: outcome.label.file.as_ref().map(|file| file.display().to_string()),
            totals: totals(outcome),
            design: outcome.label.design.clone(),
            ignored: outcome.label.ignored.clone(),
            assumptions: outcome.assumptions.clone(),
            summary: headline(outcome),
            change: outcome.change.clone(),
            table: table(outcome),
            baseline: outcome.is_changed.then(|| outcome.variant.clone()),
            verdicts: outcome.entries.iter().map(|entry| compared(entry, entry.ruling.fails)).collect(),
            fixed: outcome.fixed.iter().map(|entry| compared(entry, false)).collect(),
            fixed_without_run: outcome.unseen.iter().map(|unseen| unseen.bug.name.to_owned()).collect(),
            cost: costs.first().cloned(),
            costs,
            differences: outcome.differences.iter().map(|one| ReportedDifference::of(one, &outcome.variant)).collect(),
            unshared: outcome.unshared.clone(),
            coverage: outcome.coverage.clone(),
            warnings: outcome.coverage.warnings.clone(),
            notes: outcome.notes.clone(),
            cut: outcome.cut.is_some(),
            cut_by: outcome.cut.clone(),
            failed_assertion: outcome.failed_assertion.clone(),
            untested: outcome.conclusion().untested(&outcome.label.name).map(str::to_owned),
            seconds: outcome.seconds,
            effort: outcome.effort.map(|effort| effort.as_secs_f64().to_string().parse().expect("it is a number")),
            seed: outcome.seed,
        }
    }
}

/// The counterexample of one cause.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[expect(clippy::struct_excessive_bools, reason = "they are keys of a stored format")]
pub struct HuntVerdict {
    /// The name of the design within the counterexample's bounds.
    pub(crate) configuration: String,
    /// The id of the violated property.
    pub(crate) property: String,
    /// That property's name.
    pub(crate) name: String,
    /// That property in a sentence.
    statement: String,
    /// Its heading: what the change does to it, and its cause.
    pub(crate) title: String,
    /// What fails, and what the experiments on the other design have shown.
    pub(crate) description: String,
    /// The names of all properties that the cause violates.
    properties: Vec<String>,
    expected: Answer,
    found: Answer,
    /// False if it fails the hunt.
    pub(crate) as_expected: bool,
    /// The path to the violation as action indices, such as `0/0/3`.
    pub(crate) path: String,
    /// Those steps in words.
    steps: Vec<String>,
    /// True if no shorter path exists within these bounds.
    pub(crate) shortest: bool,
    /// Set for endless work, which no state of the path shows.
    pub stall: Option<Stall>,
    /// The command that shows the steps.
    pub(crate) command: String,
    /// What the user's change does to it.
    pub(crate) change: Option<Effect>,
    /// If the change adds it, what that is to the baseline.
    pub(crate) kind: Option<HarmKind>,
    /// True if the change removes this harm of a bug, but not its faulty step. `change` is then `undecided`.
    partly_fixed: bool,
    /// The other side of the comparison, within the same bounds.
    pub(crate) other_configuration: Option<String>,
    /// For the review of a patch, the steps in both programs. No other program can repeat them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) runs: Option<Runs>,
    /// The first step at which the two designs differ.
    parts_at: Option<usize>,
    /// For a fixed violation, each larger bound in which a whole search has not found its cause either.
    raised_budgets: Vec<String>,
    /// True if the baseline has the cause only after other events.
    reached_earlier: bool,
    /// True if the change adds it, or if it has no known cause.
    new: bool,
    /// True if the question file expects the cause.
    pub(crate) expected_by_file: bool,
    /// True if the change brings a known bug back.
    regression: bool,
    /// True if it is a stored counterexample.
    stored: bool,
    /// The cause's name, or else the property's.
    pub(crate) cause: String,
    /// True if the cause came into Kafka after the release that was hunted.
    came_later: Option<bool>,
    /// The name of our finding.
    pub(crate) finding: Option<String>,
    /// The id of a bug in Kafka's history.
    pub(crate) kafka_bug: Option<String>,
    /// The description of a known limit.
    pub(crate) known_limit: Option<String>,
    /// The situation in which the settings permit the violation.
    permitted: Option<String>,
}

impl HuntVerdict {
    pub fn of(judged: &Judged, fails: bool) -> Self {
        let entry = &judged.entry;
        let case = &entry.case;
        let instance = &case.config.instance;
        let compared = entry.compared.as_ref();
        let CauseKeys { came_later, finding, kafka_bug, known_limit, permitted, .. } = CauseKeys::of(&entry.diagnosis);
        Self {
            configuration: instance.name().to_owned(),
            property: case.property_id().to_owned(),
            name: case.property_name().to_owned(),
            statement: case.statement().to_owned(),
            title: title(judged),
            description: description(judged),
            properties: judged.properties.iter().map(ToString::to_string).collect(),
            expected: Answer::Holds,
            found: Answer::FailsIn(case.path.steps() as u64),
            as_expected: !fails,
            path: case.path.to_string(),
            steps: instance.narrate(&case.path).expect("the hunt found this path"),
            shortest: case.shortest,
            stall: stall(case),
            command: command(case),
            change: entry.effect(),
            kind: entry.kind,
            partly_fixed: compared.is_some_and(Compared::is_partial),
            other_configuration: compared.and_then(|one| Some(one.other.as_ref()?.instance.name().to_owned())),
            runs: judged.runs.clone(),
            parts_at: compared.and_then(|one| Some(one.parting.as_ref()?.0)),
            raised_budgets: raised_budgets(entry).to_vec(),
            reached_earlier: entry.kind == Some(HarmKind::Sooner),
            new: judged.is_new() && entry.effect() != Some(Effect::Fixed),
            expected_by_file: judged.is_expected(),
            regression: entry.is_added() && !entry.cause().is_new() || entry.is_at_boundary,
            stored: entry.is_stored,
            // It names the entry and its file, even where the release is not blamed.
            cause: entry.name(),
            came_later,
            finding,
            kafka_bug,
            known_limit,
            permitted,
        }
    }
}

/// A harm that only the change has after the same events.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct ReportedCost {
    /// The name of the design within the bounds that show it.
    pub(crate) configuration: String,
    /// The baseline within the same bounds.
    pub(crate) other_configuration: String,
    /// The harm in a sentence.
    pub(crate) harm: String,
    /// The harm of the last state, without its circumstances.
    pub(crate) ending: Option<String>,
    /// What the baseline does after the same events.
    pub(crate) description: String,
    /// The harm's name in a question file.
    name: String,
    /// The rule, the mutant or the patch without which the same events are harmless.
    cause: String,
    /// What it is to the baseline.
    kind: Option<HarmKind>,
    /// The name of the known bug that its steps have.
    known_bug: Option<String>,
    /// For an outage, what blocks a client's request.
    obstacle: Option<String>,
    /// The events that lead to it.
    pub(crate) events: Vec<String>,
    /// The design's steps as action indices. A harm that no model shows has none.
    pub(crate) path: String,
    /// For the review of a patch, the steps in both programs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) runs: Option<Runs>,
    /// The command that shows them.
    pub(crate) command: String,
    /// False if it fails the hunt.
    pub(crate) as_expected: bool,
}

impl ReportedCost {
    fn of(cost: &Cost, outcome: &HuntResult) -> Self {
        Self {
            configuration: cost.sides.changed.instance.name().to_owned(),
            other_configuration: cost.sides.baseline.instance.name().to_owned(),
            harm: cost_title(cost),
            ending: Some(format!("The design {}.", cost.harmful.harm)),
            description: cost_description(outcome, cost),
            name: cost.name().to_owned(),
            cause: cost.cause.clone(),
            kind: Some(cost.kind),
            known_bug: cost.known.as_ref().map(Cause::label),
            obstacle: cost.outage.as_ref().map(|outage| outage.obstacle.clone()),
            events: cost.harmful.events.clone(),
            path: cost.harmful.path.to_string(),
            runs: cost.runs.clone(),
            command: cost_command(cost),
            as_expected: !cost.fails(),
        }
    }

    fn of_recorded(harm: &RecordedHarm, outcome: &HuntResult) -> Self {
        Self {
            configuration: outcome.configurations[0].clone(),
            other_configuration: outcome.configurations[1].clone(),
            harm: recorded_title(harm),
            ending: None,
            description: recorded_description(harm),
            name: harm.pair.harm.clone(),
            cause: harm.pair.cause.clone(),
            kind: Some(HarmKind::Introduced),
            known_bug: None,
            obstacle: None,
            events: vec![harm.evidence.trim_end_matches('.').to_owned()],
            path: String::new(),
            runs: None,
            command: harm.command.clone(),
            as_expected: !harm.ruling.fails,
        }
    }
}

/// Something that a client sees on only one side.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct ReportedDifference {
    /// The difference in a sentence.
    pub(crate) summary: String,
    /// The name of the changed design within the bounds that show it. The events begin in its initial state.
    pub(crate) configuration: String,
    /// The events and the outputs that both sides have before it.
    pub(crate) events: Vec<String>,
    /// What the changed design then shows, if anything.
    pub(crate) with_change: Option<String>,
    /// The same for the baseline.
    pub(crate) in_baseline: Option<String>,
}

impl ReportedDifference {
    fn of(found: &FoundDifference, baseline: &str) -> Self {
        let difference = &found.difference;
        Self {
            summary: differences::title(found, baseline),
            configuration: found.configuration.clone(),
            events: difference.history.clone(),
            with_change: difference.with.as_ref().map(|output| output.text.clone()),
            in_baseline: difference.without.as_ref().map(|output| output.text.clone()),
        }
    }
}
