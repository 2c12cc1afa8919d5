//! Tests of `protocols::compaction::adapter::rules`.

use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::compaction::{DEFAULT, rules_of};
use fencepost_reference::storage::rules as reference;

#[test]
fn the_references_named_rules_match_the_variant_table() {
    use reference::Rules;
    // `kafka_4_0` lacks the conversion of old formats and KAFKA-806, which the variant has.
    let kafka_4_1 = Rules { legacy: reference::LegacyBatches::Convert, indexes_each_batch: true, ..Rules::kafka_4_0() };
    for (name, rules) in [
        ("segment-mtime", Rules::kafka_3_0()),
        ("kafka-3.9", Rules::kafka_3_1()),
        ("kafka-4.1", kafka_4_1),
        ("kafka-4.4", Rules::kafka_4_4()),
        (DEFAULT, Rules::repaired()),
    ] {
        assert_eq!(rules_of(Settings { variant: Some(name), ..Settings::default() }).unwrap().log, rules, "{name}");
    }
}
