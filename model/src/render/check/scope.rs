//! Lists what a run did not establish.

use fencepost_registry::ComparedInstance;

use crate::check::scope::{Unchecked, Unviolated};
use crate::render::text::{paragraph, wrapped};

const INDENT: usize = 17;

pub(super) fn list(title: &str, items: impl IntoIterator<Item = String>) -> String {
    let mut items = items.into_iter().peekable();
    let start = format!("  {:14}", format!("{title}:"));
    if items.peek().is_none() { String::new() } else { wrapped(&start, INDENT, items) }
}

/// The faults that did not occur.
pub(crate) fn faults(rest: &Unviolated) -> String {
    let possible = rest.absent(&|fault| !fault.is_ruled_out());
    list("Impossible", rest.impossible.iter().map(ToString::to_string))
        + &list("Did not occur", possible.into_iter().map(str::to_owned))
}

pub(crate) fn names(
    instance: &dyn ComparedInstance,
    title: &str,
    ids: impl IntoIterator<Item = &'static str>,
) -> String {
    list(title, ids.into_iter().map(|id| instance.property_name(id).to_owned()))
}

/// The properties that were not exercised, and those that were switched off in some states.
pub(crate) fn gaps(instance: &dyn ComparedInstance, rest: &Unviolated) -> String {
    names(instance, "Not exercised", rest.not_exercised.iter().copied()) + &unchecked(instance, rest)
}

/// The properties that were switched off in some states.
pub(super) fn unchecked(instance: &dyn ComparedInstance, rest: &Unviolated) -> String {
    let mut out = String::new();
    for left in &rest.unchecked {
        out += &names(instance, &format!("Not checked {}", left.when), left.properties.iter().copied());
    }
    if rest.unchecked.iter().any(Unchecked::is_condition) {
        out +=
            &paragraph("The run reached states outside these properties' conditions. --unconditional checks them too.");
    }
    out
}

pub(crate) fn warnings(warnings: &[String]) -> String {
    warnings.iter().map(|warning| paragraph(&format!("Warning: {warning}"))).collect()
}

/// Everything that a run of a user's question leaves open.
pub(crate) fn open_points(instance: &dyn ComparedInstance, rest: &Unviolated) -> String {
    faults(rest) + &gaps(instance, rest) + &warnings(&rest.warnings(&|_| true))
}

/// What the models of the named releases assume. Empty if no release needs that.
pub(crate) fn assumptions(all: &[String]) -> String {
    let paragraphs: String = all.iter().map(|one| paragraph(one)).collect();
    if all.is_empty() { paragraphs } else { format!("Assumptions:\n{paragraphs}") }
}
