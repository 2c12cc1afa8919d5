//! The model checker: the `Protocol` trait, the `World` that runs its actors, and the searches.
//!
//! Nothing here knows a particular protocol.

pub mod condition;
pub mod distributed;
pub mod goals;
pub mod limits;
pub mod parity;
pub mod path;
pub mod protocol;
pub(crate) mod repeat;
pub mod runs;
pub mod scene;
pub mod search;
pub mod simulate;
pub mod story;
pub mod survey;
pub(crate) mod symbolic;
pub mod walks;
pub mod world;
