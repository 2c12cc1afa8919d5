//! Plays the same events with and without a change, and finds where the change is worse (`docs/reference/hunts.md`).
//!
//! A change decides which messages exist, so the two sides cannot take the same steps. They share only the *events*: faults,
//! restarts and requests. Between two events, each side takes its own steps in every order. The change does harm if it can
//! reach a bad state that its baseline reaches under no order.
//!
//! | module | subject |
//! |---|---|
//! | `graph` | the states of one side |
//! | `build`, `walk` | the search that collects them |
//! | `rest` | the states at rest |
//! | `side` | the states of one side after a sequence of events |
//! | `harm` | what makes one side worse than the other there |
//! | `witness` | the steps that show a harm |
//! | `outputs` | what clients see on only one side |

mod build;
mod graph;
mod harm;
mod outputs;
mod rest;
mod side;
mod walk;
mod witness;

use std::collections::BTreeSet;
use std::rc::Rc;

use foldhash::fast::RandomState;
use indexmap::IndexMap;

pub use self::build::Scope;
pub(crate) use self::build::{Builder, Walker};
pub(crate) use self::graph::Kind;
use self::graph::{Edge, Node};
pub use self::graph::{Event, Graph};
pub use self::harm::Harm;
use self::harm::{Failures, Sign};
pub use self::outputs::{Difference, differences};
#[cfg(test)]
pub(crate) use self::rest::at_rest;
use self::side::Side;
pub(crate) use self::walk::{Reader, VIOLATIONS, graph_of};
use super::effort;
use super::flags::ones;
use super::limits::{Limits, StopReason};
use super::outcome::Role;
use super::path::Indices;

/// When an event can occur. A race in the baseline can hide a harm that needs none, so a change must pass with both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::Display, serde::Serialize, serde::Deserialize)]
pub enum Timing {
    /// Only while the system is at rest.
    #[strum(serialize = "without a race")]
    AtRest,
    /// At any time.
    #[strum(serialize = "in a race")]
    Any,
}

/// How far the baseline is known to avoid a harm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
pub enum Avoided {
    /// In every order of its own steps between the same events.
    #[strum(to_string = "{0}")]
    AfterTheEvents(Timing),
    /// In every state of the same bounds.
    #[strum(serialize = "in bounds in which the baseline keeps it")]
    InTheBounds,
}

/// A harm, with the fewest events that lead to it.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{harm} {avoided}, after these events: {}", events.join("; "))]
pub struct Harmful {
    pub harm: Harm,
    pub avoided: Avoided,
    pub events: Vec<String>,
    /// The shortest steps of the changed design that have those events and end in the harm.
    pub path: Indices,
    /// The properties that the path's last state violates within their conditions, and that the baseline keeps. One bit each.
    pub violated: u64,
}

/// The result of [`compare`].
#[derive(Clone, Debug, Default)]
pub struct Comparison {
    /// Each kind of harm once, the worst first.
    pub harms: Vec<Harmful>,
    /// The events after which the sides were not always compared. The baseline cannot have them there, or has an outage
    /// that the change has ended.
    pub unmatched: BTreeSet<String>,
    /// The limit that ended the comparison. The harms that it had found are real.
    pub cut: Option<StopReason>,
}

/// Compares the graphs of two configurations that differ only in their rules, their mutant or their program, within one
/// [`Scope`]. `properties` has the name of each property.
///
/// # Panics
/// If the graphs have different properties or scopes.
#[must_use]
pub fn compare(baseline: &Graph, changed: &Graph, properties: &[&'static str], limits: &Limits) -> Comparison {
    assert_eq!(baseline.judged, changed.judged, "both sides have the same properties");
    assert_eq!((baseline.timing, baseline.is_whole), (changed.timing, changed.is_whole), "both sides have one scope");
    let mut comparison = Comparison::default();
    if changed.is_whole {
        comparison.add_broken_properties(baseline, changed, properties);
    }
    for timing in [Timing::AtRest, Timing::Any].into_iter().filter(|timing| *timing <= changed.timing) {
        comparison.search(baseline, changed, properties, timing, limits);
    }
    comparison.harms.sort_by_key(|one| one.harm.rank());
    comparison
}

/// The phases of both sides after the same events.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Pair {
    baseline: usize,
    changed: usize,
    earlier: Failures,
    /// The services that the change has [gained](harm::gained) in an earlier phase.
    gained: u8,
}

impl Comparison {
    /// Adds the properties that fail only with the change, whatever the events are.
    fn add_broken_properties(&mut self, baseline: &Graph, changed: &Graph, properties: &[&'static str]) {
        let known = baseline.claimed_anywhere();
        for property in ones(changed.claimed_anywhere() & !known) {
            let is_goal = |node: &Node| node.facts.claimed >> property & 1 == 1;
            let steps = witness::shortest(changed, Timing::Any, None, &is_goal);
            self.harms.push(harmful(changed, Harm::Violates(properties[property]), &steps, known));
        }
    }

    fn search(
        &mut self,
        baseline: &Graph,
        changed: &Graph,
        properties: &[&'static str],
        timing: Timing,
        limits: &Limits,
    ) {
        let place_in_baseline = |text: &str| (0_u16..).zip(&baseline.events).find(|(_, other)| other.text == text);
        let partners: Vec<_> = changed.events.iter().map(|event| Some(place_in_baseline(&event.text)?.0)).collect();
        let mut is_unmatched = vec![false; partners.len()];
        let mut without = Side::new(baseline, timing);
        let mut with = Side::new(changed, timing);
        // Each pair has the index of its predecessor, and the event between them.
        let mut pairs = IndexMap::<_, Option<(usize, u16)>, RandomState>::from_iter([(Pair::default(), None)]);
        let mut index = 0;
        while let Some((&pair, &arrival)) = pairs.get_index(index) {
            let old = &without.phases[pair.baseline];
            let new = &with.phases[pair.changed];
            let failures = pair.earlier.with(old);
            for sign in harm::signs(old, new, failures) {
                let harm = sign.harm(properties);
                if self.harms.iter().all(|known| known.harm != harm) {
                    let path = std::iter::successors(arrival, |(before, _)| pairs[*before]);
                    let mut events: Vec<_> = path.map(|(_, event)| event).collect();
                    events.reverse();
                    self.harms.push(after_events(changed, timing, &events, sign, harm, failures));
                }
            }
            // Once the change has ended an outage that can last in the baseline, a later fault would hit only one running
            // system. So the path ends in a state that has gained a service. The steps up to that state were judged above.
            let gained = pair.gained | harm::gained(old, new);
            // A race can also decide on both sides whether the outage ends.
            let ends_path = gained | new.lasting & !old.certain & harm::essential();
            let of_baseline = if old.is_undefined { Rc::default() } else { without.successors(pair.baseline, 0) };
            let of_change = with.successors(pair.changed, ends_path);
            for (&event, &changed) in &of_change.phases {
                let partner = partners[usize::from(event)].and_then(|partner| of_baseline.phases.get(&partner));
                if let Some(&baseline) = partner {
                    pairs.entry(Pair { baseline, changed, earlier: failures, gained }).or_insert(Some((index, event)));
                } else {
                    is_unmatched[usize::from(event)] = true;
                }
            }
            for event in &of_change.left_out {
                is_unmatched[usize::from(*event)] = true;
            }
            effort::spend(1 + of_change.phases.len() as u64, |prices| prices.diagram_ns);
            index += 1;
            self.cut = self.cut.or(limits.stopped());
            if self.cut.is_some() {
                break;
            }
        }
        let unmatched = changed.events.iter().zip(is_unmatched).filter(|(_, is_unmatched)| *is_unmatched);
        self.unmatched.extend(unmatched.map(|(event, _)| event.text.clone()));
    }
}

fn after_events(
    changed: &Graph,
    timing: Timing,
    events: &[u16],
    sign: Sign,
    harm: Harm,
    failures: Failures,
) -> Harmful {
    let steps = witness::shortest(changed, timing, Some(events), &|node| sign.is_in(node));
    let harmful = harmful(changed, harm, &steps, failures.violated);
    Harmful { avoided: Avoided::AfterTheEvents(timing), ..harmful }
}

/// `known` has the properties that the baseline violates too.
fn harmful(changed: &Graph, harm: Harm, steps: &[Edge], known: u64) -> Harmful {
    let facts = changed.node(steps.last().map_or(0, |edge| edge.to)).facts;
    let events = steps.iter().filter(|edge| edge.kind.role == Role::Event);
    Harmful {
        harm,
        avoided: Avoided::InTheBounds,
        events: events.map(|edge| changed.events[usize::from(edge.kind.event)].text.clone()).collect(),
        path: witness::indices(steps),
        violated: facts.claimed & !known,
    }
}
