//! A violation is reported when it is found, and nothing that ends the run loses it.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::time::{Duration, Instant};

use fencepost_engine::effort::{self, Prices};
use fencepost_engine::limits::{Limits, Silent, StopReason};
use fencepost_engine::survey::{Request, Strategy};
use fencepost_registry::Registry;
use serde_json::{Value, json};

use crate::program::Folder;
use crate::questions::{expect, read};

const SMALL: &str = "fencing/kafka-4.4/rebalance-timer";
/// Without fencing, a zombie commit takes 11 steps (`docs/protocols/fencing.md` 8). These bounds have billions of
/// states.
const HUGE: &str = "fencing/no-fencing/two-members-two-targets:members=3:commits=3";
const REPORTS: &str = "--json r.json --junit j --markdown m";

fn zombie_commit(folder: &Folder) -> Value {
    let report = folder.report();
    let found = report["verdicts"].as_array().expect("verdicts").iter().find(|verdict| verdict["property"] == "S3");
    found.unwrap_or_else(|| panic!("{report:#}"))["found"].clone()
}

#[test]
fn a_killed_run_leaves_its_violations_and_no_earlier_result() {
    let folder = Folder::new();
    expect(&folder, &format!("check {SMALL} {REPORTS}"), 0, &[]);
    let mut command = folder.shell(&format!("fencepost-model check {HUGE} --engine symbolic {REPORTS}"));
    let mut child = command.stderr(Stdio::piped()).spawn().expect("it starts");
    let mut lines = BufReader::new(child.stderr.take().expect("a pipe")).lines();
    let announced = lines.any(|line| line.expect("a line").contains("no-zombie-commit (S3) fails in 11 steps"));
    child.kill().and_then(|()| child.wait()).expect("it stops");
    assert!(announced);
    assert_eq!(zombie_commit(&folder), json!({"fails-in": 11}));
    for name in ["r.json", "j", "m"] {
        let text = read(&folder, name);
        assert!(text.contains("did not finish") && text.contains("no-zombie-commit"), "{text}");
    }
    expect(&folder, &format!("check {SMALL} {REPORTS}"), 0, &[]);
}

#[test]
fn a_limit_keeps_the_violations_of_every_search() {
    let small = "fencing/no-fencing/two-members-two-targets:commits=1";
    for (search, limit) in [("--engine symbolic", 20_000), ("--engine fencepost", 20_000), ("--walks 1000000", 3_000)] {
        let folder = Folder::new();
        expect(
            &folder,
            &format!("check {small} {search} --state-limit {limit} --format table --json r.json"),
            4,
            &["found: "],
        );
        assert!(zombie_commit(&folder)["fails-in"].as_u64() >= Some(11), "{search}");
    }
}

#[test]
fn every_search_that_is_cut_short_says_which_depth_it_completed() {
    let (folder, question) = (Folder::new(), "replication/4.4/starter-2:fences=0:chosen=2 --state-limit 1000");
    for engine in ["fencepost", "symbolic", "lean"] {
        expect(&folder, &format!("check {question} --engine {engine} --json r.json"), 4, &["complete up to depth"]);
        assert!(folder.report()["verdicts"][0]["complete_depth"].as_u64() > Some(3), "{engine}");
    }
    expect(&folder, &format!("check {question} --engine stateright"), 4, &["completes no depth"]);
    expect(&folder, &format!("show {question}"), 4, &["complete up to depth"]);
}

/// Counted work stands in for the clock.
#[test]
fn the_symbolic_search_runs_until_the_time_limit() {
    let space = Registry::shipped().resolve(HUGE).expect("a configuration").state_space().expect("a search");
    let deadline = Instant::now() + Duration::from_secs(1);
    let limits = Limits { deadline: Some(deadline), ..Limits::default() };
    let survey = space.survey(&Request { strategy: Strategy::Beyond(100), ..Request::new(&limits, &Silent) });
    assert_eq!(survey.cut, Some(StopReason::Time));
    assert!(Instant::now() >= deadline, "the search has ended early");
    assert!(survey.symbolic.is_some(), "the explicit search has had a part of the time");
}

#[test]
fn a_symbolic_search_that_is_cut_short_has_every_violation_up_to_its_depth() {
    let (instance, limits) = (Registry::shipped().resolve(HUGE).expect("a configuration"), Limits::default());
    let zombie_commit = instance.find_property("S3").expect("a property");
    effort::set_prices(Prices { diagram_ns: 80, ..Prices::default() });
    let found = [20, 100, 1000].map(|milliseconds| {
        let request = Request { strategy: Strategy::Beyond(100), ..Request::new(&limits, &Silent) };
        let space = instance.state_space().expect("a search");
        let survey = effort::within(Duration::from_millis(milliseconds), || space.survey(&request));
        assert!(survey.cut == Some(StopReason::Time) && survey.symbolic.is_some());
        let is_deep_enough = survey.counted().progress.depth > 11;
        assert!(!is_deep_enough || survey.violation(zombie_commit).is_some());
        is_deep_enough
    });
    assert!(matches!(found, [false, _, true]), "{found:?}");
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "runs in the release pass"]
fn the_memory_limit_holds_and_a_change_of_engine_keeps_the_violations() {
    // Before KIP-1251, an owner's commit is rejected in 6 steps (`docs/protocols/fencing.md` 8).
    let huge = HUGE.replace("no-fencing", "kafka-4.2");
    for engine in ["symbolic", "auto"] {
        let folder = Folder::new();
        let check = format!("check {huge} --engine {engine} --memory-limit 99 --format table --json r.json");
        let text = expect(&folder, &check, 4, &["memory limit"]);
        assert_eq!(text.matches("found: owner-commit-accepted").count(), 1, "{text}");
        let report = folder.report();
        assert!(report["verdicts"].as_array().expect("verdicts").iter().any(|one| one["found"]["fails-in"] == 6));
        let peak = report["peak_memory_bytes"].as_u64().expect("a number");
        assert!(engine == "auto" || peak <= 109_000_000, "{peak}");
    }
}

/// The breadth-first search fills 4 GB before it reaches this violation.
const DEEP: &str =
    "compaction/fixed/general:offsets=7:keys=2:producers=1:rolls=6:clock=5:map_least=1:rule.aborted=whole-segment";

#[test]
fn a_limit_keeps_the_violation_of_a_walk_and_says_that_it_may_not_be_the_shortest() {
    let (folder, limit) = (Folder::new(), "--state-limit 150000");
    let text = expect(
        &folder,
        &format!("check {DEEP} {limit} --format table {REPORTS}"),
        4,
        &["found: clean-keys-unique", "perhaps fewer"],
    );
    let report = folder.report();
    let verdict =
        report["verdicts"].as_array().expect("verdicts").iter().find(|one| one["name"] == "clean-keys-unique");
    assert_eq!(verdict.expect(&text)["shortest"], false);
    assert!(["j", "m"].iter().all(|name| read(&folder, name).contains("on a random walk; perhaps fewer")));
    expect(&folder, &format!("show {DEEP} --violates clean-keys-unique {limit}"), 0, &["A random walk found"]);
    assert!(
        !expect(&folder, &format!("check {DEEP} {limit} --engine fencepost"), 4, &[]).contains("clean-keys-unique")
    );
}

#[test]
fn walks_change_nothing_in_the_result_of_a_finished_search() {
    let check = "check controller/kafka-4.4/general:brokers=3:writes=1:stops=3:switches=1 --format table --json r.json";
    let result = |flags: &str| {
        let folder = Folder::new();
        let text = expect(&folder, &format!("{check} {flags}"), 1, &[]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("verdicts");
        let paths: Vec<_> =
            verdicts.iter().map(|one| ["found", "path", "shortest"].map(|key| one[key].clone())).collect();
        (text.contains("perhaps fewer"), paths, verdicts[0]["unique"].clone(), verdicts[0]["occurred_faults"].clone())
    };
    let (without, with) = (result("--engine fencepost"), result("--threads 3"));
    assert!(!without.0);
    assert_eq!(with, (true, without.1, without.2, without.3));
}

#[test]
fn show_stops_at_the_violation_that_it_was_asked_for() {
    expect(&Folder::new(), &format!("show {HUGE} --violates no-zombie-commit"), 0, &["11 steps"]);
}

#[test]
fn every_command_replaces_its_own_reports_and_those_of_the_others() {
    let folder = Folder::new();
    for (command, code) in [
        (format!("check {SMALL}"), 0),
        ("check consumer/kip-320/lost-suffix:metadata=3".to_owned(), 1),
        (format!("check {SMALL} --time-limit 0"), 4),
        (format!("check {SMALL}:unknown=1"), 2),
        ("hunt classic/fixed+generation-not-checked --until generation-not-checked".to_owned(), 1),
        ("hunt classic/unknown".to_owned(), 2),
    ] {
        for _ in 0..2 {
            let text = expect(&folder, &format!("{command} {REPORTS}"), code, &[]);
            assert!(!text.contains("not a fencepost report"), "{command}\n{text}");
            assert_eq!(folder.report()["exit_code"], code);
            assert_eq!(folder.report()["generator"], "fencepost");
        }
    }
}

#[test]
fn a_rejected_command_line_replaces_reports_and_nothing_else() {
    let folder = Folder::new();
    expect(&folder, &format!("check {SMALL} {REPORTS}"), 0, &[]);
    fs::write(folder.0.path().join("notes"), "## Model checking\n").expect("written");
    expect(&folder, "check --help --markdown m", 0, &[]);
    assert!(read(&folder, "m").contains("passed"));
    expect(&folder, "check --time-limit 5m --markdown=m --json r.json --junit notes", 2, &[]);
    assert!(read(&folder, "m").starts_with("## Model check: FAILED") && read(&folder, "m").contains("5m"));
    assert_eq!(folder.report()["exit_code"], 2);
    assert_eq!(read(&folder, "notes"), "## Model checking\n");
}
