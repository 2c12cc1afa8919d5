//! The faults of a classic group.

use super::labels::Label;
use super::message::{self, Choice, Msg, Request, Timer};
use super::{Classic, State};
use crate::engine::events::{Eventful, Fault, Marks};
use crate::engine::world::{Action, ActionOf, Envelope};
use crate::protocols::tunable::faults_of;

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub(crate) enum Event {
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

    fn in_step(&self, before: &State, action: &ActionOf<Self>, after: &State, marks: &mut Marks<Event>) {
        if let (State::Coordinator(old), State::Coordinator(new)) = (before, after) {
            marks.add_if(new.offsets.committed != old.offsets.committed, Event::OffsetStored);
        }
        marks.add(match action {
            Action::Timeout(_, Timer::Consumer(Choice::Join)) => Event::Join,
            Action::Timeout(_, Timer::Consumer(Choice::Leave)) => Event::Leave,
            Action::Timeout(_, Timer::Consumer(Choice::Restart)) => Event::Restart,
            Action::Timeout(_, Timer::Coordinator(message::Event::SessionTimeout(_))) => Event::SessionTimeout,
            Action::Timeout(_, Timer::Coordinator(message::Event::RebalanceTimeout)) => Event::RebalanceTimeout,
            Action::Deliver(Envelope { msg: Msg::Request(Request::Commit(commit)), .. }) if commit.sender.is_none() => {
                Event::StandaloneCommit
            }
            _ => return,
        });
    }
}
