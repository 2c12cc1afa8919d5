//! Steps in words.

use super::{broker, epochs, offsets, segment, update};
use crate::cluster::{Broker, Cluster};
use crate::fetch::{Response, Stage, respond};
use crate::labels::Label;
use crate::setting::{Context, Setting};
use crate::steps::Step;
use fencepost_engine::scene::Scene;

/// A step without its state.
#[deny(clippy::wildcard_enum_match_arm)]
pub(in super::super) fn action(step: Step) -> String {
    let what = match step {
        Step::Write => "appends a record",
        Step::WriteInTransaction => "appends a record in a transaction",
        Step::Abort => "appends the transaction's ABORT marker",
        Step::Fetch(_) => "fetches",
        Step::Download(_) => "downloads the next file of its bootstrap",
        Step::Roll(_) => "rolls its active segment",
        Step::StartTask => "starts its copy task",
        Step::StartCopy => "starts an upload",
        Step::FinishCopy => "finishes its upload",
        Step::Learn(_) => "looks up the highest uploaded offset",
        Step::DeleteLocal(_) => "runs its local retention",
        Step::Expire => "runs its expiration task",
        Step::DeleteRemote => "continues to delete remote segments",
        Step::Apply(_) => "reads the next record of the metadata log",
        Step::Land(index) => return format!("the metadata log receives late record {}", index + 1),
        Step::Age(offset) => return format!("retention.ms passes for {}", offsets(0, offset)),
        Step::DeleteRecords(offset) => return format!("the operator sends DeleteRecords below offset {offset}"),
        Step::Elect(_) => "is elected",
        Step::BumpEpoch => "gets a new leader epoch",
        Step::Shrink(_) => "is fenced, and leaves the ISR",
        Step::Replace(_) => "is replaced by a new replica with an empty log",
        Step::Restart(_) => "restarts cleanly",
        Step::Crash(_, false) => "crashes and restarts",
        Step::Crash(_, true) => "checkpoints its high watermark, crashes and restarts",
        Step::FailDownload(_) => "fails to download from the store",
        Step::FailCopy => "fails to upload, with a retriable error",
        Step::RejectCopy => "fails to upload, and starts to delete the partial copy",
        Step::TimeOutCopy => "stops waiting for the record that finishes its upload",
        Step::FailDelete => "fails to delete a segment from the store",
        Step::DisableTiering(false) => return "the operator switches tiering off".to_owned(),
        Step::DisableTiering(true) => {
            return "the operator switches tiering off, and the store fails to delete".to_owned();
        }
        Step::EnableTiering => return "the operator switches tiering on".to_owned(),
        Step::SwitchCopy => return "the operator changes remote.log.copy.disable".to_owned(),
    };
    format!("{} {what}", step.broker().map_or_else(|| "the leader".to_owned(), broker))
}

/// A step with its effects, in one line.
pub(in super::super) fn step(setting: &Setting, before: &Cluster, step: Step, after: &Cluster) -> String {
    [vec![sentence(before, step, after)], effects(setting, before, step, after)].concat().join("; ")
}

pub(super) fn tell(scene: &mut Scene, setting: &Setting, before: &Cluster, step: Step, after: &Cluster) {
    let cause = match step {
        Step::Write | Step::WriteInTransaction | Step::Abort => Some("producer".to_owned()),
        Step::Fetch(_) => Some(broker(before.leader)),
        Step::Elect(_) | Step::BumpEpoch | Step::Shrink(_) => Some("controller".to_owned()),
        Step::DeleteRecords(_)
        | Step::Replace(_)
        | Step::DisableTiering(_)
        | Step::EnableTiering
        | Step::SwitchCopy => Some("operator".to_owned()),
        Step::Download(_) | Step::FailDownload(_) | Step::Apply(_) | Step::Land(_) => Some("remote tier".to_owned()),
        _ => None,
    };
    let lane = broker(step.broker().unwrap_or(before.leader));
    (scene.action, scene.lane, scene.cause) = (Some(sentence(before, step, after)), Some(lane), cause);
    for text in effects(setting, before, step, after) {
        scene.note(text);
    }
}

/// The step with the names of its brokers and segments.
fn sentence(before: &Cluster, step: Step, after: &Cluster) -> String {
    let id = step.broker().unwrap_or(before.leader);
    let (who, leader, replica) = (broker(id), broker(before.leader), before.replica(id));
    let general = action(step).replace("the leader", &leader);
    let upload = before.copy_task.upload.or(after.copy_task.upload).map(|id| {
        let stored = after.remote.segment(id);
        format!("{} ({})", segment(id), offsets(stored.base, stored.next()))
    });
    match (step, upload, replica.fetcher.stage) {
        (Step::Write | Step::WriteInTransaction | Step::Abort | Step::Roll(_), ..) => {
            format!("{general} at offset {}", replica.log.end())
        }
        (Step::Fetch(_), ..) => {
            let last = replica.fetcher.last_epoch.map_or_default(|epoch| format!(" (last epoch {epoch})"));
            format!("{who} fetches from {leader} at offset {}{last}", replica.fetcher.offset)
        }
        (Step::Download(_), _, Stage::NeedsEpochs(id)) => format!("{who} loads the leader epochs of {}", segment(id)),
        (Step::Download(_), _, Stage::NeedsSnapshot(id)) => {
            format!("{who} loads the producer snapshot of {}", segment(id))
        }
        (Step::StartCopy, Some(upload), _) => format!("{who} starts to upload {upload}"),
        (Step::FinishCopy, Some(upload), _) => format!("{who} finishes the upload of {upload}"),
        (Step::DeleteLocal(_), ..) => {
            format!("{who} deletes its local copy of {}", offsets(replica.log.base(), after.replica(id).log.base()))
        }
        (Step::DeleteRemote, ..) => {
            before.expiration_task.next_update().map_or(general, |next| format!("{who} writes {}", update(next)))
        }
        (Step::Apply(_), ..) => format!("{who} reads {}", update(before.remote.unread(id))),
        (Step::Land(index), ..) => {
            format!("the delayed {} reaches the metadata log", update(before.remote.in_flight[usize::from(index)]))
        }
        (Step::Elect(_), ..) => {
            let how = if replica.in_isr { "" } else { " uncleanly" };
            format!("the controller elects {who}{how} in epoch {}", after.epoch)
        }
        (Step::SwitchCopy, ..) => format!("the operator sets remote.log.copy.disable={}", after.is_copy_disabled),
        _ => general,
    }
}

fn response(before: &Cluster, follower: Broker) -> String {
    let (leader, log, fetcher) = (broker(before.leader), before.leader_log(), before.replica(follower).fetcher);
    match respond(log, fetcher) {
        Response::OutOfRange => {
            format!("{leader} responds with OFFSET_OUT_OF_RANGE: its log is {} to {}", log.start, log.end())
        }
        Response::Moved => {
            format!(
                "{leader} responds with OFFSET_MOVED_TO_TIERED_STORAGE: its local log starts at {}",
                log.local_start
            )
        }
        Response::Diverging { epoch, end } => format!("{leader} reports a divergence: epoch {epoch} ends at {end}"),
        Response::Records(Some(_)) => format!("{leader} sends the record at offset {}", fetcher.offset),
        Response::Records(None) => format!("{leader} sends no record"),
    }
}

/// The sizes that retention compares in this step. Each record has size 1.
fn sizes(setting: &Setting, before: &Cluster, step: Step) -> Option<String> {
    let (limit, log) = (setting.bounds.retention_size.filter(|_| step == Step::Expire)?, before.leader_log());
    let (counted, real) = (before.counted_size(limit, &mut Context::new(setting)), log.end().saturating_sub(log.start));
    Some(format!(
        "{} counts a size of {counted} against retention.bytes={limit}; the log's real size is {real}",
        broker(before.leader)
    ))
}

/// The decisions that the state alone does not explain.
fn effects(setting: &Setting, before: &Cluster, step: Step, after: &Cluster) -> Vec<String> {
    let (id, labels) = (step.broker().unwrap_or(before.leader), before.clone().take(setting, step));
    let (who, log, rules) = (broker(id), &after.replica(id).log, &setting.rules.tiering);
    let chosen: Vec<_> = after.expiration_task.chosen.iter().map(|id| segment(*id)).collect();
    let interrupted =
        before.numbered().find(|(_, replica)| replica.fetcher.download().is_some()).map_or(id, |(id, _)| id);
    let mut notes = Vec::from_iter(matches!(step, Step::Fetch(_)).then(|| response(before, id)));
    notes.extend(sizes(setting, before, step));
    let mut note = |applies: bool, text: String| notes.extend(applies.then_some(text));
    note(labels.has(Label::Truncates), "the log is truncated".to_owned());
    note(
        labels.has(Label::TruncatesIntoRemoteRange) && !rules.keeps_tiered_history,
        "the truncation ends below the local segments, so it moves the log start offset there, and clears the epochs"
            .to_owned(),
    );
    note(
        labels.has(Label::TruncatesBelowUploaded) && !rules.truncates_uploaded_offset,
        "the replica still believes that the truncated offsets are uploaded".to_owned(),
    );
    note(
        labels.has(Label::RestartsAtLogStart),
        format!("{who} discards its log, and starts again at offset {}", log.start),
    );
    note(
        labels.has(Label::BootstrapBegins),
        format!("{who} empties its log and its epoch cache to start at offset {}", log.end()),
    );
    note(
        labels.has(Label::BootstrapInterrupted) || labels.has(Label::BootstrapCrashes),
        format!(
            "{}'s bootstrap ends early, with the epochs {}",
            broker(interrupted),
            epochs(&before.replica(interrupted).log.epochs)
        ),
    );
    note(
        labels.has(Label::SnapshotHasTransaction) && log.open().is_none(),
        format!("the snapshot has an open transaction, but {who} drops it"),
    );
    note(
        labels.has(Label::AllUploaded) && !rules.reports_full_tier,
        format!("{who} asks for the first pending upload, but the leader hides it, because it is the log end offset"),
    );
    note(labels.has(Label::Joins), format!("{who} joins the ISR"));
    note(
        labels.has(Label::StartFound),
        format!("{who} moves its log start offset to {}, where it finds the first segment", log.start),
    );
    note(
        step == Step::StartTask,
        format!("{who} will upload from offset {}", after.copy_task.cursor.unwrap_or(0).max(log.start)),
    );
    note(labels.has(Label::LongerSegmentHidden), "the index now has this segment in front of a longer one".to_owned());
    note(labels.has(Label::UpdateIgnored), "the index ignores the record, because the segment is deleted".to_owned());
    note(labels.has(Label::StartUnreplicated), "a follower in the ISR still has a lower log start offset".to_owned());
    note(
        step == Step::Expire && !chosen.is_empty() || labels.has(Label::ExpiresByEpoch),
        format!("{who} chooses {} for deletion", chosen.join(" and ")),
    );
    note(labels.has(Label::ExpiresByEpoch), "a segment's epochs all precede the leader's earliest one".to_owned());
    note(
        labels.has(Label::StartForgotten),
        format!("{who}'s log start offset falls back to the checkpointed {}", log.start),
    );
    note(labels.has(Label::RemoteRangeKept), "a follower's log still starts below its local segments".to_owned());
    note(
        labels.has(Label::UploadsOutliveTiering) && !rules.forgets_deleted_uploads,
        "the remote segments are deleted, but their offsets still count as uploaded".to_owned(),
    );
    notes
}
