//! The judges. Each tests a [`Subject`](crate::subjects::Subject) in its own way (docs/reference/tests.md).
//!
//! | Judge | Module |
//! |---|---|
//! | the basic checks of a driver | `smoke` |
//! | the responses in a trace | `traces` |
//! | random sequences, whose responses come from the reference | `sequences` |
//! | the histories of a coordinator | `coordinator` |
//! | the histories of a log, and the traces of one with its own cleaner | `log` |
//! | the histories of replicas, without and with a network | `replicas`, `faults` |
//!
//! A [`History`] lists intentions, and never a response. A step that cannot run is left out, so every part of a history is
//! a history, it runs on any implementation, and shrinking is deletion. Each kind of history has a [`Judge`].
//!
//! | Subject | File |
//! |---|---|
//! | a history, and the steps that could not run | `history` |
//! | choosing among the steps that are possible now | `swarm` |
//! | playing the histories of all judges in turns | `campaign` |
//! | adding up what they have shown | `tally` |
//! | shortening a history, saving it, and playing it again | `shrink`, `file`, `repeat` |
//! | the terms on which histories are judged | `venue` |

pub(crate) mod campaign;
pub(crate) mod coordinator;
mod faults;
pub(crate) mod file;
mod history;
pub(crate) mod log;
pub(crate) mod planted;
mod repeat;
pub(crate) mod replicas;
pub(crate) mod sequences;
mod shrink;
pub(crate) mod smoke;
mod swarm;
mod tally;
pub(crate) mod traces;
mod venue;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fencepost_bugs::design::Design;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::yaml::YamlError;
use serde::Serialize;
use serde::de::DeserializeOwned;

use self::campaign::Campaign;
use self::coordinator::Coordinator;
use self::faults::Faults;
use self::file::Saved;
use self::history::{History, Obstacle};
use self::log::judge::Log;
use self::replicas::Replicas;
use self::venue::Stage;
pub(crate) use self::venue::{Excuses, Venue};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{Breach, BugTest, Judged, Promise};
use crate::fuzz::Workload;
use crate::replay::harms::{Digest, Harms, history_name};
use crate::subjects::Instances;
use crate::targets::{Fault, Feature, Hello};

/// The harm of a request in which the target's code has thrown.
const INTERNAL_ERROR: &str = "a request fails with an internal error";

/// Generates and judges the histories of one protocol.
pub(crate) trait Judge: 'static {
    /// One entry of a saved history: a map with one key.
    type Step: Clone + PartialEq + Send + Sync + Serialize + DeserializeOwned;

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

    /// False if the greeting rules out the situation that the promise is about.
    fn applies(_promise: &str, _hello: &Hello) -> bool {
        true
    }
    /// The histories that every run plays first, by name.
    fn scenarios() -> Vec<Named<Self::Step>> {
        Vec::new()
    }
    /// The histories of one seed, by name. They do not depend on the target, which gets those whose features it declares.
    fn generate(seed: u64) -> Vec<Named<Self::Step>>;
    /// Resets the target, and plays one history.
    fn play(history: &mut History<Self::Step>, stage: &mut Stage<'_>) -> Result<Observed, Fault>;
    /// The bugs of this design that the judge recognises.
    fn bugs(design: &Design) -> BTreeSet<&'static str>;
    /// True if this history, which breaks `promise`, would also test it after a repair.
    fn tests(promise: &str, history: &[Self::Step], played: &Observed, venue: &Venue<'_>) -> bool;
    /// Tries to show the breach of a shrunk history with fewer requests.
    fn abridge(promise: &str, example: &mut Example<Self::Step>, stage: &mut Stage<'_>) -> Result<(), Fault>;
}

/// A history with its name, which expectation lists store.
type Named<S> = (String, History<S>);

/// Gives the histories of a seed their names.
fn numbered<S>(seed: u64, histories: impl IntoIterator<Item = History<S>>) -> Vec<Named<S>> {
    histories.into_iter().enumerate().map(|(index, history)| (history_name(seed, index), history)).collect()
}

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
    start: fn(&Venue<'_>) -> Box<dyn Campaign>,
    pub(crate) repeat: fn(Venue<'_>, &Instances<'_>, &Saved) -> Judged,
}

impl Mode {
    pub(crate) fn all() -> [Self; 4] {
        [Self::of::<Coordinator>(), Self::of::<Log>(), Self::of::<Replicas>(), Self::of::<Faults>()]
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
            start: campaign::start::<J>,
            repeat: repeat::repeat::<J>,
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
    history: History<S>,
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
