//! Orders the exhaustive searches: no fault, then one, then two, and so on.
//!
//! A set of faults is searched only after all its subsets have been exhausted, and their times estimate its own. Cheap
//! searches with few faults go first, and all sizes get equal time. A search that exceeds its time returns later with more.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::time::Duration;

const LEAST_TIME: Duration = Duration::from_millis(40);
/// One more fault takes about this many times as long, and a repeated search gets this many times its last time.
const GROWTH: u32 = 4;

/// The index of a size, and the level of each fault.
pub(super) type Point = (usize, Vec<usize>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rung {
    pub(super) point: Point,
    pub(super) estimate: Duration,
    /// True if the search must apply the fixes of all causes that were found.
    pub(super) all_fixes: bool,
    /// True if the search has run out of time before. It has already shown that there is no short violation.
    pub(super) late: bool,
}

impl Rung {
    pub(super) fn time(&self) -> Duration {
        (GROWTH * self.estimate).max(LEAST_TIME)
    }
}

pub(super) struct Ladder {
    /// The number of levels of each fault.
    levels: Vec<usize>,
    /// For each size, the searches by their cost, and the time spent.
    waiting: Vec<BinaryHeap<Reverse<(Duration, Rung)>>>,
    spent: Vec<Duration>,
    running: Vec<Point>,
    exhausted: BTreeMap<Point, Duration>,
}

impl Ladder {
    pub(super) fn new(sizes: usize, levels: Vec<usize>) -> Self {
        let (waiting, spent) = (vec![BinaryHeap::new(); sizes], vec![Duration::ZERO; sizes]);
        let mut ladder = Self { levels, waiting, spent, running: Vec::new(), exhausted: BTreeMap::new() };
        for size in 0..sizes {
            ladder.add(Rung {
                point: (size, vec![0; ladder.levels.len()]),
                estimate: Duration::ZERO,
                all_fixes: false,
                late: false,
            });
        }
        ladder
    }

    /// Adds a search, or returns one that must run again.
    pub(super) fn add(&mut self, rung: Rung) {
        self.skip(&rung);
        let faults = u32::try_from(rung.point.1.iter().sum::<usize>()).unwrap_or(u32::MAX);
        let cost =
            rung.estimate.max(LEAST_TIME / GROWTH).saturating_mul(3_u32.saturating_pow(faults + u32::from(rung.late)));
        self.waiting[rung.point.0].push(Reverse((cost, rung)));
    }

    pub(super) fn take(&mut self) -> Option<Rung> {
        let open = self.waiting.iter_mut().zip(&self.spent).filter(|(waiting, _)| !waiting.is_empty());
        let Reverse((_, rung)) = open.min_by_key(|(_, spent)| **spent)?.0.pop()?;
        self.running.push(rung.point.clone());
        Some(rung)
    }

    pub(super) fn charge(&mut self, rung: &Rung, time: Duration) {
        self.spent[rung.point.0] += time;
    }

    /// Gives up a search whose bounds are invalid, together with those that include its faults.
    pub(super) fn skip(&mut self, rung: &Rung) {
        self.running.retain(|point| *point != rung.point);
    }

    pub(super) fn finish(&mut self, rung: &Rung, time: Duration) {
        self.skip(rung);
        self.exhausted.insert(rung.point.clone(), time);
        let (size, levels) = &rung.point;
        let below_top: Vec<_> = (0..levels.len()).filter(|fault| levels[*fault] < self.levels[*fault]).collect();
        for fault in below_top {
            let mut next = levels.clone();
            next[fault] += 1;
            let subsets = (0..next.len()).filter(|other| next[*other] > 0).map(|other| {
                let mut subset = next.clone();
                subset[other] -= 1;
                self.exhausted.get(&(*size, subset))
            });
            if let Some(slowest) =
                subsets.collect::<Option<Vec<_>>>().and_then(|times| times.into_iter().max().copied())
            {
                self.add(Rung { point: (*size, next), estimate: 2 * slowest, all_fixes: false, late: false });
            }
        }
    }

    pub(super) fn is_done(&self) -> bool {
        (0..self.waiting.len()).all(|size| self.is_complete(size))
    }

    /// True if every valid combination of faults is exhausted for this size.
    pub(super) fn is_complete(&self, size: usize) -> bool {
        self.waiting[size].is_empty() && self.running.iter().all(|point| point.0 != size)
    }

    pub(super) fn exhausted(&self) -> impl Iterator<Item = &Point> {
        self.exhausted.keys()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_combination_waits_for_all_its_subsets() {
        let mut ladder = Ladder::new(1, vec![1, 2]);
        let mut order = Vec::new();
        while let Some(rung) = ladder.take() {
            order.push(rung.point.1.clone());
            if rung.point.1 == [0, 2] {
                assert!(!ladder.is_complete(0));
                ladder.skip(&rung);
            } else {
                ladder.finish(&rung, Duration::ZERO);
            }
        }
        assert_eq!(order, [[0, 0], [0, 1], [1, 0], [0, 2], [1, 1]]);
        assert!(ladder.is_done());
    }
}
