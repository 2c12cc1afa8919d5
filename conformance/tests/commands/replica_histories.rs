//! Histories of three replicas and their high watermarks, in `replay` and in `test`.

use crate::sandbox::{Sandbox, assert_contains};

const EXAMPLE: &str = include_str!("../../drivers/python/two_replicas.py");
const TEST: &str = "fencepost-conformance test --target 'python3 driver.py'";
const REPLAY: &str = "fencepost-conformance replay --target 'python3 driver.py' replication/convergence";
const TRUNCATION: &str = "self.truncate(min(end, self.end_of(epoch)[1]))";

#[track_caller]
fn example_with(changes: &[(&str, &str)]) -> Sandbox {
    // `faults.rs` tests the histories with a network.
    let mut driver = EXAMPLE.replace("\"network\", ", "");
    for (code, replacement) in changes {
        assert_contains(&driver, code);
        driver = driver.replace(code, replacement);
    }
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", &driver);
    sandbox
}

#[test]
fn the_example_keeps_every_promise() {
    let report = example_with(&[]).run(&format!("{TEST} --count 20"), 0);
    assert_eq!(report.matches("kept, tested").count(), 7, "{report}");
}

#[test]
fn a_follower_that_trusts_a_returning_leader_fails_a_short_history_until_it_is_repaired() {
    let sandbox = example_with(&[
        ("if epoch < last_epoch or", "if vars(self).get('source') is leader: pass\n        elif epoch < last_epoch or"),
        ("leader.commit()", "leader.commit(); self.source = leader"),
        ("replicas[name].commit()", "replicas[name].commit(); replicas[name].source = None"),
    ]);
    assert_contains(&sandbox.run(&format!("{REPLAY}/minority/'ea-w-fb-*'"), 1), "kept a divergent record");
    let report = sandbox.run(&format!("{TEST} --count 80 --allow follows-unclean-leader,high-watermark-safe"), 1);
    let (steps, rest) = report.split_once("saved as ").expect("a saved history");
    let steps =
        steps.split_once("FAIL replication/promise/follows-minority-leader: ").expect("the promise's failure").1;
    assert!(steps.lines().filter(|line| line.get(3..4) == Some(":")).count() <= 11, "{report}");
    let repeat = format!("{TEST} --saved-only {}", rest.lines().next().expect("a path"));
    assert_contains(&sandbox.run(&repeat, 1), "follows-minority-leader  broken");
    sandbox.write("driver.py", EXAMPLE);
    sandbox.run(&repeat, 0);
}

#[test]
fn each_unsafe_high_watermark_fails_although_the_logs_converge() {
    let taken = format!("{TRUNCATION}; self.high_watermark = min(leader.high_watermark, len(self.log))");
    let counted = format!("leader.positions[name] = len(self.log); leader.commit(); {TRUNCATION}");
    let never_falls = [
        ("min(self.high_watermark, offset)", "self.high_watermark"),
        ("= leader.high_watermark", "= max(self.high_watermark, leader.high_watermark)"),
    ];
    for (changes, traces, harm) in [
        (&[(TRUNCATION, taken.as_str())][..], "history/high-*", "covers a divergent record"),
        (&[(TRUNCATION, counted.as_str())], "history/diverging-*", "a record that an in-sync follower lacks"),
        (&never_falls[..1], "unclean/high-*", "above its log end"),
        (&never_falls, "unclean/high-*", "a record that the leader has not committed"),
        (&[(", \"snapshots\": snapshots", "")], "longer/*", "shows no high watermark"),
    ] {
        assert_contains(&example_with(changes).run(&format!("{REPLAY}/'{traces}'"), 1), harm);
    }
    let report = example_with(&never_falls).run(&format!("{TEST} --count 5"), 1);
    assert!(report.contains("  FAIL   high-watermark-safe ") && report.matches("broken in").count() == 1, "{report}");
}

#[test]
fn a_high_watermark_that_is_hidden_or_never_rises_is_not_tested() {
    for change in [(", \"high_watermarks\"", ""), ("min([len(self.log), *self.positions.values()])", "0")] {
        let report = example_with(&[change]).run(&format!("{TEST} --count 5"), 0);
        assert_contains(&report, "not tested: it needs the feature high_watermarks");
    }
}

#[test]
fn a_driver_with_two_replicas_is_judged_on_those_if_its_greeting_says_so() {
    for replicas in ["dict(A=Replica(), B=Replica())", "dict(A=Replica(), B=(b := Replica()), C=b)"] {
        let sandbox = example_with(&[("{name: Replica() for name in names}", replicas)]);
        // Nothing but its greeting tells such a driver from one whose third replica is wrong.
        sandbox.run(&format!("{REPLAY}/history/'eb-w-e*'; test $? -ne 0"), 0);
        sandbox.write("driver.py", &sandbox.read("driver.py").replace("HELLO |= {", "HELLO |= {'replicas': 2, "));
        sandbox.run(&format!("{TEST} --count 5"), 0);
    }
}

#[test]
fn a_driver_that_skips_every_follow_does_not_pass() {
    let report = example_with(&[("{\"follow\": record}", "{\"none\": record}")]).run(&format!("{TEST} --count 3"), 2);
    assert_contains(&report, "the driver skipped `follow`, which is required");
}

#[test]
fn a_replica_that_stores_nothing_keeps_no_promise() {
    let sandbox = example_with(&[("replicas[name].append(ids)", "pass")]);
    let report = sandbox.run(&format!("{TEST} --count 3"), 1);
    assert!(!report.contains("kept, tested") && !report.contains("is absent"), "{report}");
}

#[test]
fn lost_ack_is_excused_only_under_a_variant_that_has_it() {
    let sandbox = example_with(&[
        ("{member: 0 for", "{member: self.positions.get(member, 0) for"),
        ("follower.apply(record)", "follower.apply(record); follower.positions = {}"),
    ]);
    let [a, b, c] = ["A", "B", "C"].map(|leader| format!("elect: {{leader: {leader}}}"));
    let steps = [&a, "produce: 1", "follow: B", &c, "follow: B", &a, "follow: C", &b, "follow: A"];
    sandbox.write("history.yaml", &format!("- {}\n", steps.join("\n- ")));
    assert_contains(&sandbox.run(&format!("{TEST} --saved-only history.yaml --compatible-with 4.4"), 0), "lost-ack");
    assert_contains(&sandbox.run(&format!("{TEST} --saved-only history.yaml"), 1), "FAIL");
}
