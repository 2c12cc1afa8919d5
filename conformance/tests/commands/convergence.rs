//! The traces that judge truncation by its outcome, on the reference and on changed copies of the example driver.

use crate::sandbox::{Sandbox, assert_contains};

const EXAMPLE: &str = include_str!("../../drivers/python/two_replicas.py");
const TRUNCATION: &str = "self.truncate(min(end, self.end_of(epoch)[1]))";
const CHECK: &str = "if epoch < last_epoch or end < len(self.log):";
const CLEAN: &str = "replication/convergence/clean";

#[track_caller]
fn replay_example(code: &str, replacement: &str, exit: i32) -> String {
    replay_on_example("'replication/convergence/*'", code, replacement, exit)
}

#[track_caller]
fn replay_on_example(selection: &str, code: &str, replacement: &str, exit: i32) -> String {
    assert_contains(EXAMPLE, code);
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", &EXAMPLE.replace(code, replacement));
    sandbox.run(&format!("fencepost-conformance replay {selection} --target 'python3 driver.py'"), exit)
}

#[test]
#[ignore = "runs in the release pass"]
fn outcomes_alone_decide_a_named_bug() {
    let to_high_watermark = "follower.apply(record); follower.truncate(follower.high_watermark)";
    let unchecked = EXAMPLE.replace(CHECK, "if False:");
    let before_kip_101 = unchecked.replace("follower.apply(record)", to_high_watermark);
    for (name, wrong) in [("KIP-101", before_kip_101), ("KIP-279", EXAMPLE.replace(TRUNCATION, "self.truncate(end)"))] {
        assert_contains(&replay_on_example(name, EXAMPLE, &wrong, 1), &format!("bug of {name} is present"));
    }
    assert_contains(&replay_on_example("KIP-279", TRUNCATION, TRUNCATION, 0), "bug of KIP-279 is absent");
    assert_contains(&replay_on_example("KIP-101", TRUNCATION, TRUNCATION, 2), "no replica restarted");
}

#[test]
fn another_mistake_fails_with_its_harm_and_without_a_diagnosis() {
    for (name, code, wrong, harm) in [
        ("KIP-101", TRUNCATION, "self.truncate(0)", "removed a common record"),
        (
            "KIP-279",
            CHECK,
            "if self.high_watermark > 0 and (epoch < last_epoch or end < len(self.log)):",
            "kept a divergent record",
        ),
    ] {
        let report = replay_on_example(name, code, wrong, 2);
        assert_contains(&report, &format!("{name} is not tested conclusively"));
        assert_contains(&report, &format!(": the follower {harm}\n"));
        assert_eq!(report.matches(harm).count(), 1, "{report}");
        assert!(!report.contains("is that of") && !report.contains("behaves like"), "{report}");
    }
}

#[test]
fn any_way_to_the_leaders_log_passes() {
    for truncation in [TRUNCATION, "self.truncate(len(self.log) - 1)"] {
        assert_contains(&replay_example(TRUNCATION, truncation, 0), " 0 failed, 0 known, 0 skipped");
    }
}

#[test]
fn an_idle_follower_fails_every_trace_in_which_it_must_act() {
    // In eight traces, a right follower ends with the log that it had before it copied anything.
    assert_contains(&replay_example("follower.fetch(name, replicas[record[\"leader\"]])", "pass", 1), "FAIL  8 passed");
}

#[test]
fn a_follower_that_copies_the_whole_log_again_fails() {
    assert_contains(&replay_example(TRUNCATION, "self.truncate(0)", 1), "kept its own log below offset 0");
}

#[test]
fn a_follower_that_never_converges_fails_and_is_not_broken() {
    let line = "fencepost-conformance replay 'replication/convergence/*' --variant kip-101";
    assert_contains(&Sandbox::new().run(line, 1), "failed, 0 known, 0 skipped\n");
    assert_contains(&replay_example(TRUNCATION, "self.truncate(end)", 1), "failed, 0 known, 0 skipped\n");
}

#[test]
fn each_old_design_fails_with_both_logs_and_its_successor_passes() {
    let sandbox = Sandbox::new();
    // The scenarios of KIP-101, KIP-279 and KAFKA-7415.
    for (case, old, new, leader, follower) in [
        (
            "leader-0-follower-00-hw-0",
            "high-watermark",
            "kip-101",
            "0:b0/e0",
            "0:b0/e0, kept its own log below offset 0",
        ),
        ("leader-002-follower-01-hw-1", "kip-101", "kip-279", "0:a0/e0 1:a1/e0 2:a2/e2", "0:a0/e0 1:b1/e1 2:a2/e2"),
        ("leader-0-follower-01-hw-0", "2.0.0", "2.0.1", "0:a0/e0", "0:a0/e0, kept its own log below offset 0"),
    ] {
        let line = format!("fencepost-conformance replay {CLEAN}/{case} --variant");
        let report = sandbox.run(&format!("{line} {old}"), 1);
        assert_contains(&report, &format!("expected  records {leader}, kept its own log below offset 1"));
        assert_contains(&report, &format!("got       records {follower}"));
        sandbox.run(&format!("{line} {new}"), 0);
    }
}

#[test]
fn the_step_tests_the_leader_and_the_follower_but_no_third_broker() {
    let sandbox = Sandbox::new();
    for (broker, exit) in [("A", 0), ("B", 0), ("C", 2)] {
        sandbox.run(&format!("fencepost-conformance replay {CLEAN}/leader-0-follower-01-hw-0 --at {broker}"), exit);
    }
}
