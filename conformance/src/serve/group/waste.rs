//! Counts the work that a client wastes without losing a record. Reports show it in notes.

use std::ops::Add;

use fencepost_reference::coordinator::ErrorCode;

use crate::scenarios::Partitions;
use crate::serve::coordinator::{Call, Reply};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Waste {
    /// The records that the application got again, below the client's own accepted commit.
    pub(super) repeats: usize,
    /// The partitions that the client gave up although nothing required it.
    pub(super) given_up: usize,
}

impl Waste {
    /// The notes about a whole run.
    pub(super) fn totals(self) -> [String; 2] {
        [
            format!("records repeated below the client's own commit: {}", self.repeats),
            format!("partitions given up needlessly: {}", self.given_up),
        ]
    }

    /// The notes about one scenario, which leave out a count of zero.
    pub(super) fn remarks(self) -> impl Iterator<Item = String> {
        let counted = self.totals().into_iter().zip([self.repeats, self.given_up]);
        counted.filter_map(|(note, count)| (count > 0).then_some(note))
    }
}

impl Add for Waste {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self { repeats: self.repeats + other.repeats, given_up: self.given_up + other.given_up }
    }
}

/// The partitions that the client has no reason to give up.
#[derive(Debug, Default)]
pub(super) struct Tenure {
    /// The client is known to own these, and no response since has asked for them.
    kept: Partitions,
    /// The latest assignment that the client has received.
    assigned: Partitions,
    /// An assignment has left these out, and the client has not yet reported their release.
    revoked: Partitions,
    /// False for an eager member, whose protocol gives up everything in each rebalance.
    is_incremental: bool,
}

impl Tenure {
    /// Returns the partitions that the request gives up needlessly.
    pub(super) fn receive(&mut self, call: &Call) -> Partitions {
        let Some(owned) = (if call.is_fresh_join() { Some(Partitions::new()) } else { call.owned() }) else {
            return Partitions::new();
        };
        self.is_incremental |= match call {
            Call::Join(join) => !owned.is_empty() || join.protocols.iter().all(|it| it.name.contains("cooperative")),
            _ => !call.is_leave(),
        };
        if call.is_leave() || !self.is_incremental {
            self.end();
        }
        let given_up = &self.kept - &owned;
        self.revoked = &self.revoked & &owned;
        self.kept = &(&self.assigned & &owned) - &self.revoked;
        given_up
    }

    pub(super) fn deliver(&mut self, call: &Call, reply: &Reply) {
        if let Some(assigned) = reply.assignment() {
            self.revoked.extend(&self.assigned - &assigned);
            // A KIP-848 client may omit a new partition while it takes it on.
            self.kept = if matches!(call, Call::Sync(_)) { assigned.clone() } else { &self.kept & &assigned };
            self.assigned = assigned;
        }
        // A client that has dropped its generation causes the error itself.
        let has_generation = match call {
            Call::ClassicHeartbeat(.., generation) => generation.0 >= 0,
            Call::Commit(request) => request.member_epoch.0 >= 0,
            _ => true,
        };
        let error = if has_generation { reply.error() } else { None };
        match error {
            Some(ErrorCode::UnknownMemberId | ErrorCode::FencedMemberEpoch) => self.end(),
            // A commit also gets this error if the member's own join has overtaken it.
            Some(ErrorCode::IllegalGeneration) if !matches!(call, Call::Commit(_)) => self.end(),
            _ => {}
        }
    }

    /// The client has a reason to give up all its partitions.
    pub(super) fn end(&mut self) {
        *self = Self { is_incremental: self.is_incremental, ..Self::default() };
    }
}
