//! Tests of `scenarios::reading`.

use fencepost_conformance::testing::scenarios::parse;

#[test]
fn the_coordinator_takes_any_name_of_a_release() {
    let release = |name| {
        let scenario = parse(&format!("{{id: group/a, title: A, coordinator: {name}, steps: [remove]}}"));
        scenario.map(|scenario| scenario.coordinator.0.to_string())
    };
    for (name, expected) in [("4.1", "4.1.0"), ("kafka-4.3.2", "4.3.2"), ("latest", "4.4.0")] {
        assert_eq!(release(name).as_deref(), Ok(expected));
    }
    assert!(release("3.9").unwrap_err().contains("not a Kafka release from 4.0"));
}

#[test]
fn an_unplayable_scenario_is_rejected_with_its_cause() {
    for (steps, error) in [
        ("", "no steps"),
        ("{assign: [3]}", "partition 3 is not 0, 1 or 2"),
        ("{settle: }", "has no value"),
        ("settle", "needs a value"),
        ("{asign: [0]}", "unknown variant `asign`"),
        ("remove, resume", "step 2: `resume` needs an earlier `busy`"),
        ("{produce: {partition: 1, records: 1}}, {pause: 1}, {busy: 1}", "must follow a `produce`"),
        ("{produce: {partition: 1, records: 2, compacted: [2]}}", "records from 0 to 1"),
        ("compact, restart", "`compact` needs an earlier `busy`"),
        ("{produce: {partition: 1, records: 1}}, {busy: 1}, compact", "must be `restart`"),
        ("{deliver: commit}", "no earlier step holds `commit`"),
        ("{hold_request: {request: fetch}}", "only `hold_response`"),
        ("{hold_request: {request: join, partition: 0}}", "does not accept a `partition`"),
        ("{await: exited}", "needs an earlier `close`"),
        ("{repeat: {times: 255, steps: [{repeat: {times: 255, steps: [remove]}}]}}", "more than 1000 steps"),
    ] {
        let found = parse(&format!("{{id: group/a, title: A, steps: [{steps}]}}")).unwrap_err();
        assert!(found.contains(error), "{found}");
    }
}
