//! A script in a form that another program can read, even if a patch has changed the model's types.
//!
//! Each step has the names of its variant and its fields, and the model's words for it. A reader whose types fit those names
//! takes the step as it is. Any other looks among its own enabled actions for the same words, and then for the same variant.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use stateright::Model;

use super::{ABSENT, Script, roles};
use crate::protocol::{Catalogue, Protocol};
use crate::repeat::Repetition;
use crate::world::{Action, ActionOf, World};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NamedScript {
    roles: Vec<String>,
    steps: Vec<NamedStep>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct NamedStep {
    words: String,
    /// The action as JSON.
    fields: String,
}

impl NamedScript {
    pub fn of<P: Protocol>(script: &Script, protocol: &P) -> Self {
        let step = |action: &ActionOf<P>| NamedStep {
            words: if action.actor() == ABSENT { String::new() } else { protocol.describe_action(action) },
            fields: serde_json::to_string(action).expect("an action is plain data"),
        };
        Self { roles: roles(protocol).to_vec(), steps: script.actions(protocol).iter().map(step).collect() }
    }

    /// The same steps in this model. A step that the model lacks keeps its place, but can never be taken.
    pub fn read<P: Catalogue>(&self, world: &World<P>) -> Script {
        let parsed: Vec<Option<ActionOf<P>>> =
            self.steps.iter().map(|step| serde_json::from_str(&step.fields).ok()).collect();
        if let Some(actions) = parsed.iter().copied().collect::<Option<Vec<_>>>() {
            return Script::Own { actions: Arc::new(actions), roles: self.roles.clone().into() };
        }
        let mut repetition = Repetition::new(world);
        let mut enabled = Vec::new();
        world.actions(repetition.state(), &mut enabled);
        let impossible = enabled.first().copied().map(without_actor);
        let mut actions = Vec::new();
        for (step, parsed) in self.steps.iter().zip(parsed) {
            enabled.clear();
            world.actions(repetition.state(), &mut enabled);
            let action = parsed.or_else(|| step.closest(&world.protocol, &enabled));
            if let Some(action) = &action {
                repetition.repeat(action);
            }
            actions.extend(action.or(impossible));
        }
        Script::Own { actions: Arc::new(actions), roles: roles(&world.protocol) }
    }
}

impl NamedStep {
    fn closest<P: Protocol>(&self, protocol: &P, enabled: &[ActionOf<P>]) -> Option<ActionOf<P>> {
        if let Some(same) = enabled.iter().find(|action| protocol.describe_action(action) == self.words) {
            return Some(*same);
        }
        let wanted: Value = serde_json::from_str(&self.fields).ok()?;
        let with_fields =
            enabled.iter().map(|action| (action, serde_json::to_value(action).expect("an action is plain data")));
        let same_kind = with_fields.filter(|(_, fields)| kind(fields) == kind(&wanted));
        same_kind.max_by_key(|(_, fields)| equal_values(fields, &wanted)).map(|(action, _)| *action)
    }
}

fn without_actor<M, T>(mut action: Action<M, T>) -> Action<M, T> {
    match &mut action {
        Action::Timeout(id, _) => *id = ABSENT,
        Action::Deliver(sent) | Action::Drop(sent) => (sent.src, sent.dst) = (ABSENT, ABSENT),
    }
    action
}

/// The variant of an action, its actors, and the variant of its timer or its message.
fn kind(action: &Value) -> Option<(&str, [&Value; 2], &str)> {
    let name = variant(action)?;
    let inner = &action[name];
    if inner.is_array() {
        Some((name, [&inner[0], &inner[0]], variant(&inner[1])?))
    } else {
        // A model can have only one kind of message, which then is no variant.
        Some((name, [&inner["src"], &inner["dst"]], variant(&inner["msg"]).unwrap_or("")))
    }
}

fn variant(value: &Value) -> Option<&str> {
    match value {
        Value::String(name) => Some(name),
        Value::Object(fields) if fields.len() == 1 => fields.keys().next().map(String::as_str),
        _ => None,
    }
}

/// Counts the equal values in the fields that both have.
fn equal_values(one: &Value, other: &Value) -> usize {
    match (one, other) {
        (Value::Object(fields), Value::Object(_)) => {
            fields.iter().map(|(name, value)| equal_values(value, &other[name])).sum()
        }
        (Value::Array(items), Value::Array(others)) => {
            items.iter().zip(others).map(|(one, other)| equal_values(one, other)).sum()
        }
        _ => usize::from(one == other),
    }
}
