//! Tests expectation lists: an entry that does not match its result exactly is reported as stale, with its line.

use std::path::Path;

use fencepost_conformance::replayer::{Difference, Failure, Verdict};
use fencepost_conformance::target::Place;
use fencepost_conformance::testing::replay::{Checked, Expectations, Mismatch, Source, TraceResult};
use fencepost_fixtures::Protocol;

const LIST: &str = "\
- trace: fencing/late-commit
  step: '7'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The fast path does not look at ownership.
  link: docs/findings/h1.md
";

fn result(id: &str, verdict: Verdict) -> TraceResult {
    TraceResult::new(&id.parse().expect("an id"), "", Protocol::Fencing, Source::Trace, verdict.into())
}

fn failed(at: Place, got: &str) -> Verdict {
    let [part, expected, own] = ["answer", "error STALE_MEMBER_EPOCH", got].map(str::to_owned);
    let differences = vec![Difference { part, expected, got: own }];
    Failure::new(at, 7, String::new(), differences, Mismatch::Check(got.to_owned()).into()).into()
}

fn list(text: &str) -> Expectations {
    Expectations::parse(Path::new("kafka.yaml"), text).expect("a list")
}

fn check(text: &str, results: &[TraceResult]) -> Checked {
    list(text).check(&results.iter().collect::<Vec<_>>(), &[], false)
}

fn stale(text: &str, result: TraceResult) -> String {
    let checked = check(text, &[result]);
    assert_eq!(checked.stale.len(), 1, "{checked:?}");
    checked.stale.concat()
}

#[test]
fn a_trace_that_fails_as_listed_is_not_stale() {
    let checked = check(LIST, &[result("fencing/late-commit", failed(Place::step(7), "committed t-1"))]);
    assert_eq!(checked.stale, Vec::<String>::new());
    assert_eq!(checked.listed.len(), 1);
}

#[test]
fn a_listed_trace_that_passes_is_stale_with_its_line() {
    let says = stale(LIST, result("fencing/late-commit", Verdict::Passed));
    assert_eq!(says, "kafka.yaml:1: fencing/late-commit passes");
    let says = stale(&LIST.replace("late-commit", "*"), result("fencing/late-commit", Verdict::Passed));
    assert_eq!(says, "kafka.yaml:1: fencing/*: fencing/late-commit passes");
}

#[test]
fn a_listed_trace_that_fails_at_another_step_is_stale() {
    let says = stale(LIST, result("fencing/late-commit", failed(Place::within(6, 2), "committed t-1")));
    assert!(says.contains("fails at step 6.2, not at 7"), "{says}");
}

#[test]
fn a_listed_trace_that_fails_with_another_message_is_stale() {
    let says = stale(LIST, result("fencing/late-commit", failed(Place::step(7), "error UNKNOWN_MEMBER_ID")));
    assert!(says.contains("fails differently: answer: expected error STALE_MEMBER_EPOCH, got error UNKNOWN"), "{says}");
}

#[test]
fn an_entry_that_names_no_trace_is_stale() {
    let says = stale(LIST, result("fencing/another", Verdict::Passed));
    assert!(says.contains("there is no such trace"), "{says}");
}

#[test]
fn an_entry_outside_a_filtered_run_is_ignored() {
    let results = [result("fencing/another", Verdict::Passed)];
    let checked = list(LIST).check(&results.iter().collect::<Vec<_>>(), &[], true);
    assert_eq!(checked, Checked::default());
}

#[test]
fn a_listed_trace_that_was_not_compared_is_stale() {
    let says = stale(LIST, result("fencing/late-commit", Verdict::Inconclusive("no timers".into())));
    assert!(says.contains("could not be compared: no timers"), "{says}");
}

#[test]
fn the_second_entry_is_named_by_its_own_line() {
    let text = format!("# Deviations\n{LIST}{}", LIST.replace("late-commit", "later-commit"));
    let results = [
        result("fencing/late-commit", failed(Place::step(7), "committed t-1")),
        result("fencing/later-commit", Verdict::Passed),
    ];
    let checked = check(&text, &results);
    assert_eq!(checked.stale, ["kafka.yaml:7: fencing/later-commit passes"]);
}

#[test]
fn a_wildcard_may_match_at_most_20_traces() {
    let text = LIST.replace("fencing/late-commit", "fencing/*");
    let result = |number: usize| result(&format!("fencing/t{number}"), failed(Place::step(7), "committed t-1"));
    let few: Vec<TraceResult> = (0..20).map(result).collect();
    assert_eq!(check(&text, &few).stale, Vec::<String>::new());
    let many: Vec<TraceResult> = (0..21).map(result).collect();
    assert!(check(&text, &many).stale.concat().contains("matches 21 traces, and a wildcard may match 20"));
}

#[test]
fn an_updated_list_asks_for_the_reason_of_each_new_or_changed_entry() {
    let results = [
        result("fencing/late-commit", failed(Place::step(6), "committed t-1")),
        result("fencing/new", failed(Place::step(2), "committed t-0")),
        result("fencing/right", Verdict::Passed),
    ];
    let results: Vec<&TraceResult> = results.iter().collect();
    let updated = list(LIST).with_entries_for(&results, false);
    assert_eq!(updated.entries().count(), 2);
    let changed = updated.index().get(&results[0].id).expect("it fails");
    assert_eq!(changed.step, "6");
    let checked = updated.check(&results, &[], false);
    assert_eq!(checked.listed.len(), 2);
    assert_eq!(checked.stale, ["late-commit", "new"].map(|id| format!("kafka.yaml: fencing/{id}: no reason is given")));
}

#[test]
fn a_list_with_an_unknown_field_is_refused() {
    let text = LIST.replace("reason:", "because:");
    let error = Expectations::parse(Path::new("kafka.yaml"), &text).expect_err("not a list");
    assert!(error.to_string().contains("because"), "{error}");
}

#[test]
fn an_empty_file_is_an_empty_list() {
    assert_eq!(list("").entries().count(), 0);
    assert_eq!(list("# nothing deviates\n").entries().count(), 0);
}

/// The text of a list after an update.
fn rewritten(text: &str, results: &[TraceResult]) -> String {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let list = Expectations::parse(file.path(), text).expect("a list");
    list.with_entries_for(&results.iter().collect::<Vec<_>>(), false).write().expect("a writable file");
    std::fs::read_to_string(file.path()).expect("a readable file")
}

#[test]
fn an_update_keeps_the_entries_of_traces_that_were_not_compared() {
    assert_eq!(rewritten(LIST, &[]), LIST);
    assert_eq!(rewritten(LIST, &[result("fencing/late-commit", Verdict::Inconclusive(String::new().into()))]), LIST);
}

#[test]
fn an_update_keeps_the_comments_of_changed_and_removed_entries() {
    let text = "# head\n- trace: fencing/a # one\n  step: 1\n  # two\n  message: m\n  reason: 'bug #1' # three\n# tail";
    assert_eq!(rewritten(text, &[result("fencing/a", Verdict::Passed)]), "# head\n# one\n# two\n# three\n# tail\n");
    let changed = rewritten(text, &[result("fencing/a", failed(Place::step(2), "x"))]);
    assert!(changed.starts_with("# head\n# one\n# two\n# three\n# tail\n- trace: fencing/a\n"), "{changed}");
    assert!(changed.ends_with("reason: not explained yet\n"), "{changed}");
}

#[test]
fn an_update_handles_any_yaml_style() {
    let a = "{trace: fencing/a, step: 1, message: m, reason: &shared why}";
    let b = "{trace: fencing/b, step: 1, message: m, reason: *shared}";
    for text in [format!("# c\n[{a}, {b}]"), format!("--- # c\r\n  - {a}\r\n  - {b}\r\n...\r\n")] {
        let updated = rewritten(&text, &[result("fencing/a", Verdict::Passed)]);
        assert_eq!(updated, "# c\n- trace: fencing/b\n  step: '1'\n  message: m\n  reason: why\n");
    }
}

#[test]
fn an_update_splits_a_wildcard_that_no_longer_fits() {
    let results =
        [result("fencing/late-commit", failed(Place::step(7), "committed t-1")), result("fencing/a", Verdict::Passed)];
    assert_eq!(rewritten(&LIST.replace("late-commit", "*"), &results), LIST);
}

#[test]
fn a_deeply_nested_list_is_refused() {
    for nesting in ["[", "- "] {
        let error = Expectations::parse(Path::new("deep.yaml"), &nesting.repeat(200_000)).expect_err("too deep");
        assert!(error.to_string().contains("nested deeper"), "{error}");
    }
}

#[test]
fn a_list_is_read_with_any_line_ending() {
    let text = format!("# head\n{LIST}");
    for ending in ["\r\n", "\r"] {
        assert_eq!(list(&text.replace('\n', ending)), list(&text));
    }
}
