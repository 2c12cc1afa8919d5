//! Tests that each bound of the consumer model really limits the kind of event that it is named after.

use fencepost_consumer::Consumer;
use fencepost_consumer::message::{CONSUMER, Heard, Timer};
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::world::{Action, World};
use stateright::Model;

#[test]
fn stale_metadata_arrives_only_as_often_as_its_bound_allows() {
    let configurations = Consumer::configurations();
    let base = configurations.iter().find(|found| found.name == "consumer/kip-320/lost-suffix").expect("it exists");
    let metadata = |epoch, leader| Action::Timeout(CONSUMER, Timer::Metadata(Heard { topic: 0, epoch, leader }));
    for stale in 0..3 {
        let mut setting = base.protocol.setting;
        (setting.bounds.metadata, setting.bounds.stale) = (9, stale);
        let world = World::new(Consumer::new("kip-320", setting));
        let mut state = world.init_states().remove(0);
        let mut take = |action| {
            let next = world.next_steps(&state).into_iter().find(|(enabled, _)| *enabled == action);
            next.map(|(_, next)| state = next).is_some()
        };
        assert!(take(Action::Timeout(0, Timer::Elect(1))) && take(metadata(1, 1)));
        assert_eq!((0..8).filter(|_| take(metadata(0, 0))).count(), usize::from(stale));
    }
}
