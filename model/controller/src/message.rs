//! The steps of both actors, and the one message between them.

use serde::{Deserialize, Serialize};

use super::metadata::{Image, Set};
use super::resend::Request;

/// The result of one step of the controller. A broker that is not `late` applies the image when this arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Update {
    pub image: Image,
    /// The step, which tells a broker that this is the response to its request.
    pub(crate) cause: Step,
    pub error: Option<Error>,
}

/// An `AlterPartition` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Proposal {
    pub leader: u8,
    pub leader_epoch: u8,
    pub partition_epoch: u8,
    pub isr: Set,
    /// The new member, with the broker epoch of its fetch request.
    pub joiner: Option<(u8, u8)>,
}

/// The steps are in one enum, because random walks give each of its cases a weight of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    // The controller handles a broker's request, or a timer.
    AlterPartition(Proposal),
    /// It unfences the broker. `failed` is a disk that the broker has not reported before.
    Heartbeat {
        broker: u8,
        failed: Option<u8>,
    },
    AssignDisk {
        broker: u8,
        disk: u8,
    },
    /// The session of a crashed broker expires.
    Expire(u8),
    /// The periodic preferred election, for a partition without a leader.
    ElectMissing,
    Register {
        broker: u8,
        clean: bool,
        disks: Set,
    },
    /// A controlled shutdown. One that repairs a failed disk needs no budget.
    Stop {
        broker: u8,
        repairs: bool,
    },
    /// The session of a running broker expires.
    Fence(u8),

    // The controller handles an operator's request.
    ElectPreferred,
    Reassign(Set),
    Cancel,
    SetMinimum(u8),
    /// It sets the cluster's default minimum ISR, which the topic overrides.
    SetDefaultMinimum,
    SwitchElr,
    DeleteTopic,

    // The brokers.
    /// A late broker applies the partition's changes or the topic's settings.
    Apply(u8),
    Fetch(u8),
    /// The leader handles a follower's fetch request, but the response has not arrived yet.
    FetchWaits(u8),
    Write(u8),
    Shrink {
        leader: u8,
        isr: Set,
    },
    DeleteRecords {
        leader: u8,
        offset: u8,
    },
    Crash {
        broker: u8,
        lossy: bool,
    },
    FailDisk(u8),

    // The controller handles one copy of a request that was sent twice.
    /// The new copy has overtaken the abandoned one, which stays in flight.
    Resent(Request),
    /// The sender has timed out, and does not receive the response.
    Abandoned(Request),

    /// An unclean recovery (KIP-966) compares the logs, and elects this replica.
    Recover(u8),
}

/// The pattern of every step that the brokers take. A `match` on the controller's steps ends with it, not with `_`, so
/// that a new step does not compile until it is handled.
macro_rules! broker_step {
    () => {
        Step::Apply(_)
            | Step::Fetch(_)
            | Step::FetchWaits(_)
            | Step::Write(_)
            | Step::Shrink { .. }
            | Step::DeleteRecords { .. }
            | Step::Crash { .. }
            | Step::FailDisk(_)
    };
}
pub(crate) use broker_step;

/// The pattern of every other step.
macro_rules! controller_step {
    () => {
        Step::AlterPartition(_)
            | Step::Heartbeat { .. }
            | Step::AssignDisk { .. }
            | Step::Expire(_)
            | Step::ElectMissing
            | Step::Register { .. }
            | Step::Stop { .. }
            | Step::Fence(_)
            | Step::ElectPreferred
            | Step::Reassign(_)
            | Step::Cancel
            | Step::SetMinimum(_)
            | Step::SetDefaultMinimum
            | Step::SwitchElr
            | Step::DeleteTopic
            | Step::Resent(_)
            | Step::Abandoned(_)
            | Step::Recover(_)
    };
}
pub(super) use controller_step;

impl Step {
    /// True if the step happens sooner or later. Faults, restarts and the requests of clients and operators may not.
    pub(crate) fn is_due(self) -> bool {
        matches!(
            self,
            Self::AlterPartition(_)
                | Self::Heartbeat { .. }
                | Self::AssignDisk { .. }
                | Self::Expire(_)
                | Self::ElectMissing
                | Self::Recover(_)
                | Self::Apply(_)
                | Self::Fetch(_)
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, strum::Display)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
#[allow(clippy::enum_variant_names, reason = "these are Kafka's names")]
pub enum Error {
    /// The controller threw an exception that it does not expect.
    UnknownServerError,
    UnknownTopicId,
    FencedLeaderEpoch,
    InvalidUpdateVersion,
    IneligibleReplica,
    NewLeaderElected,
    NotLeaderOrFollower,
    InvalidReplicaAssignment,
}
