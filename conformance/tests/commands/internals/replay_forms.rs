//! Tests of `replay::forms`.

use fencepost_conformance::testing::replay::{Release, fixes, mutants};
use fencepost_fixtures::Protocol;

#[test]
fn each_mutant_in_the_history_can_be_planted() {
    let planted = |protocol: Protocol| {
        let base = Release::baseline().design(protocol).expect("the newest release has every protocol");
        fixes().iter().flat_map(|fix| mutants(protocol, &base, fix)).count()
    };
    assert!(Protocol::ALL.into_iter().all(|protocol| planted(protocol) > 0));
}
