//! The rules and mutants that were added after [`Setting`] was released. That struct cannot gain a field.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::added::{MovedEpoch, ReplicationRules};
use fencepost_fixtures::variants::{self, Variant};
use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, Setting, led_by};
use super::mutant::Mutant;
use super::rules::{ORACLE, Rules};
use crate::engine::protocol::Tier::Full;
use crate::protocols::replication::log::MAX_BROKERS;
use crate::protocols::shared::scenario::Scenarios;
use crate::protocols::shared::tunable::{AnyMutant, Bugs, planted};

/// The parameters of a run that are not in its [`Setting`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Added {
    /// The added rules of each broker, indexed by broker id.
    pub(crate) rules: [ReplicationRules; MAX_BROKERS],
    /// The added mutant or the bugs of a release, which the setting cannot hold. See [`Self::bugs`].
    pub(crate) planted: Bugs,
    pub(crate) details: Details,
}

/// The bounds that [`Bounds`] cannot hold. The first four need the detailed model, unless they have their defaults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
#[expect(clippy::struct_excessive_bools, reason = "each flag is one key")]
pub struct Details {
    /// A leader reads a fetch and records its position in two steps.
    pub(crate) split_fetches: bool,
    /// The `AlterPartition` requests that each broker can resend.
    pub(crate) resends: u8,
    /// The followers that can restart before the controller notices, one bit each.
    pub(crate) unnoticed: u8,
    /// A registration says if the broker stopped cleanly. Otherwise, every restart counts as unclean.
    pub(crate) clean_starts: bool,
    /// A broker also checkpoints a high watermark that has not changed.
    pub(crate) idle_checkpoints: bool,
    /// No leader epoch is reserved for a restart. The controller drops a registration for which none is left.
    pub(crate) counts_epochs: bool,
    /// A state is quiescent even if the bounds allow further faults and writes.
    pub(crate) settles: bool,
}

impl Added {
    /// Gives `rules` to every broker, except for those that run another variant in a cluster of mixed versions.
    pub(crate) fn new(setting: &Setting, rules: ReplicationRules, mutant: Option<AddedMutant>) -> Self {
        Self {
            rules: setting.others.map(|other| other.map_or(rules, ReplicationRules::of)),
            planted: Bugs::of(mutant),
            details: Details::default(),
        }
    }

    /// The values for callers that pass only a [`Setting`]. Each broker gets the added rules of the variant that has
    /// its released rules. Without such a variant, it behaves as it did before the rules were added.
    pub(crate) fn implied_by(setting: &Setting) -> Self {
        let of_broker = |rules: Rules| {
            let has_them =
                |variant: &&Variant| matches!(variant.rules, variants::Rules::Replication(own) if rules == own.into());
            let before = ReplicationRules { moved_epoch: MovedEpoch::Kept, ..ReplicationRules::default() };
            variants::of(Protocol::Replication)
                .find(has_them)
                .map_or(before, |variant| ReplicationRules::of(variant.name))
        };
        Self { rules: setting.rules.map(of_broker), planted: Bugs::default(), details: Details::default() }
    }

    pub(crate) fn rules(&self, broker: u8) -> ReplicationRules {
        self.rules[usize::from(broker)]
    }

    /// Every planted bug. Handlers ask only this set.
    #[inline]
    pub(crate) fn bugs(&self, setting: &Setting) -> Bugs {
        self.planted.with(setting.mutant)
    }
}

planted!(Mutant, AddedMutant);

/// A planted bug. Each one-line comment is also the mutant's summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
#[doc(hidden)]
pub enum AddedMutant {
    /// A follower sets its high watermark to its log end offset instead of the leader's high watermark.
    WatermarkAtLogEnd,
    /// A leader that loses an election takes the new leader epoch, but does not become a follower.
    LeaderKeepsRole,
    /// A leader writes its records with the epoch of its last record instead of its own leader epoch.
    AppendKeepsLastEpoch,
    /// A leader applies a metadata record that is older than its last AlterPartition response.
    OldMetadataApplied,
}

/// The bounds that expose each added mutant.
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<AnyMutant<Mutant, AddedMutant>, Bounds>) {
    let election = Bounds { start: led_by(0, 1, 0b11), chosen: 1, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Full, "one-election", election)
        .about("two leaders in turn append a record to a log that already has one")
        .mutant(ORACLE, AnyMutant::Added(AddedMutant::WatermarkAtLogEnd))
        .mutant(ORACLE, AnyMutant::Added(AddedMutant::LeaderKeepsRole))
        .mutant(ORACLE, AnyMutant::Added(AddedMutant::AppendKeepsLastEpoch));
    list.add(Full, "expand-then-shrink", Bounds { start: led_by(0, 0, 0b01), shrinks: 1, ..Bounds::BASE })
        .about("a leader changes the ISR twice before it applies the first change's metadata")
        .mutant(ORACLE, AnyMutant::Added(AddedMutant::OldMetadataApplied));
}
