//! Both actors side by side, and the questions that the properties ask about them.

use super::brokers::{Broker, Brokers, Leader, Log, Process};
use super::enabled::{broker_steps, controller_steps};
use super::labels::Labels;
use super::message::Step;
use super::metadata::{Partition, Set};
use super::monitor::Breach;
use super::quorum::Quorum;
use super::setting::{Bounds, Setting};

/// The shutdowns that lead to the first state. The leader stops last.
pub fn prelude(setting: &Setting) -> impl Iterator<Item = Step> + use<> {
    let down = setting.bounds.down;
    (0..setting.bounds.brokers)
        .rev()
        .filter(move |id| down.has(*id))
        .map(|broker| Step::Stop { broker, repairs: false })
}

pub(super) fn first_state(setting: &Setting) -> (Quorum, Brokers) {
    let (mut quorum, labels) = (Quorum::new(setting), &mut Labels::default());
    let prompt = Setting { bounds: Bounds { late: Set::EMPTY, ..setting.bounds }, ..*setting };
    let mut brokers = Brokers::new(&prompt, quorum.image);
    for step in prelude(setting) {
        brokers.receive(&prompt, &quorum.handle(setting, step, labels));
    }
    (quorum, brokers)
}

/// True if a leader has a record that it has not acknowledged, or that consumers cannot read.
fn has_open_write(broker: &Broker) -> bool {
    let is_open = |(leader, log): (Leader, Log)| !leader.waiting.is_empty() || log.high_watermark < log.records.len();
    broker.leader.zip(broker.log).is_some_and(is_open)
}

#[derive(Clone, Copy)]
pub(crate) struct Cluster<'a> {
    pub(crate) setting: &'a Setting,
    pub(crate) quorum: &'a Quorum,
    pub(crate) brokers: &'a Brokers,
}

impl Cluster<'_> {
    fn partition(&self) -> Option<&Partition> {
        self.quorum.image.partition.as_ref()
    }

    fn healthy(&self) -> Set {
        Set::first(self.setting.bounds.brokers).filter(|id| self.brokers.broker(id).is_healthy())
    }

    /// The controller's leader, once it has applied its election.
    pub(crate) fn leader(&self) -> Option<(u8, &Broker)> {
        let partition = self.partition()?;
        let broker = self.brokers.broker(partition.leader?);
        partition
            .leader
            .zip(Some(broker).filter(|one| one.leader.is_some() && one.leader_epoch == partition.leader_epoch))
    }

    /// The acknowledged records that no broker has, as long as the topic exists.
    pub(crate) fn destroyed(&self) -> Set {
        let stored = self.brokers.all.iter().fold(Set::EMPTY, |records, broker| records | broker.records());
        self.partition().map_or(Set::EMPTY, |_| self.brokers.history.acknowledged - stored)
    }

    /// The acknowledged records that a broker lacks.
    pub(crate) fn missing(&self, id: u8) -> Set {
        self.brokers.history.acknowledged - self.brokers.broker(id).records()
    }

    /// A replica that lacks an acknowledged record, and that the controller would elect. A crashed broker must register
    /// again first, and one with a failed disk cannot serve, so those do not count.
    pub(crate) fn unsafe_candidate(&self) -> Option<u8> {
        let partition = self.partition()?;
        let named = partition.isr | partition.elr | partition.last_leader.broker().map_or(Set::EMPTY, Set::one);
        (named & partition.replicas.set()).iter().find(|id| {
            let broker = self.brokers.broker(*id);
            let can_serve = broker.process != Process::Crashed && !broker.failed;
            can_serve && !self.missing(*id).is_empty() && self.quorum.would_elect(self.setting, *id)
        })
    }

    /// The leader, if it serves a record that `DeleteRecords` has reported as deleted.
    pub(crate) fn undeleting_leader(&self) -> Option<u8> {
        let (id, broker) = self.leader()?;
        let log = broker.log?;
        (log.start < self.brokers.history.deleted_below.min(log.records.len())).then_some(id)
    }

    /// The first response that did not match its request or its effect.
    pub(crate) fn breach(&self) -> Option<Breach> {
        self.quorum.told.breach.or(self.brokers.history.breach)
    }

    pub(crate) fn has_wrong_replicas(&self) -> bool {
        self.partition().is_some_and(|one| !one.is_reassigning() && one.replicas.set() != self.quorum.told.target)
    }

    /// True if nothing more happens unless there is another fault, restart or request.
    pub(crate) fn is_at_rest(&self) -> bool {
        let mut is_busy = self.brokers.latest != self.quorum.image;
        if !is_busy {
            controller_steps(self.setting, self.quorum, self.brokers, &mut |step| is_busy |= step.is_due());
        }
        if !is_busy {
            broker_steps(self.setting, self.brokers, &mut |step| is_busy |= step.is_due());
        }
        !is_busy
    }

    /// True if the leader cannot serve, or there is none although every replica is healthy.
    pub(super) fn lacks_leader(&self) -> bool {
        let needs_one = |one: &Partition| one.leader.is_some() || self.healthy().covers(one.replicas.set());
        self.leader().is_none() && self.partition().is_some_and(needs_one)
    }

    /// The healthy replicas that are not in a serving leader's ISR.
    pub(crate) fn outside_isr(&self) -> Set {
        let outside = |one: &Partition| (one.replicas.set() & self.healthy()) - one.isr;
        self.leader().and(self.partition()).map_or(Set::EMPTY, outside)
    }

    /// An accepted request that has not taken effect, although the brokers that it needs are healthy.
    pub(crate) fn unfinished_request(&self) -> Option<&'static str> {
        let (healthy, told) = (self.healthy(), self.quorum.told);
        let replicas = self.partition().map_or(Set::EMPTY, |partition| partition.replicas.set());
        let needed = if told.target.len() < told.original.len() { told.target } else { told.target - told.original };
        let can_finish = self.leader().is_some() && healthy.covers(needed) && !(healthy & told.target).is_empty();
        let any = |brokers: Set, test: &dyn Fn(&Broker) -> bool| brokers.iter().any(|id| test(self.brokers.broker(id)));
        if can_finish && self.partition().is_some_and(Partition::is_reassigning) {
            Some("the reassignment")
        } else if any(healthy - replicas, &|broker| broker.log.is_some()) {
            Some("the deletion of a replica")
        } else if any(healthy, &|broker| broker.min_isr != self.quorum.image.min_isr) {
            Some("the change of min.insync.replicas")
        } else if healthy.covers(replicas) && self.outside_isr().is_empty() && any(replicas, &has_open_write) {
            Some("a write")
        } else {
            let waits = |broker: &Broker| broker.leader.is_some_and(|leader| leader.deletion.is_some());
            (healthy.covers(replicas) && any(replicas, &waits)).then_some("the DeleteRecords request")
        }
    }
}
