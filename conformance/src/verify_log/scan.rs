//! One pass over a partition's segments, which feeds every check.
//!
//! Damage never ends the pass. The checks that it affects are marked as incomplete, so that one cause gives one finding.

use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use fencepost_reference::storage::batch_reader::LogBatch;
use fencepost_reference::storage::error::{BatchError, Fault};
use fencepost_reference::storage::segment_files::FileKind;

use super::VerifyError;
use super::checkpoints::CLEANER;
use super::contents::Contents;
use super::epochs::Epochs;
use super::gaps::Gaps;
use super::indexes::{self, Index};
use super::inspection::{Counts, Inspection};
use super::listing::{Listing, SegmentFile};
use super::problems::{Check, Problem, Problems, TORN_WRITE};
use super::segment_reader::{DECOMPRESSED_LIMIT, Item, SegmentReader, leader_epoch};

const DAMAGED: &str = "part of the log is damaged";
const PROGRESS_BYTES: u64 = 4 << 20;

/// Reads every segment once and runs all checks. `progress` receives the number of bytes read so far.
pub fn scan(listing: &Listing, stop: &AtomicBool, progress: &mut dyn FnMut(u64)) -> Inspection {
    let epochs = Epochs::read(&listing.path);
    let mut scan = Scan {
        listing,
        stop,
        contents: Contents::new(listing, epochs.as_ref().ok().and_then(Epochs::start)),
        epochs: Epochs::default(),
        gaps: Gaps::default(),
        orphans: listing.orphans().collect(),
        unfinished: listing.unfinished(),
        indexes: Vec::new(),
        next: None,
        log_end: 0,
        segment_is_intact: true,
        counts: Counts::default(),
        problems: Problems::default(),
        errors: Vec::new(),
        cut_short: false,
    };
    scan.epochs = scan.usable(Check::Epochs, &Epochs::path(&listing.path), epochs).unwrap_or_default();
    for (path, error) in &listing.bad_checkpoints {
        scan.unusable(Check::Checkpoints, path, error);
    }
    if listing.has_malformed_checkpoint {
        scan.problems.skip(Check::Checkpoints, "a file has a wrong entry count or a malformed line");
    }
    let mut done = 0;
    for (number, segment) in listing.segments.iter().enumerate() {
        let next_base = listing.segments.get(number + 1).map(|next| next.base);
        scan.segment(segment, next_base, &mut |bytes| progress(done + bytes));
        done += segment.stamp.bytes;
        progress(done);
        if scan.cut_short && stop.load(Ordering::Relaxed) {
            break;
        }
    }
    scan.finish()
}

struct Scan<'a> {
    listing: &'a Listing,
    stop: &'a AtomicBool,
    contents: Contents<'a>,
    epochs: Epochs,
    gaps: Gaps,
    orphans: BTreeSet<i64>,
    unfinished: Vec<PathBuf>,
    /// The offset index and time index of the current segment.
    indexes: Vec<Index>,
    /// The lowest offset that the next batch may have. It is unknown after damage.
    next: Option<i64>,
    log_end: i64,
    segment_is_intact: bool,
    counts: Counts,
    problems: Problems,
    errors: Vec<VerifyError>,
    cut_short: bool,
}

impl Scan<'_> {
    fn usable<T>(&mut self, check: Check, path: &Path, contents: io::Result<T>) -> Option<T> {
        contents.map_err(|error| self.unusable(check, path, &error)).ok()
    }

    fn unusable(&mut self, check: Check, path: &Path, error: &io::Error) {
        match error.kind() {
            ErrorKind::InvalidData => self.problems.add(Problem::new(check, path, 0, None, error.to_string())),
            ErrorKind::NotFound => self.problems.skip(check, "a file is absent"),
            kind => {
                self.problems.skip(check, "a file cannot be read");
                self.errors
                    .push(VerifyError::Io { path: path.to_owned(), source: io::Error::new(kind, error.to_string()) });
            }
        }
    }

    /// Notes that some batches are unknown. They may have held the marker of any open transaction.
    fn lose_track(&mut self, reason: &'static str) {
        Check::all().filter(|check| *check != Check::Checkpoints).for_each(|check| self.problems.skip(check, reason));
        self.contents.transactions.forget_open();
        (self.next, self.segment_is_intact) = (None, false);
    }

    /// Reports damage, unless it continues the damage just before it.
    fn damage(&mut self, problem: Problem) {
        self.problems.extend(self.next.map(|_| problem));
        self.lose_track(DAMAGED);
    }

    fn segment(&mut self, segment: &SegmentFile, next_base: Option<i64>, progress: &mut dyn FnMut(u64)) {
        let listing = self.listing;
        if let Some(end) = self.next.filter(|end| *end < segment.base) {
            self.gaps.between_segments.push(end..segment.base);
            let may_lack_markers = Some(segment.base) > listing.first_dirty
                || self.orphans.range(end..segment.base).next().is_some()
                || !self.unfinished.is_empty();
            if may_lack_markers && self.contents.transactions.forget_open() {
                self.problems.skip(Check::S8, "a transaction is open at a gap between segments");
            }
        }
        (self.next, self.log_end, self.segment_is_intact) = (Some(segment.base), segment.base, true);
        self.counts.segments += 1;

        // A broker writes a batch before its index entries, so the indexes are read first.
        for kind in [FileKind::OffsetIndex, FileKind::TimeIndex] {
            let path = listing.file(segment.base, kind);
            let index = self.usable(Check::Indexes, &path, Index::read(&path, kind, segment.base));
            self.indexes.extend(index);
        }
        let path = listing.file(segment.base, FileKind::TransactionIndex);
        let aborted = self.usable(Check::Indexes, &path, indexes::aborted(&path));
        let reader = SegmentReader::open(&segment.log);
        if segment.is_gone() {
            self.cut_short = true;
            self.lose_track("a running broker replaced a segment");
        } else if let Err(source) = reader.and_then(|reader| self.batches(reader, segment, next_base, progress)) {
            self.errors.push(VerifyError::Io { path: segment.log.clone(), source });
            self.lose_track("a segment cannot be read");
        }
        if self.segment_is_intact {
            for index in self.indexes.drain(..) {
                index.finish(self.log_end, next_base.is_none(), &mut self.problems);
            }
            self.contents.end_segment(segment, aborted.as_deref(), &mut self.problems);
        } else {
            self.indexes.clear();
            self.contents.end_segment(segment, None, &mut self.problems);
        }
    }

    fn batches(
        &mut self,
        mut reader: SegmentReader,
        segment: &SegmentFile,
        next_base: Option<i64>,
        progress: &mut dyn FnMut(u64),
    ) -> io::Result<()> {
        let is_active = next_base.is_none();
        let mut reported = 0;
        while !self.stop.load(Ordering::Relaxed) {
            let (position, item) = reader.read()?;
            if position >= reported + PROGRESS_BYTES {
                reported = position;
                progress(position);
            }
            let malformed = |text| Problem::new(Check::Batch, &segment.log, position, None, text);
            match item {
                Item::Batch(batch) => {
                    self.batch(&batch, segment, position, next_base);
                    continue;
                }
                Item::End => {}
                Item::Zeros if is_active => {}
                Item::Zeros => self.damage(malformed("the rest of the file is zeros".to_owned())),
                Item::Malformed(text) => self.damage(malformed(text)),
                Item::Incomplete(bytes) => {
                    let mut problem = malformed(format!("the last {bytes} bytes are an incomplete batch"));
                    if is_active && self.listing.high_watermark <= Some(self.log_end) {
                        problem.advice = TORN_WRITE;
                    }
                    self.damage(problem);
                }
            }
            return Ok(());
        }
        self.cut_short = true;
        self.lose_track("the run was interrupted");
        Ok(())
    }

    fn batch(&mut self, batch: &LogBatch<'_>, segment: &SegmentFile, position: u64, next_base: Option<i64>) {
        let file = segment.log.as_path();
        self.counts.batches += u64::from(!batch.is_legacy());
        self.counts.old_batches += u64::from(batch.is_legacy());
        self.log_end = batch.next_offset().0;
        let (mut first, last) = (batch.base_offset().0, batch.last_offset().0);
        let problem = |rule: Check, text| Problem::new(rule, file, position, Some(batch.base_offset().0), text);
        if let Err(error) = batch.check_crc() {
            return self.damage(problem(Check::Checksum, error.fault.to_string()));
        }
        let unpacked = batch.unpacked(DECOMPRESSED_LIMIT);
        let records = match &unpacked {
            Ok(unpacked) => unpacked.records(),
            Err(error) => Err(error.clone()),
        };
        let records = match records {
            Ok(records) => records,
            Err(BatchError { fault: Fault::DecompressedTooLarge(_), .. }) => {
                self.lose_track("a batch is too large to decompress");
                self.next = Some(self.log_end);
                return;
            }
            Err(error) => return self.damage(problem(Check::Batch, error.to_string())),
        };
        self.counts.records += records.len() as u64;
        // In formats 0 and 1, the header has only the last offset.
        if batch.is_legacy()
            && let Some(record) = records.first()
        {
            first = record.offset.0;
        }
        if let Some(record) = records.iter().find(|record| record.offset.0 > last) {
            let text = format!("record offset {} is above the batch's last offset, {last}", record.offset);
            return self.damage(problem(Check::Batch, text));
        }
        if let Some(base) = next_base.filter(|base| last >= *base) {
            let text = format!("offsets {first} to {last} overlap the next segment, which starts at {base}");
            return self.damage(problem(Check::Offsets, text));
        }
        if last.saturating_sub(segment.base) > i32::MAX.into() {
            let text = format!("offset {last} is too far above the segment's base offset for an index entry");
            return self.damage(problem(Check::Offsets, text));
        }
        if let Some(next) = self.next.filter(|next| first < *next) {
            let text = format!("offsets {first} to {last} start below the next expected offset, {next}");
            return self.damage(problem(Check::Offsets, text));
        }

        if records.len() as u64 <= last.abs_diff(first) {
            self.gaps.last_compacted = Some(last);
        } else if self.next.is_some_and(|next| next < first) {
            self.gaps.last_compacted = Some(first - 1);
        }
        self.next = Some(self.log_end);
        if let Some(epoch) = leader_epoch(batch)
            && let Some(problem) = self.epochs.check(first, last, epoch)
            && self.problems.count(Check::Epochs) == 0
        {
            self.problems.add(problem);
        }
        for index in &mut self.indexes {
            index.take(batch, position, first);
        }
        self.contents.take(batch, &records, (file, position), &mut self.problems);
    }

    /// Applies the checks that need the end of the log.
    fn check_end(&mut self) {
        let (listing, problems) = (self.listing, &mut self.problems);
        match self.epochs.start() {
            None => problems.skip(Check::Epochs, "the file is absent or empty"),
            Some(start) if start > listing.start() => {
                problems.skip(Check::Epochs, "the file starts later than the log");
            }
            Some(_) => {}
        }
        if problems.count(Check::Epochs) == 0 {
            problems.extend(self.next.and_then(|end| self.epochs.check_end(end)));
        }
        if [listing.first_dirty, listing.high_watermark, listing.log_start] == [None; 3] {
            problems.skip(Check::Checkpoints, "the parent folder has none for this partition");
        }
        let unusable = match listing.first_dirty {
            None => Some("no entry in cleaner-offset-checkpoint"),
            Some(first_dirty) if self.next.is_some_and(|end| first_dirty > end) => {
                let text = format!("the cleaner checkpoint {first_dirty} is above the log end offset {}", self.log_end);
                let file = listing.parent.join(CLEANER);
                problems.add(Problem::new(Check::Checkpoints, &file, 0, Some(first_dirty), text));
                Some("the cleaner checkpoint is above the log end")
            }
            Some(first_dirty) => {
                self.contents.end_log(first_dirty, problems);
                None
            }
        };
        if let Some(reason) = unusable {
            problems.withdraw(reason, |problem| problem.check == Check::S13);
            problems.skip(Check::S13, reason);
            problems.skip(Check::N2, reason);
        }
        let lost = self.gaps.report(listing, self.next, problems);
        problems.withdraw("part of the log is missing", |problem| {
            matches!(problem.check, Check::Indexes | Check::Epochs | Check::Checkpoints | Check::S11)
                && problem.offset.is_some_and(|offset| lost.iter().any(|range| range.contains(&offset)))
        });
    }

    fn finish(mut self) -> Inspection {
        let listing = self.listing;
        if listing.segments.is_empty() {
            self.lose_track("the directory has no segment");
            Gaps::report_all(listing, &mut self.problems);
        } else {
            self.check_end();
        }
        if listing.is_metadata_log() {
            self.problems.advise_on_metadata_log();
        }
        Inspection {
            directory: listing.path.clone(),
            first_dirty: listing.first_dirty,
            high_watermark: listing.high_watermark,
            log_end: self.log_end,
            first_open: self.contents.transactions.first_open(),
            unfinished: self.unfinished,
            counts: Counts { keys: self.contents.keys.count() as u64, ..self.counts },
            log_start: listing.start(),
            problems: self.problems,
            errors: self.errors,
            cut_short: self.cut_short,
        }
    }
}
