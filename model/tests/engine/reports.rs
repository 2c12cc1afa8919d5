//! The JSON report: its schema, and the pages that `gallery` makes of it.

use std::fs;
use std::path::Path;

use fencepost_model::testing::report;
use serde_json::{Value, json};

use crate::program::Folder;
use crate::questions::{expect, read};

/// The law: a reader gets every key that the writer wrote.
pub(crate) fn assert_is_read_whole(written: &Value) {
    let mut read = report::rewritten(&written.to_string()).expect("a report");
    for key in ["generator", "checksum"] {
        read[key] = written[key].clone();
    }
    assert_eq!(&read, written);
}

#[test]
fn the_schema_is_current() {
    for (name, schema) in
        [("report.schema.json", report::schema()), ("findings.schema.json", report::findings_schema())]
    {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
        let text = format!("{schema:#}\n");
        if std::env::var_os("FENCEPOST_BLESS").is_some() {
            fs::write(&path, &text).expect("written");
        }
        assert!(fs::read_to_string(path).is_ok_and(|stored| stored == text), "{name} is stale; set FENCEPOST_BLESS=1");
    }
}

#[test]
fn the_reports_of_earlier_releases_open_whole() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("../.ci/released");
    for name in ["583cfd58/hunt.json", "cce64f4f/hunt.json", "cce64f4f/check.json", "a3898ecd/reports/check.json"] {
        let text = fs::read_to_string(released.join(name)).expect("a sample");
        let written: Value = serde_json::from_str(&text).expect("JSON");
        let read = report::rewritten(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        for (index, verdict) in written["verdicts"].as_array().expect("a list").iter().enumerate() {
            for (key, value) in verdict.as_object().expect("a verdict") {
                assert_eq!(&read["verdicts"][index][key], value, "{name}: {key}");
            }
        }
    }
}

fn index_of(report: &Value, exit_code: i32) -> String {
    let folder = Folder::new();
    fs::write(folder.0.path().join("r.json"), report.to_string()).expect("written");
    expect(&folder, "gallery --out pages r.json", exit_code, &[]);
    read(&folder, "pages/index.html")
}

#[test]
fn the_index_starts_with_the_result_and_then_the_cost() {
    let cost = json!({"configuration": "gaps/fixed/general", "harm": "Added: a stall", "events": ["A crashes"]});
    let summary = "This adds <1> bug.";
    let index = index_of(&json!({"verdicts": [], "coverage": {}, "summary": summary, "cost": cost, "exit_code": 1}), 0);
    let places = [">FAIL</b>", "This adds &lt;1&gt; bug.", "Added: a stall", "A crashes"].map(|part| index.find(part));
    assert!(places[0].is_some() && places.is_sorted(), "{index}");
}

#[test]
fn the_pages_of_an_incomplete_run_say_so() {
    let cut = json!({"verdicts": [], "coverage": {}, "cut": true, "cut_by": "interrupted", "exit_code": 4});
    assert!(index_of(&cut, 4).contains("It was cut short: interrupted."));
    assert!(index_of(&json!({"verdicts": [], "error": "no such rule", "exit_code": 2}), 2).contains("no such rule"));
}

#[test]
fn a_report_that_cannot_be_read_gets_its_reason() {
    let folder = Folder::new();
    fs::write(folder.0.path().join("cut.json"), "{\n  \"generator\": \"fencepost\",\n  \"assumptions\": [")
        .expect("written");
    fs::write(folder.0.path().join("replay.json"), r#"{"generator": "fencepost", "exit": 0}"#).expect("written");
    for (name, reason) in
        [("cut.json", "looks truncated"), ("missing.json", "No such file"), ("replay.json", "no report of `check`")]
    {
        expect(&folder, &format!("gallery --out pages {name}"), 2, &[name, reason]);
    }
}
