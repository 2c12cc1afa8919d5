//! The shipped scenarios: the files in `conformance/scenarios`, one fault at each request of a handover, and the
//! combinations of a state and an event.

use std::path::Path;
use std::sync::LazyLock;

use fencepost_fixtures::program::pattern;

use super::reading::parse;
use super::{Scenario, combinations};

macro_rules! files {
    ($($name:literal)*) => { &[$(include_str!(concat!("../../scenarios/", $name, ".yaml"))),*] };
}

/// The simplest scenario is first, because it runs alone and shows whether the program works at all.
pub const WRITTEN: &[&str] = files!(
    "handover" "slow-application" "busy-revoke" "late-fetch" "commit-fails" "commit-fails-regrant" "grant-withdrawn"
    "commits-queue-up"
    "lost-revocation" "lost-ack" "lost-grant" "fenced" "removed" "busy-removed" "coordinator-moves" "coordinator-loads"
    "open-transaction" "stale-offset-fetch" "stale-commit" "leave" "leave-during-heartbeat" "poll-interval-expires"
    "static-restart" "static-crash" "static-removed" "join-coordinator-loads" "join-coordinator-moves"
    "rejoin-coordinator-loads" "rejoin-unknown-member" "sync-overtaken" "sync-coordinator-loads"
    "records-during-the-last-commit" "commit-overtakes-a-retry" "batch-handover" "batch-restart"
    "close-with-a-buffer" "out-of-order" "commit-behind-a-join"
    "log-missing-offsets" "log-batch-without-its-tail" "log-empty-batch" "log-empty-marker" "log-marker-at-the-end"
    "log-fetched-record-compacted"
);

/// Each request of a handover: the half that it belongs to, its kind, and its name in a title.
const REQUESTS: [(&str, &str, &str); 8] = [
    ("revoke", "commit", "the last commit"),
    ("revoke", "heartbeat", "the heartbeat that starts the rebalance"),
    ("revoke", "report", "the report of the owned partitions"),
    ("revoke", "assignment", "the request for the new assignment"),
    ("grant", "heartbeat", "the heartbeat that starts the rebalance"),
    ("grant", "report", "the report of the owned partitions"),
    ("grant", "assignment", "the request for the new assignment"),
    ("grant", "offset_fetch", "the offset fetch"),
];

/// Each fault: its name in an id, its effect, and the start of a title.
const FAULTS: [(&str, &str, &str); 3] = [
    ("error", "{ error: COORDINATOR_NOT_AVAILABLE }", "The coordinator is unavailable for"),
    ("lost-response", "lose_response", "The response is lost to"),
    ("coordinator-moves", "move_coordinator", "The coordinator moves at"),
];

fn generate((half, request, name): (&str, &str, &str), (fault, effect, title): (&str, &str, &str)) -> String {
    // An eager client also fetches the offsets of the partitions that it keeps.
    let partition = if request == "offset_fetch" { "2" } else { "null" };
    let fault_step = format!("{{ fault: {{ request: {request}, partition: {partition}, effect: {effect} }} }}");
    let steps = match (half, request) {
        ("revoke", "commit") => format!(
            "{{ hold_request: {{ request: commit }} }}, {{ produce: {{ partition: 1, records: 1 }} }}, \
             {{ await: {{ held: commit }} }}, {{ assign: [0] }}, {fault_step}, {{ deliver: commit }}, {{ settle: [0] }}"
        ),
        ("revoke", _) => format!("{fault_step}, {{ settle: [0] }}"),
        // The `await` covers a client that reports a granted partition only after it has started to read it.
        _ => format!("{fault_step}, {{ assign: [0, 1, 2] }}, {{ await: faults }}, {{ settle: [0, 1, 2] }}"),
    };
    // Under KIP-848, that heartbeat is also the request for the new assignment.
    let protocol = if request == "heartbeat" { "classic" } else { "null" };
    let id = format!("group/{half}/{}/{fault}", request.replace('_', "-"));
    let when = if half == "revoke" { "a revocation" } else { "a grant" };
    format!("{{ id: {id}, title: {title} {name} in {when}, protocol: {protocol}, steps: [{steps}] }}")
}

pub fn built_in() -> &'static [Scenario] {
    static ALL: LazyLock<Vec<Scenario>> = LazyLock::new(|| {
        let generated = REQUESTS.into_iter().flat_map(|request| FAULTS.map(|fault| generate(request, fault)));
        let texts = WRITTEN.iter().map(|&text| text.to_owned()).chain(generated).chain(combinations::texts(true));
        texts.map(|text| parse(&text).expect("the shipped scenarios are valid")).collect()
    });
    &ALL
}

/// The combinations that are played only if an argument names them.
pub fn candidates(argument: &str) -> &'static [Scenario] {
    static ALL: LazyLock<Vec<Scenario>> = LazyLock::new(|| {
        combinations::texts(false).iter().map(|text| parse(text).expect("every combination is valid")).collect()
    });
    if argument.starts_with("candidate/") { &ALL } else { &[] }
}

/// True if `argument` matches a built-in id. An existing path takes precedence.
pub(crate) fn names_built_in(argument: &str) -> bool {
    let mut all = built_in().iter().chain(candidates(argument));
    !Path::new(argument).exists() && all.any(|scenario| pattern::matches(argument, scenario.id.as_str()))
}
