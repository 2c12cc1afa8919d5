//! Runs shell command lines in a temporary directory, with the program on the `PATH`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

/// A function trace that the faulty driver passes in the mode `fence`.
pub(crate) const PASSING: &str = "fencing/epoch-check/newer-epoch";
/// A trace that records a bug, and that the faulty driver fails.
pub(crate) const BUG: &str = "fencing/commit-check/no-fencing";
pub(crate) const TRACE: &str = include_str!("../../../fixtures/tests/examples/fencing.yaml");

/// A script that starts Python without a version manager's shim and without site packages. The tests start it about a
/// hundred times, and those can take longer to load than a driver takes to run.
static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let output = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
    let path = String::from_utf8(output.expect("these tests need python3").stdout).expect("UTF-8");
    format!("#!/bin/sh\nexec {} -S \"$@\"\n", shlex::try_quote(path.trim_end()).expect("a path"))
});

pub(crate) struct Sandbox(tempfile::TempDir);

impl Sandbox {
    pub(crate) fn new() -> Self {
        let sandbox = Self(tempfile::tempdir().expect("a directory"));
        sandbox.write("faulty.py", include_str!("../data/faulty_driver.py"));
        sandbox.write("my-trace.yaml", TRACE);
        sandbox.write("python3.sh", &PYTHON);
        // A file that this process wrote may still be open in another test's child, and then cannot be executed.
        sandbox.run("install python3.sh python3 && cp -r \"$CRATE/tests/data/kafka-4.4.0\" kafka-logs", 0);
        sandbox
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).expect("a writable file");
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect("a readable file")
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let programs = Path::new(env!("CARGO_BIN_EXE_fencepost-conformance")).parent().expect("a directory");
        let mut command = Command::new("sh");
        command.args(["-c", line]).current_dir(self.0.path()).env("CRATE", env!("CARGO_MANIFEST_DIR"));
        let inherited = std::env::var("PATH").expect("a PATH");
        command.env("PATH", format!("{}:{}:{inherited}", programs.display(), self.0.path().display()));
        command
    }

    /// Asserts the exit code, and returns standard output followed by standard error.
    #[track_caller]
    pub(crate) fn run(&self, line: &str, exit: i32) -> String {
        let output = self.command(line).output().expect("a shell");
        let [mut text, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
        text.extend(errors.split_inclusive('\n').filter(|line| !is_progress(line)));
        assert_eq!(output.status.code(), Some(exit), "{line}\n{text}");
        text
    }

    /// Runs a `test` command, and returns the verdicts of its smoke checks by id.
    #[track_caller]
    pub(crate) fn smoke_checks(&self, line: &str, exit: i32) -> BTreeMap<String, String> {
        self.run(&format!("{line} --json smoke.json"), exit);
        let report: Value = serde_json::from_str(&self.read("smoke.json")).expect("JSON");
        let text = |value: &Value| value.as_str().expect("a string").to_owned();
        let results = report["traces"].as_array().expect("a list").iter();
        results.map(|it| (text(&it["id"]), text(&it["verdict"]))).filter(|(id, _)| id.contains("/smoke/")).collect()
    }

    /// Replays on the faulty driver.
    #[track_caller]
    pub(crate) fn replay(&self, mode: &str, arguments: &str, exit: i32) -> String {
        self.run(&format!("fencepost-conformance replay --target 'python3 faulty.py {mode}' {arguments}"), exit)
    }
}

/// Whether a run prints such lines depends on the machine's speed.
fn is_progress(line: &str) -> bool {
    line.strip_prefix('[').and_then(|rest| rest.split_once(" s] ")).is_some_and(|(time, _)| time.parse::<u32>().is_ok())
}

#[track_caller]
pub(crate) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is missing from:\n{text}");
}
