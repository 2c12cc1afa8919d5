//! A target's description of itself: its protocols, its features, and the state that it can show.

use std::collections::BTreeSet;

use fencepost_fixtures::Protocol;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{Display, IntoStaticStr, VariantArray};

/// The version of what is said across a target, in *hello* and on a driver's wire. It changes when a driver that was
/// right would no longer be.
pub const PROTOCOL_VERSION: u32 = 0;

/// What a target says of itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Hello {
    /// [`PROTOCOL_VERSION`], as the target understands it.
    pub protocol_version: u32,
    /// The implementation's name, as in `Apache Kafka`.
    pub name: String,
    /// Its version.
    pub version: String,
    /// The protocols that it has.
    pub protocols: BTreeSet<Protocol>,
    /// The variants that it can be set to by *reset*; none where it is what it is.
    #[serde(default)]
    pub variants: Vec<String>,
    /// The kinds of expectation that can be compared.
    pub kinds: BTreeSet<Kind>,
    /// What it can do beyond plain requests.
    #[serde(default)]
    pub features: BTreeSet<Feature>,
    /// What it can't show although it has the kind. Nothing that is named here is compared.
    #[serde(default)]
    pub unseen: BTreeSet<Unseen>,
    /// The member epoch of the first member of a new group. Traces are written as if it were 1.
    #[serde(default = "one")]
    pub first_epoch: i32,
}

fn one() -> i32 {
    1
}

impl Hello {
    /// A target with this name and no capabilities.
    pub(crate) fn named(name: &str) -> Self {
        Self {
            protocol_version: PROTOCOL_VERSION,
            name: name.to_owned(),
            version: String::new(),
            protocols: BTreeSet::new(),
            variants: Vec::new(),
            kinds: BTreeSet::new(),
            features: BTreeSet::new(),
            unseen: BTreeSet::new(),
            first_epoch: 1,
        }
    }

    /// The target as a report calls it, as in `Apache Kafka 4.4.0`.
    #[must_use]
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim().to_owned()
    }
}

/// A kind of expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Kind {
    /// `answer`, `error`, `completes`, `sends`, `refuse`: what a client or another broker sees.
    Wire,
    /// `start`, `state`: what stands in the implementation's memory.
    State,
    /// One pure decision.
    Function,
}

/// Something that an implementation, or its driver, need not have. An operation that needs a feature which the
/// target does not name is never sent to it: the trace is not compared from there on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[derive(Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Feature {
    /// The checks that stand before any state is read (docs/fencing.md 2.1, 3.1).
    RequestValidation,
    /// The assignor answers what `target` says.
    Targets,
    /// Timers fire by name.
    Timers,
    /// Writes wait until `replicate`; a fail-over loses what is above the high watermark.
    LaggingHighWatermark,
    /// Members with an instance id.
    StaticMembers,
    /// Members that speak the classic protocol.
    ClassicMembers,
    /// Transactional commits and markers.
    Transactions,
    /// `assignment_interval_ms`, and its timer.
    AssignmentInterval,
    /// A broker of another version can take over.
    MixedVersions,
    /// Leader epochs of committed offsets.
    LeaderEpochs,
    /// Records as bytes.
    Bytes,
    /// Topics grow, come and go.
    TopicsChange,
    /// `max_size`.
    MaxSize,
    /// Offsets grow older than their retention (docs/fencing.md 4.4).
    OffsetsRetention,
    /// A log is loaded as compaction has left it.
    Logs,
    /// Partitions are shown with their assignment epochs. Without it, which partitions there are is compared.
    AssignmentEpochs,
    /// A round of the cleaner stops between its steps.
    RoundsInSteps,
    /// The process can be stopped, and comes back, or dies between two operations.
    Restart,
    /// The process dies between two file operations of a swap.
    CrashInSwap,
    /// There can be followers.
    Followers,
    /// A consumer looks up an offset by time.
    TimeLookUp,
    /// `cleanup.policy` can be `delete`, and segments are deleted.
    SegmentDeletion,
    /// Producers are forgotten when they wrote nothing for long enough.
    ProducerExpiration,
    /// The controller can be driven, not the brokers alone.
    Controller,
    /// Several brokers at once. Without it a trace is replayed at one of them (`replay --at`).
    Cluster,
    /// Power fails: what was not flushed is lost; the high watermark's checkpoint is as old as it was.
    PowerLoss,
    /// `leader-epoch-checkpoint` can be damaged while the broker is down.
    CheckpointDamage,
    /// The high watermark's checkpoint is written on demand.
    CheckpointOnDemand,
    /// A replica moves to another log directory.
    FutureReplica,
    /// Message formats before 0.11.
    OldMessageFormats,
    /// Truncations below the high watermark are shown.
    TruncationEffects,
    /// The brokers of a consumer's trace can be driven. Without it the consumer is driven alone, and the brokers say what
    /// the trace says.
    ConsumerBrokers,
    /// Calls of a consumer that were proposed and not built (docs/consumers.md 7).
    ProposedCalls,
    /// A parked request's wait time, or a produce request's, runs out on demand.
    RequestTimeouts,
}

impl Feature {
    /// Every feature.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name, as in *hello*.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// A part of the state that a target can't show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Unseen {
    /// The assignment epoch of each partition. Which partitions there are is compared.
    AssignmentEpochs,
    /// Whether a member is stable, unrevoked or unreleased.
    MemberStates,
    /// The group as a whole.
    Group,
    /// The committed offsets.
    Offsets,
    /// The offsets that wait for the end of a transaction.
    Staged,
    /// The base offsets of the segments.
    Segments,
    /// The entries of the transaction indexes.
    TransactionIndex,
    /// What the log knows of producers.
    Producers,
    /// The cleaner's checkpoint.
    FirstDirty,
    /// The last stable offset.
    LastStable,
    /// The epoch cache.
    Epochs,
    /// What a leader knows of the followers.
    Remote,
    /// The in-sync replicas that a leader has proposed.
    PendingIsr,
    /// Whether a fetcher has given the partition up.
    Failed,
}
