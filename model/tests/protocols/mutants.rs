//! Every mutant causes a violation in the matrix, or states why no property can detect it.

use std::collections::BTreeSet;

use fencepost_engine::protocol::{Catalogue, Configuration};
use strum::VariantArray as _;
use {
    fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing,
    fencepost_replication as replication,
};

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
            let bugs = std::mem::take(&mut setting.bugs);
            (Mutant::VARIANTS.iter().find(|mutant| bugs.has(**mutant)).map(Into::into), setting)
        });
        for mutant in &Mutant::VARIANTS[1..] {
            let (name, excuse): (&str, _) = (mutant.into(), mutant.unseen());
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

/// The added mutants are not in the public enums, so this test names them.
#[test]
fn each_added_mutant_violates_its_property_and_its_control_does_not() {
    for (protocol, variant, mutant, bounds, property) in [
        ("compaction", "kafka-4.4", "records-renumbered", "pair-and-a-newer-record", "S4"),
        ("compaction", "kafka-4.4", "clean-segments-skipped", "two-rounds", "S14"),
        ("replication", "proposal-kept", "watermark-at-log-end", "one-election", "P4c"),
        ("replication", "proposal-kept", "leader-keeps-role", "one-election", "P6a"),
        ("replication", "proposal-kept", "append-keeps-last-epoch", "one-election", "P6b"),
        ("replication", "proposal-kept", "old-metadata-applied", "expand-then-shrink", "P6c"),
    ] {
        let (matrix, property) = (crate::matrix::matrix(protocol), property.to_owned());
        let mutated = matrix.row(&format!("{protocol}/{variant}+{mutant}/{bounds}")).expect(mutant);
        let control = matrix.row(&format!("{protocol}/{variant}/{bounds}")).expect(bounds);
        assert!(mutated.fails.contains_key(&property), "{mutant}");
        assert!(control.fails.is_empty() && !control.vacuous.contains(&property), "{bounds}");
    }
}

#[test]
fn every_classic_mutant_violates_a_property_that_its_control_satisfies() {
    assert_each_mutant_fails_alone("classic", 10);
}

fn assert_each_mutant_fails_alone(protocol: &str, mutants: usize) {
    let matrix = crate::matrix::matrix(protocol);
    let mutated: Vec<_> =
        matrix.rows.iter().filter_map(|row| Some((row, row.configuration.split_once('+')?))).collect();
    assert_eq!(mutated.len(), mutants);
    for (row, (variant, rest)) in mutated {
        let (_, bounds) = rest.split_once('/').expect("a name ends with its bounds");
        let control = matrix.row(&format!("{variant}/{bounds}")).expect("a control");
        let is_detected = row.fails.keys().any(|property| !control.fails.contains_key(property));
        assert!(is_detected, "{}", row.configuration);
    }
}

#[test]
fn every_mutant_of_a_log_with_gaps_violates_a_property_that_its_control_satisfies() {
    assert_each_mutant_fails_alone("gaps", 6);
}

#[test]
fn every_mutant_of_the_controller_violates_a_property_that_its_control_satisfies() {
    assert_each_mutant_fails_alone("controller", 11);
}

#[test]
fn every_mutant_of_tiered_storage_violates_a_property_that_its_control_satisfies() {
    assert_each_mutant_fails_alone("tiering", 15);
}

#[test]
fn each_property_of_tiered_storage_has_a_mutant() {
    let matrix = crate::matrix::matrix("tiering");
    let mutated = matrix.rows.iter().filter(|row| row.configuration.contains('+'));
    let violated: BTreeSet<_> = mutated.flat_map(|row| row.fails.keys().cloned()).collect();
    assert_eq!(violated, (1..=10).map(|number| format!("T{number}")).collect());
}

#[test]
fn a_mutant_of_tiered_storage_stays_planted_in_other_bounds() {
    let registry = fencepost_registry::Registry::shipped();
    let bootstrap_ends_in_isr = "0/1/0/0/0/0".parse().expect("a path");
    let is_violated = |design: &str| {
        let instance = registry.resolve(&format!("tiering/{design}/general:outside=1:uploaded=1")).expect("a name");
        !instance.violated(&bootstrap_ends_in_isr).expect("it fits").is_empty()
    };
    assert!(is_violated("fixed+bootstrap-skips-epochs") && !is_violated("fixed"));
}
