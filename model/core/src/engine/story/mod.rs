//! A path as plain data that no longer depends on the protocol's types. All text and pictures are made from it.

mod changes;

use self::changes::{changes, keep_removed};
use crate::engine::protocol::{Exported, Protocol, Walk};
use crate::engine::repeat::Repetition;
use crate::engine::scene::{Harm, Scene, last_step};
use crate::engine::world::{Action, Envelope, World};

/// A path, ready to be shown.
#[derive(Debug)]
pub struct Story {
    /// The columns of the sequence diagram.
    pub(crate) lanes: Vec<String>,
    /// The initial state, then one frame per step.
    #[doc(hidden)]
    pub frames: Vec<Frame>,
    #[doc(hidden)]
    pub messages: Vec<Message>,
}

/// A step and the state after it.
#[derive(Debug, Default)]
#[doc(hidden)]
pub struct Frame {
    pub action: String,
    /// The lane of the actor that takes the step.
    pub(crate) lane: u8,
    /// The index of the message that arrives or is lost.
    pub message: Option<usize>,
    pub scene: Scene,
    /// The whole state as text.
    pub state: String,
    pub violations: Vec<Violation>,
}

#[derive(Debug)]
#[doc(hidden)]
pub struct Message {
    pub(crate) src: u8,
    pub(crate) dst: u8,
    pub(crate) text: String,
    /// The number of the step that sent the message.
    pub sent: usize,
    /// The number of the step at which the message arrived or was lost. `None` if it is still in flight.
    pub(crate) ended: Option<usize>,
    pub(crate) lost: bool,
}

#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Violation {
    pub id: &'static str,
    pub(crate) name: &'static str,
    pub(crate) statement: &'static str,
    /// The step that violated the property.
    pub since: usize,
    /// The violation in concrete values, as of step `since`. Its `delivery` is an index into [`Story::messages`].
    pub harm: Option<Harm>,
}

/// A counterexample's actions, repeated in the fixed variant.
#[derive(Debug)]
#[expect(clippy::exhaustive_structs, reason = "hidden")]
pub struct FixedStory {
    #[doc(hidden)]
    pub variant: &'static str,
    /// The repeated path. Its steps have the same numbers as the counterexample's.
    #[doc(hidden)]
    pub story: Story,
}

impl FixedStory {
    pub(crate) fn new<P: Exported>(protocol: &P, walk: &Walk<P>) -> Option<Self> {
        let (variant, fixed) = protocol.fixed()?;
        let world = World::new(fixed);
        let actions: Vec<_> = walk.iter().filter_map(|(_, action)| *action).collect();
        Some(Self { variant, story: Story::new(&world.protocol, &Repetition::aligned(&world, &actions)) })
    }
}

impl Story {
    /// A state without an action in the middle of `walk` stands for a step that is skipped.
    pub(crate) fn new<P: Protocol>(protocol: &P, walk: &Walk<P>) -> Self {
        let world = World::new(protocol.clone());
        let mut story = Self { lanes: protocol.lanes(), frames: Vec::new(), messages: Vec::new() };
        // Each envelope of the network with the index of its message. Of two equal ones, the older arrives first.
        let mut in_flight: Vec<(Envelope<P::Msg>, usize)> = Vec::new();
        let take = |from: &mut Vec<(Envelope<P::Msg>, usize)>, envelope: &Envelope<P::Msg>| {
            from.iter().position(|(other, _)| other == envelope).map(|at| from.remove(at).1)
        };
        for (step, (state, _)) in walk.iter().enumerate() {
            let walk = &walk[..=step];
            let mut frame = Frame { scene: protocol.scene(walk), state: format!("{state:#?}"), ..Frame::default() };
            match last_step(walk).map(|(_, action, _)| action) {
                None => frame.action += if step == 0 { "initial state" } else { "this step cannot happen" },
                Some(action @ Action::Timeout(id, timer)) => {
                    frame.action += protocol.describe_action(action).lines().next().unwrap_or_default();
                    frame.lane = protocol.lane_of_timer(*id, timer);
                }
                Some(action @ (Action::Deliver(envelope) | Action::Drop(envelope))) => {
                    let index = take(&mut in_flight, envelope).expect("only a message in flight arrives");
                    let message = &mut story.messages[index];
                    (message.ended, message.lost) = (Some(step), matches!(action, Action::Drop(_)));
                    (frame.lane, frame.message) = (message.dst, Some(index));
                    frame.action = story.arrival(index);
                }
            }
            let mut earlier = std::mem::take(&mut in_flight);
            for envelope in &state.network {
                let index = take(&mut earlier, envelope).unwrap_or_else(|| {
                    let [src, dst] = [envelope.src, envelope.dst].map(|id| protocol.lane(id, &envelope.msg));
                    let text = protocol.describe_message(&envelope.msg);
                    story.messages.push(Message { src, dst, text, sent: step, ended: None, lost: false });
                    story.messages.len() - 1
                });
                in_flight.push((*envelope, index));
            }
            let previous = story.frames.last();
            for claim in world.violations(state) {
                let known = previous.and_then(|frame| frame.violations.iter().find(|known| known.id == claim.id));
                frame.violations.push(known.cloned().unwrap_or_else(|| {
                    let harm = protocol.harm(walk, claim.id).map(|harm| Harm {
                        delivery: harm.delivery.map(|(at, result)| (in_flight[at].1, result)),
                        ..harm
                    });
                    Violation { id: claim.id, name: claim.name(), statement: claim.statement, since: step, harm }
                }));
            }
            if let Some(previous) = previous {
                keep_removed(&previous.scene, &mut frame.scene, step);
            }
            story.frames.push(frame);
        }
        story
    }

    #[doc(hidden)]
    #[must_use]
    pub fn steps(&self) -> usize {
        self.frames.len() - 1
    }

    #[doc(hidden)]
    #[must_use]
    pub fn has_pictures(&self) -> bool {
        !self.frames[0].scene.rows.is_empty()
    }

    /// Describes the arrival or the loss of a message.
    pub(crate) fn arrival(&self, index: usize) -> String {
        let Message { src, dst, text, lost, .. } = &self.messages[index];
        let (src, dst) = (&self.lanes[usize::from(*src)], &self.lanes[usize::from(*dst)]);
        if *lost { format!("lost from {src} to {dst}: {text}") } else { format!("{dst} receives from {src}: {text}") }
    }

    /// What a step changed, one line per replica or member. For step 0, this is the initial state.
    #[doc(hidden)]
    #[must_use]
    pub fn changes(&self, step: usize) -> Vec<String> {
        changes(
            self.frames[..step].last().map_or(&Scene::default(), |frame| &frame.scene),
            &self.frames[step].scene,
            false,
        )
    }

    /// How the state after a step differs in `other`, one line per replica or member.
    #[doc(hidden)]
    #[must_use]
    pub fn differences(&self, other: &Self, step: usize) -> Vec<String> {
        changes(&self.frames[step].scene, &other.frames[step].scene, true)
    }

    /// Keeps each violation in all later frames, even if their states satisfy the property again.
    #[doc(hidden)]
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
    #[doc(hidden)]
    #[must_use]
    pub fn violation(&self, step: usize, focus: Option<&str>) -> Option<&Violation> {
        self.frames[step].violations.iter().rev().max_by_key(|violation| (Some(violation.id) == focus, violation.since))
    }

    /// Describes a violation in concrete values, to be shown at `step`. If the protocol gives no description, it quotes
    /// the violating step.
    #[doc(hidden)]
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
