//! What the replayer needs of a protocol, and helpers for the protocols that supply it.

use std::borrow::Cow;
use std::collections::BTreeSet;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::{Behaviour, Function, Step, Vocabulary};

use crate::targets::{Feature, Reply, Unseen};

/// A mismatch between a trace and a target, formatted for reports.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, schemars::JsonSchema)]
pub struct Difference {
    /// The name of the part that differs, such as `answer` or `state of b`.
    pub part: String,
    /// The value in the trace.
    pub expected: String,
    /// The value from the target.
    pub got: String,
}

impl Difference {
    pub(crate) fn new(part: impl Into<String>, expected: impl Into<String>, got: impl Into<String>) -> Self {
        Self { part: part.into(), expected: expected.into(), got: got.into() }
    }
}

/// The effect of an operation on a message that an earlier step sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageUse<'a> {
    /// The message is delivered (`deliver`).
    Arrives(&'a MessageName),
    /// The request fails, and its sender stops waiting for the response (`fail`).
    GivenUp(&'a MessageName),
}

/// The protocol-specific part of the replayer.
///
/// The replayer sends the steps and decides the verdict in the same way for all protocols. It asks this trait which
/// features a step needs, and how two states differ. A step that needs a feature which the target lacks is never
/// counted as compared.
pub trait Replayable: Vocabulary {
    fn shift(behaviour: &Behaviour<Self>, _by: i32) -> Cow<'_, Behaviour<Self>> {
        Cow::Borrowed(behaviour)
    }

    fn configure_lacks(configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;

    fn setup_lacks(operation: &Self::Setup, configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;

    fn operation_lacks(
        operation: &Self::Operation,
        configure: &Self::Configure,
        has: &BTreeSet<Feature>,
    ) -> Option<Feature>;

    fn call_lacks(_function: &Function<Self>, _has: &BTreeSet<Feature>) -> Option<Feature> {
        None
    }

    /// Returns the first feature that a target needs to report `state`, and that `has` does not contain.
    fn state_lacks(_state: &Self::State, _has: &BTreeSet<Feature>) -> Option<Feature> {
        None
    }

    fn differences(expected: &Self::State, got: &Self::State, unseen: &BTreeSet<Unseen>) -> Vec<Difference>;

    /// The configuration that a target with these features receives.
    fn configure_for(behaviour: &Behaviour<Self>, _has: &BTreeSet<Feature>) -> Self::Configure {
        behaviour.configure.clone()
    }

    /// True if no wrong response to this operation makes a later step of the trace impossible.
    fn only_reads(_operation: &Self::Operation) -> bool {
        false
    }

    /// Removes from the reply to step `number` what a target may add to it. `setup` has its replies to the setup.
    fn tolerate(
        _id: &TraceId,
        _behaviour: &Behaviour<Self>,
        _setup: &[Reply<Self>],
        _number: usize,
        _reply: &mut Reply<Self>,
    ) {
    }

    /// True if the step tests its `state`, and its response does not show the result.
    fn is_about_state(_step: &Step<Self>) -> bool {
        false
    }

    fn visible_outcome(outcome: &Self::Outcome, _unseen: &BTreeSet<Unseen>) -> Self::Outcome {
        outcome.clone()
    }

    fn visible_answer(answer: &Self::Answer, _has: &BTreeSet<Feature>) -> Option<Self::Answer> {
        Some(answer.clone())
    }

    /// Judges the part of a response that has more than one right value. Returns the harm in words, and the details.
    fn broken_rule(
        _step: &Step<Self>,
        _got: &Self::Answer,
        _has: &BTreeSet<Feature>,
    ) -> Option<(&'static str, Difference)> {
        None
    }

    /// The logs before and after step `number`, whose response `got` is wrong, as the lines of a table.
    fn logs(_behaviour: &Behaviour<Self>, _number: usize, _got: &Self::Answer) -> Option<Vec<String>> {
        None
    }

    fn state_at<'s>(state: &'s Self::State, _is_driven: &dyn Fn(&BrokerName) -> bool) -> Cow<'s, Self::State> {
        Cow::Borrowed(state)
    }

    #[must_use]
    fn place_needs(_at: &BrokerName) -> Option<Feature> {
        None
    }

    fn brokers(_configure: &Self::Configure) -> usize {
        1
    }

    /// True if the operation also changes other nodes than its own, without messages that a trace could supply.
    fn acts_on_several(_operation: &Self::Operation) -> bool {
        false
    }

    /// The other node that the operation tests. A target that runs only one of the two plays the other itself.
    fn peer(_operation: &Self::Operation) -> Option<&BrokerName> {
        None
    }

    fn message_use(_operation: &Self::Operation) -> Option<MessageUse<'_>> {
        None
    }

    fn receiver(message: &Self::Message) -> &BrokerName;

    fn is_reply(message: &Self::Message) -> bool;

    fn completed_message(_completion: &Self::Completion) -> Option<Self::Message> {
        None
    }

    fn place() -> &'static str;

    fn sender(operation: &Self::Operation) -> Option<String>;

    fn operation_phrase(operation: &Self::Operation) -> String;
    fn setup_phrase(operation: &Self::Setup) -> String;
    fn answer_phrase(answer: &Self::Answer) -> String;
    fn completion_phrase(completion: &Self::Completion) -> String;
    fn message_phrase(message: &Self::Message) -> String;
    fn state_phrases(state: &Self::State) -> Vec<String>;
    fn given_phrases(given: &Self::Given) -> Vec<String>;
    fn call_phrase(call: &Self::Call) -> String;
    fn outcome_phrase(outcome: &Self::Outcome) -> String;
}

/// Returns the first feature that a step's operation or expected state needs and `has` does not contain.
pub(crate) fn step_lacks<V: Replayable>(
    step: &Step<V>,
    configure: &V::Configure,
    has: &BTreeSet<Feature>,
) -> Option<Feature> {
    V::operation_lacks(&step.operation, configure, has).or_else(|| V::state_lacks(step.state.as_ref()?, has))
}

/// True if the step is at `node`, or tests it as the peer.
pub(crate) fn involves<V: Replayable>(step: &Step<V>, node: &BrokerName) -> bool {
    step.at.as_ref() == Some(node) || V::peer(&step.operation) == Some(node)
}

/// Implements the wording methods of [`Replayable`] with the functions of the `phrases` module in scope.
macro_rules! worded_by_phrases {
    () => {
        worded_by_phrases! {
            operation_phrase(Operation) -> String = operation;
            setup_phrase(Setup) -> String = setup;
            answer_phrase(Answer) -> String = answer;
            completion_phrase(Completion) -> String = completion;
            message_phrase(Message) -> String = message;
            state_phrases(State) -> Vec<String> = state;
            given_phrases(Given) -> Vec<String> = given;
            call_phrase(Call) -> String = call;
            outcome_phrase(Outcome) -> String = outcome;
        }
    };
    ($($method:ident($part:ident) -> $text:ty = $function:ident;)+) => {
        $(fn $method(part: &Self::$part) -> $text {
            phrases::$function(part)
        })+
    };
}
pub(super) use worded_by_phrases;

/// Implements the routing methods of [`Replayable`] for the `Operation` in scope, which has `deliver` and `fail`.
macro_rules! routed_by_receiver {
    () => {
        fn message_use(operation: &Operation) -> Option<super::replayable::MessageUse<'_>> {
            match operation {
                Operation::Deliver(name) => Some(super::replayable::MessageUse::Arrives(name)),
                Operation::Fail(name) => Some(super::replayable::MessageUse::GivenUp(name)),
                _ => None,
            }
        }

        fn receiver(message: &Message) -> &BrokerName {
            &message.to
        }

        fn is_reply(message: &Message) -> bool {
            message.content.is_reply()
        }
    };
}
pub(super) use routed_by_receiver;

/// The first feature that is needed and is not in `has`.
pub(super) fn first_lacking<F: Copy + Ord>(needs: &[(bool, F)], has: &BTreeSet<F>) -> Option<F> {
    needs.iter().find(|(needed, feature)| *needed && !has.contains(feature)).map(|(_, feature)| *feature)
}

/// Compares one part of a state by value. A part that the trace leaves out is not compared.
pub(super) fn differ<T: PartialEq + ?Sized>(
    part: &str,
    expected: Option<&T>,
    got: Option<&T>,
    phrase: fn(&T) -> String,
) -> Option<Difference> {
    if expected == got {
        return None;
    }
    let expected = expected?;
    let got = got.map_or_else(|| "nothing".to_owned(), phrase);
    Some(Difference { part: part.to_owned(), expected: phrase(expected), got })
}
