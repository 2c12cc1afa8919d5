//! Invariants of the shipped matrix. `check` compares the matrix with real runs, so they also hold for the models.

use std::path::Path;

use fencepost_model::matrix::Matrix;
use fencepost_model::registry::Registry;

#[test]
fn a_violated_property_counts_as_exercised() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("matrix");
    for entry in Registry::shipped().protocols {
        let matrix = Matrix::read(&directory, entry.name).expect("a matrix");
        assert_eq!(matrix.rows.len(), entry.subjects.len());
        for row in matrix.rows {
            let both: Vec<_> = row.vacuous.iter().filter(|id| row.fails.contains_key(*id)).collect();
            assert!(both.is_empty(), "{}: `applies` of {both:?} is false in a violating state", row.configuration);
        }
    }
}
