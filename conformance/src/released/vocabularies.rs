//! `Replayable` and the phrases for the released vocabularies. Each function converts its arguments to the open types.

use std::collections::BTreeSet;

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::open::{self, Released};
use fencepost_fixtures::trace::{Behaviour, Function};

use crate::protocols::playable::Playable;
use crate::protocols::replayable::{Difference, MessageUse, Replayable};
use crate::targets::Unseen;
use crate::targets::v0::Feature;

fn narrow<T: Released>(open: &T::Open) -> T {
    T::narrow(open).expect("released arguments give a released result")
}

/// Implements methods by widening their arguments and narrowing their results.
macro_rules! forward {
    ($open:ty: $(fn $method:ident($($argument:ident: $type:ty),*) -> $result:ty;)*) => {$(
        #[allow(unreachable_code, reason = "some protocols have no messages")]
        fn $method($($argument: $type),*) -> $result {
            narrow(&<$open>::$method($(&$argument.widen()),*))
        }
    )*};
}

macro_rules! replayable {
    ($module:ident::$name:ident { $($more:tt)* }) => {
        impl Replayable for fencepost_fixtures::$module::$name {
            forward! {
                open::$module::$name:
                fn configure_lacks(configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;
                fn setup_lacks(setup: &Self::Setup, configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;
                fn operation_lacks(operation: &Self::Operation, configure: &Self::Configure, has: &BTreeSet<Feature>) -> Option<Feature>;
                fn call_lacks(function: &Function<Self>, has: &BTreeSet<Feature>) -> Option<Feature>;
                fn visible_answer(answer: &Self::Answer, has: &BTreeSet<Feature>) -> Option<Self::Answer>;
                fn place_needs(at: &BrokerName) -> Option<Feature>;
                fn is_reply(message: &Self::Message) -> bool;
                fn completed_message(completion: &Self::Completion) -> Option<Self::Message>;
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

            fn shift(behaviour: &Behaviour<Self>, by: i32) -> Behaviour<Self> {
                narrow(&open::$module::$name::shift(&behaviour.widen(), by))
            }

            fn visible_outcome(outcome: &Self::Outcome, unseen: &BTreeSet<Unseen>) -> Self::Outcome {
                narrow(&open::$module::$name::visible_outcome(&outcome.widen(), unseen))
            }

            fn differences(expected: &Self::State, got: &Self::State, unseen: &BTreeSet<Unseen>) -> Vec<Difference> {
                open::$module::$name::differences(&expected.widen(), &got.widen(), unseen)
            }

            fn state_at(state: &Self::State, is_driven: &dyn Fn(&BrokerName) -> bool) -> Self::State {
                narrow(&open::$module::$name::state_at(&state.widen(), is_driven))
            }

            fn brokers(configure: &Self::Configure) -> usize {
                open::$module::$name::brokers(&configure.widen())
            }

            fn receiver(message: &Self::Message) -> &BrokerName {
                open::$module::$name::receiver(message)
            }

            fn place() -> &'static str {
                open::$module::$name::place()
            }

            $($more)*
        }
    };
}

/// The result borrows from the operation, so it cannot come from a converted copy.
macro_rules! message_use {
    () => {
        fn message_use(operation: &Self::Operation) -> Option<MessageUse<'_>> {
            match operation {
                Self::Operation::Deliver(name) => Some(MessageUse::Arrives(name)),
                Self::Operation::Fail(name) => Some(MessageUse::GivenUp(name)),
                _ => None,
            }
        }
    };
}

replayable!(fencing::Fencing {});
replayable!(compaction::Compaction {});
replayable!(replication::Replication { message_use!(); });
replayable!(consumer::Consumer { message_use!(); });

macro_rules! phrases {
    ($($(#[$doc:meta])* $name:ident($argument:ident: $type:ty) -> $result:ty = $widened:expr;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name($argument: $type) -> $result {
            open::$name($widened)
        }
    )*};
}

/// Replay support for fencing.
pub mod fencing {
    /// Formats the parts of a fencing trace for reports.
    pub mod phrases {
        use std::collections::BTreeMap;

        use fencepost_fixtures::fencing::{
            Answer, Call, Completion, Given, GroupState, MemberState, Offset, Operation, Outcome, State,
        };
        use fencepost_fixtures::names::{ProducerName, TopicPartition};
        use fencepost_fixtures::open::Released as _;

        use crate::protocols::fencing::phrases as open;

        phrases! {
            /// An operation, as in `commit from a, epoch 2: t-1 = 50`.
            operation(operation: &Operation) -> String = &operation.widen();
            /// Formats a response, as in `committed t-1`.
            answer(answer: &Answer) -> String = &answer.widen();
            /// Formats the delayed response or error of an earlier request.
            completion(completion: &Completion) -> String = &completion.widen();
            /// Formats a member's state, as in `epoch 4, stable, owns t-1@4`. `None` is a member that is not in the group.
            member_state(state: Option<&MemberState>) -> String = state.cloned().widen().as_ref();
            /// Formats the group's epoch, target assignment epoch and state.
            group_state(state: Option<&GroupState>) -> String = state.cloned().widen().as_ref();
            /// Formats the committed offsets, as in `t-1 = 50`.
            committed(state: Option<&BTreeMap<TopicPartition, Offset>>) -> String = state.cloned().widen().as_ref();
            /// Formats each producer's pending transactional offsets, as in `p: t-1 = 50`.
            staged(state: Option<&BTreeMap<ProducerName, BTreeMap<TopicPartition, Offset>>>) -> String = state.cloned().widen().as_ref();
            /// Formats a state: one line each for the group, every member, the committed offsets and the staged offsets.
            state(state: &State) -> Vec<String> = &state.widen();
            /// Formats the state that a function call reads, one line per member.
            given(given: &Given) -> Vec<String> = &given.widen();
            /// Formats the call of a function trace.
            call(call: &Call) -> String = &call.widen();
            /// Formats the result of a function call.
            outcome(outcome: &Outcome) -> String = &outcome.widen();
        }
    }
}

/// Replay support for compaction.
pub mod compaction {
    /// Formats the parts of a compaction trace for reports.
    pub mod phrases {
        use std::collections::BTreeMap;

        use fencepost_fixtures::compaction::{
            AbortedTransaction, Answer, Batch, Call, Given, Operation, Outcome, ProducerState, State,
        };
        use fencepost_fixtures::names::ProducerName;
        use fencepost_fixtures::open::Released as _;

        use crate::protocols::compaction::phrases as open;

        phrases! {
            /// Formats an operation, as in `the log is truncated to 3`.
            operation(operation: &Operation) -> String = &operation.widen();
            /// Formats a response, as in `offsets 0 to 1`.
            answer(answer: &Answer) -> String = &answer.widen();
            /// Formats a log's batches, as in `[0..1: 0 k=v, 1 l=w]`.
            log(log: &[Batch]) -> String = log;
            /// Joins a log's hex-encoded batches with spaces.
            bytes(bytes: &[String]) -> String = bytes;
            /// Joins offsets with spaces.
            offsets(offsets: &[i64]) -> String = offsets;
            /// Formats transaction index entries, as in `p 0..1 (last stable offset 2)`.
            aborted(entries: &[AbortedTransaction]) -> String = entries;
            /// Formats each producer's epoch, last data offset and last sequence number.
            producers(producers: &BTreeMap<ProducerName, ProducerState>) -> String = &producers.widen();
            /// Formats a state, one line per field that is present.
            state(state: &State) -> Vec<String> = &state.widen();
            /// Formats the state that a function call reads, one line per field that is present.
            given(given: &Given) -> Vec<String> = &given.widen();
            /// Formats the call of a function trace.
            call(call: &Call) -> String = &call.widen();
            /// Formats the result of a function call.
            outcome(outcome: &Outcome) -> String = &outcome.widen();
        }
    }
}

/// Replay support for replication.
pub mod replication {
    /// Formats the parts of a replication trace for reports.
    pub mod phrases {
        use fencepost_fixtures::open::Released as _;
        use fencepost_fixtures::replication::{
            Answer, BrokerState, Call, Completion, ControllerState, Given, Message, Operation, Outcome, Setup, State,
        };

        use crate::protocols::replication::phrases as open;

        phrases! {
            /// Formats an operation, as in `checks the ISR for lagging replicas`.
            operation(operation: &Operation) -> String = &operation.widen();
            /// Formats a setup operation, as in `replicate to B, C from A until caught up`.
            setup(setup: &Setup) -> String = &setup.widen();
            /// Formats the immediate result of an operation, as in `offset 3, epoch 1`.
            answer(answer: &Answer) -> String = &answer.widen();
            /// Formats a request or response with its receiver, as in `to A: fetch at 2, last epoch 1, leader epoch 2`.
            message(message: &Message) -> String = &message.widen();
            /// Formats the delayed response to a produce or fetch request, as in `acknowledged at 3`.
            completion(completion: &Completion) -> String = &completion.widen();
            /// Formats a replica's role, leader epoch, log and high watermark, and any optional fields that are present.
            replica(state: &BrokerState) -> String = &state.widen();
            /// Formats the controller's partition state, as in `A leads epoch 1, ISR {A, B}, partition epoch 4`.
            controller(state: &ControllerState) -> String = &state.widen();
            /// Formats a state: one line per broker, and one for the controller.
            state(state: &State) -> Vec<String> = &state.widen();
            /// Formats the state that a function call reads, one line per field that is present.
            given(given: &Given) -> Vec<String> = &given.widen();
            /// Formats the call of a function trace.
            call(call: &Call) -> String = &call.widen();
            /// Formats the result of a function call.
            outcome(outcome: &Outcome) -> String = &outcome.widen();
        }
    }
}

/// Replay support for consumers.
pub mod consumer {
    /// Formats the parts of a consumer trace for reports.
    pub mod phrases {
        use fencepost_fixtures::consumer::{
            Answer, BrokerState, Call, ConsumerState, Given, Message, Operation, Outcome, Setup, State,
        };
        use fencepost_fixtures::open::Released as _;

        use crate::protocols::consumer::phrases as open;

        phrases! {
            /// Formats the result of an operation, such as the records or the exception of a poll.
            answer(answer: &Answer) -> String = answer;
            /// Formats a broker's role, leader epoch, log, high watermark and epoch cache.
            broker(state: &BrokerState) -> String = state;
            /// Formats the call of a function trace.
            call(call: &Call) -> String = call;
            /// Formats the consumer's fetch state, position, leader and epoch history.
            consumer(state: &ConsumerState) -> String = state;
            /// Formats the state that a function call reads, one line per field that is present.
            given(given: &Given) -> Vec<String> = given;
            /// Formats a request or response with its receiver, as in `to A: fetch at 3, leader epoch 1`.
            message(message: &Message) -> String = message;
            /// Formats the result of a function call.
            outcome(outcome: &Outcome) -> String = outcome;
            /// Formats a state: one line for the consumer, and one per broker.
            state(state: &State) -> Vec<String> = state;
            /// Formats an operation, as in `seek to offset 3, last epoch 1`.
            operation(operation: &Operation) -> String = &operation.widen();
            /// Formats a setup operation, as in `the consumer reads from A up to 3`.
            setup(setup: &Setup) -> String = &setup.widen();
        }
    }
}
