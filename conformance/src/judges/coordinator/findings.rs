//! Recognizes Kafka's own zombie commits by their causes.
//!
//! Kafka accepts any commit with the current member epoch, and three kinds of heartbeat let a member give up a partition
//! without a new epoch. Any other commit of a former owner is a breach, also with the current epoch.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::Design;

use super::commits::Commit;
use super::group::Group;
use super::history::{Name, Partition};
use super::members::Known;
use super::{FORMER_OWNER_REFUSED, KIP_1251};
use crate::replay::bugs::fixes;

pub const SECOND_REVOCATION: &str = "zombie-commit";
pub const SMALLER_SUBSCRIPTION: &str = "late-commit-after-smaller-subscription";
pub const REJOIN: &str = "commit-after-rejoin";
pub const FENCED_REJOIN: &str = "KAFKA-19233";
/// Until this change, the response with a second revocation also has a new epoch. If it is lost, the member is fenced.
pub const FENCED_IN_REVOCATION: &str = "KAFKA-19974";

/// The finding for each partition that a member has given up in its current epoch, or in the heartbeat that began it.
pub(super) type Excuses = BTreeMap<Partition, &'static str>;

/// The finding that explains why a heartbeat has kept the epoch, although the member no longer has `released`.
///
/// A release that lacks the finding of the smaller subscription still keeps the epoch in every second revocation.
pub fn cause(
    released: Partition,
    before: &Known,
    after: &Known,
    joins: bool,
    has_smaller: bool,
) -> Option<&'static str> {
    let is_subscribed = |partition: &Partition| after.topics.contains(&partition.topic);
    let revoked = &(&before.assigned & &after.owned) - &after.assigned;
    let revokes_again = !revoked.is_empty() && !before.owned.is_subset(&after.owned);
    if joins {
        Some(REJOIN)
    } else if revokes_again && (!has_smaller || revoked.iter().any(is_subscribed)) {
        Some(SECOND_REVOCATION)
    } else {
        (has_smaller && (revokes_again || !is_subscribed(&released))).then_some(SMALLER_SUBSCRIPTION)
    }
}

/// The bugs of the design that a history can show. Only a release has the findings, and a check of ownership fixes all three.
pub fn bugs(design: &Design) -> BTreeSet<&'static str> {
    let fix = |name: &str| *Bug::among(fixes(), name).first().expect("the index has every bug");
    let release = design.release.or_else(|| KafkaRelease::named(design.variant));
    let has_finding = |name: &&str| release >= Some(fix(name).since) && !design.has(fix(SECOND_REVOCATION));
    let findings = [SECOND_REVOCATION, SMALLER_SUBSCRIPTION, REJOIN].into_iter().filter(has_finding);
    let fixed_later = [FENCED_REJOIN, KIP_1251].into_iter().filter(|name| !design.has(fix(name)));
    findings.chain(fixed_later).chain((design.rules["release"] == "4.0").then_some(FENCED_IN_REVOCATION)).collect()
}

impl Group<'_> {
    /// Call this after each accepted heartbeat.
    pub(super) fn note_causes(&mut self, name: Name, before: &Known, joins: bool) {
        if self.members[&name].known.epoch != before.epoch {
            self.member(name).excuses.clear();
        }
        let after = &self.members[&name].known;
        let bugs = &self.excuses.bugs;
        let has_smaller = bugs.contains(SMALLER_SUBSCRIPTION) || !bugs.contains(SECOND_REVOCATION);
        let mut found = Vec::new();
        for commit in self.commits.in_flight.keys().filter(|it| it.member == name && it.epoch == before.epoch) {
            if commit.partitions.keys().all(|partition| after.owned.contains(partition)) {
                continue;
            }
            // A heartbeat after the handover cannot have caused it.
            let taken = self.taken(commit);
            let released = commit.partitions.keys().filter(|it| !after.owned.contains(it) && !taken.contains(it));
            found.extend(released.filter_map(|&it| Some((it, cause(it, before, after, joins, has_smaller)?))));
        }
        let member = self.member(name);
        member.excuses.retain(|partition, _| !member.known.owned.contains(partition));
        for (partition, finding) in found {
            member.excuses.entry(partition).or_insert(finding);
        }
    }

    /// Judges an accepted commit for a partition that another member has received since.
    pub(super) fn judge_zombie(&mut self, commit: &Commit, partition: Partition) {
        let (name, member) = (commit.member, &self.members[&commit.member]);
        let is_current = member.known.is_member && member.known.epoch == commit.epoch;
        let finding = member.excuses.get(&partition).copied().filter(|_| is_current);
        let known = finding.map_or_default(|finding| format!(", as in Kafka's {finding}"));
        let accepted = format!("{name}'s commit for {} is accepted", partition.name());
        self.known_breach(
            FORMER_OWNER_REFUSED,
            "the commit of a former owner is accepted",
            finding,
            format!("{accepted} after another member has received it{known}"),
        );
    }
}
