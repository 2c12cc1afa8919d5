//! Tests that the properties judge real outputs, by corrupting one output at a time.
//!
//! In a test build, an actor's entry point calls `corruption::apply` between its handler and its observer. A model's `corruptions.rs`
//! lists its responses to clients, and passes each to [`check`] with at least one case of every [`Kind`].

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use foldhash::HashSet;
use stateright::Model;
use strum::VariantArray;

use crate::corruption::{ACTIVE, Corrupt, HAS_OCCURRED};
use fencepost_engine::harness::tunable::Tunable;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::World;
use fencepost_registry::config::{Question, configure};

/// A way in which an output can be wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Kind {
    SuccessForError,
    ErrorForSuccess,
    ShiftedNumber,
    DroppedElement,
    AddedElement,
    DiscardedEffect,
}

pub enum Case<S, I, O> {
    /// The corruption violates the property with this name, which holds without it.
    Violates(Kind, &'static str, Corrupt<S, I, O>),
    /// The corruption occurs, and violates no property for this reason.
    Harmless(Kind, &'static str, Corrupt<S, I, O>),
    /// The response cannot be wrong in these ways, for this reason.
    Impossible(&'static [Kind], &'static str),
}

/// Searches a configuration, such as `fencing/fixed/general:commits=1`, once per case of one response.
///
/// # Panics
/// If a kind has no case, a case has another result than it states, or the uncorrupted configuration has a violation.
pub fn check<P: Tunable, S: 'static, I: 'static, O: 'static>(configuration: &str, cases: &[Case<S, I, O>]) {
    let config = Question::parse(configuration).and_then(|question| configure::<P>(&question));
    let world = World::new(config.expect("the configuration is valid").instance.protocol);
    assert_eq!(violations(&world, None), BTreeSet::new(), "the control {configuration} fails");
    let (mut missing, mut problems) = (Kind::VARIANTS.to_vec(), Vec::new());
    for (number, case) in (1..).zip(cases) {
        let (kind, expected, claim, corrupt) = match case {
            Case::Violates(kind, property, corrupt) => (kind, Some(*property), property, corrupt),
            Case::Harmless(kind, reason, corrupt) => (kind, None, reason, corrupt),
            Case::Impossible(kinds, reason) => {
                assert!(!reason.is_empty(), "case {number} needs a reason");
                missing.retain(|kind| !kinds.contains(kind));
                continue;
            }
        };
        missing.retain(|other| other != kind);
        ACTIVE.set(Some(Rc::new(*corrupt)));
        let violated = violations(&world, expected);
        ACTIVE.set(None);
        if !HAS_OCCURRED.replace(false) {
            problems.push(format!("case {number} ({kind:?}) never changes a step"));
        } else if !expected.map_or(violated.is_empty(), |property| violated.contains(property)) {
            problems.push(format!("case {number} ({kind:?}) states `{claim}`, but violates {violated:?}"));
        }
    }
    problems.extend(missing.iter().map(|kind| format!("{kind:?} has no case")));
    assert!(problems.is_empty(), "{configuration}:\n{}", problems.join("\n"));
}

/// The names of the violated properties. The search uses no cache, and stops at a violation of `wanted`.
fn violations<P: Tunable>(world: &World<P>, wanted: Option<&str>) -> BTreeSet<&'static str> {
    const MOST_STATES: usize = 1_000_000;
    let (mut violated, mut seen) = (BTreeSet::new(), HashSet::default());
    let mut queue = VecDeque::from([world.initial()]);
    while let Some(state) = queue.pop_front() {
        violated.extend(world.violations(&state).map(Claim::name));
        if wanted.is_some_and(|wanted| violated.contains(wanted)) {
            break;
        }
        queue.extend(world.next_states(&state).into_iter().filter(|next| seen.insert(next.clone())));
        assert!(seen.len() < MOST_STATES, "the search is too large; it has found {violated:?}");
    }
    violated
}
