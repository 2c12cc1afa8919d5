//! One question's answer as the JSON report has it, for the pages. The comments of the fields are the descriptions in the
//! report's schema.

use fencepost_fixtures::program::printable;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::answer::Answer;
use super::comparison::{rows_against, totals_against};
use super::details;
use super::grid::holds;
use super::summary::Summary;
use crate::cause::Length;
use crate::check::outcome::Run;
use crate::check::verdict::Verdict;
use crate::compare::{Compared, Presence};
use crate::question::change_in_words;
use crate::route::design_in_words;

/// What `check` says about one question, in words.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[schemars(rename = "Question")]
pub(crate) struct QuestionResult {
    /// The configuration's name.
    pub(crate) configuration: String,
    /// The question file.
    pub(crate) file: Option<String>,
    /// That file's `title`.
    pub(crate) title: Option<String>,
    /// The design with its changes.
    pub(crate) design: String,
    /// The design without its changed rules.
    pub(crate) baseline: Option<String>,
    /// The baseline's configuration.
    pub(crate) baseline_configuration: Option<String>,
    /// What the change does, in sentences.
    pub(crate) change: Vec<String>,
    /// The cells of its table beside the baseline, below a row of headings.
    pub(crate) table: Vec<Vec<String>>,
    /// Its column in the table of a KIP or a bug.
    pub(crate) column: Option<String>,
    /// In the column with that KIP or fix, the violations of the baseline that it fixes.
    pub(crate) fixed_by_column: Vec<WordedViolation>,
    /// `PASS`, `FAIL` or `ERROR`.
    pub(crate) result: String,
    /// The worst reason for which it does not pass.
    pub(crate) failure: Option<String>,
    /// What is wrong besides the violations, and then the result of the search, in sentences.
    pub(crate) conclusion: Vec<String>,
    /// The sizes and the faults that the search had.
    pub(crate) covered: String,
    /// The faults and the properties that it did not have.
    pub(crate) not_covered: String,
    /// Sentences that qualify the result.
    pub(crate) caveats: Vec<String>,
    /// The unexpected ones come first, and among them the most harmful.
    pub(crate) violations: Vec<WordedViolation>,
    /// Its entries of the report's `fixed`, in their order.
    pub(crate) fixed: Vec<WordedViolation>,
    /// For a story, a run that follows it as far as any does.
    pub(crate) story: Option<StoryRun>,
}

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct WordedViolation {
    /// The property's id.
    pub(crate) property: String,
    /// Its result and its cause in one line.
    pub(crate) text: String,
    /// Its cause in full, and why its comparison is undecided, if it is.
    pub(crate) explanation: Option<String>,
    /// For a story: each of its steps, after the number of the model's steps before it.
    pub(crate) headings: Vec<(usize, String)>,
}

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct StoryRun {
    /// The model's steps as action indices.
    pub(crate) path: String,
    /// Each step of the story, after the number of the model's steps before it.
    pub(crate) headings: Vec<(usize, String)>,
}

impl Summary<'_> {
    /// One per judged run, in the order of the report's `verdicts`.
    pub(crate) fn questions(&self) -> Vec<QuestionResult> {
        self.answers.iter().map(|answer| QuestionResult::of(answer, self)).collect()
    }

    fn column_of(&self, run: &Run) -> Option<String> {
        self.bugs.iter().find_map(|table| table.column_of(run))
    }
}

impl QuestionResult {
    fn of(answer: &Answer<'_>, summary: &Summary<'_>) -> Self {
        let outcome = summary.outcome;
        let run = answer.run;
        let baseline = run.job.baseline.as_ref().and_then(|config| outcome.column(config));
        let mut conclusion = answer.problems.clone();
        conclusion.extend(run.judged.untested.clone());
        if run.unviolated.is_some() || !answer.violations.is_empty() {
            conclusion.push(details::verdict_line(run));
        }
        let column = summary.column_of(run);
        let baseline_name = match baseline.and_then(|baseline| summary.column_of(baseline)) {
            Some(name) if column.is_some() => Some(format!("the column \"{name}\"")),
            _ => run.job.baseline.as_ref().map(|baseline| design_in_words(baseline.instance.as_ref())),
        };
        conclusion
            .extend(baseline.zip(baseline_name.as_ref()).map(|(baseline, name)| totals_against(baseline, run, name)));
        let own = |verdict: &&Verdict| {
            WordedViolation::of(
                run,
                verdict,
                answer.line(verdict),
                run.effects.of_design.get(verdict.property.as_str()),
            )
        };
        let of_baseline = |verdict: &Verdict| {
            let baseline = baseline.expect("only a baseline has fixed violations");
            let id = verdict.property.as_str();
            let cause = baseline.causes.get(id).and_then(|cause| cause.words(Length::Short));
            let text = format!(
                "{} fails without the change{}",
                run.instance.property_title(id),
                cause.map_or_default(|cause| format!(": {cause}"))
            );
            WordedViolation::of(baseline, verdict, text, run.effects.of_baseline.get(id))
        };
        let fixed: Vec<_> = outcome.fixed_by(run).iter().map(of_baseline).collect();
        let mut fixed_by_column = Vec::new();
        if let Some(baseline) = baseline.filter(|_| column.is_some() && fixed.is_empty()) {
            let violations = baseline.judged.verdicts.iter().filter(|one| one.path.is_some());
            fixed_by_column.extend(violations.filter(|one| holds(run, &one.property)).map(of_baseline));
        }
        let compared = baseline.zip(baseline_name.as_ref()).filter(|_| column.is_none());
        let table = compared.map_or_default(|(baseline, name)| rows_against(baseline, run, name));
        let mut change = Vec::new();
        if let (Some(design), Some(baseline)) = (&run.job.config, &run.job.baseline) {
            change = change_in_words(
                run.own().map_or(design.question(), |own| &own.given),
                &design.compared(),
                &baseline.compared(),
            );
        }
        let [covered, not_covered] = answer.coverage();
        let calm = run.story_report.as_ref().map(|story| &story.runs[0]);
        Self {
            configuration: run.instance.name().to_owned(),
            file: run.file().map(|file| file.display().to_string()),
            title: run.own().and_then(|own| own.title.clone()),
            design: run.own().map_or_else(|| details::title(run), |own| printable(&own.design)),
            baseline: baseline_name,
            baseline_configuration: baseline.map(|baseline| baseline.instance.name().to_owned()),
            change,
            table,
            column,
            fixed_by_column,
            result: answer.word().to_owned(),
            failure: answer.failure(),
            conclusion,
            covered,
            not_covered,
            caveats: answer.caveats().into_iter().map(|(_, text)| text).collect(),
            violations: answer.violations.iter().map(own).collect(),
            fixed,
            story: calm.map(|(path, headings)| StoryRun { path: path.to_string(), headings: headings.clone() }),
        }
    }
}

impl WordedViolation {
    fn of(run: &Run, verdict: &Verdict, text: String, compared: Option<&Compared>) -> Self {
        let path = run.paths().find(|(_, id, _)| *id == verdict.property).map(|(.., path)| path);
        let mut told = run.story_report.iter().flat_map(|story| &story.runs);
        let cause = run.causes.get(verdict.property.as_str()).and_then(|cause| cause.words(Length::Long));
        let mut sentences = Vec::from_iter(cause.map(|cause| format!("{}.", cause.trim_end_matches('.'))));
        if let Some(Presence::NotFound(why) | Presence::Undecided(why)) = compared.map(|one| &one.presence) {
            sentences.push(format!("In the other design, the experiment is undecided: {why}."));
        }
        Self {
            property: verdict.property.clone(),
            text,
            explanation: Some(sentences.join(" ")).filter(|text| !text.is_empty()),
            headings: told.rfind(|(own, _)| Some(own) == path).map_or_default(|(_, all)| all.clone()),
        }
    }
}
