//! Tests of `verify_log::keys`.

use fencepost_conformance::testing::verify_log::Keys;

#[test]
fn a_duplicate_key_returns_its_newest_other_offset() {
    let mut keys = Keys::default();
    assert_eq!(keys.take(b"k", 3), None);
    assert_eq!(keys.take(b"l", 1), None);
    assert_eq!(keys.take(b"k", 5), Some(3));
    assert_eq!(keys.take(b"k", 4), Some(5));
    assert_eq!(keys.count(), 2);
}
