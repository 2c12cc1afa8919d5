//! Checks that every mutant of replication is detected. Each has a *claim*: a scenario that passes without the mutant
//! and fails with it.

use fencepost_reference::replica::rules::ReplicationRules::{
    self, HighWatermark, Kip320, Kip320BelowIbp20, ProposalKept,
};
use fencepost_reference::replica::rules::Rules;
use fencepost_reference::replica::slip::Slip;

use crate::{administration, following, future, isr, leading, serving, truncating};

type Claim = fn(Rules) -> bool;

/// Returns the variant and the claim that detect a mutant.
fn broken_by(slip: Slip) -> (ReplicationRules, Claim) {
    let oracle = |claim: Claim| (ProposalKept, claim);
    let exchange = |claim: Claim| (Kip320, claim);
    let old_protocol = |claim: Claim| (Kip320BelowIbp20, claim);
    match slip {
        Slip::EpochNotMarked => exchange(truncating::s5_a_leader_with_an_empty_epoch_returns_older_epoch_ends),
        Slip::EmptyEpochKept => oracle(truncating::s6_a_follower_with_an_empty_epoch_stops_diverging),
        Slip::FutureEpochEndsAtLogEnd => oracle(serving::a_future_epoch_has_no_end),
        Slip::AnswerHasCurrentEpoch => oracle(serving::a_response_has_the_epoch_that_ends),
        Slip::FollowsOnlyNewLeader => exchange(truncating::s7_a_new_epoch_of_the_same_leader_restarts_the_follower),
        Slip::OwnEpochsIgnored | Slip::OneRound => exchange(truncating::s4_logs_agree_after_several_unclean_elections),
        Slip::NoEpochMeansHighWatermark | Slip::NoEpochBoundedByHighWatermark => {
            old_protocol(truncating::s1_a_restart_loses_no_acknowledged_record)
        }
        Slip::NoOwnEpochMeansHighWatermark => exchange(following::a_follower_without_epochs_uses_the_leaders_offset),
        Slip::IntermediateUnbounded => exchange(following::no_truncation_is_above_the_log_end),
        Slip::AlwaysAsksInNewVersion => old_protocol(following::a_new_follower_gets_past_truncation_at_an_old_leader),
        Slip::LateEpochAnswerUsed => exchange(truncating::s13_a_late_response_truncates_nothing),
        Slip::LateFetchReplyUsed => oracle(truncating::s13_a_late_response_truncates_nothing),
        Slip::DivergingHighWatermarkUsed => oracle(truncating::s12_a_diverging_reply_moves_no_high_watermark),
        Slip::EmptyReplyForgetsEpoch => oracle(following::an_empty_reply_leaves_the_last_epoch),
        Slip::LaterEpochAppended => oracle(following::batches_of_a_later_epoch_wait_for_metadata),
        Slip::FullTruncationKeepsHighWatermark => oracle(following::resetting_the_log_moves_the_high_watermark_into_it),
        Slip::EndBeyondLeaderKept => (HighWatermark, following::a_follower_ahead_of_its_leader_truncates),
        Slip::FencedRetries => oracle(following::a_fenced_follower_waits_for_metadata),
        Slip::RequestsNotFenced => exchange(truncating::s8_a_follower_of_an_earlier_epoch_is_not_served),
        Slip::ZombieLeaderServes => oracle(truncating::a_leader_of_an_earlier_epoch_does_not_serve),
        Slip::NonLeaderAnswersEpochEnd => oracle(serving::only_the_leader_returns_epoch_end_offsets),
        Slip::DivergenceBelowLogStart => oracle(serving::a_fetch_below_the_log_start_is_out_of_range),
        Slip::DivergenceByOffsetAlone => oracle(truncating::s4_logs_agree_after_several_unclean_elections),
        Slip::ReplyHasRaisedHighWatermark => oracle(serving::a_response_has_the_high_watermark_from_before_its_fetch),
        Slip::LatestBeforeEpochStart => oracle(serving::a_new_leader_withholds_the_latest_offset_below_its_epoch_start),
        Slip::EarliestHasCurrentEpoch => oracle(serving::the_earliest_offset_has_its_records_epoch),
        Slip::DivergingFetchCounted => oracle(leading::s11_a_diverging_fetch_does_not_raise_the_high_watermark),
        Slip::FailedFetchCounted => oracle(serving::a_failed_fetch_does_not_update_the_followers_position),
        Slip::RisesUnderMinIsr => oracle(leading::s19_the_high_watermark_stops_below_the_minimum_isr),
        Slip::CommittedIsrOnly => oracle(leading::s17_a_proposed_member_is_waited_for),
        Slip::ShrinkNotAwaited => oracle(leading::s17_a_member_that_leaves_is_waited_for),
        Slip::CaughtUpNotAwaited => oracle(isr::the_high_watermark_waits_for_a_caught_up_follower),
        Slip::JoinsBelowEpochStart => oracle(leading::s9_no_follower_joins_the_isr_below_the_epoch_start),
        Slip::LagTimeNotRestarted => oracle(isr::a_new_leader_gives_its_followers_the_whole_lag_time),
        Slip::EqualEndLags => oracle(isr::an_idle_follower_at_the_log_end_stays_in_the_isr),
        Slip::BrokerEpochIgnored => oracle(leading::s18_a_delayed_proposal_cannot_add_a_restarted_broker),
        Slip::FencedReplicaJoins => oracle(isr::a_fenced_broker_is_not_proposed),
        Slip::IsrReplyRaisesNothing => oracle(isr::a_confirmed_shrink_raises_the_high_watermark),
        Slip::IsrChangeNotRetried => oracle(isr::a_proposal_is_sent_again),
        Slip::LateIsrReplyUsed => oracle(isr::a_response_overtaken_by_metadata_is_dropped),
        Slip::ProposalNotAwaited => oracle(isr::an_obsolete_proposal_in_flight_blocks_the_next),
        Slip::SameEpochResetsRemotes => oracle(isr::an_isr_change_keeps_the_followers_positions),
        Slip::MinIsrNotChecked => oracle(isr::acks_all_is_rejected_below_the_minimum_isr),
        Slip::PendingSurvivesDemotion | Slip::LeaderKeepsRole => {
            oracle(isr::losing_leadership_fails_waiting_produce_requests)
        }
        Slip::StaleControllerFences => oracle(isr::a_stale_controller_returns_not_controller),
        Slip::PartitionEpochIgnored => oracle(isr::a_proposal_with_an_old_partition_epoch_is_rejected),
        Slip::ValidLeaderReplaced => oracle(isr::a_valid_leader_stays),
        Slip::FencedLastKnownElected => oracle(isr::a_fenced_last_leader_is_not_elected),
        Slip::FutureHighWatermarkUnbounded => oracle(future::a_future_replicas_high_watermark_is_within_its_log),
        Slip::SwapLosesEmptyEpoch => oracle(future::an_epoch_without_records_survives_the_swap),
        Slip::RegistersUnfenced => oracle(isr::an_unfenced_broker_cannot_register_again),
        Slip::WatermarkAtLogEnd => oracle(following::a_fetched_record_is_not_yet_committed),
        Slip::AppendKeepsLastEpoch => oracle(following::a_new_leader_writes_in_its_own_epoch),
        Slip::OldMetadataApplied => oracle(isr::metadata_overtaken_by_a_response_is_dropped),
        Slip::MinimumKeepsElr => oracle(administration::a_new_minimum_clears_the_elr),
        Slip::CompletionNeedsAll => oracle(administration::an_untouched_replica_does_not_block_a_reassignment),
        Slip::DirectoryClearsElr => oracle(administration::a_reported_directory_keeps_the_elr),
        Slip::CancelKeepsAdded => oracle(administration::a_cancellation_restores_the_replicas),
        Slip::ElrNotElected => oracle(administration::an_eligible_replica_is_elected),
        Slip::DeletionKeepsElrIndex => oracle(administration::a_member_of_a_deleted_elr_can_register),
        Slip::RemovedReplicaKept => oracle(administration::a_broker_deletes_a_removed_replica),
        Slip::BatchAroundStartRejected => oracle(following::an_empty_follower_takes_the_batch_around_the_log_start),
        Slip::LogStartIgnored => oracle(following::a_follower_adopts_the_leaders_log_start),
    }
}

#[test]
fn each_mutant_breaks_a_claim_that_holds_without_it() {
    let mut silent = Vec::new();
    let mut panicked = Vec::new();
    for slip in Slip::ALL {
        let (rules, claim) = broken_by(*slip);
        assert!(claim(rules.rules()), "without {slip} the claim holds");
        match std::panic::catch_unwind(|| claim(rules.rules().with(*slip))) {
            Ok(false) => {}
            Ok(true) => silent.push(slip.name()),
            Err(_) => panicked.push(slip.name()),
        }
    }
    assert!(silent.is_empty() && panicked.is_empty(), "nobody notices {silent:?}; no claim decides {panicked:?}");
}

#[test]
fn names_are_unique() {
    let names: std::collections::BTreeSet<_> = Slip::ALL.iter().map(|slip| slip.name()).collect();
    assert_eq!(names.len(), Slip::ALL.len());
}
