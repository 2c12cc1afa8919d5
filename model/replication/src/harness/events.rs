//! The faults of the replication model, and the events that triggers name.

use crate::Replication;
use crate::actors::ActorState;
use crate::labels::Label;
use crate::log::UNDEFINED;
use crate::message::{Election, Timer};
use crate::properties::steps_to_rest;
use fencepost_engine::events::{Eventful, Fault, Marks, Steps};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::last_step;
use fencepost_engine::world::{Action, ActionOf, World};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    /// A log has a record.
    Written,
    /// A high watermark is above a record.
    Committed,
    PreferredElection,
    ChosenElection,
    UncleanElection,
    Fence,
    Unfence,
    Shutdown,
    Crash,
    CleanStop,
    Restart,
    LostRecords,
    DamagedCheckpoint,
    RequestTimeout,
    FetchTimeout,
    LagShrink,
    Move,
    DiskOutage,
    Resend,

    /// A log has a record without a leader epoch.
    RecordWithoutEpoch,
    /// A broker with an old message format takes the step.
    OldFormatBroker,
    /// In a cluster of mixed versions, a broker of the other version takes the step.
    OtherVersion,
    /// The broker's latest cached epoch falls.
    EpochLost,
}

impl Eventful for Replication {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] =
        &[(Event::Written, "No record was written"), (Event::Committed, "No record was committed")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &ActorState, action: &ActionOf<Self>, after: &ActorState, marks: &mut Marks<Event>) {
        let timer = if let Action::Timeout(_, timer) = action { Some(*timer) } else { None };
        match (before, after) {
            (ActorState::Broker(old), ActorState::Broker(new)) => {
                marks.add_if(new.log.end > 0, Event::Written);
                marks.add_if(new.high > 0, Event::Committed);
                let is_unnoticed = new.up && new.crashes > old.crashes;
                marks.add_if(is_unnoticed, Event::Crash);
                marks.add_if(new.up && !old.up || is_unnoticed, Event::Restart);
                marks.add_if(!old.up && new.log.end < old.log.end, Event::LostRecords);
                marks.add_if(timer == Some(Timer::ShrinkIsr) && new.pending != old.pending, Event::LagShrink);
            }
            // With eligible leader replicas, the controller also elects the last known leader uncleanly by itself.
            (ActorState::Controller(old), ActorState::Controller(new)) => {
                marks.add_if(new.unclean && !old.unclean, Event::UncleanElection);
            }
            _ => {}
        }
        let Some(timer) = timer else { return };
        marks.add(match timer {
            Timer::Elect(Election::Preferred) => Event::PreferredElection,
            Timer::Elect(Election::Chosen(_)) => Event::ChosenElection,
            Timer::Fence(_) => Event::Fence,
            Timer::Unfence(_) => Event::Unfence,
            Timer::ShutDown(_) => Event::Shutdown,
            Timer::Crash => Event::Crash,
            Timer::Stop => Event::CleanStop,
            Timer::StartDamaged(_) => Event::DamagedCheckpoint,
            Timer::Fail { .. } => Event::RequestTimeout,
            Timer::Expire { .. } => Event::FetchTimeout,
            Timer::Resend => Event::Resend,
            Timer::AlterLogDirs => Event::Move,
            Timer::DiskOffline => Event::DiskOutage,
            Timer::Elect(Election::Unclean)
            | Timer::Apply(_)
            | Timer::Produce
            | Timer::Poll
            | Timer::RecordFetch(_)
            | Timer::ShrinkIsr
            | Timer::Checkpoint
            | Timer::Start { .. }
            | Timer::ProducePair
            | Timer::Copy
            | Timer::DiskOnline => return,
        });
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        let brokers = walk[walk.len() - 1].0.actors.brokers();
        let mut records = brokers.iter().flat_map(|broker| broker.log.iter());
        marks.add_if(records.any(|(_, record)| record.epoch() == UNDEFINED), Event::RecordWithoutEpoch);
        let Some((before, action, _)) = last_step(walk) else { return };
        let id = usize::from(action.actor());
        if let Some((old, new)) = before.actors.brokers().get(id).zip(brokers.get(id)) {
            marks.add_if(self.setting.is_old_format(action.actor()), Event::OldFormatBroker);
            marks.add_if(self.setting.others[id].is_some(), Event::OtherVersion);
            marks.add_if(new.epochs.latest() < old.epochs.latest(), Event::EpochLost);
        }
    }

    fn look_ahead(&self, walk: &Walk<Self>, property: &str) -> Steps<Self> {
        let last = if matches!(property, "P7a" | "P7c") { walk.last() } else { None };
        last.map_or_default(|(state, _)| steps_to_rest(&World::new(self.clone()), state))
    }
}
