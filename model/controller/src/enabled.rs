//! The steps that are possible in a state, in ascending order. Every fault and request is possible whenever its budget
//! lasts and its subject exists.

use fencepost_terms::variants::controller::UncleanRecovery;

use super::brokers::{Broker, Brokers, Process};
use super::labels::Labels;
use super::message::{Step, broker_step};
use super::metadata::{Image, Set};
use super::quorum::Quorum;
use super::resend;
use super::setting::{Setting, spend};

/// The largest `min.insync.replicas`.
pub(crate) const MOST_MINIMUM: u8 = 3;

/// True if the next faults could overflow an epoch or a disk's number. Only a long walk under a budget of `any` gets that
/// far, and then takes only the steps that are due. The lean search keeps the numbers low.
pub(crate) fn has_high_numbers(image: &Image) -> bool {
    const HIGH_EPOCH: u8 = 100;
    const LAST_DISK: u8 = 7;
    image.partition.is_some_and(|partition| partition.partition_epoch >= HIGH_EPOCH)
        || image.brokers.iter().any(|broker| broker.epoch >= HIGH_EPOCH || broker.disks.has(LAST_DISK))
}

/// The controller takes a broker's request from that broker's state, at any later time. It waits until its last update
/// has arrived, which loses no behaviour, because a `late` broker applies that update whenever it likes.
pub(crate) fn controller_steps(setting: &Setting, quorum: &Quorum, brokers: &Brokers, each: &mut dyn FnMut(Step)) {
    if brokers.latest != quorum.image || quorum.told.exception {
        return;
    }
    let mut first = Vec::new();
    first_steps(setting, quorum, brokers, &mut |step| {
        if quorum.left.resends > 0 {
            first.push(step);
        }
        each(step);
    });
    resend::steps(quorum, brokers, &first).into_iter().for_each(&mut *each);
    if let Some(longest) = recovery_winner(setting, &quorum.image, brokers) {
        each(Step::Recover(longest));
    }
}

/// The replica that an unclean recovery (KIP-966) elects, if one can run now. Querying the logs and electing are one step.
fn recovery_winner(setting: &Setting, image: &Image, brokers: &Brokers) -> Option<u8> {
    let partition = image.partition.filter(|partition| partition.leader.is_none() && partition.isr.is_empty())?;
    let awaited = match setting.rules.unclean_recovery {
        UncleanRecovery::LastLeader => return None,
        // A member of the ELR is known to be complete, so it is worth waiting for.
        UncleanRecovery::Balanced if !partition.elr.is_empty() => return None,
        // These replicas were complete, and an unclean shutdown does not always lose records.
        UncleanRecovery::Balanced => partition.last_known_elr & partition.replicas.set(),
        UncleanRecovery::Aggressive => Set::EMPTY,
    };
    let response = |id: u8| {
        let (broker, registration) = (brokers.broker(id), image.broker(id));
        let is_available = broker.is_healthy() && !registration.fenced && registration.is_online(partition.disk(id));
        if is_available { broker.log.map(|log| (log.last_epoch, log.records.len())) } else { None }
    };
    if awaited.iter().any(|id| response(id).is_none()) {
        return None;
    }
    // The epoch counts first, because a deposed leader can have more records. Of equal logs, the first replica wins.
    let longest = partition.replicas.iter().filter_map(response).max()?;
    partition.replicas.iter().find(|id| response(*id) == Some(longest))
}

/// The controller's timers, and the requests that arrive only once.
fn first_steps(setting: &Setting, quorum: &Quorum, brokers: &Brokers, each: &mut dyn FnMut(Step)) {
    let image = &quorum.image;
    let all = || (0..setting.bounds.brokers).zip(&brokers.all);
    let running = || all().filter(|(_, broker)| broker.process == Process::Running);
    let leaders = all().filter_map(|(_, broker)| broker.leader).filter(|leader| !leader.is_rejected);
    leaders.filter_map(|leader| leader.proposal).for_each(|proposal| each(Step::AlterPartition(proposal)));
    for (id, broker) in running() {
        let failed = (image.broker(id).disks - broker.working_disks()).iter().next();
        if failed.is_some() || image.broker(id).fenced {
            each(Step::Heartbeat { broker: id, failed });
        }
    }
    for (id, broker) in running().filter(|(_, broker)| broker.reports_disk) {
        let log = broker.log.expect("a broker reports the directory of a log that it has");
        each(Step::AssignDisk { broker: id, disk: log.disk });
    }
    let down = || all().filter(|(_, broker)| broker.process != Process::Running);
    down().filter(|(id, _)| !image.broker(*id).fenced).for_each(|(id, _)| each(Step::Expire(id)));
    let has_leader = image.partition.map(|partition| partition.leader.is_some());
    let elects = || {
        let mut after = *quorum;
        after.handle(setting, Step::ElectMissing, &mut Labels::default());
        // An election that wrongly changes nothing must be a step too, so that the properties see it.
        after.image.partition != image.partition || after.told != quorum.told
    };
    if has_leader == Some(false) && elects() {
        each(Step::ElectMissing);
    }
    for (id, broker) in down() {
        registrations(setting, id, broker, each);
    }
    let left = quorum.left;
    for (id, broker) in running().filter(|(_, broker)| broker.failed || left.stops > 0) {
        each(Step::Stop { broker: id, repairs: broker.failed });
    }
    running().filter(|(id, _)| left.fences > 0 && !image.broker(*id).fenced).for_each(|(id, _)| each(Step::Fence(id)));
    if left.elections > 0 && has_leader == Some(true) && elects() {
        each(Step::ElectPreferred);
    }
    admin_steps(setting, quorum, each);
}

/// The ways in which a broker that is down can restart.
fn registrations(setting: &Setting, id: u8, broker: &Broker, each: &mut dyn FnMut(Step)) {
    let working = broker.working_disks();
    // Without the failed disk, every remaining one has its clean shutdown marker.
    let clean = broker.process == Process::Stopped;
    let restart = Step::Register { broker: id, clean, disks: working };
    if !broker.failed {
        // The operator removes the other disk, which has failed or is no longer needed. The log stays whole.
        if setting.bounds.drops_disks && working.len() > 1 {
            let kept = broker.log.map(|log| log.disk).or(working.iter().next()).expect("a broker has a disk");
            each(Step::Register { broker: id, clean, disks: Set::one(kept) });
        }
        return each(restart);
    }
    // A new disk has no marker.
    let last = broker.disks.iter().last().expect("a broker has a disk");
    let replacement = Step::Register { broker: id, clean: false, disks: working | Set::one(last + 1) };
    if setting.bounds.replaces_disks {
        return each(replacement);
    }
    each(restart.min(replacement));
    each(restart.max(replacement));
}

fn admin_steps(setting: &Setting, quorum: &Quorum, each: &mut dyn FnMut(Step)) {
    let (bounds, left) = (&setting.bounds, quorum.left);
    let Some(partition) = quorum.image.partition else { return };
    if left.reassignments > 0 {
        let fits = |target: &Set| if bounds.resizes { !target.is_empty() } else { target.len() == bounds.replicas };
        let is_news = |target: &Set| partition.is_reassigning() || *target != partition.replicas.set();
        Set::first(bounds.brokers)
            .subsets()
            .filter(fits)
            .filter(is_news)
            .for_each(|target| each(Step::Reassign(target)));
    }
    if left.cancellations > 0 && partition.is_reassigning() {
        each(Step::Cancel);
    }
    if left.settings > 0 {
        (1..=MOST_MINIMUM).filter(|new| *new != quorum.image.min_isr).for_each(|new| each(Step::SetMinimum(new)));
        each(Step::SetDefaultMinimum);
    }
    if left.switches > 0 {
        each(Step::SwitchElr);
    }
    if bounds.topic_deletion {
        each(Step::DeleteTopic);
    }
}

impl Quorum {
    /// Takes a step's cost from its budget, and tracks the copies in flight.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(crate) fn spend(&mut self, step: Step) {
        let left = &mut self.left;
        spend(match step {
            Step::Stop { repairs: false, .. } => &mut left.stops,
            Step::Fence(_) => &mut left.fences,
            Step::ElectPreferred => &mut left.elections,
            Step::Reassign(_) => &mut left.reassignments,
            Step::Cancel => &mut left.cancellations,
            Step::SetMinimum(_) | Step::SetDefaultMinimum => &mut left.settings,
            Step::SwitchElr => &mut left.switches,
            Step::Resent(request) => {
                spend(&mut left.resends);
                self.copies.add(request);
                return self.spend(request.first_step());
            }
            // A copy that was overtaken is already paid for.
            Step::Abandoned(request) if self.copies.remove(request) => return,
            Step::Abandoned(_) => &mut left.resends,
            // These need no budget. A topic can be deleted only once.
            Step::AlterPartition(_)
            | Step::Heartbeat { .. }
            | Step::AssignDisk { .. }
            | Step::Expire(_)
            | Step::ElectMissing
            | Step::Recover(_)
            | Step::Register { .. }
            | Step::Stop { repairs: true, .. }
            | Step::DeleteTopic => return,
            broker_step!() => unreachable!("{step:?} is a broker's step"),
        });
    }
}

pub(crate) fn broker_steps(setting: &Setting, brokers: &Brokers, each: &mut dyn FnMut(Step)) {
    let (bounds, left) = (&setting.bounds, brokers.left);
    let all = || (0..bounds.brokers).zip(&brokers.all);
    let running = || all().filter(|(_, broker)| broker.process == Process::Running);
    let has_effect = |step: &Step| {
        let mut after = *brokers;
        after.act(setting, *step);
        after != *brokers
    };
    let applies = running().filter(|(id, _)| bounds.late.has(*id)).map(|(id, _)| Step::Apply(id));
    let fetches = running().filter(|(id, _)| brokers.leader_of(*id).is_some()).map(|(id, _)| Step::Fetch(id));
    applies.chain(fetches).filter(has_effect).for_each(&mut *each);
    delayed_fetches(setting, brokers, each);
    let leaders = || all().filter_map(|(id, broker)| Some((id, broker, broker.leader?)));
    for (id, ..) in leaders().filter(|(_, broker, _)| left.writes > 0 && broker.can_commit(setting)) {
        each(Step::Write(id));
    }
    for (id, _, leader) in leaders().filter(|(.., leader)| left.shrinks > 0 && leader.proposal.is_none()) {
        let smaller = leader.isr.subsets().filter(|isr| isr.has(id) && *isr != leader.isr);
        smaller.for_each(|isr| each(Step::Shrink { leader: id, isr }));
    }
    for (id, broker, _) in leaders().filter(|(.., leader)| left.deletions > 0 && leader.deletion.is_none()) {
        let offsets = 1..=broker.log.map_or(0, |log| log.high_watermark);
        offsets.for_each(|offset| each(Step::DeleteRecords { leader: id, offset }));
    }
    if left.crashes > 0 {
        for (id, broker) in running() {
            each(Step::Crash { broker: id, lossy: false });
            if bounds.lossy && !broker.records().is_empty() {
                each(Step::Crash { broker: id, lossy: true });
            }
        }
    }
    // A broker halts without a working disk. One that is down may just be registering without its other disk.
    let has_other_disk =
        |broker: &Broker| broker.disks.len() > 1 && (broker.process == Process::Running || !bounds.drops_disks);
    let can_fail = |broker: &Broker| broker.log.is_some() && !broker.failed && has_other_disk(broker);
    all().filter(|(_, broker)| left.disk_failures > 0 && can_fail(broker)).for_each(|(id, _)| each(Step::FailDisk(id)));
}

/// The fetches that make a follower join the ISR before it has received their response.
fn delayed_fetches(setting: &Setting, brokers: &Brokers, each: &mut dyn FnMut(Step)) {
    if setting.rules.joining_needs_log_start {
        return;
    }
    for id in 0..setting.bounds.brokers {
        let Some((leader, _)) = brokers.can_join(id) else { continue };
        let (Some(own), Some(theirs)) = (brokers.broker(id).log, brokers.broker(leader).log) else {
            unreachable!("a follower and its leader have logs")
        };
        // A response that has not arrived matters only if it would raise the follower's log start offset.
        if theirs.records == own.records && theirs.start > own.start {
            each(Step::FetchWaits(id));
        }
    }
}
