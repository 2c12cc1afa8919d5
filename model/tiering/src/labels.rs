//! Coverage labels: one for each branch of the brokers' decisions.

use fencepost_engine::parts::label_set::LabelSet;

#[derive(Debug, enumset::EnumSetType, strum::IntoStaticStr, strum::VariantArray, strum::VariantNames)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Label {
    // A fetch.
    Joins,
    /// The follower joins the ISR with a higher log start offset than the leader's.
    JoinsAboveLogStart,
    FollowsLogStart,
    OutOfRange,
    RestartsAtLogStart,
    Truncates,
    /// The truncation offset is below the first local segment, but above the log start offset.
    TruncatesIntoRemoteRange,
    /// The log now ends below the offset up to which the replica believes it uploaded.
    TruncatesBelowUploaded,
    /// The log now ends below its local log start offset.
    TruncatesBelowLocalStart,
    // A bootstrap.
    BootstrapBegins,
    /// The segment ends with a record that the leader does not have.
    BootstrapDiverges,
    BootstrapEnds,
    BootstrapInterrupted,
    BootstrapCrashes,
    SnapshotHasTransaction,
    SkipsUploads,
    /// With KIP-1023, a follower is to start at the leader's log start offset.
    NothingToSkip,
    /// With KIP-1023, a follower asks for the first pending upload, and the leader has uploaded its whole log.
    AllUploaded,
    // The copy task.
    /// A new leader moves its log start offset to that of the remote tier.
    StartFound,
    /// The uploads of an epoch go further than the replica's records of it.
    UploadPassesEpoch,
    UploadOverlaps,
    Uploaded,
    /// The leader changes the remote tier while an ISR member has a lower log start offset.
    StartUnreplicated,
    // The index.
    SegmentSuperseded,
    LongerSegmentHidden,
    UpdateIgnored,
    /// Local retention or a bootstrap relies on a segment that only the broker's lagging index still has.
    StaleIndexTrusted,
    /// A record of a cancelled expiration task reaches the metadata log.
    DeletionLandsLate,
    // The expiration task.
    ExpiresByStart,
    ExpiresByTime,
    ExpiresBySize,
    /// Retention by size takes a segment only because its sum has records that are deleted, or that two segments share.
    SurplusCounted,
    /// It does so because the log's highest uploaded offset is outdated, so that a segment counts in both tiers.
    OutdatedUploadTrusted,
    ExpiresByEpoch,
    ForeignSegmentSkipped,
    DeletionRetried,
    // The local log.
    LocalCopyDeleted,
    LocalRetentionMovesStart,
    StartForgotten,
    /// Local retention deletes a record that the index does not have.
    OnlyCopyDeleted,
    // The operator.
    /// Tiering is switched off, and a replica's log still starts below its first local segment.
    RemoteRangeKept,
    UploadsOutliveTiering,
    TieringResumes,
    /// An unclean election chooses a replica whose log starts below the records that the remote tier serves.
    WinnerLacksRemoteRecords,
    /// Another replica lacks such a record that the winner can serve.
    FollowerLacksRemoteRecords,
    /// The winner lacks a transaction's marker, or a record between the transaction's start and that marker.
    WinnerLacksTransactionEnd,
    /// The winner's log starts below that of a segment's uploader, which knew no epochs or transactions there.
    WinnerStartsBelowUploader,
    /// The leader accepts the fetch of a follower that has deleted its divergent records, and kept their open transaction.
    DivergenceDeleted,
}

/// The labels of one step.
pub(crate) type Labels = LabelSet<Label>;
