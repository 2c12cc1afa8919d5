//! A run judges its own health, and a driver's author can see what happened.

use crate::sandbox::{Sandbox, assert_contains};
use crate::seeded::sample;
use crate::test_command::{COORDINATOR, LOG, REPLICAS, TEST};

const FAILING_DRIVER: &str = include_str!("../data/failing_driver.py");

/// The law: if a driver skips, throws or stops from some step on, the run never exits with 0.
fn assert_no_failing_driver_passes(code: &str, count: u32, random_steps: usize) {
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", code);
    sandbox.write("failing.py", FAILING_DRIVER);
    sandbox.run(&format!("{TEST} --count {count} --target 'python3 driver.py' --transcript lines"), 0);
    let steps = sandbox.read("lines").matches("\"cmd\":\"step\"").count();
    // Without this control, a broken wrapper would fail every run too.
    sandbox
        .run(&format!("{TEST} --count {count} --target 'python3 failing.py stops {} python3 driver.py'", steps + 1), 0);
    for step in sample(1..steps, random_steps).chain([steps]) {
        for mode in ["skips", "throws", "stops"] {
            let line = format!("{TEST} --count {count} --target 'python3 failing.py {mode} {step} python3 driver.py'");
            let exit = sandbox.command(&line).output().unwrap().status.code();
            assert!(matches!(exit, Some(1 | 2)), "a driver that {mode} from step {step} of {steps} on: {exit:?}");
        }
    }
}

#[test]
fn a_coordinator_that_stops_working_never_passes() {
    assert_no_failing_driver_passes(COORDINATOR, 1, 1);
}

#[test]
#[ignore = "runs in the release pass"]
fn no_example_that_stops_working_passes() {
    for code in [COORDINATOR, REPLICAS, LOG] {
        assert_no_failing_driver_passes(code, 5, 1);
    }
}

#[test]
fn an_exception_is_no_refusal() {
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", &COORDINATOR.replace("STALE_MEMBER_EPOCH", "UNKNOWN_SERVER_ERROR"));
    let report = sandbox.run(&format!("{TEST} --count 1 --target 'python3 driver.py'"), 1);
    assert_contains(&report, "FAIL fencing/promise/former-owner-refused");
}

#[test]
fn a_transcript_makes_the_driver_repeat_its_responses() {
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", COORDINATOR);
    sandbox.write("tee.sh", "python3 driver.py | tee -a responses");
    sandbox.run(&format!("{TEST} --count 1 --target 'sh tee.sh' --transcript lines"), 0);
    assert!(sandbox.read("responses").lines().count() > 100);
    // The run starts the driver several times, but the transcript greets it only once.
    assert_eq!(sandbox.run("python3 driver.py < lines | grep -v hello", 0), sandbox.run("grep -v hello responses", 0));
}

#[test]
fn a_drivers_free_text_reaches_only_our_standard_error() {
    for (command, exit, mistake) in [
        ("test --count 1", 2, "sys.exit('hunter2')"),
        ("test --count 1", 2, "print('connecting to hunter2', flush=True)"),
        ("test --count 1", 1, r"raise KafkaError('UNKNOWN_SERVER_ERROR\nno route to hunter2')"),
        ("test --count 1", 1, "raise KafkaError('no route to hunter2')"),
        ("replay fencing/fetch/no-group", 1, r"raise KafkaError('UNKNOWN_SERVER_ERROR\nhunter2')"),
        ("replay fencing/fetch/no-group", 2, r#"print('{"hunter2": 1}', flush=True)"#),
        ("replay fencing/fetch/no-group", 2, r"sys.stdout.buffer.write(b'\xff hunter2\n')"),
    ] {
        let sandbox = Sandbox::new();
        let fetch = format!("def fetch(self, _): {mistake}\n    def x(");
        sandbox.write("driver.py", &COORDINATOR.replace("def fetch(", &fetch));
        let flags = "--target 'python3 driver.py' --json r.json --junit r.xml --markdown r.md";
        sandbox.run(&format!("fencepost-conformance {command} {flags} >out 2>errors"), exit);
        assert_contains(&sandbox.read("errors"), "hunter2");
        assert_eq!(sandbox.run("grep -rl hunter2 . | sort", 0), "./driver.py\n./errors\n", "{mistake}");
    }
}
