//! Replaces a group of segments with their cleaned segment (docs/protocols/compaction.md 2.7; Kafka's
//! `LocalLog#replaceSegments`).
//!
//! ```text
//! 1  sync the .cleaned files
//! 2  .cleaned -> .swap        after this, recovery finishes the swap instead of undoing it
//! 3  old files -> .deleted    in offset order
//! 4  .swap -> final names     the log file first, or recovery would delete the new indexes as replaced
//! ```
//!
//! The directory is synced after each step and after each old segment. Kafka syncs it only after step 4, and relies on
//! the file system's journal to keep renames in order. Without a journal, old segments could vanish with no `.swap` to
//! replace them, reappear beside it, or survive while a later one is gone. With a journal, both approaches leave the
//! same files after a crash between steps.

use super::log::Log;
use super::log_error::LogError;
use super::mutant::Mutant;
use super::names::{Millis, Offset};
use super::segment::Segment;
use super::segment_files::FileStage;

impl Log {
    /// Replaces the segments with the base offsets in `old` by `cleaned`. Segments that retention has already deleted
    /// are skipped.
    ///
    /// `cleaned` must have the `.cleaned` suffix and the first base offset in `old`.
    pub fn replace_segments(&mut self, mut cleaned: Segment, old: &[Offset], now: Millis) -> Result<(), LogError> {
        let fs = self.fs.clone();
        cleaned.flush(&*fs)?;
        self.remove_outdated_snapshots(old, &cleaned)?;
        self.keep_unstable_position(old)?;
        fs.sync_dir(&self.directory)?;
        cleaned.change_stage(&*fs, FileStage::Swap)?;
        fs.sync_dir(&self.directory)?;
        let base = cleaned.base();
        let mut old: Vec<_> = old.to_vec();
        // Mutant: deletes the newest segment first, so a crash can keep an old value while its tombstone is gone.
        if self.rules().has_mutant(Mutant::OldFilesDeletedLastFirst) {
            old.reverse();
        }
        for offset in &old {
            if let Some(segment) = self.segments.remove(offset) {
                // The cleaned segment takes over the first base offset, so keep the producer snapshot at that offset.
                self.delete_segment(segment, now, *offset != base)?;
                fs.sync_dir(&self.directory)?;
            }
        }
        cleaned.change_stage(&*fs, FileStage::Final)?;
        fs.sync_dir(&self.directory)?;
        self.segments.insert(base, cleaned);
        Ok(())
    }
}
