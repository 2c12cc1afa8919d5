//! Finds what clients see on only one side, even if no property fails.
//!
//! Each graph is an automaton whose letters are its events and its outputs. A *history* is a word of both. A difference is
//! an output that can follow a history on only one side, whatever order the other side's own steps take.

use std::collections::BTreeMap;
use std::rc::Rc;

use foldhash::HashMap;
use foldhash::fast::RandomState;
use indexmap::{IndexMap, IndexSet};

use super::graph::{Graph, SILENT};
use crate::effort;
use crate::limits::Limits;
use crate::outcome::{Output, Role};

/// What the two sides show after the same history. One of the outputs is possible on only its own side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The events and the outputs that both sides have before it.
    pub history: Vec<String>,
    /// `None` if the changed design shows nothing about the subject there.
    pub with: Option<Output>,
    /// The same for the baseline.
    pub without: Option<Output>,
}

impl Difference {
    /// True if both differ in the same way, although perhaps after other histories and in other values.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        fn kind(output: Option<&Output>) -> Option<(&str, &str)> {
            output.map(|output| (output.noun.as_str(), output.result.as_str()))
        }
        kind(self.with.as_ref()) == kind(other.with.as_ref())
            && kind(self.without.as_ref()) == kind(other.without.as_ref())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Letter<'a> {
    Event(&'a str),
    Output(&'a Output),
}

/// The letters of both graphs. Elsewhere, a letter is its index in this set.
type Alphabet<'a> = IndexSet<Letter<'a>, RandomState>;

/// A state, and the output that the event which led there has yet to show, or [`SILENT`].
type Position = (u32, u16);

/// The deterministic form of a graph, as far as it is needed.
struct Automaton<'a> {
    graph: &'a Graph,
    /// The letter of each of the graph's events, and of each of its outputs.
    events: Vec<usize>,
    outputs: Vec<usize>,
    /// The positions after each history, sorted. The first set is that of the empty history.
    sets: IndexSet<Vec<Position>, RandomState>,
    successors: HashMap<usize, Rc<BTreeMap<usize, usize>>>,
    /// For each state, the number of the last call of [`Self::set_from`] that has visited it.
    visits: Vec<u32>,
    calls: u32,
}

impl<'a> Automaton<'a> {
    fn new(graph: &'a Graph, alphabet: &mut Alphabet<'a>) -> Self {
        let mut automaton = Self {
            graph,
            events: graph.events.iter().map(|event| alphabet.insert_full(Letter::Event(&event.text)).0).collect(),
            outputs: graph.outputs.iter().map(|output| alphabet.insert_full(Letter::Output(output)).0).collect(),
            sets: IndexSet::default(),
            successors: HashMap::default(),
            visits: vec![0; graph.states()],
            calls: 0,
        };
        automaton.set_from(vec![(0, SILENT)]);
        automaton
    }

    /// Each letter that can follow the set, with the set that it leads to.
    fn successors(&mut self, set: usize) -> Rc<BTreeMap<usize, usize>> {
        if let Some(known) = self.successors.get(&set) {
            return Rc::clone(known);
        }
        let mut starts = BTreeMap::<usize, Vec<Position>>::new();
        for &(state, pending) in &self.sets[set] {
            if pending != SILENT {
                starts.entry(self.outputs[usize::from(pending)]).or_default().push((state, SILENT));
                continue;
            }
            for edge in self.graph.edges_of(state) {
                if edge.kind.role == Role::Event {
                    starts.entry(self.events[usize::from(edge.kind.event)]).or_default().push((edge.to, edge.output));
                } else if edge.output != SILENT {
                    starts.entry(self.outputs[usize::from(edge.output)]).or_default().push((edge.to, SILENT));
                }
            }
        }
        let successors = Rc::new(starts.into_iter().map(|(letter, starts)| (letter, self.set_from(starts))).collect());
        self.successors.insert(set, Rc::clone(&successors));
        successors
    }

    /// Follows the steps that have no letter.
    fn set_from(&mut self, mut open: Vec<Position>) -> usize {
        let mut set = Vec::new();
        self.calls += 1;
        while let Some((state, pending)) = open.pop() {
            if pending == SILENT {
                if std::mem::replace(&mut self.visits[state as usize], self.calls) == self.calls {
                    continue;
                }
                let edges = self.graph.edges_of(state).iter();
                let unseen = edges.filter(|edge| edge.kind.role != Role::Event && edge.output == SILENT);
                open.extend(unseen.map(|edge| (edge.to, SILENT)));
            }
            set.push((state, pending));
        }
        effort::spend(2 * set.len() as u64, |prices| prices.diagram_ns);
        set.sort_unstable();
        set.dedup();
        self.sets.insert_full(set).0
    }
}

/// Each kind of difference once, with its shortest history. If a limit ends the search, those that it has found are real.
#[must_use]
pub fn differences(baseline: &Graph, changed: &Graph, limits: &Limits) -> Vec<Difference> {
    let mut all = Vec::<Difference>::new();
    if baseline.outputs.is_empty() && changed.outputs.is_empty() {
        return all;
    }
    let mut alphabet = Alphabet::default();
    let mut without = Automaton::new(baseline, &mut alphabet);
    let mut with = Automaton::new(changed, &mut alphabet);
    // Each pair of sets has the index of its predecessor, and the letter between them.
    let mut pairs = IndexMap::<(usize, usize), Option<(usize, usize)>, RandomState>::from_iter([((0, 0), None)]);
    let mut index = 0;
    while let Some((&(old, new), &arrival)) = pairs.get_index(index)
        && limits.stopped().is_none()
    {
        let old = without.successors(old);
        let new = with.successors(new);
        for (letter, after) in new.iter() {
            if let Some(before) = old.get(letter) {
                pairs.entry((*before, *after)).or_insert(Some((index, *letter)));
            }
        }
        for mut difference in differences_between(&outputs(&old, &alphabet), &outputs(&new, &alphabet)) {
            if !all.iter().any(|known| known.is_like(&difference)) {
                let letters = std::iter::successors(arrival, |(before, _)| pairs[*before]);
                difference.history = letters.map(|(_, letter)| words(alphabet[letter])).collect();
                difference.history.reverse();
                all.push(difference);
            }
        }
        effort::spend(4 + new.len() as u64, |prices| prices.diagram_ns);
        index += 1;
    }
    all
}

fn words(letter: Letter<'_>) -> String {
    match letter {
        Letter::Event(text) => text.to_owned(),
        Letter::Output(output) => output.text.clone(),
    }
}

fn outputs<'a>(successors: &BTreeMap<usize, usize>, alphabet: &Alphabet<'a>) -> Vec<&'a Output> {
    let output = |letter: &usize| if let Letter::Output(output) = alphabet[*letter] { Some(output) } else { None };
    successors.keys().filter_map(output).collect()
}

/// Pairs each output that only one side has with what the other side shows about its subject.
fn differences_between(old: &[&Output], new: &[&Output]) -> Vec<Difference> {
    let counterpart = |output: &Output, own: &[&Output], other: &[&Output]| {
        let same_subject = other.iter().filter(|one| one.subject == output.subject);
        same_subject.min_by_key(|one| own.contains(one)).map(|one| (*one).clone())
    };
    let mut all = Vec::new();
    for output in new.iter().filter(|output| !old.contains(output)) {
        all.push(Difference {
            history: Vec::new(),
            with: Some((*output).clone()),
            without: counterpart(output, new, old),
        });
    }
    for output in old.iter().filter(|output| !new.contains(output)) {
        if all.iter().all(|known| known.without.as_ref() != Some(output)) {
            all.push(Difference {
                history: Vec::new(),
                with: counterpart(output, old, new),
                without: Some((*output).clone()),
            });
        }
    }
    all
}
