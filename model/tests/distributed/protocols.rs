//! The default configurations give the matrix's counts and the same paths on 1, 2 and 4 workers and on 2 processes.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use fencepost_engine::protocol::Tier;
use fencepost_model::testing::Matrix;
use fencepost_registry::{Entry, Registry};
use serde_json::Value;

use crate::children::{Running, hosts_file};
use crate::seeded::sample;

/// How long one protocol may take.
const LIMIT: Duration = Duration::from_mins(15);

fn start(names: &[&str], flags: &[&str], report: &Path) -> Running {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencepost-model"));
    Running::of(command.arg("check").args(names).args(flags).arg("--json").arg(report))
}

/// The parts of each verdict that must not depend on the workers.
fn outcome(running: Running, report: &Path) -> Vec<[Value; 6]> {
    let ended = running.ended_within(LIMIT);
    assert_eq!(ended.code, Some(0), "{ended:?}");
    let json: Value = serde_json::from_slice(&std::fs::read(report).expect("a report")).expect("JSON");
    let verdicts = json["verdicts"].as_array().expect("verdicts").iter().map(|verdict| {
        assert_eq!(verdict["as_expected"], true, "{verdict}");
        ["configuration", "property", "found", "unique", "generated", "path"].map(|key| verdict[key].clone())
    });
    verdicts.collect()
}

/// Runs the configurations with at most `largest` states, and at least the smallest one.
fn assert_the_same_on(entry: &Entry, largest: u64) {
    let protocol = entry.name;
    let matrix = Matrix::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("matrix"), protocol).expect("a matrix");
    let smoke = entry.instances.iter().filter(|instance| instance.tier() == Tier::Smoke);
    let mut names: Vec<_> = smoke.map(|instance| instance.name()).collect();
    assert!(!names.is_empty(), "{protocol} has default configurations");
    let states = |name: &str| matrix.row(name).expect("a row").unique;
    let smallest = names.iter().map(|name| states(name)).min().expect("a configuration");
    names.retain(|name| states(name) <= largest.max(smallest));
    let directory = tempfile::tempdir().expect("a directory");
    let on_workers = |workers| {
        let report = directory.path().join(format!("workers-{workers}"));
        outcome(start(&names, &["--workers", workers], &report), &report)
    };
    let one = on_workers("1");
    assert!(one.len() >= names.len(), "every configuration has verdicts");
    for workers in ["2", "4"] {
        assert_eq!(on_workers(workers), one, "{protocol} on {workers} workers");
    }
    let (hosts, _) = hosts_file(directory.path(), 2);
    let processes = ["0", "1"].map(|process| {
        let report = directory.path().join(format!("process-{process}"));
        (start(&names, &["--hosts", hosts.to_str().expect("UTF-8"), "--process", process], &report), report)
    });
    for (running, report) in processes {
        assert_eq!(outcome(running, &report), one, "{protocol} on two processes");
    }
}

#[test]
fn fencing_is_the_same_on_one_two_and_four_workers_and_on_two_processes() {
    assert_the_same_on(
        Registry::shipped().protocols.iter().find(|entry| entry.name == "fencing").expect("built in"),
        1_000,
    );
}

#[test]
#[ignore = "runs in the release pass"]
fn every_protocol_is_the_same_on_one_two_and_four_workers_and_on_two_processes() {
    assert_the_same_on(sample(&Registry::shipped().protocols, 1)[0], 20_000);
}
