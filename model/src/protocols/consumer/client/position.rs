//! How a position is validated and reset (`docs/consumers.md` 1 to 3; `SubscriptionState`, `OffsetFetcher`).

use super::{Client, Effect, NO_POSITION, State, Thrown};
use crate::protocols::consumer::bounds::Setting;
use crate::protocols::consumer::decisions::{Reaction, epoch_at, on_validation_reply};
use crate::protocols::consumer::labels::{Label, Trail};
use crate::protocols::consumer::log::{Epoch, EpochEnd, Epochs, Offset, UNDEFINED};
use crate::protocols::consumer::message::{Logs, NOBODY, Position, Refusal, Spec};
use crate::protocols::consumer::mutant::Mutant;
use crate::protocols::consumer::rules::Detection;

impl Client {
    /// Validates a position, or fetches from it (1).
    pub(super) fn validate(&mut self, setting: &Setting, mut position: Position, trail: &mut Trail) {
        if self.state == State::Initializing
            || self.state == State::AwaitReset
            || self.position.offset != position.offset
        {
            self.closest = false;
        }
        self.end_search(setting);
        (position.leader, position.leader_epoch) = self.current_leader(setting);
        let slip = setting.has(Mutant::VersionIgnored) || setting.has(Mutant::OldBrokersAwait);
        let known = position.epoch != UNDEFINED && (position.leader_epoch != UNDEFINED || slip);
        let awaits = setting.rules.detection == Detection::Validation && known;
        let usable = !setting.bounds.old_brokers || slip;
        self.state = if awaits && usable { State::AwaitValidation } else { State::Fetching };
        trail.mark(match (self.state, position.epoch == UNDEFINED) {
            (State::AwaitValidation, _) => Label::Validates,
            (_, true) => Label::NoEpochToValidate,
            _ => Label::NotValidated,
        });
        self.position = position;
        (self.waits, self.asking) = (false, NOBODY);
    }

    pub(super) fn reset(&mut self, strategy: Spec, trail: &mut Trail) {
        trail.mark(Label::AwaitsReset);
        self.state = State::AwaitReset;
        self.strategy = strategy;
        self.position = NO_POSITION;
        (self.waits, self.asking) = (false, NOBODY);
        // Where the client goes by itself the application has chosen nothing.
        self.base = self.base.max(0);
    }

    /// Resets after a loss, or because there is no position.
    pub(super) fn reset_by_policy(&mut self, setting: &Setting, strategy: Spec, trail: &mut Trail) {
        self.note_reset(setting, strategy);
        self.reset(strategy, trail);
    }

    /// The position that the next validation request is about.
    ///
    /// Without a reset policy, a client that searches its history for the divergence must not move (7c). It keeps the
    /// offset that the search has reached in [`Client::strategy`], which it needs for nothing else meanwhile.
    pub(super) fn validated_position(&self, setting: &Setting) -> Position {
        match self.strategy {
            Spec::At(offset) if setting.bounds.reset.is_none() => {
                Position { offset, epoch: epoch_at(&self.history, offset - 1).unwrap_or(UNDEFINED), ..self.position }
            }
            _ => self.position,
        }
    }

    pub(super) fn end_search(&mut self, setting: &Setting) {
        if setting.bounds.reset.is_none() && matches!(self.strategy, Spec::At(_)) {
            self.strategy = Spec::Earliest;
        }
    }

    /// An error starts the back-off even if its request is outdated (`SubscriptionState#requestFailed`).
    fn back_off_after_late_error(&mut self, failed: bool) {
        self.waits |= failed && self.state == State::AwaitReset;
    }

    /// The answer to a validation (3).
    pub(super) fn validated(
        &mut self,
        setting: &Setting,
        sent: &Position,
        answer: Result<(EpochEnd, Logs), Refusal>,
        effect: &mut Effect,
    ) {
        let asked = self.validated_position(setting);
        // KAFKA-8429: the whole position is compared.
        let same = if setting.has(Mutant::ReplyAfterSeek) {
            self.position.leader_epoch == sent.leader_epoch
        } else {
            asked == *sent && !self.has_lost_topic(setting)
        };
        if self.state != State::AwaitValidation && !setting.has(Mutant::ReplyAfterSeek) || !same {
            effect.trail.mark(Label::ValidationDropped);
            return self.back_off_after_late_error(answer.is_err());
        }
        self.asking = NOBODY;
        if setting.has(Mutant::EpochErrorThrown)
            && let Err(error @ (Refusal::FencedLeaderEpoch | Refusal::UnknownLeaderEpoch)) = answer
        {
            self.throw(Thrown::EpochError(error), effect);
            return;
        }
        let reply = answer.map(|(at, _)| at);
        let logs = answer.map_or(None, |(_, logs)| Some(logs));
        // A leader of an epoch older than what was read can't know: what counts is what the last leader has.
        let too_old = self.position.epoch > self.position.leader_epoch;
        let log = logs.map(|logs| if too_old { logs.last } else { logs.own });
        // The version that the broker does not have: it can't answer, however often it is asked.
        let reply = if setting.bounds.old_brokers && setting.has(Mutant::VersionIgnored) {
            self.note_unanswerable_validation();
            Err(Refusal::NotLeaderOrFollower)
        } else {
            reply
        };
        let reaction = match on_validation_reply(setting, &asked, &self.history, self.closest, reply, &mut effect.trail)
        {
            // The search has reached a record that the leader has, so the logs diverge right after it.
            Reaction::Fetches if asked != self.position => {
                Reaction::Throws(EpochEnd { epoch: asked.epoch, end: asked.offset })
            }
            reaction => reaction,
        };
        match reaction {
            Reaction::Retries => {}
            Reaction::MovesTo { offset, again: true, .. } if setting.bounds.reset.is_none() => {
                self.strategy = Spec::At(offset);
                self.waits = false;
            }
            Reaction::Fetches => {
                self.note_validated(logs.map(|logs| logs.own));
                self.state = State::Fetching;
                self.closest = false;
                self.waits = false;
            }
            Reaction::MovesTo { offset, epoch, again } => {
                // A place that stays the same tells nobody.
                if offset < self.position.offset {
                    self.note_loss(log);
                }
                self.note_silent_move(setting);
                effect.moved = Some(offset);
                self.position.offset = offset;
                self.position.epoch = epoch;
                self.history.truncate_from_end(offset);
                self.waits = false;
                self.closest = false;
                self.state = if again { State::AwaitValidation } else { State::Fetching };
            }
            Reaction::Resets(strategy) => {
                self.note_loss(log);
                self.history = Epochs::default();
                self.reset_by_policy(setting, strategy, &mut effect.trail);
            }
            Reaction::Throws(parts) => {
                let Position { mut offset, epoch, .. } = self.position;
                if setting.has(Mutant::DivergentAsPosition) && parts.end != UNDEFINED {
                    offset = parts.end;
                }
                self.end_search(setting);
                self.note_reported_position(offset);
                self.note_loss(log);
                // Asked again when the time of the request is over.
                self.throw(Thrown::Truncation(offset, epoch, parts), effect);
            }
        }
    }

    /// The answer for an offset (2).
    pub(super) fn listed(
        &mut self,
        setting: &Setting,
        spec: Spec,
        answer: Result<(Offset, Epoch), Refusal>,
        effect: &mut Effect,
    ) {
        if self.state != State::AwaitReset || self.strategy != spec {
            effect.trail.mark(Label::ResetDropped);
            return self.back_off_after_late_error(answer.is_err());
        }
        self.asking = NOBODY;
        let Ok((offset, epoch)) = answer else {
            effect.trail.mark(Label::ResetRefused);
            return;
        };
        effect.trail.mark(Label::ResetDone);
        self.waits = false;
        // The position takes the leader that is known before the epoch of the answer counts as seen.
        let (leader, leader_epoch) = self.current_leader(setting);
        if setting.fenced() {
            self.saw(setting, epoch);
        }
        let epoch = if setting.rules.listed_epoch { epoch } else { UNDEFINED };
        self.state = State::Fetching;
        self.topic = self.known.topic;
        if self.base == UNDEFINED {
            self.base = offset;
        }
        self.position = Position { offset, epoch, leader, leader_epoch };
    }
}
