//! Checks a Kafka partition directory for damage, lost data and compaction errors. It never writes to the directory.
//!
//! [`pass::verify`] checks the eight [`Rule`]s in one scan. The `verify-log` command also reports missing data and wrong
//! indexes or checkpoints, repeats a scan that a running broker has disturbed, and compares replicas.

pub(crate) mod checkpoints;
pub(crate) mod compare;
mod contents;
pub mod directory;
mod epochs;
mod gaps;
mod indexes;
pub(crate) mod inspection;
pub mod keys;
pub(crate) mod listing;
pub(crate) mod live;
pub(crate) mod log_dir;
pub mod pass;
mod problems;
pub mod report;
mod scan;
mod segment_reader;
pub mod transactions;

use std::path::PathBuf;

pub use directory::Directory;
pub use report::Report;

/// A rule that a log can break.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    /// The bytes are batches, and their fields fit together (docs/compaction.md 1).
    Batch,
    /// The checksum of a batch is right (1.5).
    Checksum,
    /// Offsets rise, within their segment (S4).
    Offsets,
    /// A marker outlives the data of its transaction (S8).
    S8,
    /// Aborted data have their entry in the transaction index (S9).
    S9,
    /// An entry of the transaction index has its ABORT marker (S11).
    S11,
    /// Below the cleaner's checkpoint each key is there once (S13).
    S13,
    /// An entry of an aborted transaction that ended below the first dirty offset, while its producer has data above: the
    /// next round may take them for aborted (N2). Nothing is broken yet.
    N2,
}

impl Rule {
    /// Every rule, in the order of the report.
    pub const ALL: [Self; 8] =
        [Self::Batch, Self::Checksum, Self::Offsets, Self::S8, Self::S9, Self::S11, Self::S13, Self::N2];

    /// The rule's name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Batch => "batch",
            Self::Checksum => "checksum",
            Self::Offsets => "offsets",
            Self::S8 => "S8",
            Self::S9 => "S9",
            Self::S11 => "S11",
            Self::S13 => "S13",
            Self::N2 => "N2",
        }
    }

    /// What it says, in a line.
    #[must_use]
    pub fn statement(self) -> &'static str {
        match self {
            Self::Batch => "every record batch is well formed",
            Self::Checksum => "every batch has a valid checksum",
            Self::Offsets => "offsets increase and stay within their segment",
            Self::S8 => "a marker outlives the data of its transaction",
            Self::S9 => "aborted records have an entry in the transaction index",
            Self::S11 => "every transaction index entry has an ABORT marker",
            Self::S13 => "keys are unique below the cleaner checkpoint",
            Self::N2 => "no old index entry can be applied to a later transaction",
        }
    }

    /// Whether something is broken where it does not hold; else it is a warning.
    #[must_use]
    pub fn is_fault(self) -> bool {
        self != Self::N2
    }
}

/// One place where a rule does not hold.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Finding {
    /// The rule.
    pub rule: Rule,
    /// The file.
    pub file: PathBuf,
    /// The byte in it.
    pub position: u64,
    /// The offset that it is about, if it is about one.
    pub offset: Option<i64>,
    /// What is there, in a sentence.
    pub text: String,
}

/// Why a directory could not be looked at.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// A file, or the directory, cannot be read.
    #[error("{}: {source}", path.display())]
    Io {
        /// Which.
        path: PathBuf,
        /// Why.
        source: std::io::Error,
    },
    /// No segment is there.
    #[error(
        "{} has no segment; pass a log.dirs folder or a TOPIC-PARTITION directory, such as /var/lib/kafka/orders-0",
        .0.display()
    )]
    NoSegments(PathBuf),
    /// A checkpoint, or an index, does not hold what it should.
    #[error("{0}")]
    Damaged(String),
    /// The run was interrupted.
    #[error("interrupted")]
    Interrupted,
}
