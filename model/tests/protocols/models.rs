//! Each protocol under a variant and bounds, without a mutant.

use fencepost_engine::parts::bugs::Bugs;
use {
    fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing,
    fencepost_replication as replication,
};

pub(crate) fn fencing(variant: &str, bounds: fencing::bounds::Bounds) -> fencing::Fencing {
    let rules = fencing::harness::configurations::rules(variant).expect("a variant");
    fencing::Fencing::new(fencing::Setting { rules, bugs: Bugs::default(), bounds })
}

pub(crate) fn compaction(variant: &str, bounds: compaction::bounds::Bounds) -> compaction::Compaction {
    let rules = compaction::harness::configurations::rules(variant).expect("a variant");
    compaction::Compaction::new(compaction::Setting { rules, bugs: Bugs::default(), bounds })
}

pub(crate) fn replication(variant: &str, bounds: replication::bounds::Bounds) -> replication::Replication {
    let rules = [replication::harness::configurations::rules(variant).expect("a variant"); 4];
    replication::Replication::new(replication::Setting { rules, others: [None; 4], bugs: Bugs::default(), bounds })
}

pub(crate) fn consumer(variant: &'static str, bounds: consumer::bounds::Bounds) -> consumer::Consumer {
    let rules = consumer::harness::configurations::rules(variant).expect("a variant");
    consumer::Consumer::new(variant, consumer::Setting { rules, bugs: Bugs::default(), bounds })
}
