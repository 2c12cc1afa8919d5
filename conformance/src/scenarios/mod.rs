//! The format of group scenarios, which `serve --group` plays (docs/reference/consumer-tests.md).
//!
//! A trace fixes every message. A scenario fixes only what the cluster and the application do, because a real client
//! chooses its own requests. It has no expected responses either: the same rules judge every scenario.

pub(crate) mod built_in;
mod combinations;
pub(crate) mod reading;

use std::collections::BTreeSet;
use std::fmt;

use fencepost_bugs::KafkaRelease;
use fencepost_fixtures::TraceId;
use schemars::JsonSchema;
use serde::Deserialize;
use strum::Display;

pub(crate) use self::built_in::{built_in, names_built_in};
pub(crate) use self::reading::select;

/// The number of partitions of the topic.
pub(crate) const PARTITIONS: i32 = 3;

pub(crate) type Partitions = BTreeSet<Partition>;

/// A scenario for `fencepost-conformance serve --group`. It starts and ends with a client that owns partitions 0 and 1,
/// and has read and committed both. Another member owns every partition that the client does not.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// A lowercase path, as in `group/late-fetch`.
    pub id: TraceId,
    /// One line that reports show.
    pub title: String,
    /// Restricts the scenario to clients that use this group protocol.
    #[serde(default)]
    pub(crate) protocol: Option<GroupProtocol>,
    /// The release whose rules the coordinator follows.
    #[serde(default)]
    pub coordinator: CoordinatorRelease,
    /// Gives the program an instance id in `INSTANCE`.
    #[serde(default)]
    pub(crate) static_member: bool,
    /// Gives the program this poll interval in `MAX_POLL_MS`.
    #[serde(default)]
    pub(crate) max_poll_ms: Option<u16>,
    /// Makes each `produce` one record batch, and lets the other member commit in the middle of one. Default: a batch per
    /// record.
    #[serde(default)]
    pub(crate) batches: bool,
    /// The race that the scenario aims at. If the client never gets this error, the scenario is not reached.
    #[serde(default)]
    pub(crate) reached_if: Option<Race>,
    pub(crate) steps: Vec<Step>,
    /// The file, if the scenario is the user's own.
    #[serde(skip)]
    pub(crate) file: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub(crate) enum GroupProtocol {
    /// KIP-848.
    Consumer,
    /// Eager or cooperative rebalancing.
    Classic,
}

/// A Kafka release from 4.0, such as `4.2`, `kafka-4.3.1` or `latest`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(extend("type" = ["string", "number"]))]
pub struct CoordinatorRelease(#[schemars(with = "String")] pub KafkaRelease);

impl TryFrom<String> for CoordinatorRelease {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        match KafkaRelease::named(&name) {
            Some(release) if release.has("KIP-848") => Ok(Self(release)),
            _ => Err(format!("`{name}` is not a Kafka release from 4.0 to {}", KafkaRelease::latest().minor())),
        }
    }
}

impl Default for CoordinatorRelease {
    fn default() -> Self {
        "latest".to_owned().try_into().expect("the latest release has a coordinator")
    }
}

/// A partition of the topic: 0, 1 or 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, JsonSchema)]
#[serde(try_from = "i32")]
#[schemars(extend("minimum" = 0, "maximum" = PARTITIONS - 1))]
pub struct Partition(i32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Race {
    pub(crate) request: RequestKind,
    pub(crate) error: RaceError,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub(crate) enum RaceError {
    StaleMemberEpoch,
    FencedMemberEpoch,
    UnknownMemberId,
    IllegalGeneration,
    RebalanceInProgress,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Step {
    /// Makes these partitions the client's target, and starts a rebalance.
    Assign(#[serde(deserialize_with = "listed")] Partitions),
    /// Assigns these partitions if the target differs. Waits until the client has read and committed a new record of each.
    Settle(#[serde(deserialize_with = "listed")] Partitions),
    /// Appends records.
    Produce(Produce),
    /// Keeps the application in the first record of this partition's latest `produce`.
    Busy(Partition),
    /// The cleaner removes the record that the application is busy with. The next step must be `restart`.
    Compact,
    /// Lets the application finish its record.
    Resume,
    /// Tells the application to close the consumer, after the record that it is busy with.
    Close,
    /// Kills the program if it is running, and starts it again.
    Restart,
    /// The client's session expires.
    Remove,
    /// Another broker takes over the group.
    MoveCoordinator,
    /// A clean election raises the leader epoch of every partition.
    Elect,
    /// Holds the next such request before the broker handles it.
    HoldRequest(Selector),
    /// Holds the response to the next such request.
    HoldResponse(Selector),
    /// Ends the hold on this kind of request.
    Deliver(RequestKind),
    /// Applies a fault to the next such request.
    Fault(Fault),
    /// Ends all lasting faults.
    Recover,
    /// The other member reads this partition, and commits its offset in a transaction.
    BeginTransaction(Partition),
    /// The other member's transaction commits.
    CommitTransaction,
    /// Waits until the condition holds.
    Await(Condition),
    /// Like `await`, but the client fails if the condition never holds.
    Require(Condition),
    /// Waits at most 1.5 seconds for the condition, and then continues.
    Allow(Condition),
    /// Waits this many milliseconds, to give the client the chance to break a rule.
    Pause(u16),
    /// Plays these steps several times.
    Repeat { times: u8, steps: Vec<Step> },
}

/// Records to append. With any of the optional keys, they are one batch.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Produce {
    pub(crate) partition: Partition,
    pub(crate) records: u8,
    /// The records that the cleaner removes before the client can fetch them, counted from 0.
    #[serde(default)]
    pub(crate) compacted: BTreeSet<u8>,
    /// Makes this the last batch of an idempotent producer. If all its records are compacted, an empty batch stays.
    #[serde(default)]
    pub(crate) idempotent: bool,
    /// Writes the records in a transaction, and appends its marker.
    #[serde(default)]
    pub(crate) transaction: Option<Transaction>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Transaction {
    Commit,
    /// Only a `read_uncommitted` client delivers the records.
    Abort,
    /// The cleaner has removed the records and the marker. An empty control batch stays.
    Cleaned,
}

/// YAML would read a missing value as an empty list, which takes every partition away.
fn listed<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Partitions, D::Error> {
    let partitions = Option::deserialize(deserializer)?;
    partitions.ok_or_else(|| serde::de::Error::custom("the step has no value; write `[]` for no partitions"))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Selector {
    pub(crate) request: RequestKind,
    /// Restricts `commit`, `offset_fetch` and `fetch` to requests for this partition.
    #[serde(default)]
    pub(crate) partition: Option<Partition>,
}

/// A request by its purpose, so that one scenario serves both group protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema, Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub(crate) enum RequestKind {
    /// Any request to the coordinator.
    Any,
    FindCoordinator,
    /// `JoinGroup`, or a `ConsumerGroupHeartbeat` with epoch 0.
    Join,
    /// `SyncGroup`.
    Sync,
    /// A member's `Heartbeat` or `ConsumerGroupHeartbeat`.
    Heartbeat,
    /// The request whose response has a new assignment: `SyncGroup`, or a `ConsumerGroupHeartbeat`.
    Assignment,
    /// The request that reports the owned partitions: `JoinGroup`, or a `ConsumerGroupHeartbeat` in which they changed.
    Report,
    /// An `OffsetCommit` that raises an offset.
    Commit,
    OffsetFetch,
    /// `LeaveGroup`, or a `ConsumerGroupHeartbeat` with a negative epoch.
    Leave,
    /// A `Fetch` that returns records. Only `hold_response` accepts it.
    Fetch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Fault {
    pub(crate) request: RequestKind,
    /// Restricts `commit` and `offset_fetch` to requests for this partition.
    #[serde(default)]
    pub(crate) partition: Option<Partition>,
    pub(crate) effect: Effect,
    /// Applies the fault to every such request until `recover`.
    #[serde(default)]
    pub(crate) lasting: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Effect {
    /// The broker returns this error, and changes nothing.
    Error(InjectedError),
    /// The broker closes the connection before it handles the request.
    LoseRequest,
    /// The broker handles the request, and then closes the connection.
    LoseResponse,
    /// Another broker takes over the group just before the request arrives.
    MoveCoordinator,
}

/// The errors that Kafka can return in any state of the group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub(crate) enum InjectedError {
    CoordinatorNotAvailable,
    CoordinatorLoadInProgress,
    NotCoordinator,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Condition {
    /// The client owns exactly its target.
    Stable,
    /// The application has received every record of the client's target.
    Read,
    /// The coordinator has given this partition to the client.
    Granted(Partition),
    /// The coordinator has taken this partition from the client.
    Released(Partition),
    /// A request or response of this kind is held.
    Held(RequestKind),
    /// Every fault that is not lasting has happened.
    Faults,
    /// The client is not a member.
    Left,
    /// The program has exited after `close`.
    Exited,
}

impl Partition {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        (0..PARTITIONS).map(Self)
    }

    /// The partitions that the client owns at the start and end of a scenario.
    pub(crate) fn initial() -> Partitions {
        [Self(0), Self(1)].into()
    }

    pub(crate) fn index(self) -> i32 {
        self.0
    }
}

impl TryFrom<i32> for Partition {
    type Error = String;

    fn try_from(index: i32) -> Result<Self, String> {
        Self::all().find(|partition| partition.0 == index).ok_or(format!("partition {index} is not 0, 1 or 2"))
    }
}

impl fmt::Display for Partition {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "p{}", self.0)
    }
}

impl Fault {
    pub(crate) fn selector(self) -> Selector {
        Selector { request: self.request, partition: self.partition }
    }
}
