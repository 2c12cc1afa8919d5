//! Orders the exhaustive searches: no fault, then one, then two, and so on.
//!
//! A set of faults is searched only after all its subsets have been exhausted, and their times estimate its own. Cheap
//! searches with few kinds of fault go first, and all sizes get equal time. A search that exceeds its time returns later with
//! more. Part of the time is reserved for the fewest faults, because thousands of cheap larger sets would otherwise go first.
//!
//! The *opening* comes before all that: the combinations of up to three kinds of fault on the first size, which is the smallest.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::time::Duration;

const LEAST_TIME: Duration = Duration::from_millis(40);
/// One more fault takes about this many times as long, and a repeated search gets this many times its last time.
const GROWTH: u32 = 4;
/// One part in this many is reserved for the fewest faults.
const RESERVED: u32 = 3;
/// The opening combines this many kinds of fault, each at its lowest level.
const OPENING_KINDS: usize = 3;

/// The index of a size, and the level of each fault.
pub(super) type Point = (usize, Vec<usize>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rung {
    pub point: Point,
    pub estimate: Duration,
    /// True if the search must apply the fixes of all causes that were found.
    pub all_fixes: bool,
    /// True if the search has run out of time before. It has already shown that there is no short violation.
    pub late: bool,
}

fn is_in_opening((size, levels): &Point) -> bool {
    *size == 0 && levels.iter().all(|level| *level <= 1) && levels.iter().sum::<usize>() <= OPENING_KINDS
}

impl Rung {
    pub fn time(&self) -> Duration {
        (GROWTH * self.estimate).max(LEAST_TIME)
    }
}

/// The waiting searches of one size.
#[derive(Clone, Default)]
struct Queue {
    /// For each number of faults, the searches by their cost.
    by_faults: BTreeMap<usize, BinaryHeap<Reverse<(Duration, Rung)>>>,
    spent: Duration,
    /// The time that was granted to searches ahead of cheaper ones.
    granted: Duration,
}

impl Queue {
    fn push(&mut self, rung: Rung) {
        let levels = &rung.point.1;
        let (faults, kinds) = (levels.iter().sum(), levels.iter().map(|level| u32::from(*level > 0)).sum::<u32>());
        let cost =
            rung.estimate.max(LEAST_TIME / GROWTH).saturating_mul(3_u32.saturating_pow(kinds + u32::from(rung.late)));
        self.by_faults.entry(faults).or_default().push(Reverse((cost, rung)));
    }

    fn pop(&mut self) -> Option<Rung> {
        let firsts = || self.by_faults.iter().filter_map(|(faults, heap)| Some((&heap.peek()?.0, *faults)));
        let (((_, first), fewest), (_, mut faults)) = (firsts().next()?, firsts().min()?);
        if fewest < faults && self.granted + first.time() <= self.spent / RESERVED {
            (self.granted, faults) = (self.granted + first.time(), fewest);
        }
        let Reverse((_, rung)) = self.by_faults.get_mut(&faults)?.pop()?;
        Some(rung)
    }

    fn is_empty(&self) -> bool {
        self.by_faults.values().all(BinaryHeap::is_empty)
    }
}

pub struct Ladder {
    /// The number of levels of each fault.
    levels: Vec<usize>,
    /// One queue per size.
    waiting: Vec<Queue>,
    /// The searches of the opening. They are not in the first size's queue.
    opening: Queue,
    running: Vec<Point>,
    exhausted: BTreeMap<Point, Duration>,
}

impl Ladder {
    pub fn new(sizes: usize, levels: Vec<usize>) -> Self {
        let waiting = vec![Queue::default(); sizes];
        let mut ladder =
            Self { levels, waiting, opening: Queue::default(), running: Vec::new(), exhausted: BTreeMap::new() };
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
    pub fn add(&mut self, rung: Rung) {
        self.skip(&rung);
        self.queue_of(&rung).push(rung);
    }

    fn queue_of(&mut self, rung: &Rung) -> &mut Queue {
        if is_in_opening(&rung.point) { &mut self.opening } else { &mut self.waiting[rung.point.0] }
    }

    /// Like [`Self::take`], but only from the opening.
    pub fn take_opening(&mut self) -> Option<Rung> {
        let rung = self.opening.pop()?;
        self.running.push(rung.point.clone());
        Some(rung)
    }

    pub fn take(&mut self) -> Option<Rung> {
        let queues = std::iter::once(&mut self.opening).chain(&mut self.waiting);
        let rung = queues.filter(|queue| !queue.is_empty()).min_by_key(|queue| queue.spent)?.pop()?;
        self.running.push(rung.point.clone());
        Some(rung)
    }

    pub fn charge(&mut self, rung: &Rung, time: Duration) {
        self.queue_of(rung).spent += time;
    }

    /// Gives up a search whose bounds are invalid, together with those that include its faults.
    pub fn skip(&mut self, rung: &Rung) {
        self.running.retain(|point| *point != rung.point);
    }

    pub fn finish(&mut self, rung: &Rung, time: Duration) {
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

    pub fn is_done(&self) -> bool {
        (0..self.waiting.len()).all(|size| self.is_complete(size))
    }

    /// True if every valid combination of faults is exhausted for this size.
    pub fn is_complete(&self, size: usize) -> bool {
        let is_open = size == 0 && !self.opening.is_empty();
        !is_open && self.waiting[size].is_empty() && self.running.iter().all(|point| point.0 != size)
    }

    /// True if every valid combination of the opening is exhausted.
    pub fn has_finished_opening(&self) -> bool {
        self.opening.is_empty() && !self.running.iter().any(is_in_opening)
    }

    pub fn exhausted(&self) -> impl Iterator<Item = &Point> {
        self.exhausted.keys()
    }
}
