//! `--compatible-with` accepts Kafka's responses and the fixed variant's, and nothing else.

use crate::sandbox::{Sandbox, assert_contains};

const LATE_COMMIT: &str = "fencing/late-commit-after-second-revocation";

fn replay(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay --compatible-with {arguments}"), exit)
}

#[test]
#[ignore = "runs in the release pass"]
fn kafka_passes_every_protocol_and_its_bugs_are_named() {
    assert_contains(&replay("kafka-4.4 --verbose", 0), &format!("\n  {LATE_COMMIT}   Kafka 4.3 accepts"));
}

#[test]
#[ignore = "runs in the release pass"]
fn the_fixed_variant_passes_without_known_bugs() {
    let report = replay("kafka-4.4 'fencing/*' --variant assignment-epoch-owned", 0);
    assert!(!report.contains("known Kafka bug"), "{report}");
}

#[test]
fn a_third_response_fails_even_where_kafka_has_a_bug() {
    for variant in ["no-fencing", "kafka-4.0"] {
        assert_contains(&replay(&format!("kafka-4.4 {LATE_COMMIT} --variant {variant}"), 1), "1 failed");
    }
}

#[test]
fn reproducing_another_variants_bug_fails() {
    let report = replay("kafka-4.4 fencing/commit-check/no-fencing --variant no-fencing", 1);
    assert_contains(&report, "the expected responses are those of kafka-4.4");
}

#[test]
fn a_release_that_was_never_run_gets_a_warning() {
    let commit = "fencing/classic-group/commit/unknown-instance";
    assert_contains(&replay(&format!("latest {commit} --variant 4.1.2"), 0), "Compared with kafka-4.4.");
    assert_contains(&replay(&format!("2.6 {commit}"), 0), "never run on stock brokers of Kafka 2.6");
    assert!(!replay(&format!("2.8.2 {commit}"), 0).contains("never run"));
}

#[test]
fn an_unknown_release_or_one_without_the_protocol_never_passes() {
    assert_contains(&replay("4.40", 2), "expected a Kafka release");
    assert_contains(&replay("4.4.0 my-trace.yaml", 0), "Compared with kafka-4.4.");
    assert_contains(&replay("kafka-3.9 my-trace.yaml", 2), "no fencing variant for kafka-3.9");
}

#[test]
fn known_bugs_that_cannot_be_named_are_not_counted() {
    let report = replay("2.0 KIP-279", 0);
    assert!(!report.contains("known Kafka bug"), "{report}");
}
