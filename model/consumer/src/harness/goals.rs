//! Lists what the `export` command writes consumer traces for: every expected property violation, and the model's
//! labelled branches. If some variant fixes a violation, a second trace (its twin) shows the correct responses.

use crate::harness::configurations::{FIXED, mutants};
use crate::labels::Label;
use fencepost_engine::harness::goal_list::{Broken, Coverage, GoalList};
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::protocol::Goal;

const BROKEN: &[Broken] = &[
    ("no-epoch/lost-suffix", &["P5-told", "P5-zombie", "P5-ALO"], &["KIP-320"]),
    ("no-epoch/committed-with-epoch", &["P5-told"], &["KIP-320"]),
    ("no-epoch/clean-elections", &["P5-zombie"], &["KIP-320"]),
    ("kip-320/lost-suffix", &["P5-told"], &["KIP-320", "FetchCollector#handleInitializeSuccess"]),
    ("kip-320/replaced-record", &["P5-told", "P5-ALO"], &["KIP-320", "SubscriptionState#maybeCompleteValidation"]),
    ("librdkafka/replaced-record", &["P5-told"], &["KIP-320"]),
    ("franz-go/replaced-record", &["P5-told"], &["KIP-320"]),
    ("leader-detects/replaced-record", &["P5-told", "P5-ALO"], &["KIP-320"]),
    ("epoch-cache/replaced-record", &["P5-told"], &["KIP-320"]),
    ("kip-320/late-fetch", &["P5-told", "P5-zombie", "P5-ALO"], &["KIP-320", "FetchCollector#handleInitializeSuccess"]),
    ("kip-320/lost-suffix-no-policy", &["P5-told"], &["KIP-320"]),
    ("kip-320/replaced-record-no-policy", &["P5-told"], &["KIP-320"]),
    ("kip-320/clean-elections", &["P5-zombie"], &["KIP-320"]),
    ("seek-to-nearest/stored-no-policy", &["P5-exception"], &["KIP-320"]),
    ("list-offsets-epoch/log-end", &["P5-calm"], &["KIP-320"]),
    ("leader-detects-not-after-seek/seek-to-offset", &["P5-told"], &["KIP-320"]),
    ("kip-320/restart-on-old-metadata", &["P5-calm"], &["KIP-320", "Metadata#updateLastSeenEpochIfNewer"]),
    ("kip-320/late-out-of-range", &["P5-range"], &["KIP-392", "FetchCollector#handleInitializeErrors"]),
    ("find-offsets/look-up-then-seek", &["P5-told"], &["KIP-320"]),
    ("leader-epoch-alone/topic-created-anew", &["P5-zombie", "P5-ALO"], &["KIP-232"]),
    ("kip-320/topic-created-anew", &["P5-told", "P5-calm", "P5-ALO"], &["KIP-516"]),
    ("franz-go/topic-created-anew", &["P5-java", "P5-told"], &["KIP-516"]),
];

/// Violations that no variant fixes, so they get no second trace with the correct responses (twin).
const UNREPAIRED: &[Broken] = &[
    ("kip-320/committed-without-epoch", &["P5-told"], &["KAFKA-19902"]),
    ("kip-320/old-message-format", &["P5-told"], &["KIP-320"]),
    ("strict/old-brokers", &["P5-told"], &["KAFKA-9724"]),
    ("kip-320/stored-without-epoch", &["P5-told"], &["KIP-320"]),
    ("kip-320/restart-without-epoch", &["P5-told"], &["KAFKA-19902"]),
    ("strict/log-end", &["P5-range"], &["KIP-320"]),
    ("strict/log-end-no-policy", &["P5-range"], &["KIP-320"]),
    ("strict/seek-to-offset", &["P5-told"], &["KIP-320"]),
    ("strict/lost-marker", &["P5-once", "P5-blocked"], &["KAFKA-20716"]),
    ("pair-first-larger-epoch/several-truncations", &["P5-told", "P5-ALO"], &["KIP-320"]),
    ("pair-timestamp/several-truncations", &["P5-ALO"], &["KIP-320"]),
    ("pair-latest/several-truncations", &["P5-ALO"], &["KIP-320"]),
];

/// The labels to cover, grouped by the configuration in which the exporter searches for them.
const ROWS: &Coverage<Label> = &[
    (
        "strict/late-hearing",
        &[
            Label::Unknown,
            Label::ConnectionLost,
            Label::Elapses,
            Label::ValidationRefused,
            Label::FetchDropped,
            Label::NoRecords,
            Label::MetadataPassedOver,
        ],
    ),
    (
        "strict/lost-suffix-no-policy",
        &[Label::SeeksOffset, Label::SeeksPair, Label::ValidationBelow, Label::ZombieAppends],
    ),
    ("strict/replaced-record-no-policy", &[Label::ValidationOtherEpoch]),
    ("strict/preferred-replica", &[Label::PrefersReplica, Label::HighRises]),
    ("strict/replaced-record", &[Label::Fenced, Label::FetchAsksMetadata, Label::NothingNew]),
    ("no-epoch/clean-elections", &[Label::NotLeader]),
    ("strict/preferred-replica-lags", &[Label::FetchLeavesReplica]),
    ("strict/replaced-record-no-policy", &[Label::SeeksEdge]),
    ("strict/answer-after-a-seek", &[Label::ValidationDropped]),
    ("strict/clean-elections", &[Label::ElectedClean, Label::ZombieFollows, Label::Follows, Label::Truncates]),
    (
        "kip-320/committed-without-epoch",
        &[Label::OutOfRange, Label::FetchRange, Label::AwaitsReset, Label::ListEarliest, Label::ResetDone],
    ),
    ("strict/restart", &[Label::Commits, Label::Restarts]),
    ("leader-detects/seek-to-offset", &[Label::LeaderDetects, Label::FetchTruncated]),
    ("find-offsets/look-up-then-seek", &[Label::LooksUp, Label::Found]),
    ("history-kept/replaced-record", &[Label::WalkFound]),
    ("strict/topic-created-anew", &[Label::Recreated, Label::OtherTopic, Label::MetadataOtherTopic, Label::TopicLost]),
    ("strict/marker-and-clean-elections", &[Label::Transaction, Label::Marker, Label::PassedOver]),
];

pub(crate) fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("consumer", super::TITLES);
    list.scenario_violations(BROKEN, UNREPAIRED, &Scenarios::of(FIXED, &[mutants::scenarios]).violations());
    list.cover_scenarios(ROWS, |_| "docs/protocols/consumers.md");
    list.goals
}
