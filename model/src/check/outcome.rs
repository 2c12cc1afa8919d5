//! A check's report, together with what the check did not establish.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use serde::Serialize;
use serde_json::json;

use super::plan::Decider;
use super::verdict::{Report, Verdict};
use crate::cause::Cause;
use crate::engine::keys::About;
use crate::engine::runs::Counted;
use crate::registry::Subject;

/// The properties of one configuration that no state violated.
pub(crate) struct Unviolated {
    /// The properties whose precondition was true in some state, so the run really tested them.
    pub(crate) exercised: Vec<&'static str>,
    /// The properties whose precondition was never true, so the run says nothing about them.
    pub(crate) not_exercised: Vec<&'static str>,
    /// The events in this run, such as an unclean election, after which some properties were not checked.
    pub(crate) unchecked: Vec<Unchecked>,
    /// True if the run took random walks, so that no property is known to hold.
    pub(crate) sampled: bool,
}

/// Properties that were not checked in some reachable states.
#[derive(Serialize)]
pub(crate) struct Unchecked {
    /// The situation in which the properties were not checked, such as "after an unclean election".
    pub(crate) when: &'static str,
    pub(crate) properties: Vec<&'static str>,
}

impl Unviolated {
    /// Returns `None` for a run that was cut short.
    pub(crate) fn of(subject: &dyn Subject, counted: &Counted) -> Option<Self> {
        let properties = subject.properties();
        let ids = |bits: u64| -> Vec<_> {
            let chosen = properties.iter().enumerate().filter(|(index, _)| bits & !counted.failed & (1 << index) != 0);
            chosen.map(|(_, property)| property.id).collect()
        };
        let left = (properties.len()..).zip(subject.conditions()).filter(|(bit, _)| counted.applied >> bit & 1 == 1);
        let unchecked = left.map(|(_, condition)| Unchecked {
            when: condition.outside,
            properties: ids(u64::MAX).into_iter().filter(|id| condition.properties.contains(id)).collect(),
        });
        counted.cut.is_none().then(|| Self {
            exercised: ids(counted.applied),
            not_exercised: ids(!counted.applied),
            unchecked: unchecked.filter(|unchecked| !unchecked.properties.is_empty()).collect(),
            sampled: subject.walks().is_some(),
        })
    }

    /// Where this property was not checked, such as "after an unclean election". `None` if it was checked in every state.
    pub(crate) fn unchecked_when(&self, id: &str) -> Option<String> {
        let left = self.unchecked.iter().filter(|unchecked| unchecked.properties.contains(&id));
        Some(left.map(|unchecked| unchecked.when).collect::<Vec<_>>().join(" or ")).filter(|when| !when.is_empty())
    }

    /// The exercised properties that were checked in every state.
    pub(crate) fn throughout(&self) -> impl Iterator<Item = &'static str> {
        self.exercised.iter().copied().filter(|id| self.unchecked_when(id).is_none())
    }

    /// Summarises what the run did not test, as in `9 hold, 12 not exercised`. Empty if every property was exercised
    /// and checked in every state.
    pub(crate) fn caveat(&self) -> String {
        let hold = self.throughout().count();
        let rest =
            [(self.exercised.len() - hold, "only under a condition"), (self.not_exercised.len(), "not exercised")];
        let rest = rest.iter().filter(|(count, _)| *count > 0).map(|(count, what)| format!("{count} {what}"));
        let verdict = match hold {
            _ if self.sampled => "not violated",
            1 => "holds",
            _ => "hold",
        };
        let rest = rest.collect::<Vec<_>>().join(", ");
        if rest.is_empty() { rest } else { format!("{hold} {verdict}, {rest}") }
    }
}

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
    /// True for a user's own configuration, which also has `bounds`.
    pub(crate) own: bool,
    pub(crate) bounds: Vec<About>,
    /// Expectations that were met, but that claim more than the run showed.
    pub(crate) warnings: Vec<String>,
    /// For a user's own configuration, the cause of each violation, by the property's id.
    pub(crate) causes: BTreeMap<&'static str, Cause>,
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
            summary["engine"] = json!(<&str>::from(run.decider));
            if let Some(properties) = &run.unviolated {
                summary["exercised"] = json!(properties.exercised);
                summary["not_exercised"] = json!(properties.not_exercised);
                summary["not_checked"] = json!(properties.unchecked);
                summary["conclusion"] = json!(if properties.sampled { "not violated" } else { "holds" });
                summary["impossible_faults"] = json!(run.subject.impossible_faults());
            }
            if !run.warnings.is_empty() {
                summary["warnings"] = json!(run.warnings);
            }
            if let Some(depth) = run.complete_depth {
                summary["complete_depth"] = json!(depth);
            }
            for key in &run.bounds {
                summary["bounds"][&key.name] = key.value.clone();
            }
            for index in run.verdicts.clone().skip(1) {
                let (line, id) = (&mut json["verdicts"][index], self.report.verdicts[index].property.as_str());
                line["name"] = json!(run.property_name(id));
                match run.causes.get(id) {
                    Some(Cause::Finding(finding)) => line["finding"] = json!(finding.name),
                    Some(Cause::Limit(reason, _)) => line["known_limit"] = json!(reason),
                    _ => {}
                }
            }
        }
        format!("{json:#}\n")
    }
}
