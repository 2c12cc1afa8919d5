//! A check's report, together with what the check did not establish.

use std::collections::BTreeMap;

use serde_json::json;

use super::verdict::Report;
use crate::engine::runs::Counted;
use crate::registry::Property;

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

/// The result of a check.
pub(crate) struct Outcome {
    pub(crate) report: Report,
    /// By configuration.
    pub(crate) unviolated: BTreeMap<String, Unviolated>,
    /// The large configurations that match the arguments but need `--all`.
    pub(crate) not_run: Vec<String>,
}

impl Outcome {
    /// The contents of the `--report` file.
    pub(crate) fn json(&self) -> String {
        let mut json = json!(self.report);
        json["exit_code"] = json!(self.report.exit_code());
        json["not_run"] = json!(self.not_run);
        for (index, verdict) in self.report.verdicts.iter().enumerate().filter(|(_, verdict)| verdict.is_summary()) {
            if let Some(properties) = self.unviolated.get(&verdict.configuration) {
                json["verdicts"][index]["exercised"] = json!(properties.exercised);
                json["verdicts"][index]["not_exercised"] = json!(properties.not_exercised);
            }
        }
        format!("{json:#}\n")
    }
}
