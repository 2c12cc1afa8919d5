//! Standard input is streamed, and nothing that the user names is skipped silently.

use std::io::Write;
use std::process::Stdio;

use crate::sandbox::{PASSING, Sandbox, TRACE, assert_contains};

#[test]
fn a_streamed_trace_is_replayed_before_the_input_ends() {
    let sandbox = Sandbox::new();
    let trace = sandbox.run(&format!("fencepost-conformance show {PASSING} --format yaml"), 0);
    // The driver interrupts the run at its first trace, while the second worker waits for input.
    let mut command = sandbox.command("fencepost-conformance replay - --jobs 2 --target 'python3 faulty.py interrupt'");
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().expect("a shell");
    let mut input = child.stdin.take().expect("a pipe");
    writeln!(input, "{trace}---").expect("an open pipe");
    assert_eq!(child.wait().expect("a child").code(), Some(4));
}

#[test]
fn an_invalid_document_in_a_stream_fails_the_run() {
    let sandbox = Sandbox::new();
    sandbox.write("stream", &format!("schema: 9\n---\n{TRACE}"));
    let output = sandbox.run(&format!("fencepost-conformance replay - {PASSING} < stream"), 2);
    assert_contains(&output, "  2 passed, 0 failed");
    assert_contains(&output, "standard input:1:9");
    assert_contains(&sandbox.run(": | fencepost-conformance replay -", 2), "contains no trace");
}

#[test]
fn a_replica_list_that_no_controller_writes_is_rejected() {
    let sandbox = Sandbox::new();
    let id = "replication/reassignment/leader-forgets-removed-followers";
    let trace = sandbox.run(&format!("fencepost-conformance show {id} --format yaml"), 0);
    for (replicas, error) in [("[]", "at least one broker"), ("[A, A]", "none twice"), ("[B]", "A is the leader")] {
        sandbox.write("a.yaml", &trace.replace("replicas: [A]", &format!("replicas: {replicas}")));
        assert_contains(&sandbox.run("fencepost-conformance replay a.yaml", 2), error);
    }
}

#[test]
fn a_missing_final_newline_is_mentioned_only_on_failure() {
    let sandbox = Sandbox::new();
    sandbox.write("cut.yaml", TRACE.trim_end());
    for input in ["cut.yaml", "- < cut.yaml"] {
        let line = format!("fencepost-conformance replay {input}");
        assert!(!sandbox.run(&line, 0).contains("truncated"));
        assert_contains(&sandbox.run(&format!("{line} --variant assignment-epoch-owned"), 1), "may be truncated");
    }
}

#[test]
fn traces_that_at_leaves_out_are_named() {
    let output =
        Sandbox::new().run(&format!("fencepost-conformance replay 'replication/produce/*' {PASSING} --at A"), 2);
    assert!(output.lines().any(|line| line.contains("no step at A") && line.contains(PASSING)), "{output}");
}

#[test]
fn verify_log_finds_the_checkpoints_from_inside_the_partition() {
    let output = Sandbox::new().run("cd kafka-logs/t-0 && fencepost-conformance verify-log .", 0);
    assert_contains(&output, "warning (1 found)");
}

#[test]
fn an_unknown_mutant_is_an_error() {
    let sandbox = Sandbox::new();
    for protocol in ["fencing", "compaction", "replication", "consumer"] {
        let trace =
            format!("sed '/^design/s/}}/, mutants: [typo]}}/' \"$CRATE/../fixtures/tests/examples/{protocol}.yaml\"");
        assert_contains(&sandbox.run(&format!("{trace} | fencepost-conformance replay -"), 2), "no mutant `typo`");
    }
}

#[test]
fn a_mutant_that_only_the_model_has_still_replays() {
    let trace = "sed '/^design/s/}/, mutants: [no-elr]}/' \"$CRATE/../fixtures/tests/examples/replication.yaml\"";
    assert_contains(&Sandbox::new().run(&format!("{trace} | fencepost-conformance replay -"), 0), "1 passed");
}

#[test]
fn keeping_a_static_members_assignment_epochs_rejects_the_revived_commit() {
    let (bug, fixed) =
        ("fencing/static/return-revives-a-stale-commit", "\"$CRATE/evidence/patches/traces/static-return.yaml\"");
    for (trace, rule, exit) in [(bug, "resets", 0), (bug, "keeps", 1), (fixed, "resets", 1), (fixed, "keeps", 0)] {
        let replay =
            format!("fencepost-conformance replay {trace} --variant kafka-4.4:rule.static_leave={rule}-epochs");
        assert_contains(&Sandbox::new().run(&replay, exit), if exit == 0 { "1 passed" } else { "1 failed" });
    }
}

#[test]
fn the_reference_applies_the_rules_that_a_trace_was_made_with() {
    let sandbox = Sandbox::new();
    // The trace shows a late commit that Kafka accepts. Each of these rules rejects it, or is unknown.
    for (rule, exit, part) in [
        ("client=listener", 0, "1 passed"),
        ("commit_check=assignment-epoch-owned", 1, "STALE_MEMBER_EPOCH"),
        ("current_epoch=checked-while-behind", 1, "STALE_MEMBER_EPOCH"),
        ("commit_check=lenient", 2, "unknown variant `lenient`"),
        ("colour=red", 2, "fencing has no rule `colour`"),
    ] {
        let rules = format!("variant: kafka-4.3, rules: {{{}}}", rule.replace('=', ": "));
        sandbox.write("own.yaml", &sandbox.read("my-trace.yaml").replace("variant: kafka-4.3", &rules));
        for arguments in ["own.yaml".to_owned(), format!("my-trace.yaml --variant kafka-4.3:rule.{rule}")] {
            assert_contains(&sandbox.run(&format!("fencepost-conformance replay {arguments}"), exit), part);
        }
    }
    sandbox.run("fencepost-conformance replay own.yaml --variant kafka-4.3", 0);
    assert_contains(&sandbox.replay("fence", "own.yaml", 2), "the target has functions only");
}
