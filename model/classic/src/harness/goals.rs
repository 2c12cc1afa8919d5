//! The paths that become traces: each way in which a commit can arrive, and each mutant's counterexample.

use crate::harness::configurations::{KAFKA, scenarios};
use crate::labels::Label::{
    self, Accepted, FencedInstance, FetchUnstable, ForUnownedPartition, FromOwner, FromZombie, GenerationStarts,
    Heartbeat, Join, Leave, MarkerAborts, MarkerCommits, MarkerKeepsLaterCommit, OldGeneration, PlainCommit,
    RebalanceTimeout, Rebalancing, SessionTimeout, StaticMemberReplaced, StaticMemberStays, Sync, TransactionalCommit,
    UnknownInstance, UnknownMember, WaitingRequestFails, WhileCompleting, WhileEmpty, WhilePreparing, WhileStable,
};
use crate::setting::Mutant;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::protocol::{Aim, Goal};

/// The end of a trace's id, the name of its bounds, the labels of its last step, and its title.
type Row = (&'static str, &'static str, &'static [Label], &'static str);

/// Each row gives a trace with a plain commit and one with a transactional commit. The title follows "a commit".
#[rustfmt::skip]
const COMMITS: &[Row] = &[
    ("owner", "eager", &[FromOwner, WhileStable, Accepted], "from the owner is accepted"),
    ("static-owner", "restart", &[FromOwner, Accepted], "from a static member is accepted"),
    ("before-rejoining", "cooperative", &[WhilePreparing, Accepted], "is accepted while the members rejoin"),
    ("during-revocation", "cooperative", &[ForUnownedPartition, Accepted], "is accepted for a partition that is being revoked"),
    ("old-generation-before-sync", "eager", &[OldGeneration, WhileCompleting], "from the previous generation is rejected before the sync"),
    ("old-generation-same-owner", "eager", &[OldGeneration, FromOwner, WhileStable], "from the owner's previous generation is rejected"),
    ("old-generation-new-owner", "eager", &[OldGeneration, FromZombie], "is rejected after an eager handover"),
    ("old-generation-next-rebalance", "eager-twice", &[OldGeneration, FromZombie, WhilePreparing], "from the old owner is rejected in the next rebalance"),
    ("revoked", "cooperative", &[OldGeneration, ForUnownedPartition], "from before a revocation is rejected"),
    ("revoked-and-reassigned", "cooperative-twice", &[OldGeneration, FromZombie], "is rejected after a cooperative handover"),
    ("left", "leave", &[UnknownMember, WhilePreparing], "with the current generation is rejected after a leave"),
    ("left-before-sync", "leave", &[UnknownMember, WhileCompleting], "from a departed member is rejected before the sync"),
    ("left-new-owner", "leave", &[UnknownMember, FromZombie], "from a departed member is rejected after the handover"),
    ("left-empty-group", "last-leave", &[UnknownMember, WhileEmpty], "is rejected after the last member has left"),
    ("left-and-returned", "last-leave", &[UnknownMember, FromZombie], "with a consumer's former member id is rejected"),
    ("static-left", "static-leave", &[UnknownInstance, WhilePreparing], "is rejected after its static member has left"),
    ("session-expired", "session-timeout", &[UnknownMember, WhilePreparing], "is rejected after a session timeout"),
    ("session-expired-new-owner", "session-timeout", &[UnknownMember, FromZombie], "from an expired member is rejected after the handover"),
    ("missed-rebalance", "rebalance-timeout", &[UnknownMember, FromZombie], "is rejected after its member missed a rebalance"),
    ("static-missed-rebalance", "static-timeout", &[OldGeneration, FromZombie], "from a static member's old generation is rejected"),
    ("replaced", "restart", &[FencedInstance, WhileStable], "from a replaced static member is rejected"),
    ("replaced-while-preparing", "restart-in-rebalance", &[FencedInstance, WhilePreparing], "from a replaced member is rejected during the joins"),
    ("replaced-before-sync", "restart-in-rebalance", &[FencedInstance, WhileCompleting], "from a replaced member is rejected before the sync"),
];

#[rustfmt::skip]
const OTHERS: &[Row] = &[
    ("commit/before-sync", "cooperative", &[PlainCommit, Rebalancing], "a commit with the new generation is rejected before the sync"),
    ("commit/standalone-empty", "standalone", &[PlainCommit, Accepted], "a commit without a member id is accepted if there is no member"),
    ("commit/standalone-stable", "standalone", &[PlainCommit, WhileStable], "a commit without a member id is rejected in a stable group"),
    ("commit/standalone-before-sync", "standalone", &[PlainCommit, WhileCompleting], "a commit without a member id is rejected before the sync"),
    ("commit/leader-epoch", "leader-epochs", &[PlainCommit, Accepted], "a fetch returns a commit's leader epoch 0"),
    ("transaction/leader-epoch", "leader-epochs", &[MarkerCommits], "a fetch returns a transaction's leader epoch 0"),
    ("transaction/before-sync", "cooperative-twice", &[TransactionalCommit, Accepted, WhileCompleting], "a transactional commit with the new generation is accepted before the sync"),
    ("transaction/commits", "offsets", &[MarkerCommits], "a transaction's offset appears when it commits"),
    ("transaction/commits-in-rebalance", "eager", &[MarkerCommits, WhileCompleting], "a transaction commits after its generation has ended"),
    ("transaction/aborts", "offsets", &[MarkerAborts], "an aborted transaction's offset is discarded"),
    ("transaction/later-commit-stays", "eager", &[MarkerKeepsLaterCommit], "a transaction does not replace a later commit"),
    ("transaction/unstable-fetch", "fetch", &[FetchUnstable], "a stable fetch fails while a transaction is open"),
    ("heartbeat/stable", "membership", &[Heartbeat, Accepted, WhileStable], "a heartbeat succeeds in a stable group"),
    ("heartbeat/rebalancing", "membership", &[Heartbeat, Rebalancing], "a heartbeat reports a rebalance"),
    ("heartbeat/removed", "membership", &[Heartbeat, UnknownMember], "a removed member's heartbeat is rejected"),
    ("heartbeat/old-generation", "static-membership", &[Heartbeat, OldGeneration], "a heartbeat from an old generation is rejected"),
    ("heartbeat/replaced", "static-membership", &[Heartbeat, FencedInstance], "a replaced static member's heartbeat is rejected"),
    ("join/removed", "membership", &[Join, UnknownMember], "a removed member cannot rejoin with its old id"),
    ("join/replaced", "static-rejoin", &[Join, FencedInstance], "a replaced static member cannot rejoin"),
    ("join/replaced-while-waiting", "static-rejoin", &[StaticMemberReplaced, WaitingRequestFails, WhilePreparing], "a static member's successor fences its waiting join"),
    ("sync/rebalancing", "membership", &[Sync, Rebalancing], "a sync is rejected when the next rebalance has begun"),
    ("sync/interrupted", "static-rejoin", &[Join, WaitingRequestFails, WhileCompleting], "a new rebalance fails the waiting syncs"),
    ("sync/replaced", "static-rejoin", &[Sync, FencedInstance], "a replaced static member's sync is rejected"),
    ("leave/replaced", "static-membership", &[Leave, FencedInstance], "a replaced static member cannot remove its successor"),
    ("timeout/session", "dynamic-restart", &[SessionTimeout, GenerationStarts, WhilePreparing], "a rebalance completes when a crashed member's session expires"),
    ("timeout/static-stays", "static-timeout", &[RebalanceTimeout, StaticMemberStays], "a rebalance times out without removing a static member"),
];

/// The title of a mutant's counterexample.
fn bug(mutant: Mutant) -> &'static str {
    match mutant {
        Mutant::MemberNotChecked => "a departed member's commit is accepted",
        Mutant::InstanceNotChecked => "a replaced member's commit is accepted",
        Mutant::GenerationNotChecked => "an old generation's commit is accepted",
        Mutant::CommitWhileCompleting => "a commit is accepted before the sync",
        Mutant::CommitRefusedWhilePreparing => "a last commit before the rejoin is lost",
        Mutant::AnonymousCommit => "an outsider's commit is accepted",
        Mutant::TransactionNotChecked => "an old owner's transaction is accepted",
        Mutant::UnstableOffsetAnswered => "a new owner fetches an outdated offset",
        Mutant::MarkerWins => "a transaction replaces a later commit",
        Mutant::None | Mutant::RevocationSkipped => unreachable!("the coordinator has no bug"),
    }
}

fn goal(id: &str, configuration: &str, aim: Aim, title: &str) -> Goal {
    Goal {
        id: parsed(&format!("fencing/classic-group/model/{id}")),
        title: format!("Classic group: {title}"),
        configuration: format!("classic/{configuration}"),
        aim,
        rests_on: vec!["docs/protocols/classic-groups.md".to_owned()],
        twin: None,
    }
}

pub(crate) fn goals() -> Vec<Goal> {
    let aim = |labels: &[Label]| Aim::Label(labels.iter().map(Into::into).collect());
    let mut goals = Vec::new();
    for (folder, label, kind) in
        [("commit", PlainCommit, "commit"), ("transaction", TransactionalCommit, "transactional commit")]
    {
        for (id, bounds, labels, title) in COMMITS {
            let aim = aim(&[&[label], *labels].concat());
            goals.push(goal(
                &format!("{folder}/{id}"),
                &format!("{KAFKA}/{bounds}"),
                aim,
                &format!("a {kind} {title}"),
            ));
        }
    }
    goals.extend(
        OTHERS.iter().map(|(id, bounds, labels, title)| goal(id, &format!("{KAFKA}/{bounds}"), aim(labels), title)),
    );
    let title = "a transactional commit without a member id is not fenced";
    goals.push(goal("transaction/without-member-id", "before-kip-447/fetch", Aim::Violation("S3"), title));
    let title = "a static member that missed a rebalance commits for the new owner's partition";
    let bounds = format!("{KAFKA}/cooperative-static-timeout");
    goals.push(goal("transaction/held-twice", &bounds, Aim::Violation("S3"), title));
    for violation in scenarios().violations() {
        let (title, id) = (bug(violation.mutant), format!("mutant/{}", violation.mutant));
        let goal = goal(&id, &violation.configuration, Aim::Violation(violation.properties[0]), title);
        goals.push(Goal { twin: Some(parsed(&format!("{}-twin", goal.id))), ..goal });
    }
    goals
}
