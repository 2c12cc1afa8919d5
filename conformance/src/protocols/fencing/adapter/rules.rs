//! Converts a variant's name to the rules of the reference's coordinator.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::added::{
    self, AllRules, CurrentEpoch, ReferenceRules, RevocationSent, StaticLeave, StaticRejoin,
};
use fencepost_fixtures::variants::{self, CommitCheck, FencingRules, Release, UnrevokedExit};
use fencepost_reference::coordinator::{self as reference, AddedRules, Mutation, Rules};

use crate::protocols::adapter::{Unavailable, base_name, changed_rules, mutant};

const DEFAULT: &str = "kafka-4.4";

fn find(variant: Option<&str>) -> Result<AllRules<FencingRules, added::FencingRules>, Unavailable> {
    changed_rules(Protocol::Fencing, variant.unwrap_or(DEFAULT), |variant| match variant.rules {
        variants::Rules::Fencing(released) => Some(AllRules { released, added: added::FencingRules::of(variant.name) }),
        _ => None,
    })
}

/// The rules of `variant`, with the mutant `slip`.
pub(super) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<Rules, Unavailable> {
    let mutation = mutant(Mutation::ALL, slip)?;
    let own = ReferenceRules::of(Protocol::Fencing, base_name(variant.unwrap_or(DEFAULT)));
    Ok(Rules { mutation, ..rules_of(find(variant)?.released, own) })
}

/// The rules of `variant` that [`Rules`] cannot hold.
pub(super) fn added(variant: Option<&str>) -> Result<AddedRules, Unavailable> {
    let AllRules { released, added } = find(variant)?;
    // `heartbeat_fields` is a rule of the client, whose requests are in the trace.
    let added::FencingRules { revocation_sent, current_epoch, static_rejoin, static_leave, heartbeat_fields: _ } =
        added;
    Ok(AddedRules {
        ownership_while_behind: current_epoch == CurrentEpoch::CheckedWhileBehind,
        ownership_while_revoking: current_epoch == CurrentEpoch::CheckedWhileRevoking,
        repeats_revocation: revocation_sent == RevocationSent::UntilRevoked,
        repeated_static_join: Some(static_rejoin == StaticRejoin::Accepted),
        leave_keeps_epochs: static_leave == StaticLeave::KeepsEpochs,
        ignores_interval: !released.assignment_delay || released.release < Release::V4_3,
    })
}

fn rules_of(fencing: FencingRules, own: ReferenceRules) -> Rules {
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
    Rules { commit_check, unrevoked_exit, replay_checks, record_format, ..release }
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
