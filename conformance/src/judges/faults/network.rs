//! The network between the replicas of a history. It knows who has sent each message and when, but never reads one.
//!
//! It is as good as Kafka's connections. A replica waits for one response from each peer. Its next request to that peer
//! times the earlier one out, and closes that connection. The earlier request can still arrive, but its response cannot.
//! The feature `late_responses` lifts that rule.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::replication::{Operation, Receive};
use serde_json::Value;

use super::history::{InFlight, Replica};
use super::play::{Play, Stop};
use super::{CONVERGE, STALE};
use crate::assessment::situations::{DELAYED, LATE_RESPONSE, REPEATED, STALE_AT_FOLLOWER, STALE_AT_LEADER};
use crate::judges::Obstacle;
use crate::targets::driver::cut;

/// The most messages that follow from one `send` before the rest is lost. A design may respond to every response.
const CHAIN_LIMIT: usize = 6;

/// The most characters of a message that a report shows.
const CONTENT_SHOWN: usize = 200;

/// A message's part in an exchange, with the number of that exchange's request.
#[derive(Clone, Copy)]
enum Part {
    Request(usize),
    Response(usize),
}

#[derive(Clone)]
struct Message {
    from: Replica,
    to: Replica,
    content: Value,
    part: Part,
    /// The sender's epoch, or for a response, that of the request's sender. `None` if it had no metadata.
    epoch: Option<i32>,
    /// For a response, true if its request had reached a replica of another epoch.
    has_crossed_epochs: bool,
    /// The sender's restarts until then. A response cannot reach a later process than the one that waits for it.
    process: usize,
}

#[derive(Default)]
pub(super) struct Network {
    in_flight: Vec<Message>,
    restarts: [usize; Replica::ALL.len()],
    requests: usize,
    /// For a sender and its peer, the request whose response can still arrive.
    awaited: BTreeMap<(Replica, Replica), usize>,
    /// The epoch in which each follower's running process was the last to report to its leader.
    reported: BTreeMap<Replica, i32>,
    /// The replicas for which a message would be in flight, had the target not chosen to send none.
    unanswered: BTreeSet<Replica>,
    delivers_late_responses: bool,
    drops_stale: bool,
    pub(super) has_delivered_stale: bool,
}

impl Message {
    fn describe(&self) -> String {
        let epoch = self.epoch.map_or_default(|epoch| format!(" of epoch {epoch}"));
        format!("a message{epoch} from {}", self.from)
    }
}

impl Network {
    pub(super) fn new(delivers_late_responses: bool, drops_stale: bool) -> Self {
        Self { delivers_late_responses, drops_stale, ..Self::default() }
    }

    /// The replica's connections close. What it has sent can still arrive.
    pub(super) fn restart(&mut self, replica: Replica) {
        self.restarts[replica as usize] += 1;
        self.in_flight.retain(|message| message.to != replica);
        self.reported.remove(&replica);
    }

    pub(super) fn describe(&self) -> impl Iterator<Item = String> {
        let alive = self.in_flight.iter().filter(|message| self.delivers_late_responses || !self.is_too_late(message));
        alive.map(|message| format!("in flight to {}: {}", message.to, message.describe()))
    }

    /// The obstacle of a step that needs a message to one of the `receivers`. A target is free to ignore a request, so
    /// the step has none if that is why nothing is in flight.
    pub(super) fn lacks_message_to(&self, receivers: &[Replica]) -> Option<Obstacle> {
        let mut waiting = self.in_flight.iter().map(|message| &message.to).chain(&self.unanswered);
        if waiting.any(|replica| receivers.contains(replica)) {
            return None;
        }
        let to = if let [only] = receivers { format!(" to {only}") } else { String::new() };
        Some(Obstacle::of_responses(format!("no message{to} is in flight")))
    }

    /// True if the leader of this epoch has heard from the follower's running process, and hears from no earlier one.
    pub(super) fn has_reported(&self, follower: Replica, epoch: Option<i32>) -> bool {
        let is_outdated = |message: &Message| message.from == follower && !self.is_from_running_process(message);
        self.reported.get(&follower).copied() == epoch && !self.in_flight.iter().any(is_outdated)
    }

    fn is_from_running_process(&self, message: &Message) -> bool {
        message.process == self.restarts[message.from as usize]
    }

    /// Times out the sender's earlier request to this peer.
    fn new_request(&mut self, from: Replica, to: Replica) -> Part {
        self.requests += 1;
        self.awaited.insert((from, to), self.requests);
        Part::Request(self.requests)
    }

    /// True for a response whose request has timed out, or has had its response.
    fn is_too_late(&self, message: &Message) -> bool {
        matches!(message.part, Part::Response(request) if self.awaited.get(&(message.to, message.from)) != Some(&request))
    }

    fn position(&self, InFlight { to, skip }: InFlight) -> Option<usize> {
        let own: Vec<_> = (0..self.in_flight.len()).filter(|index| self.in_flight[*index].to == to).collect();
        Some(own[skip.checked_rem(own.len())?])
    }
}

impl Play<'_> {
    /// A follower that pulls begins the exchange, and so does a leader that pushes.
    pub(super) fn exchange(
        &mut self,
        follower: Replica,
        with: Option<Replica>,
        delay: Option<Replica>,
        duplicate: bool,
    ) -> Result<(), Stop> {
        let leader = with.or(self.controller.leader_of(follower)).expect("the follower knows a leader");
        let before = self.network.in_flight.len();
        for (from, to) in [(follower, leader), (leader, follower)] {
            if !self.controller.sends(from, to) {
                continue;
            }
            let Some(content) = self.observe(from, &Operation::Send(to.name()))? else { continue };
            let part = self.network.new_request(from, to);
            let epoch = self.controller.epoch_of(from);
            let process = self.network.restarts[from as usize];
            self.carry(
                Message { from, to, content, part, epoch, has_crossed_epochs: false, process },
                delay,
                duplicate,
            )?;
        }
        let copied = if duplicate { vec![follower, leader] } else { Vec::new() };
        for receiver in delay.into_iter().chain(copied) {
            if self.network.in_flight[before..].iter().all(|message| message.to != receiver) {
                self.network.unanswered.insert(receiver);
            }
        }
        Ok(())
    }

    /// The leader's timer runs, but a message that it sends to this peer is lost.
    pub(super) fn send_in_vain(&mut self, leader: Replica, peer: Replica) -> Result<(), Stop> {
        if self.observe(leader, &Operation::Send(peer.name()))?.is_some() {
            self.network.new_request(leader, peer);
            self.events.push(format!("the network drops a message from {leader} to {peer}"));
        }
        Ok(())
    }

    /// Delivers a message and the responses that follow from it, up to one for the replica `delay`.
    fn carry(&mut self, mut message: Message, delay: Option<Replica>, duplicate: bool) -> Result<(), Stop> {
        for _ in 0..CHAIN_LIMIT {
            if Some(message.to) == delay {
                self.events.push(format!("the network delays {} to {}", message.describe(), message.to));
                self.network.in_flight.push(message);
                break;
            }
            if duplicate {
                self.played.count(REPEATED);
                self.network.in_flight.push(message.clone());
            }
            match self.receive(message, false)? {
                Some(response) => message = response,
                None => break,
            }
        }
        Ok(())
    }

    /// Returns the receiver's response, if that can reach anyone.
    fn receive(&mut self, message: Message, is_late: bool) -> Result<Option<Message>, Stop> {
        let Message { from, to, epoch, .. } = message;
        let own_epoch = self.controller.epoch_of(to);
        let is_too_late = self.network.is_too_late(&message);
        if is_too_late && !self.network.delivers_late_responses {
            self.events.push(format!("{to} no longer waits for {}, so it does not arrive", message.describe()));
            // The connection keeps the promise for a saved history.
            if epoch < own_epoch && self.focus == Some(STALE) {
                self.played.count(STALE);
            }
            return Ok(None);
        }
        let has_crossed_epochs = message.has_crossed_epochs || epoch != own_epoch;
        if has_crossed_epochs && self.network.drops_stale {
            return Ok(None);
        }
        if is_too_late {
            self.played.count(LATE_RESPONSE);
        } else if matches!(message.part, Part::Response(_)) {
            self.network.awaited.remove(&(to, from));
        }
        self.network.has_delivered_stale |= has_crossed_epochs;
        if epoch < own_epoch {
            self.played.count(STALE);
            self.played.count(if self.controller.leads(to) { STALE_AT_LEADER } else { STALE_AT_FOLLOWER });
        }
        // A late message is the likely cause of a breach, and only its content tells the driver's author which it was.
        let when = if is_late {
            format!(", late: {}", cut(&message.content.to_string(), CONTENT_SHOWN))
        } else {
            String::new()
        };
        self.events.push(format!("{to}: receives {}{when}", message.describe()));
        self.controller.note_message(from, to);
        let is_sender_running = self.network.is_from_running_process(&message);
        if !is_sender_running {
            self.network.reported.remove(&from);
        } else if self.controller.leads(to) && !has_crossed_epochs {
            self.network.reported.extend(epoch.map(|epoch| (from, epoch)));
        }
        let receive = Operation::Receive(Receive { from: from.name(), message: message.content });
        let Some(content) = self.observe(to, &receive)? else { return Ok(None) };
        let part = match message.part {
            Part::Request(request) => Part::Response(request),
            Part::Response(_) => self.network.new_request(to, from),
        };
        let process = self.network.restarts[to as usize];
        Ok(is_sender_running.then_some(Message {
            from: to,
            to: from,
            content,
            part,
            epoch,
            has_crossed_epochs,
            process,
        }))
    }

    pub(super) fn deliver(&mut self, selected: InFlight, keeps_copy: bool) -> Result<(), Stop> {
        let Some(index) = self.network.position(selected) else { return Ok(()) };
        self.played.count(if keeps_copy { REPEATED } else { DELAYED });
        let message =
            if keeps_copy { self.network.in_flight[index].clone() } else { self.network.in_flight.remove(index) };
        let requester = matches!(message.part, Part::Request(_)).then_some(message.from);
        match self.receive(message, true)? {
            Some(response) => self.network.in_flight.push(response),
            None => self.network.unanswered.extend(requester),
        }
        Ok(())
    }

    pub(super) fn drop_message(&mut self, selected: InFlight) {
        if let Some(index) = self.network.position(selected) {
            let message = self.network.in_flight.remove(index);
            self.events.push(format!("the network drops {} to {}", message.describe(), message.to));
        }
    }

    pub(super) fn deliver_all(&mut self) -> Result<(), Stop> {
        for _ in 0..self.network.in_flight.len() {
            self.played.count(DELAYED);
            let message = self.network.in_flight.remove(0);
            if let Some(response) = self.receive(message, true)? {
                self.carry(response, None, false)?;
            }
        }
        Ok(())
    }

    pub(super) fn catch_up(&mut self, follower: Replica) -> Result<(), Stop> {
        let leader = self.controller.leader().expect("there is a leader");
        self.learn(leader)?;
        if follower == leader {
            return Ok(());
        }
        self.learn(follower)?;
        if !self.exchange_until(&[follower], |play| play.record.seen(follower).log == play.record.seen(leader).log)? {
            let message = format!(
                "after {} exchanges without a fault, {follower} lacks the log of its leader {leader}",
                self.rounds
            );
            self.breach(CONVERGE, "a follower does not get its leader's log", None, message);
            return Err(Stop::Over);
        }
        // The leader learns what the follower has now.
        self.exchange(follower, None, None, false)?;
        self.controller.note_caught_up(follower);
        Ok(())
    }

    /// Returns false if the followers have used all their rounds.
    pub(super) fn exchange_until(
        &mut self,
        followers: &[Replica],
        is_done: impl Fn(&Self) -> bool,
    ) -> Result<bool, Stop> {
        let mut previous = Vec::new();
        for _ in 0..self.rounds {
            if is_done(self) {
                return Ok(true);
            }
            let shown = self.events.len();
            followers.iter().try_for_each(|follower| self.exchange(*follower, None, None, false))?;
            // A report shows only the first of the rounds that are alike.
            if self.events[shown..] == previous {
                self.events.truncate(shown);
            } else {
                previous = self.events[shown..].to_vec();
            }
        }
        Ok(is_done(self))
    }
}
