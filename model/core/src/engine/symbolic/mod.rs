//! An exhaustive search on sets of states, which are stored in a decision diagram with one level per actor.
//!
//! Given the leader and the controller, followers are almost independent. The explicit search pays for the product of
//! their states, and a diagram pays for little more than the sum. The handlers are the model's own, and no state is left
//! out, so the counts equal those of the explicit search. There is one exception: a violation by a step that reads a
//! second actor is found afterwards, so the states that follow it do not record it in `WorldState::violated`.
//!
//! Saturation says nothing about the properties until it ends. So the breadth-first search starts first, and keeps a
//! share of the time afterwards. It reports a shallow violation long before the state space is complete.
//!
//! | module | subject |
//! |---|---|
//! | `diagram` | sets of states, and their union and difference |
//! | `actors` | numbers the protocol's states and events, and calls its functions |
//! | `values` | the value of one level, and what a step does to each level |
//! | `saturation` | all reachable states |
//! | `judge` | evaluates the properties once per combination of views |
//! | `shortest` | a breadth-first search on sets, for the counterexamples |
//! | `watch` | enforces the limits, and gives the breadth-first search its turns |
//! | `memory` | predicts the growth of tables |
//! | `audit` | checks a protocol's [`Hints`] |

mod actors;
mod audit;
mod diagram;
mod hints;
mod judge;
mod memory;
mod saturation;
mod shortest;
mod values;
mod watch;

pub use hints::Hints;
pub(crate) use hints::Lean;
pub(crate) use watch::Share;

use super::limits::{Cut, Limits, Observer, Progress};
use super::path::Indices;
use super::survey::{Facts, Reads};
use super::world::World;
use actors::{Actors, Typed};
use diagram::{Diagram, Node};
use judge::Judged;
use shortest::Breadth;
use values::Values;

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
pub struct Findings {
    pub(crate) progress: Progress,
    pub(crate) facts: Facts,
    /// True if `progress` and `facts` cover all reachable states.
    pub(crate) complete: bool,
    /// True if a step that reads a second actor violates a property. The explicit search then counts more states.
    pub unmarked: bool,
    /// If the search was lean, the properties that it did not check, one bit each.
    pub lean: Option<u64>,
    pub(crate) ignored: Option<String>,
}

/// Receives a property, its shortest counterexample and the number of states within that length. Returns true to end the
/// search.
pub(crate) type Found<'a> = &'a mut dyn FnMut(usize, Indices, u64) -> bool;

/// Why the search ended early.
enum Stop {
    Cut(Cut),
    /// The caller needs no further results.
    Enough,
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

    /// Checks `properties`, and passes a counterexample for each violated one that is not among `known` to `found`. If a
    /// limit stops the search, `findings` has a lower bound of the state count, and the violations proven so far. The
    /// search is lean if `findings.lean` is set, and `findings.progress` starts as that of the explicit search.
    pub(crate) fn run(
        &self,
        (properties, known): (u64, u64),
        share: &dyn Fn() -> Share,
        limits: &Limits,
        observer: &dyn Observer,
        findings: &mut Findings,
        found: Found<'_>,
    ) -> Option<Cut> {
        let (lean, properties) = (findings.lean.is_some(), properties & !findings.lean.unwrap_or(0));
        let breadth = || Box::new(Breadth::new(lean.then(|| Values::new((self.start)(false)))));
        let mut search = Search::new(Values::new((self.start)(lean)), limits, observer, found);
        (search.early, search.open, search.share) = (Some(breadth()), properties & !known, share);
        (search.least_states, search.progress.depth) = (findings.progress.unique, findings.progress.depth);
        let result = search.decide(properties, findings).and_then(|wide| {
            search.diagram = Diagram::new();
            search.open &= findings.facts.failed;
            let mut breadth = search.early.take().unwrap_or_else(breadth);
            while search.open != 0 {
                assert!(!breadth.has_visited_all(), "the breadth-first search reaches every violation");
                search.deepen(&mut breadth, wide)?;
            }
            Ok(())
        });
        findings.progress = if findings.complete { search.progress } else { search.progress_so_far() };
        findings.facts.failed |= search.proven;
        findings.ignored = search.values.actors.ignored();
        if let Err(Stop::Cut(cut)) = result { Some(cut) } else { None }
    }
}

struct Search<'a> {
    diagram: Diagram,
    values: Values,
    /// The breadth-first search, while it waits for its next turn.
    early: Option<Box<Breadth>>,
    /// Its current share of the work.
    share: &'a dyn Fn() -> Share,
    /// The properties whose counterexample is still wanted.
    open: u64,
    /// The properties that the breadth-first search has seen fail.
    proven: u64,
    found: Found<'a>,
    limits: &'a Limits,
    observer: &'a dyn Observer,
    /// Its `depth` counts the depths at which all states were checked.
    progress: Progress,
    /// A lower bound of the state count, from the breadth-first search or from an unfinished part of saturation.
    least_states: u64,
    /// The states under the other values of the top level, while one of them is being saturated.
    other_states: u64,
    /// The value of `diagram.work` at which the limits are checked next.
    watch_at: u64,
}

impl<'a> Search<'a> {
    fn new(values: Values, limits: &'a Limits, observer: &'a dyn Observer, found: Found<'a>) -> Self {
        let (diagram, progress) = (Diagram::new(), Progress::default());
        let early = None;
        Self {
            diagram,
            values,
            early,
            share: &|| Share::Tenth,
            open: 0,
            proven: 0,
            found,
            limits,
            observer,
            progress,
            least_states: 0,
            other_states: 0,
            watch_at: 0,
        }
    }

    fn progress_so_far(&self) -> Progress {
        Progress { unique: self.progress.unique.max(self.least_states), ..self.progress }
    }

    /// Fills in `findings`. Returns the properties violated by a step that reads a second actor.
    fn decide(&mut self, properties: u64, findings: &mut Findings) -> Result<u64, Stop> {
        self.tick()?;
        let initial = self.initial();
        let reachable = self.saturate(0, initial)?;
        self.progress.unique = self.diagram.count(reachable);
        self.progress.generated = self.steps_from(reachable).saturating_add(1);
        self.limits.exceeded(self.progress.unique).map_or(Ok(()), |cut| Err(Stop::Cut(cut)))?;

        let mut judged = Judged::default();
        let result = self.facts(reachable, Facts { failed: self.open, applied: u64::MAX }, &mut judged);
        findings.facts = judged.found;
        result?;
        drop(judged);
        let wide = self.wide_violations(reachable, properties)?;
        findings.unmarked = !wide.is_empty();
        let by_wide_steps = wide.keys().map(|property| 1 << property).sum::<u64>();
        findings.facts.failed |= by_wide_steps;
        findings.facts.applied |= by_wide_steps;
        findings.complete = true;
        Ok(by_wide_steps)
    }

    fn initial(&mut self) -> Node {
        let state = self.values.actors.parts_after(&[]);
        let values = self.values.encode(&state);
        self.diagram.single(&values)
    }
}

/// Gives each distinct value a number, starting at 0.
type Numbered<T> = indexmap::IndexSet<T, foldhash::fast::FixedState>;

fn number<T: Eq + std::hash::Hash>(table: &mut Numbered<T>, value: T) -> u32 {
    narrow(table.insert_full(value).0)
}

fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("memory runs out before a table has 2^32 entries")
}
