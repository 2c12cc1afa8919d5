//! Converts a variant's name to the rules of the reference's brokers.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::controller::ControllerRules;
use fencepost_fixtures::variants::gaps::GapRules;
use fencepost_fixtures::variants::reference::FollowerRules;
use fencepost_fixtures::variants::tiering::TieringRules;
use fencepost_fixtures::variants::{
    AnsweredEpoch, BatchCut, EpochMark, FutureReplica, KnownRecord, LateAnswer, RemoteState, ReplicationRules,
    RequestEpoch, TruncationRule,
};
use fencepost_fixtures::variants::{FutureMark, MovedEpoch, WatermarkCheck};
use fencepost_reference::replica::administration::ControllerFixes;
use fencepost_reference::replica::broker::Broker;
use fencepost_reference::replica::gaps::GapFixes;
use fencepost_reference::replica::message::EpochRequestVersion;
use fencepost_reference::replica::rules as reference;
use fencepost_reference::replica::slip::Slip;
use fencepost_reference::replica::tiering::{TierBug, TierFixes};
use serde::Deserialize;

use crate::protocols::adapter::{Designs, Unavailable, bugs, mutant};

/// The variant to use if none is named.
const DEFAULT: &str = "proposal-kept";

#[derive(Clone, Copy, Deserialize)]
struct Table {
    #[serde(flatten)]
    rules: ReplicationRules,
    #[serde(flatten)]
    follower: FollowerRules,
    #[serde(flatten)]
    gaps: GapRules,
    #[serde(flatten)]
    controller: ControllerRules,
    #[serde(flatten)]
    tiering: TieringRules,
}

fn find(variant: Option<&str>) -> Result<Table, Unavailable> {
    static DESIGNS: Designs<Table> = Designs::new(Protocol::Replication);
    DESIGNS.rules(variant.unwrap_or(DEFAULT))
}

/// The rules of `variant`, with the mutant `slip`.
pub(super) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<reference::Rules, Unavailable> {
    let Table { rules, follower: own, .. } = find(variant)?;
    let slip = slip.filter(|name| name.parse::<TierBug>().is_err());
    Ok(reference::Rules { slip: mutant(Slip::ALL, slip)?, ..of_broker(&rules, own) })
}

/// Gives the broker the rules of `variant` that [`reference::Rules`] cannot hold.
pub(super) fn set_added(broker: &mut Broker, variant: Option<&str>) -> Result<(), Unavailable> {
    let Table { rules, gaps, .. } = find(variant)?;
    broker.set_gap_fixes(GapFixes {
        keeps_epoch_starts: gaps.keeps_epoch_starts,
        discards_unchecked_log: gaps.discards_unchecked_log,
        isr_needs_log_start: gaps.isr_needs_log_start,
        clamps_watermark: gaps.clamps_watermark,
        checkpoints_log_start: gaps.checkpoints_log_start,
    });
    // `follower_state` needs a fetch of two steps, which no trace has. `of_controller` reads the last rule.
    let ReplicationRules { moved_epoch, future_mark, watermark_check, .. } = rules;
    broker.set_move_rules(reference::MoveRules {
        keeps_empty_epoch: moved_epoch == MovedEpoch::Kept,
        marks_every_truncation: future_mark == FutureMark::EveryTruncation,
    });
    broker.set_watermark_recheck(watermark_check == WatermarkCheck::AtOnce);
    Ok(())
}

/// The fixes for tiered storage in `variant`. `repeats_bootstrap` needs a crash within a step, which no trace has.
pub(super) fn of_tier(variant: Option<&str>, slip: Option<&str>) -> Result<TierFixes, Unavailable> {
    let rules = find(variant)?.tiering;
    Ok(TierFixes {
        bugs: bugs(variant, slip),
        downloads_first: rules.downloads_first,
        restores_producers: rules.restores_producers,
        finds_covering_segment: rules.finds_covering_segment,
        forgets_deleted_uploads: rules.forgets_deleted_uploads,
        reads_within_epochs: rules.reads_within_epochs,
        truncates_uploaded_offset: rules.truncates_uploaded_offset,
        truncates_local_start: rules.truncates_local_start,
        keeps_tiered_history: rules.keeps_tiered_history,
        followers_drop_remote_range: rules.followers_drop_remote_range,
        waits_for_log_start: rules.waits_for_log_start,
        counts_offsets_once: rules.counts_offsets_once,
        counts_tiers_once: rules.counts_tiers_once,
        skips_empty_tier: rules.skips_empty_tier,
        reports_full_tier: rules.reports_full_tier,
        keeps_local_records: rules.keeps_local_records,
        rechecks_uploads: rules.rechecks_uploads,
    })
}

/// The controller's rules in `variant`. The others are those of brokers that the controller model has abstracted.
pub(super) fn of_controller(variant: Option<&str>) -> Result<ControllerFixes, Unavailable> {
    let Table { rules: shared, controller: rules, .. } = find(variant)?;
    Ok(ControllerFixes {
        removed_leaves_elr: rules.removed_leaves_elr,
        lost_disk_leaves_elr: rules.lost_disk_leaves_elr,
        elr_drains: rules.elr_drains,
        minimum_raises_epoch: rules.minimum_raises_epoch,
        clearing_keeps_last_leader: rules.clearing_keeps_last_leader,
        last_member_is_remembered: rules.last_member_is_remembered,
        clearing_updates_index: rules.clearing_updates_index,
        deletion_updates_index: rules.deletion_updates_index,
        reassigns_from_original: rules.reassigns_from_original,
        election_completes_reassignment: rules.election_completes_reassignment,
        disk_failure_delays_unfencing: rules.disk_failure_delays_unfencing,
        offline_replica_is_ineligible: rules.offline_replica_is_ineligible,
        rejection_raises_epoch: shared.rejection_raises_epoch,
        added_leaves_elr: rules.added_leaves_elr,
        recreated_replica_leaves_elr: rules.recreated_replica_leaves_elr,
        clearing_keeps_one_eligible: rules.clearing_keeps_one_eligible,
    })
}

fn of_broker(rules: &ReplicationRules, own: FollowerRules) -> reference::Rules {
    use EpochRequestVersion::{V0, V1, V2, V3, V4};
    let told = rules.answered_epoch == AnsweredEpoch::Told;
    let fenced = rules.request_epoch == RequestEpoch::Current;
    // The highest OffsetsForLeaderEpoch version that the broker accepts. It may send a lower one.
    let understands = match rules.truncation {
        TruncationRule::HighWatermark | TruncationRule::Kip101 => V0,
        TruncationRule::Kip279 if fenced || !told => V3,
        TruncationRule::Kip279 => V1,
        TruncationRule::OnFetch => V4,
    };
    let sends = match (told, fenced) {
        (false, _) => V0,
        (true, false) => V1,
        (true, true) if rules.truncation == TruncationRule::OnFetch => V4,
        (true, true) => V2,
    };
    reference::Rules {
        truncation: match rules.truncation {
            TruncationRule::HighWatermark => reference::Truncation::HighWatermark,
            TruncationRule::Kip101 => reference::Truncation::LeaderOffset,
            TruncationRule::Kip279 => reference::Truncation::EpochExchange,
            TruncationRule::OnFetch => reference::Truncation::OnFetch,
        },
        epoch_mark: match rules.epoch_mark {
            EpochMark::FirstAppend => reference::EpochMark::AtFirstAppend,
            EpochMark::Election => reference::EpochMark::AtElection,
        },
        fencing: match rules.request_epoch {
            RequestEpoch::None => reference::Fencing::None,
            RequestEpoch::Expected => reference::Fencing::ExpectedEpoch,
            RequestEpoch::Current => reference::Fencing::CurrentEpoch,
        },
        understands,
        sends,
        reply_match: match rules.late_answer {
            LateAnswer::ByOffset => reference::ReplyMatch::Offset,
            LateAnswer::ByOffsetAndEpoch => reference::ReplyMatch::OffsetAndEpoch,
        },
        appended: if own.stops_at_later_epoch && rules.truncation == TruncationRule::OnFetch {
            reference::Appended::UpToOwnEpoch
        } else {
            reference::Appended::All
        },
        remote_state: match rules.remote_state {
            RemoteState::NewLeader => reference::RemoteState::Kept,
            RemoteState::SkippedEpoch => reference::RemoteState::KeptIfNext,
            RemoteState::NewEpoch => reference::RemoteState::Forgotten,
        },
        pending_proposal: match rules.known_record {
            KnownRecord::DropsProposal => reference::PendingProposal::Forgotten,
            KnownRecord::KeepsProposal => reference::PendingProposal::Kept,
        },
        batch_cut: match rules.batch_cut {
            BatchCut::Target => reference::BatchCut::Target,
            BatchCut::BatchBase => reference::BatchCut::ActualCut,
        },
        future: match rules.future_replica {
            FutureReplica::Asks => reference::FutureReplica::EpochExchange,
            FutureReplica::CurrentsOffset => reference::FutureReplica::MarkOnly,
            FutureReplica::AsksOnce => reference::FutureReplica::LeaderOffset,
        },
        slip: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_references_named_rules_match_the_variant_table() {
        for variant in reference::ReplicationRules::ALL {
            let (name, rules) = (variant.name(), variant.rules());
            assert_eq!(of(Some(name), None).unwrap(), rules, "{name}");
            let (added, implied) = (find(Some(name)).unwrap().rules, reference::MoveRules::implied_by(&rules));
            assert_eq!(added.moved_epoch == MovedEpoch::Kept, implied.keeps_empty_epoch, "{name}");
            assert_eq!(added.future_mark == FutureMark::EveryTruncation, implied.marks_every_truncation, "{name}");
        }
    }
}
