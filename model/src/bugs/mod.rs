//! What is known about each bug in Kafka, and which run shows it.
//!
//! | module | subject |
//! |---|---|
//! | `presence` | whether a release has a finding |
//! | `claims` | the releases on which a claim about a setting was checked |

pub(crate) mod claims;
pub(crate) mod presence;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_registry::names::Name;
use fencepost_registry::variant_of_release;

pub(crate) use self::presence::{Evidence, Presence, Setup};
pub(crate) use crate::demos::{DemoResult, runs, runs_of_fixed};

/// The first release of each line that the models know, in order.
pub fn lines() -> Vec<KafkaRelease> {
    KafkaRelease::lines().collect()
}

/// Such as "2.8, 3.9 to 4.4".
pub fn in_words(releases: &[KafkaRelease]) -> String {
    let is_given = |line: &KafkaRelease| releases.iter().any(|release| release.shares_branch(*line));
    let all = lines();
    let ranges = all.split(|line| !is_given(line)).filter_map(|range| match range {
        [] => None,
        [only] => Some(only.minor()),
        [first, .., last] => Some(format!("{} to {}", first.minor(), last.minor())),
    });
    ranges.collect::<Vec<_>>().join(", ")
}

pub fn is_modelled(protocol: &str, release: KafkaRelease) -> bool {
    variant_of_release(protocol, &release.to_string()).is_some()
}

/// The configuration and the property that show a bug that Kafka has fixed: in `wanted` if the model has it there, and
/// otherwise in the latest release that does.
pub(crate) fn counterexample(bug: &'static Bug, wanted: Option<KafkaRelease>) -> Option<(String, &'static str)> {
    let [bounds, property] = bug.shown_by.as_ref()?;
    let mut candidates = wanted.into_iter().chain(lines().into_iter().rev()).chain([bug.since]);
    let release = candidates.find(|release| bug.affects(*release) && is_modelled(bug.protocol, *release))?;
    // A mutant in the name replaces the release's other mutants, which could have shorter counterexamples.
    let name = Name { protocol: bug.protocol, variant: &release.to_string(), mutant: bug.mutant, bounds };
    Some((name.to_string(), property))
}
