//! What is in a partition's directory, and what the checkpoints beside it say of the partition.

use std::io;
use std::path::{Path, PathBuf};

use fencepost_reference::storage::segment_files::FileKind;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;

use super::checkpoints::Checkpoints;
use super::listing::{Listing, SegmentFile};
use super::{VerifyError, indexes};

/// A segment's files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    /// Its base offset.
    pub base: i64,
    /// The file of its batches.
    pub log: PathBuf,
    /// The bytes of that file.
    pub bytes: u64,
    /// The file of its aborted transactions.
    pub index: PathBuf,
    /// What that file has; nothing where there is none.
    pub aborted: Vec<AbortedTxn>,
}

/// A partition's directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directory {
    /// The directory.
    pub path: PathBuf,
    /// Its segments, in order.
    pub segments: Vec<Segment>,
    /// The cleaner's checkpoint, F, if there is one.
    pub first_dirty: Option<i64>,
    /// The high watermark that the broker wrote last, if it is known.
    pub high_watermark: Option<i64>,
    /// The log start offset that the broker wrote last, if it is known.
    pub log_start: Option<i64>,
    /// Files of a swap that did not end: what a restart will repair.
    pub unfinished: Vec<PathBuf>,
}

impl Directory {
    /// Lists `path`, and reads its transaction indexes and the checkpoints beside it.
    pub fn open(path: &Path) -> Result<Self, VerifyError> {
        let mut listing = Listing::read(path, &mut Checkpoints::default())?;
        if let Some((path, error)) = listing.bad_checkpoints.pop() {
            return Err(unusable(path, error));
        }
        let segment = |file: &SegmentFile| {
            let index = listing.file(file.base, FileKind::TransactionIndex);
            let aborted = indexes::aborted(&index).map_err(|error| unusable(index.clone(), error))?;
            Ok(Segment { base: file.base, log: file.log.clone(), bytes: file.stamp.bytes, index, aborted })
        };
        Ok(Self {
            path: path.to_owned(),
            segments: listing.segments.iter().map(segment).collect::<Result<_, _>>()?,
            first_dirty: listing.first_dirty,
            high_watermark: listing.high_watermark,
            log_start: listing.log_start,
            unfinished: listing.unfinished(),
        })
    }

    /// The bytes of all segments.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.segments.iter().map(|segment| segment.bytes).sum()
    }
}

fn unusable(path: PathBuf, source: io::Error) -> VerifyError {
    match source.kind() {
        io::ErrorKind::InvalidData => VerifyError::Damaged(format!("{}: {source}", path.display())),
        _ => VerifyError::Io { path, source },
    }
}
