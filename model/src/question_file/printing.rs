//! Writes a question as a file, for `--print-config`.

use std::fmt::Write;

use fencepost_fixtures::variants::design::is_part_of;
use serde_json::{Value, json};

use super::{BECAUSE, VERDICTS, brings_a_bug_back};
use crate::check::own::{Expected, ExpectedVerdict};
use crate::embedded::Starter;
use crate::engine::keys::About;
use crate::engine::protocol::Walks;
use crate::registry::custom::{Custom, Question};
use crate::registry::names::Name;
use crate::story::Storyline;

/// A configuration as a file, with every key explained.
pub(crate) fn print(custom: &Custom, expected: &Expected) -> String {
    let subject = custom.subject.as_ref();
    let base = subject.name().split(':').next().unwrap_or("");
    let starter = Starter::of(custom);
    let mut out = starter.map(|starter| starter.introduction(Name::of(base))).unwrap_or_default();
    out.push_str("# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.\n");
    let switches = subject
        .name()
        .split(':')
        .filter(|part| part.split_once('=').is_some_and(|(key, value)| brings_a_bug_back(key, value)));
    let base = switches.fold(base.to_owned(), |name, switch| format!("{name}:{switch}"));
    let _ = writeln!(out, "configuration: {base}");
    out.push_str("# The values below come from this configuration. To check another one, print the file again.\n");
    let _ = writeln!(out, "printed_from: {base}");
    for (section, keys) in [("set", &custom.bounds), ("rules", &custom.rules)] {
        if !keys.is_empty() {
            let _ = writeln!(out, "\n{section}:");
        }
        for About { name, kafka_name, help, allowed, value, .. } in keys {
            let kafka = kafka_name.map(|(name, _)| format!(" Kafka's name: {name}.")).unwrap_or_default();
            // A rule's help is its doc comment, which can have several lines.
            let help = help.replace('\n', " ");
            let _ = writeln!(out, "  # {help}. Allowed: {allowed}.{kafka}");
            // A printed value would stay when the user edits the rule that implies it.
            let is_own = subject.name().contains(&format!(":rule.{name}="));
            let whole = keys.iter().find(|whole| !is_own && is_part_of(name, &whole.name));
            let _ = match whole {
                Some(whole) => {
                    writeln!(out, "  # It follows `{}`, unless you set it.\n  # {name}: {}", whole.name, flow(value))
                }
                None => writeln!(out, "  {name}: {}", flow(value)),
            };
        }
    }
    out.push_str("\n# Random walks instead of an exhaustive search, unless their number is 0.\n");
    let Walks { number, seed, steps } = subject.walks().unwrap_or(Walks { seed: 0, number: 0, steps: 100 });
    let _ = writeln!(out, "walks: {{number: {number}, seed: {seed}, steps: {steps}}}");
    let unconditional = Question::parse(subject.name()).is_ok_and(|question| question.unconditional);
    out.push_str("\n# Check every property in every state, even after an event that it excludes.\n");
    out.push_str("# With false, a setting that permits a loss switches the property off, and the check passes.\n");
    let _ = writeln!(out, "unconditional: {unconditional}\n\n# A property's verdict: {VERDICTS}.");
    out.push_str("# `fails because CAUSE and CAUSE` accepts a failure only for those causes.\n");
    out.push_str("# `states: N` pins the number of states. Any other violation fails the check.\nexpect:\n");
    out += &expectations(custom, expected);
    if expected.verdicts.is_empty()
        && let Some(starter) = starter
    {
        let _ = writeln!(out, "  {}: {}", starter.property, ExpectedVerdict::Holds);
    }
    out
}

/// A story as a file, with the changes of the flags and without the derived bounds.
pub(crate) fn print_story(story: &Storyline, custom: &Custom, expected: &Expected) -> String {
    let Question { base, bounds, rules, unconditional, .. } = &story.given;
    let mut out = story.title.as_ref().map(|title| format!("title: {}\n", json!(title))).unwrap_or_default();
    let _ = writeln!(out, "configuration: {base}");
    for (section, pairs) in [("set", bounds), ("rules", rules)].into_iter().filter(|(_, pairs)| !pairs.is_empty()) {
        let _ = writeln!(out, "{section}:");
        for (index, (key, value)) in pairs.iter().enumerate() {
            if pairs[index + 1..].iter().all(|(later, _)| later != key) {
                let _ = writeln!(out, "  {key}: {value}");
            }
        }
    }
    let _ = writeln!(out, "unconditional: {unconditional}\ntiming: {}\nsteps:", story.timing);
    out.extend(story.lines().flat_map(|line| ["- ", line, "\n"]));
    out + "expect:\n" + &expectations(custom, expected)
}

fn expectations(Custom { subject, .. }: &Custom, expected: &Expected) -> String {
    let mut out = expected.impossible.map(|step| format!("  impossible: {step}\n")).unwrap_or_default();
    if let Some(states) = expected.states {
        let _ = writeln!(out, "  states: {states}");
    }
    for (property, verdict) in &expected.verdicts {
        let causes =
            expected.causes.get(property).map(|names| format!("{BECAUSE}{}", names.join(" and "))).unwrap_or_default();
        let _ = writeln!(out, "  {}: {verdict}{causes}", subject.property_name(subject.properties()[*property].id));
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
