//! What the timers and properties read, so that the search can cache their results.

use super::forget::{READERS, forget};
use crate::Fencing;
use crate::actors::ActorState;
use crate::coordinator::Coordinator;
use crate::message::{Heartbeat, Msg, Timer};
use crate::properties::{STEP_PROPERTIES, is_owed};
use fencepost_engine::reads::{Forgetting, Hints, Reads, Scope};
use fencepost_engine::world::{Action, ActionOf, Envelope};

/// What the properties read while a message is in flight.
#[derive(PartialEq, Eq, Hash)]
pub enum View {
    Nothing,
    Coordinator(Coordinator),
    Commits(Vec<Msg>),
}

impl Reads for Fencing {
    type View = View;

    fn declared_properties(&self) -> Option<&'static str> {
        Some(
            "S1 S2 S3 S3' S4 S4' S5 S6 S7 S8 S9 S10 S11 S12 S13 L1 L2 L3 L4 L5 L6 S14 S15 S16 S17 S18 S19 S20 S21 S22 S23",
        )
    }

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        // `commits-survive-fail-over` (S10) compares the loaded state with the clients' epochs.
        if matches!(
            action,
            Action::Timeout(_, Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite)
        ) {
            Scope::Everything
        } else {
            Scope::Own
        }
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            network_views_combine: true,
            is_busy: if self.setting.bounds.settles {
                |timer| is_owed(*timer, true)
            } else {
                |timer| is_owed(*timer, false)
            },
            progress: |state| {
                let ActorState::Broker(broker) = state else { return 0 };
                let epochs = broker.now.members.iter().map(|member| u32::try_from(member.epoch).unwrap_or(0));
                (u32::from(broker.now.script_version) + u32::try_from(broker.now.group_epoch).unwrap_or(0)) << 8
                    | epochs.sum::<u32>()
            },
            step_properties: STEP_PROPERTIES,
            one_by_one: "S3 S3' S4 S11 S20 S21",
            forgetting: Forgetting { forget: Some(forget), readers: READERS, ..Forgetting::default() },
            ..Hints::default()
        }
    }

    fn actor_view(&self, state: &ActorState) -> Option<View> {
        match state {
            ActorState::Broker(broker) => Some(View::Coordinator(broker.now)),
            // `held-partition-commit-accepted` (S4') checks that the client has kept the partition.
            ActorState::Consumer(_) if self.setting.bounds.grip => None,
            _ => Some(View::Nothing),
        }
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<View> {
        let messages = network.iter().map(|envelope| envelope.msg);
        // Besides the commits in flight, `rejection-changes-nothing` also looks for a rejected heartbeat.
        let bounds = &self.setting.bounds;
        // `no-commit-before-assignment` looks for a static member's leave and return.
        let may_revive = bounds.statics > 0 && bounds.leaves > 0 && bounds.commits + bounds.transactions > 0;
        let commits = messages.filter(|msg| match msg {
            Msg::Commit(_) | Msg::TxnCommit(_) | Msg::HeartbeatRefusal { .. } => true,
            Msg::Leave { .. } | Msg::Heartbeat(Heartbeat { epoch: 0, .. }) => may_revive,
            _ => false,
        });
        // With an empty network, the test for quiescence reads every actor.
        (!network.is_empty()).then(|| View::Commits(commits.collect()))
    }
}
