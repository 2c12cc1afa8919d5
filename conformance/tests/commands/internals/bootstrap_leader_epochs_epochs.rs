//! Tests of `bootstrap::leader_epochs::epochs`.

use fencepost_conformance::testing::bootstrap::Epochs;

#[test]
fn translation_keeps_the_order_of_epochs_and_hides_no_wrong_one() {
    let epochs = Epochs { first: 1, on_broker: vec![4, 7] };
    assert_eq!([-1, 1, 2, 5].map(|epoch| epochs.to_broker(epoch)), [-1, 4, 7, 10]);
    assert_eq!([-1, 3, 4, 6, 7, 10].map(|epoch| epochs.to_trace(epoch)), [-1, 0, 1, 1, 2, 5]);
    assert_eq!(Epochs { first: 0, on_broker: vec![1] }.to_trace(0), -2);
}
