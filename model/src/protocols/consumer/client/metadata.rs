//! How the consumer learns of a new leader or a recreated topic (`docs/consumers.md` 2, 8; `Metadata`).

use super::{Client, Effect, State, Thrown};
use crate::protocols::consumer::bounds::Setting;
use crate::protocols::consumer::decisions::accepts_metadata;
use crate::protocols::consumer::labels::Label;
use crate::protocols::consumer::log::{EpochEnd, Epochs, UNDEFINED};
use crate::protocols::consumer::message::{Heard, NOBODY, Position, Spec};
use crate::protocols::consumer::mutant::Mutant;
use crate::protocols::consumer::rules::Identity;

impl Client {
    /// The client hears who leads (2).
    pub(super) fn hear(&mut self, setting: &Setting, heard: Heard, effect: &mut Effect) {
        self.note_metadata(heard);
        let seen = (self.known.topic, self.last_seen);
        if !accepts_metadata(setting, seen, &heard, &mut effect.trail) {
            return;
        }
        let other_topic = self.known.leader != NOBODY && heard.topic != self.known.topic;
        self.known = heard;
        self.last_seen = if setting.fenced() { heard.epoch } else { UNDEFINED };
        let of_another = heard.topic != self.topic;
        let told_apart = matches!(setting.rules.identity, Identity::Id | Identity::PartitionEpoch);
        if told_apart && of_another && (other_topic || self.position.offset != UNDEFINED) {
            self.topic = heard.topic;
            if matches!(self.state, State::Fetching | State::AwaitValidation) {
                self.lose_topic(setting, effect);
            }
            return;
        }
        self.on_new_leader(setting, effect);
    }

    /// The position is of a topic that is no more (8).
    fn lose_topic(&mut self, setting: &Setting, effect: &mut Effect) {
        effect.trail.mark(Label::TopicLost);
        self.history = Epochs::default();
        let Position { offset, epoch, .. } = self.position;
        self.note_loss(None);
        if let Some(strategy) = setting.bounds.reset {
            self.reset(strategy, &mut effect.trail);
        } else {
            self.reset(Spec::Earliest, &mut effect.trail);
            self.throw(Thrown::Truncation(offset, epoch, EpochEnd::UNDEFINED), effect);
            self.idle = true;
        }
    }

    fn on_new_leader(&mut self, setting: &Setting, effect: &mut Effect) {
        let (leader, leader_epoch) = self.current_leader(setting);
        if leader == NOBODY {
            return;
        }
        let has_position = match self.state {
            State::AwaitReset => setting.has(Mutant::ResetHasPosition),
            State::Initializing => false,
            State::Fetching | State::AwaitValidation => true,
        };
        if !has_position {
            effect.trail.mark(Label::NoPositionToValidate);
            return;
        }
        if (self.position.leader, self.position.leader_epoch) == (leader, leader_epoch) {
            effect.trail.mark(Label::SameLeader);
            return;
        }
        effect.trail.mark(Label::NewLeader);
        self.preferred = NOBODY;
        self.validate(setting, self.position, &mut effect.trail);
    }
}
