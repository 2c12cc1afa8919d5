//! A driver that crashes is an error in any play, and no report quotes its command line.

use serde_json::Value;

use crate::sandbox::{PASSING, Sandbox, assert_contains};

/// Passes each command to the driver in its further arguments, and exits at the first step after the given `reset`.
const CRASHING: &str = r#"
import json, subprocess, sys
driver = subprocess.Popen([sys.executable, "-S", *sys.argv[2:]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
for line in sys.stdin:
    command = json.loads(line)["cmd"]
    with open("resets", "a") as resets:
        resets.write("x" * (command == "reset"))
        if command == "step" and resets.tell() == int(sys.argv[1]):
            sys.exit("out of memory")
    print(line, end="", file=driver.stdin, flush=True)
    print(driver.stdout.readline(), end="", flush=True)
"#;

/// Runs `command` without a crash, and then with one in each of the `plays` that is selected from their total.
#[track_caller]
fn assert_crashes_are_errors(command: &str, driver: &str, exit: i32, plays: fn(usize) -> Vec<usize>) {
    let sandbox = Sandbox::new();
    sandbox.write("crashing.py", CRASHING);
    sandbox.write("wrong.py", &crate::test_command::COORDINATOR.replace("<= member.epoch:", "== member.epoch:"));
    let run = |play: usize, exit| {
        let target = format!("--target \"python3 crashing.py {play} {driver}\"");
        sandbox.run(&format!("rm -f resets; fencepost-conformance {command} {target}"), exit)
    };
    run(0, exit);
    let total = sandbox.read("resets").len();
    assert!(total > 1, "{command} has only one play");
    for play in plays(total) {
        let report = run(play, 2);
        assert_contains(&report, "out of memory");
        assert_contains(&report, r#"its last command was {"cmd":"step""#);
    }
}

#[test]
fn a_crash_in_any_play_of_a_twin_is_an_error() {
    let twin = "replay \"$CRATE/tests/data/kafka-4545-twin.yaml\" --compatible-with 3.0";
    assert_crashes_are_errors(twin, "$CRATE/tests/data/own_log.py by-record-time", 0, |total| (1..=total).collect());
}

#[test]
fn a_crash_in_a_smoke_check_or_while_a_failure_shrinks_is_an_error() {
    assert_crashes_are_errors("test --count 1", "wrong.py", 1, |total| vec![2, total]);
    assert_crashes_are_errors("fuzz --protocol fencing --count 9", "wrong.py", 1, |total| vec![total]);
}

#[test]
fn a_driver_that_always_crashes_gets_five_traces() {
    let sandbox = Sandbox::new();
    sandbox.replay("die", "'fencing/*-check/*' --json r.json", 2);
    let totals = &serde_json::from_str::<Value>(&sandbox.read("r.json")).expect("JSON")["totals"];
    assert!(totals["broken"] == 5 && totals["not_run"].as_u64() > Some(0), "{totals}");
}

#[test]
fn the_advice_after_a_crash_is_about_the_crash() {
    let report = Sandbox::new().replay("die", PASSING, 2);
    assert_contains(&report, "No test has a result, because of a driver error. Fix that error first.");
    assert!(!report.contains("hello"), "{report}");
}

#[test]
fn no_report_quotes_a_command_that_cannot_start() {
    let sandbox = Sandbox::new();
    for (command, target) in [
        ("test", "--target 'PASSWORD=hunter2 python3 driver.py'"),
        ("replay fencing/epoch-check/newer-epoch", "--target 'python3 \"hunter2'"),
        ("serve", "-- PASSWORD=hunter2 python3 consumer.py"),
        ("serve --group", "-- PASSWORD=hunter2 python3 member.py"),
    ] {
        let output = sandbox.run(&format!("fencepost-conformance {command} --json r.json {target}"), 2);
        assert!(!(output + &sandbox.read("r.json")).contains("hunter2"), "{command}");
    }
}

#[test]
fn an_interrupted_run_reports_without_weighing_the_kips() {
    let sandbox = Sandbox::new();
    let flags = "--protocol fencing --json r.json --target 'python3 faulty.py interrupt newer-epoch'";
    sandbox.run(&format!("fencepost-conformance test {flags}"), 4);
    let report: Value = serde_json::from_str(&sandbox.read("r.json")).expect("JSON");
    assert!(report["interrupted"] == true && report["kips"] == Value::Array(Vec::new()), "{report}");
}
