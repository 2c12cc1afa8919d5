//! Each promise of `fencepost-conformance test` has properties, which a planted mistake violates (`docs/internals/promises.md`).

use std::collections::BTreeSet;
use std::fs::read_to_string;

use fencepost_registry::Registry;

/// The words in backticks.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The cells of each row that starts with a name.
fn rows(page: &str) -> impl Iterator<Item = Vec<&str>> {
    page.lines().filter(|line| line.starts_with("| `")).map(|line| line.split('|').skip(1).collect())
}

#[test]
fn every_promise_has_a_row() {
    let manual = read_to_string("../docs/reference/promises.md").expect("the page exists");
    let of_logs = manual.lines().filter(|line| line.contains("calls these rules") || line.starts_with("The promise `"));
    let in_tables = rows(&manual).flat_map(|cells| names(cells[0]));
    let promises: BTreeSet<_> = in_tables.chain(of_logs.flat_map(names)).collect();
    let page = read_to_string("../docs/internals/promises.md").expect("the page exists");
    let listed: BTreeSet<_> = rows(&page).flat_map(|cells| names(cells[0])).collect();
    assert!(listed.is_subset(&promises), "{:?}", &listed - &promises);
    assert_eq!(&promises - &listed, BTreeSet::from(["timestamps-kept"]), "the model's records have no timestamps");
}

#[test]
fn the_mistake_of_each_row_violates_one_of_its_properties() {
    let registry = Registry::shipped();
    let page = read_to_string("../docs/internals/promises.md").expect("the page exists");
    for cells in rows(&page).filter(|cells| cells[2].trim() != "none") {
        let configuration = names(cells[2]).next().expect("a configuration");
        let instance = registry.resolve(configuration).expect(configuration);
        let (model, _) = configuration.split_once('/').expect("a name starts with its model");
        let matrix = crate::matrix::matrix(model);
        let fails = &matrix.row(configuration).expect(configuration).fails;
        let id_of = |name| instance.properties()[instance.find_property(name).expect(name)].id;
        let ids: Vec<_> = names(cells[1]).map(id_of).collect();
        assert!(ids.iter().any(|id| fails.contains_key(*id)), "{}: {fails:?}", cells[0]);
    }
}
