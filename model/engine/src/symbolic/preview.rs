//! Judges the states that saturation has so far.
//!
//! Saturation goes deep first, so it has most violations long before it ends. If only their counterexamples are wanted, the
//! rest of it is needless. Until then, the breadth-first search would only waste its turns.

use super::{Search, Stop};
use crate::flags::PropertyFlags;

/// The work before the first look.
pub(super) const FIRST_WORK: u64 = 1 << 18;
/// Between two looks, saturation does this many times the work of the last one.
const PAUSE: u64 = 24;

impl Search<'_> {
    /// True if it is time to look at the node that is being saturated at this level. One value of the top level can take
    /// most of the time, so the level below it has looks too.
    #[inline]
    pub(super) fn is_preview_due(&self, level: usize) -> bool {
        level <= 1 && self.preview_at.is_some_and(|work| work <= self.diagram.work)
    }

    /// `values` are those of that node.
    #[cold]
    pub(super) fn preview(&mut self, level: usize, values: &[u32]) -> Result<(), Stop> {
        let base = self.diagram.stack.len();
        let start = self.diagram.work;
        self.diagram.stack.extend(values.iter().map(|value| (*value, self.growing[*value as usize].child)));
        let mut states = self.diagram.finish_unsorted(base);
        if level == 1 {
            self.diagram.push(self.top_value, states);
            states = self.diagram.finish(base);
        }
        let mut found = PropertyFlags::default();
        self.judge(states, [0, 0], &mut found)?;
        self.proven |= found.failed;
        self.preview_at = Some(self.diagram.work + PAUSE * (self.diagram.work - start));
        Ok(())
    }
}
