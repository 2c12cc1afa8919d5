//! The JSON Schema of the driver protocol, generated from the types of [`crate::wire`].
//!
//! A test checks that `conformance/schema/driver.json` matches this schema.

use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use crate::targets::driver::lines::{AnswerLine, Command, HelloLine};

/// Returns the JSON Schema of the commands and responses of all four protocols.
#[must_use]
pub fn schema() -> Value {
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
