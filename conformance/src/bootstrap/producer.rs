//! A producer with a transactional id that writes to one partition or one group.

use std::ops::RangeInclusive;

use fencepost_reference::storage::batch_builder::BatchHeader;
use fencepost_reference::storage::names::{Offset, ProducerEpoch, ProducerId, Sequence};
use kafka_protocol::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddPartitionsToTxnRequest, DescribeTransactionsRequest, EndTxnRequest,
    InitProducerIdRequest,
};
use kafka_protocol::protocol::Request;

use super::client::error::{Result, check, single, until};
use super::client::{Client, Coordinator, text};

/// Below Kafka's default `transaction.max.timeout.ms` of 15 minutes.
const TRANSACTION_TIMEOUT_MS: i32 = 600_000;

pub(super) struct Producer {
    client: Client,
    pub(super) transactional_id: String,
    pub(super) id: i64,
    pub(super) epoch: i16,
    sequence: i32,
    pub(super) in_transaction: bool,
    /// The epoch that stands for a trace's epoch 0.
    first_epoch: i16,
    /// True to use only the request versions of transaction protocol 1. Otherwise the broker's newest protocol applies.
    pub(super) uses_protocol_1: bool,
    /// The id and epoch of the last transaction that ended.
    pub(super) previous: Option<(i64, i16)>,
}

impl Producer {
    pub(super) fn init(client: &Client, transactional_id: String) -> Result<Self> {
        let request = InitProducerIdRequest::default()
            .with_transactional_id(Some(text(&transactional_id)))
            .with_transaction_timeout_ms(TRANSACTION_TIMEOUT_MS);
        let producer = Self {
            client: client.clone(),
            transactional_id,
            id: -1,
            epoch: -1,
            sequence: 0,
            in_transaction: false,
            first_epoch: -1,
            uses_protocol_1: false,
            previous: None,
        };
        let response = client.retry(|| {
            let response = producer.send(&request, 0..=5)?;
            check("InitProducerId", response.error_code).map(|()| response)
        })?;
        let epoch = response.producer_epoch;
        Ok(Self { id: *response.producer_id, epoch, first_epoch: epoch, ..producer })
    }

    fn send<R: Request>(&self, request: &R, versions: RangeInclusive<i16>) -> Result<R::Response> {
        self.client.send(&self.client.coordinator(Coordinator::Transaction, &self.transactional_id)?, request, versions)
    }

    /// Sends `AddOffsetsToTxn` in advance. Under transaction version 2, the trace's `TxnOffsetCommit` would add the
    /// group itself, and could then fail with a retriable error.
    pub(super) fn add_group(&mut self, group: &str) -> Result<()> {
        if !self.in_transaction {
            let request = AddOffsetsToTxnRequest::default()
                .with_transactional_id(text(&self.transactional_id))
                .with_producer_id(self.id.into())
                .with_producer_epoch(self.epoch)
                .with_group_id(text(group));
            self.client.retry(|| check("AddOffsetsToTxn", self.send(&request, 0..=4)?.error_code))?;
            self.in_transaction = true;
        }
        Ok(())
    }

    pub(super) fn add_topic(&mut self, topic: &str) -> Result<()> {
        if !self.in_transaction {
            let topic = AddPartitionsToTxnTopic::default().with_name(text(topic)).with_partitions(vec![0]);
            let request = AddPartitionsToTxnRequest::default()
                .with_v3_and_below_transactional_id(text(&self.transactional_id))
                .with_v3_and_below_producer_id(self.id.into())
                .with_v3_and_below_producer_epoch(self.epoch)
                .with_v3_and_below_topics(vec![topic]);
            self.client.retry(|| {
                let topic = single(self.send(&request, 0..=3)?.results_by_topic_v3_and_below)?;
                check("AddPartitionsToTxn", single(topic.results_by_partition)?.partition_error_code)
            })?;
            self.in_transaction = true;
        }
        Ok(())
    }

    /// The header of a batch. `epoch` is a trace's, and both it and `sequence` default to the next expected ones.
    pub(super) fn header(&self, transactional: bool, epoch: Option<i16>, sequence: Option<i32>) -> BatchHeader {
        let epoch = epoch.map_or(self.epoch, |epoch| epoch.saturating_add(self.first_epoch));
        BatchHeader {
            transactional,
            producer_id: ProducerId(self.id),
            producer_epoch: ProducerEpoch(epoch),
            base_sequence: Sequence(sequence.unwrap_or(if epoch == self.epoch { self.sequence } else { 0 })),
            ..BatchHeader::plain(Offset(0))
        }
    }

    /// Continues after a batch that the broker has appended.
    pub(super) fn advance(&mut self, header: &BatchHeader, records: usize) {
        let records = i32::try_from(records).expect("a batch counts its records in 32 bits");
        (self.epoch, self.sequence) = (header.producer_epoch.0, header.base_sequence.plus(records).0);
    }

    /// Ends the transaction. A trace's `end_transaction` is the writing of the markers, which this request only triggers.
    pub(super) fn end(&mut self, commit: bool) -> Result<()> {
        let request = EndTxnRequest::default()
            .with_transactional_id(text(&self.transactional_id))
            .with_producer_id(self.id.into())
            .with_producer_epoch(self.epoch)
            .with_committed(commit);
        let response = self.client.retry(|| {
            let response = self.send(&request, 0..=if self.uses_protocol_1 { 3 } else { 5 })?;
            check("EndTxn", response.error_code).map(|()| response)
        })?;
        self.in_transaction = false;
        self.previous = Some((self.id, self.epoch));
        // Since version 5 (KIP-890), each transaction has its own producer epoch.
        if *response.producer_id >= 0 && response.producer_epoch != self.epoch {
            (self.id, self.epoch, self.sequence) = (*response.producer_id, response.producer_epoch, 0);
        }
        Ok(())
    }

    pub(super) fn await_markers(&self) -> Result<()> {
        let request = DescribeTransactionsRequest::default().with_transactional_ids(vec![text(&self.transactional_id)]);
        self.client.retry(|| {
            let state = single(self.send(&request, 0..=0)?.transaction_states)?;
            check("DescribeTransactions", state.error_code)?;
            let is_complete = matches!(state.transaction_state.as_str(), "CompleteCommit" | "CompleteAbort" | "Empty");
            until(is_complete, "the transaction's markers are written")
        })
    }

    /// Aborts an open transaction, even after Ctrl-C.
    pub(super) fn close(mut self) -> Result<()> {
        if self.in_transaction {
            self.client = self.client.uninterruptible();
            self.end(false)?;
            // The abort completes anyway. Waiting only keeps it ahead of the deletion of the group or topic.
            let _ = self.await_markers();
        }
        Ok(())
    }
}
