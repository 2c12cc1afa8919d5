//! `replay` with the files of `fencepost-model export BUG`. The script `.ci/checks/twins.py` tries those of every bug.

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};

const FOLDER: &str = "$CRATE/tests/data/exported-by-0.1.4";
const ZOMBIE: &str = "late-commit-after-second-revocation";

#[track_caller]
fn replay(arguments: &str, design: &str, hello: &Value, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay {} {FOLDER}/{arguments}", target(design, hello)), exit)
}

#[test]
#[ignore = "runs in the release pass"]
fn a_later_design_passes_the_test_of_an_old_bug_beside_its_counterexample() {
    for kinds in [&["wire"][..], &["wire", "state"]] {
        let hello = json!({ "kinds": kinds });
        for design in ["kip-279", "kafka-4.4", "proposal-kept"] {
            assert_contains(&replay("replication", design, &hello, 0), "KAFKA-6361 is absent");
        }
        for design in ["kip-101", "kafka-4.4+divergence-by-offset-alone"] {
            assert_contains(&replay("replication/*", design, &hello, 1), "KAFKA-6361 is present");
        }
    }
}

#[test]
fn only_a_named_release_excuses_a_bug_and_the_report_still_names_it() {
    let (twin, present) = (format!("fencing/{ZOMBIE}-twin.yaml"), format!("{ZOMBIE} is present"));
    let report = replay(&twin, "kafka-4.4", &json!({}), 1);
    assert_contains(&report, &present);
    assert_contains(&report, "--compatible-with kafka-4.4");
    assert_contains(&replay(&format!("{twin} --compatible-with kafka-4.4"), "kafka-4.4", &json!({}), 0), &present);
    let old = "fencing/kip-1251-twin.yaml --compatible-with";
    assert_contains(&replay(&format!("{old} kafka-4.2"), "kafka-4.2", &json!({}), 0), "KIP-1251 is present");
    assert_contains(&replay(&format!("{old} kafka-4.4"), "kafka-4.2", &json!({}), 1), "KIP-1251 is present");
}

#[test]
fn each_bug_in_a_folder_gets_its_own_result_and_every_file_its_test_case() {
    let report = replay("fencing --junit report.xml && exit 9; cat report.xml", "kafka-4.4", &json!({}), 0);
    assert_contains(&report, "The bug of KIP-1251 is absent");
    assert_contains(&report, &format!("{ZOMBIE} is present"));
    assert_contains(&report, "2 traces: a counterexample records a bug, so only its twin is a test");
    assert_eq!(report.matches("<testcase ").count(), 4, "{report}");
    assert_eq!(report.matches("<failure").count(), 1, "{report}");
}

#[test]
fn another_wrong_response_fails_without_blaming_the_bug() {
    let (twin, design) = ("fencing/kip-1251-twin.yaml", "kafka-4.4+target-never-recomputed");
    assert_contains(&replay(twin, design, &json!({ "kinds": ["wire"] }), 1), "The bug of KIP-1251 is undecided");
    // Its state differs first, and no client sees that.
    assert_contains(&replay(twin, design, &json!({}), 2), "The bug of KIP-1251 is undecided");
}

#[test]
fn a_release_from_before_a_finding_is_not_blamed_for_it() {
    let twin = format!("fencing/{ZOMBIE}-twin.yaml");
    assert_contains(&replay(&twin, "kafka-4.0", &json!({}), 0), &format!("{ZOMBIE} is absent"));
    let by_name = format!("fencepost-conformance replay {ZOMBIE} {}", target("kafka-4.0", &json!({})));
    assert_contains(&Sandbox::new().run(&by_name, 2), &format!("{ZOMBIE} is undecided"));
}

#[test]
fn a_target_that_cannot_play_the_twin_gets_another_command() {
    let twin = "fencing/kip-1251-twin.yaml";
    assert_contains(&replay(twin, "kafka-4.4", &json!({ "kinds": ["function"] }), 2), "conformance test KIP-1251`");
    let other = json!({ "protocols": ["compaction"] });
    assert_contains(&replay(twin, "kafka-4.4", &other, 2), "a driver with the protocol fencing");
    let example = format!("replay {FOLDER}/{twin} --target \"python3 $CRATE/drivers/python/coordinator.py\"");
    assert_contains(&Sandbox::new().run(&format!("fencepost-conformance {example}"), 2), "conformance test KIP-1251`");
}

#[test]
fn a_pass_says_if_the_bug_needs_a_race_that_no_trace_causes() {
    for (name, needs_race) in [("KAFKA-20634", true), ("KIP-1251", false)] {
        let command = format!("fencepost-conformance replay {name} {}", target("kafka-4.4", &json!({})));
        let report = Sandbox::new().run(&command, 0);
        assert_contains(&report, &format!("{name} is absent"));
        assert_eq!(report.contains("needs a race"), needs_race, "{report}");
    }
}

#[test]
fn files_on_standard_input_are_judged_alike() {
    let files = format!("(cat {FOLDER}/replication/kafka-6361.yaml; echo ---; cat {FOLDER}/replication/*-twin.yaml)");
    let command = format!("{files} | fencepost-conformance replay - {}", target("kafka-4.4", &json!({})));
    assert_contains(&Sandbox::new().run(&command, 0), "KAFKA-6361 is absent");
}

#[test]
fn the_files_own_responses_can_still_be_demanded() {
    replay("replication/kafka-6361-twin.yaml --hold-against all", "kafka-4.4", &json!({}), 1);
}

#[test]
fn an_edited_response_is_compared_as_it_is_written() {
    let sandbox = Sandbox::new();
    sandbox.run(&format!("cp {FOLDER}/fencing/kip-1251*.yaml ."), 0);
    let (twin, counterexample) = (sandbox.read("kip-1251-twin.yaml"), sandbox.read("kip-1251.yaml"));
    let fetch = "- do: {fetch: {member: a, epoch: 3, partitions: [t-0], require_stable: false}}\n  answer: {offsets: {t-0: 999}}\n";
    let kafka = target("kafka-4.4", &json!({ "kinds": ["wire"] }));
    sandbox.write("kip-1251-twin.yaml", &format!("{twin}{fetch}"));
    for command in ["replay", "replay --compatible-with 4.4", "test --saved-only --compatible-with 4.4"] {
        let report = sandbox.run(&format!("fencepost-conformance {command} kip-1251-twin.yaml {kafka}"), 1);
        assert_contains(&report, "999");
    }
    sandbox.write("kip-1251-twin.yaml", &twin);
    let both = format!("fencepost-conformance replay kip-1251.yaml kip-1251-twin.yaml {kafka}");
    sandbox.run(&both, 0);
    sandbox.write("kip-1251.yaml", &format!("{counterexample}{fetch}"));
    sandbox.run(&both, 1);
}
