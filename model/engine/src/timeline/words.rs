//! The words of a single step, and the phrases by which users name a step.

use super::changes::{changes, keep_removed};
use super::{actor_lanes, arrival};
use crate::diagram::Diagram;
use crate::protocol::Protocol;
use crate::world::{Action, ActionOf, Envelope, WorldState};

/// A user's words for a step. Letter case and spacing do not matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase(String);

impl Phrase {
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase())
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Only whole words match, so "offset 1" is not in "offset 10".
    #[must_use]
    pub fn is_in(&self, line: &str) -> bool {
        let Self(text) = Self::new(line);
        let splits_word =
            |at: usize| text[..at].ends_with(char::is_alphanumeric) && text[at..].starts_with(char::is_alphanumeric);
        let mut places = text.match_indices(self.as_str());
        !self.0.is_empty() && places.any(|(at, _)| !splits_word(at) && !splits_word(at + self.0.len()))
    }

    #[must_use]
    pub fn is_among(&self, lines: &[String]) -> bool {
        lines.iter().any(|line| self.is_in(line))
    }
}

/// Every line that the explorer or a [`Timeline`](super::Timeline) has for a step: its action, its messages, its changes
/// and its notes.
///
/// They do not depend on the steps before it, so a search can compute them for each edge of its graph. Only a reference to
/// the number of a step differs from that in a whole path.
pub fn words<P: Protocol>(
    protocol: &P,
    before: &WorldState<P>,
    action: ActionOf<P>,
    after: &WorldState<P>,
) -> Vec<String> {
    let walk = [(before.clone(), Some(action)), (after.clone(), None)];
    let old = protocol.scene(&walk[..1]);
    let mut new = protocol.scene(&walk);
    keep_removed(&old, &mut new, 1);
    let mut lines = vec![protocol.describe_action(&action)];
    lines.extend(new.action.take());
    lines.extend(new.events.drain(..).map(|event| event.text));
    for line in changes(&old, &new) {
        lines.extend(each_change(&line));
        lines.push(line);
    }
    let diagram = protocol.diagram();
    if !diagram.shows_messages() {
        return lines;
    }
    let actors = actor_lanes(protocol);
    let lane = |id: u8, msg: &P::Msg| &actors[usize::from(diagram.lane(id, msg))];
    let text = |Envelope { src, msg, .. }: &Envelope<P::Msg>| {
        diagram.describe_sent(*src, msg).unwrap_or_else(|| protocol.describe_message(msg))
    };
    let mut earlier = before.network.to_vec();
    if let Action::Deliver(one) | Action::Drop(one) = &action {
        let is_lost = matches!(action, Action::Drop(_));
        lines.push(arrival(lane(one.src, &one.msg), lane(one.dst, &one.msg), &text(one), is_lost));
        take(&mut earlier, one);
    }
    for one in &after.network {
        if !take(&mut earlier, one) {
            lines.push(format!("to {}: {}", lane(one.dst, &one.msg), text(one)));
        }
    }
    lines
}

/// Repeats a row's name for each of its later changes, so that a phrase finds a change whatever else has changed.
fn each_change(line: &str) -> Vec<String> {
    let Some((row, parts)) = line.split_once(": ") else { return Vec::new() };
    parts.split("; ").skip(1).map(|part| format!("{row}: {part}")).collect()
}

/// Removes one copy of `item`. Returns false if there is none.
fn take<T: PartialEq>(from: &mut Vec<T>, item: &T) -> bool {
    let position = from.iter().position(|other| other == item);
    position.map(|at| from.remove(at)).is_some()
}
