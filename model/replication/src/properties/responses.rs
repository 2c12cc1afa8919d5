//! The properties that compare a step's real responses with its input and its effect: `produce-response-correct`,
//! `replica-response-correct`, `controller-response-correct` and `election-takes-effect`
//! (`docs/protocols/replication-leader.md` 9.1).

use fencepost_terms::variants::{AnsweredEpoch, RequestEpoch};

use super::bit_of;
use crate::actors::Actors;
use crate::broker::{Broker, Effect};
use crate::controller::{Image, NOBODY, Ruling, bit, members};
use crate::log::{Log, Offset, UNDEFINED};
use crate::message::{Altered, Election, Fetched, Msg, Refusal, Sent, Timer};
use crate::step::Input;
use crate::{Done, Setting};

/// A broken promise.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Breach {
    /// It concerns the batch that ends at this offset. The text has the broker as its subject.
    Produce(u8, &'static str),
    /// A wrong response, with its receiver and the fact that contradicts it.
    Response(u8, Msg, &'static str),
    /// The text has the controller as its subject.
    Metadata(&'static str),
}

/// One step of the actor `me`. Of the two states, the properties read only that actor's.
pub(crate) struct Observed<'a> {
    pub(crate) setting: &'a Setting,
    pub(crate) me: u8,
    pub(crate) before: &'a Actors,
    pub(crate) input: Input,
    pub(crate) output: Done,
    pub(crate) after: &'a Actors,
}

impl Observed<'_> {
    /// Returns the properties that this step violates, one bit each.
    pub(crate) fn violations(&self) -> u32 {
        [bit_of::P8A, bit_of::P8B, bit_of::P8C, bit_of::P8D].into_iter().filter(|bit| self.breach(*bit).is_some()).sum()
    }

    /// Returns how this step violates the property that has this bit.
    pub(crate) fn breach(&self, property: u32) -> Option<Breach> {
        match (property, &self.output) {
            (bit_of::P8A, Done::Broker(effect)) => self.check_produce(effect).err(),
            (bit_of::P8B, Done::Broker(effect)) => self.check_responses(effect).err(),
            (bit_of::P8C, Done::Controller(ruling)) => self.check_controller(ruling).err().map(Breach::Metadata),
            (bit_of::P8D, Done::Controller(_)) => self.check_election().err().map(Breach::Metadata),
            _ => None,
        }
    }

    fn broker(&self) -> (&Broker, &Broker) {
        (&self.before.all[usize::from(self.me)], &self.after.all[usize::from(self.me)])
    }

    /// Each step must account for every change of `Broker::waiting`, so that field lists the unanswered requests.
    fn check_produce(&self, effect: &Effect) -> Result<(), Breach> {
        let (old, new) = self.broker();
        let request = self.appended_batch()?;
        let Effect { acked, too_few, disowned, .. } = *effect;
        let (open, answered) = (old.waiting | request, acked | too_few | disowned);
        if open | answered | new.waiting == 0 {
            return Ok(());
        }
        forbid(old.waiting & request, "appends a batch, although another request still waits for that offset")?;
        forbid((answered | new.waiting) & !open, "answers or awaits a batch that no producer is waiting for")?;
        let twice = acked & (too_few | disowned) | too_few & disowned | answered & new.waiting;
        forbid(twice, "answers a produce request, but does not end it with that response")?;
        // A broker that stops closes its connections, which the producers notice.
        if !matches!(self.input, Input::Timer(Timer::Crash | Timer::Stop)) {
            forbid(open & !answered & !new.waiting, "drops a produce request without a response")?;
        }
        let own = new.log.iter().filter(|(_, record)| record.writer() == self.me);
        let own = own.fold(0, |offsets, (offset, _)| offsets | 1 << offset);
        forbid(acked & !own, "acknowledges a write, but no longer has the producer's record")?;
        let minimum = self.setting.bounds.effective_min_isr();
        if (new.isr | new.pending).count_ones() < minimum {
            forbid(acked, "acknowledges a write with fewer in-sync replicas than min.insync.replicas")?;
        }
        if new.isr.count_ones() >= minimum {
            forbid(too_few, "returns NOT_ENOUGH_REPLICAS_AFTER_APPEND, although its ISR is large enough")?;
        }
        if new.leads() && new.leader_epoch == old.leader_epoch {
            forbid(disowned, "returns NOT_LEADER_OR_FOLLOWER, although it still leads in the same epoch")?;
        }
        let can_propose = old.pending == 0 && !old.in_flight;
        if self.input == Input::Timer(Timer::ShrinkIsr) && can_propose && new.pending == 0 {
            let lags = |id: u8| id != self.me && old.remotes[usize::from(id)].end < old.log.end;
            if members(new.isr).any(lags) {
                forbid(new.waiting, "lets a write wait for a follower that has lagged for too long")?;
            }
        }
        Ok(())
    }

    /// Checks that a produce request appended its records and nothing else. Returns the bit of its last offset, or 0 for
    /// a write with `acks=1` and for any other input.
    fn appended_batch(&self) -> Result<u8, Breach> {
        let size = match self.input {
            Input::Timer(Timer::Produce) => 1,
            Input::Timer(Timer::ProducePair) => 2,
            _ => return Ok(0),
        };
        let (old, new) = self.broker();
        let (base, end) = (old.log.end, old.log.end + size);
        let is_requested = |offset: Offset| {
            new.log.get(offset).is_some_and(|record| {
                let is_new = new.log.iter().all(|(at, other)| at == offset || other.id() != record.id());
                is_new && record.writer() == self.me && record.continues() == (offset > base)
            })
        };
        let last = (end - 1).unsigned_abs();
        if new.log.end != end || new.log.common_end(&old.log) != base || !(base..end).all(is_requested) {
            return Err(Breach::Produce(last, "accepts a write, but does not append exactly the producer's batch"));
        }
        Ok(if old.is_below_minimum(&self.setting.bounds) { 0 } else { 1 << last })
    }

    fn check_responses(&self, effect: &Effect) -> Result<(), Breach> {
        // The second step of a split fetch sends what the first one read, and the broker may have changed since.
        if matches!(self.input, Input::Timer(Timer::RecordFetch(_))) {
            return Ok(());
        }
        for &(to, msg) in &effect.sends {
            self.check_response(to, msg).map_err(|fact| Breach::Response(to, msg, fact))?;
        }
        Ok(())
    }

    /// `follower-log-is-prefix` and `truncation-is-minimal` judge the end of an epoch, by the truncation that it causes.
    fn check_response(&self, to: u8, msg: Msg) -> Result<(), &'static str> {
        let (_, broker) = self.broker();
        let rules = || [self.setting.rules(to), self.setting.rules(self.me)];
        let fetch_has_epoch = || rules().iter().all(|rules| rules.request_epoch == RequestEpoch::Current);
        let (sent, has_epoch) = match msg {
            Msg::FetchReply { sent, answer: Fetched::Error(error) }
            | Msg::EpochEndReply { sent, answer: Err(error) }
            | Msg::ListOffsetsReply { sent, answer: Err(error), .. } => {
                return require(self.justifies(to, sent, error), "that error does not apply to the request");
            }
            Msg::FetchReply { sent, answer: Fetched::Records { records, high } } => {
                require(continues_at(&records, &broker.log, sent.offset), "its log differs at the fetch offset")?;
                require(high <= broker.high, "its high watermark is lower")?;
                (sent, fetch_has_epoch())
            }
            Msg::FetchReply { sent, answer: Fetched::Diverging { .. } } => (sent, fetch_has_epoch()),
            Msg::ListOffsetsReply { sent, earliest, answer: Ok(offset) } => {
                let real = if earliest { broker.log.start } else { broker.log.end };
                require(offset == real, "its log has other bounds")?;
                (sent, fetch_has_epoch())
            }
            Msg::EpochEndReply { sent, answer: Ok(_) } => (
                sent,
                rules().iter().all(|rules| {
                    rules.request_epoch == RequestEpoch::Current && rules.answered_epoch == AnsweredEpoch::Told
                }),
            ),
            _ => return Ok(()),
        };
        require(broker.leads(), "it is not the leader")?;
        require(!has_epoch || sent.epoch == broker.leader_epoch, "the request has another leader epoch")
    }

    /// True if what the error tells the sender `from` is a fact. Several errors can be true of one request.
    fn justifies(&self, from: u8, sent: Sent, error: Refusal) -> bool {
        let (_, broker) = self.broker();
        match error {
            Refusal::FencedLeaderEpoch => sent.epoch < broker.leader_epoch,
            Refusal::UnknownLeaderEpoch => sent.epoch > broker.leader_epoch,
            Refusal::UnknownTopicOrPartition => broker.leader_epoch == UNDEFINED,
            Refusal::NotLeaderOrFollower | Refusal::StaleBrokerEpoch => {
                let registered = broker.broker_epochs[usize::from(from)];
                !broker.leads()
                    || matches!(self.input, Input::Message(_, Msg::Fetch { broker_epoch, .. }) if broker_epoch != registered)
            }
            // A last fetched epoch can be out of range too. `truncation-ends` limits how often.
            Refusal::OffsetOutOfRange => sent.offset > broker.log.end || sent.last != UNDEFINED,
            // Every broker supports the oldest version.
            Refusal::UnsupportedVersion => self.setting.rules(from).answered_epoch == AnsweredEpoch::Told,
            Refusal::NotController
            | Refusal::InvalidRequest
            | Refusal::InvalidUpdateVersion
            | Refusal::IneligibleReplica => false,
        }
    }

    fn check_election(&self) -> Result<(), &'static str> {
        let Input::Timer(Timer::Elect(election)) = self.input else { return Ok(()) };
        let new = &self.after.controller.now;
        let wanted = match election {
            Election::Preferred => bit(0),
            Election::Chosen(broker) => bit(broker),
            Election::Unclean => !(new.fenced | new.shutting),
        };
        require(wanted & bit(new.leader) != 0, "does not elect the leader that the operator requested")
    }

    fn check_controller(&self, ruling: &Ruling) -> Result<(), &'static str> {
        let (old, new) = (&self.before.controller.now, &self.after.controller.now);
        let active = !(new.fenced | new.shutting);
        match self.input {
            Input::Timer(Timer::Fence(broker) | Timer::ShutDown(broker)) => {
                require(active & bit(broker) == 0, "keeps a fenced or stopping broker electable")?;
                require(new.leader != broker, "keeps a fenced or stopping broker as the leader")?;
            }
            Input::Timer(Timer::Unfence(broker)) => {
                require(new.fenced & bit(broker) == 0, "does not unfence the broker")?;
            }
            // The model has no leader epoch for the election that would follow. See the key `counts_epochs`.
            Input::Message(_, Msg::Register { .. }) if old.has_last_epoch() && new == old => {}
            Input::Message(from, Msg::Register { broker_epoch, .. }) => {
                let latest = broker_epoch.max(old.broker_epochs[usize::from(from)]);
                require(new.broker_epochs[usize::from(from)] == latest, "does not register the broker's latest epoch")?;
                let is_new = broker_epoch > old.broker_epochs[usize::from(from)];
                require(!is_new || new.shutting & bit(from) == 0, "takes a restarted broker to be still stopping")?;
            }
            Input::Message(from, request) => check_alteration(old, (from, request), ruling, new)?,
            Input::Timer(_) => {}
        }
        if new.leader == NOBODY {
            let complete = if new.isr == 0 { new.elr } else { new.isr };
            return require(complete & active == 0, "elects no leader, although a complete replica is available");
        }
        // The heartbeat that unfences a broker does not ask for a shutdown, so that broker can be elected.
        let has_returned = matches!(self.input, Input::Timer(Timer::Unfence(broker)) if broker == new.leader);
        require(
            new.leader == old.leader || has_returned || active & bit(new.leader) != 0,
            "elects a fenced or stopping broker",
        )
    }
}

/// Checks the response to an `AlterPartition` request of the broker `from`.
fn check_alteration(old: &Image, (from, request): (u8, Msg), ruling: &Ruling, new: &Image) -> Result<(), &'static str> {
    let Msg::AlterPartition { epoch, partition_epoch, isr, broker_epochs, broker_epoch, .. } = request else {
        return Ok(());
    };
    let response = ruling.sends.iter().find_map(|(to, msg)| match msg {
        Msg::AlterPartitionReply { answer, .. } if *to == from => Some(*answer),
        _ => None,
    });
    let response = response.ok_or("does not answer an AlterPartition request")?;
    if let Err(error) = response {
        let has_restarted = |id: u8| ![0, old.broker_epochs[usize::from(id)]].contains(&broker_epochs[usize::from(id)]);
        // A leader retries after some errors, so a false one can keep the cluster from ever becoming quiescent.
        let is_true = match error {
            Refusal::StaleBrokerEpoch => broker_epoch != old.broker_epochs[usize::from(from)],
            Refusal::NotController => epoch > old.epoch || partition_epoch > old.partition_epoch,
            Refusal::FencedLeaderEpoch => epoch != old.epoch,
            Refusal::InvalidUpdateVersion => partition_epoch != old.partition_epoch,
            Refusal::IneligibleReplica => isr & (old.fenced | old.shutting) != 0 || members(isr).any(has_restarted),
            _ => from != old.leader || isr & bit(from) == 0,
        };
        require(is_true, "rejects a proposal with an error that does not apply")?;
        return require((new.leader, new.isr) == (old.leader, old.isr), "rejects a proposal, but applies it");
    }
    require(from == old.leader, "accepts a proposal from a broker that is not the leader")?;
    require(new.isr == isr, "accepts a proposal, but stores another ISR")?;
    let stored = Altered { leader: new.leader, epoch: new.epoch, partition_epoch: new.partition_epoch, isr };
    require(response == Ok(stored), "reports another state of the partition than it stores")
}

/// True if `records` are a part of `log` that skips nothing from `offset` on, and that is empty only at the log's end.
fn continues_at(records: &Log, log: &Log, offset: Offset) -> bool {
    (records.start.min(offset)..records.end.max(offset + 1)).all(|at| records.get(at) == log.get(at))
}

fn require(is_kept: bool, text: &'static str) -> Result<(), &'static str> {
    if is_kept { Ok(()) } else { Err(text) }
}

/// Fails for the first of these batches, if there is one.
fn forbid(batches: u8, text: &'static str) -> Result<(), Breach> {
    if batches == 0 { Ok(()) } else { Err(Breach::Produce(batches.trailing_zeros().to_le_bytes()[0], text)) }
}
