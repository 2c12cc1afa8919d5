//! The search over pairs of a state and a position in the plot.

use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Instant;

use foldhash::HashMap;
use foldhash::fast::FixedState;
use hashbrown::HashTable;

use super::graph::{Edge, Graph, Marks, Node, Run, Sighting, narrow};
use super::{Plot, State, Stepper, Turn};
use crate::flags::{PropertyFlags, ones};
use crate::limits::{Limits, Progress, StopReason};
use crate::runs::{Cost, Counted};
use crate::verbs::{By, Deviation, Move, Obstacle, Since};

/// The memory is measured once per this many states.
const STATES_PER_MEASUREMENT: usize = 4096;
/// What a node can still need beyond its measured memory: while a table grows, and while the runs are chosen.
const RESERVED_BYTES_PER_NODE: u64 = 24;

#[derive(Clone, Debug)]
pub struct Played {
    pub counted: Counted,
    /// For each violated property, the shortest run that has the violation and tells as much of the story as any such run.
    pub violations: BTreeMap<usize, Run>,
    /// The shortest run that tells as much of the story as possible, and then comes to rest.
    pub calm: Run,
    /// The index of the line that no run takes. `None` also if the search was cut short.
    pub stuck: Option<usize>,
    /// The first step that a limit of the model has kept some run from taking.
    pub blocked: Option<Blocked>,
    /// The lines that happened without a step of the model, each with the reason why it has no effect.
    pub idle: BTreeMap<usize, String>,
    /// The lines at which the story's release did something else than the model does in some run.
    pub deviations: BTreeMap<usize, Since>,
    /// True if a state of some run has other successors in the plot's baseline.
    pub differs: bool,
    /// One for each of [`Plot::sought`].
    pub sightings: Vec<Sighting>,
}

#[derive(Clone, Debug)]
pub struct Blocked {
    /// The index of the next line.
    pub position: usize,
    /// The routine step. `None` if the step is the line's own.
    pub routine: Option<Move>,
    pub reason: String,
}

/// A step into a later position: the node that it leaves, its action, and the next state.
type Entry = (u32, Option<u16>, State);

/// A step's words by their addresses, which are much faster to compare. Equal words at two addresses only cost an entry.
type Identity = Vec<usize>;

fn identify(step: &Move, identity: &mut Identity) {
    identity.extend([step.arguments.len(), usize::from(step.is_routine)]);
    for word in [step.verb, step.at, step.from].iter().chain(&step.arguments) {
        identity.extend([word.as_ptr().addr(), word.len()]);
    }
    if let Some(effect) = &step.effect {
        identify(effect, identity);
    }
}

/// The states of one position, numbered from 0.
#[derive(Default)]
struct States {
    all: Vec<State>,
    /// Each number with a part of its state's hash, so that the table can grow without reading the states.
    numbers: HashTable<(u32, u32)>,
}

impl States {
    fn number(&mut self, state: &State) -> u32 {
        let (all, hash) = (&mut self.all, (FixedState::default().hash_one(state) >> 32) as u32);
        let widened = |hash: u32| u64::from(hash) << 32 | u64::from(hash);
        let is_same = |(at, other): &(u32, u32)| *other == hash && all[*at as usize] == *state;
        let entry = self.numbers.entry(widened(hash), is_same, |(_, hash)| widened(*hash));
        let (number, _) = *entry.or_insert((narrow(all.len()), hash)).get();
        if number as usize == all.len() {
            all.push(*state);
        }
        number
    }
}

#[derive(Default)]
struct Deviations {
    by_line: BTreeMap<usize, Since>,
    /// The one that has not ended.
    open: Option<Since>,
}

impl Deviations {
    fn note(&mut self, line: usize, deviation: Option<Deviation>) {
        match deviation {
            Some(Deviation::Begins(since)) => self.open = Some(*self.by_line.entry(line).or_insert(since)),
            Some(Deviation::Ends) => self.open = None,
            None => {}
        }
    }
}

struct Search<'a> {
    model: &'a mut dyn Stepper,
    plot: &'a Plot<'a>,
    limits: &'a Limits,
    graph: Graph,
    flags: PropertyFlags,
    entries: Vec<Vec<Entry>>,
    /// What each step does at the current position.
    turns: HashMap<Identity, Turn>,
    identity: Identity,
    /// The indices of the entered state's actions that are due, and what each does.
    moves: Vec<(usize, Turn)>,
    blocked: Option<Blocked>,
    idle: BTreeMap<usize, String>,
    deviations: Deviations,
    /// For each of [`Plot::sought`], the steps that have its words.
    marks: Vec<Marks>,
}

pub(crate) fn play(model: &mut dyn Stepper, plot: &Plot<'_>, limits: &Limits) -> Played {
    let (start, end) = (Instant::now(), plot.lines.len());
    let (graph, flags, turns, identity, moves, blocked, idle, deviations) = Default::default();
    let entries = vec![Vec::new(); end + 1];
    let marks = vec![Marks::default(); plot.sought.len()];
    let mut search =
        Search { model, plot, limits, graph, flags, entries, turns, identity, moves, blocked, idle, deviations, marks };
    let all_phases = AssertUnwindSafe(|| (0..=end).try_for_each(|position| search.phase(position)));
    let cut = catch_unwind(all_phases).map_or(Some(StopReason::Panicked), Result::err);
    let Search {
        mut graph, flags: PropertyFlags { failed, applied }, blocked, idle, deviations, entries, marks, ..
    } = search;
    drop(entries);
    graph.told.sort_by_key(|(from, _)| *from);
    let reached = graph.nodes.last().map_or(0, |node| node.position as usize);
    let (calm, depth) = graph.calmest();
    let violations = ones(failed).map(|property| (property, graph.violating(property, end - 1))).collect();
    let sightings = marks.iter().map(|marks| graph.sighting(marks)).collect();
    let edges = graph.routine.iter().chain(graph.told.iter().map(|(_, edge)| edge));
    let generated = 1 + edges.filter(|edge| (edge.to as usize) < graph.nodes.len()).count() as u64;
    let progress = Progress { unique: graph.nodes.len() as u64, generated, depth: depth as u64 };
    let counted = Counted { progress, failed, applied, ignored: None, cut, cost: Cost::since(start) };
    let stuck = (cut.is_none() && reached < end).then_some(reached);
    let deviations = deviations.by_line.into_iter().filter(|(_, since)| (plot.is_before)(since.release)).collect();
    Played { counted, violations, calm, stuck, blocked, idle, deviations, differs: false, sightings }
}

impl Search<'_> {
    /// Adds the states that routine steps reach before a line, and then takes that line.
    fn phase(&mut self, position: usize) -> Result<(), StopReason> {
        let (first, line, mut states) = (self.graph.nodes.len(), self.plot.lines.get(position), States::default());
        if position == 0 {
            states.number(&State::default());
        }
        for (from, action, state) in std::mem::take(&mut self.entries[position]) {
            self.graph.told.push((from, Edge { to: narrow(first) + states.number(&state), action }));
        }
        self.turns.clear();
        let waits = line.is_none_or(|line| line.waits);
        while let Some(&state) = states.all.get(self.graph.nodes.len() - first) {
            let node = self.graph.nodes.len();
            self.model.enter(&state);
            let PropertyFlags { failed, applied } =
                self.model.flags(PropertyFlags { failed: u64::MAX, applied: !self.flags.applied });
            let first_edge = narrow(self.graph.routine.len());
            self.graph.nodes.push(Node { violated: failed, position: narrow(position), first_edge, is_at_rest: false });
            self.flags = PropertyFlags { failed: self.flags.failed | failed, applied: self.flags.applied | applied };
            self.expand(node, &state, Some((first, &mut states)), !waits);
            self.check_limits(node + 1)?;
        }
        self.graph.mark_rest(first);
        let Some(line) = line else { return Ok(()) };
        let ready = (first..).zip(&states.all).filter(|(node, _)| !waits || self.graph.nodes[*node].is_at_rest);
        let ready: Vec<_> = ready.map(|(node, _)| narrow(node)).collect();
        let state_of = |node: u32| &states.all[node as usize - first];
        for &node in ready.iter().filter(|_| waits) {
            self.model.enter(state_of(node));
            self.expand(node as usize, state_of(node), None, true);
            self.check_limits(node as usize)?;
        }
        // One step tells at most two lines.
        let is_stuck = self.entries[position + 1..].iter().take(2).all(Vec::is_empty);
        if let Some(event) = line.event.filter(|_| is_stuck) {
            self.without_step(position, event, ready.iter().map(|node| (*node, *state_of(*node))));
        }
        Ok(())
    }

    /// No run has a step for this line. It happens where it would change nothing, or else it may have met a limit.
    fn without_step(
        &mut self,
        position: usize,
        (verb, arguments): (&str, &[&str]),
        ready: impl Iterator<Item = (u32, State)>,
    ) {
        let mut limit = None;
        for (node, state) in ready {
            self.model.enter(&state);
            let Obstacle { by, reason, .. } =
                self.model.obstacle(verb, arguments).in_release(self.plot.is_before, self.deviations.open);
            match by {
                By::NoEffect => {
                    self.entries[position + 1].push((node, None, state));
                    self.idle.entry(position).or_insert(reason);
                }
                By::Limit => limit = limit.or(Some(reason)),
                By::Check(_) | By::Story => {}
            }
        }
        if self.blocked.is_none() && !self.idle.contains_key(&position) {
            self.blocked = limit.map(|reason| Blocked { position, routine: None, reason });
        }
    }

    /// Takes the steps of the entered state. The routine ones need `phase`: its first node, and its states.
    fn expand(&mut self, node: usize, state: &State, mut phase: Option<(usize, &mut States)>, may_tell: bool) {
        let Self { model, plot, graph, entries, turns, identity, moves, blocked, deviations, marks, .. } = self;
        let position = graph.nodes[node].position as usize;
        if may_tell && plot.lines[position].event.is_none() {
            entries[position + 1].push((narrow(node), None, *state));
        }
        let mut first_blocked = None;
        model.moves(&mut |index, step| {
            identity.clear();
            identify(step, identity);
            let turn = turns.get(&identity[..]).copied();
            let turn = turn.unwrap_or_else(|| *turns.entry(identity.clone()).or_insert((plot.turn)(position, step)));
            let is_due = match turn {
                Turn::Waits => false,
                Turn::Routine => phase.is_some(),
                Turn::Tells(_) => may_tell,
            };
            match index {
                Some(index) if is_due => {
                    deviations.note(position, step.deviation);
                    moves.push((index, turn));
                }
                None if is_due && blocked.is_none() && first_blocked.is_none() => {
                    first_blocked = Some((step.clone(), turn));
                }
                _ => {}
            }
        });
        if let Some((step, turn)) = first_blocked {
            *blocked = Some(Blocked {
                position,
                reason: model.limit(&step),
                routine: (turn == Turn::Routine).then_some(step),
            });
        }
        for (index, turn) in moves.drain(..) {
            let action = u16::try_from(index).expect("a state has few actions");
            if !plot.sought.is_empty() {
                let told = if let Turn::Tells(lines) = turn { position + lines } else { position };
                let words = model.words(index);
                for (sought, marks) in plot.sought.iter().zip(marks.iter_mut()) {
                    if told >= sought.from_line && sought.phrase.is_among(&words) {
                        marks.insert((narrow(node), action));
                    }
                }
            }
            let (action, next) = (Some(action), model.take(index));
            match (turn, &mut phase) {
                (Turn::Tells(lines), _) => entries[position + lines].push((narrow(node), action, next)),
                (_, Some((first, states))) => {
                    graph.routine.push(Edge { to: narrow(*first) + states.number(&next), action });
                }
                (_, None) => unreachable!("a routine step is due only in a phase"),
            }
        }
    }

    fn check_limits(&self, states: usize) -> Result<(), StopReason> {
        let cut = if states % STATES_PER_MEASUREMENT == 1 {
            let reserved = self.graph.nodes.len() as u64 * RESERVED_BYTES_PER_NODE;
            let memory_bytes = self.limits.memory_bytes.map(|limit| limit.saturating_sub(reserved));
            Limits { memory_bytes, ..self.limits.clone() }.reached(states as u64)
        } else {
            self.limits.exceeded(states as u64)
        };
        cut.map_or(Ok(()), Err)
    }
}
