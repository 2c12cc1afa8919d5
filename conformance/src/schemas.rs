//! Generates the JSON Schemas in `conformance/schema`. The functions are inline, so that only their test compiles them.

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use crate::targets::driver::lines::{AnswerLine, Command, HelloLine};

/// Returns each schema with the name of its file.
#[inline]
#[must_use]
pub fn schemas() -> [(&'static str, Value); 4] {
    [
        ("driver.json", driver()),
        ("group-scenario.json", schemars::schema_for!(crate::scenarios::Scenario).to_value()),
        ("report.json", written::<crate::report::json::Report<'_>>()),
        ("verify-log.json", written::<crate::verify_log::report::Report>()),
    ]
}

fn written<T: JsonSchema>() -> Value {
    SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<T>().to_value()
}

/// Returns the JSON Schema of the commands and responses of all four protocols.
#[inline]
fn driver() -> Value {
    let mut generator = SchemaSettings::draft2020_12().into_generator();
    let hello = generator.subschema_for::<HelloLine>();
    let commands = [
        generator.subschema_for::<Command<'static, Fencing>>(),
        generator.subschema_for::<Command<'static, Compaction>>(),
        generator.subschema_for::<Command<'static, Replication>>(),
        generator.subschema_for::<Command<'static, Consumer>>(),
    ];
    let answers = [
        generator.subschema_for::<AnswerLine<Fencing>>(),
        generator.subschema_for::<AnswerLine<Compaction>>(),
        generator.subschema_for::<AnswerLine<Replication>>(),
        generator.subschema_for::<AnswerLine<Consumer>>(),
    ];
    let definitions: Map<String, Value> = generator.take_definitions(true).into_iter().collect();
    json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "The driver protocol of fencepost, version 0",
        "description": "Each message is one line. A driver reads a `command`. It responds to `hello` with `hello`, responds to `reset` and `step` with `answer`, and exits on `bye`.",
        "type": "object",
        "properties": { "command": { "anyOf": commands }, "hello": hello, "answer": { "anyOf": answers } },
        "$defs": definitions,
    })
}
