//! Each named bug alone in the reference, which is judged through the driver protocol as any other target is.

use std::collections::BTreeSet;

use fencepost_conformance::testing::{PlantedBug, planted_bugs};
use serde_json::{Value, json};

use crate::reference_driver::{skipping_target, target};
use crate::sandbox::Sandbox;
use crate::seeded::sample;

/// Each pair shares one rule and its value, so no trace tells them apart.
const PAIRS: [[&str; 2]; 5] = [
    ["KAFKA-4545", "KAFKA-8522"],
    ["crash-before-the-checkpoint", "stale-abort-entry"],
    ["elr-off-strands-partition", "elr-outlives-the-feature"],
    ["late-answer", "late-out-of-range"],
    ["late-commit-after-second-revocation", "late-commit-after-smaller-subscription"],
];

/// The second bug's fix builds on that of the first, so a design with the first has both. For example, a cleaner that
/// keeps no empty batch also leaves a gap below an open transaction.
const IMPLIED: [[&str; 2]; 2] = [["early-stamp", "length-of-the-round"], ["KAFKA-17076", "gap-below-open-transaction"]];

/// The fix of `size-counted-twice` checks each deletion by size again, and hides these bugs. So they are planted with that one.
const MISCOUNTS: [&str; 3] = ["KAFKA-17062", "KAFKA-20977", "PR-13561"];

/// Undoes that fix. Unlike `--rule`, the name of a design must list each of its parts.
const MISCOUNTING: &str = ":rule.counts_offsets_once=false:rule.counts_tiers_once=false";

/// Its fix changes the client's requests, which are a trace's inputs.
const UNDECIDABLE: [&str; 1] = ["late-heartbeat-takes-the-revocation-with-it"];

/// The most traces of one bug in a sample.
const SAMPLE: usize = 20;

fn some_traces(bugs: &[&PlantedBug]) -> BTreeSet<String> {
    bugs.iter().flat_map(|bug| bug.traces.iter().step_by(bug.traces.len().div_ceil(SAMPLE))).cloned().collect()
}

/// Replays the names, and returns those with this result.
fn with_result(result: &str, bugs: &[&PlantedBug], target: &str) -> BTreeSet<String> {
    let names = shlex::try_join(bugs.iter().map(|bug| bug.name)).unwrap();
    let line = format!("fencepost-conformance replay {names} {target} --format json");
    let output = Sandbox::new().command(&line).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let all = report["bugs"].as_array().unwrap();
    assert!(all.len() >= bugs.len(), "{}", report["problems"]);
    assert!(!output.status.success() || all.iter().all(|bug| bug["result"] == "absent"), "{line}");
    all.iter().filter(|bug| bug["result"] == result).map(|bug| bug["name"].as_str().unwrap().to_owned()).collect()
}

fn name_of(design: &fencepost_fixtures::Design) -> String {
    let mutants = design.mutants.iter().map(|mutant| format!("+{mutant}"));
    let rules = design.rules.iter().map(|(key, value)| format!(":rule.{key}={value}"));
    [design.base.name().to_owned()].into_iter().chain(mutants).chain(rules).collect()
}

fn assert_only_the_planted_bug_is_present(bugs: impl Iterator<Item = PlantedBug>) {
    let (all, mut wrong) = (planted_bugs(), Vec::new());
    for bug in bugs {
        // Only a trace that fails with the planted bug can blame another.
        let suspects: Vec<_> = all.iter().filter(|other| !other.traces.is_disjoint(&bug.traces)).collect();
        // Their other traces pass, which can only clear them. So a sample makes this test faster, and no easier.
        let played = &some_traces(&suspects) | &bug.traces;
        let miscounts = MISCOUNTS.contains(&bug.name);
        let design = name_of(&bug.design) + if miscounts { MISCOUNTING } else { "" };
        let target = skipping_target(&design, &json!({}), move |id, _| !played.contains(id));
        let present = with_result("present", &suspects, &target);
        let is_right = |other: &&PlantedBug| {
            let pair = [bug.name, other.name];
            // The fixed variant has a few bugs before any is planted.
            let is_miscount = ["size-counted-twice", "counted-in-both-tiers"].contains(&other.name);
            let is_in_base = other.design.as_variant().is_some() || (miscounts && is_miscount);
            other.name == bug.name
                || is_in_base
                || IMPLIED.contains(&pair)
                || PAIRS.iter().any(|it| pair.iter().all(|name| it.contains(name)))
        };
        let is_found = present.contains(bug.name) != UNDECIDABLE.contains(&bug.name);
        if !is_found || !suspects.iter().filter(|other| present.contains(other.name)).all(is_right) {
            wrong.push(format!("{}: {present:?}", bug.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// KAFKA-20977 also counts a segment in both tiers, but only one with a single record.
#[test]
fn another_miscount_is_not_taken_for_an_outdated_upload_offset() {
    let all = planted_bugs();
    let finding: Vec<_> = all.iter().filter(|bug| bug.name == "counted-in-both-tiers").collect();
    for bug in all.iter().filter(|bug| MISCOUNTS.contains(&bug.name)) {
        // With both mistakes in one step, the finding may stay undecided.
        for (rules, wrong) in [(":rule.counts_offsets_once=false", "present"), (MISCOUNTING, "absent")] {
            let design = name_of(&bug.design) + rules;
            assert!(with_result(wrong, &finding, &target(&design, &json!({}))).is_empty(), "{design}: {wrong}");
        }
    }
}

#[test]
fn a_planted_bug_of_the_coordinator_is_blamed_alone() {
    let bug = planted_bugs().into_iter().find(|bug| bug.name == "KAFKA-20442").unwrap();
    assert_only_the_planted_bug_is_present(std::iter::once(bug));
}

#[test]
#[ignore = "runs in the release pass"]
fn a_planted_bug_of_any_model_is_blamed_alone() {
    assert_only_the_planted_bug_is_present(sample(planted_bugs(), 12));
}

/// The operations without which the bug cannot occur (model-labelled). `gaps` and `tiering` also elect and fetch.
fn operations_of(bug: &PlantedBug) -> &'static [&'static str] {
    match (bug.model, bug.name) {
        (_, "KAFKA-18202" | "KIP-890" | "horizon-of-a-client") => &["append", "append_bytes"],
        (_, "KIP-1228" | "KAFKA-20090") => &["end_transaction"],
        (_, "follower-hides-abort") => &["fetch"],
        (_, "reopened-transaction") => &["truncate", "restart", "crash"],
        (_, "KAFKA-19233" | "KAFKA-20601") => &["heartbeat"],
        (_, "KAFKA-20442" | "static-return") => &["heartbeat", "leave", "leave_group", "expire", "advance_ms"],
        (_, "KAFKA-7415" | "KAFKA-10706" | "KAFKA-1211" | "lost-ack") => &["metadata", "follow", "gaps", "tiering"],
        (_, "KAFKA-15583") => &["metadata", "produce", "deliver", "gaps", "tiering"],
        (_, "KIP-903" | "KAFKA-13916") => &["deliver", "control"],
        (_, "KAFKA-7152") => &["check_isr", "shrink_isr"],
        (_, "KAFKA-15608") => &["alter_log_dirs"],
        (_, "KAFKA-9724") => &["metadata", "seek"],
        ("compaction", _) => &["clean", "start_round"],
        ("fencing", _) => &["commit", "txn_commit"],
        ("controller", _) => &["control"],
        ("tiering", _) => &["tiering"],
        ("gaps", _) => &["gaps", "tiering"],
        _ => &[
            "deliver",
            "follow",
            "offset_for_leader_epoch",
            "list_offsets",
            "consume",
            "await_records",
            "copy",
            "gaps",
            "tiering",
        ],
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_bug_is_absent_from_the_fixed_variant_unless_that_skips_its_operation() {
    let (mut all, mut wrong) = (planted_bugs(), Vec::new());
    let key = |bug: &PlantedBug| (bug.model, name_of(&bug.fixed), operations_of(bug));
    all.sort_by_key(key);
    for bugs in sample(all.chunk_by(|one, other| key(one) == key(other)), 6) {
        let (bugs, first) = (Vec::from_iter(bugs), &bugs[0]);
        let hello = json!({ "kinds": ["wire", "state"] });
        let played = some_traces(&bugs);
        let whole = skipping_target(&name_of(&first.fixed), &json!({}), move |id, _| !played.contains(id));
        let absent = with_result("absent", &bugs, &whole);
        let operations = operations_of(first);
        let skips = move |_: &str, operation: &Value| operations.iter().any(|key| operation.get(key).is_some());
        let skipped = with_result("absent", &bugs, &skipping_target(&name_of(&first.fixed), &hello, skips));
        for PlantedBug { name, .. } in bugs {
            wrong
                .extend((absent.contains(*name) == UNDECIDABLE.contains(name)).then(|| format!("{name} with its fix")));
            wrong.extend(skipped.contains(*name).then(|| format!("{name} without its operation")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// `histories.rs` has the law for `serve`, which cannot show them all.
#[test]
fn each_bug_of_a_consumer_fails_the_test_of_its_name_on_a_driver() {
    for bug in planted_bugs().iter().filter(|bug| bug.model == "consumer") {
        let driver = target(&name_of(&bug.design), &json!({ "protocols": ["consumer"] }));
        let report = Sandbox::new().run(&format!("fencepost-conformance test {} {driver}", bug.name), 1);
        assert!(report.contains(" is present"), "{report}");
    }
}
