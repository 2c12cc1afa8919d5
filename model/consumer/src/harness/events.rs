//! The faults of the consumer model, and the events that triggers name.

use crate::Consumer;
use crate::actors::ActorState;
use crate::client::{Client, State};
use crate::labels::Label;
use crate::log::UNDEFINED;
use crate::message::{Msg, Target, Timer};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::last_step;
use fencepost_engine::world::{Action, ActionOf, Envelope};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    /// The application has received a record.
    Read,
    CleanElection,
    UncleanElection,
    LateLeader,
    /// The client receives metadata that is older than its own.
    StaleMetadata,
    Disconnect,
    Restart,
    Seek,
    Recreation,

    /// The client receives metadata from before the latest election or recreation.
    OldMetadata,
    /// The consumer fetches from a position above 0 that has no leader epoch.
    PositionWithoutEpoch,
    /// The consumer takes a position that was committed, or stored outside Kafka.
    StoredPosition,
    /// The application seeks to an offset that it names, or that an exception reported.
    GivenPosition,
    /// The application seeks while its position awaits validation.
    SeekDuringValidation,
    /// The run starts from a stored position above the high watermark.
    UnreplicatedStart,
    /// An old broker serves a fetch.
    OldBroker,
    /// The client handles a fetch response whose request had another leader epoch than the position has now.
    LateFetch,
    /// The client handles a fetch response from a broker other than its leader.
    NotFromLeader,
    /// The client handles an `OffsetsForLeaderEpoch` response with another epoch than it requested.
    OtherEpoch,
    /// The client handles a response that was sent before the topic was recreated.
    FromDeletedTopic,
    /// The client handles an `OffsetsForLeaderEpoch` response for a position that no longer awaits it.
    LateValidation,
    /// A broker has a record that the elected leader lacks.
    LogsDiverge,
}

impl Eventful for Consumer {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = &[(Event::Read, "The consumer read no record")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &ActorState, action: &ActionOf<Self>, after: &ActorState, marks: &mut Marks<Event>) {
        if let ActorState::Client(client) = after {
            marks.add_if(client.view.word() != 0, Event::Read);
        }
        match (before, action) {
            (ActorState::Cluster(cluster), Action::Timeout(_, Timer::Elect(id))) => {
                marks.add(if cluster.is_clean(*id) { Event::CleanElection } else { Event::UncleanElection });
            }
            (
                ActorState::Client(client),
                Action::Timeout(_, Timer::Metadata(heard))
                | Action::Deliver(Envelope { msg: Msg::Metadata(heard), .. }),
            ) => marks.add_if(client.is_stale(*heard), Event::StaleMetadata),
            _ => {}
        }
        let Action::Timeout(_, timer) = action else { return };
        match timer {
            Timer::Lead(_) => marks.add(Event::LateLeader),
            Timer::Fail(_) => marks.add(Event::Disconnect),
            Timer::Restart => marks.add(Event::Restart),
            Timer::Seek(_) => marks.add(Event::Seek),
            Timer::Recreate(_) => marks.add(Event::Recreation),
            Timer::Elect(_)
            | Timer::Follow(_)
            | Timer::Append(_)
            | Timer::AppendTransactional(_)
            | Timer::EndTransaction(..)
            | Timer::HighWatermark(_)
            | Timer::Tell(_)
            | Timer::Metadata(_)
            | Timer::Poll
            | Timer::Elapse
            | Timer::Find
            | Timer::Commit => {}
        }
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        let (actors, start) = (&walk[walk.len() - 1].0.actors, self.setting.bounds.start);
        let Client { state, position, .. } = actors.client;
        let has_no_epoch = state == State::Fetching && position.offset > 0 && position.epoch == UNDEFINED;
        marks.add_if(has_no_epoch, Event::PositionWithoutEpoch);
        let leader = actors.cluster.broker(actors.cluster.elected().leader).log;
        let has_other_record = |id| {
            let log = actors.cluster.broker(id).log;
            log.common_end(leader) < log.end()
        };
        marks.add_if((0..self.setting.bounds.brokers).any(has_other_record), Event::LogsDiverge);
        let Some((before, action, _)) = last_step(walk) else {
            let mut stored = start.stored.into_iter().chain(start.committed);
            marks.add_if(stored.any(|(offset, _)| offset > actors.cluster.broker(0).high), Event::UnreplicatedStart);
            return marks.add_if(start.committed.is_some() && start.read == 0, Event::StoredPosition);
        };
        let client = &before.actors.client;
        match *action {
            Action::Timeout(_, Timer::Metadata(heard))
            | Action::Deliver(Envelope { msg: Msg::Metadata(heard), .. }) => {
                marks.add_if(heard != actors.cluster.elected(), Event::OldMetadata);
            }
            Action::Timeout(_, Timer::Restart) => marks.add_if(client.committed.0 != UNDEFINED, Event::StoredPosition),
            Action::Timeout(_, Timer::Seek(target)) => {
                marks.add_if(client.state == State::AwaitValidation, Event::SeekDuringValidation);
                match target {
                    Target::Stored | Target::StoredOffset | Target::Nearest => marks.add(Event::StoredPosition),
                    Target::Beginning | Target::End => {}
                    _ => marks.add(Event::GivenPosition),
                }
            }
            Action::Deliver(Envelope { msg: Msg::Fetch(..), .. }) => {
                marks.add_if(self.setting.bounds.old_brokers, Event::OldBroker);
            }
            Action::Deliver(Envelope { msg: Msg::FetchReply(way, fetch, _), .. }) => {
                marks.add_if(fetch.leader_epoch != client.position.leader_epoch, Event::LateFetch);
                marks.add_if(way.broker != client.position.leader, Event::NotFromLeader);
            }
            Action::Deliver(Envelope { msg: Msg::EpochEndReply(_, _, sent, Ok((end, _))), .. }) => {
                marks.add_if(end.epoch != sent.epoch, Event::OtherEpoch);
                let is_awaited =
                    client.state == State::AwaitValidation && client.validated_position(&self.setting) == sent;
                marks.add_if(!is_awaited, Event::LateValidation);
            }
            _ => {}
        }
        if let Action::Deliver(response) = action
            && matches!(response.msg, Msg::FetchReply(..) | Msg::EpochEndReply(..) | Msg::ListOffsetsReply(..))
        {
            let earlier = walk[..walk.len() - 1].iter().rev().map(|(state, _)| state);
            let mut in_flight = earlier.take_while(|state| state.network.contains(response));
            let is_older = in_flight.any(|state| state.actors.cluster.topic != actors.cluster.topic);
            marks.add_if(is_older, Event::FromDeletedTopic);
        }
    }
}
