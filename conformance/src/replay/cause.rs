//! Groups failures by cause: the same operation with the same kind of difference, whatever the names and numbers.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::Protocol;

use super::replayer::Failure;
use super::runner::TraceResult;

/// Failures with equal signatures have the same cause.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Signature {
    operation: String,
    /// The name of the part that differs, the clauses found only in the expected value, and those found only in the
    /// actual value.
    difference: Option<(String, BTreeSet<String>, BTreeSet<String>)>,
}

/// The failed traces by cause. The most common cause comes first, and within it the shortest trace.
pub(crate) fn group<'a>(
    results: impl IntoIterator<Item = &'a TraceResult>,
) -> Vec<Vec<(&'a TraceResult, &'a Failure)>> {
    let mut causes: BTreeMap<(Protocol, Signature), Vec<_>> = BTreeMap::new();
    for result in results {
        if let Some(failure) = result.failure() {
            causes.entry((result.protocol, signature(failure))).or_default().push((result, failure));
        }
    }
    let mut causes: Vec<_> = causes.into_values().collect();
    for traces in &mut causes {
        traces.sort_by_key(|(_, failure)| (failure.steps, failure.at));
    }
    causes.sort_by_key(|traces| Reverse(traces.len()));
    causes
}

fn signature(failure: &Failure) -> Signature {
    let head = failure.doing.split([',', ':', '(']).next().unwrap_or_default();
    let words = head.split(' ').take_while(|word| !["from", "by", "for"].contains(word));
    // Later differences of a step usually follow from the first.
    let difference = failure.differences.first().map(|difference| {
        let (expected, got) = (&difference.expected, &difference.got);
        (shape(difference.part.split(' ').take(1)), only_in(expected, got), only_in(got, expected))
    });
    Signature { operation: shape(words), difference }
}

/// The clauses of `phrase` that `other` lacks, without their names and numbers.
fn only_in(phrase: &str, other: &str) -> BTreeSet<String> {
    match (phrase.starts_with("error "), other.starts_with("error ")) {
        (true, _) => BTreeSet::from([phrase.to_owned()]),
        // Compared with an error, the contents of a successful response do not matter.
        (false, true) => BTreeSet::new(),
        (false, false) => clauses(phrase).difference(&clauses(other)).map(|clause| shape(clause.split(' '))).collect(),
    }
}

fn clauses(phrase: &str) -> BTreeSet<&str> {
    phrase.split([',', ';']).map(str::trim).collect()
}

/// Drops names and numbers. Keeps -1 and null, which mean "undefined" and "tombstone".
fn shape<'a>(words: impl Iterator<Item = &'a str>) -> String {
    let kept = words.filter_map(|word| match word {
        "-1" => Some(word),
        _ if word.ends_with("=(null)") => Some("null"),
        _ if word.len() == 1 || word.contains(|letter: char| letter.is_ascii_digit() || letter == '=') => None,
        _ => Some(word),
    });
    kept.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::playable::Difference;
    use crate::targets::Place;

    fn of(doing: &str, expected: &str, got: &str) -> Signature {
        let differences = vec![Difference { part: "answer".into(), expected: expected.into(), got: got.into() }];
        let (before, state_before) = (Vec::new(), Vec::new());
        signature(&Failure {
            at: Place::START,
            steps: 1,
            doing: doing.into(),
            differences,
            before,
            state_before,
            state_at: None,
        })
    }

    #[test]
    fn a_cause_ignores_names_and_numbers_but_not_operations_or_errors() {
        let stale = of("commit from a, epoch 1: t-0 = 5", "error STALE", "committed t-0");
        assert_eq!(stale, of("commit from bob, epoch 7: u-1 = 9", "error STALE", "committed t-1 u-1"));
        assert_ne!(stale, of("commit from a, epoch 1: t-0 = 5", "error FENCED", "committed t-0"));
        assert_ne!(stale, of("transactional commit by p for a", "error STALE", "committed t-0"));
    }

    #[test]
    fn a_cause_depends_only_on_the_fields_that_differ() {
        let epoch = of("heartbeat from a", "epoch 2, assigned t-0", "epoch 1, assigned t-0");
        assert_eq!(epoch, of("heartbeat from b", "epoch 5, no assignment sent", "epoch 4, no assignment sent"));
        assert_ne!(epoch, of("heartbeat from a", "epoch 2, assigned t-0", "epoch 2, assigned t-1"));
    }
}
