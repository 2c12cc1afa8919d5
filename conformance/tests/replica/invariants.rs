//! A broker checks its own invariants.

use std::path::Path;
use std::sync::Arc;

use fencepost_reference::replica::broker::{Broker, BrokerSetup, Start};
use fencepost_reference::replica::names::BrokerId;
use fencepost_reference::replica::rules::ReplicationRules;
use fencepost_reference::storage::memory_fs::MemoryFs;
use fencepost_reference::storage::names::Offset;
use fencepost_reference::testing::force_high_watermark;

#[test]
#[should_panic = "the high watermark is outside the log"]
fn a_broken_invariant_panics() {
    let (id, rules) = (BrokerId(0), ReplicationRules::Kafka44.rules());
    let mut broker = Broker::new(BrokerSetup::new(id, &[id], 1, rules, Path::new("/logs")), Arc::new(MemoryFs::new()));
    broker.start(&Start::default()).unwrap();
    force_high_watermark(&mut broker, Offset(1));
    broker.validate();
}
