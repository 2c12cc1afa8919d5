//! Formats states, steps and messages for the explorer, for diagrams and for the terminal.
//!
//! `0:A0@e1` is the record at offset 0. It is the first record that broker A wrote, and has leader epoch 1.

use std::fmt::{self, Write as _};

use super::messages::{as_sent, circumstances, fetch_in_progress};
use crate::actors::Part;
use crate::broker::{Broker, Effect};
use crate::controller::{Image, NOBODY, members};
use crate::future_replica::{Disk, Future};
use crate::labels::description;
use crate::log::{Epoch, Log, Offset, Record, UNDEFINED};
use crate::message::{Damage, Election, Fetched, Msg, Refusal, Timer};
use crate::replica_state::{Entry, Phase, Role};
use crate::{Done, Replication};
use fencepost_engine::world::{Action, ActionOf, WorldState};
use fencepost_terms::KafkaError;

/// Returns a broker's name, from A to D.
#[must_use]
pub fn broker(id: u8) -> String {
    char::from(b'A' + id.min(25)).to_string()
}

/// Returns a broker's name, or `controller`.
#[must_use]
pub fn actor(protocol: &Replication, id: u8) -> String {
    match protocol.part(id) {
        Part::Broker(id) => broker(id),
        Part::Controller => "controller".to_owned(),
    }
}

pub(in crate::harness) fn set(brokers: u8) -> String {
    let names: Vec<String> = members(brokers).map(broker).collect();
    format!("{{{}}}", names.join(" "))
}

pub(super) fn epoch(epoch: Epoch) -> String {
    if epoch == UNDEFINED { "no epoch".to_owned() } else { format!("epoch {epoch}") }
}

pub(super) fn leader(id: u8) -> String {
    if id == NOBODY { "nobody".to_owned() } else { broker(id) }
}

pub(super) fn end(end: Offset) -> String {
    if end == UNDEFINED { "?".to_owned() } else { end.to_string() }
}

/// Formats a log's records with their offsets.
fn log(log: &Log) -> String {
    let records: Vec<String> = log
        .iter()
        .map(|(offset, record)| {
            format!("{offset}:{}{}@e{}", broker(record.writer()), record.id() & 0b11, record.epoch())
        })
        .collect();
    if records.is_empty() { format!("[] at {}", log.start) } else { format!("[{}]", records.join(" ")) }
}

fn refusal(refusal: Refusal) -> &'static str {
    KafkaError::from(refusal).name()
}

pub(super) fn entry(entry: &Entry) -> String {
    let Entry { phase, offset, .. } = *entry;
    let words = match phase {
        Phase::Idle => return "fetches nothing".to_owned(),
        Phase::Truncating => "requests its epoch's end offset".to_owned(),
        Phase::Fetching => format!("fetches from {offset}"),
        Phase::Latest => "requests the latest offset".to_owned(),
        Phase::Earliest => "requests the earliest offset".to_owned(),
        Phase::Failed => return "failed".to_owned(),
    };
    format!("{words} in {}{}", epoch(entry.epoch), if entry.delayed { ", backs off" } else { "" })
}

fn replica(id: u8, one: &Broker, brokers: u8) -> String {
    if !one.up {
        return format!("down, {}, checkpoint {}", log(&one.log), one.checkpoint);
    }
    let mut words = match one.role {
        Role::None => "has no partition metadata".to_owned(),
        Role::Leader => format!("leads in {}", epoch(one.leader_epoch)),
        Role::Follower => format!("follows {} in {}", leader(one.leader), epoch(one.leader_epoch)),
    };
    let _ = write!(words, " (partition epoch {}), {}, hw {}", one.partition_epoch, log(&one.log), one.high);
    let epochs: Vec<String> = one.epochs.iter().map(|(epoch, start)| format!("e{epoch} from {start}")).collect();
    if !epochs.is_empty() {
        let _ = write!(words, ", epochs {}", epochs.join(", "));
    }
    if one.leads() {
        let _ = write!(words, ", ISR {}", set(one.isr));
        if one.pending != 0 {
            let _ = write!(words, ", proposes {}", set(one.pending));
        }
        let ends: Vec<String> = (0..brokers)
            .filter(|other| *other != id)
            .map(|other| {
                let remote = one.remotes[usize::from(other)];
                format!("{} {}{}", broker(other), end(remote.end), if remote.caught_up { "" } else { " (lags)" })
            })
            .collect();
        let _ = write!(words, ", follower end offsets {}", ends.join(", "));
        for parked in one.parked.iter().filter(|parked| parked.from != NOBODY) {
            let _ = write!(words, ", delays a fetch by {} at offset {}", broker(parked.from), parked.sent.offset);
        }
    } else if one.role == Role::Follower {
        let _ = write!(words, ", {}", entry(&one.entry));
    }
    words + &future(&one.future)
}

fn future(future: &Future) -> String {
    let words = match future.disk {
        Disk::None => return String::new(),
        Disk::Here if future.truncating => "a future replica that has to truncate",
        Disk::Here => "a future replica",
        Disk::Away => "a future replica whose disk is offline",
    };
    let fetched = future.fetched.map_or_default(|fetch| format!(", about to append {}", log(&fetch.batch)));
    format!("; {words}, {}, hw {}{fetched}", log(&future.log), future.high)
}

fn image(image: &Image) -> String {
    let mut words = format!(
        "{} leads in {}, ISR {}, partition epoch {}",
        leader(image.leader),
        epoch(image.epoch),
        set(image.isr),
        image.partition_epoch
    );
    for (name, brokers) in [("eligible", image.elr), ("fenced", image.fenced), ("shutting down", image.shutting)] {
        if brokers != 0 {
            let _ = write!(words, ", {name} {}", set(brokers));
        }
    }
    for (id, epoch) in (0..).zip(image.broker_epochs).filter(|(_, epoch)| *epoch > 1) {
        let _ = write!(words, ", broker epoch {}={epoch}", broker(id));
    }
    if image.recovering {
        words += ", recovering";
    }
    words
}

/// Writes one line for each actor and one for each message in flight.
pub fn state(state: &WorldState<Replication>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let brokers = state.actors.count;
    writeln!(formatter, "controller: {}", image(&state.actors.controller.now))?;
    for (id, one) in state.actors.numbered() {
        writeln!(formatter, "{}: {}", broker(id), replica(id, one, brokers))?;
    }
    let name = |id: u8| if id < brokers { broker(id) } else { "controller".to_owned() };
    for envelope in &state.network {
        writeln!(
            formatter,
            "in flight from {} to {}: {}",
            name(envelope.src),
            name(envelope.dst),
            message(&envelope.msg)
        )?;
    }
    if state.violated != 0 {
        writeln!(formatter, "an earlier step violated a property")?;
    }
    for (id, one) in state.actors.numbered() {
        for fetch in &*one.fetches {
            write!(formatter, "\n{} has read the fetch of {}", broker(id), fetch_in_progress(fetch))?;
        }
    }
    Ok(())
}

/// Formats a message briefly enough to label an arrow in a sequence diagram.
#[must_use]
pub fn message(msg: &Msg) -> String {
    match msg {
        Msg::Fetch { sent, .. } => {
            let last =
                if sent.last == UNDEFINED { String::new() } else { format!(", last fetched epoch {}", sent.last) };
            format!("fetch from offset {} ({}{last})", sent.offset, epoch(sent.epoch))
        }
        Msg::FetchReply { answer, .. } => match answer {
            Fetched::Records { records, high, .. } if records.iter().next().is_none() => {
                format!("no records, high watermark {high}")
            }
            Fetched::Records { records, high, .. } => {
                let names: Vec<_> = records.iter().map(|(_, record)| name(record)).collect();
                format!("{}, high watermark {high}", names.join(", "))
            }
            Fetched::Diverging { at, .. } => format!("diverging: {} ends at {}", epoch(at.epoch), at.end),
            Fetched::Error(error) => refusal(*error).to_owned(),
        },
        Msg::EpochEndRequest { sent } => {
            format!("OffsetsForLeaderEpoch for {}, in {}", epoch(sent.last), epoch(sent.epoch))
        }
        Msg::EpochEndReply { answer: Ok(at), .. } if at.end == UNDEFINED => "end offset unknown".to_owned(),
        Msg::EpochEndReply { answer: Ok(at), .. } if at.epoch == UNDEFINED => format!("end offset {}", at.end),
        Msg::EpochEndReply { answer: Ok(at), .. } => format!("{} ends at {}", epoch(at.epoch), end(at.end)),
        Msg::ListOffsets { sent, earliest } => {
            format!("ListOffsets {}, in {}", if *earliest { "earliest" } else { "latest" }, epoch(sent.epoch))
        }
        Msg::ListOffsetsReply { earliest, answer: Ok(offset), .. } => {
            format!("{} offset {offset}", if *earliest { "earliest" } else { "latest" })
        }
        Msg::AlterPartition { epoch: of, partition_epoch, isr, .. } => {
            format!("AlterPartition to ISR {}, in {}, partition epoch {partition_epoch}", set(*isr), epoch(*of))
        }
        Msg::AlterPartitionReply { answer: Ok(altered), .. } => {
            format!("ISR {}, partition epoch {}", set(altered.isr), altered.partition_epoch)
        }
        Msg::EpochEndReply { answer: Err(error), .. }
        | Msg::ListOffsetsReply { answer: Err(error), .. }
        | Msg::AlterPartitionReply { answer: Err(error), .. } => refusal(*error).to_owned(),
        Msg::Register { broker_epoch, lost, .. } => {
            format!("registers with broker epoch {broker_epoch}{}", if *lost { ", records lost" } else { "" })
        }
        Msg::Metadata { image: after } => image(after),
    }
}

/// Describes a local event as a phrase that follows the actor's name.
fn timer(timer: &Timer) -> String {
    match timer {
        Timer::Apply(after) => format!("applies metadata: {}", image(after)),
        Timer::Produce => "appends a record".to_owned(),
        Timer::ProducePair => "appends a batch of two records".to_owned(),
        Timer::AlterLogDirs => "begins to move its replica to another disk".to_owned(),
        Timer::Copy => "runs one fetch of its future replica".to_owned(),
        Timer::DiskOffline => "loses the disk of its future replica".to_owned(),
        Timer::DiskOnline => "regains the disk of its future replica".to_owned(),
        Timer::Poll => "runs its replica fetcher".to_owned(),
        Timer::Fail { peer } => format!("abandons its request to {}", broker(*peer)),
        Timer::Expire { place } => format!("expires delayed fetch {place}"),
        Timer::Resend => "times out, and resends its AlterPartition request".to_owned(),
        Timer::RecordFetch(_) => "records the position of a fetch that it has read".to_owned(),
        Timer::ShrinkIsr => "checks the ISR for lagging replicas".to_owned(),
        Timer::Checkpoint => "checkpoints its high watermark".to_owned(),
        Timer::Crash => "crashes".to_owned(),
        Timer::Start { keep } => format!("restarts with log end offset {keep}"),
        Timer::Stop => "stops".to_owned(),
        Timer::StartDamaged(Damage::Empty) => "restarts with an empty leader epoch checkpoint".to_owned(),
        Timer::StartDamaged(Damage::WithoutNewest) => "restarts without its newest epoch".to_owned(),
        Timer::StartDamaged(Damage::WithoutOldest) => "restarts without its oldest epoch".to_owned(),
        Timer::Elect(Election::Preferred) => "elects the preferred replica".to_owned(),
        Timer::Elect(Election::Unclean) => "elects a leader, uncleanly if necessary".to_owned(),
        Timer::Elect(Election::Chosen(one)) => format!("elects {}", broker(*one)),
        Timer::Fence(one) => format!("fences {}", broker(*one)),
        Timer::Unfence(one) => format!("unfences {}", broker(*one)),
        Timer::ShutDown(one) => format!("lets {} shut down", broker(*one)),
    }
}

/// Describes an action in one line.
#[must_use]
pub fn action(protocol: &Replication, action: &ActionOf<Replication>) -> String {
    match action {
        Action::Deliver(envelope) => format!(
            "{} -> {}: {}{}",
            actor(protocol, envelope.src),
            actor(protocol, envelope.dst),
            as_sent(protocol, envelope.src, &envelope.msg).unwrap_or_else(|| message(&envelope.msg)),
            circumstances(&envelope.msg)
        ),
        Action::Drop(envelope) => format!("lost: {}", message(&envelope.msg)),
        Action::Timeout(id, event) => format!("{} {}", actor(protocol, *id), timer(event)),
    }
}

/// Describes a step's truncations below the high watermark and its produce responses.
fn told(effect: &Effect) -> Vec<String> {
    let offsets = |bits: u8| (0..8).filter(move |offset| bits >> offset & 1 == 1);
    let below =
        effect.below_high.iter().map(|(to, high)| format!("truncates to {to}, below its high watermark {high}"));
    let acked = offsets(effect.acked).map(|offset| format!("the record at {offset} is acknowledged"));
    let few = offsets(effect.too_few).map(|offset| format!("NOT_ENOUGH_REPLICAS_AFTER_APPEND for offset {offset}"));
    let disowned = offsets(effect.disowned).map(|offset| format!("NOT_LEADER_OR_FOLLOWER for offset {offset}"));
    below.chain(acked).chain(few).chain(disowned).collect()
}

/// Describes a step: the action, the actor's new state, its outputs and the coverage labels that it reached.
#[must_use]
pub fn step(
    protocol: &Replication,
    before: &WorldState<Replication>,
    taken: &ActionOf<Replication>,
    after: &WorldState<Replication>,
) -> String {
    let effects = protocol.done(before, taken).map(|done| effects(protocol, taken.actor(), done, after));
    action(protocol, taken) + &effects.unwrap_or_default()
}

/// The lines that follow the action in the description of a step by the actor `id`.
fn effects(protocol: &Replication, id: u8, done: Done, after: &WorldState<Replication>) -> String {
    let mut words = String::new();
    let _ = match after.actors.brokers().get(usize::from(id)) {
        Some(one) => write!(words, "\n  {}: {}", broker(id), replica(id, one, after.actors.count)),
        None => write!(words, "\n  controller: {}", image(&after.actors.controller.now)),
    };
    let (sends, said, labels): (Vec<_>, _, _) = match done {
        Done::Broker(effect) => (effect.sends.to_vec(), told(&effect), effect.labels),
        Done::Controller(ruling) => (ruling.sends.to_vec(), Vec::new(), ruling.labels),
    };
    for line in said {
        let _ = write!(words, "\n  {line}");
    }
    for (to, msg) in &sends {
        let _ = write!(
            words,
            "\n  to {}: {}",
            actor(protocol, *to),
            as_sent(protocol, id, msg).unwrap_or_else(|| message(msg))
        );
    }
    let rows: Vec<&str> = labels.iter().map(description).collect();
    if !rows.is_empty() {
        let _ = write!(words, "\n  {}", rows.join("; "));
    }
    words
}

/// `record B0` is the first that B appended as a leader.
pub(super) fn name(record: Record) -> String {
    format!("record {}{}", broker(record.writer()), record.id() & 0b11)
}
