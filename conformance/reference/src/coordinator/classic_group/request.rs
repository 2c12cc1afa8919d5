//! The `JoinGroup` and `SyncGroup` requests of a classic group, and their responses.

use std::collections::BTreeMap;

use crate::coordinator::names::{Epoch, InstanceId, MemberId};
use crate::coordinator::records::ClassicProtocol;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Join {
    /// Empty on the first join.
    pub member_id: MemberId,
    /// The id for a member that joins without one. The caller generates it, and sends it with `MEMBER_ID_REQUIRED`.
    pub new_member_id: MemberId,
    pub instance_id: Option<InstanceId>,
    pub session_timeout_ms: i32,
    /// For version 0, which lacks this field, pass the session timeout.
    pub rebalance_timeout_ms: i32,
    pub protocol_type: String,
    /// The member's assignors and subscriptions, most preferred first.
    pub protocols: Vec<ClassicProtocol>,
    pub api_version: i16,
}

impl Join {
    /// A consumer's first join, with Kafka's default timeouts and the newest version.
    #[must_use]
    pub fn first(new_member_id: &str, protocols: Vec<ClassicProtocol>) -> Self {
        Self {
            member_id: MemberId::default(),
            new_member_id: new_member_id.into(),
            instance_id: None,
            session_timeout_ms: 45_000,
            rebalance_timeout_ms: 300_000,
            protocol_type: "consumer".to_owned(),
            protocols,
            api_version: 9,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Joined {
    pub member_id: MemberId,
    pub generation: Epoch,
    pub protocol_type: String,
    pub protocol_name: String,
    pub leader: MemberId,
    /// True for a restarted static leader of a stable group, which must not compute a new assignment (KIP-814).
    pub skip_assignment: bool,
    /// Empty unless the member is the leader.
    pub members: Vec<JoinedMember>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinedMember {
    pub member_id: MemberId,
    pub instance_id: Option<InstanceId>,
    /// The member's subscription for the selected protocol.
    pub metadata: Vec<u8>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Sync {
    pub member_id: MemberId,
    pub instance_id: Option<InstanceId>,
    pub generation: Epoch,
    /// Sent since version 5, like `protocol_name`.
    pub protocol_type: Option<String>,
    pub protocol_name: Option<String>,
    /// Only the leader's assignments are used.
    pub assignments: BTreeMap<MemberId, Vec<u8>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Synced {
    pub protocol_type: String,
    pub protocol_name: String,
    pub assignment: Vec<u8>,
}

/// A successful response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Completed {
    Join(Joined),
    Sync(Synced),
}
