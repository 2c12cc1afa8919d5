//! Another `fencepost-model` as the baseline of a patch.
//!
//! That program runs its own models, and this one reaches them as [`ModelInstance`](crate::ModelInstance)s. So a review of a
//! patch is the comparison of a rule, with no logic of its own. Properties, bounds, events and steps cross by their names.
//! A path of indices only ever returns to the program that it came from.
//!
//! | module | subject |
//! |---|---|
//! | `wire` | the calls between the two programs |
//! | `program` | the baseline, which responds to those calls |
//! | `process` | one of its processes |
//! | `kept` | its results from earlier reviews |
//! | `instance` | one of its configurations |
//! | `serving` | this program in that role |

mod instance;
mod kept;
mod process;
mod program;
mod serving;
mod wire;

pub use self::instance::{Digested, Unpatched};
pub use self::process::{SERVING_FLAG, end_processes_and_exit, has_processes, largest_process_bytes};
pub use self::program::Program;
pub use self::serving::{Tracer, serve};
