//! Tests of ISR changes at the leader and the controller (docs/protocols/replication.md 4.2 to 4.7). The functions that
//! return `bool` are claims, which `mutants.rs` runs with and without a mutant.

use fencepost_reference::replica::controller::{ControllerInput, ControllerSetup};
use fencepost_reference::replica::effects::Input;
use fencepost_reference::replica::election::ElectionKind;
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::{AlteredPartition, Content, Message};
use fencepost_reference::replica::metadata::{BrokerRecord, MetadataRecord};
use fencepost_reference::replica::mutant::Mutant;
use fencepost_reference::replica::names::{BrokerEpoch, BrokerId, Node, PartitionEpoch};
use fencepost_reference::replica::produce::Acks;
use fencepost_reference::replica::rules::Rules;

use crate::cluster::{A, B, C, Cluster, epoch, fixed, record, record_at};
use crate::leading::decide;

/// A leads epoch 1 as the only ISR member, and B has caught up. Also returns A's undelivered proposal to add B.
fn proposing(rules: Rules) -> (Cluster, Message) {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    let proposal = cluster.take(A, Node::Controller);
    (cluster, proposal)
}

fn answer(proposal: &Message, answer: Result<AlteredPartition, ErrorCode>) -> Message {
    proposal.reply(Content::AlterPartitionReply(answer))
}

fn altered(isr: &[BrokerId], partition_epoch: i32) -> AlteredPartition {
    let partition_epoch = PartitionEpoch(partition_epoch);
    AlteredPartition { leader: Some(A), leader_epoch: epoch(1), isr: isr.to_vec(), partition_epoch }
}

fn isr(cluster: &Cluster) -> Vec<BrokerId> {
    cluster.state(A).leading.expect("it leads").isr
}

/// The controller has just refused to add follower B to the ISR. The high watermark still waits for B, so that it can
/// join later.
pub(crate) fn the_high_watermark_waits_for_a_caught_up_follower(rules: Rules) -> bool {
    let (mut cluster, proposal) = proposing(rules);
    cluster.deliver_message(answer(&proposal, Err(ErrorCode::IneligibleReplica)));
    assert_eq!(isr(&cluster), [A], "surely not applied");
    let w = cluster.produce(A, &["r1"], Acks::All);
    cluster.answer(w).is_none()
}

/// KAFKA-7152: a follower with all of the leader's records is in sync, however old its last fetch is.
pub(crate) fn an_idle_follower_at_the_log_end_stays_in_the_isr(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    cluster.input(A, Input::ShrinkIsr);
    cluster.input(A, Input::ShrinkIsr);
    let stays = cluster.in_flight(A, Node::Controller).is_empty();
    cluster.write(A, &["r1"]);
    cluster.input(A, Input::ShrinkIsr);
    assert_eq!(cluster.in_flight(A, Node::Controller).len(), 1, "and one that does not is to leave");
    stays
}

/// Fluss issue 3698: a follower that has not yet fetched from a new leader stays in the ISR for the lag time.
pub(crate) fn a_new_leader_gives_its_followers_the_whole_lag_time(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A], A, 1, &[A, B]);
    cluster.broker(A).check_isr().expect("the broker is up").sends.is_empty()
}

/// KIP-966: a replica is eligible only if it left the ISR while the high watermark could not rise.
#[test]
fn the_elr_holds_the_replicas_that_left_an_isr_below_the_minimum() {
    // The last minimum exceeds the number of replicas.
    for (min_isr, expected) in [(1, vec![]), (2, vec![B]), (3, vec![B, C]), (4, vec![B, C])] {
        let setup =
            ControllerSetup { replicas: vec![A, B, C], min_isr, elr: true, unclean_election: false, rules: fixed() };
        let mut controller = fencepost_reference::replica::controller::Controller::new(setup);
        controller.handle(ControllerInput::Elect(ElectionKind::Any));
        controller.handle(ControllerInput::Fence(C));
        controller.handle(ControllerInput::Fence(B));
        assert_eq!(controller.state().elr, expected, "min.insync.replicas={min_isr}");
    }
}

/// KAFKA-13916, KIP-841: a fenced broker does not join the ISR.
pub(crate) fn a_fenced_broker_is_not_proposed(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    let fenced = BrokerRecord { broker: B, broker_epoch: BrokerEpoch(1), fenced: true, shutting_down: false };
    cluster.metadata(A, vec![MetadataRecord::Broker(fenced)]);
    cluster.lead(&[A, B], A, 1, &[A]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    assert_eq!(cluster.end(B), 1);
    cluster.in_flight(A, Node::Controller).is_empty()
}

/// In the releases with KAFKA-13916, fencing a follower raised the leader epoch, so no write waited for it.
#[test]
fn the_high_watermark_does_not_wait_for_a_fenced_follower_that_may_join() {
    let mut cluster = Cluster::new(2, 1, fixed().with(Mutant::FencedReplicaJoins));
    cluster.lead(&[A, B], A, 1, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    let fenced = BrokerRecord { broker: B, broker_epoch: BrokerEpoch(1), fenced: true, shutting_down: false };
    cluster.metadata(A, vec![MetadataRecord::Broker(fenced), record_at(9, Some(A), 1, &[A])]);
    cluster.write(A, &["r1"]);
    assert_eq!(cluster.high_watermark(A), 2);
}

/// KAFKA-13091: the leader recomputes the high watermark after an `AlterPartition` response.
pub(crate) fn a_confirmed_shrink_raises_the_high_watermark(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A, B]);
    cluster.settle(&[A, B]);
    let w = cluster.produce(A, &["r0"], Acks::All);
    cluster.input(A, Input::ShrinkIsr);
    let proposal = cluster.take(A, Node::Controller);
    cluster.deliver_message(answer(&proposal, Ok(altered(&[A], 1))));
    assert_eq!((isr(&cluster), cluster.state(A).partition_epoch), (vec![A], PartitionEpoch(1)));
    cluster.answer(w) == Some(Ok(0))
}

/// KAFKA-14010: the leader resends a proposal after a retriable error.
pub(crate) fn a_proposal_is_sent_again(rules: Rules) -> bool {
    let (mut cluster, proposal) = proposing(rules);
    cluster.deliver_message(answer(&proposal, Err(ErrorCode::NotController)));
    let again = cluster.in_flight(A, Node::Controller);
    again == [proposal.content.clone()]
}

/// KAFKA-12686: the leader ignores an `AlterPartition` response if newer metadata has already decided that ISR change.
pub(crate) fn a_response_overtaken_by_metadata_is_dropped(rules: Rules) -> bool {
    let (mut cluster, proposal) = proposing(rules);
    cluster.metadata(A, vec![record_at(5, Some(A), 1, &[A])]);
    cluster.deliver_message(answer(&proposal, Ok(altered(&[A, B], 6))));
    isr(&cluster) == [A] && cluster.state(A).partition_epoch == PartitionEpoch(5)
}

/// The leader ignores metadata that is older than its last `AlterPartition` response.
pub(crate) fn metadata_overtaken_by_a_response_is_dropped(rules: Rules) -> bool {
    let (mut cluster, proposal) = proposing(rules);
    cluster.deliver_message(answer(&proposal, Ok(altered(&[A, B], 6))));
    cluster.metadata(A, vec![record_at(5, Some(A), 1, &[A])]);
    isr(&cluster) == [A, B]
}

/// Metadata has already decided the ISR change in flight, but the leader sends no other `AlterPartition` until the
/// response arrives.
pub(crate) fn an_obsolete_proposal_in_flight_blocks_the_next(rules: Rules) -> bool {
    let (mut cluster, first) = proposing(rules);
    cluster.metadata(A, vec![record_at(5, Some(A), 1, &[A])]);
    let fetches_again = |cluster: &mut Cluster, value: &str| {
        cluster.write(A, &[value]);
        cluster.settle(&[A, B]);
        (cluster.in_flight(A, Node::Controller).len(), cluster.state(A).leading.expect("it leads").pending_isr)
    };
    let not_attempted = fetches_again(&mut cluster, "r1");
    cluster.deliver_message(answer(&first, Ok(altered(&[A, B], 1))));
    assert_eq!(isr(&cluster), [A], "the answer is late");
    assert!(cluster.in_flight(A, Node::Controller).len() <= 1, "and is no reason to propose");
    let attempted = fetches_again(&mut cluster, "r2");
    assert_eq!(attempted, (1, Some(vec![A, B])));
    not_attempted == (0, None)
}

/// KAFKA-13790: metadata in the same leader epoch changes neither the followers' positions nor the epoch start.
pub(crate) fn an_isr_change_keeps_the_followers_positions(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A, B, C]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    let before = cluster.state(A).leading.expect("it leads");
    cluster.write(A, &["r1"]);
    cluster.metadata(A, vec![record(Some(A), 1, &[A, B])]);
    let after = cluster.state(A).leading.expect("it leads");
    assert_eq!((before.remotes[&B].0, after.isr.as_slice()), (1, [A, B].as_slice()));
    (before.epoch_start, before.remotes) == (after.epoch_start, after.remotes)
}

/// The leader does not append a batch that it could not acknowledge.
pub(crate) fn acks_all_is_rejected_below_the_minimum_isr(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 2, rules);
    cluster.lead(&[A], A, 1, &[A]);
    let w = cluster.produce(A, &["r0"], Acks::All);
    cluster.answer(w) == Some(Err(ErrorCode::NotEnoughReplicas)) && cluster.end(A) == 0
}

/// A waiting `acks=all` request gets `NOT_LEADER_OR_FOLLOWER` when another broker is elected.
pub(crate) fn losing_leadership_fails_waiting_produce_requests(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A], A, 1, &[A, B]);
    let w = cluster.produce(A, &["r0"], Acks::All);
    cluster.metadata(A, vec![record(Some(B), 2, &[A, B])]);
    cluster.answer(w) == Some(Err(ErrorCode::NotLeaderOrFollower))
}

/// KAFKA-14154: a leader that is ahead of the controller is redirected instead of fenced.
pub(crate) fn a_stale_controller_returns_not_controller(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    let records = decide(&mut cluster, &[A, B], ControllerInput::Elect(ElectionKind::Any));
    assert_eq!(records.len(), 1);
    cluster.lead(&[A, B], A, 1, &[A]);
    cluster.settle(&[A, B]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    assert!(cluster.deliver(A, Node::Controller));
    cluster.in_flight(Node::Controller, A) == [Content::AlterPartitionReply(Err(ErrorCode::NotController))]
}

/// A proposal applies only to the partition state on which it was based.
pub(crate) fn a_proposal_with_an_old_partition_epoch_is_rejected(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    let all = [A, B, C];
    decide(&mut cluster, &all, ControllerInput::Elect(ElectionKind::Any));
    cluster.settle(&all);
    cluster.write(A, &["r0"]);
    cluster.input(A, Input::ShrinkIsr);
    let proposal = cluster.take(A, Node::Controller);
    cluster.control(ControllerInput::Fence(C));
    cluster.deliver_message(proposal);
    cluster.in_flight(Node::Controller, A) == [Content::AlterPartitionReply(Err(ErrorCode::InvalidUpdateVersion))]
}

/// An ordinary election keeps the current leader if it is still a candidate.
pub(crate) fn a_valid_leader_stays(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    for input in [
        ControllerInput::Elect(ElectionKind::Any),
        ControllerInput::Fence(A),
        ControllerInput::Unfence(A),
        ControllerInput::Elect(ElectionKind::Of(B)),
    ] {
        cluster.control(input);
    }
    let b_leads = cluster.controller.state().leader == Some(B);
    let mut state = cluster.controller.state().clone();
    state.isr = vec![A, B, C];
    cluster.controller.set_state(state);
    let records = cluster.control(ControllerInput::Elect(ElectionKind::Any)).records;
    b_leads && records.is_empty()
}

/// KAFKA-19522: the last known leader is elected only after it is unfenced.
pub(crate) fn a_fenced_last_leader_is_not_elected(rules: Rules) -> bool {
    let replicas = vec![A, B];
    let setup = ControllerSetup { replicas, min_isr: 2, elr: true, unclean_election: false, rules };
    let mut controller = fencepost_reference::replica::controller::Controller::new(setup);
    controller.handle(ControllerInput::Elect(ElectionKind::Any));
    for broker in [B, A] {
        controller.handle(ControllerInput::Fence(broker));
        let register = ControllerInput::Register { broker, broker_epoch: BrokerEpoch(2), unclean: true };
        controller.handle(register);
    }
    let fenced = controller.state().leader;
    controller.handle(ControllerInput::Unfence(A));
    fenced.is_none() && controller.state().leader == Some(A)
}

#[test]
fn a_leader_change_raises_the_leader_epoch_and_an_isr_shrink_does_not() {
    let mut cluster = Cluster::new(3, 1, fixed());
    let epochs = |cluster: &Cluster| {
        let state = cluster.controller.state();
        (state.leader, state.leader_epoch.0, state.partition_epoch.0, state.isr.clone())
    };
    assert_eq!(epochs(&cluster), (None, -1, -1, vec![A, B, C]));
    cluster.control(ControllerInput::Elect(ElectionKind::Any));
    assert_eq!(epochs(&cluster), (Some(A), 0, 0, vec![A, B, C]));
    cluster.control(ControllerInput::Fence(C));
    assert_eq!(epochs(&cluster), (Some(A), 0, 1, vec![A, B]));
    cluster.control(ControllerInput::ShutDown(A));
    assert_eq!(epochs(&cluster), (Some(B), 1, 2, vec![B]));
    cluster.control(ControllerInput::Fence(B));
    assert_eq!(epochs(&cluster), (None, 2, 3, vec![B]), "the last one stays in the record");
    cluster.control(ControllerInput::Unfence(C));
    assert_eq!(epochs(&cluster), (None, 2, 3, vec![B]), "and nobody else leads");
    assert_eq!(cluster.control(ControllerInput::Fence(B)).records, [], "it is fenced already");
    cluster.control(ControllerInput::Unfence(B));
    assert_eq!(epochs(&cluster), (Some(B), 3, 4, vec![B]));
    cluster.control(ControllerInput::Elect(ElectionKind::Unclean));
    assert_eq!(epochs(&cluster).1, 3, "an election that changes nothing is none");
}

#[test]
fn an_unclean_election_recovers_with_the_next_proposal() {
    let mut cluster = Cluster::new(2, 1, fixed());
    let both = [A, B];
    decide(&mut cluster, &both, ControllerInput::Elect(ElectionKind::Any));
    cluster.settle(&both);
    decide(&mut cluster, &both, ControllerInput::Fence(B));
    decide(&mut cluster, &both, ControllerInput::Fence(A));
    decide(&mut cluster, &both, ControllerInput::Unfence(B));
    assert_eq!(cluster.controller.state().leader, None);
    decide(&mut cluster, &both, ControllerInput::Elect(ElectionKind::Unclean));
    assert_eq!((cluster.controller.state().leader, cluster.controller.state().recovering), (Some(B), true));
    decide(&mut cluster, &both, ControllerInput::Unfence(A));
    cluster.settle(&both);
    assert!(cluster.deliver(B, Node::Controller));
    let state = cluster.controller.state();
    assert_eq!((state.isr.as_slice(), state.recovering), ([A, B].as_slice(), false));
}

#[test]
fn a_process_does_not_register_while_its_predecessor_is_alive() {
    let mut cluster = Cluster::new(2, 1, fixed());
    let register = ControllerInput::Register { broker: A, broker_epoch: BrokerEpoch(2), unclean: false };
    let effects = cluster.control(register);
    assert_eq!((effects.records.len(), effects.refused), (0, Some(ErrorCode::DuplicateBrokerRegistration)));
}

#[test]
fn a_proposal_that_may_have_been_applied_stays_pending() {
    let (mut cluster, proposal) = proposing(fixed());
    cluster.deliver_message(answer(&proposal, Err(ErrorCode::InvalidUpdateVersion)));
    let leading = cluster.state(A).leading.expect("it leads");
    assert_eq!((leading.isr, leading.pending_isr), (vec![A], Some(vec![A, B])));
    cluster.metadata(A, vec![record_at(1, Some(A), 1, &[A, B])]);
    let leading = cluster.state(A).leading.expect("it leads");
    assert_eq!((leading.isr, leading.pending_isr), (vec![A, B], None));
}

#[test]
fn metadata_with_an_old_partition_epoch_is_ignored() {
    let mut cluster = Cluster::new(2, 1, fixed());
    cluster.metadata(A, vec![record_at(4, Some(A), 2, &[A, B])]);
    cluster.metadata(A, vec![record_at(3, Some(B), 1, &[A, B])]);
    let state = cluster.state(A);
    assert_eq!((state.leader_epoch, state.partition_epoch), (epoch(2), PartitionEpoch(4)));
    assert!(state.leading.is_some());
}

#[test]
fn even_an_obsolete_proposal_is_resent_after_a_lost_connection() {
    let (mut cluster, first) = proposing(fixed());
    cluster.metadata(A, vec![record_at(5, Some(A), 1, &[A])]);
    cluster.input(A, Input::Fail(first.correlation));
    assert_eq!(cluster.in_flight(A, Node::Controller), std::slice::from_ref(&first.content));
    let again = cluster.take(A, Node::Controller);
    cluster.deliver_message(answer(&again, Err(ErrorCode::StaleBrokerEpoch)));
    assert_eq!(cluster.in_flight(A, Node::Controller), [first.content], "of the request, and not of the partition");
    assert_eq!(cluster.state(A).leading.expect("it leads").pending_isr, None);
}

#[test]
fn a_proposal_from_an_earlier_leader_epoch_blocks_the_next() {
    let (mut cluster, first) = proposing(fixed());
    cluster.metadata(A, vec![record_at(5, Some(B), 2, &[A, B])]);
    cluster.metadata(A, vec![record_at(6, Some(A), 3, &[A, B])]);
    cluster.mail.clear();
    cluster.write(A, &["r1"]);
    cluster.input(A, Input::ShrinkIsr);
    assert!(cluster.in_flight(A, Node::Controller).is_empty());
    cluster.deliver_message(answer(&first, Err(ErrorCode::FencedLeaderEpoch)));
    assert_eq!(isr(&cluster), [A, B]);
    cluster.input(A, Input::ShrinkIsr);
    assert_eq!(cluster.in_flight(A, Node::Controller).len(), 1);
}

/// The controller refuses a new incarnation while the previous one has a session.
pub(crate) fn an_unfenced_broker_cannot_register_again(rules: Rules) -> bool {
    let broker_epoch = fencepost_reference::replica::names::BrokerEpoch(2);
    let effects =
        Cluster::new(3, 1, rules).control(ControllerInput::Register { broker: A, broker_epoch, unclean: true });
    effects.refused == Some(ErrorCode::DuplicateBrokerRegistration)
}
