//! The JSON Schema of question files.

use std::collections::BTreeSet;

use fencepost_bugs::Bug;
use fencepost_bugs::design::STATES;
use fencepost_bugs::names::is_id;
use fencepost_engine::keys::About;
use fencepost_registry::config::{MAX_WALK_STEPS, QuestionError};
use fencepost_registry::{Entry, ModelInstance, Registry};
use serde_json::{Map, Value, json};
use strum::VariantArray;

use crate::story::{Demand, Vocabulary, vocabularies};

/// The protocol's first configuration that also has its optional properties.
pub(crate) fn with_all_properties(entry: &Entry) -> Option<&dyn ModelInstance> {
    entry.instances.iter().rev().max_by_key(|instance| instance.properties().len()).map(|instance| &**instance)
}

/// The file's JSON Schema. The configuration's name selects the keys.
pub(crate) fn schema(registry: &Registry) -> Result<Value, QuestionError> {
    let verdict = json!({"type": "string", "pattern": "^(holds|holds unconditionally|not violated|fails( in [0-9]+)?( because .+)?|not exercised)$"});
    let count = json!({"type": "integer", "minimum": 0});
    let steps = json!({"type": "integer", "minimum": 0, "maximum": MAX_WALK_STEPS});
    let mapping = |keys: Map<String, Value>| json!({"type": ["object", "null"], "properties": keys, "additionalProperties": false});
    let mut protocols = Vec::new();
    for instance in registry.protocols.iter().filter_map(with_all_properties) {
        let config = registry.configure(instance.question())?;
        let names =
            instance.properties().into_iter().flat_map(|property| [property.id, instance.property_name(property.id)]);
        let verdicts = names.map(|name| (name.to_owned(), json!({"$ref": "#/$defs/verdict"})));
        let has_rule = |fix: &&Bug| fix.fixed_rules().any(|(key, _)| config.rules.iter().any(|rule| rule.name == key));
        let own = || Bug::of_kafka().iter().filter(|fix| fix.protocol == config.model());
        let mut rules = mapping(key_schemas(&config.rules));
        if let Some(names) =
            name_pattern(Bug::of_kafka().iter().filter(has_rule).chain(own().filter(|fix| fix.planted().is_some())))
        {
            rules["patternProperties"] = json!({format!("^({names})$"): {"enum": STATES.map(|(word, _)| word)}});
        }
        let bugs = name_pattern(own()).map_or_default(|names| format!("|^({names})(:.+)?$"));
        let vocabulary = vocabularies().get(config.model());
        let bounds = if vocabulary.is_some() { "(/[^/]+)?" } else { "/[^/]+" };
        let counts = ["states", "impossible"].map(|key| (key.to_owned(), count.clone()));
        let stuck = (config.model() == "consumer").then(|| ("consumer".to_owned(), json!({"const": "stuck"})));
        let lists =
            ["untested", "accepted"].map(|key| (key.to_owned(), json!({"type": "array", "items": {"type": "string"}})));
        let demands = Demand::VARIANTS.iter().filter(|_| vocabulary.is_some());
        let events = demands.map(|demand| (demand.to_string(), json!({"$ref": "#/$defs/events"})));
        protocols.push(json!({"title": config.protocol, "properties": {
            "configuration": {"pattern": format!("^{}/[^/]+{bounds}${bugs}", instance.question().parts().protocol)},
            "set": mapping(key_schemas(&config.bounds)),
            "rules": rules,
            "steps": vocabulary.map_or(json!(false), Vocabulary::schema),
            "expect": mapping(verdicts.chain(counts).chain(stuck).chain(lists).chain(events).collect()),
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
            "printed_by": {"type": "string", "description": "The version that printed the keys"},
            "printed_from": {"type": "string", "description": "The configuration that the keys were printed from"},
            "set": {"description": "Changed bounds"},
            "rules": {"description": "Changed rules"},
            "expect": {"description": "Expected verdicts, and the number of states"},
            "title": {"type": "string", "description": "What the question is about; its pages have this title"},
            "steps": {"description": "The events of a story, in their order"},
            "timing": {"enum": ["rest", "any"], "description": "If the system settles before each step of the story"},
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
        "$defs": {"verdict": verdict, "events": {
            "description": "Events of a story in the words of `show`, each with an optional `from step N` at its end",
            "type": ["string", "array"],
            "items": {"type": "string"},
        }},
    }))
}

/// The alternatives of a regular expression for the bugs' names. An id also matches in lower case, and with any separator.
fn name_pattern<'a>(bugs: impl Iterator<Item = &'a Bug>) -> Option<String> {
    let names: BTreeSet<_> = bugs.flat_map(|fix| fix.other_names().chain([fix.name])).collect();
    let pattern = |name: &str| match name.split_once(['-', ' ']).filter(|_| is_id(name)) {
        Some((tracker, number)) => format!("({tracker}|{})[-_ ]?{number}", tracker.to_lowercase()),
        None => (*name).to_owned(),
    };
    names.into_iter().map(pattern).reduce(|all, one| format!("{all}|{one}"))
}

fn key_schemas(keys: &[About]) -> Map<String, Value> {
    let mut schemas = Map::new();
    for key in keys {
        schemas.entry(&key.name).or_insert(key.schema())["description"] = json!(key.help);
        if let Some((name, _)) = key.kafka_name {
            schemas.insert(name.to_owned(), json!({"description": format!("Kafka's name for {}", key.name)}));
        }
    }
    schemas
}
