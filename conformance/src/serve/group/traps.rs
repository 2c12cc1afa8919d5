//! The holds and faults that a scenario has set, and the requests that they apply to.

use crate::scenarios::{Effect, Fault, Partitions, RequestKind, Selector};

/// The kinds that one request belongs to, and the partitions that it concerns.
pub(super) struct Traits {
    pub(super) kinds: Vec<RequestKind>,
    pub(super) partitions: Partitions,
    /// The partitions for which a commit was below the committed offset when it arrived.
    pub(super) lowers: Partitions,
}

impl Traits {
    fn fit(&self, selector: Selector) -> bool {
        self.kinds.contains(&selector.request) && selector.partition.is_none_or(|one| self.partitions.contains(&one))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Message {
    Request,
    Response,
}

/// Identifies a held message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Ticket(usize);

struct Hold {
    selector: Selector,
    message: Message,
    caught: Option<Ticket>,
}

#[derive(Default)]
pub(super) struct Traps {
    holds: Vec<Hold>,
    tickets: usize,
    /// Each fault, and whether it has happened. A fault that is not lasting is removed when it happens.
    faults: Vec<(Fault, bool)>,
    /// The request of the first hold that ended without having caught anything.
    pub(super) unused_hold: Option<RequestKind>,
    /// The kinds of all requests so far.
    pub(super) seen: Vec<RequestKind>,
}

impl Traps {
    pub(super) fn hold(&mut self, selector: Selector, message: Message) {
        self.holds.push(Hold { selector, message, caught: None });
    }

    /// If the message must wait, returns its ticket and the kind that the scenario calls it.
    pub(super) fn catch(&mut self, traits: &Traits, message: Message) -> Option<(Ticket, RequestKind)> {
        let new: Vec<_> = traits.kinds.iter().filter(|kind| !self.seen.contains(kind)).collect();
        self.seen.extend(new);
        let mut free = self.holds.iter_mut().filter(|hold| hold.caught.is_none() && hold.message == message);
        let hold = free.find(|hold| traits.fit(hold.selector))?;
        self.tickets += 1;
        hold.caught = Some(Ticket(self.tickets));
        Some((Ticket(self.tickets), hold.selector.request))
    }

    pub(super) fn holds(&self, ticket: Ticket) -> bool {
        self.holds.iter().any(|hold| hold.caught == Some(ticket))
    }

    pub(super) fn has_caught(&self, kind: RequestKind) -> bool {
        self.holds.iter().any(|hold| hold.selector.request == kind && hold.caught.is_some())
    }

    pub(super) fn deliver(&mut self, kind: RequestKind) {
        self.end_holds(&|held| held == kind);
    }

    pub(super) fn deliver_all(&mut self) {
        self.end_holds(&|_| true);
    }

    fn end_holds(&mut self, ends: &dyn Fn(RequestKind) -> bool) {
        for hold in self.holds.extract_if(.., |hold| ends(hold.selector.request)).filter(|hold| hold.caught.is_none()) {
            self.unused_hold.get_or_insert(hold.selector.request);
        }
    }

    /// True if a request or response is held.
    pub(super) fn is_holding(&self) -> bool {
        self.holds.iter().any(|hold| hold.caught.is_some())
    }

    pub(super) fn add_fault(&mut self, fault: Fault) {
        self.faults.push((fault, false));
    }

    /// Returns the effect of the oldest fault that applies to the request.
    pub(super) fn strike(&mut self, traits: &Traits) -> Option<Effect> {
        let index = self.faults.iter().position(|(fault, _)| traits.fit(fault.selector()))?;
        let (fault, has_happened) = &mut self.faults[index];
        *has_happened = true;
        Some(if fault.lasting { fault.effect } else { self.faults.remove(index).0.effect })
    }

    /// Ends the lasting faults. Returns the request of one that never happened.
    pub(super) fn recover(&mut self) -> Option<RequestKind> {
        let ended: Vec<_> = self.faults.extract_if(.., |(fault, _)| fault.lasting).collect();
        ended.into_iter().find(|(_, has_happened)| !has_happened).map(|(fault, _)| fault.request)
    }

    /// The request of a single fault that has not happened yet.
    pub(super) fn pending_fault(&self) -> Option<RequestKind> {
        self.faults.iter().find(|(fault, _)| !fault.lasting).map(|(fault, _)| fault.request)
    }

    /// True if the scenario may be preventing the client's progress.
    pub(super) fn obstruct(&self) -> bool {
        self.is_holding() || self.faults.iter().any(|(fault, _)| fault.lasting)
    }
}
