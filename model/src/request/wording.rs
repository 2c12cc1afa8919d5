//! A question's design in the words that the user wrote.

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::FIXED;
use fencepost_engine::keys::text;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;

use crate::question_file::last_values;
use crate::render::bug::run_or_read;
use crate::route::{NamedBug, bugs_named};

/// As in "KIP-279 undone" or "brokers=3".
pub(crate) fn change((key, value): &(String, String)) -> String {
    if ["undone", "applied"].contains(&value.as_str()) { format!("{key} {value}") } else { format!("{key}={value}") }
}

pub(crate) fn with_changes(name: &str, changes: impl Iterator<Item = String>) -> String {
    match changes.collect::<Vec<_>>().join(", ") {
        none if none.is_empty() => name.to_owned(),
        changes => format!("{name} with {changes}"),
    }
}

/// The variant of a file, with its mutant, its rules, its keys with Kafka's names and the bounds of `flags`.
pub(crate) fn design(
    given: &Question,
    config: &ResolvedConfig,
    flags: &[(String, String)],
    registry: &Registry,
) -> String {
    let Name { variant, mutant, .. } = given.parts();
    // A variant such as `kafka-4.3` lacks the bugs that Kafka fixed after that release.
    let is_release = config.question().parts().variant.starts_with(|c: char| c.is_ascii_digit());
    let is_whole =
        |release: &KafkaRelease| is_release || !variant.starts_with("kafka-") || *release == KafkaRelease::latest();
    let variant = match KafkaRelease::named(variant).filter(is_whole) {
        Some(release) if !variant.contains('.') => format!("Kafka {release}"),
        Some(_) => format!("Kafka {}", variant.trim_start_matches("kafka-")),
        None if variant == FIXED => "the fixed variant".to_owned(),
        None => format!("the variant {variant}"),
    };
    let rules = own_rules(given, registry);
    let is_setting = |name: &str| config.bounds.iter().any(|key| key.has_kafka_name(name));
    let settings = last_values(&given.bounds).filter(|pair| is_setting(&pair.0) || flags.contains(pair));
    let mutant = mutant.map(|name| format!("the mutant {name}"));
    with_changes(&variant, mutant.into_iter().chain(rules.iter().chain(settings).map(change)))
}

/// The rules of a question, without those that only repeat its variant's, as a printed file does.
pub(crate) fn own_rules(given: &Question, registry: &Registry) -> Vec<(String, String)> {
    let start = registry.configure(&Question { base: given.base.clone(), ..Question::default() });
    let start = start.map_or_default(|config| config.rules);
    let repeats =
        |(name, value): &&(String, String)| start.iter().any(|rule| rule.is_named(name) && text(&rule.value) == *value);
    last_values(&given.rules).filter(|pair| !repeats(pair)).cloned().collect()
}

/// Says which design the name of a bug in Kafka's history stands for, where it is only one, and whether Kafka ran it.
pub(crate) fn meaning_of(name: &str, registry: &Registry) -> Option<String> {
    let name = name.split(':').next().filter(|name| !name.contains('/'))?;
    let mut bugs = bugs_named(name, registry).into_iter().filter_map(NamedBug::of);
    let (bug, run) = bugs.find_map(|bug| Some((bug.past()?, bug.shortest)))?;
    let design = if bug.is_withdrawn() { "a planted bug that resembles it" } else { "the design before its fix" };
    Some(format!("Only one design ran. {name} starts from {design}, {}. {}", run.configuration, run_or_read(bug)))
}
