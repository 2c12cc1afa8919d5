//! Presents the log to the replayer. It shows responses but no state, and skips whatever the log lacks.

use fencepost_conformance::target::{
    Action, Answered, Fault, Hello, Input, Kind, PROTOCOL_VERSION, Prepared, Ready, Reply, Reset, Target,
};
use fencepost_fixtures::compaction::{Answer, Append, Compaction, Configure, LogRecord, Operation};
use fencepost_fixtures::{KafkaError, Protocol};

use super::log::{Expiry, Log};

pub(crate) struct LogTarget {
    expiry: Expiry,
    log: Log,
    /// The capacity of the offset map that the trace assumes. The log's own has no limit.
    map_entries: u32,
}

impl LogTarget {
    pub(crate) fn new(expiry: Expiry) -> Self {
        Self { expiry, log: Log::new(0, 0, expiry), map_entries: 0 }
    }

    fn append(&mut self, append: &Append) -> Answered<Compaction> {
        let Some(keys) = append.records.iter().map(|record| record.key.as_ref()).collect::<Option<Vec<_>>>() else {
            return KafkaError::InvalidRecord.into();
        };
        let first = self.log.end();
        for (key, record) in keys.into_iter().zip(&append.records) {
            self.log.append(key.to_string(), record.value.as_ref().map(ToString::to_string));
        }
        Answered::Answer(Answer { first: Some(first), last: Some(self.log.end() - 1), ..Answer::default() })
    }

    fn read(&self, from: i64) -> Answered<Compaction> {
        if !(0..=self.log.end()).contains(&from) {
            return KafkaError::OffsetOutOfRange.into();
        }
        let name = |text: &String| text.parse().expect("the name came from a trace");
        let records = self.log.read(from..self.log.high_watermark);
        let records = records.map(|it| LogRecord(it.offset, Some(name(&it.key)), it.value.as_ref().map(name)));
        Answered::Answer(Answer { records: Some(records.collect()), ..Answer::default() })
    }

    fn clean(&mut self) -> Answered<Compaction> {
        let (dirty, keys) = (self.log.dirty(), u32::try_from(self.log.offset_map().len()).unwrap_or(u32::MAX));
        if dirty.is_empty() {
            return Answered::Nothing;
        }
        if keys >= self.map_entries {
            return Answered::Skipped("the log's offset map is never full".to_owned());
        }
        self.log.clean();
        let (from, bound) = (Some(dirty.start), Some(dirty.end));
        Answered::Answer(Answer { from, bound, cleaned_to: bound, map_entries: Some(keys), ..Answer::default() })
    }
}

impl Target<Compaction> for LogTarget {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(Hello {
            protocol_version: PROTOCOL_VERSION,
            name: "compacting log".to_owned(),
            version: "1".to_owned(),
            protocols: [Protocol::Compaction].into(),
            variants: Vec::new(),
            kinds: [Kind::Wire].into(),
            features: [].into(),
            unseen: [].into(),
            first_epoch: 1,
        })
    }

    fn reset(&mut self, reset: &Reset<'_, Compaction>) -> Result<Ready, Fault> {
        let &Configure {
            now_ms,
            delete_retention_ms,
            map_entries,
            min_compaction_lag_ms: None,
            max_compaction_lag_ms: None,
            min_cleanable_dirty_percent: None,
            segment_bytes: None,
            ..
        } = reset.configure
        else {
            return Ok(Ready::Skipped("the log has no compaction lag, dirty ratio or segment size".to_owned()));
        };
        (self.log, self.map_entries) = (Log::new(now_ms, delete_retention_ms, self.expiry), map_entries);
        Ok(Ready::Ok(Prepared::default()))
    }

    fn step(&mut self, input: &Input<'_, Compaction>) -> Result<Reply<Compaction>, Fault> {
        let (Action::Setup(operation) | Action::Operation(operation)) = input.action else {
            return Err(Fault::broken("hello does not have the kind `state`"));
        };
        let mut answered = Answered::Nothing;
        match operation {
            Operation::Append(append) => answered = self.append(append),
            Operation::Read(read) if read.batches.is_none() => answered = self.read(read.from),
            Operation::Clean(_) => answered = self.clean(),
            Operation::Roll(_) => self.log.roll(),
            Operation::HighWatermark(offset) => self.log.high_watermark = *offset,
            Operation::ClockMs(now_ms) => self.log.now_ms = *now_ms,
            _ => answered = Answered::Skipped("the log does not have this operation".to_owned()),
        }
        Ok(Reply::new(answered))
    }
}
