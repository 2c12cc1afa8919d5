//! A red report names the new failures, and gives advice that does not hide them.

use crate::sandbox::{BUG, Sandbox, assert_contains};

#[test]
fn new_failures_come_before_a_stale_list() {
    let (sandbox, arguments) = (Sandbox::new(), "'fencing/epoch-check/*' --expect list.yaml");
    let first = sandbox.replay("fence", &format!("{arguments} --update-expect"), 3);
    assert!(
        first.ends_with("(exit code 3: the expectation list needs reasons)\n") && !first.contains("stale"),
        "{first}"
    );
    assert!(sandbox.replay("accept", arguments, 3).ends_with("; the expectation list is stale)\n"));
    let report =
        sandbox.replay("text epoch-check/newer-epoch", &format!("{arguments} {BUG} --markdown r.md 2>/dev/null"), 3);
    assert_contains(report.lines().next().expect("a line"), " fails 3 tests: ");
    assert_contains(&report, "\nFAIL fencing/epoch-check/newer-epoch");
    assert!(report.ends_with("(exit code 3: 3 new failures; the expectation list needs reasons)\n"), "{report}");
    assert!(!report.contains("--update-expect"), "{report}");
    assert_contains(&sandbox.read("r.md"), "(exit 3): 3 new failures;");
}

#[test]
fn only_a_failure_that_kafka_shares_suggests_a_release() {
    let (sandbox, advice) = (Sandbox::new(), "use --compatible-with kafka-4.4");
    let trace = "fencing/commit-check/equal-epoch-one-not-owned-refused";
    assert_contains(&sandbox.replay("accept", trace, 1), advice);
    sandbox.replay("accept", &format!("{trace} --compatible-with kafka-4.4"), 0);
    assert!(!sandbox.replay("fence", trace, 1).contains(advice));
}
