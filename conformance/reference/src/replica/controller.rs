//! The controller's handling of one partition: broker events, elections and ISR changes (docs/replication.md 4.7;
//! Kafka's `ReplicationControlManager`, `PartitionChangeBuilder` and `BrokerHeartbeatManager`).

use super::alter_partition::validate_alter_partition;
use super::election::{ElectedFrom, ElectionKind, PartitionState, elect, target_elr};
use super::error::ErrorCode;
use super::high_watermark::effective_min_isr;
use super::message::{AlterPartitionRequest, AlteredPartition, Content, Message};
use super::metadata::{BrokerRecord, MetadataRecord, PartitionRecord, Registrations};
use super::names::{BrokerEpoch, BrokerId, LeaderEpoch, Node, PartitionEpoch};
use super::slip::Slip;

/// The controller's settings.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct ControllerSetup {
    /// All replicas of the partition. The first is the preferred leader.
    pub replicas: Vec<BrokerId>,
    /// `min.insync.replicas`.
    pub min_isr: usize,
    /// True if eligible leader replicas (ELR, KIP-966) are enabled.
    pub elr: bool,
    /// `unclean.leader.election.enable`.
    pub unclean_election: bool,
    /// The active mutant, if any.
    pub slip: Option<Slip>,
}

/// An event that the controller handles.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum ControllerInput {
    /// An administrator requests an election.
    Elect(ElectionKind),
    /// The broker's session expires, and the controller fences it.
    Fence(BrokerId),
    /// The broker's heartbeats resume, and the controller unfences it.
    Unfence(BrokerId),
    /// The broker starts a controlled shutdown.
    ShutDown(BrokerId),
    /// A restarted broker registers.
    Register {
        /// The broker's id.
        broker: BrokerId,
        /// The new broker epoch, which must be above all earlier ones.
        broker_epoch: BrokerEpoch,
        /// True if the previous shutdown was unclean.
        unclean: bool,
    },
    /// A broker's request arrives.
    Deliver(Message),
}

/// The output of one step.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct ControllerEffects {
    /// The appended metadata records, in order.
    pub records: Vec<MetadataRecord>,
    /// The responses to send.
    pub sends: Vec<Message>,
    /// The error, if a registration was rejected.
    pub refused: Option<ErrorCode>,
}

/// The controller of one partition and its brokers.
#[derive(Debug, Clone)]
pub struct Controller {
    setup: ControllerSetup,
    state: PartitionState,
    brokers: Registrations,
}

/// A requested change to the partition. `isr: None` keeps the current ISR.
#[derive(Debug, Clone, Default)]
struct Change {
    isr: Option<Vec<BrokerId>>,
    lost_disk: Vec<BrokerId>,
    recovered: bool,
}

impl Controller {
    /// Creates a controller with all brokers registered, unfenced and in the ISR. There is no leader until the first
    /// election.
    #[must_use]
    pub fn new(setup: ControllerSetup) -> Self {
        let state = PartitionState {
            replicas: setup.replicas.clone(),
            isr: setup.replicas.clone(),
            elr: Vec::new(),
            last_known: None,
            leader: None,
            leader_epoch: LeaderEpoch::NONE,
            partition_epoch: PartitionEpoch::NONE,
            recovering: false,
        };
        let brokers = Registrations::first(&setup.replicas);
        Self { setup, state, brokers }
    }

    /// Returns the partition's current state.
    #[must_use]
    pub const fn state(&self) -> &PartitionState {
        &self.state
    }

    /// Returns the brokers' registrations.
    #[must_use]
    pub const fn brokers(&self) -> &Registrations {
        &self.brokers
    }

    /// Replaces the partition's state, without appending a record.
    pub fn set_state(&mut self, state: PartitionState) {
        self.state = state;
    }

    /// Replaces a broker's registration, without appending a record.
    pub fn set_broker(&mut self, record: BrokerRecord) {
        self.brokers.apply(record);
    }

    /// Handles one event, and returns the resulting records and responses.
    pub fn handle(&mut self, input: ControllerInput) -> ControllerEffects {
        let mut effects = ControllerEffects::default();
        match input {
            ControllerInput::Elect(kind) => {
                let change = Change { isr: Some(self.state.isr.clone()), ..Change::default() };
                self.change(&change, kind, &mut effects.records);
            }
            ControllerInput::Fence(broker) => self.leave(broker, |known| known.fenced = true, &mut effects.records),
            ControllerInput::ShutDown(broker) => {
                self.leave(broker, |known| known.shutting_down = true, &mut effects.records);
            }
            ControllerInput::Unfence(broker) => {
                self.register_change(broker, |known| known.fenced = false, &mut effects.records);
                if !effects.records.is_empty() && self.state.leader.is_none() {
                    self.change(&Change::default(), self.kind(), &mut effects.records);
                }
            }
            ControllerInput::Register { broker, broker_epoch, unclean } => {
                self.register(broker, broker_epoch, unclean, &mut effects);
            }
            ControllerInput::Deliver(message) => self.deliver(&message, &mut effects),
        }
        effects
    }

    const fn kind(&self) -> ElectionKind {
        if self.setup.unclean_election { ElectionKind::Unclean } else { ElectionKind::Any }
    }

    /// Marks a broker as fenced or shutting down, and removes it from the ISR. As in Kafka, fencing appends the
    /// partition's record before the broker's, and a shutdown appends them in the other order.
    fn leave(&mut self, broker: BrokerId, mark: impl Fn(&mut BrokerRecord), records: &mut Vec<MetadataRecord>) {
        let mut registration = Vec::new();
        self.register_change(broker, mark, &mut registration);
        let stops = registration.iter().any(|record| matches!(record, MetadataRecord::Broker(b) if b.shutting_down));
        if registration.is_empty() {
            return;
        }
        let mut partition = Vec::new();
        if self.state.isr.contains(&broker) {
            let isr = self.state.isr.iter().copied().filter(|member| *member != broker).collect();
            self.change(&Change { isr: Some(isr), ..Change::default() }, self.kind(), &mut partition);
        }
        let (first, second) = if stops { (registration, partition) } else { (partition, registration) };
        records.extend(first);
        records.extend(second);
    }

    /// Applies `mark` to a broker's registration, and appends a record if that changed it.
    fn register_change(
        &mut self,
        broker: BrokerId,
        mark: impl Fn(&mut BrokerRecord),
        records: &mut Vec<MetadataRecord>,
    ) {
        let Some(mut record) = self.brokers.get(broker).copied() else { return };
        let before = record;
        mark(&mut record);
        if record != before {
            self.brokers.apply(record);
            records.push(MetadataRecord::Broker(record));
        }
    }

    fn register(
        &mut self,
        broker: BrokerId,
        broker_epoch: BrokerEpoch,
        unclean: bool,
        effects: &mut ControllerEffects,
    ) {
        let known = self.brokers.get(broker).copied();
        // The old process may still be running. Fencing it first also takes it out of the ISR.
        // Mutant: `RegistersUnfenced` accepts the registration anyway.
        if known.is_some_and(|known| !known.fenced && !known.shutting_down)
            && self.setup.slip != Some(Slip::RegistersUnfenced)
        {
            effects.refused = Some(ErrorCode::DuplicateBrokerRegistration);
            return;
        }
        let record = BrokerRecord { broker, broker_epoch, fenced: true, shutting_down: false };
        self.brokers.apply(record);
        if self.setup.elr && unclean {
            // After an unclean shutdown the broker may lack committed records, so it leaves the ISR and the ELR.
            let isr = self.state.isr.iter().copied().filter(|member| *member != broker).collect();
            let change = Change { isr: Some(isr), lost_disk: vec![broker], ..Change::default() };
            self.change(&change, self.kind(), &mut effects.records);
        }
        effects.records.push(MetadataRecord::Broker(record));
    }

    fn deliver(&mut self, message: &Message, effects: &mut ControllerEffects) {
        let (Content::AlterPartition(request), Node::Broker(requester)) = (&message.content, message.from) else {
            return;
        };
        let answer = self.alter_partition(requester, request, &mut effects.records);
        effects.sends.push(message.reply(Content::AlterPartitionReply(answer)));
    }

    fn alter_partition(
        &mut self,
        requester: BrokerId,
        request: &AlterPartitionRequest,
        records: &mut Vec<MetadataRecord>,
    ) -> Result<AlteredPartition, ErrorCode> {
        validate_alter_partition(&self.state, &self.brokers, requester, request, self.setup.slip)?;
        let isr = self.in_replica_order(request.isr.keys().copied());
        let change = Change { isr: Some(isr), recovered: request.recovered, ..Change::default() };
        self.change(&change, self.kind(), records);
        Ok(AlteredPartition {
            leader: self.state.leader,
            leader_epoch: self.state.leader_epoch,
            isr: self.state.isr.clone(),
            partition_epoch: self.state.partition_epoch,
        })
    }

    fn in_replica_order(&self, members: impl Iterator<Item = BrokerId>) -> Vec<BrokerId> {
        let members: Vec<_> = members.collect();
        self.setup.replicas.iter().copied().filter(|replica| members.contains(replica)).collect()
    }

    /// Applies a change and holds an election. Appends a partition record if the state changed.
    fn change(&mut self, change: &Change, kind: ElectionKind, records: &mut Vec<MetadataRecord>) {
        let before = &self.state;
        let mut target = before.clone();
        if let Some(isr) = &change.isr {
            target.isr.clone_from(isr);
        }
        target.recovering = before.recovering && !change.recovered;
        if self.setup.elr {
            let min_isr = effective_min_isr(self.setup.min_isr, before.replicas.len());
            target.elr = target_elr(before, &target.isr, min_isr, &change.lost_disk);
        }
        let elected = elect(&target, kind, &self.brokers, self.setup.elr, self.setup.slip);
        target.leader = elected.leader;
        if let Some(leader) = elected.leader {
            match elected.from {
                ElectedFrom::Isr | ElectedFrom::Nowhere => {}
                // The ISR was empty, so the new leader moves from the ELR into it.
                ElectedFrom::Elr => {
                    target.isr = vec![leader];
                    target.elr.retain(|member| *member != leader);
                }
                // The new leader's log is now the authority, and no other replica is known to match it.
                ElectedFrom::Unclean => {
                    target.isr = vec![leader];
                    target.elr.clear();
                    target.recovering = true;
                }
            }
            target.last_known = None;
        } else if !self.setup.elr && target.isr.is_empty() {
            // Without ELR, the last member stays in the ISR, so that a clean election is possible when it returns.
            target.isr.clone_from(&before.isr);
        } else if self.setup.elr && before.leader.is_some() && target.isr.is_empty() {
            // Remember the last leader, which can be elected as a last resort if there is no eligible leader replica
            // (ELR) either.
            target.last_known = before.leader;
        }
        if target == *before {
            return;
        }
        // An ISR change alone keeps the leader epoch, so it does not interrupt followers and clients (KAFKA-15021).
        if target.leader != before.leader {
            target.leader_epoch = LeaderEpoch(before.leader_epoch.0.saturating_add(1));
        }
        target.partition_epoch = before.partition_epoch.next();
        records.push(MetadataRecord::Partition(PartitionRecord {
            leader: target.leader,
            leader_epoch: target.leader_epoch,
            isr: target.isr.clone(),
            partition_epoch: Some(target.partition_epoch),
            elr: target.elr.clone(),
            recovering: target.recovering,
        }));
        self.state = target;
    }
}
