//! Tests that the findings agree with the model and with `model/matrix`.

use fencepost_bugs::Bug;
use fencepost_engine::path::Indices;
use fencepost_registry::Registry;

#[test]
fn each_stored_path_is_a_shortest_counterexample() {
    let registry = Registry::shipped();
    for finding in Bug::modelled_findings() {
        let path: Indices = finding.path.parse().expect("a path");
        let violated = registry.find(finding.configuration).expect("a configuration").violated(&path).expect("it fits");
        assert!(violated.iter().any(|property| property.id == finding.properties[0]), "{}", finding.name);

        let (protocol, _) = finding.configuration.split_once('/').expect("a protocol");
        let matrix = crate::matrix::matrix(protocol);
        let row = matrix.rows.iter().find(|row| row.configuration == finding.configuration).expect("a row");
        assert!(finding.properties.iter().all(|id| row.fails.contains_key(*id)), "{}", finding.name);
        assert_eq!(row.fails[finding.properties[0]], path.steps() as u64, "{}", finding.name);
    }
}
