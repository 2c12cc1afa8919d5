//! The steps that follow a regression test for delete horizons: a tombstone and then a marker live through their retention.
//!
//! A counterexample has one of the two, and no round between its first cleaning and its horizon. A cleaner that stores
//! horizons, but renews or ignores them, would pass its twin.

use fencepost_compaction::Compaction;
use fencepost_fixtures::compaction::{
    Alter, Append, EndTransaction, Isolation, NoFields, Operation, Read, TransactionResult,
};

use super::steps::Rendering;
use super::{Behaved, plan, replica};
use crate::traces::rendering::bare_step;

/// In ticks of the clock. A round in the middle of it must neither remove a record nor move its horizon.
const RETENTION: u8 = 2;
const DELETED_KEY: u8 = 2;
const OTHER_KEY: u8 = 1;

struct Sequel<'a>(Rendering<'a>);

/// `twin` and the further steps, with the results of `model`.
pub(super) fn after(twin: &Behaved, model: &Compaction) -> Result<Behaved, String> {
    let mut sequel = Sequel(Rendering::new(model, twin.configure.clone(), false)?);
    twin.steps.iter().try_for_each(|step| sequel.0.repeat(step.clone()))?;
    sequel.0.behaviour.clone_from(twin);
    let delete_retention_ms = Some(replica::span_ms(RETENTION));
    sequel.take(Operation::Alter(Alter { delete_retention_ms, ..Alter::default() }))?;

    sequel.append(DELETED_KEY, true, false)?;
    sequel.clean()?;
    sequel.wait_out_retention()?;

    // A segment of this trace may be too small for a marker.
    let without_marker = sequel.0.behaviour.clone();
    Ok(sequel.with_marker().map_or(without_marker, |()| sequel.0.behaviour))
}

impl Sequel<'_> {
    fn take(&mut self, operation: Operation) -> Result<(), String> {
        self.0.repeat(bare_step(None, operation))
    }

    fn with_marker(&mut self) -> Result<(), String> {
        // The cleaner keeps a producer's last batch, and so the marker after it. A second transaction releases the first.
        for (key, result) in [(DELETED_KEY, TransactionResult::Abort), (OTHER_KEY, TransactionResult::Commit)] {
            self.append(key, false, true)?;
            self.take(Operation::EndTransaction(EndTransaction {
                epoch: None,
                coordinator_epoch: None,
                producer: replica::producer_name(1)?,
                result,
            }))?;
        }
        // The first round removes the aborted record, so only the next one gives the marker its horizon.
        self.clean()?;
        self.append(OTHER_KEY, false, false)?;
        self.clean()?;
        self.wait_out_retention()
    }

    fn append(&mut self, key: u8, is_tombstone: bool, transactional: bool) -> Result<(), String> {
        let records = vec![plan::record(key, is_tombstone, self.0.broker()?.log.end)?];
        let producer = transactional.then(|| replica::producer_name(1)).transpose()?;
        let (epoch, sequence, horizon_ms, compression) = (None, None, None, None);
        self.take(Operation::Append(Append {
            verification: None,
            padding_kib: None,
            producer,
            epoch,
            sequence,
            transactional,
            horizon_ms,
            compression,
            records,
        }))
    }

    /// Makes the whole log cleanable, and runs a round.
    fn clean(&mut self) -> Result<(), String> {
        self.take(Operation::Roll(NoFields {}))?;
        self.take(Operation::HighWatermark(self.0.broker()?.log.end.into()))?;
        self.take(Operation::Clean(NoFields {}))
    }

    /// Runs a round after each tick, and reads the log. Before Kafka 3.1, only a new record starts a round.
    fn wait_out_retention(&mut self) -> Result<(), String> {
        for _ in 0..RETENTION {
            self.take(Operation::ClockMs(replica::clock_ms(self.0.broker()?.clock + 1)))?;
            self.append(OTHER_KEY, false, false)?;
            self.clean()?;
            self.take(Operation::Read(Read { isolation: Isolation::ReadUncommitted, from: 0, batches: None }))?;
        }
        Ok(())
    }
}
