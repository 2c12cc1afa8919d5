//! The checks, the problems that they find, and what each problem means for an operator.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde::Serialize;
use strum::VariantArray;

/// How many problems of each check are kept. The rest are only counted.
const KEPT: u64 = 1000;

/// A check of `verify-log`, in the order of the report. The ids are those of the compaction properties and findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, schemars::JsonSchema, VariantArray)]
#[serde(rename_all = "kebab-case")]
pub enum Check {
    Missing,
    Epochs,
    Indexes,
    Checkpoints,
    /// Every record batch is well formed (docs/protocols/compaction.md 1).
    Batch,
    /// Every batch has a valid CRC (docs/protocols/compaction.md 1.5).
    Checksum,
    /// Offsets increase and stay within their segment (part of `records-unaltered`).
    Offsets,
    /// A transaction marker is removed or emptied only after its transaction's data (`marker-outlives-data`).
    S8,
    /// Aborted records have an entry in the transaction index (`aborted-records-indexed`).
    S9,
    /// Every transaction index entry has its ABORT marker (`index-entry-has-marker`).
    S11,
    /// Each key has at most one committed record below the first dirty offset (`clean-keys-unique`).
    S13,
    /// A warning: the transaction index has an abort that ended below the first dirty offset, and the same producer has
    /// transactional data above it. The next cleaning round may treat that data as aborted. Nothing is damaged yet.
    N2,
}

impl Check {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        Self::VARIANTS.iter().copied()
    }

    pub(super) fn name_and_statement(self) -> (&'static str, &'static str) {
        match self {
            Self::Missing => ("missing", "no segment or acknowledged offset is missing"),
            Self::Epochs => ("epochs", "leader-epoch-checkpoint agrees with the batches"),
            Self::Indexes => ("indexes", "the index files agree with the batches"),
            Self::Checkpoints => ("checkpoints", "the checkpoint files are valid"),
            Self::Batch => ("batch", "every record batch is well formed"),
            Self::Checksum => ("checksum", "every batch has a valid checksum"),
            Self::Offsets => ("offsets", "offsets increase and stay within their segment"),
            Self::S8 => ("S8", "a marker outlives the data of its transaction"),
            Self::S9 => ("S9", "aborted records have an entry in the transaction index"),
            Self::S11 => ("S11", "every transaction index entry has an ABORT marker"),
            Self::S13 => ("S13", "keys are unique below the cleaner checkpoint"),
            Self::N2 => ("N2", "no old index entry can be applied to a later transaction"),
        }
    }

    /// True if the check's problems always have a byte position.
    pub(super) fn has_positions(self) -> bool {
        !matches!(self, Self::Missing | Self::Epochs | Self::Indexes | Self::Checkpoints)
    }

    /// True if a problem means that the log is damaged, and false if it is only a warning.
    pub(super) fn is_fault(self) -> bool {
        self != Self::N2
    }

    fn advice(self) -> Advice {
        let (impact, action) = match self {
            Self::Missing => ("Consumers of this replica silently skip the missing records.", RESTORE),
            Self::Epochs => {
                ("Followers and consumers may truncate at the wrong offset after a leader change.", RESTORE)
            }
            Self::Indexes => ("Fetches and look-ups by time may fail or return the wrong records.", REBUILD),
            Self::Checkpoints => (
                "The broker cannot rely on the checkpoint. Consumers may see old values or deleted records.",
                "Stop the broker and correct the partition's line. A cleaner checkpoint of 0 is always safe.",
            ),
            Self::Batch | Self::Checksum => ("Consumers fail or stall at this batch.", RESTORE),
            Self::Offsets => ("Consumers may skip or repeat records.", RESTORE),
            Self::S8 => ("read_committed consumers may stall or receive aborted records.", RESTORE),
            Self::S9 => ("read_committed consumers receive aborted records.", REBUILD),
            Self::S11 => ("read_committed consumers may drop committed records.", REBUILD),
            Self::S13 => {
                ("Consumers see old values, and a deleted key can come back when its tombstone expires.", CLEAN_AGAIN)
            }
            Self::N2 => ("Nothing is wrong yet. The next cleaning may leave old values behind.", CLEAN_AGAIN),
        };
        Advice { impact, action }
    }
}

const RESTORE: &str = "If another in-sync replica is healthy, stop this broker, move the directory out of log.dirs, and let \
                       the broker replicate it again.";
/// A controller's directory also holds its vote. An empty voter can help to elect a leader that lacks committed metadata.
const RESTORE_METADATA: &str = "This is the KRaft metadata log. On a controller, keep the directory in place: it holds the vote in \
                                quorum-state. Back it up, and follow Kafka's procedure for replacing a controller's disk.";
const REBUILD: &str =
    "Stop the broker and move the segment's three index files away. The broker rebuilds them on start.";
const CLEAN_AGAIN: &str = "Stop the broker and set the partition's offset in cleaner-offset-checkpoint to 0.";
pub(super) const TORN_WRITE: Advice = Advice {
    impact: "A crash during a write leaves this. Consumers do not receive the incomplete batch.",
    action: "Start the broker. After an unclean shutdown it truncates the log here.",
};

#[derive(Clone, Copy, Debug, Serialize, schemars::JsonSchema, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Advice {
    pub(super) impact: &'static str,
    pub(super) action: &'static str,
}

#[derive(Clone, Debug, Serialize, schemars::JsonSchema)]
pub struct Problem {
    #[serde(rename = "rule")]
    pub check: Check,
    pub file: PathBuf,
    pub(super) position: u64,
    pub offset: Option<i64>,
    pub(super) text: String,
    #[serde(flatten)]
    pub(super) advice: Advice,
}

impl Problem {
    pub(super) fn new(check: Check, file: &Path, position: u64, offset: Option<i64>, text: String) -> Self {
        Self { check, file: file.to_owned(), position, offset, text, advice: check.advice() }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Problems {
    pub kept: Vec<Problem>,
    counts: BTreeMap<Check, u64>,
    /// Why a check did not cover the whole log.
    unchecked: BTreeMap<Check, BTreeSet<&'static str>>,
}

impl Problems {
    pub(super) fn add(&mut self, problem: Problem) {
        let count = self.counts.entry(problem.check).or_default();
        *count += 1;
        if *count <= KEPT {
            self.kept.push(problem);
        }
    }

    pub(super) fn skip(&mut self, check: Check, reason: &'static str) {
        self.unchecked.entry(check).or_default().insert(reason);
    }

    pub(super) fn count(&self, check: Check) -> u64 {
        self.counts.get(&check).copied().unwrap_or(0)
    }

    pub fn unchecked(&self, check: Check) -> Vec<&'static str> {
        self.unchecked.get(&check).into_iter().flatten().copied().collect()
    }

    /// Replaces the advice that is unsafe for a controller.
    pub(super) fn advise_on_metadata_log(&mut self) {
        for problem in self.kept.iter_mut().filter(|problem| problem.advice.action == RESTORE) {
            problem.advice =
                Advice { impact: "The node may not start, or may lack metadata.", action: RESTORE_METADATA };
        }
    }

    pub fn has_faults(&self) -> bool {
        self.kept.iter().any(|problem| problem.check.is_fault())
    }

    /// Withdraws the problems that are `doubtful`, and marks their checks as incomplete. Returns true if there were any.
    pub(super) fn withdraw(&mut self, reason: &'static str, doubtful: impl Fn(&Problem) -> bool) -> bool {
        let withdrawn: Vec<Problem> = self.kept.extract_if(.., |problem| doubtful(problem)).collect();
        for problem in &withdrawn {
            self.skip(problem.check, reason);
            self.counts.entry(problem.check).and_modify(|count| *count -= 1);
        }
        self.counts.retain(|check, _| self.kept.iter().any(|problem| problem.check == *check));
        !withdrawn.is_empty()
    }
}

impl Extend<Problem> for Problems {
    fn extend<I: IntoIterator<Item = Problem>>(&mut self, problems: I) {
        problems.into_iter().for_each(|problem| self.add(problem));
    }
}
