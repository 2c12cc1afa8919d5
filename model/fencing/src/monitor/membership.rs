//! Checks what a heartbeat, a leave or a timeout does to the group. `membership-follows-requests` (S23) is what a client
//! relies on, and `heartbeat-takes-effect` (S16) is how KIP-848 provides it, with epochs and targets.

use super::{Step, is_in_step, record, resident, response};
use crate::actors::Input;
use crate::coordinator::{AWAY, Member};
use crate::message::{Heartbeat, Msg, Timer};
use crate::properties::bit::{S16, S23};
use fencepost_engine::parts::breaches::{Breaches, require};

impl Step<'_> {
    pub(super) fn check_membership(&self, found: &mut Breaches) {
        let (old, new, bounds) = (&self.before.now, &self.after.now, &self.setting.bounds);
        let subject = match self.input {
            // `rejection-changes-nothing` and `commits-survive-fail-over` judge these steps.
            _ if self.effect.refused => return,
            Input::Timer(Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite) => return,
            Input::Message(_, Msg::Heartbeat(heartbeat)) => {
                self.check_admission(heartbeat, found);
                self.check_target(heartbeat, found);
                self.check_answer(heartbeat, found);
                Some(heartbeat.slot)
            }
            Input::Message(_, Msg::Leave { slot, epoch: AWAY }) => {
                let is_away = new.member(slot).epoch == AWAY && new.member(slot).assigned == old.member(slot).assigned;
                require!(found, S23, is_away, "The assignment of {} is not reserved for its return.", self.name(slot));
                Some(slot)
            }
            Input::Message(_, Msg::Leave { slot, .. }) | Input::Timer(Timer::Session(slot)) => {
                require!(found, S23, !new.member(slot).exists(), "{} stays in the group.", self.name(slot));
                Some(slot)
            }
            Input::Timer(Timer::Rebalance(slot)) => {
                let is_overdue = !old.member(slot).pending.is_empty() && old.member(slot).epoch != AWAY;
                let outcome = if is_overdue {
                    "keeps a member that has not revoked"
                } else {
                    "removes a member that has nothing to revoke"
                };
                require!(found, S23, new.member(slot).exists() != is_overdue, "The rebalance timeout {outcome}.");
                Some(slot)
            }
            Input::Message(_, Msg::Target(_)) => {
                require!(found, S16, new.script_version != new.noted_version, "The assignor's new result is ignored.");
                None
            }
            Input::Timer(Timer::Interval) => {
                require!(
                    found,
                    S16,
                    !new.interval_runs,
                    "The assignment interval never ends, so no new target follows."
                );
                None
            }
            _ => None,
        };
        let facts = |member: &Member| (member.epoch, member.assigned, member.pending, member.topics);
        for slot in 0..bounds.slots() {
            let is_own = || subject.is_some_and(|subject| bounds.consumer(subject) == bounds.consumer(slot));
            let is_allowed = facts(old.member(slot)) == facts(new.member(slot)) || is_own();
            require!(found, S23, is_allowed, "{} changes without a request or timeout of its own.", self.name(slot));
        }
    }

    fn check_admission(&self, heartbeat @ Heartbeat { slot, epoch, .. }: Heartbeat, found: &mut Breaches) {
        let (old, new, bounds) = (&self.before.now, &self.after.now, &self.setting.bounds);
        let who = || self.name(slot);
        require!(found, S23, epoch == 0 || old.member(slot).exists(), "{} is accepted, but has not joined.", who());
        let is_current = epoch == 0 || is_in_step(old.member(slot), heartbeat);
        require!(
            found,
            S16,
            is_current,
            "The heartbeat has epoch {epoch} and is accepted, but {} has epoch {}.",
            who(),
            old.member(slot).epoch
        );
        let is_only = new.slots().filter(|other| bounds.consumer(*other) == bounds.consumer(slot)).eq([slot]);
        require!(found, S23, is_only, "{} is accepted, but is not its consumer's one member.", who());
        let is_free =
            resident(self.setting, old, slot).is_none_or(|holder| holder == slot || old.member(holder).epoch == AWAY);
        require!(found, S23, is_free, "{} takes the instance id of a member that has not left.", who());
        let fits = bounds.max_size == 0 || new.slots().count() <= old.slots().count().max(bounds.max_size.into());
        require!(found, S23, fits, "{} joins a full group.", who());
    }

    /// The target follows the subscriptions and the assignor, and the member's assignment follows the target.
    fn check_target(&self, Heartbeat { slot, topics, .. }: Heartbeat, found: &mut Breaches) {
        let (old, new, names) = (&self.before.now, &self.after.now, self.setting.bounds.topics);
        let (was, is, who) = (record(self.setting, old, slot), new.member(slot), || self.name(slot));
        require!(
            found,
            S23,
            is.topics == topics.unwrap_or(was.topics),
            "{} has a subscription that it did not send.",
            who()
        );
        let is_outdated = is.topics != was.topics || old.noted_version != old.script_version;
        let is_noticed = !is_outdated || new.group_epoch > old.assignment_epoch;
        require!(found, S16, is_noticed, "The assignor's input has changed, but the old target counts as current.");
        for other in new.slots() {
            let promised = if new.assignment_epoch == old.assignment_epoch {
                resident(self.setting, old, other).map_or_default(|earlier| old.target[usize::from(earlier)])
            } else {
                old.script[usize::from(other)]
            };
            let is_computed = new.target[usize::from(other)] == promised;
            require!(found, S16, is_computed, "The target of {} is not the assignor's result.", self.name(other));
        }
        let target = new.target[usize::from(slot)];
        let extra = is.assigned.minus(was.owned()).minus(target);
        require!(found, S16, extra.is_empty(), "{} receives {}, outside its target.", who(), names.words(extra));
        let lost = (was.assigned & target & names.of(is.topics)).minus(is.assigned);
        require!(found, S16, lost.is_empty(), "{} loses {}, against its target.", who(), names.words(lost));
    }

    fn check_answer(&self, heartbeat: Heartbeat, found: &mut Breaches) {
        let Some(Msg::HeartbeatAnswer { epoch, assigned, .. }) = response(self.effect, self.after) else { return };
        let (was, is) = (self.before.now.member(heartbeat.slot), self.after.now.member(heartbeat.slot));
        require!(found, S23, epoch == is.epoch, "The response has epoch {epoch}, but the member has {}.", is.epoch);
        // `is_in_step` reads the previous epoch.
        let remembers = was.epoch <= 0 || was.epoch == is.epoch || is.previous == was.epoch;
        require!(
            found,
            S16,
            remembers,
            "The coordinator forgets epoch {}, so a lost response fences the member.",
            was.epoch
        );
        // Without an assignment, the client keeps its last one. After a join or a failed heartbeat, it may have none.
        let told = assigned.or((heartbeat.epoch != 0 && !heartbeat.full).then_some(was.assigned));
        let words = || self.setting.bounds.topics.words(is.assigned);
        require!(
            found,
            S23,
            told == Some(is.assigned),
            "The member is assigned {}, but the response does not say so.",
            words()
        );
    }
}
