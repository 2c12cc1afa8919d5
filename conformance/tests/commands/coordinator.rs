//! The histories of `test` on coordinators, and the other verdicts on coordinators and on the KIPs of a `fuzz` run.

use fencepost_reference::coordinator::Mutant;
use serde_json::json;

use crate::reference_driver::{skipping_target, target};
use crate::sandbox::{Sandbox, assert_contains};

const EXAMPLE: &str = include_str!("../../drivers/python/coordinator.py");
const TEST: &str = "fencepost-conformance test --protocol fencing";
const SAVED: &str = "fencepost-conformance test --saved-only";
const RIGHT: &str = "--target 'python3 right.py'";
const EDITED: &str = "--target 'python3 edited.py'";
const ZOMBIE_COMMIT: &str = "[join: a, join: b, target: {t-0: b}, heartbeat: a, target: {t-1: b}]";

fn with_edit(right: &str, wrong: &str) -> Sandbox {
    assert_contains(EXAMPLE, right);
    let sandbox = Sandbox::new();
    sandbox.write("right.py", EXAMPLE);
    sandbox.write("edited.py", &EXAMPLE.replace(right, wrong));
    sandbox
}

#[test]
fn a_mistake_breaks_its_promise_and_repeats_until_it_is_repaired() {
    for (promise, right, wrong) in [
        ("one-owner", "owned = member.granted if", "owned = [] if"),
        ("former-owner-refused", "not in member.granted or", "in member.granted and"),
        ("owner-accepted", "<= member.epoch:", "== member.epoch:"),
        ("stored", "self.offsets |=", "self.offsets ="),
        ("member-stays", "> member.epoch:", "!= member.epoch:"),
        ("converges", "range(self.topics[topic])", "range(1, self.topics[topic])"),
    ] {
        let sandbox = with_edit(right, wrong);
        let report = sandbox.run(&format!("{TEST} {EDITED} --count 2"), 1);
        assert_contains(&report, &format!("  FAIL   {promise} "));
        assert!(report.split("FAIL").all(|failure| failure.matches(" -> ").count() <= 12), "{report}");
        assert!(promise != "one-owner" || report.contains("KIP-1251 is not tested"), "{report}");
        sandbox.run(&format!("{SAVED} {EDITED} history-fencing-{promise}-*"), 1);
        sandbox.run(&format!("{SAVED} {RIGHT} history-fencing-{promise}-*"), 0);
    }
}

#[test]
fn an_allowed_promise_passes_and_still_breaks_its_kip() {
    let sandbox = with_edit("<= member.epoch:", "== member.epoch:");
    assert_contains(&sandbox.run(&format!("{TEST} {RIGHT} --count 3"), 0), "bug of KIP-1251 is absent");
    assert_contains(
        &sandbox.run(&format!("{TEST} {EDITED} --count 3 --allow owner-accepted"), 0),
        "bug of KIP-1251 is present",
    );
}

#[test]
fn skipping_a_required_operation_is_a_drivers_error() {
    for operation in ["commit", "heartbeat"] {
        let target =
            skipping_target("kafka-4.4", &json!({ "kinds": ["wire"], "features": ["targets"] }), move |_, it| {
                it.get(operation).is_some()
            });
        let sandbox = Sandbox::new();
        let report = sandbox.run(&format!("{TEST} {target} --count 3"), 2);
        assert_contains(&report, &format!("the driver skipped `{operation}`, which is required"));
        assert_contains(&report, "KIP-1251 is not tested");
        sandbox.write("saved.yaml", ZOMBIE_COMMIT);
        sandbox.run(&format!("{SAVED} {target} saved.yaml"), 2);
    }
}

#[test]
fn kafkas_zombie_commit_is_excused_only_for_a_release_that_has_it() {
    let (sandbox, kafka) = (Sandbox::new(), target("kafka-4.4", &json!({})));
    sandbox.write("saved.yaml", ZOMBIE_COMMIT);
    let repeat = format!("{SAVED} saved.yaml");
    assert_contains(
        &sandbox.run(&format!("{repeat} {kafka} --compatible-with 4.4"), 0),
        "Found zombie-commit in 1 history",
    );
    assert_contains(&sandbox.run(&format!("{repeat} {kafka}"), 1), "as in Kafka's zombie-commit");
    assert!(!sandbox.run(&format!("{repeat} --target reference"), 0).contains("zombie-commit"));
}

#[test]
fn a_zombie_commit_with_the_current_epoch_and_another_cause_fails() {
    let sandbox = with_edit("if free or kept != member.granted or", "if free or");
    let unchecked = r#"for partition in request["offsets"] if request["epoch"] != member.epoch else []:"#;
    sandbox
        .write("edited.py", &sandbox.read("edited.py").replace(r#"for partition in request["offsets"]:"#, unchecked));
    sandbox.write("saved.yaml", "[join: a, join: b]");
    assert_contains(&sandbox.run(&format!("{SAVED} {EDITED} saved.yaml"), 1), "former-owner-refused  broken");
}

#[test]
fn a_saved_history_with_every_step_tests_every_promise() {
    let report = Sandbox::new().run(&format!("{SAVED} --target reference \"$CRATE/tests/data/group-history.yaml\""), 0);
    assert_eq!(report.matches("kept, tested").count(), 6, "{report}");
}

#[test]
fn bad_input_is_named() {
    let sandbox = Sandbox::new();
    for (history, flags, message) in [
        ("- join: a\n- jion: b\n", "", "saved.yaml:2: "),
        ("- join: z\n", "", "`z`"),
        ("[]", "", "has no steps"),
        ("- join: a\n", "--allow typo", "unknown promise `typo`"),
    ] {
        sandbox.write("saved.yaml", history);
        assert_contains(&sandbox.run(&format!("{SAVED} saved.yaml --target reference {flags}"), 2), message);
    }
}

#[test]
fn a_trace_accepts_a_repeated_assignment_unless_it_is_about_that() {
    let sandbox = Sandbox::new();
    let replay = |id: &str, assigned: &str, exit| {
        let filter =
            format!(r#"for line in open(0): print(line.replace('"assigned":null', '"assigned":{assigned}'), end="")"#);
        sandbox.write("repeat.py", &filter);
        let target = target("kafka-4.4", &json!({})).replace("exec cat", "exec python3 -u repeat.py");
        sandbox.run(&format!("fencepost-conformance replay fencing/{id} {target}"), exit);
    };
    replay("commit/epoch-between-assignment-and-member", r#"["t-0"]"#, 0);
    replay("commit/epoch-between-assignment-and-member", "[]", 1);
    replay("heartbeat/full-request-needs-every-field", r#"["t-0","u-0","v-0"]"#, 1);
}

#[test]
fn the_reference_names_an_upgrade_that_it_lacks() {
    let sandbox = Sandbox::new();
    let trace = sandbox.run("fencepost-conformance show fencing/upgrade/keeps-the-epoch --format yaml", 0);
    sandbox
        .write("rebalancing.yaml", &trace.replace("\nstart:", "\n- join_group: {id: j, member: c, owned: []}\nstart:"));
    let report = sandbox.run("fencepost-conformance replay rebalancing.yaml", 2);
    assert!(report.contains("does not implement the upgrade") && !report.contains("ERROR fencing"), "{report}");
}

#[test]
fn a_comparison_keeps_a_kip_only_if_a_sequence_needs_it() {
    let fuzz = |design, seed: u64, exit| {
        let flags = format!(
            "--variant 4.4 --protocol fencing --seed {seed} --count 1 {}",
            target(design, &json!({ "kinds": ["wire"], "features": ["targets", "timers", "transactions"] }))
        );
        Sandbox::new().run(&format!("fencepost-conformance fuzz {flags}"), exit)
    };
    let strict = "kafka-4.4+commit-refuses-older-epoch";
    assert_contains(&fuzz(strict, 0, 0), "KIP-1251 is not tested");
    assert_contains(&fuzz(strict, 197, 1), "KIP-1251 is not tested");
    assert_contains(&fuzz("kafka-4.4", 197, 0), "bug of KIP-1251 is absent");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_comparison_breaks_kip_534_if_a_tombstone_goes_early() {
    let target = target(
        "kafka-4.4+tombstones-dropped-at-once",
        &json!({ "kinds": ["wire"], "features": [], "unseen": ["cleaner"] }),
    );
    let report = Sandbox::new().run(&format!("fencepost-conformance fuzz --protocol compaction {target}"), 1);
    assert_contains(&report, "bug of KIP-534 is present");
}

fn is_blamed_for_kip_1251(mutant: &str) -> bool {
    let hello =
        json!({ "kinds": ["wire"], "protocols": ["fencing"], "features": ["targets", "timers", "transactions"] });
    let target = target(&format!("kafka-4.4+{mutant}"), &hello);
    Sandbox::new().run(&format!("fencepost-conformance replay KIP-1251 {target} || true"), 0).contains("is present")
}

#[test]
fn a_check_that_is_off_by_one_is_not_the_bug_of_kip_1251() {
    assert!(!is_blamed_for_kip_1251("first-epoch-refused"));
}

#[test]
#[ignore = "runs in the release pass"]
fn only_the_mutants_that_refuse_every_older_epoch_are_blamed_for_kip_1251() {
    let blamed: Vec<_> = Mutant::ALL.iter().map(|it| it.name()).filter(|name| is_blamed_for_kip_1251(name)).collect();
    // The first raises every assignment epoch with the member epoch, so its responses are those of the second.
    assert_eq!(blamed, ["kept-partition-renewed", "commit-refuses-older-epoch"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn the_correct_designs_keep_every_promise() {
    for flags in ["--compatible-with 4.3", "--compatible-with 4.4", ""] {
        Sandbox::new().run(&format!("{TEST} --target reference {flags}"), 0);
    }
}

/// The previous epoch is accepted only if the member owns nothing beyond its assignment. This design sends a new epoch
/// together with the second revocation, where Kafka keeps the epoch.
#[test]
fn an_epoch_bump_during_a_revocation_fences_a_member_after_one_lost_response() {
    let sandbox = Sandbox::new();
    sandbox.write("h.yaml", "[join: b, target: {t-1: c}, join: c, heartbeat: b, reconcile: b, join: a, time_out: b]");
    sandbox.run(&format!("{SAVED} h.yaml --target reference --compatible-with 4.4"), 0);
    let report = sandbox.run(&format!("{SAVED} h.yaml {}", target("assignment-epoch-bumped", &json!({}))), 1);
    assert_contains(&report, "b gets FENCED_MEMBER_EPOCH");
}
