//! Tests of `protocols::fencing::adapter::rules`.

use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::fencing::rules_of;
use fencepost_reference::coordinator::Rules;

#[test]
fn the_references_named_rules_match_the_variant_table() {
    for (name, rules) in [
        ("kafka-4.0", Rules::kafka_4_0()),
        ("kafka-4.2", Rules::kafka_4_2()),
        ("kafka-4.3", Rules::kafka_4_3()),
        ("kafka-4.4", Rules::kafka_4_4()),
        ("no-fencing", Rules::no_fencing()),
        ("revocation-epoch-bumped", Rules::revocation_epoch_bumped()),
        ("revocation-epoch-kept", Rules::revocation_epoch_kept()),
        ("assignment-epoch-owned", Rules::assignment_epoch_owned()),
    ] {
        assert_eq!(rules_of(Settings { variant: Some(name), ..Settings::default() }).unwrap(), rules, "{name}");
    }
}
