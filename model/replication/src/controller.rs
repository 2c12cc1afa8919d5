//! The controller: partition state, broker registration, elections and `AlterPartition` validation.
//!
//! See `docs/protocols/replication.md` 4.7, and Kafka's `ReplicationControlManager` and `PartitionChangeBuilder`.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::Setting;
use super::bounds::Metadata;
use super::labels::{Label, Labels};
use super::log::{BROKERS, Epoch, MAX_BROKERS, MAX_EPOCHS};
use super::message::{Altered, Election, Msg, Refusal};
use super::mutant::Mutant;

/// The broker id that stands for "no broker", for example when the partition has no leader.
pub const NOBODY: u8 = 0xf;

/// Returns the ids in a bit mask of brokers, in ascending order.
pub fn members(set: u8) -> impl Iterator<Item = u8> {
    BROKERS.into_iter().filter(move |broker| set >> broker & 1 == 1)
}

/// Returns the bit mask that contains only `broker`. The mask is empty for [`NOBODY`].
#[must_use]
pub fn bit(broker: u8) -> u8 {
    if usize::from(broker) < MAX_BROKERS { 1 << broker } else { 0 }
}

/// The cluster's metadata after one record of the controller's log. Sets of brokers are bit masks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Image {
    /// The position of that record in the log, starting at 1.
    pub index: u8,
    /// The partition's leader, or [`NOBODY`].
    pub leader: u8,
    /// The leader epoch, which increases whenever `leader` changes.
    pub epoch: Epoch,
    /// The partition epoch, which increases with every change to the partition.
    pub partition_epoch: Epoch,
    /// The in-sync replicas.
    pub isr: u8,
    /// The eligible leader replicas (KIP-966).
    pub elr: u8,
    /// The last known leader while the partition has no leader (KIP-966), and [`NOBODY`] otherwise.
    pub last_leader: u8,
    /// True from an unclean election until the controller accepts an `AlterPartition` request from the leader.
    pub recovering: bool,
    /// The fenced brokers.
    pub fenced: u8,
    /// The brokers in controlled shutdown.
    pub shutting: u8,
    /// The epoch with which each broker last registered.
    pub broker_epochs: [u8; MAX_BROKERS],
}

impl Image {
    /// Returns true if `broker` is neither fenced nor shutting down.
    #[must_use]
    pub fn is_active(&self, broker: u8) -> bool {
        (self.fenced | self.shutting) & bit(broker) == 0
    }

    /// The leader, or [`NOBODY`] if a late heartbeat has elected a broker that is shutting down. That broker's next
    /// heartbeat asks for the shutdown again, and ends its leadership. The model leaves that heartbeat out.
    pub(super) fn lasting_leader(&self) -> u8 {
        if self.shutting & bit(self.leader) == 0 { self.leader } else { NOBODY }
    }

    /// True if the broker must be fenced before its next process registers.
    #[must_use]
    pub fn needs_fencing(&self, broker: u8) -> bool {
        self.is_active(broker) || self.leader == broker
    }

    /// True if a record has no room for a higher leader epoch.
    pub(super) fn has_last_epoch(&self) -> bool {
        usize::from(self.epoch.cast_unsigned()) + 1 == MAX_EPOCHS
    }

    /// True if the controller accepts a broker's claim that it stopped cleanly. The stopped process must be the registered
    /// one, because an earlier process may have crashed (`ClusterControlManager#registerBroker`).
    #[must_use]
    pub fn believes_clean_start(&self, broker: u8, broker_epoch: u8) -> bool {
        self.broker_epochs[usize::from(broker)] + 1 == broker_epoch
    }
}

/// The controller's state. The controller never crashes in this model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Controller {
    /// The current metadata.
    pub now: Image,
    /// The metadata after each record that some broker can still apply, oldest first.
    pub log: SmallVec<Image, 4>,
    /// The number of preferred, chosen and unclean elections, fences, unfences and shutdowns so far, in that order.
    pub spent: [u8; 6],
    /// Ghost state: true if there has been an unclean election.
    pub unclean: bool,
    /// Ghost state: true once more electable replicas have lost records than the protocol tolerates. Some
    /// [`properties`](super::properties) then no longer apply.
    pub beyond: bool,
    /// Ghost state: the number of times that an ISR or ELR member registered after losing records.
    pub last_lost: u8,
}

/// The outputs of one step of the controller.
#[derive(Clone, Debug, Default)]
#[cfg_attr(test, derive(PartialEq))]
pub struct Ruling {
    /// The messages to send, each with its destination.
    pub sends: SmallVec<(u8, Msg), 4>,
    /// The coverage labels that the step reached.
    pub labels: Labels,
}

/// A restarted broker's request to the controller.
#[derive(Clone, Copy)]
pub(crate) struct Registration {
    pub(crate) broker: u8,
    pub(crate) broker_epoch: u8,
    /// True if the broker found the file that a clean shutdown leaves (KIP-966).
    pub(crate) claims_clean_start: bool,
}

/// The result of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Elected {
    leader: u8,
    /// True if the leader comes from the eligible leader replicas instead of the ISR.
    from_elr: bool,
    unclean: bool,
}

/// The bounded events, in the order of [`Controller::spent`].
#[derive(Clone, Copy)]
enum Budget {
    Preferred,
    Chosen,
    Unclean,
    Fences,
    Unfences,
    Shutdowns,
}

impl Controller {
    fn spend(&mut self, budget: Budget) {
        self.spent[budget as usize] += 1;
    }

    /// Returns the controller's initial state, as described by `setting.bounds.start`.
    #[must_use]
    pub fn new(setting: &Setting) -> Self {
        let now = Image {
            index: 1,
            leader: setting.bounds.start.leader,
            epoch: 0,
            partition_epoch: 0,
            isr: setting.bounds.start.isr,
            elr: 0,
            last_leader: NOBODY,
            recovering: false,
            fenced: 0,
            shutting: 0,
            broker_epochs: [1; MAX_BROKERS],
        };
        Self {
            now,
            log: match setting.bounds.metadata {
                Metadata::Log => SmallVec::from([now]),
                Metadata::Messages => SmallVec::new(),
            },
            spent: [0; 6],
            unclean: false,
            beyond: false,
            last_lost: 0,
        }
    }

    /// Runs an election that an operator requested.
    pub(super) fn handle_election(&mut self, setting: &Setting, election: Election) -> Ruling {
        let mut ruling = Ruling::default();
        let mut next = self.now;
        self.spend(match election {
            Election::Preferred => Budget::Preferred,
            Election::Chosen(_) => Budget::Chosen,
            Election::Unclean => Budget::Unclean,
        });
        self.change(setting, &mut next, self.now.isr, Some(election), &mut ruling.labels);
        self.publish(setting, next, &mut ruling);
        ruling
    }

    /// Fences a broker whose session has expired. It leaves the ISR and loses any leadership.
    pub(super) fn handle_fencing(&mut self, setting: &Setting, broker: u8) -> Ruling {
        let mut ruling = Ruling::default();
        self.spend(Budget::Fences);
        ruling.labels.mark(Label::Fenced);
        let next = self.without(setting, broker, true, &mut ruling.labels);
        self.publish(setting, next, &mut ruling);
        ruling
    }

    /// Unfences a broker, and runs an election if the partition has no leader.
    pub(super) fn handle_unfencing(&mut self, setting: &Setting, broker: u8) -> Ruling {
        let mut ruling = Ruling::default();
        self.spend(Budget::Unfences);
        ruling.labels.mark(Label::Unfenced);
        let mut next = self.now;
        next.fenced &= !bit(broker);
        if next.leader == NOBODY {
            // This election accepts the broker even if it is shutting down (`brokerToAdd` in `generateLeaderAndIsrUpdates`).
            next.shutting &= !bit(broker);
            self.change(setting, &mut next, self.now.isr, None, &mut ruling.labels);
            next.shutting = self.now.shutting;
        }
        self.publish(setting, next, &mut ruling);
        ruling
    }

    /// Starts a broker's controlled shutdown. It leaves the ISR and loses any leadership.
    pub(super) fn handle_shutdown(&mut self, setting: &Setting, broker: u8) -> Ruling {
        let mut ruling = Ruling::default();
        self.spend(Budget::Shutdowns);
        ruling.labels.mark(Label::ShutDown);
        let next = self.without(setting, broker, false, &mut ruling.labels);
        self.publish(setting, next, &mut ruling);
        ruling
    }

    /// Returns the metadata after `broker` is fenced or, if `fenced` is false, starts a controlled shutdown.
    fn without(&self, setting: &Setting, broker: u8, fenced: bool, labels: &mut Labels) -> Image {
        let mut next = self.now;
        if fenced {
            next.fenced |= bit(broker);
        } else {
            next.shutting |= bit(broker);
        }
        // The controller visits only the partitions that have the broker in their ISR.
        if self.now.isr & bit(broker) != 0 {
            self.change(setting, &mut next, self.now.isr & !bit(broker), None, labels);
        }
        next
    }

    /// The leader after a change, even if the model has no leader epoch left for it.
    pub(crate) fn leader_after(&self, change: impl FnOnce(&mut Self) -> Ruling) -> u8 {
        let mut trial = Self { now: Image { epoch: 0, ..self.now }, log: SmallVec::new(), ..*self };
        change(&mut trial);
        trial.now.leader
    }

    /// True if the registration would change the leader, and the model has no leader epoch left for that.
    pub(crate) fn has_no_room_for(&self, setting: &Setting, registration: Registration) -> bool {
        let register = |trial: &mut Self| trial.handle_registration(setting, registration);
        self.now.has_last_epoch() && self.leader_after(register) != self.now.leader
    }

    /// Registers a restarted broker under its new broker epoch. The broker starts out fenced.
    pub(crate) fn handle_registration(&mut self, setting: &Setting, registration: Registration) -> Ruling {
        let Registration { broker, broker_epoch, claims_clean_start } = registration;
        let mut ruling = Ruling::default();
        // Only the key `counts_epochs` lets a run get here. A story reports it as a limit of the model.
        if self.has_no_room_for(setting, registration) {
            return ruling;
        }
        let is_clean = claims_clean_start && self.now.believes_clean_start(broker, broker_epoch);
        // Kafka's controller assigns broker epochs itself, so a dead process's late registration cannot lower one.
        if broker_epoch < self.now.broker_epochs[usize::from(broker)] {
            return ruling;
        }
        // Kafka rejects the registration until the old session has expired. Fencing first also ensures that a restarted
        // leader, which may have lost records, never writes in its old epoch again.
        // Mutant: `RegistersUnfenced` skips the fencing, so the leader keeps its epoch.
        if self.now.needs_fencing(broker) && !setting.bugs.has(Mutant::RegistersUnfenced) {
            ruling.labels.mark(Label::RegisterFences);
            let next = self.without(setting, broker, true, &mut ruling.labels);
            self.publish(setting, next, &mut ruling);
        }
        ruling.labels.mark(Label::Registered);
        let mut next = self.now;
        next.fenced |= bit(broker);
        next.shutting &= !bit(broker);
        next.broker_epochs[usize::from(broker)] = broker_epoch;
        // After an unclean shutdown, the broker may have lost records, so it must not win a clean election (KIP-966).
        if keeps_elr(setting) && !is_clean && (next.isr | next.elr) & bit(broker) != 0 {
            ruling.labels.mark(Label::RegisterLeavesIsr);
            next.elr &= !bit(broker);
            self.change(setting, &mut next, self.now.isr & !bit(broker), None, &mut ruling.labels);
            next.elr &= !bit(broker);
        }
        self.publish(setting, next, &mut ruling);
        ruling
    }

    /// Updates `next` for the new ISR `target`, and elects a leader if necessary (`PartitionChangeBuilder#build`).
    ///
    /// The leader epoch increases only if the leader changes. The partition epoch increases with every change.
    fn change(&self, setting: &Setting, next: &mut Image, target: u8, election: Option<Election>, labels: &mut Labels) {
        let before = self.now;
        let elected = elect(setting, next, target, election, labels);
        let keeps_elr = keeps_elr(setting);
        let mut isr = target;
        let leader = elected.map_or(NOBODY, |elected| elected.leader);
        match elected {
            Some(Elected { leader, unclean: true, .. }) => {
                // The new leader's log replaces the committed history, so no other replica is in sync or eligible.
                isr = bit(leader);
                next.elr = 0;
                next.recovering = true;
            }
            Some(Elected { leader, from_elr: true, .. }) => {
                // The ISR was empty. The other eligible replicas must catch up before they rejoin it.
                isr = bit(leader);
                next.elr &= !bit(leader);
            }
            _ => {}
        }
        if isr == 0 && !keeps_elr {
            // Without ELR, the last member stays in the ISR, because no other replica is known to have all committed
            // records.
            labels.mark(Label::IsrKeepsLast);
            isr = before.isr;
        }
        if keeps_elr && !elected.is_some_and(|elected| elected.unclean) {
            if isr.count_ones() < setting.bounds.effective_min_isr() {
                // The high watermark stops below the minimum ISR, so departing replicas keep all committed records.
                let left = (next.elr | before.isr) & !isr;
                if left & !next.elr != 0 {
                    labels.mark(Label::ElrGrows);
                }
                next.elr = left;
            } else if next.elr != 0 {
                // The high watermark can advance again, so replicas outside the ISR can fall behind it.
                labels.mark(Label::ElrCleared);
                next.elr = 0;
            }
        }
        if leader != before.leader {
            labels.mark(Label::LeaderChanges);
            next.epoch += 1;
            assert!(usize::from(next.epoch.cast_unsigned()) < MAX_EPOCHS, "a record can hold the epoch");
            next.leader = leader;
            next.last_leader = if leader == NOBODY { before.leader } else { NOBODY };
        }
        next.isr = isr;
        assert!(leader == NOBODY || isr & bit(leader) != 0, "the leader is in the ISR");
        assert!(isr & next.elr == 0, "no replica is in both the ISR and the ELR");
        let partition = |image: &Image| (image.leader, image.epoch, image.isr, image.elr, image.recovering);
        if partition(next) != partition(&before) {
            next.partition_epoch = before.partition_epoch + 1;
        }
    }

    /// Appends `next` to the metadata log, unless nothing changed.
    fn publish(&mut self, setting: &Setting, mut next: Image, ruling: &mut Ruling) {
        assert!(next.leader == self.now.leader || next.epoch > self.now.epoch, "each leader has its own epoch");
        assert!(
            next.isr == self.now.isr || next.partition_epoch > self.now.partition_epoch,
            "a new ISR fences older proposals"
        );
        if next == self.now {
            return;
        }
        next.index = self.now.index + 1;
        self.now = next;
        match setting.bounds.metadata {
            Metadata::Log => self.log.push(next),
            Metadata::Messages => {
                self.log.clear();
                ruling.sends.extend((0..setting.bounds.brokers).map(|broker| (broker, Msg::Metadata { image: next })));
            }
        }
    }

    /// Validates an `AlterPartition` request, with the checks in Kafka's order (`docs/protocols/replication.md` 4.7).
    pub(crate) fn validate(
        &self,
        setting: &Setting,
        from: u8,
        (epoch, partition_epoch): (Epoch, Epoch),
        isr: u8,
        broker_epochs: [u8; MAX_BROKERS],
        broker_epoch: u8,
    ) -> Result<(), (Refusal, Option<Label>)> {
        let now = &self.now;
        let eligible = |member: u8| {
            let place = usize::from(member);
            let known = broker_epochs[place];
            // 0 means that the leader sent no broker epoch for this member.
            // Mutant: `BrokerEpochUnchecked` accepts any broker epoch.
            let same =
                known == 0 || known == now.broker_epochs[place] || setting.bugs.has(Mutant::BrokerEpochUnchecked);
            // Mutant: `FencedMayJoin` accepts a member that is fenced or shutting down.
            (now.is_active(member) || setting.bugs.has(Mutant::FencedMayJoin)) && same
        };
        if broker_epoch != now.broker_epochs[usize::from(from)] {
            // The sender has restarted since it sent the request.
            Err((Refusal::StaleBrokerEpoch, Some(Label::AlterStaleBroker)))
        } else if epoch > now.epoch || partition_epoch > now.partition_epoch {
            // The sender has newer metadata than this controller, so another controller must be active.
            Err((Refusal::NotController, None))
        } else if epoch < now.epoch {
            // There has been an election since the sender became the leader.
            Err((Refusal::FencedLeaderEpoch, Some(Label::AlterFenced)))
        } else if from != now.leader {
            // Only the leader tracks the followers' progress.
            Err((Refusal::InvalidRequest, None))
        } else if partition_epoch < now.partition_epoch && !setting.bugs.has(Mutant::PartitionEpochUnchecked) {
            // The proposal is based on an old ISR. Applying it would undo the changes made since.
            // Mutant: `PartitionEpochUnchecked` applies it anyway.
            Err((Refusal::InvalidUpdateVersion, Some(Label::AlterOldVersion)))
        } else if isr & bit(now.leader) == 0 {
            // The ISR must contain the leader.
            Err((Refusal::InvalidRequest, None))
        } else if !members(isr).all(eligible) {
            // A member is fenced, is shutting down, or may have lost records in a restart since its last fetch (KIP-903).
            Err((Refusal::IneligibleReplica, Some(Label::AlterIneligible)))
        } else {
            Ok(())
        }
    }

    /// Applies the new ISR if the request is valid, and responds.
    pub(super) fn answer_alter(
        &mut self,
        setting: &Setting,
        from: u8,
        isr: u8,
        (broker_epoch, connection): (u8, u8),
        checked: Result<(), (Refusal, Option<Label>)>,
    ) -> Ruling {
        let mut ruling = Ruling::default();
        let answer = if let Err((refusal, label)) = checked {
            if let Some(label) = label {
                ruling.labels.mark(label);
            }
            if refusal == Refusal::IneligibleReplica && setting.rules(from).rejection_raises_epoch {
                // The leader will stop waiting for the proposed members, so no other copy of its request may succeed.
                // In Kafka, a copy succeeds once the member is eligible again (`docs/findings/resent-proposal.md`).
                let next = Image { partition_epoch: self.now.partition_epoch + 1, ..self.now };
                self.publish(setting, next, &mut ruling);
            }
            Err(refusal)
        } else {
            let mut next = self.now;
            next.recovering = false;
            self.change(setting, &mut next, isr, None, &mut ruling.labels);
            ruling.labels.mark(Label::AlterApplied);
            self.publish(setting, next, &mut ruling);
            let Image { leader, epoch, partition_epoch, isr, .. } = self.now;
            Ok(Altered { leader, epoch, partition_epoch, isr })
        };
        ruling.sends.push((from, Msg::AlterPartitionReply { broker_epoch, answer, connection }));
        ruling
    }
}

#[must_use]
pub fn keeps_elr(setting: &Setting) -> bool {
    // Mutant: `NoElr` disables eligible leader replicas although the bounds enable them.
    setting.bounds.elr && !setting.bugs.has(Mutant::NoElr)
}

/// Chooses the leader for the new ISR `target`, or returns `None` if no broker can lead
/// (`docs/protocols/replication.md` 4.7).
fn elect(
    setting: &Setting,
    image: &Image,
    target: u8,
    election: Option<Election>,
    labels: &mut Labels,
) -> Option<Elected> {
    // ISR members have all committed records. So do eligible leader replicas, which are used only if the ISR is empty.
    let from_elr = target == 0;
    let electable = if from_elr { image.elr } else { target };
    let valid = |broker: u8| electable & bit(broker) != 0 && image.is_active(broker);
    let current = image.leader;
    let clean = |leader| Some(Elected { leader, from_elr, unclean: false });
    // A requested election moves the leadership only to a valid candidate. Broker 0 is the preferred replica.
    match election {
        Some(Election::Chosen(broker)) if valid(broker) => {
            labels.mark(Label::ElectChosen);
            return clean(broker);
        }
        Some(Election::Preferred) if valid(0) => {
            labels.mark(Label::ElectPreferred);
            return clean(0);
        }
        _ => {}
    }
    // Keeping the current leader avoids a needless leader change.
    if valid(current) {
        labels.mark(Label::ElectCurrent);
        return clean(current);
    }
    // Any other candidate is equally safe, so the replica order decides.
    if let Some(broker) = (0..setting.bounds.brokers).find(|broker| valid(*broker)) {
        labels.mark(if from_elr { Label::ElectFromElr } else { Label::ElectFirst });
        return clean(broker);
    }
    // No replica is known to have all committed records. The last leader is the most likely to have them, but it may
    // have lost some in a crash, so this election counts as unclean.
    let stored = image.last_leader;
    if keeps_elr(setting) && electable == 0 && stored != NOBODY && image.is_active(stored) {
        labels.mark(Label::ElectLastKnown);
        return Some(Elected { leader: stored, from_elr: false, unclean: true });
    }
    // An unclean election accepts the loss of committed records to make the partition available.
    if election == Some(Election::Unclean)
        && let Some(broker) = (0..setting.bounds.brokers).find(|broker| image.is_active(*broker))
    {
        labels.mark(Label::ElectUnclean);
        return Some(Elected { leader: broker, from_elr: false, unclean: true });
    }
    labels.mark(Label::ElectNobody);
    None
}
