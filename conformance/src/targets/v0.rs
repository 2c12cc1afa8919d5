//! The released `Hello`, `Feature` and `Unseen`, which can never grow. `hello.rs` extends them for this crate's own use.

use std::collections::BTreeSet;

use fencepost_fixtures::{Protocol, extensible};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{Display, IntoStaticStr, VariantArray};

use super::Kind;
#[cfg(doc)]
use super::PROTOCOL_VERSION;
use super::hello::one;

extensible! {
    extend_hello,
    /// A target's name and capabilities.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
    #[serde(deny_unknown_fields)]
    #[expect(clippy::exhaustive_structs, reason = "released")]
    pub struct Hello {
        /// The version of the driver protocol that the target implements ([`PROTOCOL_VERSION`]).
        pub protocol_version: u32,
        /// The implementation's name, such as `Apache Kafka`.
        pub name: String,
        /// The implementation's version, shown in reports.
        pub version: String,
        /// The protocols that the target implements.
        pub protocols: BTreeSet<Protocol>,
        /// The variants that `reset` can select. Empty if the target has only one behaviour.
        #[serde(default)]
        pub variants: Vec<String>,
        /// The kinds of results that can be compared.
        pub kinds: BTreeSet<Kind>,
        /// The optional capabilities that the target has.
        #[serde(default)]
        pub features: BTreeSet<Feature>,
        /// The parts of the state that the target cannot show. They are not compared.
        #[serde(default)]
        pub unseen: BTreeSet<Unseen>,
        /// The member epoch of a new group's first member. Traces assume 1, and the replayer shifts their epochs to match.
        #[serde(default = "one")]
        pub first_epoch: i32,
    }
}

impl Hello {
    /// The target's name and version for reports, as in `Apache Kafka 4.4.0`.
    #[must_use]
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim().to_owned()
    }
}

extensible! {
    extend_feature,
    /// An optional capability of an implementation or its driver. The replayer never sends an operation that needs a
    /// feature that the target lacks, and the trace ends at that step.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
    #[serde(rename_all = "snake_case")]
    #[derive(Display, IntoStaticStr, VariantArray)]
    #[strum(serialize_all = "snake_case")]
    #[expect(clippy::exhaustive_enums, reason = "released")]
    pub enum Feature {
        /// Malformed requests and unknown partitions are rejected before any group state is read (docs/protocols/fencing.md 2.1,
        /// 3.1).
        RequestValidation,
        /// The `target` operation sets the assignment that the assignor returns.
        Targets,
        /// The `expire` operation fires a timer by name.
        Timers,
        /// Coordinator writes can wait for `replicate`, and a fail-over loses the writes above the high watermark.
        LaggingHighWatermark,
        /// Members can have a `group.instance.id`.
        StaticMembers,
        /// Members can use the classic group protocol.
        ClassicMembers,
        /// Transactions are supported: transactional offset commits, records and markers.
        Transactions,
        /// `assignment_interval_ms` can be configured, and its timer can be fired.
        AssignmentInterval,
        /// Brokers can run different versions, for example after a fail-over.
        MixedVersions,
        /// Committed offsets can have a leader epoch.
        LeaderEpochs,
        /// Records and batches can be read and written as raw bytes.
        Bytes,
        /// Topics can be created, deleted and given more partitions.
        TopicsChange,
        /// `max_size` can limit the number of members in the group.
        MaxSize,
        /// Committed offsets can expire (docs/protocols/fencing.md 4.4).
        OffsetsRetention,
        /// The coordinator can load a given log, which may be compacted (`load_log`).
        Logs,
        /// The state shows each partition's assignment epoch. Without this, only the sets of partitions are compared.
        AssignmentEpochs,
        /// A cleaning round can run one step at a time.
        RoundsInSteps,
        /// The process can be stopped or crashed between two operations, and restarted.
        Restart,
        /// The process can crash between two file operations of a segment swap.
        CrashInSwap,
        /// A compacted partition can have followers that fetch and truncate.
        Followers,
        /// An offset can be looked up by timestamp.
        TimeLookUp,
        /// Old records and segments can be deleted, by `delete_records` or by the `delete` cleanup policy.
        SegmentDeletion,
        /// The state of idle producers can expire.
        ProducerExpiration,
        /// Steps can run at the controller as well as at brokers.
        Controller,
        /// Several brokers can run at once. Without this, replay a trace at one broker with `replay --at`.
        Cluster,
        /// A broker can restart after a power loss, without its unflushed records and with its last high watermark
        /// checkpoint.
        PowerLoss,
        /// `leader-epoch-checkpoint` can be damaged while the broker is down.
        CheckpointDamage,
        /// The `checkpoint` operation writes the high watermark checkpoint.
        CheckpointOnDemand,
        /// A replica can move to another log directory.
        FutureReplica,
        /// A log can use the message formats from before Kafka 0.11, which have no leader epochs.
        OldMessageFormats,
        /// Responses report truncations below the high watermark.
        TruncationEffects,
        /// The brokers' steps in a consumer trace can run. Without this, only the consumer runs, and the brokers' responses
        /// come from the trace.
        ConsumerBrokers,
        /// The consumer has the calls that were proposed but never shipped (docs/protocols/consumers.md 7).
        ProposedCalls,
        /// The `expire` operation times out a parked fetch or a produce request.
        RequestTimeouts,
    }
}

impl Feature {
    /// All features, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The feature's name in `hello`, such as `static_members`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }
}

extensible! {
    extend_unseen,
    /// A part of the state that a target cannot show.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
    #[serde(rename_all = "snake_case")]
    #[expect(clippy::exhaustive_enums, reason = "released")]
    pub enum Unseen {
        /// Each partition's assignment epoch. The sets of partitions are still compared.
        AssignmentEpochs,
        /// Each member's reconciliation state: stable, unrevoked or unreleased.
        MemberStates,
        /// The group's epoch, target assignment epoch and state.
        Group,
        /// The committed offsets.
        Offsets,
        /// The offsets that open transactions have staged.
        Staged,
        /// The base offsets of the segments.
        Segments,
        /// The entries of the transaction indexes.
        TransactionIndex,
        /// The log's producer state.
        Producers,
        /// The first dirty offset, from the cleaner checkpoint.
        FirstDirty,
        /// The last stable offset.
        LastStable,
        /// The leader epoch cache.
        Epochs,
        /// The followers' log end offsets, as the leader has recorded them.
        Remote,
        /// The ISR that the leader has proposed in a pending `AlterPartition` request.
        PendingIsr,
        /// The flag that the replica fetcher has marked the partition as failed.
        Failed,
    }
}
