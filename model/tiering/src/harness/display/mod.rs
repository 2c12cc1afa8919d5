//! States as text and pictures. Each remote segment has a row below the local logs.

mod harms;
mod prospects;
mod steps;

use std::fmt;

pub(super) use self::harms::harm;
pub(super) use self::steps::{action, step};
use crate::Tiering;
use crate::cluster::{Broker, Cluster, Replica};
use crate::epochs::{Epochs, Offset};
use crate::fetch::Stage;
use crate::log::{Kind, Record};
use crate::remote::{Segment, SegmentId, State, Update};
use crate::setting::{Bounds, Rules, Setting};
use crate::steps::Step;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Row, Scene, Status, last_step};

const COMMITTED: &str = "committed";

#[must_use]
pub fn broker(broker: Broker) -> String {
    char::from(b'A' + broker).to_string()
}

fn segment(id: SegmentId) -> String {
    format!("remote segment {}", id + 1)
}

/// The offsets from `base` up to, but without, `next`.
fn offsets(base: Offset, next: Offset) -> String {
    if base + 1 == next { format!("offset {base}") } else { format!("offsets {base}-{}", next - 1) }
}

fn epochs(epochs: &Epochs) -> String {
    let entries: Vec<_> = epochs.entries().map(|(epoch, start)| format!("e{epoch}@{start}")).collect();
    if entries.is_empty() { "none".to_owned() } else { entries.join(" ") }
}

fn state_name(state: State) -> &'static str {
    match state {
        State::CopyStarted => "COPY_SEGMENT_STARTED",
        State::CopyFinished => "COPY_SEGMENT_FINISHED",
        State::DeleteStarted => "DELETE_SEGMENT_STARTED",
        State::DeleteFinished => "DELETE_SEGMENT_FINISHED",
    }
}

fn update(Update { id, state }: Update) -> String {
    format!("{} for {}", state_name(state), segment(id))
}

fn record(record: Record) -> String {
    let kind = match record.kind {
        Kind::Plain => "",
        Kind::Transactional => " txn",
        Kind::Abort => " ABORT",
    };
    format!("e{}{kind}", record.epoch)
}

fn role(cluster: &Cluster, id: Broker) -> String {
    let replica = cluster.replica(id);
    match replica.fetcher.stage {
        _ if id == cluster.leader => format!("leader in epoch {}", cluster.epoch),
        Stage::Failed => "failed follower".to_owned(),
        Stage::NeedsEpochs(_) | Stage::NeedsSnapshot(_) => "bootstrapping follower".to_owned(),
        Stage::Fetching if replica.in_isr => "follower in the ISR".to_owned(),
        Stage::Fetching => "follower outside the ISR".to_owned(),
    }
}

fn tiering(cluster: &Cluster) -> &'static str {
    match (cluster.is_tiered(), cluster.is_copy_disabled) {
        (false, _) => "off",
        (true, true) => "on, without copying",
        (true, false) => "on",
    }
}

pub(super) fn state(cluster: &Cluster, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let list = |records: &[Record], base: Offset| -> String {
        let cells = (0..).zip(records).skip(base.into()).map(|(offset, one)| format!("{offset}:{}", record(*one)));
        cells.collect::<Vec<_>>().join(", ")
    };
    for (id, Replica { log, .. }) in cluster.numbered() {
        write!(formatter, "{}: {}, segments", broker(id), role(cluster, id))?;
        log.ranges()
            .try_for_each(|(base, next)| write!(formatter, " [{}]", list(&log.records[..next.into()], base)))?;
        write!(formatter, ", start {}, local start {}, uploaded below {}", log.start, log.local_start, log.uploaded)?;
        write!(
            formatter,
            ", high watermark {}, end {}, epochs {}",
            log.high_watermark,
            log.end(),
            epochs(&log.epochs)
        )?;
        log.open().iter().try_for_each(|first| write!(formatter, ", transaction open since {first}"))?;
        writeln!(formatter)?;
    }
    writeln!(formatter, "tiering: {}", tiering(cluster))?;
    // A segment's state depends on no rule.
    let setting = Setting { rules: Rules::KAFKA, bugs: Bugs::default(), bounds: Bounds::IDLE };
    let view = cluster.remote.latest(&setting);
    for id in view.all() {
        let Segment { base, records, .. } = view.segment(id);
        writeln!(formatter, "{}: [{}], {}", segment(id), list(records, *base), state_name(view.state(id)))?;
    }
    cluster.remote.in_flight.iter().try_for_each(|late| writeln!(formatter, "in flight: {}", update(*late)))
}

fn add_records(row: &mut Row, records: &[Record], base: Offset) {
    for (offset, one) in (0..).zip(records).skip(base.into()) {
        row.add_cell(offset, one.epoch, record(*one), Vec::new());
    }
}

/// True if the broker was fenced, and has taken no step since that needs it to be back.
fn is_fenced(walk: &Walk<Tiering>, id: Broker) -> bool {
    let mut steps = walk[..walk.len() - 1].iter().filter_map(|(_, action)| action.as_ref().map(step_of));
    let is_local = |step: &Step| matches!(step, Step::Roll(_) | Step::DeleteLocal(_) | Step::Learn(_) | Step::Apply(_));
    matches!(steps.rfind(|step| step.broker() == Some(id) && !is_local(step)), Some(Step::Shrink(_)))
}

fn add_replica(scene: &mut Scene, walk: &Walk<Tiering>, cluster: &Cluster, id: Broker) {
    let (row, log, lag) = (scene.add_row(broker(id)), &cluster.replica(id).log, cluster.remote.lag(id));
    row.fact("role", role(cluster, id)).fact("epoch cache", epochs(&log.epochs));
    row.fact_if(log.uploaded > 0, "believed uploaded", offsets(0, log.uploaded.max(1)));
    row.fact_if(log.open().is_some(), "open transaction", format!("since offset {}", log.open().unwrap_or(0)));
    let aborts: Vec<_> = log.aborts.iter().map(|abort| offsets(abort.first, abort.marker + 1)).collect();
    row.fact_if(!aborts.is_empty(), "abort index", aborts.join(", "));
    row.fact_if(lag > 0, "unread metadata records", lag);
    row.removal = Some("removed");
    row.status = if is_fenced(walk, id) { Status::Fenced } else { Status::Running };
    row.pointers.extend([("log start", log.start), ("high watermark", log.high_watermark)]);
    row.pointers.extend((log.is_tiered && log.local_start > log.start).then_some(("local start", log.local_start)));
    row.spans
        .extend(log.ranges().filter(|(base, next)| base < next).map(|(base, next)| ("segment".to_owned(), base..next)));
    add_records(row, &log.records, log.base());
}

pub(super) fn scene(setting: &Setting, walk: &Walk<Tiering>) -> Scene {
    let cluster = &walk[walk.len() - 1].0.actors;
    let ends = walk.iter().flat_map(|(state, _)| &*state.actors.replicas).map(|replica| replica.log.end());
    let mut scene = Scene::of_offsets(ends.max().unwrap_or(0));
    for (id, _) in cluster.numbered() {
        add_replica(&mut scene, walk, cluster, id);
        prospects::add(&mut scene.rows[usize::from(id)], setting, cluster, id);
    }
    let view = cluster.remote.latest(setting);
    for (id, stored) in (0..).zip(&cluster.remote.segments) {
        let (row, state) = (scene.add_row(segment(id)), view.state(id));
        row.fact("state", state_name(state)).fact("epochs", epochs(&stored.epochs));
        row.fact_if(state == State::CopyFinished && !view.is_referenced(id), "index", "replaced");
        let late = cluster.remote.in_flight.iter().find(|late| late.id == id);
        row.fact_if(late.is_some(), "in flight", late.map_or("", |late| state_name(late.state)));
        row.input_if(setting.bounds.retention_size.is_some(), "size", stored.size());
        row.input_if(cluster.history.is_expired(&stored.records), "retention.ms", "passed");
        let snapshot = stored.snapshot.open().map(|first| format!("transaction open since offset {first}"));
        row.input_if(snapshot.is_some(), "producer snapshot", snapshot.unwrap_or_default());
        row.removal = Some("deleted");
        if state != State::DeleteFinished {
            add_records(row, &stored.records, stored.base);
        }
    }
    let (row, history) = (scene.add_row(COMMITTED), &cluster.history);
    row.fact("tiering", tiering(cluster));
    if let Some(limit) = setting.bounds.retention_size {
        row.fact("retention.bytes", limit).fact("size per record", 1);
    }
    row.fact_if(history.removable > 0, "may be deleted", offsets(0, history.removable.max(1)));
    row.removal = Some("lost");
    add_records(row, &history.committed, 0);
    if let Some((before, action, after)) = last_step(walk) {
        steps::tell(&mut scene, setting, &before.actors, step_of(action), &after.actors);
    }
    scene
}
