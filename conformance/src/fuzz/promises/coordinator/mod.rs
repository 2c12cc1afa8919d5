//! Judges a group coordinator by what KIP-848 and KIP-1251 promise to its members (docs/testing-a-coordinator.md).
//!
//! Up to three well-behaved dynamic members use whatever epochs and assignments they receive. Nothing here predicts a
//! response, or compares an error code.
//!
//! | Subject | File |
//! |---|---|
//! | the steps | `history` |
//! | one play, and its requests | `group` |
//! | `one-owner`, `member-stays`, `converges` | `members` |
//! | `former-owner-refused`, `owner-accepted`, `stored` | `commits` |
//! | the causes of Kafka's own zombie commits | `findings` |

mod commits;
mod findings;
mod group;
mod history;
mod members;

use self::commits::Sent;
use self::history::Step;
use super::{Example, Judge, Played, Promise, Stage, Tally, minimize};
use crate::report::diagnosis::{KipResult, KipStatus};
use crate::targets::{Fault, Hello};

const ONE_OWNER: &str = "one-owner";
const FORMER_OWNER_REFUSED: &str = "former-owner-refused";
const OWNER_ACCEPTED: &str = "owner-accepted";
const STORED: &str = "stored";
const MEMBER_STAYS: &str = "member-stays";
const CONVERGES: &str = "converges";

// The commits that KIP-1251 is about: the sender is a member, and its epoch has risen since.
const OLDER_OWNER_ACCEPTED: &str = "older epoch, owner, accepted";
const OLDER_OWNER_REFUSED: &str = "older epoch, owner, refused";
const OLDER_REVOKING_REFUSED: &str = "older epoch, owner of a revoked partition, refused";
const OLDER_ZOMBIE_ACCEPTED: &str = "older epoch, former owner, accepted";
const OLDER_ZOMBIE_REFUSED: &str = "older epoch, former owner, refused";

pub(crate) struct Coordinator;

const fn promise(name: &'static str, needs: &'static str) -> Promise {
    Promise { name, needs, is_optional: false }
}

impl Judge for Coordinator {
    type Step = Step;

    const COUNT: u64 = 300;
    const PROMISES: &'static [Promise] = &[
        promise(ONE_OWNER, "a partition that moves between two members of the group"),
        promise(FORMER_OWNER_REFUSED, "an accepted `commit`, and a partition that moves to another member"),
        promise(OWNER_ACCEPTED, "a `commit` from a member that has received a partition"),
        promise(STORED, "a `fetch` after an accepted `commit`"),
        promise(MEMBER_STAYS, "a `heartbeat` after a lost response"),
        promise(CONVERGES, "a history that ends with a member in the group"),
    ];

    fn generate(seed: u64, hello: &Hello) -> Vec<Step> {
        history::generate(seed, &hello.features)
    }

    fn play(history: &[Step], stage: &mut Stage<'_>) -> Result<Played, Fault> {
        Ok(group::play(history, stage, Sent::All)?.played)
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        let whole = group::play(&example.history, stage, Sent::All)?;
        let Some(&last) = whole.commits_before.get(promise) else { return Ok(()) };
        for (index, member) in whole.joins {
            example.history[index] = Step::Join(member);
        }
        minimize(&mut (1..=last).collect(), &mut example.breach, |numbers: &[i64]| {
            let sent = Sent::Only { numbers: numbers.to_vec(), fetches: promise == STORED };
            Ok(group::play(&example.history, stage, sent)?.played.breaches.remove(promise))
        })
    }

    fn kips(tally: &Tally<Step>) -> Vec<KipResult> {
        let (accepted, refused) = (tally.count(OLDER_OWNER_ACCEPTED), tally.count(OLDER_ZOMBIE_REFUSED));
        let other =
            [ONE_OWNER, OWNER_ACCEPTED, FORMER_OWNER_REFUSED].into_iter().find(|name| tally.broken.contains_key(name));
        // A coordinator that ends a revocation too early has the wrong owner, even if its commit check is right.
        let knows_owners = !tally.broken.contains_key(ONE_OWNER);
        let (result, reason) = if tally.count(OLDER_OWNER_REFUSED) > 0
            || (knows_owners && tally.count(OLDER_REVOKING_REFUSED) > 0)
        {
            (KipStatus::Broken, "an owner's commit was refused after its member epoch had risen".to_owned())
        } else if knows_owners && tally.count(OLDER_ZOMBIE_ACCEPTED) > 0 {
            (KipStatus::Broken, "a former owner's commit was accepted after its member epoch had risen".to_owned())
        } else if let Some(promise) = other {
            (KipStatus::NotTested, format!("repair {promise} first, because its breach can hide the result"))
        } else if accepted == 0 || refused == 0 {
            (KipStatus::NotTested, "it needs commits with an older epoch, from an owner and a former owner".to_owned())
        } else {
            let counts = format!("{accepted} from owners were accepted, and {refused} from former owners were refused");
            (KipStatus::Kept, format!("of the commits with an older epoch, {counts}"))
        };
        vec![KipResult::new("KIP-1251", result, reason)]
    }
}
