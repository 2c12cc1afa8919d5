//! The faults of a log with gaps.

use crate::Gaps;
use crate::cluster::{Cluster, Step};
use crate::fetch::Response;
use crate::labels::{Label, Labels};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::last_step;
use fencepost_engine::world::ActionOf;

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    Committed,
    Election,
    UncleanElection,
    Shrink,
    Cleaning,
    Deletion,
    Retention,
    NewReplica,
    Restart,
    Crash,
    LostResponse,
    /// A follower accepts a response, and keeps a lower log start offset than the one in it. Kafka never does that.
    KeepsOldLogStart,
}

impl Eventful for Gaps {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = &[(Event::Committed, "No record was committed")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &Cluster, action: &ActionOf<Self>, after: &Cluster, marks: &mut Marks<Event>) {
        marks.add_if(after.history.end() > 0, Event::Committed);
        marks.add(match step_of(action) {
            Step::Elect(broker) if before.replica(broker).in_isr => Event::Election,
            Step::Elect(_) => Event::UncleanElection,
            Step::Shrink(_) => Event::Shrink,
            Step::Clean(..) => Event::Cleaning,
            Step::Delete(_) => Event::Deletion,
            Step::Expire(..) => Event::Retention,
            Step::Replace(_) => Event::NewReplica,
            Step::Restart(_) => Event::Restart,
            Step::Crash(_) => Event::Crash,
            Step::LostFetch(_) => Event::LostResponse,
            Step::Write(_) | Step::WritePair | Step::WriteInTransaction | Step::Abort | Step::Fetch(_) => return,
        });
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        let Some((before, action, after)) = last_step(walk) else { return };
        let Step::Fetch(follower) = step_of(action) else { return };
        let response = before.actors.clone().serve(self.setting(), follower, &mut Labels::default());
        let replica = after.actors.replica(follower);
        let is_below = matches!(response, Response::Records { start, .. } if replica.log.start < start);
        marks.add_if(is_below && !replica.failed, Event::KeepsOldLogStart);
    }
}
