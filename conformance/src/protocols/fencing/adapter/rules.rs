//! Converts a variant's name to the rules of the reference's coordinator.

use fencepost_fixtures::variants::reference::CoordinatorRules;
use fencepost_fixtures::variants::{
    CommitCheck, CurrentEpoch, FencingRules, Release, RevocationSent, StaticLeave, StaticRejoin, UnrevokedExit,
};
use fencepost_fixtures::{Design, Protocol};
use fencepost_reference::coordinator::{
    self as reference, EmptyGroup, EpochZero, FullGroup, InstanceMapping, PreferredAssignor, Rules,
};
use serde::Deserialize;

use crate::protocols::adapter::{self, Unavailable, checked_bugs, design_in, mutants_in};
use crate::protocols::same_names;
use crate::targets::Settings;

pub(super) const DEFAULT: &str = "kafka-4.4";

#[derive(Clone, Copy, Deserialize)]
struct Table {
    #[serde(flatten)]
    shared: FencingRules,
    #[serde(flatten)]
    own: CoordinatorRules,
}

fn find(design: &Design) -> Result<Table, Unavailable> {
    let table: Table = adapter::rules_of(Protocol::Fencing, design)?;
    if table.shared.assignor_offload {
        return Err(Unavailable::Variant("only the model runs the assignor in the background".to_owned()));
    }
    Ok(table)
}

/// The rules and the mutants that the settings ask for.
pub fn of(settings: Settings<'_>) -> Result<Rules, Unavailable> {
    let rules = rules_of(find(&design_in(settings, DEFAULT))?);
    Ok(Rules { bugs: checked_bugs(mutants_in(settings))?, ..rules })
}

/// The rules after a fail-over from a coordinator with the rules `now` to the variant `next`. That names only a line of
/// releases, so within the line of the design `own`, the fixes of its patch release stay.
pub(super) fn after_fail_over(now: &Rules, own: &Design, next: &str) -> Result<Rules, Unavailable> {
    let (next, own) = (find(&Design::variant(next))?, find(own)?);
    let patched = rules_of(if own.shared.release == next.shared.release { own } else { next });
    Ok(Rules {
        epoch_zero: patched.epoch_zero,
        full_group: patched.full_group,
        empty_group: patched.empty_group,
        instance_mapping: patched.instance_mapping,
        preferred_assignor: patched.preferred_assignor,
        // The replayer adjusts a trace to the first group epoch only once. So keep that epoch, even if the new
        // coordinator creates the group.
        first_group_epoch: now.first_group_epoch,
        // The proposed fixes and the bugs stay.
        ownership_while_behind: now.ownership_while_behind,
        ownership_while_revoking: now.ownership_while_revoking,
        repeats_revocation: now.repeats_revocation,
        leave_keeps_epochs: now.leave_keeps_epochs,
        bugs: now.bugs,
        ..rules_of(next)
    })
}

/// The client's rules are left out, because a trace's requests already follow them. No write fails in a trace, so
/// `revert_restarts_timers` is left out too.
fn rules_of(table: Table) -> Rules {
    let Table { shared: fencing, own } = table;
    let release = match fencing.release {
        Release::V4_0 => Rules::kafka_4_0(),
        Release::V4_2 => Rules::kafka_4_2(),
        Release::V4_3 => Rules::kafka_4_3(),
        Release::V4_4 => Rules::kafka_4_4(),
    };
    let commit_check = same_names!(fencing.commit_check, CommitCheck => reference::CommitCheck:
        None, Strict, RevocationEpoch, AssignmentEpoch, AssignmentEpochOwned);
    let unrevoked_exit =
        same_names!(fencing.unrevoked_exit, UnrevokedExit => reference::UnrevokedExit: EpochBumped, EpochKept);
    let replay_checks =
        if own.loads_any_compacted_log { Rules::assignment_epoch_owned().replay_checks } else { release.replay_checks };
    // An older release needs the records of KIP-1251 to run its check.
    let reads_epochs = matches!(fencing.commit_check, CommitCheck::AssignmentEpoch | CommitCheck::AssignmentEpochOwned);
    let record_format = if reads_epochs { Rules::kafka_4_3().record_format } else { release.record_format };
    Rules {
        commit_check,
        unrevoked_exit,
        replay_checks,
        record_format,
        epoch_zero: if fencing.epoch_zero_rejoins { EpochZero::Rejoins } else { EpochZero::Ordinary },
        full_group: if fencing.full_group_takes_successor {
            FullGroup::TakesSuccessors
        } else {
            FullGroup::RefusesSuccessors
        },
        empty_group: if fencing.empty_group_catches_up { EmptyGroup::CatchesUp } else { EmptyGroup::LagsBehind },
        instance_mapping: if own.forgets_instance_id { InstanceMapping::OldRemoved } else { InstanceMapping::OldKept },
        preferred_assignor: if own.assignor_raises_epoch {
            PreferredAssignor::BumpsGroupEpoch
        } else {
            PreferredAssignor::WaitsForBump
        },
        assignment_delay: fencing.assignment_delay && release.assignment_delay,
        refuses_other_instance_id: own.refuses_other_instance_id,
        repeated_static_join: fencing.static_rejoin == StaticRejoin::Accepted,
        ownership_while_behind: fencing.current_epoch == CurrentEpoch::CheckedWhileBehind,
        ownership_while_revoking: fencing.current_epoch == CurrentEpoch::CheckedWhileRevoking,
        repeats_revocation: fencing.revocation_sent == RevocationSent::UntilRevoked,
        leave_keeps_epochs: fencing.static_leave == StaticLeave::KeepsEpochs,
        ..release
    }
}
