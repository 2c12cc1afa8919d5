//! Adapts a target of a released vocabulary to the open one, and the reverse.

use fencepost_fixtures::open::{self, Released, Terms};
use fencepost_fixtures::{compaction, consumer, fencing, replication};

use super::{Action, Answered, Decision, Delivery, Fault, Input, Question, Ready, Reply, Reset, Target, v0};

/// Presents a target of a released vocabulary as one of the open vocabulary.
pub(crate) struct Widened<'a, V: Terms>(pub(crate) &'a mut dyn Target<V>);

/// Presents a target of an open vocabulary as one of the released vocabulary.
pub(crate) struct Narrowed<'a, V: Terms>(pub(crate) &'a mut dyn Target<V>);

/// Presents a target unchanged.
pub(crate) struct Borrowed<'a, V: Terms>(pub(crate) &'a mut dyn Target<V>);

/// Implements `Target<$outer>` for `$adapter<$inner>`. `$inward` converts the inputs, and `$outward` the outputs.
macro_rules! convert_target {
    ($adapter:ident<$inner:ty> as $outer:ty, $inward:path, $outward:path) => {
        impl Target<$outer> for $adapter<'_, $inner> {
            fn hello(&mut self) -> Result<v0::Hello, Fault> {
                self.0.hello()
            }

            fn reset(&mut self, &Reset { trace, configure, settings }: &Reset<'_, $outer>) -> Result<Ready, Fault> {
                self.0.reset(&Reset { trace, configure: &fit($inward(configure))?, settings })
            }

            fn step(&mut self, input: &Input<'_, $outer>) -> Result<Reply<$outer>, Fault> {
                let &Input { trace, at, broker, observe, .. } = input;
                let (own_setup, own_operation, own_content);
                let action = match input.action {
                    Action::Observe => Action::Observe,
                    Action::Setup(setup) => {
                        own_setup = fit($inward(setup))?;
                        Action::Setup(&own_setup)
                    }
                    Action::Operation(operation) => {
                        own_operation = fit($inward(operation))?;
                        Action::Operation(&own_operation)
                    }
                };
                let message = match input.message {
                    None => None,
                    Some(Delivery { from, label, reply_to, content }) => {
                        own_content = fit($inward(content))?;
                        Some(Delivery { from, label, reply_to, content: &own_content })
                    }
                };
                let reply = self.0.step(&Input { trace, at, broker, action, message, observe })?;
                Ok(Reply {
                    answered: match reply.answered {
                        Answered::Nothing => Answered::Nothing,
                        Answered::Answer(answer) => Answered::Answer(fit($outward(&answer))?),
                        Answered::Error(error) => Answered::Error(error),
                        Answered::Skipped(reason) => Answered::Skipped(reason),
                    },
                    sends: fit($outward(&reply.sends))?,
                    completes: fit($outward(&reply.completes))?,
                    state: fit($outward(&reply.state))?,
                })
            }

            fn call(&mut self, question: &Question<'_, $outer>) -> Result<Decision<$outer>, Fault> {
                let &Question { trace, given, call, settings } = question;
                let (given, call) = (&fit($inward(given))?, &fit($inward(call))?);
                Ok(match self.0.call(&Question { trace, given, call, settings })? {
                    Decision::Outcome(outcome) => Decision::Outcome(fit($outward(&outcome))?),
                    Decision::Error(error) => Decision::Error(error),
                    Decision::Skipped(reason) => Decision::Skipped(reason),
                })
            }

            fn bye(&mut self) -> Result<(), Fault> {
                self.0.bye()
            }
        }
    };
}

macro_rules! convert_targets {
    ($($module:ident::$name:ident),*) => {$(
        convert_target!(Widened<$module::$name> as open::$module::$name, Released::narrow_exactly, widened);
        convert_target!(Narrowed<open::$module::$name> as $module::$name, widened, Released::narrow);
    )*};
}

convert_targets!(fencing::Fencing, compaction::Compaction, replication::Replication, consumer::Consumer);

impl<V: Terms> Target<V> for Borrowed<'_, V> {
    fn hello(&mut self) -> Result<v0::Hello, Fault> {
        self.0.hello()
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault> {
        self.0.reset(reset)
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        self.0.step(input)
    }

    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        self.0.call(question)
    }

    fn bye(&mut self) -> Result<(), Fault> {
        self.0.bye()
    }
}

#[expect(clippy::unnecessary_wraps, reason = "it must have the signature of a narrowing")]
fn widened<T: Released>(value: &T) -> Option<T::Open> {
    Some(value.widen())
}

/// The replayer sends an addition only to a target that names its feature, and a released target can name none.
fn fit<T>(converted: Option<T>) -> Result<T, Fault> {
    converted.ok_or_else(|| Fault::broken("a value of format version 1 has no form in the released types"))
}
