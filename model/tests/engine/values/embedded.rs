//! The files that the program embeds.

use fencepost_model::testing::Matrix;
use fencepost_model::testing::embedded::Files;
use fencepost_registry::shipped::Shipped;
use std::collections::BTreeSet;

#[test]
fn every_built_in_protocol_has_its_files() {
    let embedded: BTreeSet<_> = Files::all().map(|files| files.protocol).collect();
    assert_eq!(embedded, Shipped::all().iter().map(|shipped| shipped.name).collect());
}

#[test]
fn only_the_results_of_later_properties_come_from_the_built_in_matrix() {
    let without = |id: &str| {
        let mut matrix = Matrix::embedded("compaction");
        for row in &mut matrix.rows {
            row.vacuous.retain(|own| own != id);
            row.fails.remove(id);
        }
        matrix.with_later_properties("compaction")
    };
    assert!(without("S19").mentioned().contains("S19") && !without("S18").mentioned().contains("S18"));
}

#[test]
fn only_the_rows_of_later_configurations_come_from_the_built_in_matrix() {
    let released = "compaction/kafka-4.4/lost-end";
    let later = "compaction/kafka-4.4/crash-inside-merged-protocol-1-tombstone";
    let mut stored = Matrix::embedded("compaction");
    stored.rows.retain(|row| ![released, later].contains(&row.configuration.as_str()));
    let completed = stored.with_later_rows("compaction", [released, later].into_iter());
    assert!(completed.row(released).is_none() && completed.row(later).is_some());
}
