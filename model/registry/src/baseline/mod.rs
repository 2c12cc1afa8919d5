//! Another `fencepost-model` as the baseline of a patch.
//!
//! That program runs its own models, and this one reaches them as [`ModelInstance`](crate::ModelInstance)s. So a review of a
//! patch is the comparison of a rule, with no logic of its own. Properties, bounds, events and steps cross by their names.
//! A path of indices only ever returns to the program that it came from.
//!
//! | module | subject |
//! |---|---|
//! | `wire` | the calls between the two programs |
//! | `program` | the baseline's processes |
//! | `instance` | one of its configurations |
//! | `serving` | this program in that role |

mod instance;
mod program;
mod serving;
mod wire;

pub use self::instance::Unpatched;
pub use self::program::{Program, SERVING_FLAG};
pub use self::serving::{Tracer, serve};
