//! Recovery from a crash during a segment swap (`docs/protocols/compaction.md` 2.8, `LogLoader`).
//!
//! A swap's intermediate files only matter if the broker crashes. The model therefore treats the crash and the recovery
//! as one step, which names the last file operation that completed.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::batch::Batch;
use super::labels::{Label, Labels};
use super::log::Log;
use super::mutant::Mutant;
use super::recopy::{Output, swap};
use fencepost_engine::parts::bugs::Bugs;

/// The progress of a segment swap at the time of a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Moment {
    /// No swap was in progress.
    Between,
    /// The `.cleaned` files were written, and at least one still had that suffix.
    Cleaned,
    /// All new files were renamed to `.swap`, and the old segments were untouched.
    SwapNamed,
    /// The first old segment was renamed to `.deleted`.
    FirstDeleted,
    /// All old segments were renamed to `.deleted`.
    AllDeleted,
    /// The `.swap` files were renamed to their final names.
    Renamed,
}

impl Moment {
    /// All moments at which a swap is in progress.
    pub const WITHIN: [Self; 5] = [Self::Cleaned, Self::SwapNamed, Self::FirstDeleted, Self::AllDeleted, Self::Renamed];
}

/// Changes `log` to the result of recovering from a crash at `moment`, while `output` was being swapped in.
pub(super) fn recover_swap(log: &mut Log, output: &Output, moment: Moment, bugs: Bugs<Mutant>, labels: &mut Labels) {
    match moment {
        Moment::Between => return,
        Moment::Cleaned => {
            labels.mark(Label::CrashCleaned);
            return;
        }
        Moment::SwapNamed => labels.mark(Label::CrashSwap),
        Moment::FirstDeleted | Moment::AllDeleted => labels.mark(Label::CrashDeleted),
        Moment::Renamed => labels.mark(Label::CrashRenamed),
    }
    // Recovery infers the swap file's range from its batches. Old segments above that range survive unless already
    // renamed.
    let content_end = output.batches.last().map_or(output.base, Batch::next);
    let deleted = match moment {
        Moment::FirstDeleted => 1,
        Moment::AllDeleted | Moment::Renamed => output.sources.len(),
        _ => 0,
    };
    let above = |base: &&u8| **base >= content_end && **base != output.base;
    let back: SmallVec<u8, 6> = if bugs.has(Mutant::GroupsDescend) {
        // Mutant: old segments are renamed newest first, so a value can survive while its later tombstone does not.
        let there = output.sources.len() - deleted;
        output.sources.iter().take(there).filter(above).copied().collect()
    } else {
        output.sources.iter().skip(deleted).filter(above).copied().collect()
    };
    if back.is_empty() {
        swap(log, output);
        log.aborted.dedup();
        return;
    }
    let old = log.clone();
    swap(log, output);
    for base in &back {
        let at = old.segment_of(*base);
        let end = old.segment_end(at);
        let place = log.segments.partition_point(|segment| segment.base < *base);
        log.segments.insert(place, old.segments[at]);
        let place = log.batches.partition_point(|batch| batch.base < *base);
        log.batches.splice(place..place, old.batches_of(at).copied());
        log.aborted.extend(old.aborted.iter().copied().filter(|entry| (*base..end).contains(&entry.last)));
    }
    log.aborted.sort_unstable();
    log.aborted.dedup();
    labels.mark(Label::CrashSuffix);
}
