//! Well-behaved members, and the promises about their heartbeats: `one-owner`, `member-stays` and `converges`.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use fencepost_fixtures::fencing::{Heartbeat, Leave, Operation};
use fencepost_fixtures::names::{Epoch, TopicPartition};
use serde_json::json;
use strum::VariantArray as _;

use super::findings::{Excuses, FENCED_IN_REVOCATION, FENCED_REJOIN};
use super::group::{Group, Response, Stop, required};
use super::history::{Name, Partition, Partitions, Topic};
use super::{CONVERGES, EXPIRY, MEMBER_STAYS, ONE_OWNER};
use crate::assessment::situations;

const REBALANCE_TIMEOUT_MS: i32 = 300_000;
/// The rounds of heartbeats within which a group must converge.
const ROUNDS: usize = 25;
/// The longest pause after a round in which a broker has changed nothing.
const PAUSE: Duration = Duration::from_millis(100);
/// How long a broker gets to give an idle member a partition. Kafka delays an assignment by one second.
const ASSIGNMENT_DELAY: Duration = Duration::from_millis(1500);

pub(super) struct Member {
    /// The subscription for its next heartbeat.
    pub(super) topics: BTreeSet<Topic>,
    pub(super) client: Client,
    pub(super) known: Known,
    pub(super) excuses: Excuses,
}

/// What the member itself knows. It forgets all of this when it leaves or is fenced.
#[derive(Default)]
pub(super) struct Client {
    pub(super) epoch: i32,
    /// The last assignment that it has received.
    pub(super) assigned: Partitions,
    /// The partitions that it has not released, each with its grant.
    pub(super) owned: BTreeMap<Partition, usize>,
    /// The owned partitions that the coordinator has acknowledged. With `None`, the next heartbeat has all fields.
    pub(super) reported: Option<Partitions>,
    /// The number of responses that were lost since the last one arrived.
    pub(super) lost: usize,
    /// The epoch and the owned partitions of each heartbeat without a subscription, the oldest first.
    pub(super) sent: Vec<(i32, Option<Partitions>)>,
    /// The epoch with which it has received new partitions, and those that it owned until then.
    pub(super) before_grants: Vec<(i32, Partitions)>,
}

/// What the coordinator has received and sent, including the responses that were lost.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Known {
    pub is_member: bool,
    pub epoch: i32,
    pub topics: BTreeSet<Topic>,
    pub assigned: Partitions,
    pub owned: Partitions,
}

impl Member {
    pub(super) fn new(topics: BTreeSet<Topic>) -> Self {
        Self { topics, client: Client::default(), known: Known::default(), excuses: Excuses::default() }
    }

    pub(super) fn has_joined(&self) -> bool {
        self.client.epoch != 0
    }

    pub(super) fn wants(&self, partition: Partition) -> bool {
        self.known.is_member && self.known.topics.contains(&partition.topic)
    }

    /// A member whose session has expired still consumes its partitions, but no longer owns them.
    fn owns(&self, partition: Partition) -> bool {
        self.known.is_member && self.client.owned.contains_key(&partition)
    }

    pub(super) fn release(&mut self) {
        self.client.owned.retain(|partition, _| self.client.assigned.contains(partition));
    }

    /// The partitions that it knows it must give up.
    pub(super) fn revoked(&self) -> Vec<Partition> {
        self.client.owned.keys().copied().filter(|it| !self.client.assigned.contains(it)).collect()
    }

    /// Gives up one of the revoked partitions.
    pub(super) fn release_one(&mut self, skip: usize) {
        let revoked = self.revoked();
        self.client.owned.remove(&revoked[skip % revoked.len()]);
    }
}

/// A heartbeat without a subscription.
pub(super) fn heartbeat_of(name: Name, epoch: i32, owned: Option<&Partitions>) -> Heartbeat {
    Heartbeat {
        id: None,
        member: name.in_requests(),
        epoch: Epoch(epoch),
        owned: owned.map(|all| all.iter().map(|partition| partition.name()).collect()),
        instance: None,
        topics: None,
        rebalance_timeout_ms: None,
        assignor: None,
        version: None,
    }
}

impl Group<'_> {
    pub(super) fn send_heartbeat(&mut self, request: Heartbeat) -> Result<Response, Stop> {
        self.request("heartbeat", Some(MEMBER_STAYS), Operation::Heartbeat(request))
    }

    fn send_leave(&mut self, name: Name) -> Result<Response, Stop> {
        let request = Leave { id: None, member: name.in_requests(), epoch: Epoch(-1), instance: None };
        self.request("leave", Some(MEMBER_STAYS), Operation::Leave(request))
    }

    pub(super) fn join(&mut self, name: Name) -> Result<(), Stop> {
        self.member(name).client = Client::default();
        self.heartbeat(name, false)
    }

    /// Sends only the fields that have changed, as Kafka's clients do.
    pub(super) fn heartbeat(&mut self, name: Name, is_lost: bool) -> Result<(), Stop> {
        let member = self.members.get_mut(&name).expect("every name has a member");
        // A consumer joins only when it has a subscription.
        if !member.has_joined() && member.topics.is_empty() {
            member.topics.clone_from(&self.topics);
        }
        let (joins, lost, before) = (!member.has_joined(), member.client.lost, member.known.clone());
        let owned: Partitions = member.client.owned.keys().copied().collect();
        let is_full = joins || member.client.reported.is_none();
        let has_owned = is_full || member.client.reported.as_ref() != Some(&owned);
        let mut request = heartbeat_of(name, member.client.epoch, has_owned.then_some(&owned));
        request.rebalance_timeout_ms = is_full.then_some(REBALANCE_TIMEOUT_MS);
        if is_full || member.topics != before.topics {
            request.topics = Some(member.topics.iter().map(|topic| topic.in_requests()).collect());
        } else {
            let sent = (member.client.epoch, has_owned.then(|| owned.clone()));
            member.client.sent.retain(|earlier| *earlier != sent);
            member.client.sent.push(sent);
        }
        member.known.is_member |= joins;
        (member.known.topics, member.known.owned) = (member.topics.clone(), owned.clone());
        self.assign()?;
        let response = self.send_heartbeat(request)?.ok_or(Stop::Over)?;
        if before.is_member {
            self.count_heartbeat(name, &before, joins, is_lost);
        }
        // Random histories must reach a lost response, but a saved one may be about any heartbeat.
        if (before.is_member && lost == 1 && !joins) || self.focus == Some(MEMBER_STAYS) {
            self.count(MEMBER_STAYS);
        }
        let answer = match response {
            Ok(answer) => answer,
            Err(error) if joins && before.is_member && error == "FENCED_MEMBER_EPOCH" => {
                return self.rejoin_fenced(name);
            }
            Err(error) => return self.fenced(name, &error, &before),
        };
        let epoch = required(answer.epoch, "heartbeat", "epoch")?.0;
        if epoch < 0 {
            return self.fenced(name, &format!("epoch {epoch}"), &before);
        }
        let assigned = answer.assigned.flatten().map(|all| self.recognize(name, &all));
        let known = &mut self.member(name).known;
        (known.is_member, known.epoch) = (true, epoch);
        if joins || assigned.is_some() {
            known.assigned = assigned.clone().unwrap_or_default();
        }
        self.note_causes(name, &before, joins);
        let client = &mut self.member(name).client;
        if is_lost {
            (client.reported, client.lost) = (None, lost + 1);
            self.exchanges.last_mut().expect("the heartbeat was sent").remark = Some("the response is lost");
            return Ok(());
        }
        (client.epoch, client.reported, client.lost) = (epoch, Some(owned.clone()), 0);
        // A join must own nothing, so a member that still has epoch 0 takes no partition.
        if let Some(assigned) = assigned.filter(|_| epoch > 0) {
            client.before_grants.extend((!assigned.is_subset(&owned)).then_some((epoch, owned)));
            client.assigned = assigned;
        }
        self.take_assignment(name);
        Ok(())
    }

    pub(super) fn recognize(&mut self, name: Name, assigned: &BTreeSet<TopicPartition>) -> Partitions {
        let find = |name: &TopicPartition| Partition::named(name).filter(|it| self.partitions.contains(it));
        let known: Partitions = assigned.iter().filter_map(find).collect();
        if known.len() == assigned.len() {
            return known;
        }
        let other = assigned.iter().find(|it| find(it).is_none()).expect("one is unknown");
        let has_pattern = self.live.is_some_and(|live| live.sends_pattern);
        let advice = if has_pattern { " (--max-version ConsumerGroupHeartbeat=0 sends no pattern)" } else { "" };
        self.breach(
            CONVERGES,
            "a member receives a foreign partition",
            format!("{name} receives {other}, which is in none of the group's topics{advice}"),
        );
        known
    }

    /// The coordinator refuses a join because it still knows the member. So the member leaves first.
    fn rejoin_fenced(&mut self, name: Name) -> Result<(), Stop> {
        let message = format!("{name} cannot join again while it is a member, and gets FENCED_MEMBER_EPOCH");
        self.known_breach(MEMBER_STAYS, "a member cannot join again", Some(FENCED_REJOIN), message);
        self.member(name).known.is_member = false;
        self.assign()?;
        self.send_leave(name)?.ok_or(Stop::Over)?.ok();
        self.join(name)
    }

    /// The member joins again at once, because coordinators differ in whether they keep a fenced member.
    fn fenced(&mut self, name: Name, error: &str, before: &Known) -> Result<(), Stop> {
        let member = &self.members[&name];
        if !member.has_joined() {
            self.breach(MEMBER_STAYS, "a member cannot join", format!("{name} cannot join, and gets {error}"));
            // The coordinator may or may not have kept a member that it already had.
            if before.is_member {
                return Err(Stop::Over);
            }
            self.member(name).known = before.clone();
            return Ok(());
        }
        if member.known.is_member && member.client.lost <= 1 {
            let lost = if member.client.lost == 0 { "no" } else { "only one" };
            let has_lost_both = member.known.epoch > member.client.epoch
                && member.client.owned.keys().any(|partition| !member.known.assigned.contains(partition));
            let bug = (has_lost_both && error == "FENCED_MEMBER_EPOCH").then_some(FENCED_IN_REVOCATION);
            self.known_breach(
                MEMBER_STAYS,
                "a member is fenced",
                bug,
                format!("{name} gets {error}, although it has lost {lost} response"),
            );
        }
        self.join(name)
    }

    fn take_assignment(&mut self, name: Name) {
        for partition in self.members[&name].client.assigned.clone() {
            let grant = self.grants.len();
            if *self.member(name).client.owned.entry(partition).or_insert(grant) == grant {
                let previous = self.grants.iter().rfind(|(granted, _)| *granted == partition);
                if previous.is_some_and(|(_, other)| *other != name && self.members[other].known.is_member) {
                    self.count(ONE_OWNER);
                }
                self.grants.push((partition, name));
            }
            if let Some((other, _)) = self.members.iter().find(|(other, it)| **other != name && it.owns(partition)) {
                let message = format!("{name} has {}, which {other} has not released", partition.name());
                self.breach(ONE_OWNER, "a partition has two owners", message);
            }
        }
    }

    pub(super) fn leave(&mut self, name: Name) -> Result<(), Stop> {
        // A coordinator may compute the next assignment while it removes the member.
        let was_member = std::mem::take(&mut self.member(name).known.is_member);
        self.assign()?;
        match self.send_leave(name)? {
            None => self.member(name).known.is_member = was_member,
            Some(Err(error)) if was_member => {
                self.breach(
                    MEMBER_STAYS,
                    "a member cannot leave",
                    format!("{name} is a member, but gets {error} when it leaves"),
                );
                return Err(Stop::Over);
            }
            Some(_) => self.member(name).client = Client::default(),
        }
        if was_member && !self.members[&name].known.is_member {
            self.count(situations::LEFT);
        }
        self.check_offsets()
    }

    /// Counts what a member's heartbeat has changed since `before`.
    fn count_heartbeat(&mut self, name: Name, before: &Known, joins: bool, is_lost: bool) {
        let Known { topics, owned, .. } = &self.members[&name].known;
        let has_released = !joins && !before.owned.is_subset(owned);
        let all = [
            (joins, situations::REJOINED),
            (is_lost, situations::RESPONSE_LOST),
            (*topics != before.topics && !topics.is_empty(), situations::SUBSCRIBED),
            (*topics != before.topics && topics.is_empty(), situations::UNSUBSCRIBED),
            (has_released && !owned.is_subset(&before.assigned), situations::RELEASED_IN_PART),
        ];
        self.count_each(all);
    }

    pub(super) fn expire(&mut self, name: Name) -> Result<(), Stop> {
        self.member(name).known.is_member = false;
        self.assign()?;
        self.member(name).known.is_member =
            !self.cause("expire", MEMBER_STAYS, &json!({ "timer": "session", "member": name }))?;
        if !self.members[&name].known.is_member {
            self.count(EXPIRY);
        }
        self.check_offsets()
    }

    /// Lets the members release and heartbeat in rounds, until a round changes nothing and the assignment is complete.
    pub(super) fn settle(&mut self) -> Result<(), Stop> {
        let live: Vec<_> = Name::VARIANTS.iter().copied().filter(|name| self.members[name].known.is_member).collect();
        if live.is_empty() {
            return Ok(());
        }
        let snapshot = |group: &Self| -> Vec<_> {
            group.members.values().map(|it| (it.known.owned.clone(), it.client.assigned.clone())).collect()
        };
        let (start, mut rounds, mut was_quiet) = (Instant::now(), 0, false);
        let problem = loop {
            let (before, shown) = (snapshot(self), self.exchanges.len());
            for &name in &live {
                self.member(name).release();
                self.heartbeat(name, false)?;
                self.end_step()?;
            }
            let is_quiet = before == snapshot(self);
            if is_quiet && was_quiet && self.exchanges.len() == shown + live.len() {
                // A report shows only the first of the idle rounds.
                self.exchanges.truncate(shown);
            }
            (was_quiet, rounds) = (is_quiet, rounds + 1);
            let problem = if is_quiet { self.misassigned() } else { Some("the assignments keep changing".to_owned()) };
            // Balance is no promise. But without this wait, a broker that delays its assignments would move little.
            let is_idle = |it: &Member| {
                it.client.owned.is_empty()
                    && self.partitions.iter().filter(|own| it.wants(**own)).count() >= Name::VARIANTS.len()
            };
            let has_idle = self.members.values().any(is_idle);
            if problem.is_none() && !has_idle {
                self.outcome.played.slowest = self.outcome.played.slowest.max(start.elapsed());
            }
            let awaits_more = has_idle && start.elapsed() < self.patience.min(ASSIGNMENT_DELAY);
            if (problem.is_none() && !awaits_more) || (rounds >= ROUNDS && start.elapsed() >= self.patience) {
                break problem;
            }
            if is_quiet || rounds >= ROUNDS {
                std::thread::sleep(PAUSE.min(self.patience / 50));
            }
        };
        self.count(CONVERGES);
        problem.map_or(Ok(()), |problem| {
            self.breach(
                CONVERGES,
                "the group does not converge",
                format!("after {rounds} rounds of heartbeats, {problem}"),
            );
            // A broker would take its whole time for every further stall.
            if self.live.is_some() { Err(Stop::Stalled) } else { Ok(()) }
        })
    }

    fn misassigned(&self) -> Option<String> {
        self.partitions.iter().find_map(|&partition| {
            let shown = partition.name();
            let Some((name, owner)) = self.members.iter().find(|(_, member)| member.owns(partition)) else {
                return self.members.values().any(|it| it.wants(partition)).then(|| format!("{shown} has no owner"));
            };
            if !owner.wants(partition) {
                return Some(format!("{name} keeps {shown}, although it does not subscribe to that topic"));
            }
            let is_planned = self.target.as_ref()?.get(name).is_some_and(|own| own.contains(&partition));
            (!is_planned).then(|| format!("{name} keeps {shown}, which the target assignment gives to another member"))
        })
    }
}
