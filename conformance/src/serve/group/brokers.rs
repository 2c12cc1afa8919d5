//! Connects the stage to the server, and applies the scenario's holds and faults on the way.

use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::names::Offset;
use fencepost_reference::coordinator::ErrorCode;
use fencepost_reference::replica::error::ErrorCode as ReadErrorCode;

use super::history::describe_reply;
use super::ledger::range;
use super::stage::Stage;
use super::traps::{Message, Traits};
use crate::scenarios::{Effect, InjectedError, PARTITIONS, Partition, RequestKind};
use crate::serve::batch::Response;
use crate::serve::clock::Moment;
use crate::serve::coordinator::{Call, Reply};
use crate::serve::exchange::refusal;
use crate::serve::phase::Leader;
use crate::serve::player::lock;
use crate::serve::server::Backend;

/// How often a waiting thread looks at the stage.
pub(super) const TICK: Duration = Duration::from_millis(10);
/// The time that an application gets to print a record that its library has already committed.
const PRINT_LIMIT: Duration = Duration::from_secs(3);
const LEADER: usize = 0;

pub(super) struct Brokers(pub(super) Mutex<Stage>);

type Guard<'a> = MutexGuard<'a, Stage>;

impl Brokers {
    /// Every event starts here, so that the program's earlier output is judged first.
    pub(super) fn enter(&self) -> Guard<'_> {
        let mut stage = lock(&self.0);
        stage.catch_up();
        stage
    }

    fn wait_while<'a>(&'a self, mut stage: Guard<'a>, waits: impl Fn(&Stage) -> bool) -> Guard<'a> {
        while stage.end.is_none() && waits(&stage) {
            drop(stage);
            std::thread::sleep(TICK);
            stage = self.enter();
        }
        stage
    }

    /// Waits as long as the scenario holds this message.
    fn pass<'a>(&'a self, mut stage: Guard<'a>, traits: &Traits, message: Message) -> Guard<'a> {
        let Some((ticket, kind)) = stage.traps.catch(traits, message) else { return stage };
        stage.excuses.note_hold();
        let held = if message == Message::Request { "request" } else { "response" };
        stage.history.add(traits.partitions.clone(), "the network", format!("delays the {kind} {held}"));
        stage.advance();
        self.wait_while(stage, |stage| stage.traps.holds(ticket) && !stage.progress.needs_start)
    }
}

impl Backend for Brokers {
    fn brokers(&self) -> usize {
        3
    }

    fn partitions(&self) -> i32 {
        PARTITIONS
    }

    fn max_wait(&self) -> Duration {
        Duration::from_millis(150)
    }

    fn deliver_metadata(&self) -> Leader {
        Leader { broker: LEADER, epoch: lock(&self.0).ledgers.values().next().map(|ledger| ledger.log.leader_epoch()) }
    }

    fn note_isolation(&self, read_committed: bool) {
        lock(&self.0).ledgers.values_mut().for_each(|ledger| ledger.log.read_committed = read_committed);
    }

    fn peek(&self, _: usize, partition: Partition, request: &Question) -> Answer {
        lock(&self.0).ledger(partition).peek(request).answer
    }

    fn respond(&self, broker: usize, partition: Partition, request: &Question) -> Response {
        if broker != LEADER {
            return refusal(request, ReadErrorCode::NotLeaderOrFollower).into();
        }
        let mut stage = self.enter();
        let response = stage.ledger(partition).respond(request);
        match (request, &response.answer) {
            _ if stage.end.is_some() => {}
            (Question::Fetch(fetch), Answer::Fetched(Ok(fetched))) if !fetched.records.is_empty() => {
                let request = format!("Fetch ({partition} offset {})", fetch.offset);
                let end = fetched.records[fetched.records.len() - 1].offset.next();
                stage.history.add([partition], &request, range(fetched.records[0].offset.0, end.0));
                let traits =
                    Traits { kinds: vec![RequestKind::Fetch], partitions: [partition].into(), lowers: [].into() };
                drop(self.pass(stage, &traits, Message::Response));
            }
            (_, Answer::Offset(Ok(found))) => {
                stage.history.add(
                    [partition],
                    &format!("ListOffsets ({partition})"),
                    format!("offset {}", found.offset),
                );
            }
            _ => {}
        }
        response
    }

    fn high_watermark(&self, _: usize, partition: Partition) -> Offset {
        Offset(lock(&self.0).ledger(partition).log.end())
    }

    fn call(&self, broker: usize, call: &Call) -> Option<Reply> {
        let is_served = |stage: &Stage| broker == stage.coordinator || matches!(call, Call::FindCoordinator);
        let begin = Moment::now();
        let mut stage =
            self.wait_while(self.enter(), |stage| stage.may_be_printing(call) && begin.elapsed() < PRINT_LIMIT);
        let traits = stage.receive(call);
        if is_served(&stage) {
            stage = self.pass(stage, &traits, Message::Request);
        }
        if stage.end.is_some() {
            return None;
        }
        let effect = if is_served(&stage) { stage.traps.strike(&traits) } else { None };
        if effect.is_some() {
            stage.excuses.note_fault();
        }
        if effect == Some(Effect::MoveCoordinator) {
            stage.move_coordinator();
        }
        if matches!(effect, Some(Effect::LoseRequest | Effect::Error(_))) || !is_served(&stage) {
            stage.overhear(call);
        }
        let reply = match effect {
            Some(Effect::LoseRequest) => None,
            Some(Effect::Error(error)) => Some(inject(call, error)),
            _ if is_served(&stage) => Some(stage.handle(call, &traits)),
            _ => Some(Reply::Error(ErrorCode::NotCoordinator)),
        };
        let is_lost = effect == Some(Effect::LoseResponse);
        let answered = reply.as_ref().map_or_else(|| "the request is lost".to_owned(), describe_reply);
        let about = if matches!(call, Call::Commit(_)) { [].into() } else { traits.partitions.clone() };
        stage.history.add_call(about, call, if is_lost { answered + " (the response is lost)" } else { answered });
        stage.hand_over();
        let reply = if is_lost { None } else { reply };
        if let Some(reply) = &reply {
            if is_served(&stage) {
                stage = self.pass(stage, &traits, Message::Response);
            }
            stage.deliver(call, &traits, reply);
        }
        stage.advance();
        reply
    }
}

/// The response of a coordinator in this state (Kafka's `GroupCoordinatorService`).
fn inject(call: &Call, error: InjectedError) -> Reply {
    match (error, call) {
        (InjectedError::CoordinatorLoadInProgress, Call::ClassicHeartbeat(..)) => Reply::ClassicHeartbeat,
        (InjectedError::CoordinatorLoadInProgress, _) => Reply::Error(ErrorCode::CoordinatorLoadInProgress),
        (InjectedError::CoordinatorNotAvailable, _) => Reply::Error(ErrorCode::CoordinatorNotAvailable),
        (InjectedError::NotCoordinator, _) => Reply::Error(ErrorCode::NotCoordinator),
    }
}
