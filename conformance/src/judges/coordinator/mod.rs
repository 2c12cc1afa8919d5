//! Judges a group coordinator by what KIP-848 and KIP-1251 promise to its members (docs/reference/promises.md).
//!
//! Up to three well-behaved dynamic members use whatever epochs and assignments they receive. Nothing here predicts a
//! response, or compares an error code.
//!
//! | Subject | File |
//! |---|---|
//! | the steps, and when each can run | `history`, `guards` |
//! | the written histories | `scenarios` |
//! | the random histories | `draw` |
//! | one play, and its requests | `group` |
//! | `one-owner`, `member-stays`, `converges` | `members` |
//! | a heartbeat that arrives again | `late` |
//! | `former-owner-refused`, `owner-accepted` | `commits` |
//! | commits that no owner could have sent | `intruders` |
//! | `stored`: the values of commits, transactions and fetches | `offsets` |
//! | the causes of Kafka's own zombie commits | `findings` |

mod commits;
mod draw;
pub(crate) mod findings;
mod group;
mod guards;
pub(crate) mod history;
mod intruders;
mod late;
pub(crate) mod members;
mod offsets;
mod scenarios;

use std::collections::BTreeSet;

use fencepost_bugs::design::Design;

use self::commits::Sent;
use self::findings::{REJOIN, SECOND_REVOCATION, SMALLER_SUBSCRIPTION};
use self::history::Step;
use self::offsets::Inputs;
use super::shrink::minimize;
use super::{End, Example, History, Judge, Named, Observed, Stage, Venue, numbered};
use crate::assessment::kips::Criterion;
use crate::assessment::kips::KIP_1251;
use crate::assessment::promises::{BugTest, Promise};
use crate::assessment::situations::{
    AFTER_FAIL_OVER, EXPIRY, IN_TRANSACTION, OLDER_OWNER_ACCEPTED, OLDER_ZOMBIE_REFUSED,
};
use crate::fuzz::Workload;
use crate::targets::{Fault, Feature};

const ONE_OWNER: &str = "one-owner";
const FORMER_OWNER_REFUSED: &str = "former-owner-refused";
const OWNER_ACCEPTED: &str = "owner-accepted";
const STORED: &str = "stored";
const MEMBER_STAYS: &str = "member-stays";
pub(super) const CONVERGES: &str = "converges";

/// The outcome of the bug that KIP-1251 fixed: the sender is a member, and its epoch has risen since.
const OLDER_OWNER_REFUSED: &str = "an owner's commit was refused after its member epoch had risen";

pub(crate) struct Coordinator;

impl Judge for Coordinator {
    type Step = Step;

    const WORKLOAD: Workload = Workload::Fencing;
    const SUBJECT: &'static str = "fencing";
    const FEATURES: &'static [Feature] = &[];
    const COUNT: u64 = 120;
    const PROMISES: &'static [Promise] = &[
        Promise::required(ONE_OWNER, "a partition that moves between two members of the group"),
        Promise::required(FORMER_OWNER_REFUSED, "an accepted `commit`, and a partition that moves to another member"),
        Promise::required(OWNER_ACCEPTED, "a `commit` from a member that has received a partition"),
        Promise::required(STORED, "a `fetch` after an accepted `commit`"),
        Promise::required(MEMBER_STAYS, "a `heartbeat` after a lost response"),
        Promise::required(CONVERGES, "a history that ends with a member in the group"),
    ];
    const KIPS: &'static [Criterion] = &[Criterion {
        kip: KIP_1251,
        kept_in: &[OLDER_OWNER_ACCEPTED, OLDER_ZOMBIE_REFUSED],
        cases: "a commit with an older epoch, both from an owner and from a former owner",
        outcomes: Some([OLDER_OWNER_REFUSED, OLDER_OWNER_ACCEPTED]),
        hidden_by: &[ONE_OWNER, OWNER_ACCEPTED, FORMER_OWNER_REFUSED],
    }];
    const BUG_TESTS: &'static [BugTest] = &[
        BugTest { bug: KIP_1251, promise: OWNER_ACCEPTED, exposed_in: &[OLDER_OWNER_ACCEPTED] },
        BugTest { bug: SECOND_REVOCATION, promise: FORMER_OWNER_REFUSED, exposed_in: &[SECOND_REVOCATION] },
        BugTest { bug: SMALLER_SUBSCRIPTION, promise: FORMER_OWNER_REFUSED, exposed_in: &[SMALLER_SUBSCRIPTION] },
        BugTest { bug: REJOIN, promise: FORMER_OWNER_REFUSED, exposed_in: &[REJOIN] },
    ];

    fn scenarios() -> Vec<Named<Step>> {
        scenarios::all()
    }

    fn generate(seed: u64) -> Vec<Named<Step>> {
        numbered(seed, draw::histories(seed))
    }

    fn play(history: &mut History<Step>, stage: &mut Stage<'_>) -> Result<Observed, Fault> {
        if !stage.progress.is_saved {
            return Ok(group::play(history, stage, Sent::All, Inputs::Varied)?.played);
        }
        // A file does not say with which inputs it has failed, so it must pass with both.
        let constant = group::play(&mut history.rewound(), stage, Sent::All, Inputs::Constant)?.played;
        let is_judged =
            |promise: &&str| stage.progress.focus.is_none_or(|it| it == *promise) && !stage.venue.allows(promise);
        if matches!(constant.end, End::Refused(_) | End::Dropped(_)) || constant.breaches.keys().any(is_judged) {
            return Ok(constant);
        }
        let mut varied = group::play(history, stage, Sent::All, Inputs::Varied)?.played;
        varied.add(constant);
        Ok(varied)
    }

    fn bugs(design: &Design) -> BTreeSet<&'static str> {
        findings::bugs(design)
    }

    fn tests(promise: &str, _: &[Step], played: &Observed, _: &Venue<'_>) -> bool {
        played.has(promise)
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        let whole = group::play(&mut example.history.rewound(), stage, Sent::All, Inputs::Varied)?;
        let Some(&last) = whole.commits_before.get(promise) else { return Ok(()) };
        for (index, member) in whole.joins {
            example.history.steps[index] = Step::Join(member);
        }
        let is_listed = example.breach.is_listed;
        minimize((1..=last).collect(), |numbers: Vec<i64>| {
            let sent = Sent::Only { numbers: numbers.clone(), fetches: promise == STORED };
            let mut played = group::play(&mut example.history.rewound(), stage, sent, Inputs::Varied)?.played;
            let Some(breach) = played.breaches.remove(promise).filter(|it| is_listed || !it.is_listed) else {
                return Ok(None);
            };
            example.breach = breach;
            Ok(Some(numbers))
        })
    }
}
