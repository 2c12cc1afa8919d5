//! What the harnesses of several models share. A harness checks and shows its model's specification, which never imports it.
//!
//! | in a model's folder | contents |
//! |---|---|
//! | `protocol` | the `Protocol` implementation, which connects the actors to the searches |
//! | `configurations` | the bounds that `check` runs, and the keys that users can set |
//! | `display` | states and steps as text and pictures |
//! | `goals` | which paths become traces; the module `traces` of `fencepost-model` writes them |
//! | `events`, `verbs` | the names of faults in causes, and of steps in stories |
//! | `speed` | hashes, and the hints for the caches |
//! | `corruptions` | wrong outputs, each with the property that it must violate |

pub mod goal_list;
pub mod scenario;
pub mod tunable;

/// The name of each protocol's least bounds, to which a hunt adds work and faults.
pub const GENERAL: &str = "general";

/// The name of the bounds from which a user's first question starts. Unlike all others, they have no conditions by default.
pub const STARTER: &str = "starter";
/// The names of all such bounds: the first and the latest of every model, and replication's for three brokers. Stored questions
/// name their bounds, so changed bounds get a new name.
pub const STARTERS: [&str; 3] = [STARTER, LATEST_STARTER, THREE_BROKER_STARTER];
pub const LATEST_STARTER: &str = "starter-2";
pub const THREE_BROKER_STARTER: &str = "starter-3-brokers";
