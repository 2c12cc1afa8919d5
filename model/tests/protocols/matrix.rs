//! Invariants of the shipped matrix. `check` compares the matrix with real runs, so they also hold for the models.

use std::path::Path;

use fencepost_model::matrix::Matrix;
use fencepost_model::registry::Registry;

pub(crate) fn matrix(protocol: &str) -> Matrix {
    Matrix::read(Path::new("matrix"), protocol).expect("a matrix")
}

#[test]
fn a_violated_property_counts_as_exercised() {
    for entry in Registry::shipped().protocols {
        let matrix = matrix(entry.name);
        assert_eq!(matrix.rows.len(), entry.subjects.len());
        for row in matrix.rows {
            let both: Vec<_> = row.vacuous.iter().filter(|id| row.fails.contains_key(*id)).collect();
            assert!(both.is_empty(), "{}: `applies` of {both:?} is false in a violating state", row.configuration);
        }
    }
}

#[test]
fn what_is_claimed_of_the_oracle_holds_in_every_row_of_it() {
    let matrix = matrix("replication");
    // A damaged file of epochs is no rule's fault: what it breaks is said in its row. A proposal that is taken back leaves
    // the high watermark where it is in Kafka, and there is no repair of that among the variants.
    // What has no epochs, or epochs on one side only, is not promised to survive (2.12 d).
    let said = [
        "-damaged",
        "/proposal-taken-back",
        "-old-format",
        "-old-formats",
        "/format-goes-back",
        "/middle-of-a-batch",
        "/stale-future-replica",
    ];
    let of_oracle = |name: &str| {
        name.starts_with("replication/proposal-kept/") && !said.iter().any(|ending| name.ends_with(ending))
    };
    let rows: Vec<_> = matrix.rows.iter().filter(|row| of_oracle(&row.configuration)).collect();
    assert!(!rows.is_empty());
    for row in rows {
        assert!(row.fails.is_empty(), "{}: {:?}", row.configuration, row.fails);
    }
}

#[test]
fn the_strict_rule_holds_where_the_position_has_an_epoch() {
    // No epoch to validate by, an offset that was never read from, and transactions over unclean elections.
    let said = [
        "without-epoch",
        "/old-message-format",
        "/old-brokers",
        "/seek-to-offset",
        "/log-end",
        "/log-end-no-policy",
        "/lost-marker",
    ];
    let matrix = matrix("consumer");
    let of_oracle = |name: &str| name.starts_with("consumer/strict/") && !said.iter().any(|part| name.ends_with(part));
    let rows: Vec<_> = matrix.rows.iter().filter(|row| of_oracle(&row.configuration)).collect();
    assert!(rows.len() > 10);
    for row in rows {
        // One pair does not tell where the logs part: that no record is skipped is promised with the full history.
        let broken: Vec<_> = row.fails.keys().filter(|property| *property != "P5-ALO").collect();
        assert!(broken.is_empty(), "{}: {broken:?}", row.configuration);
    }
}

#[test]
fn with_the_full_history_no_record_is_skipped() {
    for row in matrix("consumer").rows.iter().filter(|row| row.configuration.starts_with("consumer/history-kept/")) {
        // But for a position that was sought without an epoch beyond what the history knows.
        if !row.configuration.ends_with("/seek-to-offset") {
            assert!(!row.fails.contains_key("P5-ALO"), "{}", row.configuration);
        }
    }
}
