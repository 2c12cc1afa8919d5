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
//! | `base` | the known causes that are new in the user's design |
//! | `permitted` | the loss that a setting permits |
//! | `stalls` | endless work |
//! | `coverage` | what was exhausted, only sampled or never enabled |
//! | `covered` | that coverage in words |
//! | `report` | the result as text, JSON, `JUnit` and Markdown |

mod base;
mod boundaries;
mod coverage;
mod covered;
mod enlarged;
mod ladder;
mod naming;
mod permitted;
mod plan;
pub(crate) mod report;
mod schedule;
mod searches;
mod stalls;
mod stored;
mod triage;

use std::collections::HashSet;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use fencepost_core::engine::assertion::FailedAssertion;
use fencepost_core::engine::keys::{About, text};
use fencepost_core::engine::limits::{Cut, Limits};
use fencepost_core::registry::Registry;
use fencepost_core::registry::custom::{Custom, Question, QuestionError};
use fencepost_fixtures::program::ledger::{Cause, Conclusion, Ledger};

use self::base::Base;
use self::coverage::{Coverage, Tally};
use self::ladder::Ladder;
pub(crate) use self::plan::more_events;
use self::plan::{Change, Plan};
use self::stored::Stored;
pub(crate) use self::triage::Entry;
use self::triage::Found;
use crate::cause::{Lab, Repair};
use crate::check::causes::is_among;

const WATCH_INTERVAL: Duration = Duration::from_millis(100);

pub(crate) struct Options {
    pub(crate) seed: u64,
    pub(crate) threads: usize,
    pub(crate) limits: Limits,
    /// The counted work after which the hunt ends. The deadline of `limits` then cuts it short.
    pub(crate) effort: Option<Duration>,
    pub(crate) replays_stored: bool,
    /// The hunt ends as soon as an entry has this name, or, for `new`, as soon as a cause is new.
    pub(crate) until: Option<String>,
    pub(crate) fail_on: FailOn,
    /// The names of the causes that are not new, because the user expects them.
    pub(crate) expected: Vec<String>,
    /// True if a loss that the pinned settings permit fails the hunt, unless it is expected.
    pub(crate) refuses_losses: bool,
}

/// What a report calls a hunt.
#[derive(Clone)]
pub(crate) struct Label {
    /// The question file, or else the same as `design`. It stays the same if the file is edited.
    pub(crate) name: String,
    /// The design, as the arguments of `hunt`.
    pub(crate) design: String,
    /// What the hunt did not take from the design's files.
    pub(crate) ignored: Vec<String>,
}

impl Label {
    /// The label of a design that has no file.
    pub(crate) fn of(design: &str) -> Self {
        Self { name: design.to_owned(), design: design.to_owned(), ignored: Vec::new() }
    }
}

/// The causes that fail a hunt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum FailOn {
    /// Every violation, also of a known finding or limit
    #[default]
    Any,
    /// Only a cause that is not known, or that your rules or your mutant add
    New,
}

pub(crate) struct Outcome {
    pub(crate) label: Label,
    /// The assumptions that follow from the user's own rules and bounds.
    notes: Vec<String>,
    /// If the design is a Kafka release, what its model assumes.
    pub(crate) assumptions: Vec<String>,
    /// The new causes, then the findings, then the known limits and permitted losses. Each group is sorted by harm.
    pub(crate) entries: Vec<Entry>,
    pub(crate) coverage: Coverage,
    /// With an effort, this is the counted work, so that the reports do not depend on the machine.
    pub(crate) seconds: f64,
    effort: Option<Duration>,
    pub(crate) seed: u64,
    /// Why the hunt ended before its time, if that is a problem.
    pub(crate) cut: Option<String>,
    failed_assertion: Option<FailedAssertion>,
    fail_on: FailOn,
    unconditional: bool,
    refuses_losses: bool,
    /// The argument of `--until`, if no entry has that cause or property.
    pub(crate) missed: Option<String>,
    /// True if the hunt ended at the cause of `--until`.
    pub(crate) has_found_wanted: bool,
}

/// Each hunt needs evidence of its own.
pub(crate) fn conclusion(outcomes: &[Outcome]) -> Conclusion {
    ledger_of(outcomes).close()
}

pub(crate) fn ledger_of(outcomes: &[Outcome]) -> Ledger {
    let mut ledger = Ledger::default();
    for outcome in outcomes {
        outcome.enter(&mut ledger);
    }
    ledger
}

impl Outcome {
    fn conclusion(&self) -> Conclusion {
        conclusion(std::slice::from_ref(self))
    }

    fn enter(&self, ledger: &mut Ledger) {
        let has_failure = self.entries.iter().any(|entry| self.fails(entry));
        // A limit costs only its own hunt, so the others still need their evidence.
        let is_explained = has_failure || self.has_found_wanted || self.cut.is_some();
        ledger.require(&self.label.name, is_explained || self.coverage.has_evidence, || {
            let limit = if self.effort.is_some() { "--effort" } else { "--time-limit" };
            format!("No search with the model's work was exhausted. Raise {limit}, or remove a --set that rules that work out.")
        });
        self.cut.iter().for_each(|_| ledger.mark(Cause::Lost));
        self.entries.iter().filter(|entry| self.fails(entry)).for_each(|_| ledger.mark(Cause::Unexpected));
    }

    /// A permitted loss is a violation only for a user who has dropped the conditions.
    fn fails(&self, entry: &Entry) -> bool {
        match self.fail_on {
            _ if self.refuses(entry) => true,
            FailOn::Any => entry.is_new() || self.unconditional || entry.cause().permitted().is_none(),
            FailOn::New => entry.is_new(),
        }
    }

    /// True for a loss that the settings of an unconditional file permit, and that the file does not expect.
    fn refuses(&self, entry: &Entry) -> bool {
        self.refuses_losses && entry.cause().permitted().is_some() && !entry.is_expected
    }
}

/// The keys that break Kafka's assumptions, and that a hunt therefore does not raise.
#[cfg(test)]
pub(crate) fn keys_that_are_off(custom: &Custom) -> Vec<String> {
    Plan::new(custom, &[], &|_| true).off.into_keys().collect()
}

pub(crate) struct Hunt<'a> {
    /// The design and the pinned keys, with the least bounds.
    question: Question,
    /// That question on the first size that fits it.
    pub(crate) design: Custom,
    /// The variant in the least bounds, without the pins.
    general: Custom,
    base: Base,
    plan: Plan,
    stored: Vec<Stored>,
    repairs: Vec<Repair>,
    lab: Lab<'a>,
    options: Options,
    /// The own names of the causes or the property that `until` selects.
    wanted: Vec<String>,
    /// The limits of the searches. The hunt sets their flag to end them.
    limits: Limits,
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
    pub(crate) fn new(registry: &'a Registry, mut question: Question, options: Options) -> Result<Self, QuestionError> {
        question.walks = Some(Question::EXHAUSTIVE);
        let least = registry.customize(&Question { bounds: Vec::new(), rules: Vec::new(), ..question.clone() })?;
        plan::pin(&mut question, &least);
        let pinned = question.bounds.iter().map(|(key, _)| key.clone()).collect();
        let build = |size: &Change| {
            registry.customize(&Question { bounds: [&size.0[..], &question.bounds].concat(), ..question.clone() })
        };
        let plan = Plan::new(&least, &question.bounds, &|size| build(size).is_ok());
        let custom =
            build(&plan.sizes[0]).or_else(|error| plan.sizes.iter().find_map(|size| build(size).ok()).ok_or(error))?;
        let wanted = options.until.as_ref().map_or(Ok(Vec::new()), |until| triage::causes_named(until, &custom))?;
        // A bug's name would win over the plain rule with which the hunt repairs it.
        question.rules.clone_from(&custom.changed_rules);
        // Near a memory limit, a search takes smaller caches and more work. With an effort, only `run` enforces that limit.
        let memory_bytes = options.limits.memory_bytes.filter(|_| options.effort.is_none());
        let limits = Limits { memory_bytes, ..options.limits.clone() };
        let ladder = Ladder::new(plan.sizes.len(), plan.faults.values().map(Vec::len).collect());
        let work = Work {
            ladder,
            tally: Tally::new(&custom),
            spent: Duration::ZERO,
            cut: None,
            has_panicked: false,
            failed_assertion: None,
        };
        Ok(Self {
            base: Base::new(&question, &custom),
            stored: Stored::all(registry, custom.model()),
            general: least,
            limits: Limits { interrupted: Arc::default(), ..limits.clone() },
            repairs: Repair::all(&custom),
            lab: Lab {
                limits: Limits { states: Lab::quick(registry).limits.states, deadline: None, ..limits },
                pinned,
                ..Lab::quick(registry)
            },
            design: custom,
            question,
            plan,
            options,
            wanted,
            found: Mutex::default(),
            work: Mutex::new(work),
        })
    }

    /// Calls `progress` about ten times per second, with a line of text and the new causes since its last call.
    pub(crate) fn run(self, label: Label, progress: &mut dyn FnMut(&str, &[Entry])) -> Outcome {
        let (start, mut announced) = (Instant::now(), HashSet::new());
        std::thread::scope(|scope| {
            let (hunt, (running, ended)) = (&self, mpsc::channel::<()>());
            scope.spawn(move || {
                hunt.search();
                drop(running);
            });
            let mut is_running = true;
            while is_running {
                is_running = ended.recv_timeout(WATCH_INTERVAL) == Err(mpsc::RecvTimeoutError::Timeout);
                match self.options.limits.reached(0) {
                    Some(Cut::Memory) => self.out_of_memory(),
                    Some(Cut::Interrupted) => self.cut_short(Cut::Interrupted.to_string()),
                    _ => {}
                }
                let mut entries = self.entries();
                let line =
                    format!("{} s: {}; {}", start.elapsed().as_secs(), self.work().tally, report::so_far(&entries));
                entries.retain(|entry| entry.is_new() && announced.insert(entry.name()));
                progress(&line, &entries);
            }
        });
        let (has_found_wanted, mut notes) = (self.has_found_wanted(), self.design.notes.clone());
        notes.extend(self.name_causes());
        let (mut entries, work) = (self.entries(), self.work());
        entries.sort_by_key(|entry| {
            let place = entry.cause().finding().map(fencepost_core::findings::Finding::rank);
            // A summary has only the first counterexample, so that must be about the user's own change.
            let remoteness = entry.is_new().then(|| (!entry.other_rules.is_empty(), !entry.cause().is_new()));
            (!entry.is_new(), remoteness, entry.cause().permitted().is_some(), place.is_none(), place, entry.harm())
        });
        let is_listed = has_found_wanted || entries.iter().any(|entry| self.wanted.contains(&entry.name()));
        Outcome {
            missed: self.options.until.clone().filter(|until| until != "new" && !is_listed),
            assumptions: Vec::from_iter(self.design.assumptions.clone()),
            notes,
            label,
            entries,
            coverage: Coverage::new(&self, &work.ladder, &work.tally),
            fail_on: self.options.fail_on,
            unconditional: self.question.unconditional,
            refuses_losses: self.options.refuses_losses,
            seconds: self.options.effort.map_or(start.elapsed(), |_| work.spent).as_secs_f64(),
            seed: self.options.seed,
            cut: work.cut.clone(),
            failed_assertion: work.failed_assertion.clone(),
            effort: self.options.effort,
            has_found_wanted,
        }
    }

    /// Leaves out the known limits of the fixes that the hunt itself has applied.
    fn entries(&self) -> Vec<Entry> {
        let is_reported = |entry: &&Entry| !(entry.needs_fixes && entry.cause().limit().is_some());
        let found = self.found();
        found
            .entries
            .iter()
            .filter(is_reported)
            .map(|entry| Entry {
                properties: found.properties_of(entry),
                is_expected: self.expects(entry),
                other_rules: self.other_rules(&entry.case.custom),
                ..entry.clone()
            })
            .collect()
    }

    fn other_rules(&self, other: &Custom) -> Vec<String> {
        let differs =
            |rule: &&About| self.design.rules.iter().any(|own| own.name == rule.name && own.value != rule.value);
        other.rules.iter().filter(differs).map(|rule| format!("{}={}", rule.name, text(&rule.value))).collect()
    }

    fn expects(&self, entry: &Entry) -> bool {
        is_among(&self.options.expected, entry.cause(), &entry.case)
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
            found.entries.iter().any(|entry| {
                entry.name() == *until && (entry.cause().finding().is_none() || entry.harm().0 == 0)
                    || entry.stands_for(until)
                    || entry.cause().brings_back(until, &entry.case)
                    || found.properties_of(entry).contains(&until.as_str())
                    || until == "new" && entry.is_new() && !self.expects(entry)
            })
        };
        self.wanted.iter().any(wanted)
    }

    /// `place` is reported if the steps are unknown.
    fn panicked(&self, place: &str, failed: Option<FailedAssertion>) {
        let failed = failed.filter(|failed| !failed.configuration.is_empty());
        let place = failed.as_ref().map_or(place, |failed| &failed.configuration);
        self.cut_short(format!("{} in {place}", Cut::Panicked));
        self.work().has_panicked = true;
        if let Some(failed) = failed {
            self.work().failed_assertion.get_or_insert(failed);
        }
    }

    /// More time does not help the search, and the searches that name a cause would be cut short too.
    fn out_of_memory(&self) {
        self.cut_short(format!("{}; raise --memory-limit, or lower --threads", Cut::Memory));
    }

    fn cut_short(&self, reason: String) {
        self.work().cut.get_or_insert(reason);
        self.limits.interrupted.store(true, Ordering::Relaxed);
    }
}
