//! A user's own bounds, rules and expected verdicts.

use std::fs;
use std::path::Path;

use crate::program::Folder;

const BUGGY: &str = "consumer/kip-320/lost-suffix";
const FIXED: &str = "consumer/strict/lost-suffix";

#[track_caller]
pub(crate) fn expect(folder: &Folder, arguments: &str, code: i32, parts: &[&str]) -> String {
    let (found, text) = folder.run(arguments);
    assert!(found == code && parts.iter().all(|part| text.contains(part)), "{arguments}: exit {found}\n{text}");
    text
}

pub(crate) fn read(folder: &Folder, name: &str) -> String {
    fs::read_to_string(folder.0.path().join(name)).expect("a file")
}

#[test]
fn a_violation_fails_an_own_check_and_its_commands_work() {
    let folder = Folder::new();
    expect(&folder, &format!("check {BUGGY}"), 0, &[]);
    let text = expect(
        &folder,
        &format!("check {BUGGY} --set metadata=3 --junit j --markdown m"),
        1,
        &["explore consumer/kip-320/lost-suffix:metadata=3"],
    );
    assert!(read(&folder, "j").contains("<failure message=\"truncation-reported (P5-told) fails in 11"));
    assert!(read(&folder, "m").starts_with("## Model check: FAILED"));
    let save = text.lines().find_map(|line| line.strip_prefix("Save it:      fencepost-model ")).expect("a command");
    expect(&folder, save, 0, &[]);
    assert!(read(&folder, "truncation-reported.yaml").contains(":metadata=3"));
    expect(&folder, "show truncation-reported.yaml", 0, &["11 steps"]);
}

#[test]
fn a_pass_states_its_bounds_and_what_was_not_exercised() {
    let parts = ["No violation in all", "reset=none", "Not exercised:"];
    expect(&Folder::new(), "check consumer/fixed/lost-suffix --set auto.offset.reset=none -v", 0, &parts);
}

#[test]
fn a_bound_for_a_broker_that_does_not_exist_is_refused() {
    let (folder, replication) = (Folder::new(), "replication/kafka-4.4/lost-message");
    for (base, key, value) in
        [(FIXED, "follows", "0,0,1"), (replication, "crashes", "0,0,1"), (replication, "moves", "C")]
    {
        let error = format!("{key} includes broker C, which does not exist with brokers=2");
        expect(&folder, &format!("check {base} --set {key}={value}"), 2, &[&error]);
    }
    expect(&folder, &format!("check {replication} --set crashes=1 --print-config"), 0, &[]);
    expect(&folder, &format!("check {replication} --set crashes=0,0,1 --set brokers=3 --print-config"), 0, &[]);
}

#[test]
fn changed_bounds_give_the_states_of_the_registered_configuration_that_has_them() {
    let folder = Folder::new();
    expect(&folder, &format!("check {FIXED}-no-policy --json r.json"), 0, &[]);
    let registered = folder.report()["unique"].clone();
    expect(&folder, &format!("check {FIXED}-no-policy --print-config > c.yaml"), 0, &[]);
    let file = read(&folder, "c.yaml").replace(&format!("{FIXED}-no-policy"), BUGGY);
    fs::write(folder.0.path().join("c.yaml"), file + "  untested: [classic_seek, confirmation, topic]\n")
        .expect("written");
    for flags in ["", "--workers 2"] {
        // The file has all rules of the fixed variant, so the configuration takes that variant's name.
        expect(
            &folder,
            &format!("check --config c.yaml --format table --json r.json {flags}"),
            0,
            &["lost-suffix:reset=none"],
        );
        assert_eq!(folder.report()["unique"], registered);
    }
}

#[test]
fn expected_verdicts_are_compared_in_both_directions() {
    let folder = Folder::new();
    for (verdicts, code, part) in [
        ("p5-TOLD: fails in 11", 0, "All as expected"),
        ("p5-told: fails in 12", 1, "expected: fails in 12"),
        ("p5-told: holds", 1, "fails in 11 steps"),
        ("p5-told: fails, no-record-skipped: fails", 1, "found \"holds\""),
        ("p5-told: fails, no-hanging-transaction: holds", 1, "found \"not exercised\""),
        ("p5-told: fails, states: 3", 1, "states instead of 3"),
        ("p5-told: maybe", 2, "c.yaml: expect.p5-told"),
        ("no-zombie-read: holds", 2, "duplicate key"),
    ] {
        let file = format!("configuration: {BUGGY}\nexpect: {{no-zombie-read: fails, {verdicts}}}");
        fs::write(folder.0.path().join("c.yaml"), file).expect("written");
        expect(&folder, "check --config c.yaml", code, &[part]);
    }
}

#[test]
fn a_mistake_is_refused_with_its_remedy() {
    let folder = Folder::new();
    let fencing = "fencing/kafka-4.4/two-members-two-targets";
    for (arguments, part) in [
        (format!("check {fencing} --set comits=2"), "did you mean commits"),
        (format!("show {fencing} --set members=258"), "allowed: 1 to 3"),
        (format!("simulate {fencing} --set restarts=2"), "is 6; allowed: 1 to 4"),
        (format!("explore {fencing} --set commit_check=strict"), "use --rule"),
        (format!("check {fencing} --rule commit_check=lax"), "allowed: none, strict"),
        (
            format!("check {fencing} --rule election=longest-log"),
            "The rules are assignment_delay, assignor_offload, client, ",
        ),
        (format!("check {fencing} --bless --matrix m"), "remove the filter"),
        ("check fencing/kafka-4.4+marker-win/fetch".to_owned(), "did you mean marker-wins"),
        (format!("check {fencing}:walks=1,0,0"), "at least 1 step"),
        (format!("audit {fencing} --states 0"), "invalid value"),
        ("check fencing --set commits=2".to_owned(), "full name"),
        ("check compaction/kafka-4.4/expiry --set truncations=1".to_owned(), "requires snapshots=true"),
        ("properties fenceing".to_owned(), "did you mean fencing"),
    ] {
        expect(&folder, &arguments, 2, &[part]);
    }
}

#[test]
fn a_limit_reports_a_depth_that_hides_no_violation_and_suggests_walks() {
    let folder = Folder::new();
    for limit in [30, 100, 300] {
        expect(
            &folder,
            &format!("check {BUGGY} --state-limit {limit} --json r.json --junit j"),
            4,
            &["complete up to depth", "--walks"],
        );
        let verdicts = &folder.report()["verdicts"];
        assert_eq!(verdicts[0]["complete_depth"].as_u64() >= Some(11), verdicts[1]["path"].is_string());
        assert!(read(&folder, "j").contains("<error"));
    }
    expect(&folder, &format!("check {FIXED} --walks 20 --seed 3 -v"), 0, &["20 random walks", "Not violated"]);
}

#[test]
fn the_summary_starts_with_what_is_unexpected() {
    let folder = Folder::new();
    let text =
        expect(&folder, "check 'consumer/*/lost-suffix' --matrix none --format summary --junit j 2>/dev/null", 3, &[]);
    assert!(
        text.starts_with("UNEXPECTED") && text.lines().count() <= 50 && text.lines().all(|line| line.len() <= 100),
        "{text}"
    );
    assert!(read(&folder, "j").contains("the matrix is stale"));
}

/// Set `FENCEPOST_BLESS` to regenerate the stored schema and index instead of comparing them.
#[test]
fn the_generated_schema_and_index_are_current() {
    let folder = Folder::new();
    let output = |arguments| expect(&folder, arguments, 0, &[]);
    let index = format!(
        "# Properties and variants\n\nGenerated by `fencepost-model properties --markdown` and `variants --markdown`.\n\n## Properties\n\n{}\n## Variants\n\n{}",
        output("properties --markdown"),
        output("variants --markdown")
    );
    let stored_index = "tests/engine/snapshots/properties.txt";
    for (file, text) in [("config.schema.json", output("check --print-schema")), (stored_index, index)] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
        if std::env::var_os("FENCEPOST_BLESS").is_some() {
            fs::write(&path, &text).expect("written");
        }
        assert!(fs::read_to_string(path).is_ok_and(|stored| stored == text), "{file} is stale; set FENCEPOST_BLESS=1");
    }
}

#[test]
fn a_repeated_key_is_reported_at_its_second_line() {
    let folder = Folder::new();
    for (text, place) in
        [("set: {}\nunconditional: true\nset: {}", "q.yaml:4:1"), ("set:\n  a: 1\n  a: 2", "q.yaml:4:3")]
    {
        fs::write(folder.0.path().join("q.yaml"), format!("configuration: fencing/fixed/starter-2\n{text}"))
            .expect("written");
        expect(&folder, "check q.yaml", 2, &[place]);
    }
}

#[test]
fn a_flag_that_has_no_effect_or_a_further_one_is_reported() {
    let folder = Folder::new();
    expect(
        &folder,
        "findings --set remote.storage.enable=false",
        0,
        &["rules out no finding", "remote.log.storage.system"],
    );
    expect(&folder, "gallery --out g 'consumer/kip-320/*' --set reset=none", 2, &["not a glob"]);
    let undone = "check replication/4.4/fast-fail-over --rule KIP-279=undone --format summary";
    expect(&folder, undone, 1, &["also weakens the fix of KIP-320"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_kips_table_in_other_bounds_names_what_fails_and_what_tests_nothing() {
    let parts =
        ["only other properties fail: delete-retention-honoured", "TESTED by compaction/segment-mtime/rounds-recur"];
    let text = expect(&Folder::new(), "check KIP-534 --set delete.retention.ms=0", 2, &parts);
    assert!(!text.contains("Nothing failed"), "{text}");
}

#[test]
fn a_printed_file_that_a_limit_has_left_incomplete_gets_a_warning() {
    let command = "check compaction/kafka-4.4/reader-and-crash --print-config --state-limit 1000";
    expect(&Folder::new(), command, 0, &["the file does not expect it to fail"]);
}

/// The path of a saved test in a command's output. Its name ends with a hash.
pub(crate) fn saved_path<'a>(output: &'a str, start: &str) -> &'a str {
    let word = output.split_whitespace().find(|word| word.starts_with(start));
    word.unwrap_or_else(|| panic!("no {start} in {output}")).trim_end_matches('.')
}
