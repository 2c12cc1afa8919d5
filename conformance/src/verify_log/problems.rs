//! The checks, the problems that they find, and what each problem means for an operator.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::Rule;

/// How many problems of each check are kept. The rest are only counted.
const KEPT: u64 = 1000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Check {
    Missing,
    Epochs,
    Indexes,
    Checkpoints,
    #[serde(untagged)]
    Rule(Rule),
}

impl From<Rule> for Check {
    fn from(rule: Rule) -> Self {
        Self::Rule(rule)
    }
}

impl Check {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        [Self::Missing, Self::Epochs, Self::Indexes, Self::Checkpoints].into_iter().chain(Rule::ALL.map(Self::Rule))
    }

    pub(super) fn name_and_statement(self) -> (&'static str, &'static str) {
        match self {
            Self::Missing => ("missing", "no segment or acknowledged offset is missing"),
            Self::Epochs => ("epochs", "leader-epoch-checkpoint agrees with the batches"),
            Self::Indexes => ("indexes", "the index files agree with the batches"),
            Self::Checkpoints => ("checkpoints", "the checkpoint files are valid"),
            Self::Rule(rule) => (rule.name(), rule.statement()),
        }
    }

    pub(super) fn is_fault(self) -> bool {
        self != Rule::N2.into()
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
            Self::Rule(Rule::Batch | Rule::Checksum) => ("Consumers fail or stall at this batch.", RESTORE),
            Self::Rule(Rule::Offsets) => ("Consumers may skip or repeat records.", RESTORE),
            Self::Rule(Rule::S8) => ("read_committed consumers may stall or receive aborted records.", RESTORE),
            Self::Rule(Rule::S9) => ("read_committed consumers receive aborted records.", REBUILD),
            Self::Rule(Rule::S11) => ("read_committed consumers may drop committed records.", REBUILD),
            Self::Rule(Rule::S13) => {
                ("Consumers see old values, and a deleted key can come back when its tombstone expires.", CLEAN_AGAIN)
            }
            Self::Rule(Rule::N2) => {
                ("Nothing is wrong yet. The next cleaning may leave old values behind.", CLEAN_AGAIN)
            }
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

#[derive(Clone, Copy, Debug, Serialize, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Advice {
    pub(super) impact: &'static str,
    pub(super) action: &'static str,
}

#[derive(Clone, Debug, Serialize)]
pub(super) struct Problem {
    #[serde(rename = "rule")]
    pub(super) check: Check,
    pub(super) file: PathBuf,
    pub(super) position: u64,
    pub(super) offset: Option<i64>,
    pub(super) text: String,
    #[serde(flatten)]
    pub(super) advice: Advice,
}

impl Problem {
    pub(super) fn new(check: impl Into<Check>, file: &Path, position: u64, offset: Option<i64>, text: String) -> Self {
        let check = check.into();
        Self { check, file: file.to_owned(), position, offset, text, advice: check.advice() }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Problems {
    pub(super) kept: Vec<Problem>,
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

    pub(super) fn skip(&mut self, check: impl Into<Check>, reason: &'static str) {
        self.unchecked.entry(check.into()).or_default().insert(reason);
    }

    pub(super) fn count(&self, check: Check) -> u64 {
        self.counts.get(&check).copied().unwrap_or(0)
    }

    pub(super) fn unchecked(&self, check: Check) -> Vec<&'static str> {
        self.unchecked.get(&check).into_iter().flatten().copied().collect()
    }

    /// Replaces the advice that is unsafe for a controller.
    pub(super) fn advise_on_metadata_log(&mut self) {
        for problem in self.kept.iter_mut().filter(|problem| problem.advice.action == RESTORE) {
            problem.advice =
                Advice { impact: "The node may not start, or may lack metadata.", action: RESTORE_METADATA };
        }
    }

    pub(super) fn has_faults(&self) -> bool {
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
