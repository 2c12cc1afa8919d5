//! The consumer and its application: the fetch position, and how each event changes it (`docs/protocols/consumers.md` 1
//! to 5; `SubscriptionState`, `OffsetFetcher`, `Metadata`, `FetchCollector`).
//!
//! A step runs until the client has nothing more to do, or until `poll` returns records or throws. The step that
//! handles a response therefore also sends the next request.

mod calls;
mod fetch;
mod metadata;
mod position;

use fencepost_terms::variants::{Detection, EpochMemory};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::budget::Budget;
use super::decisions::epoch_at;
use super::labels::{Label, Labels};
use super::log::{Epoch, EpochEnd, Epochs, Log, Offset, Record, Seen, UNDEFINED};
use super::message::{Heard, Input, MAX_BROKERS, Msg, NOBODY, Position, Purpose, Refusal, Spec, Timer, Way};
use super::mutant::Mutant;
use super::{Setting, monitor, next};
use fencepost_engine::parts::label_set::LabelSet;
use fencepost_epoch_cache::Case;

/// The partition's fetch state (`SubscriptionState.FetchStates`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum State {
    /// The consumer has no position yet.
    Initializing,
    /// The position is ready for fetching.
    Fetching,
    /// The consumer needs a new position from `ListOffsets`.
    AwaitReset,
    /// The position must pass an `OffsetsForLeaderEpoch` check before the next fetch.
    AwaitValidation,
}

/// An exception that `poll` throws.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Thrown {
    /// `LogTruncationException`, with the position's offset and epoch, and the divergent offset if it is known.
    Truncation(Offset, Epoch, EpochEnd),
    /// `OffsetOutOfRangeException`, with the fetch offset.
    OutOfRange(Offset),
    /// `NoOffsetForPartitionException`: there is no committed offset and no reset policy.
    NoOffset,
    /// A leader epoch error. Only [`Mutant::EpochErrorThrown`] lets one reach the application.
    EpochError(Refusal),
}

/// The state of the consumer and its application, plus the ghost state that only properties read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::struct_excessive_bools, reason = "each is one thing that is remembered or not")]
pub struct Client {
    /// The partition's fetch state.
    pub state: State,
    /// The fetch position. It is undefined while the state is `Initializing` or `AwaitReset`.
    pub position: Position,
    /// The id of the topic that the position belongs to. Only variants that tie positions to a topic act on it.
    pub topic: u8,
    /// The target of a pending offset reset. A client without a reset policy reuses it for the offset that its search
    /// for the divergence has reached.
    pub strategy: Spec,
    /// The latest accepted metadata. Its leader is [`NOBODY`] until the first arrives.
    pub known: Heard,
    /// The last seen leader epoch. Metadata for the same topic with a lower epoch is rejected.
    pub last_seen: Epoch,
    /// The preferred read replica (KIP-392), or [`NOBODY`].
    pub preferred: u8,
    /// The number of the current connection to each broker.
    pub connections: [u8; MAX_BROKERS],
    /// One bit per broker, set while a fetch to it is in flight.
    pub fetching: u8,
    /// The broker with a pending `ListOffsets` or `OffsetsForLeaderEpoch` request, or [`NOBODY`].
    pub asking: u8,
    /// True if the next such request must wait for a back-off or request timeout.
    pub waits: bool,
    /// The latest exception from `poll`, until the application seeks, looks up an offset or restarts.
    pub thrown: Option<Thrown>,
    /// True if the client is waiting for the application's next `poll`.
    pub idle: bool,
    /// True if the position under validation came from `seekToNearest`.
    pub closest: bool,
    /// Each epoch that the client has read, with its first offset. Only variants with an epoch history fill it.
    pub history: Epochs,
    /// The offset that `findOffsets` returned, until the application seeks to it. It is undefined otherwise.
    pub found: Offset,
    /// The offset, leader epoch and topic id that were last committed or stored outside Kafka. The offset is undefined
    /// if there are none. The topic id is always 0, because no variant commits one.
    pub committed: (Offset, Epoch, u8),
    /// The epoch history that the application stored with that position (variant `history-kept`).
    pub stored: Epochs,
    /// Counts for the bounds: metadata responses, stale ones, back-offs, disconnects, seeks, commits and restarts.
    pub spent: [u8; 7],
    /// Ghost state: the log as the application believes it to be. It holds the last record read at each offset since
    /// the last reported truncation.
    pub view: Log,
    /// Ghost state: `view` as of the last commit. A restart restores it.
    pub kept: Log,
    /// Ghost state: every record that `poll` has ever returned, or skipped as a marker or an aborted record.
    pub seen: Seen,
    /// Ghost state: the newest topic id and leader epoch in any metadata received since the last restart.
    pub heard: (u8, Epoch),
    /// Ghost state: the number of records read twice, and the largest number of records missed.
    pub counts: [u8; 2],
    /// Ghost state: true if a truncation was reported and no record has been returned since.
    pub warned: bool,
    /// Ghost state: the offset at which the application chose to start, or to continue after a jump to the log end. It is
    /// undefined while an initial `seekToEnd` is pending.
    pub base: Offset,
    /// Ghost state: one bit for each property that a step has violated.
    pub faults: u16,
}

/// The result of one step of the consumer.
#[derive(Clone, Debug, Default)]
#[cfg_attr(test, derive(PartialEq))]
pub struct Effect {
    /// The requests to send to the cluster.
    pub sends: SmallVec<Msg, 2>,
    /// The records that `poll` returns, with their offsets.
    pub records: SmallVec<(Offset, Record), 4>,
    /// The exception that `poll` throws, if any.
    pub exception: Option<Thrown>,
    /// The new offset, if validation moved the position without an exception.
    pub moved: Option<Offset>,
    /// The offset that `findOffsets` returned, if this step completed that call.
    pub found: Option<Offset>,
    /// The coverage labels of the branches taken.
    pub labels: Labels,
}

const NO_POSITION: Position = Position { offset: UNDEFINED, epoch: UNDEFINED, leader: NOBODY, leader_epoch: UNDEFINED };

impl Client {
    /// Returns the initial state that the bounds in `setting` describe.
    #[must_use]
    pub fn new(setting: &Setting) -> Self {
        let bounds = &setting.bounds;
        let read = bounds.read_up_to();
        let first = bounds.start.epoch;
        let mut client = Self {
            state: State::Initializing,
            position: NO_POSITION,
            topic: 0,
            strategy: Spec::Earliest,
            known: Heard { topic: 0, epoch: first, leader: 0 },
            last_seen: if setting.fenced() { first } else { UNDEFINED },
            preferred: NOBODY,
            connections: [0; MAX_BROKERS],
            fetching: 0,
            asking: NOBODY,
            waits: false,
            thrown: None,
            idle: true,
            closest: false,
            history: Epochs::default(),
            found: UNDEFINED,
            committed: (UNDEFINED, UNDEFINED, 0),
            stored: Epochs::default(),
            spent: [0; 7],
            view: Log::default(),
            kept: Log::default(),
            seen: Seen::default(),
            heard: (0, first),
            counts: [0; 2],
            warned: false,
            base: 0,
            faults: 0,
        };
        for (offset, epoch) in bounds.start.stored.into_iter().chain(bounds.start.committed) {
            client.committed = (offset, epoch, 0);
        }
        if read > 0 {
            client.add_epoch(setting, first, 0);
            client.state = State::Fetching;
            client.position = Position {
                offset: read,
                epoch: Self::epoch(setting, first),
                leader: 0,
                leader_epoch: Self::epoch_of_leader(setting, first),
            };
        } else if bounds.has_sought_end() {
            // The application has called `seekToEnd`.
            client.state = State::AwaitReset;
            client.strategy = Spec::Latest;
        } else if bounds.start.stored.is_some() && bounds.start.committed.is_none() {
            // The group has no committed offset. The application will seek to its stored position.
        } else {
            client.assign(setting, &mut Effect::default());
        }
        monitor::observe_start(setting, &mut client);
        client
    }

    /// Returns a record's epoch as the client stores it: undefined if the variant or the message format has no epochs.
    fn epoch(setting: &Setting, epoch: Epoch) -> Epoch {
        if setting.rules.detection == Detection::None { UNDEFINED } else { setting.bounds.visible(epoch) }
    }

    fn epoch_of_leader(setting: &Setting, epoch: Epoch) -> Epoch {
        if setting.fenced() { epoch } else { UNDEFINED }
    }

    /// Adds an epoch and its first offset to the history, if the variant keeps one.
    fn add_epoch(&mut self, setting: &Setting, epoch: Epoch, offset: Offset) {
        // Reading a record again after a seek must not erase the later epochs.
        let known = epoch_at(&self.history, offset) == Some(epoch);
        if setting.rules.memory != EpochMemory::LastRecord && Self::epoch(setting, epoch) != UNDEFINED && !known {
            self.history.assign(epoch, offset, &mut LabelSet::<Case>::default());
        }
    }

    /// Returns the current leader and its epoch (`Metadata#currentLeader`). The leader is [`NOBODY`] if the metadata is
    /// missing or older than the last seen epoch.
    #[must_use]
    pub fn current_leader(&self, setting: &Setting) -> (u8, Epoch) {
        if self.known.leader == NOBODY || setting.fenced() && self.known.epoch < self.last_seen {
            return (NOBODY, if setting.fenced() { self.last_seen } else { UNDEFINED });
        }
        (self.known.leader, Self::epoch_of_leader(setting, self.known.epoch))
    }

    /// Raises the last seen epoch to one from a commit, a seek or `ListOffsets`
    /// (`Metadata#updateLastSeenEpochIfNewer`). The Java client ignores it before the first metadata arrives.
    fn saw(&mut self, setting: &Setting, epoch: Epoch) {
        if setting.fenced() && (self.last_seen != UNDEFINED || setting.rules.keeps_early_epoch) {
            self.last_seen = self.last_seen.max(epoch);
        }
    }

    fn way(&self, broker: u8) -> Way {
        Way { broker, connection: self.connections[usize::from(broker)] }
    }

    /// Makes `poll` throw, which ends the step.
    fn throw(&mut self, thrown: Thrown, effect: &mut Effect) {
        self.thrown = Some(thrown);
        effect.exception = Some(thrown);
    }

    /// Runs the rest of `poll`: sends the request that the fetch state needs, if any.
    fn progress(&mut self, setting: &Setting, effect: &mut Effect) {
        self.idle = false;
        if let (State::Initializing, Some(strategy)) = (self.state, setting.bounds.reset) {
            self.reset(strategy, &mut effect.labels);
        }
        let (leader, leader_epoch) = self.current_leader(setting);
        // Mutant: an old broker needs no validation, so the missing position counts as valid (KAFKA-10123).
        let skips_reset = setting.bugs.has(Mutant::ResetHasPosition) && setting.bounds.old_brokers && leader != NOBODY;
        if skips_reset && self.state == State::AwaitReset {
            self.validate(setting, self.position, &mut effect.labels);
        }
        match self.state {
            State::Initializing => {
                self.idle = true;
                self.throw(Thrown::NoOffset, effect);
            }
            _ if !self.waits && self.has_lost_topic(setting) => self.report_lost_topic(effect),
            State::AwaitReset if !self.waits && leader != NOBODY => {
                effect.sends.push(Msg::ListOffsets(self.way(leader), self.strategy, leader_epoch));
                (self.waits, self.asking) = (true, leader);
            }
            State::AwaitValidation if !self.waits && self.position.leader != NOBODY => {
                // Mutant: `OldBrokersAwait` waits for a validation, but never sends the request to an old broker.
                if !setting.bugs.has(Mutant::OldBrokersAwait) || !setting.bounds.old_brokers {
                    let way = self.way(self.position.leader);
                    effect.sends.push(Msg::EpochEnd(way, Purpose::Validate, self.validated_position(setting)));
                    (self.waits, self.asking) = (true, self.position.leader);
                }
            }
            State::Fetching => self.fetch(setting, effect),
            State::AwaitReset | State::AwaitValidation => {}
        }
    }

    /// Handles a response, and then continues `poll` unless the response caused an exception.
    pub(crate) fn receive(&mut self, setting: &Setting, msg: Msg) -> Effect {
        self.step(setting, Input::Message(msg))
    }

    /// Performs one of the actions of the client or its application.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Effect {
        self.step(setting, Input::Timer(timer))
    }

    /// The consumer's entry point: runs the handler, and then the observer.
    pub(crate) fn step(&mut self, setting: &Setting, input: Input) -> Effect {
        let before = self.clone();
        let mut effect = Effect::default();
        match input {
            Input::Message(msg) => self.on_message(setting, msg, &mut effect),
            Input::Timer(timer) => {
                next::consumer_starts(self, setting, &mut effect, timer);
                // These two calls do not poll.
                if effect.exception.is_none() && !matches!(timer, Timer::Find | Timer::Commit) {
                    self.progress(setting, &mut effect);
                }
            }
        }
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&before, &input, &mut effect, self);
        monitor::observe_client(setting, &before, input, &effect, self);
        effect
    }

    fn on_message(&mut self, setting: &Setting, msg: Msg, effect: &mut Effect) {
        if let Msg::FetchReply(way, ..) | Msg::EpochEndReply(way, ..) | Msg::ListOffsetsReply(way, ..) = msg {
            if self.way(way.broker) != way {
                return effect.labels.mark(Label::OldConnection);
            }
            if matches!(msg, Msg::FetchReply(..)) {
                self.fetching &= !(1 << way.broker);
            }
        }
        next::consumer_receives(self, setting, msg, effect);
        // After `findOffsets`, the application's seek is a separate step.
        if effect.exception.is_none() && effect.found.is_none() {
            self.progress(setting, effect);
        }
    }

    /// True if the metadata is older than the client's own.
    pub(crate) fn is_stale(&self, heard: Heard) -> bool {
        self.known.leader != NOBODY && (heard.topic, heard.epoch) < (self.known.topic, self.known.epoch)
    }

    pub(super) fn refresh_metadata(&mut self, setting: &Setting, heard: Heard, effect: &mut Effect) {
        self.spend(Budget::Metadata);
        if self.is_stale(heard) {
            self.spend(Budget::Stale);
        }
        self.hear(setting, heard, effect);
    }

    pub(super) fn end_back_off(&mut self, effect: &mut Effect) {
        effect.labels.mark(Label::Elapses);
        self.spend(Budget::Elapses);
        self.waits = false;
    }

    pub(crate) fn fail(&mut self, broker: u8, effect: &mut Effect) {
        effect.labels.mark(Label::ConnectionLost);
        self.spend(Budget::Fails);
        self.connections[usize::from(broker)] += 1;
        if self.fetching >> broker & 1 == 1 {
            // Forget the preferred read replica, because it may be down (`AbstractFetch#handleFetchFailure`).
            self.preferred = NOBODY;
        }
        self.fetching &= !(1 << broker);
        if self.asking == broker {
            self.asking = NOBODY;
        }
    }
}
