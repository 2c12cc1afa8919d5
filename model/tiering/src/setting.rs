//! The parameters of a run: rules, mutants and bounds.

use fencepost_terms::variants::gaps::GapRules;
use fencepost_terms::variants::tiering::TieringRules;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{Display, EnumMessage, VariantArray};

use super::labels::{Label, Labels};
use super::steps::Step;
use fencepost_engine::parts::bugs::Bugs;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub rules: Rules,
    /// An old release has several.
    pub bugs: Bugs<Mutant>,
    pub bounds: Bounds,
}

/// The setting of a step, and the labels of the branches that it has taken.
pub(crate) struct Context<'a> {
    pub(crate) setting: &'a Setting,
    pub(crate) labels: Labels,
}

impl<'a> Context<'a> {
    pub(crate) fn new(setting: &'a Setting) -> Self {
        Self { setting, labels: Labels::default() }
    }

    pub(crate) fn rules(&self) -> &TieringRules {
        &self.setting.rules.tiering
    }

    pub(crate) fn has(&self, mutant: Mutant) -> bool {
        self.setting.bugs.has(mutant)
    }

    pub(crate) fn mark(&mut self, label: Label) {
        self.mark_if(true, label);
    }

    pub(super) fn mark_if(&mut self, applies: bool, label: Label) {
        self.labels.mark_if(applies, label);
    }
}

/// The fixes for tiered storage, and those of the model `gaps` that concern the log start offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rules {
    #[serde(flatten)]
    pub tiering: TieringRules,
    /// The log start offset is written to its checkpoint file when it changes, and when tiering is switched on.
    pub checkpoints_log_start: bool,
    /// A follower joins the ISR only once its log start offset has reached the leader's.
    pub(super) isr_needs_log_start: bool,
    /// A follower discards its log if, at its first fetch of an epoch, the leader has deleted all of it.
    pub(super) discards_unchecked_log: bool,
}

impl Rules {
    pub(crate) const KAFKA: Self = Self::of(TieringRules::KAFKA, GapRules::KAFKA);
    pub const FIXED: Self = Self::of(TieringRules::FIXED, GapRules::FIXED);

    #[must_use]
    pub const fn of(tiering: TieringRules, gaps: GapRules) -> Self {
        let GapRules { checkpoints_log_start, isr_needs_log_start, discards_unchecked_log, .. } = gaps;
        Self { tiering, checkpoints_log_start, isr_needs_log_start, discards_unchecked_log }
    }
}

/// A planted bug. Each comment is also its summary.
#[derive(Debug, Default, Display, EnumMessage, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// The index keeps the entries that a longer segment overlaps, and they hide it (KAFKA-15168).
    OverlapsStayIndexed,
    /// The upload cursor passes the end of its epoch in the leader's log (KAFKA-15241).
    CursorPassesEpoch,
    /// A restart moves the log start offset to the first local segment (KAFKA-15351).
    RestartDropsRemoteRange,
    /// The checkpoint omits a log start offset below the first local segment (KAFKA-16146).
    StartNotCheckpointed,
    /// The leader deletes a remote segment before it moves the log start offset (KAFKA-15352).
    DeletesBeforeStartMoves,
    /// A bootstrap leaves the local log start offset behind (KAFKA-15695).
    LocalStartLeftBehind,
    /// The last expired segment sets the log start offset, even if an earlier one ends later (KAFKA-16890).
    LastSegmentSetsStart,
    /// A segment that begins below the leader's epoch cache does not expire (KAFKA-16511).
    OverlapNeverExpires,
    /// Retention by size counts a segment once for each of its epochs, which PR 13561 guards against.
    SegmentCountedPerEpoch,
    /// Retention by size counts a failed copy (KAFKA-17062).
    FailedCopyCounted,
    /// A new leader's retention by size counts a segment in both tiers (KAFKA-20732).
    BothTiersCounted,
    /// Retention by size counts the last upload in both tiers if it has one record (KAFKA-20977).
    LastUploadCountedTwice,
    /// A bootstrap does not load the leader epochs.
    BootstrapSkipsEpochs,
    /// A bootstrap does not load the producer snapshot.
    BootstrapSkipsSnapshot,
    /// A remote read takes the oldest segment with the offset, whatever its epoch.
    ReadIgnoresEpoch,
}

/// The size of the cluster and the budget for each kind of event. `keys.rs` describes the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct Bounds {
    pub brokers: u8,
    pub(crate) outside: u8,
    pub tiering: bool,
    pub(crate) uploaded: u8,
    pub unclean: bool,
    pub late_metadata: bool,
    pub last_tiered: bool,
    pub retention_size: Option<u8>,
    pub(crate) budget: Budget,
}

impl Bounds {
    pub(crate) const MOST_BROKERS: u8 = 3;

    /// Two brokers, and no work or fault.
    pub(crate) const IDLE: Self = Self {
        brokers: 2,
        outside: 0,
        tiering: true,
        uploaded: 0,
        unclean: false,
        late_metadata: false,
        last_tiered: false,
        retention_size: None,
        budget: Budget::NONE,
    };
}

/// How often each kind of event can still happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Budget {
    pub(crate) writes: u8,
    pub(crate) transactional: u8,
    pub(crate) rolls: u8,
    pub(crate) expirations: u8,
    pub(crate) deletions: u8,
    pub(crate) elections: u8,
    pub(crate) epoch_bumps: u8,
    pub(crate) shrinks: u8,
    pub(crate) new_replicas: u8,
    pub(crate) restarts: u8,
    pub(crate) crashes: u8,
    pub store_failures: u8,
    pub(crate) late_records: u8,
    pub(crate) switches: u8,
    pub(crate) copy_switches: u8,
}

impl Budget {
    pub(crate) const NONE: Self = Self {
        writes: 0,
        transactional: 0,
        rolls: 0,
        expirations: 0,
        deletions: 0,
        elections: 0,
        epoch_bumps: 0,
        shrinks: 0,
        new_replicas: 0,
        restarts: 0,
        crashes: 0,
        store_failures: 0,
        late_records: 0,
        switches: 0,
        copy_switches: 0,
    };

    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn spend(&mut self, step: Step) {
        match step {
            Step::Write => self.writes -= 1,
            Step::WriteInTransaction => self.transactional -= 1,
            Step::Roll(_) => self.rolls -= 1,
            Step::Age(_) => self.expirations -= 1,
            Step::DeleteRecords(_) => self.deletions -= 1,
            Step::Elect(_) => self.elections -= 1,
            Step::BumpEpoch => self.epoch_bumps -= 1,
            Step::Shrink(_) => self.shrinks -= 1,
            Step::Replace(_) => self.new_replicas -= 1,
            Step::Restart(_) => self.restarts -= 1,
            Step::Crash(..) => self.crashes -= 1,
            Step::FailDownload(_) | Step::FailCopy | Step::RejectCopy | Step::TimeOutCopy | Step::FailDelete => {
                self.store_failures -= 1;
            }
            Step::Land(_) => self.late_records -= 1,
            Step::DisableTiering(store_fails) => {
                self.switches -= 1;
                self.store_failures -= u8::from(store_fails);
            }
            Step::EnableTiering => self.switches -= 1,
            Step::SwitchCopy => self.copy_switches -= 1,
            Step::Abort
            | Step::Fetch(_)
            | Step::Download(_)
            | Step::StartTask
            | Step::StartCopy
            | Step::FinishCopy
            | Step::Learn(_)
            | Step::DeleteLocal(_)
            | Step::Expire
            | Step::DeleteRemote
            | Step::Apply(_) => {}
        }
    }
}
