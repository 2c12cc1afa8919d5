//! Reports and expectation lists group failures by cause.

use crate::sandbox::{Sandbox, assert_contains};

/// Three copies of a trace that fail for one cause.
fn copies() -> Sandbox {
    let sandbox = Sandbox::new();
    sandbox.run("mkdir t; for n in 1 2 3; do sed \"s|^id: .*|id: fencing/copy$n|\" my-trace.yaml > t/$n.yaml; done", 0);
    sandbox
}

#[test]
fn a_cause_is_shown_once_with_its_count_rule_and_epoch_shift() {
    let report = copies().run("fencepost-conformance replay t --variant assignment-epoch-owned", 1);
    assert_eq!(report.matches("\nFAIL fencing/").count(), 1);
    for part in ["3 traces have this cause", "Rule: KIP-1251", "epochs are shifted by +1"] {
        assert_contains(&report, part);
    }
}

#[test]
fn protocol_selects_traces() {
    let sandbox = copies();
    assert_contains(&sandbox.run("fencepost-conformance replay t --protocol fencing", 0), "  3 passed, 0 failed");
    assert_contains(
        &sandbox.run("fencepost-conformance replay t --protocol consumer,fencing", 2),
        "  3 passed, 0 failed",
    );
    assert_contains(&sandbox.run("fencepost-conformance replay t --protocol consumer", 2), "  0 passed, 0 failed");
}

#[test]
fn one_reason_covers_a_cause_and_outlives_its_entry() {
    let sandbox = Sandbox::new();
    let check = "'fencing/epoch-check/*' --expect list.yaml";
    sandbox.replay("fence", &format!("{check} --update-expect"), 3);
    let list = sandbox.read("list.yaml");
    assert_eq!(list.matches("not explained yet").count(), 1);
    sandbox.write("list.yaml", &list.replace("not explained yet", "always fences"));
    sandbox.replay("fence", check, 0);

    let first = list.lines().find_map(|line| line.split_once("same cause as ")).expect("a shared reason").1;
    sandbox.run(&format!("fencepost-conformance replay {first} --expect list.yaml --update-expect"), 0);
    assert_eq!(sandbox.read("list.yaml").matches("always fences").count(), 1);

    sandbox.write("list.yaml", &list.replace("not explained yet", "same cause as fencing/absent"));
    assert_contains(&sandbox.replay("fence", check, 3), "the reason refers to fencing/absent");
}

#[test]
fn a_target_far_from_every_variant_is_likened_to_none() {
    let report = Sandbox::new().replay("fence", "'fencing/*'", 1);
    assert!(!report.contains("behaves like"), "{report}");
    assert_contains(&report, "the target lacks the feature `bytes`");
    assert_contains(&report, "would unlock the most traces");
}
