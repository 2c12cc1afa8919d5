//! The coverage labels of one step, for the private models.

use enumset::{EnumSet, EnumSetType};

use crate::engine::survey::ones;

/// A model adds its own `note_` methods to this type.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LabelSet<L: EnumSetType>(EnumSet<L>);

impl<L: EnumSetType> Default for LabelSet<L> {
    fn default() -> Self {
        Self(EnumSet::new())
    }
}

impl<L: EnumSetType> LabelSet<L> {
    pub(in crate::protocols) fn add(&mut self, label: L) {
        self.0 |= label;
    }

    pub(in crate::protocols) fn add_if(&mut self, applies: bool, label: L) {
        if applies {
            self.add(label);
        }
    }

    pub(in crate::protocols) fn has(self, label: L) -> bool {
        self.0.contains(label)
    }

    pub(in crate::protocols) fn iter(self) -> impl Iterator<Item = L> {
        self.0.iter()
    }

    /// The labels' positions in their enum.
    pub(in crate::protocols) fn numbers(self) -> Vec<u16> {
        ones(self.0.as_u64()).filter_map(|number| number.try_into().ok()).collect()
    }
}
