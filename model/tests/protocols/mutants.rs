//! Every mutant violates a property in the matrix, or states why no property can detect it.

use fencepost_model::protocols::{compaction, consumer, fencing, replication};

fn check<'a>(protocol: &str, mutants: impl Iterator<Item = (&'a str, Option<&'a str>)>) {
    let matrix = crate::matrix::matrix(protocol);
    for (name, excuse) in mutants {
        let detected =
            matrix.rows.iter().any(|row| row.configuration.contains(&format!("+{name}/")) && !row.fails.is_empty());
        assert_ne!(detected, excuse.is_some(), "{protocol} {name}: {excuse:?}");
    }
}

#[test]
fn every_mutant_is_detected_or_excused() {
    check("fencing", fencing::mutant::Mutant::ALL.iter().map(|mutant| (mutant.name(), mutant.unseen())));
    check("compaction", compaction::mutant::Mutant::ALL.iter().map(|mutant| (mutant.name(), mutant.unseen())));
    check("replication", replication::mutant::Mutant::ALL.iter().map(|mutant| (mutant.name(), mutant.unseen())));
    check("consumer", consumer::mutant::Mutant::ALL.iter().map(|mutant| (mutant.name(), mutant.unseen())));
}
