//! The `fencepost-model` executable, run outside any checkout.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use fencepost_model::testing;
use serde_json::Value;
use tempfile::TempDir;

const SMALL: &str = "fencing/kafka-4.4/rebalance-timer";

pub(crate) struct Folder(pub(crate) TempDir);

impl Folder {
    pub(crate) fn new() -> Self {
        Self(tempfile::tempdir().expect("a directory"))
    }

    pub(crate) fn shell(&self, line: &str) -> Command {
        let programs = Path::new(env!("CARGO_BIN_EXE_fencepost-model")).parent().expect("a directory");
        let path = format!("{}:{}", programs.display(), std::env::var("PATH").expect("a PATH"));
        let mut command = Command::new("sh");
        command.arg("-c").arg(format!("exec {line}")).env("PATH", path).current_dir(self.0.path());
        command.env("XDG_CACHE_HOME", self.0.path().join(".cache"));
        command
    }

    /// Returns the exit code, and standard output followed by standard error.
    pub(crate) fn run(&self, arguments: &str) -> (i32, String) {
        let output = self.shell(&format!("fencepost-model {arguments}")).output().expect("it starts");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        (output.status.code().expect("an exit code"), text)
    }

    pub(crate) fn report(&self) -> Value {
        serde_json::from_slice(&fs::read(self.0.path().join("r.json")).expect("a report")).expect("JSON")
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn every_help_example_runs() {
    let mut count = 0;
    let program = testing::command();
    for command in program.get_subcommands().chain([&program]) {
        let folder = Folder::new();
        std::fs::create_dir(folder.0.path().join("questions")).expect("a folder");
        for (name, text) in [
            ("questions/a.yaml", "configuration: fencing/kafka-4.4/rebalance-timer"),
            ("server.properties", "min.insync.replicas=2"),
            ("consumer.properties", "enable.auto.commit=false"),
        ] {
            std::fs::write(folder.0.path().join(name), text).expect("written");
        }
        let help = command.get_after_help().map_or_default(ToString::to_string);
        for line in help.lines().filter_map(|line| line.strip_prefix("  fencepost-model ")) {
            // Run only the part of the example before any pipe, because the program after it is not built with this
            // crate.
            let example = line.split(['#', '|']).next().expect("a command").trim();
            let example = example.replace("../main/target/release/fencepost-model", "fencepost-model");
            count += 1;
            if example.starts_with("explore") {
                let mut command = folder.shell(&format!("fencepost-model {example} --address 127.0.0.1:0"));
                let mut server = command.stdout(Stdio::piped()).spawn().expect("it starts");
                let mut lines = BufReader::new(server.stdout.take().expect("a pipe")).lines();
                let printed_url = lines.any(|line| line.expect("a line").starts_with("http://"));
                server.kill().and_then(|()| server.wait()).expect("it stops");
                assert!(printed_url, "{example}");
                continue;
            }
            // A search of all configurations takes minutes, so it is started and then cut short.
            let searches_all = matches!(command.get_name(), "check" | "export") && !example.contains('/');
            let (limit, expected): (_, &[_]) = match command.get_name() {
                _ if searches_all => ("--time-limit 0", &[4]),
                "hunt" if example.contains("--effort") => ("--time-limit 1", &[4]),
                "hunt" => ("--time-limit 1", &[0, 1]),
                _ => ("", &[0]),
            };
            let (code, text) = folder.run(&format!("{example} {limit}"));
            // On a busy machine, a hunt may test nothing in one second.
            let is_starved = command.get_name() == "hunt" && text.contains("NOTHING TESTED");
            assert!(expected.contains(&code) || is_starved, "{example} exits with {code}\n{text}");
        }
    }
    assert!(count > 10, "only {count} examples were found");
}

#[test]
fn a_closed_pipe_changes_neither_the_exit_code_nor_the_report() {
    let folder = Folder::new();
    let stale = format!("check {SMALL} --matrix none --json r.json");
    for (arguments, expected) in [(stale.as_str(), 3), ("export --check --directory none", 1), ("completions bash", 0)]
    {
        let (_, writer) = std::io::pipe().expect("a pipe");
        let output = folder.shell(&format!("fencepost-model {arguments}")).stdout(writer).output().expect("it starts");
        assert_eq!(output.status.code(), Some(expected), "{arguments}");
    }
    assert_eq!(folder.report()["exit_code"], 3);
}

#[test]
fn a_property_that_is_not_exercised_is_not_said_to_hold() {
    // No member commits an offset in this configuration, so it never exercises the property about commits (id S3).
    let folder = Folder::new();
    let (code, text) = folder.run(&format!("check {SMALL} --format table --json r.json"));
    assert!(code == 0 && text.contains("not exercised"), "{text}");
    assert!(folder.report()["verdicts"][0]["not_exercised"].as_array().expect("a list").contains(&"S3".into()));
    let (code, text) = folder.run(&format!("show {SMALL} --violates S3"));
    assert!(code == 1 && text.contains("(S3) is not exercised"), "{text}");
}

#[test]
fn output_paths_are_checked_before_the_search() {
    let folder = Folder::new();
    for (arguments, cause) in [
        ("check --json /dev/null/r.json", "/dev/null/r.json"),
        ("check --bless", "--matrix"),
        ("check --bless --matrix /dev/null/m", "/dev/null/m"),
        ("export", "--directory"),
        ("export --directory /dev/null/d", "/dev/null/d"),
    ] {
        let (code, text) = folder.run(&format!("{arguments} --time-limit 0"));
        assert!(code == 2 && text.contains(cause) && text.lines().count() == 1, "{arguments}\n{text}");
    }
}

#[test]
fn export_writes_to_the_checkout_that_contains_the_working_directory() {
    let folder = Folder::new();
    let model = folder.0.path().join("model");
    fs::create_dir(&model).expect("created");
    fs::write(model.join("Cargo.toml"), include_str!("../../Cargo.toml")).expect("written");
    let output = folder.shell("fencepost-model export consumer/lost-suffix").current_dir(model).output();
    assert!(folder.0.path().join("fixtures/generated/consumer/lost-suffix").is_dir(), "{output:?}");
}

#[test]
fn a_report_can_go_to_redirected_standard_output() {
    let folder = Folder::new();
    assert_eq!(folder.run(&format!("check {SMALL} --json /dev/stdout > out")).0, 0);
    let text = fs::read_to_string(folder.0.path().join("out")).expect("a file");
    assert!(text.contains("All as expected") && text.contains("\"blessed\""), "{text}");
}

#[test]
#[cfg(target_os = "linux")]
fn a_failed_write_is_an_error() {
    for output in ["--json /dev/full", "> /dev/full"] {
        assert_eq!(Folder::new().run(&format!("check {SMALL} {output}")).0, 2, "{output}");
    }
}

/// Sends signals while `check` is reading its matrix from a named pipe, and returns the report's exit code.
fn exit_code_after(signals: &[&str], wrapper: &str) -> Value {
    let folder = Folder::new();
    assert!(folder.shell("mkfifo fencing.yaml").status().expect("it starts").success());
    let line = format!("{wrapper} fencepost-model check {SMALL} --matrix . --json r.json > out 2>&1");
    let mut child = folder.shell(&line).spawn().expect("it starts");
    let mut matrix = fs::File::create(folder.0.path().join("fencing.yaml")).expect("the program opens the pipe");
    let script: Vec<_> = signals.iter().map(|signal| format!("kill -{signal} {}", child.id())).collect();
    assert!(Command::new("sh").args(["-c", &script.join(";")]).status().expect("it starts").success());
    std::io::Write::write_all(&mut matrix, b"rows: []\n").expect("written");
    drop(matrix);
    child.wait().expect("it ends");
    folder.report()["exit_code"].clone()
}

#[test]
fn two_signals_at_once_still_leave_a_report() {
    assert_eq!(exit_code_after(&["TERM", "INT"], ""), 4);
}

#[test]
fn a_hangup_under_nohup_does_not_cut_the_run_short() {
    assert_eq!(exit_code_after(&["HUP"], "nohup"), 3);
}
