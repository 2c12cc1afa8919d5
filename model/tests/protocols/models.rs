//! Each protocol under a variant and bounds, without a mutant.

use fencepost_core::harness;
use fencepost_core::protocols::shared::bugs::Bugs;
use fencepost_core::protocols::{compaction, consumer, fencing, replication};

pub(crate) fn fencing(variant: &str, bounds: fencing::bounds::Bounds) -> fencing::Fencing {
    let rules = harness::fencing::configurations::rules(variant).expect("a variant");
    fencing::Fencing::new(fencing::Setting { rules, bugs: Bugs::default(), bounds })
}

pub(crate) fn compaction(variant: &str, bounds: compaction::bounds::Bounds) -> compaction::Compaction {
    let rules = harness::compaction::configurations::rules(variant).expect("a variant");
    compaction::Compaction::new(compaction::Setting { rules, bugs: Bugs::default(), bounds })
}

pub(crate) fn replication(variant: &str, bounds: replication::bounds::Bounds) -> replication::Replication {
    let rules = [harness::replication::configurations::rules(variant).expect("a variant"); 4];
    replication::Replication::new(replication::Setting { rules, others: [None; 4], bugs: Bugs::default(), bounds })
}

pub(crate) fn consumer(variant: &'static str, bounds: consumer::bounds::Bounds) -> consumer::Consumer {
    let rules = harness::consumer::configurations::rules(variant).expect("a variant");
    consumer::Consumer::new(variant, consumer::Setting { rules, bugs: Bugs::default(), bounds })
}
