//! What a comparison of two rule sets needs from this model ([`fencepost_engine::comparison`]).

use crate::cluster::Cluster;
use crate::message::Step;
use crate::metadata::Set;
use fencepost_engine::outcome::{Impact, Role};
use fencepost_terms::service::Service;

impl Step {
    pub(super) fn role(self) -> Role {
        match self {
            Self::FetchWaits(_) => Role::Optional,
            // A broker's request may exist on only one side, so its copies belong to that side's timing.
            Self::Resent(request) | Self::Abandoned(request) if request.first_step().is_due() => Role::Optional,
            _ if self.is_due() => Role::Due,
            _ => Role::Event,
        }
    }
}

impl Cluster<'_> {
    pub(super) fn outcome(&self) -> Impact {
        let (partition, leader) = (self.quorum.image.partition, self.leader());
        let replicas = partition.map_or(Set::EMPTY, |partition| partition.replicas.set());
        // A removed broker deletes its log, and the followers truncate theirs to the leader's.
        let stored = replicas.iter().fold(Set::EMPTY, |records, id| records | self.brokers.broker(id).records());
        let kept = leader.map_or(stored, |(_, broker)| broker.records());
        let acknowledged = partition.map_or(Set::EMPTY, |_| self.brokers.history.acknowledged);
        let accepts_writes = leader.is_some_and(|(_, broker)| !broker.is_below_minimum());
        let mut leaders = self.brokers.all.iter().filter_map(|broker| broker.leader);
        let is_assigned = partition.is_none_or(|partition| !partition.is_reassigning()) && !self.has_wrong_replicas();
        Impact {
            lost: (acknowledged - kept).0.into(),
            acknowledged: acknowledged.0.into(),
            services: 0,
            is_undefined: self.quorum.told.exception,
        }
        .with(Service::Leader, partition.is_some_and(|partition| partition.leader.is_some()))
        .with(Service::Writes, accepts_writes && leader.is_some_and(|(_, broker)| !broker.has_waiting_writes()))
        .with(Service::Deletion, leaders.all(|leader| leader.deletion.is_none()))
        .with(Service::Reassignment, is_assigned)
    }
}
