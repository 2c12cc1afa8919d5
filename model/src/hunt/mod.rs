//! Looks for violations of a design without being told which bounds show them.
//!
//! It first replays the stored counterexamples, and exhausts the combinations of three kinds of fault on the smallest size. Then
//! exhaustive searches with ever more faults share the time with weighted walks on random faults. A third kind of search
//! adds faults to the bounds of a violation, because the worst harm often takes one more fault than the first sign of it.
//!
//! | module | subject |
//! |---|---|
//! | `plan` | the sizes and faults to combine |
//! | `stored` | the stored counterexamples |
//! | `boundaries` | the stored paths at the boundaries of the fixes |
//! | `enlarged` | a stored counterexample in larger bounds |
//! | `schedule` | the order of the searches, and their threads |
//! | `searches` | the exhaustive searches and the walks |
//! | `ladder` | the order of the exhaustive searches |
//! | `triage` | one entry per cause |
//! | `naming` | the cause that the report gives each entry |
//! | `review` | the order and the time of the next three |
//! | `baseline` | what the user's change fixes and adds |
//! | `side` | what the comparison asks of a hunt |
//! | `equal_events` | the harm that only the change has after the same events |
//! | `patch` | what only the review of a patch needs |
//! | `untested` | the user's faults and rules that had no effect |
//! | `permitted` | the loss that a setting permits |
//! | `stalls` | endless work |
//! | `result` | the entries of a finished hunt, and its exit code |
//! | `coverage` | what was exhausted, only sampled or never enabled |
//! | `covered` | that coverage in words |
//! | `differences` | what clients see differently, in words |
//! | `report` | the result as text, `JUnit` and Markdown |
//! | `json` | the result as JSON |

mod baseline;
pub(crate) mod boundaries;
mod coverage;
mod covered;
mod differences;
pub(crate) mod enlarged;
pub(crate) mod equal_events;
pub(crate) mod json;
pub(crate) mod ladder;
mod naming;
pub(crate) mod patch;
mod permitted;
pub(crate) mod plan;
pub(crate) mod report;
pub(crate) mod result;
mod review;
mod schedule;
mod searches;
pub(crate) mod side;
mod stalls;
pub(crate) mod stored;
pub(crate) mod triage;
mod untested;

use std::collections::HashSet;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::shipped::Shipped;

use self::coverage::{Coverage, Tally};
pub(crate) use self::equal_events::Cost;
use self::equal_events::EqualEvents;
use self::ladder::Ladder;
use self::patch::{Runs, Unshared};
pub(crate) use self::plan::more_events;
use self::plan::{Change, Plan};
pub(crate) use self::result::{FailOn, HuntResult, Label, conclusion};
use self::stored::Stored;
pub(crate) use self::triage::Entry;
use self::triage::Found;
use crate::cause::{Diagnoser, Repair};
use crate::check::causes::is_among;
use crate::check::counterexample::Counterexample;
use crate::check::own::Accepted;
use crate::compare::Sides;
use crate::route::{baseline_of, design_in_words};

const WATCH_INTERVAL: Duration = Duration::from_millis(100);
/// The baseline's hunt gets one part in this many of the time, or adds that part to the effort.
const BASELINE_SHARE: u32 = 4;
/// Without an effort, the comparison of other rules gets one part in this many of the time.
const REVIEW_SHARE: u32 = 2;

/// Receives a line of text, and the new causes since its last call.
type Progress<'a> = dyn FnMut(&str, &[Entry]) + 'a;

#[derive(Clone, Default)]
pub struct Options {
    pub seed: u64,
    pub threads: usize,
    pub limits: Limits,
    /// The counted work after which the hunt ends. The deadline of `limits` then cuts it short.
    pub effort: Option<Duration>,
    pub replays_stored: bool,
    /// The hunt ends as soon as an entry has this name, or, for `new`, as soon as a cause is new.
    pub until: Option<String>,
    /// Without it, a comparison fails for what is new, and any other hunt for every cause.
    pub fail_on: Option<FailOn>,
    /// The harms that are not new, because the user accepts them.
    pub accepted: Vec<Accepted>,
    /// True if a loss that the pinned settings permit fails the hunt, unless it is expected.
    pub refuses_losses: bool,
    /// The keys of the faults that need not occur, and of the rules that need not take effect.
    pub untested: Vec<String>,
    /// The pins with which a second hunt of the design follows.
    pub further_events: Vec<(String, String)>,
    /// True for that second hunt. The first has had the time to decide most fixes.
    pub is_second: bool,
}

fn add_runs<'e>(entries: impl Iterator<Item = &'e mut Entry>, costs: &mut [Cost]) {
    for entry in entries {
        let other = entry.compared.as_ref().and_then(|compared| compared.other.as_ref());
        entry.runs = Some(Runs::new(&entry.case.config, &entry.case.path, other));
    }
    for cost in costs {
        cost.runs = Some(Runs::new(&cost.sides.changed, &cost.harmful.path, Some(&cost.sides.baseline)));
    }
}

/// The search of one design in many bounds, and the state that its threads share.
///
/// [`Self::run`] consumes it, and returns one entry per cause. No search changes a key that the user has pinned or
/// undoes one of the user's rules. With an effort, the result depends only on the question and the seed.
pub struct Hunt<'a> {
    /// The design and the pinned keys, with the least bounds.
    question: Question,
    /// The same on the first size, with the rules as the user wrote them.
    given: Question,
    /// That question on the first size that fits it.
    pub(crate) design: ResolvedConfig,
    /// The variant in the least bounds, without the pins.
    general: ResolvedConfig,
    is_fixed_variant: bool,
    /// The hunt of the design without the user's changes, if it has any.
    baseline: Option<Box<Self>>,
    pub plan: Plan,
    stored: Arc<[Stored]>,
    repairs: Vec<Repair>,
    diagnoser: Diagnoser<'a>,
    pub options: Options,
    /// The own names of the causes or the property that `until` selects.
    wanted: Vec<String>,
    /// The limits of the searches. The hunt sets their flag to end them.
    limits: Limits,
    /// The start of its preparation, which loads the stored paths.
    created: Instant,
    found: Mutex<Found>,
    work: Mutex<Work>,
}

struct Work {
    ladder: Ladder,
    tally: Tally,
    /// The counted work of the whole hunt, once it has ended.
    spent: Duration,
    /// Why the hunt cannot go on.
    cut: Option<String>,
    has_panicked: bool,
    /// The steps to that panic, if they are known.
    failed_assertion: Option<FailedAssertion>,
}

impl<'a> Hunt<'a> {
    /// The bounds in `question` are pinned.
    pub fn new(registry: &'a Registry, question: Question, options: Options) -> Result<Self, QuestionError> {
        let mut hunt = Self::alone(registry, question.clone(), options, None)?;
        let baseline = Question { is_unpatched: hunt.design.is_patched, ..baseline_of(&question, &hunt.design) };
        let base = question.base;
        let has_settings = hunt.question.bounds.len() > baseline.bounds.len();
        if has_settings || baseline.is_unpatched || baseline.base != base || !hunt.design.changed_rules.is_empty() {
            // The other pins can be valid only with a setting.
            let with_settings = Question { bounds: hunt.question.bounds.clone(), ..baseline.clone() };
            hunt.set_baseline(baseline).or_else(|_| hunt.set_baseline(with_settings))?;
        }
        Ok(hunt)
    }

    pub fn set_baseline(&mut self, question: Question) -> Result<(), QuestionError> {
        let (now, effort) = (Instant::now(), self.options.effort.map(|effort| effort / BASELINE_SHARE));
        let options = Options { effort, until: None, ..self.options.clone() };
        let mut baseline = Self::alone(self.diagnoser.registry, question, options, Some(Arc::clone(&self.stored)))?;
        if let Some(end) = self.limits.deadline.filter(|_| effort.is_none()) {
            let mut time = end.saturating_duration_since(now);
            if Sides::new(&baseline, self, &self.given).is_some() {
                time -= time / REVIEW_SHARE;
            }
            baseline.limits.deadline = Some(now + time);
            self.limits.deadline = Some(now + time.saturating_sub(time / BASELINE_SHARE));
        }
        self.baseline = Some(Box::new(baseline));
        Ok(())
    }

    pub fn alone(
        registry: &'a Registry,
        mut question: Question,
        options: Options,
        stored: Option<Arc<[Stored]>>,
    ) -> Result<Self, QuestionError> {
        let created = Instant::now();
        question.walks = Some(Question::EXHAUSTIVE);
        let least = registry.configure(&Question { bounds: Vec::new(), rules: Vec::new(), ..question.clone() })?;
        plan::pin(&mut question, &least);
        let pinned = question.bounds.iter().map(|(key, _)| key.clone()).collect();
        let build = |size: &Change| {
            let sized = Question { bounds: [&size.0[..], &question.bounds].concat(), ..question.clone() };
            registry.configure(&sized).map(|config| (sized, config))
        };
        let plan = Plan::new(&least, &question.bounds, &|size| build(size).is_ok());
        let (given, config) =
            build(&plan.sizes[0]).or_else(|error| plan.sizes.iter().find_map(|size| build(size).ok()).ok_or(error))?;
        let wanted = options.until.as_ref().map_or(Ok(Vec::new()), |until| triage::causes_named(until, &config))?;
        // A bug's name would win over the plain rule with which the hunt repairs it.
        question.rules.clone_from(&config.changed_rules);
        // Near a memory limit, a search takes smaller caches and more work. With an effort, only `run` enforces that limit.
        let memory_bytes = options.limits.memory_bytes.filter(|_| options.effort.is_none());
        let limits = Limits { memory_bytes, ..options.limits.clone() };
        let ladder = Ladder::new(plan.sizes.len(), plan.faults.values().map(Vec::len).collect());
        let work = Work {
            ladder,
            tally: Tally::new(&config),
            spent: Duration::ZERO,
            cut: None,
            has_panicked: false,
            failed_assertion: None,
        };
        let variant = question.parts().variant;
        Ok(Self {
            is_fixed_variant: Shipped::named(config.model()).is_some_and(|one| ["fixed", one.fixed].contains(&variant)),
            baseline: None,
            given,
            stored: stored.unwrap_or_else(|| Stored::all(registry, config.model()).into()),
            general: least,
            limits: Limits { interrupted: Arc::default(), ..limits.clone() },
            repairs: Repair::all(&config),
            diagnoser: Diagnoser {
                limits: Limits { states: Diagnoser::quick(registry).limits.states, deadline: None, ..limits },
                pinned,
                ..Diagnoser::quick(registry)
            },
            design: config,
            question,
            plan,
            options,
            wanted,
            created,
            found: Mutex::default(),
            work: Mutex::new(work),
        })
    }

    /// Runs `work` on a thread of its own, and meanwhile watches the limits and reports the progress.
    fn supervise<T: Send>(&self, start: Instant, progress: &mut Progress<'_>, work: impl FnOnce() -> T + Send) -> T {
        let mut announced: HashSet<_> = self.entries().iter().filter(|entry| entry.is_new()).map(Entry::name).collect();
        std::thread::scope(|scope| {
            let (running, ended) = mpsc::channel::<()>();
            let worker = scope.spawn(move || {
                let _running = running;
                work()
            });
            let mut is_running = true;
            while is_running {
                is_running = ended.recv_timeout(WATCH_INTERVAL) == Err(mpsc::RecvTimeoutError::Timeout);
                match self.options.limits.reached(0) {
                    Some(StopReason::Memory) => self.out_of_memory(),
                    Some(StopReason::Interrupted) => self.cut_short(StopReason::Interrupted.to_string()),
                    _ => {}
                }
                let mut entries = self.entries();
                let (seconds, new) = (start.elapsed().as_secs(), entries.iter().filter(|one| one.is_new()).count());
                let line = format!("{seconds} s: {}; causes: {} ({new} new)", self.work().tally, entries.len());
                entries.retain(|entry| entry.is_new() && announced.insert(entry.name()));
                progress(&line, &entries);
            }
            worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        })
    }

    /// Searches this side, and names the causes. Returns true if it has ended at the cause of `--until`.
    fn watch(&self, start: Instant, progress: &mut Progress<'_>) -> bool {
        self.supervise(start, progress, || self.search());
        let has_found_wanted = self.has_found_wanted();
        // The experiments that name a cause would meet a failed assertion again.
        if !self.work().has_panicked {
            self.name_causes();
        }
        has_found_wanted
    }

    /// Calls `progress` about ten times per second, with a line of text and the new causes since its last call.
    pub fn run(self, label: Label, progress: &mut Progress<'_>) -> HuntResult {
        let start = self.created;
        let has_found_wanted = self.watch(start, progress);
        if let Some(baseline) = self.baseline.as_ref().filter(|_| !has_found_wanted && self.work().cut.is_none()) {
            baseline.watch(start, &mut |line, _| progress(&format!("{line} in the baseline"), &[]));
        }
        let sides = || std::iter::once(&self).chain(self.baseline.as_deref());
        let has_no_panic = || sides().all(|side| !side.work().has_panicked);
        let is_whole = !has_found_wanted && sides().all(|side| side.work().cut.is_none());
        let review = self.baseline.as_ref().filter(|_| has_no_panic()).map_or_default(|baseline| {
            let mut progress = |line: &str, news: &[Entry]| progress(&format!("{line}; comparing"), news);
            self.supervise(start, &mut progress, || self.review(baseline, is_whole))
        });
        let is_safe = has_no_panic();
        let mut fixed = review.fixed;
        let mut entries = self.entries();
        if has_found_wanted && self.options.until.as_deref() == Some("new") && !entries.iter().any(Entry::is_new) {
            self.cut_short("the violation that ended it has a known cause after all; leave out --until".to_owned());
        }
        for all in [&mut entries, &mut fixed] {
            all.sort_by_key(|entry| {
                let place = entry.cause().finding().map(fencepost_bugs::Bug::rank);
                let remoteness = entry.is_new().then(|| (!entry.is_added(), !entry.cause().is_new()));
                (!entry.is_new(), remoteness, entry.cause().permitted().is_some(), place.is_none(), place, entry.harm())
            });
        }
        for entry in
            entries.iter_mut().filter(|entry| (entry.is_new() || entry.is_undecided()) && !entry.case.is_stall())
        {
            let Entry { case, diagnosis, .. } = &*entry;
            let mut steps = Counterexample::of(case.config.instance.as_ref(), &case.path, case.property_id());
            // The comparison explains an added violation, unless it is a known bug.
            if is_safe && (!entry.is_added() || diagnosis.known().is_some()) {
                steps.explain(self.diagnoser.registry, case.config.instance.as_ref(), Some(diagnosis));
            }
            entry.counterexample = Some(steps);
        }
        let is_listed = has_found_wanted || entries.iter().any(|entry| self.wanted.contains(&entry.name()));
        let spent = review.spent + sides().map(|side| side.work().spent).sum();
        let cut = sides().find_map(|side| side.work().cut.clone());
        let failed_assertion = sides().find_map(|side| side.work().failed_assertion.clone());
        let mut coverage = {
            let work = self.work();
            Coverage::new(&self, &work.ladder, &work.tally)
        };
        if let Some(equal_events) = &review.equal_events {
            coverage.set_compared(equal_events.covered.clone());
        }
        let EqualEvents { mut costs, differences, events, .. } = review.equal_events.unwrap_or_default();
        let unshared =
            self.baseline.as_ref().and_then(|baseline| Unshared::new(&self.design, &baseline.design, &events));
        if unshared.is_some() && is_safe {
            add_runs(entries.iter_mut().chain(&mut fixed), &mut costs);
        }
        let usual = if self.baseline.is_some() { FailOn::New } else { FailOn::Any };
        let mut outcome = HuntResult {
            costs,
            differences,
            unshared,
            missed: self.options.until.clone().filter(|until| until != "new" && !is_listed),
            wanted: self.wanted.clone(),
            assumptions: Vec::from_iter(self.design.assumptions.clone()),
            notes: self.design.notes.clone(),
            variant: design_in_words(self.baseline.as_ref().map_or(&self.general, |baseline| &baseline.general)),
            is_changed: self.baseline.is_some(),
            label,
            entries,
            fixed,
            coverage,
            untested: Vec::new(),
            fail_on: self.options.fail_on.unwrap_or(usual),
            unconditional: self.question.unconditional,
            refuses_losses: self.options.refuses_losses,
            seconds: spent.as_secs_f64(),
            seed: self.options.seed,
            cut,
            failed_assertion,
            effort: self.options.effort,
            has_found_wanted,
        };
        if outcome.conclusion().exit_code() == 0 && !has_found_wanted {
            outcome.untested = self.untested(&outcome);
        }
        if outcome.effort.is_none() {
            outcome.seconds = start.elapsed().as_secs_f64();
        }
        outcome
    }

    /// The violations of the user's own design.
    pub fn entries(&self) -> Vec<Entry> {
        let found = self.found();
        let reported = |entry: &Entry| Entry {
            properties: found.properties_of(entry),
            is_expected: self.accepts(&found, entry),
            ..entry.clone()
        };
        found.entries.iter().filter(|entry| !entry.needs_fixes).map(reported).collect()
    }

    /// True if the user accepts every harm that the entry's cause was seen to do.
    fn accepts(&self, found: &Found, entry: &Entry) -> bool {
        let is_accepted = |property: &&str| {
            let of_harm = self.options.accepted.iter().filter(|one| one.harm == *property);
            is_among(&of_harm.map(|one| one.cause.clone()).collect::<Vec<_>>(), entry.cause(), &entry.case)
        };
        found.properties_of(entry).iter().all(is_accepted)
    }

    fn found(&self) -> MutexGuard<'_, Found> {
        self.found.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn work(&self) -> MutexGuard<'_, Work> {
        self.work.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn has_found_wanted(&self) -> bool {
        let found = self.found();
        let wanted = |until: &String| {
            found.entries.iter().filter(|entry| !entry.needs_fixes).any(|entry| {
                entry.name() == *until && (entry.cause().finding().is_none() || entry.harm().1 == 0)
                    || entry.stands_for(until)
                    || entry.cause().brings_back(until, &entry.case)
                    || found.properties_of(entry).contains(&until.as_str())
                    || until == "new" && entry.is_new() && !self.accepts(&found, entry)
            })
        };
        self.wanted.iter().any(wanted)
    }

    /// `place` is reported if the steps are unknown.
    fn panicked(&self, place: &str, failed: Option<FailedAssertion>) {
        let failed = failed.filter(|failed| !failed.configuration.is_empty());
        let place = failed.as_ref().map_or(place, |failed| &failed.configuration);
        self.cut_short(format!("{} in {place}", StopReason::Panicked));
        self.work().has_panicked = true;
        if let Some(failed) = failed {
            self.work().failed_assertion.get_or_insert(failed);
        }
    }

    /// More time does not help the search, and the searches that name a cause would be cut short too.
    fn out_of_memory(&self) {
        self.cut_short(format!("{}; raise --memory-limit, or lower --threads", StopReason::Memory));
    }

    fn out_of_time(&self) {
        self.cut_short(format!("{} before the effort was spent; raise --time-limit", StopReason::Time));
    }

    fn cut_short(&self, reason: String) {
        self.work().cut.get_or_insert(reason);
        self.limits.interrupted.store(true, Ordering::Relaxed);
    }
}
