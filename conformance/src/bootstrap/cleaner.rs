//! Waits until the broker has compacted a topic.
//!
//! A client cannot see the cleaner. It writes a sentinel key twice and waits until the older record is gone.

use std::sync::OnceLock;
use std::time::{Duration, Instant};

use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::record::Record;
use kafka_protocol::ResponseError;

use super::client::error::{Error, Result, check, check_except};
use super::hook::Hook;
use super::partition::{Partition, Reader, consume, now_ms};

pub(super) const SEGMENT_MS: &str = "100";
/// Longer than `SEGMENT_MS`, so that the next record rolls the segment.
const FIRST_POLL: Duration = Duration::from_millis(150);
const MAX_POLL: Duration = Duration::from_secs(2);

pub(super) struct Cleaner {
    timeout: Duration,
    pub(super) command: Option<Hook>,
    /// True if the run's first compaction finished in time. Otherwise no other trace waits for one.
    works: OnceLock<bool>,
}

impl Cleaner {
    pub(super) fn new(timeout: Duration, command: Option<String>) -> Self {
        Self { timeout, command: command.map(|line| Hook::new("--compact", line)), works: OnceLock::new() }
    }

    /// Waits until the cleaner has passed the current log end. Adds the offsets that it writes to `sentinels`.
    pub(super) fn clean(&self, partition: &Partition, lead_ms: i64, sentinels: &mut Vec<i64>) -> Result<()> {
        let superseded = write_sentinel(partition, lead_ms, "sentinel")?;
        sentinels.extend([superseded, write_sentinel(partition, lead_ms, "sentinel")?]);
        let (start, mut pause, mut called) = (Instant::now(), FIRST_POLL, None);
        while start.elapsed() < self.timeout && self.works.get() != Some(&false) {
            partition.client.wait(pause)?;
            pause = MAX_POLL.min(pause * 3 / 2);
            let response = partition.fetch(superseded, Reader::PLAIN)?;
            check_except(response.error_code, ResponseError::OffsetOutOfRange)?;
            let fetched = consume(&response, superseded, Reader::PLAIN)?;
            let Offset(first) = fetched.records.first().map_or(fetched.position, |record| record.offset);
            if response.error_code != 0 || first > superseded {
                self.works.get_or_init(|| true);
                called.into_iter().for_each(Hook::confirm);
                return Ok(());
            }
            sentinels.push(write_sentinel(partition, lead_ms, "roll")?);
            self.run_command(partition)?;
            called = self.command.as_ref();
        }
        self.works.get_or_init(|| false);
        let timeout = self.timeout;
        if let Some(command) = called {
            command.problem(&format!("did not get a topic compacted within {timeout:?} (--clean-timeout)"));
        }
        Err(Error::Lost(format!("the broker did not compact a topic within {timeout:?} (--clean-timeout, --compact)")))
    }

    /// Ends the active segment and starts a compaction, without waiting for it. Returns the offset that it writes.
    pub(super) fn roll(&self, partition: &Partition, lead_ms: i64) -> Result<i64> {
        partition.client.wait(FIRST_POLL)?;
        let offset = write_sentinel(partition, lead_ms, "roll")?;
        self.run_command(partition).map(|()| offset)
    }

    fn run_command(&self, partition: &Partition) -> Result<()> {
        self.command.as_ref().map_or(Ok(()), |command| command.run(partition, None, self.timeout))
    }
}

/// A segment rolls by its records' timestamps, so a sentinel must be as far ahead of the clock as they are: `lead_ms`.
fn write_sentinel(partition: &Partition, lead_ms: i64, key: &str) -> Result<i64> {
    // No key of a trace contains a space.
    let record = Record::new(
        Offset(0),
        Millis(now_ms().saturating_add(lead_ms)),
        Some(format!("fencepost {key}").as_bytes()),
        Some(b"-"),
    );
    let response = partition.produce(vec![record], None)?;
    check(response.error_code).map(|()| response.base_offset)
}
