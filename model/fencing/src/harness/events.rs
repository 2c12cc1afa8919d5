//! The faults of the fencing model, and the events that triggers name.

use fencepost_terms::KafkaError;
use fencepost_terms::variants::Release;

use crate::Fencing;
use crate::actors::{ActorState, Broker, Input, Role};
use crate::labels::Label;
use crate::message::{Heartbeat, Msg, Timer};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::last_step;
use fencepost_engine::world::{Action, ActionOf, Envelope, WorldState};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    /// The coordinator stores a commit.
    OffsetStored,
    HeartbeatTimeout,
    CommitTimeout,
    FailOver,
    FailOverToOtherRelease,
    /// A failed write restores a member without its session timer.
    TimerLost,
    SessionTimeout,
    RebalanceTimeout,
    Leave,
    Return,
    Crash,
    Restart,
    Subscribe,
    /// The stuck member has a partition to revoke.
    Stuck,
    /// A client learns that the group is full.
    JoinRejected,

    /// The coordinator handles a heartbeat that has timed out at its client.
    LateHeartbeat,
    /// The coordinator handles a join from a member id that it already has.
    RepeatedJoin,
    /// A heartbeat's owned set releases a partition that its client holds or is about to take.
    OutdatedRelease,
    /// A commit in flight has the current member epoch, and a partition that its member does not own.
    UnownedCommit,
    /// The coordinator runs the release in the bound `other`.
    OtherRelease,
    /// That release is older than 4.2.
    Before42,
    /// That release is older than 4.3.
    Before43,
}

impl Eventful for Fencing {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = &[(Event::OffsetStored, "No offset was committed")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &ActorState, action: &ActionOf<Self>, after: &ActorState, marks: &mut Marks<Event>) {
        match (before, after) {
            (ActorState::Broker(old), ActorState::Broker(new)) => {
                // The coordinator keeps the offsets only if the bounds let something read them.
                let is_stored = matches!(action, Action::Deliver(sent) if self.stores_commit(old, sent));
                marks.add_if(is_stored || new.now.committed != old.now.committed, Event::OffsetStored);
                let lacks_timer = || new.now.slots().any(|slot| !new.now.member(slot).timed);
                marks.add_if(matches!(action, Action::Timeout(_, Timer::FailWrite)) && lacks_timer(), Event::TimerLost);
            }
            (_, ActorState::Consumer(client)) => {
                let is_stuck = self.setting.bounds.stuck && self.role(action.actor()) == Role::Consumer(0);
                marks.add_if(is_stuck && !client.owned.within(client.wanted), Event::Stuck);
            }
            _ => {}
        }
        match action {
            Action::Timeout(_, timer) => match timer {
                Timer::GiveUp => marks.add(Event::HeartbeatTimeout),
                Timer::GiveUpCommit => marks.add(Event::CommitTimeout),
                Timer::FailOver { other } | Timer::FailOverWithLog { other } => {
                    marks.add(Event::FailOver);
                    marks.add_if(*other, Event::FailOverToOtherRelease);
                }
                Timer::Session(_) => marks.add(Event::SessionTimeout),
                Timer::Rebalance(_) => marks.add(Event::RebalanceTimeout),
                Timer::Leave(_) => marks.add(Event::Leave),
                Timer::Return => marks.add(Event::Return),
                Timer::Crash => marks.add(Event::Crash),
                Timer::Restart => marks.add(Event::Restart),
                Timer::Subscribe(_) => marks.add(Event::Subscribe),
                Timer::Heartbeat
                | Timer::Reconcile
                | Timer::Commit(_)
                | Timer::Move(_)
                | Timer::Fetch(_)
                | Timer::Transaction(_)
                | Timer::End { .. }
                | Timer::Interval
                | Timer::Install
                | Timer::FailWrite
                | Timer::Replicate
                | Timer::Retry => {}
            },
            Action::Deliver(Envelope { msg: Msg::HeartbeatRefusal { error, .. }, .. }) => {
                marks.add_if(*error == KafkaError::GroupMaxSizeReached, Event::JoinRejected);
            }
            Action::Drop(_) | Action::Deliver(_) => {}
        }
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        let state = &walk[walk.len() - 1].0;
        let now = &state.actors.broker.now;
        if now.other
            && let Some(release) = self.setting.bounds.other
        {
            marks.add(Event::OtherRelease);
            marks.add_if(release < Release::V4_2, Event::Before42);
            marks.add_if(release < Release::V4_3, Event::Before43);
        }
        for envelope in &state.network {
            if let Msg::Commit(commit) | Msg::TxnCommit(commit) = envelope.msg {
                let member = now.member(commit.slot);
                let is_unowned = member.epoch == commit.epoch && !commit.partitions.within(member.owned());
                marks.add_if(is_unowned, Event::UnownedCommit);
            }
        }
        if let Some((before, Action::Deliver(Envelope { src, msg: Msg::Heartbeat(heartbeat), .. }), _)) =
            last_step(walk)
        {
            self.in_heartbeat(before, (*src, heartbeat), state, marks);
        }
    }
}

impl Fencing {
    /// True if the handler acknowledges or stores a commit.
    fn stores_commit(&self, broker: &Broker, sent: &Envelope<Msg>) -> bool {
        let (Msg::Commit(_) | Msg::TxnCommit(_)) = sent.msg else { return false };
        let mut after = Broker { now: broker.now, held: None };
        let effect = after.step(&self.setting, Input::Message(sent.src, sent.msg));
        after.now.committed != broker.now.committed
            || effect.sends.iter().any(|(_, response)| response.error().is_none())
    }

    fn in_heartbeat(
        &self,
        before: &WorldState<Self>,
        (sender, heartbeat): (u8, &Heartbeat),
        after: &WorldState<Self>,
        marks: &mut Marks<Event>,
    ) {
        let client = &before.actors.consumers[usize::from(self.setting.bounds.consumer(heartbeat.slot))];
        let [old, new] = [before, after].map(|state| state.actors.broker.now.member(heartbeat.slot));
        marks.add_if(heartbeat.seq != client.seq, Event::LateHeartbeat);
        marks.add_if(heartbeat.epoch == 0 && old.exists(), Event::RepeatedJoin);
        let held = before.actors.broker.held.iter().flat_map(|held| held.answers.iter().copied());
        let responses = before.network.iter().map(|envelope| (envelope.dst, envelope.msg)).chain(held);
        let coming = responses.fold(Partitions::NONE, |coming, response| match response {
            (dst, Msg::HeartbeatAnswer { assigned: Some(assigned), .. }) if dst == sender => coming | assigned,
            _ => coming,
        });
        let released = old.owned().minus(new.owned());
        marks.add_if(new.exists() && released.meets(client.owned | client.wanted | coming), Event::OutdatedRelease);
    }
}
