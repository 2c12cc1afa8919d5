//! Runs the scenarios of docs/protocols/replication-scenarios.md under variants that have the bug and variants that fix
//! it.

use fencepost_reference::replica::controller::{Controller, ControllerInput, ControllerSetup};
use fencepost_reference::replica::election::ElectionKind;
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::names::BrokerEpoch;
use fencepost_reference::replica::rules::ReplicationRules::{
    self, HighWatermark, Kafka40, Kafka44, Kip101, Kip279, Kip320, Kip320BelowIbp20, Kip320FirstTry,
    RemoteStateForgotten, RemoteStateRenewed,
};
use fencepost_reference::replica::rules::Rules;

use crate::cluster::{A, B, C, Cluster, record};
use crate::leading::{self, skipped_epoch};
use crate::truncating as cut;

/// Asserts that the scenario `claim` returns false under each variant in `broken`, and true under each in `right`.
fn shows(claim: fn(Rules) -> bool, broken: &[ReplicationRules], right: &[ReplicationRules]) {
    for rules in broken {
        assert!(!claim(rules.rules()), "{} is broken", rules.name());
    }
    for rules in right {
        assert!(claim(rules.rules()), "{} is right", rules.name());
    }
}

const EPOCHS: &[ReplicationRules] =
    &[Kip101, Kip279, Kip320BelowIbp20, Kip320FirstTry, Kip320, Kafka40, Kafka44, RemoteStateRenewed];
const EXCHANGE: &[ReplicationRules] = &[Kip279, Kip320FirstTry, Kip320, Kafka40, Kafka44, RemoteStateRenewed];

#[test]
fn s1_truncating_to_the_high_watermark_loses_an_acknowledged_record() {
    shows(cut::s1_a_restart_loses_no_acknowledged_record, &[HighWatermark], EPOCHS);
}

#[test]
fn s2_truncating_to_the_high_watermark_diverges_after_a_power_failure() {
    shows(cut::s2_logs_agree_after_a_power_failure, &[HighWatermark], EPOCHS);
}

#[test]
fn s3_kip_101_diverges_after_a_fast_failover() {
    for more in [5, 10, 15] {
        assert!(!cut::s3(Kip101.rules(), more), "{more}");
        assert!(!cut::s3(Kip320BelowIbp20.rules(), more), "{more}: the code is new, and the request is not");
    }
    shows(cut::s3_logs_agree_after_a_fast_fail_over, &[], EXCHANGE);
}

#[test]
fn s4_kip_101_diverges_after_several_unclean_elections() {
    shows(cut::s4_logs_agree_after_several_unclean_elections, &[Kip101, Kip320BelowIbp20], EXCHANGE);
}

#[test]
fn s5_kip_101_truncates_too_much_if_the_leader_wrote_nothing() {
    shows(cut::s5_a_leader_with_an_empty_epoch_returns_older_epoch_ends, &[Kip101], &[Kip279, Kip320, Kafka44]);
}

#[test]
fn s6_an_empty_epoch_does_not_block_a_follower() {
    shows(cut::s6_a_follower_with_an_empty_epoch_stops_diverging, &[], &[Kip279, Kip320, Kafka44, RemoteStateRenewed]);
}

#[test]
fn s7_a_follower_truncates_after_missing_an_epoch() {
    shows(cut::s7_a_new_epoch_of_the_same_leader_restarts_the_follower, &[HighWatermark], EXCHANGE);
}

#[test]
fn s8_kip_320_fences_a_follower_in_an_old_epoch() {
    shows(
        cut::s8_a_follower_of_an_earlier_epoch_is_not_served,
        &[Kip101, Kip279],
        &[Kip320, Kafka40, Kafka44, RemoteStateRenewed],
    );
}

#[test]
fn s9_joining_the_isr_requires_the_epoch_start() {
    shows(leading::s9_no_follower_joins_the_isr_below_the_epoch_start, &[], &[Kip320, Kafka44, RemoteStateRenewed]);
}

#[test]
fn s10_the_first_draft_of_kip_320_loses_an_acknowledged_record() {
    shows(
        cut::s10_an_isr_member_keeps_acknowledged_records_despite_stale_metadata,
        &[Kip279, Kip320FirstTry],
        &[Kip320, Kafka40, Kafka44, RemoteStateRenewed],
    );
}

#[test]
fn s11_the_leader_ignores_a_diverging_fetchs_position() {
    shows(
        leading::s11_a_diverging_fetch_does_not_raise_the_high_watermark,
        &[],
        &[Kafka40, Kafka44, RemoteStateRenewed],
    );
}

#[test]
fn s12_a_follower_ignores_a_diverging_responses_high_watermark() {
    shows(cut::s12_a_diverging_reply_moves_no_high_watermark, &[], &[Kafka40, Kafka44, RemoteStateRenewed]);
}

#[test]
fn s13_kafka_4_0_truncates_on_a_late_diverging_response() {
    shows(cut::s13_a_late_response_truncates_nothing, &[Kafka40], &[Kafka44, RemoteStateRenewed]);
}

#[test]
fn s14_kafka_4_4_trusts_follower_positions_after_a_skipped_epoch() {
    shows(
        leading::s14_a_leader_resets_follower_positions_after_a_skipped_epoch,
        &[Kafka44],
        &[RemoteStateRenewed, RemoteStateForgotten],
    );
}

#[test]
fn s14_a_skipped_epoch_loses_an_acknowledged_record() {
    let (mut cluster, w1) = skipped_epoch(Kafka44.rules(), true);
    assert_eq!((cluster.high_watermark(A), cluster.answer(w1)), (2, Some(Ok(1))));
    cluster.crash(A);
    cluster.lead(&[B, C], C, 4, &[C]);
    cluster.settle(&[B, C]);
    assert_eq!((cluster.log(B), cluster.log(C)), (vec!["r0/1".to_owned()], vec!["r0/1".to_owned()]));
}

#[test]
fn s14_with_the_fix_the_leader_waits_for_the_follower() {
    for rules in [RemoteStateRenewed, RemoteStateForgotten] {
        let (mut cluster, w1) = skipped_epoch(rules.rules(), true);
        cluster.lead(&[C], A, 3, &[A, C]);
        // C's fetch from epoch 1 is still parked at A, so let it expire.
        cluster.refetch(A, C);
        cluster.settle(&[A, C]);
        assert_eq!((cluster.log(C).len(), cluster.answer(w1)), (2, Some(Ok(1))), "{}", rules.name());
    }
}

#[test]
fn s14_no_record_is_acknowledged_if_the_leader_sees_both_elections() {
    let (cluster, w1) = skipped_epoch(Kafka44.rules(), false);
    assert_eq!((cluster.high_watermark(A), cluster.answer(w1)), (1, Some(Err(ErrorCode::NotLeaderOrFollower))));
}

#[test]
fn s14_the_fix_keeps_follower_positions_across_consecutive_epochs() {
    for (rules, known) in [(RemoteStateRenewed, 1), (Kafka44, 1), (RemoteStateForgotten, -1)] {
        let mut cluster = Cluster::new(2, 1, rules.rules());
        cluster.lead(&[A, B], A, 1, &[A, B]);
        cluster.write(A, &["r0"]);
        cluster.replicate(A, &[B]);
        cluster.metadata(A, vec![record(Some(A), 2, &[A, B])]);
        let remotes = cluster.state(A).leading.expect("it leads").remotes;
        assert_eq!(remotes[&B].0, known, "{}", rules.name());
    }
}

#[test]
fn s17_the_high_watermark_waits_for_the_maximal_isr() {
    let right = &[Kafka40, Kafka44, RemoteStateRenewed];
    shows(leading::s17_a_proposed_member_is_waited_for, &[], right);
    shows(leading::s17_a_member_that_leaves_is_waited_for, &[], right);
}

/// Kafka's leader forgets its pending ISR change when metadata repeats a state that it already has. We found no public
/// report of this bug.
#[test]
fn repeated_metadata_makes_kafka_drop_its_pending_proposal() {
    shows(
        leading::repeated_metadata_keeps_the_pending_proposal,
        &[Kafka44, RemoteStateRenewed],
        &[ReplicationRules::ProposalKept],
    );
}

#[test]
fn s18_a_late_proposal_for_a_wiped_replica_is_rejected() {
    shows(leading::s18_a_delayed_proposal_cannot_add_a_restarted_broker, &[], &[Kafka44, RemoteStateRenewed]);
}

#[test]
fn s19_no_record_is_committed_below_the_minimum_isr() {
    shows(leading::s19_the_high_watermark_stops_below_the_minimum_isr, &[], &[Kafka44, RemoteStateRenewed]);
}

/// The last ISR member loses data in a power failure and returns. Returns the controller after the election.
fn last_replica_standing(elr: bool) -> Controller {
    let replicas = vec![A, B, C];
    let setup = ControllerSetup {
        replicas,
        min_isr: 2,
        elr,
        unclean_election: false,
        rules: ReplicationRules::Kafka44.rules(),
    };
    let mut controller = Controller::new(setup);
    controller.handle(ControllerInput::Elect(ElectionKind::Any));
    for input in [
        ControllerInput::Fence(B),
        ControllerInput::Fence(C),
        ControllerInput::Unfence(C),
        ControllerInput::Fence(A),
        ControllerInput::Register { broker: A, broker_epoch: BrokerEpoch(2), unclean: true },
        ControllerInput::Unfence(A),
    ] {
        assert_eq!(controller.handle(input).refused, None);
    }
    controller
}

#[test]
fn s19_without_elr_the_last_isr_member_leads_after_losing_data() {
    let controller = last_replica_standing(false);
    assert_eq!((controller.state().leader, controller.state().isr.as_slice()), (Some(A), [A].as_slice()));
}

#[test]
fn s19_with_elr_the_last_follower_to_leave_the_isr_leads() {
    let controller = last_replica_standing(true);
    assert_eq!((controller.state().leader, controller.state().isr.as_slice()), (Some(C), [C].as_slice()));
    assert_eq!(controller.state().elr, [], "not who left while there were enough, nor who has lost its disk");
}
