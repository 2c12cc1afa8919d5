//! Every mutant causes a violation in the matrix, or states why no property can detect it.

use std::collections::BTreeSet;

use fencepost_model::engine::protocol::{Catalogue, Configuration};
use fencepost_model::protocols::{compaction, consumer, fencing, replication};

/// Returns the mutants (planted bugs) that violate a property which holds for the same variant and bounds without the
/// mutant. `split` returns a configuration's mutant, if any, and its remaining settings.
fn detected<P: Catalogue, S: PartialEq>(split: impl Fn(&P) -> (Option<&'static str>, S)) -> BTreeSet<&'static str> {
    let (matrix, configurations) = (crate::matrix::matrix(P::NAME), P::configurations());
    let fails = |name: &str| &matrix.row(name).unwrap_or_else(|| panic!("{name} has no row")).fails;
    let mut detected = BTreeSet::new();
    for mutated in &configurations {
        let (Some(mutant), setting) = split(&mutated.protocol) else { continue };
        let is_control = |other: &&Configuration<P>| {
            other.walks == mutated.walks && matches!(split(&other.protocol), (None, theirs) if theirs == setting)
        };
        let control =
            configurations.iter().find(is_control).unwrap_or_else(|| panic!("{} has no control", mutated.name));
        if fails(&mutated.name).keys().any(|property| !fails(&control.name).contains_key(property)) {
            detected.insert(mutant);
        }
    }
    detected
}

macro_rules! assert_detected_or_excused {
    ($module:ident :: $protocol:ident) => {{
        use $module::mutant::Mutant;
        let detected = detected(|protocol: &$module::$protocol| {
            let mut setting = protocol.setting;
            let mutant = std::mem::take(&mut setting.mutant);
            ((mutant != Mutant::None).then(|| mutant.name()), setting)
        });
        for mutant in Mutant::ALL {
            let (name, excuse) = (mutant.name(), mutant.unseen());
            assert_ne!(detected.contains(name), excuse.is_some(), "{name}: {excuse:?}");
        }
    }};
}

#[test]
fn every_fencing_mutant_is_detected_or_excused() {
    assert_detected_or_excused!(fencing::Fencing);
}

#[test]
fn every_compaction_mutant_is_detected_or_excused() {
    assert_detected_or_excused!(compaction::Compaction);
}

#[test]
fn every_replication_mutant_is_detected_or_excused() {
    assert_detected_or_excused!(replication::Replication);
}

#[test]
fn every_consumer_mutant_is_detected_or_excused() {
    assert_detected_or_excused!(consumer::Consumer);
}
