//! The judges of `test` on planted subjects: what they catch, what they let pass, and what they say of a KIP.

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};
use crate::seeded::sample;
use crate::test_command::{
    COORDINATOR, LOG, REPLICAS, RIGHT, TEST, WRONG, assert_fails_again, assert_is_caught, with_mistake,
};

/// Adds transactions, fail-overs and fetches by members to the example coordinator.
const TRANSACTIONS: &str = r#"
HELLO["features"] += ["transactions", "leader_epochs"]
OPERATIONS += ("txn_commit", "end_transaction", "fail_over")

class Coordinator(Coordinator):
    def __init__(self, topics):
        super().__init__(topics)
        self.log = []  # Each entry is a producer or None, and the offsets of one commit.

    def commit(self, request):
        answer = super().commit(request)
        self.log.append((request.get("producer"), dict(request["offsets"])))
        return answer

    def txn_commit(self, request):
        return {"staged": self.commit(request)["committed"]}

    def end_transaction(self, marker):
        ends = lambda producer: producer == marker["producer"]
        kept = [it for it in self.log if not ends(it[0]) or marker["result"] == "commit"]
        self.log = [(None if ends(producer) else producer, offsets) for producer, offsets in kept]

    def fail_over(self, _):
        self.log = list(self.log)

    def fetch(self, request):
        stored = {key: value for producer, all in self.log if not producer for key, value in all.items()}
        staged = {key for producer, all in self.log if producer and request["require_stable"] for key in all}
        refused = {key: "UNSTABLE_OFFSET_COMMIT" for key in request["partitions"] if key in staged}
        return {"offsets": {key: stored.get(key) for key in request["partitions"] if key not in staged}, "refused": refused}

def step("#;
const COMMIT_RULE: &str = "min([len(self.log), *self.positions.values()])";
const FASTEST: &str = "min(len(self.log), max(self.positions.values(), default=len(self.log)))";

fn group() -> String {
    COORDINATOR.replace("\ndef step(", TRANSACTIONS)
}

/// Only the leader has a high watermark, so no follower gives its mistake away. A network would show every one.
fn replicas() -> String {
    REPLICAS.replace("\"network\", ", "").replace("\"high_watermark\": self.high_watermark", "\"high_watermark\": 0")
}

/// Commits what one follower has, once that includes a record of the leader's own epoch.
fn raft() -> String {
    let rule = format!("end if (end := {FASTEST}) and self.log[end - 1][1] == self.epoch else 0");
    replicas().replace(COMMIT_RULE, &rule).replace("HELLO |= {", "HELLO |= {'commit_rule': 'majority', ")
}

/// Runs `test`, and returns the KIP's entry in the JSON report and its line in the text.
#[track_caller]
fn kip(sandbox: &Sandbox, arguments: &str, exit: i32, name: &str) -> (Value, String) {
    let text = sandbox.run(&format!("{TEST} {arguments} --json r.json"), exit);
    let report: Value = serde_json::from_str(&sandbox.read("r.json")).expect("JSON");
    let entry = report["kips"].as_array().expect("a list").iter().find(|it| it["name"] == name).expect("the KIP");
    (
        entry.clone(),
        text.lines().find(|line| line.contains(&format!("The bug of {name} is "))).expect("its line").to_owned(),
    )
}

/// `part` is in the one part that is untested, and is `None` if the KIP is kept without a qualification.
#[track_caller]
fn assert_kept(driver: &str, flags: &str, name: &str, part: Option<&str>) {
    let sandbox = Sandbox::new();
    sandbox.write("right.py", driver);
    let (entry, line) = kip(&sandbox, &format!("{RIGHT} {flags}"), 0, name);
    assert_eq!((&entry["result"], entry.get("partial")), (&json!("kept"), part.map(|_| &json!(true))), "{entry}");
    assert_eq!(line.contains("did not test"), part.is_some(), "{line}");
    assert_contains(&line, part.unwrap_or_default());
    assert_contains(entry["untested"][0].as_str().unwrap_or_default(), part.unwrap_or_default());
}

#[test]
fn a_leader_that_waits_for_only_one_follower_fails() {
    assert_is_caught(&replicas(), (COMMIT_RULE, FASTEST), 5, "high-watermark-safe");
}

#[test]
fn a_high_watermark_is_judged_before_the_first_request_and_by_the_third_replica() {
    let at_election = "self.epoch = record[\"leader_epoch\"]";
    let commits_its_log = format!("{at_election}; self.high_watermark = len(self.log) * (record['leader'] == 'A')");
    for (mistake, steps) in [
        ((COMMIT_RULE, "len(self.log)"), "produce: 1, follow: B"),
        ((COMMIT_RULE, "len(self.log)"), "elect: {leader: A, without: [B]}, produce: 1, follow: B"),
        ((COMMIT_RULE, FASTEST), "produce: 1, follow: B"),
        ((at_election, &commits_its_log), "produce: 1, elect: {leader: A, without: [C]}, follow: B"),
    ] {
        let sandbox = with_mistake(&replicas(), mistake);
        sandbox.write("h.yaml", &format!("promise: high-watermark-safe\nsteps: [elect: {{leader: A}}, {steps}]"));
        for flags in ["", "--compatible-with 4.4.0"] {
            let report = sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG} {flags}"), 1);
            assert_contains(&report, "a record that a member of its ISR lacks");
        }
        sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
    }
}

#[test]
fn only_the_greeting_lets_a_leader_commit_by_rafts_rule() {
    let sandbox = with_mistake(&raft(), (FASTEST, "len(self.log)"));
    sandbox.write("h.yaml", "promise: high-watermark-safe\nsteps: [elect: {leader: A}, produce: 1, follow: B]");
    sandbox.run(&format!("{TEST} h.yaml --saved-only {RIGHT}"), 0);
    sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG}"), 1);
    sandbox.write("wrong.py", &raft().replace("'majority'", "'isr'"));
    sandbox.run(&format!("{TEST} h.yaml --saved-only {WRONG} --allow follows-minority-leader"), 1);
}

#[test]
fn no_release_excuses_a_history_that_names_a_bug() {
    let (sandbox, kafka) = (Sandbox::new(), target("kafka-4.4", &json!({})));
    let handover = "join: a, join: b, target: {t-0: b}, heartbeat: a";
    for (bug, steps) in [
        ("zombie-commit", "target: {t-1: b}"),
        ("late-commit-after-smaller-subscription", "reconcile: a, subscribe: {member: a, topics: [t]}"),
        ("commit-after-rejoin", "target: {t-1: b}"),
    ] {
        sandbox.write("h.yaml", &format!("promise: former-owner-refused\nbug: {bug}\nsteps: [{handover}, {steps}]"));
        for release in ["4.1.2", "4.4.0"] {
            sandbox.run(&format!("{TEST} h.yaml --saved-only {kafka} --compatible-with {release}"), 1);
        }
        sandbox.run(&format!("{TEST} h.yaml --saved-only --target reference"), 0);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_saved_sequence_fails_again_under_a_release() {
    let group = json!({ "protocols": ["fencing"], "kinds": ["wire"] });
    let sandbox = Sandbox::new();
    let [wrong, right] =
        ["kafka-4.4+granted-at-once", "kafka-4.4"].map(|design| target(design, &group) + " --compatible-with 4.4.0");
    sandbox.run(&format!("{TEST} {wrong} --count 10 --out saved"), 1);
    sandbox.run("grep -l ^schema saved/*", 0);
    assert_fails_again(&sandbox, &wrong, &right);
}

#[test]
#[ignore = "runs in the release pass"]
fn only_a_removed_tombstone_breaks_kip_534() {
    let read = "return {\"records\": [[it.offset, it.key, it.value] for it in found]}";
    let short_read = read.replace("in found", "in found[:2]");
    for (mistake, is_broken) in [
        ((read, short_read.as_str()), false),
        (("self.replicated = offset", "self.replicated = offset - 1"), false),
        (("stable = self.stable()", "stable = self.stable() - 1"), false),
        (("self.replicated = 0\n", "self.replicated = 0; del self.records[-1:]\n"), false),
        (("if \"at-once\" in TRAITS", "if True"), true),
    ] {
        let sandbox = with_mistake(LOG, mistake);
        let (entry, line) = kip(&sandbox, &format!("{WRONG} --count 3 --out saved"), 1, "KIP-534");
        assert_eq!(entry["result"] == "broken", is_broken, "{mistake:?}: {line}");
        assert_fails_again(&sandbox, WRONG, RIGHT);
    }
}

#[test]
fn kip_1251_is_partial_without_one_of_its_parts() {
    assert_kept(&group(), "--count 4", "KIP-1251", None);
    for (code, part) in [
        ("\"transactions\", ", "transactional commits"),
        (", \"fail_over\"", "fail-over"),
        ("\"timers\"", "an expired session"),
    ] {
        assert_kept(&group().replace(code, ""), "--count 4", "KIP-1251", Some(part));
    }
    assert_kept(include_str!("../../drivers/python/fencing_functions.py"), "", "KIP-1251", Some("a running group"));
}

#[test]
#[ignore = "runs in the release pass"]
fn the_other_kips_are_partial_without_one_of_their_parts() {
    assert_kept(REPLICAS, "--count 5", "KIP-279", None);
    assert_kept(&raft(), "--count 40", "KIP-279", Some("an unclean election"));
    assert_kept(LOG, "--count 1", "KIP-534", Some("a marker's retention"));
    for (design, hello, flags, name, part) in [
        ("kafka-4.4", json!({ "protocols": ["replication"], "kinds": ["function"] }), "", "KIP-279", "truncation"),
        ("strict", json!({ "protocols": ["consumer"] }), "--compatible-with 4.4.0", "KIP-320", "follower"),
        (
            "delete-horizon-repaired",
            json!({ "protocols": ["compaction"], "features": ["transactions"] }),
            "",
            "KIP-534",
            "restart",
        ),
    ] {
        let (entry, line) = kip(&Sandbox::new(), &format!("{} {flags} --count 1", target(design, &hello)), 0, name);
        assert_eq!((&entry["result"], &entry["partial"]), (&json!("kept"), &json!(true)), "{line}");
        assert_contains(&line, part);
    }
}

#[test]
fn a_marker_must_end_only_its_own_transaction() {
    assert_is_caught(&group(), ("producer == marker[\"producer\"]", "producer is not None"), 2, "stored");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_inputs_of_commits_and_fetches_vary() {
    let (values, shown) = ("dict(request[\"offsets\"])", "stored.get(key) for");
    let each = |value: &str| format!("{{k: {value} for k, v in request['offsets'].items()}}");
    let cases = [
        (values, each("next(iter(request['offsets'].values()))")),
        (values, each("v['offset'] if type(v) is dict else v")),
        (values, each("v | {'leader_epoch': v['leader_epoch'] % 65536} if type(v) is dict else v")),
        (shown, "None if request['member'] else stored.get(key) for".to_owned()),
        (shown, "stored.get(key) if request['partitions'][0] == 't-0' else None for".to_owned()),
        ("if not producer for", "for".to_owned()),
        ("producer and request[\"require_stable\"]", "False".to_owned()),
        ("list(self.log)", "[it for it in self.log if not it[0]]".to_owned()),
        ("in kept]", "in sorted(kept, key=lambda it: ends(it[0]))]".to_owned()),
        (
            "return {\"staged\":",
            "self.log = [it for it in self.log if it[0] != request['producer']]; return {\"staged\":".to_owned(),
        ),
        (
            "self.members.pop(request[\"member\"], None)",
            "self.members.pop(request[\"member\"], None); self.log = [it for it in self.log if not it[0]]".to_owned(),
        ),
    ];
    for (code, wrong) in sample(cases, 5) {
        assert_is_caught(&group(), (code, &wrong), 8, "stored");
    }
}

#[test]
fn a_coordinator_may_refuse_every_stable_fetch_while_a_transaction_is_open() {
    let coarse = "if staged: raise KafkaError('UNSTABLE_OFFSET_COMMIT')\n        refused = {key";
    with_mistake(&group(), ("refused = {key", coarse)).run(&format!("{TEST} {WRONG} --count 3"), 0);
}

#[test]
fn a_saved_history_still_gets_the_constant_inputs_of_earlier_releases() {
    // Only a commit of several partitions with one offset shows this mistake.
    let merges = "{k: v for v, k in {str(v): k for k, v in request['offsets'].items()}.items()}.keys()";
    let mistake = format!("{{k: request['offsets'][k] for k in {merges}}}");
    let sandbox = with_mistake(&group(), ("dict(request[\"offsets\"])", &mistake));
    sandbox.run(r"mkdir saved; printf 'promise: stored\nsteps: [join: a]' > saved/h.yaml", 0);
    assert_fails_again(&sandbox, WRONG, RIGHT);
}

#[test]
fn a_saved_history_fails_again_although_another_mistake_ends_it() {
    let sandbox = with_mistake(&group(), ("stored.get(key) for", "None if request['member'] else stored.get(key) for"));
    sandbox.write("wrong.py", &sandbox.read("wrong.py").replace("range(self.topics", "range(1, self.topics"));
    sandbox.run(&format!("{TEST} {WRONG} --count 1 --out saved; ls saved/*-stored-* saved/*-converges-*"), 0);
    assert_fails_again(&sandbox, WRONG, RIGHT);
}

#[test]
fn a_terminal_names_each_phase_while_the_driver_is_slow() {
    let sandbox =
        with_mistake(REPLICAS, ("    match command:", "    __import__('time').sleep(0.05)\n    match command:"));
    sandbox.write(
        "watch.py",
        r#"
import fcntl, os, pty, struct, subprocess, sys, termios
screen, terminal = pty.openpty()
fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("4H", 24, 80, 0, 0))
run = subprocess.Popen(sys.argv[1:], stdout=subprocess.DEVNULL, stderr=terminal, env=os.environ | {"TERM": "xterm"})
os.close(terminal)
shown = b""
while b"Traces: 1/" not in shown:
    shown += os.read(screen, 4096)
run.terminate()
run.wait()
print(shown.decode(errors="replace"))
"#,
    );
    let shown = sandbox.run(&format!("python3 watch.py {TEST} {WRONG}"), 0);
    for phase in ["Starting the target", "Smoke checks", "Traces: 0/"] {
        assert_contains(&shown, phase);
    }
}

/// Like the fixed variant and unlike Kafka 4.4, it refuses a first batch whose sequence number is not 0.
fn log_that_trusts_its_offsets() -> String {
    let checks = r#".popitem()
                if name == "append" and body.get("sequence") and not log.end:
                    print(json.dumps(response | {"error": "OUT_OF_ORDER_SEQUENCE_NUMBER"}), flush=True)
                    continue
                if name == "crash" and "loses_from" in body:
                    assert body.pop("loses_from") <= log.end
                assert name not in ("high_watermark", "truncate") or body <= log.end"#;
    LOG.replace(".popitem()", checks).replace("set(sys.argv[1:])", "{'truncates'}")
}

#[test]
fn a_log_that_rightly_refuses_a_batch_gets_no_offset_beyond_its_end() {
    let sandbox = Sandbox::new();
    sandbox.write("right.py", &log_that_trusts_its_offsets());
    for (operation, records) in
        [("high_watermark: 1", "[0, a, v]"), ("truncate: 1", ""), ("crash: {loses_from: 1}", "")]
    {
        let trace = format!(
            "
schema: 0
id: compaction/fuzz/seed-0
title: Random operations
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {{written: {{source: random operations (saved by fencepost-conformance test)}}}}
rests_on: [KAFKA-15591]
decisive: 3
configure: {{now_ms: 5000, delete_retention_ms: 100, map_entries: 100, index_interval_bytes: 0, transaction_protocol: 2}}
setup: []
start: {{}}
steps:
- do: {{append: {{producer: i, epoch: 0, sequence: 1, records: [{{key: a, value: v}}]}}}}
  answer: {{first: 0, last: 0}}
- do: {{{operation}}}
- do: {{read: {{isolation: read_committed, from: 0}}}}
  answer: {{records: [{records}]}}
"
        );
        sandbox.write("saved.yaml", &trace);
        sandbox.run(&format!("{TEST} saved.yaml --saved-only {RIGHT}"), 0);
    }
}

/// A marker expires with the first record that its transaction loses, and a restart aborts the others.
fn log_that_drops_markers_early() -> String {
    let expiry = "for other in self.records:
                    other.horizon = self.now + self.retention if it.ended and other.decided_at == it.decided_at else other.horizon
                self.records.remove(it)";
    let loading = "it.is_aborted |= bool(it.ended and it.horizon and self.now > it.horizon)
            if it.horizon is not None and";
    LOG.replace("self.records.remove(it)", expiry).replace("if it.horizon is not None and", loading)
}

#[test]
fn a_marker_that_goes_before_its_records_shows_without_a_restart_in_the_trace() {
    let trace = "
schema: 0
id: compaction/own/two-batches
title: A transaction has two batches
protocol: compaction
variant: delete-horizon-repaired
holds_for: [delete-horizon-repaired]
origin: {written: {source: KIP-534}}
rests_on: [KIP-534]
decisive: 7
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 100, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {append: {producer: p, transactional: true, records: [{key: b, value: v}]}}
  answer: {first: 1, last: 1}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 2, last: 2}
- do: {roll: {}}
- do: {high_watermark: 3}
- do: {clean: {}}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: [[0, a, v], [1, b, v]]}
";
    let sandbox = Sandbox::new();
    sandbox.write("t.yaml", trace);
    let only_crash = |log: &str| log.replace("def restart", "def reload").replace("self.restart(", "self.reload(");
    for wrong in [only_crash(&log_that_drops_markers_early()), log_that_drops_markers_early()] {
        sandbox.write("wrong.py", &wrong);
        assert_contains(&sandbox.run(&format!("{TEST} t.yaml --saved-only {WRONG}"), 1), "0 a=v stays");
    }
    for right in [LOG.to_owned(), only_crash(LOG)] {
        sandbox.write("right.py", &right);
        sandbox.run(&format!("{TEST} t.yaml --saved-only {RIGHT}"), 0);
    }
}

#[test]
fn a_broken_driver_is_not_said_to_differ_from_a_bug_and_its_fix() {
    let sandbox = Sandbox::new();
    sandbox.write("wrong.py", &LOG.replace("\"answer\": getattr", "\"unknown\": getattr"));
    let replay = "fencepost-conformance replay compaction/checkpoint-list-lost-file-begins-anew-repaired";
    let text = sandbox.run(&format!("{replay} {WRONG}"), 2);
    assert_contains(&text, "KIP-534 is not tested conclusively: some of its traces have no result");
}
