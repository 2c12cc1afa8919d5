//! Scenarios that combine a state of the application with an event in the cluster.
//!
//! A combination is a default scenario, `group/STATE/EVENT`, only if it catches a wrong member in
//! `conformance/clients/wrong` that the others miss. The rest can be played as `candidate/STATE/EVENT`.

/// Each state: its name, its part of a title, the steps that reach it, and the step that ends it.
///
/// Partition 0 stays with the client in a revocation, and partition 1 goes. An application that is busy has processed
/// two records, holds one, and has two more in its buffer.
const STATES: [(&str, &str, &str, &str); 7] = [
    ("idle", "is idle", "", ""),
    ("uncommitted", "has just processed records", "{produce: {partition: 1, records: 3}}, {await: read},", ""),
    (
        "busy-kept",
        "is in a batch of partition 0",
        "{produce: {partition: 0, records: 2}}, {produce: {partition: 0, records: 3}}, {busy: 0},",
        RESUME,
    ),
    (
        "busy-released",
        "is in a batch of partition 1",
        "{produce: {partition: 1, records: 2}}, {produce: {partition: 1, records: 3}}, {busy: 1},",
        RESUME,
    ),
    (
        "buffered-kept",
        "is busy with partition 1, and has buffered partition 0",
        "{produce: {partition: 1, records: 1}}, {busy: 1}, {produce: {partition: 0, records: 3}}, {pause: 500},",
        RESUME,
    ),
    (
        "buffered-released",
        "is busy with partition 0, and has buffered partition 1",
        "{produce: {partition: 0, records: 1}}, {busy: 0}, {produce: {partition: 1, records: 3}}, {pause: 500},",
        RESUME,
    ),
    (
        "fetching",
        "waits for records of partition 0",
        "{hold_response: {request: fetch, partition: 0}}, {produce: {partition: 0, records: 3}}, {await: {held: fetch}},",
        "{deliver: fetch},",
    ),
];
const RESUME: &str = "resume,";

/// Each event: its name, its part of a title, its steps, and the client's target afterwards.
const EVENTS: [(&str, &str, &str, &str); 11] = [
    ("revoke", "Partition 1 is revoked", "{assign: [0]}, {allow: stable},", "[0]"),
    ("revoke-all", "All partitions are revoked", "{assign: []}, {allow: stable},", "[]"),
    ("grant", "Partition 2 is granted", "{assign: [0, 1, 2]}, {allow: stable},", "[0, 1, 2]"),
    ("swap", "Partition 2 replaces 1", "{assign: [0, 2]}, {allow: stable},", "[0, 2]"),
    ("same", "A rebalance changes nothing", "{assign: [0, 1]}, {allow: stable},", "[0, 1]"),
    (
        "regrant",
        "Partition 1 goes and returns",
        "{assign: [0]}, {allow: stable}, {assign: [0, 1]}, {pause: 600},",
        "[0, 1]",
    ),
    ("remove", "The session expires", "remove, {pause: 600},", "[0, 1]"),
    ("elect", "The leader epoch rises", "elect, {pause: 600},", "[0, 1]"),
    ("move", "The coordinator moves", "move_coordinator, {pause: 600},", "[0, 1]"),
    ("close", "The consumer closes", "close, {await: exited}, restart,", "[0, 1]"),
    ("crash", "The program crashes", "{pause: 600}, restart,", "[0, 1]"),
];

const DEFAULTS: [&str; 10] = [
    "uncommitted/revoke",
    "busy-kept/revoke",
    "busy-kept/elect",
    "busy-kept/move",
    "busy-released/revoke-all",
    "busy-released/regrant",
    "buffered-kept/revoke",
    "buffered-kept/close",
    "buffered-released/revoke",
    "fetching/revoke",
];

/// The texts of the default combinations, or of all others.
pub(super) fn texts(defaults: bool) -> Vec<String> {
    let mut texts = Vec::new();
    for (state, situation, before, ends_state) in STATES {
        for (event, happening, steps, target) in EVENTS {
            let name = format!("{state}/{event}");
            if DEFAULTS.contains(&name.as_str()) != defaults || (event == "close" && ends_state != RESUME) {
                continue;
            }
            let after = if steps.ends_with("restart,") { "" } else { ends_state };
            let folder = if defaults { "group" } else { "candidate" };
            texts.push(format!(
                "{{id: {folder}/{name}, title: '{happening} while the client {situation}', \
                 steps: [{before} {steps} {after} {{settle: {target}}}]}}"
            ));
        }
    }
    texts
}
