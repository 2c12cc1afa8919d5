//! What the application sees of a step, for the comparison of two designs.

use fencepost_engine::outcome::Output;
use fencepost_engine::world::{ActionOf, WorldState};

use super::display::text::told;
use crate::{Consumer, Done};

/// The result of a call of the application, or else the offset that it commits.
pub(super) fn of_step(
    model: &Consumer,
    before: &WorldState<Consumer>,
    action: &ActionOf<Consumer>,
    after: &WorldState<Consumer>,
) -> Option<Output> {
    let Done::Consumer(effect) = model.done(before, action)? else { return None };
    let result = if effect.exception.is_some() {
        "ended by an exception"
    } else if !effect.records.is_empty() {
        "answered with records"
    } else if effect.moved.is_some() || effect.found.is_some() {
        "given a new position"
    } else {
        let (offset, ..) = after.actors.client.committed;
        let is_new = offset != before.actors.client.committed.0;
        return is_new.then(|| Output::new("an offset", "committed", format!("the consumer commits offset {offset}")));
    };
    let subject = if effect.records.is_empty() { "the consumer " } else { "" };
    Some(Output::new("a poll", result, format!("{subject}{}", told(&effect).join(", and "))))
}
