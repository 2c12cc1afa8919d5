//! How the consumer learns of a new leader or a recreated topic (`docs/protocols/consumers.md` 2, 8; `Metadata`).

use fencepost_terms::variants::TopicIdentity;

use super::position::skips_validation;
use super::{Client, Effect, State, Thrown};
use crate::Setting;
use crate::decisions::accepts_metadata;
use crate::labels::Label;
use crate::log::{EpochEnd, Epochs, UNDEFINED};
use crate::message::{Heard, NOBODY};
use crate::mutant::Mutant;

impl Client {
    /// True if [`Self::hear`] ignores this metadata.
    pub(crate) fn rejects(&self, setting: &Setting, heard: Heard) -> bool {
        let mut effect = Effect::default();
        self.clone().hear(setting, heard, &mut effect);
        effect.labels.has(Label::MetadataPassedOver)
    }

    /// Handles a metadata response (`docs/protocols/consumers.md` 2).
    pub(crate) fn hear(&mut self, setting: &Setting, heard: Heard, effect: &mut Effect) {
        // A restarted consumer knows no topic id, and a committed offset has none. So its position is assumed to belong
        // to the topic in the first metadata.
        let first = self.known.leader == NOBODY;
        let topic = if first { heard.topic } else { self.known.topic };
        if !accepts_metadata(setting, (topic, self.last_seen), &heard, &mut effect.labels) {
            return;
        }
        self.known = heard;
        self.last_seen = if setting.fenced() { heard.epoch } else { UNDEFINED };
        if first {
            self.topic = heard.topic;
        }
        if heard.topic != topic && tells_topics_apart(setting) {
            self.history = Epochs::default();
            if !matches!(self.state, State::Fetching | State::AwaitValidation) {
                self.topic = heard.topic;
                if setting.bugs.has(Mutant::ResetHasPosition) {
                    self.on_new_leader(setting, effect);
                }
                return;
            }
            if let Some(strategy) = setting.bounds.reset {
                effect.labels.mark(Label::TopicLost);
                self.topic = heard.topic;
                return self.reset(strategy, &mut effect.labels);
            }
            // The topic was recreated, so forget the position's leader: even the same broker and epoch now count as a
            // new leader.
            (self.position.leader, self.preferred) = (NOBODY, NOBODY);
        }
        self.on_new_leader(setting, effect);
    }

    /// True if the position belongs to a topic that has since been deleted and recreated. That state lasts only without
    /// a reset policy (`docs/protocols/consumers.md` 8).
    pub(super) fn has_lost_topic(&self, setting: &Setting) -> bool {
        tells_topics_apart(setting)
            && self.topic != self.known.topic
            && matches!(self.state, State::Fetching | State::AwaitValidation)
    }

    /// Makes `poll` throw because the topic was recreated. As after a truncation, the position stays and the exception
    /// recurs until the application seeks.
    pub(super) fn report_lost_topic(&mut self, effect: &mut Effect) {
        effect.labels.mark(Label::TopicLost);
        self.state = State::AwaitValidation;
        (self.waits, self.asking) = (true, NOBODY);
        self.throw(Thrown::Truncation(self.position.offset, self.position.epoch, EpochEnd::UNDEFINED), effect);
    }

    fn on_new_leader(&mut self, setting: &Setting, effect: &mut Effect) {
        let (leader, leader_epoch) = self.current_leader(setting);
        if leader == NOBODY {
            return;
        }
        // Only an existing position can be validated.
        // Mutant: `ResetHasPosition` also validates during a reset, when there is no offset.
        let has_position = match self.state {
            State::AwaitReset => setting.bugs.has(Mutant::ResetHasPosition),
            State::Initializing => false,
            State::Fetching | State::AwaitValidation => true,
        };
        if !has_position {
            effect.labels.mark(Label::NoPositionToValidate);
            return;
        }
        // The same broker in a new epoch counts as a new leader, because another broker may have led in between.
        if (self.position.leader, self.position.leader_epoch) == (leader, leader_epoch) {
            effect.labels.mark(Label::SameLeader);
            return;
        }
        effect.labels.mark(Label::NewLeader);
        // The old leader's choice of replica no longer applies, but `updatePositionLeaderNoValidation` leaves it.
        if !skips_validation(setting) {
            self.preferred = NOBODY;
        }
        // The new leader may lack records that the consumer has read.
        self.validate(setting, self.position, &mut effect.labels);
    }
}

fn tells_topics_apart(setting: &Setting) -> bool {
    matches!(setting.rules.topic, TopicIdentity::TopicId | TopicIdentity::PartitionEpoch)
}
