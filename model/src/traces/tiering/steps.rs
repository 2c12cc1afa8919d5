//! Turns a path into a trace's steps. Each one expects the state of the replicas that it changes, including their epochs and
//! open transaction. The trace ends by reading every offset that a replica lacks locally.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_engine::harness::goal_list::parsed;
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::names::{BrokerName, RecordName};
use fencepost_fixtures::replication::tiering::{
    AlterTiering, ContinueExpiration, Download, FinishCopy, RemoteSegment, RemoteSegmentState, Retention, TaskFault,
    TierState, TieredFetch, TieredLeadership, TieredRecord, TieredStorage, TieringOperation,
};
use fencepost_fixtures::replication::{
    Answer, Configure, EpochStart, LogRecord, NoFields, Operation, Replication, Start, State,
};
use fencepost_fixtures::trace::{self, Behaviour};
use fencepost_tiering::cluster::{Broker, Cluster, Replica};
use fencepost_tiering::epochs::Offset;
use fencepost_tiering::fetch::Stage;
use fencepost_tiering::harness::display;
use fencepost_tiering::labels::Label;
use fencepost_tiering::log::{Kind, Record};
use fencepost_tiering::read;
use fencepost_tiering::remote::{self, Update};
use fencepost_tiering::setting::Setting;
use fencepost_tiering::steps::Step;

use crate::traces::rendering::bare_step;

const PRODUCER: u8 = 1;
/// The size of every batch. The model counts records instead of bytes, so a record's id is padded to a marker's size.
const BATCH_BYTES: u32 = 78;

/// A step of the model. A trace has a whole bootstrap in its `fetch`, so a fetch also names the download that fails.
#[derive(Clone, Copy, Debug)]
pub(super) struct Move(pub(super) Step, pub(super) Option<Download>);

pub(super) struct Written {
    pub(super) behaviour: Behaviour<Replication>,
    /// True if the trace ends before a crash whose result depends on when the broker has flushed its segments, or
    /// before a download that overtakes a cancelled task's deletion.
    pub(super) is_cut: bool,
}

fn next_download(cluster: &Cluster, broker: Broker) -> Option<Download> {
    match cluster.replica(broker).fetcher.stage {
        Stage::NeedsEpochs(_) => Some(Download::Epochs),
        Stage::NeedsSnapshot(_) => Some(Download::Snapshot),
        Stage::Fetching | Stage::Failed => None,
    }
}

/// Moves each download up to its fetch. If the path ends or interrupts a bootstrap, its next download fails instead.
pub(super) fn moves(setting: &Setting, path: &[Step]) -> Vec<Move> {
    let (mut cluster, mut moves) = (Cluster::empty(setting), Vec::new());
    let mut fetches = BTreeMap::new();
    for step in Cluster::prelude(&setting.bounds).into_iter().chain(path.iter().copied()) {
        let labels = cluster.take(setting, step);
        match step {
            Step::Fetch(broker) => {
                fetches.insert(broker, moves.len());
                moves.push(Move(step, next_download(&cluster, broker)));
            }
            Step::Download(broker) if !labels.has(Label::BootstrapInterrupted) => {
                moves[fetches[&broker]].1 = next_download(&cluster, broker);
            }
            Step::Download(_) | Step::FailDownload(_) => {}
            _ => moves.push(Move(step, None)),
        }
    }
    // With this fix, the model has downloaded both files by the end of the fetch.
    if setting.rules.tiering.downloads_first {
        return moves.into_iter().map(|Move(step, _)| Move(step, None)).collect();
    }
    moves
}

/// The trace of the moves that are possible in turn. Under other rules than their own, some are not.
pub(super) fn write(setting: &Setting, moves: &[Move]) -> Written {
    let mut writer = Writer {
        setting,
        cluster: Cluster::empty(setting),
        delayed: Vec::new(),
        shown: BTreeMap::new(),
        steps: Vec::new(),
    };
    writer.lead();
    writer.expect_state(0);
    let is_cut = moves.iter().any(|next| {
        let is_open = matches!(next.0, Step::Crash(at, _) if writer.depends_on_recovery_point(at))
            || matches!(next.0, Step::Fetch(at) if writer.overtakes_deletion(at));
        if !is_open && writer.is_possible(next.0) {
            writer.write(*next);
        }
        is_open
    });
    (0..setting.bounds.brokers).for_each(|broker| writer.read_remote_range(broker));
    let bounds = &setting.bounds;
    let configure = Configure {
        brokers: (0..bounds.brokers).map(name).collect(),
        min_isr: 1,
        elr: false,
        unclean_election: bounds.unclean,
        rules: BTreeMap::new(),
        old_message_format: BTreeSet::new(),
        spare_brokers: Vec::new(),
        log_directories: None,
        convergence_rounds: None,
        tiered_storage: Some(TieredStorage {
            enabled: bounds.tiering,
            metadata_lags: bounds.late_metadata,
            from_last_tiered_offset: bounds.last_tiered,
            varied_records: false,
        }),
    };
    let behaviour = Behaviour { configure, setup: Vec::new(), start: State::default(), steps: writer.steps };
    Written { behaviour, is_cut }
}

struct Writer<'a> {
    setting: &'a Setting,
    cluster: Cluster,
    /// The metadata records that are delayed in a replay, oldest first. The model keeps only those that may still arrive.
    delayed: Vec<Update>,
    /// The last state that the trace has expected of each broker.
    shown: BTreeMap<Broker, TierState>,
    steps: Vec<trace::Step<Replication>>,
}

fn name(broker: Broker) -> BrokerName {
    parsed(&display::broker(broker))
}

/// A record's id has its offset and its epoch, as in `record-1e0`.
fn id(offset: Offset, record: Record) -> RecordName {
    parsed(&format!("record-{offset:x}e{:x}", record.epoch))
}

impl Writer<'_> {
    fn push(&mut self, at: Broker, operation: Operation) -> &mut trace::Step<Replication> {
        self.steps.push(bare_step(Some(name(at)), operation));
        self.steps.last_mut().expect("a step was just added")
    }

    fn tiering(&mut self, at: Broker, operation: TieringOperation) -> &mut trace::Step<Replication> {
        self.push(at, Operation::Tiering(operation))
    }

    fn depends_on_recovery_point(&self, broker: Broker) -> bool {
        let Replica { log, checkpoint, .. } = self.cluster.replica(broker);
        log.depends_on_recovery_point(if self.setting.rules.checkpoints_log_start {
            log.start
        } else {
            checkpoint.start
        })
    }

    /// In a trace, a cancelled task deletes the files at once. In the model, they remain until its record arrives.
    fn overtakes_deletion(&self, broker: Broker) -> bool {
        if self.delayed.is_empty() || !self.is_possible(Step::Fetch(broker)) {
            return false;
        }
        let (mut after, state) = (self.cluster.clone(), remote::State::DeleteFinished);
        after.take(self.setting, Step::Fetch(broker));
        after.replica(broker).fetcher.download().is_some_and(|id| self.delayed.contains(&Update { id, state }))
    }

    /// A twin also keeps the steps that change nothing, because their having no effect is the fix.
    fn is_possible(&self, step: Step) -> bool {
        let cluster = &self.cluster;
        let copies = cluster.copies();
        matches!(step, Step::DeleteLocal(broker) if copies && cluster.replica(broker).log.segments.len() > 1)
            || cluster.routine().contains(&step)
            || cluster.steps(self.setting).contains(&step)
    }

    fn take(&mut self, Move(step, fails): Move) {
        let before = self.cluster.clone();
        self.cluster.take(self.setting, step);
        let Step::Fetch(broker) = step else { return };
        // With this fix, a download fails before the log changes.
        if self.setting.rules.tiering.downloads_first && fails.and(next_download(&self.cluster, broker)).is_some() {
            self.cluster = before;
            return;
        }
        while let Some(download) = next_download(&self.cluster, broker) {
            // This failure may stand for an election or a crash, so it is free.
            self.cluster.left.store_failures += u8::from(fails == Some(download));
            self.cluster.take(
                self.setting,
                if fails == Some(download) { Step::FailDownload(broker) } else { Step::Download(broker) },
            );
        }
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn write(&mut self, next @ Move(step, download_fails): Move) {
        let before = self.cluster.clone();
        let at = step.broker().unwrap_or(before.leader);
        self.take(next);
        self.note_delayed(&before, step);
        let (log, none) = (&before.replica(at).log, NoFields {});
        let finish = |fault| TieringOperation::FinishCopy(FinishCopy { fault });
        let proceed = |calls, fault| TieringOperation::ContinueExpiration(ContinueExpiration { calls, fault });
        let operation = match step {
            Step::Write | Step::WriteInTransaction => TieringOperation::Append(TieredRecord {
                id: id(log.end(), self.cluster.leader_log().records[usize::from(log.end())]),
                producer: (step == Step::WriteInTransaction).then_some(PRODUCER),
            }),
            Step::Abort => TieringOperation::Abort(PRODUCER),
            Step::Fetch(_) => TieringOperation::Fetch(TieredFetch { download_fails }),
            Step::Roll(_) => TieringOperation::Roll(none),
            Step::StartTask | Step::Learn(_) => TieringOperation::StartTask(none),
            Step::StartCopy => TieringOperation::StartCopy(none),
            Step::FinishCopy => finish(None),
            Step::FailCopy => finish(Some(TaskFault::TimesOut)),
            Step::RejectCopy => finish(Some(TaskFault::Rejected)),
            Step::TimeOutCopy => finish(Some(TaskFault::RecordDelayed)),
            Step::DeleteLocal(_) => TieringOperation::DeleteLocal(before.locally_expired(at, self.setting).into()),
            Step::Expire => TieringOperation::StartExpiration(Retention {
                below: (1..=log.end())
                    .rfind(|end| before.history.is_expired(&log.records[..(*end).into()]))
                    .map(u16::from),
                bytes: self.setting.bounds.retention_size.map(|records| u32::from(records) * BATCH_BYTES),
            }),
            Step::DeleteRemote => proceed(1, None),
            Step::FailDelete => proceed(0, Some(TaskFault::Rejected)),
            Step::Apply(_) => TieringOperation::ReadMetadata(1),
            Step::Land(index) => {
                let update = before.remote.in_flight[usize::from(index)];
                let index = (0..).zip(&self.delayed).find(|(_, other)| **other == update).expect("it was delayed").0;
                self.delayed.remove(index.into());
                TieringOperation::CommitMetadata(index)
            }
            // A trace names the expired records in each run of retention.
            Step::Age(_) => return,
            Step::DeleteRecords(offset) => {
                self.push(at, Operation::DeleteRecords(offset.into()));
                return self.expect_state(at);
            }
            Step::Elect(_)
            | Step::BumpEpoch
            | Step::Shrink(_)
            | Step::Replace(_)
            | Step::Restart(_)
            | Step::Crash(..) => {
                self.restart(step, at);
                self.lead();
                return self.expect_state(at);
            }
            Step::DisableTiering(_) | Step::EnableTiering | Step::SwitchCopy => {
                self.alter(step);
                return self.expect_state(at);
            }
            Step::Download(_) | Step::FailDownload(_) => unreachable!("a download is part of its fetch"),
        };
        self.tiering(at, operation);
        self.expect_state(at);
    }

    /// A task that is cancelled, or that stops waiting, leaves its next record delayed.
    fn note_delayed(&mut self, before: &Cluster, step: Step) {
        let ends_tasks = self.cluster.leader != before.leader
            || matches!(step, Step::DisableTiering(_))
            || matches!(step, Step::Restart(broker) | Step::Crash(broker, _) if broker == before.leader);
        if (ends_tasks || matches!(step, Step::TimeOutCopy | Step::SwitchCopy))
            && self.cluster.copy_task.upload.is_none()
        {
            self.delayed.extend(before.copy_task.upload.map(|id| Update { id, state: remote::State::CopyFinished }));
        }
        if ends_tasks
            && self.cluster.expiration_task.next_update().is_none()
            && let Some(update) = before.expiration_task.next_update()
        {
            let remote = &self.cluster.remote;
            let keeps_files = before.expiration_task.is_deleting && !remote.in_flight.contains(&update);
            if keeps_files && (0..self.setting.bounds.brokers).any(|broker| remote.lag(broker) > 0) {
                // A lagging broker can still download the files, so the call that would delete them must fail.
                let failure = ContinueExpiration { calls: 0, fault: Some(TaskFault::Rejected) };
                self.tiering(before.leader, TieringOperation::ContinueExpiration(failure));
            } else {
                self.delayed.push(update);
            }
        }
    }

    fn restart(&mut self, step: Step, at: Broker) {
        if step == Step::Crash(at, true) {
            self.push(at, Operation::Checkpoint(NoFields {}));
        }
        match step {
            Step::Restart(_) | Step::Replace(_) => self.push(at, Operation::Stop(NoFields {})),
            Step::Crash(..) => self.push(at, Operation::Crash(NoFields {})),
            _ => return,
        };
        if step == Step::Replace(at) {
            self.tiering(at, TieringOperation::ReplaceDisk(NoFields {}));
        }
        self.push(at, Operation::Start(Start::default()));
    }

    fn lead(&mut self) {
        let isr =
            self.cluster.numbered().filter(|(_, replica)| replica.in_isr).map(|(broker, _)| name(broker)).collect();
        let leadership = TieredLeadership { leader_epoch: self.cluster.epoch.into(), isr };
        self.tiering(self.cluster.leader, TieringOperation::Lead(leadership));
    }

    fn alter(&mut self, step: Step) {
        let (enabled, copy_disabled) = (self.cluster.is_tiered(), self.cluster.is_copy_disabled);
        let settings = AlterTiering { enabled, copy_disabled, store_fails: step == Step::DisableTiering(true) };
        for broker in 0..self.setting.bounds.brokers {
            let log = self.cluster.leader_log();
            // The leader's handler throws if it cannot move its log start offset.
            let throws =
                matches!(step, Step::DisableTiering(_)) && broker == self.cluster.leader && log.start < log.local_start;
            self.tiering(broker, TieringOperation::Alter(settings)).error =
                throws.then_some(KafkaError::OffsetOutOfRange);
        }
    }

    /// Gives the last step the state of `at`, and of each broker that has changed.
    fn expect_state(&mut self, at: Broker) {
        let mut state = State::default();
        for broker in 0..self.setting.bounds.brokers {
            let now = self.state_of(broker);
            if self.shown.insert(broker, now.clone()).as_ref() != Some(&now) || broker == at {
                state.tiers.insert(name(broker), now);
            }
        }
        self.steps.last_mut().expect("a step precedes its state").state = Some(state);
    }

    fn state_of(&self, broker: Broker) -> TierState {
        let (log, view) = (&self.cluster.replica(broker).log, self.cluster.remote.view(broker, self.setting));
        let remote = view.all().map(|id| {
            let state = match view.state(id) {
                remote::State::CopyStarted => RemoteSegmentState::Copying,
                remote::State::CopyFinished => RemoteSegmentState::Copied,
                remote::State::DeleteStarted | remote::State::DeleteFinished => RemoteSegmentState::Deleting,
            };
            RemoteSegment(view.segment(id).base.into(), i64::from(view.segment(id).next()) - 1, state)
        });
        TierState {
            log_start: Some(log.start.into()),
            local_start: Some(log.local_start.into()),
            log_end: Some(log.end().into()),
            high_watermark: Some(log.high_watermark.into()),
            highest_remote_offset: Some(i64::from(log.uploaded) - 1),
            segments: Some(log.segments.iter().map(|segment| segment.base.into()).collect()),
            epochs: Some(log.epochs.entries().map(|(epoch, start)| EpochStart(epoch.into(), start.into())).collect()),
            open_transactions: Some(log.open().iter().map(|first| (PRODUCER.into(), (*first).into())).collect()),
            remote_segments: log.is_tiered.then(|| remote.collect()),
            // The model has neither sequence numbers nor Kafka's cached last stable offset.
            producers: None,
            last_stable_offset: None,
        }
    }

    fn read_remote_range(&mut self, broker: Broker) {
        let cluster = self.cluster.clone();
        let (log, view) = (&cluster.replica(broker).log, cluster.remote.view(broker, self.setting));
        // A broker that lags can look up a segment that the store has deleted.
        for offset in (log.start..log.base()).filter(|_| cluster.remote.lag(broker) == 0) {
            let answer = read::fetch(log, &view, offset, read::Isolation::ReadCommitted, self.setting).map(|fetched| {
                let aborts = &fetched.aborts;
                let is_returned = |(at, record): &(Offset, Record)| match record.kind {
                    Kind::Plain => true,
                    Kind::Transactional => !aborts.iter().any(|aborted| (aborted.first..aborted.marker).contains(at)),
                    Kind::Abort => false,
                };
                let records =
                    (offset..fetched.next).map(|at| (at, fetched.records[usize::from(at)])).filter(is_returned);
                let records = records.map(|(at, record)| LogRecord(at.into(), record.epoch.into(), id(at, record)));
                Answer { records: Some(records.collect()), ..Answer::default() }
            });
            let step = self.tiering(broker, TieringOperation::Read(offset.into()));
            step.error = answer.is_none().then_some(KafkaError::OffsetOutOfRange);
            step.answer = answer;
        }
    }
}
