//! Compares `leader-epoch-checkpoint` with the epochs in the batches (KIP-101).

use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use fencepost_reference::storage::leader_epoch_checkpoint::FILE_NAME;

use super::listing::{damaged, if_present, open};
use super::problems::{Check, Problem};

#[derive(Default)]
pub(super) struct Epochs {
    path: PathBuf,
    /// Each epoch with its start offset.
    entries: Vec<(i32, i64)>,
    /// The epoch that the latest check confirmed, with its offsets. Most batches are in the same one.
    confirmed: Option<(i32, Range<i64>)>,
}

impl Epochs {
    pub(super) fn path(directory: &Path) -> PathBuf {
        directory.join(FILE_NAME)
    }

    /// A missing file has no entries.
    pub(super) fn read(directory: &Path) -> io::Result<Self> {
        let path = Self::path(directory);
        let text = if_present(open(&path).and_then(io::read_to_string))?.unwrap_or_default();
        let parse = |line: &str| {
            let (epoch, start) = line.split_once(' ')?;
            epoch.parse().ok().zip(start.parse().ok())
        };
        let entries: Option<Vec<(i32, i64)>> = text.lines().skip(2).map(parse).collect();
        let entries = entries.ok_or_else(|| damaged("an entry is not `EPOCH OFFSET`"))?;
        if !text.is_empty() && !text.lines().take(2).eq(["0", &entries.len().to_string()]) {
            return Err(damaged("the file does not start with the version 0 and the number of its entries"));
        }
        for ((epoch, start), (next, next_start)) in entries.iter().zip(entries.iter().skip(1)) {
            if next <= epoch || next_start < start {
                return Err(damaged(format!(
                    "epoch {next} at offset {next_start} follows epoch {epoch} at offset {start}"
                )));
            }
        }
        Ok(Self { path, entries, confirmed: None })
    }

    /// The first epoch's start offset. The broker raises it with the log start offset, up to a minute before it
    /// checkpoints that offset.
    pub(super) fn start(&self) -> Option<i64> {
        self.entries.first().map(|(_, start)| *start)
    }

    /// True if an epoch after `epoch` had begun at `offset`. A listed start can be too late, but only the first can be too early.
    pub(super) fn has_ended(&self, epoch: i32, offset: i64) -> bool {
        let next = self.entries.partition_point(|(listed, _)| *listed <= epoch).max(1);
        self.entries.get(next).is_some_and(|(_, start)| *start <= offset)
    }

    /// Checks the epoch of the batch with the offsets `first` to `last`.
    pub(super) fn check(&mut self, first: i64, last: i64, epoch: i32) -> Option<Problem> {
        if matches!(&self.confirmed, Some((known, offsets)) if *known == epoch && offsets.start <= first && last < offsets.end)
        {
            return None;
        }
        self.check_offset(first, epoch).or_else(|| self.check_offset(last, epoch))
    }

    fn check_offset(&mut self, offset: i64, epoch: i32) -> Option<Problem> {
        let (before, after) = self.entries.split_at(self.entries.partition_point(|(_, start)| *start <= offset));
        let &(listed, start) = before.last()?;
        if listed == epoch {
            self.confirmed = Some((epoch, start..after.first().map_or(i64::MAX, |(_, end)| *end)));
            return None;
        }
        let text = format!("the file puts offset {offset} in epoch {listed}, but its batch has epoch {epoch}");
        Some(self.problem(offset, text))
    }

    pub(super) fn check_end(&self, log_end: i64) -> Option<Problem> {
        let &(epoch, start) = self.entries.last().filter(|(_, start)| *start > log_end)?;
        Some(self.problem(start, format!("epoch {epoch} starts at offset {start}, but the log ends at {log_end}")))
    }

    fn problem(&self, offset: i64, text: String) -> Problem {
        Problem::new(Check::Epochs, &self.path, 0, Some(offset), text)
    }
}
