//! Checks `response-fits-request` (S17) and `rejection-changes-nothing` (S8), and that a success is durable (S10).

use fencepost_terms::KafkaError;

use super::offsets::Offset;
use super::{Step, is_in_step, resident, surviving, waiting};
use crate::actors::Input;
use crate::coordinator::{AWAY, Coordinator, Member};
use crate::fail_over::MISSING;
use crate::message::{Heartbeat, Msg, Timer};
use crate::next;
use crate::properties::bit::{S8, S10, S16, S17};
use fencepost_engine::parts::breaches::{Breaches, require};

/// What a request and its response have in common.
#[derive(PartialEq, Eq)]
enum Exchange {
    Heartbeat(u8),
    Commit(u8),
    Transaction(u8),
    Marker(bool),
    Fetch(u8),
}

/// Returns `None` for a message that is not part of an exchange with the coordinator, or whose response is not modelled.
fn exchange(msg: Msg) -> Option<Exchange> {
    Some(match msg {
        Msg::Heartbeat(Heartbeat { seq, .. })
        | Msg::HeartbeatAnswer { seq, .. }
        | Msg::HeartbeatRefusal { seq, .. } => Exchange::Heartbeat(seq),
        Msg::Commit(commit) => Exchange::Commit(commit.id),
        Msg::CommitAnswer { id, .. } => Exchange::Commit(id),
        Msg::TxnCommit(commit) => Exchange::Transaction(commit.id),
        Msg::TxnAnswer { id, .. } => Exchange::Transaction(id),
        Msg::EndTransaction { commit } | Msg::TransactionEnded { commit } => Exchange::Marker(commit),
        Msg::Fetch(fetch) => Exchange::Fetch(fetch.partition),
        Msg::FetchAnswer { partition, .. } => Exchange::Fetch(partition),
        Msg::Leave { .. } | Msg::Target(_) | Msg::Hand(_) | Msg::Handed { .. } => return None,
    })
}

/// True if `copy` has everything about the member that its client relies on.
fn keeps_member(member: &Member, copy: &Member) -> bool {
    let facts = |one: &Member| (one.epoch, one.phase, one.assigned, one.pending, one.topics, one.instance);
    facts(member) == facts(copy)
        && member.since.iter().zip(copy.since).all(|(since, copy)| [copy, MISSING].contains(since))
}

impl Step<'_> {
    pub(super) fn check_responses(&self, found: &mut Breaches) {
        let (waited, waits, sent) = (waiting(self.before), waiting(self.after), &self.effect.sends[..]);
        let mut can_end = waits.is_empty();
        if !can_end {
            next::at_coordinator(self.setting, self.after, &mut |timer| can_end |= timer == Timer::Replicate);
        }
        require!(found, S17, can_end, "A response waits for the high watermark, which cannot advance.");
        match self.input {
            Input::Message(src, request) => {
                let mut new = sent.iter().chain(waits.iter().skip(waited.len())).copied();
                let response = new.next();
                let fits = response.and_then(|(dst, msg)| Some((dst, exchange(msg)?)))
                    == exchange(request).map(|one| (src, one));
                let is_single = fits && new.next().is_none() && waits.starts_with(waited);
                require!(found, S17, is_single, "The coordinator does not answer this request exactly once.");
                self.check_decision(request, response.map(|(_, msg)| msg), found);
                self.check_durability(request, found);
            }
            Input::Timer(Timer::Replicate) => {
                let is_released = sent == waited && waits.is_empty();
                require!(
                    found,
                    S17,
                    is_released,
                    "The waiting responses are not sent when their writes are replicated."
                );
                let is_kept =
                    self.after.held.as_ref().is_none_or(|held| self.keeps(&self.before.now, &held.replicated));
                require!(found, S10, is_kept, "The writes are acknowledged, but the replicated state lacks one.");
            }
            Input::Timer(timer @ (Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite)) => {
                let address = |(dst, msg): &(u8, Msg)| (*dst, exchange(*msg));
                let is_answered = sent.iter().map(address).eq(waited.iter().map(address)) && waits.is_empty();
                require!(found, S17, is_answered, "The fail-over does not answer each waiting request exactly once.");
                for &(_, msg) in sent {
                    let is_retried =
                        msg.error() == Some(KafkaError::NotCoordinator) || matches!(msg, Msg::EndTransaction { .. });
                    require!(found, S10, is_retried, "A write is lost, but its client receives: {}.", self.words(msg));
                }
                let is_kept = self.keeps(&surviving(self.before, timer), &self.after.now);
                require!(
                    found,
                    S10,
                    is_kept,
                    "The new coordinator's members or offsets differ from the replicated ones."
                );
            }
            Input::Timer(_) => {
                require!(found, S17, sent.is_empty() && waits == waited, "A timeout sends or drops a response.");
            }
        }
    }

    fn check_decision(&self, request: Msg, response: Option<Msg>, found: &mut Breaches) {
        if self.effect.refused && self.before != self.after {
            let is_visible = !self.looks_the_same(&self.before.now, &self.after.now);
            let text = format_args!("The coordinator has rejected this request, but its state has changed.");
            found.add(if is_visible { S8 } else { S16 }, text);
        }
        if let Some(response) = response {
            let agrees = response.error().is_some() == self.effect.refused;
            require!(found, S17, agrees, "The response contradicts the decision: {}.", self.words(response));
            if let Some(error) = response.error() {
                require!(found, S17, self.is_true(error, request), "The response is {error}, which does not apply.");
            }
        } else if let Msg::Leave { slot, .. } = request {
            let is_member = self.before.now.member(slot).exists();
            let outcome = if is_member { "rejected, although it is" } else { "accepted, although it is not" };
            require!(
                found,
                S17,
                is_member != self.effect.refused,
                "The leave of {} is {outcome} a member.",
                self.name(slot)
            );
        }
    }

    /// True if the error's meaning holds. Other properties decide which requests must be rejected, and which of an owner's
    /// commits may count as stale.
    fn is_true(&self, error: KafkaError, request: Msg) -> bool {
        let (group, bounds) = (&self.before.now, &self.setting.bounds);
        let (slot, epoch) = match request {
            Msg::Heartbeat(heartbeat) => (heartbeat.slot, heartbeat.epoch),
            Msg::Commit(commit) | Msg::TxnCommit(commit) => (commit.slot, commit.epoch),
            Msg::Fetch(fetch) => (fetch.slot, fetch.epoch),
            _ => return false,
        };
        let member = group.member(slot);
        let holder = resident(self.setting, group, slot).filter(|_| bounds.is_static(bounds.consumer(slot)));
        match (error, request) {
            (KafkaError::GroupIdNotFound, _) => group.group_epoch == 0 && epoch != 0,
            (KafkaError::UnknownMemberId, _) => !member.exists() && epoch != 0,
            (KafkaError::FencedInstanceId, _) => holder.is_some_and(|holder| holder != slot) && epoch != 0,
            (KafkaError::UnreleasedInstanceId, _) => {
                holder.is_some_and(|holder| group.member(holder).epoch != AWAY) && epoch == 0
            }
            (KafkaError::GroupMaxSizeReached, _) => {
                !member.exists() && (1..=group.slots().count()).contains(&bounds.max_size.into())
            }
            (KafkaError::FencedMemberEpoch, Msg::Heartbeat(heartbeat)) => {
                member.exists() && !is_in_step(member, heartbeat)
            }
            (KafkaError::StaleMemberEpoch, Msg::Fetch(_)) => member.exists() && epoch != member.epoch,
            (KafkaError::StaleMemberEpoch, Msg::Commit(_) | Msg::TxnCommit(_))
            | (KafkaError::IllegalGeneration, Msg::TxnCommit(_)) => member.exists(),
            (KafkaError::UnstableOffsetCommit, Msg::Fetch(fetch)) => {
                fetch.stable && group.staged[usize::from(fetch.partition)] != 0
            }
            _ => false,
        }
    }

    /// A success must not be sent while a fail-over could undo it. A plain commit is judged at the fail-over instead.
    fn check_durability(&self, request: Msg, found: &mut Breaches) {
        let (Some(held), Some(&(_, response))) = (&self.after.held, self.effect.sends.first()) else { return };
        let (now, log) = (&self.after.now, &held.replicated);
        let is_durable = match request {
            _ if response.error().is_some() => true,
            Msg::Heartbeat(Heartbeat { slot, .. }) => keeps_member(now.member(slot), log.member(slot)),
            Msg::Fetch(fetch) => Offset::of(now, fetch.partition) == Offset::of(log, fetch.partition),
            Msg::TxnCommit(_) | Msg::EndTransaction { .. } => self.keeps_offsets(now, log),
            _ => true,
        };
        require!(found, S10, is_durable, "A fail-over could undo this response: {}.", self.words(response));
    }

    fn keeps_offsets(&self, group: &Coordinator, copy: &Coordinator) -> bool {
        (0..self.setting.bounds.topics.count())
            .all(|partition| Offset::of(group, partition) == Offset::of(copy, partition))
    }

    /// True if no response would differ in an offset, an epoch, a subscription or an assignment.
    fn looks_the_same(&self, group: &Coordinator, other: &Coordinator) -> bool {
        let epochs = |one: &Coordinator| (one.group_epoch, one.assignment_epoch);
        self.keeps(group, other) && epochs(group) == epochs(other) && group.target == other.target
    }

    fn keeps(&self, group: &Coordinator, copy: &Coordinator) -> bool {
        self.keeps_offsets(group, copy)
            && group.group_epoch <= copy.group_epoch
            && group.members.iter().zip(&copy.members).all(|(member, copy)| keeps_member(member, copy))
    }
}
