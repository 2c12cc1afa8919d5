//! The faults of a classic group.

use crate::labels::Label;
use crate::message::{self, Choice, Msg, Request, Timer};
use crate::{Classic, State};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::world::{Action, ActionOf, Envelope};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    OffsetStored,
    Join,
    Leave,
    Restart,
    SessionTimeout,
    RebalanceTimeout,
    StandaloneCommit,
}

impl Eventful for Classic {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = &[(Event::OffsetStored, "No offset was committed")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &State, action: &ActionOf<Self>, after: &State, marks: &mut Marks<Event>) {
        if let (State::Coordinator(old), State::Coordinator(new)) = (before, after) {
            marks.add_if(new.offsets.committed != old.offsets.committed, Event::OffsetStored);
        }
        if let Action::Deliver(Envelope { msg: Msg::Request(Request::Commit(commit)), .. }) = action {
            marks.add_if(commit.sender.is_none(), Event::StandaloneCommit);
        }
        let Action::Timeout(_, timer) = action else { return };
        marks.add(match timer {
            Timer::Consumer(Choice::Join) => Event::Join,
            Timer::Consumer(Choice::Leave) => Event::Leave,
            Timer::Consumer(Choice::Restart) => Event::Restart,
            Timer::Coordinator(message::Event::SessionTimeout(_)) => Event::SessionTimeout,
            Timer::Coordinator(message::Event::RebalanceTimeout) => Event::RebalanceTimeout,
            Timer::Consumer(Choice::Assign(_) | Choice::Heartbeat | Choice::Commit { .. } | Choice::Fetch)
            | Timer::Coordinator(message::Event::Marker { .. }) => return,
        });
    }
}
