//! Judges replicas under the faults that KIP-101, KIP-279 and KIP-320 are about (docs/reference/promises.md).
//!
//! The judge is the controller and the network. It carries messages that it never reads, and judges every state that a
//! replica shows by what its clients have been told.
//!
//! | Subject | File |
//! |---|---|
//! | the steps, and when each can run | `history`, `guards` |
//! | each KIP's scenario, and all short histories | `scenarios` |
//! | the events of the checker's counterexamples | `counterexamples` |
//! | the random histories | `generate`, `episodes` |
//! | one play, and its breaches | `play` |
//! | elections, the ISR and restarts | `controller` |
//! | messages | `network` |
//! | the acknowledged records | `record` |

mod controller;
mod counterexamples;
mod episodes;
mod generate;
mod guards;
mod history;
mod network;
mod play;
mod record;
mod scenarios;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use fencepost_bugs::design::Design;

use self::history::Step;
use self::play::{Outcome, play};
use super::replicas::Replicas;
use super::shrink::simplify;
use super::{Example, History, Judge, Named, Observed, Stage, Venue, numbered};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{Breach, BugTest, Promise};
use crate::assessment::situations::{LOST_IN_RESTART, STALE_MESSAGES};
use crate::fuzz::Workload;
use crate::targets::{Fault, Feature};

const ACKNOWLEDGED: &str = "acknowledged-records-kept";
const READABLE: &str = "only-committed-readable";
const STALE: &str = "stale-messages-harmless";
const CONVERGE: &str = "logs-converge";

const KIP_320: &str = "KIP-320";
const STALE_HARM: &str = "a message from another leader epoch has done harm";

/// One in so many seeds has a further history for the feature `late_responses`.
const LATE_RESPONSES_ODDS: u64 = 5;

/// The short histories with two events. Each seed has its share, and the default run has all.
static SHORT: LazyLock<Vec<Vec<Step>>> = LazyLock::new(|| scenarios::short(2));

pub(crate) struct Faults;

impl Judge for Faults {
    type Step = Step;

    const WORKLOAD: Workload = Workload::Controller;
    const SUBJECT: &'static str = "replicas whose messages are late, lost or repeated";
    const FEATURES: &'static [Feature] = &[Feature::Convergence, Feature::Cluster, Feature::Network];
    const COUNT: u64 = 220;
    const PROMISES: &'static [Promise] = &[
        Promise::required(ACKNOWLEDGED, "a leader whose high watermark rises"),
        Promise::required(READABLE, "a high watermark above 0"),
        Promise::required(STALE, "a message that arrives in a later leader epoch"),
        Promise::required(CONVERGE, "a history that is played to its end"),
    ];
    const KIPS: &'static [Criterion] = &[
        Criterion {
            kip: "KIP-101",
            kept_in: &[],
            cases: "a follower's truncation",
            outcomes: Some([LOST_IN_RESTART, ""]),
            hidden_by: &[ACKNOWLEDGED],
        },
        Criterion {
            kip: KIP_320,
            kept_in: &STALE_MESSAGES,
            cases: "a message from an earlier leader epoch, both at a leader and at a follower",
            outcomes: Some([STALE_HARM, ""]),
            hidden_by: &[ACKNOWLEDGED, READABLE, CONVERGE],
        },
    ];
    const BUG_TESTS: &'static [BugTest] = &[BugTest { bug: KIP_320, promise: STALE, exposed_in: &STALE_MESSAGES }];

    fn scenarios() -> Vec<Named<Step>> {
        let mut all = Vec::new();
        all.extend(scenarios::of_kips().into_iter().map(|(name, steps)| (name.to_owned(), history::of(steps))));
        all.extend(counterexamples::all().into_iter().map(|(name, steps)| (name, history::of(steps))));
        for (name, steps) in scenarios::of_late_responses() {
            all.push((name.to_owned(), history::with_late_responses(steps)));
        }
        for (index, steps) in scenarios::short(1).into_iter().enumerate() {
            all.push((format!("one-event-{index}"), history::of(steps)));
        }
        all
    }

    fn generate(seed: u64) -> Vec<Named<Step>> {
        let second = if seed.is_multiple_of(2) { generate::unruly(seed) } else { episodes::history(seed) };
        let mut random = vec![history::of(generate::plain(seed)), history::of(second)];
        if seed.is_multiple_of(LATE_RESPONSES_ODDS) {
            let steps = if seed.is_multiple_of(2) { generate::plain(!seed) } else { episodes::history(!seed) };
            random.push(history::with_late_responses(steps));
        }
        let mut all = numbered(seed, random);
        for (index, steps) in (0..).zip(SHORT.iter()).filter(|(index, _)| index % Self::COUNT == seed % Self::COUNT) {
            all.push((format!("two-events-{index}"), history::of(steps.clone())));
        }
        all
    }

    fn play(history: &mut History<Step>, stage: &mut Stage<'_>) -> Result<Observed, Fault> {
        let Outcome { mut played, breaches, before_stale_message, .. } = play(history, stage, false)?;
        // A replica that ignores stale messages does the same without them. So a harm that needs them is KIP-320's.
        let needs_stale =
            before_stale_message < breaches.len() && play(&mut history.rewound(), stage, true)?.breaches.is_empty();
        for (index, Breach { promise, harm, bug, message, requests, .. }) in breaches.into_iter().enumerate() {
            let is_stale = needs_stale && index >= before_stale_message;
            let (promise, bug) = if is_stale { (STALE, Some(KIP_320)) } else { (promise, bug) };
            if is_stale {
                played.count(STALE_HARM);
            }
            let cause = if is_stale { ", after a message from another leader epoch" } else { "" };
            played
                .breach(promise, harm, bug, &message, &stage.venue.excuses, || (format!("{message}{cause}"), requests));
        }
        Ok(played)
    }

    fn bugs(design: &Design) -> BTreeSet<&'static str> {
        Replicas::bugs(design)
    }

    fn tests(promise: &str, _: &[Step], played: &Observed, _: &Venue<'_>) -> bool {
        // A history that is played to its end tests every other promise.
        promise != STALE || played.has(STALE)
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        simplify::<Self>(stage, promise, example, Step::plainer)
    }
}
