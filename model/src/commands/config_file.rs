//! The YAML file of `--config` and `--print-config`, and its JSON Schema.

use std::collections::BTreeSet;
use std::fmt::{self, Write};
use std::io::Read;
use std::path::{Path, PathBuf};

use fencepost_fixtures::variants::bug_names::is_id;
use fencepost_fixtures::variants::design::{Fix, STATES, is_part_of};
use fencepost_fixtures::variants::history::history;
use fencepost_fixtures::yaml;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value, json};

use super::CliError;
use crate::check::causes;
use crate::check::own::{Expected, ExpectedVerdict};
use crate::embedded::Starter;
use crate::engine::keys::{About, text};
use crate::engine::protocol::Walks;
use crate::registry::Registry;
use crate::registry::custom::{Custom, MAX_WALK_STEPS, Question, QuestionError};
use crate::registry::names::Name;
use crate::registry::release::fixes;
use crate::route::question_named;

const MAX_BYTES: u64 = 1 << 20;
const VERDICTS: &str = "holds, holds unconditionally, not violated, not exercised, fails, or fails in N";
const BECAUSE: &str = " because ";

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a mapping with the key `configuration`")]
pub(super) struct ConfigFile {
    pub(super) configuration: String,
    /// The configuration whose values `--print-config` wrote into `set` and `rules`.
    printed_from: Option<String>,
    set: Option<Entries>,
    rules: Option<Entries>,
    walks: Option<Walks>,
    unconditional: Option<bool>,
    expect: Option<Entries>,
}

/// A mapping in the file's order. A repeated key is an error, so that no line is silently ignored.
#[derive(Clone, Default)]
struct Entries {
    pairs: Vec<(String, String)>,
    /// The keys that have no value.
    empty: Vec<String>,
}

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self::default())
    }
}

impl<'de> Visitor<'de> for Entries {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("lines of the form `key: value`")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some((key, value)) = map.next_entry::<String, Value>()? {
            if self.pairs.iter().any(|(known, _)| *known == key) {
                return Err(A::Error::custom(format!("duplicate key `{key}`")));
            }
            self.empty.extend(value.is_null().then(|| key.clone()));
            self.pairs.push((key, if value.is_array() { format!("[{}]", text(&value)) } else { text(&value) }));
        }
        Ok(self)
    }
}

pub(super) fn is_yaml(path: &Path) -> bool {
    path.extension().is_some_and(|end| end.eq_ignore_ascii_case("yaml") || end.eq_ignore_ascii_case("yml"))
}

/// Returns `path` itself, or the YAML files in that folder and its subfolders, in order. Hidden names are left out.
pub(super) fn files_in(path: &Path) -> Result<Vec<PathBuf>, CliError> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let (mut files, mut folders, mut visited) = (Vec::new(), vec![path.to_owned()], Vec::new());
    while let Some(folder) = folders.pop() {
        let unreadable = |source| CliError::File { path: folder.clone(), source };
        // A link can lead back to a folder that was already read.
        let real = folder.canonicalize().map_err(unreadable)?;
        if visited.contains(&real) {
            continue;
        }
        visited.push(real);
        for entry in std::fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            match entry.path() {
                _ if entry.file_name().as_encoded_bytes().starts_with(b".") => {}
                inner if inner.is_dir() => folders.push(inner),
                file => files.extend(is_yaml(&file).then_some(file)),
            }
        }
    }
    files.sort();
    if files.is_empty() {
        return Err(CliError::invalid(format!("{}: the folder has no question file (*.yaml)", path.display())));
    }
    Ok(files)
}

impl ConfigFile {
    pub(super) fn read(path: &Path) -> Result<Self, CliError> {
        let mut text = String::new();
        let read = std::fs::File::open(path).and_then(|file| file.take(MAX_BYTES + 1).read_to_string(&mut text));
        if read.map_err(|source| CliError::File { path: path.to_owned(), source })? as u64 > MAX_BYTES {
            return Err(CliError::invalid(format!("{}: the file is larger than 1 MiB", path.display())));
        }
        yaml::from_str(text.trim_start_matches('\u{feff}')).map_err(|error| {
            let place = error.place.map(|place| format!(":{}:{}", place.line, place.column)).unwrap_or_default();
            CliError::invalid(format!("{}{place}: {}", path.display(), error.message))
        })
    }

    pub(super) fn question(&self, registry: &Registry) -> Result<Question, QuestionError> {
        let name = &self.configuration;
        if let Some(origin) = self.printed_from.as_ref().filter(|origin| *origin != name) {
            return Err(QuestionError::Invalid(format!(
                "the keys under `set` and `rules` were printed from {origin}, and would override those of {name}\n\
                 Delete `printed_from` and the keys that you have not changed, or start again with `check {name} --print-config`."
            )));
        }
        let mut question = question_named(name, registry)?;
        let mut bounds = self.set.clone().unwrap_or_default().pairs;
        if self.printed_from.is_some() {
            let start = registry.customize(&question)?;
            bounds.retain(|(key, value)| !(brings_a_bug_back(key, value) && start.bound(key) == Some(json!(false))));
        }
        question.bounds.extend(bounds);
        question.rules.extend(self.rules.clone().unwrap_or_default().pairs);
        question.walks = self.walks.or(question.walks);
        question.unconditional = self.unconditional.unwrap_or(question.unconditional);
        Ok(question)
    }

    /// Returns warnings for suspicious lines of the configuration file. Earlier releases accepted such lines, so they
    /// are not errors.
    pub(super) fn warnings(&self, custom: &Custom) -> Vec<String> {
        let sections = || self.set.iter().chain(&self.rules);
        let empty = sections().flat_map(|entries| &entries.empty);
        let mut warnings: Vec<_> = empty
            .map(|key| format!("`{key}` has no value, so it is `none`; write `none`, or delete the line"))
            .collect();
        let set = || self.set.iter().flat_map(|entries| &entries.pairs).map(|(name, _)| name.as_str());
        let rules = || self.rules.iter().flat_map(|entries| &entries.pairs).map(|(name, _)| name.as_str());
        let bound_names = |key: &About| {
            let in_rules = rules().filter(|name| key.has_kafka_name(name));
            set().filter(|name| key.is_named(name)).chain(in_rules).collect::<Vec<_>>()
        };
        let rule_names = |key: &About| rules().filter(|name| key.is_named(name)).collect::<Vec<_>>();
        for names in custom.bounds.iter().map(bound_names).chain(custom.rules.iter().map(rule_names)) {
            if let [first, .., last] = names[..] {
                warnings.push(format!("`{first}` and `{last}` are the same key; only `{last}` counts"));
            }
        }
        let in_name = Question::parse(&self.configuration).unwrap_or_default().bounds;
        for key in custom.bounds.iter().filter(|key| !bound_names(key).is_empty()) {
            let overridden = in_name
                .iter()
                .filter(|(name, value)| key.is_named(name) && key.translated(name, value) != text(&key.value));
            warnings
                .extend(overridden.map(|(name, value)| format!("`set` overrides {name}={value} in `configuration`")));
        }
        warnings
    }

    pub(super) fn expected(&self, custom: &Custom, registry: &Registry) -> Result<Expected, QuestionError> {
        let mut expected = Expected::default();
        for (key, value) in self.expect.iter().flat_map(|entries| &entries.pairs) {
            let invalid = |wanted| QuestionError::Invalid(format!("expect.{key}: `{value}` is not {wanted}"));
            if key == "states" {
                expected.states = Some(value.parse().map_err(|_| invalid("a number"))?);
                continue;
            }
            let start = value.to_ascii_lowercase().find(BECAUSE);
            let verdict = ExpectedVerdict::parse(value[..start.unwrap_or(value.len())].trim_end());
            let (verdict, property) = (verdict.ok_or_else(|| invalid(VERDICTS))?, custom.subject.find_property(key)?);
            if let Some(start) = start {
                if !verdict.is_failure() {
                    return Err(invalid("a failure, so it cannot have a cause"));
                }
                let names = cause_names(&value[start + BECAUSE.len()..]);
                let names = names
                    .iter()
                    .map(|name| causes::resolve(name, custom, registry))
                    .collect::<Result<Vec<_>, _>>()?
                    .concat();
                if names.is_empty() {
                    return Err(invalid("followed by a cause"));
                }
                expected.causes.insert(property, names);
            }
            if expected.verdicts.insert(property, verdict).is_some() {
                return Err(QuestionError::Invalid(format!("expect.{key}: this property already has a verdict")));
            }
        }
        Ok(expected)
    }
}

/// True if a release has an old bug again when a user gives this value. A printed default must not have that effect, so a
/// printed file keeps the user's own value in its configuration's name.
fn brings_a_bug_back(key: &str, value: &str) -> bool {
    value == "false" && history().bugs.iter().any(|bug| bug.returns_without.as_ref().is_some_and(|[own, _]| own == key))
}

/// Splits a list such as `lost-ack, KIP 279 and KIP-320`.
fn cause_names(list: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for word in list.split([',', ' ']).filter(|word| !["", "and"].contains(word)) {
        let tracker = names.pop_if(|last| is_id(&format!("{last} {word}")));
        names.push(tracker.map_or_else(|| word.to_owned(), |tracker| format!("{tracker} {word}")));
    }
    names
}

/// A configuration as a file, with every key explained.
pub(super) fn print(custom: &Custom, expected: &Expected) -> String {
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
    if let Some(states) = expected.states {
        let _ = writeln!(out, "  states: {states}");
    }
    for (property, verdict) in &expected.verdicts {
        let causes =
            expected.causes.get(property).map(|names| format!("{BECAUSE}{}", names.join(" and "))).unwrap_or_default();
        let _ = writeln!(out, "  {}: {verdict}{causes}", subject.property_name(subject.properties()[*property].id));
    }
    if expected.verdicts.is_empty()
        && let Some(starter) = starter
    {
        let _ = writeln!(out, "  {}: {}", starter.property, ExpectedVerdict::Holds);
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

/// The file's JSON Schema. The configuration's name selects the keys.
pub(super) fn schema(registry: &Registry) -> Result<Value, CliError> {
    let verdict = json!({"type": "string", "pattern": "^(holds|holds unconditionally|not violated|fails( in [0-9]+)?( because .+)?|not exercised)$"});
    let count = json!({"type": "integer", "minimum": 0});
    let steps = json!({"type": "integer", "minimum": 0, "maximum": MAX_WALK_STEPS});
    let mapping = |keys: Map<String, Value>| json!({"type": ["object", "null"], "properties": keys, "additionalProperties": false});
    let mut protocols = Vec::new();
    for subject in registry.protocols.iter().filter_map(super::listings::with_all_properties) {
        let custom = registry.customize(&Question::parse(subject.name())?)?;
        let names =
            subject.properties().into_iter().flat_map(|property| [property.id, subject.property_name(property.id)]);
        let verdicts = names.map(|name| (name.to_owned(), json!({"$ref": "#/$defs/verdict"})));
        let has_rule = |fix: &&Fix| fix.rules.iter().any(|(key, _)| custom.rules.iter().any(|rule| rule.name == *key));
        let own = || fixes().iter().filter(|fix| fix.model == custom.protocol);
        let mut rules = mapping(key_schemas(&custom.rules));
        if let Some(names) =
            name_pattern(fixes().iter().filter(has_rule).chain(own().filter(|fix| fix.planted().is_some())))
        {
            rules["patternProperties"] = json!({format!("^({names})$"): {"enum": STATES.map(|(word, _)| word)}});
        }
        let bugs = name_pattern(own()).map(|names| format!("|^({names})(:.+)?$")).unwrap_or_default();
        protocols.push(json!({"title": custom.protocol, "properties": {
            "configuration": {"pattern": format!("^{}/[^/]+/[^/]+${bugs}", Name::of(subject.name()).protocol)},
            "set": mapping(key_schemas(&custom.bounds)),
            "rules": rules,
            "expect": mapping(verdicts.chain([("states".to_owned(), count.clone())]).collect()),
        }}));
    }
    Ok(json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "A configuration for fencepost-model",
        "type": "object",
        "required": ["configuration"],
        "additionalProperties": false,
        "properties": {
            "configuration": {"type": "string", "description": "PROTOCOL/VARIANT[+MUTANT]/BOUNDS, or a bug's name"},
            "printed_from": {"type": "string", "description": "The configuration that the keys were printed from"},
            "set": {"description": "Changed bounds"},
            "rules": {"description": "Changed rules"},
            "expect": {"description": "Expected verdicts, and the number of states"},
            "unconditional": {"type": "boolean", "description": "Drop the conditions of the properties"},
            "walks": {
                "description": "Random walks instead of an exhaustive search",
                "type": "object",
                "properties": {"number": count, "seed": count, "steps": steps},
                "required": ["number", "seed", "steps"],
                "additionalProperties": false,
            },
        },
        "anyOf": protocols,
        "$defs": {"verdict": verdict},
    }))
}

/// The alternatives of a regular expression for the bugs' names. An id also matches in lower case, and with any separator.
fn name_pattern<'a>(bugs: impl Iterator<Item = &'a Fix>) -> Option<String> {
    let names: BTreeSet<_> = bugs.flat_map(|fix| fix.aliases.iter().chain([&fix.name])).collect();
    let pattern = |name: &&str| match name.split_once(['-', ' ']).filter(|_| is_id(name)) {
        Some((tracker, number)) => format!("({tracker}|{})[-_ ]?{number}", tracker.to_lowercase()),
        None => (*name).to_owned(),
    };
    names.into_iter().map(pattern).reduce(|all, one| format!("{all}|{one}"))
}

fn key_schemas(keys: &[About]) -> Map<String, Value> {
    let mut schemas = Map::new();
    for key in keys {
        schemas.entry(&key.name).or_insert(key.schema.clone())["description"] = json!(key.help);
        if let Some((name, _)) = key.kafka_name {
            schemas.insert(name.to_owned(), json!({"description": format!("Kafka's name for {}", key.name)}));
        }
    }
    schemas
}
