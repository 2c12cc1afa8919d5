//! Tests of `protocols::replication::adapter::rules`.

use fencepost_conformance::target::Settings;
use fencepost_conformance::testing::replication::{DEFAULT, rules_of};
use fencepost_reference::replica::rules as reference;

#[test]
fn the_references_named_rules_match_the_variant_table() {
    for variant in reference::ReplicationRules::ALL {
        let (name, rules) = (variant.name(), variant.rules());
        let mut listed = rules_of(Settings { variant: Some(name), ..Settings::default() }).unwrap();
        if name == DEFAULT {
            // Only the table has the fixes for gaps, the controller and tiered storage.
            listed =
                reference::Rules { gaps: rules.gaps, controller: rules.controller, tiering: rules.tiering, ..listed };
        }
        assert_eq!(listed, rules, "{name}");
    }
}
