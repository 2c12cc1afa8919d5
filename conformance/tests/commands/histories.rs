//! The laws that hold for every kind of history: idle steps, features, lists, `--fail-fast`, and Kafka's own bugs.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::assessment::Requirements;
use fencepost_conformance::testing::judges::first_broken_promise;
use fencepost_conformance::testing::serve::{
    DEFAULT_TRACES, FIXED_VARIANT, Script, judge, select_batch_by_batch, simulate,
};
use fencepost_conformance::testing::{PlantedBug, consumer, planted_bugs};
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Design, Document, Protocol, corpus, yaml};
use serde_json::Value;

use crate::sandbox::{Sandbox, assert_contains};
use crate::test_command::{COORDINATOR, LOG, REPLICAS, RIGHT, TEST, WRONG, assert_fails_again, with_mistake};

const REFUSES_OLDER_EPOCHS: (&str, &str) = ("<= member.epoch:", "== member.epoch:");
const FORMER_HEADER: &str = "# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)\n";
/// The models whose steps no history has.
const OTHER_MODELS: [&str; 4] = ["tiering", "controller", "gaps", "classic"];
/// The bugs of the five KIPs, and the one that shows whether a follower checks the epoch of a response.
const ALWAYS_JUDGED: [&str; 8] =
    ["KAFKA-1211", "KAFKA-6361", "KIP-320", "KAFKA-7747", "KAFKA-4545", "KAFKA-8522", "KIP-1251", "KAFKA-18991"];
/// The bugs in code that the fixed variant never runs, each with the rule and the value that make it run.
const OLDER_DESIGNS: [(&str, &str, &str); 1] = [("KAFKA-7786", "truncation", "kip279")];

#[test]
fn a_step_that_cannot_run_is_an_error_with_its_line_unless_an_earlier_release_has_saved_it() {
    for (driver, steps, reason) in [
        (COORDINATOR, ["join: a", "leave: b", "join: b"], "b has not joined"),
        (COORDINATOR, ["join: a", "reconcile: a", "join: b"], "a has no partition to give up"),
        (REPLICAS, ["elect: {leader: A}", "follow: A", "produce: 1\n- follow: B"], "A is the leader"),
        (REPLICAS, ["elect: {leader: A}", "write: {at: B, records: 1}", "catch_up: B"], "B does not take itself"),
        (REPLICAS, ["elect: {leader: A}", "deliver: {to: B}", "catch_up: B"], "no message to B"),
        (LOG, ["roll: {}", "end_transaction: {producer: p, result: abort}", "tidy: {}"], "no open transaction"),
    ] {
        let sandbox = Sandbox::new();
        sandbox.write("right.py", driver);
        let play = |text: &str, exit| {
            sandbox.write("h.yaml", text);
            sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), exit)
        };
        let text = format!("steps:\n- {}\n", steps.join("\n- "));
        let report = play(&text, 2);
        assert_contains(&report, &format!("step 2 (`{}", steps[1].split(':').next().unwrap()));
        assert_contains(&report, "h.yaml:3 could not run");
        assert_contains(&report, reason);
        play(&format!("{FORMER_HEADER}{text}"), 0);
    }
}

#[test]
fn a_response_after_its_time_out_arrives_only_on_request() {
    let sandbox = Sandbox::new();
    sandbox.write("right.py", REPLICAS);
    sandbox.write("wrong.py", &REPLICAS.replace("\"network\", ", "\"network\", \"late_responses\", "));
    let steps = "[elect: {leader: A}, write: {records: 1}, catch_up: B, elect: {leader: C}, write: {records: 1}, learn: B, \
                 exchange: {follower: B, delay: B}, catch_up: B, write: {records: 1}, catch_up: A, catch_up: B, deliver_all: {}]";
    sandbox.write("h.yaml", steps);
    sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
    sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG}"), 1);
}

/// The requests of each history, without the traces and the smoke checks.
fn histories_of(driver: &str, arguments: &str) -> BTreeSet<String> {
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", driver);
    let target = "--target \"sh -c 'tee -a requests | python3 driver.py'\"";
    sandbox.run(&format!("{TEST} {arguments} {target} --count 2 --seed 6 || test $? = 2"), 0);
    let requests = sandbox.read("requests").replace("{\"cmd\":\"bye\"}\n", "");
    let plays = requests
        .split("{\"cmd\":\"reset\"")
        .filter(|play| play.lines().next().is_some_and(|it| it.contains("/history\"")));
    plays.map(|play| play.split("{\"cmd\":\"hello\"").next().unwrap().to_owned()).collect()
}

/// So a mistake that fails without a feature also fails with it, in the same history.
#[test]
fn a_feature_only_adds_histories_and_an_allowed_promise_changes_none() {
    for (driver, features, arguments, allowed) in [
        (COORDINATOR, "\"timers\"", "", "converges"),
        (REPLICAS, "\"restart\", \"power_loss\", ", "KIP-320", "third-replica,follows-minority-leader"),
        (LOG, "\"transactions\", \"restart\", ", "", "record-kept"),
    ] {
        assert_contains(driver, features);
        let without = histories_of(&driver.replace(features, ""), arguments);
        let with = histories_of(driver, &format!("{arguments} --allow {allowed}"));
        assert!(!without.is_empty() && without.is_subset(&with) && without.len() < with.len(), "{features}");
    }
}

#[test]
fn a_logs_failure_is_saved_with_one_line_per_step() {
    let sandbox = with_mistake(LOG, ("settings.get(\"timestamp_type\") == \"log_append_time\"", "False"));
    sandbox.run(&format!("{TEST} {WRONG} --fail-fast --out saved"), 1);
    assert!(sandbox.run("cat saved/*", 0).lines().count() <= 9);
    assert_fails_again(&sandbox, WRONG, RIGHT);
}

#[test]
fn a_member_can_subscribe_to_a_topic_before_it_exists() {
    let right = COORDINATOR
        .replace("\"timers\"", "\"topics_change\"")
        .replace("self.topics[topic]", "self.topics.get(topic, 0)")
        .replace("    if operation not in", "    if operation == \"topics\":\n        coordinator.topics = request\n        return {\"ok\": {}}\n    if operation not in");
    let sandbox = with_mistake(&right, ("self.topics.get(topic, 0)", "self.topics.setdefault(topic, 1)"));
    sandbox
        .write("h.yaml", "{promise: converges, steps: [topics: {t: 1}, subscribe_all: a, join: a, add_partition: v]}");
    sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
    assert_contains(&sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG}"), 1), "a receives u-0");
}

#[test]
fn a_leader_must_acknowledge_without_a_follower_that_is_outside_the_isr() {
    let sandbox = with_mistake(REPLICAS, ("*self.positions.values()]", "*(self.positions.values() or [0])]"));
    sandbox.write("h.yaml", "[elect: {leader: A, without: [B, C]}, write: {records: 1}]");
    assert_contains(&sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG}"), 1), "does not rise while B is away");
}

#[test]
fn a_log_may_wait_for_the_marker_of_a_transaction_whose_records_are_gone() {
    let sandbox = Sandbox::new();
    sandbox.write("right.py", include_str!("../../mistakes/sweeping_log.py"));
    let steps = "[append: {records: [{key: a, value: v}], producer: p, transactional: true}, \
                 append: {records: [{key: a, value: v}]}, end_transaction: {producer: p, result: commit}, tidy: {}, \
                 append: {records: [{key: b, value: v}]}, crash: {loses: 1}]";
    sandbox.write("h.yaml", &format!("{{promise: reads-are-exact, steps: {steps}}}"));
    sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
}

#[test]
fn a_late_request_to_delete_records_must_not_lower_the_log_start() {
    let right = include_str!("../../mistakes/sweeping_log.py");
    let sandbox = with_mistake(right, ("self.start = max(self.start, offset)", "self.start = offset"));
    let steps = "[configure: {cleanup_policy: [compact, delete]}, append_keys: 2, replicate: {}, \
                 delete_records: {behind: 1}, delete_records: {behind: 2}]";
    sandbox.write("h.yaml", steps);
    sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
    assert_contains(&sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG}"), 1), "OFFSET_OUT_OF_RANGE");
}

#[test]
fn fail_fast_ends_the_run_at_the_first_failure_that_is_not_accepted() {
    let sandbox = with_mistake(COORDINATOR, REFUSES_OLDER_EPOCHS);
    let run = |flags: &str, exit| {
        sandbox.run(&format!("{TEST} {WRONG} --fail-fast --json r.json {flags}"), exit);
        serde_json::from_str::<Value>(&sandbox.read("r.json")).unwrap()["histories"][0]["histories"].as_u64().unwrap()
    };
    assert!(run("", 1) <= 2);
    assert!(run("--count 1 --allow owner-accepted", 0) > 2);
}

#[test]
fn a_list_of_another_release_keeps_its_reason_and_accepts_no_new_harm() {
    let sandbox = with_mistake(COORDINATOR, REFUSES_OLDER_EPOCHS);
    let list = "- trace: fencing/promise/owner-accepted\n  step: '0'\n  message: 'owner-accepted: expected kept, got broken'\n  \
                harms:\n    the commit of an owner is refused (KIP-1251): short-7=5c0e19a7 0=e2b4407d\n  reason: We lack it.\n";
    let line = format!("{TEST} {WRONG} --count 1 --expect known.yaml");
    sandbox.write("known.yaml", list);
    assert_contains(&sandbox.run(&line, 3), "names the histories of another release");
    sandbox.run(&format!("{line} --update-expect"), 0);
    assert_contains(&sandbox.read("known.yaml"), "reason: We lack it.");
    sandbox.run(&line, 0);

    sandbox.write("known.yaml", list);
    sandbox.write("wrong.py", &COORDINATOR.replace(REFUSES_OLDER_EPOCHS.0, "< member.epoch:"));
    assert_contains(&sandbox.run(&line, 3), "the list does not accept \"the commit of an owner is refused\"");
    sandbox.run(&format!("{line} --update-expect"), 3);
    assert_contains(&sandbox.read("known.yaml"), "not explained yet");
}

#[test]
fn the_guide_names_every_refusal_that_a_log_must_give() {
    let guide = include_str!("../../../docs/guide/test-a-log.md");
    let mut missing = BTreeSet::new();
    for fixture in corpus::read_where(|id| id.starts_with("compaction/")) {
        let Document::Compaction(Trace { body: Body::Behaviour(behaviour), .. }) = fixture.unwrap().document else {
            continue;
        };
        for step in &behaviour.steps {
            let refusals = step.refuse.iter().map(|refusal| (&refusal.operation, refusal.error));
            for (operation, error) in refusals.chain(step.error.map(|error| (&step.operation, error))) {
                // A log with its own cleaner gets neither raw bytes nor a follower's fetch.
                let operation = serde_json::to_value(operation).unwrap();
                if operation.get("append_bytes").or(operation.get("fetch")).is_none()
                    && !guide.contains(&error.to_string())
                {
                    missing.insert(error.to_string());
                }
            }
        }
    }
    assert_eq!(missing, BTreeSet::new());
}

fn reasons() -> BTreeMap<String, String> {
    yaml::from_str(&std::fs::read_to_string("bugs/unjudged.yaml").unwrap()).unwrap()
}

/// True if a default play of `serve` harms the application of a consumer with this design.
fn harms_an_application(design: &Design) -> bool {
    let rules = consumer::rules_of(Settings::of(design)).unwrap();
    let defaults = DEFAULT_TRACES.map(str::to_owned);
    let traces = select_batch_by_batch(&defaults, true, None, &mut Requirements::default()).unwrap();
    traces.iter().any(|trace| {
        let script = Script::of(&trace.document).unwrap();
        matches!(judge(&script, &simulate(&script, rules), FIXED_VARIANT, None).verdict, Verdict::Failed(_))
    })
}

fn breaks_a_promise(bug: &PlantedBug, design: &Design) -> bool {
    let protocol = Protocol::ALL.into_iter().find(|protocol| protocol.name() == bug.model).unwrap();
    if protocol == Protocol::Consumer {
        return harms_an_application(design);
    }
    let folder = tempfile::tempdir().unwrap();
    let promise = first_broken_promise(design, &bug.traces, protocol, 40, folder.path());
    // The output of a failed test has the history.
    for file in std::fs::read_dir(folder.path()).unwrap() {
        println!("{}:\n{}", bug.name, std::fs::read_to_string(file.unwrap().path()).unwrap());
    }
    promise.is_some()
}

fn assert_each_breaks_a_promise(is_selected: impl Fn(&PlantedBug) -> bool) {
    let mut passing = Vec::new();
    let mut failing_controls = Vec::new();
    for mut bug in planted_bugs().into_iter().filter(|bug| !OTHER_MODELS.contains(&bug.model) && is_selected(bug)) {
        if let Some((_, rule, value)) = OLDER_DESIGNS.into_iter().find(|(name, ..)| *name == bug.name) {
            for design in [&mut bug.fixed, &mut bug.design] {
                design.rules.insert(rule.to_owned(), value.to_owned());
            }
            if breaks_a_promise(&bug, &bug.fixed) {
                failing_controls.push(bug.name);
            }
        }
        if !breaks_a_promise(&bug, &bug.design) {
            passing.push(bug.name);
        }
    }
    assert_eq!(passing, [""; 0], "each needs a step that shows it, or a reason in unjudged.yaml");
    assert_eq!(failing_controls, [""; 0], "the older design of each breaks a promise without the bug");
}

#[test]
fn the_bugs_of_the_kips_break_a_promise_and_every_reason_names_another_bug() {
    let known: BTreeSet<_> = planted_bugs().into_iter().map(|bug| bug.name).collect();
    assert!(ALWAYS_JUDGED.iter().all(|name| known.contains(name)));
    let is_stale = |name: &String| !known.contains(name.as_str()) || ALWAYS_JUDGED.contains(&name.as_str());
    assert_eq!(reasons().into_keys().filter(is_stale).collect::<Vec<_>>(), [""; 0]);
    assert_each_breaks_a_promise(|bug| ALWAYS_JUDGED.contains(&bug.name));
}

/// Otherwise a planted bug could break a promise that the design breaks anyway.
#[test]
#[ignore = "runs in the release pass"]
fn the_fixed_variants_break_no_promise() {
    for bug in
        planted_bugs().iter().filter(|bug| ["KAFKA-6361", "KAFKA-7747", "KAFKA-8522", "KIP-1251"].contains(&bug.name))
    {
        assert!(!breaks_a_promise(bug, &bug.fixed), "{}", bug.model);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn every_other_bug_breaks_a_promise_or_has_a_reason() {
    let reasons = reasons();
    assert_each_breaks_a_promise(|bug| !ALWAYS_JUDGED.contains(&bug.name) && !reasons.contains_key(bug.name));
}
