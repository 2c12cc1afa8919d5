//! Tests of `replay::abridge`.

use fencepost_conformance::testing::replay::{CONTEXT, differing_parts};

#[test]
fn only_the_difference_of_two_long_texts_is_kept() {
    let (long, kept) = ("é".repeat(5000), "é".repeat(CONTEXT));
    assert_eq!(
        differing_parts(&format!("{long} k=null {long}"), &format!("{long}{long}")),
        [format!("...{kept} k=null {kept}..."), format!("...{kept}{kept}...")]
    );
    assert_eq!(differing_parts("epoch 1", "epoch 2"), ["epoch 1", "epoch 2"]);
}
