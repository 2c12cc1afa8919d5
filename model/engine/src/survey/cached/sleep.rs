//! Sleep sets: steps that need not be taken, because their successors are already known.
//!
//! Suppose that the search first reaches a state from its parent by step `a`, and has already found the state to which
//! the parent's step `b` leads. That state is expanded earlier. If neither step changes an actor that the other reads,
//! `a` then `b` gives the same state as `b` then `a`, which is known by then. So `b` sleeps after `a`.
//!
//! Only duplicates are skipped. The states, their order and their paths stay the same, and sleeping steps are still counted.

use super::Node;
use crate::survey::space::Successors;
use crate::survey::visited::Mixed;

/// The maximum number of actors. `Footprint` and `Awake` have one bit per actor that is read, one per actor that is
/// changed, and the rest for events.
const ACTORS: u32 = 6;
const READ: u32 = (1 << ACTORS) - 1;
const CHANGED: u32 = READ << ACTORS;
const EVENTS: u32 = !(READ | CHANGED);

/// A bit set of the actors that an event reads, the actor that it may change, and the event itself. Events can share a
/// bit, which only makes the search skip fewer steps.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Footprint(u32);

impl Footprint {
    pub(super) const EVERYTHING: Self = Self(u32::MAX);

    pub(super) fn new(event: u32, actor: u8, also_reads: [u8; 2]) -> Self {
        let read = 1 << actor | 1 << also_reads[0] | 1 << also_reads[1];
        Self(read | 1 << actor << ACTORS | 1 << (2 * ACTORS + event % EVENTS.count_ones()))
    }

    /// Clears the bit for the changed actor if the step turned out not to change it.
    #[inline]
    pub(super) fn given(self, changes_actor: bool) -> Self {
        Self(self.0 & !(CHANGED * u32::from(!changes_actor)))
    }

    #[inline]
    pub(super) fn event_bit(self) -> u32 {
        self.0 & EVENTS
    }
}

/// The steps of a state that must be taken: those whose footprints have one of these bits.
#[derive(Clone, Copy, Default)]
pub(super) struct Awake(u32);

impl Awake {
    pub(super) const ALL: Self = Self(u32::MAX);

    /// Returns the steps that cannot be skipped after `step`: those that change an actor that it read or read an actor
    /// that it changed, and the deliveries of the messages that it `sent`.
    pub(super) fn after(step: Footprint, sent: impl Iterator<Item = Footprint>) -> Self {
        let conflicts = (step.0 & READ) << ACTORS | (step.0 & CHANGED) >> ACTORS;
        Self(sent.fold(conflicts, |bits, message| bits | message.event_bit()))
    }

    #[inline]
    pub(super) fn includes(self, step: Footprint) -> bool {
        self.0 & step.0 != 0
    }
}

/// Marks, in each new state, the steps that cannot be skipped because their successor from the parent state was not
/// found before this state.
pub(super) fn wake_later_steps(next: &mut Successors<Node>, new: &[bool]) {
    // A step that is not marked as new may still lead to the same new state as an earlier step of its parent.
    let (mut parent, mut new_keys) = (0, 0_u64);
    for ((step, key), new) in next.steps.iter_mut().zip(&next.keys).zip(new) {
        let key = 1 << Mixed::of(*key).shard();
        new_keys *= u64::from(std::mem::replace(&mut parent, step.parent) == step.parent);
        new_keys |= key * u64::from(*new);
        step.event_bit *= u32::from(new_keys & key != 0);
    }
    let mut later = 0;
    for (step, node) in next.steps.iter().zip(&mut next.nodes).rev() {
        later *= u32::from(std::mem::replace(&mut parent, step.parent) == step.parent);
        later |= step.event_bit;
        node.awake.0 |= later;
    }
}
