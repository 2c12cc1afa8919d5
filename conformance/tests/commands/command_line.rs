//! Tests the output and exit codes of the command line.

use insta::{Settings, assert_snapshot};

use crate::sandbox::{Sandbox, assert_contains};

const FAILING: &str = "replay my-trace.yaml --variant assignment-epoch-owned";
const PYTHON_DRIVER: &str = r#"--target "python3 '$CRATE/drivers/python/fencing_functions.py'""#;

/// Asserts the exit code, and returns only standard output.
#[track_caller]
fn run(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance {arguments} 2> errors"), exit)
}

/// Runs `test` with durations masked in its snapshots, because they vary between runs.
fn pinned(test: impl FnOnce()) {
    let mut settings = Settings::clone_current();
    settings.add_filter(r"\d+\.\d s\b", "[seconds]");
    settings.add_filter(r#""seconds": [0-9.e-]+"#, r#""seconds": [seconds]"#);
    settings.add_filter(r#"time="[0-9.]+""#, r#"time="[seconds]""#);
    // The checksum covers the durations.
    settings.add_filter(r"\b[0-9a-f]{32}\b", "[checksum]");
    settings.bind(test);
}

#[test]
fn help_says_what_each_command_is_for() {
    assert_snapshot!("help", run("--help", 0));
    for command in ["test", "replay", "list", "show", "completions"] {
        assert_snapshot!(format!("help_{command}"), run(&format!("{command} --help"), 0));
    }
}

#[test]
fn a_trace_is_shown_in_three_formats() {
    for format in ["text", "mermaid", "yaml"] {
        assert_snapshot!(format!("show_{format}"), run(&format!("show my-trace.yaml --format {format}"), 0));
    }
}

#[test]
fn a_trace_that_holds_passes() {
    pinned(|| assert_snapshot!("replay_passes", run("replay my-trace.yaml --verbose", 0)));
}

#[test]
fn a_failure_shows_the_first_wrong_step_and_the_steps_before_it() {
    pinned(|| assert_snapshot!("replay_fails", run(FAILING, 1)));
}

#[test]
fn a_run_is_reported_as_markdown_junit_and_json() {
    for format in ["markdown", "junit", "json"] {
        pinned(|| assert_snapshot!(format!("report_{format}"), run(&format!("{FAILING} --format {format}"), 1)));
    }
}

#[test]
fn traces_come_from_standard_input_too() {
    assert_contains(&run("replay - < my-trace.yaml", 0), "PASS  1 passed, 0 failed, 0 known, 0 skipped");
}

#[test]
fn usage_errors_exit_with_2() {
    for arguments in [
        "replay no/such/file.yaml",
        "replay --variant kafka-9",
        "replay my-trace.yaml --target \"'unclosed\"",
        "replay my-trace.yaml --target /there/is/no/such/driver",
        "replay --jobs 0",
        "replay --step-timeout -1",
        "replay my-trace.yaml --expect no-such-list.yaml",
        "show fencing/there-is-no-such-trace",
        "no-such-command",
    ] {
        let error = Sandbox::new().run(&format!("fencepost-conformance {arguments} > output"), 2);
        assert!(error.starts_with("error: ") && !error.contains("panicked"), "{arguments}: {error}");
    }
}

#[test]
fn a_run_that_compared_nothing_is_an_error() {
    assert_contains(&run(&format!("replay my-trace.yaml {PYTHON_DRIVER}"), 2), "Nothing was compared");
}

#[test]
fn a_listed_failure_exits_with_0_and_a_stale_entry_with_3() {
    let sandbox = Sandbox::new();
    let entry = "- trace: fencing/late-commit-after-second-revocation\n  step: '7'\n  message: 'answer: expected committed \
                 t-1, got error STALE_MEMBER_EPOCH; committed: expected t-1 = 50, got t-1 = 100'\n  reason: It is right.\n";
    sandbox.write("list.yaml", entry);
    sandbox.run(&format!("fencepost-conformance {FAILING} --expect list.yaml"), 0);
    assert_contains(&sandbox.run("fencepost-conformance replay my-trace.yaml --expect list.yaml", 3), "list.yaml:1: ");
}

#[test]
fn piped_output_with_no_color_set_has_no_escape_codes() {
    assert!(!Sandbox::new().run("NO_COLOR=1 fencepost-conformance replay my-trace.yaml", 0).contains('\u{1b}'));
}

#[test]
fn completions_are_printed_for_each_shell() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        assert_contains(&run(&format!("completions {shell}"), 0), "fencepost-conformance");
    }
}

#[test]
fn the_python_driver_passes_the_smoke_checks() {
    let checks = Sandbox::new().smoke_checks(&format!("fencepost-conformance test {PYTHON_DRIVER}"), 0);
    assert!(checks.contains_key("fencing/smoke/a-function-call-returns-its-outcome"), "{checks:?}");
    assert_eq!(checks.values().collect::<Vec<_>>(), ["passed"; 5]);
}

#[test]
fn the_python_driver_has_at_most_150_lines() {
    assert!(include_str!("../../drivers/python/fencing_functions.py").lines().count() <= 150);
}

#[test]
fn a_failed_smoke_check_comes_with_advice() {
    let target = "--target \"sh -c 'python3 $CRATE/drivers/python/fencing_functions.py; exit 3'\"";
    assert_contains(&run(&format!("test {target}"), 2), "to fix: exit with code 0 on");
}

#[test]
fn a_driver_without_output_is_an_error() {
    assert_contains(&Sandbox::new().run("fencepost-conformance test --target true", 2), "instead of answering hello");
}
