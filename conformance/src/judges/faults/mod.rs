//! Judges replicas under the faults that KIP-101, KIP-279 and KIP-320 are about (docs/reference/promises.md).
//!
//! The judge is the controller and the network. It carries messages that it never reads, and judges every state that a
//! replica shows by what its clients have been told.
//!
//! | Subject | File |
//! |---|---|
//! | the steps | `history` |
//! | each KIP's scenario, and all short histories | `scenarios` |
//! | the random histories | `generate`, `episodes` |
//! | one play, and its breaches | `play` |
//! | elections, the ISR and restarts | `controller` |
//! | messages | `network` |
//! | the acknowledged records | `record` |

mod controller;
mod episodes;
mod generate;
mod history;
mod network;
mod play;
mod record;
mod scenarios;

use std::collections::BTreeSet;

use fencepost_bugs::design::Design;

use self::history::Step;
use self::play::{Outcome, play};
use super::replicas::Replicas;
use super::shrink::simplify;
use super::{Example, Judge, Observed, Planned, Stage, Venue};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{Breach, BugTest, Promise};
use crate::assessment::situations::{LOST_IN_RESTART, STALE_MESSAGES};
use crate::fuzz::Workload;
use crate::targets::{Fault, Feature, Hello};

const ACKNOWLEDGED: &str = "acknowledged-records-kept";
const READABLE: &str = "only-committed-readable";
const STALE: &str = "stale-messages-harmless";
const CONVERGE: &str = "logs-converge";

const KIP_320: &str = "KIP-320";
const STALE_HARM: &str = "a message from another leader epoch has done harm";

/// The most events in the histories that a run plays all of, and the same for a run with a lower `--count`.
const SHORT_SIZE: usize = 2;
const SHORT_SIZE_OF_A_SAMPLE: usize = 1;

pub(crate) struct Faults;

impl Judge for Faults {
    type Step = Step;

    const WORKLOAD: Workload = Workload::Controller;
    const SUBJECT: &'static str = "replicas whose messages are late, lost or repeated";
    const FEATURES: &'static [Feature] = &[Feature::Convergence, Feature::Cluster, Feature::Network];
    const COUNT: u64 = 250;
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

    fn planned(hello: &Hello, is_sample: bool) -> Planned<Step> {
        let size = if is_sample { SHORT_SIZE_OF_A_SAMPLE } else { SHORT_SIZE };
        let own = scenarios::of_kips(&hello.features);
        let short = scenarios::short(size, &hello.features);
        let events = if size == 1 { "one event".to_owned() } else { format!("up to {size} events") };
        let scope =
            format!("{} scenarios of the KIPs, and all {} short histories with {events}", own.len(), short.len());
        let own = own.into_iter().map(|(name, steps)| (name.to_owned(), steps));
        let short = short.into_iter().enumerate().map(|(index, steps)| (format!("short-{index}"), steps));
        Planned { histories: own.chain(short).collect(), scope: Some(scope) }
    }

    fn generate(seed: u64, hello: &Hello) -> Vec<Vec<Step>> {
        let features = &hello.features;
        let second = generate::unruly(seed, features).or_else(|| episodes::history(seed, features));
        std::iter::once(generate::plain(seed, features)).chain(second).collect()
    }

    fn play(history: &[Step], stage: &mut Stage<'_>) -> Result<Observed, Fault> {
        let Outcome { mut played, breaches, before_stale_message } = play(history, stage, false)?;
        // A replica that ignores stale messages does the same without them. So a harm that needs them is KIP-320's.
        let needs_stale = before_stale_message < breaches.len() && play(history, stage, true)?.breaches.is_empty();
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
        simplify::<Self>(stage, promise, example, Step::plain)
    }
}
