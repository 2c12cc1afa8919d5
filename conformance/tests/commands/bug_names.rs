//! `replay` with the name of a bug, and with `fixed` or a release as its variant.

use std::collections::BTreeMap;

use fencepost_bugs::Bug;
use fencepost_conformance::testing::failing_traces;

use crate::sandbox::Sandbox;
use crate::seeded::sample;

#[track_caller]
fn replay(arguments: &str, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay {arguments} 2>&1"), exit)
}

#[test]
fn a_target_passes_a_bugs_traces_only_without_that_bug() {
    replay("KIP-1251", 0);
    for (name, release) in [("kip-534", "3.0"), ("KIP-1251", "4.2"), ("Zombie-Commit", "latest"), ("KIP-903", "3.2")] {
        replay(&format!("{name} --variant fixed"), 0);
        replay(&format!("{name} --variant {release}"), 1);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn the_failing_traces_of_each_bug_are_current() {
    let (path, text) = (concat!(env!("CARGO_MANIFEST_DIR"), "/bugs/failing.txt"), failing_traces());
    if std::fs::read_to_string(path).expect("a file") != text {
        assert!(std::env::var_os("FENCEPOST_BLESS").is_some(), "{path} is stale; run `.ci/run --bless`");
        std::fs::write(path, text).expect("a writable file");
    }
}

#[test]
fn the_reference_says_what_it_was_compared_with() {
    assert!(replay("KIP-1251 --variant 4.4", 0).contains("Compared 4.4 with itself plus the fix of KIP-1251."));
}

#[test]
fn a_patch_release_passes_because_it_has_the_fix() {
    for name in ["KAFKA-20601", "KAFKA-20442"] {
        replay(&format!("{name} --variant 4.3.1"), 1);
        let output = replay(&format!("{name} --variant 4.3.2"), 0);
        assert!(
            output.contains("4.3.2 ran as kafka-4.3 assignor_raises_epoch=true")
                && !output.contains("has a known Kafka bug"),
            "{output}"
        );
    }
}

#[test]
fn a_release_has_the_bugs_that_mutants_model() {
    let trace = "replication/wiped-replica/broker-epoch-unchecked/violates-p1c";
    replay(&format!("{trace} --variant 3.2"), 0);
    replay(&format!("{trace} --variant 3.5"), 1);
}

#[test]
fn a_bug_without_a_trace_says_what_exists() {
    assert!(replay("stale-join", 2).contains("finding stale-join"));
    assert!(replay("KAFKA-1", 2).contains("no trace cites it"));
}

#[test]
fn the_reference_agrees_with_the_history_or_cannot_tell() {
    for bug in sample(Bug::past(), 3) {
        for release in bug.fixed_in.iter().chain([&bug.since]) {
            // A KIP can also select the bug of another protocol.
            let name = bug.names.iter().find(|name| name.starts_with("KAFKA")).unwrap_or(&bug.name);
            let (command, right) =
                (format!("fencepost-conformance replay '{name}' --variant {release}"), u8::from(bug.affects(*release)));
            Sandbox::new().run(&format!("{command}; case $? in {right}|2) ;; *) exit 1;; esac"), 0);
        }
    }
}

#[test]
fn a_bug_does_not_pass_by_the_traces_of_another_that_once_had_its_id() {
    assert!(replay("KAFKA-15479 --variant 3.6.0", 2).contains("those of PR-13561"));
    assert!(!replay("PR-13561 --variant 3.6.0", 0).contains("has no counterexample"));
    for flags in ["", "--compatible-with 3.6.0"] {
        assert!(replay(&format!("KAFKA-15479 {flags}"), 0).contains("was not tested. These traces show PR-13561"));
    }
}

#[test]
fn a_withdrawn_mutant_is_in_no_release_and_keeps_its_traces() {
    for Bug { name: id, since, .. } in sample(Bug::past().filter(|bug| bug.is_withdrawn()), 2) {
        replay(&format!("{id} --variant {since}"), 2);
    }
    let planted = replay("KAFKA-8335 --variant 2.2.0 --rule KAFKA-8335=undone", 1);
    assert!(planted.contains("A planted bug that resembles KAFKA-8335 is present"), "{planted}");
    let trace = "consumer/where-the-logs-part/divergent-as-position/violates-p5-exception";
    replay(trace, 0);
    assert!(replay(&format!("{trace} --variant 2.5.1"), 1).contains("KAFKA-10113, which the reference leaves out"));
}

#[test]
fn a_bug_is_judged_by_its_own_fix_alone() {
    replay("KIP-903 --variant 4.4 --rule KIP-903=undone", 1);
    replay("lost-ack --variant 4.4 --rule lost-ack=applied", 0);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_bug_of_leader_epochs_is_judged_by_its_own_fix_alone() {
    for (arguments, exit) in [
        ("KAFKA-7415 --variant kip-279", 0),
        ("KAFKA-7415 --variant 2.0.0", 1),
        ("KAFKA-7415 --variant 2.0.1", 0),
        ("KIP-279 --variant kip-101 --rule KIP-279=applied", 0),
        ("KIP-279 --variant kafka-4.4:rule.KIP-279=undone", 1),
    ] {
        replay(arguments, exit);
    }
}

#[test]
fn the_reference_plays_two_bugs_at_once() {
    for name in ["KIP-903", "KIP-207"] {
        replay(&format!("{name} --variant 4.4 --rule KIP-903=undone --rule KIP-207=undone"), 1);
    }
}

#[test]
fn the_reference_says_what_it_cannot_play() {
    for (arguments, reason) in [
        ("KIP-966 --variant 3.9.2", "was not tested"),
        ("KIP-279 --variant 0.10", "neither it nor its fix"),
        ("KIP-534 --rule first_log=overdue", "only the model has"),
        ("KIP-1251 --rule typo=1", "no rule `typo`"),
    ] {
        assert!(replay(arguments, 2).contains(reason), "{arguments}");
    }
}

#[test]
fn a_verdict_does_not_depend_on_the_other_arguments() {
    let arguments = ["KAFKA-10706", "KIP-1251", "deleted-key", "'compaction/black-box/tombstone*'"];
    for variant in sample(["4.0", "4.4", "fixed"], 1) {
        let results = |arguments: &str| {
            let text = Sandbox::new()
                .run(&format!("fencepost-conformance replay {arguments} --variant {variant} --format json || true"), 0);
            let report: serde_json::Value = serde_json::from_str(&text).expect("JSON");
            let traces = report["traces"].as_array().expect("a list").iter();
            traces
                .map(|trace| ["id", "verdict"].map(|key| trace[key].as_str().expect("text").to_owned()))
                .collect::<Vec<_>>()
        };
        // A trace that several arguments select is reported once, with its worst verdict.
        let mut alone = arguments.map(results).concat();
        alone.sort_by_key(|[_, verdict]| (verdict == "failed", verdict == "passed"));
        let by_id = |results: Vec<[String; 2]>| results.into_iter().map(<(_, _)>::from).collect::<BTreeMap<_, _>>();
        assert_eq!(by_id(results(&arguments.join(" "))), by_id(alone), "{variant}");
    }
}

#[test]
fn a_bugs_traces_work_in_show_and_in_a_list() {
    work_in_show_and_in_a_list("KIP-207");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_traces_of_a_kip_with_two_protocols_work_in_show_and_in_a_list() {
    work_in_show_and_in_a_list("KIP-320");
}

fn work_in_show_and_in_a_list(name: &str) {
    let sandbox = Sandbox::new();
    for line in sandbox.run(&format!("fencepost-conformance list {name}"), 0).lines().rev().take(8) {
        sandbox.run(&format!("fencepost-conformance show {}", line.split(' ').next().expect("an id")), 0);
    }
    for flag in ["--update-expect", ""] {
        sandbox.run(&format!("fencepost-conformance replay {name} --variant 4.4 --expect list.yaml {flag}"), 0);
    }
}

/// `conformance/drivers/kafka/finding --expect-fixed` rests on this, if a finding has no trace of the fixed behaviour.
#[test]
fn a_finding_with_a_lone_trace_is_absent_from_kafka_with_only_its_fix() {
    let is_lone = |bug: &&Bug| bug.reproduce.iter().any(|words| words.len() == 2 && words[0] == "trace");
    let findings: Vec<_> = Bug::findings().filter(is_lone).collect();
    assert!(findings.len() > 10);
    for finding in findings {
        let kafka = if finding.protocol == "consumer" { "kip-320" } else { "kafka-4.4" };
        let (key, value) = finding.rule.expect("the finding has a fix");
        let target = crate::reference_driver::target(&format!("{kafka}:rule.{key}={value}"), &serde_json::json!({}));
        let command = format!("fencepost-conformance replay {} {target} --format json || true", finding.name);
        let report: serde_json::Value = serde_json::from_str(&Sandbox::new().run(&command, 0)).unwrap();
        assert_eq!(report["bugs"][0]["result"], "absent", "{}", finding.name);
    }
}
