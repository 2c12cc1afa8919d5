//! What a comparison of two rule sets needs from this model ([`fencepost_engine::comparison`]).

use super::display::{name, set};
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

    pub(super) fn obstacle(&self, service: Service) -> Option<String> {
        let partition = self.quorum.image.partition?;
        let replicas = partition.replicas.set();
        let unhealthy = replicas.filter(|id| !self.brokers.broker(id).is_healthy());
        let health = match unhealthy.iter().collect::<Vec<_>>()[..] {
            [] => "every replica runs".to_owned(),
            [one] => format!("{} is down or has lost its disk", name(one)),
            _ => format!("{} are down or have lost their disks", set(unhealthy)),
        };
        let isr = set(partition.isr);
        let failure = match (service, self.leader()) {
            (Service::Leader, _) | (Service::Writes, None) => format!(
                "Every request fails, because no replica in {} leads: the ISR is {isr}, the ELR is {}",
                set(replicas),
                set(partition.elr)
            ),
            (Service::Writes, Some((_, leader))) if leader.is_below_minimum() => {
                format!("A write with acks=all fails, because the ISR {isr} is below the minimum of {}", leader.min_isr)
            }
            (Service::Writes, Some((id, leader))) => {
                let awaited = leader.leader.map_or(Set::EMPTY, |own| own.isr | own.proposed()) - Set::one(id);
                format!("A write with acks=all gets no response, because {} waits for {}", name(id), set(awaited))
            }
            (Service::Deletion, _) => {
                let (_, fetched) = self.brokers.all.iter().find_map(|broker| broker.leader?.deletion)?;
                let awaited = replicas - fetched - partition.leader.map_or(Set::EMPTY, Set::one);
                format!("DeleteRecords gets no response, because the leader waits for {}", set(awaited))
            }
            (Service::Reassignment, _) if partition.is_reassigning() => format!(
                "The reassignment to {} does not complete: the ISR is {isr}",
                set(replicas - partition.removing)
            ),
            (Service::Reassignment, _) => {
                format!("The replicas are {} instead of {}", set(replicas), set(self.quorum.told.target))
            }
        };
        Some(format!("{failure}, and {health}."))
    }
}
