//! Each named bug alone in the reference, which is judged through the driver protocol as any other target is.

use std::collections::BTreeSet;

use fencepost_conformance::open::{PlantedBug, planted_bugs};
use serde_json::{Value, json};

use crate::reference_driver::{skipping_target, target};
use crate::sandbox::Sandbox;

/// With the first bug planted, the second is present too. No trace tells them apart, because they share a rule.
const PAIRS: [(&str, &str); 0] = [];

/// The bugs that no built-in trace tells from their fix.
const UNDECIDABLE: [&str; 0] = [];

/// How many traces of each other bug are replayed.
const SAMPLE: usize = 20;

/// Replays the names, and returns those with this result.
fn with_result(result: &str, bugs: &[&PlantedBug], target: &str) -> BTreeSet<String> {
    let names = shlex::try_join(bugs.iter().map(|bug| bug.name)).unwrap();
    let line = format!("fencepost-conformance replay {names} {target} --format json");
    let output = Sandbox::new().command(&line).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let all = report["bugs"].as_array().unwrap();
    assert!(all.len() >= bugs.len(), "{}", report["problems"]);
    assert!(!output.status.success() || all.iter().all(|bug| bug["result"] == "absent"), "{line}");
    for l in String::from_utf8_lossy(&output.stderr).lines() { println!("{l}"); } // DBG
    all.iter().filter(|bug| bug["result"] == result).map(|bug| bug["name"].as_str().unwrap().to_owned()).collect()
}

fn only_the_planted_bug_is_present(model: &str) {
    let (all, mut wrong) = (planted_bugs(), Vec::new());
    for bug in all.iter().filter(|bug| bug.model == model) {
        if std::env::var("ONLY").is_ok_and(|it| !it.split(',').any(|it| it == bug.name)) { continue; } // DBG
        println!("PLANT {}", bug.name); // DBG
        // Only a trace that fails with the planted bug can blame another.
        let suspects: Vec<_> = all.iter().filter(|other| !other.traces.is_disjoint(&bug.traces)).collect();
        // Their other traces pass, which can only clear them. So a sample makes this test faster, and no easier.
        let samples = suspects.iter().flat_map(|it| it.traces.iter().step_by(it.traces.len().div_ceil(SAMPLE)));
        let played: BTreeSet<_> = samples.chain(&bug.traces).cloned().collect();
        let target = skipping_target(&bug.design, &json!({}), move |id, _| !played.contains(id));
        let present = with_result("present", &suspects, &target);
        let own = (!UNDECIDABLE.contains(&bug.name)).then_some(bug.name);
        let paired = PAIRS.iter().filter(|(planted, _)| *planted == bug.name).map(|(_, other)| *other);
        if present != paired.chain(own).map(str::to_owned).collect() {
            wrong.push(format!("{}: {present:?}", bug.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

macro_rules! for_models {
    ($($model:ident),*) => {
        $(
            #[test]
            #[ignore = "runs in the regression run"]
            fn $model() {
                only_the_planted_bug_is_present(stringify!($model));
            }
        )*

        #[test]
        fn every_model_with_a_bug_has_a_test() {
            let models: BTreeSet<_> = planted_bugs().iter().map(|bug| bug.model).collect();
            assert_eq!(models, BTreeSet::from([$(stringify!($model)),*]));
        }
    };
}

for_models!(compaction, consumer, controller, fencing, gaps, replication, tiering);

/// The operations without which the bug cannot occur (model-labelled).
fn operations_of(bug: &PlantedBug) -> &'static [&'static str] {
    match (bug.model, bug.name) {
        (_, "KAFKA-18202" | "KIP-890" | "horizon-of-a-client") => &["append", "append_bytes"],
        (_, "reopened-transaction") => &["truncate", "restart", "crash"],
        (_, "KAFKA-19233" | "KAFKA-20601") => &["heartbeat"],
        (_, "KAFKA-20442" | "static-return") => &["leave", "expire", "advance_ms"],
        (_, "KAFKA-7415" | "KAFKA-10706" | "KAFKA-1211") => &["metadata", "follow"],
        ("compaction", _) => &["clean", "start_round"],
        ("fencing", _) => &["commit", "txn_commit"],
        ("controller", _) => &["control"],
        ("tiering", _) => &["tiering"],
        ("gaps", _) => &["gaps"],
        _ => &["deliver", "follow", "offset_for_leader_epoch", "list_offsets", "consume"],
    }
}

#[test]
#[ignore = "runs in the regression run"]
fn a_bug_is_absent_from_the_fixed_variant_unless_that_skips_its_operation() {
    let (mut all, mut wrong) = (planted_bugs(), Vec::new());
    all.sort_by_key(|bug| (bug.model, operations_of(bug)));
    for bugs in all.chunk_by(|one, other| (one.model, operations_of(one)) == (other.model, operations_of(other))) {
        let (bugs, first) = (Vec::from_iter(bugs), &bugs[0]);
        let hello = json!({ "kinds": ["wire", "state"] });
        let absent = with_result("absent", &bugs, &target(first.fixed, &json!({})));
        let operations = operations_of(first);
        let skips = move |_: &str, operation: &Value| operations.iter().any(|key| operation.get(key).is_some());
        let skipped = with_result("absent", &bugs, &skipping_target(first.fixed, &hello, skips));
        for PlantedBug { name, .. } in bugs {
            wrong.extend((absent.contains(*name) == UNDECIDABLE.contains(name)).then(|| format!("{name} with its fix")));
            wrong.extend(skipped.contains(*name).then(|| format!("{name} without its operation")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}
