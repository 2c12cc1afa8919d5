//! Cases of replication that only arise outside the named bounds.

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::world::{Action, World};
use fencepost_fixtures::replication::{Acks, Operation, Setup};
use fencepost_model::traces::replication::steps::Rendering;
use fencepost_replication::Replication;
use fencepost_replication::Setting;
use fencepost_replication::bounds::{Bounds, Start};
use fencepost_replication::broker::Broker;
use fencepost_replication::controller::Controller;
use fencepost_replication::log::{Log, Record, UNDEFINED};
use fencepost_replication::message::{Msg, Sent, Timer};
use fencepost_replication::mutant::Mutant;
use fencepost_replication::step::Input;

use crate::models::replication;

const A: u8 = 0;
const B: u8 = 1;

fn setting(variant: &str, bounds: Bounds) -> Setting {
    replication(variant, bounds).setting
}

/// Takes a step, and delivers messages until none is left.
fn exchange(rendering: &mut Rendering<'_>, id: u8, timer: Timer) {
    rendering.take(&Action::Timeout(id, timer)).expect("a step");
    while let Some(envelope) = rendering.state().network.first().copied() {
        rendering.take(&Action::Deliver(envelope)).expect("a step");
    }
}

fn world(bounds: Bounds) -> World<Replication> {
    World::new(replication("kafka-4.4", bounds))
}

/// One batch per item, of one or two records.
fn log(batches: &[u8]) -> Log {
    let mut log = Log::empty(0);
    for (count, place) in (0..).zip(batches.iter().flat_map(|records| 0..*records)) {
        log.append(Record::new(0, A, count, place > 0));
    }
    log
}

#[test]
fn a_controller_of_four_brokers_responds_in_a_trace() {
    let world = world(Bounds { brokers: 4, shrinks: 1, ..Bounds::BASE });
    let mut rendering = Rendering::new(&world).unwrap();
    exchange(&mut rendering, A, Timer::Produce);
    exchange(&mut rendering, A, Timer::ShrinkIsr);
    assert_eq!(rendering.state().actors.all[0].isr, 0b1);
}

#[test]
fn a_fetch_without_a_place_waits_and_expires_in_a_trace() {
    let world = world(Bounds { fails: [0, 4, 0, 0], ..Bounds::BASE });
    let mut rendering = Rendering::new(&world).unwrap();
    for _ in 0..4 {
        exchange(&mut rendering, B, Timer::Poll);
        exchange(&mut rendering, B, Timer::Fail { peer: A });
    }
    rendering.take(&Action::Timeout(B, Timer::Poll)).unwrap();
    rendering.take(&Action::Deliver(*rendering.state().network.first().unwrap())).unwrap();
    let [.., delivery, expiry] = &rendering.steps[..] else { panic!("too few steps") };
    assert!(delivery.sends.is_empty() && delivery.completes.is_empty());
    assert!(matches!(expiry.operation, Operation::Expire(_)) && expiry.completes.len() == 1);
}

#[test]
fn the_first_records_are_not_committed_below_the_minimum_isr() {
    let start = Start { records: 1, isr: 0b1, ..Bounds::BASE.start };
    let world = world(Bounds { min_isr: 2, start, ..Bounds::BASE });
    let mut rendering = Rendering::new(&world).unwrap();
    let leader = &rendering.state().actors.all[0];
    assert_eq!((leader.log.end, leader.high, leader.committed_end()), (1, 0, 0));
    let setup = rendering.setup().unwrap();
    assert!(
        matches!(&setup[1], Setup::Do { operation: Operation::Produce(produce), .. } if produce.acks == Acks::Leader)
    );
}

#[test]
fn a_follower_in_an_old_format_remembers_the_last_fetched_epoch() {
    let bounds = Bounds { old_formats: 0b10, start: Start { records: 1, ..Bounds::BASE.start }, ..Bounds::BASE };
    assert_eq!(Broker::new(&setting("kafka-4.4", bounds), B).entry.last, 0);
}

#[test]
fn a_late_registration_does_not_lower_the_broker_epoch() {
    let setting = setting("kafka-4.4", Bounds::BASE);
    let mut controller = Controller::new(&setting);
    for broker_epoch in [3, 2] {
        controller
            .step(&setting, Input::Message(B, Msg::Register { broker_epoch, lost: false, claims_clean_start: false }));
    }
    assert_eq!(controller.now.broker_epochs[1], 3);
}

#[test]
fn a_loss_is_still_reported_after_a_second_crash() {
    let setting = setting("kafka-4.4", Bounds { start: Start { records: 1, ..Bounds::BASE.start }, ..Bounds::BASE });
    let mut broker = Broker::new(&setting, B);
    for _ in 0..2 {
        broker.step(&setting, B, Input::Timer(Timer::Crash));
        let effect = broker.step(&setting, B, Input::Timer(Timer::Start { keep: 0 }));
        assert!(matches!(effect.sends[0].1, Msg::Register { lost: true, .. }));
    }
}

#[test]
fn a_hole_at_the_log_end_has_no_records_and_does_not_survive_a_restart() {
    let setting = setting("kafka-4.4", Bounds::BASE);
    let mut leader = Broker::new(&setting, A);
    leader.log = log(&[1]);
    leader.log.end_at(2);
    let sent = Sent { round: 0, epoch: 0, offset: 1, last: 0 };
    assert!(
        leader
            .step(&setting, A, Input::Message(B, Msg::Fetch { sent, broker_epoch: 1, log: log(&[1]) }))
            .sends
            .is_empty()
    );
    leader.step(&setting, A, Input::Timer(Timer::Crash));
    leader.step(&setting, A, Input::Timer(Timer::Start { keep: 2 }));
    assert_eq!(leader.log, log(&[1]));
}

#[test]
fn a_future_replica_that_ends_inside_a_batch_stops_copying() {
    let setting = setting("future-replica-marked", Bounds::BASE);
    let mut broker = Broker::new(&setting, A);
    broker.log = log(&[2]);
    broker.step(&setting, A, Input::Timer(Timer::AlterLogDirs));
    broker.future.log = log(&[1]);
    broker.step(&setting, A, Input::Timer(Timer::Copy));
    assert_eq!((broker.log, broker.future.log), (log(&[2]), log(&[1])));
}

#[test]
fn a_leader_before_kip_101_knows_no_epoch() {
    let setting =
        setting("high-watermark", Bounds { start: Start { records: 1, ..Bounds::BASE.start }, ..Bounds::BASE });
    let sent = Sent { round: 0, epoch: 0, offset: 1, last: 0 };
    let effect = Broker::new(&setting, A).step(&setting, A, Input::Message(B, Msg::EpochEndRequest { sent }));
    assert!(matches!(effect.sends[0].1, Msg::EpochEndReply { answer: Ok(end), .. } if end.end == UNDEFINED));
}

#[test]
fn the_first_state_has_every_bug_of_a_release() {
    let caches_epoch = |mutants: &[Mutant]| {
        let setting = Setting { bugs: Bugs::of(mutants), ..setting("kafka-4.4", Bounds::BASE) };
        Broker::new(&setting, A).epochs.latest() == 0
    };
    assert!(caches_epoch(&[Mutant::OneRound]));
    assert!(!caches_epoch(&[Mutant::OneRound, Mutant::EpochNotMarked]));
}
