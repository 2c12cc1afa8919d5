//! The histories that every run plays first. With them, even one seed tests each promise and each part of KIP-1251.

use super::history::Name::{A, B, C};
use super::history::{Nothing, Partition, Step, Topic, topics};
use crate::judges::{History, Named};
use crate::targets::Feature;

const SETTLE: Step = Step::Settle(Nothing {});
const FAIL_OVER: Step = Step::FailOver(Nothing {});

pub(super) fn all() -> Vec<Named<Step>> {
    let all = [
        ("empty-group", History::new([], empty_at_fail_over())),
        ("hand-over", History::new([], hand_over(Step::Commit(A), Step::Leave(B)))),
        (
            "hand-over-in-transactions",
            History::new([Feature::Transactions], hand_over(Step::TxnCommit(A), Step::Leave(B))),
        ),
        ("hand-over-by-expiry", History::new([Feature::Timers], hand_over(Step::Commit(A), Step::Expire(B)))),
        ("second-revocation", History::new([Feature::Targets], second_revocation())),
    ];
    all.into_iter().map(|(name, history)| (name.to_owned(), history)).collect()
}

/// The group is empty at each fail-over. Its offsets must survive, and so must whatever fences its former members.
fn empty_at_fail_over() -> Vec<Step> {
    let term = |name| [Step::Join(name), SETTLE, Step::Commit(name), Step::Leave(name), FAIL_OVER];
    [A, B].into_iter().flat_map(term).chain([Step::Join(A)]).collect()
}

/// `a` keeps some partitions while others move to `b` and `c`, and then `b` goes.
fn hand_over(commit: Step, departure: Step) -> Vec<Step> {
    let first = [Step::Join(A), SETTLE, commit, Step::Join(B), SETTLE, Step::TimeOut(A), Step::Heartbeat(A)];
    first.into_iter().chain([FAIL_OVER, Step::Join(C), SETTLE, departure]).collect()
}

/// `a` is asked for a second partition in the response to its release of the first.
fn second_revocation() -> Vec<Step> {
    let move_to_b = |index| Step::Target([(Partition { topic: Topic::T, index }, B)].into());
    let start = [Step::Topics(topics([3, 0, 0])), Step::Join(A), SETTLE, Step::Join(B)];
    let revocations = [move_to_b(0), Step::Heartbeat(A), Step::Reconcile(A), move_to_b(1), Step::Heartbeat(A)];
    start.into_iter().chain(revocations).chain([Step::Heartbeat(B)]).collect()
}
