//! The public paths of the released API. Code in this crate does not use them.

mod vocabularies;

pub use self::vocabularies::{compaction, consumer, fencing, replication};
pub use crate::protocols::replayable;
pub use crate::replay::{expectations, fingerprint, replayer, runner, selection, smoke};
pub use crate::report::show;
pub use crate::targets::driver::{self, lines as wire, process, schema as driver_schema};

/// The command line.
pub mod cli {
    pub use crate::commands::completions::CompletionsArgs;
    pub use crate::commands::list::ListArgs;
    pub use crate::commands::replay::ReplayArgs;
    pub use crate::commands::show::ShowArgs;
    pub use crate::commands::smoke::SmokeArgs;
    pub use crate::commands::verify_log::VerifyLogArgs;
    pub use crate::commands::{Cli, main};
}

/// An implementation of one or more protocols, and how the runner starts one.
pub mod implementation {
    pub use crate::protocols::reference::{Reference, ReferenceLauncher};
    pub use crate::replay::document::replay_document;
    pub use crate::targets::implementation::{
        CompactionOnly, ConsumerOnly, FencingOnly, Implementation, Launcher, ReplicationOnly,
    };
}

/// The trait through which the replayer reaches an implementation.
pub mod target {
    pub use crate::targets::v0::{Feature, Hello};
    pub use crate::targets::{
        Action, Answered, Decision, Delivery, Fault, FaultKind, Input, Kind, PROTOCOL_VERSION, Place, Prepared,
        Question, Ready, Reply, Reset, Settings, Target, Unseen,
    };
}

/// The reference as a target for fencing traces.
pub mod reference_target {
    pub use crate::protocols::reference::ReferenceTarget;
}

/// The reference as a target for compaction traces.
pub mod reference_log {
    pub use crate::protocols::reference::ReferenceLog;
}

/// The reference as a target for replication traces.
pub mod reference_cluster {
    pub use crate::protocols::reference::ReferenceCluster;
}

/// The reference as a target for consumer traces.
pub mod reference_consumer {
    pub use crate::protocols::reference::ReferenceConsumer;
}

/// Replays traces of any format version, for the workspace's tests. Not part of the public API.
#[doc(hidden)]
pub mod open {
    pub use crate::replay::document::replay_open_document as replay_document;
    pub use crate::replay::planted::{PlantedBug, failing_traces, planted_bugs};
    pub use crate::targets::{Feature, Hello};
}
