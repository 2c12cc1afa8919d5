//! Requires a deciding trace for each bug that `replay` was asked about, and says what the run has shown of it.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::variants::design::Fix;

use super::reporting::Outcome;
use crate::replay::attribution::View;
use crate::replay::bugs::{bugs_of, protocol_of};
use crate::replay::reason::Reason;
use crate::replay::replayer::Verdict;
use crate::replay::runner::TraceResult;

/// `selected` has the values of `--protocol`.
pub(super) fn conclude(outcome: &mut Outcome, traces: &[Document], selected: &[Protocol], view: View<'_>) {
    let Outcome { assessment, annotations, subjects, notes, .. } = outcome;
    let mut sentences = BTreeMap::new();
    let failed: BTreeSet<_> =
        assessment.planned().filter(|it| matches!(it.verdict, Some(Verdict::Failed(_)))).map(|it| &it.id).collect();
    let mut has_decided = false;
    for (argument, ids) in &subjects.arguments {
        let (bugs, own) = (bugs_of(argument), ids.iter().collect::<BTreeSet<_>>());
        let own: Vec<_> = traces.iter().filter(|trace| own.contains(&trace.header().id)).collect();
        let mut left_out = 0;
        for fix in &bugs {
            let decides = |result: &&TraceResult| {
                annotations.get(&result.id).is_some_and(|it| it.decided_bugs.contains(&fix.name))
            };
            let deciding = assessment.planned().filter(decides).count();
            let other_bug = |trace: &&Document| {
                let other = annotations.get(*failed.get(&trace.header().id)?)?.decided_bugs.first()?;
                (bugs.iter().any(|it| it.name == *other) && view.can_rule_out(fix, trace)).then_some(*other)
            };
            if deciding > 0 {
                has_decided = true;
                sentences.insert(fix.name, format!("Traces that decided {}: {deciding}.", fix.name));
            } else if let Some(why) = why_left_out(fix, selected, view) {
                sentences.insert(fix.name, format!("{} was not tested, because {why}.", fix.name));
                left_out += 1;
            } else if let Some(other) = own.iter().find_map(other_bug) {
                sentences.insert(fix.name, format!("{} was not tested, because {other} fails its traces.", fix.name));
            } else {
                let advice = view.lacks(fix, &own).map_or_else(
                    || "See the reasons for the inconclusive traces.".to_owned(),
                    |needs| format!("A driver with {needs} could decide it."),
                );
                subjects.undecided.insert(fix.name.to_owned(), format!("No trace decided {}. {advice}", fix.name));
            }
        }
        if left_out > 0 && left_out == bugs.len() {
            subjects.undecided.insert(argument.clone(), format!("No bug of {argument} was tested."));
        }
    }
    notes.extend(sentences.into_values());
    if has_decided && failed.is_empty() {
        notes.push("A name tests only for its own bugs. To find other mistakes, replay without it.".to_owned());
    }
    let mut unrelated = annotations.iter().filter_map(|(id, annotation)| match &annotation.reason {
        Some(Reason::Unrelated(difference)) => Some((id, difference)),
        _ => None,
    });
    if let Some((id, difference)) = unrelated.next() {
        let count = 1 + unrelated.count();
        notes.push(format!("warning: Traces with a difference that is unrelated to the named bugs: {count}. The first is {id}, at {difference}."));
    }
}

fn why_left_out(fix: &Fix, selected: &[Protocol], view: View<'_>) -> Option<String> {
    let protocol = protocol_of(fix);
    if !selected.is_empty() && !selected.contains(&protocol) {
        Some(format!("--protocol leaves out {protocol}"))
    } else if view.is_broker && matches!(protocol, Protocol::Replication | Protocol::Consumer) {
        Some(format!("it needs a driver with the protocol {protocol}"))
    } else {
        (!view.hello.protocols.contains(&protocol)).then(|| format!("the target does not have the protocol {protocol}"))
    }
}
