//! A target's description of itself: its protocols, its features, and the state that it can show.

use std::collections::BTreeSet;
use std::fmt;

use fencepost_fixtures::Protocol;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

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
    /// The target as a report calls it, as in `Apache Kafka 4.4.0`.
    #[must_use]
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim().to_owned()
    }
}

/// A kind of expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// `answer`, `error`, `completes`, `sends`, `refuse`: what a client or another broker sees.
    Wire,
    /// `start`, `state`: what stands in the implementation's memory.
    State,
    /// One pure decision.
    Function,
}

impl fmt::Display for Kind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Wire => "wire",
            Self::State => "state",
            Self::Function => "function",
        })
    }
}

macro_rules! features {
    ($($(#[$attribute:meta])* $name:ident = $text:literal,)*) => {
        /// Something that an implementation, or its driver, need not have. An operation that needs a feature which the
        /// target does not name is never sent to it: the trace is not compared from there on.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
        pub enum Feature {
            $($(#[$attribute])* #[serde(rename = $text)] $name,)*
        }

        impl Feature {
            /// Every feature.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// The name, as in *hello*.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }
    };
}

features! {
    /// The checks that stand before any state is read (docs/fencing.md 2.1, 3.1).
    RequestValidation = "request_validation",
    /// The assignor answers what `target` says.
    Targets = "targets",
    /// Timers fire by name.
    Timers = "timers",
    /// Writes wait until `replicate`; a fail-over loses what is above the high watermark.
    LaggingHighWatermark = "lagging_high_watermark",
    /// Members with an instance id.
    StaticMembers = "static_members",
    /// Members that speak the classic protocol.
    ClassicMembers = "classic_members",
    /// Transactional commits and markers.
    Transactions = "transactions",
    /// `assignment_interval_ms`, and its timer.
    AssignmentInterval = "assignment_interval",
    /// A broker of another version can take over.
    MixedVersions = "mixed_versions",
    /// Leader epochs of committed offsets.
    LeaderEpochs = "leader_epochs",
    /// Records as bytes.
    Bytes = "bytes",
    /// Topics grow, come and go.
    TopicsChange = "topics_change",
    /// `max_size`.
    MaxSize = "max_size",
    /// Offsets grow older than their retention (docs/fencing.md 4.4).
    OffsetsRetention = "offsets_retention",
    /// A log is loaded as compaction has left it.
    Logs = "logs",
    /// Partitions are shown with their assignment epochs. Without it, which partitions there are is compared.
    AssignmentEpochs = "assignment_epochs",
    /// A round of the cleaner stops between its steps.
    RoundsInSteps = "rounds_in_steps",
    /// The process can be stopped, and comes back, or dies between two operations.
    Restart = "restart",
    /// The process dies between two file operations of a swap.
    CrashInSwap = "crash_in_swap",
    /// There can be followers.
    Followers = "followers",
    /// A consumer looks up an offset by time.
    TimeLookUp = "time_look_up",
    /// `cleanup.policy` can be `delete`, and segments are deleted.
    SegmentDeletion = "segment_deletion",
    /// Producers are forgotten when they wrote nothing for long enough.
    ProducerExpiration = "producer_expiration",
    /// The controller can be driven, not the brokers alone.
    Controller = "controller",
    /// Several brokers at once. Without it a trace is replayed at one of them (`replay --at`).
    Cluster = "cluster",
    /// Power fails: what was not flushed is lost; the high watermark's checkpoint is as old as it was.
    PowerLoss = "power_loss",
    /// `leader-epoch-checkpoint` can be damaged while the broker is down.
    CheckpointDamage = "checkpoint_damage",
    /// The high watermark's checkpoint is written on demand.
    CheckpointOnDemand = "checkpoint_on_demand",
    /// A replica moves to another log directory.
    FutureReplica = "future_replica",
    /// Message formats before 0.11.
    OldMessageFormats = "old_message_formats",
    /// Truncations below the high watermark are shown.
    TruncationEffects = "truncation_effects",
    /// The brokers of a consumer's trace can be driven. Without it the consumer is driven alone, and the brokers say what
    /// the trace says.
    ConsumerBrokers = "consumer_brokers",
    /// Calls of a consumer that were proposed and not built (docs/consumers.md 7).
    ProposedCalls = "proposed_calls",
    /// A parked request's wait time, or a produce request's, runs out on demand.
    RequestTimeouts = "request_timeouts",
}

impl fmt::Display for Feature {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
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
