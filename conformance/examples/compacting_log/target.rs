//! Presents the log to the replayer. It shows responses but no state, and skips whatever the log lacks.

use fencepost_conformance::target::{
    Action, Answered, Fault, Hello, Input, Kind, Prepared, Ready, Reply, Reset, Target,
};
use fencepost_fixtures::compaction::{Answer, Append, Compaction, Configure, LogRecord, Operation};
use fencepost_fixtures::{KafkaError, Protocol};

use super::log::{Expiry, Log};

pub(crate) struct LogTarget {
    expiry: Expiry,
    log: Log,
}

impl LogTarget {
    pub(crate) fn new(expiry: Expiry) -> Self {
        Self { expiry, log: Log::new(0, 0, expiry) }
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
}

impl Target<Compaction> for LogTarget {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(Hello {
            version: "1".to_owned(),
            protocols: [Protocol::Compaction].into(),
            kinds: [Kind::Wire].into(),
            ..Hello::named("compacting log")
        })
    }

    fn has_own_cleaner(&self) -> bool {
        true
    }

    fn reset(&mut self, reset: &Reset<'_, Compaction>) -> Result<Ready, Fault> {
        let &Configure { now_ms, delete_retention_ms, min_compaction_lag_ms: None, .. } = reset.configure else {
            return Ok(Ready::Skipped("the log has no compaction lag".to_owned()));
        };
        self.log = Log::new(now_ms, delete_retention_ms, self.expiry);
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
            Operation::Clean(_) => self.log.clean(),
            Operation::Roll(_) => self.log.roll(),
            Operation::HighWatermark(offset) => self.log.high_watermark = *offset,
            Operation::ClockMs(now_ms) => self.log.now_ms = *now_ms,
            _ => answered = Answered::Skipped("the log does not have this operation".to_owned()),
        }
        Ok(Reply::new(answered))
    }
}
