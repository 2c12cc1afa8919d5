//! The consumer with its application: the state of its position, and what each event makes of it
//! (`docs/consumers.md` 1 to 5; `SubscriptionState`, `OffsetFetcher`, `Metadata`, `FetchCollector`).
//!
//! A step goes on until nothing more happens in the client, or a poll returns records or throws. So the request that
//! follows from an answer goes out in the step of the answer.

mod calls;
mod fetch;
mod metadata;
mod position;

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::bounds::Setting;
use super::cluster::current;
use super::decisions::epoch_at;
use super::enabled::Budget;
use super::labels::{Label, Trail};
use super::log::{Epoch, EpochEnd, Epochs, Kind, Log, Offset, Record, Seen, UNDEFINED};
use super::message::{Heard, MAX_BROKERS, Msg, NOBODY, Position, Purpose, Refusal, Spec, Target, Timer, Way};
use super::mutant::Mutant;
use super::rules::{Detection, History};
use crate::protocols::replication::labels::Trail as CacheTrail;

/// The state of a position (1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum State {
    /// There is no position yet.
    Initializing,
    /// It can be fetched from.
    Fetching,
    /// It waits for an offset.
    AwaitReset,
    /// It waits for the answer where its epoch ends.
    AwaitValidation,
}

/// What a poll throws.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Thrown {
    /// `LogTruncationException`: the position, and where the logs part, if that is known.
    Truncation(Offset, Epoch, EpochEnd),
    /// `OffsetOutOfRangeException`.
    OutOfRange(Offset),
    /// `NoOffsetForPartitionException`.
    NoOffset,
    /// An error about a leader epoch: only a slip.
    EpochError(Refusal),
}

/// What the consumer and its application remember.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::struct_excessive_bools, reason = "each is one thing that is remembered or not")]
pub struct Client {
    /// The state.
    pub state: State,
    /// The position.
    pub position: Position,
    /// The topic that the position is of, where the rules tell.
    pub topic: u8,
    /// Where a reset goes. While a client without a reset policy searches its history, the offset that it has reached.
    pub strategy: Spec,
    /// The metadata that it has; the leader is [`NOBODY`] before the first.
    pub known: Heard,
    /// The last epoch that it has seen.
    pub last_seen: Epoch,
    /// The replica that it was sent to.
    pub preferred: u8,
    /// Its connection to each broker.
    pub connections: [u8; MAX_BROKERS],
    /// To which brokers a fetch is in flight, a bit each.
    pub fetching: u8,
    /// Whether a question is in flight that its state waits for, and to whom; [`NOBODY`] if not.
    pub asking: u8,
    /// Whether it asks nothing before its waits have run out.
    pub waits: bool,
    /// What the last poll threw, until the application has done something about it.
    pub thrown: Option<Thrown>,
    /// Whether nothing more happens before the application polls.
    pub idle: bool,
    /// The position that is validated came by a search for the nearest place.
    pub closest: bool,
    /// The epochs that were read, each with its first offset (7c, 7d).
    pub history: Epochs,
    /// An offset that was looked up.
    pub found: Offset,
    /// What was committed, or stored: offset and epoch. An undefined offset is nothing. The topic is always 0, because
    /// no variant commits a topic id.
    pub committed: (Offset, Epoch, u8),
    /// The epochs that were stored with it (7d).
    pub stored: Epochs,
    /// What was spent: metadata, stale metadata, waits, failures, seeks, commits, restarts.
    pub spent: [u8; 7],
    /// Ghost: what the application takes the log for: the last record handed out at each offset, since it was told of a
    /// loss.
    pub view: Log,
    /// Ghost: the same when the application committed: what it goes on from when it starts anew.
    pub kept: Log,
    /// Ghost: all that was ever handed out, or passed over as a marker.
    pub seen: Seen,
    /// Ghost: the latest topic and epoch that it heard of.
    pub heard: (u8, Epoch),
    /// Ghost: how many records were read twice, and the most that were missed.
    pub counts: [u8; 2],
    /// Ghost: the application was told of a loss, and was handed nothing since.
    pub warned: bool,
    /// Ghost: where the application chose to begin; undefined while it waits for the end that it chose.
    pub base: Offset,
    /// Ghost: what went wrong, a bit each.
    pub faults: u16,
}

/// What a step of the consumer came to.
#[derive(Clone, Debug, Default)]
pub struct Effect {
    /// What is sent, always to the cluster.
    pub sends: SmallVec<[Msg; 2]>,
    /// What the application is handed.
    pub records: SmallVec<[(Offset, Record); 4]>,
    /// What a poll throws.
    pub exception: Option<Thrown>,
    /// Where the position moved, where a client with a policy goes on elsewhere.
    pub moved: Option<Offset>,
    /// An offset that was looked up.
    pub found: Option<Offset>,
    /// The rows that were taken.
    pub trail: Trail,
}

const NO_POSITION: Position = Position { offset: UNDEFINED, epoch: UNDEFINED, leader: NOBODY, leader_epoch: UNDEFINED };

impl Client {
    /// As a behaviour begins.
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
            // An earlier life of the application has read up to there.
            (0..offset.min(bounds.start.ends[0].cast_signed())).for_each(|offset| client.remember(first, offset));
            client.kept = client.view;
            client.note_initial_position(setting, offset, epoch);
        }
        if read > 0 {
            (0..read).for_each(|offset| client.remember(first, offset));
            client.note_epoch(setting, first, 0);
            client.state = State::Fetching;
            client.position = Position {
                offset: read,
                epoch: Self::epoch(setting, first),
                leader: 0,
                leader_epoch: Self::epoch_of_leader(setting, first),
            };
        } else if bounds.targets.contains(&Target::End) {
            // The application has sought the end.
            client.state = State::AwaitReset;
            client.strategy = Spec::Latest;
            client.base = UNDEFINED;
        } else if bounds.start.stored.is_some() && bounds.start.committed.is_none() {
            // It is about to seek. The group has committed nothing.
        } else {
            client.assign(setting, &mut Effect::default());
        }
        client
    }

    /// A record was read before the behaviour began.
    fn remember(&mut self, epoch: Epoch, offset: Offset) {
        let record = Record::new(epoch, Kind::Plain, 0);
        self.view.set(offset, record);
        self.seen.note(offset, record);
    }

    /// The epoch of a record, as the variant remembers it.
    fn epoch(setting: &Setting, epoch: Epoch) -> Epoch {
        if setting.rules.detection == Detection::None { UNDEFINED } else { setting.bounds.visible(epoch) }
    }

    fn epoch_of_leader(setting: &Setting, epoch: Epoch) -> Epoch {
        if setting.fenced() { epoch } else { UNDEFINED }
    }

    /// Remembers where an epoch begins.
    fn note_epoch(&mut self, setting: &Setting, epoch: Epoch, offset: Offset) {
        // Reading a record again after a seek must not erase the later epochs.
        let known = epoch_at(&self.history, offset) == Some(epoch);
        if setting.rules.history != History::OnePair && Self::epoch(setting, epoch) != UNDEFINED && !known {
            self.history.assign(epoch, offset, &mut CacheTrail::default());
        }
    }

    /// Who leads, as far as the client trusts its metadata (`Metadata#currentLeader`).
    #[must_use]
    pub fn current_leader(&self, setting: &Setting) -> (u8, Epoch) {
        if self.known.leader == NOBODY || setting.fenced() && self.known.epoch < self.last_seen {
            return (NOBODY, if setting.fenced() { self.last_seen } else { UNDEFINED });
        }
        (self.known.leader, Self::epoch_of_leader(setting, self.known.epoch))
    }

    /// An epoch was seen elsewhere than in metadata (`Metadata#updateLastSeenEpochIfNewer`).
    fn saw(&mut self, setting: &Setting, epoch: Epoch) {
        if self.last_seen != UNDEFINED || setting.rules.committed_is_seen {
            self.last_seen = self.last_seen.max(epoch);
        }
    }

    fn way(&self, broker: u8) -> Way {
        Way { broker, connection: self.connections[usize::from(broker)] }
    }

    /// A poll throws: nothing more happens in this step.
    fn throw(&mut self, thrown: Thrown, effect: &mut Effect) {
        self.note_exception(thrown);
        self.thrown = Some(thrown);
        effect.exception = Some(thrown);
    }

    /// The application polls until nothing more happens.
    fn progress(&mut self, setting: &Setting, effect: &mut Effect) {
        self.idle = false;
        if let (State::Initializing, Some(strategy)) = (self.state, setting.bounds.reset) {
            self.reset_by_policy(setting, strategy, &mut effect.trail);
        }
        let (leader, leader_epoch) = self.current_leader(setting);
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
                if !setting.has(Mutant::OldBrokersAwait) || !setting.bounds.old_brokers {
                    let way = self.way(self.position.leader);
                    effect.sends.push(Msg::EpochEnd(way, Purpose::Validate, self.validated_position(setting)));
                    (self.waits, self.asking) = (true, self.position.leader);
                }
            }
            State::Fetching => self.fetch(setting, effect),
            State::AwaitReset | State::AwaitValidation => {}
        }
    }

    /// A message arrives.
    pub fn receive(&mut self, setting: &Setting, msg: Msg) -> Effect {
        let mut effect = Effect::default();
        match msg {
            Msg::Metadata(heard) => self.hear(setting, heard, &mut effect),
            Msg::FetchReply(way, fetch, fetched) => {
                if !self.is_current_connection(way, &mut effect) {
                    return effect;
                }
                self.fetching &= !(1 << way.broker);
                self.fetched(setting, way.broker, &fetch, fetched, &mut effect);
            }
            Msg::EpochEndReply(way, purpose, sent, answer) => {
                if !self.is_current_connection(way, &mut effect) {
                    return effect;
                }
                match purpose {
                    Purpose::Validate => self.validated(setting, &sent, answer, &mut effect),
                    Purpose::Find => {
                        self.looked_up(setting, &sent, answer, &mut effect);
                        // The application's call returns; what it does then is another step.
                        if effect.found.is_some() {
                            return effect;
                        }
                    }
                }
            }
            Msg::ListOffsetsReply(way, spec, _, answer) => {
                if !self.is_current_connection(way, &mut effect) {
                    return effect;
                }
                self.listed(setting, spec, answer, &mut effect);
            }
            Msg::Fetch(..) | Msg::EpochEnd(..) | Msg::ListOffsets(..) => {}
        }
        if effect.exception.is_none() {
            self.progress(setting, &mut effect);
        }
        effect
    }

    /// True if the response belongs to the current connection.
    fn is_current_connection(&self, way: Way, effect: &mut Effect) -> bool {
        let now = self.way(way.broker) == way;
        if !now {
            effect.trail.mark(Label::OldConnection);
        }
        now
    }

    /// Something happens of its own accord.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Effect {
        let mut effect = Effect::default();
        match timer {
            Timer::Metadata(heard) => {
                self.spend(Budget::Metadata);
                if self.is_stale(heard) {
                    self.spend(Budget::Stale);
                }
                self.hear(setting, heard, &mut effect);
            }
            Timer::Poll => effect.trail.mark(Label::Polls),
            Timer::Elapse => {
                effect.trail.mark(Label::Elapses);
                self.spend(Budget::Elapses);
                self.waits = false;
            }
            Timer::Fail(broker) => self.fail(broker, &mut effect),
            Timer::Seek(target) => self.seek(setting, target, &mut effect),
            Timer::Find => {
                self.find(setting, &mut effect);
                return effect;
            }
            Timer::Commit => {
                self.commit(setting, &mut effect);
                return effect;
            }
            Timer::Restart => self.restart(setting, &mut effect),
            _ => {}
        }
        if effect.exception.is_none() {
            self.progress(setting, &mut effect);
        }
        effect
    }

    fn fail(&mut self, broker: u8, effect: &mut Effect) {
        effect.trail.mark(Label::ConnectionLost);
        self.spend(Budget::Fails);
        self.connections[usize::from(broker)] += 1;
        if self.fetching >> broker & 1 == 1 {
            // `AbstractFetch#handleFetchFailure`: the replica may be down.
            self.preferred = NOBODY;
        }
        self.fetching &= !(1 << broker);
        if self.asking == broker {
            self.asking = NOBODY;
        }
    }

    /// Whether the epoch that a question carries is the position's, for a report.
    #[must_use]
    pub fn asked_epoch(setting: &Setting, sent: &Position) -> Epoch {
        current(setting, sent)
    }
}
