//! The two assignors.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_reference::coordinator::records::Uuid;
use fencepost_reference::coordinator::{InstanceId, MemberId, TopicPartition};
use fencepost_reference::testing::{Assignment, Assignor, Subscriber};

const TOPIC: Uuid = Uuid([1; 16]);

fn p(partition: i32) -> TopicPartition {
    TopicPartition { topic_id: TOPIC, partition }
}

fn member(instance: Option<&str>, previous: &[i32]) -> Subscriber {
    Subscriber {
        instance_id: instance.map(InstanceId::from),
        topics: BTreeSet::from([TOPIC]),
        previous: previous.iter().map(|&partition| p(partition)).collect(),
    }
}

fn numbers(assignment: &Assignment, id: &str) -> Vec<i32> {
    assignment[id].iter().map(|p| p.partition).collect()
}

#[test]
fn uniform_is_sticky_and_counts_differ_by_at_most_one() {
    let members = BTreeMap::from([
        (MemberId::from("a"), member(None, &[0, 1, 2, 3, 4])),
        (MemberId::from("b"), member(None, &[])),
    ]);
    let assignment = Assignor::Uniform.assign(&members, &BTreeMap::from([(TOPIC, 5)]));
    assert_eq!(numbers(&assignment, "a"), [0, 1, 2]);
    assert_eq!(numbers(&assignment, "b"), [3, 4]);
}

#[test]
fn range_puts_static_members_first_and_gives_the_first_ones_one_more() {
    let members = BTreeMap::from([
        (MemberId::from("a"), member(None, &[])),
        (MemberId::from("b"), member(Some("i2"), &[])),
        (MemberId::from("c"), member(Some("i1"), &[])),
    ]);
    let assignment = Assignor::Range.assign(&members, &BTreeMap::from([(TOPIC, 5)]));
    assert_eq!(numbers(&assignment, "c"), [0, 1]);
    assert_eq!(numbers(&assignment, "b"), [2, 3]);
    assert_eq!(numbers(&assignment, "a"), [4]);
}

#[test]
fn the_preferred_assignor_is_the_one_named_most_often() {
    assert_eq!(Assignor::preferred(["range", "range", "uniform"].into_iter()), Assignor::Range);
    assert_eq!(Assignor::preferred(std::iter::empty()), Assignor::Uniform);
}
