//! `export` and `export --check` on the toy protocol.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use fencepost_engine::limits::Limits;
use fencepost_fixtures::trace::Origin;
use fencepost_fixtures::{Document, reader};
use fencepost_model::testing::export::{self, ExportError, Options, Report};
use fencepost_model::testing::export::{Prove, verify};
use fencepost_registry::Registry;

use crate::toy::registry;

fn options(directory: &Path) -> Options {
    Options {
        globs: Vec::new(),
        directory: directory.join("generated"),
        goals: directory.join("goals"),
        threads: 2,
        limits: Limits::default(),
    }
}

fn exported() -> tempfile::TempDir {
    let directory = tempfile::tempdir().expect("a directory");
    let report = export::export(&registry(), &options(directory.path())).expect("exported");
    assert_eq!(report.conclusion(false).exit_code(), 0, "{report:?}");
    directory
}

fn check(directory: &Path) -> Report {
    verify(&registry(), &options(directory), Prove::All).expect("checked")
}

fn trace(directory: &Path, name: &str) -> std::path::PathBuf {
    directory.join("generated/fencing/toy").join(format!("{name}.yaml"))
}

fn read(directory: &Path, name: &str) -> Document {
    let text = fs::read_to_string(trace(directory, name)).expect("a file");
    reader::document(&text).expect("a trace")
}

#[test]
fn a_fresh_export_passes_the_check_and_is_reproducible() {
    let directory = exported();
    let report = check(directory.path());
    assert_eq!(report.conclusion(false).exit_code(), 0, "{report:?}");
    // Four traces are written: `two-holders`, its fixed counterpart (twin), `given-back` and `refused`. `granted` is
    // omitted, because it is a prefix of the last two.
    assert_eq!((report.traces, report.contained, report.proved), (4, 1, 4));
    let again = export::export(&registry(), &options(directory.path())).expect("exported");
    assert_eq!(again.changes, Vec::<String>::new(), "an unchanged model changes no byte");
}

#[test]
fn a_trace_is_the_shortest_path_to_its_goal() {
    let directory = exported();
    let paths =
        ["two-holders", "given-back", "refused"].map(|name| match &read(directory.path(), name).header().origin {
            Origin::Counterexample { path, .. } | Origin::Coverage { path, .. } => path.matches('/').count(),
            _ => 0,
        });
    // `two-holders`: each client sends a request, the desk receives it, and the client receives the grant.
    // `given-back`: one client does that, then returns the ticket, and the desk receives it.
    // `refused`: each client sends a request, and the desk receives both.
    assert_eq!(paths, [6, 5, 4]);
    assert_eq!(
        read(directory.path(), "one-holder").header().origin,
        Origin::Twin {
            of: "fencing/toy/two-holders".parse().expect("an id"),
            configuration: "toy/polite/one-ask".to_owned()
        }
    );
}

#[test]
fn a_trace_that_is_a_prefix_of_another_is_omitted() {
    let directory = exported();
    assert!(!trace(directory.path(), "granted").exists());
    let record = fs::read_to_string(directory.path().join("goals/toy.yaml")).expect("a record");
    assert!(record.contains("fencing/toy/granted: fencing/toy/given-back"), "{record}");
}

#[test]
fn a_filtered_check_compares_the_trace_that_covers_a_selected_goal() {
    let directory = exported();
    let options = Options { globs: vec!["*/granted".to_owned()], ..options(directory.path()) };
    let code = || verify(&registry(), &options, Prove::Smoke).expect("checked").conclusion(true).exit_code();
    assert_eq!(code(), 0);
    let file = trace(directory.path(), "given-back");
    let text = fs::read_to_string(&file).expect("a file");
    fs::write(&file, text.replace("client 1 asks", "client 3 asks")).expect("written");
    assert_eq!(code(), 1);
}

#[test]
fn the_check_reports_every_kind_of_difference() {
    let fault = |edit: &dyn Fn(&Path)| {
        let directory = exported();
        edit(directory.path());
        let report = check(directory.path());
        (
            report.conclusion(false).exit_code(),
            report.faults.into_iter().chain(report.broken).collect::<Vec<_>>().join("\n"),
        )
    };
    let replace = |directory: &Path, name: &str, from: &str, to: &str| {
        let text = fs::read_to_string(trace(directory, name)).expect("a file");
        assert!(text.contains(from), "{text}");
        fs::write(trace(directory, name), text.replace(from, to)).expect("written");
    };

    let (code, text) = fault(&|directory| replace(directory, "refused", "client 2 asks", "client 3 asks"));
    assert_eq!(code, 1);
    assert!(text.contains("refused.yaml:") && text.contains("client 3 asks"), "{text}");

    let (code, text) = fault(&|directory| fs::remove_file(trace(directory, "one-holder")).expect("removed"));
    assert_eq!(code, 1);
    assert!(text.contains("one-holder"), "{text}");

    let (code, text) = fault(&|directory| {
        fs::copy(trace(directory, "refused"), trace(directory, "stray")).expect("copied");
    });
    assert_eq!(code, 1);
    assert!(text.contains("no goal makes it"), "{text}");

    let (code, text) = fault(&|directory| replace(directory, "given-back", "path: 0/", "path: 0/9/"));
    assert_eq!(code, 1);
    assert!(text.contains("step 1 takes action 9"), "{text}");

    let (code, text) = fault(&|directory| fs::write(trace(directory, "refused"), "schema: {").expect("written"));
    assert_eq!(code, 2);
    assert!(text.contains("refused.yaml"), "{text}");

    let (code, text) = fault(&|directory| fs::remove_dir_all(directory.join("generated")).expect("removed"));
    assert_eq!(code, 1);
    assert!(text.contains("a goal makes it, and it is not there"), "{text}");

    let (code, text) = fault(&|directory| {
        let record =
            "contained:\n  fencing/toy/granted: fencing/toy/refused\n  fencing/toy/gone: fencing/toy/refused\n";
        fs::write(directory.join("goals/toy.yaml"), record).expect("written");
    });
    assert_eq!(code, 1);
    assert!(text.contains("fencing/toy/gone"), "{text}");
}

#[test]
fn the_check_rejects_a_path_other_than_the_first_shortest_one() {
    let directory = exported();
    let file = trace(directory.path(), "refused");
    let text = fs::read_to_string(&file).expect("a file");
    let path = text.split_once("path: ").and_then(|(_, rest)| rest.split(['}', ',', '\n']).next()).expect("a path");
    // Here the other client requests first. This path is equally short, but the search does not find it first.
    let other = "0/1/1/1/1";
    assert_ne!(path, other);
    fs::write(&file, text.replace(path, other)).expect("written");
    let report = check(directory.path());
    assert!(report.faults.iter().any(|fault| fault.contains("the first of the shortest")), "{report:?}");
}

/// Exports again from a model that no longer lists the trace `refused`.
fn export_without_refused(directory: &Path) -> Report {
    let mut registry = registry();
    registry.protocols[0].goals.retain(|goal| goal.id.as_str() != "fencing/toy/refused");
    export::export(&registry, &options(directory)).expect("exported")
}

#[test]
fn an_unchanged_obsolete_trace_is_removed() {
    let directory = exported();
    assert_eq!(export_without_refused(directory.path()).changes.len(), 1);
    assert!(!trace(directory.path(), "refused").exists());
}

#[test]
fn edited_and_foreign_files_are_kept_and_named() {
    let directory = exported();
    let [edited, copy] = ["refused", "stray"].map(|name| trace(directory.path(), name));
    fs::copy(&edited, &copy).expect("copied");
    fs::write(&edited, "my notes").expect("written");
    let report = export_without_refused(directory.path()).text(false);
    for file in [edited, copy] {
        assert!(file.exists() && report.contains(&file.display().to_string()), "{report}");
    }
}

#[test]
fn each_edit_is_saved_before_the_trace_is_replaced() {
    let directory = exported();
    let file = trace(directory.path(), "refused");
    for edit in ["first", "second"] {
        fs::write(&file, edit).expect("written");
        export::export(&registry(), &options(directory.path())).expect("exported");
    }
    let saved = ["yaml.orig", "yaml.orig.orig"].map(|end| fs::read_to_string(file.with_extension(end)).expect("saved"));
    assert_eq!(saved, ["first", "second"]);
    assert_eq!(check(directory.path()).conclusion(false).exit_code(), 0);
}

#[test]
fn links_are_followed_neither_to_remove_nor_to_write() {
    let directory = exported();
    let (outside, folder) = (directory.path().join("outside"), directory.path().join("generated/fencing"));
    fs::rename(folder.join("toy"), &outside).expect("moved");
    std::os::unix::fs::symlink(&outside, folder.join("toy")).expect("linked");
    let error = export::export(&registry(), &options(directory.path())).expect_err("a link").to_string();
    assert!(error.contains("symbolic link"), "{error}");
    fs::rename(folder.join("toy"), folder.join("other")).expect("moved");
    export_without_refused(directory.path());
    assert_eq!(fs::read_dir(&outside).expect("listed").count(), 4);
}

#[test]
fn an_interrupted_export_writes_nothing() {
    let directory = tempfile::tempdir().expect("a directory");
    let options = options(directory.path());
    options.limits.interrupted.store(true, std::sync::atomic::Ordering::Relaxed);
    assert_eq!(export::export(&registry(), &options).expect("a report").conclusion(false).exit_code(), 4);
    assert_eq!(fs::read_dir(&options.directory).expect("listed").count(), 0);
}

#[test]
fn a_filter_writes_some_and_removes_none() {
    let directory = exported();
    for name in ["refused", "given-back"] {
        fs::write(trace(directory.path(), name), "old").expect("written");
    }
    let globs = vec!["fencing/toy/ref*".to_owned(), "fencing/toy/granted".to_owned()];
    let report = export::export(&registry(), &Options { globs, ..options(directory.path()) }).expect("exported");
    assert_eq!(report.changes.len(), 1, "{report:?}");
    assert_eq!(fs::read_to_string(trace(directory.path(), "given-back")).expect("a file"), "old");
    let globs = vec!["fencing/toy/refusd".to_owned()];
    let error = export::export(&registry(), &Options { globs, ..options(directory.path()) }).expect_err("no such goal");
    assert!(matches!(&error, ExportError::Unknown(name) if name.nearest[0] == "fencing/toy/refused"), "{error}");
}

#[test]
fn labels_and_errors_without_a_trace_are_reported() {
    let directory = exported();
    let gaps = check(directory.path()).gaps;
    assert_eq!(gaps[0], "toy: the label `message lost`: nobody looks for it");
    assert_eq!(gaps[1], "toy: the error STALE_MEMBER_EPOCH");
    assert_eq!(gaps.len(), 2, "{gaps:?}");
}

#[test]
fn a_search_that_was_cut_short_is_no_proof() {
    let directory = exported();
    let limits = Limits { states: Some(3), ..Limits::default() };
    let report = verify(&registry(), &Options { limits, ..options(directory.path()) }, Prove::Smoke).expect("checked");
    assert_eq!(report.conclusion(false).exit_code(), 4);
}

#[test]
fn a_check_without_any_trace_fails() {
    let directory = tempfile::tempdir().expect("a directory");
    let report = verify(&Registry::default(), &options(directory.path()), Prove::Smoke).expect("checked");
    assert_eq!(report.conclusion(false).exit_code(), 1);
}

#[test]
fn the_check_ignores_citations_and_the_schema_number_but_not_the_title() {
    let directory = exported();
    let file = trace(directory.path(), "refused");
    let text = fs::read_to_string(&file).expect("a file");
    assert!(text.contains("schema: 2") && text.contains("a toy"), "{text}");
    let stored = text.replace("a toy", "another page");
    fs::write(&file, &stored).expect("written");
    assert_eq!(check(directory.path()).faults, Vec::<String>::new());

    fs::write(&file, stored.replace("title: fencing/toy/refused", "title: other")).expect("written");
    let faults = check(directory.path()).faults;
    assert!(
        faults.len() == 1 && faults[0].contains("refused.yaml:") && faults[0].contains("title: other"),
        "{faults:?}"
    );
}

/// The files that `export --check` misses in an empty directory, which are those that the glob selects.
fn selected(registry: &Registry, glob: Option<&str>) -> BTreeSet<String> {
    let directory = tempfile::tempdir().expect("a directory");
    let (root, globs) = (directory.path().to_owned(), glob.into_iter().map(str::to_owned).collect());
    let options = Options { globs, directory: root.clone(), goals: root, ..options(directory.path()) };
    let faults = verify(registry, &options, Prove::Smoke).expect("checked").faults;
    let prefix = format!("{}/", directory.path().display());
    faults.iter().filter_map(|fault| Some(fault.strip_prefix(&prefix)?.split_once(".yaml")?.0.to_owned())).collect()
}

#[test]
fn a_wider_pattern_selects_all_that_a_narrower_one_does() {
    let registry = Registry::shipped();
    let all = selected(&registry, None);
    for patterns in [
        ["fencing/classic-group/*rejoining*", "fencing/*rejoining*", "fencing"],
        ["replication/*finding/elr-on*", "replication/*finding*", "*finding*"],
        ["replication/convergence/clean/*-hw-0", "replication/convergence/*-0", "replication/*"],
        ["replication/gaps/*-twin", "*-twin", "*"],
    ] {
        let [narrow, wide, widest] = patterns.map(|glob| selected(&registry, Some(glob)));
        assert!(!narrow.is_empty() && narrow.is_subset(&wide), "{patterns:?}");
        assert!(wide.is_subset(&widest) && widest.is_subset(&all), "{patterns:?}");
    }
}

#[test]
fn one_pattern_writes_and_checks_the_traces_of_several_models_and_the_cases() {
    let (registry, directory) = (Registry::shipped(), tempfile::tempdir().expect("a directory"));
    let ids = [
        "replication/controller/model/finding/elr-on-strands-partition",
        "replication/convergence/clean/leader-0-follower-00-hw-0",
    ];
    let globs =
        ["replication/*finding/elr-on*", "replication/*/clean/leader-0-follower-00-*"].map(str::to_owned).into();
    let options = Options { globs, ..options(directory.path()) };
    assert_eq!(export::export(&registry, &options).expect("exported").conclusion(false).exit_code(), 0);
    assert_eq!(verify(&registry, &options, Prove::Smoke).expect("checked").conclusion(false).exit_code(), 0);
    for id in ids {
        let file = options.directory.join(format!("{id}.yaml"));
        let text = fs::read_to_string(&file).expect("it was written");
        fs::write(&file, text.replace("title: ", "title: An edit of ")).expect("written");
    }
    assert_eq!(verify(&registry, &options, Prove::Smoke).expect("checked").faults.len(), ids.len());
}
