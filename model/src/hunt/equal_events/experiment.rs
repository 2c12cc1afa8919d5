//! One comparison of equal events: the design and its baseline within one set of bounds.

use std::time::Duration;

use fencepost_engine::comparison::{Comparison, Graph, Scope, Timing, compare};
use fencepost_engine::effort;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::protocol::Walks;
use fencepost_engine::script::Script;
use fencepost_registry::config::{Question, ResolvedConfig};

use crate::hunt::Hunt;

/// The changed design may have this many times as many states as its baseline may.
const MORE_STATES: u64 = 4;
/// The sets of states can grow exponentially. So comparing two graphs may take only this many times as long as building
/// them, and [`LEAST_TIME`].
const MORE_TIME: u32 = 4;
const LEAST_TIME: Duration = Duration::from_millis(30);
const WALKS: Walks = Walks { seed: 0, number: 40, steps: 40 };

/// Both designs in the same bounds. Both have the user's settings, because only equal bounds have the same events.
#[derive(Clone)]
pub(in crate::hunt) struct Sides {
    /// The question of `changed`.
    pub(in crate::hunt) question: Question,
    pub(in crate::hunt) changed: ResolvedConfig,
    pub(in crate::hunt) baseline: ResolvedConfig,
}

pub(in crate::hunt) struct Outcome {
    pub(in crate::hunt) baseline: Graph,
    /// The states of the larger graph.
    pub(super) states: u64,
    /// False if both designs have the same graph.
    pub(super) acts: bool,
    pub(in crate::hunt) comparison: Comparison,
}

impl Hunt<'_> {
    /// `design` and this hunt's rules within the bounds of `question`. `None` if those are invalid, or if the two designs
    /// differ only in their settings.
    pub(in crate::hunt) fn beside(&self, design: &Self, question: &Question) -> Option<Sides> {
        let question = Question { walks: Some(Question::EXHAUSTIVE), ..design.own(question) };
        let changed = self.diagnoser.registry.configure(&question).ok()?;
        let baseline = self.diagnoser.registry.configure(&self.own(&question)).ok()?;
        (changed.instance.name() != baseline.instance.name()).then_some(Sides { question, changed, baseline })
    }
}

impl Sides {
    /// True if a few random walks meet a step in which the designs differ.
    pub(super) fn differ_on_walks(&self, limits: &Limits) -> bool {
        let walking = self.changed.instance.with_walks(WALKS);
        walking.differs_from(self.baseline.instance.as_ref(), limits) == Ok(true)
    }

    /// Compares the designs on every sequence of events, or only on that of the path `along`.
    pub(in crate::hunt) fn compared(
        &self,
        timing: Timing,
        along: Option<&Script>,
        limits: &Limits,
    ) -> Result<Outcome, StopReason> {
        let larger = Limits { states: limits.states.map(|states| MORE_STATES * states), ..limits.clone() };
        let (graphs, building) = effort::measured(|| {
            let baseline = self.baseline.instance.graph(&Scope { timing, along, limits })?;
            Ok((baseline, self.changed.instance.graph(&Scope { timing, along, limits: &larger })?))
        });
        let (baseline, changed) = graphs?;
        let acts = baseline != changed;
        let comparison = if acts {
            effort::within(LEAST_TIME + MORE_TIME * building, || compare(&baseline, &changed, limits))
        } else {
            Comparison::default()
        };
        Ok(Outcome { states: baseline.states().max(changed.states()) as u64, baseline, acts, comparison })
    }
}
