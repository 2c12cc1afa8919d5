//! The default configurations give the matrix's counts and the same paths on 1, 2 and 4 workers and on 2 processes.
//!
//! The long suite runs it once per model, which `FENCEPOST_SPREAD_MODEL` names, and then on larger configurations.

use std::ffi::OsString;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use fencepost_engine::protocol::Tier;
use fencepost_model::testing::Matrix;
use fencepost_registry::{Entry, Registry};
use serde_json::Value;

use crate::children::{Running, hosts_file};

/// The largest configuration that the test build runs, in states.
const LARGEST: u64 = 1_000;
/// How long one protocol may take.
const LIMIT: Duration = Duration::from_mins(15);

fn release_program() -> Option<OsString> {
    std::env::var_os("FENCEPOST_MODEL")
}

fn start(names: &[&str], flags: &[&str], report: &Path) -> Running {
    let mut command = Command::new(release_program().unwrap_or(env!("CARGO_BIN_EXE_fencepost-model").into()));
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

fn assert_the_same_on(entry: &Entry) {
    let protocol = entry.name;
    let matrix = Matrix::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("matrix"), protocol).expect("a matrix");
    let smoke = entry.instances.iter().filter(|instance| instance.tier() == Tier::Smoke);
    let mut names: Vec<_> = smoke.map(|instance| instance.name()).collect();
    assert!(!names.is_empty(), "{protocol} has default configurations");
    let states = |name: &str| matrix.row(name).expect("a row").unique;
    // The dataflow sees only bytes, so one large configuration per model's encoding is enough.
    let is_long = std::env::var_os("FENCEPOST_SPREAD_MODEL").is_some();
    let large = names.iter().copied().max_by_key(|name| states(name)).filter(|_| is_long);
    let usual = if is_long { 20 * LARGEST } else { LARGEST };
    let largest = std::env::var("FENCEPOST_SPREAD_STATES").map_or(usual, |states| states.parse().expect("a number"));
    names.retain(|name| states(name) <= largest || Some(*name) == large);
    if names.is_empty() {
        return;
    }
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
    assert_the_same_on(Registry::shipped().protocols.iter().find(|entry| entry.name == "fencing").expect("built in"));
}

#[test]
#[ignore = "runs in the regression run"]
fn every_protocol_is_the_same_on_one_two_and_four_workers_and_on_two_processes() {
    let registry = Registry::shipped();
    // The protocols run in parallel, because workers spend part of their time waiting for each other.
    std::thread::scope(|scope| {
        let only = std::env::var("FENCEPOST_SPREAD_MODEL").ok();
        for entry in registry.protocols.iter().filter(|entry| only.as_ref().is_none_or(|name| name == entry.name)) {
            scope.spawn(|| assert_the_same_on(entry));
        }
    });
}
