//! The values from which a broker decides where to truncate and what to report.

use fencepost_terms::variants::TruncationRule;

use super::text::broker;
use crate::Replication;
use crate::broker::{Broker, Effect};
use crate::epochs::Epochs;
use crate::labels::Label;
use crate::message::Msg;
use crate::mutant::Mutant;
use crate::replica_state::{Phase, Role};
use fencepost_engine::scene::{Row, Scene};
use fencepost_engine::world::{Action, ActionOf};

pub(super) fn epoch_cache(row: &mut Row, epochs: Epochs) {
    let entries: Vec<_> = epochs.iter().map(|(epoch, start)| format!("e{epoch}@{start}")).collect();
    row.input_if(true, "epoch cache", if entries.is_empty() { "empty".to_owned() } else { entries.join(" ") });
}

pub(super) fn of_broker(row: &mut Row, protocol: &Replication, id: u8, one: &Broker) {
    if protocol.setting.rules(id).truncation != TruncationRule::HighWatermark {
        epoch_cache(row, one.epochs);
    }
    row.fact_if(one.up && one.role == Role::Follower && one.entry.phase == Phase::Truncating, "truncation", "pending");
    let reports = protocol.setting.bugs.has(Mutant::LatestAtOnce);
    row.input_if(reports && one.leads() && one.high < one.epoch_start, "reported latest offset", one.high);
}

/// Notes how a follower uses a response, where its new state does not show that.
pub(super) fn of_response(
    scene: &mut Scene,
    action: &ActionOf<Replication>,
    effect: &Effect,
    old: &Broker,
    new: &Broker,
) {
    let (who, has) = (broker(action.actor()), |label| effect.labels.has(label));
    if has(Label::FutureReplaces) && new.epochs.latest() < old.epochs.latest() {
        scene.note(format!("{who}'s epoch cache loses epoch {}", old.epochs.latest()));
    }
    let Action::Deliver(envelope) = action else { return };
    let discards = [
        (Label::ReplyOld, "it has given up on the request".to_owned()),
        (Label::ReplyNotReady, format!("it no longer waits for it from {}", broker(envelope.src))),
        (Label::ReplyOtherOffset, "its fetch offset has moved".to_owned()),
    ];
    for (label, reason) in discards {
        scene.note_if(has(label), format!("{who} discards the response, because {reason}"));
    }
    let (Msg::FetchReply { sent, .. } | Msg::EpochEndReply { sent, .. }) = envelope.msg else { return };
    let is_used = has(Label::ReplyRecords) || has(Label::Cut);
    if sent.epoch != old.entry.epoch && (is_used || has(Label::ReplyOtherEpoch) || has(Label::ReplyEpochChanged)) {
        let verb = if has(Label::ReplyOtherEpoch) || has(Label::ReplyEpochChanged) { "discards" } else { "uses" };
        scene.note(format!("{who} {verb} the response to its request from epoch {}", sent.epoch));
    }
    scene.note_if(has(Label::TargetFallback), format!("{who} falls back to its high watermark"));
    if has(Label::TargetOffsetOnly) && has(Label::CutNothing) {
        scene.note(format!("{who}'s log ends at {}, so it truncates nothing", old.log.end));
    }
    for (_, high) in effect.below_high.iter().filter(|(_, high)| *high > old.high) {
        scene.note(format!("{who} first raises its high watermark to {high}, above its diverging records"));
    }
}
