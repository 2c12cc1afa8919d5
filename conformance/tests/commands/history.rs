//! Every rule in which the reference tells two Kafka releases apart has a row in `fixtures/bugs/history.yaml`.

use std::fmt::Debug;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::Family;
use fencepost_fixtures::trace::Protocol;
use fencepost_fixtures::variants::reference;
use fencepost_fixtures::variants::values::Variant;
use fencepost_reference::{coordinator, storage};

/// Asserts that the history explains each field that changes from one release to the next. Returns their number.
fn compare<T: Debug>(releases: &[(&str, T)]) -> usize {
    let mut changed = 0;
    for pair in releases.windows(2) {
        let [old, new] = [0, 1].map(|at| KafkaRelease::named(pair[at].0).expect("a release"));
        let keys: Vec<_> = old.differences(new).into_iter().flat_map(|row| row.keys).collect();
        let [before, after] = [0, 1].map(|at| format!("{:#?}", pair[at].1));
        let mut field = "";
        for (was, is) in before.lines().zip(after.lines()) {
            field = is.split_once(':').map_or(field, |(name, _)| name.trim());
            assert!(was == is || keys.contains(&field), "no row explains `{field}` between {old} and {new}");
            changed += usize::from(was != is);
        }
    }
    changed
}

#[test]
fn the_coordinators_releases_differ_only_by_rows_of_the_history() {
    use coordinator::Rules;
    let releases = [
        ("4.0", Rules::kafka_4_0()),
        ("4.1", Rules::kafka_4_1()),
        ("4.2", Rules::kafka_4_2()),
        ("4.3", Rules::kafka_4_3()),
        ("4.4", Rules::kafka_4_4()),
    ];
    assert!(compare(&releases) >= 12);
}

#[test]
fn the_cleaners_releases_differ_only_by_rows_of_the_history() {
    use storage::rules::Rules;
    let releases = [
        ("3.0", Rules::kafka_3_0()),
        ("3.1", Rules::kafka_3_1()),
        ("4.0", Rules::kafka_4_0()),
        ("4.4", Rules::kafka_4_4()),
    ];
    // The constructor of 4.4 is the first that converts old formats and indexes each batch. The variants do so earlier.
    let Rules { legacy, indexes_each_batch, .. } = Rules::kafka_4_4();
    let releases = releases.map(|(name, rules)| (name, Rules { legacy, indexes_each_batch, ..rules }));
    assert!(compare(&releases) >= 3);
}

#[test]
fn the_references_own_rules_differ_between_releases_only_by_rows_of_the_history() {
    let mut changed = 0;
    for protocol in Protocol::ALL {
        let (variants, of_model) = (reference::variants(protocol), &Variant::of(protocol)[0].rules);
        let family = Family { models: reference::models(protocol), variants, fixed: "", fixes: &[] };
        let designs: Vec<_> =
            KafkaRelease::lines().filter_map(|line| Some((line, family.design(&line.to_string())?))).collect();
        for ((old, before), (new, after)) in designs.iter().zip(&designs[1..]) {
            let keys: Vec<_> = old.differences(*new).into_iter().flat_map(|row| row.keys).collect();
            let own = after.rules.keys().filter(|key| of_model.get(key).is_none());
            for key in own.filter(|key| before.rules[*key] != after.rules[*key]) {
                assert!(keys.contains(&key.as_str()), "no row explains `{key}` between {old} and {new}");
                changed += 1;
            }
        }
    }
    assert!(changed >= 3);
}
