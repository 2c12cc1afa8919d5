//! Reassignments, settings, sessions and topic deletion at the controller (docs/protocols/controller.md).

use std::collections::BTreeSet;

use fencepost_reference::replica::administration::Request;
use fencepost_reference::replica::controller::{Controller, ControllerSetup};
use fencepost_reference::replica::election::ElectionKind;
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::AlterPartitionRequest;
use fencepost_reference::replica::names::{BrokerEpoch, BrokerId, LeaderEpoch};
use fencepost_reference::replica::rules::{ReplicationRules, Rules};

use crate::cluster::{Cluster, record};

const A: BrokerId = BrokerId(0);
const B: BrokerId = BrokerId(1);
const C: BrokerId = BrokerId(2);
const D: BrokerId = BrokerId(3);

/// A leads three replicas with a minimum ISR of 2, and D is a spare broker. Then the requests succeed.
fn after(rules: Rules, requests: &[Request]) -> Controller {
    let setup = ControllerSetup { replicas: vec![A, B, C], min_isr: 2, elr: true, unclean_election: false, rules };
    let mut controller = Controller::new(setup);
    controller.extend(&[D], 1);
    for request in [Request::Elect(ElectionKind::Preferred)].iter().chain(requests) {
        controller.request(request).expect("the request is accepted");
    }
    controller
}

fn registration(broker: BrokerId, unclean: bool) -> Request {
    Request::Register { broker, unclean, directories: BTreeSet::new() }
}

pub(crate) fn a_new_minimum_clears_the_elr(rules: Rules) -> bool {
    after(rules, &[Request::Stop(C), Request::Stop(B), Request::SetMinIsr(1)]).state().elr.is_empty()
}

pub(crate) fn a_reported_directory_keeps_the_elr(rules: Rules) -> bool {
    after(rules, &[Request::Stop(C), Request::Stop(B), Request::AssignDirectory(A, 0)]).state().elr == [B]
}

pub(crate) fn an_untouched_replica_does_not_block_a_reassignment(rules: Rules) -> bool {
    let mut controller = after(rules, &[Request::Stop(C), Request::Reassign(vec![A, C, D])]);
    let (leader_epoch, partition_epoch) = (controller.state().leader_epoch, controller.state().partition_epoch);
    let (broker_epoch, isr) = (BrokerEpoch(1), [A, B, D].map(|member| (member, BrokerEpoch(1))).into());
    let request = AlterPartitionRequest { leader_epoch, partition_epoch, isr, broker_epoch, recovered: true };
    controller.request(&Request::AlterIsr(A, request)).is_ok() && controller.state().replicas == [A, C, D]
}

pub(crate) fn a_broker_deletes_a_removed_replica(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A]);
    cluster.write(A, &["r0"]);
    cluster.broker(A).reassign(vec![record(Some(B), 2, &[B])], vec![B]).expect("the broker is up");
    cluster.log(A).is_empty()
}

pub(crate) fn a_cancellation_restores_the_replicas(rules: Rules) -> bool {
    after(rules, &[Request::Reassign(vec![A, B, D]), Request::CancelReassignment]).state().replicas == [A, B, C]
}

pub(crate) fn an_eligible_replica_is_elected(rules: Rules) -> bool {
    let returns = Request::Heartbeat { broker: B, failed_directory: None };
    after(rules, &[Request::Fence(C), Request::Fence(B), Request::Fence(A), returns]).state().leader == Some(B)
}

pub(crate) fn a_member_of_a_deleted_elr_can_register(rules: Rules) -> bool {
    after(rules, &[Request::Stop(C), Request::Stop(B), Request::DeleteTopic]).request(&registration(B, true)).is_ok()
}

#[test]
fn a_leader_that_registers_after_its_session_has_expired_first_loses_its_leadership() {
    for elr in [true, false] {
        let requests = [Request::SetElr(elr), Request::ExpireSession(A), registration(A, false)];
        let controller = after(ReplicationRules::ProposalKept.rules(), &requests);
        let state = controller.state();
        assert_eq!((state.leader, state.leader_epoch, &state.isr[..]), (Some(B), LeaderEpoch(1), &[B, C][..]));
    }
}

/// Kafka 4.4.0's classes give these results.
#[test]
fn a_leader_outside_the_replica_list_fails_a_reassignment_that_adds_it() {
    let setup = ControllerSetup {
        replicas: vec![A, B, C],
        min_isr: 2,
        elr: true,
        unclean_election: true,
        rules: ReplicationRules::Kafka44.rules(),
    };
    let mut controller = Controller::new(setup);
    controller.extend(&[D], 2);
    let outage = [Request::Elect(ElectionKind::Preferred), Request::Stop(A), Request::Stop(B)];
    let restart = [Request::Reassign(vec![D]), Request::ExpireSession(C), registration(C, false)];
    let returns = [Request::Heartbeat { broker: C, failed_directory: None }, Request::AssignDirectory(D, 2)];
    for request in outage.iter().chain(&restart).chain(&returns) {
        controller.request(request).expect("the request is accepted");
    }
    assert_eq!((controller.state().leader, &controller.state().replicas[..]), (Some(C), &[D][..]));
    assert_eq!(controller.request(&Request::Reassign(vec![A, B, C])), Err(ErrorCode::UnknownServerError));
}
