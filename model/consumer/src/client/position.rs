//! How a position is validated and reset (`docs/protocols/consumers.md` 1 to 3; `SubscriptionState`, `OffsetFetcher`).

use fencepost_terms::variants::{ConsumerRules, Detection, ResetEpoch, UndefinedAnswer};

use super::{Client, Effect, NO_POSITION, State, Thrown};
use crate::Setting;
use crate::decisions::{Reaction, epoch_at, on_validation_reply};
use crate::labels::{Label, Labels};
use crate::log::{Epoch, EpochEnd, Epochs, Offset, UNDEFINED};
use crate::message::{Logs, NOBODY, Position, Refusal, Spec};
use crate::mutant::Mutant;

/// Old brokers lack `OffsetsForLeaderEpoch` version 3, so waiting for them would block the consumer forever.
pub(super) fn skips_validation(setting: &Setting) -> bool {
    // Mutant: `VersionIgnored` and `OldBrokersAwait` wait anyway.
    setting.bounds.old_brokers
        && !setting.bugs.has(Mutant::VersionIgnored)
        && !setting.bugs.has(Mutant::OldBrokersAwait)
}

impl Client {
    /// Sets the position with the current leader. It then awaits validation if that is possible, and otherwise is ready
    /// for fetching.
    pub(crate) fn validate(&mut self, setting: &Setting, mut position: Position, labels: &mut Labels) {
        if self.state == State::Initializing
            || self.state == State::AwaitReset
            || self.position.offset != position.offset
        {
            self.closest = false;
        }
        self.end_search(setting);
        (position.leader, position.leader_epoch) = self.current_leader(setting);
        // Validation needs the record's epoch for the lookup, and the leader's epoch to fence a stale broker.
        let known = position.epoch != UNDEFINED && (position.leader_epoch != UNDEFINED || setting.bounds.old_brokers);
        let awaits = setting.rules.detection == Detection::Validation && known;
        self.state = if awaits && !skips_validation(setting) { State::AwaitValidation } else { State::Fetching };
        self.closest &= self.state == State::AwaitValidation;
        labels.mark(match (self.state, position.epoch == UNDEFINED) {
            (State::AwaitValidation, _) => Label::Validates,
            (_, true) => Label::NoEpochToValidate,
            _ => Label::NotValidated,
        });
        self.position = position;
        (self.waits, self.asking) = (false, NOBODY);
    }

    pub(crate) fn reset(&mut self, strategy: Spec, labels: &mut Labels) {
        labels.mark(Label::AwaitsReset);
        self.state = State::AwaitReset;
        self.strategy = strategy;
        self.position = NO_POSITION;
        (self.waits, self.asking) = (false, NOBODY);
    }

    /// Returns the position that the next `OffsetsForLeaderEpoch` request validates.
    ///
    /// Without a reset policy, a client must not move its position while it searches its past epochs for the divergence
    /// (`docs/protocols/consumers.md` 7c). It keeps the offset that the search has reached in [`Client::strategy`],
    /// which is otherwise unused meanwhile.
    pub(crate) fn validated_position(&self, setting: &Setting) -> Position {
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

    /// Handles the `OffsetsForLeaderEpoch` response for the position `sent` (`docs/protocols/consumers.md` 3).
    pub(crate) fn validated(
        &mut self,
        setting: &Setting,
        sent: &Position,
        answer: Result<(EpochEnd, Logs), Refusal>,
        effect: &mut Effect,
    ) {
        let asked = self.validated_position(setting);
        // The response applies only to the position in the request, so a seek or a new leader invalidates it
        // (KAFKA-8429).
        // Mutant: `ReplyAfterSeek` compares only the leader epoch, and ignores the fetch state.
        let same = if setting.bugs.has(Mutant::ReplyAfterSeek) {
            self.position.leader_epoch == sent.leader_epoch
        } else {
            asked == *sent && !self.has_lost_topic(setting)
        };
        if self.state != State::AwaitValidation && !setting.bugs.has(Mutant::ReplyAfterSeek) || !same {
            effect.labels.mark(Label::ValidationDropped);
            return self.back_off_after_late_error(answer.is_err());
        }
        self.asking = NOBODY;
        // Mutant: `EpochErrorThrown` passes a retriable leader epoch error to the application.
        if setting.bugs.has(Mutant::EpochErrorThrown)
            && let Err(error @ (Refusal::FencedLeaderEpoch | Refusal::UnknownLeaderEpoch)) = answer
        {
            self.throw(Thrown::EpochError(error), effect);
            return;
        }
        let reply = answer.map(|(at, _)| at);
        // Mutant: `VersionIgnored` sends a version that the broker lacks, so every attempt fails.
        let reply = if setting.bounds.old_brokers && setting.bugs.has(Mutant::VersionIgnored) {
            Err(Refusal::NotLeaderOrFollower)
        } else {
            reply
        };
        let reaction = match on_validation_reply(
            &as_validated(setting),
            &asked,
            &self.history,
            self.closest,
            reply,
            &mut effect.labels,
        ) {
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
                self.state = State::Fetching;
                self.closest = false;
                self.waits = false;
            }
            Reaction::MovesTo { offset, epoch, again } => {
                effect.moved = Some(offset);
                self.position.offset = offset;
                self.position.epoch = epoch;
                self.history.truncate_from_end(offset);
                self.waits = false;
                self.closest = false;
                self.state = if again { State::AwaitValidation } else { State::Fetching };
            }
            Reaction::Resets(strategy) => {
                self.history = Epochs::default();
                self.reset(strategy, &mut effect.labels);
            }
            Reaction::Throws(parts) => {
                let Position { mut offset, epoch, .. } = self.position;
                // Mutant: `DivergentAsPosition` reports the divergent offset as the fetch position.
                if setting.bugs.has(Mutant::DivergentAsPosition) && parts.end != UNDEFINED {
                    offset = parts.end;
                }
                self.end_search(setting);
                // The state stays `AwaitValidation`, so the request is repeated after the request timeout.
                self.throw(Thrown::Truncation(offset, epoch, parts), effect);
            }
        }
    }

    /// Handles a `ListOffsets` response, which completes the reset if the same one is still pending.
    pub(crate) fn listed(
        &mut self,
        setting: &Setting,
        spec: Spec,
        answer: Result<(Offset, Epoch), Refusal>,
        effect: &mut Effect,
    ) {
        if self.state != State::AwaitReset || self.strategy != spec {
            effect.labels.mark(Label::ResetDropped);
            return self.back_off_after_late_error(answer.is_err());
        }
        self.asking = NOBODY;
        let Ok((offset, epoch)) = answer else {
            effect.labels.mark(Label::ResetRefused);
            return;
        };
        effect.labels.mark(Label::ResetDone);
        self.waits = false;
        // Read the leader first. If the response has a newer epoch, the leader is unknown once that epoch counts as
        // seen.
        let (leader, leader_epoch) = self.current_leader(setting);
        self.saw(setting, epoch);
        // A client from before KIP-320 uses a version of ListOffsets that has no epoch.
        let epoch = if setting.rules.reset_epoch == ResetEpoch::Taken && setting.rules.detection != Detection::None {
            epoch
        } else {
            UNDEFINED
        };
        self.state = State::Fetching;
        self.topic = self.known.topic;
        self.position = Position { offset, epoch, leader, leader_epoch };
    }
}

/// The setting under which the client judges a validation.
fn as_validated(setting: &Setting) -> Setting {
    // Mutant: `UndefinedIgnored` keeps the position after a response without an end offset, and so misses the truncation.
    let undefined =
        if setting.bugs.has(Mutant::UndefinedIgnored) { UndefinedAnswer::CannotTell } else { setting.rules.undefined };
    Setting { rules: ConsumerRules { undefined, ..setting.rules }, ..*setting }
}
