//! Records when each offset range of a log was cleaned, as in the first design of KIP-534
//! (docs/protocols/compaction.md 4.4). That design was rejected because it does not cover markers, and because its file
//! is not replicated and can be lost.
//!
//! Each entry is a pair of a first dirty offset and a time. A tombstone below the offset is kept until
//! `delete.retention.ms` after the time. If only one pair is stored, every round restarts the retention of all
//! tombstones. With a list, each tombstone keeps the time of the first round that passed it.

use std::path::{Path, PathBuf};

use super::checkpoint::{Line, read_lines, write_lines};
use super::fs::FileSystem;
use super::log_error::LogError;
use super::names::{Millis, Offset};
use super::rules::Removal;

/// The file's name in the partition directory.
const FILE: &str = "clean-times-checkpoint";

/// The end offset and start time of past cleaning rounds, in offset order.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CleanTimes {
    pairs: Vec<(Offset, Millis)>,
}

/// The value for a log with no recorded rounds.
pub static NOTHING_KNOWN: CleanTimes = CleanTimes { pairs: Vec::new() };

impl CleanTimes {
    /// Returns when `offset` was cleaned, or `None` if no recorded round passed it.
    #[must_use]
    pub fn since(&self, offset: Offset) -> Option<Millis> {
        self.pairs.iter().find(|(end, _)| offset < *end).map(|(_, time)| *time)
    }

    /// Records that a round that started at `time` cleaned everything below `end`.
    pub fn add(&mut self, end: Offset, time: Millis, removal: Removal) {
        match removal {
            Removal::CheckpointPair => self.pairs = vec![(end, time)],
            Removal::CheckpointList if self.pairs.last().is_none_or(|(last, _)| *last < end) => {
                self.pairs.push((end, time));
            }
            _ => {}
        }
    }

    /// Forgets the cleaning rounds that ended above `offset`, where the log was truncated. Otherwise new tombstones at
    /// those offsets would count as cleaned by the old rounds, and expire too early.
    pub(super) fn truncate(&mut self, offset: Offset) {
        self.pairs.retain(|(end, _)| *end <= offset);
    }

    /// The path of the file for the log in `directory`.
    #[must_use]
    pub fn path(directory: &Path) -> PathBuf {
        directory.join(FILE)
    }

    /// Reads the file for the log in `directory`. A missing file has no entries.
    pub fn read(fs: &dyn FileSystem, directory: &Path) -> Result<Self, LogError> {
        let path = Self::path(directory);
        let mut pairs = Vec::new();
        for Line { position, fields } in read_lines(fs, &path)? {
            let pair = match fields.as_slice() {
                [end, time] => end.parse().ok().zip(time.parse().ok()),
                _ => None,
            };
            let Some((end, time)) = pair else {
                return Err(LogError::corrupt(&path, position, "a line that is not `offset time`"));
            };
            pairs.push((Offset(end), Millis(time)));
        }
        Ok(Self { pairs })
    }

    /// Atomically writes the file for the log in `directory`.
    pub(crate) fn write(&self, fs: &dyn FileSystem, directory: &Path) -> Result<(), LogError> {
        let lines = self.pairs.iter().map(|(end, time)| format!("{end} {time}"));
        write_lines(fs, &Self::path(directory), lines)
    }
}
