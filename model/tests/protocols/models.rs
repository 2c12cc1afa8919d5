//! Each protocol under a variant and bounds, without a mutant.

use fencepost_core::protocols::{compaction, consumer, fencing, replication};

pub(crate) fn fencing(variant: &str, bounds: fencing::bounds::Bounds) -> fencing::Fencing {
    let rules = fencing::configurations::rules(variant).expect("a variant");
    fencing::Fencing::new(fencing::bounds::Setting { rules, mutant: fencing::mutant::Mutant::None, bounds })
}

pub(crate) fn compaction(variant: &str, bounds: compaction::bounds::Bounds) -> compaction::Compaction {
    let rules = compaction::configurations::rules(variant).expect("a variant");
    compaction::Compaction::new(compaction::bounds::Setting { rules, mutant: compaction::mutant::Mutant::None, bounds })
}

pub(crate) fn replication(variant: &str, bounds: replication::bounds::Bounds) -> replication::Replication {
    let rules = [replication::rules::rules(variant).expect("a variant"); 4];
    let mutant = replication::mutant::Mutant::None;
    replication::Replication::new(replication::bounds::Setting { rules, others: [None; 4], mutant, bounds })
}

pub(crate) fn consumer(variant: &'static str, bounds: consumer::bounds::Bounds) -> consumer::Consumer {
    let (rules, mutant) = (consumer::rules::rules(variant).expect("a variant"), consumer::mutant::Mutant::None);
    consumer::Consumer::new(consumer::bounds::Setting { variant, rules, mutant, bounds })
}
