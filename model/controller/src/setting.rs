//! The parameters of a run: rules, bugs and bounds.

use fencepost_terms::variants::controller::ControllerRules;
use serde::{Deserialize, Serialize};

use super::metadata::Set;
use fencepost_engine::keys::ANY;
use fencepost_engine::parts::bugs::Bugs;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub rules: ControllerRules,
    pub bugs: Bugs<Mutant>,
    pub bounds: Bounds,
}

/// A planted bug. Each comment is also its summary.
#[derive(Debug, Default, strum::Display, strum::EnumMessage, strum::VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// A change of min.insync.replicas keeps the ELR (KAFKA-16540).
    MinimumKeepsElr,
    /// A broker that registers before it is fenced stays in the ISR, and stays the leader (KAFKA-18106).
    RegistersUnfenced,
    /// A reassignment completes only when every replica of the target is in the ISR (KAFKA-19975).
    CompletionNeedsAll,
    /// The controller accepts an ISR change with an outdated partition epoch.
    PartitionEpochIgnored,
    /// A cancelled reassignment keeps the replicas that it added.
    CancelKeepsAdded,
    /// An election ignores the ELR.
    ElrNotElected,
    /// Deleting a topic leaves its ELR in the controller's index.
    DeletionKeepsElrIndex,
    /// The high watermark advances while the ISR is smaller than the minimum (KAFKA-15583).
    WatermarkBelowMinimum,
    /// The leader answers `DeleteRecords` without waiting for its followers.
    DeletionAnsweredAtOnce,
    /// The leader keeps waiting for a proposal that the controller has rejected as ineligible.
    RejectedProposalKept,
    /// The controller handles the report of a replica's directory as if ELR were off, which clears the ELR (PR-20716).
    DirectoryClearsElr,
}

/// The cluster, its first state and the budgets. `keys` in `configurations.rs` describes the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct Bounds {
    pub brokers: u8,
    pub replicas: u8,
    pub min_isr: u8,
    pub elr: bool,
    pub(crate) records: u8,
    pub(crate) down: Set,
    pub(crate) late: Set,
    pub(crate) resizes: bool,
    pub(crate) topic_deletion: bool,
    pub(crate) lossy: bool,
    pub(crate) replaces_disks: bool,
    pub(crate) acked_records_survive: bool,
    pub(crate) controller: ControllerBudget,
    pub(crate) cluster: ClusterBudget,
    pub(crate) drops_disks: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct ControllerBudget {
    pub(crate) stops: u8,
    pub(crate) fences: u8,
    pub(crate) elections: u8,
    pub(crate) reassignments: u8,
    pub(crate) cancellations: u8,
    pub(crate) settings: u8,
    pub(crate) switches: u8,
    pub(crate) resends: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct ClusterBudget {
    pub(crate) writes: u8,
    pub(crate) shrinks: u8,
    pub(crate) deletions: u8,
    pub(crate) crashes: u8,
    pub(crate) disk_failures: u8,
}

/// True for a budget that never runs out. It falls once, because the properties ask if a request was made.
pub(crate) fn is_any(budget: u8) -> bool {
    budget >= ANY - 1
}

/// Takes one event from a budget.
pub(crate) fn spend(budget: &mut u8) {
    *budget -= u8::from(*budget != ANY - 1);
}

impl Bounds {
    pub(crate) fn is_unlimited(&self) -> bool {
        budgets(self.controller, self.cluster).contains(&ANY)
    }

    /// Three replicas with one record on four brokers, and no work or fault.
    pub(crate) fn idle() -> Self {
        Self {
            brokers: 4,
            replicas: 3,
            min_isr: 2,
            elr: true,
            records: 1,
            down: Set::EMPTY,
            late: Set::EMPTY,
            resizes: false,
            topic_deletion: false,
            lossy: false,
            replaces_disks: false,
            acked_records_survive: false,
            controller: ControllerBudget::default(),
            cluster: ClusterBudget::default(),
            drops_disks: false,
        }
    }

    /// A second disk matters only if one can fail or be removed.
    #[must_use]
    pub fn disks(&self) -> Set {
        Set::first(1 + u8::from(self.cluster.disk_failures > 0 || self.drops_disks))
    }
}

/// Every budget but `writes`, which also numbers the records.
#[inline]
pub(crate) fn budgets(controller: ControllerBudget, cluster: ClusterBudget) -> [u8; 12] {
    let ControllerBudget { stops, fences, elections, reassignments, cancellations, settings, switches, resends } =
        controller;
    let ClusterBudget { writes: _, shrinks, deletions, crashes, disk_failures } = cluster;
    [
        stops,
        fences,
        elections,
        reassignments,
        cancellations,
        settings,
        switches,
        resends,
        shrinks,
        deletions,
        crashes,
        disk_failures,
    ]
}
