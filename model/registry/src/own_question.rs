//! Answers a question that a user's program asks of a configuration's states. `model/examples/own_question.rs` is such a program.

use std::any::type_name;
use std::sync::Arc;

use fencepost_engine::limits::Limits;
use fencepost_engine::protocol::Protocol;
use fencepost_engine::runs::Shortest;
use fencepost_engine::world::WorldState;

use super::{ModelInstance, Registry};

impl Registry {
    /// Finds the shortest path whose last step is `wanted`, and returns it with its configuration.
    ///
    /// `name` is any configuration of the model `P`, and can have changes, as in `replication/4.4/starter-2:chosen=1`.
    /// `wanted` receives the states before and after each step. Its first call has the initial state as both, so an invariant
    /// of the second state covers every state. Nothing is cached, so it may read any field.
    ///
    /// If the result has neither a path nor a cut, no such step exists within the bounds. The error says why the name is
    /// invalid, or that it belongs to another model.
    pub fn shortest_path<P: Protocol>(
        &self,
        name: &str,
        limits: &Limits,
        mut wanted: impl FnMut(&WorldState<P>, &WorldState<P>) -> bool,
    ) -> Result<(Arc<dyn ModelInstance>, Shortest), String> {
        let instance = self.resolve(name).map_err(|error| error.to_string())?;
        let other_model = || format!("{name} is not a configuration of the model {}", type_name::<P>());
        let mut has_other_states = false;
        let found = instance.shortest_path(limits, &mut |before, after| {
            let step = before.downcast_ref().zip(after.downcast_ref());
            has_other_states = step.is_none();
            step.is_none_or(|(before, after)| wanted(before, after))
        });
        if has_other_states { Err(other_model()) } else { Ok((instance, found)) }
    }
}
