//! An idempotent or transactional producer that writes to one partition or one group.

use std::ops::RangeInclusive;

use fencepost_reference::storage::batch_builder::BatchHeader;
use fencepost_reference::storage::names::{Offset, ProducerEpoch, ProducerId, Sequence};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddPartitionsToTxnRequest, DescribeTransactionsRequest, EndTxnRequest, EndTxnResponse,
    InitProducerIdRequest,
};
use kafka_protocol::protocol::{Request, StrBytes};

use super::client::error::{Error, Result, check, check_except, single, until};
use super::client::response::Response;
use super::client::{Client, Coordinator, text};

/// Below Kafka's default `transaction.max.timeout.ms` of 15 minutes.
const TRANSACTION_TIMEOUT_MS: i32 = 600_000;
/// The Java producer's default, for a broker that has a lower limit than Kafka.
const DEFAULT_TRANSACTION_TIMEOUT_MS: i32 = 60_000;

#[derive(Clone)]
pub(super) struct Producer {
    client: Client,
    /// `None` for a producer that is only idempotent.
    transactional_id: Option<String>,
    pub(super) id: i64,
    pub(super) epoch: i16,
    sequence: i32,
    pub(super) in_transaction: bool,
    /// The epoch that stands for a trace's epoch 0.
    first_epoch: i16,
    /// True to use only the request versions of transaction protocol 1. Otherwise the cluster's protocol applies.
    pub(super) uses_protocol_1: bool,
    cluster_has_protocol_2: bool,
    /// The last `EndTxn` request.
    last_end: Option<EndTxnRequest>,
    /// The id and epoch of the last transaction that ended.
    pub(super) previous: Option<(i64, i16)>,
}

impl Producer {
    pub(super) fn init(client: &Client, transactional_id: Option<String>) -> Result<Self> {
        let producer = Self {
            client: client.clone(),
            transactional_id,
            id: -1,
            epoch: -1,
            sequence: 0,
            in_transaction: false,
            first_epoch: -1,
            uses_protocol_1: false,
            cluster_has_protocol_2: client.has_transaction_protocol_2()?,
            last_end: None,
            previous: None,
        };
        let init = |timeout_ms| {
            let request = InitProducerIdRequest::default()
                .with_transactional_id(producer.transactional_id.as_deref().map(text))
                .with_transaction_timeout_ms(timeout_ms);
            client.retry(|| {
                let response = producer.send(&request, 0..=5)?;
                check(response.error_code).map(|()| response)
            })
        };
        let response = match init(TRANSACTION_TIMEOUT_MS) {
            Err(Error::Setup { error: ResponseError::InvalidTransactionTimeout, .. }) => {
                init(DEFAULT_TRANSACTION_TIMEOUT_MS)?
            }
            result => result?,
        };
        let epoch = response.producer_epoch;
        Ok(Self { id: *response.producer_id, epoch, first_epoch: epoch, ..producer })
    }

    pub(super) fn transactional_id<T: From<StrBytes>>(&self) -> T {
        text(self.transactional_id.as_deref().expect("only a transactional producer has transactions"))
    }

    /// True if the producer sends the request versions that select transaction protocol 2 (KIP-890).
    pub(super) fn uses_protocol_2(&self) -> bool {
        self.cluster_has_protocol_2 && !self.uses_protocol_1
    }

    fn send<R: Request<Response: Response>>(&self, request: &R, versions: RangeInclusive<i16>) -> Result<R::Response> {
        let broker = match &self.transactional_id {
            Some(id) => self.client.coordinator(Coordinator::Transaction, id)?,
            None => self.client.bootstrap(),
        };
        self.client.send(&broker, request, versions)
    }

    fn send_end(&self, request: &EndTxnRequest) -> Result<EndTxnResponse> {
        self.send(request, 0..=if self.uses_protocol_2() { 5 } else { 3 })
    }

    /// Sends `AddOffsetsToTxn` in advance. Under transaction version 2, the trace's `TxnOffsetCommit` would add the
    /// group itself, and could then fail with a retriable error.
    pub(super) fn add_group(&mut self, group: &str) -> Result<()> {
        if !self.in_transaction {
            let request = AddOffsetsToTxnRequest::default()
                .with_transactional_id(self.transactional_id())
                .with_producer_id(self.id.into())
                .with_producer_epoch(self.epoch)
                .with_group_id(text(group));
            self.client.retry(|| check(self.send(&request, 0..=4)?.error_code))?;
            self.in_transaction = true;
        }
        Ok(())
    }

    pub(super) fn add_topic(&mut self, topic: &str) -> Result<()> {
        if !self.in_transaction {
            let topic = AddPartitionsToTxnTopic::default().with_name(text(topic)).with_partitions(vec![0]);
            let request = AddPartitionsToTxnRequest::default()
                .with_v3_and_below_transactional_id(self.transactional_id())
                .with_v3_and_below_producer_id(self.id.into())
                .with_v3_and_below_producer_epoch(self.epoch)
                .with_v3_and_below_topics(vec![topic]);
            self.client.retry(|| {
                let topic = single(self.send(&request, 0..=3)?.results_by_topic_v3_and_below)?;
                check(single(topic.results_by_partition)?.partition_error_code)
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
            .with_transactional_id(self.transactional_id())
            .with_producer_id(self.id.into())
            .with_producer_epoch(self.epoch)
            .with_committed(commit);
        let response = self.client.retry(|| {
            let response = self.send_end(&request)?;
            check(response.error_code).map(|()| response)
        })?;
        self.in_transaction = false;
        self.last_end = Some(request);
        self.previous = Some((self.id, self.epoch));
        // Since version 5 (KIP-890), each transaction has its own producer epoch.
        if *response.producer_id >= 0 && response.producer_epoch != self.epoch {
            (self.id, self.epoch, self.sequence) = (*response.producer_id, response.producer_epoch, 0);
        }
        Ok(())
    }

    /// Waits until the last transaction is complete.
    pub(super) fn await_markers(&self) -> Result<()> {
        let Some(end) = &self.last_end else { return Ok(()) };
        match self.describe_until_complete() {
            // A repeated `EndTxn` fails with CONCURRENT_TRANSACTIONS until the markers are written.
            Err(Error::MissingApi(_) | Error::Setup { .. }) => {
                self.client.retry(|| check_except(self.send_end(end)?.error_code, ResponseError::InvalidTxnState))
            }
            result => result,
        }
    }

    fn describe_until_complete(&self) -> Result<()> {
        let request = DescribeTransactionsRequest::default().with_transactional_ids(vec![self.transactional_id()]);
        self.client.retry(|| {
            let state = single(self.send(&request, 0..=0)?.transaction_states)?;
            check(state.error_code)?;
            let is_complete = matches!(state.transaction_state.as_str(), "CompleteCommit" | "CompleteAbort" | "Empty");
            until(is_complete, "the transaction's markers are written")
        })
    }

    /// Aborts an open transaction, even after Ctrl-C.
    pub(super) fn close(&self) -> Result<()> {
        if self.in_transaction {
            let mut producer = Self { client: self.client.uninterruptible(), ..self.clone() };
            producer.end(false)?;
            // The abort completes anyway. Waiting only keeps it ahead of the deletion of the group or topic.
            let _ = producer.await_markers();
        }
        Ok(())
    }
}
