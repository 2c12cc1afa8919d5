//! Converts a variant's name to the rules of the reference's coordinator.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::reference::CoordinatorRules;
use fencepost_fixtures::variants::{CommitCheck, FencingRules, Release, UnrevokedExit};
use fencepost_fixtures::variants::{CurrentEpoch, RevocationSent, StaticLeave, StaticRejoin};
use fencepost_reference::coordinator::{
    self as reference, AddedRules, EmptyGroup, EpochZero, FullGroup, InstanceMapping, Mutation, PreferredAssignor,
    Rules,
};

use crate::protocols::adapter::{Designs, Unavailable, bugs, mutant};

const DEFAULT: &str = "kafka-4.4";

#[derive(Clone, Copy, serde::Deserialize)]
struct Table {
    #[serde(flatten)]
    rules: FencingRules,
    #[serde(flatten)]
    own: CoordinatorRules,
}

fn find(variant: Option<&str>) -> Result<Table, Unavailable> {
    static DESIGNS: Designs<Table> = Designs::new(Protocol::Fencing);
    DESIGNS.rules(variant.unwrap_or(DEFAULT))
}

/// The rules of `variant`, with the mutant `slip`.
pub(crate) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<Rules, Unavailable> {
    Ok(Rules { mutation: mutant(Mutation::ALL, slip)?, ..rules_of(find(variant)?) })
}

/// The rules after a fail-over to the variant `next`. That names only a line of releases, so within the line of the
/// design `own`, the fixes of its patch release stay.
pub(super) fn after_fail_over(own: Option<&str>, next: &str, slip: Option<&str>) -> Result<Rules, Unavailable> {
    let rules = of(Some(next), slip)?;
    if find(own)?.rules.release != find(Some(next))?.rules.release {
        return Ok(rules);
    }
    let Rules { epoch_zero, full_group, empty_group, instance_mapping, preferred_assignor, .. } = of(own, None)?;
    Ok(Rules { full_group, epoch_zero, empty_group, instance_mapping, preferred_assignor, ..rules })
}

/// The rules of `variant` that [`Rules`] cannot hold.
pub(super) fn added(variant: Option<&str>) -> Result<AddedRules, Unavailable> {
    let rules = find(variant)?.rules;
    // `heartbeat_fields` is a rule of the client, whose requests are in the trace. `rules_of` reads the last three.
    let FencingRules { revocation_sent, current_epoch, static_rejoin, static_leave, .. } = rules;
    Ok(AddedRules {
        ownership_while_behind: current_epoch == CurrentEpoch::CheckedWhileBehind,
        ownership_while_revoking: current_epoch == CurrentEpoch::CheckedWhileRevoking,
        repeats_revocation: revocation_sent == RevocationSent::UntilRevoked,
        repeated_static_join: Some(static_rejoin == StaticRejoin::Accepted),
        leave_keeps_epochs: static_leave == StaticLeave::KeepsEpochs,
        ignores_interval: !rules.assignment_delay || rules.release < Release::V4_3,
        downgrades: false,
        downgrade_checks_target: rules.release >= Release::V4_3,
        bugs: bugs(variant, None),
    })
}

fn rules_of(table: Table) -> Rules {
    let Table { rules: fencing, own } = table;
    let release = match fencing.release {
        Release::V4_0 => Rules::kafka_4_0(),
        Release::V4_2 => Rules::kafka_4_2(),
        Release::V4_3 => Rules::kafka_4_3(),
        Release::V4_4 => Rules::kafka_4_4(),
    };
    let commit_check = match fencing.commit_check {
        CommitCheck::None => reference::CommitCheck::None,
        CommitCheck::Strict => reference::CommitCheck::Strict,
        CommitCheck::RevocationEpoch => reference::CommitCheck::RevocationEpoch,
        CommitCheck::AssignmentEpoch => reference::CommitCheck::AssignmentEpoch,
        CommitCheck::AssignmentEpochOwned => reference::CommitCheck::AssignmentEpochOwned,
    };
    let unrevoked_exit = match fencing.unrevoked_exit {
        UnrevokedExit::EpochBumped => reference::UnrevokedExit::EpochBumped,
        UnrevokedExit::EpochKept => reference::UnrevokedExit::EpochKept,
    };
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
        ..release
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_references_named_rules_match_the_variant_table() {
        for (name, rules) in [
            ("kafka-4.0", Rules::kafka_4_0()),
            ("kafka-4.2", Rules::kafka_4_2()),
            ("kafka-4.3", Rules::kafka_4_3()),
            ("kafka-4.4", Rules::kafka_4_4()),
            ("no-fencing", Rules::no_fencing()),
            ("revocation-epoch-bumped", Rules::revocation_epoch_bumped()),
            ("revocation-epoch-kept", Rules::revocation_epoch_kept()),
            ("assignment-epoch-owned", Rules::assignment_epoch_owned()),
        ] {
            assert_eq!(of(Some(name), None).unwrap(), rules, "{name}");
        }
    }
}
