//! A phase: one state of the cluster, which lasts until the client has reacted to it.

use std::fmt;

use fencepost_fixtures::names::BrokerName;
use fencepost_reference::bugs::Bugs;
use fencepost_reference::client::leader::{Broker, BrokerRole};
use fencepost_reference::client::message::{Answer, Fetch, Fetched, Question};
use fencepost_reference::client::names::{LeaderEpoch, Offset};
use fencepost_reference::client::reader::Place;
use fencepost_reference::replica::divergence::{FetchPosition, check_divergence};

use super::exchange::{OUT_OF_RANGE, refusal};

#[derive(Clone, Debug)]
pub struct Phase {
    /// The last step of the trace that the phase covers; 0 is the setup.
    pub(super) step: usize,
    /// A broker's node id is its index here.
    pub(super) replicas: Vec<Replica>,
    /// The leader in Metadata responses. It may be stale or premature.
    pub(super) advertised: Leader,
    /// Set if the phase starts or restarts the program.
    pub(super) start: Option<Start>,
}

#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub(super) name: BrokerName,
    pub(super) broker: Broker,
    /// Fetch responses end below this offset, so that the client cannot run ahead of the trace.
    pub(super) released: Offset,
    /// True if the leader redirects consumers to this replica (KIP-392).
    pub(super) preferred: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    pub broker: usize,
    pub(super) epoch: Option<LeaderEpoch>,
}

/// The committed offset that a new process finds.
#[derive(Clone, Copy, Debug)]
pub(super) enum Start {
    /// The committed offset that the trace specifies.
    At(Option<Place>),
    /// The offset that the previous consumer process committed. Some traces drop its leader epoch.
    Resume { keep_epoch: bool },
}

impl Replica {
    /// Responds as Kafka does. If a fetch has a last fetched epoch (version 12) that diverges from the log, the response
    /// is the end of that epoch. Some clients rely on this to notice a truncation.
    pub(super) fn respond(&self, request: &Question) -> Answer {
        let Question::Fetch(fetch @ Fetch { offset, last_epoch: Some(last_fetched_epoch), .. }) = *request else {
            return self.broker.answer(request);
        };
        // Remove the last fetched epoch. The reference's broker would apply an early KIP-320 proposal to it, which
        // Kafka never shipped.
        let response = self.broker.answer(&Question::Fetch(Fetch { last_epoch: None, ..fetch }));
        if !matches!(response, Answer::Fetched(Ok(Fetched { preferred: None, .. }) | Err(OUT_OF_RANGE))) {
            return response;
        }
        let end = self.broker.view().epochs.end_offset_for(last_fetched_epoch, log_end(&self.broker));
        match check_divergence(end, Offset(0), FetchPosition { offset, last_fetched_epoch }, Bugs::NONE) {
            Ok(None) => response,
            Ok(Some(end)) => Answer::EpochEnd(Ok(end)),
            Err(error) => refusal(request, error),
        }
    }
}

impl Phase {
    /// The leader with the highest epoch. Its log is the one that survives.
    pub fn real_leader(&self) -> &Broker {
        let rank = |broker: &&Broker| {
            let view = broker.view();
            (matches!(view.role, BrokerRole::Leader { .. }), view.leader_epoch)
        };
        self.replicas.iter().map(|replica| &replica.broker).max_by_key(rank).expect("the advertised leader exists")
    }
}

impl fmt::Display for Phase {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "consume from leader {}", self.replicas[self.advertised.broker].name)?;
        self.advertised.epoch.map_or(Ok(()), |epoch| write!(out, " in epoch {}", epoch.0))
    }
}

pub(super) fn log_end(broker: &Broker) -> Offset {
    broker.view().log.last().map_or(Offset(0), |record| record.offset.next())
}

pub(super) fn node_id(broker: usize) -> i32 {
    i32::try_from(broker).expect("the size limit of a trace bounds its brokers")
}
