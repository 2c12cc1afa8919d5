//! A trace's verdict depends only on what its header states and on its steps, in `replay` as in `test --saved-only`.

use std::collections::BTreeMap;

use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::trace::Origin;
use fencepost_fixtures::{Document, corpus};
use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};
use crate::seeded::sample;

const EXPORTED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/exported-by-0.1.4");
const COORDINATOR: &str = "--target \"python3 $CRATE/drivers/python/coordinator.py\"";

fn traces(built_in: usize) -> Vec<Document> {
    let exported: Vec<_> = Reader::new().argument(EXPORTED).map(|it| it.unwrap().document).collect();
    sample(corpus::ids(), built_in).map(|id| corpus::find(id).unwrap()).chain(exported).collect()
}

/// The exit code, and the verdict of each trace.
fn verdicts(sandbox: &Sandbox, arguments: &str) -> (String, BTreeMap<String, Value>) {
    let exit = sandbox.run(&format!("fencepost-conformance {arguments} --json r.json >/dev/null 2>&1; echo $?"), 0);
    let report: Value = serde_json::from_str(&sandbox.read("r.json")).unwrap();
    let results = report["traces"].as_array().unwrap().iter();
    (exit, results.map(|it| (it["id"].as_str().unwrap().to_owned(), it["verdict"].clone())).collect())
}

fn assert_laws(traces: &[Document]) {
    let sandbox = Sandbox::new();
    sandbox.run("mkdir plain noted", 0);
    for (number, trace) in traces.iter().enumerate() {
        let name = trace.header().id.as_str().replace('/', "_");
        sandbox.write(&format!("plain/{name}.yaml"), &trace.to_yaml().unwrap());
        let mut noted = trace.clone();
        noted.header_mut().origin = Origin::Written { source: "a ticket of ours".to_owned() };
        "Our test".clone_into(&mut noted.header_mut().title);
        sandbox.write(&format!("noted/{number}.yaml"), &noted.to_yaml().unwrap());
    }
    let (exit, on_reference) = verdicts(&sandbox, "replay plain");
    assert!(exit == "0\n" && on_reference.len() == traces.len(), "{on_reference:?}");
    assert!(on_reference.values().all(|verdict| verdict == "passed"), "{on_reference:?}");

    let driver = |kind: &str| target("kafka-4.4", &json!({ "kinds": [kind] }));
    let release = format!("{} --compatible-with 4.4", driver("wire"));
    for flags in ["--target reference".to_owned(), driver("wire"), driver("state"), release] {
        let expected = verdicts(&sandbox, &format!("replay plain {flags}"));
        assert_eq!(verdicts(&sandbox, &format!("replay noted {flags}")), expected, "{flags}");
        assert_eq!(verdicts(&sandbox, &format!("test noted --saved-only {flags}")), expected, "{flags}");
    }
}

#[test]
fn neither_the_command_nor_an_origin_a_title_or_a_path_changes_a_verdict() {
    assert_laws(&traces(40));
}

#[test]
#[ignore = "runs in the release pass"]
fn the_laws_hold_for_all_built_in_traces() {
    assert_laws(&traces(usize::MAX));
}

fn text_of(id: &str) -> &'static str {
    corpus::file(id).unwrap().text
}

#[test]
fn a_skipped_file_fails_the_run_unless_it_has_the_steps_of_a_built_in_trace() {
    let (played, skipped) = (text_of("fencing/fetch/no-group"), text_of("fencing/epoch-check/equal-epoch"));
    let own = |text: &str| text.replace("\nid: fencing/", "\nid: fencing/own/");
    let timer = "- do: {advance_ms: 1}\n";
    for (files, exit) in [
        (vec![played.to_owned(), skipped.to_owned()], 0),
        (vec![played.to_owned(), own(skipped)], 2),
        (vec![format!("{}---\n{}", own(played), own(skipped))], 2),
        // The target has passed the decisive step, but cannot run the one that the user has added.
        (vec![format!("{played}{timer}")], 2),
        (vec![own(played)], 0),
    ] {
        let sandbox = Sandbox::new();
        sandbox.run("mkdir -p traces/fencing/fetch", 0);
        for (name, text) in ["fencing/fetch/no-group", "other"].iter().zip(&files) {
            sandbox.write(&format!("traces/{name}.yaml"), text);
        }
        let driver = target("kafka-4.4", &json!({ "kinds": ["wire"], "features": [] }));
        for command in ["replay traces", "test traces --saved-only"] {
            sandbox.run(&format!("fencepost-conformance {command} {driver}"), exit);
        }
    }
}

#[test]
fn only_the_history_in_its_file_replaces_a_twin() {
    let sandbox = Sandbox::new();
    let mut twin = Reader::new().argument(&format!("{EXPORTED}/fencing/kip-1251-twin.yaml")).next().unwrap().unwrap();
    sandbox.write("bare.yaml", &twin.document.to_yaml().unwrap());
    let history = json!({ "promise": "owner-accepted", "steps": [{ "join": "a" }, { "join": "b" }] });
    twin.document.header_mut().history = Some(serde_json::from_value(history).unwrap());
    sandbox.write("twin.yaml", &twin.document.to_yaml().unwrap());
    sandbox.write("wrong.py", &crate::test_command::COORDINATOR.replace("<= member.epoch:", "== member.epoch:"));
    for command in ["fencepost-conformance replay", "fencepost-conformance test --saved-only"] {
        assert_contains(&sandbox.run(&format!("{command} bare.yaml {COORDINATOR}"), 2), "KIP-1251 is undecided");
        let report = sandbox.run(&format!("{command} twin.yaml {COORDINATOR}"), 0);
        assert_contains(&report, "KIP-1251 is absent");
        assert_contains(&report, "1 passed, 0 failed, 0 known, 1 skipped");
        let wrong = format!("{command} twin.yaml --target 'python3 wrong.py'");
        assert_contains(&sandbox.run(&wrong, 1), "KIP-1251 is present");
        assert_contains(&sandbox.run(&format!("{wrong} --compatible-with 4.2"), 0), "KIP-1251 is present");
    }
}

#[test]
fn a_wrong_name_in_a_header_is_an_error_of_its_file() {
    let sandbox = Sandbox::new();
    let id = "compaction/emptied-marker-forgets-the-epoch-repaired";
    let text = corpus::find(id).unwrap().to_yaml().unwrap();
    let role = text.lines().find(|line| line.starts_with("role: ")).unwrap();
    for (header, error) in [
        ("role: twin".to_owned(), "Write `role: {twin: ID}`"),
        (format!("role: {{twin: {id}}}"), "is another trace of compaction"),
        ("role: {twin: fencing/other}".to_owned(), "is another trace of compaction"),
        (format!("{role}\nbug: KAFKA-85222"), "did you mean KAFKA-8522?"),
        (format!("{role}\nbug: KAFKA-6361"), "belongs to replication"),
    ] {
        sandbox.write("t.yaml", &text.replace(role, &header));
        for command in ["replay t.yaml", "replay - < t.yaml", "test t.yaml --saved-only --target false"] {
            assert_contains(&sandbox.run(&format!("fencepost-conformance {command}"), 2), error);
        }
    }
}
