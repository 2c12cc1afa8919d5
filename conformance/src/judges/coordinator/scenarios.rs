//! The histories that every run plays before the random ones.

use std::collections::BTreeSet;

use super::history::Name::{A, B, C};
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

/// `owner` is asked to give partitions to `other`.
fn in_revocation(counts: [u8; 3], [owner, other]: [Name; 2]) -> Vec<Step> {
    let (heartbeat, join) = (Step::Heartbeat, Step::Join);
    vec![Step::Topics(topics(counts)), join(owner), heartbeat(owner), join(other), heartbeat(owner)]
}

/// `owner` is about to get the partitions of `other`.
fn before_grant([owner, other]: [Name; 2]) -> Vec<Step> {
    vec![Step::Join(owner), Step::Join(other), Step::Settle(Nothing {}), Step::Leave(other)]
}

fn events([owner, other]: [Name; 2], features: &BTreeSet<Feature>) -> Vec<Vec<Step>> {
    let heartbeat = Step::Heartbeat;
    let mut events = vec![
        vec![Step::Join(owner)],
        vec![heartbeat(owner)],
        vec![Step::Reconcile(owner), heartbeat(owner)],
        vec![Step::Reconcile(owner), Step::TimeOut(owner)],
        vec![Step::Unsubscribe(owner), heartbeat(owner)],
        vec![Step::LateHeartbeat(Selection { member: owner, skip: 0 }), heartbeat(other)],
        vec![Step::LateReport(owner), heartbeat(other)],
        vec![Step::Leave(owner)],
        vec![heartbeat(other)],
        vec![Step::Leave(other)],
        vec![Step::Join(C)],
        vec![Step::FailOver(Nothing {})],
    ];
    events.extend(features.contains(&Feature::Timers).then(|| vec![Step::Expire(owner)]));
    events
}

/// Every sequence of up to `size` events while a partition moves.
///
/// An assignor decides who loses a partition, so each member is the first owner once. With one partition, the loser
/// keeps nothing, and so has no reason to report again. With two topics, one can end without a subscriber.
pub(super) fn short(size: usize, features: &BTreeSet<Feature>) -> Vec<Vec<Step>> {
    let revocations = [([1, 0, 0], [A, B]), ([1, 0, 0], [B, A]), ([2, 1, 0], [B, A])];
    let starts = revocations.map(|(counts, members)| (in_revocation(counts, members), members));
    let starts = starts.into_iter().chain([(before_grant([A, B]), [A, B])]);
    starts.flat_map(|(start, members)| extensions(vec![start], &events(members, features), size)).collect()
}
