//! The loop that compares a target with several designs: it plays the same inputs with the responses of each in turn.

use fencepost_fixtures::Document;

use super::verdict::{Expected, Replay};

/// A trace with acceptable responses.
pub(crate) struct Candidate {
    pub(crate) trace: Document,
    /// The design that has given them, or `None` for those in the file.
    pub(crate) expected: Option<Expected>,
}

pub(crate) struct Attempt {
    pub(crate) trace: Document,
    pub(crate) replay: Replay,
}

/// Plays the candidates in their order, as long as `goes_on` is true of the last play.
pub(crate) fn attempt(
    candidates: impl IntoIterator<Item = Candidate>,
    goes_on: impl Fn(&Replay) -> bool,
    mut play: impl FnMut(&Document) -> Replay,
) -> Vec<Attempt> {
    let mut attempts = Vec::new();
    for Candidate { trace, expected } in candidates {
        let replay = play(&trace).against(expected);
        let is_last = !goes_on(&replay);
        attempts.push(Attempt { trace, replay });
        if is_last {
            break;
        }
    }
    attempts
}

/// True if the target may still match another design.
pub(crate) fn is_open(replay: &Replay) -> bool {
    replay.failure().is_some() || replay.verdict.reason().is_some()
}

/// The attempt that decides, and the first of several equal ones.
///
/// The latest failure is the first step that no design explains. An inconclusive attempt outranks all failures, because
/// the target may match that design.
pub(crate) fn furthest(attempts: impl DoubleEndedIterator<Item = Attempt>) -> Option<Attempt> {
    attempts.rev().max_by_key(|Attempt { replay, .. }| {
        (!is_open(replay), replay.failure().is_none(), replay.failure().map(|failure| failure.at))
    })
}
