//! The initial state of a configuration: a stable group, built by ordinary requests.
//!
//! The consumers join in reverse order, and the target gives every partition to the first consumer. The others then
//! send heartbeats until all members have the same epoch. The member that creates the group gets epoch 1.

use fencepost_terms::variants::FencingRules;

use super::Setting;
use super::actors::{MAX_CONSUMERS, Start, instance_of};
use super::assignor::Assignor;
use super::consumer::{Consumer, Life};
use super::coordinator::{Coordinator, HeartbeatRequest};
use super::labels::Labels;
use super::partitions::Partitions;

/// One of the steps that build the initial state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SetupStep {
    /// The member in this slot joins the group.
    Join(u8),
    /// The member in this slot sends a heartbeat with this epoch and no optional fields.
    Beat(u8, i8),
    /// The assignment interval elapses.
    Interval,
}

/// Returns the joins and heartbeats that build the initial stable group, and the coordinator state that they produce.
#[must_use]
pub fn setup(setting: &Setting) -> (Vec<SetupStep>, Coordinator) {
    let mut coordinator = Coordinator::empty();
    coordinator.script[0] = Partitions::first(setting.bounds.topics.count());
    let mut steps = Vec::new();
    let inside = setting.bounds.members - setting.bounds.outside;
    let mut run = |coordinator: &mut Coordinator, step: SetupStep| {
        apply(setting, coordinator, step);
        steps.push(step);
    };
    for slot in (0..inside).rev() {
        if coordinator.interval_runs {
            run(&mut coordinator, SetupStep::Interval);
        }
        run(&mut coordinator, SetupStep::Join(slot));
    }
    for slot in 1..inside {
        let epoch = coordinator.member(slot).epoch;
        if epoch < coordinator.assignment_epoch {
            run(&mut coordinator, SetupStep::Beat(slot, epoch));
        }
    }
    (steps, coordinator)
}

fn apply(setting: &Setting, coordinator: &mut Coordinator, step: SetupStep) {
    let mut labels = Labels::default();
    let request = match step {
        SetupStep::Interval => return coordinator.expire_interval(&mut labels),
        SetupStep::Join(slot) => HeartbeatRequest {
            slot,
            epoch: 0,
            owned: Some(Partitions::NONE),
            topics: Some(setting.bounds.topics.all()),
            full: false,
            instance: instance_of(setting, slot),
        },
        SetupStep::Beat(slot, epoch) => HeartbeatRequest {
            slot,
            epoch,
            owned: None,
            topics: None,
            full: false,
            instance: instance_of(setting, slot),
        },
    };
    // The initial group is at rest, so no run of the assignor is left.
    let rules = FencingRules { assignor_offload: false, ..setting.rules };
    // Ignore the result: every variant accepts the heartbeats that build the initial group, and a test checks that.
    let _ = coordinator.heartbeat(setting, &rules, &request, &mut labels);
}

/// Returns the initial states of the coordinator, the consumers and the assignor.
#[must_use]
pub fn start(setting: &Setting) -> Start {
    let (_, coordinator) = setup(setting);
    let mut consumers = [Consumer::default(); MAX_CONSUMERS];
    for (slot, consumer) in (0..setting.bounds.members).zip(&mut consumers) {
        let member = coordinator.member(slot);
        let inside = member.exists();
        *consumer = Consumer {
            slot,
            life: if inside { Life::Active } else { Life::Outside },
            epoch: if inside { member.epoch } else { 0 },
            owned: member.assigned,
            wanted: member.assigned,
            topics: setting.bounds.topics.all(),
            positions: if setting.bounds.fetches > 0 { member.assigned } else { Partitions::NONE },
            ..Consumer::default()
        };
    }
    let target = u16::from(Partitions::first(setting.bounds.topics.count()).0);
    Start { coordinator, consumers, assignor: Assignor { target, moves: 0 } }
}
