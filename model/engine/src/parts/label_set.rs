//! The coverage labels of one step.

use enumset::{EnumSet, EnumSetType};

/// The cases of a model's decision tables that one step has reached. No handler or property reads them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LabelSet<L: EnumSetType>(EnumSet<L>);

impl<L: EnumSetType> Default for LabelSet<L> {
    fn default() -> Self {
        Self(EnumSet::new())
    }
}

impl<L: EnumSetType> LabelSet<L> {
    /// Records that the step has reached `label`.
    #[inline]
    pub fn mark(&mut self, label: L) {
        self.0.insert(label);
    }

    #[inline]
    pub fn mark_if(&mut self, applies: bool, label: L) {
        if applies {
            self.mark(label);
        }
    }

    /// True if the step has reached `label`.
    pub fn has(self, label: L) -> bool {
        self.0.contains(label)
    }

    /// The labels, in the order of their enum.
    pub fn iter(self) -> impl Iterator<Item = L> {
        self.0.iter()
    }

    /// The labels' positions in their enum, which has at most 256.
    pub fn numbers(self) -> Vec<u16> {
        let mut numbers = Vec::new();
        for (base, mut word) in [0, 64, 128, 192].into_iter().zip(self.0.as_array::<4>()) {
            while word != 0 {
                numbers.push(base + u16::from(word.trailing_zeros().to_le_bytes()[0]));
                word &= word - 1;
            }
        }
        numbers
    }
}
