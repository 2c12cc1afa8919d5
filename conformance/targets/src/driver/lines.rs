//! The messages of the driver protocol. Each command and each response is one line of JSON.
//!
//! Operations, states and responses have the same form as in traces. A response repeats the `trace` and `at` of its
//! command, so that the replayer detects a driver that is out of step. See `docs/reference/driver-protocol.md`. The
//! JSON Schema `conformance/schema/driver.json` is generated from these types.

use std::collections::BTreeMap;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::Vocabulary;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Hello, Place, Unseen};

/// A command from the replayer to a driver.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(tag = "cmd", rename_all = "snake_case", bound = "")]
#[schemars(bound = "", rename = "Command_{V}")]
pub enum Command<'a, V: Vocabulary> {
    /// Requests the driver's name and capabilities. It is sent once, as the first command.
    Hello {
        /// The replayer's version of the driver protocol.
        protocol_version: u32,
    },
    /// Discards all state and creates an empty system.
    Reset {
        /// The id of the trace that is about to run.
        trace: &'a TraceId,
        /// The configuration of the empty system, such as its topics or brokers.
        configure: &'a V::Configure,
        /// The variant to run. Sent only if `hello` lists variants.
        #[serde(skip_serializing_if = "Option::is_none")]
        variant: Option<&'a str>,
        /// The mutant (a planted bug) to enable. Sent only if `hello` lists variants. Ignore an unknown mutant.
        #[serde(rename = "slip", skip_serializing_if = "Option::is_none")]
        mutant: Option<&'a str>,
        /// If present, steps go only to this broker. The setup still addresses all brokers, and messages come from all
        /// of them.
        #[serde(skip_serializing_if = "Option::is_none")]
        only: Option<&'a BrokerName>,
    },
    /// Applies one operation, reads the state, or calls one function.
    Step {
        /// The id of the current trace.
        trace: &'a TraceId,
        /// The position in the trace.
        at: Place,
        /// The node that receives the step, in protocols that have several.
        #[serde(skip_serializing_if = "Option::is_none")]
        broker: Option<&'a BrokerName>,
        /// The operation to apply. Absent if the step only reads the state or calls a function.
        #[serde(rename = "do", skip_serializing_if = "Option::is_none")]
        operation: Option<Doing<'a, V>>,
        /// The message that a `deliver` or `fail` operation names.
        #[serde(skip_serializing_if = "Option::is_none")]
        message: Option<MessageLine<'a, V>>,
        /// If true, the response must contain the whole state.
        #[serde(skip_serializing_if = "Option::is_none")]
        observe: Option<bool>,
        /// For a function call, the state that the function reads.
        #[serde(skip_serializing_if = "Option::is_none")]
        given: Option<&'a V::Given>,
        /// The function to call, with its arguments.
        #[serde(skip_serializing_if = "Option::is_none")]
        call: Option<&'a V::Call>,
        /// For a function call, the variant to use. Sent only if `hello` lists variants.
        #[serde(skip_serializing_if = "Option::is_none")]
        variant: Option<&'a str>,
    },
    /// The last command. The driver must exit with code 0, without a response.
    Bye {},
}

/// A message that is delivered, or a request that fails.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(bound = "")]
#[schemars(bound = "", rename = "Delivery_{V}")]
pub struct MessageLine<'a, V: Vocabulary> {
    /// The message's sender.
    pub from: &'a BrokerName,
    /// The driver's name for the message, from `sends`. Absent if the driver did not run the sender's step, and for the
    /// response to a parked request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<&'a MessageName>,
    /// For a response, the driver's name for the request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<&'a MessageName>,
    /// The message as written in the trace.
    pub content: &'a V::Message,
}

/// The value of `do`: the operation to apply.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(untagged, bound = "")]
#[schemars(bound = "", rename = "Doing_{V}")]
pub enum Doing<'a, V: Vocabulary> {
    /// The operation of a step or a refusal.
    Operation(&'a V::Operation),
    /// A setup operation.
    Setup(&'a V::Setup),
}

/// A driver's response to `hello`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct HelloLine {
    /// The driver's name and capabilities.
    pub hello: Hello,
}

/// A driver's response to `reset` or `step`. It has exactly one of `ok`, `error`, `skipped` and `broken`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, bound = "")]
#[schemars(bound = "", rename = "Answer_{V}")]
pub struct AnswerLine<V: Vocabulary> {
    /// The command's `trace`, repeated.
    pub trace: String,
    /// The command's `at`, repeated. Absent in the response to `reset`.
    #[serde(default)]
    pub at: Option<Place>,
    /// The command succeeded, with these results.
    #[serde(default)]
    pub ok: Option<Ok<V>>,
    /// The implementation rejected the request. The value is the name of the Kafka error.
    #[serde(default)]
    pub error: Option<String>,
    /// The driver does not support this command. The value is the reason.
    #[serde(default)]
    pub skipped: Option<String>,
    /// The driver itself failed. The value describes the failure.
    #[serde(default)]
    pub broken: Option<String>,
    /// With `error`: the earlier requests that this step completed.
    #[serde(default)]
    pub completes: BTreeMap<MessageName, V::Completion>,
    /// With `error`: the whole state, if `observe` was true.
    #[serde(default)]
    pub state: Option<V::State>,
}

/// The results of a successful command.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, bound = "")]
#[schemars(bound = "", rename = "Ok_{V}")]
pub struct Ok<V: Vocabulary> {
    /// The operation's immediate response, if it has one.
    #[serde(default)]
    pub answer: Option<V::Answer>,
    /// The messages that the step sent. The driver chooses their names, which must be unique within the trace.
    #[serde(default)]
    pub sends: BTreeMap<MessageName, V::Message>,
    /// The earlier requests that this step completed, by the trace's names for them.
    #[serde(default)]
    pub completes: BTreeMap<MessageName, V::Completion>,
    /// The whole state, if `observe` was true.
    #[serde(default)]
    pub state: Option<V::State>,
    /// The result of a function call.
    #[serde(default)]
    pub outcome: Option<V::Outcome>,
    /// After `reset`: the first member epoch, if it differs from the one in `hello`.
    #[serde(default)]
    pub first_epoch: Option<i32>,
    /// After `reset`: the parts of the state that cannot be shown, in addition to those in `hello`.
    #[serde(default)]
    #[schemars(extend("not" = { "contains": { "const": "cleaner" }, "type": "array" }))]
    pub unseen: Vec<Unseen>,
}
