//! Tests of `bootstrap::client::error`.

use fencepost_conformance::testing::bootstrap::trace_error;
use fencepost_fixtures::KafkaError;

#[test]
fn every_error_that_kafka_shipped_has_its_trace_name() {
    let named: Vec<KafkaError> = (-1..200).filter_map(|code| trace_error(code).ok().flatten()).collect();
    let missing: Vec<_> = KafkaError::ALL.iter().filter(|error| !named.contains(error)).collect();
    assert_eq!(missing, [&KafkaError::LogTruncation]);
}
