//! The observer. It sees an actor's state before a step, the input, the real output and the state afterwards.
//!
//! `history` writes the ghost fields. `brokers` and `client` check the promises that need no history
//! (`docs/protocols/consumers.md` 6.1).

mod brokers;
mod client;
mod history;

pub(super) use self::history::{observe_client, observe_cluster, observe_start};
use super::actors::Actors;
use super::client::{Client, Effect, State};
use super::log::{Kind, Log, Offset, Record, UNDEFINED};
use super::message::{CONSUMER, Input, Msg, Timer, Way};
use super::properties::{BROKER, PROGRESS};
use super::{Consumer, Setting};
use fencepost_engine::parts::breaches::{Breaches, require};
use fencepost_engine::world::{Action, ActionOf, Envelope};

/// The violations in `Client::faults`.
pub mod fault {
    /// `truncation-reported` (P5-told): the consumer read past a replaced record without reporting it.
    pub const TOLD: u16 = 1;
    /// `validated-position-exists` (P5-java): a position passed validation, but the leader has too few records up to
    /// its epoch.
    pub const JAVA: u16 = 1 << 1;
    /// `no-false-truncation` (P5-calm): a truncation was reported, but no consumed record was lost.
    pub const CALM: u16 = 1 << 2;
    /// `no-false-out-of-range` (P5-range): the offset was out of range, but no consumed record was lost.
    pub const RANGE: u16 = 1 << 3;
    /// `no-record-skipped` (P5-ALO): the consumer skipped a record of the log.
    pub const SKIPPED: u16 = 1 << 4;
    /// `truncation-throws` (P5-exception): without a reset policy, the position moved silently or the exception was
    /// wrong.
    pub const UNTOLD: u16 = 1 << 5;
    /// `epoch-errors-hidden` (P5-errors): a leader epoch error reached the application.
    pub const ERROR: u16 = 1 << 6;
    /// `no-zombie-read` (P5-zombie): records came from a broker in an older epoch than the consumer had seen.
    pub const ZOMBIE: u16 = 1 << 7;
    /// `validation-ends` (P7d): a validation can never complete.
    pub const STUCK: u16 = 1 << 8;
    /// For `no-false-out-of-range` (P5-range): the consumer gave up its position because of a follower's error.
    pub const FOLLOWER_RANGE: u16 = 1 << 9;
}

/// The bits of `Client::faults` that record a choice of the application.
pub(super) mod left {
    /// The pending reset is the application's `seekToEnd`.
    pub(crate) const LOG_END: u16 = 1 << 14;
    /// The application supplied a position that does not follow a record that it could have read. Some properties no
    /// longer apply.
    pub(crate) const UNREAD: u16 = 1 << 15;
}

/// One step of the consumer.
struct Step<'a> {
    setting: &'a Setting,
    before: &'a Client,
    input: Input,
    effect: &'a Effect,
    after: &'a Client,
}

impl Step<'_> {
    /// True if the application itself replaces the position.
    fn is_call(&self) -> bool {
        matches!(self.input, Input::Timer(Timer::Seek(_) | Timer::Restart))
    }

    /// True if the client drops its position on its own.
    fn gives_up(&self) -> bool {
        let starts_reset = matches!(self.before.state, State::Fetching | State::AwaitValidation)
            && self.after.state == State::AwaitReset;
        let loses_offset = self.before.position.offset != UNDEFINED && self.after.position.offset == UNDEFINED;
        (starts_reset || loses_offset) && !self.is_call()
    }

    /// True if a validation replaces the position.
    fn is_moved(&self) -> bool {
        let [old, new] = [self.before, self.after].map(|client| (client.position.offset, client.position.epoch));
        matches!(self.input, Input::Message(Msg::EpochEndReply(..))) && old != new && !self.gives_up()
    }

    fn ends_reset(&self) -> bool {
        self.before.state == State::AwaitReset && self.after.state != State::AwaitReset
    }

    /// True if the connection of a response has not been closed.
    fn is_open(&self, way: Way) -> bool {
        self.before.connections[usize::from(way.broker)] == way.connection
    }
}

/// True if the application must not receive this record.
fn is_hidden(setting: &Setting, log: Log, offset: Offset, record: Record) -> bool {
    match record.kind() {
        Kind::Plain => false,
        Kind::Transactional => setting.bounds.read_committed && log.outcome(offset) != Some(Kind::Commit),
        Kind::Commit | Kind::Abort => true,
    }
}

/// Repeats a step on a copy of its actor, and returns the promises that it breaks. `network` is the one after the step.
pub(crate) fn judge(
    protocol: &Consumer,
    actors: &Actors,
    action: &ActionOf<Consumer>,
    network: &[Envelope<Msg>],
) -> Breaches {
    let setting = &protocol.setting;
    let is_sent = |msg: &Msg| network.iter().any(|envelope| envelope.msg == *msg);
    let mut found = Breaches::default();
    let input = match *action {
        Action::Deliver(envelope) => Input::Message(envelope.msg),
        Action::Timeout(_, timer) => Input::Timer(timer),
        Action::Drop(_) => return found,
    };
    if action.actor() == CONSUMER {
        let mut after = actors.client.clone();
        let effect = after.step(setting, input);
        Step { setting, before: &actors.client, input, effect: &effect, after: &after }.check(&mut found);
        require!(found, PROGRESS, effect.sends.iter().all(is_sent), "The client's request is not sent.");
    } else if let Input::Message(request) = input {
        let answered = actors.cluster.clone().receive(setting, request);
        brokers::check(setting, &actors.cluster, request, &answered.sends, &mut found);
        require!(found, BROKER, answered.sends.iter().all(is_sent), "The broker's response is not sent.");
    }
    found
}
