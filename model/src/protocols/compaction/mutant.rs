//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! Not among them is what the model has no word for: sizes of batches, buffers and segments (KAFKA-4019, KAFKA-5316,
//! KAFKA-5413, KAFKA-6264, KAFKA-6834, KAFKA-6854, KAFKA-9157, KAFKA-12889), record timestamps (KAFKA-4529), old formats
//! (KAFKA-4298), more than one log (KAFKA-7215, KAFKA-8725, KAFKA-6266, KAFKA-7321), and a consumer's own offsets
//! (KAFKA-7556).

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-13194: a round is bounded by the first open transaction alone.
    HighWatermarkIgnored,
    /// KAFKA-13727: aborted transactions above the mapped part are lost.
    #[strum(serialize = "index-of-mapped-part")]
    IndexOfMapped,
    /// KAFKA-8351: what is known of transactions is reset with each group.
    TrackerPerGroup,
    /// KAFKA-17076: no batch is kept for the end of the log.
    #[strum(serialize = "last-batch-not-kept")]
    LastNotKept,
    /// KAFKA-5490: a producer's last batch is not kept.
    ProducerNotKept,
    /// KAFKA-8335: every batch looks like its producer's last.
    #[strum(serialize = "producer-by-first-sequence")]
    ProducerBySequence,
    /// KAFKA-7467: the first record of an emptied marker is read.
    EmptiedMarkerFails,
    /// KAFKA-7385: a segment of empty batches alone can't be written.
    EmptyOutputFails,
    /// KAFKA-3587: a segment whose keys don't fit into the map stops the cleaner.
    SegmentMustFit,
    /// KAFKA-20036: a segment is filtered again, and the tracker is not set back.
    FilteredTwice,
    /// KAFKA-8764: the mapped part ends before a gap at a segment's end.
    GapNotSkipped,
    /// Review of PR 10914: aborted data are treated as a marker without data.
    #[strum(serialize = "aborted-data-stamped")]
    AbortedStamped,
    /// KAFKA-14055: markers are held against the map as if they had a key.
    MarkersByKey,
    /// crabka #528: markers enter the map; all of one kind share a key.
    MarkersMapped,
    /// Redpanda #8698: a marker goes with the first round that reads it.
    #[strum(serialize = "markers-dropped-at-once")]
    MarkersAtOnce,
    /// KAFKA-9144: a producer's age is that of its last data, not of its marker.
    ExpiresByData,
    /// Redpanda #7143: a round does not know what was aborted.
    AbortedUnknown,
    /// 2.6: what expires now is kept: `<=` for `<`.
    #[strum(serialize = "stays-at-the-horizon")]
    StaysAtHorizon,
    /// 2.6 Table C: each rebuild sets the horizon anew.
    HorizonRenewed,
    /// 3.1: an emptied data batch does not count as data of its transaction.
    EmptyDataUnseen,
    /// 2.6 B5: a tombstone goes with the round that maps it.
    #[strum(serialize = "tombstones-dropped-at-once")]
    TombstonesAtOnce,
    /// 2.4: a tombstone does not count for the map.
    #[strum(serialize = "tombstones-not-mapped")]
    TombstoneNotMapped,
    /// 2.4: aborted data count for the map.
    #[strum(serialize = "aborted-data-mapped")]
    AbortedMapped,
    /// 2.7: a partial round moves the first dirty offset to its bound.
    #[strum(serialize = "dirty-from-the-bound")]
    DirtyFromBound,
    /// 2.7: the checkpoint is written before the groups are swapped.
    CheckpointFirst,
    /// 2.7: old files are renamed in descending order.
    #[strum(serialize = "old-files-deleted-last-first")]
    GroupsDescend,
    /// KAFKA-8724: a checkpoint below the log's start is not set back, and the cleaner gives up.
    #[strum(serialize = "checkpoint-below-the-start-taken")]
    CheckpointNotReset,
    /// KAFKA-9133: a first dirty offset inside the active segment makes the cleaner give up.
    #[strum(serialize = "start-inside-the-active-segment-fails")]
    StartInsideActive,
    /// KAFKA-9826: the segment that holds the first dirty offset looks dirty though nothing in it may be cleaned.
    EmptyRangeCleaned,
    /// 3.1: a cleaned segment gets no transaction index.
    IndexNotCopied,
}

impl Mutant {
    /// Every mutant except [`Mutant::None`].
    pub const ALL: &'static [Self] = Self::VARIANTS.split_at(1).1;

    /// The name that configurations use.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The bug and its source, in one line.
    #[must_use]
    pub fn summary(self) -> &'static str {
        self.get_documentation().filter(|_| self != Self::None).unwrap_or_default()
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::ExpiresByData => Some("what it breaks is the coordinator's epoch, which the model leaves out"),
            _ => None,
        }
    }
}
