//! Looks for violations of a design without being told which bounds show them.
//!
//! It first exhausts the combinations of three kinds of fault on the smallest size, for at most a third of its time. Then
//! exhaustive searches with ever more faults share the time with weighted walks on random faults. A third kind of search
//! adds faults to the bounds of a violation, because the worst harm often takes one more fault than the first sign of it.
//!
//! | module | subject |
//! |---|---|
//! | `plan` | the sizes and faults to combine |
//! | `ladder` | the order of the exhaustive searches |
//! | `triage` | one entry per cause |
//! | `permitted` | the loss that a setting permits |
//! | `coverage` | what was exhausted, only sampled or never enabled |
//! | `report` | the result as text, JSON, `JUnit` and Markdown |

mod coverage;
mod ladder;
mod permitted;
mod plan;
pub(crate) mod report;
mod triage;

use std::collections::HashSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use fencepost_fixtures::program::ledger::{Cause, Conclusion, Ledger};

use self::coverage::{Coverage, Tally};
use self::ladder::{Ladder, Rung};
use self::plan::{Change, Plan};
pub(crate) use self::triage::Entry;
use self::triage::Found;
use crate::cause::{Case, Lab, Repair, harm_rank, repaired};
use crate::engine::limits::{Cut, Limits, Silent};
use crate::engine::path::Indices;
use crate::engine::simulate::Random;
use crate::engine::survey::{Facts, Request, Strategy, Survey, ones};
use crate::registry::Registry;
use crate::registry::custom::{Custom, Question, QuestionError};

/// The steps of the walks on one set of bounds.
const SAMPLE_STEPS: usize = 10_000;
/// The opening gets at most one part in this many of the time.
const OPENING_SHARE: u32 = 3;
const FOLLOW_UP_TIME: Duration = Duration::from_millis(150);
const SYMBOLIC_BEYOND_STATES: u64 = 30_000;

pub(crate) struct Options {
    pub(crate) seed: u64,
    pub(crate) threads: usize,
    pub(crate) limits: Limits,
    /// The hunt ends as soon as an entry has this name, or, for `new`, as soon as a cause is new.
    pub(crate) until: Option<String>,
    pub(crate) fail_on: FailOn,
}

/// The causes that fail a hunt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum FailOn {
    /// Every violation, also of a known finding or limit
    #[default]
    Any,
    /// Only a cause that is not known
    New,
}

pub(crate) struct Outcome {
    /// The design, as the user named it.
    pub(crate) design: String,
    /// If the design is a Kafka release, what its model assumes.
    pub(crate) assumptions: Vec<String>,
    /// The new causes, then the findings, then the known limits and permitted losses. Each group is sorted by harm.
    pub(crate) entries: Vec<Entry>,
    pub(crate) coverage: Coverage,
    pub(crate) seconds: f64,
    pub(crate) seed: u64,
    /// Why the hunt ended before its time, if that is a problem.
    pub(crate) cut: Option<String>,
    fail_on: FailOn,
    unconditional: bool,
}

impl Outcome {
    pub(crate) fn conclusion(&self) -> Conclusion {
        let mut ledger = Ledger::default();
        ledger.require(&self.design, !self.entries.is_empty() || self.coverage.has_evidence, || {
            "No search with work or a fault was exhausted. Raise --time-limit, or remove a --set that rules them out.".to_owned()
        });
        self.cut.iter().for_each(|_| ledger.mark(Cause::CutShort));
        self.entries.iter().filter(|entry| self.fails(entry)).for_each(|_| ledger.mark(Cause::Unexpected));
        ledger.close()
    }

    /// A permitted loss is a violation only for a user who has dropped the conditions.
    fn fails(&self, entry: &Entry) -> bool {
        match self.fail_on {
            FailOn::Any => self.unconditional || entry.cause.permitted().is_none(),
            FailOn::New => entry.is_new(),
        }
    }
}

pub(crate) struct Hunt<'a> {
    /// The design and the pinned keys, with the least bounds.
    question: Question,
    /// That question on the first size that fits it.
    design: Custom,
    plan: Plan,
    repairs: Vec<Repair>,
    lab: Lab<'a>,
    options: Options,
    /// The time at which the opening loses its precedence. `None` without a time limit.
    opening_ends: Option<Instant>,
    found: Mutex<Found>,
    work: Mutex<Work>,
    ended: AtomicBool,
}

struct Work {
    ladder: Ladder,
    tally: Tally,
    /// The time spent on exhaustive searches, on walks, on searches for worse violations, on those for permitted losses, and on
    /// the opening.
    spent: [Duration; 5],
    /// Why the hunt cannot go on.
    cut: Option<String>,
}

impl<'a> Hunt<'a> {
    /// The bounds in `question` are pinned.
    pub(crate) fn new(
        registry: &'a Registry,
        mut question: Question,
        mut options: Options,
    ) -> Result<Self, QuestionError> {
        question.walks = Some(Question::EXHAUSTIVE);
        let least = registry.customize(&Question { bounds: Vec::new(), rules: Vec::new(), ..question.clone() })?;
        if least.subject.internal().is_none() {
            return Err(QuestionError::Invalid(format!("{} does not support hunt", question.base)));
        }
        plan::pin(&mut question, &least);
        let pinned = question.bounds.iter().map(|(key, _)| key.clone()).collect();
        let build = |size: &Change| {
            registry.customize(&Question { bounds: [&size.0[..], &question.bounds].concat(), ..question.clone() })
        };
        let plan = Plan::new(&least, &question.bounds, &|size| build(size).is_ok());
        let custom =
            build(&plan.sizes[0]).or_else(|error| plan.sizes.iter().find_map(|size| build(size).ok()).ok_or(error))?;
        options.until = options.until.map(|until| triage::cause_named(&until, &custom)).transpose()?;
        let limits = Limits { states: Lab::quick(registry).limits.states, deadline: None, ..options.limits.clone() };
        let ladder = Ladder::new(plan.sizes.len(), plan.faults.values().map(Vec::len).collect());
        let work = Work { ladder, tally: Tally::default(), spent: Default::default(), cut: None };
        let now = Instant::now();
        Ok(Self {
            opening_ends: options.limits.deadline.map(|end| now + end.saturating_duration_since(now) / OPENING_SHARE),
            repairs: Repair::all(&custom),
            lab: Lab { registry, limits, pinned },
            design: custom,
            question,
            plan,
            options,
            found: Mutex::default(),
            work: Mutex::new(work),
            ended: AtomicBool::new(false),
        })
    }

    /// Calls `progress` about ten times per second, with a line of text and the new causes since its last call.
    pub(crate) fn run(self, design: String, progress: &mut dyn FnMut(&str, &[Entry])) -> Outcome {
        let (start, mut announced) = (Instant::now(), HashSet::new());
        std::thread::scope(|scope| {
            let hunt = &self;
            let workers: Vec<_> =
                (0..).take(self.options.threads).map(|number| scope.spawn(move || hunt.worker(number))).collect();
            while !workers.iter().all(std::thread::ScopedJoinHandle::is_finished) {
                std::thread::sleep(Duration::from_millis(100));
                if self.options.limits.reached(0) == Some(Cut::Memory) {
                    self.out_of_memory();
                }
                let mut entries = self.entries();
                let line =
                    format!("{} s: {}; {}", start.elapsed().as_secs(), self.work().tally, report::so_far(&entries));
                entries.retain(|entry| entry.is_new() && announced.insert(entry.name()));
                progress(&line, &entries);
            }
        });
        let (mut entries, work) = (self.entries(), self.work());
        entries.sort_by_key(|entry| {
            let place = entry.cause.finding().map(crate::findings::Finding::rank);
            (!entry.is_new(), entry.cause.permitted().is_some(), place.is_none(), place, entry.harm())
        });
        let interrupted =
            (self.options.limits.stopped() == Some(Cut::Interrupted)).then(|| Cut::Interrupted.to_string());
        Outcome {
            assumptions: Vec::from_iter(self.design.assumptions.clone()),
            design,
            entries,
            coverage: Coverage::new(&self, &work.ladder, &work.tally),
            fail_on: self.options.fail_on,
            unconditional: self.question.unconditional,
            seconds: start.elapsed().as_secs_f64(),
            seed: self.options.seed,
            cut: work.cut.clone().or(interrupted),
        }
    }

    /// Leaves out the known limits of the fixes that the hunt itself has applied.
    fn entries(&self) -> Vec<Entry> {
        let is_reported = |entry: &&Entry| !(entry.needs_fixes && entry.cause.limit().is_some());
        self.found().entries.iter().filter(is_reported).cloned().collect()
    }

    fn found(&self) -> MutexGuard<'_, Found> {
        self.found.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn work(&self) -> MutexGuard<'_, Work> {
        self.work.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_over(&self) -> bool {
        let wanted = |until: &String| {
            self.found().entries.iter().any(|entry| {
                entry.name() == *until && (entry.cause.finding().is_none() || entry.harm().0 == 0)
                    || entry.stands_for(until)
                    || until == "new" && entry.is_new()
            })
        };
        self.ended.load(Ordering::Relaxed)
            || self.options.limits.stopped().is_some()
            || self.options.until.as_ref().is_some_and(wanted)
            || self.plan.large.is_empty() && self.work().ladder.is_done()
    }

    fn worker(&self, number: u64) {
        let mut random = Random::new(self.options.seed, number);
        while !self.is_over() {
            let (start, [exhausting, sampling, following, permitting, opening]) = (Instant::now(), self.work().spent);
            let permit = if permitting <= (sampling + opening) / 2 { self.open_permit(&mut random) } else { None };
            let may_open = permit.is_none() && self.opening_ends.is_none_or(|end| start < end);
            let mut rung = if may_open { self.work().ladder.take_opening() } else { None };
            let (is_opening, is_free) = (rung.is_some(), permit.is_none() && rung.is_none());
            let entry = if is_free && 2 * following < sampling { self.found().next_to_follow_up() } else { None };
            if is_free && entry.is_none() && exhausting <= sampling {
                rung = self.work().ladder.take();
            }
            let (size, levels) = match &rung {
                Some(Rung { point: (size, levels), .. }) => (self.plan.sizes[*size].clone(), levels.clone()),
                None => {
                    self.plan.draw(&mut random, entry.as_ref().filter(|entry| entry.case.shortest).map(Entry::bounds))
                }
            };
            let (size, levels) = match permit {
                Some(permit) => (size.with(random.pick(&permit.with)), vec![0; levels.len()]),
                None => (size, levels),
            };
            let mut size = self.plan.combine(size, &levels).0;
            size.retain(|(key, _)| !self.lab.pinned.contains(key));
            let bounds = [size, self.question.bounds.clone()].concat();
            let question = Question { bounds, ..self.question.clone() };
            let Ok(custom) = self.lab.registry.customize(&question) else {
                rung.inspect(|rung| self.work().ladder.skip(rung));
                // The pinned keys may make all of a permit's faults invalid.
                self.work().spent[3] += permit.map_or(Duration::ZERO, |_| start.elapsed());
                continue;
            };
            let kind = if is_opening {
                4
            } else if permit.is_some() {
                3
            } else if entry.is_some() {
                2
            } else {
                usize::from(rung.is_none())
            };
            let task = || match (permit, entry, rung) {
                (Some(permit), ..) => self.seek_permitted(permit, &question, &levels, &mut random),
                (_, Some(entry), _) => self.follow_up(&entry, &question, &levels, &mut random),
                (_, None, Some(rung)) => self.exhaust(rung, &question, &custom),
                (_, None, None) => {
                    // Some walks keep a cause, to find another one with the same fix.
                    let keeps = random.choose(2) == Some(0);
                    let fixes = self.fixes(&|found, repair| keeps && found.hides_cause(repair, &custom));
                    self.sample(&question, &fixes, None, &levels, &mut random);
                }
            };
            if catch_unwind(AssertUnwindSafe(task)).is_err() {
                self.panicked(&custom);
            }
            self.work().spent[kind] += start.elapsed();
        }
    }

    fn panicked(&self, custom: &Custom) {
        self.cut_short(format!("{} in {}", Cut::Panicked, custom.subject.name()));
    }

    /// More time does not help the search, and the searches that name a cause would be cut short too.
    fn out_of_memory(&self) {
        self.cut_short(format!("{}; raise --memory-limit, or lower --threads", Cut::Memory));
    }

    fn cut_short(&self, reason: String) {
        self.work().cut.get_or_insert(reason);
        self.ended.store(true, Ordering::Relaxed);
    }

    fn with_fixes(&self, question: &Question, fixes: &[Repair]) -> (Question, Custom) {
        let question = repaired(question, fixes);
        let custom = self.lab.registry.customize(&question).expect("a repair keeps the bounds valid");
        (question, custom)
    }

    fn limited_to(&self, time: Duration) -> Limits {
        let end = Instant::now() + time;
        Limits {
            deadline: Some(self.options.limits.deadline.map_or(end, |last| last.min(end))),
            ..self.options.limits.clone()
        }
    }

    fn exhaust(&self, mut rung: Rung, question: &Question, custom: &Custom) {
        let fixes = self.fixes(&|found, repair| !rung.all_fixes && found.hides_cause(repair, custom));
        let ((question, custom), limits) = (self.with_fixes(question, &fixes), self.limited_to(rung.time()));
        let same_bounds = self.work().tally.time_of(&custom);
        let (None, Some(space)) = (same_bounds, custom.subject.state_space()) else {
            return self.work().ladder.finish(&rung, same_bounds.unwrap_or_default());
        };
        // The first search stops at a violation, because the fix of its cause changes the states anyway.
        let wanted = if rung.all_fixes { 0 } else { !self.found().unrepairable(self.question.unconditional) };
        let enough = |survey: &Survey| survey.counted().failed & wanted != 0;
        let (strategy, start) = (Strategy::Beyond(SYMBOLIC_BEYOND_STATES), Instant::now());
        let survey = space.survey(&Request { strategy, enough: &enough, lean: true, ..Request::new(&limits, &Silent) });
        let (counted, time) = (survey.counted(), start.elapsed());
        let paths: Vec<_> = ones(counted.failed).filter_map(|index| Some((index, survey.violation(index)?))).collect();
        let skipped = survey.symbolic.as_ref().and_then(|findings| findings.lean).unwrap_or(0);
        drop(survey);
        let known = self.fixes(&|_, _| false).len();
        let fixable = self.report(&question, &custom, paths, &fixes);
        let mut work = self.work();
        work.ladder.charge(&rung, time);
        work.tally.note(&custom, &rung.point.1, Facts { failed: counted.failed, applied: counted.applied });
        match counted.cut {
            Some(Cut::Panicked) => {
                drop(work);
                self.panicked(&custom);
            }
            Some(Cut::Memory) => {
                drop(work);
                self.out_of_memory();
            }
            // The fix may uncover another cause.
            _ if fixable || counted.failed & wanted != 0 => {
                drop(work);
                rung.all_fixes |= self.fixes(&|_, _| false).len() == known;
                self.work().ladder.add(rung);
            }
            Some(_) => work.ladder.add(Rung { estimate: rung.time(), late: true, ..rung }),
            None => {
                work.tally.exhaust(&custom, &counted, time, skipped);
                work.ladder.finish(&rung, time);
            }
        }
    }

    /// The walks continue the violation `from`, if it also occurs in these bounds.
    fn sample(
        &self,
        question: &Question,
        fixes: &[Repair],
        from: Option<&Case>,
        levels: &[usize],
        random: &mut Random,
    ) {
        let (question, custom) = self.with_fixes(question, fixes);
        let Some(internal) = custom.subject.internal() else { return };
        let start =
            from.and_then(|case| self.lab.moved(case, question.clone())).map_or(Indices(vec![0]), |case| case.path);
        let unmet = self.work().tally.unmet();
        let sample = internal.sample(&start, random, SAMPLE_STEPS, unmet, &self.options.limits);
        let failed = sample.violations.keys().map(|property| 1 << property).sum();
        let mut work = self.work();
        work.tally.note(&custom, levels, Facts { failed, applied: sample.applied });
        work.tally.sample(sample.walks);
        drop(work);
        self.report(&question, &custom, sample.violations.into_iter().collect(), fixes);
    }

    fn follow_up(&self, entry: &Entry, question: &Question, levels: &[usize], random: &mut Random) {
        let fixes = self.fixes(&|_, repair| Some(repair) == entry.cause.repair().as_ref());
        let property = match entry.worse_property() {
            Some(property) if random.choose(8) == Some(0) => property,
            _ => return self.sample(question, &fixes, Some(&entry.case), levels, random),
        };
        if let Some(case) = self.lab.searched(repaired(question, &fixes), property, &self.limited_to(FOLLOW_UP_TIME)) {
            self.triage(case, &fixes);
        }
    }

    /// Handles the violations of one search, the most harmful first. Returns true if a known repair that the search did
    /// not apply removes one, and leaves the others to a search that applies it.
    fn report(&self, question: &Question, custom: &Custom, mut paths: Vec<(usize, Indices)>, fixes: &[Repair]) -> bool {
        let (properties, Some(internal)) = (custom.subject.properties(), custom.subject.internal()) else {
            return false;
        };
        paths.sort_by_key(|(property, _)| harm_rank(custom.protocol, properties[*property].id));
        let mut cases = paths
            .iter()
            .filter_map(|(property, path)| self.lab.case(question.clone(), *property, &internal.script(path)));
        cases.any(|case| self.triage(case, fixes))
    }
}
