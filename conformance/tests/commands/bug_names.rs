//! `replay` with the name of a bug, and with `fixed` or a release as its variant.

use crate::sandbox::Sandbox;

#[track_caller]
fn replay(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay {arguments} 2>&1"), exit)
}

#[test]
fn a_target_passes_a_bugs_traces_only_without_that_bug() {
    for (name, release) in [("kip-534", "3.0"), ("KIP-1251", "4.2"), ("Zombie-Commit", "latest"), ("KIP-903", "3.2")] {
        replay(name, 0);
        replay(&format!("{name} --variant fixed"), 0);
        replay(&format!("{name} --variant {release}"), 1);
    }
}

#[test]
fn a_patch_release_passes_because_it_has_the_fix() {
    for name in ["KAFKA-20601", "KAFKA-20442"] {
        replay(&format!("{name} --variant 4.3.1"), 1);
        let output = replay(&format!("{name} --variant 4.3.2"), 0);
        assert!(output.contains("ran as 4.4.0") && !output.contains("has a known Kafka bug"), "{output}");
    }
}

#[test]
fn a_release_has_the_bugs_that_mutants_model() {
    let trace = "replication/wiped-replica/broker-epoch-unchecked/violates-p1c";
    replay(&format!("{trace} --variant 3.2"), 0);
    replay(&format!("{trace} --variant 3.5"), 1);
}

#[test]
fn a_bug_without_a_trace_says_what_exists() {
    assert!(replay("stale-join", 2).contains("finding stale-join"));
    assert!(replay("KAFKA-1", 2).contains("no trace cites it"));
}
