//! Computes and installs a target assignment. With `assignor_offload`, those are two steps, and the group can change in
//! between (KAFKA-20292; `GroupMetadataManager#handleOffloadedConsumerTargetAssignmentResult`).

use fencepost_terms::variants::{FencingRules, Release};
use serde::{Deserialize, Serialize};

use super::Coordinator;
use crate::Setting;
use crate::bounds::MAX_SLOTS;
use crate::labels::{Label, Labels};
use fencepost_engine::parts::partitions::Partitions;

/// A run of the assignor. It reads the group when it starts, so its result is known at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// The group epoch at which it started, or 0 if the assignor is not running.
    pub epoch: i8,
    /// Its result, indexed by slot.
    pub target: [Partitions; MAX_SLOTS],
}

impl Run {
    /// The assignor is not running.
    pub const NONE: Self = Self { epoch: 0, target: [Partitions::NONE; MAX_SLOTS] };

    /// True if the assignor is running.
    #[must_use]
    pub fn is_active(self) -> bool {
        self.epoch != 0
    }
}

/// The interval counts from a timestamp in the target's record, which came with KIP-1263.
fn has_interval(rules: &FencingRules) -> bool {
    rules.assignment_delay && rules.release >= Release::V4_3
}

impl Coordinator {
    /// Replaces an outdated target. That waits for the assignment interval (KIP-1263), so that one new target covers
    /// several changes.
    pub(super) fn update_target(&mut self, setting: &Setting, rules: &FencingRules, labels: &mut Labels) {
        if self.run.is_active() || self.interval_runs && has_interval(rules) {
            return labels.mark(Label::TargetDelayed);
        }
        let run = Run { epoch: self.group_epoch, target: self.of_members(self.script) };
        // Kafka's new group starts with an empty target at epoch 1. The model's has none, so it computes the first at once.
        if rules.assignor_offload && self.assignment_epoch > 0 {
            labels.mark(Label::TargetDelayed);
            self.run = run;
        } else {
            self.install(setting, rules, run, labels);
        }
    }

    /// Ends the run in the background. Its result is discarded if the write that raised the group epoch has failed.
    pub fn finish_run(&mut self, setting: &Setting, rules: &FencingRules, labels: &mut Labels) {
        let run = std::mem::replace(&mut self.run, Run::NONE);
        if self.assignment_epoch < run.epoch && run.epoch <= self.group_epoch {
            self.install(setting, rules, run, labels);
        }
    }

    /// Cancels a run if the group epoch has just risen to an epoch that a failed write had used.
    pub(super) fn cancel_reverted_run(&mut self) {
        if self.run.epoch >= self.group_epoch {
            self.run = Run::NONE;
        }
    }

    fn install(&mut self, setting: &Setting, rules: &FencingRules, run: Run, labels: &mut Labels) {
        labels.mark(Label::TargetComputed);
        self.target = self.of_members(run.target);
        self.assignment_epoch = run.epoch;
        self.interval_runs = setting.bounds.interval && has_interval(rules);
    }

    /// The part of an assignment that belongs to current members.
    fn of_members(&self, target: [Partitions; MAX_SLOTS]) -> [Partitions; MAX_SLOTS] {
        std::array::from_fn(|slot| if self.members[slot].exists() { target[slot] } else { Partitions::NONE })
    }
}
