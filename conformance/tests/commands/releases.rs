//! A release's name selects its rules and all its bugs, for every command and every target.

use serde_json::json;

use crate::reference_driver;
use crate::sandbox::{Sandbox, assert_contains};

#[track_caller]
fn replay(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay {arguments}"), exit)
}

const EMPTY_GROUP: &str = "fencing/regression/empty-group-ahead-of-its-target";
const SPECIFIC_ERROR: &str = "fencing/commit-check/older-epoch-transactional-version-6";

/// The results are those of Kafka's classes, in `conformance/drivers/kafka/expect`.
#[test]
fn a_patch_release_has_only_the_fixes_that_were_backported() {
    for (release, exits) in [("4.3.1", [1, 1]), ("4.3.2", [0, 1]), ("4.4.0", [0, 0])] {
        for (trace, exit) in [EMPTY_GROUP, SPECIFIC_ERROR].into_iter().zip(exits) {
            replay(&format!("{trace} --variant {release}"), exit);
        }
    }
    assert_contains(&replay(&format!("{EMPTY_GROUP} --compatible-with 4.3.2"), 0), "Compared with kafka-4.3.2.");
}

#[test]
fn undoing_a_fix_keeps_the_other_fixes_of_its_release() {
    replay(&format!("{EMPTY_GROUP} --variant 4.4 --rule KAFKA-20442=undone"), 1);
    replay(
        &format!("{EMPTY_GROUP} {SPECIFIC_ERROR} --variant 4.4 --rule KAFKA-20601=undone --rule KAFKA-19233=undone"),
        0,
    );
    let retry = "compaction/admission/retry-blocks-the-next-batch-repaired --variant fixed";
    replay(&format!("{retry} --rule deleted-key=undone"), 0);
    replay(&format!("{retry} --rule retry_blocks_no_batch=false"), 1);
}

#[test]
fn the_rule_release_still_sets_its_parts_unless_they_are_given() {
    replay(&format!("{EMPTY_GROUP} --variant 4.4 --rule release=4.3"), 1);
    replay(&format!("{EMPTY_GROUP} --variant 4.4 --rule KAFKA-20442=applied --rule release=4.3"), 0);
}

#[test]
fn the_reference_plays_several_bugs_at_once() {
    let both = "--variant fixed --rule KAFKA-13194=undone --rule KAFKA-13727=undone";
    for (trace, bug) in [("high-watermark-ignored/s1", "KAFKA-13194"), ("index-of-mapped-part/s10", "KAFKA-13727")] {
        replay(&format!("compaction/slip/{trace} {both}"), 0);
        replay(&format!("compaction/slip/{trace} {both} --rule {bug}=applied"), 1);
    }
}

#[test]
fn the_name_of_a_target_does_not_change_its_verdict() {
    let trace = "replication/convergence/clean/leader-0-follower-01-hw-0";
    for name in ["mine", "fencepost reference"] {
        let target = reference_driver::target("kip-279:rule.epoch_mark=first-append", &json!({ "name": name }));
        replay(&format!("{trace} --compatible-with 2.0.0 {target}"), 0);
        replay(&format!("{trace} --compatible-with 2.0.1 {target}"), 1);
    }
}

#[test]
fn a_trace_from_fuzz_keeps_its_release() {
    let (sandbox, target) = (Sandbox::new(), reference_driver::target("kafka-4.3", &json!({})));
    sandbox.run(&format!("fencepost-conformance fuzz --protocol fencing --variant 4.3.2 --count 20 {target}"), 1);
    for (flags, exit) in [("", 0), ("--variant 4.3.2", 0), ("--variant 4.3.1", 1)] {
        sandbox.run(&format!("fencepost-conformance replay fuzz-fencing-*.yaml {flags}"), exit);
    }
}

#[test]
fn the_replayer_takes_the_names_of_every_model() {
    let commit = "fencing/classic-group/commit/unknown-instance";
    replay(&format!("{commit} --variant before-kip-447 --rule stable_fetch=true"), 0);
    // PR 9958 completed this check in Kafka 3.0.
    replay(&format!("{commit} --variant 3.0"), 0);
    replay(&format!("{commit} --variant 2.8.2"), 1);
    for variant in ["gaps-closed", "tier-checked"] {
        replay(&format!("replication/convergence/clean/leader-0-follower-01-hw-0 --variant {variant}"), 0);
    }
    Sandbox::new().run("fencepost-conformance fuzz --variant fixed --count 1", 0);
    assert_contains(&replay(&format!("{EMPTY_GROUP} --variant 3.9"), 2), "starts with Kafka 4.0");
}

/// The batch has 70 bytes. Kafka 4.4.0's classes give these results, and KAFKA-17375 exempts a follower.
#[test]
fn an_append_must_fit_into_a_segment() {
    let sandbox = Sandbox::new();
    let trace = include_str!("../data/large-fetch.yaml");
    for (limit, variant, exit) in [(70, "4.4.0", 0), (69, "4.4.0", 1), (69, "fixed", 0)] {
        sandbox.write("t.yaml", &trace.replace("segment_bytes: 70", &format!("segment_bytes: {limit}")));
        let report = sandbox.run(&format!("fencepost-conformance replay t.yaml --variant {variant}"), exit);
        assert_eq!(report.contains("RECORD_LIST_TOO_LARGE"), exit == 1, "{report}");
    }
}

/// The states are the model's. Kafka 4.4.0's classes confirm the second trace, in which the old bug must have no effect.
#[test]
fn the_old_bugs_of_tiered_storage_treat_the_epochs_as_kafka_did() {
    for name in ["start-not-checkpointed", "overlap-never-expires"] {
        replay(&format!("\"$CRATE/tests/data/{name}.yaml\""), 0);
    }
}
