//! The rules, mutants and bounds that were added after `Setting` was released. That struct cannot gain a field.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::{self, CompactionRules, Rules, added};
use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::Bounds;
use super::bounds::Setting;
use super::mutant::Mutant;
use crate::engine::protocol::Tier::Full;
use crate::protocols::compaction::broker::{Broker, Role};
use crate::protocols::shared::scenario::Scenarios;
use crate::protocols::shared::tunable::{AnyMutant, Bugs, planted};

/// The parameters of a run that are not in its [`Setting`]. With the default, the model behaves
/// as it did before they were added.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Added {
    pub(crate) rules: added::CompactionRules,
    /// The added mutant or the bugs of a release, which the setting cannot hold. See [`Self::bugs`].
    pub(crate) planted: Bugs,
    pub(crate) bounds: AddedBounds,
}

impl Added {
    /// The values for callers that pass only released rules: the added rules of the variant that has them, or Kafka's.
    pub(crate) fn implied_by(rules: CompactionRules) -> Self {
        let variant = variants::of(Protocol::Compaction).find(|variant| variant.rules == Rules::Compaction(rules));
        variant.map_or_else(Self::default, |variant| Self::of(variant.name))
    }

    /// The named variant's added rules, without a mutant and with the default bounds.
    pub(crate) fn of(variant: &str) -> Self {
        Self { rules: added::CompactionRules::of(variant), ..Self::default() }
    }

    /// Every planted bug. Handlers ask only this set.
    #[inline]
    pub(crate) fn bugs(&self, setting: &Setting) -> Bugs {
        self.planted.with(setting.mutant)
    }
}

planted!(Mutant, AddedMutant);

/// The limits that are not in [`Bounds`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct AddedBounds {
    /// True if the replica stores producer snapshots. Otherwise a truncation rebuilds the producers from the log alone.
    pub(crate) snapshots: bool,
    /// True if a truncation removes only records above the high watermark, as it does after a clean election.
    pub(crate) above_watermark: bool,
    /// True if truncations, policy changes and DeleteRecords can happen during a cleaning round.
    pub(crate) round_events: bool,
    /// Where a story's events end: the log end offset, the clocks of A and B, and the number of truncations. A clock
    /// starts at 1, so zeros mean that the budgets decide.
    pub(crate) idle_at: [u8; 4],
}

impl AddedBounds {
    /// True if the replica `id` will get no further write. With `idle_at`, that includes the roll after the last one.
    pub(in crate::protocols::compaction) fn has_all_writes(self, bounds: &Bounds, id: usize, broker: &Broker) -> bool {
        let (log, [end, _, _, cuts]) = (&broker.log, self.idle_at);
        if self.idle_at == [0; 4] {
            return log.end >= bounds.offsets;
        }
        let rolls = (id == 0 || bounds.follower_cleans) && log.can_roll();
        let lags = bounds.lagging && broker.role == Role::Leader && log.high < log.end;
        log.end >= end && broker.world.cuts >= cuts && !rolls && !lags
    }

    /// True if the clock of the replica `id` will not advance.
    pub(in crate::protocols::compaction) fn has_all_ticks(self, bounds: &Bounds, id: usize, broker: &Broker) -> bool {
        broker.clock >= if self.idle_at == [0; 4] { bounds.clock } else { self.idle_at[1 + id] }
    }
}

/// The released bounds and the added ones.
pub(crate) type AllBounds = (Bounds, AddedBounds);

/// A planted bug. Each one-line comment is also the mutant's summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
#[doc(hidden)]
pub enum AddedMutant {
    /// The cleaner numbers the remaining records of a batch from its base offset.
    RecordsRenumbered,
    /// The cleaner rewrites only the dirty segments, so older values stay in the clean ones.
    CleanSegmentsSkipped,
}

/// The bounds that expose each added mutant.
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<AnyMutant<Mutant, AddedMutant>, AllBounds>) {
    let pair = Bounds { keys: 2, pairs: true, offsets: 3, rolls: 1, clock: 1, ..Bounds::BASE };
    list.add(Full, "pair-and-a-newer-record", (pair, AddedBounds::default()))
        .about("a newer record supersedes the first of a batch's two records")
        .mutant("kafka-4.4", AnyMutant::Added(AddedMutant::RecordsRenumbered));
    list.add(Full, "two-rounds", (Bounds { offsets: 2, clock: 1, ..Bounds::BASE }, AddedBounds::default()))
        .about("a second cleaning round maps the tombstone of a value that is already clean")
        .mutant("kafka-4.4", AnyMutant::Added(AddedMutant::CleanSegmentsSkipped));
}
