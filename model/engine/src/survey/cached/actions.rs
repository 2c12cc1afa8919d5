//! Lists the actions of a block of states: the network's deliveries, then each actor's timers.

use super::event::Event;
use super::memo::Memo;
use super::misses::Compute;
use super::sleep::Footprint;
use super::{NETWORK, NONE, Node, VIOLATED, ViewNumber};
use crate::survey::space::narrow;

/// A list of up to this many events is copied at a fixed length, which needs no branch.
const SHORT_LIST: usize = 4;

/// The events that one actor's state or the network enables, as a range of [`Lists`]. `view` identifies what the
/// properties read of that actor or network.
#[derive(Clone, Copy)]
pub(super) struct Enabled {
    pub(super) start: u32,
    pub(super) count: u32,
    pub(super) view: ViewNumber,
}

impl Default for Enabled {
    fn default() -> Self {
        Self { start: NONE, count: 0, view: NONE }
    }
}

/// Lists of events, one after the other, and then [`SHORT_LIST`] unused entries.
#[derive(Default)]
pub(super) struct Lists(Vec<(Event, Footprint)>);

impl Lists {
    /// Appends a list of events, and returns the index at which it starts.
    pub(super) fn add(&mut self, events: impl Iterator<Item = (Event, Footprint)>) -> u32 {
        let start = self.0.len().saturating_sub(SHORT_LIST);
        self.0.truncate(start);
        self.0.extend(events);
        self.0.resize_with(self.0.len() + SHORT_LIST, Default::default);
        narrow(start)
    }
}

/// An action that the search must take, because the `sleep` module cannot rule it out as redundant.
#[derive(Clone, Copy, Default)]
pub(super) struct Chosen {
    pub(super) event: Event,
    pub(super) footprint: Footprint,
    /// The index, within the current block of states, of the state in which the action is taken.
    pub(super) parent: u32,
    /// The action's index among all actions of the current block of states.
    pub(super) position: u32,
}

#[derive(Default)]
pub(super) struct Actions {
    /// For each actor, the other actor that its timers read.
    timers_read: Vec<Option<u8>>,
    lists: Lists,
    /// Caches the enabled events for each actor and the network, indexed by its state's number. It serves those that
    /// read no other actor.
    by_number: [Vec<Enabled>; NETWORK + 1],
    /// Caches the enabled timers of an actor that reads another. The key is the actor, its state and the other actor's
    /// state.
    by_pair: Memo<3, Enabled>,
    /// The enabled events for the current block of states: first those of all their networks, then those of each actor.
    enabled: Vec<Enabled>,
    events: Vec<(Event, Footprint)>,
    pub(super) chosen: Vec<Chosen>,
}

impl Actions {
    pub(super) fn new(timers_read: Vec<Option<u8>>) -> Self {
        Self { timers_read, ..Self::default() }
    }

    /// Looks up the events that the network and each actor enable in each of `nodes`.
    pub(super) fn look_up(&mut self, nodes: &[Node], misses: &mut dyn Compute) {
        let Self { timers_read, lists, enabled, .. } = self;
        enabled.clear();
        for (part, other) in [(NETWORK, None)].into_iter().chain(timers_read.iter().copied().enumerate()) {
            if let Some(other) = other {
                let key = |node: &Node| [narrow(part), node.parts[part], node.parts[usize::from(other)]];
                self.by_pair.keys.extend(nodes.iter().map(key));
                enabled.extend_from_slice(
                    self.by_pair.resolve(&mut |at, _| misses.enabled(&nodes[at].parts, part, lists)),
                );
                continue;
            }
            let (known, start) = (&mut self.by_number[part], enabled.len());
            enabled.extend(nodes.iter().map(|node| known.get(node.parts[part] as usize).copied().unwrap_or_default()));
            for (found, node) in enabled[start..].iter_mut().zip(nodes).filter(|(found, _)| found.start == NONE) {
                let number = node.parts[part] as usize;
                known.resize(known.len().max(number + 1), Enabled::default());
                if known[number].start == NONE {
                    known[number] = misses.enabled(&node.parts, part, lists);
                }
                *found = known[number];
            }
        }
    }

    /// Fills `views` with what the properties read of each state, the network's view first.
    pub(super) fn views(&self, nodes: &[Node], views: &mut Vec<[u32; 8]>) {
        views.extend(nodes.iter().map(|node| [0, 0, 0, 0, 0, 0, 0, node.parts[VIOLATED]]));
        for (at, part) in self.enabled.chunks(nodes.len()).enumerate() {
            views.iter_mut().zip(part).for_each(|(views, enabled)| views[at] = enabled.view);
        }
    }

    /// Appends each state's number of actions to `counts`. Returns the actions to take, without those known to be
    /// redundant (see `sleep`).
    pub(super) fn choose(&mut self, nodes: &[Node], counts: &mut Vec<usize>) -> &mut [Chosen] {
        let room = SHORT_LIST + self.enabled.iter().map(|enabled| enabled.count as usize).sum::<usize>();
        self.events.resize_with(self.events.len().max(room), Default::default);
        self.chosen.resize_with(self.chosen.len().max(room), Default::default);
        let (lists, events, chosen) = (self.lists.0.as_slice(), self.events.as_mut_slice(), self.chosen.as_mut_slice());
        // The networks' lists are scattered. Loading them together overlaps the cache misses.
        std::hint::black_box(
            self.enabled[..nodes.len()].iter().fold(0, |sum, list| sum ^ lists[list.start as usize].0.0),
        );
        let (mut position, mut kept) = (0, 0);
        for (parent, node) in (0..).zip(nodes) {
            let mut end = 0;
            for enabled in (parent as usize..).step_by(nodes.len()).map_while(|at| self.enabled.get(at)) {
                let (start, count) = (enabled.start as usize, enabled.count as usize);
                events[end..end + SHORT_LIST].copy_from_slice(&lists[start..start + SHORT_LIST]);
                if count > SHORT_LIST {
                    events[end..end + count].copy_from_slice(&lists[start..start + count]);
                }
                end += count;
            }
            counts.push(end);
            for &(event, footprint) in &events[..end] {
                chosen[kept] = Chosen { event, footprint, parent, position };
                kept += usize::from(node.awake.includes(footprint));
                position += 1;
            }
        }
        &mut chosen[..kept]
    }
}
