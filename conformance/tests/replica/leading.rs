//! Scenarios about the high watermark and the ISR, numbered as in docs/protocols/replication-scenarios.md. Each
//! function that returns `bool` returns true if the given rules avoid the bug.

use fencepost_reference::replica::controller::ControllerInput;
use fencepost_reference::replica::effects::Input;
use fencepost_reference::replica::election::ElectionKind;
use fencepost_reference::replica::message::Content;
use fencepost_reference::replica::metadata::MetadataRecord;
use fencepost_reference::replica::mutant::Mutant;
use fencepost_reference::replica::names::{BrokerEpoch, BrokerId, Node};
use fencepost_reference::replica::produce::Acks;
use fencepost_reference::replica::rules::Rules;

use crate::cluster::{A, B, C, Cluster, fixed, record};

/// Passes an input to the controller, and delivers the resulting records to the brokers in `hearers`.
pub(crate) fn decide(cluster: &mut Cluster, hearers: &[BrokerId], input: ControllerInput) -> Vec<MetadataRecord> {
    let records = cluster.control(input).records;
    for hearer in hearers {
        cluster.metadata(*hearer, records.clone());
    }
    records
}

/// KAFKA-7128: B reaches a new leader's high watermark, but lacks records that the previous leader committed.
pub(crate) fn s9_no_follower_joins_the_isr_below_the_epoch_start(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    let all = [A, B, C];
    cluster.lead(&all, C, 7, &all);
    cluster.write(C, &["o0", "o1"]);
    cluster.replicate(C, &[A, B]);
    cluster.mail.clear();
    // B leaves the ISR and stops fetching.
    for broker in [A, C] {
        cluster.metadata(broker, vec![record(Some(C), 8, &[A, C])]);
    }
    cluster.settle(&[A, C]);
    cluster.write(C, &["o2", "o3", "o4"]);
    cluster.settle(&[A, C]);
    cluster.crash(C);
    // A's high watermark lags behind the one that C had.
    let known = cluster.high_watermark(A);
    assert!((2..5).contains(&known), "{known}");
    cluster.metadata(A, vec![record(Some(A), 9, &[A, C])]);
    cluster.metadata(B, vec![record(Some(C), 8, &[A, C]), record(Some(A), 9, &[A, C])]);
    while matches!(cluster.in_flight(B, A)[..], [Content::OffsetForLeaderEpoch(_)]) {
        cluster.exchange(B, A);
    }
    let fetch = cluster.take(B, A);
    let Content::Fetch(request) = &fetch.content else { panic!("{fetch:?}") };
    assert_eq!(request.offset.0, 2);
    cluster.deliver_message(fetch);
    // Reaching A's high watermark must not be enough for B to join.
    while cluster.end(B) < 5 {
        if !cluster.in_flight(A, Node::Controller).is_empty() {
            return false;
        }
        assert!(cluster.deliver(A, B));
    }
    assert!(cluster.deliver(B, A));
    !cluster.in_flight(A, Node::Controller).is_empty()
}

/// KAFKA-13141: B fetches from the end of records that the new leader A does not have.
pub(crate) fn s11_a_diverging_fetch_does_not_raise_the_high_watermark(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], B, 1, &[A, B]);
    cluster.write(B, &["o0", "o1", "o2"]);
    cluster.replicate(B, &[A]);
    cluster.write(B, &["o3", "o4"]);
    cluster.mail.clear();
    cluster.metadata(A, vec![record(Some(A), 2, &[A, B])]);
    let produced = cluster.produce(A, &["p3", "p4"], Acks::All);
    cluster.metadata(B, vec![record(Some(A), 2, &[A, B])]);
    assert!(cluster.deliver(B, A));
    cluster.high_watermark(A) == 3 && cluster.answer(produced).is_none()
}

/// In Kafka 2.8.0, `Partition#readRecords` returns the fetch offset with a diverging epoch.
#[test]
fn a_counted_diverging_fetch_keeps_its_offset_inside_a_batch() {
    let mut cluster = Cluster::new(2, 1, fixed().with(Mutant::DivergingFetchCounted));
    cluster.lead(&[A, B], B, 1, &[A, B]);
    cluster.write(B, &["o0"]);
    cluster.replicate(B, &[A]);
    cluster.write(B, &["o1"]);
    cluster.mail.clear();
    cluster.lead(&[A, B], A, 2, &[A, B]);
    cluster.produce(A, &["p1", "p2"], Acks::All);
    assert!(cluster.deliver(B, A));
    assert_eq!(cluster.state(A).leading.expect("it leads").remotes[&B].0, 2);
}

/// A leads, C has every record, and B lags. B then wins a preferred election, C truncates, and A is elected again. With
/// `at_once`, A applies both elections in one delta. Also returns the id of A's waiting produce request.
pub(crate) fn skipped_epoch(rules: Rules, at_once: bool) -> (Cluster, u64) {
    let mut cluster = Cluster::new(3, 2, rules);
    let all = [A, B, C];
    cluster.lead(&all, A, 1, &all);
    cluster.write(A, &["r0"]);
    cluster.replicate(A, &[B, C]);
    // The append completes B's parked fetch, but that response is never delivered.
    let w1 = cluster.produce(A, &["r1"], Acks::All);
    cluster.exchange_reply(A, C);
    assert_eq!(cluster.log(C), ["r0/1", "r1/1"]);
    assert_eq!((cluster.high_watermark(A), cluster.answer(w1)), (1, None));
    cluster.lead(&[B, C], B, 2, &all);
    cluster.settle(&[B, C]);
    assert_eq!(cluster.log(C), ["r0/1"], "C agrees with B");
    let (second, third) = (record(Some(B), 2, &all), record(Some(A), 3, &[A, C]));
    if at_once {
        cluster.metadata(A, vec![second, third]);
    } else {
        cluster.metadata(A, vec![second]);
        cluster.metadata(A, vec![third]);
    }
    (cluster, w1)
}

/// A must not acknowledge the record that C has truncated.
pub(crate) fn s14_a_leader_resets_follower_positions_after_a_skipped_epoch(rules: Rules) -> bool {
    let (cluster, w1) = skipped_epoch(rules, true);
    cluster.high_watermark(A) == 1 && cluster.answer(w1).is_none()
}

/// The leader has proposed adding B, and the controller has accepted. The leader then receives an older state that it
/// already has from an `AlterPartition` response, and a record that fences B. It must still wait for B.
pub(crate) fn repeated_metadata_keeps_the_pending_proposal(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 2, rules);
    let all = [A, B, C];
    decide(&mut cluster, &all, ControllerInput::Elect(ElectionKind::Any));
    cluster.settle(&[A, C]);
    // B stops fetching, and is removed from the ISR.
    cluster.mail.clear();
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, C]);
    cluster.input(A, Input::ShrinkIsr);
    let mut records = Vec::new();
    let proposal = cluster.take(A, Node::Controller);
    records.extend(cluster.control(ControllerInput::Deliver(proposal)).records);
    assert!(cluster.deliver(Node::Controller, A));
    assert_eq!(cluster.state(A).leading.expect("it leads").isr, [A, C]);
    // B fetches again, while the controller briefly fences it.
    records.extend(cluster.control(ControllerInput::Fence(B)).records);
    crate::truncating::reconnect(&mut cluster, B, A);
    cluster.settle(&[A, B]);
    records.extend(cluster.control(ControllerInput::Unfence(B)).records);
    let proposal = cluster.take(A, Node::Controller);
    cluster.control(ControllerInput::Deliver(proposal));
    assert_eq!(cluster.controller.state().isr, all);
    // A receives only the first two records: B's removal from the ISR, and its fencing.
    records.truncate(2);
    cluster.metadata(A, records);
    let w = cluster.produce(A, &["r1"], Acks::All);
    cluster.settle(&[A, C]);
    cluster.answer(w).is_none()
}

/// KIP-497: the leader has proposed adding B, and the controller may already have accepted.
pub(crate) fn s17_a_proposed_member_is_waited_for(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    assert_eq!(cluster.in_flight(A, Node::Controller).len(), 1, "B has caught up");
    // B stops counting as caught up, but the proposal is still pending.
    cluster.input(A, Input::ShrinkIsr);
    let w = cluster.produce(A, &["r1"], Acks::All);
    cluster.answer(w).is_none()
}

/// KIP-497: the leader has proposed removing B, which may still be in the controller's ISR.
pub(crate) fn s17_a_member_that_leaves_is_waited_for(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A, B]);
    cluster.replicate(A, &[B]);
    let w0 = cluster.produce(A, &["r0"], Acks::All);
    cluster.input(A, Input::ShrinkIsr);
    assert_eq!(cluster.in_flight(A, Node::Controller).len(), 1, "B lags");
    let w1 = cluster.produce(A, &["r1"], Acks::All);
    cluster.answer(w0).is_none() && cluster.answer(w1).is_none()
}

/// KIP-903: B loses its disk and registers again before the proposal to add it reaches the controller.
pub(crate) fn s18_a_delayed_proposal_cannot_add_a_restarted_broker(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    let all = [A, B, C];
    decide(&mut cluster, &all, ControllerInput::Elect(ElectionKind::Any));
    cluster.settle(&all);
    decide(&mut cluster, &all, ControllerInput::Fence(B));
    cluster.write(A, &["r0"]);
    cluster.settle(&all);
    decide(&mut cluster, &all, ControllerInput::Unfence(B));
    assert_eq!(cluster.controller.state().isr, [A, C]);
    cluster.refetch(A, B);
    cluster.settle(&all);
    let proposal = cluster.take(A, Node::Controller);
    cluster.crash(B);
    decide(&mut cluster, &[], ControllerInput::Fence(B));
    let register = ControllerInput::Register { broker: B, broker_epoch: BrokerEpoch(2), unclean: true };
    decide(&mut cluster, &[], register);
    decide(&mut cluster, &[], ControllerInput::Unfence(B));
    cluster.deliver_message(proposal);
    !cluster.controller.state().isr.contains(&B)
}

/// KAFKA-15583: eligible leader replicas depend on this rule.
pub(crate) fn s19_the_high_watermark_stops_below_the_minimum_isr(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 2, rules);
    cluster.lead(&[A, B, C], A, 1, &[A, B, C]);
    cluster.write(A, &["r0"]);
    cluster.replicate(A, &[B, C]);
    cluster.metadata(A, vec![record(Some(A), 1, &[A])]);
    // The followers stop counting as caught up, so only the minimum ISR holds the high watermark back.
    cluster.input(A, Input::ShrinkIsr);
    cluster.write(A, &["r1"]);
    cluster.high_watermark(A) == 1
}
