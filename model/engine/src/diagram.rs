//! What a model declares about its sequence diagrams, for `timeline`.

use crate::protocol::Protocol;

/// The layout of a model's sequence diagrams. By default, each actor has a column, and each message an arrow.
pub trait Diagram<P: Protocol> {
    /// False if a message stands for several of the real system's, which the scenes then name.
    fn shows_messages(&self) -> bool {
        true
    }
    /// Returns the columns, unless each actor has its own. An actor that models several brokers can have several.
    fn lanes(&self) -> Vec<String> {
        Vec::new()
    }
    /// Returns the column in which the actor `id` sends or receives a message.
    fn lane(&self, id: u8, _msg: &P::Msg) -> u8 {
        id
    }
    /// Returns the column in which a timer fires at the actor `id`.
    fn lane_of_timer(&self, id: u8, _timer: &P::Timer) -> u8 {
        id
    }
    /// Describes a message with only the fields that the rules of its sender put on the wire. `None` stands for
    /// [`Protocol::describe_message`].
    fn describe_sent(&self, _src: u8, _msg: &P::Msg) -> Option<String> {
        None
    }
}

impl<P: Protocol> Diagram<P> for () {}
