//! The arguments and results of the methods of a target.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::Vocabulary;
use fencepost_fixtures::{Design, KafkaError, TraceId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Place, Unseen};

/// The argument of `Target::reset`.
#[derive(Debug)]
pub struct Reset<'a, V: Vocabulary> {
    /// The id of the trace that is about to run.
    pub trace: &'a TraceId,
    /// The configuration of the empty system, such as its topics or brokers.
    pub configure: &'a V::Configure,
    /// The variant, mutant and broker to use for this trace.
    pub settings: Settings<'a>,
}

/// The settings of a target for one trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Settings<'a> {
    /// The variant to run. Set only if the target's `Hello` lists variants.
    pub variant: Option<&'a str>,
    /// The mutant (a planted bug) to enable, from the trace or from a test. A target ignores a mutant that it does not
    /// have.
    pub mutant: Option<&'a str>,
    /// If set, steps go only to this broker. The setup still addresses all brokers, and messages come from all of them.
    pub only: Option<&'a BrokerName>,
    /// The whole design, if `variant` is only the closest to it. A target that cannot change single rules ignores it.
    pub design: Option<&'a Design>,
}

impl<'a> Settings<'a> {
    /// The settings for a design whose base is a variant.
    #[doc(hidden)]
    #[must_use]
    pub fn of(design: &'a Design) -> Self {
        Self { variant: Some(design.base.name()), design: Some(design), ..Self::default() }
    }
}

/// The result of `Target::reset`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ready {
    /// The target now has an empty system.
    Ok(Prepared),
    /// The target does not support this configuration, for the given reason. The trace is inconclusive.
    Skipped(String),
}

/// Changes to the target's `Hello` for one trace, for properties that depend on the variant. The default changes
/// nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Prepared {
    /// The first member epoch, if it differs from `Hello::first_epoch`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_epoch: Option<i32>,
    /// The parts of the state that cannot be shown, in addition to `Hello::unseen`. It must not have `Cleaner`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unseen: BTreeSet<Unseen>,
}

/// The action that a step asks the target to perform.
#[derive(Debug)]
pub enum Action<'a, V: Vocabulary> {
    /// Apply a setup operation.
    Setup(&'a V::Setup),
    /// Apply the operation of a step or a refusal.
    Operation(&'a V::Operation),
    /// Change nothing, and only report the state.
    Observe,
}

/// The argument of `Target::step`.
#[derive(Debug)]
pub struct Input<'a, V: Vocabulary> {
    /// The id of the current trace.
    pub trace: &'a TraceId,
    /// The position in the trace.
    pub at: Place,
    /// The node that receives the step, in protocols that have several.
    pub broker: Option<&'a BrokerName>,
    /// The action to perform.
    pub action: Action<'a, V>,
    /// The message that a `deliver` or `fail` operation names.
    pub message: Option<Delivery<'a, V>>,
    /// If true, the reply must contain the whole state after the action.
    pub observe: bool,
}

/// A message that is delivered, or a request that fails.
#[derive(Debug)]
pub struct Delivery<'a, V: Vocabulary> {
    /// The message's sender.
    pub from: &'a BrokerName,
    /// The target's name for the message, from `Reply::sends`. It is `None` if the target did not run the sender's
    /// step, and for the response to a parked request.
    pub label: Option<&'a MessageName>,
    /// For a response, the target's name for the request.
    pub reply_to: Option<&'a MessageName>,
    /// The message as written in the trace. If the target sent it, the target's message was equal to this.
    pub content: &'a V::Message,
}

/// The output of one step.
#[derive(Clone, Debug, PartialEq)]
pub struct Reply<V: Vocabulary> {
    /// The immediate response.
    pub answered: Answered<V>,
    /// The messages that the step sent. The target chooses their names, which must be unique within the trace.
    pub sends: BTreeMap<MessageName, V::Message>,
    /// The earlier requests that this step completed, by the trace's names for them.
    pub completes: BTreeMap<MessageName, V::Completion>,
    /// The whole state after the step, if `Input::observe` is true.
    pub state: Option<V::State>,
}

impl<V: Vocabulary> Reply<V> {
    /// Creates a reply with no messages, completions or state.
    #[must_use]
    pub fn new(answered: Answered<V>) -> Self {
        Self { answered, sends: BTreeMap::new(), completes: BTreeMap::new(), state: None }
    }
}

/// The immediate response to an operation.
#[derive(Clone, Debug, PartialEq)]
pub enum Answered<V: Vocabulary> {
    /// The operation has no response, or a later step completes it.
    Nothing,
    /// A successful response.
    Answer(V::Answer),
    /// The name of a Kafka error, such as `STALE_MEMBER_EPOCH`. It need not be one that traces use.
    Error(String),
    /// The target does not support the operation and did not apply it. The string gives the reason.
    Skipped(String),
}

impl<V: Vocabulary> From<KafkaError> for Answered<V> {
    fn from(error: KafkaError) -> Self {
        Self::Error(error.name().to_owned())
    }
}

/// The argument of `Target::call`.
#[derive(Debug)]
pub struct Question<'a, V: Vocabulary> {
    /// The id of the function trace.
    pub trace: &'a TraceId,
    /// The state that the function reads.
    pub given: &'a V::Given,
    /// The function to call, with its arguments.
    pub call: &'a V::Call,
    /// The variant and mutant to use for this call.
    pub settings: Settings<'a>,
}

/// The result of `Target::call`.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision<V: Vocabulary> {
    /// The function's return value.
    Outcome(V::Outcome),
    /// The name of the Kafka error that the function returned.
    Error(String),
    /// The target does not have this function. The string gives the reason.
    Skipped(String),
}
