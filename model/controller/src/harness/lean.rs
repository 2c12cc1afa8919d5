//! What the lean search forgets (`docs/protocols/controller.md` 1.3).
//!
//! 1. **Epochs become ranks.** The handlers only compare two epochs of one kind, test for zero, and raise the largest.
//!    The numbers of a broker's disks work in the same way.
//! 2. **Unread fields go.** Each function below says why nothing reads its field.
//! 3. **Budgets are compared.** More budget only adds steps, and none of those is due.
//!
//! Only finitely many states remain, so a budget can be `any`. `audit` compares the results with those of the full search.

use std::hash::{Hash, Hasher};

use crate::Controller;
use crate::brokers::Brokers;
use crate::message::{Error, Proposal, Step, Update, broker_step};
use crate::metadata::{Image, MOST_BROKERS, Set};
use crate::quorum::Quorum;
use crate::resend::Request;
use crate::setting::{budgets, is_any};
use fencepost_engine::reads::{Needs, Piece};
use fencepost_engine::survey::{Collector, Reducible};
use fencepost_engine::world::WorldState;

struct Reduced<'a> {
    quorum: &'a mut Quorum,
    brokers: &'a mut Brokers,
    /// The cause and the error of the update in flight. There is at most one, and it has the controller's image.
    sent: Option<(Step, Option<Error>)>,
}

/// Ranks compare the data of both actors, so this needs the whole state.
pub(super) fn forget(model: &Controller, _: Needs, piece: Piece<'_, Controller>) {
    let Piece::Whole(state) = piece else { return };
    let (quorum, brokers) = &mut state.actors;
    assert!(state.network.len() <= 1, "the controller waits for its last update");
    let sent = state.network.first().map(|sent| as_received(sent.msg.cause, sent.msg.error));
    let mut reduced = Reduced { quorum, brokers, sent };
    // `turn` only makes the brokers' image differ while an update is in flight.
    (reduced.quorum.image.turn, reduced.brokers.latest.turn) = (false, sent.is_some());
    // Each further entry repeats a record, which only raises the epochs again.
    reduced.quorum.stale_entries = reduced.quorum.stale_entries.map(|entries| entries.min(1));
    reduced.brokers.history.faults.forget_losses_beyond_promise();
    // A broker with a failed disk neither leads nor fetches until it restarts.
    reduced.brokers.all.iter_mut().filter(|broker| broker.failed).for_each(|broker| broker.leader_epoch = 0);
    reduced.rank_epochs();
    if is_any(model.setting.bounds.cluster.disk_failures) {
        reduced.rank_disks();
    }
    if let Some((cause, error)) = reduced.sent {
        state.network[0].msg = Update { image: reduced.quorum.image, cause, error };
    }
}

impl Reducible for Controller {
    #[inline]
    fn identify(&self, reduced: &WorldState<Self>, hasher: &mut Collector) -> (u64, Option<u64>) {
        let (bounds, (quorum, brokers)) = (&self.setting.bounds, &reduced.actors);
        let (first, left) = (budgets(bounds.controller, bounds.cluster), budgets(quorum.left, brokers.left));
        let counted = |left: u8| if is_any(left) { 0 } else { u64::from(left) };
        let pack = |budgets: [u8; 12]| budgets.into_iter().fold(0, |all, left| all << 4 | counted(left));
        // The antecedents of two properties ask if a request was made, which a state with more budget cannot stand for.
        let has_reassigned = quorum.left.reassignments < bounds.controller.reassignments;
        let has_request = has_reassigned
            || quorum.left.settings < bounds.controller.settings
            || brokers.left.deletions < bounds.cluster.deletions;
        let hash = hasher.hash_of(&(WithoutBudgets(reduced, bounds.brokers), has_reassigned, has_request));
        (hash, (pack(first) != 0).then(|| pack(left)))
    }

    fn is_unlimited(&self) -> bool {
        self.setting.bounds.is_unlimited()
    }
}

/// A state and its number of brokers.
struct WithoutBudgets<'a>(&'a WorldState<Controller>, u8);

#[deny(unused_variables)]
impl Hash for WithoutBudgets<'_> {
    #[inline]
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let (quorum, brokers) = &self.0.actors;
        let sent = self.0.network.first().map(|sent| (&sent.msg.cause, &sent.msg.error));
        let Quorum { image, stale_entries, stale_disks, copies, left: _, told } = quorum;
        let Brokers { all, latest, left, history } = brokers;
        (image, stale_entries, stale_disks, copies, told).hash(hasher);
        (&all[..usize::from(self.1)], left.writes, history, sent).hash(hasher);
        // Without an update in flight, the two images are equal.
        if sent.is_some() {
            latest.hash(hasher);
        }
    }
}

/// Keeps only what [`Brokers::receive`] reads of an update's cause and error.
#[deny(clippy::wildcard_enum_match_arm)]
#[inline]
fn as_received(cause: Step, error: Option<Error>) -> (Step, Option<Error>) {
    match cause {
        Step::AlterPartition(_) | Step::Register { .. } => (cause, error),
        Step::AssignDisk { broker, .. } => (Step::AssignDisk { broker, disk: 0 }, None),
        Step::Stop { broker, .. } => (Step::Stop { broker, repairs: false }, None),
        Step::Fence(_) | Step::Reassign(_) => (cause, None),
        // These updates have only their image.
        Step::Heartbeat { .. }
        | Step::Expire(_)
        | Step::ElectMissing
        | Step::ElectPreferred
        | Step::Cancel
        | Step::SetMinimum(_)
        | Step::SetDefaultMinimum
        | Step::SwitchElr
        | Step::DeleteTopic
        | Step::Abandoned(_)
        | Step::Recover(_) => (Step::ElectMissing, None),
        Step::Resent(_) => unreachable!("an update has the request itself as its cause"),
        broker_step!() => unreachable!("{cause:?} is a broker's step"),
    }
}

/// The kinds of epoch. Each broker's epochs are a further kind.
const LEADER: usize = MOST_BROKERS;
const PARTITION: usize = MOST_BROKERS + 1;

impl Reduced<'_> {
    #[inline]
    fn rank_epochs(&mut self) {
        // Zero stays zero, because the properties ask if an epoch has risen.
        let mut used = [1_u64; MOST_BROKERS + 2];
        self.visit_epochs(|kind, epoch| used[kind] |= 1 << *epoch);
        let has_gap = |used: &u64| used & (used + 1) != 0;
        if used.iter().any(has_gap) {
            self.visit_epochs(|kind, epoch| *epoch = rank(used[kind], *epoch));
        }
    }

    #[inline]
    fn visit_epochs(&mut self, mut visit: impl FnMut(usize, &mut u8)) {
        fn of_proposal(proposal: &mut Proposal, visit: &mut impl FnMut(usize, &mut u8)) {
            visit(LEADER, &mut proposal.leader_epoch);
            visit(PARTITION, &mut proposal.partition_epoch);
            if let Some((broker, epoch)) = &mut proposal.joiner {
                visit(usize::from(*broker), epoch);
            }
        }
        for image in [&mut self.quorum.image, &mut self.brokers.latest] {
            if let Some(partition) = &mut image.partition {
                visit(LEADER, &mut partition.leader_epoch);
                visit(PARTITION, &mut partition.partition_epoch);
            }
            for (broker, registration) in image.brokers.iter_mut().enumerate() {
                visit(broker, &mut registration.epoch);
            }
        }
        for broker in &mut self.brokers.all {
            visit(LEADER, &mut broker.leader_epoch);
            if let Some(log) = &mut broker.log {
                visit(LEADER, &mut log.last_epoch);
            }
            let Some(leader) = &mut broker.leader else { continue };
            visit(PARTITION, &mut leader.partition_epoch);
            for (other, alive) in leader.alive.iter_mut().enumerate() {
                if let Some(epoch) = alive {
                    visit(other, epoch);
                }
            }
            leader.proposal.iter_mut().for_each(|proposal| of_proposal(proposal, &mut visit));
        }
        if let Some((Step::AlterPartition(proposal), _)) = &mut self.sent {
            of_proposal(proposal, &mut visit);
        }
        for copy in self.quorum.copies.iter_mut() {
            match copy {
                Request::AlterPartition(proposal) => of_proposal(proposal, &mut visit),
                Request::Heartbeat { broker, epoch, .. }
                | Request::AssignDisk { broker, epoch, .. }
                | Request::Register { broker, epoch, .. } => visit(usize::from(*broker), epoch),
                _ => {}
            }
        }
    }

    /// A new disk gets the number after the broker's highest, so unlimited failures would use up the numbers.
    fn rank_disks(&mut self) {
        let mut used = [Set::EMPTY; MOST_BROKERS];
        self.visit_disks(&mut |broker, disks| {
            used[broker] = used[broker] | disks;
            disks
        });
        assert!(used.iter().all(|used| used.len() < 7), "a state mentions few disks, so the next one has a number");
        let ranked = |used: Set, disks: Set| Set(disks.iter().map(|disk| 1 << rank(used.0.into(), disk)).sum());
        self.visit_disks(&mut |broker, disks| ranked(used[broker], disks));
    }

    /// Replaces every set of a broker's disks by what `replace` returns for it. A single disk is a set of one.
    fn visit_disks(&mut self, replace: &mut dyn FnMut(usize, Set) -> Set) {
        type Replace<'a> = &'a mut dyn FnMut(usize, Set) -> Set;
        fn one(broker: usize, disk: &mut u8, replace: Replace<'_>) {
            *disk = replace(broker, Set::one(*disk)).iter().next().expect("a disk keeps a number");
        }
        fn per_broker(disks: &mut [Option<u8>], replace: Replace<'_>) {
            for (broker, disk) in disks.iter_mut().enumerate() {
                if let Some(disk) = disk {
                    one(broker, disk, replace);
                }
            }
        }
        for Image { partition, brokers, .. } in [&mut self.quorum.image, &mut self.brokers.latest] {
            if let Some(partition) = partition {
                per_broker(&mut partition.disks, replace);
            }
            for (broker, registration) in brokers.iter_mut().enumerate() {
                registration.disks = replace(broker, registration.disks);
            }
        }
        per_broker(&mut self.quorum.stale_disks, replace);
        for (id, broker) in self.brokers.all.iter_mut().enumerate() {
            broker.disks = replace(id, broker.disks);
            broker.log.iter_mut().for_each(|log| one(id, &mut log.disk, replace));
        }
        if let Some((Step::Register { broker, disks, .. }, _)) = &mut self.sent {
            *disks = replace(usize::from(*broker), *disks);
        }
        for copy in self.quorum.copies.iter_mut() {
            match copy {
                Request::Heartbeat { broker, failed: Some(disk), .. } | Request::AssignDisk { broker, disk, .. } => {
                    one(usize::from(*broker), disk, replace);
                }
                Request::Register { broker, disks, .. } => *disks = replace(usize::from(*broker), *disks),
                _ => {}
            }
        }
    }
}

/// How many of the `used` numbers are lower than `number`.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "it counts bits")]
fn rank(used: u64, number: u8) -> u8 {
    (used & ((1 << number) - 1)).count_ones() as u8
}
