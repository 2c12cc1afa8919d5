//! Tests of `judges::coordinator::findings`.

use fencepost_conformance::testing::assessment::KIP_1251;
use fencepost_conformance::testing::judges::Topic::{T, U};
use fencepost_conformance::testing::judges::{
    FENCED_IN_REVOCATION, FENCED_REJOIN, Known, Partition, REJOIN, SECOND_REVOCATION, SMALLER_SUBSCRIPTION, Topic,
    bugs, cause,
};
use fencepost_conformance::testing::replay::design_named;

const T0: Partition = Partition { topic: T, index: 0 };
const T1: Partition = Partition { topic: T, index: 1 };
const U0: Partition = Partition { topic: U, index: 0 };

fn known(topics: &[Topic], assigned: &[Partition], owned: &[Partition]) -> Known {
    let (assigned, owned) = (assigned.iter().copied().collect(), owned.iter().copied().collect());
    Known { is_member: true, epoch: 2, topics: topics.iter().copied().collect(), assigned, owned }
}

#[test]
fn a_release_in_the_same_epoch_is_excused_only_with_a_known_cause() {
    let (revoking, released) = (known(&[T, U], &[T1, U0], &[T0, T1, U0]), known(&[T, U], &[T1, U0], &[T1, U0]));
    let revoking_more = known(&[T, U], &[U0], &[T1, U0]);
    assert_eq!(cause(T0, &revoking, &released, false, true), None);
    assert_eq!(cause(T0, &released, &revoking_more, false, true), None);
    assert_eq!(cause(T0, &revoking, &revoking_more, false, true), Some(SECOND_REVOCATION));
    assert_eq!(cause(T0, &revoking, &known(&[T], &[T1], &[T1, U0]), false, true), Some(SMALLER_SUBSCRIPTION));
    assert_eq!(cause(T0, &revoking, &known(&[T, U], &[], &[]), true, true), Some(REJOIN));
    assert_eq!(cause(T0, &revoking, &known(&[T], &[T1], &[T1, U0]), false, false), Some(SECOND_REVOCATION));
    // A partial release of an unsubscribed topic keeps the epoch in every release.
    assert_eq!(cause(U0, &known(&[T], &[], &[T0, U0]), &known(&[T], &[], &[T0]), false, false), None);
}

#[test]
fn only_the_releases_with_a_bug_excuse_it() {
    for (name, expected) in [
        ("4.1.2", &[FENCED_REJOIN, FENCED_IN_REVOCATION, KIP_1251][..]),
        ("4.2.1", &[KIP_1251, SECOND_REVOCATION]),
        ("kafka-4.4", &[SECOND_REVOCATION, SMALLER_SUBSCRIPTION, REJOIN]),
        ("fixed", &[]),
    ] {
        let design = design_named(fencepost_fixtures::Protocol::Fencing, name).unwrap();
        assert_eq!(bugs(&design), expected.iter().copied().collect(), "{name}");
    }
}
