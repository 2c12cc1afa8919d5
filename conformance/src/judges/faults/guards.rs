//! When each step can run. Each guard is Kafka's own, or Raft's for a design that commits by majority.

use super::history::{Replica, Step};
use super::play::Play;
use crate::judges::Obstacle;
use crate::targets::{CommitRule, Feature};

impl Play<'_> {
    /// `None` if the step can run now.
    pub(super) fn obstacle(&self, step: &Step) -> Option<Obstacle> {
        let controller = &self.controller;
        if let Some(absence) = actors(step).into_iter().find_map(|replica| replica.absence(&controller.replicas)) {
            return Some(absence);
        }
        if let Step::Elect { leader, .. } = *step {
            return self.election_obstacle(leader);
        }
        let Some(leader) = controller.leader() else { return Some(Obstacle::of_history("no leader has been elected")) };
        let reason = match *step {
            Step::Write { records: 0, .. } => "a batch needs a record".to_owned(),
            Step::Write { at, .. } if !controller.leads(at.unwrap_or(leader)) => {
                format!("{} does not take itself for the leader", at.unwrap_or(leader))
            }
            Step::Exchange { follower, with, .. } => return self.exchange_obstacle(follower, with),
            Step::CatchUp(replica) if replica == leader && controller.knows_current_record(leader) => {
                format!("{replica} is the leader")
            }
            Step::Shrink(replica) | Step::Expand(replica) if replica == leader => format!("{replica} is the leader"),
            Step::Deliver(message) | Step::Repeat(message) | Step::Drop(message) => {
                return self.network.lacks_message_to(&[message.to]);
            }
            Step::DeliverAll {} => return self.network.lacks_message_to(&Replica::ALL),
            Step::Shrink(_) | Step::Expand(_) | Step::PowerLoss { loses: 1.., .. } if controller.is_by_majority() => {
                "the target's commit rule is `majority`, so it has no ISR".to_owned()
            }
            Step::PowerLoss { .. } if !self.features.contains(&Feature::PowerLoss) => {
                "it needs the feature `power_loss`".to_owned()
            }
            Step::Shrink(follower) if !controller.is_in_isr(follower) => format!("{follower} is not in the ISR"),
            Step::Expand(follower) => return self.expansion_obstacle(follower, leader),
            Step::Restart(replica) | Step::Crash(replica) | Step::PowerLoss { replica, .. }
                if !controller.has_had_metadata(replica) =>
            {
                format!("{replica} has had no metadata yet")
            }
            Step::PowerLoss { replica, loses: 1.. }
                if controller.rule == CommitRule::CleanIsr && controller.keepers() == [replica].into() =>
            {
                format!("{replica} is alone in the ISR, and the target's commit rule is `clean_isr`")
            }
            _ => return None,
        };
        Some(Obstacle::of_history(reason))
    }

    fn election_obstacle(&self, candidate: Replica) -> Option<Obstacle> {
        let former = self.controller.leader().filter(|former| *former != candidate)?;
        match self.controller.rule {
            CommitRule::Isr => None,
            CommitRule::CleanIsr => (!self.controller.is_in_isr(candidate)).then(|| {
                Obstacle::of_history(format!(
                    "{candidate} is not in the ISR, and the target's commit rule is `clean_isr`"
                ))
            }),
            CommitRule::Majority if !self.controller.has_caught_up(candidate) => Some(Obstacle::of_history(format!(
                "{candidate} has not caught up in this epoch, so it gets no majority"
            ))),
            CommitRule::Majority => {
                let own = &self.record.seen(candidate).log;
                let lacks = |record| !own.contains(record) && self.record.was_copied(record);
                let is_behind = self.record.seen(former).log.iter().any(lacks);
                is_behind.then(|| Obstacle::of_responses(format!("{candidate} lacks a record of a majority")))
            }
        }
    }

    fn exchange_obstacle(&self, follower: Replica, with: Option<Replica>) -> Option<Obstacle> {
        let reason = match with.or(self.controller.leader_of(follower)) {
            None => format!("{follower} knows no leader"),
            Some(leader) if leader == follower => format!("{follower} cannot follow itself"),
            Some(leader) if !self.controller.sends(follower, leader) && !self.controller.sends(leader, follower) => {
                format!("neither {follower} nor {leader} leads, or follows the other")
            }
            Some(_) => return None,
        };
        Some(Obstacle::of_history(reason))
    }

    /// A follower joins once it has reached the high watermark and the start of the leader's epoch (KAFKA-7128). The
    /// leader decides that, so it must have heard from the follower since the follower's last restart (KIP-903).
    fn expansion_obstacle(&self, follower: Replica, leader: Replica) -> Option<Obstacle> {
        if self.controller.is_in_isr(follower) {
            return Some(Obstacle::of_history(format!("{follower} is in the ISR")));
        }
        if let Some(behind) = [leader, follower].into_iter().find(|replica| !self.controller.is_current(*replica)) {
            return Some(Obstacle::of_history(format!("{behind} does not know the current leader epoch")));
        }
        let own = self.record.seen(follower);
        let wanted = self.record.seen(leader);
        if own.log == wanted.log {
            return None;
        }
        let epoch = self.controller.epoch_of(leader);
        let lost_to = self.controller.ends_after_loss.get(&follower);
        let has_fetched = self.fetches_at_once || lost_to.is_none_or(|end| own.end() > *end);
        let reason = match wanted.log.strip_prefix(own.log.as_slice()) {
            None => format!("{follower} has a record that its leader lacks"),
            Some(_) if own.end() < wanted.high_watermark => format!("{follower} has not reached the high watermark"),
            Some(missing) if missing.iter().any(|record| Some(record.1) != epoch) => {
                format!("{follower} has not reached the start of the leader's epoch")
            }
            Some(_) if !self.controller.knows_current_record(leader) => {
                format!("{leader} does not know the current ISR")
            }
            Some(_) if !has_fetched || !self.network.has_reported(follower, epoch) => {
                format!("{leader} does not know how many records {follower} has now")
            }
            Some(_) => return None,
        };
        Some(Obstacle::of_responses(reason))
    }
}

/// The replicas that must run for the step.
fn actors(step: &Step) -> Vec<Replica> {
    match *step {
        Step::Elect { leader: replica, .. }
        | Step::Learn(replica)
        | Step::LearnNext(replica)
        | Step::CatchUp(replica)
        | Step::Shrink(replica)
        | Step::Expand(replica)
        | Step::Restart(replica)
        | Step::Crash(replica)
        | Step::PowerLoss { replica, .. } => vec![replica],
        Step::Write { at, .. } => Vec::from_iter(at),
        Step::Exchange { follower, with, .. } => [follower].into_iter().chain(with).collect(),
        Step::Deliver(message) | Step::Repeat(message) | Step::Drop(message) => vec![message.to],
        Step::DeliverAll {} => Vec::new(),
    }
}
