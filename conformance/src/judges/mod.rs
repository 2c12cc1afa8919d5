//! The judges. Each tests a [`Subject`](crate::subjects::Subject) in its own way (docs/reference/tests.md).
//!
//! | Judge | Module |
//! |---|---|
//! | the basic checks of a driver | `smoke` |
//! | the responses in a trace | `traces` |
//! | random sequences, and the promises of a log | `sequences` |
//! | the histories of a coordinator | `coordinator` |
//! | the histories of replicas, without and with a network | `replicas`, `faults` |
//!
//! A *history* lists intentions, and never a response. A step that is impossible does nothing, so every part of a history
//! is a history, it runs on any implementation, and shrinking is deletion. Each kind of history has a [`Judge`]. `run`
//! plays many, `shrink` shortens one, `file` saves it, and `venue` has the terms on which they are judged.

pub(crate) mod coordinator;
mod faults;
pub(crate) mod file;
pub(crate) mod replicas;
mod run;
pub(crate) mod sequences;
mod shrink;
pub(crate) mod smoke;
pub(crate) mod traces;
mod venue;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fencepost_bugs::design::Design;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::yaml::YamlError;
use serde::Serialize;
use serde::de::DeserializeOwned;

use self::coordinator::Coordinator;
use self::faults::Faults;
use self::file::Saved;
use self::replicas::Replicas;
use self::venue::Stage;
pub(crate) use self::venue::{Excuses, Venue};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{Breach, BugTest, Judged, Promise};
use crate::fuzz::Workload;
use crate::replay::harms::{Digest, Harms};
use crate::saving::Output;
use crate::subjects::Instances;
use crate::targets::{Fault, Feature, Hello};

/// The harm of a request in which the target's code has thrown.
const INTERNAL_ERROR: &str = "a request fails with an internal error";

/// Generates and judges the histories of one protocol.
pub(crate) trait Judge {
    /// One entry of a saved history: a map with one key.
    type Step: Clone + Send + Sync + Serialize + DeserializeOwned;

    const WORKLOAD: Workload;
    /// It completes "the promises of ...".
    const SUBJECT: &'static str;
    /// What a driver must declare.
    const FEATURES: &'static [Feature];
    /// The default of `--count`.
    const COUNT: u64;
    const PROMISES: &'static [Promise];
    const KIPS: &'static [Criterion];
    /// The bugs that the histories can find, and rule out.
    const BUG_TESTS: &'static [BugTest];

    /// The histories that precede the random ones. A run with a lower `--count` than the default is only a sample.
    fn planned(_hello: &Hello, _is_sample: bool) -> Planned<Self::Step> {
        Planned { histories: Vec::new(), scope: None }
    }
    /// The histories of one seed. Users store seeds, so a history never changes, and new inputs go into a further one.
    fn generate(seed: u64, hello: &Hello) -> Vec<Vec<Self::Step>>;
    /// Resets the target, and plays one history.
    fn play(history: &[Self::Step], stage: &mut Stage<'_>) -> Result<Observed, Fault>;
    /// The bugs of this design that the judge recognises.
    fn bugs(design: &Design) -> BTreeSet<&'static str>;
    /// True if this history, which breaks `promise`, would also test it after a repair.
    fn tests(promise: &str, history: &[Self::Step], played: &Observed, venue: &Venue<'_>) -> bool;
    /// Tries to show the breach of a shrunk history with fewer requests.
    fn abridge(promise: &str, example: &mut Example<Self::Step>, stage: &mut Stage<'_>) -> Result<(), Fault>;
}

/// The histories that a run plays whatever its seeds are.
pub(crate) struct Planned<S> {
    /// Expectation lists store their names.
    histories: Vec<(String, Vec<S>)>,
    /// What they cover, for the report.
    scope: Option<String>,
}

/// Each start with every sequence of 1 to `size` events after it. An event has one or more steps.
fn extensions<S: Clone>(starts: Vec<Vec<S>>, events: &[Vec<S>], size: usize) -> Vec<Vec<S>> {
    let longer = |histories: &Vec<Vec<S>>| {
        Some(histories.iter().flat_map(|history| events.iter().map(|event| [&history[..], event].concat())).collect())
    };
    std::iter::successors(Some(starts), longer).skip(1).take(size).flatten().collect()
}

type Seeds<'a> = &'a mut (dyn Iterator<Item = u64> + Send);

/// A [`Judge`], without the type of its steps.
#[derive(Clone, Copy)]
pub(crate) struct Mode {
    pub(crate) workload: Workload,
    pub(crate) subject: &'static str,
    pub(crate) features: &'static [Feature],
    pub(crate) count: u64,
    pub(crate) promises: &'static [Promise],
    pub(crate) bug_tests: &'static [BugTest],
    pub(crate) bugs: fn(&Design) -> BTreeSet<&'static str>,
    /// Parses the text of a saved history, and returns its length.
    parse: fn(&str) -> Result<usize, YamlError>,
    pub(crate) random: fn(&Venue<'_>, &Instances<'_>, Seeds<'_>, bool, &mut Output<'_>) -> Judged,
    pub(crate) repeat: fn(Venue<'_>, &Instances<'_>, &Saved) -> Judged,
}

impl Mode {
    pub(crate) fn all() -> [Self; 3] {
        [Self::of::<Coordinator>(), Self::of::<Replicas>(), Self::of::<Faults>()]
    }

    pub(crate) fn of<J: Judge>() -> Self {
        Self {
            workload: J::WORKLOAD,
            subject: J::SUBJECT,
            features: J::FEATURES,
            count: J::COUNT,
            promises: J::PROMISES,
            bug_tests: J::BUG_TESTS,
            bugs: J::bugs,
            parse: |text| file::steps::<J::Step>(text).map(|steps| steps.len()),
            random: run::random::<J>,
            repeat: run::repeat::<J>,
        }
    }

    pub(crate) fn protocol(&self) -> Protocol {
        self.workload.protocol()
    }
}

/// What one history has shown.
#[derive(Default)]
pub(crate) struct Observed {
    operations: usize,
    /// How often each promise was tested. A judge may count other situations too.
    tested: BTreeMap<&'static str, u64>,
    /// The first breach of each promise, or the first that is no known bug.
    breaches: BTreeMap<&'static str, Breach>,
    /// The digest of all breaches that are not excused, by their promise, their harm and their Kafka bug.
    harms: BTreeMap<(&'static str, &'static str, Option<&'static str>), Digest>,
    /// The promise of the latest breach.
    last_broken: Option<&'static str>,
    /// The steps that a breach has left unplayed.
    unjudged: usize,
    /// The excused bugs that occurred, each with the promise that it breaks.
    excused: BTreeMap<&'static str, &'static str>,
    /// What the target skipped, with its reason.
    skipped: BTreeSet<String>,
    /// An allowed promise for which a step was left out.
    left_out: Option<&'static str>,
    end: End,
    /// The longest time in which the group has converged.
    slowest: Duration,
}

#[derive(Default, PartialEq, Eq)]
enum End {
    #[default]
    Complete,
    /// The group did not converge in its time. The flag is true if that was after the last step.
    Stalled(bool),
    /// A breach or a skipped request has left some steps unplayed.
    Early,
    /// The target has refused the set-up, for this reason.
    Refused(String),
    /// The effect of a request is unknown, for this reason.
    Dropped(String),
}

pub(crate) struct Example<S> {
    /// The seed or the scenario that the history comes from.
    origin: String,
    history: Vec<S>,
    breach: Breach,
    novelty: Novelty,
    /// See [`Judge::tests`].
    is_test: bool,
}

/// How the harms of one history differ from the user's list. A later case is a better example of a new bug.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Novelty {
    Listed,
    OtherResponses,
    Unlisted,
}

impl Novelty {
    fn of(harms: &Harms, listed: Option<&Harms>) -> Self {
        match listed {
            Some(listed) if harms.beyond(listed).is_empty() => Self::Listed,
            Some(listed) if harms.absent_from(listed, |_| true).is_empty() => Self::OtherResponses,
            _ => Self::Unlisted,
        }
    }
}

impl Observed {
    fn count(&mut self, situation: &'static str) {
        *self.tested.entry(situation).or_default() += 1;
    }

    fn has(&self, situation: &str) -> bool {
        self.tested.contains_key(situation)
    }

    /// Adds what an earlier play of the same history has shown.
    fn add(&mut self, earlier: Self) {
        if self.end == End::Complete {
            self.end = earlier.end;
        }
        self.operations += earlier.operations;
        for (situation, count) in earlier.tested {
            *self.tested.entry(situation).or_default() += count;
        }
        for (promise, breach) in earlier.breaches {
            self.breaches.entry(promise).or_insert(breach);
        }
        for (harm, digest) in earlier.harms {
            let own = self.harms.entry(harm).or_default();
            *own = own.with(&digest.to_string());
        }
        self.excused.extend(earlier.excused);
        self.skipped.extend(earlier.skipped);
        self.slowest = self.slowest.max(earlier.slowest);
    }

    /// Notes a breach, unless it is excused. Returns true if it is now the promise's example. Expectation lists store `harm`,
    /// and a digest of `response`, which says what was wrong.
    fn breach(
        &mut self,
        promise: &'static str,
        harm: &'static str,
        bug: Option<&'static str>,
        response: &str,
        excuses: &Excuses,
        describe: impl FnOnce() -> (String, Vec<String>),
    ) -> bool {
        if bug.is_some_and(|bug| excuses.unnamed.contains(bug)) {
            return false;
        }
        if let Some(bug) = bug.filter(|bug| excuses.bugs.contains(bug) && excuses.except != Some(promise)) {
            self.excused.insert(bug, promise);
            return false;
        }
        let digest = self.harms.entry((promise, harm, bug)).or_default();
        *digest = digest.with(response);
        self.last_broken = Some(promise);
        let is_listed = excuses.listed.get(promise).is_some_and(|listed| listed.has(harm, bug));
        let is_better = self
            .breaches
            .get(promise)
            .is_none_or(|first| (is_listed, bug.is_some()) < (first.is_listed, first.bug.is_some()));
        if is_better {
            let (message, requests) = describe();
            self.breaches.insert(promise, Breach { requests, bug, is_listed, ..Breach::new(promise, harm, message) });
        }
        is_better
    }
}
