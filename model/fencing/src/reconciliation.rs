//! Reconciliation: each heartbeat moves its member one step towards the target assignment (`CurrentAssignmentBuilder`;
//! `docs/protocols/fencing.md` 2.5).
//!
//! A member revokes before it advances its epoch, and receives a partition only after the previous owner has released
//! it. In this example, target epoch 3 moves t-1 from a to b. `t-1@2` means assignment epoch 2.
//!
//! ```text
//! heartbeat         member a                                 member b
//! (start)           STABLE    epoch 2  t-0@2 t-1@2           STABLE     epoch 2
//! a                 UNREVOKED epoch 2  t-0@2, pending t-1@2
//! b                                                          UNRELEASED epoch 3
//! a, owns t-0 only  STABLE    epoch 3  t-0@2
//! b                                                          STABLE     epoch 3  t-1@3
//! ```

use fencepost_terms::variants::{CommitCheck, FencingRules, Release, UnrevokedExit};

use super::Setting;
use super::coordinator::{Coordinator, Member, Phase};
use super::labels::{Label, Labels};
use super::mutant::Mutant;
use super::partitions::Partitions;

/// The inputs of a reconciliation, other than the member's own state.
#[derive(Clone, Copy, Debug)]
struct Inputs {
    /// The target epoch.
    epoch: i8,
    /// The member's target partitions. Since 4.2, they exclude topics that it does not subscribe to.
    target: Partitions,
    /// The partitions that the heartbeat reports as owned, or `None` if it omits the field.
    owned: Option<Partitions>,
    /// The partitions that no other member owns.
    free: Partitions,
    /// True if this heartbeat changed the subscription. Always false before 4.2.
    subscription_changed: bool,
    /// All partitions of the subscribed topics.
    subscribed: Partitions,
}

impl Inputs {
    /// True if the client may still own any of `partitions`.
    fn reports(&self, setting: &Setting, partitions: Partitions) -> bool {
        match self.owned {
            Some(owned) => owned.meets(partitions),
            // Clients omit the field when it is unchanged, so its absence does not confirm a release.
            // Mutant: `AbsentIsEmpty` reads an absent field as "owns nothing".
            None => !setting.bugs.has(Mutant::AbsentIsEmpty),
        }
    }
}

/// Moves the member in `slot` one step towards its target. Returns true if the member changed.
pub fn reconcile(
    coordinator: &mut Coordinator,
    setting: &Setting,
    rules: &FencingRules,
    slot: u8,
    owned: Option<Partitions>,
    subscription_changed: bool,
    labels: &mut Labels,
) -> bool {
    let index = usize::from(slot);
    let before = coordinator.members[index];
    // The target can be older than the subscription, so since 4.2 unsubscribed topics are filtered out (KAFKA-19431).
    let strips = rules.release >= Release::V4_2;
    let subscribed = setting.bounds.topics.of(before.topics);
    // Mutant: `KeepUnsubscribed` skips the filter, so the member keeps partitions of unsubscribed topics.
    let filter = strips && !setting.bugs.has(Mutant::KeepUnsubscribed);
    let target = if filter { coordinator.target[index] & subscribed } else { coordinator.target[index] };
    let mut free = !coordinator.owned_by_others(setting, slot) | coordinator.forgotten;
    // Mutant: `OwnPendingTaken` treats the member's own pending partitions as taken, which delays their return.
    if setting.bugs.has(Mutant::OwnPendingTaken) {
        free = free.minus(before.pending);
    }
    let inputs = Inputs {
        epoch: coordinator.assignment_epoch,
        target,
        owned,
        free,
        subscription_changed: subscription_changed && filter,
        subscribed,
    };
    let after = table(setting, rules, &before, &inputs, labels);
    if after == before {
        return false;
    }
    mark_change(&before, &after, labels);
    coordinator.members[index] = after;
    // Mutant: `RegrantForgetsOwner` loses the owner of a pending partition that is assigned back, so it looks free.
    if setting.bugs.has(Mutant::RegrantForgetsOwner) {
        let back = before.pending & after.assigned;
        coordinator.forgotten = coordinator.forgotten.minus(after.owned()) | back;
    }
    true
}

/// Returns the member's next state, according to its current one (`CurrentAssignmentBuilder#build`).
fn table(setting: &Setting, rules: &FencingRules, member: &Member, inputs: &Inputs, labels: &mut Labels) -> Member {
    assert!(!member.assigned.meets(member.pending), "a partition is either assigned or pending revocation");
    assert!(member.pending.is_empty() || member.phase == Phase::Unrevoked, "only UNREVOKED waits for a revocation");
    match member.phase {
        // There is a newer target, so the member starts to move towards it.
        Phase::Stable if member.epoch != inputs.epoch => {
            labels.mark(Label::StableNext);
            next(setting, rules, member, member.epoch, inputs, labels)
        }
        // The new target is delayed, but the member must already stop consuming the topics that it dropped.
        Phase::Stable if inputs.subscription_changed => {
            labels.mark(Label::StableStrip);
            strip(setting, rules, member, inputs, labels)
        }
        // The member has reached the current target.
        Phase::Stable => *member,
        // Mutant: `AckMissed` restarts the revocation for a newer target and ignores the reported partitions, so it
        // misses the client's acknowledgement.
        Phase::Unrevoked if setting.bugs.has(Mutant::AckMissed) && member.mark < inputs.epoch => {
            let mut silent = *inputs;
            silent.owned = None;
            let mut whole = *member;
            whole.assigned = member.assigned | member.pending;
            whole.pending = Partitions::NONE;
            next(setting, rules, &whole, member.epoch, &silent, labels)
        }
        // The client may still consume the pending partitions, so the member keeps its epoch and waits, even if there
        // is a newer target. Only a subscription change adds to the revocation.
        Phase::Unrevoked if inputs.reports(setting, member.pending) => {
            if inputs.subscription_changed {
                labels.mark(Label::UnrevokedStrip);
                strip(setting, rules, member, inputs, labels)
            } else {
                let newer = !member.assigned.within(inputs.target) || member.pending.meets(inputs.target);
                labels.mark(if newer { Label::UnrevokedWaitsNewer } else { Label::UnrevokedWaits });
                *member
            }
        }
        // The client has released the pending partitions, so they are free and the member can move on.
        Phase::Unrevoked => {
            labels.mark(Label::UnrevokedNext);
            // This epoch applies only if another revocation follows at once. Raising it fences commits for the
            // partitions just released. Since 4.2 it is kept (KAFKA-19974), so those commits still pass the commit
            // check.
            // If targets can be delayed, a smaller subscription starts a revocation without a new one. The target's
            // epoch must then stay above the member's, because reaching it is what fences the last revocation.
            let has_room = !(rules.assignment_delay || rules.assignor_offload) || member.epoch + 1 < inputs.epoch;
            let epoch = match rules.unrevoked_exit {
                UnrevokedExit::EpochBumped if has_room => member.epoch + 1,
                UnrevokedExit::EpochBumped | UnrevokedExit::EpochKept => member.epoch,
            };
            next(setting, rules, member, epoch, inputs, labels)
        }
        // Other members may have released the missing partitions since the last heartbeat.
        Phase::Unreleased => {
            labels.mark(Label::UnreleasedNext);
            next(setting, rules, member, member.epoch, inputs, labels)
        }
    }
}

/// Computes the member's next assignment (NEXT in `docs/protocols/fencing.md` 2.5). If the member must revoke first, it
/// gets member epoch `epoch`. Otherwise it advances to the target epoch.
fn next(
    setting: &Setting,
    rules: &FencingRules,
    member: &Member,
    epoch: i8,
    inputs: &Inputs,
    labels: &mut Labels,
) -> Member {
    let keep = member.assigned & inputs.target;
    let revoke = member.assigned.minus(inputs.target);
    let want = inputs.target.minus(keep);
    // A partition can have only one owner, so the member receives only free partitions.
    // Mutant: `GrantsAtOnce` also assigns partitions that another member still owns.
    let available = if setting.bugs.has(Mutant::GrantsAtOnce) { want } else { want & inputs.free };
    let blocked = want.minus(available);
    let mut after = *member;
    // A revocation is needed only if the client may still own the partitions. Otherwise they are dropped at once.
    // Mutant: `RevokesAtOnce` frees them without waiting for the client.
    let asked_back = inputs.reports(setting, revoke) && !setting.bugs.has(Mutant::RevokesAtOnce);
    if !revoke.is_empty() && asked_back {
        labels.mark(Label::NextRevokes);
        after.phase = Phase::Unrevoked;
        after.assigned = keep;
        after.pending = revoke;
        // The member receives nothing new and does not advance to the target epoch yet. That later change of epoch is
        // what fences its commits for the revoked partitions.
        // Mutant: `UnreleasedEarly` advances now, so those commits carry an epoch that stays valid after the handover.
        let early = setting.bugs.has(Mutant::UnreleasedEarly);
        after.set_epoch(if early { inputs.epoch } else { epoch });
        // Pending partitions keep their assignment epochs, so that the member can commit its final offsets.
        // Mutant: `PendingRenews` gives them the target epoch.
        if setting.bugs.has(Mutant::PendingRenews) {
            after.grant(revoke, inputs.epoch);
        }
    } else {
        if !revoke.is_empty() {
            labels.mark(Label::NextRevokedAlready);
        }
        if !available.is_empty() {
            labels.mark(Label::NextGrants);
        }
        if available.meets(member.pending) {
            labels.mark(Label::NextRegrants);
        }
        if !blocked.is_empty() {
            labels.mark(Label::NextBlocked);
        }
        // Nothing is left to revoke, so the member advances. It is UNRELEASED while it waits for part of its target.
        after.assigned = keep | available;
        after.pending = Partitions::NONE;
        after.phase = if blocked.is_empty() { Phase::Stable } else { Phase::Unreleased };
        after.set_epoch(inputs.epoch);
        // Only new partitions get the target epoch as their assignment epoch. This fences commits from an earlier
        // period of ownership, while in-flight commits for the kept partitions stay valid.
        let renewed = if setting.bugs.has(Mutant::GrantKeepsOld) {
            // Mutant: a partition that is released and assigned again in one step keeps its old epoch.
            available.minus(member.pending)
        } else if setting.bugs.has(Mutant::KeepRenews) {
            // Mutant: the kept partitions are renewed too, which rejects their valid commits.
            available | keep
        } else {
            available
        };
        after.grant(renewed, inputs.epoch);
    }
    after.forget_released();
    // In the `revocation-epoch-*` variants (`docs/protocols/fencing.md` 5), the coordinator records the epoch at which
    // the member last finished a revocation, and rejects commits up to that epoch.
    let revoked = member.phase == Phase::Unrevoked && after.epoch != member.epoch;
    if rules.commit_check == CommitCheck::RevocationEpoch && revoked {
        after.mark = member.epoch;
    }
    // A member that joins has revoked nothing since its first epoch, which can lag behind the group epoch.
    if rules.commit_check == CommitCheck::RevocationEpoch && member.epoch == 0 {
        after.mark = after.epoch - 1;
    }
    // Mutant: `AckMissed` records the target epoch, in order to recognise a newer target.
    if setting.bugs.has(Mutant::AckMissed) {
        after.mark = inputs.epoch;
    }
    after
}

/// Revokes the partitions of unsubscribed topics, and keeps the member epoch (STRIP in
/// `docs/protocols/fencing.md` 2.5).
fn strip(setting: &Setting, rules: &FencingRules, member: &Member, inputs: &Inputs, labels: &mut Labels) -> Member {
    assert!(member.phase != Phase::Unreleased, "an UNRELEASED member gets a whole new assignment");
    let moved = member.assigned.minus(inputs.subscribed);
    if moved.is_empty() {
        labels.mark(Label::StripNothing);
        return *member;
    }
    let mut after = *member;
    after.assigned = member.assigned.minus(moved);
    let pending = member.pending | moved;
    // If the client may still own any of them, it must confirm their release. Otherwise they are free at once.
    if inputs.reports(setting, pending) {
        labels.mark(Label::StripRevokes);
        after.phase = Phase::Unrevoked;
        after.pending = pending;
    } else {
        labels.mark(Label::StripDrops);
    }
    // Since 4.3, this step also sets the previous epoch (PR 21325). 4.2 leaves it unchanged.
    // Mutant: `NotStrippedPrevious` behaves like 4.2.
    if rules.release >= Release::V4_3 && !setting.bugs.has(Mutant::NotStrippedPrevious) {
        after.previous = after.epoch;
    }
    after.forget_released();
    after
}

fn mark_change(before: &Member, after: &Member, labels: &mut Labels) {
    labels.mark(match (before.phase, after.phase) {
        (Phase::Stable, Phase::Stable) => Label::StableToStable,
        (Phase::Stable, Phase::Unrevoked) => Label::StableToUnrevoked,
        (Phase::Stable, Phase::Unreleased) => Label::StableToUnreleased,
        (Phase::Unrevoked, Phase::Stable) => Label::UnrevokedToStable,
        (Phase::Unrevoked, Phase::Unrevoked) => Label::UnrevokedToUnrevoked,
        (Phase::Unrevoked, Phase::Unreleased) => Label::UnrevokedToUnreleased,
        (Phase::Unreleased, Phase::Stable) => Label::UnreleasedToStable,
        (Phase::Unreleased, Phase::Unrevoked) => Label::UnreleasedToUnrevoked,
        (Phase::Unreleased, Phase::Unreleased) => Label::UnreleasedToUnreleased,
    });
}
