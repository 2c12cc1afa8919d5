//! A path as plain data that no longer depends on the protocol's types. All text and pictures are made from it.

mod changes;
mod contrast;
mod words;

use serde::{Deserialize, Serialize};

use self::changes::{changes, keep_removed};
pub use self::words::{Phrase, words};
use crate::diagram::Diagram;
use crate::protocol::{Catalogue, Protocol, Walk};
use crate::repeat::Repetition;
use crate::scene::{Event, Harm, Scene, Status, last_step};
use crate::world::{Action, Envelope, World};

/// A path, ready to be shown.
///
/// It has what each step did and the scene after it, without the protocol's types. The text, the diagrams and the pages
/// are all drawn from it, so they agree. Frame `n` is the state after step `n`, so there is one frame more than there
/// are steps.
///
/// It has static names, so it can only be read from data that lives as long as the process.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Timeline {
    /// The columns of the sequence diagram: the actors, between the outside parties that the path has.
    pub(crate) lanes: Vec<String>,
    /// The initial state, then one frame per step.
    pub frames: Vec<Frame>,
    pub messages: Vec<Message>,
}

/// A step and the state after it.
#[derive(Debug, Default, Clone, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Frame {
    pub action: String,
    /// The lane of the actor that takes the step.
    pub(crate) lane: usize,
    /// The exchanges between two lanes that begin and end in this step, other than the outputs in the scene's events.
    pub(crate) arrows: Vec<(usize, usize)>,
    /// True if the path is a repetition under other rules, which do not allow this step.
    pub(crate) is_skipped: bool,
    /// The index of the message that arrives or is lost.
    pub message: Option<usize>,
    pub scene: Scene,
    /// The whole state as text.
    pub state: String,
    pub violations: Vec<Violation>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Message {
    pub(crate) src: usize,
    pub(crate) dst: usize,
    pub(crate) text: String,
    /// The text with the fields of every release. A fix that only adds a field leaves it unchanged.
    content: String,
    /// The number of the step that sent the message.
    pub sent: usize,
    /// The number of the step at which the message arrived or was lost. `None` if it is still in flight.
    pub(crate) ended: Option<usize>,
    pub(crate) lost: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Violation {
    pub id: &'static str,
    pub name: &'static str,
    pub statement: &'static str,
    /// The step that violated the property.
    pub since: usize,
    /// The violation in concrete values, as of step `since`. Its `delivery` is an index into [`Timeline::messages`].
    pub harm: Option<Harm>,
    /// True if the step only completes an earlier violation, as the response to a commit does.
    is_outcome: bool,
}

impl Timeline {
    /// Repeats a counterexample's actions in the fixed variant. The steps keep their numbers.
    pub fn with_fix<P: Catalogue>(protocol: &P, walk: &Walk<P>) -> Option<Self> {
        let world = World::new(protocol.fixed()?.1);
        let actions: Vec<_> = walk.iter().filter_map(|(_, action)| *action).collect();
        Some(Self::new(&world.protocol, &Repetition::aligned(&world, &actions)))
    }
}

fn actor_lanes<P: Protocol>(protocol: &P) -> Vec<String> {
    let mut lanes = protocol.diagram().lanes();
    if lanes.is_empty() {
        lanes.extend((0..).zip(protocol.actors()).map(|(id, _)| protocol.actor_name(id)));
    }
    lanes
}

fn arrival(src: &str, dst: &str, text: &str, is_lost: bool) -> String {
    if is_lost { format!("lost from {src} to {dst}: {text}") } else { format!("{dst} receives from {src}: {text}") }
}

/// Returns the lanes, and the index of the first actor's. An outside party that starts a step goes left of the actors.
fn lanes(actors: Vec<String>, scenes: &[Scene]) -> (Vec<String>, usize) {
    let mut lanes = Vec::new();
    for party in scenes.iter().flat_map(|scene| scene.cause.iter().chain(&scene.lane)) {
        if !lanes.contains(party) && !actors.contains(party) {
            lanes.push(party.clone());
        }
    }
    // The fixed run can meet the parties in another order.
    lanes.sort_by(|one, other| other.cmp(one));
    let first_actor = lanes.len();
    lanes.extend(actors);
    for scene in scenes {
        for party in scene.events.iter().filter_map(|event| event.to).chain(scene.targets.iter().map(String::as_str)) {
            if lanes.iter().all(|lane| lane != party) {
                lanes.push(party.to_owned());
            }
        }
    }
    (lanes, first_actor)
}

impl Timeline {
    /// A state without an action in the middle of `walk` stands for a step that is skipped.
    pub fn new<P: Protocol>(protocol: &P, walk: &Walk<P>) -> Self {
        let world = World::new(protocol.clone());
        let scenes: Vec<_> = (0..walk.len()).map(|step| protocol.scene(&walk[..=step])).collect();
        let diagram = protocol.diagram();
        let (lanes, first_actor) = lanes(actor_lanes(protocol), &scenes);
        let lane = |of_actor: u8| first_actor + usize::from(of_actor);
        let mut timeline = Self { lanes, frames: Vec::new(), messages: Vec::new() };
        // Each envelope of the network with the index of its message. Of two equal ones, the older arrives first.
        let mut in_flight: Vec<(Envelope<P::Msg>, usize)> = Vec::new();
        let take = |from: &mut Vec<(Envelope<P::Msg>, usize)>, envelope: &Envelope<P::Msg>| {
            from.iter().position(|(other, _)| other == envelope).map(|at| from.remove(at).1)
        };
        for (step, ((state, _), scene)) in walk.iter().zip(scenes).enumerate() {
            let walk = &walk[..=step];
            let mut frame = Frame { scene, state: format!("{state:#?}"), ..Frame::default() };
            match last_step(walk).map(|(_, action, _)| action) {
                None if step == 0 => frame.action += "initial state",
                None => (frame.action, frame.is_skipped) = ("this step cannot happen".to_owned(), true),
                Some(action @ Action::Timeout(id, timer)) => {
                    frame.action += protocol.describe_action(action).lines().next().unwrap_or_default();
                    frame.lane = lane(diagram.lane_of_timer(*id, timer));
                }
                Some(action @ (Action::Deliver(envelope) | Action::Drop(envelope))) if diagram.shows_messages() => {
                    let index = take(&mut in_flight, envelope).expect("only a message in flight arrives");
                    let message = &mut timeline.messages[index];
                    (message.ended, message.lost) = (Some(step), matches!(action, Action::Drop(_)));
                    (frame.lane, frame.message) = (message.dst, Some(index));
                    frame.action = timeline.arrival(index);
                }
                Some(_) => {}
            }
            let mut earlier = std::mem::take(&mut in_flight);
            let shown = if diagram.shows_messages() { &state.network[..] } else { &[] };
            for envelope in shown {
                let index = take(&mut earlier, envelope).unwrap_or_else(|| {
                    let [src, dst] = [envelope.src, envelope.dst].map(|id| lane(diagram.lane(id, &envelope.msg)));
                    let content = protocol.describe_message(&envelope.msg);
                    let text = diagram.describe_sent(envelope.src, &envelope.msg).unwrap_or_else(|| content.clone());
                    timeline.messages.push(Message { src, dst, text, content, sent: step, ended: None, lost: false });
                    timeline.messages.len() - 1
                });
                in_flight.push((*envelope, index));
            }
            let previous = timeline.frames.last();
            for claim in world.violations(state) {
                let known = previous.and_then(|frame| frame.violations.iter().find(|known| known.id == claim.id));
                frame.violations.push(known.cloned().unwrap_or_else(|| {
                    let harm = protocol.harm(walk, claim.id).map(|harm| Harm {
                        delivery: harm.delivery.map(|(at, result)| (in_flight[at].1, result)),
                        ..harm
                    });
                    let (id, name, statement) = (claim.id, claim.name(), claim.statement);
                    Violation { id, name, statement, since: step, harm, is_outcome: false }
                }));
            }
            timeline.push(frame);
        }
        timeline
    }

    /// Adds a frame, with what its scene says about the step.
    fn push(&mut self, mut frame: Frame) {
        let scene = &mut frame.scene;
        frame.action = scene.action.take().unwrap_or(frame.action);
        frame.lane = scene.lane.as_ref().map_or(frame.lane, |name| self.lane_named(name));
        frame.arrows.extend(scene.cause.iter().map(|cause| (self.lane_named(cause), frame.lane)));
        frame.arrows.extend(scene.targets.iter().map(|target| (frame.lane, self.lane_named(target))));
        frame.arrows.retain(|(from, to)| from != to);
        if let Some(previous) = self.frames.last() {
            let step = self.frames.len();
            keep_removed(&previous.scene, scene, step);
            for (id, harm) in std::mem::take(&mut scene.outcomes) {
                if let Some(earlier) = self.verdict(id) {
                    frame.violations.retain(|violation| violation.id != id);
                    frame.violations.push(Violation { since: step, harm: Some(harm), is_outcome: true, ..*earlier });
                }
            }
        }
        self.frames.push(frame);
    }

    #[must_use]
    pub fn steps(&self) -> usize {
        self.frames.len() - 1
    }

    #[must_use]
    pub fn has_pictures(&self) -> bool {
        !self.frames[0].scene.rows.is_empty()
    }

    /// Describes the arrival or the loss of a message.
    pub(crate) fn arrival(&self, index: usize) -> String {
        let Message { src, dst, text, lost, .. } = &self.messages[index];
        arrival(&self.lanes[*src], &self.lanes[*dst], text, *lost)
    }

    /// What a step changed, one line per replica or member. For step 0, this is the initial state.
    #[must_use]
    pub fn changes(&self, step: usize) -> Vec<String> {
        changes(self.frames[..step].last().map_or(&Scene::default(), |frame| &frame.scene), &self.frames[step].scene)
    }

    /// The step in words. A message that was overtaken says when it was sent.
    #[must_use]
    pub fn headline(&self, step: usize) -> String {
        let frame = &self.frames[step];
        let sent = frame.message.map(|index| self.messages[index].sent).filter(|sent| (1..step - 1).contains(sent));
        frame.action.clone() + &sent.map_or_default(|sent| format!(", sent at step {sent}"))
    }

    /// The messages that an actor sends in this step. A response is shown when it arrives, and also here if the step
    /// has no other effect.
    #[must_use]
    pub fn requests(&self, step: usize) -> Vec<String> {
        let frame = &self.frames[step];
        let is_shown = frame.message.is_none() || frame.scene.events.is_empty() && self.changes(step).is_empty();
        let sent = self.messages.iter().filter(|message| message.sent == step && is_shown);
        sent.map(|message| format!("to {}: {}", self.lanes[message.dst], message.text)).collect()
    }

    /// The messages in flight after a step, with their indices.
    pub(crate) fn in_flight(&self, step: usize) -> impl Iterator<Item = (usize, &Message)> {
        let all = self.messages.iter().enumerate();
        all.filter(move |(_, message)| message.sent <= step && message.ended.is_none_or(|ended| ended > step))
    }

    fn lane_named(&self, name: &str) -> usize {
        self.lanes.iter().position(|lane| lane == name).expect("every party has a lane")
    }

    /// The lanes between which an event of this frame travels, if it is an output.
    pub(crate) fn output(&self, frame: &Frame, event: &Event) -> Option<(usize, usize)> {
        Some((event.from.map_or(frame.lane, |from| self.lane_named(from)), self.lane_named(event.to?)))
    }

    /// The status of each lane after a step. Of a client's rows, the last one stands for its current process.
    pub(crate) fn statuses(&self, step: usize) -> Vec<Status> {
        let rows = &self.frames[step].scene.rows;
        let of = |lane: &String| rows.iter().rfind(|row| row.lane.as_ref().unwrap_or(&row.name) == lane);
        self.lanes.iter().map(|lane| of(lane).map_or_default(|row| row.status)).collect()
    }

    /// The first violation of the property with this id, or its outcome if the path goes on to show that.
    #[must_use]
    pub fn verdict(&self, property: &str) -> Option<&Violation> {
        let mut all = self.frames.iter().flat_map(|frame| &frame.violations).filter(|one| one.id == property);
        let first = all.next()?;
        Some(all.find(|next| next.since != first.since).filter(|next| next.is_outcome).unwrap_or(first))
    }

    /// Keeps each violation in all later frames, even if their states satisfy the property again.
    #[must_use]
    pub fn with_lasting_violations(mut self) -> Self {
        for step in 1..self.frames.len() {
            let mut earlier = self.frames[step - 1].violations.clone();
            earlier.retain(|old| self.frames[step].violations.iter().all(|new| new.id != old.id));
            self.frames[step].violations.extend(earlier);
        }
        self
    }

    /// The violation to explain at a step: that of the property `focus`, or else the most recent one.
    #[must_use]
    pub fn violation(&self, step: usize, focus: Option<&str>) -> Option<&Violation> {
        self.frames[step].violations.iter().rev().max_by_key(|violation| (Some(violation.id) == focus, violation.since))
    }

    /// Describes a violation in concrete values, to be shown at `step`. If the protocol gives no description, it quotes
    /// the violating step.
    #[must_use]
    pub fn explain(&self, step: usize, violation: &Violation) -> String {
        let since = violation.since;
        match &violation.harm {
            Some(harm) if since == step => harm.text.clone(),
            Some(harm) => format!("As of step {since}: {}", harm.text),
            None => {
                let lines = [vec![self.frames[since].action.clone()], self.changes(since)].concat();
                format!("Step {since} violates it: {}.", lines.join("; "))
            }
        }
    }
}
