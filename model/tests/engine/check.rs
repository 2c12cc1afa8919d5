//! `check` on the toy protocol.

use std::path::Path;

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::protocol::Walks;
use fencepost_model::testing::Matrix;
use fencepost_model::testing::check::{Answer, CheckError, Checked, Options, check};
use fencepost_registry::Registry;

use crate::toy::registry;

fn options(directory: &Path) -> Options {
    Options {
        all: true,
        threads: 2,
        bless: false,
        matrix: directory.to_owned(),
        limits: Limits::default(),
        spread: None,
    }
}

fn run(options: &Options) -> Result<Checked, CheckError> {
    check(&registry(), &[], options)
}

/// Returns a directory with an up-to-date matrix for the toy protocol.
fn blessed() -> tempfile::TempDir {
    let directory = tempfile::tempdir().expect("a directory");
    let checked = run(&Options { bless: true, ..options(directory.path()) }).expect("blessed");
    assert_eq!(checked.exit_code, 0, "{checked:?}");
    directory
}

fn edit(directory: &Path, edit: impl FnOnce(&mut Matrix)) {
    let mut matrix = Matrix::read(directory, "toy").expect("a matrix");
    edit(&mut matrix);
    matrix.write(directory, "toy").expect("written");
}

#[test]
fn what_was_blessed_is_as_expected() {
    let directory = blessed();
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 0, "{}", checked.table);
    insta::assert_snapshot!(checked.table);
}

#[test]
fn the_matrix_of_the_toy_says_what_the_rules_say() {
    let directory = blessed();
    let matrix = Matrix::read(directory.path(), "toy").expect("a matrix");
    let careless = matrix.row("toy/careless/one-ask").expect("a row");
    // In the toy protocol, two grants of the ticket take two requests and two deliveries. Two holders need both
    // responses to be delivered too.
    assert_eq!(careless.fails.get("T2"), Some(&4));
    assert_eq!(careless.fails.get("T1"), Some(&6));
    assert!(matrix.row("toy/polite/one-ask").expect("a row").fails.is_empty());
    // The correct toy variant (`polite`) fails only the liveness property (L1), because a lost message can keep the
    // ticket from returning.
    assert_eq!(matrix.row("toy/polite/lossy").expect("a row").fails.keys().collect::<Vec<_>>(), ["L1"]);
    insta::assert_snapshot!(std::fs::read_to_string(Matrix::file(directory.path(), "toy")).expect("a file"));
}

#[test]
fn the_number_of_threads_changes_nothing() {
    let directory = blessed();
    let one = run(&Options { threads: 1, ..options(directory.path()) }).expect("checked");
    let four = run(&Options { threads: 4, ..options(directory.path()) }).expect("checked");
    assert_eq!(one.table, four.table);
}

#[test]
fn a_smaller_state_space_is_a_failure() {
    let directory = blessed();
    edit(directory.path(), |matrix| matrix.rows[0].unique += 1);
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 1);
    let wrong: Vec<_> = checked.report.verdicts.iter().filter(|verdict| !verdict.as_expected).collect();
    assert_eq!(wrong.len(), 1);
    assert!(wrong[0].differences[0].contains("unique states instead of"), "{:?}", wrong[0].differences);
}

#[test]
fn the_matrix_pins_random_walks_and_their_seed() {
    let directory = blessed();
    let matrix = Matrix::read(directory.path(), "toy").expect("a matrix");
    let row = matrix.row("toy/careless/walks").expect("a row");
    let walks = row.simulated.expect("walks");
    assert_eq!((walks.seed, walks.number), (7, 20));
    // Each walk generates its initial state and at most one state per step.
    assert!(row.unique <= row.generated && row.generated <= walks.number * (walks.steps + 1));
    // A random walk cannot find a shorter violation than the exhaustive search.
    let shortest = &matrix.row("toy/careless/one-ask").expect("a row").fails;
    assert!(row.fails["T2"] >= shortest["T2"]);
    let checked = run(&options(directory.path())).expect("checked");
    assert!(checked.table.contains("simulated: 20 walks, seed 7"), "{}", checked.table);

    edit(directory.path(), |matrix| {
        let row = matrix.rows.iter_mut().find(|row| row.simulated.is_some()).expect("a row");
        row.simulated = row.simulated.map(|walks| Walks { seed: 8, ..walks });
    });
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 1);
    assert!(checked.table.contains("the matrix has other walks"), "{}", checked.table);
}

#[test]
fn a_violation_that_nobody_expects_is_told_in_steps() {
    let directory = blessed();
    edit(directory.path(), |matrix| {
        let row = matrix.rows.iter_mut().find(|row| row.configuration == "toy/careless/one-ask").expect("a row");
        row.fails.remove("T1");
    });
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 1);
    insta::assert_snapshot!(checked.table);
}

#[test]
fn a_missing_violation_or_a_changed_length_is_a_failure() {
    let directory = blessed();
    edit(directory.path(), |matrix| {
        matrix.rows[0].fails.insert("T1".to_owned(), 6);
        matrix.rows[1].fails.insert("T1".to_owned(), 5);
    });
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 1);
    let found = |configuration: &str| {
        let mut verdicts = checked.report.verdicts.iter();
        let verdict = verdicts.find(|verdict| verdict.configuration == configuration && verdict.property == "T1");
        verdict.map(|verdict| (verdict.expected, verdict.found))
    };
    assert_eq!(found("toy/polite/one-ask"), Some((Answer::FailsIn(6), Answer::Holds)));
    assert_eq!(found("toy/careless/one-ask"), Some((Answer::FailsIn(5), Answer::FailsIn(6))));
}

#[test]
fn a_stale_matrix_exits_with_3() {
    let directory = blessed();
    edit(directory.path(), |matrix| {
        matrix.rows[0].configuration = "toy/gone/one-ask".to_owned();
        matrix.rows[1].fails.insert("T9".to_owned(), 1);
    });
    let checked = run(&options(directory.path())).expect("checked");
    assert_eq!(checked.exit_code, 3);
    assert_eq!(checked.report.stale.len(), 3, "{:?}", checked.report.stale);
}

#[test]
fn a_run_cut_short_exits_with_4_even_if_the_matrix_is_stale() {
    let directory = blessed();
    edit(directory.path(), |matrix| matrix.rows[0].configuration = "toy/gone/one-ask".to_owned());
    let limits = Limits { states: Some(10), ..Limits::default() };
    let checked = run(&Options { limits, ..options(directory.path()) }).expect("checked");
    assert_eq!(checked.exit_code, 4);
    assert!(checked.report.verdicts.iter().any(|verdict| verdict.found == Answer::Cut(StopReason::States)));
    assert!(checked.table.contains("CUT SHORT"));
}

#[test]
fn unreached_labels_and_antecedents_fail_the_check() {
    let directory = tempfile::tempdir().expect("a directory");
    let registry = Registry::default().with::<crate::toy::DeadToy>();
    let checked = check(&registry, &[], &Options { bless: true, ..options(directory.path()) }).expect("blessed");
    // `--bless` does not accept a coverage label or property precondition that even `check --all` never reaches.
    assert_eq!(checked.exit_code, 1);
    let messages: Vec<_> = checked.report.dead.iter().map(|dead| dead.message.as_str()).collect();
    assert_eq!(
        messages,
        ["dead-toy: no step of any configuration has the label `pigs fly`", "dead-toy: no configuration exercises T4"]
    );
    let smoke = check(&registry, &[], &Options { all: false, ..options(directory.path()) }).expect("checked");
    assert_eq!(smoke.exit_code, 0, "the matrix says that a smoke run does not reach them");
    let mut matrix = Matrix::read(directory.path(), "dead-toy").expect("a matrix");
    matrix.labels_beyond_smoke.clear();
    matrix.write(directory.path(), "dead-toy").expect("written");
    let smoke = check(&registry, &[], &Options { all: false, ..options(directory.path()) }).expect("checked");
    assert_eq!(smoke.exit_code, 1);
}

#[test]
fn a_filtered_or_incomplete_run_cannot_be_blessed() {
    let directory = blessed();
    let result =
        check(&registry(), &["toy/polite/*".to_owned()], &Options { bless: true, ..options(directory.path()) });
    assert!(matches!(result, Err(CheckError::BlessFiltered)));
    let limits = Limits { states: Some(10), ..Limits::default() };
    let result = run(&Options { limits, bless: true, ..options(directory.path()) });
    assert!(matches!(result, Err(CheckError::BlessRefused(_))));
}

#[test]
fn blessing_the_smoke_run_keeps_the_rows_of_the_full_run() {
    let directory = blessed();
    edit(directory.path(), |matrix| matrix.rows[0].unique = 1);
    let checked = run(&Options { all: false, bless: true, ..options(directory.path()) }).expect("blessed");
    assert_eq!(checked.report.blessed.len(), 1);
    assert_eq!(run(&options(directory.path())).expect("checked").exit_code, 0);
}

#[test]
fn a_filter_runs_only_the_matching_configurations() {
    let directory = blessed();
    let names = |globs: &[&str], all: bool| {
        let globs: Vec<_> = globs.iter().map(|glob| (*glob).to_owned()).collect();
        let checked = check(&registry(), &globs, &Options { all, ..options(directory.path()) })?;
        assert_eq!(checked.exit_code, 0, "{}", checked.table);
        let mut names: Vec<_> = checked.report.verdicts.into_iter().map(|verdict| verdict.configuration).collect();
        names.dedup();
        Ok::<_, CheckError>(names)
    };
    assert_eq!(names(&["toy/careless"], false).expect("checked"), ["toy/careless/one-ask"]);
    assert_eq!(names(&["*/polite/*"], false).expect("checked"), ["toy/polite/one-ask", "toy/polite/lossy"]);
    assert_eq!(names(&["toy/polite/three-asks"], false).expect("checked"), ["toy/polite/three-asks"]);
    assert!(matches!(names(&["*three-asks"], false), Err(CheckError::OnlyFull(_))));
    assert!(matches!(names(&["toy/careless", "*three-asks"], false), Err(CheckError::OnlyFull(_))));
    let error = names(&["toy/polit/one-ask"], false).expect_err("no such name");
    assert!(error.to_string().contains("did you mean toy/polite/one-ask"), "{error}");
}

#[test]
fn the_report_is_written_as_json() {
    let directory = blessed();
    edit(directory.path(), |matrix| {
        matrix.rows[1].fails.remove("T1");
    });
    let checked = run(&options(directory.path())).expect("checked");
    let json = serde_json::to_value(&checked.report).expect("json");
    let verdicts = json["verdicts"].as_array().expect("a list");
    let wrong: Vec<_> = verdicts.iter().filter(|verdict| verdict["as_expected"] == false).collect();
    assert_eq!(wrong.len(), 1, "{json:#}");
    assert_eq!(wrong[0]["configuration"], "toy/careless/one-ask");
    assert_eq!(wrong[0]["expected"], "holds");
    assert_eq!(wrong[0]["found"], serde_json::json!({ "fails-in": 6 }));
    assert_eq!(wrong[0]["steps"].as_array().map(Vec::len), Some(6));
}

#[test]
fn a_matrix_syntax_error_names_the_file_and_the_key() {
    let directory = blessed();
    let file = Matrix::file(directory.path(), "toy");
    std::fs::write(&file, "rows:\n- configuration: toy/polite/one-ask\n  uniqe: 3\n").expect("written");
    let error = run(&options(directory.path())).expect_err("a misspelled key").to_string();
    assert!(error.contains("toy.yaml:") && error.contains("uniqe"), "{error}");
}
