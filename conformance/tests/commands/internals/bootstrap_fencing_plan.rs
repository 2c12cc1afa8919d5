//! Tests of `bootstrap::fencing::plan`.

use fencepost_conformance::target::Place;
use fencepost_conformance::testing::bootstrap::{Identity, Plan};
use fencepost_fixtures::fencing::State;
use fencepost_fixtures::trace::Behaviour;
use fencepost_fixtures::yaml;

/// Plans a trace in which `a` and `b` join. For each `(owner, sender)`, the only partition is assigned to `owner`,
/// and `sender` sends a heartbeat.
fn plan(moves: &[(&str, &str)]) -> Plan {
    let heartbeat = |member| format!("heartbeat: {{member: {member}, epoch: 0, owned: []}}");
    let moves = moves.iter().flat_map(|(owner, sender)| [format!("target: {{{owner}: [t-0]}}"), heartbeat(*sender)]);
    let setup = ["a", "b"].map(heartbeat).into_iter().chain(moves).map(|text| yaml::from_str(&text).unwrap());
    let configure = yaml::from_str("topics: {t: 1}").unwrap();
    Plan::new(&Behaviour { configure, setup: setup.collect(), start: State::default(), steps: Vec::new() })
}

#[test]
fn a_member_that_takes_a_subscribed_partition_sorts_first() {
    let plan = plan(&[("a", "a"), ("b", "b")]);
    assert_eq!((&plan.order[0], plan.ends_at), (&Identity::Dynamic("b".parse().unwrap()), None));
}

#[test]
fn the_plan_ends_where_the_order_would_have_to_change() {
    assert_eq!(plan(&[("a", "a"), ("b", "b"), ("a", "a")]).ends_at, Some(Place::within(0, 8)));
}
