//! The requests, responses and timers of a classic group.

use std::fmt;

use serde::{Deserialize, Serialize};

use fencepost_engine::parts::partitions::Partitions;

pub(super) const MAX_PARTITIONS: usize = 3;
/// The member ids that one consumer can use. Three consumers must fit into [`Members`].
pub(crate) const IDS_PER_CONSUMER: u8 = 5;

/// A member id. A consumer gets a new one after a restart, a leave or its removal. They are shown as `a`, `a2`, `a3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MemberId(u8);

impl MemberId {
    /// The id that a consumer gets after it has used `earlier` ids.
    #[must_use]
    pub fn new(consumer: u8, earlier: u8) -> Self {
        assert!(earlier < IDS_PER_CONSUMER, "the bound on joins limits the member ids");
        Self(consumer * IDS_PER_CONSUMER + earlier)
    }

    /// The consumer's index. It also stands for the instance id of a static member.
    #[must_use]
    pub fn consumer(self) -> u8 {
        self.0 / IDS_PER_CONSUMER
    }
}

impl fmt::Display for MemberId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let letter = char::from(b'a' + self.consumer());
        match self.0 % IDS_PER_CONSUMER {
            0 => write!(formatter, "{letter}"),
            earlier => write!(formatter, "{letter}{}", earlier + 1),
        }
    }
}

/// A set of member ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct Members(u16);

impl Members {
    pub(crate) fn iter(self) -> impl Iterator<Item = MemberId> {
        (0..16).filter(move |id| self.0 >> id & 1 == 1).map(MemberId)
    }
}

impl FromIterator<MemberId> for Members {
    fn from_iter<I: IntoIterator<Item = MemberId>>(ids: I) -> Self {
        Self(ids.into_iter().fold(0, |set, id| set | 1 << id.0))
    }
}

/// The owner of each partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Assignment(pub [Option<MemberId>; MAX_PARTITIONS]);

impl Assignment {
    pub(crate) fn owner(self, partition: u8) -> Option<MemberId> {
        self.0[usize::from(partition)]
    }

    /// The partitions whose owner passes `test`.
    pub(crate) fn owned_by(self, test: impl Fn(MemberId) -> bool) -> Partitions {
        let owned = (0..).zip(self.0).filter(|(_, owner)| owner.is_some_and(&test));
        owned.fold(Partitions::NONE, |all, (partition, _)| all | Partitions::one(partition))
    }

    #[must_use]
    pub fn of(self, member: MemberId) -> Partitions {
        self.owned_by(|owner| owner == member)
    }
}

/// What the leader learns from its `JoinGroup` response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Roster {
    pub(crate) members: Members,
    /// For each partition, the members that report it as owned.
    pub(crate) reporters: [Members; MAX_PARTITIONS],
}

/// An `OffsetCommit` or `TxnOffsetCommit` request. Each transaction has its own producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Commit {
    /// The offset for all of the partitions. No two commits have the same one.
    pub offset: u8,
    pub partitions: Partitions,
    pub transactional: bool,
    /// The member id and generation in the request.
    pub identity: Option<(MemberId, u8)>,
    /// Ghost for `no-zombie-commit` and `new-owner-sees-commits`: the sender, even if the request does not name it.
    pub(crate) sender: Option<MemberId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Request {
    /// If `is_new`, the request has no member id yet, and `member` is the id that the coordinator gives it.
    Join {
        member: MemberId,
        is_new: bool,
        owned: Partitions,
    },
    /// Only the leader sends an assignment.
    Sync {
        member: MemberId,
        generation: u8,
        assignment: Option<Assignment>,
    },
    Heartbeat {
        member: MemberId,
        generation: u8,
    },
    Leave {
        member: MemberId,
    },
    Commit(Commit),
    /// An `OffsetFetch` request. `sender` is a ghost for `new-owner-sees-commits`.
    Fetch {
        sender: MemberId,
        partitions: Partitions,
        require_stable: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, strum::Display)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum Error {
    UnknownMemberId,
    FencedInstanceId,
    IllegalGeneration,
    RebalanceInProgress,
}

/// The response to `JoinGroup`, `SyncGroup` or `Heartbeat`. No consumer acts on the other responses, so they are not sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Response {
    /// Only the leader receives the roster.
    Joined {
        generation: u8,
        roster: Option<Roster>,
    },
    Synced(Partitions),
    Alive,
    Rejected(Error),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Msg {
    Request(Request),
    Response(MemberId, Response),
}

/// An event at the coordinator other than a consumer's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Event {
    SessionTimeout(MemberId),
    RebalanceTimeout,
    /// The marker of the transaction that holds this offset arrives.
    Marker {
        offset: u8,
        commit: bool,
    },
}

/// What a consumer can decide to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Choice {
    Join,
    Assign(Assignment),
    Heartbeat,
    Commit { transactional: bool },
    Fetch,
    Leave,
    Restart,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    Coordinator(Event),
    Consumer(Choice),
}
