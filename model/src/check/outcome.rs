//! A check's report, together with what the check did not establish.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;

use fencepost_core::engine::assertion::FailedAssertion;
use fencepost_core::engine::keys::About;
use fencepost_core::registry::custom::{Custom, Question};
use fencepost_core::registry::{Registry, Subject};
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::printable;
use serde_json::{Value, json};

use super::plan::Decider;
use super::scope::Unviolated;
use super::story::{Telling, Variation};
use super::verdict::{Report, Verdict};
use crate::cause::Diagnosis;
use crate::story::Storyline;

/// A check of more configurations than this lists them by protocol, except for those that the user named.
pub(crate) const FEW: usize = 12;

/// What a check established about one configuration.
pub(crate) struct Run {
    pub(crate) subject: Arc<dyn Subject>,
    pub(crate) protocol: &'static str,
    pub(crate) decider: Decider,
    /// The positions of this configuration's lines in the report's `verdicts`. The first is the summary line.
    pub(crate) verdicts: Range<usize>,
    /// `None` if the run was cut short.
    pub(crate) unviolated: Option<Unviolated>,
    /// For a breadth-first run that was cut short: every state within this many steps was checked.
    pub(crate) complete_depth: Option<u64>,
    /// If the model panicked, the steps that lead there.
    pub(crate) failed_assertion: Option<FailedAssertion>,
    /// The ids of the properties that only a random walk had violated when a limit ended the search.
    pub(crate) sampled: Vec<&'static str>,
    /// True if the search ended because every row of its table had failed. It then says nothing about other properties.
    pub(crate) ended_at_rows: bool,
    /// True for a user's own configuration, which also has `bounds`.
    pub(crate) own: bool,
    pub(crate) bounds: Vec<About>,
    /// The question file that it comes from.
    pub(crate) file: Option<PathBuf>,
    /// See [`OwnCheck::asked`](super::own::OwnCheck::asked).
    pub(crate) asked: Option<String>,
    /// See [`OwnCheck::design`](super::own::OwnCheck::design).
    pub(crate) design: Option<String>,
    /// See [`OwnCheck::note`](super::own::OwnCheck::note).
    pub(crate) note: Option<String>,
    /// The assumptions that follow from the question's own rules and bounds.
    pub(crate) assumed: Vec<String>,
    /// Its file and the flags, as `show` and `explore` take them.
    pub(crate) file_arguments: Option<String>,
    pub(crate) telling: Option<Telling>,
    /// Why a user's own configuration tested nothing, and what to change.
    pub(crate) missing_evidence: Option<String>,
    /// The user's faults and rules that had no effect, if those are the missing evidence.
    pub(crate) idle_keys: Vec<String>,
    /// True if the user asked for this very configuration. Only then does it have warnings.
    pub(crate) named: bool,
    /// Enabled faults that never occurred, and missing work.
    pub(crate) warnings: Vec<String>,
    /// The causes of the violations, by the property's id. [`Outcome::attribute`] finds them.
    pub(crate) causes: BTreeMap<&'static str, Diagnosis>,
    /// The causes of expected violations that their `fails because` does not name.
    pub(crate) refused_causes: Vec<Diagnosis>,
    /// Its rules and bounds, if a summary can compare it. [`Outcome::attribute`] resolves them.
    pub(crate) resolved: Option<Custom>,
}

/// Follows the length of a counterexample that may not be the shortest.
pub(crate) const PERHAPS_FEWER: &str = " (on a random walk; perhaps fewer)";

impl Run {
    /// Sentences on the limit of the model that a story has met.
    pub(crate) fn story_limit(&self) -> Option<&str> {
        Some(&self.telling.as_ref()?.limit.as_ref()?.text)
    }

    /// Forgets which faults did not occur, because the search has not visited all states.
    pub(super) fn end_at_rows(&mut self) {
        self.ended_at_rows = true;
        self.warnings.clear();
        self.unviolated.iter_mut().for_each(|rest| rest.observed = None);
    }

    /// What must follow the length of this property's counterexample.
    pub(crate) fn length_caveat(&self, id: &str) -> &'static str {
        if self.sampled.contains(&id) { PERHAPS_FEWER } else { "" }
    }

    /// What `show` and `explore` need to open it.
    pub(crate) fn arguments(&self) -> &str {
        self.telling.as_ref().map_or(self.subject.name(), |telling| &telling.arguments)
    }

    /// Its name, and its file if it has one.
    pub(crate) fn heading(&self) -> String {
        let file = self.file.as_ref().map(|file| format!(" ({})", printable(&file.display().to_string())));
        format!("{}{}", self.subject.name(), file.unwrap_or_default())
    }

    pub(crate) fn property_name(&self, id: &str) -> &'static str {
        let index = self.subject.find_property(id).expect("a verdict names one of the properties");
        self.subject.property_name(self.subject.properties()[index].id)
    }
}

/// The result of a check.
pub(crate) struct Outcome {
    pub(crate) report: Report,
    pub(crate) runs: Vec<Run>,
    /// The large configurations that match the arguments but need `--all`.
    pub(crate) not_run: Vec<String>,
    /// What the models of the named Kafka releases assume.
    pub(crate) assumptions: Vec<String>,
}

impl Outcome {
    pub(crate) fn verdicts(&self, run: &Run) -> &[Verdict] {
        &self.report.verdicts[run.verdicts.clone()]
    }

    pub(crate) fn unexpected(&self, run: &Run) -> impl Iterator<Item = &Verdict> {
        self.verdicts(run).iter().filter(|verdict| !verdict.as_expected)
    }

    /// The sentences that every format prints about a run. `worded` gives those of a story's variation, if any.
    pub(crate) fn notes(&self, run: &Run, worded: &dyn Fn(&Variation) -> Option<String>) -> Vec<String> {
        let mut notes = Vec::from_iter(run.note.clone());
        let Some(Telling { story, impossible, variations, .. }) = &run.telling else { return notes };
        if self.unexpected(run).next().is_none() {
            notes.extend(impossible.iter().map(|one| format!("As expected: {}", one.text)));
            notes.extend(variations.iter().filter_map(worded));
        }
        notes.extend(story.left_out_in_words());
        notes.extend(impossible.as_ref().and_then(|one| one.check.clone()));
        notes
    }

    /// Each of the user's questions needs evidence of its own, unless its own search was cut short. Changed bounds can
    /// equal those of a row of the matrix.
    pub(crate) fn conclusion(&self) -> Conclusion {
        let mut ledger = self.report.ledger();
        for run in self.runs.iter().filter(|run| run.own || run.missing_evidence.is_some()) {
            let advice = run.missing_evidence.as_deref().filter(|_| run.unviolated.is_some());
            ledger.require(&run.heading(), advice.is_none(), || advice.unwrap_or_default().to_owned());
        }
        ledger.close()
    }

    /// Finds the causes of the violations in the configurations that the user named, and in the first few others that
    /// fail. `is_shown` takes the names of a configuration and a property.
    pub(crate) fn attribute(&mut self, registry: &Registry, is_shown: &dyn Fn(&str, &str) -> bool) {
        let are_few = self.runs.len() <= FEW;
        for run in self.runs.iter_mut().filter(|run| run.named || are_few) {
            run.resolved = Question::parse(run.subject.name()).and_then(|question| registry.customize(&question)).ok();
        }
        let mut failing = 0;
        for run in &mut self.runs {
            let verdicts = &self.report.verdicts[run.verdicts.clone()];
            let fails = verdicts.iter().any(|verdict| !verdict.as_expected);
            failing += usize::from(fails);
            // The experiments that name a cause would meet a failed assertion again.
            if !(run.named || fails && failing <= FEW) || run.failed_assertion.is_some() {
                continue;
            }
            let lab = Storyline::lab(run.telling.as_ref().map(|telling| &telling.story), registry);
            for verdict in verdicts.iter().filter(|verdict| run.named || !verdict.as_expected) {
                let Some(path) = verdict.path.as_ref().and_then(|path| path.parse().ok()) else { continue };
                let index = run.subject.find_property(&verdict.property).expect("a violation names its property");
                let id = run.subject.properties()[index].id;
                // A row of the matrix that has changed is always explained.
                if is_shown(run.subject.name(), run.subject.property_name(id)) || !run.own && !verdict.as_expected {
                    run.causes.extend(lab.diagnose_path(run.subject.as_ref(), &path, id).map(|one| (id, one)));
                }
            }
        }
    }

    /// The contents of the `--report` file.
    pub(crate) fn json(&self) -> String {
        let (mut json, conclusion) = (json!(self.report), self.conclusion());
        json["exit_code"] = json!(conclusion.exit_code());
        json["version"] = json!(env!("CARGO_PKG_VERSION"));
        json["not_run"] = json!(self.not_run);
        if !self.assumptions.is_empty() {
            json["assumptions"] = json!(self.assumptions);
        }
        for run in &self.runs {
            let summary = &mut json["verdicts"][run.verdicts.start];
            summary["engine"] = json!(<&str>::from(run.decider));
            if let Some(properties) = &run.unviolated {
                summary["exercised"] = json!(properties.exercised);
                summary["not_exercised"] = json!(properties.not_exercised);
                summary["not_checked"] = json!(properties.unchecked);
                summary["conclusion"] = json!(if properties.sampled { "not violated" } else { "holds" });
                summary["impossible_faults"] = json!(properties.impossible);
                if let Some(seen) = &properties.observed {
                    summary["occurred_faults"] = json!(seen.words(&|fault| seen.has(fault)));
                    summary["absent_faults"] = json!(properties.absent(&|_| true));
                }
            }
            for (id, findings) in run.broken_elsewhere() {
                summary["broken_by_findings"][id] = json!(findings);
            }
            if let Some(asked) = &run.asked {
                summary["asked"] = json!(asked);
            }
            if let Some(telling) = &run.telling {
                summary["story"] = telling.json();
            }
            if let Some(file) = &run.file {
                summary["file"] = json!(file.display().to_string());
            }
            if let Some(advice) = conclusion.untested(&run.heading()) {
                summary["untested"] = json!(advice);
            }
            if !run.warnings.is_empty() {
                summary["warnings"] = json!(run.warnings);
            }
            if let notes @ [_, ..] = &self.notes(run, &|one| Some(one.text.clone()))[..] {
                summary["notes"] = json!(notes);
            }
            if let Some(depth) = run.complete_depth {
                summary["complete_depth"] = json!(depth);
            }
            if let Some(failed) = &run.failed_assertion {
                summary["failed_assertion"] = json!(failed);
            }
            for key in &run.bounds {
                summary["bounds"][&key.name] = key.value.clone();
            }
            for index in run.verdicts.clone().skip(1) {
                let (line, id) = (&mut json["verdicts"][index], self.report.verdicts[index].property.as_str());
                line["name"] = json!(run.property_name(id));
                if run.sampled.contains(&id) || run.decider == Decider::Walks {
                    line["shortest"] = json!(false);
                }
                add_cause(line, run.causes.get(id));
            }
        }
        format!("{json:#}\n")
    }
}

/// Adds the keys that name a cause.
pub(super) fn add_cause(line: &mut Value, diagnosis: Option<&Diagnosis>) {
    for (key, value) in diagnosis.into_iter().flat_map(Diagnosis::keys).filter(|(_, value)| !value.is_null()) {
        line[key] = value;
    }
}
