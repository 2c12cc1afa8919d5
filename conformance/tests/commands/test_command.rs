//! `test`: the judges that it chooses, its one report, and saved histories as regression tests.

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};

pub(crate) const COORDINATOR: &str = include_str!("../../drivers/python/coordinator.py");
pub(crate) const REPLICAS: &str = include_str!("../../drivers/python/two_replicas.py");
pub(crate) const LOG: &str = include_str!("../data/own_log.py");
pub(crate) const TEST: &str = "fencepost-conformance test";
pub(crate) const RIGHT: &str = "--target 'python3 right.py'";
pub(crate) const WRONG: &str = "--target 'python3 wrong.py'";
const STRICT: (&str, &str) = ("<= member.epoch:", "== member.epoch:");

/// `right.py` is the example, and `wrong.py` has the change.
#[track_caller]
pub(crate) fn with_mistake(example: &str, (code, replacement): (&str, &str)) -> Sandbox {
    assert_contains(example, code);
    let sandbox = Sandbox::new();
    sandbox.write("right.py", example);
    sandbox.write("wrong.py", &example.replace(code, replacement));
    sandbox
}

#[track_caller]
pub(crate) fn assert_is_caught(example: &str, mistake: (&str, &str), count: u64, promise: &str) {
    let sandbox = with_mistake(example, mistake);
    let report = sandbox.run(&format!("{TEST} {WRONG} --count {count} --out saved"), 1);
    assert_contains(&report, &format!("  FAIL   {promise} "));
    assert_fails_again(&sandbox, WRONG, RIGHT);
}

/// The law of the files in `saved`: each fails again with the same target and flags, and passes on a correct target.
#[track_caller]
pub(crate) fn assert_fails_again(sandbox: &Sandbox, wrong: &str, right: &str) {
    for file in sandbox.run("ls saved/*", 0).lines() {
        sandbox.run(&format!("{TEST} {file} --saved-only {wrong}"), 1);
    }
    sandbox.run(&format!("{TEST} saved --saved-only {right}"), 0);
}

#[test]
fn every_format_has_the_harm_each_promise_and_what_was_not_tested() {
    let sandbox = with_mistake(COORDINATOR, STRICT);
    let text = sandbox.run(&format!("{TEST} {WRONG} --count 3 --junit r.xml --markdown r.md --json r.json"), 1);
    let harm = "but its commit with that epoch is refused";
    assert_contains(text.lines().next().expect("a line"), "has the bug that KIP-1251 fixed: an owner's commit was");
    for report in [text, sandbox.read("r.xml"), sandbox.read("r.md"), sandbox.read("r.json")] {
        for part in [harm, "one-owner", "converges", "Declare the feature", "history-fencing-owner-accepted-"] {
            assert_contains(&report, part);
        }
        assert_eq!(
            report.matches("bug of KIP-1251 is present").count() + report.matches("\"result\": \"broken\"").count(),
            1
        );
    }
    let json: Value = serde_json::from_str(&sandbox.read("r.json")).expect("JSON");
    assert_eq!(json["totals"]["failed"], 1);
}

#[test]
fn a_list_accepts_a_broken_promise_until_it_is_repaired() {
    let (sandbox, flags) = (with_mistake(COORDINATOR, STRICT), "--count 3 --expect known.yaml");
    sandbox.run(&format!("{TEST} {WRONG} {flags} --update-expect"), 3);
    sandbox.write("known.yaml", &sandbox.read("known.yaml").replace("not explained yet", "We lack KIP-1251."));
    assert_contains(&sandbox.run(&format!("{TEST} {WRONG} {flags}"), 0), "bug of KIP-1251 is present");
    assert_contains(&sandbox.run(&format!("{TEST} {RIGHT} {flags}"), 3), "fencing/promise/owner-accepted passes");
}

#[test]
fn an_entry_accepts_only_its_own_harms_in_its_own_histories() {
    let (sandbox, flags) = (with_mistake(COORDINATOR, STRICT), "--count 1 --expect known.yaml");
    let entry = "- {trace: fencing/promise/owner-accepted, step: '0', message: 'owner-accepted: expected kept, got broken', reason: r}";
    sandbox.write("known.yaml", entry);
    assert_contains(&sandbox.run(&format!("{TEST} {WRONG} {flags}"), 3), "does not record all wrong responses");
    sandbox.run(&format!("{TEST} {WRONG} {flags} --update-expect"), 0);
    assert_contains(&sandbox.run(&format!("{TEST} {WRONG} {flags} --seed 1"), 1), "(KIP-1251)\" in history 1");
    // This one also refuses the current epoch.
    sandbox.write("wrong.py", &COORDINATOR.replace(STRICT.0, "< member.epoch:"));
    assert_contains(&sandbox.run(&format!("{TEST} {WRONG} {flags}"), 1), "is refused\" in history empty-group, ");
}

#[test]
fn a_listed_history_is_stale_once_it_is_played_without_its_harm() {
    let (sandbox, flags) = (with_mistake(COORDINATOR, STRICT), "--expect known.yaml --count");
    sandbox.run(&format!("{TEST} {WRONG} {flags} 2 --update-expect"), 3);
    let list = sandbox.read("known.yaml").replace("not explained yet", "We lack KIP-1251.");
    sandbox.write("known.yaml", &list);
    // The histories of the second seed are not played, so they prove nothing.
    sandbox.run(&format!("{TEST} {WRONG} {flags} 1"), 0);
    sandbox.write("known.yaml", &list.replace("  harms:\n", "  harms:\n    another harm: '0'\n"));
    assert_contains(
        &sandbox.run(&format!("{TEST} {WRONG} {flags} 2"), 3),
        "no longer has \"another harm\" in history 0",
    );
    sandbox.run(&format!("{TEST} {WRONG} {flags} 2 --update-expect"), 0);
    assert_eq!(sandbox.read("known.yaml"), list);
}

#[test]
fn every_command_suggests_a_name_that_is_like_a_misspelled_one() {
    let sandbox = Sandbox::new();
    for command in ["test --target reference", "replay", "list", "show"] {
        let error = |name: &str| sandbox.run(&format!("fencepost-conformance {command} {name}"), 2);
        assert_contains(&error("KIP-1215"), "did you mean KIP-1251?");
        assert_contains(&error("lost-akc"), "did you mean lost-ack?");
        assert_contains(&error("fencing/epoch-check/newer-epoc"), "did you mean fencing/epoch-check/newer-epoch?");
        assert!(!error("something-else").contains("did you mean"));
    }
}

#[test]
fn a_saved_history_passes_only_if_its_own_promise_was_tested_and_kept() {
    let sandbox = with_mistake(COORDINATOR, STRICT);
    for (promise, steps, flags, exit, message) in [
        ("owner-accepted", "[join: a, join: b]", "", 1, "FAIL"),
        ("one-owner", "[join: a, join: b]", "", 0, "one-owner  kept"),
        ("one-owner", "[join: a]", "", 2, "did not test one-owner"),
        ("one-owner", "[join: a, join: b, fail_over: {}]", "--allow stored", 2, "skipped `fail_over`"),
        ("typo", "[join: a]", "", 2, "unknown promise `typo`"),
        ("one-owner", "[produce: 1]", "", 2, "h.yaml:2: "),
        ("third-replica", "[produce: 1]", "", 2, "it is about replication"),
    ] {
        sandbox.write("h.yaml", &format!("promise: {promise}\nsteps: {steps}\n"));
        assert_contains(&sandbox.run(&format!("{TEST} --saved-only h.yaml {WRONG} {flags}"), exit), message);
    }
    assert_contains(&sandbox.run(&format!("mkdir empty; {TEST} empty {RIGHT}"), 2), "empty: no trace files");
}

#[test]
fn the_histories_of_release_0_1_2_still_play() {
    let play = |name: &str| format!("{TEST} --saved-only \"$CRATE\"/tests/data/saved-by-0.1.2/*{name}*");
    Sandbox::new().run(&format!("{} --target reference", play("")), 0);
    let sandbox = with_mistake(REPLICAS, ("del self.log[offset:]", "pass"));
    assert_contains(&sandbox.run(&format!("{} {WRONG}", play("replication")), 1), "not the leader's");
}

#[test]
fn a_saved_kafka_bug_is_not_excused_by_its_release() {
    let (sandbox, kafka) = (Sandbox::new(), target("kafka-4.4", &json!({})));
    let steps = "steps: [join: a, join: b, target: {t-0: b}, heartbeat: a, target: {t-1: b}]";
    let play = |head: &str, flags: &str, exit| {
        sandbox.write("h.yaml", &format!("promise: former-owner-refused\n{head}{steps}\n"));
        sandbox.run(&format!("{TEST} h.yaml --saved-only {kafka} {flags}"), exit)
    };
    play("", "", 1);
    assert_contains(&play("", "--compatible-with 4.4", 0), "Found zombie-commit");
    play("bug: zombie-commit\n", "--compatible-with 4.4", 1);
}

#[test]
fn an_old_release_is_excused_for_its_own_bugs_alone() {
    let sandbox = Sandbox::new();
    sandbox.write(
        "h.yaml",
        "[join: a, join: b, target: {t-0: b}, settle: {}, join: b, target: {t-1: b}, settle: {}, join: b]",
    );
    let old = target("kafka-4.0", &json!({}));
    let report = sandbox.run(&format!("{TEST} h.yaml --saved-only {old} --compatible-with 4.1.2"), 0);
    for bug in ["Found KAFKA-19233", "Found the bug of KIP-1251"] {
        assert_contains(&report, bug);
    }
    sandbox.run(&format!("{TEST} h.yaml --saved-only {old} --compatible-with 4.2.1"), 1);
}

#[test]
fn a_protocol_that_no_judge_fits_does_not_pass() {
    let consumer = target("kafka-4.4", &json!({ "protocols": ["consumer"], "kinds": ["wire"] }));
    assert_contains(&Sandbox::new().run(&format!("{TEST} {consumer}"), 2), "Add --compatible-with");
    assert_contains(&Sandbox::new().run(TEST, 2), "--bootstrap");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_varied_inputs_catch_a_coordinators_mistakes() {
    let keeps = "if partition in {*share, *owned}}";
    for (promise, mistake) in [
        (
            "stored",
            (
                "self.offsets |= request[\"offsets\"]",
                "self.offsets |= {k: v for k, v in request[\"offsets\"].items() if v}",
            ),
        ),
        (
            "stored",
            (
                "self.offsets |= request[\"offsets\"]",
                "self.offsets |= {k: v % 2**31 for k, v in request[\"offsets\"].items()}",
            ),
        ),
        ("converges", ("request.get(\"topics\", member.topics)", "request.get(\"topics\") or member.topics")),
        ("one-owner", (keeps, "if partition in share or set(member.granted) <= set(owned)}")),
        ("one-owner", ("if request[\"epoch\"] < member.epoch and", "if False and")),
    ] {
        assert_is_caught(COORDINATOR, mistake, 40, promise);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_leader_that_commits_what_it_has_only_sent_fails() {
    let mistake = ("leader.positions[name] = len(self.log)", "leader.positions[name] = len(leader.log)");
    assert_is_caught(REPLICAS, mistake, 10, "high-watermark-safe");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_edges_catch_a_logs_mistakes() {
    for (promise, mistake) in [
        ("retention-honoured", ("self.now) + self.retention", "self.now) + self.retention % 2**31")),
        (
            "record-kept",
            (
                "it.key: it for it in cleanable if",
                "it.key: [o for o in cleanable if o.key[:16] == it.key[:16] and not o.is_aborted or o is it][-1] for it in cleanable if",
            ),
        ),
    ] {
        assert_is_caught(LOG, mistake, 10, promise);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_retention_in_the_wrong_unit_fails_without_the_blame_for_kafka_8522() {
    let sandbox = with_mistake(LOG, ("self.now) + self.retention", "self.now) + self.retention * 1000"));
    let report = sandbox.run(&format!("fencepost-conformance replay --protocol compaction {WRONG}"), 1);
    assert!(report.contains("not removed in time") && !report.contains("KAFKA-8522 is present"), "{report}");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_examples_pass_with_default_options() {
    for driver in [
        "drivers/python/coordinator",
        "drivers/python/two_replicas",
        "drivers/python/fencing_functions",
        "tests/data/own_log",
    ] {
        let report = Sandbox::new().run(&format!("{TEST} --target \"python3 '$CRATE/{driver}.py'\""), 0);
        assert!(report.contains(" is absent: ") && !report.contains("part of the evidence"), "{report}");
    }
}

#[test]
fn the_reference_starts_with_the_result_of_a_named_bug() {
    for (release, exit, start) in
        [("4.2", 1, "The bug of KIP-1251 is present: 4.2 fails"), ("4.4", 0, "The bug of KIP-1251 is absent")]
    {
        let report = Sandbox::new().run(&format!("fencepost-conformance replay KIP-1251 --variant {release}"), exit);
        assert!(report.starts_with(start), "{report}");
    }
    assert_contains(&Sandbox::new().run("fencepost-conformance show KIP-1251", 0), "`list KIP-1251` names them");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_truncated_marker_must_open_its_transaction_again() {
    let log = LOG.replace("set(sys.argv[1:])", "{'truncates'}");
    assert_is_caught(&log, ("it.decided_at >= offset:", "it.decided_at > offset:"), 12, "reads-are-exact");
    let sandbox = with_mistake(&log, ("def look_up", "def other"));
    let report = sandbox.run(&format!("{TEST} {WRONG} --count 8"), 0);
    assert_contains(&report, "- The optional promise timestamps-kept.");
}
