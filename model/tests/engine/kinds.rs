//! Promises to clients and checks of the mechanism, and the listing of rules.

use fencepost_model::testing::{Matrix, Row};
use fencepost_registry::shipped::Shipped;
use fencepost_registry::{PropertyKind, Registry};
use serde_json::Value;

use crate::program::Folder;
use crate::questions::expect;
use crate::seeded::play;

/// The coordinator serves an offset fetch with an older member epoch.
const OLDER_FETCH: &str = "fencing/4.4+fetch-unchecked/fetch-two-targets";

fn folder(text: &str) -> Folder {
    let folder = Folder::new();
    std::fs::write(folder.0.path().join("q.yaml"), text).expect("written");
    folder
}

#[test]
fn a_new_mechanism_breaks_no_promise_and_its_author_can_accept_the_check() {
    let plain = folder(&format!("configuration: {OLDER_FETCH}"));
    let kinds = "Broken checks of the mechanism: fetch-needs-member-epoch.";
    let text = expect(&plain, "check q.yaml --json r.json", 1, &[kinds, "`accepted`"]);
    assert!(!text.contains("new-owner-sees-commits") && !text.contains("Broken promises"), "{text}");
    assert_eq!(plain.report()["verdicts"][1]["property_kind"], "mechanism");

    let accepted = folder(&format!("configuration: {OLDER_FETCH}\nexpect: {{accepted: [S22]}}"));
    expect(&accepted, "check q.yaml", 0, &["(accepted)"]);
    expect(&accepted, "check q.yaml --print-config", 0, &["\n  accepted: [fetch-needs-member-epoch]\n"]);
}

#[test]
fn a_promise_is_accepted_only_with_a_cause() {
    for harm in ["no-zombie-commit", "record-lost"] {
        let folder = folder(&format!("configuration: {OLDER_FETCH}\nexpect: {{accepted: [{harm}]}}"));
        expect(&folder, "check q.yaml", 2, &["Only a check of the mechanism needs no cause"]);
    }
}

/// The matrix says what each mutant violates, and its own bounds pass without it.
#[test]
fn law_accepting_every_check_of_the_mechanism_passes_a_mutant_only_if_it_keeps_the_promises() {
    let registry = Registry::shipped();
    let mut rows = Vec::new();
    for entry in &registry.protocols {
        let all = Matrix::embedded(entry.name).rows;
        let has_clean_control = |name: &str| {
            let (design, bounds) = name.rsplit_once('/')?;
            let control = format!("{}/{bounds}", design.split_once('+')?.0);
            all.iter().find(|row| row.configuration == control).map(|row| row.fails.is_empty())
        };
        let is_small = |row: &&Row| row.unique < 3000 && row.simulated.is_none();
        let own = all.iter().filter(is_small).filter(|row| has_clean_control(&row.configuration) == Some(true));
        rows.extend(own.filter(|row| !row.fails.is_empty()).cloned());
    }
    play(3, |draw| {
        let row = draw.item(&rows);
        let instance = registry.resolve(&row.configuration).expect("a row's configuration");
        let checks = instance.properties().into_iter().filter(|one| one.kind == PropertyKind::Mechanism);
        let checks: Vec<_> = checks.map(|one| instance.property_name(one.id)).collect();
        let folder =
            folder(&format!("configuration: {}\nexpect: {{accepted: [{}]}}", row.configuration, checks.join(", ")));
        if row.fails.keys().any(|id| instance.property_kind(id) == PropertyKind::Promise) {
            expect(&folder, "check q.yaml", 1, &["Broken promises to clients"]);
        } else {
            expect(&folder, "check q.yaml", 0, &["(accepted)"]);
        }
    });
}

#[test]
fn a_removal_is_held_to_the_retention_that_is_in_force() {
    let start = "configuration: compaction/4.4\nset: {retention: 1, altered: 4}\nsteps: [append k, append k tombstone, read, append l";
    let raised_in_time = folder(&format!("{start}, clean, alter delete_retention, tick, tick, append l, clean]"));
    let failure = ["deletion-visible-full-time", "A delete horizon keeps its time"];
    expect(&raised_in_time, "check q.yaml", 1, &failure);
    let (_, honoured) = raised_in_time.run("check q.yaml --rule tombstones=record-header --json r.json");
    let verdicts = raised_in_time.report()["verdicts"].clone();
    assert!(verdicts.as_array().is_some_and(|all| all.iter().all(|one| one["property"] != "S3'")), "{honoured}");
    let raised_too_late = folder(&format!("{start}, clean, tick, tick, append l, clean, alter delete_retention]"));
    expect(&raised_too_late, "check q.yaml", 0, &[]);
}

#[test]
fn the_json_of_the_properties_has_their_kinds() {
    let all: Value = serde_json::from_str(&expect(&Folder::new(), "properties fencing --json", 0, &[])).expect("JSON");
    let kind = |id: &str| all.as_array().and_then(|all| all.iter().find(|one| one["id"] == id)).map(|one| &one["kind"]);
    assert!(kind("S9").is_some_and(|kind| kind == "promise") && kind("S22").is_some_and(|kind| kind == "mechanism"));
}

#[test]
fn every_value_of_every_rule_has_a_sentence() {
    let registry = Registry::shipped();
    for entry in &registry.protocols {
        let config = registry.configure(entry.instances[0].question()).expect("a registered configuration");
        let rules = (Shipped::named(entry.name).expect("a built-in model").rules)();
        assert_eq!(rules.len(), config.rules.len(), "{}", entry.name);
        for (rule, key) in rules.iter().zip(&config.rules) {
            assert!(
                rule.name == key.name && rule.values.iter().map(|(value, _)| value).eq(key.options()),
                "{}",
                key.name
            );
            assert!(rule.values.iter().all(|(_, sentence)| sentence.ends_with('.')), "{}", rule.name);
        }
    }
    let folder = Folder::new();
    expect(&folder, "rules fencing", 0, &["The epoch must equal the member epoch (KIP-848).", "[latest, fixed]"]);
    for rule in ["commit_chek=strict", "commit_check=strong"] {
        expect(&folder, &format!("check fencing/4.4/fetch --rule {rule}"), 2, &["rules fencing` explains each value"]);
    }
}

#[test]
fn a_design_without_bounds_prints_a_file_that_runs() {
    for design in
        ["fencing/4.4", "classic/fixed --rule stable_fetch=false", "replication/1.1", "tiering/latest:writes=1"]
    {
        let folder = Folder::new();
        let printed = expect(&folder, &format!("check {design} --print-config --state-limit 100"), 0, &["/starter-2"]);
        let (file, _) = printed.split_once("fencepost-model: ").unwrap_or((&printed, ""));
        std::fs::write(folder.0.path().join("q.yaml"), file).expect("written");
        expect(&folder, "check q.yaml --state-limit 10", 4, &["CUT SHORT"]);
    }
}
