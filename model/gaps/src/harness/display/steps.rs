//! Tells a step with the names of the brokers in it. The model's steps name only "the leader".

use super::{action, broker, record};
use crate::Gaps;
use crate::cluster::{Broker, Cluster, Step};
use crate::fetch::Response;
use crate::labels::{Label, Labels};
use crate::setting::Setting;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::Scene;

/// True if the broker was fenced, and has taken no step since that needs it to be back.
pub(super) fn is_fenced(walk: &Walk<Gaps>, id: Broker) -> bool {
    let steps = walk[..walk.len() - 1].iter().filter_map(|(_, action)| action.as_ref().map(step_of));
    let mut own = steps.filter(|step| step.broker() == Some(id) && !matches!(step, Step::Clean(..) | Step::Expire(..)));
    matches!(own.next_back(), Some(Step::Shrink(_)))
}

pub(super) fn tell(scene: &mut Scene, setting: &Setting, before: &Cluster, step: Step, after: &Cluster) {
    let (leader, id) = (broker(before.leader), step.broker().unwrap_or(before.leader));
    let (who, labels) = (broker(id), before.clone().take(setting, step));
    let (old, new) = (&before.replica(id).log, &after.replica(id).log);
    let (cause, text) = match step {
        Step::Write(_) | Step::WritePair | Step::WriteInTransaction | Step::Abort => {
            (Some("producer"), format!("{} at offset {}", action(step).replace("the leader", &leader), old.end))
        }
        Step::Fetch(_) | Step::LostFetch(_) => {
            let last = old.latest_epoch().map_or_default(|epoch| format!(" (last epoch {epoch})"));
            let fate = if step == Step::Fetch(id) { "" } else { ", but the response is lost" };
            response(scene, setting, before, id, labels);
            (Some(leader.as_str()), format!("{who} fetches from {leader} at offset {}{last}{fate}", old.end))
        }
        Step::Elect(_) => {
            let how = if before.replica(id).in_isr { "" } else { " uncleanly" };
            (Some("controller"), format!("the controller elects {who}{how} in epoch {}", after.epoch))
        }
        Step::Shrink(_) => (Some("controller"), format!("the controller fences {who}, which leaves the ISR")),
        Step::Clean(_, bound) => (None, format!("{who}'s cleaner compacts the log below offset {bound}")),
        Step::Delete(offset) => {
            (Some("operator"), format!("the operator sends DeleteRecords below offset {offset} to {leader}"))
        }
        Step::Replace(_) => (Some("operator"), action(step)),
        Step::Expire(..) | Step::Restart(_) | Step::Crash(_) => (None, action(step)),
    };
    (scene.action, scene.lane, scene.cause) = (Some(text), Some(who.clone()), cause.map(str::to_owned));

    let (leader, leading) = (broker(after.leader), after.leader_log());
    let epoch_start = new.epochs.last().map_or_default(|(epoch, start)| format!("epoch {epoch} begins at {start}"));
    let effects = [
        (Label::Truncates, format!("{who} truncates its log to offset {}", new.end)),
        (Label::RestartsAtLogStart, format!("{who} discards its log, and starts again at offset {}", new.start)),
        (Label::RestartsAtBatch, format!("{who} restarts its empty log at the batch's base offset")),
        (Label::EpochAfterGap, format!("the batch follows a gap, and {who} records that {epoch_start}")),
        (Label::Joins, format!("{who} joins the ISR")),
        (Label::FailsAtOverlap, format!("the batch overlaps {who}'s log, so {who} marks the partition as failed")),
        (
            Label::FailsAtLogStart,
            format!("the response's log start is above its high watermark, so {who} marks the partition as failed"),
        ),
        (Label::EpochStartCleaned, "the cleaner removes the first records of an epoch".to_owned()),
        (Label::StartInsideBatch, format!("{who}'s log start is inside a batch")),
        (Label::EpochsDropped, format!("{who} drops the epochs below its log start from its epoch cache")),
        (
            Label::StartForgotten,
            format!(
                "{who}'s log start falls back to the checkpointed {}, but the dropped epochs do not return",
                new.start
            ),
        ),
    ];
    for (label, text) in effects {
        scene.note_if(labels.has(label), text);
    }
    scene.note_if(
        labels.has(Label::WatermarkBelowStart)
            && leading.high_watermark < before.replica(after.leader).log.high_watermark,
        format!(
            "{leader} lowers its high watermark to {}, the base of a batch, below its log start {}",
            leading.high_watermark, leading.start
        ),
    );
    let deleted = after.history.deleted;
    if deleted > before.history.deleted {
        scene.output("operator", format!("DeleteRecords succeeds below offset {deleted}"));
    }
}

/// The leader's response, and a divergence that it has missed.
fn response(scene: &mut Scene, setting: &Setting, before: &Cluster, follower: Broker, labels: Labels) {
    let (leader, who, log) = (broker(before.leader), broker(follower), &before.replica(follower).log);
    let (batch, high_watermark) = match before.clone().serve(setting, follower, &mut Labels::default()) {
        Response::OutOfRange { start, end } => {
            return scene.note(format!("{leader} responds with OFFSET_OUT_OF_RANGE: its log is {start} to {end}"));
        }
        Response::Diverging { epoch, end } => {
            return scene.note(format!("{leader} reports a divergence: epoch {epoch} ends at {end}"));
        }
        Response::Records { batch, high_watermark, .. } => (batch, high_watermark),
    };
    let sent = batch.map_or_else(|| "no batch".to_owned(), |batch| format!("the batch at offset {}", batch.base));
    scene.note(format!("{leader} sends {sent}, and the high watermark {high_watermark}"));
    let committed: Vec<_> = before.history.committed.iter().flat_map(|batch| batch.records()).collect();
    let mut of_last_epoch = log.records().filter(|own| Some(own.epoch) == log.latest_epoch());
    let divergent = of_last_epoch.find(|own| own.offset < before.history.end() && !committed.contains(own));
    let ends = log.latest_epoch().and_then(|last| Some((last, before.leader_log().end_of_epoch(last)?.1)));
    if !before.history.had_unclean_election
        && let Some((own, (last, end))) = divergent.zip(ends)
    {
        let source = if labels.has(Label::EpochUnknown) {
            format!("no longer has epoch {last}, and takes {end} for its end")
        } else {
            format!("says that epoch {last} ends at {end}")
        };
        scene.note(format!(
            "{leader} finds no divergence: its epoch cache {source}. But {who}'s {} was never committed",
            record(own)
        ));
    }
}
