//! The histories with restarts and a faulty network, on the example replica with one mistake each.

use serde_json::Value;

use crate::sandbox::{Sandbox, assert_contains};
use crate::test_command::{COORDINATOR, REPLICAS, TEST};

const DRIVER: &str = "--target 'python3 driver.py' --count 5";
const TRUNCATES_AT_START: (&str, &str) = ("self.truncate(keep)", "self.truncate(min(keep, self.high_watermark))");
const IGNORES_EPOCHS: (&str, &str) = ("if message[\"epoch\"] != self.epoch:", "if False:");
const NO_NETWORK: (&str, &str) = ("\"network\", ", "");
const NO_RESTART: (&str, &str) = ("\"restart\", \"power_loss\", ", "");

fn changed(code: &str, changes: &[(&str, &str)]) -> Sandbox {
    let sandbox = Sandbox::new();
    let mut code = code.to_owned();
    for (old, new) in changes {
        assert_contains(&code, old);
        code = code.replace(old, new);
    }
    sandbox.write("driver.py", &code);
    sandbox
}

/// The results of KIP-101, KIP-279 and KIP-320.
fn kips(sandbox: &Sandbox, options: &str, exit: i32) -> [String; 3] {
    sandbox.run(&format!("{TEST} {DRIVER} {options} --json r.json"), exit);
    let report: Value = serde_json::from_str(&sandbox.read("r.json")).unwrap();
    ["KIP-101", "KIP-279", "KIP-320"].map(|name| {
        let kip = report["kips"].as_array().unwrap().iter().find(|kip| kip["name"] == name).unwrap();
        kip["result"].as_str().unwrap().to_owned()
    })
}

#[test]
fn a_kip_is_kept_only_if_the_run_had_its_fault() {
    assert_eq!(kips(&changed(REPLICAS, &[]), "", 0), ["kept"; 3]);
    let sandbox = changed(REPLICAS, &[NO_NETWORK, NO_RESTART, TRUNCATES_AT_START, IGNORES_EPOCHS]);
    assert_eq!(kips(&sandbox, "", 0), ["not_tested", "kept", "not_tested"]);
    assert_contains(&sandbox.run(&format!("{TEST} KIP-101 {DRIVER}"), 2), "with the feature `restart`");
    assert_contains(&sandbox.run(&format!("{TEST} KIP-320 {DRIVER}"), 2), "with the feature `network`");
}

#[test]
fn truncating_to_the_high_watermark_in_a_restart_breaks_kip_101() {
    for changes in [&[TRUNCATES_AT_START][..], &[TRUNCATES_AT_START, NO_NETWORK]] {
        let sandbox = changed(REPLICAS, changes);
        assert_eq!(kips(&sandbox, "--out saved", 1)[0], "broken");
        sandbox.run(&format!("{TEST} saved --saved-only --target 'python3 driver.py'"), 1);
        sandbox.write("right.py", REPLICAS);
        sandbox.run(&format!("{TEST} saved --saved-only --target 'python3 right.py'"), 0);
    }
}

#[test]
fn a_driver_that_has_stopped_a_replica_must_start_it() {
    let start = "case {\"start\": start}:";
    let skips_power_loss = (start, "case {\"start\": start} if \"keep\" not in start:");
    let text = changed(REPLICAS, &[skips_power_loss]).run(&format!("{TEST} {DRIVER}"), 2);
    assert_contains(&text, "`start`");
}

#[test]
fn a_position_from_an_earlier_leadership_is_not_excused_as_kafkas_bug() {
    let sandbox = changed(REPLICAS, &[("{member: 0 for", "{member: self.positions.get(member, 0) for")]);
    let text = sandbox.run(&format!("{TEST} {DRIVER} --compatible-with kafka-4.4"), 1);
    assert_contains(&text, "although B lacks it");
}

#[test]
fn acting_on_a_stale_message_breaks_kip_320() {
    let sandbox = changed(REPLICAS, &[IGNORES_EPOCHS]);
    assert_eq!(kips(&sandbox, "--expect known.yaml --update-expect", 3)[2], "broken");
    assert!(!sandbox.read("known.yaml").contains("(lost-ack)"));
    sandbox.write("known.yaml", &sandbox.read("known.yaml").replace("not explained yet", "We lack KIP-320."));
    sandbox.run(&format!("{TEST} {DRIVER} --expect known.yaml"), 0);
}

#[test]
fn a_breach_shows_each_step_above_its_events_and_the_content_of_each_late_message() {
    let report = changed(REPLICAS, &[IGNORES_EPOCHS]).run(&format!("{TEST} {DRIVER}"), 1);
    assert_contains(&report, ", late: {\"");
    assert_contains(&report, "  - elect: {leader: A}\n      the controller elects A in epoch 0\n");
}

#[test]
fn a_commit_without_an_epoch_must_not_overwrite_an_owners_offset() {
    let start = "    def commit(self, request: Json) -> Json:\n";
    let stores = "self.offsets |= request['offsets']; return {'committed': list(request['offsets'])}\n";
    let always = format!("{start}        if request['epoch'] < 0: {stores}");
    let report = changed(COORDINATOR, &[(start, &always)]).run(&format!("{TEST} {DRIVER}"), 1);
    assert_contains(&report, "an administrator's commit without an epoch is accepted");
    let if_empty = format!("{start}        if request['epoch'] < 0 and not self.members: {stores}");
    changed(COORDINATOR, &[(start, &if_empty)]).run(&format!("{TEST} {DRIVER}"), 0);
}

#[test]
fn an_empty_group_must_survive_a_fail_over() {
    let declares = ("\"fetch\")", "\"fetch\", \"fail_over\")");
    let forgets = "    def fail_over(self, _):\n        self.epoch *= bool(self.members)\n\n    def leave(";
    let report = changed(COORDINATOR, &[declares, ("    def leave(", forgets)]).run(&format!("{TEST} {DRIVER}"), 1);
    assert_contains(&report, "former-owner-refused-empty-group-");
}

#[test]
fn a_leader_may_push_its_records() {
    let sandbox = changed(include_str!("../../mistakes/pushing_replica.py"), &[]);
    sandbox.write("lines.py", include_str!("../../mistakes/lines.py"));
    assert_eq!(kips(&sandbox, "", 0), ["kept"; 3]);
}

#[test]
fn the_report_counts_each_situation_and_says_what_is_not_judged() {
    let report = changed(COORDINATOR, &[]).run(&format!("{TEST} --target 'python3 driver.py' --count 1 --verbose"), 0);
    // The example skips every fail-over, and most histories end with one such commit.
    assert_contains(&report, " 0  a fail-over\n");
    assert!(!report.contains(" 0  an administrator's commit without an epoch\n"), "{report}");
    assert_contains(&report, "  an administrator's commit without an epoch\n");
    assert_contains(&report, "The promises of a coordinator do not judge static and classic members");
}

#[test]
fn a_leaders_high_watermark_must_not_fall() {
    let code = include_str!("../../mistakes/hash_replica.py");
    let falls = ("max(self.high_watermark, min([len(self.log), *lengths]))", "min([len(self.log), *lengths])");
    let history = "[elect: {leader: A, without: [C]}, write: {records: 1}, catch_up: B, catch_up: C, expand: C]";
    for (changes, exit) in [(&[falls][..], 1), (&[], 0)] {
        let sandbox = changed(code, changes);
        sandbox.write("h.yaml", &format!("{{promise: only-committed-readable, steps: {history}}}"));
        let report = sandbox.run(&format!("{TEST} h.yaml --saved-only --target 'python3 driver.py'"), exit);
        assert_eq!(report.contains("the high watermark of A falls from 1 to 0"), exit == 1, "{report}");
    }
}

/// Kafka's classes do the same as the reference in these steps.
#[test]
fn a_crash_after_an_unclean_election_may_restore_an_old_high_watermark() {
    let sandbox = Sandbox::new();
    let history = "[elect: {leader: A}, write: {records: 1}, shrink: B, catch_up: C, restart: A, elect: {leader: B}, \
                   catch_up: C, write: {records: 1}, catch_up: A, crash: A]";
    sandbox.write("h.yaml", &format!("{{promise: only-committed-readable, steps: {history}}}"));
    sandbox.run(&format!("{TEST} h.yaml --saved-only --target reference"), 0);
}
