//! What each property forbids. Each function returns the first violation in a state.

use super::cluster::{Broker, Cluster, Replica, Step};
use super::log::{Kind, Log, Offset, Record, TRANSACTIONAL};
use super::setting::Setting;

impl Log {
    /// The records that a consumer can read. The model has no handler for its fetch.
    pub(crate) fn served(&self) -> impl Iterator<Item = Record> {
        let stored = self.batches.iter().flat_map(|batch| batch.records());
        stored.filter(|record| (self.start..self.high_watermark).contains(&record.offset))
    }
}

/// The followers in the ISR that serve up to the leader's log end offset, if the leader does. Below it, a high watermark that
/// fell in an election can hide the record that superseded a cleaned one.
pub(super) fn caught_up(cluster: &Cluster) -> impl Iterator<Item = (Broker, &Replica)> {
    let leader = cluster.leader_log();
    let is_complete = move |log: &Log| log.end == leader.end && log.high_watermark == leader.end;
    cluster.followers().filter(move |(_, one)| one.in_isr && is_complete(&one.log) && is_complete(leader))
}

/// The served records from `start` on that no later one supersedes. An aborted record is not served to everyone.
fn latest_values(log: &Log, start: Offset) -> impl Iterator<Item = Record> {
    let is_latest = |one: &Record| log.served().all(|other| other.key != one.key || other.offset <= one.offset);
    log.served().filter(move |record| record.offset >= start && record.key != TRANSACTIONAL).filter(is_latest)
}

/// A follower that has caught up, and a latest value that only it or only the leader serves.
pub(crate) fn different_value(cluster: &Cluster) -> Option<(Broker, Record)> {
    let leader = cluster.leader_log();
    caught_up(cluster).find_map(|(broker, Replica { log, .. })| {
        let start = log.start.max(leader.start);
        let only_in =
            |one, other| latest_values(one, start).find(|value| latest_values(other, start).all(|v| v != *value));
        Some((broker, only_in(log, leader).or_else(|| only_in(leader, log))?))
    })
}

fn committed(cluster: &Cluster) -> impl Iterator<Item = Record> {
    cluster.history.committed.iter().flat_map(|batch| batch.records())
}

/// A replica that serves a record that was never committed. Any replica can serve consumers (KIP-392).
pub(crate) fn uncommitted_record(cluster: &Cluster) -> Option<(Broker, Record)> {
    let is_unknown = |record: &Record| committed(cluster).all(|other| other != *record);
    cluster.numbered().find_map(|(broker, replica)| Some((broker, replica.log.served().find(is_unknown)?)))
}

/// An ISR member, and a key's latest committed record that it lacks or has superseded with an uncommitted one.
pub(crate) fn lost_value(cluster: &Cluster) -> Option<(Broker, Record)> {
    lost_values(cluster).next()
}

pub(crate) fn lost_values(cluster: &Cluster) -> impl Iterator<Item = (Broker, Record)> {
    let is_latest = |one: &Record| committed(cluster).all(|other| other.key != one.key || other.offset <= one.offset);
    let end = cluster.history.end();
    committed(cluster).filter(|record| record.key != TRANSACTIONAL).filter(is_latest).filter_map(move |value| {
        let latest = |log: &Log| log.records().filter(|record| record.key == value.key && record.offset < end).last();
        let lacks = |one: &Replica| one.in_isr && one.log.start <= value.offset && latest(&one.log) != Some(value);
        cluster.numbered().find(|(_, replica)| lacks(replica)).map(|(broker, _)| (broker, value))
    })
}

/// A replica whose log start offset rises in this step beyond every offset that `DeleteRecords` or retention has chosen.
/// Without this bound, [`lost_value`] would excuse any loss that also moves the log start.
pub(crate) fn unrequested_deletion(before: &Cluster, step: Step, after: &Cluster) -> Option<Broker> {
    let chosen = if let Step::Delete(offset) | Step::Expire(_, offset) = step { offset } else { 0 };
    // The earlier steps have met this bound, so no stored log start offset exceeds what they chose.
    let limit = before.replicas.iter().map(Replica::highest_start).fold(chosen, Offset::max);
    after.numbered().find(|(_, replica)| replica.highest_start() > limit).map(|(broker, _)| broker)
}

/// An ISR member, and the first offset of a transaction that is open at its high watermark, but not in the committed log.
pub(crate) fn hanging_transaction(cluster: &Cluster) -> Option<(Broker, Offset)> {
    cluster.numbered().filter(|(_, replica)| replica.in_isr).find_map(|(broker, Replica { log, .. })| {
        let first = log.open_at(log.high_watermark)?;
        let below = cluster.history.committed.iter().filter(|batch| batch.next <= log.high_watermark);
        below.fold(None, |open, batch| batch.leaves_open(open)).is_none().then_some((broker, first))
    })
}

/// A replica whose last stable offset passes an undecided record, or the high watermark. Also returns that offset.
pub(crate) fn exposed_record(cluster: &Cluster) -> Option<(Broker, Offset)> {
    cluster.numbered().find_map(|(broker, Replica { log, .. })| {
        let last = log.batches.iter().rfind(|batch| batch.kind != Kind::Plain && batch.base < log.high_watermark)?;
        let is_undecided = last.keys[0].is_some() && last.base >= log.start;
        let limit = if is_undecided { last.base } else { log.high_watermark };
        (log.last_stable_offset() > limit).then_some((broker, limit))
    })
}

/// A replica that stays behind, outside the ISR or with unreadable records, because no fetch changes anything.
#[must_use]
pub fn stuck_follower(cluster: &Cluster, setting: &Setting) -> Option<Broker> {
    let is_behind = |one: &Replica| one.failed || !one.in_isr || one.log.end != cluster.leader_log().end;
    let hides_records = || cluster.numbered().find(|(_, one)| one.log.high_watermark < one.log.end);
    let (stuck, _) = cluster.followers().find(|(_, replica)| is_behind(replica)).or_else(hides_records)?;
    cluster.followers().all(|(broker, _)| !cluster.can_fetch(setting, broker)).then_some(stuck)
}

pub(crate) fn watermark_outside_log(cluster: &Cluster) -> Option<Broker> {
    let is_outside = |log: &Log| log.high_watermark < log.start || log.high_watermark > log.end;
    cluster.numbered().find(|(_, replica)| is_outside(&replica.log)).map(|(broker, _)| broker)
}

/// A record that the leader has, although its deletion was acknowledged.
pub(crate) fn undeleted_record(cluster: &Cluster) -> Option<Record> {
    cluster.leader_log().served().find(|record| record.offset < cluster.history.deleted)
}

#[cfg(test)]
mod tests {
    use super::super::properties::step_violations;
    use super::super::setting::{Bounds, Budget, Rules};
    use super::*;
    use fencepost_engine::parts::bugs::Bugs;

    #[test]
    fn a_log_start_rises_only_as_far_as_a_deletion_asked() {
        let budget = Budget { writes: 1, deletions: 1, ..Budget::NONE };
        let bounds = Bounds { committed: true, keys: 2, budget, ..Bounds::IDLE };
        let (setting, fetch) = (Setting { rules: Rules::KAFKA, bugs: Bugs::default(), bounds }, Step::Fetch(1));
        let mut before = Cluster::new(&setting);
        for step in [Step::Write(1), fetch, fetch, Step::Delete(1)] {
            let after = before.after(&setting, step);
            assert_eq!(step_violations(&before, step, &after), 0, "{step:?}");
            before = after;
        }
        let mut after = before.after(&setting, fetch);
        assert_eq!((after.replica(1).log.start, step_violations(&before, fetch, &after)), (1, 0));
        // The follower also drops the committed record at offset 1, which its own log start then hides.
        after.replica_mut(1).log = Log::at(2);
        assert_eq!(lost_value(&after), None);
        assert_eq!(step_violations(&before, fetch, &after), 1);
    }
}
