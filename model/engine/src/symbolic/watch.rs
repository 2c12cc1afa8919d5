//! What the search does between units of work: it enforces the limits, and gives the breadth-first search its turns.

use super::{Search, Stop};
use crate::effort;
use crate::limits::{StopReason, resident_bytes};

/// The work between two checks of the limits. It takes about two milliseconds.
const WATCH_WORK: u64 = 1 << 15;
/// The work that the breadth-first search may do before saturation starts. It takes about half a second, and
/// reaches 12 to 15 steps with three brokers or members.
const HEAD_START: u64 = 4_500_000;
/// Covers what the process takes between two checks. The allocator maps memory in pieces of several megabytes.
const RESERVE_BYTES: usize = 8 << 20;
/// The judge allocates this much for each value at once.
const JUDGE_BYTES: usize = 8;

/// The part of the work that the breadth-first search gets after its head start. With previews, a tenth becomes a fortieth
/// until one of them has a violation.
#[derive(Clone, Copy)]
pub(crate) enum Share {
    Tenth,
    Half,
    /// Every wanted property is known to fail, so only the counterexamples are missing.
    All,
}

impl Search<'_> {
    #[inline]
    pub(super) fn tick(&mut self) -> Result<(), Stop> {
        if self.diagram.work < self.watch_at { Ok(()) } else { self.watch() }
    }

    pub(super) fn memory_limit(&self) -> usize {
        self.limits.memory_bytes.and_then(|limit| limit.try_into().ok()).unwrap_or(usize::MAX)
    }

    #[cold]
    fn watch(&mut self) -> Result<(), Stop> {
        self.observer.progress(self.progress_so_far());
        effort::spend(WATCH_WORK, |prices| prices.diagram_ns);
        let cut = self.limits.stopped().or(self.limits.exceeded(self.progress.unique));
        cut.map_or(Ok(()), |cut| Err(Stop::Cut(cut)))?;
        self.make_room()?;
        // During its turn, `early` is `None`.
        if let Some(mut breadth) = self.early.take() {
            while self.open != 0 && !breadth.has_visited_all() && breadth.next_work() <= self.breadth_budget() {
                self.deepen(&mut breadth, self.step_properties)?;
            }
            self.early = Some(breadth);
        }
        self.watch_at = self.diagram.work + WATCH_WORK;
        Ok(())
    }

    fn breadth_budget(&self) -> u64 {
        let work = self.diagram.work;
        let has_previews = self.preview_at.is_some();
        match (self.share)() {
            Share::All => u64::MAX,
            _ if has_previews && self.open & !self.proven == 0 => u64::MAX,
            Share::Half => HEAD_START + work,
            Share::Tenth if has_previews && self.open & self.proven != 0 => HEAD_START + work,
            Share::Tenth if has_previews => HEAD_START / 8 + work / 40,
            Share::Tenth => HEAD_START + work / 10,
        }
    }

    /// Stops the search if its tables cannot grow within the memory limit. The caches and the waiting breadth-first search
    /// only save time, so they get no more memory in the last quarter.
    fn make_room(&mut self) -> Result<(), Stop> {
        let resident = self.limits.memory_bytes.and_then(|_| resident_bytes()?.try_into().ok()).unwrap_or(0_usize);
        let needed = resident + self.diagram.growth() + self.values.growth() + self.values.len() * JUDGE_BYTES;
        let limit = self.memory_limit();
        if needed > limit - RESERVE_BYTES.min(limit / 8) {
            return Err(Stop::Cut(StopReason::Memory));
        }
        let mut room = (limit - limit / 4).saturating_sub(needed);
        if room == 0 {
            self.early = None;
        }
        for cache in self.diagram.caches().into_iter().chain(self.values.caches()) {
            room -= cache.grow(room);
        }
        Ok(())
    }
}
