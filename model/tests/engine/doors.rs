//! The law: the exit code, the JSON, the `JUnit` file and the last line agree. They do not depend on output flags, the
//! folder's name, links, line ends or the number of threads. `conformance/tests` has the same table for the replayer.

use std::fs;

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::reports::assert_is_read_whole;

const PASSES: &str = "configuration: fencing/kafka-4.4/rebalance-timer\n";
const FAILS: &str =
    "configuration: fencing/4.2\nsteps:\n- commit: a\n- join: b\n- deliver: {from: a, message: commit}\n";
const HAS_RULE: &str = "configuration: fencing/fixed/two-members-one-target\nrules:\n  commit_check: strict\n";

struct Row {
    /// The command, in which `DIR` stands for the folder of the input.
    command: &'static str,
    /// The question file that decides the result. A command without `DIR` has none.
    input: &'static str,
    exit_code: i32,
}

const TABLE: [Row; 11] = [
    Row { command: "check DIR", input: PASSES, exit_code: 0 },
    Row { command: "check DIR", input: FAILS, exit_code: 1 },
    Row { command: "check DIR", input: HAS_RULE, exit_code: 1 },
    Row { command: "check DIR", input: "configuration: fencing/4.4/nothing\n", exit_code: 2 },
    Row { command: "check DIR --state-limit 2", input: PASSES, exit_code: 4 },
    Row { command: "check fencing/kafka-4.4/rebalance-timer --matrix none", input: "", exit_code: 3 },
    Row { command: "check KIP-279 --state-limit 20000", input: "", exit_code: 0 },
    Row { command: "check KIP-1251 --set targets=1", input: "", exit_code: 0 },
    Row {
        command: "hunt DIR --effort 1 --no-stored-paths",
        input: "configuration: gaps/fixed/general\n",
        exit_code: 0,
    },
    Row {
        command: "hunt DIR --effort 1 --until KIP-1251",
        input: "configuration: fencing/4.2/general\n",
        exit_code: 1,
    },
    Row { command: "hunt DIR --effort 1", input: "configuration: fencing/none/general\n", exit_code: 2 },
];

/// Each way to hand `input.yaml` to a command: the folder's name, and the script that fills it.
const FOLDERS: [(&str, &str); 7] = [
    ("classic", "cp input.yaml DIR"),
    ("KIP-1251", "cp input.yaml DIR"),
    ("build/generated/questions", "cp input.yaml DIR"),
    ("mine", "mkdir common && cp input.yaml common && ln -s ../common DIR/linked && ln -s . DIR/loop"),
    ("mine", "ln -s ../input.yaml DIR/linked.yml"),
    ("mine", "cp input.yaml DIR && printf '\\377' >DIR/._input.yaml && echo notes >DIR/README.md"),
    ("mine", "awk '{printf \"%s\\r\\n\", $0}' input.yaml >DIR/input.yaml"),
];

const REPORTS: &str = "--json r.json --junit r.xml";

/// Runs the row's command, and requires that its last line agrees with its exit code.
fn run(row: &Row, (name, fill): (&str, &str), flags: &str) -> Folder {
    let folder = Folder::new();
    if row.command.contains("DIR") {
        fs::write(folder.0.path().join("input.yaml"), row.input).expect("written");
        let script = format!("mkdir -p DIR && {fill}").replace("DIR", name);
        let status = std::process::Command::new("sh").args(["-c", &script]).current_dir(folder.0.path()).status();
        assert!(status.expect("a shell").success(), "{script}");
    }
    let command = format!("{} {flags} >printed", row.command.replace("DIR", name));
    expect(&folder, &command, row.exit_code, &[]);
    let printed = read(&folder, "printed");
    let word = match row.exit_code {
        0 => "PASS",
        1 => "FAIL",
        _ => "ERROR",
    };
    // An error before any result goes only to standard error.
    let agrees = printed.lines().last().map_or(row.exit_code == 2, |line| line.starts_with(word));
    assert!(agrees, "{command}\n{printed}");
    folder
}

/// Requires that the reports agree with the exit code, and returns the verdicts.
fn verdicts(row: &Row, folder: &Folder) -> Vec<[Value; 4]> {
    let report = folder.report();
    assert_eq!(report["exit_code"], row.exit_code, "{}", row.command);
    assert_is_read_whole(&report);
    let junit = read(folder, "r.xml");
    assert_eq!(junit.contains("<failure ") || junit.contains("<error "), row.exit_code != 0, "{junit}");
    let verdicts = report["verdicts"].as_array().expect("a list").iter();
    verdicts.map(|one| ["configuration", "property", "found", "as_expected"].map(|key| one[key].clone())).collect()
}

#[test]
fn every_door_gives_the_same_result_in_every_report() {
    let plain = ("mine", "cp input.yaml DIR");
    for row in &TABLE {
        run(row, plain, "--threads 1");
        let expected = verdicts(row, &run(row, plain, &format!("--threads 1 {REPORTS}")));
        let mut flags = vec!["--threads 2", "--threads 1 --verbose --markdown r.md"];
        if row.command.starts_with("check") {
            flags.push("--threads 1 --format table");
        }
        for flags in flags {
            let folder = run(row, plain, &format!("{flags} {REPORTS}"));
            assert_eq!(verdicts(row, &folder), expected, "{} {flags}", row.command);
        }
        // The other hunts read their folder in the same way, and end early.
        let is_whole_hunt = row.command.starts_with("hunt") && row.exit_code == 0;
        for door in FOLDERS.into_iter().filter(|_| row.command.contains("DIR") && !is_whole_hunt) {
            let folder = run(row, door, &format!("--threads 1 {REPORTS}"));
            assert_eq!(verdicts(row, &folder), expected, "{} in {door:?}", row.command);
        }
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_failed_write_turns_the_other_reports_and_the_last_line_red() {
    let row = Row { command: "check DIR", input: PASSES, exit_code: 2 };
    let folder = run(&row, ("mine", "cp input.yaml DIR"), &format!("{REPORTS} --markdown /dev/full"));
    assert_eq!(verdicts(&row, &folder).len(), 1, "the reports keep the result");
    expect(&folder, &format!("check mine {REPORTS} >/dev/full"), 2, &["standard output"]);
    assert_eq!(verdicts(&row, &folder).len(), 1);
}

#[test]
fn a_kips_report_says_which_properties_its_table_left_out() {
    let folder = Folder::new();
    for (flag, is_left_out) in [("", true), ("--alternatives", false)] {
        expect(&folder, &format!("check KIP-1251 --set targets=1 {flag} --json r.json"), 0, &[]);
        assert_eq!(read(&folder, "r.json").contains("without --alternatives"), is_left_out, "{flag}");
    }
}

#[test]
fn a_conflict_marker_is_named() {
    let folder = Folder::new();
    fs::write(folder.0.path().join("q.yaml"), format!("<<<<<<< HEAD\n{PASSES}=======\n{HAS_RULE}>>>>>>> theirs\n"))
        .unwrap();
    expect(&folder, "check q.yaml", 2, &["line 1 has a conflict marker"]);
}

#[test]
fn an_export_is_checked_alike_through_every_door() {
    let folder = Folder::new();
    let shell = |script| assert!(folder.shell(&format!("sh -c \"{script}\"")).status().expect("a shell").success());
    expect(&folder, "export KIP-1251 --directory plain", 0, &[]);
    shell("mkdir build && cp -r plain build/generated && ln -s plain linked && cp -r plain crlf");
    shell("find crlf -type f -exec perl -pi -e 's/\\n/\\r\\n/' {} +");
    shell("cp -r plain marked && find marked -type f -exec perl -0777 -pi -e 's/^/\\xef\\xbb\\xbf/' {} +");
    for name in ["plain", "build/generated", "linked", "crlf", "marked"] {
        expect(&folder, &format!("export KIP-1251 --directory {name} --check --threads 2"), 0, &[]);
        let text = expect(&folder, &format!("export KIP-1251 --directory {name} --threads 1"), 0, &[]);
        assert!(!text.contains("changed: "), "{name}: {text}");
    }
}

#[test]
fn several_hunts_share_one_time_limit() {
    let folder = Folder::new();
    let designs = "gaps/fixed classic/fixed fencing/fixed tiering/fixed";
    folder.run(&format!("hunt {designs} --more-events --no-stored-paths --time-limit 3 --threads 1 --json r.json"));
    let report = folder.report();
    let seconds: Vec<_> =
        report["hunts"].as_array().expect("hunts").iter().filter_map(|one| one["seconds"].as_f64()).collect();
    assert!(seconds.len() > 1 && seconds.iter().all(|seconds| *seconds < 3.0), "{seconds:?}");
}

#[test]
fn a_file_that_several_arguments_lead_to_is_checked_once() {
    let folder = Folder::new();
    let line = "sh -c 'mkdir q && echo configuration: fencing/kafka-4.4/fetch > q/a.yaml && ln -s q link'";
    assert!(folder.shell(line).status().expect("the shell runs").success());
    let verdicts = |arguments: &str| {
        assert_eq!(folder.run(&format!("check {arguments} --json r.json")).0, 0);
        folder.report()["verdicts"].as_array().map(Vec::len)
    };
    assert_eq!(verdicts("q q/a.yaml link"), verdicts("q"));
}

/// `audit` has no report and no folder, so only its exit code and its last line can agree.
#[test]
fn an_audit_ends_with_the_word_for_its_exit_code() {
    for row in [
        Row { command: "audit fencing/kafka-4.4/rebalance-timer", input: "", exit_code: 0 },
        Row { command: "audit fencing/kafka-4.4/rebalance-timer --states 1", input: "", exit_code: 0 },
        Row { command: "audit fencing/4.4/nothing", input: "", exit_code: 2 },
    ] {
        run(&row, ("", ""), "");
    }
}

#[test]
fn a_report_may_be_a_link_into_a_missing_folder() {
    let row = Row { command: "check DIR", input: PASSES, exit_code: 0 };
    for link in ["ln -s out/deep/r.json r.json", "ln -s out/deep linked && ln -s linked/r.json r.json"] {
        let folder = run(&row, ("mine", &format!("cp input.yaml DIR && {link}")), REPORTS);
        assert_eq!(verdicts(&row, &folder).len(), 1);
        assert_eq!(read(&folder, "out/deep/r.json"), read(&folder, "r.json"));
    }
}

#[test]
fn the_time_limit_ends_the_wait_for_a_pipe() {
    let folder = Folder::new();
    assert!(folder.shell("mkfifo pipe").status().expect("a shell").success());
    for command in ["check pipe --json r.json", "hunt pipe --json r.json", "show pipe", "gallery --out pages pipe"] {
        expect(&folder, &format!("{command} --time-limit 1"), 4, &["pipe: cut short (time limit)"]);
        assert_eq!(folder.report()["exit_code"], 4);
    }
}
