//! The protocol-specific part of the replayer: required features, epoch shifts, state comparison and formatting.
//!
//! To replay the traces of your own protocol, implement [`Replayable`].

use std::collections::BTreeSet;

use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::{Behaviour, Function, Vocabulary};

use crate::targets::Unseen;
use crate::targets::v0::Feature;

/// A mismatch between a trace and a target, formatted for reports.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Difference {
    /// The name of the part that differs, such as `answer` or `state of b`.
    pub part: String,
    /// The value in the trace.
    pub expected: String,
    /// The value from the target.
    pub got: String,
}

/// The effect of an operation on a message that an earlier step sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum MessageUse<'a> {
    /// The message is delivered (`deliver`).
    Arrives(&'a MessageName),
    /// The request fails, and its sender stops waiting for the response (`fail`).
    GivenUp(&'a MessageName),
}

/// A protocol whose traces can be replayed.
pub trait Replayable: Vocabulary {
    /// Renumbers the epochs for a target whose first epoch is `1 + by`. By default, all targets use the same epochs.
    fn shift(behaviour: &Behaviour<Self>, _by: i32) -> Behaviour<Self> {
        behaviour.clone()
    }

    /// Returns the first feature that `configure` needs and `has` does not contain.
    fn configure_lacks(configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;

    /// Returns the first feature that a setup operation needs and `has` does not contain.
    fn setup_lacks(operation: &Self::Setup, configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;

    /// Returns the first feature that an operation needs and `has` does not contain.
    fn operation_lacks(
        operation: &Self::Operation,
        configure: &Self::Configure,
        has: &BTreeSet<Feature>,
    ) -> Option<Feature>;

    /// Returns the first feature that a function call needs and `has` does not contain.
    fn call_lacks(_function: &Function<Self>, _has: &BTreeSet<Feature>) -> Option<Feature> {
        None
    }

    /// Compares the target's whole state `got` with `expected`. Only the entities in `expected`, such as members or
    /// brokers, are compared, without the parts in `unseen`.
    fn differences(expected: &Self::State, got: &Self::State, unseen: &BTreeSet<Unseen>) -> Vec<Difference>;

    /// Masks the parts of a function's result that the target cannot show, so that a comparison ignores them.
    fn visible_outcome(outcome: &Self::Outcome, _unseen: &BTreeSet<Unseen>) -> Self::Outcome {
        outcome.clone()
    }

    /// Removes the parts of a response that a target with these features cannot show. Returns `None` if nothing is
    /// left.
    fn visible_answer(answer: &Self::Answer, _has: &BTreeSet<Feature>) -> Option<Self::Answer> {
        Some(answer.clone())
    }

    /// Restricts a state to the driven nodes: those whose steps are sent to the target.
    fn state_at(state: &Self::State, _is_driven: &dyn Fn(&BrokerName) -> bool) -> Self::State {
        state.clone()
    }

    /// Returns the feature, if any, that a target needs to run steps at the node `at`, such as the controller.
    #[must_use]
    fn place_needs(_at: &BrokerName) -> Option<Feature> {
        None
    }

    /// Returns the number of brokers. A target needs [`Feature::Cluster`] to run more than one.
    fn brokers(_configure: &Self::Configure) -> usize {
        1
    }

    /// Returns the message that an operation delivers or fails, if any.
    fn message_use(_operation: &Self::Operation) -> Option<MessageUse<'_>> {
        None
    }

    /// Returns the node that a message is addressed to.
    fn receiver(message: &Self::Message) -> &BrokerName;

    /// True if the message is a response.
    fn is_reply(message: &Self::Message) -> bool;

    /// Returns the response message of a delayed request between brokers, or `None` if a client made the request.
    fn completed_message(_completion: &Self::Completion) -> Option<Self::Message> {
        None
    }

    /// The name in diagrams of the node that receives steps without `at`, such as `coordinator`.
    fn place() -> &'static str;

    /// The name in diagrams of an operation's sender, or `None` if the operation is not a request.
    fn sender(operation: &Self::Operation) -> Option<String>;

    /// Formats an operation, as in `commit from a, epoch 2: t-1 = 50`.
    fn operation_phrase(operation: &Self::Operation) -> String;
    /// Formats a setup operation.
    fn setup_phrase(operation: &Self::Setup) -> String;
    /// Formats a response, as in `committed t-1`.
    fn answer_phrase(answer: &Self::Answer) -> String;
    /// Formats the delayed response to an earlier request.
    fn completion_phrase(completion: &Self::Completion) -> String;
    /// Formats a message between nodes.
    fn message_phrase(message: &Self::Message) -> String;
    /// Formats a state, one line per entity, such as a member or a broker.
    fn state_phrases(state: &Self::State) -> Vec<String>;
    /// Formats the state that a function call reads, one line per item.
    fn given_phrases(given: &Self::Given) -> Vec<String>;
    /// Formats the call of a function trace.
    fn call_phrase(call: &Self::Call) -> String;
    /// Formats the result of a function call.
    fn outcome_phrase(outcome: &Self::Outcome) -> String;
}
