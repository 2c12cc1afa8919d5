//! The histories that every run plays before the random ones.

use std::collections::BTreeSet;

use super::history::Name::{A, B};
use super::history::{Name, Nothing, Selection, Step, topics};
use crate::judges::extensions;
use crate::targets::Feature;

/// The group is empty at each fail-over. Its offsets must survive, and so must whatever fences its former members.
pub(super) fn empty_at_fail_over() -> Vec<Step> {
    let term = |name| {
        [Step::Join(name), Step::Settle(Nothing {}), Step::Commit(name), Step::Leave(name), Step::FailOver(Nothing {})]
    };
    [A, B].into_iter().flat_map(term).chain([Step::Join(A)]).collect()
}

/// Every sequence of up to `size` events while `owner` is asked to give partitions to `other`.
fn in_revocation(counts: [u8; 3], [owner, other]: [Name; 2], size: usize, has_timers: bool) -> Vec<Vec<Step>> {
    let (heartbeat, join) = (Step::Heartbeat, Step::Join);
    let start = vec![Step::Topics(topics(counts)), join(owner), heartbeat(owner), join(other), heartbeat(owner)];
    let mut events = vec![
        vec![join(owner)],
        vec![heartbeat(owner)],
        vec![Step::Reconcile(owner), heartbeat(owner)],
        vec![Step::Reconcile(owner), Step::TimeOut(owner)],
        vec![Step::Unsubscribe(owner), heartbeat(owner)],
        vec![Step::LateHeartbeat(Selection { member: owner, skip: 0 }), heartbeat(other)],
        vec![Step::LateReport(owner), heartbeat(other)],
        vec![Step::Leave(owner)],
        vec![heartbeat(other)],
        vec![Step::Leave(other)],
        vec![Step::FailOver(Nothing {})],
    ];
    events.extend(has_timers.then(|| vec![Step::Expire(owner)]));
    extensions(vec![start], &events, size)
}

/// An assignor decides who loses a partition, so each member is the first owner once. With one partition, the loser
/// keeps nothing, and so has no reason to report again. With two topics, one can end without a subscriber.
pub(super) fn short(size: usize, features: &BTreeSet<Feature>) -> Vec<Vec<Step>> {
    let starts = [([1, 0, 0], [A, B]), ([1, 0, 0], [B, A]), ([2, 1, 0], [B, A])];
    let has_timers = features.contains(&Feature::Timers);
    starts.into_iter().flat_map(|(counts, members)| in_revocation(counts, members, size, has_timers)).collect()
}
