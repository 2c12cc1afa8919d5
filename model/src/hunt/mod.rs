//! Looks for violations of a design without being told which bounds show them.
//!
//! A hunt has three phases, and each only reads the results of those before it:
//!
//! 1. *Find* searches the design, and then its baseline. It first replays the stored counterexamples, and exhausts the
//!    combinations of three kinds of fault on the smallest size. Then exhaustive searches with ever more faults share the
//!    time with weighted walks on random faults. A third kind of search adds faults to the bounds of a violation, because
//!    the worst harm often takes one more fault than the first sign of it.
//! 2. *Compare* decides what the change fixes and adds, and gives both designs the same events.
//! 3. *Judge* passes each harm to the request's policy.
//!
//! | module | subject |
//! |---|---|
//! | `budget` | the share of each phase |
//! | `watch` | runs a phase, and ends it early |
//! | `design` | one side of the hunt, in any bounds |
//! | `plan` | the sizes and faults to combine |
//! | `found` | one entry per cause |
//! | `find` | the first phase; the next six modules are its parts |
//! | `stored` | the stored counterexamples |
//! | `schedule` | the order of the searches, and their threads |
//! | `searches` | the exhaustive searches and the walks |
//! | `triage` | the entry that a violation belongs to |
//! | `permitted` | the loss that a setting permits |
//! | `stalls` | endless work |
//! | `boundaries` | the stored paths at the boundaries of the fixes |
//! | `enlarged` | a stored counterexample in larger bounds |
//! | `ladder` | the order of the exhaustive searches |
//! | `blame` | whether the change adds one violation |
//! | `review` | the second phase |
//! | `past_bugs` | the bugs whose fix only one design has |
//! | `recorded` | the harms that no model shows |
//! | `kind` | whether an added harm is introduced, a trade-off or only sooner |
//! | `equal_events` | the harm that only the change has after the same events |
//! | `patch` | what only the review of a patch needs |
//! | `result` | the third phase, and the exit code |
//! | `untested` | the user's changes that had no effect |
//! | `coverage` | what was exhausted, only sampled or never enabled |
//! | `covered` | that coverage in words |
//! | `differences` | what clients see differently, in words |
//! | `rows` | the harms of a review, with each counted once |
//! | `brief` | those rows on one screen |
//! | `details` | one harm in full |
//! | `report` | the result as text |
//! | `ci_reports` | the result as `JUnit` and Markdown |
//! | `json` | the result as JSON |

mod blame;
pub(crate) mod boundaries;
mod brief;
mod budget;
pub(crate) mod ci_reports;
mod coverage;
mod covered;
pub(crate) mod design;
pub(crate) mod details;
mod differences;
pub(crate) mod enlarged;
pub(crate) mod equal_events;
mod find;
pub(crate) mod found;
pub(crate) mod json;
pub(crate) mod kind;
pub(crate) mod ladder;
mod past_bugs;
pub(crate) mod patch;
mod permitted;
pub(crate) mod plan;
mod recorded;
pub(crate) mod report;
pub(crate) mod result;
mod review;
pub(crate) mod rows;
mod schedule;
mod searches;
mod stalls;
pub(crate) mod stored;
mod triage;
mod untested;
mod watch;

use std::time::{Duration, Instant};

use fencepost_engine::limits::Limits;
use fencepost_registry::Registry;
use fencepost_registry::config::{ComparedConfig, QuestionError};

use self::blame::Pair;
use self::budget::{Budget, Phase};
use self::design::PinnedDesign;
pub(crate) use self::found::Entry;
use self::found::Wanted;
pub(crate) use self::plan::more_events;
pub(crate) use self::result::{HuntResult, Judged, Label, conclusion};
use self::watch::{Progress, Watcher};
use crate::question::{Policy, Request, UnsafeRule};

/// How a hunt searches. What it is asked is in its [`Request`].
#[derive(Clone, Default)]
pub struct Options {
    pub seed: u64,
    pub threads: usize,
    pub limits: Limits,
    /// The counted work of the design's own searches, in proportion to which every phase works. The deadline of `limits`
    /// then cuts the hunt short.
    pub effort: Option<Duration>,
    pub replays_stored: bool,
    /// The hunt ends as soon as an entry has this name, or, for `new`, as soon as a cause is new.
    pub until: Option<String>,
    /// True if another hunt tests the user's changes with the events that are otherwise off.
    pub more_events: bool,
}

impl Options {
    /// Near a memory limit, a search takes smaller caches and more work. So with an effort, only the watcher enforces that.
    fn search_limits(&self) -> Limits {
        let memory_bytes = if self.effort.is_some() { None } else { self.limits.memory_bytes };
        Limits { memory_bytes, ..self.limits.clone() }
    }

    /// The time of a single brief search, which shrinks with an effort below 1.
    fn brief(&self, time: Duration) -> Duration {
        time.mul_f64(self.effort.map_or(1.0, |effort| effort.as_secs_f64().min(1.0)))
    }
}

/// A request that is ready to be hunted. Nothing in it changes while the hunt runs.
///
/// No search changes a key that the user has pinned, or undoes one of the user's rules. With an effort, the result depends
/// only on the request and the seed.
pub struct Hunt<'a> {
    /// The user's design, and then its baseline if it has one.
    designs: Vec<PinnedDesign<'a>>,
    policy: Policy,
    options: Options,
    wanted: Wanted,
    /// The start of its preparation, which loads the stored paths.
    start: Instant,
}

impl<'a> Hunt<'a> {
    pub fn new(registry: &'a Registry, request: &Request, options: Options) -> Result<Self, QuestionError> {
        let start = Instant::now();
        let designs = PinnedDesign::all(registry, request, &options)?;
        let wanted = Wanted::new(options.until.clone(), &designs[0].config)?;
        Ok(Self { designs, policy: request.policy.clone(), options, wanted, start })
    }

    /// The user's design on the first size that fits its pins.
    pub(crate) fn config(&self) -> &ComparedConfig {
        &self.design().config
    }

    /// What the user should know before the hunt starts. A harm that fails it needs no warning.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let losses = self.cluster_losses();
        let mut warnings = self.config().warnings.clone();
        warnings.retain(|warning| !losses.iter().any(|loss| loss.replaces(warning)));
        warnings
    }

    /// The losses of the user's rules that no search can find, because only a cluster has shown them.
    fn cluster_losses(&self) -> Vec<UnsafeRule> {
        let Some(pair) = self.pair() else { return Vec::new() };
        let mut losses = UnsafeRule::all(&pair.design.config, &pair.baseline.config, &self.policy);
        losses.retain(UnsafeRule::needs_a_cluster);
        losses
    }

    fn design(&self) -> &PinnedDesign<'a> {
        &self.designs[0]
    }

    fn pair(&self) -> Option<Pair<'_>> {
        Some(Pair { design: self.design(), baseline: self.designs.get(1)? })
    }

    /// Calls `progress` about ten times per second, with a line of text and the new causes since its last call.
    pub fn run(&self, label: Label, progress: &mut Progress<'_>) -> HuntResult {
        let mut budget = Budget::new(&self.options, self.pair());
        let mut watcher = Watcher::new(self, progress);
        let own =
            budget.spend(Phase::Design, |share| find::find(self, self.design(), self.pair(), share, &mut watcher));
        let Some(pair) = self.pair() else { return HuntResult::new(self, label, &own, None, budget.spent()) };

        let of_baseline = if own.is_whole() {
            budget.spend(Phase::Baseline, |share| find::find(self, pair.baseline, None, share, &mut watcher))
        } else {
            find::nothing()
        };
        let review = review::compare(self, pair, [&own, &of_baseline], &mut budget, &mut watcher);
        HuntResult::new(self, label, &own, Some(review), budget.spent())
    }
}
