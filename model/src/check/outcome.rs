//! A check's report, together with what the check did not establish.

use std::ops::Range;
use std::sync::Arc;

use serde_json::json;

use super::verdict::{Report, Verdict};
use crate::engine::runs::Counted;
use crate::protocols::keys::About;
use crate::registry::{Property, Subject};

/// The properties of one configuration that no state violated.
pub(crate) struct Unviolated {
    /// Some state met the antecedent.
    pub(crate) exercised: Vec<&'static str>,
    /// No state met the antecedent, so the run says nothing about them.
    pub(crate) not_exercised: Vec<&'static str>,
}

impl Unviolated {
    /// Returns `None` for a run that was cut short.
    pub(crate) fn of(properties: &[Property], counted: &Counted) -> Option<Self> {
        let ids = |bits: u64| {
            let chosen = properties.iter().enumerate().filter(|(index, _)| bits & !counted.failed & (1 << index) != 0);
            chosen.map(|(_, property)| property.id).collect()
        };
        counted.cut.is_none().then(|| Self { exercised: ids(counted.applied), not_exercised: ids(!counted.applied) })
    }

    /// For example `9 hold, 12 not exercised`. Empty if all were exercised.
    pub(crate) fn caveat(&self) -> String {
        match (self.exercised.len(), self.not_exercised.len()) {
            (_, 0) => String::new(),
            (1, rest) => format!("1 holds, {rest} not exercised"),
            (hold, rest) => format!("{hold} hold, {rest} not exercised"),
        }
    }
}

/// What a check established about one configuration.
pub(crate) struct Run {
    pub(crate) subject: Arc<dyn Subject>,
    pub(crate) protocol: &'static str,
    /// Its place among the report's verdicts. The first is the summary.
    pub(crate) verdicts: Range<usize>,
    /// `None` if the run was cut short.
    pub(crate) unviolated: Option<Unviolated>,
    /// For a breadth-first run that was cut short: every state within this many steps was checked.
    pub(crate) complete_depth: Option<u64>,
    /// True for a user's own configuration, which also has `bounds`.
    pub(crate) own: bool,
    pub(crate) bounds: Vec<About>,
}

impl Run {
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
}

impl Outcome {
    pub(crate) fn verdicts(&self, run: &Run) -> &[Verdict] {
        &self.report.verdicts[run.verdicts.clone()]
    }

    pub(crate) fn unexpected(&self, run: &Run) -> impl Iterator<Item = &Verdict> {
        self.verdicts(run).iter().filter(|verdict| !verdict.as_expected)
    }

    /// The contents of the `--report` file.
    pub(crate) fn json(&self) -> String {
        let mut json = json!(self.report);
        json["exit_code"] = json!(self.report.exit_code());
        json["not_run"] = json!(self.not_run);
        for run in &self.runs {
            let summary = &mut json["verdicts"][run.verdicts.start];
            if let Some(properties) = &run.unviolated {
                summary["exercised"] = json!(properties.exercised);
                summary["not_exercised"] = json!(properties.not_exercised);
            }
            if let Some(depth) = run.complete_depth {
                summary["complete_depth"] = json!(depth);
            }
            for key in &run.bounds {
                summary["bounds"][&key.name] = key.value.clone();
            }
            for index in run.verdicts.clone().skip(1) {
                json["verdicts"][index]["name"] = json!(run.property_name(&self.report.verdicts[index].property));
            }
        }
        format!("{json:#}\n")
    }
}
