//! Writes a question as a file, for `--print-config`.

use std::fmt::Write;

use fencepost_bugs::design::{PRESENT, is_part_of};
use fencepost_engine::keys::{About, text};
use fencepost_engine::program;
use fencepost_engine::protocol::Walks;
use fencepost_fixtures::yaml;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::names::Name;
use serde_json::{Value, json};
use strum::VariantArray;

use super::{BECAUSE, VERDICTS, VERSION, as_given, brings_a_bug_back};
use crate::embedded::Starter;
use crate::question::Expected;
use crate::story::{Demand, Story};

type Pair = (String, String);

/// A question as a file, with every key explained. What the user has given keeps its spelling, because a hunt reads that.
pub(crate) fn print(given: &Question, expected: &Expected, registry: &Registry) -> Result<String, QuestionError> {
    let config = registry.configure(given)?;
    let start = registry.configure(&Question { base: given.base.clone(), ..Question::default() })?;
    let (instance, mut base) = (config.instance.as_ref(), given.base.clone());
    let mut out = Starter::of(&config).map_or_default(|starter| starter.introduction(Name::of(&base)));
    out.push_str("# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.\n");
    for key in config.bounds.iter().filter(|key| brings_a_bug_back(&key.name, &text(&key.value))) {
        let has_own_name = given.bounds.iter().any(|(name, _)| key.is_named(name) && !key.has_kafka_name(name));
        base.extend(has_own_name.then(|| format!(":{}={}", key.name, key.value)));
    }
    let _ = writeln!(out, "configuration: {base}");
    out.push_str("# The values below come from this configuration. To check another one, print the file again.\n");
    let _ = writeln!(out, "printed_from: {base}\nprinted_by: {VERSION}");
    let of_rules = format!("# `{} rules {}` explains each value.\nrules", program(), config.protocol);
    for (section, lines) in [("set", bounds(given, &config)), (&of_rules, rules(given, &config, &start))] {
        out.extend((!lines.is_empty()).then(|| format!("\n{section}:\n{lines}")));
    }
    out.push_str("\n# Random walks instead of an exhaustive search, unless their number is 0.\n");
    let Walks { number, seed, steps } = instance.walks().unwrap_or(Walks { seed: 0, number: 0, steps: 100 });
    let _ = writeln!(out, "walks: {{number: {number}, seed: {seed}, steps: {steps}}}");
    out.push_str("\n# Check every property in every state, even after an event that it excludes.\n");
    out.push_str("# With false, a setting that permits a loss switches the property off, and the check passes.\n");
    let _ = writeln!(out, "unconditional: {}\n\n# A property's verdict: {VERDICTS}.", given.unconditional);
    out.push_str("# `fails because CAUSE and CAUSE` accepts a failure only for those causes.\n");
    out.push_str("# `accepted: [NAME]` lets a new mechanism break a property that only checks today's.\n");
    out.push_str("# `states: N` pins the number of states. Any other violation fails the check.\nexpect:\n");
    Ok(out + &expectations(&config, expected))
}

fn bounds(given: &Question, config: &ResolvedConfig) -> String {
    let is_given = |name: &str| given.bounds.iter().chain(&given.rules).any(|(own, _)| own.eq_ignore_ascii_case(name));
    let lines = |key: &About| {
        let (name, value) = (&key.name, flow(&key.value));
        // A hunt keeps the value under Kafka's name, even if the key's own name replaces it in a check.
        let setting = given.bounds.iter().rfind(|(own, _)| key.has_kafka_name(own));
        let last = given.bounds.iter().rfind(|(own, _)| key.is_named(own));
        let is_replaced = |one: &Pair| last != Some(one) && key.translated(&one.0, &one.1) != text(&key.value);
        let in_rules = given.rules.iter().find(|(own, _)| key.has_kafka_name(own));
        let changing = key.changes.filter(|setting| is_given(setting) && !is_given(name));
        let own = match (in_rules, changing) {
            (Some((kafka, _)), _) => format!("  # `{kafka}` sets it under `rules`.\n"),
            _ if setting.is_some_and(|setting| !is_replaced(setting)) => String::new(),
            (_, Some(setting)) => {
                format!("  # A hunt keeps {setting}, unless you set this.\n  # {name}: {value}\n")
            }
            _ => format!("  {name}: {value}\n"),
        };
        help(key) + &setting.map_or_default(entry) + &own
    };
    // The user's settings come first, and keep their order.
    let mut keys: Vec<_> = config.bounds.iter().collect();
    keys.sort_by_key(|key| given.bounds.iter().rposition(|(own, _)| key.has_kafka_name(own)).unwrap_or(usize::MAX));
    keys.into_iter().map(lines).collect()
}

/// The user's own rules come last and keep their order, because a later rule wins.
fn rules(given: &Question, config: &ResolvedConfig, start: &ResolvedConfig) -> String {
    let mut out = String::new();
    for key in config.rules.iter().filter(|key| given.rules.iter().all(|(own, _)| !key.is_named(own))) {
        let (name, value) = (&key.name, flow(&key.value));
        // A printed value would stay when the user edits the key that implies it.
        let is_default = start.rules.iter().any(|own| own.name == *name && own.value == key.value);
        let whole = config.rules.iter().find(|whole| is_part_of(name, &whole.name));
        let source = whole.map(|whole| format!("`{}`", whole.name)).or((!is_default).then(|| "your other keys".into()));
        // A later version may correct which bugs a release has.
        let source = source.or((key.value == PRESENT).then(|| "`configuration`".into()));
        out += &help(key);
        let _ = match source {
            Some(source) => writeln!(out, "  # It follows {source}, unless you set it.\n  # {name}: {value}"),
            None => writeln!(out, "  {name}: {value}"),
        };
    }
    for pair in last_values(&given.rules) {
        out.extend(config.rules.iter().find(|key| key.is_named(&pair.0)).map(help));
        out += &entry(pair);
    }
    out
}

fn help(key @ About { kafka_name, help, .. }: &About) -> String {
    let kafka = kafka_name.map_or_default(|(name, _)| format!(" Kafka's name: {name}."));
    // A rule's help is its doc comment, which can have several lines.
    format!("  # {}. Allowed: {}.{kafka}\n", help.replace('\n', " "), key.allowed())
}

/// A key as the user has given it. The value is quoted if YAML would read it as something else.
fn entry((key, value): &Pair) -> String {
    let is_faithful = yaml::from_str::<Value>(value).is_ok_and(|read| !read.is_null() && as_given(&read) == *value);
    format!("  {key}: {}\n", if is_faithful && value != "off" { value.clone() } else { json!(value).to_string() })
}

/// The pairs whose key does not occur again.
pub(crate) fn last_values(pairs: &[Pair]) -> impl Iterator<Item = &Pair> {
    let is_last = |(index, (key, _)): &(usize, &Pair)| pairs[index + 1..].iter().all(|(later, _)| later != key);
    pairs.iter().enumerate().filter(is_last).map(|(_, pair)| pair)
}

/// A story as a file, with the changes of the flags and without the derived bounds.
pub(crate) fn print_story(story: &Story, config: &ResolvedConfig, expected: &Expected) -> String {
    let Question { base, bounds, rules, unconditional, .. } = &story.given;
    let mut out = story.title.as_ref().map_or_default(|title| format!("title: {}\n", json!(title)));
    let _ = writeln!(out, "configuration: {base}");
    for (section, pairs) in [("set", bounds), ("rules", rules)].into_iter().filter(|(_, pairs)| !pairs.is_empty()) {
        let _ = writeln!(out, "{section}:");
        out.extend(last_values(pairs).map(entry));
    }
    let _ = writeln!(out, "unconditional: {unconditional}\ntiming: {}\nsteps:", story.timing);
    out.extend(story.lines().flat_map(|line| ["- ", line, "\n"]));
    out.push_str("expect:\n");
    for demand in Demand::VARIANTS {
        let events: Vec<_> = story.events.iter().filter(|event| event.demand == *demand).collect();
        if !events.is_empty() {
            let _ = writeln!(out, "  {demand}:");
            out.extend(events.iter().map(|event| format!("  - {}\n", json!(event.text))));
        }
    }
    out + &expectations(config, expected)
}

fn expectations(ResolvedConfig { instance, .. }: &ResolvedConfig, expected: &Expected) -> String {
    let mut out = expected.impossible.map_or_default(|step| format!("  impossible: {step}\n"));
    out.extend(expected.is_stuck.then_some("  consumer: stuck\n"));
    if !expected.untested.is_empty() {
        let _ = writeln!(out, "  untested: [{}]", expected.untested.join(", "));
    }
    if !expected.accepted.is_empty() {
        let pairs: Vec<_> = expected.accepted.iter().map(ToString::to_string).collect();
        let _ = writeln!(out, "  accepted: [{}]", pairs.join(", "));
    }
    if let Some(states) = expected.states {
        let _ = writeln!(out, "  states: {states}");
    }
    for (property, verdict) in &expected.verdicts {
        let causes = expected.causes.get(property).map_or_default(|names| format!("{BECAUSE}{}", names.join(" and ")));
        let _ = writeln!(out, "  {}: {verdict}{causes}", instance.property_name(instance.properties()[*property].id));
    }
    out
}

fn flow(value: &Value) -> String {
    match value {
        Value::Array(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Value::String(word) if word.starts_with(char::is_alphabetic) && word != "off" => word.clone(),
        other => other.to_string(),
    }
}
