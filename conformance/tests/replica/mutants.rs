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
    let fixed = |claim: Claim| (ProposalKept, claim);
    let exchange = |claim: Claim| (Kip320, claim);
    let old_protocol = |claim: Claim| (Kip320BelowIbp20, claim);
    match mutant {
        Mutant::EpochNotMarked => exchange(truncating::s5_a_leader_with_an_empty_epoch_returns_older_epoch_ends),
        Mutant::EmptyEpochKept => fixed(truncating::s6_a_follower_with_an_empty_epoch_stops_diverging),
        Mutant::FutureEpochEndsAtLogEnd => fixed(serving::a_future_epoch_has_no_end),
        Mutant::AnswerHasCurrentEpoch => fixed(serving::a_response_has_the_epoch_that_ends),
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
        Mutant::LateFetchReplyUsed => fixed(truncating::s13_a_late_response_truncates_nothing),
        Mutant::DivergingHighWatermarkUsed => fixed(truncating::s12_a_diverging_reply_moves_no_high_watermark),
        Mutant::EmptyReplyForgetsEpoch => fixed(following::an_empty_reply_leaves_the_last_epoch),
        Mutant::LaterEpochAppended => fixed(following::batches_of_a_later_epoch_wait_for_metadata),
        Mutant::FullTruncationKeepsHighWatermark => {
            fixed(following::resetting_the_log_moves_the_high_watermark_into_it)
        }
        Mutant::EndBeyondLeaderKept => (HighWatermark, following::a_follower_ahead_of_its_leader_truncates),
        Mutant::FencedRetries => fixed(following::a_fenced_follower_waits_for_metadata),
        Mutant::RequestsNotFenced => exchange(truncating::s8_a_follower_of_an_earlier_epoch_is_not_served),
        Mutant::ZombieLeaderServes => fixed(truncating::a_leader_of_an_earlier_epoch_does_not_serve),
        Mutant::NonLeaderAnswersEpochEnd => fixed(serving::only_the_leader_returns_epoch_end_offsets),
        Mutant::DivergenceBelowLogStart => fixed(serving::a_fetch_below_the_log_start_is_out_of_range),
        Mutant::DivergenceByOffsetAlone => fixed(truncating::s4_logs_agree_after_several_unclean_elections),
        Mutant::ReplyHasRaisedHighWatermark => fixed(serving::a_response_has_the_high_watermark_from_before_its_fetch),
        Mutant::LatestBeforeEpochStart => {
            fixed(serving::a_new_leader_withholds_the_latest_offset_below_its_epoch_start)
        }
        Mutant::EarliestHasCurrentEpoch => fixed(serving::the_earliest_offset_has_its_records_epoch),
        Mutant::DivergingFetchCounted => fixed(leading::s11_a_diverging_fetch_does_not_raise_the_high_watermark),
        Mutant::FailedFetchCounted => fixed(serving::a_failed_fetch_does_not_update_the_followers_position),
        Mutant::RisesUnderMinIsr => fixed(leading::s19_the_high_watermark_stops_below_the_minimum_isr),
        Mutant::CommittedIsrOnly => fixed(leading::s17_a_proposed_member_is_waited_for),
        Mutant::ShrinkNotAwaited => fixed(leading::s17_a_member_that_leaves_is_waited_for),
        Mutant::CaughtUpNotAwaited => fixed(isr::the_high_watermark_waits_for_a_caught_up_follower),
        Mutant::JoinsBelowEpochStart => fixed(leading::s9_no_follower_joins_the_isr_below_the_epoch_start),
        Mutant::LagTimeNotRestarted => fixed(isr::a_new_leader_gives_its_followers_the_whole_lag_time),
        Mutant::EqualEndLags => fixed(isr::an_idle_follower_at_the_log_end_stays_in_the_isr),
        Mutant::BrokerEpochIgnored => fixed(leading::s18_a_delayed_proposal_cannot_add_a_restarted_broker),
        Mutant::FencedReplicaJoins => fixed(isr::a_fenced_broker_is_not_proposed),
        Mutant::IsrReplyRaisesNothing => fixed(isr::a_confirmed_shrink_raises_the_high_watermark),
        Mutant::IsrChangeNotRetried => fixed(isr::a_proposal_is_sent_again),
        Mutant::LateIsrReplyUsed => fixed(isr::a_response_overtaken_by_metadata_is_dropped),
        Mutant::ProposalNotAwaited => fixed(isr::an_obsolete_proposal_in_flight_blocks_the_next),
        Mutant::SameEpochResetsRemotes => fixed(isr::an_isr_change_keeps_the_followers_positions),
        Mutant::MinIsrNotChecked => fixed(isr::acks_all_is_rejected_below_the_minimum_isr),
        Mutant::PendingSurvivesDemotion | Mutant::LeaderKeepsRole => {
            fixed(isr::losing_leadership_fails_waiting_produce_requests)
        }
        Mutant::StaleControllerFences => fixed(isr::a_stale_controller_returns_not_controller),
        Mutant::PartitionEpochIgnored => fixed(isr::a_proposal_with_an_old_partition_epoch_is_rejected),
        Mutant::ValidLeaderReplaced => fixed(isr::a_valid_leader_stays),
        Mutant::FencedLastKnownElected => fixed(isr::a_fenced_last_leader_is_not_elected),
        Mutant::FutureHighWatermarkUnbounded => fixed(future::a_future_replicas_high_watermark_is_within_its_log),
        Mutant::SwapLosesEmptyEpoch => fixed(future::an_epoch_without_records_survives_the_swap),
        Mutant::RegistersUnfenced => fixed(isr::an_unfenced_broker_cannot_register_again),
        Mutant::WatermarkAtLogEnd => fixed(following::a_fetched_record_is_not_yet_committed),
        Mutant::AppendKeepsLastEpoch => fixed(following::a_new_leader_writes_in_its_own_epoch),
        Mutant::OldMetadataApplied => fixed(isr::metadata_overtaken_by_a_response_is_dropped),
        Mutant::MinimumKeepsElr => fixed(administration::a_new_minimum_clears_the_elr),
        Mutant::CompletionNeedsAll => fixed(administration::an_untouched_replica_does_not_block_a_reassignment),
        Mutant::DirectoryClearsElr => fixed(administration::a_reported_directory_keeps_the_elr),
        Mutant::CancelKeepsAdded => fixed(administration::a_cancellation_restores_the_replicas),
        Mutant::ElrNotElected => fixed(administration::an_eligible_replica_is_elected),
        Mutant::DeletionKeepsElrIndex => fixed(administration::a_member_of_a_deleted_elr_can_register),
        Mutant::RemovedReplicaKept => fixed(administration::a_broker_deletes_a_removed_replica),
        Mutant::BatchAroundStartRejected => fixed(following::an_empty_follower_takes_the_batch_around_the_log_start),
        Mutant::LogStartIgnored => fixed(following::a_follower_adopts_the_leaders_log_start),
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
