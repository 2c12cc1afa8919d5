//! The work that `verify-log` does for each record: it collects keys, and compares two replicas. It is in this crate
//! because the replayer is built without optimisation.

mod keys;
mod replica;

use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};

pub use keys::Keys;
pub use replica::{Records, Replica, Source};

/// A comparison of two replicas' records.
pub struct Merge<'a> {
    names: &'a [String; 2],
    stop: &'a AtomicBool,
    /// Records that are the same in both replicas.
    pub equal: u64,
    /// Records that only one replica has, because of retention, compaction or lag.
    pub not_compared: u64,
    /// The offsets that one replica lacks just before one of its epochs starts, and that have an earlier epoch in the other.
    pub before_epochs: Vec<Range<i64>>,
}

impl<'a> Merge<'a> {
    /// The replicas have these `names` in messages. `stop` interrupts the comparison.
    #[must_use]
    pub fn new(names: &'a [String; 2], stop: &'a AtomicBool) -> Self {
        Self { names, stop, equal: 0, not_compared: 0, before_epochs: Vec::new() }
    }

    /// Returns the offset and a description. `open` opens the first or the second replica at its start.
    #[inline(never)]
    pub fn first_divergence<'r>(
        &mut self,
        open: &dyn Fn(usize) -> Replica<'r>,
    ) -> Result<Option<(i64, String)>, String> {
        let mut tombstones = [Keys::default(), Keys::default()];
        if let Some(found) = self.merge([open(0), open(1)], &mut tombstones)? {
            return Ok(Some(found));
        }
        for side in (0..2).filter(|side| tombstones[*side].count() > 0) {
            if let Some(offset) = open(1 - side).first_missed(&tombstones[side], self.stop)? {
                let text =
                    format!("only {} has the tombstone, and the other replica still has the value", self.names[side]);
                return Ok(Some((offset, text)));
            }
        }
        Ok(None)
    }

    /// Reads both logs in offset order, and returns the first divergence. For each replica, it collects in `tombstones` those
    /// that the other lacks, and that are the last record of their key.
    fn merge(
        &mut self,
        mut replicas: [Replica<'_>; 2],
        tombstones: &mut [Keys; 2],
    ) -> Result<Option<(i64, String)>, String> {
        // For each replica, the keys of the records that the other lacks. A later record with the same key shows that
        // compaction removed them.
        let mut unexplained = [Keys::default(), Keys::default()];
        let mut found: Option<(i64, String)> = None;
        while found.is_none() || unexplained.iter().any(|keys| keys.count() > 0) {
            if self.stop.load(Ordering::Relaxed) {
                return Err("the run was interrupted".to_owned());
            }
            let heads = [replicas[0].peek()?, replicas[1].peek()?];
            let sides = (0..2).filter_map(|side| Some((side, heads[side]?)));
            let Some((side, entry)) = sides.min_by_key(|(_, entry)| entry.offset) else { break };
            let follows_a_gap = replicas[side].advance(entry);
            let twin = heads[1 - side].filter(|twin| twin.offset == entry.offset);
            for key in [entry.key, twin.and_then(|twin| twin.key)].iter().flatten() {
                for keys in unexplained.iter_mut().chain(&mut *tombstones) {
                    keys.remove(*key);
                }
            }
            let other = &mut replicas[1 - side];
            let mut difference = None;
            if let Some(twin) = twin {
                other.advance(twin);
                difference = entry.difference(&twin);
                self.equal += u64::from(difference.is_none());
            } else if entry.offset < other.records.start
                || (heads[1 - side].is_none() && entry.offset >= other.records.end)
            {
                self.not_compared += 1;
                // This replica has a compacted gap beyond the other's log end. It may have held tombstones, which would
                // explain the records that only the other has.
                if follows_a_gap
                    && entry.offset > other.records.end
                    && !std::mem::replace(&mut other.missed_a_gap, true)
                {
                    unexplained[1 - side] = Keys::default();
                }
            } else {
                self.not_compared += 1;
                let epochs =
                    [other.last.and_then(|last| last.epoch), entry.epoch, heads[1 - side].and_then(|next| next.epoch)];
                if let Some(next) = heads[1 - side].filter(|next| entry.epoch.is_some() && entry.epoch < next.epoch)
                    && self.before_epochs.last().is_none_or(|range| range.end != next.offset)
                {
                    self.before_epochs.push(entry.offset..next.offset);
                }
                let fits =
                    |epoch| epochs.iter().flatten().is_sorted() && !other.source.has_epoch_ended(epoch, entry.offset);
                match entry.key {
                    _ if !entry.epoch.is_none_or(fits) => {
                        difference =
                            Some(format!("its leader epoch in {} does not fit the other log", self.names[side]));
                    }
                    Some(key) if entry.is_plain_value && found.is_none() => {
                        unexplained[side].insert(key, entry.offset);
                    }
                    Some(key) if entry.is_plain_tombstone => _ = tombstones[side].insert(key, entry.offset),
                    None if !other.source.is_compacted() => difference = Some(self.only_in(side)),
                    _ => {}
                }
            }
            found = found.or(difference.map(|text| (entry.offset, text)));
        }
        let first = (0..2).filter_map(|side| Some((unexplained[side].lowest_offset()?, side))).min();
        Ok(first.map(|(offset, side)| (offset, self.only_in(side))).or(found))
    }

    fn only_in(&self, side: usize) -> String {
        format!("only {} has the record, and no later record replaces it", self.names[side])
    }
}
