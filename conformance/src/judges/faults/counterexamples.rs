//! Makes histories of the counterexamples that the checker has found for Kafka's bugs of replication.
//!
//! A history keeps a trace's elections, writes, restarts and delays, but none of its messages. So it leads any design into
//! the situation in which Kafka has failed.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::names::normalized;
use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::replication::{Operation, PartitionChange, Record, Replication, Setup};
use fencepost_fixtures::trace::{Behaviour, Body, Trace, Vocabulary};
use fencepost_fixtures::{Document, Protocol};

use super::history::{InFlight, Replica, Step};
use crate::protocols::replayable::Replayable as _;
use crate::replay::bugs::{fixes, ids_of, is_own_trace};
use crate::replay::selection::select;

/// The histories by name. A counterexample and its twin have the same events, and give one history.
pub(super) fn all() -> Vec<(String, Vec<Step>)> {
    let mut histories: Vec<(String, Vec<Step>)> = Vec::new();
    for bug in fixes().iter().filter(|bug| bug.protocol == Protocol::Replication.name()) {
        let ids: Vec<_> =
            ids_of(bug).into_iter().filter(|id| is_own_trace(bug, id) && !id.ends_with("-twin")).collect();
        if ids.is_empty() {
            continue;
        }
        let mut number = 0;
        for fixture in select(&ids).expect("the index names valid traces") {
            let Document::Replication(Trace { body: Body::Behaviour(behaviour), .. }) = &fixture.document else {
                continue;
            };
            let steps = Events::of(behaviour);
            if histories.iter().all(|(_, known)| *known != steps) {
                number += 1;
                histories.push((format!("{}-{number}", normalized(bug.name)), steps));
            }
        }
    }
    histories
}

/// A request of the trace, or its response, that the history has left in flight.
struct Pending {
    /// A response that waits at the leader keeps the name of its request.
    name: MessageName,
    from: Replica,
    to: Replica,
    is_request: bool,
}

#[derive(Default)]
struct Events {
    steps: Vec<Step>,
    /// The controller's records so far, by their leader epoch and partition epoch.
    records: Vec<(i32, Option<i32>)>,
    isr: BTreeSet<Replica>,
    pending: Vec<Pending>,
    /// The replicas whose last shutdown was clean.
    stopped: BTreeSet<Replica>,
}

fn replica(name: &BrokerName) -> Option<Replica> {
    Replica::ALL.into_iter().find(|replica| replica.name() == *name)
}

impl Events {
    fn of(behaviour: &Behaviour<Replication>) -> Vec<Step> {
        let mut events = Self::default();
        for setup in &behaviour.setup {
            match setup {
                Setup::Do { at, operation } => at.iter().filter_map(replica).for_each(|at| events.add(at, operation)),
                Setup::Replicate(copy) => events.steps.extend(copy.to.iter().filter_map(replica).map(Step::CatchUp)),
            }
        }
        for step in &behaviour.steps {
            if let Some(at) = step.at.as_ref().and_then(replica) {
                events.add(at, &step.operation);
                events.send(at, &step.sends);
            }
        }
        events.steps
    }

    fn add(&mut self, at: Replica, operation: &Operation) {
        match operation {
            Operation::Metadata(records) => self.learn(at, records),
            Operation::Produce(produce) => {
                let records = produce.records.len().try_into().unwrap_or(u8::MAX);
                self.steps.push(Step::Write { at: Some(at), records });
            }
            Operation::Deliver(name) => self.deliver(at, name),
            Operation::Stop(_) => drop(self.stopped.insert(at)),
            Operation::Start(start) => {
                let is_clean = self.stopped.remove(&at);
                self.pending.retain(|message| message.to != at);
                self.steps.push(match start.keep {
                    Some(_) => Step::PowerLoss { replica: at, loses: 1 },
                    None if is_clean => Step::Restart(at),
                    None => Step::Crash(at),
                });
            }
            _ => {}
        }
    }

    /// The controller makes each record just before the first replica gets it.
    fn learn(&mut self, at: Replica, records: &[Record]) {
        let mut is_current = None;
        for record in records {
            let Record::Partition(change) = record else { continue };
            let epochs = (change.leader_epoch, change.partition_epoch);
            if self.records.last().is_none_or(|newest| *newest < epochs) {
                self.change(change);
                self.records.push(epochs);
            }
            is_current = Some(self.records.last() == Some(&epochs));
        }
        self.steps.extend(is_current.map(|it| if it { Step::Learn(at) } else { Step::LearnNext(at) }));
    }

    fn change(&mut self, change: &PartitionChange) {
        let Some(leader) = change.leader.as_ref().and_then(replica) else { return };
        let isr: BTreeSet<_> = change.isr.iter().filter_map(replica).collect();
        if self.records.last().is_some_and(|(epoch, _)| *epoch == change.leader_epoch) {
            self.steps.extend(self.isr.difference(&isr).copied().map(Step::Shrink));
            self.steps.extend(isr.difference(&self.isr).copied().map(Step::Expand));
        } else {
            let without = Replica::ALL.into_iter().filter(|replica| !isr.contains(replica)).collect();
            self.steps.push(Step::Elect { leader, without, late: true });
        }
        self.isr = isr;
    }

    fn send(&mut self, from: Replica, messages: &BTreeMap<MessageName, <Replication as Vocabulary>::Message>) {
        for (name, message) in messages {
            let Some(to) = replica(Replication::receiver(message)) else { continue };
            if !Replication::is_reply(message) {
                self.steps.push(Step::Exchange { follower: from, with: Some(to), delay: Some(to), duplicate: false });
                self.pending.push(Pending { name: name.clone(), from, to, is_request: true });
            } else if let Some(response) =
                self.pending.iter_mut().rfind(|it| !it.is_request && it.from == from && it.to == to)
            {
                response.name = name.clone();
            }
        }
    }

    fn deliver(&mut self, to: Replica, name: &MessageName) {
        let Some(index) = self.pending.iter().position(|it| it.to == to && it.name == *name) else { return };
        let skip = self.pending[..index].iter().filter(|it| it.to == to).count();
        self.steps.push(Step::Deliver(InFlight { to, skip }));
        let Pending { name, from, is_request, .. } = self.pending.remove(index);
        if is_request {
            self.pending.push(Pending { name, from: to, to: from, is_request: false });
        }
    }
}
