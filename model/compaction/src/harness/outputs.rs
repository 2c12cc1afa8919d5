//! What consumers see of a step, for the comparison of two designs.

use fencepost_engine::outcome::Output;
use fencepost_engine::world::{Action, ActionOf, Envelope, WorldState};

use super::display::text::key;
use crate::Compaction;
use crate::batch::{Batch, Record};
use crate::log::Log;
use crate::message::{Msg, Timer};

/// The records that the modelled consumer receives, or those that no later consumer will find in the first replica.
pub(super) fn of_step(
    before: &WorldState<Compaction>,
    action: &ActionOf<Compaction>,
    after: &WorldState<Compaction>,
) -> Option<Output> {
    match action {
        Action::Deliver(Envelope { msg: Msg::Fetched { batch, .. }, .. }) => {
            let records: Vec<_> = batch.iter().flat_map(Batch::keyed).map(in_words).collect();
            let text = format!("the consumer reads {}", records.join(" and "));
            (!records.is_empty()).then(|| Output::new("a record", "read", text).about("the next record".to_owned()))
        }
        Action::Timeout(_, Timer::Clean { .. } | Timer::CleanGroup | Timer::Crash { .. } | Timer::DeleteOldest) => {
            removal(&before.actors.broker.log, &after.actors.broker.log)
        }
        _ => None,
    }
}

fn removal(old: &Log, new: &Log) -> Option<Output> {
    let records = |log: &Log| log.batches.iter().flat_map(Batch::keyed).collect::<Vec<_>>();
    let kept = records(new);
    let mut removed = records(old);
    removed.retain(|record| !kept.contains(record));
    if removed.is_empty() {
        return None;
    }
    let noun = if removed.iter().any(|(_, record)| record.tombstone) { "a tombstone" } else { "a value" };
    let words: Vec<_> = removed.into_iter().map(in_words).collect();
    Some(Output::new(noun, "removed", format!("consumers no longer find {}", words.join(" and "))))
}

fn in_words((offset, record): (u8, Record)) -> String {
    format!(
        "the {} of key {} at offset {offset}",
        if record.tombstone { "tombstone" } else { "value" },
        key(record.key)
    )
}
