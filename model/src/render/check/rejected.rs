//! The designs that a KIP did not take, each compared with the one that it took.

use std::fmt::Write;

use fencepost_engine::program;

use super::grid::cell;
use crate::cause::{harm_rank, rejected_in};
use crate::check::outcome::{CheckResult, Run};
use crate::compare::Effect;
use crate::render::scenario::flags;
use crate::render::text::hanging;
use crate::route::{Comparison, Rejected};

/// Each design with our result, the reason of the KIP or its discussion if we know one, and our explanation.
pub(super) fn text(comparison: &Comparison, outcome: &CheckResult) -> String {
    let Comparison { name: kip, rejected, .. } = comparison;
    if rejected.is_empty() {
        return format!("\nThe models have no design that {kip} rejected.\n");
    }
    let mut out = format!("\nAgainst the design of {kip}, those that it did not take:\n");
    let mut first = None;
    let width = rejected.iter().map(|one| one.name.len()).max().unwrap_or(0);
    for Rejected { name, config, taken, proposal, changes } in rejected {
        let Some((run, taken)) = outcome.column(config).zip(outcome.column(taken)) else { continue };
        let shown = proposal.property.as_deref();
        let mut added = run.effects.with(Effect::Added);
        added.sort_by_key(|id| (Some(*id) != shown, harm_rank(config.model(), id)));
        let result = match added.first() {
            Some(id) => format!("{}: {}", run.property_name(id), cell(run, id)),
            None => without_added_harm(run, taken).to_owned(),
        };
        let _ = writeln!(out, "  {name:width$}  {result}");
        let lists = [
            ("It also adds violations of", added.get(1..).unwrap_or_default().to_vec()),
            ("It avoids the taken design's violations of", run.effects.with(Effect::Fixed)),
            ("Both designs violate", run.effects.with(Effect::Unchanged)),
            ("It is undecided whether it adds violations of", run.effects.with(Effect::Undecided)),
        ];
        for (lead, ids) in lists.iter().filter(|(_, ids)| !ids.is_empty()) {
            let names: Vec<_> = ids.iter().map(|id| run.property_name(id)).collect();
            out += &hanging("      ", &format!("{lead} {}.", names.join(", ")));
        }
        out.extend(proposal.reason().map(|reason| hanging("      ", &reason)));
        // A design can build on an earlier one, which has a row of its own.
        let (_, flaw) = rejected_in(&config.compared()).pop().expect("a rejected design has an explanation");
        out += &hanging("      ", &format!("Our analysis: {flaw}"));
        if first.is_none() && shown.is_some_and(|id| run.effects.adds(id)) {
            first = Some(format!("{name}{}", flags(changes.as_ref())));
        }
    }
    out + &first.map_or_default(|name| format!("To see one: {} show {name}\n", program()))
}

fn without_added_harm(run: &Run, taken: &Run) -> &'static str {
    if run.unviolated.is_none() || taken.unviolated.is_none() {
        "ERROR, cut short"
    } else if !run.effects.with(Effect::Undecided).is_empty() {
        "ERROR, undecided"
    } else if run.effects.is_idle {
        "SKIP, it takes no effect in these bounds"
    } else {
        "PASS, no added violation in these bounds"
    }
}
