//! The faults and the work of tiered storage.

use crate::Tiering;
use crate::cluster::Cluster;
use crate::labels::Label;
use crate::steps::Step;
use crate::violations::settle;
use fencepost_engine::events::{Eventful, Fault, Marks, Steps};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::world::{Action, ActionOf};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    Committed,
    Stored,
    Election,
    UncleanElection,
    EpochBump,
    Shrink,
    NewReplica,
    Restart,
    Crash,
    Aging,
    Deletion,
    StoreFailure,
    LateRecord,
    LateMetadata,
    Switch,
    CopySwitch,
}

impl Eventful for Tiering {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] =
        &[(Event::Committed, "No record was committed"), (Event::Stored, "No segment was uploaded")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn in_step(&self, before: &Cluster, action: &ActionOf<Self>, after: &Cluster, marks: &mut Marks<Event>) {
        marks.add_if(!after.history.committed.is_empty(), Event::Committed);
        marks.add_if(after.leader_log().uploaded > 0, Event::Stored);
        marks.add_if(step_of(action) == Step::DisableTiering(true), Event::StoreFailure);
        marks.add(match step_of(action) {
            Step::Elect(broker) if before.replica(broker).in_isr => Event::Election,
            Step::Elect(_) => Event::UncleanElection,
            Step::BumpEpoch => Event::EpochBump,
            Step::Shrink(_) => Event::Shrink,
            Step::Replace(_) => Event::NewReplica,
            Step::Restart(_) => Event::Restart,
            Step::Crash(..) => Event::Crash,
            Step::Age(_) => Event::Aging,
            Step::DeleteRecords(_) => Event::Deletion,
            Step::FailDownload(_) | Step::FailCopy | Step::RejectCopy | Step::TimeOutCopy | Step::FailDelete => {
                Event::StoreFailure
            }
            Step::Land(_) => Event::LateRecord,
            Step::Apply(_) => Event::LateMetadata,
            Step::DisableTiering(_) | Step::EnableTiering => Event::Switch,
            Step::SwitchCopy => Event::CopySwitch,
            Step::Write
            | Step::WriteInTransaction
            | Step::Abort
            | Step::Fetch(_)
            | Step::Download(_)
            | Step::Roll(_)
            | Step::StartTask
            | Step::StartCopy
            | Step::FinishCopy
            | Step::Learn(_)
            | Step::DeleteLocal(_)
            | Step::Expire
            | Step::DeleteRemote => return,
        });
    }

    /// A fetch that changes nothing is no step of the model, but it is where a stuck follower goes wrong.
    fn look_ahead(&self, walk: &Walk<Self>, property: &str) -> Steps<Self> {
        if property != "T8" {
            return Vec::new();
        }
        let Some((mut state, _)) = walk.last().cloned() else { return Vec::new() };
        let mut steps = Vec::new();
        let last = settle(&state.actors, self.setting(), |step| steps.push(step));
        steps.extend(last.routine().into_iter().filter(|step| matches!(step, Step::Fetch(_))));
        let take = |step| {
            state.actors.take(self.setting(), step);
            (Action::Timeout(0, step), state.clone())
        };
        steps.into_iter().map(take).collect()
    }
}
