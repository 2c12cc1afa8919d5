//! States, steps and violations as text and pictures.

mod steps;

use std::fmt;

use crate::cluster::{Broker, Cluster, Replica, Step};
use crate::fetch::Response;
use crate::labels::{Label, Labels};
use crate::log::{Batch, Key, Kind, Log, Record};
use crate::monitor::Breach;
use crate::setting::Setting;
use crate::{Gaps, violations};
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Harm, Row, Scene, Status, last_step};

const COMMITTED: &str = "committed";

/// What a label means for a reader of the path.
const EFFECTS: &[(Label, &str)] = &[
    (Label::EpochUnknown, "the leader's cache starts after the follower's last epoch"),
    (Label::Joins, "the follower joins the ISR"),
    (Label::RestartsAtBatch, "the follower restarts its empty log at the batch's base offset"),
    (Label::EpochAfterGap, "the epoch's first batch in the copy follows a gap"),
    (Label::FailsAtOverlap, "the batch overlaps the follower's log, so its fetcher drops the partition"),
    (Label::FailsAtLogStart, "the log start is above the high watermark, so the fetcher drops the partition"),
    (Label::EpochStartCleaned, "an epoch's first batch loses its records"),
    (Label::StartInsideBatch, "the log start is inside a batch"),
    (Label::WatermarkBelowStart, "the leader's high watermark is at the base of the batch around its log start"),
    (Label::StartForgotten, "the log start falls back to its checkpoint"),
];

#[must_use]
pub fn broker(broker: Broker) -> String {
    char::from(b'A' + broker).to_string()
}

#[must_use]
pub fn key(key: Key) -> &'static str {
    ["x", "y", "t"][usize::from(key)]
}

fn record(record: Record) -> String {
    format!("{} at offset {} (epoch {})", key(record.key), record.offset, record.epoch)
}

pub(super) fn action(step: Step) -> String {
    let what = match step {
        Step::Write(written) => format!("appends key {}", key(written)),
        Step::WritePair => "appends a batch of two records".to_owned(),
        Step::WriteInTransaction => "appends key t in a transaction".to_owned(),
        Step::Abort => "appends the transaction's ABORT marker".to_owned(),
        Step::Fetch(_) => "fetches".to_owned(),
        Step::LostFetch(_) => "fetches, but the response is lost".to_owned(),
        Step::Elect(_) => "is elected".to_owned(),
        Step::Shrink(_) => "is fenced, and leaves the ISR".to_owned(),
        Step::Clean(_, bound) => format!("cleans its log below offset {bound}"),
        Step::Delete(offset) => format!("receives DeleteRecords for offset {offset}"),
        Step::Expire(_, offset) => format!("deletes its segments below offset {offset}"),
        Step::Replace(_) => "is replaced by a new replica with an empty log".to_owned(),
        Step::Restart(_) => "restarts cleanly".to_owned(),
        Step::Crash(_) => "crashes and restarts".to_owned(),
    };
    format!("{} {what}", step.broker().map_or_else(|| "the leader".to_owned(), broker))
}

/// The leader's response in a step, and the effects that the state alone does not explain.
pub(super) fn outcome(setting: &Setting, before: &Cluster, step: Step) -> Vec<String> {
    let mut notes = Vec::new();
    if let Step::Fetch(follower) | Step::LostFetch(follower) = step {
        notes.push(match before.clone().serve(setting, follower, &mut Labels::default()) {
            Response::OutOfRange { start, end } => format!("OFFSET_OUT_OF_RANGE: the leader has {start} to {end}"),
            Response::Diverging { epoch, end } => format!("the logs diverge: epoch {epoch} ends at {end}"),
            Response::Records { batch: Some(batch), .. } => format!("the leader sends the batch at {}", batch.base),
            Response::Records { batch: None, .. } => "the leader finds no divergence, and sends no batch".to_owned(),
        });
    }
    let labels = before.clone().take(setting, step);
    notes.extend(EFFECTS.iter().filter(|(label, _)| labels.has(*label)).map(|(_, text)| (*text).to_owned()));
    notes
}

/// Each offset of a batch, with what it holds.
fn cells(batch: Batch) -> impl Iterator<Item = (u8, &'static str)> {
    let empty = if batch.kind == Kind::Abort { "ABORT" } else { "empty" };
    (batch.base..batch.next).zip(batch.keys).map(move |(offset, held)| (offset, held.map_or(empty, key)))
}

fn epochs(log: &Log) -> String {
    let entries: Vec<_> = log.epochs.iter().map(|(epoch, start)| format!("e{epoch}@{start}")).collect();
    if entries.is_empty() { "none".to_owned() } else { entries.join(" ") }
}

fn role(cluster: &Cluster, id: Broker) -> String {
    match cluster.replica(id) {
        _ if id == cluster.leader => format!("leader in epoch {}", cluster.epoch),
        Replica { failed: true, .. } => "failed follower".to_owned(),
        Replica { in_isr: true, .. } => "follower in the ISR".to_owned(),
        Replica { in_isr: false, .. } => "follower outside the ISR".to_owned(),
    }
}

pub(super) fn state(cluster: &Cluster, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    for (id, Replica { log, .. }) in cluster.numbered() {
        write!(formatter, "{}: {}, log [", broker(id), role(cluster, id))?;
        for batch in &log.batches {
            cells(*batch).try_for_each(|(offset, text)| write!(formatter, " {offset}:{text}/e{}", batch.epoch))?;
        }
        let Log { start, high_watermark, end, .. } = log;
        write!(formatter, " ], start {start}, high watermark {high_watermark}, end {end}, epochs {}", epochs(log))?;
        log.open.iter().try_for_each(|first| write!(formatter, ", transaction open since {first}"))?;
        writeln!(formatter)?;
    }
    Ok(())
}

fn add_batches(row: &mut Row, batches: &[Batch], start: u8) {
    for batch in batches {
        for (offset, text) in cells(*batch).filter(|(offset, _)| *offset >= start) {
            let pair = (batch.next - batch.base > 1).then(|| format!("batch {}-{}", batch.base, batch.base + 1));
            row.add_cell(
                offset,
                batch.epoch,
                text,
                std::iter::once(format!("epoch {}", batch.epoch)).chain(pair).collect(),
            );
        }
    }
}

pub(super) fn scene(setting: &Setting, walk: &Walk<Gaps>) -> Scene {
    let cluster = &walk[walk.len() - 1].0.actors;
    let ends = walk.iter().flat_map(|(state, _)| &state.actors.replicas).map(|replica| replica.log.end);
    let mut scene = Scene::of_offsets(ends.max().unwrap_or(0));
    for (id, Replica { log, .. }) in cluster.numbered() {
        let row = scene.add_row(broker(id));
        row.fact("role", role(cluster, id)).fact("epoch cache", epochs(log));
        row.fact_if(log.open.is_some(), "open transaction", format!("since offset {}", log.open.unwrap_or(0)));
        row.removal = Some("removed");
        row.status = if steps::is_fenced(walk, id) { Status::Fenced } else { Status::Running };
        row.pointers.extend([("log start", log.start), ("high watermark", log.high_watermark)]);
        add_batches(row, &log.batches, log.start);
    }
    let row = scene.add_row(COMMITTED);
    row.fact_if(cluster.history.deleted > 0, "DeleteRecords succeeded for offset", cluster.history.deleted);
    add_batches(row, &cluster.history.committed, 0);
    if let Some((before, action, after)) = last_step(walk) {
        steps::tell(&mut scene, setting, &before.actors, step_of(action), &after.actors);
    }
    scene
}

pub(super) fn harm(setting: &Setting, cluster: &Cluster, property: &str) -> Option<Harm> {
    let leader = broker(cluster.leader);
    Some(match property {
        "G1" => {
            let (id, value) = violations::lost_value(cluster)?;
            let (who, log) = (broker(id), &cluster.replica(id).log);
            let own = log.records().filter(|one| one.key == value.key && one.offset < cluster.history.end()).last();
            let harm =
                match own.filter(|own| own.offset >= value.offset) {
                    Some(own) => Harm::new(format!(
                        "{who} is in the ISR, and its uncommitted {} hides the committed {}.",
                        record(own),
                        record(value)
                    ))
                    .mark(who, own.offset, "never committed"),
                    None => Harm::new(format!("{who} is in the ISR, but lacks the committed {}.", record(value)))
                        .mark_as(who, value.offset, format!("lacks {}", key(value.key))),
                };
            harm.compare(COMMITTED, value.offset, "latest value")
        }
        "G2" => {
            let (id, value) = violations::different_value(cluster)?;
            let on_leader = cluster.leader_log().served().any(|other| other == value);
            let (one, other) = if on_leader { (leader, broker(id)) } else { (broker(id), leader) };
            let text =
                format!("{one} serves {} as the latest value. {other} has caught up, but does not.", record(value));
            Harm::new(text).mark(one, value.offset, "only here")
        }
        "G3" => {
            let (id, served) = violations::uncommitted_record(cluster)?;
            let text = format!("{} serves {}, which was never committed.", broker(id), record(served));
            Harm::new(text).mark(broker(id), served.offset, "never committed")
        }
        "G4" => {
            let (id, first) = violations::hanging_transaction(cluster)?;
            Harm::new(format!(
                "{} keeps the transaction from offset {first} open, but it is not open in the committed log. \
                 read_committed consumers stall there.",
                broker(id)
            ))
            .mark_fact(broker(id), "open transaction")
            .mark(broker(id), first, "never ends")
        }
        "G5" => {
            let id = violations::stuck_follower(cluster, setting)?;
            let Replica { failed, in_isr, log, .. } = cluster.replica(id);
            let state = if *failed {
                "has marked the partition as failed, and fetches nothing until the next leader epoch".to_owned()
            } else if *in_isr && log.end == cluster.leader_log().end {
                format!("has all records, but no fetch raises its high watermark above {}", log.high_watermark)
            } else {
                format!("stays at offset {} as a {}, and no fetch changes that", log.end, role(cluster, id))
            };
            Harm::new(format!("{} {state}.", broker(id))).mark_fact(broker(id), "role")
        }
        "G6" => {
            let id = violations::watermark_outside_log(cluster)?;
            let Log { start, high_watermark, end, .. } = cluster.replica(id).log;
            Harm::new(format!(
                "{} has the high watermark {high_watermark}, but its log is {start} to {end}.",
                broker(id)
            ))
            .mark_fact(broker(id), "high watermark")
        }
        "G8" => breach(cluster)?,
        "G9" => {
            let (id, offset) = violations::exposed_record(cluster)?;
            let text =
                format!("{} serves offset {offset} to read_committed consumers before it is decided.", broker(id));
            Harm::new(text).mark(broker(id), offset, "undecided")
        }
        _ => {
            let (served, deleted) = (violations::undeleted_record(cluster)?, cluster.history.deleted);
            let text =
                format!("Leader {leader} serves {}, although DeleteRecords succeeded for {deleted}.", record(served));
            Harm::new(text).mark(leader, served.offset, "was deleted")
        }
    })
}

fn breach(cluster: &Cluster) -> Option<Harm> {
    let leader = cluster.leader;
    let (id, offset, label, problem) = match cluster.history.breach? {
        Breach::NotAppended(at) => (leader, at, "not as sent", "did not append the producer's batch at"),
        Breach::UnderReplicated(at) => (leader, at, "too few copies", "has too small an ISR, but committed"),
        Breach::NotDeleted(id, at) => (id, at, "requested start", "did not move its log start to"),
        Breach::NotRequested(at) => (leader, at, "not requested", "confirms a deletion that nobody awaits, below"),
        Breach::NotAnswered(at) => (leader, at, "no response", "does not confirm the completed deletion below"),
    };
    Some(Harm::new(format!("{} {problem} offset {offset}.", broker(id))).mark(broker(id), offset, label))
}

/// The harm of a last step that moves a log start offset too far.
pub(super) fn unrequested_deletion(walk: &Walk<Gaps>) -> Option<Harm> {
    let (before, action, after) = last_step(walk)?;
    let id = violations::unrequested_deletion(&before.actors, step_of(action), &after.actors)?;
    let start = after.actors.replica(id).highest_start();
    let text =
        format!("{}'s log starts at {start}, but neither DeleteRecords nor retention went that far.", broker(id));
    Some(Harm::new(text).mark_fact(broker(id), "log start"))
}
