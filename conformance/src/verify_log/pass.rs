//! The library's entry point: one scan, reduced to the findings that have a [`Rule`](super::Rule).

use std::io::ErrorKind;
use std::sync::atomic::{AtomicBool, Ordering};

use super::checkpoints::Checkpoints;
use super::listing::Listing;
use super::problems::{Check, Problem};
use super::scan::scan;
use super::{Directory, Finding, Report, VerifyError};

/// Reads the segments of `directory`. `progress` receives the number of bytes read so far; `stop` ends the run.
pub fn verify(directory: &Directory, stop: &AtomicBool, progress: &mut dyn FnMut(u64)) -> Result<Report, VerifyError> {
    let &Directory { ref path, ref segments, first_dirty, high_watermark, log_start, .. } = directory;
    let segment_gone = || VerifyError::Io { path: path.clone(), source: ErrorKind::NotFound.into() };
    let mut listing =
        Listing { first_dirty, high_watermark, log_start, ..Listing::read(path, &mut Checkpoints::default())? };
    listing.segments.retain(|file| segments.iter().any(|segment| segment.base == file.base));
    if listing.segments.len() < segments.len().max(1) {
        return Err(segment_gone());
    }
    let mut inspection = scan(&listing, stop, progress);
    if inspection.cut_short {
        return Err(if stop.load(Ordering::Relaxed) { VerifyError::Interrupted } else { segment_gone() });
    }
    if let Some(error) = inspection.errors.pop() {
        return Err(error);
    }
    let finding = |Problem { check, file, position, offset, text, .. }| match check {
        Check::Rule(rule) => Some(Finding { rule, file, position, offset, text }),
        _ => None,
    };
    Ok(Report { findings: inspection.problems.kept.into_iter().filter_map(finding).collect(), ..inspection.facts })
}
