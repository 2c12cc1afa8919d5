//! The compaction bounds that users can change, and their limits.

use fencepost_terms::variants::CompactionRules;

use crate::bounds::{Bounds, Grain, Isolation};
use crate::harness::events::Event;
use crate::mutant::Mutant;
use crate::{Compaction, Setting};
use fencepost_engine::harness::tunable::{Tunable, mutants};
use fencepost_engine::keys::{Key, require, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;

/// The largest time or duration that a user can set, in clock ticks. The model adds up to three of them in a `u8`.
const TICKS: u8 = 60;
const GRAINS: [(&str, Grain); 2] = [("atomic", Grain::Atomic), ("steps", Grain::Steps)];
const READERS: [(&str, Option<Isolation>); 3] = [
    ("none", None),
    ("read_uncommitted", Some(Isolation::ReadUncommitted)),
    ("read_committed", Some(Isolation::ReadCommitted)),
];

impl Tunable for Compaction {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = CompactionRules;

    const FIXED: &'static str = super::FIXED;

    fn mutants() -> Vec<(Self::Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    #[expect(clippy::too_many_lines, reason = "it is a table")]
    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let Bounds { crashes, producers, clock, expiry, altered, .. } = *bounds;
        let cuts_below = bounds.truncations > 0 && !bounds.above_watermark;
        let expires = producers > 0 && expiry.is_some_and(|ticks| ticks < clock);
        let changes = bounds.truncations + bounds.policies > 0 || bounds.deletes_records;
        let reloads = bounds.truncations + bounds.losses > 0 || crashes;
        vec![
            Key::number("offsets", &mut bounds.offsets, 0..=16, "Maximum log end offset").counts(Noun::Record),
            Key::number("keys", &mut bounds.keys, 1..=3, "Distinct keys").counts(Noun::Key),
            Key::number("deletable", &mut bounds.deletable, 0..=3, "Keys that can get a tombstone"),
            Key::flag("values", &mut bounds.values, "Values are written, not only tombstones"),
            Key::flag("plain", &mut bounds.plain, "A producer without an id writes"),
            Key::number("producers", &mut bounds.producers, 0..=2, "Producers with an id").counts(Noun::Producer),
            Key::flag("idempotent", &mut bounds.idempotent, "Producers with an id use no transactions")
                .only_with("producers"),
            Key::flag("empty_transactions", &mut bounds.empty_transactions, "A transaction can end without data")
                .only_with("producers"),
            Key::number("protocol", &mut bounds.protocol, 1..=2, "Version of the transaction protocol")
                .only_with("producers")
                .kafka("transaction.version"),
            Key::flag("pairs", &mut bounds.pairs, "A batch can have two records"),
            Key::flag("unkeyed", &mut bounds.unkeyed, "Records without a key are written"),
            Key::flag("client_horizons", &mut bounds.client_horizons, "A client can write its own delete horizon")
                .fault(Event::ClientHorizon, "delete horizons set by clients"),
            Key::number("rolls", &mut bounds.rolls, 0..=16, "Segment rolls").limits(&[Noun::MergedSegment]),
            Key::flag("lagging", &mut bounds.lagging, "The high watermark rises in a separate step")
                .fault(Event::LaggingWatermark, "a lagging high watermark"),
            Key::number("clock", &mut bounds.clock, 1..=TICKS, "Last tick of the clock, which starts at 1")
                .counts(Noun::PointInTime),
            Key::number("retention", &mut bounds.retention, 0..=TICKS, "Tombstone retention, in ticks")
                .kafka("delete.retention.ms"),
            Key::optional("altered", &mut bounds.altered, 0..=TICKS, "A value that delete.retention.ms can change to")
                .changes("delete.retention.ms")
                .fault_if(altered.is_some(), Event::RetentionChange, "changes of delete.retention.ms")
                .needs(true, "a value other than retention"),
            Key::number("min_lag", &mut bounds.min_lag, 0..=TICKS, "Minimum compaction lag, in ticks")
                .kafka("min.compaction.lag.ms"),
            Key::optional("max_lag", &mut bounds.max_lag, 0..=TICKS, "Maximum compaction lag, in ticks")
                .kafka("max.compaction.lag.ms"),
            Key::number("dirty_percent", &mut bounds.dirty_percent, 0..=100, "Minimum dirty ratio, in per cent")
                .kafka_as("min.cleanable.dirty.ratio", |ratio, _| percent(ratio)),
            Key::number("other", &mut bounds.other, 0..=16, "Maximum dirty batches in a second log"),
            Key::optional("other_writes", &mut bounds.other_writes, 0..=16, "Limit on writes to the second log")
                .only_with("other"),
            Key::optional("patience", &mut bounds.patience, 0..=TICKS, "Ticks until a record must be cleaned"),
            Key::number("map_least", &mut bounds.map_least, 1..=16, "Smallest offset map, in keys"),
            Key::number("map_most", &mut bounds.map_most, 1..=16, "Largest offset map, in keys"),
            Key::number("capacity", &mut bounds.capacity, 1..=16, "Batches per merged segment")
                .limits(&[Noun::MergedSegment]),
            Key::flag("indexed", &mut bounds.indexed, "Every batch has an offset index entry"),
            Key::choice("grain", &mut bounds.grain, GRAINS, "Whether a cleaning round is one step or several"),
            Key::flag("aborts", &mut bounds.aborts, "A cleaning round can be aborted")
                .fault(Event::AbortedRound, "aborted cleaning rounds")
                .needs(true, "a cleaning round"),
            Key::flag("crashes", &mut bounds.crashes, "The broker can crash")
                .fault(Event::Crash, "broker crashes")
                .needs(true, "a cleaning round, or replays"),
            Key::flag("replays", &mut bounds.replays, "A crash can lose the producer snapshots")
                .fault(Event::LostSnapshots, "lost producer snapshots")
                .needs(crashes, "crashes"),
            Key::number("truncations", &mut bounds.truncations, 0..=7, "Log truncations")
                .fault(Event::Truncation, "log truncations")
                .fault_if(cuts_below, Event::TruncationBelowWatermark, "truncations below the high watermark"),
            Key::number("losses", &mut bounds.losses, 0..=7, "Crashes that lose the end of the log")
                .fault(Event::LostEnd, "losing the end of the log"),
            Key::number("policies", &mut bounds.policies, 0..=15, "Switches between compact and delete")
                .changes("cleanup.policy")
                .fault(Event::PolicyChange, "changes of cleanup.policy"),
            Key::number("forgets", &mut bounds.forgets, 0..=15, "Losses of the cleaner's checkpoint")
                .fault(Event::LostCheckpoint, "losing the cleaner's checkpoint")
                .needs(true, "a finished cleaning round"),
            Key::optional("expiry", &mut bounds.expiry, 0..=TICKS, "Ticks until an idle producer expires")
                .kafka("producer.id.expiration.ms")
                .fault_if(expiry.is_some(), Event::ProducerExpiry, "producer expiry")
                .needs(expires, "producers, and a clock that runs for that long"),
            Key::flag("deletes", &mut bounds.deletes, "Retention can delete the oldest segment")
                .kafka_as("cleanup.policy", |policy, _| deletes(policy).to_owned())
                .fault(Event::Retention, "deletion by retention")
                .needs(true, "a segment roll"),
            Key::flag("deletes_records", &mut bounds.deletes_records, "DeleteRecords can move the log start")
                .fault(Event::DeleteRecords, "DeleteRecords"),
            Key::choice("reader", &mut bounds.reader, READERS, "The consumer's isolation level, if there is one")
                .limits(&[Noun::Consumer])
                .kafka("isolation.level"),
            Key::number("replicas", &mut bounds.replicas, 1..=2, "Replicas")
                .counts(Noun::Replica)
                .limits(&[Noun::Broker])
                .kafka("replication.factor"),
            Key::flag("follower_cleans", &mut bounds.follower_cleans, "The follower runs its own cleaner")
                .only_with("replicas=2"),
            Key::flag("elects", &mut bounds.elects, "The follower can become the leader")
                .fault(Event::LeaderChange, "leader changes"),
            Key::flag("watch", &mut bounds.watch, "Check that tombstones and markers are eventually removed"),
            Key::flag("idempotence", &mut bounds.idempotence, "Check that an idle cleaning round changes nothing"),
            Key::flag("snapshots", &mut bounds.snapshots, "Truncations and crashes load stored producer snapshots")
                .fault(Event::SnapshotReload, "reloading an older producer snapshot")
                .needs(reloads, "a segment roll, and then a truncation or a crash"),
            Key::flag("above_watermark", &mut bounds.above_watermark, "Truncations stay above the high watermark")
                .only_with("truncations"),
            Key::flag(
                "round_events",
                &mut bounds.round_events,
                "Truncations, policy changes and DeleteRecords can happen during a round",
            )
            .fault(Event::ChangeDuringRound, "truncations, policy changes and DeleteRecords during a cleaning round")
            .needs(changes, "a cleaning round, and truncations, policies or deletes_records"),
            Key::per_broker(
                "idle_at",
                &mut bounds.idle_at,
                TICKS,
                "Where the log is idle once it has rolled, whatever the budgets allow",
            )
            .allowing("0, or a list of the log end offset, the clocks of A and B, and the number of truncations"),
        ]
    }

    fn validate(bounds: &Bounds, _: Self::Mutant) -> Result<(), String> {
        within("deletable", bounds.deletable, 0..=bounds.keys)?;
        within("map_least", bounds.map_least, 1..=bounds.map_most)?;
        require(!bounds.pairs || bounds.keys > 1, "pairs requires at least 2 keys")?;
        // Reject settings under which a requested fault could never happen, because the run would pass without testing
        // it.
        let stepwise = bounds.grain == Grain::Steps;
        require(!bounds.aborts || stepwise, "aborts requires grain=steps")?;
        require(!bounds.crashes || stepwise || bounds.replays, "crashes requires grain=steps or replays=true")?;
        require(!bounds.elects || bounds.replicas == 2, "elects requires replicas=2")?;
        require(!bounds.round_events || stepwise, "round_events requires grain=steps")?;
        require(
            !bounds.above_watermark || bounds.lagging || bounds.truncations == 0,
            "above_watermark requires lagging=true",
        )?;
        // The producer snapshots decide whether a truncation brings an expired producer back.
        require(
            bounds.snapshots || bounds.expiry.is_none() || bounds.truncations + bounds.losses == 0,
            "expiry with truncations or losses requires snapshots=true",
        )?;
        // Some settings cannot be combined with a follower, because the modelled follower has neither leader epochs nor
        // its leader's timestamps.
        require(bounds.replicas == 1 || !bounds.snapshots, "snapshots requires replicas=1")?;
        require(
            bounds.replicas == 1 || !bounds.asks_for_times() && bounds.truncations + bounds.losses == 0,
            "max_lag, patience, truncations and losses require replicas=1",
        )
    }

    fn rebuilt(&self, _: &'static str, rules: Self::Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}

fn percent(ratio: &str) -> String {
    ratio.parse::<f64>().map_or_else(|_| ratio.to_owned(), |ratio| format!("{:.0}", ratio * 100.0))
}

fn deletes(policy: &str) -> &str {
    match policy.trim_matches(['[', ']']) {
        "compact" => "false",
        "compact,delete" | "delete,compact" => "true",
        other => other,
    }
}
