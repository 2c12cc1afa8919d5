//! The paths that become traces: each finding's counterexample, the path on which each mutant fails, and one path to each
//! other decision.

use crate::harness::configurations::{KAFKA, scenarios};
use crate::labels::Label;
use crate::setting::Mutant;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::protocol::{Aim, Goal};

/// The label of a decision, the bounds in which Kafka takes it, and the trace's title.
#[rustfmt::skip]
const DECISIONS: &[(Label, &str, &str)] = &[
    (Label::RestartsAtLogStart, "size", "a follower below the log start offset starts there"),
    (Label::SkipsUploads, "last-tiered", "with KIP-1023, a follower starts after the last upload"),
    (Label::SegmentSuperseded, "late-upload", "a new leader's upload replaces a shorter segment"),
    (Label::DeletionLandsLate, "unclean-return", "a deposed leader's deletion reaches the index"),
    (Label::UpdateIgnored, "unclean-return", "the index ignores a late record of a deleted segment"),
    (Label::ForeignSegmentSkipped, "unclean-cut", "retention skips a segment of another history"),
    (Label::DeletionRetried, "failed-purge", "the expiration task finishes a failed deletion"),
    (Label::LocalRetentionMovesStart, "copy-paused", "without copying, local retention moves the log start"),
    (Label::StartFound, "unclean-return", "a new leader finds its log start in the remote tier"),
];

/// The finding, its bounds, the property that Kafka violates, and the trace's title.
#[rustfmt::skip]
const BUGS: &[(&str, &str, &str, &str)] = &[
    ("interrupted-bootstrap", "bootstrap", "T2", "a failed download makes a later leader skip records"),
    ("bootstrap-drops-producers", "transaction", "T4", "a new replica returns an aborted record"),
    ("late-upload", "late-upload", "T1", "a late upload hides a longer segment"),
    ("tiering-enabled-again", "off-and-on", "T1", "a deleted upload still counts"),
    ("follower-keeps-remote-range", "off-and-on", "T5", "a follower's log starts in the deleted tier"),
    ("unreplicated-log-start", "expiry", "T5", "a follower's log starts in a deleted segment"),
    ("size-counted-twice", "size", "T2", "retention by size deletes too much"),
    ("counted-in-both-tiers", "size-after-upload", "T2", "retention by size counts a segment in both tiers"),
    ("empty-tier-stalls-follower", "empty-tier", "T8", "a follower cannot start from an empty tier"),
    ("full-tier-stalls-follower", "all-uploaded", "T8", "a follower cannot start after a wholly uploaded log"),
    ("unclean-remote-read", "unclean-cut", "T3", "a remote read returns a truncated record"),
    ("truncation-keeps-upload-offset", "unclean-truncation", "T1", "a truncated upload still counts"),
    ("truncation-drops-history", "unclean-truncation", "T2", "a truncation drops the remote range"),
    ("truncation-keeps-local-start", "unclean-deletion", "T2", "a truncation keeps the local log start"),
    ("returning-leader-trusts-uploads", "unclean-return", "T2", "a returning leader trusts deleted uploads"),
];

/// What Kafka does on the path on which the mutant fails.
fn correct_behaviour(mutant: Mutant) -> &'static str {
    match mutant {
        Mutant::OverlapsStayIndexed => "a longer segment supersedes those that it covers",
        Mutant::CursorPassesEpoch => "the upload cursor stops at the end of its epoch",
        Mutant::RestartDropsRemoteRange => "a restart keeps the remote range",
        Mutant::StartNotCheckpointed => "a restart keeps a log start in the remote range",
        Mutant::DeletesBeforeStartMoves => "the log start moves before a segment is deleted",
        Mutant::LocalStartLeftBehind => "a bootstrap moves the local log start",
        Mutant::LastSegmentSetsStart => "the log start passes every expired segment",
        Mutant::OverlapNeverExpires => "a segment that begins below the epoch cache expires",
        Mutant::SegmentCountedPerEpoch => "retention by size counts a segment of two epochs once",
        Mutant::FailedCopyCounted => "retention by size ignores a failed copy",
        Mutant::BothTiersCounted => "a new leader counts an uploaded segment once",
        Mutant::LastUploadCountedTwice => "an upload of one record counts once",
        Mutant::BootstrapSkipsEpochs => "a bootstrap loads the leader epochs",
        Mutant::BootstrapSkipsSnapshot => "a bootstrap loads the producer snapshot",
        Mutant::ReadIgnoresEpoch => "a remote read looks its segment up by epoch",
        Mutant::None => unreachable!("there is no bug"),
    }
}

/// The start of the built-in traces' ids.
const BUILT_IN: &str = "replication/tiering/model/";

#[must_use]
pub fn is_built_in(id: &fencepost_terms::TraceId) -> bool {
    id.as_str().starts_with(BUILT_IN)
}

fn goal(id: &str, configuration: &str, aim: Aim, title: &str) -> Goal {
    Goal {
        id: parsed(&format!("{BUILT_IN}{id}")),
        twin: None,
        title: format!("Tiered storage: {title}"),
        configuration: format!("tiering/{configuration}"),
        aim,
        rests_on: vec!["docs/protocols/tiering.md".to_owned()],
    }
}

#[must_use]
pub fn goals() -> Vec<Goal> {
    let bugs = BUGS.iter().map(|(id, bounds, property, title)| {
        let goal = goal(id, &format!("{KAFKA}/{bounds}"), Aim::Violation(property), title);
        Goal { twin: Some(parsed(&format!("{}-twin", goal.id))), ..goal }
    });
    let mutants = scenarios().violations().into_iter().map(|violation| {
        let id = format!("without-mutant/{}", violation.mutant);
        goal(
            &id,
            &violation.configuration,
            Aim::Violation(violation.properties[0]),
            correct_behaviour(violation.mutant),
        )
    });
    let decisions = DECISIONS.iter().map(|(label, bounds, title)| {
        let name: &str = label.into();
        goal(&format!("decision/{name}"), &format!("{KAFKA}/{bounds}"), Aim::Label(vec![name]), title)
    });
    bugs.chain(mutants).chain(decisions).collect()
}
