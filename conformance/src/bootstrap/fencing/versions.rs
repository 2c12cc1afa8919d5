//! Rewrites a trace for a broker that lacks the newest versions of the commit requests.
//!
//! A commit that names no version gets the newest one that the broker has, if that version carries all of its fields.
//! An older version has less specific errors, so the expected errors change with it. Versions 3 to 5 of
//! `TxnOffsetCommit` fence a member alike, so a trace that names only one of them can use an earlier one.

use std::collections::BTreeMap;

use fencepost_fixtures::names::{Epoch, TopicPartition};
use fencepost_fixtures::open::KafkaError;
use fencepost_fixtures::open::fencing::{Fencing, Offset, Operation};
use fencepost_fixtures::trace::Behaviour;
use kafka_protocol::messages::{OffsetCommitRequest, TxnOffsetCommitRequest};

use super::offsets::{
    ABORTABLE_SINCE, COMMIT_VERSION, TXN_COMMIT_VERSION, V1_TXN_COMMIT_VERSION, default_txn_commit_version,
};
use crate::bootstrap::client::Client;

pub(crate) fn lower_versions(behaviour: &mut Behaviour<Fencing>, client: &Client, has_consumer_protocol: bool) {
    let mut operations = behaviour.setup.iter().chain(behaviour.steps.iter().map(|step| &step.operation));
    let has_members = operations.any(|operation| matches!(operation, Operation::Heartbeat(_)));
    let default_txn_version = default_txn_commit_version(behaviour.configure.transaction_protocol);
    let has_protocol_2 = client.has_transaction_protocol_2().unwrap_or(true);
    let refusals = behaviour.steps.iter().flat_map(|step| &step.refuse).map(|refusal| &refusal.operation);
    let named = behaviour.steps.iter().map(|step| &step.operation).chain(refusals).filter_map(|it| match it {
        Operation::TxnCommit(commit) => commit.version,
        _ => None,
    });
    let compares_versions = named.clone().min() != named.max();
    // If no version fits, the session reports what is missing.
    let lower = |operation: &mut Operation| match operation {
        // A member of a consumer group must use version 9.
        Operation::Commit(commit) if commit.version.is_none() && !(has_members && has_consumer_protocol) => {
            let oldest = if commit.instance.is_some() { 7 } else { oldest_for(&commit.offsets, 6, 2) };
            // A classic coordinator may offer version 9 without its new errors.
            let newest = if has_consumer_protocol { COMMIT_VERSION } else { COMMIT_VERSION - 1 };
            let version = client.require::<OffsetCommitRequest>(oldest..=newest).unwrap_or(oldest);
            commit.version = Some(version).filter(|version| *version < COMMIT_VERSION);
            commit.version
        }
        Operation::TxnCommit(commit) if commit.version.is_none() => {
            let is_anonymous =
                commit.member.as_str().is_empty() && commit.epoch == Epoch(-1) && commit.instance.is_none();
            let oldest = if is_anonymous { oldest_for(&commit.offsets, 2, 0) } else { 3 };
            // The version selects the transaction protocol, on which the response to a late commit depends.
            let needs_protocol_2 = commit.late && default_txn_version > V1_TXN_COMMIT_VERSION;
            let oldest = if needs_protocol_2 { V1_TXN_COMMIT_VERSION + 1 } else { oldest };
            let newest = if has_protocol_2 { default_txn_version } else { V1_TXN_COMMIT_VERSION };
            let version = client.require::<TxnOffsetCommitRequest>(oldest..=newest).ok();
            commit.version = version.filter(|version| *version < default_txn_version);
            commit.version
        }
        Operation::TxnCommit(commit) if !commit.late && !compares_versions => {
            let named = commit.version.filter(|version| (4..TXN_COMMIT_VERSION).contains(version))?;
            let newest = if has_protocol_2 { named } else { V1_TXN_COMMIT_VERSION };
            commit.version = Some(client.require::<TxnOffsetCommitRequest>(3..=newest).unwrap_or(named));
            None
        }
        _ => None,
    };
    for operation in &mut behaviour.setup {
        lower(operation);
    }
    for step in &mut behaviour.steps {
        if let Some(version) = lower(&mut step.operation) {
            let refused = step.answer.iter_mut().flat_map(|answer| answer.refused.values_mut());
            for error in step.error.iter_mut().chain(refused) {
                *error = in_version(*error, &step.operation, version);
            }
        }
        for refusal in &mut step.refuse {
            if let Some(version) = lower(&mut refusal.operation) {
                refusal.error = in_version(refusal.error, &refusal.operation, version);
            }
        }
    }
}

fn oldest_for(offsets: &BTreeMap<TopicPartition, Offset>, with_leader_epoch: i16, without: i16) -> i16 {
    if offsets.values().any(|offset| offset.leader_epoch != -1) { with_leader_epoch } else { without }
}

/// The error that Kafka returns instead of `error` in an older version of a commit request.
fn in_version(error: KafkaError, operation: &Operation, version: i16) -> KafkaError {
    let is_transactional = matches!(operation, Operation::TxnCommit(_));
    assert!(version < if is_transactional { TXN_COMMIT_VERSION } else { COMMIT_VERSION });
    match error {
        KafkaError::GroupIdNotFound => KafkaError::IllegalGeneration,
        KafkaError::StaleMemberEpoch if is_transactional => KafkaError::IllegalGeneration,
        KafkaError::UnknownTopicId => KafkaError::UnknownTopicOrPartition,
        KafkaError::TransactionAbortable if version < ABORTABLE_SINCE => KafkaError::InvalidTxnState,
        other => other,
    }
}
