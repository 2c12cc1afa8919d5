//! Tests of globs, name suggestions and property names.

use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::{Registry, UnknownName, matches};

#[test]
fn a_glob_matches_a_whole_name_or_a_prefix_that_ends_at_a_slash() {
    let name = "fencing/kafka-4.3+late-marker/two-members";
    for glob in
        ["fencing", "fencing/", "fencing/kafka-4.3+late-marker", name, "*", "*two*", "fencing/*/two-member?", "**s"]
    {
        assert!(matches(glob, name), "{glob}");
    }
    for glob in ["", "fenc", "fencing/kafka-4.3", "?", "two-members", "fencing/*/three*", "*two", "fencing/two-members"]
    {
        assert!(!matches(glob, name), "{glob}");
    }
    // This glob would take exponential time with naive backtracking.
    assert!(!matches(&"*a".repeat(200), &"a".repeat(150)));
}

#[test]
fn suggestions_are_sorted_by_similarity() {
    let known = ["fencing/kafka-4.3/two", "fencing/kafka-4.4/two", "compaction/kafka-4.4/one", "zzz"];
    let nearest =
        |name: &str| UnknownName::new("configuration", name, known.iter().map(|name| (*name).to_owned())).nearest;
    assert_eq!(nearest("fencing/kafka-4.4/tow")[0], "fencing/kafka-4.4/two");
    assert_eq!(nearest("compaction"), ["compaction/kafka-4.4/one"]);
    assert_eq!(nearest("quite something else"), Vec::<String>::new());
    assert_eq!(nearest(""), Vec::<String>::new());
}

#[test]
fn every_property_has_its_own_name() {
    let mut names = std::collections::BTreeMap::new();
    for entry in Registry::shipped().protocols {
        let instance = &entry.instances[0];
        for property in instance.properties() {
            let name = instance.property_name(property.id);
            // A classic group shares properties with the fencing model, under the same ids.
            let is_shared = |other| entry.name == "classic" && other == ("fencing", property.id);
            assert!(
                name != property.id && names.insert(name, (entry.name, property.id)).is_none_or(is_shared),
                "{name}"
            );
        }
    }
}

/// The listed names were released with several meanings. New bounds need a new name.
#[test]
fn a_name_of_bounds_has_one_meaning() {
    let (registry, mut meanings) = (Registry::shipped(), std::collections::BTreeMap::<_, Vec<_>>::new());
    for instance in registry.instances() {
        let config = registry.configure(&Question::parse(instance.name()).unwrap()).unwrap();
        let values: Vec<_> = config.bounds.into_iter().map(|key| key.value).collect();
        let known = meanings.entry(format!("{}/{}", config.protocol, Name::of(instance.name()).bounds)).or_default();
        if !known.contains(&values) {
            known.push(values);
        }
    }
    meanings.retain(|_, all| all.len() > 1);
    let ambiguous: Vec<_> = meanings.iter().map(|(name, all)| format!("{name} {}", all.len())).collect();
    assert_eq!(ambiguous, include_str!("ambiguous_bounds.txt").lines().collect::<Vec<_>>());
}
