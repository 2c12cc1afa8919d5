//! The arguments and results of the methods of a target.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::Vocabulary;
use fencepost_fixtures::{KafkaError, TraceId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Place, Unseen};

/// What *reset* is given.
#[derive(Debug)]
pub struct Reset<'a, V: Vocabulary> {
    /// The trace that follows.
    pub trace: &'a TraceId,
    /// What the empty system is made of.
    pub configure: &'a V::Configure,
    /// What the target is set to.
    pub settings: Settings<'a>,
}

/// What a target is set to for a trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Settings<'a> {
    /// The variant to be set to; only where *hello* lists variants.
    pub variant: Option<&'a str>,
    /// The slip to make: one that the trace was recorded with, or one that a test makes. What can't make it goes on as it
    /// is.
    pub slip: Option<&'a str>,
    /// The only broker that steps will go to. The setup still goes to all of them, and messages come from all.
    pub only: Option<&'a BrokerName>,
}

/// Whether a reset worked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ready {
    /// The system is empty.
    Ok(Prepared),
    /// The target has no such system; the trace is not compared.
    Skipped(String),
}

/// What is special about a system that was reset, where it depends on the variant. Usually nothing: what *hello* said
/// holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Prepared {
    /// The first member epoch, if not that of *hello*.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_epoch: Option<i32>,
    /// What can't be shown beyond what *hello* named.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unseen: BTreeSet<Unseen>,
}

/// What is to be done.
#[derive(Debug)]
pub enum Action<'a, V: Vocabulary> {
    /// An operation of the setup.
    Setup(&'a V::Setup),
    /// The operation of a step or of a refusal.
    Operation(&'a V::Operation),
    /// Nothing: the state is read again.
    Observe,
}

/// What *step* is given.
#[derive(Debug)]
pub struct Input<'a, V: Vocabulary> {
    /// The trace.
    pub trace: &'a TraceId,
    /// Where in it.
    pub at: Place,
    /// The broker, in protocols that have several.
    pub broker: Option<&'a BrokerName>,
    /// What is to be done.
    pub action: Action<'a, V>,
    /// The message that a `deliver` or a `fail` is about.
    pub message: Option<Delivery<'a, V>>,
    /// Whether the whole state is asked for afterwards.
    pub observe: bool,
}

/// A message that arrives, or that its sender gives up.
#[derive(Debug)]
pub struct Delivery<'a, V: Vocabulary> {
    /// Who sent it.
    pub from: &'a BrokerName,
    /// What the target called it when it sent it; none where it comes from a place that is not driven.
    pub label: Option<&'a MessageName>,
    /// Of an answer: what the target called the request when it sent it.
    pub reply_to: Option<&'a MessageName>,
    /// The message, as it stands in the trace. What the target sent was equal to it.
    pub content: &'a V::Message,
}

/// What a step did.
#[derive(Clone, Debug, PartialEq)]
pub struct Reply<V: Vocabulary> {
    /// What was answered at once.
    pub answered: Answered<V>,
    /// The messages sent, by names of the target's own, which no two messages of a trace share.
    pub sends: BTreeMap<MessageName, V::Message>,
    /// Earlier requests that were answered now.
    pub completes: BTreeMap<MessageName, V::Completion>,
    /// The whole state afterwards, where it was asked for and can be seen.
    pub state: Option<V::State>,
}

impl<V: Vocabulary> Reply<V> {
    /// A reply that answers `answered` and nothing else.
    #[must_use]
    pub fn new(answered: Answered<V>) -> Self {
        Self { answered, sends: BTreeMap::new(), completes: BTreeMap::new(), state: None }
    }
}

/// What was answered at once.
#[derive(Clone, Debug, PartialEq)]
pub enum Answered<V: Vocabulary> {
    /// Nothing: the operation has no answer, or its answer comes later.
    Nothing,
    /// The answer.
    Answer(V::Answer),
    /// An error, by Kafka's name; also one that no trace expects.
    Error(String),
    /// The target can't do this, and did not.
    Skipped(String),
}

impl<V: Vocabulary> From<KafkaError> for Answered<V> {
    fn from(error: KafkaError) -> Self {
        Self::Error(error.name().to_owned())
    }
}

/// What *call* is given.
#[derive(Debug)]
pub struct Question<'a, V: Vocabulary> {
    /// The trace.
    pub trace: &'a TraceId,
    /// What the decision rests on.
    pub given: &'a V::Given,
    /// The decision asked for.
    pub call: &'a V::Call,
    /// What the target is set to.
    pub settings: Settings<'a>,
}

/// What a pure decision was.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision<V: Vocabulary> {
    /// The outcome.
    Outcome(V::Outcome),
    /// An error, by Kafka's name.
    Error(String),
    /// The target has no such function.
    Skipped(String),
}
