//! What traces are exported for: each expected violation with its twin, where there are rules that do better, and rows of
//! the tables of `docs/consumers.md`.

use crate::engine::protocol::Goal;
use crate::protocols::consumer::labels::Label;
use crate::protocols::consumer::mutant;
use crate::protocols::consumer::rules::ORACLE;
use crate::protocols::goal_list::{Broken, Coverage, GoalList};
use crate::protocols::scenario::Scenarios;

const BROKEN: &[Broken] = &[
    (
        "no-epoch/lost-suffix",
        "Requests carry no epoch, and a leader is elected that lacks what was read",
        &["P5-told", "P5-zombie", "P5-ALO"],
        &["KIP-320"],
    ),
    ("no-epoch/committed-with-epoch", "A committed epoch is looked at by nobody", &["P5-told"], &["KIP-320"]),
    ("no-epoch/clean-elections", "Requests carry no epoch, and metadata goes back", &["P5-zombie"], &["KIP-320"]),
    (
        "kip-320/lost-suffix",
        "Records of the old leader come when the consumer has gone over to the new one",
        &["P5-told"],
        &["KIP-320", "FetchCollector#handleInitializeSuccess"],
    ),
    (
        "kip-320/replaced-record",
        "The leader has as many records as were read, and another one in the place of the last",
        &["P5-told", "P5-ALO"],
        &["KIP-320", "SubscriptionState#maybeCompleteValidation"],
    ),
    (
        "librdkafka/replaced-record",
        "The leader has as many records as were read, and another one in the place of the last",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "franz-go/replaced-record",
        "The leader has as many records as were read, and another one in the place of the last",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "leader-detects/replaced-record",
        "A leader looks for a larger epoch below the offset, and there is none",
        &["P5-told", "P5-ALO"],
        &["KIP-320"],
    ),
    (
        "epoch-cache/replaced-record",
        "A leader looks for a larger epoch below the offset, and there is none, so nobody walks the epochs that were read",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "kip-320/late-fetch",
        "Records of the old leader come after the position was validated at the new one",
        &["P5-told", "P5-zombie", "P5-ALO"],
        &["KIP-320", "FetchCollector#handleInitializeSuccess"],
    ),
    (
        "kip-320/lost-suffix-no-policy",
        "Records of the old leader come after the application was told",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "kip-320/replaced-record-no-policy",
        "An application without a policy is not told of the record that was replaced",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "kip-320/clean-elections",
        "A late answer is taken for one of the leader that is now",
        &["P5-zombie"],
        &["KIP-320"],
    ),
    (
        "seek-to-nearest/stored-no-policy",
        "The nearest place is gone to without a word",
        &["P5-exception"],
        &["KIP-320"],
    ),
    (
        "list-offsets-epoch/log-end",
        "The epoch of the log's end is taken for that of a record which was read",
        &["P5-calm"],
        &["KIP-320"],
    ),
    (
        "leader-detects-not-after-seek/seek-to-offset",
        "A fetch after a seek carries no epoch",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "kip-320/restart-on-old-metadata",
        "A new process asks an older leader for the epoch that it committed",
        &["P5-calm"],
        &["KIP-320", "Metadata#updateLastSeenEpochIfNewer"],
    ),
    (
        "find-offsets/look-up-then-seek",
        "The log is truncated again between the look-up and the first fetch",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "leader-epoch-alone/topic-created-anew",
        "The topic is created anew, and its leader epochs start again",
        &["P5-zombie", "P5-ALO"],
        &["KIP-232"],
    ),
    (
        "kip-320/topic-created-anew",
        "The topic is created anew, and the position outlives it",
        &["P5-told", "P5-calm", "P5-ALO"],
        &["KIP-516"],
    ),
    (
        "franz-go/topic-created-anew",
        "The topic is created anew, and the answer can't tell",
        &["P5-java", "P5-told"],
        &["KIP-516"],
    ),
];

/// Violations that no variant fixes, so they have no twin.
const UNREPAIRED: &[Broken] = &[
    (
        "kip-320/committed-without-epoch",
        "A committed offset without its epoch is not validated",
        &["P5-told"],
        &["KAFKA-19902"],
    ),
    ("kip-320/old-message-format", "Records without epochs leave nothing to validate", &["P5-told"], &["KIP-320"]),
    (
        "strict/old-brokers",
        "Brokers that can't be asked where an epoch ends leave a position as it is",
        &["P5-told"],
        &["KAFKA-9724"],
    ),
    (
        "kip-320/stored-without-epoch",
        "An offset that was stored without its epoch is not validated",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "kip-320/restart-without-epoch",
        "The application commits the offset alone, and starts anew",
        &["P5-told"],
        &["KAFKA-19902"],
    ),
    ("strict/log-end", "The log's end, where nothing was read, is truncated", &["P5-range"], &["KIP-320"]),
    (
        "strict/log-end-no-policy",
        "The log's end, where nothing was read, is truncated, and there is no policy",
        &["P5-range"],
        &["KIP-320"],
    ),
    (
        "strict/seek-to-offset",
        "A position that was sought without an epoch is not validated",
        &["P5-told"],
        &["KIP-320"],
    ),
    (
        "strict/lost-marker",
        "A transaction's marker is lost with a suffix of the log",
        &["P5-once", "P5-blocked"],
        &["KAFKA-20716"],
    ),
    (
        "pair-first-larger-epoch/several-truncations",
        "One pair does not tell where the logs part, and the first larger epoch starts behind the position",
        &["P5-told", "P5-ALO"],
        &["KIP-320"],
    ),
    (
        "pair-timestamp/several-truncations",
        "One pair does not tell where the logs part, and a timestamp leads past records",
        &["P5-ALO"],
        &["KIP-320"],
    ),
    (
        "pair-latest/several-truncations",
        "One pair does not tell where the logs part, and the end is gone to",
        &["P5-ALO"],
        &["KIP-320"],
    ),
];

/// The rows: a configuration, and what is looked for there.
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

/// What a property forbids, in a title.
fn harm(property: &str) -> &'static str {
    match property {
        "P5-java" => "a position holds that the leader has too few records for",
        "P5-told" => "records follow on what the leader does not have, and nobody is told",
        "P5-zombie" => "records come from a leader older than one that was heard of",
        "P5-calm" => "a truncation is told of, and nothing is lost",
        "P5-range" => "an offset is out of range, and nothing is lost",
        "P5-ALO" => "a record of the log is skipped",
        "P5-exception" => "the application is not told what it has to know",
        "P5-once" => "what was read as committed is not",
        "P5-blocked" => "a transaction that has ended keeps readers waiting",
        "P7d" => "a validation does not end",
        _ => panic!("property {property} has no title"),
    }
}

pub(crate) fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("consumer");
    list.scenario_violations(BROKEN, UNREPAIRED, &Scenarios::of(ORACLE, &[mutant::scenarios]).violations(), harm);
    list.cover_scenarios(ROWS, "docs/consumers.md");
    list.goals
}
