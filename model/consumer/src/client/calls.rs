//! The application's calls: assign, seek, commit and restart (`docs/protocols/consumers.md` 5; `KafkaConsumer`).

use fencepost_terms::variants::{Detection, EpochMemory};

use super::{Client, Effect, NO_POSITION, State, Thrown};
use crate::Setting;
use crate::bounds::Commits;
use crate::budget::Budget;
use crate::decisions::{divergence, epoch_at};
use crate::labels::Label;
use crate::log::{Epoch, EpochEnd, Offset, UNDEFINED};
use crate::message::{Heard, Logs, Msg, NOBODY, Position, Purpose, Refusal, Spec, Target};

impl Client {
    /// Assigns the partition, and starts from the committed position if there is one.
    pub(crate) fn assign(&mut self, setting: &Setting, effect: &mut Effect) {
        let (offset, epoch, _) = self.committed;
        if offset == UNDEFINED {
            effect.labels.mark(Label::NothingCommitted);
            self.state = State::Initializing;
            return;
        }
        effect.labels.mark(if epoch == UNDEFINED { Label::CommittedWithoutEpoch } else { Label::CommittedWithEpoch });
        self.saw(setting, epoch);
        self.go_to(setting, offset, epoch, effect);
    }

    /// Moves the position to `offset` and `epoch`. The application gives no topic id, so the position takes the one in
    /// the client's metadata.
    fn go_to(&mut self, setting: &Setting, offset: Offset, epoch: Epoch, effect: &mut Effect) {
        let epoch = if setting.rules.detection == Detection::None { UNDEFINED } else { epoch };
        self.topic = self.known.topic;
        self.validate(setting, Position { offset, epoch, ..NO_POSITION }, &mut effect.labels);
    }

    /// The position that the application has stored outside Kafka. Each commit replaces it.
    #[must_use]
    pub fn stored_position(&self, setting: &Setting) -> (Offset, Epoch) {
        let initial = if self.spent[Budget::Commits as usize] == 0 { setting.bounds.start.stored } else { None };
        initial.unwrap_or((self.committed.0, self.committed.1))
    }

    pub(crate) fn seek(&mut self, setting: &Setting, target: Target, effect: &mut Effect) {
        self.spend(Budget::Seeks);
        let divergence = match self.thrown.take() {
            Some(Thrown::Truncation(_, _, at)) => at,
            _ => EpochEnd::UNDEFINED,
        };
        let (stored, stored_epoch) = self.stored_position(setting);
        let (offset, epoch) = match target {
            Target::Offset(offset) => (offset, UNDEFINED),
            Target::Pair(offset, epoch) => (offset, epoch),
            Target::Beginning | Target::End => {
                effect.labels.mark(Label::SeeksEdge);
                let edge = if target == Target::Beginning { Spec::Earliest } else { Spec::Latest };
                self.reset(edge, &mut effect.labels);
                return;
            }
            Target::Divergence => (divergence.end, divergence.epoch),
            Target::DivergenceOffset => (divergence.end, UNDEFINED),
            Target::Stored | Target::Nearest => (stored, stored_epoch),
            Target::StoredOffset => (stored, UNDEFINED),
            Target::Found => (std::mem::replace(&mut self.found, UNDEFINED), UNDEFINED),
        };
        // A seek without a leader epoch can take one from the epochs that the client has read. In the `leader-detects`
        // variant (an early KIP-320 proposal), it keeps the old position's epoch.
        let remembered = match setting.rules.memory {
            _ if setting.rules.detection == Detection::LeaderNotAfterSeek => UNDEFINED,
            EpochMemory::UntilRestart | EpochMemory::Kept => epoch_at(&self.history, offset - 1).unwrap_or(UNDEFINED),
            EpochMemory::LastRecord if setting.rules.detection == Detection::Leader => self.position.epoch,
            EpochMemory::LastRecord => UNDEFINED,
        };
        let epoch = if epoch == UNDEFINED { remembered } else { epoch };
        if setting.rules.classic_seek {
            // The position keeps the known leader, even if that has not reached the epoch (`ClassicKafkaConsumer#seek`).
            self.go_to(setting, offset, epoch, effect);
            self.saw(setting, epoch);
        } else {
            self.saw(setting, epoch);
            self.go_to(setting, offset, epoch, effect);
        }
        effect.labels.mark(if self.position.epoch == UNDEFINED { Label::SeeksOffset } else { Label::SeeksPair });
        // A position without a leader is validated when metadata names one.
        let is_pending = self.state == State::AwaitValidation || self.position.leader == NOBODY;
        self.closest = target == Target::Nearest && is_pending;
    }

    pub(crate) fn find(&mut self, setting: &Setting, effect: &mut Effect) {
        effect.labels.mark(Label::LooksUp);
        self.look_up(setting, self.position.offset, self.position.epoch, effect);
        self.thrown = None;
        self.idle = true;
    }

    /// Sends the request for the proposed `findOffsets` call. The call fails if the client knows no leader.
    fn look_up(&mut self, setting: &Setting, offset: Offset, epoch: Epoch, effect: &mut Effect) {
        let (leader, leader_epoch) = self.current_leader(setting);
        if leader != NOBODY {
            let position = Position { offset, epoch, leader, leader_epoch };
            effect.sends.push(Msg::EpochEnd(self.way(leader), Purpose::Find, position));
            self.asking = leader;
        }
    }

    /// Handles the response for the proposed `findOffsets` call (`docs/protocols/consumers.md` 7e). An error ends the
    /// call without a result.
    pub(crate) fn looked_up(
        &mut self,
        setting: &Setting,
        sent: &Position,
        answer: Result<(EpochEnd, Logs), Refusal>,
        effect: &mut Effect,
    ) {
        self.asking = NOBODY;
        let Ok((at, _)) = answer else { return };
        let (found, epoch, finished) = if at.end == UNDEFINED {
            (0, UNDEFINED, true)
        } else {
            divergence(&self.history, sent.offset, at, &mut effect.labels)
        };
        if !finished {
            return self.look_up(setting, found, epoch, effect);
        }
        effect.labels.mark(Label::Found);
        self.idle = true;
        self.found = found;
        effect.found = Some(found);
    }

    pub(crate) fn commit(&mut self, setting: &Setting, effect: &mut Effect) {
        self.spend(Budget::Commits);
        let epoch = match setting.bounds.committed {
            Commits::Pair => self.position.epoch,
            Commits::OffsetAlone => UNDEFINED,
        };
        effect.labels.mark(Label::Commits);
        self.committed = (self.position.offset, epoch, 0);
        if setting.rules.memory == EpochMemory::Kept {
            self.stored = self.history;
        }
    }

    /// Restarts the application with new connections, so responses to earlier requests are dropped.
    pub(crate) fn restart(&mut self, setting: &Setting, effect: &mut Effect) {
        effect.labels.mark(Label::Restarts);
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
        self.end_search(setting);
        self.found = UNDEFINED;
        self.position = NO_POSITION;
        self.state = State::Initializing;
        (self.waits, self.asking) = (false, NOBODY);
        self.history = std::mem::take(&mut self.stored);
        self.stored = self.history;
        self.assign(setting, effect);
    }
}
