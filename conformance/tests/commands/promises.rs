//! The mistake that violates a promise's properties in the model also breaks that promise (`docs/internals/promises.md`).

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::Sandbox;

/// The promises that `test` finds broken in the reference with this design.
fn broken(protocol: &str, design: &str) -> BTreeSet<String> {
    let hello = json!({ "kinds": ["wire"], "protocols": [protocol], "unseen": ["cleaner"] });
    let line = format!("fencepost-conformance test {} --count 20 --format json", target(design, &hello));
    let output = Sandbox::new().command(&line).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let judges = report["histories"].as_array().unwrap_or_else(|| panic!("{report}"));
    let promises = judges.iter().flat_map(|judge| judge["promises"].as_array().unwrap());
    promises
        .filter(|promise| promise["broken"] != 0)
        .map(|promise| promise["name"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
#[ignore = "runs in the regression run"]
fn the_mistake_of_each_row_breaks_its_promise() {
    let page = std::fs::read_to_string("../docs/internals/promises.md").unwrap();
    let mut results = BTreeMap::new();
    let mut missed = Vec::new();
    for row in page.lines().filter(|line| line.starts_with("| `") && !line.ends_with("| none |")) {
        let names: Vec<_> = row.split('`').skip(1).step_by(2).collect();
        let [promise, .., configuration, design] = names[..] else { panic!("{row}") };
        let (protocol, _) = configuration.split_once('/').unwrap();
        let found = results.entry((protocol, design)).or_insert_with(|| broken(protocol, design));
        println!("{design}: {found:?}");
        if !found.contains(promise) {
            missed.push(format!("{design} keeps {promise}"));
        }
    }
    assert!(!results.is_empty() && missed.is_empty(), "{missed:#?}");
}
