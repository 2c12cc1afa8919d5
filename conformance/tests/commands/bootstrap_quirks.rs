//! `replay --bootstrap` blames a broker only for what a trace is about.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::ApiKey;

use crate::mock_broker::{Injected, MockBroker, State};
use crate::sandbox::{Sandbox, assert_contains};

const COMPACTION: &str = "compaction/black-box/log-start-stays";
/// Commits a position with a leader epoch, and fetches after a leader change.
const COMMIT: &str = "consumer/regression/redpanda-17260-committed-epoch-lost";
/// Asks for the end of an old epoch, and then fetches.
const VALIDATION: &str = "consumer/regression/kafka-7747-position-is-validated";
const MOVE_LEADER: &str = "--move-leader 'echo >> moved-$TOPIC'";

struct Test {
    sandbox: Sandbox,
    broker: MockBroker,
}

impl Test {
    fn new() -> Self {
        let sandbox = Sandbox::new();
        let broker =
            MockBroker::start(State { directory: sandbox.path(""), always_compacts: true, ..State::default() });
        Self { sandbox, broker }
    }

    fn injecting(api: ApiKey, injected: Injected, count: usize) -> Self {
        let test = Self::new();
        test.broker.state().injected = Some((api, 0, injected, count));
        test
    }

    #[track_caller]
    fn replay(&self, arguments: &str, exit: i32) -> String {
        self.sandbox.run(&format!("fencepost-conformance replay --bootstrap {} {arguments}", self.broker.address), exit)
    }
}

#[test]
fn a_topic_keeps_its_records_timestamps_with_the_settings_that_the_broker_knows() {
    for (unknown, expected) in [
        (None, "type=CreateTime before.max.ms=9223372036854775806 after.max.ms=9223372036854775806"),
        (Some("before"), "type=CreateTime difference.max.ms=9223372036854775806"),
        (Some(".max.ms"), "type=CreateTime"),
        (Some("timestamp"), ""),
    ] {
        let test = Test::new();
        test.broker.state().unknown_setting = unknown;
        test.replay(&format!("{COMPACTION} {VALIDATION} {MOVE_LEADER}"), 0);
        assert_eq!(test.broker.state().timestamp_settings, [expected.to_owned()].into());
    }
}

#[test]
fn an_old_broker_with_raft_terms_passes_and_is_cleaned_up() {
    let test = Test::new();
    let declined = "fencing/late-commit-after-second-revocation";
    let report = test.replay(&format!("{COMPACTION} {COMMIT} {VALIDATION} {declined} {MOVE_LEADER}"), 2);
    let start: Vec<_> =
        report.lines().skip_while(|it| !it.starts_with("Covered")).skip(1).take(3).map(str::trim).collect();
    assert_eq!(
        start,
        [
            "fencing: NOT TESTED, 0 of 1 traces decided. 1 inconclusive: the broker lacks ConsumerGroupHeartbeat.",
            "compaction: 1 of 1 traces decided (1 passed, 0 failed).",
            "consumer: 2 of 2 traces decided (2 passed, 0 failed).",
        ]
    );
    assert_contains(&report, "-*: groups: 1 (the broker lacks DeleteGroups).");
    assert!(test.broker.state().topics.is_empty());
}

#[test]
fn a_follower_gets_time_to_apply_the_leader_epoch_that_its_metadata_shows() {
    let test = Test::new();
    test.broker.add_follower();
    test.broker.state().follower_lag = 3;
    let trace = "consumer/regression/librdkafka-4425-second-leader-while-it-asks-again";
    assert_contains(&test.replay(&format!("{trace} {MOVE_LEADER}"), 0), "1 passed");
    assert_eq!(test.broker.state().follower_lag, 0);
}

#[test]
fn a_read_behind_a_lagging_high_watermark_is_inconclusive() {
    let test = Test::new();
    let trace = test.sandbox.run(&format!("fencepost-conformance show {COMPACTION} --format yaml"), 0);
    // The clock does not move, so the trace only loses the step that commits its records.
    let lagging = trace.replace("high_watermark: 3", "clock_ms: 864000000");
    std::fs::write(test.sandbox.path("lagging.yaml"), lagging).unwrap();
    assert_contains(&test.replay("lagging.yaml", 2), "cannot hold back the high watermark");
}

#[test]
fn a_lost_committed_epoch_fails_and_only_real_responses_are_counted() {
    let test = Test::new();
    assert_contains(&test.replay(&format!("{COMMIT} {MOVE_LEADER}"), 0), "Covered: 2 responses (");
    test.broker.state().loses_committed_epochs = true;
    assert_contains(&test.replay(&format!("{COMMIT} {MOVE_LEADER}"), 1), "  step 1 of");
    let report = test.replay(&format!("{COMMIT} {MOVE_LEADER} --max-version OffsetCommit=5"), 2);
    assert_contains(&report, "--max-version excludes OffsetCommit v6 to v9");
}

#[test]
fn a_transient_error_restarts_the_trace() {
    for (api, injected, count) in [
        (ApiKey::OffsetCommit, Injected::Error(ResponseError::CoordinatorLoadInProgress), 1),
        (ApiKey::Produce, Injected::Error(ResponseError::NotLeaderOrFollower), 1),
        (ApiKey::Produce, Injected::Disconnect, 1),
        (ApiKey::Fetch, Injected::Throttle, 5),
    ] {
        for trace in [COMMIT, COMPACTION].into_iter().filter(|trace| api != ApiKey::OffsetCommit || *trace == COMMIT) {
            let test = Test::injecting(api, injected, count);
            assert_contains(&test.replay(&format!("{trace} {MOVE_LEADER}"), 0), "1 passed");
            assert!(test.broker.count(api) > count);
        }
    }
}

#[test]
fn a_response_may_end_in_a_part_of_a_batch() {
    let test = Test::new();
    test.broker.state().cuts_batches = true;
    assert_contains(&test.replay(&format!("{COMPACTION} {COMMIT} {VALIDATION} {MOVE_LEADER}"), 0), "3 passed");
}

#[test]
fn a_closed_connection_leads_to_no_older_greeting() {
    let test = Test::injecting(ApiKey::ApiVersions, Injected::Disconnect, 1);
    assert_contains(&test.replay(COMPACTION, 0), "1 passed");
    let greetings = test.broker.state().greetings.clone();
    assert!(greetings[0] > 0 && greetings[1] == greetings[0], "{greetings:?}");
}

#[test]
fn a_run_goes_on_and_cleans_up_if_its_first_address_goes_away() {
    for requests in [0, 3, 5] {
        let test = Test::new();
        let addresses = format!("{},{}", test.broker.add_gateway(requests), test.broker.address);
        let line =
            format!("fencepost-conformance replay --bootstrap {addresses} {COMPACTION} {VALIDATION} {MOVE_LEADER}");
        assert_contains(&test.sandbox.run(&line, 0), "2 passed");
        let state = test.broker.state();
        assert_eq!(state.gateway.as_ref().unwrap().requests_left, 0);
        assert!(state.topics.is_empty(), "{:?}", state.topics.keys());
    }
}

#[test]
fn an_error_that_persists_fails_with_the_brokers_message() {
    let test = Test::injecting(ApiKey::Produce, Injected::Error(ResponseError::KafkaStorageError), usize::MAX);
    assert_contains(&test.replay(COMPACTION, 1), "the error is from Produce v8: the disk is full");
    // Each of the four attempts asks for the default replication factor first.
    assert_eq!(test.broker.count(ApiKey::CreateTopics), 8);
}

#[test]
fn a_compaction_trace_for_a_driver_names_the_traces_that_a_broker_can_run() {
    assert_contains(&Test::new().replay("compaction/recovery/lost-abort-marker", 2), "'compaction/black-box/*'");
}

#[test]
fn a_missing_permission_is_not_a_failure() {
    let test = Test::injecting(ApiKey::OffsetCommit, Injected::Error(ResponseError::GroupAuthorizationFailed), 1);
    assert_contains(&test.replay(COMMIT, 2), "not authorized to send OffsetCommit v6");
}

#[test]
fn topics_are_created_automatically_if_the_trace_needs_no_settings() {
    let test = Test::new();
    let flags = "--max-version CreateTopics=off,DeleteTopics=off";
    let report = test.replay(&format!("{COMPACTION} {VALIDATION} {MOVE_LEADER} {flags}"), 2);
    for part in ["consumer: 1 of 1", "the trace needs topic settings", "topics: 1 (--max-version excludes DeleteTopics"]
    {
        assert_contains(&report, part);
    }
    assert_eq!(test.broker.count(ApiKey::CreateTopics), 0);
}

#[test]
fn a_refused_setup_request_shows_the_brokers_message_without_the_runs_names() {
    let test = Test::injecting(ApiKey::CreateTopics, Injected::Error(ResponseError::UnknownServerError), usize::MAX);
    let expected = "2 inconclusive: CreateTopics v4 failed with UNKNOWN_SERVER_ERROR: no room for fencepost-*.";
    assert_contains(&test.replay("'compaction/black-box/log-*'", 2), expected);
}

#[test]
fn broken_traces_are_grouped_and_can_be_listed_or_avoided() {
    let test = Test::new();
    test.broker.state().injected = Some((ApiKey::Produce, 8, Injected::Garbage, usize::MAX));
    let others = "consumer/commit/without-epochs fencing/classic-group/rebalance/first-member";
    let traces = format!("{COMPACTION} {VALIDATION} {others} {MOVE_LEADER}");
    let report = test.replay(&traces, 2);
    for part in ["  4 passed", "Produce v8 is invalid", "add --max-version Produce=7"] {
        assert_contains(&report, part);
    }
    assert!(test.broker.state().topics.is_empty());
    test.replay(&format!("{traces} --max-version Produce=7"), 0);

    let report = test.replay(&format!("{traces} --expect known.yaml --update-expect -v"), 3);
    assert_contains(&report, "consumer: NOT TESTED, 0 of 2 traces decided. 2 broken: Produce v8 to");
    let list = test.sandbox.read("known.yaml");
    assert_eq!(list.matches("not explained yet").count(), 1, "{list}");
    // The list must hold on another port too.
    let other = Test::new();
    other.broker.state().injected = test.broker.state().injected;
    other.sandbox.write("known.yaml", &list.replace("not explained yet", "a bug in the encoder"));
    assert_contains(&other.replay(&format!("{traces} --expect known.yaml"), 0), "1 passed, 0 failed, 3 known");
    other.broker.state().injected = None;
    assert_contains(&other.replay(&format!("{traces} --expect known.yaml"), 3), "log-start-stays passes");
}

#[test]
fn a_command_can_start_the_cleaner_and_a_missing_cleaner_is_awaited_once() {
    let test = Test::new();
    test.broker.state().always_compacts = false;
    test.replay(&format!("{COMPACTION} --compact 'touch compact-$TOPIC'"), 0);
    let report = test.replay(&format!("{COMPACTION} --compact 'echo no such tool >&2; exit 7'"), 2);
    assert_contains(&report, "the --compact command failed (exit status: 7)");
    assert_contains(&report, "--compact has failed.\nThe target's standard error ends with:\n  no such tool");

    // The first poll outlasts this timeout, so each trace that waits runs the command once.
    let flags = "--jobs 1 --clean-timeout 0.1 --compact 'echo >> calls'";
    assert_contains(
        &test.replay(&format!("'compaction/black-box/log-*' {flags}"), 2),
        "2 inconclusive: the broker did not",
    );
    assert_eq!(test.sandbox.read("calls"), "\n");
}

#[test]
fn a_trace_that_is_lost_to_a_time_out_fails_the_run_unless_the_list_accepts_it() {
    let test = Test::new();
    test.broker.state().always_compacts = false;
    let traces = format!("'compaction/black-box/log-*' {VALIDATION} {MOVE_LEADER} --clean-timeout 0.1");
    let report = test.replay(&format!("{traces} --junit r.xml --json r.json"), 4);
    assert_contains(&report, "Traces that timed out: 2, because the broker did not compact a topic");
    assert_contains(&test.sandbox.read("r.xml"), "<error message=\"lost: ");
    assert_contains(&test.sandbox.read("r.json"), "\"kind\": \"lost\"");

    test.replay(&format!("{traces} --expect known.yaml --update-expect"), 3);
    let list = test.sandbox.read("known.yaml");
    assert_eq!(list.matches("not explained yet").count(), 1, "{list}");
    test.sandbox.write("known.yaml", &list.replace("not explained yet", "The cleaner is off."));
    test.replay(&format!("{traces} --expect known.yaml --junit r.xml"), 0);
    assert!(!test.sandbox.read("r.xml").contains("<error"));
    // An accepted loss is no evidence.
    test.replay(&format!("{traces} --expect known.yaml --protocol consumer,compaction"), 2);
    test.broker.state().always_compacts = true;
    assert_contains(&test.replay(&format!("{COMPACTION} --expect known.yaml"), 3), "log-start-stays passes");
}

#[test]
fn a_set_up_request_that_never_succeeds_loses_its_trace() {
    let test = Test::injecting(ApiKey::CreateTopics, Injected::Error(ResponseError::RequestTimedOut), usize::MAX);
    assert_contains(&test.replay(&format!("{COMPACTION} --start-timeout 0.5"), 2), "Traces that timed out: 1");
}

#[test]
fn a_command_that_never_worked_fails_the_run() {
    let test = Test::new();
    for (command, problem) in [("exit 7", "failed (exit status: 7)"), ("true", "did not raise the leader epoch")] {
        let report = test.replay(&format!("{COMPACTION} {VALIDATION} --start-timeout 1 --move-leader '{command}'"), 2);
        assert_contains(&report, "  1 passed");
        assert_contains(&report, &format!("the --move-leader command never succeeded. It {problem}"));
    }
}

#[test]
fn a_command_can_finish_its_work_in_the_background() {
    // The subshell continues only when its parent has been reaped.
    let command = "(while kill -0 $$; do :; done; echo >> moved-$TOPIC) &";
    assert_contains(&Test::new().replay(&format!("{VALIDATION} --move-leader '{command}'"), 0), "  1 passed");
}

#[test]
fn a_rejected_commit_counts_only_if_the_owners_commit_succeeds() {
    const ZOMBIE: &str = "fencing/classic-group/commit/member-of-a-group-without-members";
    let test = Test::new();
    let report = test.replay(ZOMBIE, 0);
    assert!(!report.contains("behaves like"), "{report}");
    for error in [ResponseError::IllegalGeneration, ResponseError::UnknownMemberId, ResponseError::InvalidRequest] {
        test.broker.state().injected = Some((ApiKey::OffsetCommit, 0, Injected::Error(error), usize::MAX));
        let trace = "fencing/classic-group/commit/outsider";
        let report = test.sandbox.run(&format!("fencepost-conformance show {trace} --format yaml"), 0);
        let (start, steps) = report.split_once("steps:\n").unwrap();
        let rejected = steps.split("- do:").find(|step| step.contains("error:")).unwrap();
        test.sandbox
            .write("t.yaml", &format!("{}steps:\n- do:{rejected}", start.replace("decisive: 2", "decisive: 1")));
        assert_contains(&test.replay("t.yaml", 2), "also rejects this commit from the partition's owner");
    }
}

#[test]
fn a_broker_that_checks_only_the_offset_is_seen_to_accept_a_zombies_commit() {
    let test = Test::new();
    test.broker.state().never_fences = true;
    assert_contains(&test.replay("fencing/classic-group/commit/future-generation", 1), "got       committed t-0");
}

#[test]
fn a_rejected_fetch_counts_only_if_a_correct_one_succeeds() {
    let test = Test::injecting(ApiKey::Fetch, Injected::Error(ResponseError::FencedLeaderEpoch), usize::MAX);
    let steps = "- {at: consumer, do: {poll: {}}, sends: {f1: {to: A, fetch: {offset: 1, current_leader_epoch: 1}}}}
- {at: A, do: {lead: {leader_epoch: 2, alone: true}}}
- {at: A, do: {deliver: f1}, sends: {f2: {to: consumer, fetch_reply: {error: FENCED_LEADER_EPOCH}}}}";
    let trace = test.sandbox.run("fencepost-conformance show consumer/transactions/aborted --format yaml", 0);
    let start = trace.split_once("steps:\n").unwrap().0.lines().filter(|line| !line.starts_with("decisive"));
    test.sandbox.write("t.yaml", &format!("{}\ndecisive: 3\nsteps:\n{steps}\n", start.collect::<Vec<_>>().join("\n")));
    assert_contains(&test.replay(&format!("t.yaml {MOVE_LEADER}"), 2), "also rejects a correct Fetch");
    test.broker.state().injected = None;
    test.replay(&format!("t.yaml {MOVE_LEADER}"), 0);
}

#[test]
fn a_rebalance_that_does_not_wait_fails_only_the_trace_about_waiting() {
    let test = Test::new();
    for (trace, exit, text) in [
        ("rebalance/join-waits-for-the-members", 1, "expected  no answer"),
        ("commit/previous-generation", 0, "  1 passed"),
        ("commit/owner-while-others-join", 2, "ended without waiting"),
    ] {
        assert_contains(&test.replay(&format!("fencing/classic-group/{trace}"), exit), text);
    }
}

#[test]
fn a_commit_without_a_leader_epoch_needs_no_version_that_has_one() {
    Test::new()
        .replay(&format!("consumer/commit/without-epochs {MOVE_LEADER} --max-version OffsetCommit=2,OffsetFetch=1"), 0);
}

#[test]
fn a_named_commit_version_is_required_only_if_it_has_new_errors() {
    let test = Test::new();
    let trace =
        test.sandbox.run("fencepost-conformance show fencing/classic-group/commit/future-generation --format yaml", 0);
    for (version, exit, text) in [(8, 0, "  1 passed"), (9, 2, "the broker lacks OffsetCommit v9")] {
        test.sandbox.write(
            "t.yaml",
            &trace.replace("\n- do: {commit: {", &format!("\n- do: {{commit: {{version: {version}, ")),
        );
        assert_contains(&test.replay("t.yaml", exit), text);
    }
}

#[test]
fn a_consumer_that_cannot_reach_the_end_fails_the_trace() {
    let test = Test::new();
    test.broker.state().stuck_at = Some(3);
    assert_contains(&test.replay(COMPACTION, 1), "a consumer is stuck at offset 3");
}

#[test]
fn no_request_is_sent_after_the_sasl_session_has_ended() {
    let test = Test::new();
    let jaas = "sasl.jaas.config=Module required username=u password=p;";
    test.sandbox.write("p", &format!("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n{jaas}"));
    test.replay(&format!("{COMPACTION} --command-config p"), 0);
    assert_eq!(test.broker.state().expired_requests, 0);
}

#[test]
fn an_invalid_version_cap_is_a_usage_error() {
    let test = Test::new();
    for (cap, expected) in [("Fetch", "API=VERSION"), ("Fech=1", "`Fech` is not"), ("Fetch=-2", "neither a version")] {
        assert_contains(&test.replay(&format!("--max-version {cap}"), 2), expected);
    }
}

#[test]
fn a_record_must_keep_the_fields_that_the_trace_does_not_name() {
    let replay = |alter, exit| {
        let broker = MockBroker::start(State { always_compacts: true, alters: Some(alter), ..State::default() });
        let trace = "compaction/black-box/latest-value-survives";
        Sandbox::new().run(&format!("fencepost-conformance replay {trace} --bootstrap {}", broker.address), exit)
    };
    replay(|_| {}, 0);
    assert_contains(&replay(|record| record.timestamp.0 += 1, 1), "changed the timestamp of the record at offset");
    assert_contains(&replay(|record| record.headers.reverse(), 1), "changed the headers");
}

#[test]
fn a_group_without_its_member_is_called_empty() {
    let test = Test::new();
    test.broker.state().forgets_members = true;
    assert_contains(&test.replay("fencing/late-commit-after-second-revocation", 2), "the group has no members");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_name_tests_the_leader_epochs_of_a_broker() {
    let test = Test::new();
    assert_contains(&test.replay("KIP-101", 2), "it needs a driver with the protocol replication");
    for (ignores_epochs, result) in [(false, "kept"), (true, "broken")] {
        test.broker.state().ignores_epochs = ignores_epochs;
        // The mock has no lookup by time and no OFFSET_OUT_OF_RANGE, which fails other traces without a diagnosis.
        assert_contains(&test.replay(&format!("KIP-279 {MOVE_LEADER}"), 1), &format!("KIP-279 is {result}"));
        // With several mistakes at once, it does not respond as a leader that lacks only KIP-320.
        let (exit, line) = if ignores_epochs { (2, "KIP-320 is undecided") } else { (1, "bug of KIP-320 is absent") };
        let report = test.replay(&format!("KIP-320 {MOVE_LEADER}"), exit);
        assert_contains(&report, line);
        assert_contains(&report, "KAFKA-7747 was not tested");
    }
}

#[test]
fn a_name_tests_the_tombstones_of_a_broker() {
    let test = Test::new();
    let report = test.replay("KIP-534", 1);
    assert_contains(&report, "the difference is that of KAFKA-8522\n");
    assert_contains(&report, "KAFKA-4545 is undecided");
    test.broker.state().drops_tombstones = true;
    assert_contains(&test.replay("KIP-534", 1), "KAFKA-4545 is present");
    assert_contains(&test.replay("KAFKA-8522", 0), "KAFKA-8522 is absent");
}

#[test]
fn a_broker_is_compared_with_a_release_only_if_the_user_names_one() {
    let test = Test::new();
    assert!(!test.replay(COMPACTION, 0).contains("Compared with"));
    assert_contains(&test.replay(&format!("{COMPACTION} --compatible-with 4.4"), 0), "Compared with kafka-4.4");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_broker_without_kip_848_is_tested_by_the_commits_of_classic_groups() {
    let test = Test::new();
    let command = format!("fencepost-conformance test --bootstrap {} --protocol fencing", test.broker.address);
    // Other traces of this run race against real timers, and one that a busy machine loses makes the exit code 4.
    let command = format!("{command}; [ $(($? == 1 || $? == 4)) = 1 ]");
    // The mock accepts a commit before its member has the assignment.
    assert_contains(
        &test.sandbox.run(&command, 0),
        "FAIL fencing/classic-group/commit/new-generation-without-assignment: ",
    );
}
