//! Formats the parts of a compaction trace for reports and `show`. Different values must give different text.
//!
//! Stored expectation lists contain the text of answers, messages, states and outcomes, so that text must not change.

use std::collections::BTreeMap;

use fencepost_fixtures::names::{ProducerName, RecordName};
use fencepost_fixtures::open::compaction::functions::MarkerFate;
use fencepost_fixtures::open::compaction::{
    AbortedTransaction, Alter, Answer, Append, Batch, BytesOrigin, Call, Crash, Damage, EndTransaction, Given,
    Isolation, LogRecord, NewRecord, Operation, Outcome, ProducerState, State, SwapStep, TransactionResult,
    Verification,
};

pub(super) use self::operation as setup;
use crate::protocols::formatting::{self, option, word};
pub(super) use crate::protocols::formatting::{never as completion, never as message};

/// Joins the formatted items, or returns `nothing` if there are none.
fn joined<T>(items: impl IntoIterator<Item = T>, separator: &str, word: impl Fn(T) -> String) -> String {
    formatting::joined(items.into_iter().map(word), separator, "nothing")
}

/// Formats `k=v`, `k=(null)`, `k=(empty)` or `(no key)=v`. Names cannot contain parentheses, so these are unambiguous.
fn pair(key: Option<&RecordName>, value: Option<&RecordName>) -> String {
    let [key, value] = [key.map_or("(no key)", RecordName::as_str), value.map_or("(null)", RecordName::as_str)]
        .map(|text| if text.is_empty() { "(empty)" } else { text });
    format!("{key}={value}")
}

pub(crate) fn record(LogRecord(offset, key, value): &LogRecord) -> String {
    format!("{offset} {}", pair(key.as_ref(), value.as_ref()))
}

fn new_record(record: &NewRecord) -> String {
    let at = record.timestamp_ms.map(|timestamp| format!(" at {timestamp}")).unwrap_or_default();
    format!("{}{at}", pair(record.key.as_ref(), record.value.as_ref()))
}

fn result(result: TransactionResult) -> &'static str {
    match result {
        TransactionResult::Commit => "COMMIT",
        TransactionResult::Abort => "ABORT",
    }
}

fn append(append: &Append) -> String {
    let Append {
        producer,
        epoch,
        sequence,
        transactional,
        horizon_ms,
        compression,
        records,
        verification,
        padding_kib,
    } = append;
    let kind = if *transactional { "transactional append" } else { "append" };
    let producer = option(" of ", producer.as_ref());
    let records = joined(records, ", ", new_record);
    let epoch = option(", epoch ", *epoch);
    let sequence = option(", sequence ", *sequence);
    let horizon = option(", horizon set by the client to ", *horizon_ms);
    let codec = option(", compressed with ", compression.as_ref().map(word));
    let verification = match verification {
        None => "",
        Some(Verification::Refused) => ", outside the coordinator's transaction",
        Some(Verification::Earlier) => ", verified earlier",
    };
    let padding = padding_kib.map(|size| format!(", padded with {size} KiB")).unwrap_or_default();
    format!("{kind}{producer}: {records}{padding}{epoch}{sequence}{horizon}{codec}{verification}")
}

fn marker(end: &EndTransaction) -> String {
    let (epoch, coordinator) = (option(", epoch ", end.epoch), option(", coordinator epoch ", end.coordinator_epoch));
    format!("{} marker for {}{epoch}{coordinator}", result(end.result), end.producer)
}

fn crash(crash: &Crash) -> String {
    let during = match crash.during_swap {
        None => "the broker crashes",
        Some(SwapStep::Cleaned) => "the broker crashes after writing the .cleaned segment",
        Some(SwapStep::SwapNamed) => "the broker crashes after renaming the new segment to .swap",
        Some(SwapStep::FirstDeleted) => "the broker crashes after renaming the first old segment to .deleted",
        Some(SwapStep::AllDeleted) => "the broker crashes after renaming all old segments to .deleted",
        Some(SwapStep::Renamed) => "the broker crashes after giving the new segment its final name",
    };
    let snapshots = if crash.loses_snapshots { ", and the producer snapshots are lost" } else { "" };
    let damage = match crash.damage {
        None => "",
        Some(Damage::Unsynced) => ", and all unsynced changes are lost",
        Some(Damage::Batch(offset)) => &format!(", and the batch at offset {offset} is corrupt"),
        Some(Damage::Snapshot) => ", and the newest producer snapshot is corrupt",
        Some(Damage::OffsetIndexes) => ", and the offset indexes are lost",
        Some(Damage::TransactionIndexes) => ", and the transaction indexes are corrupt",
        Some(Damage::PartialRename) => ", and only the new log file has its next name",
    };
    format!(
        "{during}{damage}{snapshots}{}; it restarts",
        option(", and the log is lost from offset ", crash.loses_from)
    )
}

fn alter(alter: &Alter) -> String {
    let Alter {
        delete_retention_ms,
        cleanup_policy,
        min_compaction_lag_ms,
        max_compaction_lag_ms,
        retention_ms,
        max_message_bytes,
    } = alter;
    let policy = cleanup_policy.as_deref().map(|policy| joined(policy, ",", word));
    let parts = [
        option("delete.retention.ms=", *delete_retention_ms),
        option("cleanup.policy=", policy),
        option("min.compaction.lag.ms=", *min_compaction_lag_ms),
        option("max.compaction.lag.ms=", *max_compaction_lag_ms),
        option("retention.ms=", *retention_ms),
        option("max.message.bytes=", *max_message_bytes),
    ];
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    format!("the topic's configuration changes: {}", joined(&parts, ", ", Clone::clone))
}

/// Formats an operation, as in `the log is truncated to 3`.
pub(crate) fn operation(operation: &Operation) -> String {
    match operation {
        Operation::Append(asked) => append(asked),
        Operation::AppendBytes(asked) => {
            let who = match asked.origin {
                BytesOrigin::Client => "a client",
                BytesOrigin::Leader => "the leader",
            };
            format!("append of {} bytes from {who}", asked.bytes.len() / 2)
        }
        Operation::EndTransaction(end) => marker(end),
        Operation::StartVerification(start) => {
            let (epoch, sequence) = (option(", epoch ", start.epoch), option(", sequence ", start.sequence));
            format!("the coordinator confirms a batch of {}{epoch}{sequence}", start.producer)
        }
        Operation::Roll(_) => "the segment is rolled".to_owned(),
        Operation::HighWatermark(offset) => format!("the high watermark moves to {offset}"),
        Operation::ClockMs(now) => format!("the clock moves to {now} ms"),
        Operation::Clean(_) => "the cleaner runs".to_owned(),
        Operation::StartRound(_) => "the cleaner starts a round".to_owned(),
        Operation::BuildMap(_) => "the cleaner builds its offset map".to_owned(),
        Operation::CleanGroup(_) => "the cleaner rewrites a group of segments".to_owned(),
        Operation::FinishRound(_) => "the cleaner finishes the round".to_owned(),
        Operation::AbortRound(_) => "the cleaner aborts the round".to_owned(),
        Operation::Crash(asked) => crash(asked),
        Operation::LoseCheckpoint(_) => "the cleaner's checkpoint is lost".to_owned(),
        Operation::Restart(_) => "the broker restarts cleanly".to_owned(),
        Operation::Truncate(offset) => format!("the log is truncated to {offset}"),
        Operation::DeleteRecords(offset) => format!("records below {offset} are deleted"),
        Operation::DeleteSegments(_) => "old segments are deleted".to_owned(),
        Operation::Alter(asked) => alter(asked),
        Operation::ExpireProducers(_) => "idle producers expire".to_owned(),
        Operation::Fetch(_) => "fetch from the leader".to_owned(),
        Operation::Read(read) => {
            let isolation = match read.isolation {
                Isolation::ReadCommitted => "read_committed",
                Isolation::ReadUncommitted => "read_uncommitted",
            };
            let batches = read.batches.map(|batches| format!(", {batches} batches")).unwrap_or_default();
            format!("{isolation} read from {}{batches}", read.from)
        }
        Operation::LookUp(look_up) => {
            format!("offset lookup for timestamp {}, {}", look_up.timestamp_ms, word(&look_up.isolation))
        }
        Operation::LookUpMaxTimestamp(isolation) => {
            format!("offset lookup for the largest timestamp, {}", word(isolation))
        }
        Operation::LookUpMs(timestamp) => format!("offset lookup for timestamp {timestamp}"),
    }
}

/// Formats a response, as in `offsets 0 to 1`.
pub(crate) fn answer(answer: &Answer) -> String {
    let Answer { first, last, from, bound, cleaned_to, map_entries, records, next, timestamp_ms } = answer;
    let parts = [
        match (first, last) {
            (Some(first), Some(last)) => format!("offsets {first} to {last}"),
            (Some(first), None) => format!("offset {first}"),
            (None, last) => option("to ", *last),
        },
        option("from ", *from),
        option("bound ", *bound),
        option("cleaned to ", *cleaned_to),
        option("keys mapped: ", *map_entries),
        records.as_ref().map(|records| joined(records, ", ", record)).unwrap_or_default(),
        option("next ", *next),
        option("timestamp ", *timestamp_ms),
    ];
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    joined(&parts, ", ", Clone::clone)
}

fn batch(batch: &Batch) -> String {
    let Batch { first, last, horizon_ms, producer, transactional, emptied_marker, marker, records } = batch;
    let producer = option(" of ", producer.as_ref());
    let kind = if *transactional { " transactional" } else { "" };
    let marker = option(" ", marker.map(result));
    let emptied = if *emptied_marker { " emptied marker" } else { "" };
    let horizon = option(" horizon ", *horizon_ms);
    let records = if records.is_empty() { String::new() } else { format!(": {}", joined(records, ", ", record)) };
    format!("[{first}..{last}{producer}{kind}{marker}{emptied}{horizon}{records}]")
}

/// Formats a log's batches, as in `[0..1: 0 k=v, 1 l=w]`.
pub(crate) fn log(log: &[Batch]) -> String {
    joined(log, " ", batch)
}

/// Joins a log's hex-encoded batches with spaces.
pub(crate) fn bytes(bytes: &[String]) -> String {
    joined(bytes, " ", Clone::clone)
}

/// Joins offsets with spaces.
pub(crate) fn offsets(offsets: &[i64]) -> String {
    joined(offsets, " ", ToString::to_string)
}

/// Formats transaction index entries, as in `p 0..1 (last stable offset 2)`.
pub(crate) fn aborted(entries: &[AbortedTransaction]) -> String {
    joined(entries, ", ", |AbortedTransaction { producer, first, last, last_stable }| {
        format!("{producer} {first}..{last} (last stable offset {last_stable})")
    })
}

/// Formats each producer's epoch, last data offset and last sequence number.
pub(crate) fn producers(producers: &BTreeMap<ProducerName, ProducerState>) -> String {
    joined(producers, ", ", |(name, ProducerState { epoch, last_data, last_sequence })| {
        format!("{name}: epoch {epoch}, last data {last_data}, last sequence {last_sequence}")
    })
}

/// Formats open transactions, as in `p from 3`.
pub(super) fn open(transactions: &BTreeMap<ProducerName, i64>) -> String {
    joined(transactions, ", ", |(producer, first)| format!("{producer} from {first}"))
}

/// Formats time index entries, as in `5000 ms at 3`.
pub(super) fn times(entries: &[(i64, i64)]) -> String {
    joined(entries, ", ", |(timestamp, offset)| format!("{timestamp} ms at {offset}"))
}

/// Formats a state, one line per field that is present.
pub(crate) fn state(state: &State) -> Vec<String> {
    let parts = [
        state.log.as_deref().map(|batches| format!("log: {}", log(batches))),
        state.bytes.as_deref().map(|written| format!("bytes: {}", bytes(written))),
        state.segments.as_deref().map(|segments| format!("segments: {}", offsets(segments))),
        state.aborted.as_deref().map(|entries| format!("aborted transactions: {}", aborted(entries))),
        state.producers.as_ref().map(|known| format!("producers: {}", producers(known))),
        state.log_start.map(|offset| format!("log start offset {offset}")),
        state.log_end.map(|offset| format!("log end offset {offset}")),
        state.last_stable.map(|offset| format!("last stable offset {offset}")),
        state.first_dirty.map(|offset| format!("first dirty offset {offset}")),
        state.open_transactions.as_ref().map(|transactions| format!("open transactions: {}", open(transactions))),
        state.recovery_point.map(|offset| format!("recovery point {offset}")),
        state.snapshots.as_deref().map(|snapshots| format!("producer snapshots: {}", offsets(snapshots))),
        state.offset_index.as_deref().map(|entries| format!("offset index: {}", offsets(entries))),
        state.time_index.as_deref().map(|entries| format!("time index: {}", times(entries))),
    ];
    parts.into_iter().flatten().collect()
}

/// Formats the state that a function call reads, one line per field that is present.
pub(crate) fn given(given: &Given) -> Vec<String> {
    let Given { now_ms, delete_retention_ms, map, mapped_to, log_start, log_end, last_stable, segments } = given;
    let map = map.as_ref().map(|map| joined(map, ", ", |(key, offset)| format!("{key} at {offset}")));
    let parts = [
        now_ms.map(|now| format!("now {now}")),
        delete_retention_ms.map(|retention| format!("delete.retention.ms {retention}")),
        map.map(|map| format!("offset map: {map}")),
        mapped_to.map(|offset| format!("mapped to {offset}")),
        log_start.map(|offset| format!("log start offset {offset}")),
        log_end.map(|offset| format!("log end offset {offset}")),
        last_stable.map(|offset| format!("last stable offset {offset}")),
        segments.as_deref().map(|segments| format!("segments: {}", offsets(segments))),
    ];
    parts.into_iter().flatten().collect()
}

/// Formats the call of a function trace.
pub(crate) fn call(call: &Call) -> String {
    match call {
        Call::RetainRecord { offset, key, tombstone, horizon_ms } => {
            let kind = if *tombstone { "tombstone" } else { "record" };
            let key = key.as_ref().map_or_else(|| "without a key".to_owned(), |key| format!("with key {key}"));
            format!("is the {kind} {key} at offset {offset} retained{}?", option(", horizon ", *horizon_ms))
        }
        Call::RetainMarker { marker, discardable, keep_header, horizon_ms } => {
            let marker = marker.map_or("an emptied marker", result);
            let data = if *discardable { "no data left" } else { "data left" };
            let header = if *keep_header { ", its header is needed" } else { "" };
            format!("what does the cleaner do with {marker}, {data}{header}{}?", option(", horizon ", *horizon_ms))
        }
        Call::Rebuild { batch, retained, keep_header, discardable_marker } => {
            let header = if *keep_header { ", its header is needed" } else { "" };
            let marker = if *discardable_marker { ", a marker without data" } else { "" };
            format!(
                "rebuild a batch of {} bytes, retaining {}{header}{marker}: {batch}",
                batch.len() / 2,
                offsets(retained)
            )
        }
        Call::FirstDirtyOffset { checkpoint } => {
            let checkpoint = checkpoint.map_or_else(|| "no checkpoint".to_owned(), |at| format!("checkpoint {at}"));
            format!("what is the first dirty offset, given {checkpoint}?")
        }
        Call::RoundBound { from } => format!("what is the first uncleanable offset for a round from {from}?"),
    }
}

/// Formats the result of a function call.
pub(crate) fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Retained(true) => "stays".to_owned(),
        Outcome::Retained(false) => "goes".to_owned(),
        Outcome::Marker(MarkerFate::Kept) => "stays as it is".to_owned(),
        Outcome::Marker(MarkerFate::Stamped) => "stays, and gets its horizon".to_owned(),
        Outcome::Marker(MarkerFate::Emptied) => "its header stays".to_owned(),
        Outcome::Marker(MarkerFate::Removed) => "goes as a whole".to_owned(),
        Outcome::Bytes(bytes) => bytes.clone(),
        Outcome::Gone(_) => "nothing".to_owned(),
        Outcome::Offset(offset) => offset.to_string(),
    }
}
