//! With `split_fetches=true`, a leader handles a follower's fetch in two steps (`docs/protocols/replication-leader.md` 4.4).
//!
//! `Partition#fetchRecords` checks the leader epoch and reads the log under a lock. It then releases the lock, and takes it
//! again to record the follower's position in the `Replica` object that it found first. Any other event can happen in between.
//!
//! [`Timer::Expire`] with a slot beyond the delayed fetches' finishes a fetch in progress.

use crate::protocols::replication::broker::Handler;
use crate::protocols::replication::leader::ReadFetch;
use crate::protocols::replication::log::MAX_BROKERS;
use crate::protocols::replication::message::{Fetched, Msg, Timer};
use crate::protocols::replication::step::Input;

/// The slot of a broker's first fetch in progress.
#[expect(clippy::cast_possible_truncation, reason = "there are four brokers")]
const FIRST_SLOT: u8 = MAX_BROKERS as u8;

/// The timers that finish these fetches in progress.
pub(super) fn timers(fetches: &[ReadFetch]) -> impl Iterator<Item = Timer> {
    (FIRST_SLOT..).zip(fetches).map(|(place, _)| Timer::Expire { place })
}

/// The index of the fetch in progress that this timer finishes.
pub(super) fn finished_by(timer: Timer) -> Option<usize> {
    let Timer::Expire { place } = timer else { return None };
    place.checked_sub(FIRST_SLOT).map(usize::from)
}

/// Handles an input at a broker that has these fetches in progress.
pub(super) fn handle(handler: &mut Handler<'_>, fetches: &mut Vec<ReadFetch>, input: Input) {
    let before = handler.broker.clone();
    let splits = before.up && handler.added.details.split_fetches;
    match input {
        Input::Message(from, Msg::Fetch { sent, broker_epoch, .. }) if splits => {
            let fetch = handler.read_fetch(from, sent, broker_epoch);
            if matches!(fetch.answer, Fetched::Records { .. }) {
                fetches.push(fetch);
            } else {
                handler.finish_fetch(fetch);
            }
        }
        Input::Timer(timer) => match finished_by(timer) {
            Some(index) => {
                handler.finish_fetch(fetches.remove(index));
                // A fetch that is delayed first reads again, so it sees what has changed since its first step.
                handler.complete_parked();
            }
            None => handler.handle(input),
        },
        Input::Message(..) => handler.handle(input),
    }
    if !handler.broker.up || handler.broker.crashes > before.crashes {
        fetches.clear();
    } else if handler.has_discarded_followers(&before) {
        for fetch in fetches.iter_mut() {
            fetch.is_orphan = true;
        }
    }
    fetches.sort_unstable();
}
