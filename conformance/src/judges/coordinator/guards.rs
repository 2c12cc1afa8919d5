//! When each step of a group's history can run.

use super::group::Group;
use super::history::{Name, Step};
use crate::judges::Obstacle;
use crate::targets::Feature;

impl Group<'_> {
    /// `None` if the step can run now.
    pub(super) fn obstacle(&self, step: &Step) -> Option<Obstacle> {
        let has_members = self.members.values().any(|member| member.known.is_member);
        let reason = match *step {
            Step::Reconcile(name) => return self.release_obstacle(name),
            Step::Release(selection) => return self.release_obstacle(selection.member),
            Step::Commit(name) if !self.commits.is_transactional(name) => return self.commit_obstacle(name),
            Step::TxnCommit(name) if self.commits.is_transactional(name) => return self.commit_obstacle(name),
            // Otherwise these steps also choose the request for the member's later commits.
            Step::CommitOffset(chosen) => return self.commit_obstacle(chosen.member),
            Step::LateHeartbeat(selection) => {
                let has_one = !self.members[&selection.member].old_heartbeats().is_empty();
                return self.late_obstacle(selection.member, has_one);
            }
            Step::LateReport(name) => return self.late_obstacle(name, self.members[&name].old_report().is_some()),
            Step::Leave(name) if !self.members[&name].has_joined() => not_joined(name),
            Step::Expire(name) if !self.members[&name].known.is_member => format!("{name} is no member"),
            Step::Subscribe(ref subscription) if subscription.topics.is_disjoint(&self.topics) => {
                "none of these topics exists".to_owned()
            }
            Step::Topics(ref topics) if *topics != self.first_topics => {
                "a history has only the topics of its first `topics` step, which needs at least one".to_owned()
            }
            Step::SubscribeAll(_) if !self.features.contains(&Feature::TopicsChange) => {
                "it needs the feature `topics_change`".to_owned()
            }
            Step::AddPartition(topic) if self.partition_count(topic) == u8::MAX => {
                format!("a topic has at most {} partitions", u8::MAX)
            }
            Step::Target(ref moves) if !moves.keys().any(|partition| self.partitions.contains(partition)) => {
                "none of these partitions exists".to_owned()
            }
            Step::Settle(_) if !has_members => "the group has no member".to_owned(),
            Step::AdminCommit(_) if has_members => "the group has members".to_owned(),
            Step::DeliverCommits(_) if !self.commits.are_held => "no `hold_commits` precedes it".to_owned(),
            _ => return None,
        };
        Some(Obstacle::of_history(reason))
    }

    fn release_obstacle(&self, name: Name) -> Option<Obstacle> {
        let member = &self.members[&name];
        if !member.has_joined() {
            return Some(Obstacle::of_history(not_joined(name)));
        }
        member.revoked().is_empty().then(|| Obstacle::of_responses(format!("{name} has no partition to give up")))
    }

    fn commit_obstacle(&self, name: Name) -> Option<Obstacle> {
        let member = &self.members[&name];
        if !member.has_joined() {
            Some(Obstacle::of_history(not_joined(name)))
        } else if member.client.owned.is_empty() {
            Some(Obstacle::of_responses(format!("{name} owns no partition")))
        } else if !self.can_judge_commit_of(name) {
            Some(Obstacle::of_responses(format!("either response to {name}'s commit would be right")))
        } else {
            None
        }
    }

    fn late_obstacle(&self, name: Name, has_old_heartbeat: bool) -> Option<Obstacle> {
        if !self.members[&name].known.is_member {
            return Some(Obstacle::of_history(format!("{name} is no member")));
        }
        (!has_old_heartbeat)
            .then(|| Obstacle::of_responses(format!("{name} has sent no such heartbeat in an older epoch")))
    }
}

fn not_joined(name: Name) -> String {
    format!("{name} has not joined")
}
