//! Decides `leader-follows-requests` for one step. Every request that the model offers succeeds, so its output is its effect.

use super::cluster::Cluster;
use super::log::{Kind, Record};
use super::steps::Step;

/// Describes the first promise that the step breaks.
pub(crate) fn broken(before: &Cluster, step: Step, after: &Cluster) -> Option<&'static str> {
    let (mut leader, mut is_tiered, mut is_copy_disabled) =
        (before.leader, before.is_tiered(), before.is_copy_disabled);
    let (mut written, mut start) = (None, 0);
    match step {
        Step::Write => written = Some(Kind::Plain),
        Step::WriteInTransaction => written = Some(Kind::Transactional),
        Step::Abort => written = Some(Kind::Abort),
        Step::DeleteRecords(offset) => start = offset,
        Step::Elect(broker) => leader = broker,
        Step::DisableTiering(_) => is_tiered = false,
        Step::EnableTiering => is_tiered = true,
        Step::SwitchCopy => is_copy_disabled = !is_copy_disabled,
        _ => {}
    }
    if after.leader != leader {
        return Some("The leader is not the broker that was elected.");
    }
    if after.is_copy_disabled != is_copy_disabled || after.replicas.iter().any(|one| one.log.is_tiered != is_tiered) {
        return Some("A broker's settings of the topic are not those that the operator has set.");
    }
    if (is_copy_disabled || !is_tiered) && after.remote.segments.len() > before.remote.segments.len() {
        return Some("The leader uploads a segment, although the operator has switched that off.");
    }
    // A broker that starts loads its log from files. The other properties judge the result.
    if matches!(step, Step::Restart(_) | Step::Crash(..)) {
        return None;
    }
    let (old, new) = (&before.replica(leader).log, after.leader_log());
    // Kafka deletes only the segments that the leader knows, and only if its high watermark lets the log start offset move.
    let must_delete = matches!(step, Step::DisableTiering(_)) && old.local_start <= old.high_watermark;
    if must_delete && before.remote.has_known_copy() && after.remote.has_known_copy() {
        return Some("The operator has switched tiering off, but the leader does not delete the remote segments.");
    }
    let written = written.map(|kind| Record { epoch: before.epoch, kind });
    if new.records.strip_prefix(&*old.records) != Some(written.as_slice()) {
        return Some(
            "The leader's log does not have exactly its earlier records and the one that a producer sent, if any.",
        );
    }
    if new.high_watermark < old.high_watermark {
        return Some("The leader hides a record that it has acknowledged.");
    }
    (new.start < old.start.max(start)).then_some("The leader's log starts below the records that were deleted.")
}
