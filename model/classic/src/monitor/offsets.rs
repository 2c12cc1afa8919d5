//! Checks `commit-takes-effect` (S14) and `fetch-returns-committed` (S15).

use smallvec::SmallVec;

use super::Step;
use crate::coordinator::{Coordinator, Input};
use crate::message::{Event, Request};
use crate::properties::{FETCHED, STORED, commit_of};
use crate::words::words;
use fencepost_engine::parts::breaches::{Breaches, require};
use fencepost_engine::parts::partitions::Partitions;

/// A partition's committed offset, and then the later offsets of open transactions in the order of the log.
fn candidates(group: &Coordinator, partition: u8) -> SmallVec<Option<u8>, 8> {
    let later =
        group.offsets.pending.iter().filter(|open| open.commit.partitions.minus(open.superseded).contains(partition));
    std::iter::once(group.offsets.committed[usize::from(partition)])
        .chain(later.map(|open| Some(open.commit.offset)))
        .collect()
}

fn text(offsets: &[Option<u8>]) -> String {
    let one = |offset: &Option<u8>| offset.map_or_else(|| "no offset".to_owned(), |offset| format!("offset {offset}"));
    offsets.iter().map(one).collect::<Vec<_>>().join(" and the pending ")
}

impl Step<'_> {
    pub(super) fn check_offsets(&self, found: &mut Breaches) {
        let subject = commit_of(self.before, self.input);
        for partition in 0..self.setting.bounds.partitions {
            let (mut promised, what) = (candidates(self.before, partition), || words(Partitions::one(partition)));
            let is_named = subject.is_some_and(|commit| commit.partitions.contains(partition));
            match self.input {
                Input::Request(Request::Commit(commit)) if is_named && commit.transactional => {
                    promised.push(Some(commit.offset));
                }
                Input::Request(Request::Commit(commit)) if is_named => promised = SmallVec::from([Some(commit.offset)]),
                Input::Event(Event::Marker { offset, commit: false }) => promised.retain(|one| *one != Some(offset)),
                Input::Event(Event::Marker { offset, commit: true }) if is_named => {
                    // `latest-commit-wins` judges a transaction that a later commit has superseded.
                    let Some(position) = promised.iter().position(|one| *one == Some(offset)) else { continue };
                    promised.drain(..position);
                }
                Input::Request(Request::Fetch { partitions, require_stable, .. }) if partitions.contains(partition) => {
                    let told = self.effects.offsets[usize::from(partition)];
                    if self.effects.unstable.contains(partition) {
                        let is_open =
                            self.before.offsets.pending.iter().any(|open| open.commit.partitions.contains(partition));
                        require!(
                            found,
                            FETCHED,
                            require_stable && is_open,
                            "The fetch of {} fails without a reason.",
                            what()
                        );
                    } else {
                        require!(
                            found,
                            FETCHED,
                            told == promised[0],
                            "The fetch returns {}, but {} has {}.",
                            text(&[told]),
                            what(),
                            text(&promised)
                        );
                    }
                }
                _ => {}
            }
            let stored = candidates(self.after, partition);
            require!(
                found,
                STORED,
                stored == promised,
                "{} must have {}, but has {}.",
                what(),
                text(&promised),
                text(&stored)
            );
        }
    }
}
