//! Decides which search comes next, and runs the searches on several threads.
//!
//! The result must depend neither on the number of threads nor on their speed. So one thread draws all tasks, and
//! handles their results in the same order. It draws up to [`AHEAD`] tasks in advance, which other threads can run
//! meanwhile. Every duration here is counted work (see [`effort`]).

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::Ordering;
use std::sync::{Mutex, mpsc};
use std::time::{Duration, Instant};

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::effort;
use fencepost_engine::limits::StopReason;
use fencepost_engine::simulate::Random;

use super::Entry;
use super::find::Finder;
use super::searches::{Handler, Task};
use super::stored::Misfit;

/// No more threads than this can be busy. Another number gives other reports.
const AHEAD: usize = 16;
/// The opening gets at most one part in this many of the hunt.
const OPENING_SHARE: u32 = 3;
/// The same for the bounds of the stored paths.
const STORED_SHARE: u32 = 4;
/// The fair runs add one part in this many to the other work.
const FAIR_SHARE: u32 = 10;

/// The kinds of task among which the work is shared.
#[derive(Clone, Copy)]
enum Kind {
    Stored,
    Opening,
    Exhausting,
    Sampling,
    FollowingUp,
    Permitting,
    Fair,
}

enum Draw<'h> {
    Task(Task<'h>),
    /// The drawn bounds are invalid, or were searched before.
    Blank,
    /// The next task depends on those that are running.
    Wait,
}

/// A search's handler and its cost. The error is the model's panic.
type Finished<'h> = std::thread::Result<(Handler<'h>, Duration)>;
type Job<'h> = Box<dyn FnOnce() + Send + 'h>;

struct Running<'h> {
    kind: Kind,
    configuration: String,
    reserved: Duration,
    result: mpsc::Receiver<Finished<'h>>,
}

struct Schedule<'h> {
    finder: &'h Finder<'h>,
    /// The work of all tasks together. Without `--effort`, it only sizes the shares.
    budget: Duration,
    /// The work of each [`Kind`]. A running task counts with what it has reserved.
    spent: [Duration; 7],
    draws: u64,
    misfits: VecDeque<Misfit>,
    running: VecDeque<Running<'h>>,
    /// Without `--effort`, the times at which the stored bounds and the opening lose their precedence.
    ends: Option<[Instant; 2]>,
}

impl Finder<'_> {
    pub(super) fn search(&self) {
        effort::set_prices(self.design.plan.prices());
        let (misfits, replaying) = match catch_unwind(AssertUnwindSafe(|| effort::measured(|| self.replay_stored()))) {
            Ok(replayed) => replayed,
            Err(panic) => return self.halt.panicked("a stored counterexample", Some(FailedAssertion::of(&*panic))),
        };
        let mut schedule = Schedule::new(self, misfits, replaying);
        let (jobs, queue) = mpsc::channel::<Job<'_>>();
        let queue = Mutex::new(queue);
        let next_job = || queue.lock().expect("taking a job does not panic").recv().ok();
        let workers = if self.options.threads > 1 { self.options.threads.min(AHEAD) } else { 0 };
        std::thread::scope(|scope| {
            for _ in 0..workers {
                scope.spawn(|| {
                    effort::set_prices(self.design.plan.prices());
                    std::iter::from_fn(next_job).for_each(|job| job());
                });
            }
            // After a limit, the running searches stop at once, and their violations are still reported.
            while !self.has_found_wanted() {
                schedule.fill(&jobs);
                let Some(oldest) = schedule.running.pop_front() else { break };
                if workers == 0 {
                    next_job().expect("each running task has a job")();
                }
                schedule.finish(&oldest);
            }
            if self.effort.is_some() && self.limits.stopped() == Some(StopReason::Time) {
                self.halt.out_of_time();
            }
            self.limits.interrupted.store(true, Ordering::Relaxed);
            self.work().spent = replaying + schedule.spent.iter().sum();
            drop(jobs);
        });
        if let Err(panic) = catch_unwind(AssertUnwindSafe(|| self.confirm_properties())) {
            self.halt.panicked("the search for a cause", Some(FailedAssertion::of(&*panic)));
        }
    }
}

impl<'h> Schedule<'h> {
    fn new(finder: &'h Finder<'h>, misfits: Vec<Misfit>, replaying: Duration) -> Self {
        let now = Instant::now();
        let time = finder.limits.deadline.map(|end| end.saturating_duration_since(now));
        let (budget, ends) = match finder.effort {
            // Every stored path is replayed, whatever that costs, but the searches keep half of the effort.
            Some(effort) => (effort.saturating_sub(replaying).max(effort / 2), None),
            None => (
                time.unwrap_or(Duration::MAX),
                time.map(|time| [now + time / STORED_SHARE, now + time / STORED_SHARE + time / OPENING_SHARE]),
            ),
        };
        Self {
            finder,
            budget,
            spent: Default::default(),
            draws: 0,
            misfits: misfits.into(),
            running: VecDeque::new(),
            ends,
        }
    }

    /// The work that is neither spent nor reserved.
    fn left(&self) -> Duration {
        self.finder.effort.map_or(Duration::MAX, |_| self.budget.saturating_sub(self.searching()))
    }

    /// The work of all tasks but the fair runs.
    fn searching(&self) -> Duration {
        self.spent[..Kind::Fair as usize].iter().sum()
    }

    /// The fair runs come late, because a violated property says more about a mistake than a stall does.
    fn is_fair_run_due(&self) -> bool {
        let (has_begun, others) = match self.finder.effort {
            Some(effort) => (self.left().is_zero(), effort),
            None => (!self.spent[Kind::Sampling as usize].is_zero(), self.searching()),
        };
        has_begun && self.spent[Kind::Fair as usize] < others / FAIR_SHARE && self.finder.takes_fair_runs()
    }

    fn is_over(&self) -> bool {
        self.left().is_zero() && !self.is_fair_run_due()
            || self.finder.limits.stopped().is_some()
            || self.finder.design.plan.large.is_empty() && self.finder.work().ladder.is_done()
    }

    fn fill(&mut self, jobs: &mpsc::Sender<Job<'h>>) {
        while self.running.len() < AHEAD && !self.is_over() {
            let ((kind, draw), cost) = effort::measured(|| self.draw());
            self.spent[kind as usize] += cost;
            let Task { configuration, reserved, search } = match draw {
                Draw::Task(task) => task,
                Draw::Blank => continue,
                Draw::Wait => return,
            };
            let (sender, result) = mpsc::channel();
            let job = move || drop(sender.send(catch_unwind(AssertUnwindSafe(|| effort::measured(search)))));
            jobs.send(Box::new(job)).expect("the queue outlives the schedule");
            self.spent[kind as usize] += reserved;
            self.running.push_back(Running { kind, configuration, reserved, result });
        }
    }

    fn finish(&mut self, task: &Running<'h>) {
        let cost = task.result.recv().expect("each job sends its result").and_then(|(handler, searching)| {
            let ((), handling) = catch_unwind(AssertUnwindSafe(|| effort::measured(handler)))?;
            Ok(searching + handling)
        });
        let cost = match cost {
            Ok(cost) => cost,
            Err(panic) => return self.finder.halt.panicked(&task.configuration, Some(FailedAssertion::of(&*panic))),
        };
        let spent = &mut self.spent[task.kind as usize];
        *spent = spent.saturating_sub(task.reserved) + cost;
    }

    fn draw(&mut self) -> (Kind, Draw<'h>) {
        self.draws += 1;
        let (finder, mut random) = (self.finder, Random::new(self.finder.options.seed, self.draws));
        let [stored, opening, exhausting, sampling, following, permitting, _] = self.spent;
        let drawn = |kind, task: Option<Task<'h>>| (kind, task.map_or(Draw::Blank, Draw::Task));

        if self.is_fair_run_due() {
            return drawn(Kind::Fair, finder.seek_stalls(random));
        }
        let share = (self.budget / STORED_SHARE).saturating_sub(stored);
        if !share.is_zero()
            && self.ends.is_none_or(|[end, _]| Instant::now() < end)
            && let Some(misfit) = self.misfits.pop_front()
        {
            let time = misfit.time(share, self.misfits.len());
            return drawn(Kind::Stored, Some(finder.search_stored(&misfit, time)));
        }
        if permitting <= (sampling + opening) / 2
            && let Some(permit) = finder.open_permit(&mut random)
        {
            let size = finder.design.plan.draw(&mut random, None).0.with(random.pick(&permit.with));
            let task = finder.design.within(size).map(|(question, _)| finder.seek_permitted(permit, &question, random));
            return drawn(Kind::Permitting, task);
        }
        let may_open = self.ends.map_or(opening < self.budget / OPENING_SHARE, |[_, end]| Instant::now() < end);
        if may_open && !finder.work().ladder.has_finished_opening() {
            let Some(rung) = finder.work().ladder.take_opening() else { return (Kind::Opening, Draw::Wait) };
            return drawn(Kind::Opening, finder.exhaust(rung, self.left()));
        }
        let entry = if 2 * following < sampling { finder.found().next_to_follow_up() } else { None };
        let rung = if entry.is_none() && exhausting <= sampling { finder.work().ladder.take() } else { None };
        if let Some(rung) = rung {
            return drawn(Kind::Exhausting, finder.exhaust(rung, self.left()));
        }
        let near = entry.as_ref().filter(|entry| entry.case.shortest).map(Entry::bounds);
        let (size, levels) = finder.design.plan.draw(&mut random, near);
        let kind = if entry.is_some() { Kind::FollowingUp } else { Kind::Sampling };
        let task = finder.design.within(finder.design.plan.combine(size, &levels)).map(|(question, config)| {
            if let Some(entry) = entry {
                return finder.follow_up(&entry, &question, levels, random);
            }
            // Some walks keep a cause, to find another one with the same fix.
            let keeps = random.choose(2) == Some(0);
            let fixes = finder.fixes(&|found, repair| keeps && found.hides_cause(repair, &config));
            finder.sample(&question, fixes, None, levels, random)
        });
        drawn(kind, task)
    }
}
