//! Turns a history into operations, and says what each `follow` must return and which promises it tests.

use std::collections::BTreeSet;
use std::num::NonZeroU16;

use fencepost_fixtures::json;
use fencepost_fixtures::replication::{Answer, Configure, Follow, LogRecord, NoFields, Operation, Start};
use serde_json::json;

use super::history::{Replica, Step};
use super::partition::{Ceiling, Partition};
use super::{CATCHES_UP, COMMITTED, COMMON, DIVERGENT, MAJORITY, RESTARTED, THIRD, UNCOMMITTED_KEPT, UNKNOWN_EPOCH};
use crate::judges::{History, Obstacle};
use crate::protocols::replication::watermarks::common_end;
use crate::targets::{CommitRule, Hello};

/// The requests that a follower may send, besides two for each record and each election of the history.
const SPARE_ROUNDS: usize = 20;

pub(super) struct Request {
    pub(super) at: Replica,
    pub(super) operation: Operation,
    /// Only `follow` is judged.
    pub(super) expected: Option<Expected>,
}

pub(super) struct Expected {
    pub(super) answer: Answer,
    /// The follower's log before the step.
    pub(super) before: Vec<LogRecord>,
    pub(super) is_in_sync: bool,
    /// The promise that a divergent record would break, if the follower has one.
    pub(super) removal: Option<&'static str>,
    /// The promise that a wrong or incomplete copy would break.
    pub(super) copy: &'static str,
    /// The promises and situations that the step tests.
    pub(super) tests: Vec<&'static str>,
    /// See [`Partition::has_stale_position`].
    pub(super) has_stale_position: bool,
    /// The limits of the leader's high watermark, before the step and after it.
    pub(super) ceilings: [Ceiling; 2],
}

pub(super) struct Plan {
    pub(super) configure: Configure,
    pub(super) requests: Vec<Request>,
}

pub(super) fn plan(history: &mut History<Step>, hello: &Hello) -> Plan {
    let mut partition = Partition::new(Replica::declared(hello));
    let mut requests = Vec::new();
    while let Some(step) = history.begin_step() {
        match obstacle(&step, &partition, hello.commit_rule) {
            Some(obstacle) => history.note_idle(obstacle),
            None => requests.extend(requests_of(&step, &mut partition, hello.commit_rule == CommitRule::Majority)),
        }
    }
    // Raft's follower goes back one entry per request, can copy one per request, and has an entry for each election.
    let entries = requests.iter().map(|request| match &request.operation {
        Operation::Produce(produce) => produce.records.len(),
        other => usize::from(matches!(other, Operation::Metadata(_))),
    });
    let rounds = u16::try_from(SPARE_ROUNDS + 2 * entries.sum::<usize>()).unwrap_or(u16::MAX);
    let is_unclean = partition.has_unclean_election;
    let configure = json!({"brokers": partition.replicas, "min_isr": 1, "unclean_election": is_unclean});
    let configure = json::from_value(&configure).expect("a valid configuration");
    Plan { configure: Configure { convergence_rounds: NonZeroU16::new(rounds), ..configure }, requests }
}

fn obstacle(step: &Step, partition: &Partition, rule: CommitRule) -> Option<Obstacle> {
    if let Step::Elect { leader: replica, .. } | Step::Follow(replica) | Step::Restart(replica) | Step::Crash(replica) =
        *step
        && let Some(absence) = replica.absence(&partition.replicas)
    {
        return Some(absence);
    }
    let reason = match *step {
        Step::Elect { leader, .. } if rule == CommitRule::Majority && partition.is_in_minority(leader) => {
            format!("{leader} lacks an entry of a majority, and the target's commit rule is `{rule}`")
        }
        Step::Elect { leader, .. } if rule != CommitRule::Isr && !partition.may_be_in_sync(leader) => {
            format!("{leader} lacks a committed record, and the target's commit rule is `{rule}`")
        }
        Step::Produce(_) | Step::Follow(_) if partition.leader().is_none() => "no leader has been elected".to_owned(),
        Step::Produce(0) => "a batch needs a record".to_owned(),
        Step::Follow(follower) if partition.leader() == Some(follower) => format!("{follower} is the leader"),
        _ => return None,
    };
    Some(Obstacle::of_history(reason))
}

fn requests_of(step: &Step, partition: &mut Partition, by_majority: bool) -> Vec<Request> {
    let unjudged = |at, operation| Request { at, operation, expected: None };
    match *step {
        Step::Elect { leader, ref without } => {
            partition.elect(leader, without);
            vec![unjudged(leader, Operation::Metadata(vec![partition.record().record()]))]
        }
        Step::Produce(count) => {
            let leader = partition.leader().expect("the step has no obstacle");
            vec![unjudged(leader, Operation::Produce(partition.produce(count)))]
        }
        Step::Follow(follower) => {
            let leader = partition.leader().expect("the step has no obstacle");
            let record = partition.record();
            let mut expected = expected(partition, follower, leader, &record, by_majority);
            partition.follow(follower, leader);
            expected.ceilings[1] = partition.ceiling(leader, by_majority);
            vec![Request { at: follower, operation: Operation::Follow(record), expected: Some(expected) }]
        }
        Step::Restart(replica) | Step::Crash(replica) => {
            let ending = if matches!(step, Step::Crash(_)) { Operation::Crash } else { Operation::Stop };
            let mut requests =
                vec![unjudged(replica, ending(NoFields {})), unjudged(replica, Operation::Start(Start::default()))];
            partition.restart(replica);
            if partition.leader() == Some(replica) {
                let election = Step::Elect { leader: replica, without: BTreeSet::new() };
                requests.extend(requests_of(&election, partition, by_majority));
            }
            requests
        }
    }
}

fn expected(partition: &Partition, follower: Replica, leader: Replica, record: &Follow, by_majority: bool) -> Expected {
    let (own, wanted) = (partition.log(follower), partition.log(leader));
    let (divergent, missing) = (partition.only_at(follower, leader), partition.only_at(leader, follower));
    let common = &own[..own.len() - divergent.len()];
    let removal = if partition.has_committed(divergent) {
        Some(COMMITTED)
    } else if partition.has_copied(divergent) {
        Some(MAJORITY)
    } else {
        (!divergent.is_empty()).then_some(DIVERGENT)
    };
    // After the first epoch, a wrong copy has likelier causes than a driver that lacks C.
    let has_third = [follower, leader].contains(&Replica::C);
    let copy = if has_third && own.is_empty() && record.leader_epoch == 0 { THIRD } else { CATCHES_UP };
    let is_in_sync = record.isr.contains(&follower.name());
    let situations = [
        (!common.is_empty(), COMMON),
        (!common.is_empty() && partition.restarted.contains(&follower), RESTARTED),
        (!missing.is_empty(), CATCHES_UP),
        (!missing.is_empty() && has_third, THIRD),
        (common.last_chunk::<1>().is_some_and(|last| !partition.has_committed(last)), UNCOMMITTED_KEPT),
        (divergent.last().zip(missing.first()).is_some_and(|(own, other)| own.1 > other.1), UNKNOWN_EPOCH),
    ];
    // A replica that stores nothing also ends with an empty log.
    let shown = removal.filter(|_| !wanted.is_empty());
    let tests = situations.into_iter().filter_map(|(occurs, name)| occurs.then_some(name)).chain(shown).collect();
    let answer =
        Answer { records: Some(wanted.to_vec()), kept_below: Some(common_end(own, wanted)), ..Answer::default() };
    let (has_stale_position, ceilings) = (partition.has_stale_position, [partition.ceiling(leader, by_majority); 2]);
    Expected { answer, before: own.to_vec(), is_in_sync, removal, copy, tests, has_stale_position, ceilings }
}
