//! The paths that become traces: each decision on a log with gaps, and each finding's and mutant's counterexample.

use crate::harness::configurations::{KAFKA, scenarios};
use crate::labels::Label::{
    self, AbortedRecordRemoved, AppendsAfterGap, AppendsEmptyBatch, BatchRemoved, BatchThinned, Diverging,
    EpochUnknown, EpochsDropped, FollowsLogStart, RestartsAtBatch, RestartsAtLogStart, StartInsideBatch,
    StartInsideGap, TruncatesBelowLogStart, TruncatesInsideBatch,
};
use crate::setting::Mutant;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::protocol::{Aim, Goal};

/// The end of a trace's id, its configuration, the labels of its last step, and its title.
#[rustfmt::skip]
const DECISIONS: &[(&str, &str, &[Label], &str)] = &[
    ("cleaner/batch-removed", "kafka-4.4/cleaned-copy", &[BatchRemoved, BatchThinned], "the cleaner removes a superseded record"),
    ("cleaner/aborted-record", "kafka-4.4/cleaned-and-deleted", &[AbortedRecordRemoved], "the cleaner removes an aborted record"),
    ("cleaner/gap-copied", "kafka-4.4/cleaned-copy", &[AppendsAfterGap], "a follower appends a batch after a gap"),
    ("cleaner/header-copied", "gaps-closed/cleaned-copy", &[AppendsEmptyBatch], "with the fix, a follower copies an epoch's empty first batch"),
    ("start/followed-inside-batch", "kafka-4.4/copy", &[FollowsLogStart, StartInsideBatch], "a follower adopts a log start offset inside a batch"),
    ("start/inside-gap", "kafka-4.4/cleaned-and-deleted", &[StartInsideGap], "the log start offset moves into a gap"),
    ("start/epochs-dropped", "kafka-4.4/retention", &[EpochsDropped], "retention removes an epoch from the cache"),
    ("start/follower-restarts", "kafka-4.4/restart", &[RestartsAtLogStart], "a follower restarts at the leader's log start offset"),
    ("start/follower-restarts-at-batch", "kafka-4.4/copy", &[RestartsAtBatch], "an empty follower restarts at the batch around the log start offset"),
    ("truncation/unknown-epoch", "kafka-4.4/deleted-transaction", &[EpochUnknown, Diverging], "a deleted epoch ends where the leader's cache starts"),
    ("truncation/inside-batch", "kafka-4.4/start-inside-batch", &[TruncatesInsideBatch], "a follower truncates inside a batch, at the log start offset"),
    ("truncation/below-start", "kafka-4.4/unclean", &[TruncatesBelowLogStart], "a follower truncates below its log start offset"),
];

/// The end of a trace's id, its bounds, the property that Kafka violates, and its title.
#[rustfmt::skip]
const BUGS: &[(&str, &str, &str, &str)] = &[
    ("compaction-hides-divergence", "copy-leads", "G1", "compaction hides a divergent record from the leader"),
    ("log-start-hides-divergence", "deleted-transaction", "G4", "DeleteRecords leaves a transaction open on one replica"),
    ("log-start-stops-follower", "start-inside-batch", "G5", "a divergent follower fails at the log start offset"),
    ("deleted-records-rejoin", "lost-response", "G7", "a new leader serves deleted records"),
    ("watermark-below-log-start", "leader-returns", "G5", "a low high watermark stops the followers"),
    ("crash-forgets-log-start", "crash", "G2", "a crash restores records but not their epochs"),
];

/// The title of a mutant's counterexample.
fn bug(mutant: Mutant) -> &'static str {
    match mutant {
        Mutant::DivergenceByOffsetAlone => "a follower keeps a record of an unknown epoch",
        Mutant::EmptyEpochKept => "an empty epoch keeps a follower diverging",
        Mutant::JoinsBelowEpochStart => "a replica joins the ISR without a committed value",
        Mutant::FullTruncationKeepsHighWatermark => "a restarted log keeps its high watermark",
        Mutant::BatchAroundStartRejected => "a new replica fails at the log start offset",
        Mutant::LogStartIgnored => "a follower never reaches the log start offset",
        Mutant::None => unreachable!("there is no bug"),
    }
}

fn goal(id: &str, configuration: &str, aim: Aim, title: &str) -> Goal {
    let id = format!("replication/gaps/{id}");
    Goal {
        twin: matches!(aim, Aim::Violation(_)).then(|| parsed(&format!("{id}-twin"))),
        id: parsed(&id),
        title: format!("Log with gaps: {title}"),
        configuration: format!("gaps/{configuration}"),
        aim,
        rests_on: vec!["docs/protocols/gaps.md".to_owned()],
    }
}

pub(crate) fn goals() -> Vec<Goal> {
    let aim = |labels: &[Label]| Aim::Label(labels.iter().map(Into::into).collect());
    let decisions =
        DECISIONS.iter().map(|(id, configuration, labels, title)| goal(id, configuration, aim(labels), title));
    let bugs = BUGS
        .iter()
        .map(|(id, bounds, property, title)| goal(id, &format!("{KAFKA}/{bounds}"), Aim::Violation(property), title));
    let mutants = scenarios().violations().into_iter().map(|violation| {
        let id = format!("mutant/{}", violation.mutant);
        goal(&id, &violation.configuration, Aim::Violation(violation.properties[0]), bug(violation.mutant))
    });
    decisions.chain(bugs).chain(mutants).collect()
}
