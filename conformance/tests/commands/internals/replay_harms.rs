//! Tests of `replay::harms`.

use fencepost_conformance::testing::replay::Harms;

fn lost(occurrences: &str) -> Harms {
    Harms([("lost".to_owned(), occurrences.to_owned())].into())
}

#[test]
fn a_history_is_accepted_only_with_the_same_wrong_responses() {
    let found = lost("0=aa 1=bb 2=cc");
    assert_eq!(found.beyond(&lost("0=aa 1=ff")), lost("1=bb 2=cc"));
    assert_eq!(found.beyond(&lost("0=any 1=bb")), lost("2=cc"));
    assert!(found.beyond(&lost("any")).is_empty());
}

#[test]
fn an_update_confirms_no_history_whose_responses_have_changed() {
    assert_eq!(lost("0=aa 1=ff 2=any 3=dd").confirmed_by(&lost("0=aa 1=bb 2=cc")), lost("0=aa 2=any"));
    assert!(lost("any").confirmed_by(&Harms::default()).is_empty());
}

#[test]
fn only_occurrences_are_accepted() {
    let is_accepted = |names: &str| Harms([("harm".to_owned(), names.to_owned())].into()).checked().is_ok();
    assert!(["0 0.1 17", "any", "3=0a1b2c3d 3.1=any short-7=any"].into_iter().all(is_accepted));
    assert!(!["0, 0.1", "all", "1-3", "01", "1.0", "3=", "3=0a1b", "any=any"].into_iter().any(is_accepted));
}
