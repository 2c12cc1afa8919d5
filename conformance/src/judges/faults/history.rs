//! The steps of a history of replicas under faults, as a saved file has them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::judges::History;
pub(super) use crate::judges::replicas::Replica;
use crate::targets::Feature;

/// Users keep their histories, so no step may change its meaning. docs/reference/promises.md describes each.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Step {
    /// Starts the next leader epoch. The election is unclean if the leader is not in the ISR.
    Elect {
        leader: Replica,
        /// These followers leave the ISR.
        #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
        without: BTreeSet<Replica>,
        /// If true, not even the leader learns of a clean election yet.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        late: bool,
    },
    /// The replica gets the controller's current record.
    Learn(Replica),
    /// The replica gets only the first record that it lacks, as if its metadata lagged.
    LearnNext(Replica),
    /// One batch goes to a replica that takes itself for the leader.
    Write {
        /// Default: the controller's leader.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<Replica>,
        records: u8,
    },
    /// One request between a follower and a leader, and its response. Either may begin.
    Exchange {
        follower: Replica,
        /// Default: the leader that the follower knows.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<Replica>,
        /// The message to this replica stays in flight, and does not arrive.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        delay: Option<Replica>,
        /// If true, a copy of each message stays in flight.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        duplicate: bool,
    },
    /// The follower and the leader learn the current record, and exchange messages until their logs are equal.
    CatchUp(Replica),
    /// A message arrives. The response to it stays in flight.
    Deliver(InFlight),
    /// Like `deliver`, but a copy of the message stays in flight too.
    Repeat(InFlight),
    Drop(InFlight),
    /// Every message in flight arrives, the oldest first, and so do the responses.
    DeliverAll {},
    /// The controller removes a follower from the ISR. Nobody learns of that yet.
    Shrink(Replica),
    /// A follower that has reached the high watermark in the leader's epoch joins the ISR. The leader learns of that at once.
    Expand(Replica),
    /// A clean shutdown and a start. A leader is then elected again, in a new epoch.
    Restart(Replica),
    /// The same, after a crash of the process.
    Crash(Replica),
    /// A crash in which the replica loses its newest records, and so leaves the ISR (KIP-966).
    PowerLoss {
        replica: Replica,
        loses: u8,
    },
}

/// One of the messages to a replica. The count starts at the oldest, and wraps around.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `to` and `skip`")]
pub(crate) struct InFlight {
    pub(super) to: Replica,
    #[serde(default)]
    pub(super) skip: usize,
}

impl Step {
    pub(super) fn elect(leader: Replica) -> Self {
        Self::Elect { leader, without: BTreeSet::new(), late: false }
    }

    pub(super) const WRITE: Self = Self::Write { at: None, records: 1 };

    pub(super) fn exchange(follower: Replica, delay: Option<Replica>) -> Self {
        Self::Exchange { follower, with: None, delay, duplicate: false }
    }

    /// The same step without its options.
    pub(super) fn plainer(&self) -> Vec<Self> {
        match *self {
            Self::Elect { leader, .. } => vec![Self::elect(leader)],
            Self::LearnNext(replica) => vec![Self::Learn(replica)],
            Self::Write { at, .. } => vec![Self::Write { at, records: 1 }],
            Self::Exchange { follower, with, delay, .. } => {
                vec![Self::Exchange { follower, with, delay, duplicate: false }]
            }
            Self::Repeat(message) => vec![Self::Deliver(message)],
            _ => Vec::new(),
        }
    }

    fn features(&self) -> &'static [Feature] {
        match self {
            Self::Restart(_) | Self::Crash(_) => &[Feature::Restart],
            Self::PowerLoss { .. } => &[Feature::Restart, Feature::PowerLoss],
            _ => &[],
        }
    }
}

/// A history with the features that its steps need.
pub(super) fn of(steps: Vec<Step>) -> History<Step> {
    let features: Vec<_> = steps.iter().flat_map(Step::features).copied().collect();
    History::new(features, steps)
}

/// The same on a network that also delivers a response twice, or after its request has timed out.
pub(super) fn with_late_responses(steps: Vec<Step>) -> History<Step> {
    let mut history = of(steps);
    history.features.insert(Feature::LateResponses);
    history
}
