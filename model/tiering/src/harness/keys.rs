//! The bounds that users can set.

use super::events::Event;
use crate::epochs::MOST_RECORDS;
use crate::setting::Bounds;
use fencepost_engine::keys::{Key, require, within};
use fencepost_engine::nouns::Noun;

pub(super) fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
    let budget = &mut bounds.budget;
    let has_elections = budget.elections > 0;
    vec![
        Key::number("brokers", &mut bounds.brokers, 2..=Bounds::MOST_BROKERS, "Replicas of the partition")
            .counts(Noun::Broker)
            .limits(&[Noun::Replica])
            .kafka("replication.factor"),
        Key::number("outside", &mut bounds.outside, 0..=2, "Replicas that start empty and outside the ISR"),
        Key::flag("tiering", &mut bounds.tiering, "Tiering is on at the start").kafka("remote.storage.enable"),
        Key::number(
            "uploaded",
            &mut bounds.uploaded,
            0..=3,
            "Committed records at the start, each in an uploaded segment",
        )
        .limits(&[Noun::Record]),
        Key::number("writes", &mut budget.writes, 0..=8, "Records outside a transaction").counts(Noun::Record),
        Key::number("transactional", &mut budget.transactional, 0..=3, "Records in transactions, which are aborted")
            .counts(Noun::Record),
        Key::number("rolls", &mut budget.rolls, 0..=12, "Closed segments, of all replicas together"),
        Key::number("expirations", &mut budget.expirations, 0..=3, "Times at which more records pass retention.ms")
            .fault(Event::Aging, "expired records")
            .needs(true, "a committed record"),
        Key::optional("retention_size", &mut bounds.retention_size, 0..=8, "retention.bytes, counted in records"),
        Key::number("deletions", &mut budget.deletions, 0..=3, "DeleteRecords requests, for any offset")
            .fault(Event::Deletion, "DeleteRecords requests")
            .needs(true, "a committed record"),
        Key::number("elections", &mut budget.elections, 0..=4, "Elections of another leader")
            .counts(Noun::Election)
            .fault(Event::Election, "elections")
            .needs(true, "a follower in the ISR, or unclean=true"),
        Key::flag("unclean", &mut bounds.unclean, "An election can choose a replica outside the ISR")
            .limits(&[Noun::Election])
            .fault(Event::UncleanElection, "unclean elections")
            .needs(has_elections, "an election, and a replica outside the ISR")
            .kafka("unclean.leader.election.enable"),
        Key::number("epoch_bumps", &mut budget.epoch_bumps, 0..=3, "New epochs for the same leader")
            .fault(Event::EpochBump, "new epochs for the same leader"),
        Key::number("shrinks", &mut budget.shrinks, 0..=4, "Followers that are fenced and leave the ISR")
            .fault(Event::Shrink, "ISR shrinks"),
        Key::number("new_replicas", &mut budget.new_replicas, 0..=3, "Followers that are replaced by empty replicas")
            .fault(Event::NewReplica, "new replicas"),
        Key::number("restarts", &mut budget.restarts, 0..=3, "Clean restarts").fault(Event::Restart, "clean restarts"),
        Key::number("crashes", &mut budget.crashes, 0..=3, "Crashes, which lose no record but recent checkpoints")
            .counts(Noun::Crash)
            .fault(Event::Crash, "broker crashes"),
        Key::number("store_failures", &mut budget.store_failures, 0..=3, "Failed downloads, uploads and deletions")
            .fault(Event::StoreFailure, "failures of the object store")
            .needs(true, "a closed segment"),
        Key::number(
            "late_records",
            &mut budget.late_records,
            0..=3,
            "Metadata records that arrive after their task has stopped",
        )
        .fault(Event::LateRecord, "late metadata records")
        .needs(true, "an election, a restart, a switch or a store failure during an upload or a deletion"),
        Key::flag("late_metadata", &mut bounds.late_metadata, "Each broker reads the metadata log at its own time")
            .fault(Event::LateMetadata, "brokers that lag behind the metadata log")
            .needs(true, "a closed segment"),
        Key::number("switches", &mut budget.switches, 0..=4, "Changes of remote.storage.enable")
            .changes("remote.storage.enable")
            .fault(Event::Switch, "switches of tiering"),
        Key::number("copy_switches", &mut budget.copy_switches, 0..=4, "Changes of remote.log.copy.disable")
            .fault(Event::CopySwitch, "switches of copying"),
        Key::flag("last_tiered", &mut bounds.last_tiered, "An empty follower starts after the last upload (KIP-1023)")
            .kafka("follower.fetch.last.tiered.offset.enable"),
    ]
}

pub(super) fn validate(bounds: &Bounds) -> Result<(), String> {
    within("outside", bounds.outside, 0..=bounds.brokers - 1)?;
    require(bounds.tiering || bounds.uploaded == 0, "uploaded needs tiering=true")?;
    let records = bounds.uploaded + bounds.budget.writes + 2 * bounds.budget.transactional;
    require(
        usize::from(records) <= MOST_RECORDS,
        format!("uploaded + writes + 2 * transactional is {records}, but a log holds at most {MOST_RECORDS} records"),
    )
}
