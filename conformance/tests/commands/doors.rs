//! The law: the exit code, the JSON, the `JUnit` file and the last line agree. They do not depend on output flags, the
//! folder's name, links, line ends or the number of threads. `model/tests` has the same table for the checker.

use serde_json::Value;

use crate::sandbox::{Sandbox, TRACE};
use crate::test_command::{COORDINATOR, with_mistake};

const KEPT: &str = "promise: stored\nsteps:\n- join: a\n";
const BROKEN: &str = "promise: owner-accepted\nsteps:\n- join: a\n- join: b\n";
const STALE_LIST: &str = "- {trace: fencing/late-commit-after-second-revocation, step: 1, message: m, reason: r}\n";
const CONTROL: &str = include_str!("../../../fixtures/written/consumer/fetch/position-inside-a-batch.yaml");
const SCENARIO: &str = "id: group/mine\ntitle: Mine\nsteps:\n- restart\n";

struct Row {
    /// The command, in which `DIR` stands for the folder and `FLAGS` for the further flags.
    command: &'static str,
    /// The file that decides the result.
    input: &'static str,
    exit: i32,
}

const TABLE: [Row; 14] = [
    Row { command: "replay DIR FLAGS", input: TRACE, exit: 0 },
    Row { command: "replay DIR FLAGS --variant assignment-epoch-owned", input: TRACE, exit: 1 },
    Row { command: "replay DIR FLAGS", input: "schema: 1\n", exit: 2 },
    Row { command: "replay DIR FLAGS --expect DIR/expect.yaml", input: TRACE, exit: 3 },
    Row { command: "test DIR FLAGS --saved-only --target 'python3 wrong.py' --out new/out", input: KEPT, exit: 0 },
    Row { command: "test DIR FLAGS --saved-only --target 'python3 wrong.py' --out new/out", input: BROKEN, exit: 1 },
    Row { command: "test DIR FLAGS --saved-only --target 'python3 wrong.py'", input: "steps: [nothing]\n", exit: 2 },
    Row { command: "serve --group DIR FLAGS -- ./no-such-client", input: SCENARIO, exit: 2 },
    Row { command: "serve DIR FLAGS -- python3 consumer.py", input: CONTROL, exit: 0 },
    Row { command: "serve DIR FLAGS -- python3 consumer.py repeat", input: CONTROL, exit: 1 },
    Row { command: "serve DIR FLAGS -- ./no-such-client", input: CONTROL, exit: 2 },
    Row { command: "fuzz --out DIR FLAGS --protocol fencing --count 1", input: "", exit: 0 },
    Row {
        command: "fuzz --out DIR FLAGS --protocol fencing --count 1 --target 'python3 wrong.py'",
        input: "",
        exit: 1,
    },
    Row { command: "fuzz --out DIR FLAGS --protocol compaction --target 'python3 wrong.py'", input: "", exit: 2 },
];

/// Each way to hand `input.yaml` to a command: the folder's name, the script that fills it, and further flags.
const DOORS: [(&str, &str, &str); 9] = [
    ("mine", "cp input.yaml DIR", ""),
    ("mine", "cp input.yaml DIR", "--verbose --markdown r.md"),
    ("mine", "cp input.yaml DIR", "--jobs 2"),
    ("KIP-1251", "cp input.yaml DIR", ""),
    ("build/generated/traces", "cp input.yaml DIR", ""),
    ("mine", "mkdir common && cp input.yaml common && ln -s ../common DIR/linked && ln -s . DIR/loop", ""),
    ("mine", "ln -s ../input.yaml DIR/linked.yml", ""),
    ("mine", "cp input.yaml DIR && printf '\\377' >DIR/._input.yaml && echo notes >DIR/README.md", ""),
    ("mine", "awk '{printf \"%s\\r\\n\", $0}' input.yaml >DIR/input.yaml", ""),
];

/// Returns the last line of standard output, which is empty if an error came before any result.
fn last_line(sandbox: &Sandbox, row: &Row, folder: &str, flags: &str) -> String {
    let command = row.command.replace("DIR", folder).replace("FLAGS", flags);
    sandbox.run(&format!("fencepost-conformance {command} >printed"), row.exit);
    sandbox.read("printed").lines().last().unwrap_or_default().to_owned()
}

#[test]
fn every_door_gives_the_same_failure_in_every_report() {
    assert_doors_agree(|row| row.exit == 1);
}

#[test]
#[ignore = "runs in the release pass"]
fn every_door_gives_the_same_result_in_every_report() {
    assert_doors_agree(|row| row.exit != 1);
}

/// A row that is not picked takes only the first door.
fn assert_doors_agree(is_picked: fn(&Row) -> bool) {
    let sandbox = with_mistake(COORDINATOR, ("<= member.epoch:", "== member.epoch:"));
    sandbox.write("consumer.py", include_str!("../data/naive_consumer.py"));
    for row in &TABLE {
        sandbox.write("input.yaml", row.input);
        let mut results = Vec::new();
        let doors = if is_picked(row) { &DOORS[..] } else { &DOORS[..1] };
        for &(folder, fill, flags) in doors {
            if row.command.starts_with("fuzz") && flags.contains("--jobs") {
                continue;
            }
            let context = format!("{} after `{fill}` in {folder}, with `{flags}`", row.command);
            sandbox.run(&format!("rm -rf DIR common new && mkdir -p DIR && {fill}").replace("DIR", folder), 0);
            if row.command.contains("--expect") {
                sandbox.write(&format!("{folder}/expect.yaml"), STALE_LIST);
            }
            let line = last_line(&sandbox, row, folder, &format!("{flags} --json r.json --junit r.xml"));
            let word = ["PASS", "FAIL", "ERROR", "ERROR", "ERROR"][usize::try_from(row.exit).expect("an exit code")];
            assert!(line.starts_with(word) || line.is_empty() && row.exit == 2, "{context}: {line}");
            let json: Value = serde_json::from_str(&sandbox.read("r.json")).expect("JSON");
            assert_eq!(json["exit"], row.exit, "{context}");
            let junit = sandbox.read("r.xml");
            assert_eq!(junit.contains("<failure ") || junit.contains("<error "), row.exit != 0, "{context}");
            results.push((json["totals"].clone(), junit.matches("<testcase ").count()));
            assert_eq!(results.last(), results.first(), "{context}");
        }
        if is_picked(row) {
            for flags in ["", "--format json", "--format junit", "--format markdown"] {
                last_line(&sandbox, row, "mine", flags);
            }
        }
    }
}

#[test]
fn verify_log_gives_the_same_result_through_every_door() {
    let sandbox = Sandbox::new();
    sandbox.run("cp -r kafka-logs damaged && for log in damaged/t-0/*.log; do printf damage | dd of=$log bs=1 seek=70 conv=notrunc; done", 0);
    for (logs, exit) in [("kafka-logs", 0), ("damaged", 1)] {
        sandbox.run(&format!("rm -rf linked generated && ln -s {logs} linked && cp -r {logs} generated"), 0);
        for folder in [logs, "linked", "generated"] {
            sandbox.run(&format!("fencepost-conformance verify-log {folder}"), exit);
            sandbox.run(&format!("fencepost-conformance verify-log {folder} --json new/r.json"), exit);
            let json: Value = serde_json::from_str(&sandbox.read("new/r.json")).expect("JSON");
            assert_eq!(json["exit"], exit, "{folder}");
        }
    }
}

#[test]
fn a_trace_is_played_once_from_overlapping_arguments_and_from_a_pipe() {
    let sandbox = Sandbox::new();
    sandbox.write("one.yaml", TRACE);
    sandbox.run("mkdir mine && cp one.yaml mine && ln -s mine linked", 0);
    let played = sandbox.run("fencepost-conformance replay mine mine/one.yaml linked", 0);
    assert!(played.contains("PASS  1 passed"), "{played}");
    let test = "fencepost-conformance test --target reference --compatible-with 4.4 --saved-only";
    let piped = sandbox.run(&format!("cat one.yaml | {test} /dev/stdin"), 0);
    assert_eq!(piped.lines().last(), sandbox.run(&format!("{test} one.yaml"), 0).lines().last());
}
