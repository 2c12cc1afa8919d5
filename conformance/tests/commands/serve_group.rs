//! `serve --group` with a small correct member, with one planted bug for each rule, and with programs that misbehave.

use crate::sandbox::{Sandbox, assert_contains};

const MEMBER: &str = "python3 \"$CRATE/tests/data/naive_member.py\"";

#[track_caller]
fn serve(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance serve --group {arguments}"), exit)
}

#[test]
fn a_correct_member_passes_under_both_protocols() {
    let scenarios =
        "group/handover group/leave group/fenced 'group/*removed' 'group/*join-*' 'group/revoke/*' --jobs 8";
    let report = serve(&format!("{scenarios} -- {MEMBER} consumer"), 0);
    assert_contains(&report, "16 passed, 0 failed, 0 known, 6 skipped");
    assert_eq!(report.matches(": applies only to the classic protocol").count(), 5, "{report}");
    assert_contains(&report, ": not reached: the program does not use $INSTANCE");
    // `group/fenced` is named, but applies only to the other protocol.
    assert_contains(&serve(&format!("{scenarios} -- {MEMBER} eager"), 2), "20 passed, 0 failed, 0 known, 2 skipped");
}

#[test]
#[ignore = "runs in the release pass"]
fn each_rule_fails_on_its_planted_bug() {
    let cases = [
        (
            "handover",
            "consumer keeps-reading",
            "read a released partition",
            "got p1 offset 5, after the client had released p1",
        ),
        ("handover", "eager keeps-reading", "read a released partition", "JoinGroup (member-1, owns [])"),
        ("handover", "eager commits-released", "rewound the committed offset", "committed p1 offset 5, although"),
        (
            "handover",
            "consumer commits-first",
            "committed ahead of the application",
            "p0 offset 3, before the application got offset 2",
        ),
        ("handover", "consumer skips", "skipped records", "got p0 offset 3, although nobody had processed offset 2"),
        ("busy-removed", "eager keeps-position", "repeated records", "although the previous owner had committed"),
        ("open-transaction", "consumer", "repeated records", "OffsetFetch (require_stable=false)"),
        ("handover --step-timeout 10", "eager never-rejoins", "stalled", "never reached the assignment [p0]"),
        ("lost-grant", "consumer new-member-id", "stalled", "joined under a new member id without leaving"),
        ("handover", "eager gives-up", "exited after an error", "printed `error tired`"),
        ("handover", "eager invents", "printed a record that it never fetched", "p0 offset 102"),
    ];
    std::thread::scope(|scope| {
        for (scenario, bug, outcome, detail) in cases {
            scope.spawn(move || {
                let report = serve(&format!("group/{scenario} -- {MEMBER} {bug}"), 1);
                assert_contains(&report, &format!("got       {outcome}"));
                // Load can add records, so only the first offsets of a play are certain.
                assert_contains(&report.replace(char::is_numeric, ""), &detail.replace(char::is_numeric, ""));
            });
        }
    });
}

/// The command for a member of `conformance/clients/wrong`.
fn flawed(name: &str, protocol: &str) -> String {
    format!("python3 -B \"$CRATE/clients/wrong/flaws.py\" {name} {protocol}")
}

#[test]
fn a_listed_harm_does_not_hide_a_later_one_in_the_same_play() {
    let sandbox = Sandbox::new();
    let member = "
import sys
from flaws import KeepsAnOldPosition, Member, Position
class Mine(KeepsAnOldPosition if 'repeats' in sys.argv else Member):
    def store(self, record):
        self.stored[record.partition] = Position(record.offset + 1, 7)
Mine('consumer').run()
";
    sandbox.write("mine.py", member);
    let serve = |flags: &str, flaw: &str, exit| {
        let member = format!("env PYTHONPATH=\"$CRATE/clients/wrong\" python3 -B mine.py {flaw}");
        sandbox.run(
            &format!("fencepost-conformance serve --group group/handover --expect k.yaml {flags} -- {member}"),
            exit,
        )
    };
    serve("--update-expect", "", 3);
    sandbox.write("k.yaml", &sandbox.read("k.yaml").replace("not explained yet", "It is known."));
    assert_contains(&serve("", "", 0), "KNOWN  group/handover");
    assert_contains(&serve("", "repeats", 3), "wrong leader epoch; outcome: expected correct, got repeated records");
}

#[test]
fn every_report_counts_the_repeats_that_pass_only_with_seeks() {
    let sandbox = Sandbox::new();
    let command = "fencepost-conformance serve --group group/handover --json j --junit x --markdown m";
    let text = sandbox.run(&format!("{command} --seeks -- {}", flawed("ResumeGoesBack", "cooperative")), 0);
    for report in [text, sandbox.read("j"), sandbox.read("x"), sandbox.read("m")] {
        assert_contains(&report, "group/handover: records repeated below");
        assert_contains(&report, "partitions given up needlessly: 0");
    }
    let report = sandbox.run(&format!("{command} -- {}", flawed("ResumeGoesBack", "cooperative")), 1);
    assert_contains(&report, "although the client itself had committed offset 5");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_released_list_accepts_a_commit_that_is_too_low_under_its_former_outcome() {
    let sandbox = Sandbox::new();
    let message = "outcome: expected correct, got released a partition without committing";
    sandbox.write(
        "list.yaml",
        &format!("- {{trace: group/busy-revoke, step: '6', message: '{message}', reason: Known.}}"),
    );
    let member = flawed("CommitsTheLastOffset", "consumer");
    let command =
        format!("fencepost-conformance serve --group group/busy-revoke --expect list.yaml --json j -- {member}");
    sandbox.run(&command, 0);
    assert_contains(&sandbox.read("j"), "committed too low an offset");
}

#[test]
fn a_program_that_never_joins_passes_no_scenario() {
    assert_contains(&serve("-- yes read 0 2", 2), "printed a record before it joined the group");
    assert_contains(&serve("--start-timeout 0.2 -- yes error", 2), "did not join $GROUP within 0.2 s");
    assert_contains(&serve("-- true", 2), "before it joined $GROUP");
    assert_contains(&serve("-- ./missing", 2), "command could not be started");
}

#[test]
fn a_program_that_does_not_wait_reaches_no_busy_scenario() {
    assert_contains(&serve(&format!("group/busy-revoke -- {MEMBER} eager never-waits"), 2), "does not wait for a line");
}

#[test]
fn a_users_scenario_is_played_and_a_race_that_does_not_happen_is_not_reached() {
    let sandbox = Sandbox::new();
    let steps = "steps:\n  - move_coordinator\n  - settle: [2]\n";
    sandbox.write("moves.yaml", &format!("id: mine/moves\ntitle: Moves\n{steps}"));
    let race = "reached_if: { request: commit, error: FENCED_MEMBER_EPOCH }";
    sandbox.write("race.yaml", &format!("id: mine/race\ntitle: Race\n{race}\n{steps}"));
    let report = sandbox.run(
        &format!("fencepost-conformance serve --group moves.yaml race.yaml -v --repeat 2 -- {MEMBER} consumer"),
        2,
    );
    assert_contains(&report, "Nothing in race.yaml was compared (not reached: ");
    assert_contains(&report, "PASS   mine/moves");
    assert_contains(&report, "SKIP   mine/race: not reached: no commit request got FENCED_MEMBER_EPOCH");
    sandbox.write("race.yaml", "id: mine/race\ntitle: Race\nsteps:\n  - assign: [7]\n");
    assert_contains(&sandbox.run("fencepost-conformance serve --group race.yaml -- true", 2), "race.yaml: line 4");
}

#[test]
fn a_scenario_can_close_an_idle_member_and_require_that_it_leaves() {
    let sandbox = Sandbox::new();
    sandbox.write("idle.yaml", "{id: mine/idle, title: An idle member closes, steps: [close, require: left]}");
    for (class, exit) in [("Member", 0), ("type('Stays', (Member,), {'close': lambda _: None})", 1)] {
        sandbox.write("mine.py", &format!("from member import Member\n{class}('eager').run()\n"));
        let line = "PYTHONPATH=\"$CRATE/clients/wrong\" fencepost-conformance serve --group idle.yaml --step-timeout 3 -- python3 -B mine.py";
        let report = sandbox.run(line, exit);
        assert_eq!(report.contains("the client did not leave the group"), exit == 1, "{report}");
    }
}

#[test]
fn a_program_that_exits_after_an_injected_error_is_restarted() {
    let sandbox = Sandbox::new();
    let report = sandbox
        .run(&format!("fencepost-conformance serve --group group/lost-grant --json r -- {MEMBER} eager exits"), 0);
    assert_contains(&report, "group/lost-grant: restarts after an error that the scenario caused: 1");
    assert_contains(&sandbox.read("r"), "and is restarted");
}

/// The member takes the end of its input for an answer, and commits at once.
#[test]
fn a_crash_lets_the_program_finish_no_record() {
    let sandbox = Sandbox::new();
    let steps = "[{repeat: {times: 10, steps: [{produce: {partition: 1, records: 1}}, {busy: 1}, restart]}}]";
    sandbox.write("a.yaml", &format!("{{id: mine/a, title: A, steps: {steps}}}"));
    let command = format!("fencepost-conformance serve --group a.yaml -- {MEMBER} eager overlooks-the-end");
    assert_contains(&sandbox.run(&command, 0), "1 passed");
}

#[test]
fn a_slow_restart_is_no_stall() {
    let report = serve(&format!("group/lost-grant --step-timeout 3 -- sh -c 'sleep 4; exec {MEMBER} eager exits'"), 0);
    assert_contains(&report, "restarts after an error that the scenario caused: 1");
}

/// The member suspends `serve` for longer than the limit.
#[test]
fn time_in_which_nothing_could_run_is_no_stall() {
    assert_contains(&serve(&format!("group/handover --step-timeout 3 -- {MEMBER} eager suspends"), 0), "1 passed");
}

#[test]
fn a_hold_that_catches_nothing_is_not_reached_also_in_a_subfolder() {
    let sandbox = Sandbox::new();
    sandbox.run("mkdir -p mine/holds", 0);
    let steps = "[{hold_request: {request: commit}}, {deliver: commit}]";
    sandbox.write("mine/holds/a.yaml", &format!("{{id: mine/a, title: A, steps: {steps}}}"));
    let report = sandbox.run(&format!("fencepost-conformance serve --group mine -- {MEMBER} eager"), 2);
    assert_contains(&report, "not reached: the client sent no commit request");
}

#[test]
fn what_no_scenario_offers_is_named() {
    for (program, expected) in [
        (format!("env GROUP=mine {MEMBER} eager"), "uses the group `mine` instead of $GROUP"),
        (format!("{MEMBER} consumer two-members"), "a second member"),
        (format!("{MEMBER} eager transactional"), "transactions are not supported"),
        (format!("{MEMBER} eager streams"), "Kafka Streams, which is not supported"),
    ] {
        assert_contains(&serve(&format!("group/handover -- {program}"), 2), expected);
    }
    assert!(!serve("-- 'member --password sesame'", 2).contains("sesame"));
}

#[test]
fn an_expectation_list_allows_exactly_the_recorded_outcome() {
    let sandbox = Sandbox::new();
    let command = "fencepost-conformance serve --group group/lost-grant --expect list.yaml";
    sandbox.run(&format!("{command} --update-expect -- {MEMBER} eager gives-up"), 3);
    let list = sandbox.read("list.yaml");
    assert_contains(&list, "pinned");
    sandbox.write("list.yaml", &list.replace("not explained yet", "It gives up."));
    assert_contains(
        &sandbox.run(&format!("{command} --repeat 2 -- {MEMBER} eager gives-up"), 0),
        "failed in 2 of 2 plays",
    );
    assert_contains(&sandbox.run(&format!("{command} -- {MEMBER} eager"), 3), "group/lost-grant passes");
}

#[test]
fn a_wait_for_a_request_that_the_client_sends_elsewhere_is_lost() {
    let sandbox = Sandbox::new();
    sandbox.run("mkdir mine", 0);
    let steps = "[{hold_request: {request: offset_fetch}}, {await: {held: offset_fetch}}, {deliver: offset_fetch}]";
    sandbox.write("mine/a.YAML", &format!("{{id: mine/a, title: A, steps: {steps}}}"));
    let report =
        sandbox.run(&format!("fencepost-conformance serve --group mine --step-timeout 3 -- {MEMBER} eager"), 2);
    assert_contains(&report, "Traces that timed out: 1, because the client's next");
}

#[test]
fn each_argument_needs_a_compared_play() {
    let report = serve(&format!("group/handover 'group/sync-over*' -- {MEMBER} consumer"), 2);
    assert_contains(&report, "Nothing in group/sync-over* was compared");
}

#[test]
fn each_play_has_its_own_names_and_keeps_them_across_a_restart() {
    let sandbox = Sandbox::new();
    let member = format!("sh -c 'echo $TOPIC >> topics; echo $GROUP >> groups; exec {MEMBER} eager'");
    let scenarios = "group/handover group/log-fetched-record-compacted";
    assert_contains(
        &sandbox.run(&format!("fencepost-conformance serve --group {scenarios} -- {member}"), 0),
        "2 passed",
    );
    for names in ["topics", "groups"].map(|file| sandbox.read(file)) {
        let names: Vec<_> = names.lines().collect();
        assert!(matches!(names[..], [first, second, restarted] if first != second && second == restarted), "{names:?}");
    }
}

#[test]
fn a_member_with_the_fixed_names_still_passes() {
    for (names, protocol) in [("TOPIC=fencepost GROUP=fencepost", "consumer"), ("TOPIC=fencepost", "eager")] {
        assert_contains(&serve(&format!("group/handover -- env {names} {MEMBER} {protocol}"), 0), "1 passed");
    }
}
