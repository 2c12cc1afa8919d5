//! The right responses to an operation (docs/guide/test-a-log.md).

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{Answer, Append, Compaction, Operation};

use super::Contract;
use super::producers::Admission;
use crate::targets::Answered;

impl Contract {
    /// Every right response, and Kafka's usual one last. It is `Nothing` for a read or a lookup that must succeed, whose
    /// result the rules of `reads` judge.
    pub(crate) fn right_responses(&self, operation: &Operation) -> Vec<Answered<Compaction>> {
        let error = match operation {
            Operation::Append(append) => return self.responses_to_batch(append),
            Operation::EndTransaction(_) => return self.appended(1),
            Operation::Read(read) if !(self.start..=self.end).contains(&read.from) => KafkaError::OffsetOutOfRange,
            Operation::DeleteRecords(_) if !self.may_delete => KafkaError::PolicyViolation,
            Operation::DeleteRecords(offset) if *offset > self.high_watermark => KafkaError::OffsetOutOfRange,
            _ => return vec![Answered::Nothing],
        };
        vec![refused(error)]
    }

    /// The responses of a log that has appended a batch with so many records.
    pub(crate) fn appended(&self, count: usize) -> Vec<Answered<Compaction>> {
        (self.lowest_end..=self.end).map(|first| offsets(first, count)).collect()
    }

    fn responses_to_batch(&self, append: &Append) -> Vec<Answered<Compaction>> {
        if self.is_compacted && append.records.iter().any(|record| record.key.is_none()) {
            return vec![refused(KafkaError::InvalidRecord)];
        }
        let count = append.records.len();
        let respond = |admission| match admission {
            Admission::Appended => self.appended(count),
            Admission::Repeated(first) => vec![offsets(first, count)],
            Admission::Refused(error) => vec![refused(error)],
        };
        self.producers.admissions(append, self.stored_end == 0).into_iter().flat_map(respond).collect()
    }
}

fn offsets(first: i64, count: usize) -> Answered<Compaction> {
    let last = first.saturating_add_unsigned(count as u64) - 1;
    Answered::Answer(Answer { first: Some(first), last: Some(last), ..Answer::default() })
}

fn refused(error: KafkaError) -> Answered<Compaction> {
    Answered::Error(error.to_string())
}
