//! Runs each configuration's search across several workers, on one or more machines.
//!
//! The results have the shape of a local check's, and are compared with the same matrix.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use fencepost_distributed::fingerprint::{Fingerprint, Width};
use fencepost_distributed::meet::Common;
use fencepost_distributed::settle::Explored;
use fencepost_distributed::team::{Done, Shown, Task, Team, TeamError, run};
use fencepost_engine::limits::{Progress, StopReason};
use fencepost_engine::runs::{Cost, Counted, Shortest};

use super::Options;
use super::progress::Watcher;
use super::schedule::{Item, Results, collect};
use super::verdict::Place;

/// The settings of a distributed check.
#[derive(Clone, Debug)]
pub struct Spread {
    /// The processes and workers that share each search.
    pub team: Team,
    /// The size of the state fingerprints.
    pub width: Width,
}

struct Reporter<'a> {
    watcher: &'a dyn Watcher,
    items: &'a [Item],
    /// The violated properties of the search that was cut short.
    violated: Cell<u64>,
}

impl Shown for Reporter<'_> {
    fn progress(&self, task: usize, progress: Progress) {
        if let Some(item) = self.items.get(task) {
            self.watcher.progress(task, item, progress);
        }
    }

    fn finished(&self, task: usize) {
        if let Some(item) = self.items.get(task) {
            self.watcher.finished(item);
        }
    }

    fn cut_short(&self, violated: u64) {
        self.violated.set(violated);
    }
}

/// Searches all `items`. Returns their results and the statistics of each process.
pub(super) fn execute(
    items: &[Item],
    options: &Options,
    spread: &Spread,
    watcher: &dyn Watcher,
) -> Result<(Vec<Results>, Vec<Place>), TeamError> {
    let width = spread.width;
    let tasks = items.iter().map(|item| -> Task {
        let instance = Arc::clone(&item.instance);
        Arc::new(move |worker, live| instance.spread(worker, width, live))
    });
    let names: Vec<&str> = items.iter().map(|item| item.instance.name()).collect();
    let identities = || items.iter().flat_map(|item| item.instance.identity().to_le_bytes());
    let common = Common {
        workers: spread.team.workers,
        width,
        hosts: spread.team.hosts.iter().map(ToString::to_string).collect(),
        configurations: Fingerprint::of(names.join("\n").as_bytes()),
        // A single process has no peer to compare models with, so skip the hash.
        models: if spread.team.hosts.len() < 2 { 0 } else { Fingerprint::of(&identities().collect::<Vec<u8>>()) },
    };
    watcher.begin(items);
    let reporter = Reporter { watcher, items, violated: Cell::new(0) };
    let ran = run(&spread.team, tasks.collect(), &common, &options.limits, &reporter);
    watcher.end();
    let ran = ran?;
    let mut results: Vec<Results> =
        items.iter().zip(&ran.done).map(|(item, done)| of_run(item, done, options)).collect();
    let mut cut = ran.cut;
    for item in &items[ran.done.len()..] {
        // Only the first unfinished item had started, so only it has progress.
        let (why, progress) = cut.unwrap_or((StopReason::Interrupted, Progress::default()));
        cut = Some((why, Progress::default()));
        results.push(cut_short(item, options, why, progress, reporter.violated.take()));
    }
    // The last search may have finished and still exceed the state limit.
    if let (Some((why, _)), Some(counted)) = (ran.cut, results.last_mut().and_then(|last| last.counted.as_mut())) {
        counted.cut = Some(why);
    }
    let places = places(&spread.team, &ran.done);
    Ok((results, places))
}

/// Keeps the violations in `failed`. They have no paths, because only a finished search can rebuild those.
fn cut_short(item: &Item, options: &Options, why: StopReason, progress: Progress, failed: u64) -> Results {
    let (cut, cost) = (Some(why), Cost::default());
    let counted = Counted { progress, failed, applied: 0, ignored: None, cut, cost };
    if failed == 0 {
        return Results { counted: Some(counted), ..Results::default() };
    }
    collect(item, options, counted, &|_| Shortest { path: None, progress, cut, cost })
}

/// Converts the result of a distributed search into the form that a local check uses.
fn of_run(item: &Item, done: &Done, options: &Options) -> Results {
    let Done { explored, seconds } = done;
    let properties = item.instance.properties();
    let (violations, examples) = explored.first.split_at(properties.len().min(explored.first.len()));
    let bits = |found: &[Option<_>]| {
        found.iter().enumerate().filter(|(_, first)| first.is_some()).fold(0_u64, |bits, (index, _)| bits | 1 << index)
    };
    let cost = Cost { seconds: *seconds, memory_bytes: memory(explored) };
    // The local checker measures depth in states, which is one more than the steps.
    let progress =
        Progress { unique: explored.unique(), generated: explored.generated(), depth: u64::from(explored.depth) + 1 };
    let counted = Counted {
        progress,
        failed: bits(violations),
        applied: bits(examples),
        ignored: explored.remark.clone(),
        cut: None,
        cost,
    };
    collect(item, options, counted, &|index| {
        let path = violations.get(index).and_then(Option::as_ref).and_then(|first| first.path.clone());
        Shortest { path, progress, cut: None, cost }
    })
}

/// Returns the total memory of all processes, in bytes.
fn memory(explored: &Explored) -> u64 {
    let mut by_process = BTreeMap::new();
    for share in &explored.shares {
        by_process.insert(share.process, share.memory_bytes);
    }
    by_process.values().sum()
}

fn places(team: &Team, done: &[Done]) -> Vec<Place> {
    let mut places = BTreeMap::<usize, Place>::new();
    for (number, share) in done.iter().flat_map(|done| done.explored.shares.iter().enumerate()) {
        let place = places.entry(share.process).or_default();
        place.process = share.process;
        place.address = team.hosts.get(share.process).map_or_default(ToString::to_string);
        let local = number % team.workers.max(1);
        if place.workers.len() <= local {
            place.workers.resize(local + 1, 0);
        }
        place.workers[local] += share.unique;
        place.generated += share.generated;
        place.memory_bytes = place.memory_bytes.max(share.memory_bytes);
    }
    places.into_values().collect()
}
