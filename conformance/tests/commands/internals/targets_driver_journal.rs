//! Tests of `targets::driver::journal`.

use std::collections::BTreeSet;

use fencepost_conformance::testing::targets::Journal;

#[test]
fn a_skipped_command_is_named_by_its_operation() {
    let journal = Journal::default();
    journal.note_skipped(r#"{"cmd":"reset","configure":{}}"#);
    journal.note_skipped(r#"{"cmd":"step","do":{"at":"A","do":{"crash":{}}}}"#);
    journal.note_skipped(r#"{"cmd":"step","do":{"clock_ms":5}}"#);
    journal.note_skipped(r#"{"cmd":"step","given":{},"call":{"validate_commit":{}}}"#);
    let names = ["clock_ms", "crash", "reset", "validate_commit"].map(str::to_owned);
    assert_eq!(journal.skipped(), BTreeSet::from(names));
}
