//! The written histories: each KIP's own scenario, and all short sequences of faults.

use super::history::Replica::{A, B, C};
use super::history::{Replica, Step};

const WRITE: Step = Step::WRITE;
const POWER_LOSS: Step = Step::PowerLoss { replica: B, loses: 1 };

fn exchange(follower: Replica) -> Step {
    Step::exchange(follower, None)
}

fn delayed(follower: Replica, to: Replica) -> Step {
    Step::exchange(follower, Some(to))
}

/// A leads epoch 0, and has acknowledged one record.
fn start(rest: impl IntoIterator<Item = Step>) -> Vec<Step> {
    [Step::elect(A), WRITE, Step::CatchUp(B), Step::CatchUp(C)].into_iter().chain(rest).collect()
}

/// A has acknowledged a second record. Both followers have it, but the responses with that high watermark are in flight.
fn acknowledged() -> Vec<Step> {
    start([WRITE, exchange(B), exchange(C), delayed(B, B), delayed(C, C)])
}

/// B has a second record, which C lacks. A message that says so is on its way to A, and one with the record to C.
fn half_copied() -> Vec<Step> {
    start([WRITE, exchange(B), delayed(B, A), delayed(C, C)])
}

/// C leads epoch 1 without B's second record, and its first message to B is in flight.
fn diverged() -> Vec<Step> {
    start([WRITE, exchange(B), delayed(B, A), Step::elect(C), WRITE, Step::Learn(B), delayed(B, B)])
}

/// B has compared its divergent log with a longer one only once, when C can commit with its other follower.
fn interrupted_truncation() -> Vec<Step> {
    start([WRITE, exchange(B), Step::elect(C), WRITE, WRITE, Step::Learn(B), exchange(B), Step::CatchUp(A)])
}

/// B's records reach A while A still takes itself for the leader. A then writes, and is elected again.
fn early_records() -> Vec<Step> {
    let early = || Step::Exchange { follower: A, with: Some(B), delay: None, duplicate: false };
    let stale_write = Step::Write { at: Some(A), records: 1 };
    let overtaken = [WRITE, WRITE, exchange(C), Step::elect(B), early(), WRITE, early(), stale_write];
    start(overtaken.into_iter().chain([Step::elect(A), Step::CatchUp(B), Step::CatchUp(C)]))
}

/// The records of a former leader reach B after its restart, when it does not know the current epoch yet.
fn records_before_metadata() -> Vec<Step> {
    let election = Step::Elect { leader: C, without: [A].into(), late: false };
    let stale_write = Step::Write { at: Some(A), records: 1 };
    let stale = Step::Exchange { follower: B, with: Some(A), delay: None, duplicate: false };
    start([election, stale_write, WRITE, Step::CatchUp(B), Step::Crash(B), stale])
}

/// A knows that B has its second record. Both remove that record under C, and A then leads again.
fn old_position() -> Vec<Step> {
    let truncation = [WRITE, exchange(B), exchange(B), Step::elect(C), Step::CatchUp(B), Step::CatchUp(A)];
    start(truncation.into_iter().chain([Step::elect(A), WRITE, Step::CatchUp(C)]))
}

/// B gets one record twice, and A writes another before B can find that out.
fn repeated_records() -> Vec<Step> {
    let repeated = Step::Exchange { follower: B, with: Some(A), delay: None, duplicate: true };
    vec![
        Step::elect(A),
        Step::Learn(B),
        WRITE,
        repeated,
        Step::DeliverAll {},
        WRITE,
        Step::CatchUp(B),
        Step::CatchUp(C),
    ]
}

/// A has told B to remove its record. That response arrives when A leads again, after B has led and committed the record.
fn late_divergence() -> Vec<Step> {
    let diverged = [Step::elect(B), WRITE, Step::elect(A), Step::Learn(B), delayed(B, B)];
    let committed = [Step::elect(B), Step::CatchUp(A), Step::CatchUp(C)];
    [&diverged[..], &committed, &[Step::elect(A), Step::Learn(B), Step::DeliverAll {}]].concat()
}

/// B joins the ISR at the high watermark, and lacks the newest record. C then gets that record.
fn joins_at_high_watermark() -> Vec<Step> {
    start([Step::Shrink(B), Step::Learn(A), exchange(B), WRITE, Step::Expand(B), Step::CatchUp(C)])
}

/// A knows that B has had its second record. B loses it, and joins the ISR again before C has it.
fn position_before_power_loss() -> Vec<Step> {
    let loss = [WRITE, exchange(B), exchange(B), POWER_LOSS, Step::Learn(A), Step::Learn(B), delayed(B, B)];
    start(loss.into_iter().chain([Step::Expand(B), Step::CatchUp(C)]))
}

/// The scenarios from the texts of KIP-101, KIP-279 and KIP-320, by name.
pub(super) fn of_kips() -> Vec<(&'static str, Vec<Step>)> {
    use Step::{CatchUp, Crash, Learn, Restart};
    let elect = Step::elect;
    let deliver_all = || Step::DeliverAll {};
    vec![
        ("kip-279-fast-elections", start([WRITE, elect(B), WRITE, elect(A), WRITE, elect(B), WRITE, CatchUp(A)])),
        // B has missed the epoch in which its record was replaced.
        (
            "kip-320-zombie-follower",
            start([WRITE, exchange(B), elect(C), WRITE, CatchUp(A), elect(A), WRITE, CatchUp(C)])
                .into_iter()
                .chain([exchange(B), exchange(B), exchange(B)])
                .collect(),
        ),
        // B's message reaches A when A leads again, although B has removed that record in between.
        (
            "kip-320-late-request",
            start([WRITE, exchange(B), delayed(B, A), elect(C), CatchUp(B), elect(A), CatchUp(C), deliver_all()]),
        ),
        // The message that makes B truncate arrives after B has become the leader.
        ("kip-320-late-truncation", [diverged(), vec![elect(B), CatchUp(A), CatchUp(C), deliver_all()]].concat()),
        // A record of epoch 0 reaches C after it has written its own.
        ("kip-320-late-records", [half_copied(), vec![elect(C), WRITE, CatchUp(B), deliver_all(), WRITE]].concat()),
        ("kip-279-interrupted-truncation", interrupted_truncation()),
        ("kip-320-early-records", early_records()),
        ("kip-320-late-divergence", late_divergence()),
        ("kip-320-old-position", old_position()),
        ("kip-320-repeated-records", repeated_records()),
        ("kip-320-late-high-watermark", [acknowledged(), vec![elect(B), Learn(C), deliver_all()]].concat()),
        ("kip-101-crash", [acknowledged(), vec![Crash(B), elect(B), CatchUp(A)]].concat()),
        ("kip-101-restart", [acknowledged(), vec![Restart(B), elect(B), CatchUp(A)]].concat()),
        ("kip-320-records-before-metadata", records_before_metadata()),
        ("kip-101-power-loss", [acknowledged(), vec![POWER_LOSS, elect(B), WRITE, CatchUp(A)]].concat()),
        // The high watermark of B's clean shutdown is still on its disk when it loses that record.
        ("kip-101-old-checkpoint", start([CatchUp(B), Restart(B), Learn(B), POWER_LOSS])),
        ("joins-at-high-watermark", joins_at_high_watermark()),
        ("position-before-power-loss", position_before_power_loss()),
    ]
}

/// The scenarios that differ on a network which delivers a response twice, or after its request has timed out.
pub(super) fn of_late_responses() -> Vec<(&'static str, Vec<Step>)> {
    let overtaken =
        |start: Vec<Step>| [start, vec![Step::CatchUp(B), Step::CatchUp(C), WRITE, Step::DeliverAll {}]].concat();
    vec![
        ("repeated-response", repeated_records()),
        ("overtaken-high-watermark", overtaken(acknowledged())),
        ("overtaken-records", overtaken(half_copied())),
        ("overtaken-truncation", overtaken(diverged())),
    ]
}

/// Every sequence of `size` events, after each of three starts that have messages in flight.
pub(super) fn short(size: usize) -> Vec<Vec<Step>> {
    let mut events = vec![WRITE, Step::DeliverAll {}];
    events.extend(Replica::ALL.map(Step::elect));
    events.extend(Replica::ALL.map(Step::CatchUp));
    events.extend([Step::Shrink(B), Step::Shrink(C)]);
    events.extend(Replica::ALL.map(Step::Crash));
    let mut histories = vec![acknowledged(), half_copied(), diverged()];
    for _ in 0..size {
        let longer = |steps: &Vec<Step>| {
            events.iter().map(|event| [steps.clone(), vec![event.clone()]].concat()).collect::<Vec<_>>()
        };
        histories = histories.iter().flat_map(longer).collect();
    }
    histories
}
