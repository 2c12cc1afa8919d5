//! Coverage labels: one for each branch of the decisions in `docs/protocols/consumers.md`.
//!
//! Branches that no configuration reaches have no label:
//!
//! - a last fetched epoch above the broker's epoch, because the check of the current leader epoch fails first;
//! - `OFFSET_NOT_AVAILABLE` for the latest offset;
//! - metadata without a leader;
//! - a failed `findOffsets` call;
//! - a response with an epoch below the client's whole history.

use strum::{EnumMessage, IntoStaticStr, VariantArray, VariantNames};

use fencepost_engine::parts::label_set::LabelSet;

/// A branch of a decision, or a change of state. `message` is the description that users see.
///
/// Append new labels, and never reword a `serialize` text: trace ids derive from them.
#[derive(Debug, enumset::EnumSetType, EnumMessage, IntoStaticStr, VariantArray, VariantNames)]
#[enumset(no_ops)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "7 a clean election", message = "an in-sync replica is elected")]
    ElectedClean,
    #[strum(serialize = "7 an unclean election", message = "the election is unclean")]
    ElectedUnclean,
    #[strum(serialize = "7 a broker hears late that it leads", message = "a broker learns late of its election")]
    HearsLate,
    #[strum(serialize = "7 who led before follows", message = "the former leader becomes a follower")]
    ZombieFollows,
    #[strum(serialize = "7 a follower takes over what the leader has", message = "a follower copies the leader's log")]
    Follows,
    #[strum(serialize = "7 a follower truncates", message = "a follower truncates")]
    Truncates,
    #[strum(serialize = "7 who led before appends", message = "the former leader appends")]
    ZombieAppends,
    #[strum(serialize = "7 the leader appends", message = "the leader appends")]
    Appends,
    #[strum(serialize = "9 a record of a transaction", message = "the leader appends a transactional record")]
    Transaction,
    #[strum(serialize = "9 a marker", message = "the leader appends a transaction marker")]
    Marker,
    #[strum(serialize = "4 the high watermark rises", message = "the high watermark rises")]
    HighRises,
    #[strum(serialize = "8 the topic is created anew", message = "the topic is recreated")]
    Recreated,
    #[strum(
        serialize = "4 the request's epoch is older",
        message = "the request's leader epoch is older than the broker's"
    )]
    Fenced,
    #[strum(
        serialize = "4 the request's epoch is newer",
        message = "the request's leader epoch is newer than the broker's"
    )]
    Unknown,
    #[strum(serialize = "4 not the leader", message = "the broker is not the leader")]
    NotLeader,
    #[strum(serialize = "8 a fetch for another topic", message = "the fetch has a different topic id")]
    OtherTopic,
    #[strum(
        serialize = "7a a larger epoch starts below the offset",
        message = "a later epoch starts below the fetch offset"
    )]
    LeaderDetects,
    #[strum(serialize = "4 the consumer is sent to a replica", message = "the leader names a preferred read replica")]
    SentToReplica,
    #[strum(serialize = "4 a fetch above the log's end", message = "the fetch offset is above the log end offset")]
    OutOfRange,
    #[strum(serialize = "4 a fetch with records", message = "the broker returns records")]
    Records,
    #[strum(serialize = "4 a fetch without records", message = "the broker has no new records")]
    NoRecords,
    #[strum(serialize = "3 an epoch's end is undefined", message = "the epoch's end offset is undefined")]
    EndUndefined,
    #[strum(serialize = "3 an epoch's end", message = "the requested epoch's end offset is returned")]
    EndExact,
    #[strum(
        serialize = "3 the end of the floor of an epoch that is not known",
        message = "the epoch is unknown, so the end offset of the next lower one is returned"
    )]
    EndFloor,
    #[strum(serialize = "2 the earliest offset", message = "ListOffsets returns the earliest offset")]
    ListEarliest,
    #[strum(serialize = "2 the latest offset", message = "ListOffsets returns the latest offset")]
    ListLatest,
    #[strum(serialize = "7 the offset of a time", message = "an offset is found by timestamp")]
    ListTime,
    #[strum(serialize = "1 a position is to be validated", message = "the position awaits validation")]
    Validates,
    #[strum(
        serialize = "1 a position without an epoch is not validated",
        message = "a position without an epoch is not validated"
    )]
    NoEpochToValidate,
    #[strum(serialize = "1 a position is not validated", message = "the position is used without validation")]
    NotValidated,
    #[strum(serialize = "1 an offset is looked for", message = "the position awaits a reset")]
    AwaitsReset,
    #[strum(serialize = "5 nothing was committed", message = "there is no committed offset")]
    NothingCommitted,
    #[strum(serialize = "5 a committed offset without an epoch", message = "the committed offset has no epoch")]
    CommittedWithoutEpoch,
    #[strum(serialize = "5 a committed offset with its epoch", message = "the committed offset has an epoch")]
    CommittedWithEpoch,
    #[strum(serialize = "5 an answer that nobody waits for", message = "a response on a closed connection is dropped")]
    OldConnection,
    #[strum(serialize = "8 the position's topic is no more", message = "the position's topic was deleted")]
    TopicLost,
    #[strum(serialize = "2 a new leader while there is no position", message = "there is no position to validate")]
    NoPositionToValidate,
    #[strum(serialize = "2 the same leader and leader epoch", message = "the leader and leader epoch are unchanged")]
    SameLeader,
    #[strum(serialize = "2 another leader or leader epoch", message = "the leader or leader epoch has changed")]
    NewLeader,
    #[strum(
        serialize = "4 an answer for another position is dropped",
        message = "an outdated fetch response is dropped"
    )]
    FetchDropped,
    #[strum(
        serialize = "4 the consumer goes to the replica",
        message = "the consumer switches to the preferred replica"
    )]
    PrefersReplica,
    #[strum(serialize = "4 an answer without records", message = "the response has no records")]
    NothingNew,
    #[strum(serialize = "4 records are handed out", message = "poll returns records")]
    HandedOut,
    #[strum(
        serialize = "9 a marker or an aborted record is passed over",
        message = "a marker or an aborted record is skipped"
    )]
    PassedOver,
    #[strum(
        serialize = "3 an answer for another position is dropped",
        message = "an outdated validation response is dropped"
    )]
    ValidationDropped,
    #[strum(serialize = "7e an offset is looked up", message = "findOffsets returns an offset")]
    Found,
    #[strum(
        serialize = "2 an answer to another reset is dropped",
        message = "an outdated ListOffsets response is dropped"
    )]
    ResetDropped,
    #[strum(serialize = "2 the question for an offset is refused", message = "ListOffsets fails")]
    ResetRefused,
    #[strum(serialize = "2 the position is reset", message = "the position is reset")]
    ResetDone,
    #[strum(serialize = "4 the application polls", message = "the application polls")]
    Polls,
    #[strum(serialize = "3 the waits run out", message = "the back-off ends")]
    Elapses,
    #[strum(serialize = "4 a connection is lost", message = "a connection is lost")]
    ConnectionLost,
    #[strum(
        serialize = "2 the application seeks to an edge",
        message = "the application seeks to the beginning or the end"
    )]
    SeeksEdge,
    #[strum(serialize = "2 the application seeks to an offset", message = "the application seeks to an offset")]
    SeeksOffset,
    #[strum(serialize = "2 the application seeks with an epoch", message = "the application seeks with an epoch")]
    SeeksPair,
    #[strum(serialize = "7e the application looks an offset up", message = "the application calls findOffsets")]
    LooksUp,
    #[strum(serialize = "5 the application commits", message = "the application commits")]
    Commits,
    #[strum(serialize = "5 the application restarts", message = "the application restarts")]
    Restarts,
    #[strum(serialize = "3 an error: asked again", message = "validation fails and will be retried")]
    ValidationRefused,
    #[strum(serialize = "3 an undefined answer", message = "the response has an undefined epoch or offset")]
    ValidationUndefined,
    #[strum(serialize = "3 the position holds", message = "the position is valid")]
    ValidationHolds,
    #[strum(serialize = "3 the end is below the position", message = "the epoch ends below the position")]
    ValidationBelow,
    #[strum(serialize = "3 another epoch was answered", message = "the response has a different epoch than requested")]
    ValidationOtherEpoch,
    #[strum(
        serialize = "7 one pair does not tell where the logs part",
        message = "one epoch and offset cannot locate the divergence"
    )]
    OnePairDoesNotTell,
    #[strum(serialize = "7c the walk finds the epoch", message = "the epoch history locates the divergence")]
    WalkFound,
    #[strum(serialize = "7c the walk goes on", message = "an earlier epoch must be validated")]
    WalkAgain,
    #[strum(serialize = "4 an error that asks for metadata", message = "the error triggers a metadata refresh")]
    FetchAsksMetadata,
    #[strum(serialize = "4 an error that is fetched again", message = "the fetch is retried")]
    FetchAgain,
    #[strum(serialize = "4 out of range at a replica", message = "the offset is out of range on the preferred replica")]
    FetchLeavesReplica,
    #[strum(serialize = "4 out of range", message = "the offset is out of range")]
    FetchRange,
    #[strum(serialize = "7a the leader tells of a truncation", message = "the leader reports a truncation")]
    FetchTruncated,
    #[strum(serialize = "2 metadata is accepted", message = "metadata is accepted")]
    MetadataAccepted,
    #[strum(
        serialize = "8 metadata of another topic is accepted",
        message = "metadata with a different topic id is accepted"
    )]
    MetadataOtherTopic,
    #[strum(serialize = "2 metadata is passed over", message = "stale metadata is ignored")]
    MetadataPassedOver,
}

/// The `serialize` text of each label, indexed by its discriminant.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The text that a step's description shows for a label.
pub(crate) fn description(label: Label) -> &'static str {
    label.get_message().unwrap_or(label.into())
}

/// The labels that one step has reached.
pub type Labels = LabelSet<Label>;
