//! Tests of `protocols::consumer::adapter::rules`.

use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::consumer::rules_of;
use fencepost_reference::client::rules as reference;

#[test]
fn the_references_named_rules_match_the_variant_table() {
    use reference::Rules;
    for (name, rules) in [("strict", Rules::STRICT), ("kip-320", Rules::KIP_320), ("no-epoch", Rules::NO_EPOCH)] {
        assert_eq!(rules_of(Settings { variant: Some(name), ..Settings::default() }).unwrap(), rules, "{name}");
    }
}
