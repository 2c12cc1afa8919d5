//! What clients see differently, in words.

use super::equal_events::FoundDifference;
use crate::render::text::{hanging, numbered};

/// `baseline` names the design without the change, as in "Kafka 4.4.0".
pub(super) fn title(found: &FoundDifference, baseline: &str) -> String {
    let difference = &found.difference;
    match (&difference.with, &difference.without) {
        (Some(with), Some(without)) if with.result != without.result => {
            format!("{} that is {} in {baseline} is now {}", with.noun, without.result, with.result)
        }
        (Some(with), Some(_)) => format!("{} is {} in both designs, but with other values", with.noun, with.result),
        (Some(with), None) => {
            format!("{} can now be {} at a point where it cannot in {baseline}", with.noun, with.result)
        }
        (None, Some(without)) => {
            format!("{} can no longer be {} at a point where it can in {baseline}", without.noun, without.result)
        }
        (None, None) => unreachable!("a difference has an output"),
    }
}

/// The history, and then what each side shows after it.
pub(super) fn details(found: &FoundDifference, baseline: &str) -> String {
    let difference = &found.difference;
    let with = difference.with.as_ref().map(|output| output.text.as_str());
    let without = difference.without.as_ref().map(|output| output.text.as_str());
    let sentences = match (with, without) {
        (Some(with), Some(without)) => format!("With the change, {with}. In {baseline}, {without}."),
        (Some(with), None) => format!("With the change, {with}. In {baseline}, that cannot happen next."),
        (None, without) => {
            format!("In {baseline}, {}. With the change, that cannot happen next.", without.unwrap_or_default())
        }
    };
    let start = format!("  The steps begin in the initial state of {}\n", found.configuration);
    numbered(&difference.history) + &hanging("  ", &sentences) + &start
}
