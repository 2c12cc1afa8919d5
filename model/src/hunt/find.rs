//! The first phase of a hunt: the searches of one design, and the state that their threads share.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use fencepost_engine::limits::Limits;

use super::blame::Pair;
use super::budget::{Share, Spent};
use super::coverage::{Coverage, Tally};
use super::design::PinnedDesign;
use super::found::{Found, Wanted};
use super::ladder::Ladder;
use super::watch::{Ending, Halt, Watched, Watcher, locked};
use super::{Entry, Hunt, Options};
use crate::cause::{Diagnoser, repaired};
use crate::question::Policy;

/// What the searches of one design have found.
pub(super) struct Findings {
    pub(super) found: Found,
    pub(super) coverage: Coverage,
    pub(super) ending: Ending,
    /// True if they have ended at the cause of `--until`.
    pub(super) has_found_wanted: bool,
    spent: Duration,
}

impl Findings {
    /// False if the searches have ended early.
    pub(super) fn is_whole(&self) -> bool {
        !self.has_found_wanted && self.ending.cut.is_none()
    }

    pub(super) fn entries(&self) -> Vec<Entry> {
        self.found.shown().cloned().collect()
    }
}

impl Spent for Findings {
    fn spent(&self) -> Duration {
        self.spent
    }
}

/// It lives only as long as the searches do.
pub(super) struct Finder<'h> {
    pub(super) design: &'h PinnedDesign<'h>,
    /// If the design has a baseline, a violation is compared at once, so that a known cause cannot hide an added one.
    pub(super) pair: Option<Pair<'h>>,
    pub(super) options: &'h Options,
    pub(super) policy: &'h Policy,
    pub(super) wanted: Wanted,
    /// The counted work after which the searches end.
    pub(super) effort: Option<Duration>,
    pub(super) limits: Limits,
    pub(super) halt: Halt,
    found: Mutex<Found>,
    work: Mutex<Work>,
}

pub(super) struct Work {
    pub(super) ladder: Ladder,
    pub(super) tally: Tally,
    /// The counted work of all searches, once they have ended.
    pub(super) spent: Duration,
}

/// Searches one of the hunt's designs, and names the causes.
pub(super) fn find<'h>(
    hunt: &'h Hunt<'h>,
    design: &'h PinnedDesign<'h>,
    pair: Option<Pair<'h>>,
    share: Share,
    watcher: &mut Watcher<'_, '_>,
) -> Findings {
    let is_users = std::ptr::eq(design, hunt.design());
    let wanted = if is_users { hunt.wanted.clone() } else { Wanted::default() };
    let halt = Halt::default();
    let plan = &design.plan;
    let ladder = Ladder::new(plan.sizes.len(), plan.faults.values().map(Vec::len).collect());
    let finder = Finder {
        design,
        pair,
        options: &hunt.options,
        policy: &hunt.policy,
        found: Mutex::new(Found::new(wanted.clone())),
        wanted,
        effort: share.effort(),
        limits: Limits {
            interrupted: Arc::clone(&halt.flag),
            deadline: share.deadline,
            ..hunt.options.search_limits()
        },
        halt,
        work: Mutex::new(Work { ladder, tally: Tally::new(&design.config), spent: Duration::ZERO }),
    };
    let status = || format!("{}{}", finder.work().tally, if is_users { "" } else { " in the baseline" });
    let phase = Watched { halt: &finder.halt, found: is_users.then_some(&finder.found), status: &status };
    watcher.watch(&phase, || finder.search());

    let has_found_wanted = finder.has_found_wanted();
    let ending = finder.halt.ending();
    let guessed = finder.found().clone();
    let work = finder.work();
    Findings {
        // The experiments that name a cause would meet a failed assertion again.
        found: if ending.has_panicked { guessed } else { named(design, &guessed) },
        coverage: Coverage::new(&finder, &work.ladder, &work.tally),
        ending,
        has_found_wanted,
        spent: work.spent,
    }
}

/// The findings of a baseline that was not searched, because the hunt had ended.
pub(super) fn nothing() -> Findings {
    Findings {
        found: Found::default(),
        coverage: Coverage::default(),
        ending: Ending::default(),
        has_found_wanted: false,
        spent: Duration::ZERO,
    }
}

impl Finder<'_> {
    pub(super) fn found(&self) -> MutexGuard<'_, Found> {
        locked(&self.found)
    }

    pub(super) fn work(&self) -> MutexGuard<'_, Work> {
        locked(&self.work)
    }

    pub(super) fn has_found_wanted(&self) -> bool {
        self.found().has_wanted(self.policy)
    }
}

/// Gives each entry the cause that every other command names for its steps. The searches have only guessed some of them.
fn named(design: &PinnedDesign<'_>, guessed: &Found) -> Found {
    let diagnoser = Diagnoser::quick(design.diagnoser.registry);
    let mut entries = Vec::new();
    for entry in guessed.shown() {
        let case = &entry.case;
        let diagnosis = diagnoser.diagnose(case);
        // If these steps have another cause, a search with its fix may still find the guessed one.
        if diagnosis.name() != entry.name()
            && let Some(fix) = diagnosis.cause.repair().filter(|fix| fix.keeps_change(&design.config))
            && let Some(other) = diagnoser.searched(repaired(&case.question, [&fix]), case.property, &diagnoser.limits)
            && let Some(case) = diagnoser.moved(&other, case.question.clone())
            && let Some(diagnosis) = Some(diagnoser.diagnose(&case)).filter(|own| own.name() == entry.name())
        {
            entries.push(Entry { diagnosis, case, compared: None, ..entry.clone() });
        }
        entries.push(Entry { diagnosis, ..entry.clone() });
    }
    guessed.with_entries(entries)
}
