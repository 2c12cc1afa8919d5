//! Decides each property, and returns the culprit.
//!
//! Any ISR member can be the next leader. So the safety properties judge each of them as it would be once elected, with the whole
//! metadata log read. That excuses no lasting error, and ignores a read that fails only until the broker has caught up.

use super::cluster::{Broker, Cluster, Replica};
use super::copy::find_log_start;
use super::epochs::Offset;
use super::fetch::Fetcher;
use super::log::{Kind, Log};
use super::producers::open_transaction;
use super::read::{Fetched, Isolation, fetch, read};
use super::remote::View;
use super::setting::Setting;
use super::steps::Step;

/// A replica, and the offset at which it goes wrong.
pub(crate) type Culprit = Option<(Broker, Offset)>;

/// The replica's log once it leads, its high watermark has caught up, and its copy task has moved its log start offset.
pub(crate) fn as_leader(cluster: &Cluster, broker: Broker, view: &View<'_>, setting: &Setting) -> Log {
    let mut log = cluster.replica(broker).log;
    if broker != cluster.leader {
        log.epochs.assign(cluster.epoch + 1, log.end());
    }
    let high_watermark = log.high_watermark.max(cluster.history.committed.length().min(log.end()));
    let has_run = broker == cluster.leader && cluster.copy_task.cursor.is_some();
    if cluster.copies() && !has_run {
        log.high_watermark = log.end();
        log.advance_start(find_log_start(&log, view, setting));
    }
    Log { high_watermark, ..log }
}

/// Returns the first ISR member in whose log `find` finds an offset.
fn in_isr(cluster: &Cluster, setting: &Setting, find: impl Fn(&Log, &View<'_>) -> Option<Offset>) -> Culprit {
    let view = cluster.remote.latest(setting);
    let mut members = cluster.numbered().filter(|(broker, replica)| replica.in_isr || *broker == cluster.leader);
    members.find_map(|(broker, _)| Some((broker, find(&as_leader(cluster, broker, &view, setting), &view)?)))
}

/// Returns the first offset that `judge` finds in a response to a fetch of any offset.
fn in_responses(
    cluster: &Cluster,
    setting: &Setting,
    isolation: Isolation,
    judge: impl Fn(&Log, Offset, &Fetched) -> Option<Offset>,
) -> Culprit {
    in_isr(cluster, setting, |log, view| {
        (log.start..log.end()).find_map(|offset| judge(log, offset, &fetch(log, view, offset, isolation, setting)?))
    })
}

/// A committed record that must still exist, and that a fetch does not return although the log claims it.
pub(crate) fn unreadable_record(cluster: &Cluster, setting: &Setting) -> Culprit {
    let history = &cluster.history;
    in_isr(cluster, setting, |log, view| {
        let mut offsets = log.start.max(history.removable)..history.committed.length();
        offsets.find(|offset| is_unreadable(log, view, *offset, setting))
    })
}

fn is_unreadable(log: &Log, view: &View<'_>, offset: Offset, setting: &Setting) -> bool {
    offset >= log.end() || read(log, view, offset, setting).is_none_or(|fetched| fetched.next <= offset)
}

/// The committed records that must still exist, and that some member of the ISR could not serve.
pub(crate) fn lost_offsets(cluster: &Cluster, setting: &Setting) -> impl Iterator<Item = Offset> {
    (cluster.history.removable..cluster.history.committed.length()).filter(move |&offset| {
        let lacks = |log: &Log, view: &View<'_>| offset < log.start || is_unreadable(log, view, offset, setting);
        in_isr(cluster, setting, |log, view| lacks(log, view).then_some(offset)).is_some()
    })
}

/// An offset from the log start on that gives `OFFSET_OUT_OF_RANGE`, although its record may be gone. A consumer that resets to the
/// log start offset never passes it.
pub(crate) fn unreadable_start(cluster: &Cluster, setting: &Setting) -> Culprit {
    in_isr(cluster, setting, |log, view| {
        (log.start..cluster.history.removable.min(log.base()))
            .find(|offset| read(log, view, *offset, setting).is_none())
    })
}

/// A record in a response that is not the committed one.
pub(crate) fn wrong_record(cluster: &Cluster, setting: &Setting) -> Culprit {
    let committed = &cluster.history.committed;
    in_responses(cluster, setting, Isolation::ReadUncommitted, |_, offset, fetched| {
        (offset..fetched.next).find(|at| committed.get(usize::from(*at)) != Some(&fetched.records[usize::from(*at)]))
    })
}

/// An aborted record in a response that does not list its transaction.
pub(crate) fn exposed_abort(cluster: &Cluster, setting: &Setting) -> Culprit {
    let committed = &cluster.history.committed;
    let last_marker = (0..).zip(&**committed).filter(|(_, record)| record.kind == Kind::Abort).last()?.0;
    in_responses(cluster, setting, Isolation::ReadCommitted, |_, offset, fetched| {
        let is_aborted = |at: &Offset| committed[usize::from(*at)].kind == Kind::Transactional;
        // A consumer skips the producer's records from a listed first offset until it reads the next marker.
        let is_skipped = |at: Offset| {
            let has_marker = |first: Offset| {
                (first.max(offset)..at).any(|one| fetched.records[usize::from(one)].kind == Kind::Abort)
            };
            fetched.aborts.iter().any(|aborted| aborted.first <= at && !has_marker(aborted.first))
        };
        (offset..fetched.next.min(last_marker)).filter(is_aborted).find(|at| !is_skipped(*at))
    })
}

/// A record that a `read_committed` fetch returns although it is not stable, or withholds although it is.
pub(crate) fn wrong_isolation(cluster: &Cluster, setting: &Setting) -> Culprit {
    let (committed, removable) = (&cluster.history.committed, cluster.history.removable);
    let stable_from = |start| open_transaction(committed, start).unwrap_or(committed.length());
    in_responses(cluster, setting, Isolation::ReadCommitted, |log, offset, fetched| {
        // A replica need not know the records of a transaction that may be gone.
        let first_unstable = stable_from(log.start.max(removable)).max(offset);
        // An unclean election can drop a marker after its records were uploaded.
        let is_judged = fetched.source.is_none() || !setting.bounds.unclean;
        let exposed = (is_judged && first_unstable < fetched.next).then_some(first_unstable);
        exposed.or((fetched.next == offset && (removable..stable_from(0)).contains(&offset)).then_some(offset))
    })
}

/// At rest, a record that the leader has not acknowledged, although every ISR member has fetched past it.
pub(crate) fn unacknowledged_record(cluster: &Cluster, setting: &Setting) -> Culprit {
    let log = cluster.leader_log();
    let is_replicated = || cluster.followers().all(|(_, one)| !one.in_isr || one.position == log.end());
    (log.high_watermark < log.end() && is_replicated() && is_at_rest(cluster, setting))
        .then_some((cluster.leader, log.high_watermark))
}

/// A log start offset above the records that may be gone.
pub(crate) fn unjustified_start(cluster: &Cluster, setting: &Setting) -> Culprit {
    in_isr(cluster, setting, |log, _| (log.start > cluster.history.removable).then_some(log.start))
}

/// A committed record that must still exist, and for which a replica's cache has no epoch or another one.
pub(crate) fn wrong_epoch(cluster: &Cluster) -> Culprit {
    let history = &cluster.history;
    cluster.numbered().filter(|(_, replica)| replica.in_isr).find_map(|(broker, replica)| {
        let mut offsets = replica.log.start.max(history.removable)..history.committed.length();
        let is_wrong =
            |offset: &Offset| replica.log.epochs.at(*offset) != Some(history.committed[usize::from(*offset)].epoch);
        Some((broker, offsets.find(is_wrong)?))
    })
}

/// A transaction that a replica's records leave open and its producer state does not cover, or the other way round.
pub(crate) fn wrong_producer_state(cluster: &Cluster) -> Culprit {
    // A follower whose fetch offset is not its log end has yet to finish a bootstrap.
    let is_whole =
        |broker, replica: &Replica| broker == cluster.leader || replica.fetcher == Fetcher::at_end_of(&replica.log);
    cluster.numbered().filter(|(broker, replica)| is_whole(*broker, replica)).find_map(|(broker, replica)| {
        let log = &replica.log;
        // A replica need not know the records of the transaction that may be gone.
        let required = open_transaction(&log.records, log.start.max(cluster.history.removable));
        let missing = required.filter(|first| log.open().is_none_or(|open| open > *first));
        let phantom =
            if log.open().is_some() && open_transaction(&log.records, 0).is_none() { log.open() } else { None };
        Some((broker, missing.or(phantom)?))
    })
}

fn is_at_rest(cluster: &Cluster, setting: &Setting) -> bool {
    !cluster.routine().into_iter().any(|step| cluster.is_changed_by(setting, step))
}

/// The routine steps that change something, taken in turns, until the brokers rest or repeat a state.
pub fn settle(cluster: &Cluster, setting: &Setting, mut each: impl FnMut(Step)) -> Cluster {
    let (mut cluster, mut seen) = (cluster.clone(), Vec::new());
    while !seen.contains(&cluster) {
        seen.push(cluster.clone());
        for step in cluster.routine() {
            // An earlier step of this round can have disabled it.
            if cluster.routine().contains(&step) && cluster.is_changed_by(setting, step) {
                cluster.take(setting, step);
                each(step);
            }
        }
    }
    cluster
}

/// A follower that never catches up. Either the brokers rest, or they repeat a bootstrap forever.
#[must_use]
pub fn stuck_follower(cluster: &Cluster, setting: &Setting) -> Culprit {
    let lagging = |cluster: &Cluster| {
        let mut followers = cluster.followers();
        let (broker, replica) = followers.find(|(_, one)| !one.in_isr || one.position < cluster.leader_log().end())?;
        Some((broker, replica.fetcher.offset))
    };
    let culprit = lagging(cluster)?;
    if cluster.followers().any(|(_, replica)| replica.fetcher.download().is_some()) {
        return lagging(&settle(cluster, setting, |_| ()));
    }
    is_at_rest(cluster, setting).then_some(culprit)
}

/// At rest, a decided record in one of the leader's closed segments that the remote tier does not serve.
#[must_use]
pub fn missing_upload(cluster: &Cluster, setting: &Setting) -> Culprit {
    let (log, view) = (cluster.leader_log(), cluster.remote.latest(setting));
    let stable = open_transaction(&log.records, log.start).unwrap_or(log.end()).min(log.last_stable_offset());
    let closed = log.segments.iter().map(|segment| segment.base).rfind(|base| *base <= stable)?;
    let is_missing = |offset: &Offset| {
        view.lookup(log.records[usize::from(*offset)].epoch, *offset).is_none_or(|id| !view.segment(id).has(*offset))
    };
    let offset = (log.start.max(log.base()).max(cluster.history.removable)..closed).find(is_missing)?;
    (cluster.copies() && is_at_rest(cluster, setting)).then_some((cluster.leader, offset))
}

/// At rest, and with every remote segment expired, a log start offset below the end of one that has only committed records.
#[must_use]
pub fn overdue_segment(cluster: &Cluster, setting: &Setting) -> Culprit {
    let (log, view, history) = (cluster.leader_log(), cluster.remote.latest(setting), &cluster.history);
    let segment = view.segment(view.lookup(log.epochs.at(log.start)?, log.start)?);
    // Kafka stops at the first segment that has not expired, and two segments can begin at one offset.
    let is_overdue = history.committed.starts_with(&segment.records)
        && view.all().all(|id| history.is_expired(&view.segment(id).records));
    (log.is_tiered && is_overdue && is_at_rest(cluster, setting)).then_some((cluster.leader, log.start))
}
