//! The coordinator's settings.

use std::collections::BTreeMap;

use crate::coordinator::names::{MemberId, TopicName};

/// What an operator configures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Config {
    /// How long a member may be silent (Kafka's default is 45 s).
    pub session_timeout_ms: i64,
    /// How often members are told to heartbeat (5 s).
    pub heartbeat_interval_ms: i32,
    /// How many members a group may have.
    pub max_group_size: usize,
    /// How long the text of a commit may be, in UTF-16 units as Java counts (4096).
    pub offset_metadata_max_size: usize,
    /// How long offsets of a group without members are kept (7 days).
    pub offsets_retention_ms: i64,
    /// The least time between two targets of a group (KIP-1263). Default: `None`, no wait. Kafka defaults to 1 s since 4.3.
    pub assignment_interval_ms: Option<i64>,
    /// The time at the start. Not 0, which stands for "no target yet" in a target's time.
    pub start_ms: i64,
    /// Whether writes are replicated at once.
    pub replication: Replication,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            session_timeout_ms: 45_000,
            heartbeat_interval_ms: 5_000,
            max_group_size: usize::MAX,
            offset_metadata_max_size: 4096,
            offsets_retention_ms: 7 * 24 * 3600 * 1000,
            assignment_interval_ms: None,
            start_ms: 1,
            replication: Replication::Immediate,
        }
    }
}

/// When the high watermark passes what is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum Replication {
    /// At once: each request is answered at once.
    #[default]
    Immediate,
    /// When [`Coordinator::replicate`](super::Coordinator::replicate) says so.
    Held,
}

/// What the assignor will answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ScriptedTarget {
    /// This; a member that is not named gets nothing, and a topic that does not exist is left out.
    Assign(BTreeMap<MemberId, Vec<(TopicName, i32)>>),
    /// Nothing: it fails, and the heartbeat gets `UNKNOWN_SERVER_ERROR`.
    Fail,
}
