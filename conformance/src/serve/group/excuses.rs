//! What the scenario has done to the client, and what that excuses.
//!
//! Only the scenario grants an excuse. An error response excuses nothing by itself, because a client can provoke one.

use fencepost_reference::coordinator::Epoch;

use crate::serve::coordinator::{Call, Membership};

/// Everything here lasts until the end of the next `settle`.
pub(super) struct Excuses {
    /// True if the client may have been kept from committing.
    pub(super) may_omit_commit: bool,
    /// True if the running process may exit.
    pub(super) may_exit: bool,
    /// True after a fault, a removal or a hold, which can make any later request of the client stale.
    has_interfered: bool,
    /// The client's epoch when the scenario began to change its assignment. The first join is such a change.
    rebalance_from: Option<Epoch>,
}

impl Excuses {
    pub(super) const NONE: Self =
        Self { may_omit_commit: false, may_exit: false, has_interfered: false, rebalance_from: None };

    /// The scenario has caused an error, or has taken the client's membership.
    pub(super) fn note_fault(&mut self) {
        *self = Self { may_omit_commit: true, may_exit: true, has_interfered: true, ..*self };
    }

    pub(super) fn note_hold(&mut self) {
        self.has_interfered = true;
    }

    pub(super) fn note_rebalance(&mut self, client: Option<&Membership>) {
        self.rebalance_from.get_or_insert(client.map_or(Epoch::JOIN, |client| client.epoch));
    }

    /// The client has received an error. That counts only if the scenario has made its request stale.
    pub(super) fn note_error(&mut self, call: &Call, is_fenced: bool, client: Option<&Membership>) {
        if self.has_interfered || self.was_overtaken(call, client) {
            self.may_omit_commit |= is_fenced || matches!(call, Call::Commit(_));
            self.may_exit |= is_fenced;
        }
    }

    /// True if the request has the member's id, and an epoch that the member has had during the scenario's rebalance.
    fn was_overtaken(&self, call: &Call, client: Option<&Membership>) -> bool {
        let (Some(from), Some(client), Some((id, epoch))) = (self.rebalance_from, client, call.credentials()) else {
            return false;
        };
        *id == client.id && (from..=client.epoch).contains(&epoch)
    }
}
