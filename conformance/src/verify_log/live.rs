//! Checks a directory that a broker may be writing to.
//!
//! A scan is not atomic, so it can see a write or a segment swap half done. Such a finding is gone in the next scan, and
//! real damage is not. If the directory has changed, a violation is therefore reported only when two scans agree on it.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::VerifyError;
use super::checkpoints::Checkpoints;
use super::inspection::Inspection;
use super::listing::Listing;
use super::problems::Problem;
use super::scan::scan;

pub(super) const ATTEMPTS: usize = 5;
/// The time that a broker gets to finish a write.
const GRACE: Duration = Duration::from_millis(500);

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
        let has_doubts = inspection.problems.kept.iter().any(is_unconfirmed);
        if !(has_doubts || inspection.cut_short) || stop.load(Ordering::Relaxed) {
            return Ok(inspection);
        }
        if has_doubts {
            let renamed = path.metadata().and_then(|metadata| metadata.modified()).ok();
            let last_write = listing.files.values().map(|stamp| stamp.modified).max().flatten().max(renamed);
            std::thread::sleep(
                GRACE.saturating_sub(last_write.and_then(|time| time.elapsed().ok()).unwrap_or_default()),
            );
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
