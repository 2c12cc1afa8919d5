//! One comparison of equal events: the design and its baseline within one set of bounds.

use std::sync::Arc;
use std::time::Duration;

use fencepost_engine::comparison::{Comparison, Graph, Scope, Timing, compare};
use fencepost_engine::effort;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::script::Script;
use fencepost_registry::baseline::Unpatched;
use fencepost_registry::config::{ComparedConfig, Question};

use super::Side;

/// The changed design may have this many times as many states as its baseline may.
const MORE_STATES: u64 = 4;
/// The sets of states can grow exponentially. So comparing two graphs may take only this many times as long as building
/// them, and [`LEAST_TIME`].
const MORE_TIME: u32 = 4;
const LEAST_TIME: Duration = Duration::from_millis(30);

/// Both designs in the same bounds. Both have the user's settings, because only equal bounds have the same events.
#[derive(Clone)]
pub(crate) struct Sides {
    /// The question of `changed`.
    pub(crate) question: Question,
    pub(crate) changed: ComparedConfig,
    pub(crate) baseline: ComparedConfig,
}

pub(crate) struct Outcome {
    pub(crate) baseline: Arc<Graph>,
    pub(crate) changed: Arc<Graph>,
    /// The states of the larger graph.
    pub(crate) states: u64,
    /// False if both designs have the same graph.
    pub(crate) acts: bool,
    pub(crate) comparison: Comparison,
}

impl Sides {
    /// Both designs within the bounds of `question`. `None` if those are invalid, or if the two differ only in their settings.
    pub(crate) fn new<S: Side>(baseline: &S, design: &S, question: &Question) -> Option<Self> {
        let registry = design.diagnoser().registry;
        let question = Question { walks: Some(Question::EXHAUSTIVE), ..design.own(question) };
        let changed = registry.compared(&question).ok()?;
        let baseline = registry.compared(&baseline.own(&question)).ok()?;
        (changed.instance.name() != baseline.instance.name()).then_some(Self { question, changed, baseline })
    }

    /// Compares the designs on every sequence of events, or only on that of the path `along`.
    pub(crate) fn compared(
        &self,
        timing: Timing,
        along: Option<&Script>,
        limits: &Limits,
    ) -> Result<Outcome, StopReason> {
        let (graphs, building) = effort::measured(|| self.graphs(&Scope { timing, along, limits }));
        let (baseline, changed) = graphs?;
        let instance = &self.changed.instance;
        let names: Vec<_> = instance.properties().iter().map(|one| instance.property_name(one.id)).collect();
        let acts = baseline != changed;
        let comparison = if acts {
            effort::within(LEAST_TIME + MORE_TIME * building, || compare(&baseline, &changed, &names, limits))
        } else {
            Comparison::default()
        };
        Ok(Outcome { states: baseline.states().max(changed.states()) as u64, baseline, changed, acts, comparison })
    }

    /// The graphs of the baseline and of the changed design. Another program sends its graph only if the two differ.
    fn graphs(&self, scope: &Scope<'_>) -> Result<(Arc<Graph>, Arc<Graph>), StopReason> {
        let larger = Limits { states: scope.limits.states.map(|states| MORE_STATES * states), ..scope.limits.clone() };
        let changed = || self.changed.instance.graph(&Scope { limits: &larger, ..*scope });
        let unpatched = Unpatched::of(self.baseline.instance.as_ref());
        let (baseline, mut changed) = match unpatched.and_then(|unpatched| unpatched.digested(scope)).transpose()? {
            None => (self.baseline.instance.graph(scope)?, changed()?),
            Some(digested) => {
                let changed = changed()?;
                if digested.is_equal_to(&changed) {
                    let both = Arc::new(changed);
                    return Ok((Arc::clone(&both), both));
                }
                (digested.fetch()?, changed)
            }
        };
        changed.keep_properties_of(&baseline);
        Ok((Arc::new(baseline), Arc::new(changed)))
    }
}
