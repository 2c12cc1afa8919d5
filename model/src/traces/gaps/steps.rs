//! Turns a path into a trace's steps. Each step expects the state of the brokers that it changes.

use std::collections::BTreeMap;

use fencepost_engine::harness::goal_list::parsed;
use fencepost_fixtures::names::{BrokerName, RecordName};
use fencepost_fixtures::replication::gaps::{FetchRound, GapOperation, KeyedBatch, Leadership};
use fencepost_fixtures::replication::{
    Answer, BrokerState, Configure, EpochStart, LogRecord, NoFields, Operation, Replication, Role, Start, State,
};
use fencepost_fixtures::trace::{self, Behaviour};
use fencepost_gaps::cluster::{Broker, Cluster, Step};
use fencepost_gaps::harness::display;
use fencepost_gaps::labels::{Label, Labels};
use fencepost_gaps::log::{Kind, Offset, Record};
use fencepost_gaps::setting::Setting;

use crate::traces::rendering::bare_step;

pub(super) struct Written {
    pub(super) behaviour: Behaviour<Replication>,
    /// The labels of all steps.
    pub(super) labels: Labels,
}

/// The steps of `path` that are enabled in turn. A twin has fewer than its counterexample.
pub(super) fn enabled(setting: &Setting, path: &[Step]) -> Vec<Step> {
    let mut cluster = Cluster::new(setting);
    let mut is_taken = |step: &Step| {
        // A fetch is possible even if it changes nothing.
        let is_possible = matches!(*step, Step::Fetch(broker) | Step::LostFetch(broker) if broker != cluster.leader)
            || cluster.steps(setting).contains(step);
        is_possible.then(|| cluster.take(setting, *step)).is_some()
    };
    path.iter().copied().filter(|step| is_taken(step)).collect()
}

/// The trace of a path.
pub(super) fn write(setting: &Setting, path: &[Step]) -> Written {
    let mut writer = Writer {
        setting,
        cluster: Cluster::empty(setting),
        positions: BTreeMap::new(),
        partition_epoch: -1,
        shown: BTreeMap::new(),
        labels: Labels::default(),
        steps: Vec::new(),
    };
    writer.lead();
    writer.expect_state(0);
    Cluster::prelude(&setting.bounds).iter().chain(path).for_each(|step| writer.write(*step));
    writer.ask_last_stable_offsets();
    let configure = Configure {
        spare_brokers: Vec::new(),
        log_directories: None,
        convergence_rounds: None,
        tiered_storage: None,
        brokers: (0..setting.bounds.brokers).map(name).collect(),
        min_isr: setting.bounds.min_isr.into(),
        elr: false,
        unclean_election: setting.bounds.unclean,
        rules: BTreeMap::new(),
        old_message_format: std::collections::BTreeSet::new(),
    };
    let behaviour = Behaviour { configure, setup: Vec::new(), start: State::default(), steps: writer.steps };
    Written { behaviour, labels: writer.labels }
}

struct Writer<'a> {
    setting: &'a Setting,
    cluster: Cluster,
    /// The followers' offsets as the leader has recorded them. The model forgets those outside the ISR.
    positions: BTreeMap<Broker, Offset>,
    partition_epoch: i32,
    /// The last state that the trace has expected of each broker.
    shown: BTreeMap<Broker, BrokerState>,
    labels: Labels,
    steps: Vec<trace::Step<Replication>>,
}

fn name(broker: Broker) -> BrokerName {
    parsed(&display::broker(broker))
}

/// A record's id has its key, its offset and its epoch, as in `x1e0`.
fn id(record: Record) -> RecordName {
    parsed(&format!("{}{}e{}", display::key(record.key), record.offset, record.epoch))
}

impl Writer<'_> {
    fn push(&mut self, at: Broker, operation: Operation) -> &mut trace::Step<Replication> {
        self.steps.push(bare_step(Some(name(at)), operation));
        self.steps.last_mut().expect("a step was just added")
    }

    fn push_gap(&mut self, at: Broker, operation: GapOperation) -> &mut trace::Step<Replication> {
        self.push(at, Operation::Gaps(operation))
    }

    fn write(&mut self, step: Step) {
        let before = self.cluster.clone();
        let (labels, at) = (self.cluster.take(self.setting, step), step.broker().unwrap_or(before.leader));
        labels.iter().for_each(|label| self.labels.mark(label));
        if self.cluster.epoch != before.epoch {
            self.positions.clear();
        }
        if labels.has(Label::Accepted) {
            self.positions.insert(at, before.leader_log().locate(before.replica(at).log.end));
        }
        self.partition_epoch += i32::from(labels.has(Label::Joins));
        let operation = match step {
            Step::Write(_) | Step::WritePair | Step::WriteInTransaction => {
                let batch = self.cluster.leader_log().batches.last().expect("the leader has appended");
                let records = batch.records().map(|record| (parsed(display::key(record.key)), id(record))).collect();
                Operation::Gaps(GapOperation::Append(KeyedBatch { records, transactional: batch.kind != Kind::Plain }))
            }
            Step::Abort => Operation::Gaps(GapOperation::Abort(NoFields {})),
            Step::Fetch(_) | Step::LostFetch(_) => {
                Operation::Gaps(GapOperation::Fetch(FetchRound { response_lost: step == Step::LostFetch(at) }))
            }
            Step::Clean(_, bound) => Operation::Gaps(GapOperation::Clean(bound.into())),
            Step::Expire(_, offset) => Operation::Gaps(GapOperation::Expire(offset.into())),
            Step::Delete(offset) => Operation::DeleteRecords(offset.into()),
            Step::Elect(_) | Step::Shrink(_) | Step::Restart(_) | Step::Crash(_) | Step::Replace(_) => {
                self.restart(step, at);
                self.lead();
                return self.expect_state(at);
            }
        };
        self.push(at, operation);
        self.expect_state(at);
    }

    fn restart(&mut self, step: Step, at: Broker) {
        match step {
            Step::Restart(_) | Step::Replace(_) => self.push(at, Operation::Stop(NoFields {})),
            Step::Crash(_) => self.push(at, Operation::Crash(NoFields {})),
            _ => return,
        };
        if step == Step::Replace(at) {
            self.push_gap(at, GapOperation::ReplaceDisk(NoFields {}));
        }
        self.push(at, Operation::Start(Start::default()));
    }

    fn isr(&self) -> std::collections::BTreeSet<BrokerName> {
        self.cluster.numbered().filter(|(_, replica)| replica.in_isr).map(|(broker, _)| name(broker)).collect()
    }

    fn lead(&mut self) {
        self.partition_epoch += 1;
        let (leader_epoch, partition_epoch) = (self.cluster.epoch.into(), self.partition_epoch);
        self.push_gap(
            self.cluster.leader,
            GapOperation::Lead(Leadership { leader_epoch, partition_epoch, isr: self.isr() }),
        );
    }

    /// Gives the last step the state of `at`, and of each broker that has changed.
    fn expect_state(&mut self, at: Broker) {
        let mut state = State::default();
        for broker in 0..self.setting.bounds.brokers {
            let now = self.state_of(broker);
            if self.shown.insert(broker, now.clone()).as_ref() != Some(&now) || broker == at {
                state.brokers.insert(name(broker), Some(now));
            }
        }
        self.steps.last_mut().expect("a step precedes its state").state = Some(state);
    }

    fn state_of(&self, broker: Broker) -> BrokerState {
        let (replica, leads) = (self.cluster.replica(broker), broker == self.cluster.leader);
        let log = &replica.log;
        let position =
            |follower| (name(follower), self.positions.get(&follower).map_or(-1, |offset| i64::from(*offset)));
        BrokerState {
            role: if leads { Role::Leader } else { Role::Follower },
            leader_epoch: self.cluster.epoch.into(),
            log: log.records().map(|record| LogRecord(record.offset.into(), record.epoch.into(), id(record))).collect(),
            high_watermark: log.high_watermark.into(),
            isr: leads.then(|| self.isr()),
            remote: leads.then(|| self.cluster.followers().map(|(follower, _)| position(follower)).collect()),
            pending_isr: None,
            epochs: Some(
                log.epochs.iter().map(|(epoch, start)| EpochStart((*epoch).into(), (*start).into())).collect(),
            ),
            log_end: Some(log.end.into()),
            log_start: Some(log.start.into()),
            partition_epoch: None,
            failed: Some(replica.failed),
            future: None,
        }
    }

    /// A state does not show transactions. Below the log end, the last stable offset also depends on earlier high watermarks.
    fn ask_last_stable_offsets(&mut self) {
        if !self.setting.bounds.transaction {
            return;
        }
        for broker in 0..self.setting.bounds.brokers {
            let log = &self.cluster.replica(broker).log;
            if log.high_watermark == log.end {
                let answer = Answer { offset: Some(log.last_stable_offset().into()), ..Answer::default() };
                self.push_gap(broker, GapOperation::LastStableOffset(NoFields {})).answer = Some(answer);
            }
        }
    }
}
