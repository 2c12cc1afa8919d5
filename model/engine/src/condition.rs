//! Events after which some properties are no longer claimed, such as an unclean election.
//!
//! A property is trivially true after such an event. A run records that it happened, so that its reports can say which
//! properties were not checked throughout.

use super::protocol::Protocol;
use super::world::{World, WorldState};

type Test<P> = fn(&World<P>, &WorldState<P>) -> bool;

/// An assumption of some properties that an event, such as an unclean election, has not happened.
pub struct Condition<P: Protocol> {
    pub scope: ConditionScope,
    pub is_left: fn(&World<P>, &WorldState<P>) -> bool,
}

/// Where a condition switches properties off, and which ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConditionScope {
    /// Completes "not checked ...", for example "after an unclean election".
    pub outside: &'static str,
    /// The ids of the properties.
    pub properties: &'static [&'static str],
}

impl<P: Protocol> Condition<P> {
    /// Creates a condition. `is_left` must return true in the states after the excluded event. Like a property, it may
    /// read only the parts of a state that [`Reads`](super::reads::Reads) declares.
    pub const fn new(
        outside: &'static str,
        properties: &'static [&'static str],
        is_left: fn(&World<P>, &WorldState<P>) -> bool,
    ) -> Self {
        Self { scope: ConditionScope { outside, properties }, is_left }
    }

    /// True if the condition's properties are not claimed in this state. Each of them must call this in both
    /// [`holds`](super::protocol::Claim::holds) and [`applies`](super::protocol::Claim::applies).
    #[inline]
    pub fn excuses(&self, world: &World<P>, state: &WorldState<P>) -> bool {
        (self.is_left)(world, state) && !world.protocol.conditions().is_empty()
    }
}

/// Evaluates the test for one bit of [`Counted::applied`](super::runs::Counted::applied). The low bits test the
/// properties' preconditions. Each further bit tests whether one condition's excluded event has happened.
#[inline]
pub(crate) fn observation<P: Protocol>(protocol: &P, bit: usize) -> Option<Test<P>> {
    let claims = protocol.properties();
    let left = || protocol.conditions().get(bit - claims.len()).map(|condition| condition.is_left);
    claims.get(bit).map(|claim| claim.applies).or_else(left)
}
