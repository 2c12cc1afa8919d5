//! What the coverage counts: which rows of the tables of `docs/consumers.md` a step went through.
//!
//! What no behaviour of the configurations comes to has no label: an expected epoch above the broker's (the leader epoch
//! of the request is refused before), a latest offset that is not told yet, metadata without a leader, a look-up that is
//! refused, and an answer of an epoch below all that is remembered.

use strum::{EnumMessage, IntoStaticStr, VariantArray, VariantNames};

/// A row of a decision table, or a change of state. Append new labels, and never reword one: trace ids derive from them.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumMessage, IntoStaticStr, VariantArray, VariantNames,
)]
#[repr(u8)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "7 a clean election")]
    ElectedClean,
    #[strum(serialize = "7 an unclean election")]
    ElectedUnclean,
    #[strum(serialize = "7 a broker hears late that it leads", message = "7 a broker learns late of its election")]
    HearsLate,
    #[strum(serialize = "7 who led before follows", message = "7 the former leader becomes a follower")]
    ZombieFollows,
    #[strum(
        serialize = "7 a follower takes over what the leader has",
        message = "7 a follower copies the leader's log"
    )]
    Follows,
    #[strum(serialize = "7 a follower truncates")]
    Truncates,
    #[strum(serialize = "7 who led before appends", message = "7 the former leader appends")]
    ZombieAppends,
    #[strum(serialize = "7 the leader appends")]
    Appends,
    #[strum(serialize = "9 a record of a transaction")]
    Transaction,
    #[strum(serialize = "9 a marker")]
    Marker,
    #[strum(serialize = "4 the high watermark rises")]
    HighRises,
    #[strum(serialize = "8 the topic is created anew", message = "8 the topic is recreated")]
    Recreated,
    #[strum(serialize = "4 the request's epoch is older")]
    Fenced,
    #[strum(serialize = "4 the request's epoch is newer")]
    Unknown,
    #[strum(serialize = "4 not the leader")]
    NotLeader,
    #[strum(serialize = "8 a fetch for another topic")]
    OtherTopic,
    #[strum(serialize = "7a a larger epoch starts below the offset")]
    LeaderDetects,
    #[strum(serialize = "4 the consumer is sent to a replica")]
    SentToReplica,
    #[strum(serialize = "4 a fetch above the log's end")]
    OutOfRange,
    #[strum(serialize = "4 a fetch with records")]
    Records,
    #[strum(serialize = "4 a fetch without records")]
    NoRecords,
    #[strum(serialize = "3 an epoch's end is undefined")]
    EndUndefined,
    #[strum(serialize = "3 an epoch's end", message = "3 the requested epoch's end offset is returned")]
    EndExact,
    #[strum(
        serialize = "3 the end of the floor of an epoch that is not known",
        message = "3 the epoch is unknown, so the end offset of the next lower one is returned"
    )]
    EndFloor,
    #[strum(serialize = "2 the earliest offset")]
    ListEarliest,
    #[strum(serialize = "2 the latest offset")]
    ListLatest,
    #[strum(serialize = "7 the offset of a time", message = "7 an offset is found by timestamp")]
    ListTime,
    #[strum(serialize = "1 a position is to be validated")]
    Validates,
    #[strum(serialize = "1 a position without an epoch is not validated")]
    NoEpochToValidate,
    #[strum(serialize = "1 a position is not validated")]
    NotValidated,
    #[strum(serialize = "1 an offset is looked for", message = "1 the position awaits a reset")]
    AwaitsReset,
    #[strum(serialize = "5 nothing was committed")]
    NothingCommitted,
    #[strum(serialize = "5 a committed offset without an epoch")]
    CommittedWithoutEpoch,
    #[strum(serialize = "5 a committed offset with its epoch")]
    CommittedWithEpoch,
    #[strum(
        serialize = "5 an answer that nobody waits for",
        message = "5 a response on a closed connection is dropped"
    )]
    OldConnection,
    #[strum(serialize = "8 the position's topic is no more", message = "8 the position's topic was deleted")]
    TopicLost,
    #[strum(serialize = "2 a new leader while there is no position")]
    NoPositionToValidate,
    #[strum(serialize = "2 the same leader and leader epoch")]
    SameLeader,
    #[strum(serialize = "2 another leader or leader epoch")]
    NewLeader,
    #[strum(
        serialize = "4 an answer for another position is dropped",
        message = "4 a response for another position is dropped"
    )]
    FetchDropped,
    #[strum(serialize = "4 the consumer goes to the replica")]
    PrefersReplica,
    #[strum(serialize = "4 an answer without records", message = "4 a response without records")]
    NothingNew,
    #[strum(serialize = "4 records are handed out", message = "4 poll returns records")]
    HandedOut,
    #[strum(
        serialize = "9 a marker or an aborted record is passed over",
        message = "9 a marker or an aborted record is skipped"
    )]
    PassedOver,
    #[strum(
        serialize = "3 an answer for another position is dropped",
        message = "3 a response for another position is dropped"
    )]
    ValidationDropped,
    #[strum(serialize = "7e an offset is looked up")]
    Found,
    #[strum(
        serialize = "2 an answer to another reset is dropped",
        message = "2 a response to another reset is dropped"
    )]
    ResetDropped,
    #[strum(serialize = "2 the question for an offset is refused", message = "2 ListOffsets fails")]
    ResetRefused,
    #[strum(serialize = "2 the position is reset")]
    ResetDone,
    #[strum(serialize = "4 the application polls")]
    Polls,
    #[strum(serialize = "3 the waits run out", message = "3 the back-off ends")]
    Elapses,
    #[strum(serialize = "4 a connection is lost")]
    ConnectionLost,
    #[strum(
        serialize = "2 the application seeks to an edge",
        message = "2 the application seeks to the beginning or the end"
    )]
    SeeksEdge,
    #[strum(serialize = "2 the application seeks to an offset")]
    SeeksOffset,
    #[strum(serialize = "2 the application seeks with an epoch")]
    SeeksPair,
    #[strum(serialize = "7e the application looks an offset up")]
    LooksUp,
    #[strum(serialize = "5 the application commits")]
    Commits,
    #[strum(serialize = "5 the application restarts")]
    Restarts,
    #[strum(serialize = "3 an error: asked again", message = "3 validation fails and will be retried")]
    ValidationRefused,
    #[strum(serialize = "3 an undefined answer", message = "3 an undefined response")]
    ValidationUndefined,
    #[strum(serialize = "3 the position holds", message = "3 the position is valid")]
    ValidationHolds,
    #[strum(serialize = "3 the end is below the position")]
    ValidationBelow,
    #[strum(serialize = "3 another epoch was answered", message = "3 the response has another epoch")]
    ValidationOtherEpoch,
    #[strum(
        serialize = "7 one pair does not tell where the logs part",
        message = "7 one epoch and offset cannot locate the divergence"
    )]
    OnePairDoesNotTell,
    #[strum(serialize = "7c the walk finds the epoch", message = "7c the epoch history locates the divergence")]
    WalkFound,
    #[strum(serialize = "7c the walk goes on", message = "7c an earlier epoch must be validated")]
    WalkAgain,
    #[strum(serialize = "4 an error that asks for metadata", message = "4 the error triggers a metadata refresh")]
    FetchAsksMetadata,
    #[strum(serialize = "4 an error that is fetched again", message = "4 the fetch is retried")]
    FetchAgain,
    #[strum(serialize = "4 out of range at a replica")]
    FetchLeavesReplica,
    #[strum(serialize = "4 out of range")]
    FetchRange,
    #[strum(serialize = "7a the leader tells of a truncation", message = "7a the leader reports a truncation")]
    FetchTruncated,
    #[strum(serialize = "2 metadata is accepted")]
    MetadataAccepted,
    #[strum(serialize = "8 metadata of another topic is accepted")]
    MetadataOtherTopic,
    #[strum(serialize = "2 metadata is passed over", message = "2 stale metadata is ignored")]
    MetadataPassedOver,
}

/// The labels' names.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The text that a step's description shows for the label with this index.
pub(crate) fn description(index: u16) -> &'static str {
    let label = <Label as VariantArray>::VARIANTS[usize::from(index)];
    label.get_message().unwrap_or(label.into())
}

/// The rows that one step went through, a bit a label.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Trail([u64; 4]);

impl Trail {
    /// Notes a row.
    pub fn mark(&mut self, label: Label) {
        let label = label as u8;
        self.0[usize::from(label >> 6)] |= 1 << (label & 63);
    }

    /// Whether a row was noted.
    #[must_use]
    pub fn has(&self, label: Label) -> bool {
        let label = label as u8;
        self.0[usize::from(label >> 6)] >> (label & 63) & 1 == 1
    }

    /// The indices of the rows, ascending.
    pub fn iter(self) -> impl Iterator<Item = u16> {
        (0..256_u16).filter(move |index| self.0[usize::from(*index >> 6)] >> (*index & 63) & 1 == 1)
    }
}
