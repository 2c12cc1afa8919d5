//! Formats the operations and the state of tiered storage. Expectation lists contain the text of a state.

use fencepost_fixtures::open::tiering::{RemoteSegment, TaskFault, TierState, TieringOperation};

use crate::protocols::formatting::{epochs, list, option, word};

fn fault(fault: Option<TaskFault>) -> &'static str {
    match fault {
        None => "",
        Some(TaskFault::TimesOut) => ", but its call times out",
        Some(TaskFault::Rejected) => ", but its call is rejected",
        Some(TaskFault::RecordDelayed) => ", but its metadata record is delayed",
    }
}

pub(super) fn operation(operation: &TieringOperation) -> String {
    match operation {
        TieringOperation::Lead(lead) => format!("leads epoch {}, ISR {{{}}}", lead.leader_epoch, list(&lead.isr)),
        TieringOperation::Append(record) => {
            format!("appends {}{}", record.id, option(" in the transaction of producer ", record.producer))
        }
        TieringOperation::Abort(producer) => format!("appends an ABORT marker for producer {producer}"),
        TieringOperation::Commit(producer) => format!("appends a COMMIT marker for producer {producer}"),
        TieringOperation::Roll(_) => "rolls its log".to_owned(),
        TieringOperation::Fetch(fetch) => {
            format!("fetches once{}", option(", and cannot download the ", fetch.download_fails.as_ref().map(word)))
        }
        TieringOperation::DeleteLocal(offset) => format!("local retention passes the records below {offset}"),
        TieringOperation::StartTask(_) => "looks up what is uploaded".to_owned(),
        TieringOperation::StartCopy(_) => "starts to upload its next segment".to_owned(),
        TieringOperation::FinishCopy(finish) => format!("finishes the upload{}", fault(finish.fault)),
        TieringOperation::StartExpiration(retention) => format!(
            "picks the remote segments to delete{}{}",
            option(", with too old records below ", retention.below),
            option(", retention.bytes ", retention.bytes)
        ),
        TieringOperation::ContinueExpiration(next) => {
            format!("continues to delete remote segments (calls: {}){}", next.calls, fault(next.fault))
        }
        TieringOperation::CommitMetadata(index) => format!("the delayed metadata record {index} is committed"),
        TieringOperation::ReadMetadata(count) => format!("applies remote log metadata (records: {count})"),
        TieringOperation::Alter(alter) => format!(
            "applies remote.storage.enable={}, remote.log.copy.disable={}{}",
            alter.enabled,
            alter.copy_disabled,
            if alter.store_fails { ", but the store fails" } else { "" }
        ),
        TieringOperation::Checkpoint(_) => "checkpoints its high watermark and log start offset".to_owned(),
        TieringOperation::ReplaceDisk(_) => "gets empty log directories".to_owned(),
        TieringOperation::Read(offset) => format!("read_committed fetch at offset {offset}"),
    }
}

/// Formats the fields that are present, as in `log start 0, local start 2, epochs {e0 from 0}`.
pub(super) fn state(state: &TierState) -> String {
    let offset = |name: &str, offset: Option<i64>| offset.map(|offset| format!("{name} {offset}"));
    let remote = |RemoteSegment(first, last, state): &RemoteSegment| format!("{first}..{last} {}", word(state));
    let parts = [
        offset("log start", state.log_start),
        offset("local start", state.local_start),
        offset("log end", state.log_end),
        offset("high watermark", state.high_watermark),
        offset("last stable offset", state.last_stable_offset),
        offset("highest remote offset", state.highest_remote_offset),
        state.segments.as_ref().map(|bases| format!("segments [{}]", list(bases))),
        state.epochs.as_deref().map(|cache| format!("epochs {}", epochs(cache))),
        state.producers.as_ref().map(|producers| {
            format!("producers {{{}}}", list(producers.iter().map(|(id, last)| format!("{id} at sequence {last}"))))
        }),
        state.open_transactions.as_ref().map(|open| {
            format!("open transactions {{{}}}", list(open.iter().map(|(id, first)| format!("{id} from {first}"))))
        }),
        state.remote_segments.as_ref().map(|all| format!("remote segments [{}]", list(all.iter().map(remote)))),
    ];
    list(parts.into_iter().flatten())
}
