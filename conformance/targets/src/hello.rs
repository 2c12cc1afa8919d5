//! A target's description of itself: its protocols, its features, and the state that it can show.

use std::collections::BTreeSet;

use fencepost_fixtures::Protocol;
use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use strum::{Display, IntoStaticStr, VariantArray};

/// The version of the driver protocol. It changes only if a change would break an existing driver.
pub const PROTOCOL_VERSION: u32 = 0;

/// A target's name and capabilities.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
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
    /// The number of replicas of one partition that the target can run. A history uses two or three.
    #[serde(default = "three", skip_serializing_if = "is_three", deserialize_with = "at_least_two")]
    #[schemars(range(min = 2))]
    pub replicas: u8,
    /// When the leader of a partition commits a record. It decides which elections the replicas must survive.
    #[serde(default, skip_serializing_if = "CommitRule::is_default")]
    pub commit_rule: CommitRule,
}

/// When a leader commits a record, and which replicas can be elected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum CommitRule {
    /// The leader waits for the whole ISR, as in Kafka. An unclean election can choose any replica.
    #[default]
    Isr,
    /// The leader waits for the whole ISR, and only a member of the ISR is elected.
    CleanIsr,
    /// The leader waits for a majority, as in Raft. Only a replica with every record of a majority is elected.
    Majority,
}

impl CommitRule {
    #[doc(hidden)]
    pub fn is_default(&self) -> bool {
        *self == Self::Isr
    }
}

impl Hello {
    /// The target's name and version for reports, as in `Apache Kafka 4.4.0`.
    #[doc(hidden)]
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim().to_owned()
    }

    /// A target with this name and no capabilities. Use it for the fields that you do not set: `..Hello::named("mine")`.
    #[must_use]
    pub fn named(name: &str) -> Self {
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
            replicas: three(),
            commit_rule: CommitRule::Isr,
        }
    }

    #[doc(hidden)]
    pub fn has_own_cleaner(&self) -> bool {
        self.unseen.contains(&Unseen::Cleaner)
    }

    /// Lets the target's log be judged by what a client can see.
    #[doc(hidden)]
    pub fn assume_own_cleaner(&mut self) {
        self.unseen.insert(Unseen::Cleaner);
    }

    #[doc(hidden)]
    pub fn with(&self, feature: Feature) -> Self {
        Self { features: self.features.iter().copied().chain([feature]).collect(), ..self.clone() }
    }
}

/// An optional capability of an implementation or its driver. The replayer never sends an operation that needs a
/// feature that the target lacks, and the trace ends at that step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[derive(Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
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
    /// A compacted topic's `max.message.bytes` can be set.
    MaxMessageBytes,
    /// A transaction marker can have a given producer epoch and coordinator epoch.
    MarkerEpochs,
    /// The verification of a transactional batch can fail, or happen before the batch is appended (KIP-890).
    TransactionVerification,
    /// A log's state shows its open transactions, and Kafka's recovery point, producer snapshots and indexes.
    RecoveryState,
    /// A transactional offset commit can arrive after its transaction has ended, under either transaction protocol.
    LateCommits,
    /// The log of `load_log` can have transactional records and markers.
    TransactionalLogs,
    /// The leader can look for lagging followers before the lag time has passed.
    EarlyLagCheck,
    /// The function `controller_event` shows the controller's eligible leader replicas.
    ControllerEvents,
    /// The controller handles reassignments, settings, log directories, sessions and topic deletion.
    ControllerRequests,
    /// A lookup by timestamp can have an isolation level.
    IsolatedLookUp,
    /// A lookup can ask for the record with the largest timestamp.
    MaxTimestampLookUp,
    /// The group can be a classic group, whose leader assigns the partitions.
    ClassicGroups,
    /// A replicated log can be compacted, lose its start, and have a transaction. The target runs all brokers.
    LogGaps,
    /// A broker applies metadata that changes the partition's replicas.
    Reassignments,
    /// The brokers share a remote tier, and run the tasks of tiered storage step by step. The target runs all brokers.
    TieredStorage,
    /// A follower can replicate in one step, which is judged by its log and its lowest truncation.
    Convergence,
    /// The response to `follow` has `snapshots`, which show the high watermarks of the follower and its leader.
    HighWatermarks,
    /// The target can vary the headers and timestamps of a log's records, and checks that they never change.
    VariedRecords,
    /// The group coordinator's clock can advance by a given time.
    GroupClock,
    /// A consumer's fetch can wait for records.
    WaitingFetches,
    /// A request to the controller can be outdated, and an election can report why it changed nothing.
    ControllerChecks,
    /// The consumer's timeouts can be set, and its clock can advance by a given time.
    ConsumerClock,
    /// A log's `retention.bytes`, `segment.ms` and `flush.messages` can be set.
    LogLimits,
    /// A crash can damage a log that has the same files as Kafka's.
    DamagedFiles,
    /// A record can be padded to make its batch large.
    PaddedRecords,
    /// A `JoinGroup` request can have given timeouts and assignors, repeat its subscription, or only get a member id.
    JoinOptions,
    /// A consumer group that has only classic members becomes a classic group.
    GroupDowngrade,
    /// A classic group becomes a consumer group when a member joins it with the consumer protocol.
    GroupUpgrade,
    /// The replicas exchange messages of their own format in `send` and `receive`, so the replayer can delay, drop and
    /// repeat them.
    Network,
    /// `fail_over` with `whole_log`: the new coordinator also loads the records above the high watermark.
    SurvivingWrites,
    /// A log with its own cleaner also returns its transaction markers in a `read`, as `[offset, null, "commit"]` or
    /// `[offset, null, "abort"]`.
    Markers,
    /// A replica can also receive a response twice, or after its request has timed out. Kafka's connections deliver neither.
    LateResponses,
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

/// A part of the state that a target cannot show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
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
    /// The cleaner's counters, offset map, empty batches and schedule. The log has its own cleaner, and is judged by
    /// what a client can see. Only `hello` can list this value.
    Cleaner,
}

fn one() -> i32 {
    1
}

fn three() -> u8 {
    3
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_three(replicas: &u8) -> bool {
    *replicas == three()
}

fn at_least_two<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u8, D::Error> {
    let replicas = u8::deserialize(deserializer)?;
    if replicas < 2 {
        return Err(D::Error::custom("a leader needs a follower, so `replicas` must be at least 2"));
    }
    Ok(replicas)
}

/// A kind of result that a target can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Kind {
    /// Responses and messages that a client or another broker receives: `answer`, `error`, `completes`, `sends`,
    /// `refuse`.
    Wire,
    /// The implementation's internal state: `start`, `state`.
    State,
    /// The result of a single decision, called as a pure function.
    Function,
}
