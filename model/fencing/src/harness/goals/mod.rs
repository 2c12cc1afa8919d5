//! Lists what the `export` command writes fencing traces for: every expected violation, and each labelled branch that
//! the model can reach.
//!
//! A violation is a property that fails under a variant or a mutant. Its trace comes from the smallest bounds that show
//! it, so larger configurations with the same failure get no trace. The trace's `holds_for` lists every variant that
//! fails with the same steps, which may include the fixed one. The violations caused by mutants are listed in
//! `mutants`.

mod mutants;

use fencepost_terms::KafkaError;

use crate::harness::configurations::FIXED;
use crate::labels::Label;
use fencepost_engine::harness::goal_list::{Coverage, GoalList};
use fencepost_engine::protocol::{Aim, Goal};

const BASE: &str = "two-members-two-targets";

fn violation(list: &mut GoalList, configuration: &str, property: &'static str, id: &str, rests_on: &[&str]) {
    let twin = match property {
        // If the fixed variant behaves the same, a second trace with its responses (a twin) would only repeat the
        // counterexample.
        _ if SHARED.contains(&id) => None,
        "S3" => Some("-refused"),
        _ => Some("-under-the-oracle"),
    };
    list.add(id, configuration, Aim::Violation(property), rests_on, twin);
}

/// The ids of violations that the fixed variant also has.
const SHARED: &[&str] = &[
    "stuck-owner-refused-after-an-outdated-heartbeat",
    "late-heartbeat-takes-the-revocation-with-it",
    "revocation-that-nobody-hears-lasts",
    "revocation-that-nobody-hears-makes-others-wait",
    "restarted-static-member-is-turned-away",
    "owner-refused-after-a-rollback",
    "partition-granted-again-at-the-same-epoch",
    "late-commit-after-a-static-return",
];

/// Returns the property violations and labelled branches for which `export` writes a fencing trace.
#[must_use]
pub fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("fencing", super::TITLES);
    let base = |variant: &str| format!("{variant}/{BASE}");
    violation(
        &mut list,
        &base("kafka-4.3"),
        "S3",
        "late-commit-after-second-revocation",
        &["KIP-1251", "KAFKA-19974", "ConsumerGroup#validateOffsetCommit"],
    );
    violation(
        &mut list,
        "kafka-4.4/smaller-subscription",
        "S3",
        "late-commit-after-smaller-subscription",
        &["KIP-1251", "KIP-1263", "KAFKA-19431", "ConsumerGroup#validateOffsetCommit"],
    );
    violation(
        &mut list,
        &base("kafka-4.2"),
        "S3",
        "late-commit-after-second-revocation-under-the-strict-check",
        &["KIP-848", "KAFKA-19974", "ConsumerGroup#validateOffsetCommit"],
    );
    violation(
        &mut list,
        &base("revocation-epoch-kept"),
        "S3",
        "late-commit-after-second-revocation-under-a-revocation-epoch",
        &["KIP-1251"],
    );
    violation(&mut list, &base("no-fencing"), "S3", "late-commit-without-fencing", &["KIP-1251"]);
    for (variant, id) in
        [("kafka-4.0", "owner-refused-by-the-strict-check"), ("kafka-4.2", "owner-refused-by-the-strict-check-of-4.2")]
    {
        violation(&mut list, &base(variant), "S4", id, &["KIP-1251", "KAFKA-20066"]);
    }
    for (variant, id) in [
        ("revocation-epoch-bumped", "owner-refused-by-a-revocation-epoch"),
        ("revocation-epoch-kept", "owner-refused-by-a-revocation-epoch-of-kept-epochs"),
    ] {
        violation(&mut list, &base(variant), "S4", id, &["KIP-1251"]);
    }
    for (configuration, property, id) in FURTHER {
        violation(&mut list, configuration, property, id, &["KIP-848", "KIP-1251"]);
    }
    mutants::goals(&mut list);
    for (bounds, labels) in COVERAGE {
        list.cover_rows(&format!("{FIXED}/{bounds}"), labels, &["KIP-848", "KIP-1251"]);
    }
    // The target never changes here, so the member reaches this label by replacing one topic with another.
    let (configuration, aim) = (format!("{FIXED}/two-subscriptions-and-interval"), vec![Label::UnrevokedStrip.into()]);
    list.add("subscription-replaces-its-topic", &configuration, Aim::Label(aim), &["KIP-848"], None);
    list.goals
}

/// Further expected violations, as (configuration, property, trace id, title).
const FURTHER: &[(&str, &str, &str)] = &[
    ("kafka-4.2/grip", "S4'", "holder-refused-by-the-strict-check"),
    ("assignment-epoch-owned/stuck-after-a-lost-answer", "L4", "stuck-owner-refused-after-an-outdated-heartbeat"),
    ("kafka-4.4/transaction-two-targets", "S3", "late-transactional-commit-after-second-revocation"),
    ("kafka-4.4/one-lost-answer", "L1", "late-heartbeat-takes-the-revocation-with-it"),
    ("kafka-4.4/one-lost-answer", "L2", "revocation-that-nobody-hears-lasts"),
    ("kafka-4.4/one-lost-answer", "L3", "revocation-that-nobody-hears-makes-others-wait"),
    ("no-fencing/two-members-two-targets", "S3'", "late-commit-with-an-older-epoch-without-fencing"),
    ("no-fencing/two-members-two-targets", "S7", "commit-from-before-the-grant-without-fencing"),
    ("kafka-4.0/session-timer-and-lost-answer", "L1", "rejoining-member-holds-the-target-up"),
    ("kafka-4.4/static-restart", "L5", "restarted-static-member-is-turned-away"),
    ("kafka-4.4/rollback", "S4", "owner-refused-after-a-rollback"),
    ("kafka-4.0/session-timer-and-lost-answer", "L5", "rejoining-member-is-fenced-again"),
    ("client-exclusion/one-commit-answer-lost", "S4", "owner-refused-although-its-client-excludes"),
    ("assignment-epoch-owned/two-subscriptions-and-interval", "S6", "partition-granted-again-at-the-same-epoch"),
    ("kafka-4.4/static-return", "S7", "late-commit-after-a-static-return"),
];

/// The labels to cover, grouped by the bounds in which the exporter searches for them under the fixed variant.
const COVERAGE: &Coverage<Label> = &[
    (
        BASE,
        &[
            Label::EpochEqual,
            Label::BumpMetadata,
            Label::TargetComputed,
            Label::ReconcileSkipped,
            Label::AnswerWithAssignment,
            Label::AnswerWithout,
            Label::StableNext,
            Label::UnrevokedWaits,
            Label::UnrevokedWaitsNewer,
            Label::UnrevokedNext,
            Label::UnreleasedNext,
            Label::NextRevokes,
            Label::NextGrants,
            Label::NextBlocked,
            Label::NextRegrants,
            Label::StableToStable,
            Label::StableToUnrevoked,
            Label::StableToUnreleased,
            Label::UnrevokedToStable,
            Label::UnrevokedToUnrevoked,
            Label::UnrevokedToUnreleased,
            Label::UnreleasedToStable,
            Label::UnreleasedToUnreleased,
            Label::CommitEqualOwner,
            Label::CommitEqualNotOwner,
            Label::CommitEqualOthers,
            Label::CommitOlderAccepted,
            Label::CommitOlderPending,
            Label::CommitOlderNotAssigned,
            Label::CommitOlderThanAssignment,
        ],
    ),
    ("full-group", &[Label::GroupFull]),
    (
        "leave-and-return",
        &[
            Label::MemberUnknown,
            Label::MemberCreated,
            Label::EpochZero,
            Label::BumpJoin,
            Label::NextRevokedAlready,
            Label::Left,
            Label::GroupEmptied,
        ],
    ),
    ("two-static-members", &[Label::StaticCreated, Label::StaticUnknown, Label::LeaveUnknown]),
    (
        "static-restart",
        &[
            Label::StaticUnreleased,
            Label::StaticReplaced,
            Label::StaticLeft,
            Label::StaticLeftForNow,
            Label::StaticLeftUnrevoked,
        ],
    ),
    ("static-restart-and-lost-answer", &[Label::StaticFenced]),
    ("static-leave-and-lost-answer", &[Label::EpochAbove]),
    ("one-lost-answer", &[Label::EpochPrevious, Label::EpochNotPrevious, Label::EpochPreviousSilent]),
    ("alone-with-smaller-subscription", &[Label::EpochPreviousForeign, Label::StripDrops]),
    (
        "smaller-subscription",
        &[
            Label::BumpSubscription,
            Label::TargetDelayed,
            Label::StableStrip,
            Label::UnrevokedStrip,
            Label::StripNothing,
            Label::StripRevokes,
            Label::IntervalOver,
        ],
    ),
    ("session-timer", &[Label::SessionExpired]),
    ("rebalance-timer", &[Label::RebalanceExpired]),
    ("static-leave-and-rebalance-timer", &[Label::RebalanceOutdated]),
    ("session-timer-and-commit", &[Label::CommitUnknown]),
    ("rollback", &[Label::CommitOlderStale, Label::LoadedWithoutEpochs, Label::RolledBack]),
    (
        "transaction",
        &[
            Label::TxnStale,
            Label::TxnStaged,
            Label::MarkerCommits,
            Label::MarkerOlder,
            Label::MarkerAborts,
            Label::MarkerNothing,
        ],
    ),
    ("session-timer-and-fetch", &[Label::FetchUnknown, Label::FetchStale]),
    ("fetch", &[Label::FetchNothing, Label::FetchOffset]),
    ("fail-over", &[Label::Replicated, Label::FailedOver, Label::FailedOverLoss]),
];

/// Returns the reason why no generated trace reaches a label or error, if that is expected. Traces in
/// `fixtures/written` cover them.
#[must_use]
pub fn unreached(label: &str) -> Option<&'static str> {
    match (label.parse(), label.parse()) {
        (Ok(Label::EpochZeroFenced | Label::TxnIllegalGeneration), _) => {
            Some("only older releases have this rule, not the fixed variant; see fixtures/written")
        }
        (Ok(Label::UnreleasedToUnrevoked), _) => {
            Some("the configurations that are searched for coverage are too small to reach it")
        }
        (Ok(Label::LeaveFenced | Label::CommitAbove), _) => {
            Some("the model's clients never send this request; traces include it as a probe that must be rejected")
        }
        (Ok(Label::FetchUnstable), _) | (_, Ok(KafkaError::UnstableOffsetCommit)) => {
            Some("the transactional configurations searched for coverage have no fetches; see fixtures/written")
        }
        (_, Ok(KafkaError::OffsetMetadataTooLarge)) => {
            Some("the model's commits have no metadata; see fixtures/written")
        }
        _ => None,
    }
}
