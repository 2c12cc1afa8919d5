//! The application's calls: assign, seek, commit and restart (`docs/consumers.md` 5; `KafkaConsumer`).

use super::{Client, Effect, NO_POSITION, State, Thrown};
use crate::protocols::consumer::bounds::{Commits, Setting};
use crate::protocols::consumer::enabled::Budget;
use crate::protocols::consumer::labels::Label;
use crate::protocols::consumer::log::{EpochEnd, UNDEFINED};
use crate::protocols::consumer::message::{Heard, Msg, NOBODY, Position, Purpose, Spec, Target};
use crate::protocols::consumer::rules::{Detection, History};

impl Client {
    /// The partition is assigned (5).
    pub(super) fn assign(&mut self, setting: &Setting, effect: &mut Effect) {
        let (offset, epoch, topic) = self.committed;
        if offset == UNDEFINED {
            effect.trail.mark(Label::NothingCommitted);
            self.state = State::Initializing;
            return;
        }
        effect.trail.mark(if epoch == UNDEFINED { Label::CommittedWithoutEpoch } else { Label::CommittedWithEpoch });
        let epoch = if setting.rules.detection == Detection::None { UNDEFINED } else { epoch };
        self.topic = topic;
        if setting.fenced() {
            self.saw(setting, epoch);
        }
        self.validate(setting, Position { offset, epoch, ..NO_POSITION }, &mut effect.trail);
    }

    pub(super) fn seek(&mut self, setting: &Setting, target: Target, effect: &mut Effect) {
        self.spend(Budget::Seeks);
        let divergence = match self.thrown.take() {
            Some(Thrown::Truncation(_, _, at)) => at,
            _ => EpochEnd::UNDEFINED,
        };
        self.seek_to(setting, target, divergence, effect);
    }

    fn seek_to(&mut self, setting: &Setting, target: Target, divergence: EpochEnd, effect: &mut Effect) {
        let (stored, stored_epoch, _) = self.committed;
        let (offset, epoch) = match target {
            Target::Offset(offset) => (offset, UNDEFINED),
            Target::Pair(offset, epoch) => (offset, epoch),
            Target::Beginning | Target::End => {
                effect.trail.mark(Label::SeeksEdge);
                let edge = if target == Target::Beginning { Spec::Earliest } else { Spec::Latest };
                self.reset(edge, &mut effect.trail);
                if target == Target::End {
                    self.base = UNDEFINED;
                }
                return;
            }
            Target::Divergence => (divergence.end, divergence.epoch),
            Target::DivergenceOffset => (divergence.end, UNDEFINED),
            Target::Stored | Target::Nearest => (stored, stored_epoch),
            Target::StoredOffset => (stored, UNDEFINED),
            Target::Found => (std::mem::replace(&mut self.found, UNDEFINED), UNDEFINED),
        };
        // What the client remembers of the record before the offset; in the draft, of the last one that it read.
        let known = self.history.iter().rev().find(|(_, start)| *start < offset).map(|(epoch, _)| epoch);
        let last = (setting.rules.detection == Detection::Leader && self.position.epoch != UNDEFINED)
            .then_some(self.position.epoch);
        let remembered = known.or(last);
        let given = Self::epoch(setting, epoch);
        let epoch = if given == UNDEFINED { remembered.unwrap_or(UNDEFINED) } else { given };
        effect.trail.mark(if epoch == UNDEFINED { Label::SeeksOffset } else { Label::SeeksPair });
        if setting.fenced() {
            self.saw(setting, epoch);
        }
        self.validate(setting, Position { offset, epoch, ..NO_POSITION }, &mut effect.trail);
        self.closest = target == Target::Nearest && self.state == State::AwaitValidation;
    }

    pub(super) fn find(&mut self, effect: &mut Effect) {
        effect.trail.mark(Label::LooksUp);
        let leader = self.position.leader;
        effect.sends.push(Msg::EpochEnd(self.way(leader), Purpose::Find, self.position));
        self.asking = leader;
        self.thrown = None;
        self.idle = true;
    }

    pub(super) fn commit(&mut self, setting: &Setting, effect: &mut Effect) {
        self.spend(Budget::Commits);
        let epoch = match setting.bounds.committed {
            Commits::Pair => self.position.epoch,
            Commits::OffsetAlone => UNDEFINED,
        };
        effect.trail.mark(Label::Commits);
        self.committed = (self.position.offset, epoch, self.topic);
        self.note_commit();
        if setting.rules.history == History::Kept {
            self.stored = self.history;
        }
    }

    /// A new process begins; nothing that was in flight reaches it.
    pub(super) fn restart(&mut self, setting: &Setting, effect: &mut Effect) {
        effect.trail.mark(Label::Restarts);
        self.spend(Budget::Restarts);
        for connection in &mut self.connections {
            *connection += 1;
        }
        self.fetching = 0;
        self.preferred = NOBODY;
        self.known = Heard { topic: 0, epoch: UNDEFINED, leader: NOBODY };
        self.last_seen = UNDEFINED;
        self.thrown = None;
        self.closest = false;
        self.found = UNDEFINED;
        self.position = NO_POSITION;
        self.state = State::Initializing;
        (self.waits, self.asking) = (false, NOBODY);
        self.history = std::mem::take(&mut self.stored);
        self.stored = self.history;
        self.assign(setting, effect);
        self.note_restart();
    }
}
