//! Invariants of the shipped matrix. `check` compares the matrix with real runs, so they also hold for the models.

use std::path::Path;

use fencepost_model::testing::Matrix;
use fencepost_registry::Registry;

pub(crate) fn matrix(protocol: &str) -> Matrix {
    Matrix::read(Path::new("matrix"), protocol).expect("a matrix")
}

#[test]
fn a_violated_property_counts_as_exercised() {
    for entry in Registry::shipped().protocols {
        let matrix = matrix(entry.name);
        assert_eq!(matrix.rows.len(), entry.instances.len());
        for row in matrix.rows {
            let both: Vec<_> = row.vacuous.iter().filter(|id| row.fails.contains_key(*id)).collect();
            assert!(both.is_empty(), "{}: `applies` of {both:?} is false in a violating state", row.configuration);
        }
    }
}

#[test]
fn the_fixed_replication_variant_violates_nothing_outside_its_known_limits() {
    let matrix = matrix("replication");
    // The exceptions: no variant protects against a damaged leader epoch checkpoint. No variant fixes the stalled
    // high watermark after a rejected ISR expansion, or its late copy. Safe truncation is not guaranteed if either replica uses a
    // message format without leader epochs (`docs/protocols/replication.md` 2.12).
    let said = [
        "-damaged",
        "/proposal-taken-back",
        "/resent-proposal",
        "-old-format",
        "-old-formats",
        "/format-goes-back",
        "/middle-of-a-batch",
    ];
    let of_fixed = |name: &str| {
        name.starts_with("replication/proposal-kept/") && !said.iter().any(|ending| name.ends_with(ending))
    };
    let rows: Vec<_> = matrix.rows.iter().filter(|row| of_fixed(&row.configuration)).collect();
    assert!(!rows.is_empty());
    for row in rows {
        assert!(row.fails.is_empty(), "{}: {:?}", row.configuration, row.fails);
    }
}

#[test]
fn the_strict_rule_holds_where_the_position_has_an_epoch() {
    // Skip the configurations in which even the strict consumer can miss a truncation: positions without an epoch,
    // offsets that were never read, and transactions that span an unclean election.
    let said = [
        "without-epoch",
        "/old-message-format",
        "/old-brokers",
        "/seek-to-offset",
        "/log-end",
        "/log-end-no-policy",
        "/lost-marker",
        // The application has read a record that no leader had committed.
        "/read-above-the-high-watermark",
    ];
    let matrix = matrix("consumer");
    let of_fixed = |name: &str| name.starts_with("consumer/strict/") && !said.iter().any(|part| name.ends_with(part));
    let rows: Vec<_> = matrix.rows.iter().filter(|row| of_fixed(&row.configuration)).collect();
    assert!(rows.len() > 10);
    for row in rows {
        // Exempt `no-record-skipped` (P5-ALO). One offset and epoch cannot always locate the divergence, so that
        // property holds only if the consumer remembers every epoch that it has read.
        let broken: Vec<_> = row.fails.keys().filter(|property| *property != "P5-ALO").collect();
        // These rows reach `committed-epoch-before-metadata`, which has no harmless fix.
        let has_finding = ["/restart-on-old-metadata", "/several-truncations-and-restart"];
        if has_finding.iter().any(|bounds| row.configuration.ends_with(bounds)) {
            assert_eq!(broken, ["P5-calm"], "{}", row.configuration);
        } else {
            assert!(broken.is_empty(), "{}: {broken:?}", row.configuration);
        }
    }
}

#[test]
fn with_the_full_history_no_record_is_skipped() {
    for row in matrix("consumer").rows.iter().filter(|row| row.configuration.starts_with("consumer/history-kept/")) {
        // Exempt a seek without an epoch to an offset that the consumer's epoch history does not cover.
        if !row.configuration.ends_with("/seek-to-offset") {
            assert!(!row.fails.contains_key("P5-ALO"), "{}", row.configuration);
        }
    }
}

/// True if a case in the source of a `corruptions.rs` expects this property to fail. Its unit test verifies that.
fn has_violating_case(source: &str, property: &str) -> bool {
    const KINDS: &str = "SuccessForError ErrorForSuccess ShiftedNumber DroppedElement AddedElement DiscardedEffect";
    let code: String =
        source.lines().filter_map(|line| line.split("//").next()).flat_map(str::split_whitespace).collect();
    assert!(!code.contains("#[ignore") && !code.contains("/*"), "every case must run");
    let quoted = format!("{property:?}");
    let is_property = |word: &str| word == quoted || code.contains(&format!("const{word}:&str={quoted};"));
    let words: Vec<_> = code.split(['(', '[', ',']).collect();
    // A macro for such cases also takes the kind and then the property.
    words.windows(3).any(|case| {
        !case[0].ends_with("Harmless") && KINDS.split(' ').any(|kind| kind == case[1]) && is_property(case[2])
    })
}

#[test]
fn only_a_case_that_expects_a_violation_shows_that_a_property_can_fail() {
    for (source, counts) in [
        (r#"Violates(AddedElement, "p", change)"#, true),
        (r#"const P: &str = "p"; after!(Step::Write(_), AddedElement, P, change)"#, true),
        (r#"const P: &str = "p"; Violates(AddedElement, "q", change)"#, false),
        (r#"// Violates(AddedElement, "p", change)"#, false),
        (r#"Harmless(AddedElement, "p", change), Impossible(&[AddedElement], "p")"#, false),
    ] {
        assert_eq!(has_violating_case(source, "p"), counts, "{source}");
    }
}

#[test]
fn every_property_holds_in_one_configuration_and_fails_in_another_or_for_a_corrupted_output() {
    let mut gaps = Vec::new();
    for entry in Registry::shipped().protocols.iter().filter(|entry| !entry.name.starts_with("tla-parity")) {
        let rows = matrix(entry.name).rows;
        let corruptions = std::fs::read_to_string(format!("{}/src/harness/corruptions.rs", entry.name));
        let (corruptions, instance) = (corruptions.expect("each model has its corruptions"), &entry.instances[0]);
        for property in instance.properties() {
            let (id, name) = (property.id.to_owned(), instance.property_name(property.id));
            let mut unviolated = rows.iter().filter(|row| row.simulated.is_none() && !row.fails.contains_key(&id));
            if unviolated.all(|row| row.vacuous.contains(&id)) {
                gaps.push(format!("{} {id} never holds", entry.name));
            }
            if !rows.iter().any(|row| row.fails.contains_key(&id)) && !has_violating_case(&corruptions, name) {
                gaps.push(format!("{} {id} never fails", entry.name));
            }
        }
    }
    assert!(gaps.is_empty(), "{gaps:?}");
}
