//! `serve` with a small consumer that knows no leader epochs, and with programs that misbehave.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use crate::sandbox::{Sandbox, assert_contains};

const CONSUMER: &str = "python3 \"$CRATE/tests/data/naive_consumer.py\"";
const CONTROL: &str = "consumer/regression/kafka-7747-position-is-validated";
const TRUNCATION: &str = "consumer/s20/truncation-is-seen";
const RESTART: &str = "consumer/commit/pair-restarts-validated";

#[track_caller]
fn serve(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance serve {arguments}"), exit)
}

#[test]
fn a_client_without_epochs_passes_the_controls_and_skips_records_after_a_truncation() {
    let report = serve(&format!("--compatible-with 4.4 -- {CONSUMER}"), 1);
    assert_contains(&report, &format!("{CONTROL}: correct"));
    assert_contains(&report, &format!("{TRUNCATION}: records skipped silently (offsets 3, 4)"));
    assert_contains(&report, &format!("{RESTART}: truncation reported (offsets 3, 4)"));
    assert_contains(&report, "never sent OffsetsForLeaderEpoch (epoch 1) to C");
    assert_contains(&report, "known bug S15");
    assert_contains(&report, "consumer/commit/pair-restarts-after-growth: records skipped silently (offsets 3, 4)");
    assert_contains(&report, "OffsetCommit (offset 5, no leader epoch) -> ok");
    assert_contains(&report, "Note: committed offset 5 without its leader epoch");
    assert_contains(&report, "consumer/s20/same-leader-returns: records skipped silently (offsets 3, 4)");
    assert_contains(&report, "Note: sent Fetch without a leader epoch");
    // It has no reset policy, and the twelve stories start without a committed offset.
    assert_contains(&report, "Fetch (offset -1) to A -> OFFSET_OUT_OF_RANGE");
    assert_eq!(report.matches("\nFAIL consumer/").count(), 9, "plays with one cause are shown once: {report}");
    assert_contains(&report, "bug of KIP-320 is present: the consumer misses the truncation in ");
    assert_contains(&report, "14 passed, 42 failed, 1 known, 7 skipped");
}

/// The command line of a consumer in `clients/wrong/gaps.py`.
fn reader(name: &str) -> String {
    format!("env PYTHONPATH=\"$CRATE/clients/wrong\" python3 -B -c 'import gaps; gaps.{name}(\"\").run()'")
}

#[test]
fn a_file_with_a_transaction_also_gets_one_batch_per_response() {
    let (sandbox, id) = (Sandbox::new(), "transactions/long-aborted-transaction");
    let trace = sandbox.run(&format!("fencepost-conformance show consumer/{id} --format yaml"), 0);
    sandbox.write("own.yaml", &trace.replace(id, "own"));
    let serve = |traces: &str, name, exit| {
        sandbox.run(&format!("fencepost-conformance serve {traces} -- {}", reader(name)), exit)
    };
    assert_contains(&serve("own.yaml", "Reader", 0), "2 passed");
    let report = serve("own.yaml", "ReaderGivesUpInALongAbort", 1);
    assert_contains(&report, "consumer/own: correct");
    assert_contains(&report, "consumer/batch-by-batch/own: false alarm");
    // An id selects one play.
    assert_contains(&serve(&format!("consumer/{id}"), "ReaderGivesUpInALongAbort", 0), "Covered: 1 response ");
    assert_contains(
        &serve(&format!("consumer/batch-by-batch/{id}"), "ReaderGivesUpInALongAbort", 1),
        "Covered: 1 response ",
    );
}

#[test]
fn a_listed_harm_does_not_hide_another_in_the_same_play() {
    let sandbox = Sandbox::new();
    let consumer = "
import sys
from consumer_wire import Position
from reader import Reader
class Mine(Reader):
    def to_commit(self, record):
        return Position(record.offset + 1, self.leader.epoch)
    def unpack(self, batch):
        if 'gives-up' in sys.argv and batch.is_control and not batch.records:
            self.give_up('cannot decode a batch')
        return batch.data()
Mine('').run()
";
    sandbox.write("mine.py", consumer);
    let serve = |flags: &str, flaw: &str, exit| {
        let command = format!("fencepost-conformance serve consumer/compacted/empty-marker --expect list.yaml {flags}");
        sandbox.run(&format!("PYTHONPATH=\"$CRATE/clients/wrong\" {command} -- python3 -B mine.py {flaw}"), exit)
    };
    serve("--update-expect", "", 3);
    sandbox.write("list.yaml", &sandbox.read("list.yaml").replace("not explained yet", "known"));
    serve("", "", 0);
    let report = serve("", "gives-up", 3);
    for part in ["1 new failure", "committed a wrong leader epoch", "false alarm", "cannot decode a batch"] {
        assert_contains(&report, part);
    }
}

#[test]
fn a_trace_of_another_protocol_gets_the_routes_to_a_client() {
    let report = serve("compaction/recovery/lost-abort-marker -- true", 2);
    for route in ["'consumer/compacted/*'", "--group", "docs/guide/stories.md"] {
        assert_contains(&report, route);
    }
}

#[test]
fn a_tombstone_must_be_printed_as_null() {
    let report = serve(&format!("consumer/tombstones/before-a-cleaning -- {CONSUMER}"), 1);
    assert_contains(&report, "printed an empty value for offset 3, but that is a tombstone");
}

#[test]
fn a_misread_tombstone_hides_no_other_harm() {
    let play = "consumer/tombstones/before-a-cleaning";
    assert!(!serve(&format!("{play} -- {CONSUMER}"), 1).contains("skipped silently"));
    let report = serve(&format!("{play} -- sh -c '{CONSUMER} | grep --line-buffered -v \"^read 4 \"'"), 1);
    assert_contains(&report, "wrong records (offsets 3, 5)");
    assert_contains(&report, "records skipped silently (offset 4)");
}

#[test]
fn each_planted_bug_gets_its_outcome() {
    for (trace, bug, outcome) in [
        (CONTROL, "repeat", "records repeated (offsets 0, 1, 2)"),
        (CONTROL, "alarm", "false alarm"),
        (TRUNCATION, "alarm", "false alarm"),
        (RESTART, "quiet-reset", "truncation not reported (offsets 3, 4)"),
    ] {
        assert_contains(&serve(&format!("{trace} -- {CONSUMER} {bug}"), 1), outcome);
    }
    for bug in ["silent", "no-commit"] {
        assert_contains(&serve(&format!("{RESTART} --step-timeout 1 -- {CONSUMER} {bug}"), 1), "stalled");
    }
}

#[test]
fn a_decisive_commit_must_arrive() {
    let trace = "consumer/regression/sarama-3418-commit-keeps-an-old-epoch";
    assert_contains(&serve(&format!("{trace} -- {CONSUMER}"), 0), "1 passed");
    assert_contains(&serve(&format!("{trace} --step-timeout 2 -- {CONSUMER} no-commit"), 1), "never sent OffsetCommit");
}

#[test]
fn another_group_does_not_get_the_offsets_of_the_trace() {
    let report = serve(&format!("{RESTART} --step-timeout 2 -- env GROUP=mine {CONSUMER}"), 2);
    assert_contains(&report, "uses the group `mine` instead of $GROUP");
}

#[test]
fn a_program_that_only_prints_passes_no_trace() {
    for line in ["error truncated", "read 0 r0"] {
        assert_contains(&serve(&format!("-- yes {line}"), 2), "before it sent any Kafka request");
    }
}

#[test]
fn a_program_that_cannot_start_or_crashes_is_an_error() {
    assert_contains(&serve("-- ./missing", 2), "command could not be started");
    assert_contains(&serve("--start-timeout 0.1 -- cat", 2), "sent no Kafka request");
    assert_contains(&serve(&format!("{CONTROL} -- {CONSUMER} crash"), 2), "out of memory");
}

#[test]
fn a_client_that_needs_another_api_gets_the_list_and_no_verdict() {
    let report = serve(&format!("{CONTROL} -- {CONSUMER} sasl"), 2);
    assert_contains(&report, "never sent a request for the partition");
    assert_contains(&report, "SaslHandshake version 1 is not served");
    assert_contains(&report, "Fetch 4-18");
}

#[test]
fn a_crash_is_attributed_to_the_client() {
    let report = serve(&format!("{CONTROL} -- false"), 2);
    assert_contains(&report, &format!("ERROR {CONTROL}: client error"));
    assert_contains(&report, "0 skipped, 1 error");
    assert!(!report.to_lowercase().contains("driver"), "{report}");
}

#[test]
fn the_children_of_the_program_are_killed() {
    // The child holds the pipe of the report open as descriptor 3, so its line would arrive if it survived.
    let report = serve(&format!("{CONTROL} -- sh -c '(sleep 60; echo survived >&3) & echo error' 3>&1"), 2);
    assert!(!report.contains("survived"));
}

#[test]
fn an_unplayable_trace_is_inconclusive_with_its_reason() {
    assert_contains(&serve("consumer/commit/after-a-seek -- true", 2), "the application must seek");
}

#[test]
fn a_consumer_that_ignores_its_isolation_level_fails_for_an_aborted_record() {
    assert_contains(&serve(&format!("consumer/transactions/aborted -- {CONSUMER}"), 1), "wrong records");
}

#[test]
fn an_expectation_list_allows_exactly_the_recorded_outcome() {
    let sandbox = Sandbox::new();
    let command = format!("fencepost-conformance serve {TRUNCATION} --expect list.yaml --junit report.xml");
    sandbox.command(&format!("{command} --update-expect -- {CONSUMER}")).output().unwrap();
    let list = sandbox.read("list.yaml");
    let lines = list.lines().map(|line| match line.split_once("reason:") {
        Some((indent, _)) => format!("{indent}reason: The client has no leader epochs.\n"),
        None => format!("{line}\n"),
    });
    sandbox.write("list.yaml", &lines.collect::<String>());
    sandbox.run(&format!("{command} -- {CONSUMER}"), 0);
    sandbox.run(&format!("{command} -- {CONSUMER} alarm"), 3);
    assert_contains(&sandbox.read("report.xml"), "false alarm");
}

#[test]
fn without_a_command_it_prints_the_address_and_judges_the_fetches() {
    let sandbox = Sandbox::new();
    let mut command = sandbox.command("exec fencepost-conformance serve");
    let mut server = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(server.stderr.take().unwrap()).lines().map(Result::unwrap);
    let settings = lines.find(|line| line.starts_with("BOOTSTRAP=127.0.0.1:")).unwrap();
    // The consumer fails when the brokers go away.
    sandbox.run(&format!("{settings} {CONSUMER}"), 1);
    let report = server.wait_with_output().unwrap();
    assert_eq!(report.status.code(), Some(1));
    assert_contains(&String::from_utf8_lossy(&report.stdout), "records skipped silently (offsets 3, 4)");
}

#[test]
fn a_programs_control_characters_are_escaped() {
    let sandbox = Sandbox::new();
    sandbox.write("loud.sh", &format!("{CONSUMER} alarm | sed -u 's/^error/& \x1b[2J/'"));
    let report = sandbox.run(&format!("fencepost-conformance serve {CONTROL} -- sh loud.sh"), 1);
    assert!(report.contains("Note: printed `error \\u{1b}[2J") && !report.contains('\x1b'), "{report}");
}

#[test]
fn each_trace_has_its_own_names_and_the_fixed_ones_still_work() {
    let sandbox = Sandbox::new();
    let consumer = format!("sh -c 'echo $TOPIC $GROUP >> names; TOPIC=fencepost GROUP=fencepost exec {CONSUMER}'");
    assert_contains(
        &sandbox.run(&format!("fencepost-conformance serve {CONTROL} {RESTART} -- {consumer}"), 0),
        "2 passed",
    );
    assert_eq!(sandbox.run("sort -u names", 0).lines().count(), 2);
}

#[test]
fn only_a_named_release_excuses_a_bug_of_its_client() {
    let serve = |flags: &str, exit| {
        let command = format!("fencepost-conformance serve consumer/s15/replaced-record-accepted-earliest {flags}");
        Sandbox::new().run(&format!("{command} -- {}", reader("Reader")), exit)
    };
    assert_contains(&serve("", 1), "records skipped silently");
    assert_contains(&serve("--compatible-with 4.4", 0), "known bug S15");
}
