//! Stories on the command line, and the explanation that the same steps get by every route.

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read};

const RACE: &str = "configuration: fencing/4.2\nsteps: [{commit: a}, {join: b}, {deliver: [a, commit]}]\n";

fn with_file(text: &str) -> Folder {
    let folder = Folder::new();
    std::fs::write(folder.0.path().join("s.yaml"), text).expect("written");
    folder
}

#[test]
#[ignore = "runs in the release pass"]
fn the_stories_of_the_kips_have_their_pinned_results_and_are_built_in() {
    let (folder, stories) = (Folder::new(), concat!(env!("CARGO_MANIFEST_DIR"), "/stories"));
    expect(&folder, &format!("check '{stories}' --state-limit 2000"), 0, &["kip-101.yaml", "kip-1251-fixed.yaml"]);
    for file in std::fs::read_dir(stories).expect("a folder").map(|entry| entry.expect("an entry").path()) {
        let name = file.file_stem().expect("a name").display();
        let printed = expect(&folder, &format!("check stories/{name} --print-config"), 0, &[]);
        assert_eq!(printed, std::fs::read_to_string(&file).expect("a file"));
    }
    for kip in [101, 279, 320, 534, 1251] {
        expect(&folder, &format!("show KIP-{kip}"), 0, &[&format!("show stories/kip-{kip}\n")]);
    }
    expect(&folder, "check stories/kip-279 --rule KIP-279=applied", 1, &["expected \"fails\""]);
}

/// These inequalities hold at any speed, because each time is measured around the smaller ones.
#[test]
fn a_reported_time_includes_the_experiments_after_the_search() {
    for question in ["stories/kip-320-consumer", "stories/kip-1251-fixed", "consumer/kip-320/lost-suffix", "KIP-1251"] {
        let folder = Folder::new();
        expect(&folder, &format!("check {question} --threads 1 --json r.json"), 0, &[]);
        let (report, seconds) = (folder.report(), |line: &Value| line["seconds"].as_f64().expect("a time"));
        let lines = report["verdicts"].as_array().expect("a list");
        let (summaries, violations): (Vec<_>, Vec<_>) = lines.iter().partition(|line| line["engine"].is_string());
        for violation in violations {
            let own = summaries.iter().find(|summary| summary["configuration"] == violation["configuration"]);
            assert!(seconds(own.expect("a summary")) > seconds(violation), "{question}: {report}");
        }
        assert!(seconds(&report) > summaries.into_iter().map(seconds).sum(), "{question}: {report}");
    }
}

#[test]
fn an_impossible_step_fails_unless_it_is_the_expected_one() {
    let story = "configuration: replication/fixed\nsteps: [{produce: A}, {produce: B}]\n";
    for (expected, code) in [("", 1), ("expect: {impossible: 1}", 1), ("expect: {impossible: 2}", 0)] {
        let folder = with_file(&format!("{story}{expected}"));
        expect(&folder, "show s.yaml", code, &["[1] produce: A", "B is not the leader"]);
        expect(&folder, "check s.yaml --json r.json", code, &["cannot happen"]);
        assert_eq!(folder.report()["verdicts"][0]["story"]["impossible"]["step"], 2);
    }
    let possible = with_file(&format!("{}expect: {{impossible: 2}}", story.replace('B', "A")));
    expect(&possible, "check s.yaml", 1, &["every step happens"]);
}

#[test]
fn only_a_whole_search_with_work_passes() {
    let folder = with_file(RACE);
    expect(&folder, "check s.yaml --rule KIP-1251=applied", 0, &["With `timing: any`, nothing new fails"]);
    expect(&folder, "check s.yaml --rule KIP-1251=applied --state-limit 9", 4, &["CUT SHORT"]);
    expect(&folder, "show s.yaml --state-limit 9", 4, &["not decided"]);
    expect(&with_file("configuration: replication/fixed\nsteps: [{elect: B}]"), "check s.yaml", 2, &["NOTHING TESTED"]);
}

#[test]
fn a_limit_of_the_model_is_neither_a_pass_nor_an_impossible_step() {
    let elections = format!("configuration: replication/2.1\nsteps: [produce A{}", ", elect B, elect A".repeat(3));
    for ending in [", elect B]", ", elect B]\nexpect: {impossible: 8}", ", crash A]"] {
        let folder = with_file(&format!("{elections}{ending}\nrules: {{KIP-207: applied}}"));
        let report = expect(&folder, "check s.yaml --json r.json", 4, &["leader epoch 6"]);
        assert!(!report.contains("`impossible: 8`"), "{report}");
        assert!(folder.report()["verdicts"][0]["story"]["limit"].is_object());
        expect(&folder, "show s.yaml", 4, &["leader epoch 6"]);
    }
    let fails_first = format!("configuration: replication/2.1\nsteps: [produce A{}]", ", elect B, elect A".repeat(4));
    expect(&with_file(&fails_first), "check s.yaml", 1, &["KIP-207"]);
}

#[test]
fn a_pass_says_what_other_timings_and_conditions_do() {
    let race = with_file("configuration: fencing/4.2\nsteps: [commit a, join b]");
    let report = expect(&race, "check s.yaml", 0, &["With other timings, owner-commit-accepted"]);
    let (_, command) = report.split_once("fencepost-model ").expect("a command");
    expect(&race, command.lines().next().expect("a line"), 0, &["STALE_MEMBER_EPOCH"]);
    let loss =
        with_file("configuration: replication/4.4\nsteps: [stop B, produce A, stop A, start B, elect B unclean]");
    expect(&loss, "check s.yaml --state-limit 2000", 0, &["--unconditional --violates no-acked-record-lost"]);
}

#[test]
fn a_stopped_broker_stays_eligible_and_a_crashed_one_does_not() {
    for (verb, violates) in [("stop", false), ("crash", true)] {
        let folder = with_file(&format!(
            "configuration: replication/4.4\nset: {{elr: true, min_isr: 2}}\nunconditional: true\n\
             steps: [produce A, {verb} B, crash A, start A 0, start B]"
        ));
        let report = expect(&folder, "check s.yaml --state-limit 2000", violates.into(), &[]);
        assert_eq!(report.contains("no-acked-record-lost (P1d) fails"), violates, "{report}");
        let trace = expect(&folder, "show s.yaml --format yaml", 0, &["{register: {broker: B"]);
        assert_eq!(trace.contains("{broker: B, broker_epoch: 2, unclean: true}"), violates, "{trace}");
    }
}

#[test]
fn a_story_that_truncates_beside_merged_segments_has_a_trace() {
    for release in ["2.4.0", "4.4.0"] {
        let folder = with_file(&format!(
            "configuration: compaction/{release}
steps: [append k, append l, append k, lose_checkpoint, truncate 2, append l, append l tombstone, tick, tick]"
        ));
        expect(&folder, "show s.yaml --violates idle-log-drops-tombstones --format yaml", 0, &["segment_bytes"]);
    }
}

#[test]
fn input_without_effect_is_refused_or_gets_a_warning() {
    let null = with_file("configuration: compaction/4.4\nsteps: [{append: [k, null]}]");
    expect(&null, "check s.yaml", 2, &["tombstone"]);
    for (message, is_idle) in [("fetch_reply", false), ("list_offsets", true)] {
        let hold = format!("{{hold: {{message: {message}}}}}");
        let folder = with_file(&format!("configuration: replication/4.4\nsteps: [{hold}, produce A, produce A]"));
        assert_eq!(expect(&folder, "check s.yaml", 0, &[]).contains("holds nothing"), is_idle, "{hold}");
    }
}

#[test]
fn a_consequence_of_an_expected_violation_must_be_expected_too() {
    let story = include_str!("../../stories/kip-279.yaml");
    let rest: Vec<_> = story.lines().filter(|line| !line.contains("isr-logs-agree")).collect();
    expect(&with_file(&rest.join("\n")), "check s.yaml --state-limit 2000", 1, &["isr-logs-agree"]);
}

#[test]
fn an_expected_cause_is_judged_within_the_story() {
    for (cause, code) in [("KIP-1251", 0), ("zombie-commit", 1)] {
        expect(
            &with_file(&format!("{RACE}expect: {{owner-commit-accepted: fails because {cause}, S4': fails}}")),
            "check s.yaml",
            code,
            &[],
        );
    }
}

#[test]
fn a_story_its_trace_and_its_path_get_one_explanation() {
    let folder = with_file(RACE);
    expect(&folder, "show s.yaml --format yaml > t.yaml", 0, &[]);
    let trace = read(&folder, "t.yaml");
    let value = |key: &str| trace.lines().find_map(|line| line.trim().strip_prefix(key)).expect("a header");
    for steps in ["s.yaml", "t.yaml", &format!("{} --path {}", value("configuration: "), value("path: "))] {
        for format in ["text", "html"] {
            let parts = [
                "owner-commit-accepted",
                "first differ at step 6",
                "KIP-1251, fixed",
                "With the fix",
                "STALE_MEMBER_EPOCH",
            ];
            assert!(!expect(&folder, &format!("show {steps} --format {format}"), 0, &parts).contains("was edited"));
        }
    }
    expect(&folder, "show t.yaml --rule KIP-1251=applied", 0, &["commit #1 is accepted"]);
    expect(&folder, "show t.yaml --set commits=0", 1, &["Step 2 of the trace's path", "cannot happen"]);
    expect(&folder, "show t.yaml --step 'b sends'", 0, &["   9  member b sends a heartbeat"]);
    let edited = with_file(&trace.replace("\n  error: STALE_MEMBER_EPOCH", "\n  error: ILLEGAL_GENERATION"));
    expect(&edited, "show s.yaml", 0, &["step 3 was edited"]);
}

#[test]
fn a_refused_step_and_an_idle_bound_name_the_missing_bounds() {
    let (folder, general) = (Folder::new(), "replication/fixed/general");
    expect(&folder, &format!("show {general} --step 'elects B'"), 2, &["add --set chosen=1\n"]);
    expect(&folder, &format!("show {general} --step 'fences B'"), 2, &["add --set fences=1 --set fenced=B\n"]);
    for command in ["show", "simulate", "check"] {
        expect(
            &folder,
            &format!("{command} {general} --set writes=1 --set fenced=A"),
            0,
            &["no effect without `fences`"],
        );
        let code = if command == "check" { 2 } else { 0 };
        expect(&folder, &format!("{command} {general} --set writes=1 --set fences=1"), code, &["The key `fences`"]);
    }
}

#[test]
fn the_comments_of_a_trace_map_the_names_that_show_uses() {
    let folder = Folder::new();
    expect(&folder, "show KIP-279", 0, &["offset 1 = record B0 (epoch 1)"]);
    expect(&folder, "show KIP-279 --format yaml", 0, &["r2 is B0", "[1, 1, r2]", "\n# 9. A receives from B: "]);
    let shortest = "show compaction/segment-mtime/late-first-round --violates delete-retention-honoured";
    expect(&folder, shortest, 0, &["advances to 2", "offset 1 = l=v1"]);
    expect(
        &folder,
        "show KAFKA-4545 --format yaml",
        0,
        &["x and y are l and m", "4950 + 50 T", "clock_ms: 5050", "key: x"],
    );
}

#[test]
fn the_engines_agree_on_the_bounds_that_stories_use() {
    let folder = Folder::new();
    for name in [
        "replication/high-watermark/general:writes=1:crashes=0,1:restarts=false:unnoticed=B:chosen=1:settles=true",
        "replication/fixed/general:writes=1,0:fences=1:fenced=B:unfences=1:settles=true",
        "fencing/fixed/general:leaves=1:returns=1:settles=true",
    ] {
        let [explicit, symbolic] = ["fencepost", "symbolic"].map(|engine| {
            folder.run(&format!("check {name} --engine {engine} --json r.json"));
            let summary = folder.report()["verdicts"][0].take();
            (summary["unique"].as_u64().expect("a count"), summary["exercised"].clone())
        });
        assert_eq!(explicit, symbolic, "{name}");
    }
}

#[test]
fn a_log_is_idle_only_if_no_write_leads_to_its_next_round() {
    let expired = "configuration: compaction/4.4\nsteps: [{append: k}, {append: [k, tombstone]}, clean, tick";
    expect(&with_file(&format!("{expired}]")), "check s.yaml", 1, &["idle-log-drops-tombstones"]);
    expect(&with_file(&format!("{expired}, {{append: l}}, clean]")), "check s.yaml", 0, &["No violation"]);
    expect(&with_file(&format!("{expired}, {{append: l}}]")), "check s.yaml", 0, &["No violation"]);
}

#[test]
fn stating_that_eligible_leader_replicas_are_off_changes_no_verdict() {
    let steps = "[produce A, stop B, crash A, {start: {broker: A, keep: 0}}, start B]";
    for (release, code, part) in [("3.9", 1, "KIP-966"), ("4.4", 1, "KIP-966"), ("fixed", 0, "would be violated")] {
        let folder = with_file(&format!("configuration: replication/{release}\nset: {{min_isr: 2}}\nsteps: {steps}"));
        for flag in ["", "--set elr=false"] {
            expect(&folder, &format!("check s.yaml {flag}"), code, &[part]);
        }
    }
}

#[test]
fn an_old_release_that_passes_or_forbids_a_step_says_which_bugs_it_has() {
    let caveat = "This model has only some of the bugs";
    expect(&with_file("configuration: consumer/2.2\nsteps: [append A]"), "check s.yaml", 0, &[caveat]);
    expect(&with_file("configuration: replication/2.2\nsteps: [produce B]"), "check s.yaml", 1, &[caveat]);
    let latest = expect(&with_file("configuration: consumer/latest\nsteps: [append A]"), "check s.yaml", 0, &[]);
    assert!(!(latest + &expect(&with_file(RACE), "check s.yaml", 1, &[])).contains(caveat));
}

/// Kafka 2.0.0 has KIP-279, and still knows no end offset for an epoch below its whole cache (KAFKA-7415).
#[test]
fn a_trace_that_needs_two_fixes_is_no_regression_test_of_the_named_one() {
    let steps = "[stop B, stop A, start B 0, elect B unclean, produce B, produce B, start A]";
    for (release, bug, needs_two) in [("1.1", "KAFKA-6361", true), ("2.0.0", "KAFKA-7415", false)] {
        let folder =
            with_file(&format!("configuration: replication/{release}\nset: {{start.records: 1}}\nsteps: {steps}"));
        expect(&folder, "check s.yaml", 1, &[&format!("Kafka bug {bug}")]);
        let shown = expect(&folder, "show s.yaml --format yaml", 0, &[]);
        assert_eq!(shown.contains("cannot tell the bug from its fix"), needs_two, "{shown}");
    }
}

/// KAFKA-12257, which Kafka fixed with topic ids.
#[test]
fn a_consumer_that_rejects_the_current_metadata_fails_the_story_unless_that_is_expected() {
    for (release, stalls) in [("2.8", true), ("3.1", false)] {
        let steps = "[elect B, append B, recreate A, append A]";
        let story = format!("configuration: consumer/{release}\nsteps: {steps}\n");
        let expecting = with_file(&format!("{story}expect: {{consumer: stuck}}"));
        expect(&expecting, "check s.yaml", i32::from(!stalls), &[]);
        expect(&expecting, "check s.yaml --print-config --timing rest", 0, &["\n  consumer: stuck\n"]);
        let folder = with_file(&story);
        let checked = expect(&folder, "check s.yaml", i32::from(stalls), &[]);
        let shown = expect(&folder, "show s.yaml", 0, &[]);
        assert_eq!(checked.contains("At the end, the consumer rejects the current metadata"), stalls, "{checked}");
        assert_eq!(checked.contains("Warning: After step 3, the routine step `metadata"), stalls, "{checked}");
        assert_eq!(shown.contains("rejects this metadata"), stalls, "{shown}");
    }
}

#[test]
fn a_consumer_that_ends_before_a_committed_record_gets_a_warning() {
    let warning = "Warning: At the end, the consumer has not read the committed record at offset 2.";
    for (set, steps, is_behind) in [
        // B returns OFFSET_OUT_OF_RANGE, and A names it again.
        ("start.ends: [2, 1], preferred: B", "[append A]", true),
        // B returns no records.
        ("start.ends: [2, 2], preferred: B", "[append A]", true),
        ("start.ends: [2, 1], preferred: B", "[append A, follow B]", false),
        ("start.ends: [2, 1]", "[append A]", false),
        // An exception is the consumer's answer.
        ("start.ends: [2, 1], reset: none", "[elect B, append B, append B]", false),
    ] {
        let folder = with_file(&format!("configuration: consumer/4.4\nset: {{start.read: 2, {set}}}\nsteps: {steps}"));
        let text = expect(&folder, "check s.yaml", 0, &[]);
        assert_eq!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(warning), is_behind, "{text}");
    }
}

#[test]
fn a_second_violation_does_not_change_the_explanation_of_the_first() {
    let commit = "{hold: {from: a, message: commit}}, commit a";
    let explained = |rest: &str| {
        let folder = with_file(&format!("configuration: fencing/4.0\nsteps: [{commit}, join c, release{rest}]"));
        let text = expect(&folder, "check s.yaml", 1, &[]).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains("of member a for t-0 (epoch 2") && text.contains("Here commit #1"), "{text}");
    };
    explained("");
    explained(&format!(", {commit}, leave b, release"));
}

#[test]
fn every_report_of_a_stuck_story_starts_with_the_step() {
    let steps = "[append k, {append: [k, tombstone]}, roll, clean, append l, roll, clean, tick, roll, clean]";
    let folder = with_file(&format!("configuration: compaction/fixed\nsteps: {steps}"));
    expect(&folder, "check s.yaml --junit j --markdown m", 1, &["idle-log-drops-tombstones"]);
    assert!(read(&folder, "j").contains("<failure message=\"Step 9 of the story"));
    assert!(read(&folder, "m").contains("| s.yaml | **Step 9 of the story"));
}

#[test]
fn a_printed_story_names_the_causes_of_its_failures() {
    let folder = with_file(&format!("{RACE}expect: {{owner-commit-accepted: fails, S4': fails}}"));
    expect(&folder, "check s.yaml --print-config > printed.yaml", 0, &[]);
    assert!(read(&folder, "printed.yaml").contains("owner-commit-accepted: fails because KIP-1251"));
    expect(&folder, "check printed.yaml", 0, &[]);
}

#[test]
fn a_fail_over_ends_no_other_wait() {
    let steps = "[produce A, hold A B, produce A, crash A, produce B, release, start A, elect A, metadata C]";
    let folder = with_file(&format!("configuration: replication/2.0.1\nrules: {{KIP-207: applied}}\nsteps: {steps}\n"));
    let text = expect(&folder, "check s.yaml", 0, &["isr-has-committed", "stuck at step 5", "step 8"]);
    assert!(!text.contains("step 9"), "{text}");
}

#[test]
fn a_step_can_need_two_waits_to_end() {
    let steps = "[produce A, crash A, produce B, start A, elect A, metadata B]";
    let folder = with_file(&format!("configuration: replication/fixed\nsteps: {steps}\n"));
    expect(&folder, "check s.yaml", 0, &["the fail-over did", "the routine step did"]);
}

#[test]
fn a_file_may_expect_that_a_late_routine_step_makes_a_step_impossible() {
    let story = "configuration: consumer/4.4\nsteps: [append A, high_watermark A, follow B]\n";
    expect(&with_file(story), "check s.yaml", 0, &["stuck at step 2", "`follow B`"]);
    expect(
        &with_file(&format!("{story}expect: {{impossible: 2}}")),
        "check s.yaml",
        0,
        &["As expected", "only because"],
    );
    // Kafka's controller replaces the leader, whatever the file expects.
    let story =
        "configuration: replication/fixed\nsteps: [crash A, produce B, start A, elect A]\nexpect: {impossible: 2}";
    expect(&with_file(story), "check s.yaml", 1, &["every step happens"]);
}

#[test]
fn the_impossible_step_is_blamed() {
    for (model, steps, blamed) in [
        ("compaction", "append k, append l, lose_checkpoint, alter cleanup_policy, clean", 5),
        ("replication", "crash A, produce B, start A, crash B, elect B", 5),
        // The later step names the very step that this one needs.
        ("replication", "elect B, produce B, metadata B", 2),
        ("replication", "crash A, produce B, elect B", 2),
    ] {
        let folder = with_file(&format!("configuration: {model}/4.4\nsteps: [{steps}]\n"));
        expect(&folder, "check s.yaml --json r.json", 1, &["cannot happen"]);
        assert_eq!(folder.report()["verdicts"][0]["story"]["impossible"]["step"], blamed, "{steps}");
    }
}

/// Before 2.1, a leader also removed a follower that had every record (KAFKA-7152).
#[test]
fn a_shrink_without_effect_makes_no_later_step_impossible_in_an_old_release() {
    let steps = "[produce A, hold A B, shrink_isr A, crash A, elect B unclean]";
    for (release, code, words) in [("2.0", 4, "meets a limit"), ("2.1", 4, "B already leads")] {
        let folder = with_file(&format!("configuration: replication/{release}\nsteps: {steps}\n"));
        expect(&folder, "check s.yaml", code, &[words]);
    }
}

#[test]
fn a_later_mention_of_a_routine_step_that_could_not_wait_hides_no_violation() {
    let steps = "commit a, join b, deliver coordinator a heartbeat_reply, commit a, deliver a coordinator commit";
    for rest in ["", ", heartbeat a"] {
        let folder = with_file(&format!("configuration: fencing/4.2\nsteps: [{steps}{rest}]\n"));
        expect(&folder, "check s.yaml", 1, &["owner-commit-accepted (S4) fails", "KIP-1251"]);
        expect(&folder, "show s.yaml", 0, &["STALE_MEMBER_EPOCH"]);
        expect(&folder, "check s.yaml --rule KIP-1251=applied", 0, &[]);
    }
}

/// A reassignment raises the epoch without changing the leader (KAFKA-9212).
#[test]
fn electing_the_current_leader_meets_a_limit() {
    for (design, write) in [("consumer/2.3", "append"), ("replication/4.4", "produce")] {
        let folder = with_file(&format!("configuration: {design}\nsteps: [{write} A, elect A]\n"));
        assert!(!expect(&folder, "check s.yaml", 4, &["meets a limit", "reassignment"]).contains("cannot happen"));
    }
}
