//! The summary of the whole default check: the main bugs that Kafka has released, and what fixed them.

use std::fmt::Write;

use super::{COLUMNS, wrapped};
use crate::check::outcome::{Outcome, Run};
use crate::drawing::canvas::wrap;
use crate::embedded::MODELS;
use crate::registry::names::Name;
use crate::route::{Design, designs, kafka_bugs_named, releases_and_fix};

/// Each protocol's bugs, if the check ran all their configurations.
pub(super) fn rows(outcome: &Outcome) -> Option<String> {
    let mut out = format!("  {:50}{:20}{:12}show ...\n", "bug", "releases", "fixed by");
    for (question, rows) in &designs().overview {
        let _ = writeln!(out, "{question}");
        for Design { evidence: [configuration, property], harm, show } in rows {
            let run = outcome.runs.iter().find(|run| run.subject.name() == configuration)?;
            let answer = match &run.unviolated {
                _ if outcome.verdicts(run).iter().any(|one| one.property == *property && one.is_violation()) => {
                    harm.clone()
                }
                Some(_) => "this run did not reproduce the bug".to_owned(),
                None => "undecided: the run was cut short".to_owned(),
            };
            let (releases, fix) = releases_and_fix(*kafka_bugs_named(show).first()?);
            let _ = writeln!(out, "  {answer:50}{releases:19} {fix:12}{show}");
        }
        out.push('\n');
    }
    Some(out + "An open bug lists the releases on which we reproduced it. Older ones may have it too.\n")
}

/// What else the check covered, and what it left open.
pub(super) fn rest(outcome: &Outcome) -> String {
    let has_rows =
        |protocol| designs().overview.values().flatten().any(|row| Name::of(&row.evidence[0]).protocol == protocol);
    let others =
        MODELS.iter().filter(|one| !has_rows(one.name()) && outcome.runs.iter().any(|run| run.protocol == one.name()));
    let others: Vec<_> = others.map(|model| model.subject.to_owned()).collect();
    let also = if others.is_empty() { String::new() } else { wrapped("Also checked:", 2, others) };
    let is_partial = |run: &&Run| run.unviolated.as_ref().is_some_and(|rest| !rest.unchecked.is_empty());
    let (all, partial) = (outcome.runs.len(), outcome.runs.iter().filter(is_partial).count());
    let sampled = match outcome.runs.iter().filter(|run| run.subject.walks().is_some()).count() {
        0 => String::new(),
        count => format!(", and {count} were only sampled"),
    };
    let limits = format!(
        "The models are small. In {partial} of {all} configurations, some properties were not checked after an event such as an unclean election{sampled}. --verbose has the details."
    );
    format!("{also}{}\n\n", wrap(&limits, COLUMNS).join("\n"))
}
