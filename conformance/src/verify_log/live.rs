//! Checks a directory that a broker may be writing to.
//!
//! A scan is not atomic, so it can see a write or a segment swap half done. Such a finding is gone in the next scan, and
//! real damage is not. If the directory has changed, a violation is therefore reported only when two scans agree on it.
//!
//! The checkpoint of the high watermarks is a few seconds old. It can be above the end of a log that the broker has truncated
//! or created since then, so such a finding waits for the next checkpoint.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant, SystemTime};

use super::VerifyError;
use super::checkpoints::{Checkpoints, HIGH_WATERMARK};
use super::inspection::Inspection;
use super::listing::Listing;
use super::problems::Problem;
use super::scan::scan;

pub(super) const ATTEMPTS: usize = 5;
/// The time that a broker gets to finish a write.
const GRACE: Duration = Duration::from_millis(500);
/// Three times the default of `replica.high.watermark.checkpoint.interval.ms`.
const CHECKPOINT_LIMIT: Duration = Duration::from_secs(15);

/// Checks one partition directory. `progress` receives the bytes read and the total.
pub(crate) fn inspect(
    path: &Path,
    checkpoints: &mut Checkpoints,
    stop: &AtomicBool,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<Inspection, VerifyError> {
    let mut listing = Listing::read_any(path, checkpoints)?;
    let mut earlier: Vec<Problem> = Vec::new();
    let mut attempts = 0;
    loop {
        attempts += 1;
        let total = listing.segments.iter().map(|segment| segment.stamp.bytes).sum();
        let mut inspection = scan(&listing, stop, &mut |bytes| progress(bytes, total));
        let is_unconfirmed = |problem: &Problem| {
            let is_same = |old: &Problem| {
                (old.check, old.offset, old.position, &old.file)
                    == (problem.check, problem.offset, problem.position, &problem.file)
            };
            problem.check.is_fault() && !earlier.iter().any(is_same)
        };
        let last_write = listing.files.values().map(|stamp| stamp.modified).max().flatten().max(modified(path));
        let is_newer = last_write.is_some_and(|time| Some(time + GRACE) > listing.checkpointed);
        let may_be_stale = is_newer && inspection.high_watermark > Some(inspection.log_end);
        let has_doubts = may_be_stale || inspection.problems.kept.iter().any(is_unconfirmed);
        if !(has_doubts || inspection.cut_short) || stop.load(Ordering::Relaxed) {
            return Ok(inspection);
        }
        if may_be_stale {
            wait_for_checkpoint(&listing, last_write, stop);
        }
        if has_doubts {
            wait_for_writes(last_write);
        }
        let current = Listing::read_any(path, checkpoints)?;
        let offsets = |listing: &Listing| [listing.first_dirty, listing.high_watermark, listing.log_start];
        if current.files == listing.files && offsets(&current) == offsets(&listing) {
            return Ok(inspection);
        }
        if attempts == ATTEMPTS {
            inspection.cut_short |= inspection.problems.withdraw("the directory kept changing", is_unconfirmed);
            return Ok(inspection);
        }
        earlier.append(&mut inspection.problems.kept);
        listing = current;
    }
}

pub(super) fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().and_then(|metadata| metadata.modified()).ok()
}

/// A time in the future counts as now.
fn age(time: Option<SystemTime>) -> Duration {
    time.map_or(Duration::MAX, |time| time.elapsed().unwrap_or_default())
}

/// Lets a broker finish the change that it made at this time.
pub(super) fn wait_for_writes(last_write: Option<SystemTime>) {
    std::thread::sleep(GRACE.saturating_sub(age(last_write)));
}

/// Waits until the broker has checkpointed the high watermarks after `last_write`, or should have.
fn wait_for_checkpoint(listing: &Listing, last_write: Option<SystemTime>, stop: &AtomicBool) {
    let deadline = Instant::now() + CHECKPOINT_LIMIT.saturating_sub(age(last_write));
    // A broker deletes this file when it shuts down.
    let may_run = || listing.parent.join(".lock").exists();
    let is_stale = || modified(&listing.parent.join(HIGH_WATERMARK)) <= last_write.map(|time| time + GRACE);
    while may_run() && is_stale() && Instant::now() < deadline && !stop.load(Ordering::Relaxed) {
        std::thread::sleep(GRACE / 5);
    }
}
