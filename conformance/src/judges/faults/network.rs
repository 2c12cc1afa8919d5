//! The network between the replicas of a history. It knows who has sent each message and when, but never reads one.

use fencepost_fixtures::replication::{Operation, Receive};
use serde_json::Value;

use super::history::{InFlight, Replica};
use super::play::{Play, Stop};
use super::{CONVERGE, STALE};
use crate::assessment::situations::{DELAYED, REPEATED, STALE_AT_FOLLOWER, STALE_AT_LEADER};
use crate::targets::driver::cut;

/// The most messages that follow from one `send` before the rest is lost. A design may respond to every response.
const CHAIN_LIMIT: usize = 6;

/// The most characters of a message that a report shows.
const CONTENT_SHOWN: usize = 200;

#[derive(Clone)]
struct Message {
    from: Replica,
    to: Replica,
    content: Value,
    /// The sender's epoch, or for a response, that of the request's sender. `None` if it had no metadata.
    epoch: Option<i32>,
    /// For a response, true if its request had reached a replica of another epoch.
    has_crossed_epochs: bool,
    /// The sender's restarts until then. A response cannot reach a later process than the one that waits for it.
    process: usize,
}

pub(super) struct Network {
    in_flight: Vec<Message>,
    restarts: [usize; Replica::ALL.len()],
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
    pub(super) fn new(drops_stale: bool) -> Self {
        Self { in_flight: Vec::new(), restarts: [0; _], drops_stale, has_delivered_stale: false }
    }

    /// The replica's connections close. What it has sent can still arrive.
    pub(super) fn restart(&mut self, replica: Replica) {
        self.restarts[replica as usize] += 1;
        self.in_flight.retain(|message| message.to != replica);
    }

    pub(super) fn describe(&self) -> impl Iterator<Item = String> {
        self.in_flight.iter().map(|message| format!("in flight to {}: {}", message.to, message.describe()))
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
        let Some(leader) = with.or(self.controller.leader_of(follower)).filter(|leader| *leader != follower) else {
            return Ok(());
        };
        if ![follower, leader].iter().all(|replica| self.controller.replicas.contains(replica)) {
            return Ok(());
        }
        for (from, to) in [(follower, leader), (leader, follower)] {
            if self.controller.leader_of(from) != Some(to) && !self.controller.leads(from) {
                continue;
            }
            let Some(content) = self.observe(from, &Operation::Send(to.name()))? else { continue };
            let (epoch, process) = (self.controller.epoch_of(from), self.network.restarts[from as usize]);
            self.carry(Message { from, to, content, epoch, has_crossed_epochs: false, process }, delay, duplicate)?;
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
        let has_crossed_epochs = message.has_crossed_epochs || epoch != own_epoch;
        if has_crossed_epochs && self.network.drops_stale {
            return Ok(None);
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
        let is_awaited = message.process == self.network.restarts[from as usize];
        let response =
            self.observe(to, &Operation::Receive(Receive { from: from.name(), message: message.content }))?;
        let process = self.network.restarts[to as usize];
        Ok(response.filter(|_| is_awaited).map(|content| Message {
            from: to,
            to: from,
            content,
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
        let response = self.receive(message, true)?;
        self.network.in_flight.extend(response);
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
        let Some(leader) = self.controller.leader().filter(|_| self.controller.replicas.contains(&follower)) else {
            return Ok(());
        };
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
