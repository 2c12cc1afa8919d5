//! A target's description of itself: its protocols, its features, and the state that it can show.

use std::collections::BTreeSet;

use fencepost_fixtures::open::Released as _;
use fencepost_fixtures::{Protocol, unchanged};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{Display, IntoStaticStr, VariantArray};

use super::v0 as released;

/// The version of the driver protocol. It changes only if a change would break an existing driver.
pub const PROTOCOL_VERSION: u32 = 0;

released::extend_feature! {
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
}
released::extend_hello! {}
released::extend_unseen! {
    /// The cleaner's counters, offset map, empty batches and schedule. The log has its own cleaner, and is judged by
    /// what a client can see. Only `hello` can list this value.
    Cleaner,
}
unchanged!(Kind);

pub(super) fn one() -> i32 {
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

    /// Omits the features that the released type cannot name.
    pub(crate) fn released(&self) -> released::Hello {
        released::Hello::narrow(self).expect("only the sets have additions")
    }

    pub(crate) fn has_own_cleaner(&self) -> bool {
        self.unseen.contains(&Unseen::Cleaner)
    }

    /// Lets the target's log be judged by what a client can see.
    pub(crate) fn assume_own_cleaner(&mut self) {
        self.unseen.insert(Unseen::Cleaner);
    }

    pub(crate) fn with(&self, feature: Feature) -> Self {
        Self { features: self.features.iter().copied().chain([feature]).collect(), ..self.clone() }
    }

    /// Widens the `hello` of a Rust target, which declares its own cleaner by a method.
    pub(crate) fn of_released(hello: &released::Hello, has_own_cleaner: bool) -> Self {
        let mut hello = hello.widen();
        hello.unseen.extend(has_own_cleaner.then_some(Unseen::Cleaner));
        hello
    }

    pub(crate) fn title(&self) -> String {
        self.released().title()
    }
}

/// A kind of result that a target can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Kind {
    /// Responses and messages that a client or another broker receives: `answer`, `error`, `completes`, `sends`,
    /// `refuse`.
    Wire,
    /// The implementation's internal state: `start`, `state`.
    State,
    /// The result of a single decision, called as a pure function.
    Function,
}
