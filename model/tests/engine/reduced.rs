//! The states that a check leaves out. The default check pins a row's reduced count, and `--all` its full one.

use std::path::Path;

use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::protocol::Tier;
use fencepost_engine::survey::Request;
use fencepost_model::testing::check::violated_by_stored_paths;
use fencepost_model::testing::{Matrix, Row};
use fencepost_registry::Registry;
use serde_json::Value;

use crate::program::Folder;

const NAME: &str = "fencing/kafka-4.4/three-members-one-target";

fn shipped(protocol: &str) -> Matrix {
    Matrix::read(Path::new("matrix"), protocol).expect("a matrix")
}

fn row() -> Row {
    shipped("fencing").row(NAME).expect("a row").clone()
}

/// Checks [`NAME`] against a matrix with this row. Returns the exit code and the summary.
fn check(row: &Row, flags: &str) -> (i32, Value) {
    let folder = Folder::new();
    let mut matrix = shipped("fencing");
    matrix.rows.iter_mut().filter(|old| old.configuration == NAME).for_each(|old| old.clone_from(row));
    matrix.write(&folder.0.path().join("matrix"), "fencing").expect("written");
    for entry in Registry::shipped().protocols.iter().filter(|entry| entry.name != "fencing") {
        let file = |directory: &Path| Matrix::file(directory, entry.name);
        std::fs::copy(file(Path::new("matrix")), file(&folder.0.path().join("matrix"))).expect("copied");
    }
    let (code, _) = folder.run(&format!("check {NAME} --matrix matrix --json r.json {flags}"));
    (code, folder.report()["verdicts"][0].clone())
}

#[test]
fn only_the_default_check_takes_the_reduced_search() {
    let row = row();
    let reduced = row.reduced.expect("this row has both counts").unique;
    assert!(reduced < row.unique);
    for (flags, states) in [("", reduced), ("--all", row.unique), ("--engine fencepost", row.unique)] {
        let (code, summary) = check(&row, flags);
        assert_eq!((code, summary["unique"].as_u64()), (0, Some(states)), "{flags}");
    }
}

#[test]
fn each_search_fails_for_another_count_of_its_own() {
    let mut wrong = row();
    wrong.reduced.as_mut().expect("this row has both counts").unique += 1;
    assert_eq!(check(&wrong, "").0, 1);
    assert_eq!(check(&Row { unique: wrong.unique + 1, ..row() }, "--all").0, 1);
}

#[test]
fn a_row_with_only_full_counts_gets_the_full_search() {
    let (code, summary) = check(&Row { reduced: None, ..row() }, "");
    assert_eq!((code, summary["unique"].as_u64()), (0, Some(row().unique)));
}

#[test]
fn the_stored_paths_show_that_a_larger_column_fails_only_before_its_fix() {
    let registry = Registry::shipped();
    for (variant, fails) in [("high-watermark", true), ("fixed", false)] {
        let name = format!("replication/{variant}/lost-message:brokers=3:min_isr=2");
        let column = registry.resolve(&name).expect("a valid name");
        let row = 1 << column.find_property("no-acked-record-lost").expect("a property");
        let found = violated_by_stored_paths(&registry, column.as_ref(), row, &Limits::default());
        assert_eq!(found == row, fails, "{name}");
    }
}

/// The default check does not run these rows, and `--all` compares their full counts.
#[test]
#[ignore = "runs in the release pass"]
fn the_large_rows_have_their_reduced_counts() {
    let limits = Limits::default();
    let mut compared = 0;
    for entry in Registry::shipped().protocols {
        let matrix = shipped(entry.name);
        for instance in entry.instances.iter().filter(|instance| instance.tier() == Tier::Full) {
            let name = instance.name();
            let Some(pinned) = matrix.row(name).expect(name).reduced else { continue };
            let request = Request { forgets: true, ..Request::new(&limits, &Silent) };
            let found = instance.state_space().expect(name).survey(&request).counted().progress;
            assert_eq!((found.unique, found.generated), (pinned.unique, pinned.generated), "{name}");
            compared += 1;
        }
    }
    assert!(compared > 0);
}
