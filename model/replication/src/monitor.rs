//! The observer, which records what the properties cannot see in a state.
//!
//! It sees each step from outside: the state before, the input, the real output and the state after. Only it writes ghost
//! state, in the actors and in their messages, and no handler reads that.

use fencepost_terms::variants::{LateAnswer, ReplicationRules};

use super::bounds::Bounds;
use super::broker::{Broker, Effect};
use super::controller::{Controller, Image, NOBODY, Ruling, bit};
use super::epochs::Epochs;
use super::log::Record;
use super::message::{Election, Fetched, Msg, Refusal, Sent, Timer};
use super::replica_state::Phase;
use super::step::Input;

/// The violations in `Broker::wrong`.
pub mod wrong {
    /// `one-commit-per-offset`: a different record was already committed at the offset.
    pub const P1A: u8 = 1;
    /// `follower-log-is-prefix`: a fetch in the leader's epoch returned records although the logs diverge.
    pub const P3: u8 = 2;
    /// `committed-not-truncated`: a replica truncated below its own high watermark.
    pub const P4E: u8 = 4;
    /// `truncation-ends`: a follower received more diverging responses in a row than it has epochs.
    pub const P7B: u8 = 8;
}

/// A further bit of `Broker::wrong`: the broker has lost records, and may not have registered since.
const UNREPORTED_LOSS: u8 = 16;

/// Returns the number of diverging responses in a row that `truncation-ends` allows a follower with this epoch cache.
pub(crate) fn rounds(epochs: &Epochs) -> u8 {
    u8::try_from(epochs.len()).unwrap_or(u8::MAX) + 1
}

/// Clears the verdicts on a broker, for a search that does not judge their properties.
pub(crate) fn forget_verdicts(broker: &mut Broker, keeps_that_of_fetches: bool) {
    broker.wrong &= !(wrong::P1A | wrong::P4E | wrong::P7B);
    if !keeps_that_of_fetches {
        broker.wrong &= !wrong::P3;
    }
}

/// Records one step of a broker.
pub(super) fn observe_broker(
    rules: &ReplicationRules,
    before: &Broker,
    input: Input,
    output: &mut Effect,
    after: &mut Broker,
) {
    let has_new_metadata = after.up && after.index != before.index;
    // A broker receives metadata only after it has registered.
    if has_new_metadata {
        after.wrong &= !UNREPORTED_LOSS;
    }
    if let Input::Timer(Timer::Start { keep }) = input
        && before.log.iter().any(|(offset, _)| offset >= keep)
    {
        after.lost = true;
        after.wrong |= UNREPORTED_LOSS;
    }
    if output.acked != 0 || after.leads() && (has_new_metadata || after.high != before.high) {
        record_commits(output.acked, after);
    }
    if accepts_diverged_fetch(before, input, output) {
        after.wrong |= wrong::P3;
    }
    // One step can raise the high watermark and truncate below it. Only the broker's warning shows that.
    if after.log.end < before.log.base_of(before.high) || !output.below_high.is_empty() {
        after.wrong |= wrong::P4E;
    }
    count_rounds(rules, before, input, after);
    for (_, msg) in &mut output.sends {
        match msg {
            Msg::Fetch { log, .. } => *log = after.log,
            // If the broker crashes again before it registers, the next registration still reports the loss.
            Msg::Register { lost, .. } => *lost = after.wrong & UNREPORTED_LOSS != 0,
            _ => {}
        }
    }
}

/// A record is committed once a client can rely on it: it is below a leader's high watermark, or it was acknowledged.
/// `batches` has the last offset of each batch that this step acknowledged.
fn record_commits(batches: u8, broker: &mut Broker) {
    let log = broker.log;
    let pairs = log.iter().filter(|(offset, record)| record.continues() && batches >> offset & 1 == 1);
    let acked = pairs.fold(batches, |offsets, (offset, _)| offsets | (1 << offset) >> 1);
    broker.acked |= acked;
    let visible = if broker.leads() { broker.high } else { 0 };
    for (offset, record) in log.iter().filter(|(offset, _)| *offset < visible || acked >> offset & 1 == 1) {
        let place = &mut broker.committed[usize::from(offset.unsigned_abs())];
        if *place == Record::NONE {
            *place = record;
        } else if *place != record {
            broker.wrong |= wrong::P1A;
        }
    }
}

/// True if a follower's log is no prefix of its leader's, and the leader does not object to the position of its fetch.
fn accepts_diverged_fetch(leader: &Broker, input: Input, output: &Effect) -> bool {
    let Input::Message(from, Msg::Fetch { sent, log, .. }) = input else { return false };
    let is_prefix = log.end <= leader.log.end && leader.log.common_end(&log) == log.end.max(leader.log.start);
    let objects = |(to, msg): &(u8, Msg)| match *msg {
        // From a leader, this error concerns only the broker epoch.
        Msg::FetchReply { answer: Fetched::Records { .. } | Fetched::Error(Refusal::NotLeaderOrFollower), .. } => false,
        Msg::FetchReply { sent: request, .. } => (*to, request) == (from, sent),
        _ => false,
    };
    leader.leads() && sent.epoch == leader.leader_epoch && !is_prefix && !output.sends.iter().any(objects)
}

/// Counts the responses in a row that reject a follower's current position, for `truncation-ends`.
fn count_rounds(rules: &ReplicationRules, before: &Broker, input: Input, after: &mut Broker) {
    let (old, new) = (before.entry, after.entry);
    // A fetcher that starts afresh in a new leader epoch or after a restart has no allowance yet.
    if new.phase != Phase::Idle && (new.epoch != old.epoch || after.crashes != before.crashes) && new.rounds == 0 {
        after.entry.rounds = rounds(&before.epochs);
    }
    let Input::Message(from, msg) = input else { return };
    let is_awaited = |sent: Sent, phase: Phase| {
        let is_open = before.outstanding.get(usize::from(from)) == Some(&(sent.round + 1));
        is_open && from == before.leader && old.phase == phase && !old.delayed
    };
    let is_current = |sent: Sent| {
        let has_epoch = sent.epoch == old.epoch || rules.late_answer == LateAnswer::ByOffset;
        is_awaited(sent, Phase::Fetching) && sent.offset == old.offset && has_epoch
    };
    let is_rejected = match msg {
        Msg::FetchReply { sent, answer: Fetched::Records { .. } } if is_current(sent) && new.phase != Phase::Failed => {
            after.entry.rounds = rounds(&after.epochs);
            false
        }
        Msg::FetchReply { sent, answer: Fetched::Diverging { .. } | Fetched::Error(Refusal::OffsetOutOfRange) } => {
            is_current(sent)
        }
        Msg::EpochEndReply { sent, answer: Ok(_) } => {
            // A response from an earlier leader epoch counts only if the follower acts on it.
            let counts = sent.epoch == old.epoch || after.epochs != before.epochs;
            is_awaited(sent, Phase::Truncating) && counts && new.phase == Phase::Truncating
        }
        _ => false,
    };
    if is_rejected {
        match old.rounds.checked_sub(1) {
            Some(rounds) => after.entry.rounds = rounds,
            None => after.wrong |= wrong::P7B,
        }
    }
}

/// Records the events after which some properties no longer apply. Each needs a fault or a request, and the controller's
/// metadata can only rule it out.
pub(super) fn observe_controller(
    bounds: &Bounds,
    before: &Image,
    input: Input,
    output: &Ruling,
    after: &mut Controller,
) {
    let mut complete = before.isr | before.elr;
    if let Input::Message(broker, Msg::Register { broker_epoch, lost, .. }) = input
        && broker_epoch >= before.broker_epochs[usize::from(broker)]
    {
        complete &= !bit(broker);
        // KIP-966 tolerates fewer than `min.insync.replicas` of these.
        if lost && returns_electable(bounds, before, broker, output, after) {
            after.last_lost += 1;
            after.beyond |= !bounds.elr || after.last_lost >= bounds.min_isr;
        }
    }
    let now = &after.now;
    if now.leader == before.leader || now.leader == NOBODY || complete & bit(now.leader) != 0 {
        return;
    }
    // With eligible leader replicas, the controller needs no request once every complete replica has restarted.
    let restarted = (0..bounds.brokers).filter(|id| now.broker_epochs[usize::from(*id)] > 1).map(bit).sum::<u8>();
    let fewest_complete = bounds.effective_min_isr().min(bounds.start.isr.count_ones());
    let is_last_resort =
        bounds.elr && complete == 0 && restarted & bit(now.leader) != 0 && restarted.count_ones() >= fewest_complete;
    after.unclean |= is_last_resort || input == Input::Timer(Timer::Elect(Election::Unclean));
}

/// True if a registering broker was still electable after its previous process had been fenced.
fn returns_electable(bounds: &Bounds, before: &Image, broker: u8, output: &Ruling, after: &Controller) -> bool {
    // If enough other replicas are in sync, the controller can do without this one, so keeping it excuses nothing.
    let needed = if bounds.elr { bounds.effective_min_isr() } else { 1 };
    if before.is_active(broker) && (before.isr & !bit(broker)).count_ones() >= needed {
        return false;
    }
    let sent =
        output.sends.iter().filter_map(|(_, msg)| if let Msg::Metadata { image } = msg { Some(image) } else { None });
    let fenced = after.log.iter().chain(sent).find(|image| before.index < image.index && image.index < after.now.index);
    let last = fenced.unwrap_or(before);
    (last.isr | last.elr) & bit(broker) != 0
}
