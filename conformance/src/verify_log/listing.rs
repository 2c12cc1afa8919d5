//! The files of a partition directory at one moment, and its checkpoints.

use std::collections::BTreeMap;
use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use fencepost_reference::storage::names::Offset;
use fencepost_reference::storage::segment_files::{FileKind, FileName, FileStage};

use super::VerifyError;
use super::checkpoints::{CLEANER, Checkpoints, HIGH_WATERMARK, LOG_START};

const CHECKPOINTS: [&str; 3] = [CLEANER, HIGH_WATERMARK, LOG_START];

/// Tells whether a file was written to or replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stamp {
    pub(super) bytes: u64,
    pub(super) modified: Option<SystemTime>,
    /// The inode and the creation time. The cleaner gives a new segment the name and modification time of the old one.
    identity: (u64, Option<SystemTime>),
}

impl Stamp {
    pub(super) fn of(metadata: &Metadata) -> Self {
        let inode = std::os::unix::fs::MetadataExt::ino(metadata);
        Self { bytes: metadata.len(), modified: metadata.modified().ok(), identity: (inode, metadata.created().ok()) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SegmentFile {
    pub(super) base: i64,
    pub(super) log: PathBuf,
    pub(super) stamp: Stamp,
}

impl SegmentFile {
    /// True if the segment was deleted or replaced after it was listed.
    pub(super) fn is_gone(&self) -> bool {
        !fs::metadata(&self.log).is_ok_and(|metadata| Stamp::of(&metadata).identity == self.stamp.identity)
    }
}

#[derive(Debug)]
pub struct Listing {
    pub(super) path: PathBuf,
    /// The folder with the checkpoint files.
    pub(super) parent: PathBuf,
    pub(super) files: BTreeMap<FileName, Stamp>,
    /// In order. Only [`Self::read_any`] leaves it empty.
    pub(super) segments: Vec<SegmentFile>,
    pub(super) first_dirty: Option<i64>,
    pub(super) high_watermark: Option<i64>,
    /// When the high watermark was written, or a little earlier.
    pub(super) checkpointed: Option<SystemTime>,
    pub(super) log_start: Option<i64>,
    pub(super) bad_checkpoints: Vec<(PathBuf, io::Error)>,
    /// True if a checkpoint file is damaged, even if this partition's line is intact.
    pub(super) has_malformed_checkpoint: bool,
}

impl Listing {
    pub fn read(path: &Path, checkpoints: &mut Checkpoints) -> Result<Self, VerifyError> {
        let listing = Self::read_any(path, checkpoints)?;
        if listing.segments.is_empty() { Err(VerifyError::NoSegments(listing.path)) } else { Ok(listing) }
    }

    /// As [`Self::read`], but accepts a partition that has no segment left.
    pub fn read_any(path: &Path, checkpoints: &mut Checkpoints) -> Result<Self, VerifyError> {
        let failed = |source| VerifyError::Io { path: path.to_owned(), source };
        // The checkpoints come first, so that the log of a running broker can only be ahead of them.
        let home = path_in_log_dir(path).map_err(failed)?;
        let parent = home.parent().unwrap_or(&home).to_owned();
        let checkpointed = parent.join(HIGH_WATERMARK).metadata().and_then(|file| file.modified()).ok();
        let mut bad_checkpoints = Vec::new();
        let mut has_malformed_checkpoint = false;
        let [first_dirty, high_watermark, log_start] = CHECKPOINTS.map(|name| {
            let file = parent.join(name);
            let (topic, partition) = topic_partition(&home)?;
            let offset = checkpoints.read(&file).transpose()?.and_then(|checkpoint| {
                has_malformed_checkpoint |= !checkpoint.is_well_formed;
                checkpoint.offset(&format!("{topic}-{partition}"))
            });
            offset.map_err(|error| bad_checkpoints.push((file, error))).ok()?
        });
        let mut files = BTreeMap::new();
        for entry in fs::read_dir(path).map_err(failed)? {
            let entry = entry.map_err(failed)?;
            if let Some(name) = entry.file_name().to_str().and_then(FileName::parse)
                && let Some(metadata) = if_present(fs::metadata(entry.path())).map_err(failed)?
            {
                files.insert(name, Stamp::of(&metadata));
            }
        }
        let segments: Vec<_> = files
            .iter()
            .filter(|(name, _)| (name.kind, name.stage) == (FileKind::Log, FileStage::Final))
            .map(|(name, &stamp)| SegmentFile { base: name.base_offset.0, log: name.path(path), stamp })
            .collect();
        let is_in_log_dir = CHECKPOINTS.iter().any(|name| parent.join(name).exists());
        if segments.is_empty() && (topic_partition(&home).is_none() || (!is_in_log_dir && files.is_empty())) {
            return Err(VerifyError::NoSegments(path.to_owned()));
        }
        let path = path.to_owned();
        Ok(Self {
            path,
            parent,
            files,
            segments,
            first_dirty,
            high_watermark,
            checkpointed,
            log_start,
            bad_checkpoints,
            has_malformed_checkpoint,
        })
    }

    pub(super) fn file(&self, base: i64, kind: FileKind) -> PathBuf {
        FileName::new(Offset(base), kind).path(&self.path)
    }

    /// The first offset that consumers can read from this directory.
    pub(super) fn start(&self) -> i64 {
        self.segments.first().map_or(0, |first| first.base).max(self.log_start.unwrap_or(0))
    }

    /// True for the cluster's metadata log.
    pub(super) fn is_metadata_log(&self) -> bool {
        topic_partition(&self.path).is_some_and(|(topic, _)| topic == "__cluster_metadata")
            || self.path.join("quorum-state").exists()
    }

    /// The files of a cleaning that is in progress or was interrupted.
    pub(super) fn unfinished(&self) -> Vec<PathBuf> {
        let names = self.files.keys().filter(|name| matches!(name.stage, FileStage::Cleaned | FileStage::Swap));
        let mut paths: Vec<_> = names.map(|name| name.path(&self.path)).collect();
        paths.sort();
        paths
    }

    /// The base offsets of segments that have both indexes but no log file.
    pub(super) fn orphans(&self) -> impl Iterator<Item = i64> {
        let is_orphan = |name: &&FileName| {
            let has = |kind, stage| self.files.contains_key(&FileName { kind, stage, ..**name });
            (name.kind, name.stage) == (FileKind::OffsetIndex, FileStage::Final)
                && has(FileKind::TimeIndex, FileStage::Final)
                && ![FileStage::Final, FileStage::Swap, FileStage::Deleted]
                    .iter()
                    .any(|&stage| has(FileKind::Log, stage))
        };
        self.files.keys().filter(is_orphan).map(|name| name.base_offset.0)
    }
}

/// If `path` is a symbolic link into or out of a `log.dirs` folder, returns the end of the link that has the checkpoint
/// files beside it.
fn path_in_log_dir(path: &Path) -> io::Result<PathBuf> {
    let has_checkpoints = CHECKPOINTS.iter().any(|name| path.with_file_name(name).exists());
    if topic_partition(path).is_some() && has_checkpoints { Ok(path.to_owned()) } else { path.canonicalize() }
}

/// For `TOPIC-N`, and for the copy `TOPIC-N.ID-future` that a move between disks fills. The checkpoints list both as `TOPIC N`.
pub(crate) fn topic_partition(path: &Path) -> Option<(&str, u32)> {
    let name = path.file_name()?.to_str()?;
    let (topic, partition) = without_suffix(name, "-future").unwrap_or(name).rsplit_once('-')?;
    Some((topic, partition.parse().ok()?))
}

/// The `TOPIC-N` of a directory that Kafka has named `TOPIC-N.ID` and this suffix.
pub(super) fn without_suffix<'a>(name: &'a str, suffix: &str) -> Option<&'a str> {
    Some(name.strip_suffix(suffix)?.rsplit_once('.')?.0)
}

/// Opens a regular file for reading. A pipe or a device could block forever.
pub(super) fn open(path: &Path) -> io::Result<File> {
    if fs::metadata(path)?.is_file() { File::open(path) } else { Err(io::Error::other("not a regular file")) }
}

pub(super) fn if_present<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        other => other.map(Some),
    }
}

/// The error for a file that could be read but has invalid contents.
pub(super) fn damaged(text: impl Into<String>) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, text.into())
}
