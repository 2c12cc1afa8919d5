//! The controller of a history: its elections, its changes of the ISR, its late metadata, and the restarts.
//!
//! It keeps Kafka's conditions for a safe record, or else notes that they have ended. So a leader's own ISR always
//! contains the controller's, and a replica that has lost records leaves the ISR. `guards` has the conditions of
//! each step.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::replication::{Follow, Operation, Start};

use super::history::Replica;
use super::play::{Play, Stop};
use crate::assessment::situations::{COMMITTED, ISR_EXPANDED, ISR_SHRUNK, JOINED_BEHIND, POWER_LOSS, RESTARTED};
use crate::protocols::replication::phrases;
use crate::targets::{CommitRule, Hello};

/// A partition record.
#[derive(Clone, PartialEq, Eq)]
struct Term {
    leader: Replica,
    epoch: i32,
    isr: BTreeSet<Replica>,
    partition_epoch: i32,
}

/// The last record that a replica has applied.
struct Applied {
    term: Term,
    /// True if the replica has restarted since, and so knows no partition.
    is_forgotten: bool,
    /// True if it has stayed the leader across an epoch that it never saw. That is the cause of Kafka's `lost-ack`.
    has_missed_an_epoch: bool,
}

pub(super) struct Controller {
    /// The replicas that the driver runs.
    pub(super) replicas: BTreeSet<Replica>,
    pub(super) rule: CommitRule,
    term: Option<Term>,
    /// The records before `term`, the oldest first.
    former_terms: Vec<Term>,
    applied: BTreeMap<Replica, Applied>,
    /// The followers that have caught up in the current epoch.
    caught_up: BTreeSet<Replica>,
    /// The followers that have been outside the ISR since the election, and whose messages have not reached the leader.
    absent: BTreeSet<Replica>,
    /// The log end of each follower after its power loss in the current epoch.
    pub(super) ends_after_loss: BTreeMap<Replica, i64>,
    /// The epoch of the last unclean election.
    unclean_epoch: i32,
}

impl Controller {
    pub(super) fn new(hello: &Hello) -> Self {
        Self {
            replicas: Replica::declared(hello),
            rule: hello.commit_rule,
            term: None,
            former_terms: Vec::new(),
            applied: BTreeMap::new(),
            caught_up: BTreeSet::new(),
            absent: BTreeSet::new(),
            ends_after_loss: BTreeMap::new(),
            unclean_epoch: 0,
        }
    }

    pub(super) fn is_by_majority(&self) -> bool {
        self.rule == CommitRule::Majority
    }

    pub(super) fn leader(&self) -> Option<Replica> {
        self.term.as_ref().map(|term| term.leader)
    }

    fn known_by(&self, replica: Replica) -> Option<&Term> {
        self.applied.get(&replica).filter(|it| !it.is_forgotten).map(|it| &it.term)
    }

    pub(super) fn epoch_of(&self, replica: Replica) -> Option<i32> {
        self.known_by(replica).map(|term| term.epoch)
    }

    pub(super) fn leader_of(&self, replica: Replica) -> Option<Replica> {
        self.known_by(replica).map(|term| term.leader)
    }

    /// True if the replica takes itself for the leader.
    pub(super) fn leads(&self, replica: Replica) -> bool {
        self.leader_of(replica) == Some(replica)
    }

    pub(super) fn is_current(&self, replica: Replica) -> bool {
        self.term.as_ref().is_some_and(|term| self.epoch_of(replica) == Some(term.epoch))
    }

    pub(super) fn knows_current_record(&self, replica: Replica) -> bool {
        self.known_by(replica) == self.term.as_ref()
    }

    pub(super) fn has_had_metadata(&self, replica: Replica) -> bool {
        self.applied.contains_key(&replica)
    }

    pub(super) fn is_in_isr(&self, replica: Replica) -> bool {
        self.term.as_ref().is_some_and(|term| term.isr.contains(&replica))
    }

    pub(super) fn has_caught_up(&self, follower: Replica) -> bool {
        self.caught_up.contains(&follower)
    }

    /// True if the replica has reason to begin an exchange: a follower may pull, and a leader may push.
    pub(super) fn sends(&self, from: Replica, to: Replica) -> bool {
        self.leader_of(from) == Some(to) || self.leads(from)
    }

    pub(super) fn has_just_started_after_unclean_election(&self, replica: Replica) -> bool {
        self.unclean_epoch > 0 && self.known_by(replica).is_none()
    }

    pub(super) fn has_missed_an_epoch(&self, leader: Replica) -> bool {
        self.applied.get(&leader).is_some_and(|it| it.has_missed_an_epoch)
    }

    /// `None` for a follower. Otherwise true unless an unclean election has followed the leader's epoch.
    /// A design may remember its role across a restart, so that changes nothing here.
    pub(super) fn acknowledges(&self, replica: Replica) -> Option<bool> {
        let term = &self.applied.get(&replica)?.term;
        (term.leader == replica).then_some(term.epoch >= self.unclean_epoch)
    }

    /// The replicas that must have every acknowledged record, because they lead or can be elected cleanly.
    pub(super) fn keepers(&self) -> BTreeSet<Replica> {
        match &self.term {
            Some(term) if self.is_by_majority() => [term.leader].into(),
            Some(term) => term.isr.clone(),
            None => BTreeSet::new(),
        }
    }

    pub(super) fn note_caught_up(&mut self, follower: Replica) {
        self.caught_up.insert(follower);
    }

    pub(super) fn note_message(&mut self, from: Replica, to: Replica) {
        if self.leader() == Some(to) {
            self.absent.remove(&from);
        }
    }

    /// The followers that the leader must not wait for. Kafka also waits for one outside the ISR that is about to join it.
    pub(super) fn needless_followers(&self) -> BTreeSet<Replica> {
        if self.is_by_majority() {
            return self.replicas.iter().copied().filter(|it| Some(*it) != self.leader()).skip(1).collect();
        }
        self.absent.clone()
    }

    pub(super) fn describe(&self, replica: Replica) -> String {
        let role = match self.known_by(replica) {
            None => "has no metadata".to_owned(),
            Some(term) if term.leader == replica => format!("leads epoch {}", term.epoch),
            Some(term) => format!("follows {} in epoch {}", term.leader, term.epoch),
        };
        if self.is_in_isr(replica) { role + ", in the ISR" } else { role }
    }

    fn start_epoch(&mut self, leader: Replica, isr: BTreeSet<Replica>) -> i32 {
        let (epoch, partition_epoch) = self.term.as_ref().map_or((0, 0), |it| (it.epoch + 1, it.partition_epoch + 1));
        self.absent = &self.replicas - &isr;
        self.former_terms.extend(self.term.replace(Term { leader, epoch, isr, partition_epoch }));
        self.caught_up.clear();
        self.ends_after_loss.clear();
        epoch
    }

    fn change_isr(&mut self, change: impl FnOnce(&mut BTreeSet<Replica>) -> bool) {
        let term = self.term.as_mut().expect("there is a leader");
        let before = term.clone();
        if change(&mut term.isr) {
            term.partition_epoch += 1;
            self.former_terms.push(before);
        }
    }

    /// The first record that the replica lacks. After a restart, a broker loads all records before it serves a partition.
    fn next_record_of(&self, replica: Replica) -> Option<&Term> {
        let former = match self.applied.get(&replica) {
            None => self.former_terms.first(),
            Some(applied) if applied.is_forgotten => None,
            Some(applied) => self.former_terms.iter().find(|it| it.partition_epoch > applied.term.partition_epoch),
        };
        former.or(self.term.as_ref())
    }
}

impl Play<'_> {
    pub(super) fn elect(&mut self, leader: Replica, without: &BTreeSet<Replica>, is_late: bool) -> Result<(), Stop> {
        if self.controller.is_by_majority() {
            return self.elect_by_majority(leader);
        }
        let Controller { replicas, term, .. } = &self.controller;
        let mut isr = term.as_ref().map_or(replicas, |term| &term.isr).clone();
        if !isr.contains(&leader) {
            return self.elect_uncleanly(leader);
        }
        isr.retain(|member| *member == leader || !without.contains(member));
        self.announce(leader, isr, "");
        if is_late { Ok(()) } else { self.learn(leader) }
    }

    fn announce(&mut self, leader: Replica, isr: BTreeSet<Replica>, how: &str) -> i32 {
        let epoch = self.controller.start_epoch(leader, isr);
        self.events.push(format!("the controller elects {leader}{how} in epoch {epoch}"));
        epoch
    }

    fn elect_uncleanly(&mut self, leader: Replica) -> Result<(), Stop> {
        self.controller.unclean_epoch = self.announce(leader, [leader].into(), " uncleanly");
        self.record.keep_only_those_of(leader);
        self.played.count(COMMITTED);
        // Under an older leader, it could still remove the records that stay protected.
        self.learn(leader)
    }

    /// One voter leaves the old epoch with the candidate.
    fn elect_by_majority(&mut self, leader: Replica) -> Result<(), Stop> {
        let former = self.controller.leader().unwrap_or(leader);
        let others = self.controller.replicas.iter().copied().filter(|it| *it != leader);
        let voter = others.min_by_key(|it| *it == former).expect("there are two replicas");
        self.announce(leader, self.controller.replicas.clone(), "");
        self.learn(leader)?;
        self.learn(voter)
    }

    pub(super) fn learn(&mut self, replica: Replica) -> Result<(), Stop> {
        self.apply(replica, self.controller.term.clone().expect("there is a leader"))
    }

    pub(super) fn learn_next(&mut self, replica: Replica) -> Result<(), Stop> {
        self.apply(replica, self.controller.next_record_of(replica).expect("there is a leader").clone())
    }

    fn apply(&mut self, replica: Replica, term: Term) -> Result<(), Stop> {
        let controller = &mut self.controller;
        let known = controller.known_by(replica);
        if known == Some(&term) {
            return Ok(());
        }
        let has_missed_an_epoch = known.is_some_and(|known| {
            let stays_leader = known.leader == replica && term.leader == replica;
            stays_leader && (term.epoch > known.epoch + 1 || controller.has_missed_an_epoch(replica))
        });
        let isr = term.isr.iter().map(|member| member.name()).collect();
        let record =
            Follow { leader: term.leader.name(), leader_epoch: term.epoch, isr, partition_epoch: term.partition_epoch };
        controller.applied.insert(replica, Applied { term, is_forgotten: false, has_missed_an_epoch });
        self.perform(replica, &Operation::Metadata(vec![record.record()]))
    }

    pub(super) fn shrink(&mut self, follower: Replica) {
        self.controller.change_isr(|isr| isr.remove(&follower));
        self.events.push(format!("the controller removes {follower} from the ISR"));
        self.played.count(ISR_SHRUNK);
    }

    pub(super) fn expand(&mut self, follower: Replica) -> Result<(), Stop> {
        let leader = self.controller.leader().expect("there is a leader");
        self.controller.change_isr(|isr| isr.insert(follower));
        self.controller.absent.remove(&follower);
        if self.record.seen(follower).log != self.record.seen(leader).log {
            self.played.count(JOINED_BEHIND);
        }
        self.events.push(format!("the controller adds {follower} to the ISR"));
        self.played.count(ISR_EXPANDED);
        self.learn(leader)
    }

    /// `ending` is `stop` or `crash`. The replica `loses` that many of its newest records.
    pub(super) fn restart(&mut self, replica: Replica, ending: &Operation, loses: u8) -> Result<(), Stop> {
        let keepers = self.controller.keepers();
        let is_last_keeper = keepers == [replica].into();
        self.controller.applied.get_mut(&replica).expect("the replica has had metadata").is_forgotten = true;
        let keep = (loses > 0).then(|| (self.record.seen(replica).end() - i64::from(loses)).max(0));
        for operation in [ending, &Operation::Start(Start { keep, ..Start::default() })] {
            self.events.push(format!("{replica}: {}", phrases::operation(operation)));
            self.request(replica, operation)?;
        }
        if matches!(ending, Operation::Stop(_)) {
            self.record.note_clean_shutdown(replica);
        }
        self.network.restart(replica);
        let is_leader = self.controller.leader() == Some(replica);
        if loses == 0 {
            if keepers.contains(&replica) && self.record.has_protected() {
                self.played.count(RESTARTED);
            }
            self.inspect(replica)?;
            return if is_leader { self.elect(replica, &BTreeSet::new(), true) } else { Ok(()) };
        }
        self.played.count(POWER_LOSS);
        self.controller.ends_after_loss.extend(keep.map(|end| (replica, end)));
        if is_last_keeper {
            // Nobody keeps the records until the replica has shown which it has left.
            self.controller.term.as_mut().expect("there is a leader").isr.clear();
            self.inspect(replica)?;
            self.controller.term.as_mut().expect("there is a leader").isr.insert(replica);
            return self.elect_uncleanly(replica);
        }
        match keepers.into_iter().find(|other| *other != replica).filter(|_| is_leader) {
            Some(successor) => self.elect(successor, &[replica].into(), false)?,
            None if self.controller.is_in_isr(replica) => self.shrink(replica),
            None => {}
        }
        self.inspect(replica)
    }
}
