//! The fencing bounds that users can change, and their limits.

use fencepost_terms::variants::{FencingRules, Release};

use crate::bounds::Bounds;
use crate::fail_over::MISSING;
use crate::harness::events::Event;
use crate::mutant::Mutant;
use crate::{Fencing, Setting};
use fencepost_engine::harness::tunable::{Tunable, mutants};
use fencepost_engine::keys::{Key, positive, require, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;

const RELEASES: [(&str, Option<Release>); 5] = [
    ("none", None),
    ("4.0", Some(Release::V4_0)),
    ("4.2", Some(Release::V4_2)),
    ("4.3", Some(Release::V4_3)),
    ("4.4", Some(Release::V4_4)),
];

impl Tunable for Fencing {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = FencingRules;

    const FIXED: &'static str = super::FIXED;

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let Bounds { commits, leaves, statics, fail_overs, .. } = *bounds;
        vec![
            Key::number("members", &mut bounds.members, 1..=3, "Consumers in the group")
                .counts(Noun::Member)
                .limits(&[Noun::Consumer]),
            Key::number("partitions", &mut bounds.topics.t, 1..=4, "Partitions of topic t").counts(Noun::Partition),
            Key::number("other_partitions", &mut bounds.topics.u, 0..=3, "Partitions of a second topic, u")
                .counts(Noun::Partition),
            Key::number("targets", &mut bounds.targets, 0..=7, "Changes of the target assignment")
                .counts(Noun::NewTarget),
            Key::number("commits", &mut bounds.commits, 0..=15, "Offset commits per member").counts(Noun::Commit),
            Key::flag("wide_commits", &mut bounds.wide_commits, "A commit covers all of the member's partitions")
                .only_with("commits|transactions"),
            Key::flag("answers", &mut bounds.answers, "Commits get responses").only_with("commits|transactions"),
            Key::number("give_ups", &mut bounds.give_ups, 0..=15, "Heartbeat timeouts per member")
                .fault(Event::HeartbeatTimeout, "heartbeat timeouts"),
            Key::number("commit_give_ups", &mut bounds.commit_give_ups, 0..=15, "Commit timeouts per member")
                .fault(Event::CommitTimeout, "commit timeouts")
                .needs(commits > 0, "commits, and a client rule that waits for their responses"),
            Key::flag("assign_step", &mut bounds.assign_step, "Taking a new partition is a separate step"),
            Key::number("fetches", &mut bounds.fetches, 0..=15, "Offset fetches per member"),
            Key::number("transactions", &mut bounds.transactions, 0..=15, "Transactions of member a")
                .counts(Noun::Transaction),
            Key::number("fail_overs", &mut bounds.fail_overs, 0..=15, "Coordinator fail-overs")
                .fault(Event::FailOver, "coordinator fail-overs"),
            Key::number("sessions", &mut bounds.sessions, 0..=6, "Session timeouts")
                .fault(Event::SessionTimeout, "session timeouts of live members"),
            Key::number("rebalances", &mut bounds.rebalances, 0..=6, "Rebalance timeouts")
                .fault(Event::RebalanceTimeout, "rebalance timeouts")
                .needs(true, "a member that must revoke a partition"),
            Key::number("leaves", &mut bounds.leaves, 0..=6, "Leaves per member")
                .fault(Event::Leave, "members leaving"),
            Key::number("returns", &mut bounds.returns, 0..=6, "Rejoins per member after a leave")
                .fault(Event::Return, "rejoining after a leave")
                .needs(leaves > 0, "leaves"),
            Key::number("crashes", &mut bounds.crashes, 0..=1, "Crashes of member a")
                .fault(Event::Crash, "member crashes"),
            Key::number("restarts", &mut bounds.restarts, 0..=3, "Restarts per static member, with a new id")
                .fault(Event::Restart, "restarts of static members")
                .needs(statics != 0, "a static member that leaves or crashes"),
            Key::number("subscriptions", &mut bounds.subscriptions, 0..=13, "Subscription changes of member a")
                .fault(Event::Subscribe, "subscription changes"),
            Key::flag("interval", &mut bounds.interval, "A new target waits for the assignment interval")
                .kafka_as("group.consumer.assignment.interval.ms", positive),
            Key::set("statics", &mut bounds.statics, &["a", "b", "c"], "The static members"),
            Key::number("outside", &mut bounds.outside, 0..=3, "Members that have not joined at the start"),
            Key::flag("stuck", &mut bounds.stuck, "Member a never revokes a partition")
                .fault(Event::Stuck, "a member that never revokes")
                .needs(true, "a target that takes a partition from member a"),
            Key::choice("other", &mut bounds.other, RELEASES, "A second release that the coordinator can fail over to")
                .fault(Event::FailOverToOtherRelease, "a fail-over to another release")
                .needs(fail_overs > 0, "fail_overs"),
            Key::number("max_size", &mut bounds.max_size, 0..=4, "Maximum group size, or 0 for no limit")
                .kafka("group.consumer.max.size")
                .fault(Event::JoinRejected, "a full group")
                .needs(true, "more members than max_size"),
            Key::flag("grip", &mut bounds.grip, "Track which partitions a client has owned without a break"),
            Key::flag(
                "settles",
                &mut bounds.settles,
                "Convergence is checked at rest, even if further events are allowed",
            ),
            Key::flag(
                "surviving_writes",
                &mut bounds.surviving_writes,
                "A write can survive a fail-over that fails its request",
            )
            .only_with("fail_overs"),
            Key::flag(
                "failed_writes",
                &mut bounds.failed_writes,
                "Instead of a fail-over, a write can fail and be reverted",
            )
            .only_with("fail_overs"),
        ]
    }

    fn validate(bounds: &Bounds, mutant: Mutant) -> Result<(), String> {
        let Bounds { members, targets, leaves, subscriptions, give_ups, .. } = *bounds;
        within("partitions + other_partitions", bounds.topics.count(), 1..=4)?;
        within("the number of member ids, members * (1 + restarts),", bounds.slots(), 1..=4)?;
        within("outside", bounds.outside, 0..=members)?;
        require(bounds.statics >> members == 0, "statics names a member that does not exist")?;
        if bounds.max_size > 0 {
            within("max_size", bounds.max_size, members - bounds.outside..=4)?;
        }
        require(subscriptions == 0 || bounds.topics.u > 0, "subscriptions requires other_partitions of at least 1")?;
        let removals = bounds.sessions + bounds.rebalances;
        // Count the extra group epochs that timed-out heartbeats can cause. A late one can undo a leave or a
        // subscription change, and a full one can redo the latter.
        let late = if leaves + subscriptions > 0 { 2 * give_ups } else { 0 };
        // `Mutant::RefusalBumps` also raises the group epoch at each rejected heartbeat, and every fault can cause one.
        let faults = 2 * give_ups + bounds.fail_overs + bounds.returns + bounds.restarts;
        let rejections = if mutant == Mutant::RefusalBumps { members * faults + removals + bounds.outside } else { 0 };
        let per_member = 1 + leaves + bounds.returns + bounds.restarts + late;
        within(
            "the highest group epoch, which rises with each target, join, leave, timeout and subscription change,",
            (members * per_member + targets + 2 * removals + subscriptions).saturating_add(rejections),
            1..=MISSING.cast_unsigned() - 1,
        )?;
        // A leave request that arrives after the member's return removes it a second time.
        let departures = leaves + leaves.min(bounds.returns);
        let losses = targets.div_ceil(2) + removals + departures + subscriptions + give_ups + bounds.fail_overs;
        within(
            "with grip, the number of times that a member can lose a partition",
            losses * u8::from(bounds.grip),
            0..=bounds.grip_bits(0),
        )
    }

    fn rebuilt(&self, _: &'static str, rules: Self::Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}
