//! An exhaustive search on sets of states, which are stored in a decision diagram with one level per actor.
//!
//! Given the leader and the controller, followers are almost independent. The explicit search pays for the product of
//! their states, and a diagram pays for little more than the sum. The handlers are the model's own, and no state is left
//! out, so the counts equal those of the explicit search. There is one exception: a violation by a step that reads a
//! second actor is found afterwards, so the states that follow it do not record it in `WorldState::violated`.
//!
//! | module | subject |
//! |---|---|
//! | `diagram` | sets of states, and their union and difference |
//! | `actors` | numbers the protocol's states and events, and calls its functions |
//! | `values` | the value of one level, and what a step does to each level |
//! | `saturation` | all reachable states |
//! | `judge` | evaluates the properties once per combination of views |
//! | `shortest` | a breadth-first search on sets, for the counterexamples |

mod actors;
mod diagram;
mod hints;
mod judge;
mod saturation;
mod shortest;
mod values;

use std::collections::BTreeMap;

pub use hints::Hints;
pub(crate) use hints::Lean;

use super::limits::{Cut, Limits, Observer, Progress};
use super::path::Indices;
use super::survey::{Facts, Reads};
use super::world::World;
use actors::{Actors, Typed};
use diagram::{Diagram, Node};
use values::Values;

/// Units of work between two checks of the limits.
const WATCH_TICKS: u32 = 2048;

/// A configuration that the symbolic search can explore.
pub(crate) struct Symbolic {
    /// Its argument is true for a lean search.
    start: Box<dyn Fn(bool) -> Box<dyn Actors>>,
    /// If a lean search applies, the properties that it cannot check, one bit each.
    pub(crate) lean: Option<u64>,
    /// True if this search is expected to be faster than the state-by-state search, because the actors are mostly
    /// independent.
    pub(crate) pays: bool,
}

/// What the symbolic search has established.
#[derive(Default)]
pub(crate) struct Findings {
    pub(crate) progress: Progress,
    pub(crate) facts: Facts,
    /// The shortest counterexample of each property, and the number of states within its length.
    pub(crate) paths: BTreeMap<usize, (Indices, u64)>,
    /// True if a step that reads a second actor violates a property. The explicit search then counts more states.
    pub(crate) unmarked: bool,
    /// If the search was lean, the properties that it did not check, one bit each.
    pub(crate) lean: Option<u64>,
    pub(crate) ignored: Option<String>,
}

impl Symbolic {
    /// The error says why the search does not apply.
    pub(crate) fn new<P: Reads>(protocol: &P) -> Result<Self, &'static str> {
        let (order, protocol) = (actors::order(protocol)?, protocol.clone());
        // An actor whose timers read another has a whole copy of it, unless only a list of entries is shared.
        let pays = order.len() > 2 && (P::PRUNES || order.iter().all(|id| actors::read_by(&protocol, *id).is_none()));
        let bits = |ids: &[&str]| {
            let claims = protocol.properties().iter().enumerate();
            claims.filter(|(_, claim)| ids.contains(&claim.id)).map(|(index, _)| 1 << index).sum()
        };
        let lean = protocol.hints().lean.map(|lean| bits(lean.unchecked));
        let start = move |lean| Box::new(Typed::new(World::new(protocol.clone()), order.clone(), lean)) as _;
        Ok(Self { start: Box::new(start), lean, pays })
    }

    /// Checks `properties`, and finds a counterexample for each violated one that is not among `known`. If a limit
    /// stops the search, `findings` has only a lower bound of the state count, and the counterexamples that were
    /// complete. The search is lean if `findings.lean` is set.
    pub(crate) fn run(
        &self,
        (properties, known): (u64, u64),
        limits: &Limits,
        observer: &dyn Observer,
        findings: &mut Findings,
    ) -> Result<(), Cut> {
        let values = Values::new((self.start)(findings.lean.is_some()));
        let mut search =
            Search { diagram: Diagram::new(), values, limits, observer, progress: Progress::default(), ticks: 0 };
        let result = search.decide(properties & !findings.lean.unwrap_or(0), findings).and_then(|by_wide_steps| {
            search.diagram = Diagram::new();
            // A counterexample must be a path of the whole model.
            if findings.lean.is_some() && findings.facts.failed & !known != 0 {
                search.values = Values::new((self.start)(false));
            }
            search.shortest(findings.facts.failed & !known, by_wide_steps, &mut findings.paths)
        });
        findings.progress = search.progress;
        findings.ignored = search.values.actors.ignored();
        result
    }
}

struct Search<'a> {
    diagram: Diagram,
    values: Values,
    limits: &'a Limits,
    observer: &'a dyn Observer,
    progress: Progress,
    ticks: u32,
}

impl Search<'_> {
    /// Fills in `findings`, except for the paths. Returns the properties violated by a step that reads a second actor.
    fn decide(&mut self, properties: u64, findings: &mut Findings) -> Result<u64, Cut> {
        self.limits.reached(0).map_or(Ok(()), Err)?;
        let initial = self.initial();
        let reachable = self.saturate(0, initial)?;
        self.progress.unique = self.diagram.count(reachable);
        self.progress.generated = self.steps_from(reachable).saturating_add(1);
        self.limits.exceeded(self.progress.unique).map_or(Ok(()), Err)?;

        findings.facts =
            self.facts(reachable, Facts { failed: properties, applied: u64::MAX }, &mut judge::Judged::default())?;
        let wide = self.wide_violations(reachable, properties)?;
        findings.unmarked = !wide.is_empty();
        let by_wide_steps = wide.keys().map(|property| 1 << property).sum::<u64>();
        findings.facts.failed |= by_wide_steps;
        findings.facts.applied |= by_wide_steps;
        Ok(by_wide_steps)
    }

    fn initial(&mut self) -> Node {
        let state = self.values.actors.parts_after(&[]);
        let values = self.values.encode(&state);
        self.diagram.single(&values)
    }

    fn tick(&mut self) -> Result<(), Cut> {
        tick(&mut self.ticks, self.limits, self.observer, self.progress)
    }
}

fn tick(ticks: &mut u32, limits: &Limits, observer: &dyn Observer, progress: Progress) -> Result<(), Cut> {
    *ticks = (*ticks + 1) % WATCH_TICKS;
    if *ticks != 0 {
        return Ok(());
    }
    observer.progress(progress);
    limits.reached(progress.unique).map_or(Ok(()), Err)
}

/// Gives each distinct value a number, starting at 0.
type Numbered<T> = indexmap::IndexSet<T, foldhash::fast::FixedState>;

fn number<T: Eq + std::hash::Hash>(table: &mut Numbered<T>, value: T) -> u32 {
    narrow(table.insert_full(value).0)
}

fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("memory runs out before a table has 2^32 entries")
}
