//! Draws a follower's log before and after `follow`, beside its leader's.
//!
//! ```text
//!                offset 0      offset 1
//! A, the leader  a0 (epoch 0)  a1 (epoch 2)
//! B before       a0 (epoch 0)  b1 (epoch 1)
//! B expected     a0 (epoch 0)  a1 (epoch 2)  truncated to offset 1
//! B got          a0 (epoch 0)  b1 (epoch 1)  not truncated
//! ```

use std::collections::BTreeMap;

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::{Answer, FollowSnapshot, LogRecord, Operation, Record, Replication, Setup};
use fencepost_fixtures::trace::Behaviour;

use super::watermarks::common_end;
use crate::protocols::replayable::Difference;

/// The most offsets in a table.
const COLUMNS: i64 = 5;

/// The table for step `number` of a trace, if that is a `follow`.
pub(super) fn of_step(behaviour: &Behaviour<Replication>, number: usize, got: &Answer) -> Option<Vec<String>> {
    let (step, earlier) = behaviour.steps[..number].split_last()?;
    let (Operation::Follow(follow), Some(follower)) = (&step.operation, &step.at) else { return None };
    let mut logs = Logs::default();
    for setup in &behaviour.setup {
        match setup {
            Setup::Do { at, operation } => at.iter().for_each(|at| logs.apply(at, operation)),
            Setup::Replicate(copy) => copy.to.iter().for_each(|to| logs.copy(&copy.from, to)),
        }
    }
    earlier.iter().filter_map(|it| Some((it.at.as_ref()?, &it.operation))).for_each(|(at, it)| logs.apply(at, it));
    table([&follow.leader, follower], &logs.records.remove(follower).unwrap_or_default(), step.answer.as_ref()?, got)
}

/// `before` is the follower's log if all earlier steps were right. The target's first snapshot takes precedence.
pub(crate) fn table(
    [leader, follower]: [&BrokerName; 2],
    before: &[LogRecord],
    expected: &Answer,
    got: &Answer,
) -> Option<Vec<String>> {
    let before = got.snapshots.iter().flatten().next().map_or(before, |first| &first.records);
    let (wanted, own) = (expected.records.as_deref()?, got.records.as_deref()?);
    let end = |log: &[LogRecord]| log.last().map_or(0, |last| last.0.saturating_add(1));
    let truncation = |answer: &Answer| match answer.kept_below.filter(|offset| *offset < end(before)) {
        Some(offset) => format!("truncated to offset {offset}"),
        None => "not truncated".to_owned(),
    };
    // The table starts with the last record that is right in all logs.
    let right = common_end(wanted, own).min(common_end(wanted, before)).min(got.kept_below?);
    let first = right.saturating_sub(1).max(0);
    let offsets = first..end(wanted).max(end(own)).max(end(before)).min(first + COLUMNS);
    let row = |name: String, log: &[LogRecord], remark: String| {
        let cells = offsets.clone().map(|offset| log.iter().find(|record| record.0 == offset));
        let cells =
            cells.map(|it| it.map_or("-".to_owned(), |LogRecord(_, epoch, id)| format!("{id} (epoch {epoch})")));
        let remark = if end(log) > offsets.end { format!("... {remark}") } else { remark };
        [name].into_iter().chain(cells).chain([remark]).collect::<Vec<_>>()
    };
    let rows = [
        [String::new()].into_iter().chain(offsets.clone().map(|offset| format!("offset {offset}"))).collect(),
        row(format!("{leader}, the leader"), wanted, String::new()),
        row(format!("{follower} before"), before, String::new()),
        row(format!("{follower} expected"), wanted, truncation(expected)),
        row(format!("{follower} got"), own, truncation(got)),
    ];
    let width = |column| rows.iter().filter_map(|row| row.get(column)).map(String::len).max().unwrap_or(0);
    let line = |row: &Vec<String>| {
        let cells = row.iter().enumerate().map(|(column, cell)| format!("{cell:0$}", width(column)));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    };
    Some(rows.iter().map(line).collect())
}

/// Describes the first snapshot that has fewer of the leader's records than the one before it.
pub(crate) fn common_record_removed(snapshots: &[FollowSnapshot], leader: &[LogRecord]) -> Option<Difference> {
    snapshots.array_windows().find_map(|[before, after]| {
        let had = common_end(&before.records, leader);
        let has = common_end(&after.records, leader);
        (has < had).then(|| Difference {
            part: "log in a snapshot".to_owned(),
            expected: format!("the leader's records below offset {had}, as in the snapshot before"),
            got: format!("only those below offset {has}"),
        })
    })
}

/// The logs that right replicas have after the four operations of a trace about convergence.
#[derive(Default)]
struct Logs<'a> {
    records: BTreeMap<&'a BrokerName, Vec<LogRecord>>,
    epochs: BTreeMap<&'a BrokerName, i32>,
}

impl<'a> Logs<'a> {
    fn copy(&mut self, from: &BrokerName, to: &'a BrokerName) {
        self.records.insert(to, self.records.get(from).cloned().unwrap_or_default());
    }

    fn apply(&mut self, at: &'a BrokerName, operation: &Operation) {
        match operation {
            Operation::Follow(follow) => self.copy(&follow.leader, at),
            Operation::Metadata(records) => self.epochs.extend(records.iter().filter_map(|record| {
                if let Record::Partition(change) = record { Some((at, change.leader_epoch)) } else { None }
            })),
            Operation::Produce(produce) => {
                let (log, epoch) = (self.records.entry(at).or_default(), self.epochs.get(at).copied().unwrap_or(0));
                let offsets = log.last().map_or(0, |last| last.0 + 1)..;
                log.extend(offsets.zip(&produce.records).map(|(offset, id)| LogRecord(offset, epoch, id.clone())));
            }
            _ => {}
        }
    }
}
