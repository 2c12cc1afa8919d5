//! The histories that every run plays before the random ones: each KIP's own scenario, and all short sequences of faults.

use std::collections::BTreeSet;

use super::history::Replica::{A, B, C};
use super::history::{Replica, Step};
use crate::judges::extensions;
use crate::targets::Feature;

const WRITE: Step = Step::WRITE;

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

/// The scenarios from the texts of KIP-101, KIP-279 and KIP-320, by name.
pub(super) fn of_kips(features: &BTreeSet<Feature>) -> Vec<(&'static str, Vec<Step>)> {
    use Step::{CatchUp, Crash, Learn, PowerLoss, Restart};
    let (elect, deliver_all) = (Step::elect, || Step::DeliverAll {});
    let mut all = vec![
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
        ("kip-320-old-position", old_position()),
        ("kip-320-repeated-records", repeated_records()),
        ("kip-320-late-high-watermark", [acknowledged(), vec![elect(B), Learn(C), deliver_all()]].concat()),
    ];
    if features.contains(&Feature::Restart) {
        all.push(("kip-101-crash", [acknowledged(), vec![Crash(B), elect(B), CatchUp(A)]].concat()));
        all.push(("kip-101-restart", [acknowledged(), vec![Restart(B), elect(B), CatchUp(A)]].concat()));
        all.push(("kip-320-records-before-metadata", records_before_metadata()));
    }
    if features.contains(&Feature::Restart) && features.contains(&Feature::PowerLoss) {
        let loss = PowerLoss { replica: B, loses: 1 };
        all.push(("kip-101-power-loss", [acknowledged(), vec![loss, elect(B), WRITE, CatchUp(A)]].concat()));
        // The high watermark of B's clean shutdown is still on its disk when it loses that record.
        let loss = PowerLoss { replica: B, loses: 1 };
        all.push(("kip-101-old-checkpoint", start([CatchUp(B), Restart(B), Learn(B), loss])));
    }
    all
}

/// Every sequence of up to `size` events, after each of three starts that have messages in flight.
pub(super) fn short(size: usize, features: &BTreeSet<Feature>) -> Vec<Vec<Step>> {
    let mut events = vec![WRITE, Step::DeliverAll {}];
    events.extend(Replica::ALL.map(Step::elect));
    events.extend(Replica::ALL.map(Step::CatchUp));
    events.extend([Step::Shrink(B), Step::Shrink(C)]);
    if features.contains(&Feature::Restart) {
        events.extend(Replica::ALL.map(Step::Crash));
    }
    let events: Vec<_> = events.into_iter().map(|event| vec![event]).collect();
    extensions(vec![acknowledged(), half_copied(), diverged()], &events, size)
}
