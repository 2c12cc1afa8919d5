//! The search over pairs of a state and a position in the plot, and the choice of the runs to show.

use std::collections::{BTreeMap, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Instant;

use foldhash::HashMap;
use foldhash::fast::RandomState;
use indexmap::IndexSet;

use super::stepper::Stepper;
use super::{Move, Plot, Turn};
use crate::engine::comparison::at_rest;
use crate::engine::limits::{Cut, Limits, Progress};
use crate::engine::path::Indices;
use crate::engine::runs::{Cost, Counted};
use crate::engine::survey::{Facts, ones};

/// The memory is measured once per this many states.
const STATES_PER_MEASUREMENT: usize = 4096;

/// A path that follows the plot.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Run {
    pub path: Indices,
    /// For each line that the path reaches, the number of steps before it.
    pub starts: Vec<usize>,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Played {
    pub counted: Counted,
    /// For each violated property, the shortest run that has the violation and tells as much of the story as any such run.
    pub violations: BTreeMap<usize, Run>,
    /// The shortest run that tells as much of the story as possible, and then comes to rest.
    pub calm: Run,
    /// The index of the line that no run takes. `None` also if the search was cut short.
    pub impossible: Option<usize>,
}

struct Node {
    position: usize,
    violated: u64,
    is_at_rest: bool,
    /// Each successor, with the index of its action unless the line has none.
    edges: Vec<(usize, Option<usize>)>,
}

/// A step into a later position: the node that it leaves, its action, and the next state.
type Entry = (usize, Option<usize>, usize);

struct Search<'a> {
    model: &'a mut dyn Stepper,
    plot: &'a Plot<'a>,
    limits: &'a Limits,
    nodes: Vec<Node>,
    facts: Facts,
    entries: Vec<Vec<Entry>>,
}

pub(crate) fn play(model: &mut dyn Stepper, plot: &Plot<'_>, limits: &Limits) -> Played {
    let (start, end) = (Instant::now(), plot.lines.len());
    let entries = vec![Vec::new(); end + 1];
    let mut search = Search { model, plot, limits, nodes: Vec::new(), facts: Facts::default(), entries };
    let all_phases = AssertUnwindSafe(|| (0..=end).try_for_each(|position| search.phase(position)));
    let cut = catch_unwind(all_phases).map_or(Some(Cut::Panicked), Result::err);
    let Search { mut nodes, facts: Facts { failed, applied }, .. } = search;
    let unique = nodes.len();
    for node in &mut nodes {
        node.edges.retain(|(to, _)| *to < unique);
    }
    let reached = nodes.last().map_or(0, |node| node.position);
    let calm = shortest(&nodes, 0, &|node| 2 * node.position + usize::from(node.is_at_rest));
    let violation =
        |property: usize| (property, shortest(&nodes, 1_u64 << property, &|node| node.position.min(end - 1)));
    let violations = ones(failed).map(violation).collect();
    let generated = 1 + nodes.iter().map(|node| node.edges.len() as u64).sum::<u64>();
    let progress = Progress { unique: unique as u64, generated, depth: 0 };
    let counted = Counted { progress, failed, applied, ignored: None, cut, cost: Cost::since(start) };
    Played { counted, violations, calm, impossible: (cut.is_none() && reached < end).then_some(reached) }
}

impl Search<'_> {
    /// Adds the states that routine steps reach before a line, and then takes that line.
    fn phase(&mut self, position: usize) -> Result<(), Cut> {
        let (first, plot) = (self.nodes.len(), self.plot);
        let mut states: IndexSet<usize, RandomState> = (position == 0).then_some(0).into_iter().collect();
        for (from, action, state) in std::mem::take(&mut self.entries[position]) {
            self.nodes[from].edges.push((first + states.insert_full(state).0, action));
        }
        let mut turns = HashMap::default();
        let mut turn = |step: Move| *turns.entry(step).or_insert_with_key(|step| (plot.turn)(position, step));
        while let Some(&state) = states.get_index(self.nodes.len() - first) {
            let facts = self.model.facts(state, Facts { failed: u64::MAX, applied: !self.facts.applied });
            let steps = self.model.steps(state, &mut |step| (turn(step) == Turn::Routine).then_some(0));
            let edges = steps.iter().map(|&[_, action, next]| (first + states.insert_full(next).0, Some(action)));
            self.nodes.push(Node { position, violated: facts.failed, is_at_rest: false, edges: edges.collect() });
            self.facts.failed |= facts.failed;
            self.facts.applied |= facts.applied;
            self.check_limits(self.nodes.len())?;
        }
        let successors = |node: &Node| node.edges.iter().map(|(to, _)| to - first).collect();
        let resting = at_rest(&self.nodes[first..].iter().map(successors).collect::<Vec<_>>());
        for ((node, state), is_at_rest) in (first..).zip(states).zip(resting) {
            self.nodes[node].is_at_rest = is_at_rest;
            let Some(line) = plot.lines.get(position).filter(|line| is_at_rest || !line.waits) else { continue };
            if !line.is_event {
                self.entries[position + 1].push((node, None, state));
                continue;
            }
            let mut told = |step| if let Turn::Tells(lines) = turn(step) { Some(lines) } else { None };
            for [lines, action, next] in self.model.steps(state, &mut told) {
                self.entries[position + lines].push((node, Some(action), next));
            }
            self.check_limits(node)?;
        }
        Ok(())
    }

    fn check_limits(&self, states: usize) -> Result<(), Cut> {
        let cut = if states % STATES_PER_MEASUREMENT == 1 {
            self.limits.reached(states as u64)
        } else {
            self.limits.exceeded(states as u64)
        };
        cut.map_or(Ok(()), Err)
    }
}

/// The shortest run that violates the properties in `needs`, and then reaches a node with the highest `rank`.
fn shortest(nodes: &[Node], needs: u64, rank: &dyn Fn(&Node) -> usize) -> Run {
    let mut run = Run { path: Indices(vec![0]), starts: Vec::new() };
    if nodes.is_empty() {
        return run;
    }
    // Each node is visited twice. The odd visit comes after the violation.
    let visit = |node: usize, is_met: bool| 2 * node + usize::from(is_met || nodes[node].violated & needs == needs);
    let (start, mut parents, mut best) = (visit(0, false), vec![None; 2 * nodes.len()], None::<usize>);
    let mut queue = VecDeque::from([start]);
    while let Some(at) = queue.pop_front() {
        let (node, is_met) = (&nodes[at / 2], at % 2 == 1);
        if is_met && best.is_none_or(|best| rank(node) > rank(&nodes[best / 2])) {
            best = Some(at);
        }
        for &(to, action) in &node.edges {
            let next = visit(to, is_met);
            if next != start && parents[next].is_none() {
                parents[next] = Some((at, action));
                queue.push_back(next);
            }
        }
    }
    let (mut at, mut steps) = (best.expect("a reachable state has the violation"), Vec::new());
    while let Some((parent, action)) = parents[at] {
        steps.push((nodes[at / 2].position, action));
        at = parent;
    }
    for (position, action) in steps.into_iter().rev() {
        run.starts.resize(position, run.path.steps());
        run.path.0.extend(action);
    }
    run
}
