//! Laws that hold for every model, release and fix. The random choices are seeded.

mod assessments;
mod pinned_hunts;
mod policy;
mod reviews;
mod shipped_fixes;

use std::fs;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::{Design, Family};
use fencepost_bugs::{Bug, Cost};
use fencepost_engine::simulate::Random;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use fencepost_registry::shipped::Shipped;

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::play;

/// Calls `test` for each model that has fixes, with the names of its variants and of the releases at which a bug starts or ends.
fn for_each_model(mut test: impl FnMut(&Family<'_>, &[String], &[&'static Bug])) {
    for model in Shipped::all() {
        let family =
            Family { models: &[model.name], variants: (model.variants)(), fixed: model.fixed, fixes: Bug::of_kafka() };
        let releases = Bug::past().flat_map(|bug| bug.fixed_in.iter().chain([&bug.since])).map(ToString::to_string);
        let mut names: Vec<_> = releases.chain(family.variants.iter().map(|variant| variant.name.to_owned())).collect();
        names.sort();
        names.dedup();
        names.retain(|name| family.design(name).is_some());
        let own: Vec<_> = family.own_fixes().collect();
        if !own.is_empty() {
            test(&family, &names, &own);
        }
    }
}

fn with(family: &Family<'_>, start: &Design, fixes: &[&Bug], state: &str) -> Design {
    let rules: Vec<_> = fixes.iter().map(|fix| (fix.name.to_owned(), state.to_owned())).collect();
    family.changed(start, &rules).expect("valid rules").design
}

#[test]
fn a_fix_moves_a_design_only_in_its_own_direction_and_its_own_keys() {
    for_each_model(|family, names, fixes| {
        let pairs: Vec<_> = names.iter().flat_map(|name| fixes.iter().map(move |fix| (name, *fix))).collect();
        play(10, |draw| {
            let (name, fix) = *draw.item(&pairs);
            let (start, label) = (family.design(name).expect("a design"), format!("{} in {name}", fix.name));
            let [applied, undone] = ["applied", "undone"].map(|state| with(family, &start, &[fix], state));
            assert!(applied.has(fix) && !undone.has(fix), "{label}");
            assert!(!start.has(fix) || applied == start, "{label}");
            // A rejected alternative has neither the fix nor the bug.
            assert!(start.has(fix) || start.release.is_none() || undone == start, "{label}");
            assert_eq!(with(family, &undone, &[fix], "undone"), undone, "{label}");
            assert!(
                fixes.iter().all(|other| [&undone, &start, &applied].map(|one| one.has(other)).is_sorted()),
                "{label}"
            );
            for (key, _) in [applied.changes_from(&start), undone.changes_from(&start)].concat() {
                let is_own =
                    fix.fixed_rules().any(|(own, _)| own == key) || fix.as_past().is_some_and(|bug| bug.key() == key);
                assert!(
                    is_own || [&applied, &undone].iter().all(|one| one.rules[&key] == start.rules[&key]),
                    "{label}"
                );
            }
        });
    });
}

#[test]
fn the_order_of_fixes_in_one_direction_does_not_matter() {
    for_each_model(|family, names, fixes| {
        play(5, |draw| {
            let mut random = draw.random();
            let start = family.design(random.pick(names).as_str()).expect("a design");
            let (mut chosen, state) = ([(); 5].map(|()| *random.pick(fixes)), *random.pick(&["applied", "undone"]));
            let first = with(family, &start, &chosen, state);
            chosen.sort_by_cached_key(|_| random.choose(100));
            assert_eq!(with(family, &start, &chosen, state), first);
        });
    });
}

/// `findings --release` prints the bugs that a release `affects`. A withdrawn mutant is in no release.
#[test]
fn a_release_lacks_a_fix_exactly_if_the_history_lists_its_bug() {
    for_each_model(|family, names, fixes| {
        for design in names.iter().filter_map(|name| family.design(name)) {
            for (fix, bug) in fixes.iter().filter_map(|fix| Some((fix, fix.as_past()?))) {
                let Some(release) = design.release.filter(|release| bug.since <= *release) else { continue };
                assert_eq!(design.has(fix), !bug.affects(release) || bug.is_withdrawn(), "{} in {release}", bug.name);
            }
        }
    });
}

#[test]
fn a_release_that_fixes_a_finding_leaves_the_older_ones_unchanged() {
    let (model, known) = (Shipped::named("replication").expect("a model"), Bug::among(Bug::of_kafka(), "lost-ack")[0]);
    let invented = vec![known.clone()].leak();
    invented[0].fixed_in = Vec::from_iter(KafkaRelease::named("4.3.1"));
    let family = Family { models: &[model.name], variants: (model.variants)(), fixed: model.fixed, fixes: invented };
    let has_fix = ["3.9", "4.3.0", "4.3.1", "4.4"].map(|name| family.design(name).expect("a design").has(known));
    assert_eq!(has_fix, [false, false, true, true]);
}

#[test]
fn a_fix_keeps_the_bounds_and_the_full_name_keeps_the_fix() {
    let registry = Registry::shipped();
    let build = |name: &str| {
        let config = registry.configure(&Question::parse(name).expect("a name")).expect(name);
        let values =
            [config.bounds, config.rules].map(|keys| keys.into_iter().map(|key| key.value).collect::<Vec<_>>());
        (config.instance.name().to_owned(), values)
    };
    for bug in Bug::past() {
        let Some([bounds, _]) = &bug.shown_by else { continue };
        let mutant = bug.mutant.as_ref().map_or_default(|mutant| format!("+{mutant}"));
        for (mutant, state) in [(mutant.as_str(), "applied"), ("", "undone")] {
            let start = format!("{}/latest{mutant}/{bounds}", bug.protocol);
            let changed = build(&format!("{start}:rule.{}={state}", bug.name));
            assert_eq!(changed.1[0], build(&start).1[0], "{start}");
            assert_eq!(build(&changed.0), changed);
        }
    }
}

#[test]
fn flags_a_name_a_short_file_and_a_printed_file_ask_the_same() {
    let (folder, mut random) = (Folder::new(), Random::new(0, 0));
    for_each_model(|family, names, fixes| {
        let mut fixes = fixes.to_vec();
        fixes.retain(|fix| fix.as_past().is_none_or(|bug| bug.in_reference.is_none()));
        // A rule that does harm cannot be applied by its finding's name.
        fixes.retain(|fix| fix.fixed_rules().all(|(key, value)| Cost::forbidding(key, value).is_none()));
        for state in ["applied", "undone"] {
            let (name, fix) =
                (format!("{}/{}/general", family.models[0], random.pick(names)), random.pick(&fixes).name);
            let (flags, rule) = (format!("{name} --rule {fix}={state}"), format!("\nrules:\n  {fix}: {state}\n"));
            expect(&folder, &format!("check {flags} --print-config > printed.yaml"), 0, &[]);
            fs::write(folder.0.path().join("short.yaml"), format!("configuration: {name}{rule}")).expect("a file");
            let others = format!("check --list {name}:rule.{fix}={state} --config short.yaml --config printed.yaml");
            assert_eq!(
                expect(&folder, &others, 0, &[]),
                expect(&folder, &format!("check --list {flags}"), 0, &[]).repeat(3)
            );
        }
    });
}

#[test]
fn an_edit_of_a_printed_file_takes_effect_or_is_refused() {
    let folder = Folder::new();
    expect(&folder, "check replication/kafka-4.4/fast-fail-over --print-config > q.yaml", 0, &[]);
    for (old, new, code, part) in [
        ("configuration: replication/kafka-4.4", "configuration: replication/kip-101", 2, "Delete `printed_from`"),
        ("\nrules:", "\nrules:\n  KIP-279: undone", 1, "Kafka 4.4 with KIP-279 undone\n"),
        ("\nrules:", "\nrules:\n  KIP-101: undone", 1, "also undoes the fix of KAFKA-6361"),
        ("truncation: on-fetch", "KIP-101: undone\n  truncation: kip279", 0, "overrides KIP-101=undone"),
    ] {
        fs::write(folder.0.path().join("edited.yaml"), read(&folder, "q.yaml").replace(old, new)).expect("a file");
        expect(&folder, "check --config edited.yaml --format summary", code, &[part]);
    }
}

#[test]
fn a_bugs_name_is_a_configuration_and_a_cause() {
    let folder = Folder::new();
    for question in ["configuration: PR 4882", "configuration: replication/4.4/fast-fail-over\nrules: {kip279: undone}"]
    {
        let text = format!("{question}\nexpect: {{logs-match-by-epoch: fails because KIP 279}}\n");
        fs::write(folder.0.path().join("q.yaml"), text).expect("a file");
        let output = expect(&folder, "check --config q.yaml --format summary", 1, &["steps (expected)"]);
        assert!(!output.contains("may only fail"), "{output}");
    }
}

#[test]
fn two_questions_never_share_a_junit_test() {
    let (folder, name) = (Folder::new(), "consumer/strict/lost-suffix");
    fs::write(folder.0.path().join("q.yaml"), format!("configuration: {name}")).expect("a file");
    expect(&folder, &format!("check {name} consumer/fixed/lost-suffix --config q.yaml --junit j"), 0, &[]);
    for (name, class) in [(name, "consumer"), (name, "consumer #2"), ("q.yaml", "consumer")] {
        let test = format!("name=\"{name}\" classname=\"{class}\"");
        assert_eq!(read(&folder, "j").matches(&test).count(), 1, "{test}");
    }
}

#[test]
fn every_release_replicates_a_record_if_nothing_fails() {
    let names = KafkaRelease::lines().map(|line| format!("replication/{line}/general:writes=1,0,0,0"));
    let output = expect(&Folder::new(), &format!("check {}", names.collect::<Vec<_>>().join(" ")), 0, &[]);
    assert!(!output.contains("fails in"), "{output}");
}
