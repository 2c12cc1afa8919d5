//! The mistake that violates a promise's properties in the model also breaks that promise (`docs/internals/promises.md`).

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::Sandbox;

/// The promises that `test` finds broken in the reference with this design.
fn broken(protocol: &str, design: &str, count: u32) -> BTreeSet<String> {
    let hello = json!({ "kinds": ["wire"], "protocols": [protocol], "unseen": ["cleaner"] });
    let line = format!("fencepost-conformance test {} --count {count} --format json", target(design, &hello));
    let output = Sandbox::new().command(&line).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let judges = report["histories"].as_array().unwrap_or_else(|| panic!("{report}"));
    let promises = judges.iter().flat_map(|judge| judge["promises"].as_array().unwrap());
    promises
        .filter(|promise| promise["broken"] != 0)
        .map(|promise| promise["name"].as_str().unwrap().to_owned())
        .collect()
}

/// Most mistakes show in the first few histories, so it tries those first.
fn assert_broken(protocol: &str, design: &str, promises: &BTreeSet<String>) {
    let is_caught = [3, 20].into_iter().any(|count| broken(protocol, design, count).is_superset(promises));
    assert!(is_caught, "{design} keeps one of {promises:?}");
}

/// The promises of the table, by the protocol and the design that break them.
fn rows() -> BTreeMap<(&'static str, &'static str), BTreeSet<String>> {
    let page = include_str!("../../../docs/internals/promises.md");
    let mut rows = BTreeMap::<_, BTreeSet<_>>::new();
    for row in page.lines().filter(|line| line.starts_with("| `") && !line.ends_with("| none |")) {
        let names: Vec<_> = row.split('`').skip(1).step_by(2).collect();
        let [promise, .., configuration, design] = names[..] else { panic!("{row}") };
        let (protocol, _) = configuration.split_once('/').unwrap();
        rows.entry((protocol, design)).or_default().insert(promise.to_owned());
    }
    rows
}

#[test]
fn the_mistake_of_one_row_per_protocol_breaks_its_promise() {
    let mut protocols = Vec::new();
    for promise in ["owner-accepted", "high-watermark-safe", "retention-honoured"] {
        let ((protocol, design), _) = rows().into_iter().find(|(_, promises)| promises.contains(promise)).unwrap();
        assert_broken(protocol, design, &[promise.to_owned()].into());
        protocols.push(protocol);
    }
    assert!(rows().keys().all(|(protocol, _)| protocols.contains(protocol)));
}

#[test]
#[ignore = "runs in the release pass"]
fn the_mistake_of_each_row_breaks_its_promise() {
    for ((protocol, design), promises) in rows() {
        assert_broken(protocol, design, &promises);
    }
}
