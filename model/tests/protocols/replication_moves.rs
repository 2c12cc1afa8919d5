//! Step-by-step tests of future replicas and of truncation inside a batch (`docs/protocols/replication.md` 2.8, 2.10).

use fencepost_engine::world::{Action, World, WorldState};
use fencepost_replication::Replication;
use fencepost_replication::bounds::{Bounds, Start};
use fencepost_replication::broker::Broker;
use fencepost_replication::future_replica::Disk;
use fencepost_replication::harness::configurations::FIXED;
use fencepost_replication::log::{Epoch, Log, Offset, Record};
use fencepost_replication::message::{Election, Timer};
use fencepost_replication::replica_state::Phase;
use stateright::Model;

const B: u8 = 1;
const CONTROLLER: u8 = 2;

struct Cluster {
    world: World<Replication>,
    state: WorldState<Replication>,
}

impl Cluster {
    fn new(variant: &str, bounds: Bounds) -> Self {
        let world = World::new(crate::models::replication(variant, bounds));
        let state = world.init_states().remove(0);
        Self { world, state }
    }

    fn broker(&self, id: u8) -> &Broker {
        &self.state.actors.all[usize::from(id)]
    }

    fn take(&mut self, action: Action<fencepost_replication::message::Msg, Timer>) {
        let mut enabled = Vec::new();
        self.world.actions(&self.state, &mut enabled);
        assert!(enabled.contains(&action), "{action:?} is not among {enabled:?}");
        self.state = self.world.next_state(&self.state, action).expect("a step");
    }

    fn at(&mut self, id: u8, timer: Timer) {
        self.take(Action::Timeout(id, timer));
    }

    /// Makes a broker apply all of the controller's metadata records.
    fn apply(&mut self, id: u8) {
        let newest = *self.state.actors.controller.log.last().expect("a record");
        self.at(id, Timer::Apply(newest));
    }

    /// Delivers messages until none is in flight.
    fn arrive(&mut self) {
        while let Some(envelope) = self.state.network.first().copied() {
            self.take(Action::Deliver(envelope));
        }
    }
}

fn epochs(log: &Log) -> Vec<(Offset, Epoch)> {
    log.iter().map(|(offset, record)| (offset, record.epoch())).collect()
}

/// B leads and writes two records that A lacks. B's future replica has copied the first when A is elected. B then
/// truncates both and fetches A's record, so its future replica has diverged.
fn current_replica_is_replaced(variant: &str, disk_away: bool) -> Cluster {
    let start = Start { leader: B, ..Bounds::BASE.start };
    let outages = u8::from(disk_away);
    let bounds = Bounds { start, chosen: 1, epochs: 1, writes: [2, 2, 0, 0], moves: 0b10, outages, ..Bounds::BASE };
    let mut cluster = Cluster::new(variant, bounds);
    cluster.at(B, Timer::Produce);
    cluster.at(B, Timer::Produce);
    cluster.at(B, Timer::AlterLogDirs);
    while cluster.broker(B).future.log.end < 1 {
        cluster.at(B, Timer::Copy);
    }
    if disk_away {
        cluster.at(B, Timer::DiskOffline);
    }
    cluster.at(CONTROLLER, Timer::Elect(Election::Chosen(0)));
    cluster.apply(0);
    cluster.at(0, Timer::Produce);
    cluster.apply(B);
    cluster.arrive();
    if disk_away {
        cluster.at(B, Timer::DiskOnline);
    }
    assert_eq!(epochs(&cluster.broker(B).log), [(0, 1)]);
    assert_eq!(epochs(&cluster.broker(B).future.log), [(0, 0)]);
    cluster
}

#[test]
fn a_future_replica_truncates_when_the_current_replica_does() {
    for variant in [FIXED, "future-replica-marked"] {
        let mut cluster = current_replica_is_replaced(variant, false);
        while cluster.broker(B).future.disk == Disk::Here {
            cluster.at(B, Timer::Copy);
        }
        assert_eq!(epochs(&cluster.broker(B).log), [(0, 1)], "{variant}");
    }
}

#[test]
fn a_future_replica_that_was_offline_needs_leader_epochs_to_truncate() {
    for (variant, kept) in [(FIXED, 1), ("future-replica-marked", 0)] {
        let mut cluster = current_replica_is_replaced(variant, true);
        while cluster.broker(B).future.disk == Disk::Here {
            cluster.at(B, Timer::Copy);
        }
        assert_eq!(epochs(&cluster.broker(B).log), [(0, kept)], "{variant}");
    }
}

#[test]
fn the_swap_to_a_future_replica_keeps_an_epoch_without_records() {
    // KAFKA-15608: otherwise the leader's epoch cache would lose its current epoch.
    let bounds = Bounds { chosen: 1, epochs: 1, writes: [0; 4], moves: 0b10, start: with_records(1), ..Bounds::BASE };
    let mut cluster = Cluster::new(FIXED, bounds);
    cluster.at(CONTROLLER, Timer::Elect(Election::Chosen(B)));
    cluster.apply(B);
    cluster.at(B, Timer::AlterLogDirs);
    cluster.at(B, Timer::Copy);
    cluster.at(B, Timer::Copy);
    assert_eq!(cluster.broker(B).future.disk, Disk::None);
    assert!(cluster.broker(B).epochs.iter().eq([(0, 0), (1, 1)]));
    assert_eq!(cluster.broker(B).high, 1);
}

fn with_records(records: u8) -> Start {
    Start { records, ..Bounds::BASE.start }
}

#[test]
fn truncating_inside_a_batch_removes_the_batch_but_ends_the_log_at_the_requested_offset() {
    let mut log = Log::empty(0);
    log.append(Record::new(0, 0, 0, false));
    log.append(Record::new(0, 0, 1, false));
    log.append(Record::new(0, 0, 2, true));
    assert_eq!(log.base_of(2), 1);
    log.cut(log.base_of(2));
    log.end_at(2);
    assert_eq!((log.end, log.iter().count()), (2, 1));
    assert_eq!(log.get(1), None);
}

#[test]
fn after_truncating_inside_a_batch_a_follower_fails_unless_it_fetches_from_the_base_offset() {
    for (variant, end, phase) in [(FIXED, 1, Phase::Failed), ("batch-base-after-cut", 2, Phase::Fetching)] {
        let bounds = Bounds {
            start: Start { leader: B, records: 1, isr: 0b10, checkpointed: true },
            old_formats: 0b10,
            pairs: 0b01,
            writes: [2, 0, 0, 0],
            fences: 1,
            unclean: 1,
            unfences: 2,
            crashes: [0, 1, 0, 0],
            epochs: 3,
            ..Bounds::BASE
        };
        let mut cluster = Cluster::new(variant, bounds);
        // A is elected without B's record, so B truncates it. B's high watermark checkpoint still includes that offset.
        cluster.at(CONTROLLER, Timer::Fence(B));
        cluster.at(CONTROLLER, Timer::Elect(Election::Unclean));
        cluster.at(CONTROLLER, Timer::Unfence(B));
        cluster.apply(0);
        cluster.apply(B);
        cluster.arrive();
        assert_eq!(cluster.broker(B).log.end, 0);
        cluster.at(0, Timer::ProducePair);
        cluster.arrive();
        assert_eq!(cluster.broker(B).log.end, 2);
        cluster.at(B, Timer::Crash);
        cluster.at(B, Timer::Start { keep: 2 });
        cluster.arrive();
        cluster.apply(B);
        cluster.arrive();
        assert_eq!((cluster.broker(B).log.end, cluster.broker(B).entry.phase), (end, phase), "{variant}");
    }
}
