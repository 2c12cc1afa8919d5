//! Tests that a misbehaving driver fails only its current trace, is blamed in the result, and leaves no process behind.
//!
//! This program is both the test and the driver. `drivers drive MODE` responds like the reference until the trace
//! `fencing/bad`, where it misbehaves as MODE says. Most tests replay that trace between two good ones.

mod suite;

use std::collections::BTreeSet;
use std::io::{BufRead, Read, Write};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use fencepost_conformance::implementation::Implementation as _;
use fencepost_conformance::target::{Action, Answered, FaultKind, Input, Kind, Place, Ready, Reset, Settings, Target};
use fencepost_conformance::testing::Reference;
use fencepost_fixtures::TraceId;
use fencepost_fixtures::fencing::{Configure, Fencing, Operation};
use libtest_mimic::{Arguments, Failed, Trial};
use serde_json::{Value, json};

const EXAMPLE: &str = include_str!("../../../fixtures/tests/examples/fencing.yaml");

/// Long enough for a busy machine to respond, and short enough for the tests of hanging drivers.
const STEP_SECONDS: &str = "3";

fn main() {
    suite::run_if_child();
    let arguments: Vec<String> = std::env::args().collect();
    if let [_, drive, mode] = arguments.as_slice()
        && drive == "drive"
    {
        driver(mode);
        return;
    }
    let fault = |name: &'static str, mode: &'static str, kind: FaultKind, says: &'static str| {
        Trial::test(name, move || fails_only_its_own_trace(mode, kind, says))
    };
    let tests = vec![
        Trial::test("a_driver_that_behaves_well_passes", || passes("none")),
        Trial::test("a_driver_that_floods_standard_error_and_answers_passes", || passes("flood-and-answer")),
        Trial::test("parallel_drivers_keep_the_order_and_verdicts_of_traces", side_by_side),
        Trial::test("a_driver_that_can_not_be_started_is_an_error", can_not_be_started),
        Trial::test("a_driver_that_never_starts_again_ends_the_run_early", never_starts_again),
        fault("a_driver_that_hangs", "hang", FaultKind::TimedOut, "did not answer step 3"),
        fault("a_driver_that_never_reads_its_input", "never-read", FaultKind::TimedOut, "did not answer step 3"),
        fault("a_driver_that_floods_standard_error", "flood", FaultKind::TimedOut, "did not answer step 3"),
        fault("a_driver_that_dies", "die", FaultKind::Died, "instead of answering step 3"),
        fault("a_driver_that_exits_early_with_code_0", "end", FaultKind::Died, "instead of answering step 3"),
        fault("a_driver_that_prints_garbage", "garbage", FaultKind::Garbage, "is not a valid protocol message"),
        fault("a_driver_that_prints_bytes", "bytes", FaultKind::Garbage, "is not UTF-8"),
        fault("a_driver_that_never_ends_its_line", "endless", FaultKind::Garbage, "without a line break"),
        fault("a_driver_that_answers_both_ok_and_error", "both", FaultKind::Garbage, "exactly one of"),
        fault("a_driver_that_answers_the_wrong_step", "wrong-step", FaultKind::WrongStep, "answered step 99"),
        fault("a_driver_that_answers_another_trace", "wrong-trace", FaultKind::WrongStep, "of fencing/other"),
        fault("a_driver_that_answers_twice", "twice", FaultKind::WrongStep, "exactly one answer"),
        fault("a_driver_that_says_it_is_broken", "broken", FaultKind::Broken, "reported an internal error"),
        Trial::test("the_children_of_a_driver_are_killed_with_it", grandchildren_end),
        Trial::test("ctrl_c_ends_the_run_as_cut_short_and_leaves_no_process", ctrl_c),
        Trial::test("a_suite_that_compares_nothing_fails", suite::fails_without_comparisons),
        Trial::test("a_rust_target_with_all_features_runs_every_trace", suite::runs_every_trace_with_all_features),
        Trial::test(
            "the_suite_ignores_the_traces_of_a_missing_feature",
            suite::ignores_the_traces_of_a_missing_feature,
        ),
    ];
    libtest_mimic::run(&Arguments::from_args(), tests).exit();
}

// The tests.

fn target(mode: &str) -> Result<String, Failed> {
    Ok(format!("'{}' drive {mode}", std::env::current_exe()?.display()))
}

fn example(id: &str) -> String {
    EXAMPLE.replace("id: fencing/late-commit-after-second-revocation\n", &format!("id: {id}\n"))
}

/// The bad trace, with one command that is larger than a pipe's buffer.
fn trace_with_a_long_line() -> String {
    let many: Vec<String> = (0..20_000).map(|partition| format!("t-{partition}")).collect();
    example("fencing/bad").replace("      a: []\n", &format!("      a: [{}]\n", many.join(", ")))
}

/// Replays the example under each of the ids, and returns the JSON report.
fn replay(target: &str, ids: &[&str], jobs: usize) -> Result<Value, Failed> {
    let is_long = |id: &str| id == "fencing/bad" && target.ends_with("never-read");
    let traces: Vec<_> =
        ids.iter().map(|id| if is_long(id) { trace_with_a_long_line() } else { example(id) }).collect();
    let file = tempfile::NamedTempFile::new()?;
    std::fs::write(&file, traces.join("---\n"))?;
    let output = Command::new(env!("CARGO_BIN_EXE_fencepost-conformance"))
        .arg("replay")
        .arg(file.path())
        .args(["--target", target, "--step-timeout", STEP_SECONDS, "--jobs", &jobs.to_string(), "--format", "json"])
        .output()?;
    Ok(serde_json::from_slice(&output.stdout)?)
}

/// The value of `key` in each trace of a report.
fn column<'a>(report: &'a Value, key: &str) -> Vec<&'a str> {
    report["traces"].as_array().into_iter().flatten().filter_map(|trace| trace[key].as_str()).collect()
}

fn check(holds: bool, what: impl std::fmt::Debug) -> Result<(), Failed> {
    if holds { Ok(()) } else { Err(format!("{what:#?}").into()) }
}

fn fails_only_its_own_trace(mode: &str, kind: FaultKind, says: &str) -> Result<(), Failed> {
    let report = replay(&target(mode)?, &["fencing/good", "fencing/bad", "fencing/good-again"], 1)?;
    check(column(&report, "verdict") == ["passed", "broken", "passed"], &report)?;
    let why = &report["traces"][1]["why"];
    let has = |key: &str, part: &str| why[key].as_str().is_some_and(|text| text.contains(part));
    check(why["fault"] == json!(kind) && has("message", says), why)?;
    check(has("message", r#"its last command was {"cmd":"step","trace":"fencing/bad""#), why)?;
    // An extra response is detected at the following step.
    check(why["at"] == json!(Place::step(if mode == "twice" { 4 } else { 3 })), why)?;
    check(!why.to_string().contains("this is the end"), why)
}

fn passes(mode: &str) -> Result<(), Failed> {
    let report = replay(&target(mode)?, &["fencing/good", "fencing/bad"], 1)?;
    check(column(&report, "verdict") == ["passed"; 2], &report)
}

fn side_by_side() -> Result<(), Failed> {
    let ids = ["fencing/a", "fencing/bad", "fencing/b", "fencing/c", "fencing/d"];
    let report = replay(&target("die")?, &ids, 3)?;
    check(column(&report, "id") == ids, &report)?;
    check(column(&report, "verdict") == ["passed", "broken", "passed", "passed", "passed"], &report)
}

fn can_not_be_started() -> Result<(), Failed> {
    let report = replay("/there/is/no/such/program", &["fencing/good"], 1)?;
    check(report["exit"] == 2 && report["problems"].to_string().contains("could not be started"), &report)
}

fn never_starts_again() -> Result<(), Failed> {
    let directory = tempfile::tempdir()?;
    let target = target(&format!("once:{}", directory.path().join("started").display()))?;
    let report = replay(&target, &["fencing/bad", "fencing/a", "fencing/b", "fencing/c", "fencing/d", "fencing/e"], 1)?;
    check(column(&report, "verdict") == ["broken", "broken", "broken", "broken", "broken", "not run"], &report)
}

/// Waits up to 10 seconds for the process whose id is in `id_file` to disappear. An unreaped zombie counts as running.
#[cfg(target_os = "linux")]
fn ends(id_file: &std::path::Path) -> Result<bool, Failed> {
    let id = std::fs::read_to_string(id_file)?;
    let process = PathBuf::from("/proc").join(id.trim());
    let deadline = Instant::now() + Duration::from_secs(10);
    while process.exists() && Instant::now() < deadline {
        // The process dies asynchronously, and it is not our child, so we can only poll.
        std::thread::yield_now();
    }
    Ok(!process.exists())
}

#[cfg(not(target_os = "linux"))]
fn ends(_: &std::path::Path) -> Result<bool, Failed> {
    Ok(true)
}

#[cfg(unix)]
fn grandchildren_end() -> Result<(), Failed> {
    let directory = tempfile::tempdir()?;
    let id_file = directory.path().join("grandchild");
    let report = replay(&target(&format!("parent:{}", id_file.display()))?, &["fencing/bad"], 1)?;
    check(column(&report, "verdict") == ["broken"], &report)?;
    check(ends(&id_file)?, "the process that the driver started still runs")
}

#[cfg(not(unix))]
fn grandchildren_end() -> Result<(), Failed> {
    Ok(())
}

#[cfg(unix)]
fn ctrl_c() -> Result<(), Failed> {
    let directory = tempfile::tempdir()?;
    let (own_id, grandchild_id) = (directory.path().join("driver"), directory.path().join("grandchild"));
    let bad = directory.path().join("bad.yaml");
    std::fs::write(&bad, example("fencing/bad"))?;
    let target = target(&format!("waits:{}", directory.path().display()))?;
    let mut child = Command::new(env!("CARGO_BIN_EXE_fencepost-conformance"))
        .arg("replay")
        .arg(&bad)
        .args(["--target", &target, "--step-timeout", "600"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()?;
    // The driver creates `waiting` last, once it has reached the step at which it blocks.
    let deadline = Instant::now() + Duration::from_secs(60);
    while !directory.path().join("waiting").exists() {
        check(Instant::now() < deadline && child.try_wait()?.is_none(), "the driver never came to its step")?;
        std::thread::yield_now();
    }
    let signalled = Command::new("kill").args(["-INT", &child.id().to_string()]).status()?;
    check(signalled.success(), signalled)?;
    let mut report = String::new();
    if let Some(mut out) = child.stdout.take() {
        out.read_to_string(&mut report)?;
    }
    let status = child.wait()?;
    check(status.code() == Some(4), (status, &report))?;
    check(report.contains("0 passed, 0 failed, 0 known, 0 skipped, 1 not run"), &report)?;
    check(ends(&own_id)?, "the driver still runs")?;
    check(ends(&grandchild_id)?, "what the driver started still runs")
}

#[cfg(not(unix))]
fn ctrl_c() -> Result<(), Failed> {
    Ok(())
}

// The driver.

fn driver(mode: &str) {
    if let Some(started) = mode.strip_prefix("once:") {
        let again = std::path::Path::new(started).exists();
        std::fs::write(started, "").expect("the directory is there");
        if again {
            std::process::exit(7);
        }
    }
    let mut reference = Reference::default();
    let mut target = reference.fencing().expect("the reference has fencing");
    let mut out = std::io::stdout().lock();
    let mut lines = std::io::stdin().lock().lines();
    while let Some(Ok(line)) = lines.next() {
        let command: Value = serde_json::from_str(&line).expect("the replayer writes JSON");
        let bad = command["trace"] == "fencing/bad" && command["at"] == json!([3]);
        if bad && !misbehave(mode, &command, &mut out) {
            continue;
        }
        let Some(answer) = answer(&mut *target, &command) else {
            return;
        };
        writeln!(out, "{answer}").expect("the replayer reads");
        if mode == "twice" && bad {
            writeln!(out, "{answer}").expect("the replayer reads");
        }
        let read_again =
            command["trace"] == "fencing/bad" && command["at"] == json!([2]) && command.get("do").is_none();
        if mode == "never-read" && read_again {
            eprintln!("this is the end");
            wait_for_ever();
        }
    }
}

/// Misbehaves as `mode` says. Returns true if the step should still get its normal response.
fn misbehave(mode: &str, command: &Value, out: &mut impl Write) -> bool {
    let (trace, at) = (&command["trace"], &command["at"]);
    eprintln!("this is the end");
    let mut instead = |line: &dyn std::fmt::Display| {
        writeln!(out, "{line}").expect("the replayer reads");
        false
    };
    match mode {
        "hang" => wait_for_ever(),
        "flood" => loop {
            eprintln!("{} this is the end", "noise ".repeat(100));
        },
        "flood-and-answer" => {
            for _ in 0..20_000 {
                eprintln!("{}", "noise ".repeat(100));
            }
        }
        "die" => std::process::exit(3),
        _ if mode.starts_with("once:") => std::process::exit(3),
        "end" => std::process::exit(0),
        "garbage" => return instead(&"Exception in thread \"main\""),
        "bytes" => {
            out.write_all(b"\xff\xfe\n").expect("the replayer reads");
            return false;
        }
        "endless" => loop {
            // The replayer stops reading at its line limit, and then kills this process.
            if out.write_all(&[b'x'; 1 << 12]).is_err() {
                wait_for_ever();
            }
        },
        "both" => return instead(&json!({ "trace": trace, "at": at, "ok": {}, "error": "STALE_MEMBER_EPOCH" })),
        "wrong-step" => return instead(&json!({ "trace": trace, "at": [99], "ok": {} })),
        "wrong-trace" => return instead(&json!({ "trace": "fencing/other", "at": at, "ok": {} })),
        "broken" => return instead(&json!({ "trace": trace, "at": at, "broken": "out of cheese" })),
        _ => {
            if let Some(id_file) = mode.strip_prefix("parent:") {
                start_grandchild(std::path::Path::new(id_file));
                std::process::exit(3);
            }
            if let Some(directory) = mode.strip_prefix("waits:") {
                let directory = std::path::Path::new(directory);
                std::fs::write(directory.join("driver"), std::process::id().to_string()).expect("it is there");
                start_grandchild(&directory.join("grandchild"));
                std::fs::write(directory.join("waiting"), "").expect("it is there");
                wait_for_ever();
            }
        }
    }
    true
}

fn start_grandchild(id_file: &std::path::Path) {
    let mut child = Command::new("sleep").arg("1000").spawn().expect("there is a sleep");
    std::fs::write(id_file, child.id().to_string()).expect("the directory is there");
    // Wait on a detached thread, so that the driver can exit while its child runs. The replayer must kill the child.
    std::thread::spawn(move || child.wait());
}

fn wait_for_ever() -> ! {
    loop {
        std::thread::park();
    }
}

/// Returns the reference's response to a command, or `None` for `bye`.
fn answer(target: &mut dyn Target<Fencing>, command: &Value) -> Option<Value> {
    let trace = command["trace"].as_str().map(|id| id.parse::<TraceId>().expect("an id"));
    match (command["cmd"].as_str(), trace) {
        (Some("hello"), _) => {
            let mut hello = target.hello().expect("the reference is never broken");
            hello.variants = Vec::new();
            // List no variants and no function kind: this driver runs one fixed release, and handles only steps.
            hello.kinds = BTreeSet::from([Kind::Wire, Kind::State]);
            Some(json!({ "hello": hello }))
        }
        (Some("reset"), Some(trace)) => {
            let configure: Configure = serde_json::from_value(command["configure"].clone()).expect("a configuration");
            let ready = target.reset(&Reset {
                trace: &trace,
                configure: &configure,
                settings: Settings { variant: Some("kafka-4.3"), ..Settings::default() },
            });
            Some(match ready.expect("the reference is never broken") {
                Ready::Ok(prepared) => json!({ "trace": trace, "ok": prepared }),
                Ready::Skipped(reason) => json!({ "trace": trace, "skipped": reason }),
            })
        }
        (Some("step"), Some(trace)) => {
            let at: Place = serde_json::from_value(command["at"].clone()).expect("a place");
            let operation: Option<Operation> =
                command.get("do").map(|operation| serde_json::from_value(operation.clone()).expect("an operation"));
            let action = operation.as_ref().map_or(Action::Observe, Action::Operation);
            let observe = command["observe"] == true;
            let input = Input { trace: &trace, at, broker: None, action, message: None, observe };
            let reply = target.step(&input).expect("the reference is never broken");
            let mut rest = json!({});
            if let Some(state) = &reply.state {
                rest["state"] = json!(state);
            }
            if !reply.completes.is_empty() {
                rest["completes"] = json!(reply.completes);
            }
            match reply.answered {
                Answered::Error(error) => {
                    rest["trace"] = json!(trace);
                    rest["at"] = json!(at);
                    rest["error"] = json!(error);
                    Some(rest)
                }
                Answered::Skipped(reason) => Some(json!({ "trace": trace, "at": at, "skipped": reason })),
                Answered::Nothing => Some(json!({ "trace": trace, "at": at, "ok": rest })),
                Answered::Answer(answer) => {
                    rest["answer"] = json!(answer);
                    Some(json!({ "trace": trace, "at": at, "ok": rest }))
                }
            }
        }
        _ => None,
    }
}
