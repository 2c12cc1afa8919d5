//! What clients see differently, in words.

use fencepost_engine::comparison::Difference;

use crate::render::text::{hanging, numbered};

/// `baseline` names the design without the change, as in "Kafka 4.4.0".
pub(super) fn title(difference: &Difference, baseline: &str) -> String {
    match (&difference.with, &difference.without) {
        (Some(with), Some(without)) if with.result != without.result => {
            format!("{} that is {} in {baseline} is now {}", with.noun, without.result, with.result)
        }
        (Some(with), Some(_)) => format!("{} is {}, but not as in {baseline}", with.noun, with.result),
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
pub(super) fn details(difference: &Difference, baseline: &str) -> String {
    let with = difference.with.as_ref().map(|output| output.text.as_str());
    let without = difference.without.as_ref().map(|output| output.text.as_str());
    let sentences = match (with, without) {
        (Some(with), Some(without)) => format!("With the change, {with}. In {baseline}, {without}."),
        (Some(with), None) => format!("With the change, {with}. In {baseline}, that cannot happen next."),
        (None, without) => {
            format!("In {baseline}, {}. With the change, that cannot happen next.", without.unwrap_or_default())
        }
    };
    numbered(&difference.history) + &hanging("  ", &sentences)
}
