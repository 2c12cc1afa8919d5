//! Tests of `scenarios::built_in`.

use std::collections::BTreeSet;
use std::path::Path;

use fencepost_conformance::testing::scenarios::{WRITTEN, built_in, candidates};

#[test]
fn every_file_is_built_in_under_its_name() {
    let files = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios")).unwrap();
    let id = |path: &Path| format!("group/{}", path.file_stem().unwrap().display());
    let names: BTreeSet<String> = files.map(|file| id(&file.unwrap().path())).collect();
    assert_eq!(names, built_in()[..WRITTEN.len()].iter().map(|scenario| scenario.id.to_string()).collect());
}

#[test]
fn titles_are_unique_and_short() {
    let all = built_in().iter().chain(candidates("candidate/"));
    let titles: BTreeSet<&str> = all.clone().map(|scenario| scenario.title.as_str()).collect();
    assert_eq!(titles.len(), all.count());
    assert_eq!(titles.iter().find(|title| title.len() > 100), None);
}
