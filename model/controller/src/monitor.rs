//! The observer, which records what clients were told (`docs/protocols/controller.md` 1.4).
//!
//! It sees each step from outside: the state before, the input, the real output and the state after. Only it writes
//! [`ControllerGhostState`] and [`BrokerGhostState`], and no handler reads them.

use serde::{Deserialize, Serialize};

use super::brokers::{Broker, Brokers, Output, Process};
use super::faults::Faults;
use super::message::{Error, Proposal, Step, controller_step};
use super::metadata::{Image, Partition, Set};
use super::quorum::Quorum;
use super::resend::Request;
use super::setting::Bounds;

/// What the controller's responses have said.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct ControllerGhostState {
    /// The replicas that the operator expects once no reassignment is in progress, for `reassignment-ends-as-requested`.
    pub(crate) target: Set,
    /// The replicas that a cancellation restores.
    pub(crate) original: Set,
    /// For `no-controller-exception`.
    pub(crate) exception: bool,
    /// For `responses-match-effects`.
    pub(crate) breach: Option<Breach>,
    /// For `broker-requests-stored`.
    pub(crate) broker_breach: Option<Breach>,
}

/// What the brokers' responses have said, and which faults have occurred.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct BrokerGhostState {
    pub(crate) acknowledged: Set,
    /// The highest offset in a `DeleteRecords` response.
    pub(crate) deleted_below: u8,
    pub(crate) faults: Faults,
    pub(crate) breach: Option<Breach>,
}

/// A violation of `responses-match-effects` or `broker-requests-stored`. Most cases name what differs from the request, and a
/// number is a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Breach {
    Settings,
    Topic,
    Replicas,
    PreferredLeader,
    NotStored(u8),
    NotFenced(u8),
    FalseError(Error),
    RefusalHasEffect(Error),
    UnrequestedAck(Set),
    Write(u8),
    Deletion(u8),
    LogStart(u8),
}

impl ControllerGhostState {
    pub(crate) fn new(replicas: Set) -> Self {
        Self { target: replicas, original: replicas, exception: false, breach: None, broker_breach: None }
    }
}

impl BrokerGhostState {
    pub(crate) fn new(bounds: &Bounds) -> Self {
        Self { acknowledged: Set::first(bounds.records), faults: Faults::new(bounds), ..Self::default() }
    }
}

/// Records one step of the controller, whose response had this `error`.
pub(super) fn observe_quorum(before: &Image, step: Step, error: Option<Error>, after: &mut Quorum) {
    let Quorum { image, told, .. } = after;
    match (step, error) {
        (_, Some(Error::UnknownServerError)) => told.exception = true,
        (Step::Reassign(target), None) => told.target = target,
        (Step::Cancel, None) => told.target = told.original,
        _ => {}
    }
    if image.partition.as_ref().is_none_or(|partition| !partition.is_reassigning()) {
        told.original = told.target;
    }
    let checked = match error {
        None => check_success(before, step, image),
        Some(error) => check_refusal(before, step, error, image),
    };
    let Err(breach) = checked else { return };
    // The settings and the topic belong to the operator, whoever has sent the request.
    let is_operators = matches!(breach, Breach::Settings | Breach::Topic) || !is_from_broker(step);
    let first = if is_operators { &mut told.breach } else { &mut told.broker_breach };
    first.get_or_insert(breach);
}

/// True for a broker's request, and for the end of its session.
fn is_from_broker(step: Step) -> bool {
    matches!(
        step,
        Step::AlterPartition(_)
            | Step::Heartbeat { .. }
            | Step::AssignDisk { .. }
            | Step::Register { .. }
            | Step::Expire(_)
            | Step::Fence(_)
            | Step::Stop { .. }
    )
}

/// An accepted request has taken effect, and whatever else an operator decides is unchanged.
fn check_success(before: &Image, step: Step, after: &Image) -> Result<(), Breach> {
    let requested = match step {
        Step::SetMinimum(minimum) => (minimum, before.elr),
        Step::SwitchElr => (before.min_isr, !before.elr),
        // Nobody receives the response to an abandoned copy, so it may or may not take effect.
        Step::Abandoned(Request::SetMinimum(minimum)) if after.min_isr == minimum => (minimum, before.elr),
        Step::Abandoned(Request::SetElr(is_on)) if after.elr == is_on => (before.min_isr, is_on),
        _ => (before.min_isr, before.elr),
    };
    require((after.min_isr, after.elr) == requested, Breach::Settings)?;
    let stays = before.partition.is_some() && !matches!(step, Step::DeleteTopic);
    require(after.partition.is_some() == stays, Breach::Topic)?;
    let (Some(old), Some(new)) = (&before.partition, &after.partition) else { return Ok(()) };
    match step {
        Step::Reassign(target) => require(new.replicas.set().covers(target), Breach::Replicas),
        // Only an unclean election could follow a cancellation that removes the whole ISR.
        Step::Cancel => require(!new.is_reassigning() && (old.isr.is_empty() || !new.isr.is_empty()), Breach::Replicas),
        Step::ElectPreferred | Step::ElectMissing => {
            let can_lead = |id: &u8| new.isr.has(*id) && can_serve(after, *id);
            let preferred = new.replicas.iter().next().filter(can_lead);
            require(preferred.is_none() || new.leader == preferred, Breach::PreferredLeader)
        }
        // A broker repeats each of these until it has taken effect, so the cluster would never come to rest.
        Step::AlterPartition(Proposal { leader, isr, .. }) => {
            require(new.isr == isr & new.replicas.set(), Breach::NotStored(leader))
        }
        Step::Heartbeat { broker, failed } => {
            let stored = after.broker(broker);
            require(failed.map_or(!stored.fenced, |disk| !stored.disks.has(disk)), Breach::NotStored(broker))
        }
        // A record that also completes a reassignment rewrites the list of directories, and the broker then reports again.
        Step::AssignDisk { broker, disk } if new.replicas == old.replicas => {
            require(new.disk(broker) == Some(disk), Breach::NotStored(broker))
        }
        Step::Expire(broker) | Step::Fence(broker) | Step::Stop { broker, .. } => {
            require(after.broker(broker).fenced, Breach::NotFenced(broker))
        }
        _ => Ok(()),
    }
}

/// A request fails only for the reason that its error gives. Unless it is a proposal, it then changes nothing.
fn check_refusal(before: &Image, step: Step, error: Error, after: &Image) -> Result<(), Breach> {
    require((after.min_isr, after.elr) == (before.min_isr, before.elr), Breach::Settings)?;
    let is_true = match (step, error) {
        (Step::Abandoned(_), _) => return Ok(()),
        // `no-controller-exception` reports this one.
        (_, Error::UnknownServerError) => true,
        (_, Error::UnknownTopicId) => before.partition.is_none(),
        // A broker retries, so a false error can keep the cluster from ever coming to rest.
        (Step::AlterPartition(proposal), _) => {
            return require(rejects_truly(before, proposal, error, after), Breach::FalseError(error));
        }
        (Step::AssignDisk { broker, .. }, Error::NotLeaderOrFollower) => {
            before.partition.is_none_or(|old| !old.replicas.set().has(broker))
        }
        // A design may refuse a cancellation that would leave too few replicas in sync.
        (Step::Cancel, Error::InvalidReplicaAssignment) => {
            let is_unsafe = |old: &Partition| {
                (old.isr - old.adding).len() < before.min_isr.min((old.replicas.set() - old.adding).len()).max(1)
            };
            before.partition.as_ref().is_some_and(is_unsafe)
        }
        _ => false,
    };
    require(is_true, Breach::FalseError(error))?;
    require(after.partition == before.partition, Breach::RefusalHasEffect(error))
}

fn rejects_truly(before: &Image, proposal: Proposal, error: Error, after: &Image) -> bool {
    let (Some(old), Some(new)) = (&before.partition, &after.partition) else { return false };
    match error {
        Error::FencedLeaderEpoch => proposal.leader_epoch != old.leader_epoch,
        Error::InvalidUpdateVersion => proposal.partition_epoch != old.partition_epoch,
        Error::IneligibleReplica => {
            proposal.isr.iter().any(|id| !can_serve(before, id))
                || proposal.joiner.is_some_and(|(id, epoch)| before.broker(id).epoch != epoch)
        }
        Error::NewLeaderElected => new.leader != Some(proposal.leader),
        _ => false,
    }
}

/// True if the broker is unfenced, and its replica is on no disk that is known to have failed.
fn can_serve(image: &Image, id: u8) -> bool {
    let (broker, disk) = (image.broker(id), image.partition.as_ref().and_then(|partition| partition.disk(id)));
    !broker.fenced && disk.is_none_or(|disk| broker.disks.has(disk))
}

/// Records one step of the brokers. `cause` is their own step, or the controller's whose update they received.
pub(super) fn observe_brokers(bounds: &Bounds, before: &Brokers, cause: Step, output: &Output, after: &mut Brokers) {
    let checked = check_leaders(bounds, before, cause, output, after);
    let history = &mut after.history;
    history.breach = history.breach.or(checked.err());
    history.acknowledged = history.acknowledged | output.acks;
    history.deleted_below = output.low_watermarks.iter().flatten().copied().fold(history.deleted_below, u8::max);
    record_faults(bounds, before, cause, &after.latest, &mut history.faults);
}

/// Each step must account for every change of a leader's waiting requests, so those are exactly the unanswered ones. A
/// broker that stops leading fails them all, which promises nothing.
fn check_leaders(
    bounds: &Bounds,
    before: &Brokers,
    cause: Step,
    output: &Output,
    after: &Brokers,
) -> Result<(), Breach> {
    let waiting = |broker: &Broker| match &broker.leader {
        Some(leader) => (leader.waiting, leader.deletion.map(|(offset, _)| offset)),
        None => (Set::EMPTY, None),
    };
    let start = |broker: &Broker| broker.log.as_ref().map_or(0, |log| log.start);
    let mut unrequested = output.acks;
    for (id, (old, new)) in (0..bounds.brokers).zip(before.all.iter().zip(&after.all)) {
        let (mut writes, mut deletion) = waiting(old);
        match cause {
            Step::Write(leader) if leader == id => {
                let record = Set::one(bounds.records + bounds.cluster.writes - before.left.writes);
                require(new.records() == old.records() | record, Breach::Write(id))?;
                writes = writes | record;
            }
            Step::DeleteRecords { leader, offset } if leader == id => deletion = Some(offset),
            _ => {}
        }
        // A log start offset comes from a request, or from a replica that has it from one.
        if start(new) > start(old) {
            let requested = before.all.iter().map(start).chain(deletion).max();
            require(Some(start(new)) <= requested, Breach::LogStart(id))?;
        }
        if let Some(reported) = output.low_watermarks[usize::from(id)] {
            let is_true = deletion.take().is_some_and(|requested| requested <= reported && reported <= start(new));
            require(is_true, Breach::Deletion(id))?;
        }
        if new.leader.is_some() && new.leader_epoch == old.leader_epoch {
            require(waiting(new).0 == writes - output.acks, Breach::Write(id))?;
            require(waiting(new).1 == deletion, Breach::Deletion(id))?;
        }
        unrequested = unrequested - writes;
    }
    require(unrequested.is_empty(), Breach::UnrequestedAck(unrequested))
}

/// Of `latest`, only the settings count. [`check_success`] ensures that the operator requested those.
fn record_faults(bounds: &Bounds, before: &Brokers, cause: Step, latest: &Image, faults: &mut Faults) {
    match cause {
        Step::Stop { broker, .. } | Step::Fence(broker) | Step::Crash { broker, lossy: false } => {
            faults.note_outage(Set::one(broker));
        }
        Step::Crash { broker, lossy: true } | Step::FailDisk(broker) => {
            faults.note_outage(Set::one(broker));
            if !before.broker(broker).records().is_empty() {
                faults.note_loss(broker);
            }
        }
        Step::Shrink { leader, isr } => {
            faults.note_outage(before.broker(leader).leader.map_or(Set::EMPTY, |leader| leader.isr - isr));
        }
        Step::Reassign(target) => faults.note_reassignment(target),
        _ => {}
    }
    if matches!(cause, controller_step!()) {
        let is_down = |broker: &Broker| broker.process == Process::Crashed || broker.failed;
        faults.note_settings(latest);
        faults.compare(Set::first(bounds.brokers).filter(|id| is_down(before.broker(id))));
    }
}

fn require(is_kept: bool, breach: Breach) -> Result<(), Breach> {
    if is_kept { Ok(()) } else { Err(breach) }
}
