//! The cluster actor: all brokers and the controller's elections. They form one actor because a follower copies its
//! leader's log in one step.
//!
//! An election is clean if the new leader is an in-sync follower: see [`Cluster::is_clean`]. Any other election is
//! unclean, and leaves the new leader as the only ISR member. Other brokers are not notified, so the former leader
//! keeps acting as a leader (a *zombie*) until it becomes a follower.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::broker::Broker;
use super::labels::{Label, Labels};
use super::log::{Epoch, EpochEnd, Kind, MAX_EPOCHS, UNDEFINED};
use super::message::{Heard, Input, Logs, MAX_BROKERS, Msg, NOBODY, Position, Refusal, Timer};
use super::{Setting, monitor, next};

/// The state of the brokers and the history of elections.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    /// The brokers by index. Entries beyond the configured number are empty.
    pub all: [Broker; MAX_BROKERS],
    /// The elected broker, indexed by topic id and leader epoch. It is [`NOBODY`] for an epoch without an election.
    pub leaders: [[u8; MAX_EPOCHS]; 2],
    /// One bit per epoch of the current topic, set if that epoch's leader started as the only ISR member.
    pub alone: u8,
    /// The current topic id: 0, or 1 after the topic was recreated.
    pub topic: u8,
    /// Ghost state for `consumed-record-kept`: true after an unclean election or the topic's deletion.
    pub unclean: bool,
    /// Ghost state for the transaction properties: 0 until the marker is acknowledged, then 1 for COMMIT or 2 for
    /// ABORT.
    pub ended: u8,
    /// The numbers of clean elections, unclean elections and metadata messages so far.
    pub spent: [u8; 3],
    /// The number of times that each broker has copied the leader's log.
    pub followed: [u8; MAX_BROKERS],
    /// The number of batches that each broker has appended.
    pub appended: [u8; MAX_BROKERS],
}

/// The result of one step of the cluster.
#[derive(Clone, Debug, Default)]
#[cfg_attr(test, derive(PartialEq))]
pub struct Answered {
    /// The messages to send to the consumer.
    pub sends: SmallVec<Msg, 1>,
    /// The coverage labels of the branches taken.
    pub labels: Labels,
}

impl Cluster {
    /// Returns the initial cluster, in which broker A leads.
    #[must_use]
    pub fn new(setting: &Setting) -> Self {
        let start = setting.bounds.start;
        let mut all = [0, 1, 2].map(|id: u8| {
            let end = start.ends[usize::from(id)];
            Broker::new(setting, end, if id == 0 && start.alone { end } else { start.high }, id == 0)
        });
        for unused in all.iter_mut().skip(usize::from(setting.bounds.brokers)) {
            unused.leader_epoch = UNDEFINED;
        }
        let mut leaders = [[NOBODY; MAX_EPOCHS]; 2];
        if let Some(first) = usize::try_from(start.epoch).ok().and_then(|epoch| leaders[0].get_mut(epoch)) {
            *first = 0;
        }
        Self {
            all,
            leaders,
            alone: u8::from(start.alone) << start.epoch,
            topic: 0,
            unclean: false,
            ended: 0,
            spent: [0; 3],
            followed: [0; MAX_BROKERS],
            appended: [0; MAX_BROKERS],
        }
    }

    /// Returns the broker with index `id`.
    #[must_use]
    pub fn broker(&self, id: u8) -> &Broker {
        &self.all[usize::from(id)]
    }

    fn broker_mut(&mut self, id: u8) -> &mut Broker {
        &mut self.all[usize::from(id)]
    }

    /// Returns the topic id, leader epoch and winner of the latest election.
    #[must_use]
    pub fn elected(&self) -> Heard {
        let leaders = &self.leaders[usize::from(self.topic & 1)];
        let last = (0..).zip(leaders).filter(|(_, leader)| **leader != NOBODY).last();
        let (epoch, leader) = last.map_or((0, 0), |(epoch, leader): (Epoch, _)| (epoch, *leader));
        Heard { topic: self.topic, epoch, leader }
    }

    /// Returns the most recently elected leader, or `None` until it learns of its election.
    #[must_use]
    pub fn leader(&self) -> Option<&Broker> {
        let elected = self.elected();
        let leader = self.broker(elected.leader);
        (leader.leads && leader.leader_epoch == elected.epoch && leader.topic == self.topic).then_some(leader)
    }

    /// True if broker `id` counts as in sync, so that electing it would lose no committed record.
    #[must_use]
    pub fn is_clean(&self, id: u8) -> bool {
        let elected = self.elected();
        let follower = self.broker(id);
        self.leader().is_some_and(|leader| {
            // The ISR must have members other than the leader. The candidate must follow in the current epoch and
            // topic, because it has not truncated otherwise. Its log must match the leader's up to the high watermark,
            // because consumers may have read that far.
            !leader.alone
                && follower.leader_epoch == elected.epoch
                && follower.topic == leader.topic
                && follower.log.common_end(leader.log) >= leader.high
        })
    }

    /// Returns the metadata of every election so far. The client can receive any of them, because metadata can be
    /// stale.
    pub fn answers(&self) -> impl Iterator<Item = Heard> + '_ {
        (0..=self.topic).flat_map(|topic| {
            (0..)
                .zip(&self.leaders[usize::from(topic & 1)])
                .filter(|(_, leader)| **leader != NOBODY)
                .map(move |(epoch, leader)| Heard { topic, epoch, leader: *leader })
        })
    }

    /// True if some follower in the same epoch has the whole log of leader `id`.
    pub(super) fn has_full_follower(&self, setting: &Setting, id: u8) -> bool {
        let leader = self.broker(id);
        (0..setting.bounds.brokers).any(|other| {
            let follower = self.broker(other);
            other != id
                && !follower.leads
                && follower.topic == leader.topic
                && follower.leader_epoch == leader.leader_epoch
                && follower.log == leader.log
        })
    }

    /// Performs one of the cluster's actions.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Answered {
        self.step(setting, Input::Timer(timer))
    }

    /// Passes a request to the broker that it addresses, and returns the response.
    pub(crate) fn receive(&mut self, setting: &Setting, msg: Msg) -> Answered {
        self.step(setting, Input::Message(msg))
    }

    /// The cluster's entry point: runs the handler, and then the observer.
    fn step(&mut self, setting: &Setting, input: Input) -> Answered {
        #[cfg(test)]
        let original = self.clone();
        let mut answered = Answered::default();
        match input {
            Input::Message(msg) => {
                answered.sends.push(next::cluster_receives(self, setting, msg, &mut answered.labels));
            }
            Input::Timer(timer) => next::cluster_starts(self, setting, &mut answered, timer),
        }
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&original, &input, &mut answered, self);
        monitor::observe_cluster(input, self);
        answered
    }

    pub(crate) fn elect(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        let clean = self.is_clean(id);
        labels.mark(if clean { Label::ElectedClean } else { Label::ElectedUnclean });
        self.spent[usize::from(!clean)] += 1;
        let epoch = self.elected().epoch + 1;
        if let Some(place) =
            usize::try_from(epoch).ok().and_then(|at| self.leaders[usize::from(self.topic & 1)].get_mut(at))
        {
            *place = id;
        }
        self.alone |= u8::from(!clean) << epoch;
        if !setting.bounds.late_hearing {
            self.broker_mut(id).lead(setting, epoch, !clean);
        }
    }

    pub(crate) fn lead(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        labels.mark(Label::HearsLate);
        let epoch = self.elected().epoch;
        let alone = self.alone >> epoch & 1 == 1;
        self.broker_mut(id).lead(setting, epoch, alone);
    }

    pub(crate) fn follow(&mut self, id: u8, labels: &mut Labels) {
        if let Some(leader) = self.leader().copied() {
            let follower = self.broker_mut(id);
            labels.mark(if follower.leads { Label::ZombieFollows } else { Label::Follows });
            if follower.log.common_end(leader.log) < follower.log.end() {
                labels.mark(Label::Truncates);
            }
            follower.follow(&leader);
            self.followed[usize::from(id)] += 1;
        }
    }

    pub(crate) fn append(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        let zombie = self.elected().leader != id;
        labels.mark(if zombie { Label::ZombieAppends } else { Label::Appends });
        for _ in 0..setting.bounds.batch {
            self.broker_mut(id).append(setting, Kind::Plain);
        }
        self.appended[usize::from(id)] += 1;
    }

    pub(super) fn append_transactional(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        labels.mark(Label::Transaction);
        self.broker_mut(id).append(setting, Kind::Transactional);
    }

    pub(crate) fn end_transaction(&mut self, setting: &Setting, id: u8, commit: bool, labels: &mut Labels) {
        labels.mark(Label::Marker);
        self.broker_mut(id).append(setting, if commit { Kind::Commit } else { Kind::Abort });
    }

    pub(super) fn raise_high(&mut self, id: u8, labels: &mut Labels) {
        labels.mark(Label::HighRises);
        let leader = self.broker_mut(id);
        leader.high = leader.log.end();
    }

    pub(crate) fn recreate(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        labels.mark(Label::Recreated);
        self.topic = 1;
        self.leaders[1][0] = id;
        self.alone = 1;
        for place in 0..setting.bounds.brokers {
            let mut fresh = Broker::new(setting, 0, 0, false);
            (fresh.topic, fresh.leader_epoch) = (1, 0);
            if place == id {
                fresh.lead(setting, 0, true);
            }
            *self.broker_mut(place) = fresh;
        }
    }

    pub(super) fn tell(&mut self, heard: Heard) -> Msg {
        self.spent[2] += 1;
        Msg::Metadata(heard)
    }

    /// The response of the broker `id` to an `OffsetsForLeaderEpoch` request, with the logs that the monitor compares.
    pub(super) fn epoch_end(
        &self,
        setting: &Setting,
        id: u8,
        sent: &Position,
        labels: &mut Labels,
    ) -> Result<(EpochEnd, Logs), Refusal> {
        let broker = self.broker(id);
        let logs = Logs { own: broker.log, last: self.leader().unwrap_or(broker).log };
        broker.epoch_end(setting, sent.epoch, current(setting, sent), labels).map(|at| (at, logs))
    }
}

/// Returns the current leader epoch that an `OffsetsForLeaderEpoch` request for `sent` carries. It is undefined if
/// requests are not fenced.
#[must_use]
pub fn current(setting: &Setting, sent: &Position) -> Epoch {
    if setting.fenced() { sent.leader_epoch } else { UNDEFINED }
}
