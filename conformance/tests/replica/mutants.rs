//! Checks that every mutant of replication is detected. Each has a *claim*: a scenario that passes without the mutant
//! and fails with it.

use fencepost_reference::replica::mutant::Mutant;
use fencepost_reference::replica::rules::ReplicationRules::{
    self, HighWatermark, Kip320, Kip320BelowIbp20, ProposalKept,
};
use fencepost_reference::replica::rules::Rules;

use crate::{administration, following, future, isr, leading, serving, truncating};

type Claim = fn(Rules) -> bool;

/// Returns the variant and the claim that detect a mutant.
fn broken_by(mutant: Mutant) -> (ReplicationRules, Claim) {
    let oracle = |claim: Claim| (ProposalKept, claim);
    let exchange = |claim: Claim| (Kip320, claim);
    let old_protocol = |claim: Claim| (Kip320BelowIbp20, claim);
    match mutant {
        Mutant::EpochNotMarked => exchange(truncating::s5_a_leader_with_an_empty_epoch_returns_older_epoch_ends),
        Mutant::EmptyEpochKept => oracle(truncating::s6_a_follower_with_an_empty_epoch_stops_diverging),
        Mutant::FutureEpochEndsAtLogEnd => oracle(serving::a_future_epoch_has_no_end),
        Mutant::AnswerHasCurrentEpoch => oracle(serving::a_response_has_the_epoch_that_ends),
        Mutant::FollowsOnlyNewLeader => exchange(truncating::s7_a_new_epoch_of_the_same_leader_restarts_the_follower),
        Mutant::OwnEpochsIgnored | Mutant::OneRound => {
            exchange(truncating::s4_logs_agree_after_several_unclean_elections)
        }
        Mutant::NoEpochMeansHighWatermark | Mutant::NoEpochBoundedByHighWatermark => {
            old_protocol(truncating::s1_a_restart_loses_no_acknowledged_record)
        }
        Mutant::NoOwnEpochMeansHighWatermark => exchange(following::a_follower_without_epochs_uses_the_leaders_offset),
        Mutant::IntermediateUnbounded => exchange(following::no_truncation_is_above_the_log_end),
        Mutant::AlwaysAsksInNewVersion => old_protocol(following::a_new_follower_gets_past_truncation_at_an_old_leader),
        Mutant::LateEpochAnswerUsed => exchange(truncating::s13_a_late_response_truncates_nothing),
        Mutant::LateFetchReplyUsed => oracle(truncating::s13_a_late_response_truncates_nothing),
        Mutant::DivergingHighWatermarkUsed => oracle(truncating::s12_a_diverging_reply_moves_no_high_watermark),
        Mutant::EmptyReplyForgetsEpoch => oracle(following::an_empty_reply_leaves_the_last_epoch),
        Mutant::LaterEpochAppended => oracle(following::batches_of_a_later_epoch_wait_for_metadata),
        Mutant::FullTruncationKeepsHighWatermark => {
            oracle(following::resetting_the_log_moves_the_high_watermark_into_it)
        }
        Mutant::EndBeyondLeaderKept => (HighWatermark, following::a_follower_ahead_of_its_leader_truncates),
        Mutant::FencedRetries => oracle(following::a_fenced_follower_waits_for_metadata),
        Mutant::RequestsNotFenced => exchange(truncating::s8_a_follower_of_an_earlier_epoch_is_not_served),
        Mutant::ZombieLeaderServes => oracle(truncating::a_leader_of_an_earlier_epoch_does_not_serve),
        Mutant::NonLeaderAnswersEpochEnd => oracle(serving::only_the_leader_returns_epoch_end_offsets),
        Mutant::DivergenceBelowLogStart => oracle(serving::a_fetch_below_the_log_start_is_out_of_range),
        Mutant::DivergenceByOffsetAlone => oracle(truncating::s4_logs_agree_after_several_unclean_elections),
        Mutant::ReplyHasRaisedHighWatermark => oracle(serving::a_response_has_the_high_watermark_from_before_its_fetch),
        Mutant::LatestBeforeEpochStart => {
            oracle(serving::a_new_leader_withholds_the_latest_offset_below_its_epoch_start)
        }
        Mutant::EarliestHasCurrentEpoch => oracle(serving::the_earliest_offset_has_its_records_epoch),
        Mutant::DivergingFetchCounted => oracle(leading::s11_a_diverging_fetch_does_not_raise_the_high_watermark),
        Mutant::FailedFetchCounted => oracle(serving::a_failed_fetch_does_not_update_the_followers_position),
        Mutant::RisesUnderMinIsr => oracle(leading::s19_the_high_watermark_stops_below_the_minimum_isr),
        Mutant::CommittedIsrOnly => oracle(leading::s17_a_proposed_member_is_waited_for),
        Mutant::ShrinkNotAwaited => oracle(leading::s17_a_member_that_leaves_is_waited_for),
        Mutant::CaughtUpNotAwaited => oracle(isr::the_high_watermark_waits_for_a_caught_up_follower),
        Mutant::JoinsBelowEpochStart => oracle(leading::s9_no_follower_joins_the_isr_below_the_epoch_start),
        Mutant::LagTimeNotRestarted => oracle(isr::a_new_leader_gives_its_followers_the_whole_lag_time),
        Mutant::EqualEndLags => oracle(isr::an_idle_follower_at_the_log_end_stays_in_the_isr),
        Mutant::BrokerEpochIgnored => oracle(leading::s18_a_delayed_proposal_cannot_add_a_restarted_broker),
        Mutant::FencedReplicaJoins => oracle(isr::a_fenced_broker_is_not_proposed),
        Mutant::IsrReplyRaisesNothing => oracle(isr::a_confirmed_shrink_raises_the_high_watermark),
        Mutant::IsrChangeNotRetried => oracle(isr::a_proposal_is_sent_again),
        Mutant::LateIsrReplyUsed => oracle(isr::a_response_overtaken_by_metadata_is_dropped),
        Mutant::ProposalNotAwaited => oracle(isr::an_obsolete_proposal_in_flight_blocks_the_next),
        Mutant::SameEpochResetsRemotes => oracle(isr::an_isr_change_keeps_the_followers_positions),
        Mutant::MinIsrNotChecked => oracle(isr::acks_all_is_rejected_below_the_minimum_isr),
        Mutant::PendingSurvivesDemotion | Mutant::LeaderKeepsRole => {
            oracle(isr::losing_leadership_fails_waiting_produce_requests)
        }
        Mutant::StaleControllerFences => oracle(isr::a_stale_controller_returns_not_controller),
        Mutant::PartitionEpochIgnored => oracle(isr::a_proposal_with_an_old_partition_epoch_is_rejected),
        Mutant::ValidLeaderReplaced => oracle(isr::a_valid_leader_stays),
        Mutant::FencedLastKnownElected => oracle(isr::a_fenced_last_leader_is_not_elected),
        Mutant::FutureHighWatermarkUnbounded => oracle(future::a_future_replicas_high_watermark_is_within_its_log),
        Mutant::SwapLosesEmptyEpoch => oracle(future::an_epoch_without_records_survives_the_swap),
        Mutant::RegistersUnfenced => oracle(isr::an_unfenced_broker_cannot_register_again),
        Mutant::WatermarkAtLogEnd => oracle(following::a_fetched_record_is_not_yet_committed),
        Mutant::AppendKeepsLastEpoch => oracle(following::a_new_leader_writes_in_its_own_epoch),
        Mutant::OldMetadataApplied => oracle(isr::metadata_overtaken_by_a_response_is_dropped),
        Mutant::MinimumKeepsElr => oracle(administration::a_new_minimum_clears_the_elr),
        Mutant::CompletionNeedsAll => oracle(administration::an_untouched_replica_does_not_block_a_reassignment),
        Mutant::DirectoryClearsElr => oracle(administration::a_reported_directory_keeps_the_elr),
        Mutant::CancelKeepsAdded => oracle(administration::a_cancellation_restores_the_replicas),
        Mutant::ElrNotElected => oracle(administration::an_eligible_replica_is_elected),
        Mutant::DeletionKeepsElrIndex => oracle(administration::a_member_of_a_deleted_elr_can_register),
        Mutant::RemovedReplicaKept => oracle(administration::a_broker_deletes_a_removed_replica),
        Mutant::BatchAroundStartRejected => oracle(following::an_empty_follower_takes_the_batch_around_the_log_start),
        Mutant::LogStartIgnored => oracle(following::a_follower_adopts_the_leaders_log_start),
    }
}

#[test]
fn each_mutant_breaks_a_claim_that_holds_without_it() {
    let mut silent = Vec::new();
    let mut panicked = Vec::new();
    for mutant in Mutant::ALL {
        let (rules, claim) = broken_by(*mutant);
        assert!(claim(rules.rules()), "without {mutant} the claim holds");
        match std::panic::catch_unwind(|| claim(rules.rules().with(*mutant))) {
            Ok(false) => {}
            Ok(true) => silent.push(mutant.name()),
            Err(_) => panicked.push(mutant.name()),
        }
    }
    assert!(silent.is_empty() && panicked.is_empty(), "nobody notices {silent:?}; no claim decides {panicked:?}");
}

#[test]
fn names_are_unique() {
    let names: std::collections::BTreeSet<_> = Mutant::ALL.iter().map(|mutant| mutant.name()).collect();
    assert_eq!(names.len(), Mutant::ALL.len());
}
