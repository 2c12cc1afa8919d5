//! What a change fixes and adds, in `hunt` and in `check`. The laws of that comparison are tested in `laws/reviews.rs`.

use std::collections::{BTreeSet, HashSet};
use std::fmt::Write;

use fencepost_engine::keys::text;
use fencepost_model::testing::hunt::Plan;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

use crate::answers::words;
use crate::program::Folder;
use crate::questions::{expect, read};

const HUNT: &str = "--effort 1 --threads 1 --fail-on new --json r.json --junit j --markdown m";

/// Flags that switch off every fault of the model but those with the keys in `kept`. A review then has few bounds to compare.
fn only_faults(model: &str, kept: &str) -> String {
    let plan = Plan::stored(model).expect("a plan");
    let mut keys: BTreeSet<_> = plan.faults.values().flatten().flat_map(|fault| &fault.0).map(|(key, _)| key).collect();
    for (key, _) in plan.sizes.iter().flat_map(|size| &size.0) {
        keys.remove(key);
    }
    let question = Question::parse(&format!("{model}/fixed/general")).expect("a name");
    let mut flags = String::new();
    for key in Registry::shipped().configure(&question).expect("a configuration").bounds {
        let is_kept = kept.split(' ').any(|name| name == key.name);
        if keys.contains(&key.name) && key.kafka_name.is_none() && !is_kept {
            let _ = write!(flags, " --set '{}={}'", key.name, text(&key.value));
        }
    }
    flags
}

#[test]
fn a_hunt_says_what_a_rule_fixes_and_adds_in_every_report() {
    let (folder, sentence) = (Folder::new(), "Against Kafka 4.4.0, the change fixes");
    let hunt = format!("hunt fencing/4.4 --rule heartbeat_fields=all {HUNT} --verbose");
    let text = expect(&folder, &hunt, 1, &["PASS  Fixed: Known finding late-subscription", "The change acts at step"]);
    assert!(text.starts_with(&format!("FAIL  {sentence}")), "{text}");
    assert!(["j", "m"].iter().all(|file| read(&folder, file).contains(sentence)));
    let report = folder.report();
    let all = ["verdicts", "fixed"].into_iter().flat_map(|key| report[key].as_array().expect("a list"));
    for entry in all {
        assert_eq!(entry["new"], entry["change"] == "added", "{entry}");
        if entry["change"] != "unchanged" {
            let command = entry["command"].as_str().expect("a command").trim_start_matches("fencepost-model ");
            expect(&folder, command, 0, &[entry["name"].as_str().expect("a name")]);
        }
    }
}

#[test]
fn a_hunt_adds_a_cost_that_no_property_names() {
    let pins = only_faults("controller", "deletions stops fences");
    let folder = Folder::new();
    let hunt = format!("hunt controller/4.4 --rule deletion_waits_for_fenced=true {pins} {HUNT}");
    expect(&folder, &hunt, 1, &["fixes 1 bug and introduces 1", "DeleteRecords gets no response, because"]);
    assert!(folder.report()["cost"]["events"].is_array() && read(&folder, "j").contains("<failure"));
}

#[test]
fn a_hunt_names_the_bounds_that_were_too_large_to_compare_the_costs() {
    let folder = Folder::new();
    let hunt = format!("hunt controller/4.4 --rule minimum_raises_epoch=true {HUNT}").replace("effort 1", "effort 0.3");
    let text = words(&expect(&folder, &hunt, 1, &["introduced  record-lost: on a cluster"]));
    assert!(!text.contains("Warning"), "{text}");
    let skipped = folder.report()["coverage"]["costs_not_compared"].as_array().expect("a list").len();
    assert!(skipped > 1 && text.contains(&format!("equal events in {skipped} larger configurations")), "{text}");
    assert!(read(&folder, "j").contains("Too large to compare equal events"));
}

/// Kafka has `resent-proposal` too, but keeps the record after these events.
#[test]
fn a_loss_with_the_name_of_a_known_bug_is_added() {
    let pins = only_faults("replication", "resends unfences");
    let folder = Folder::new();
    let hunt = format!("hunt replication/4.4 --rule watermark_check=at-once {pins} {HUNT} --verbose");
    let text = words(&expect(&folder, &hunt, 1, &["Sooner: Known finding resent-proposal"]));
    assert!(text.contains("nothing is lost after the same events") && text.contains("reaches it sooner"), "{text}");
    let report = folder.report();
    let added = report["verdicts"].as_array().expect("a list").iter().find(|one| one["change"] == "added");
    let added = added.expect("an added violation");
    assert!(added["name"] == "no-acked-record-lost" && added["reached_earlier"] == true, "{added}");
    assert_eq!(added["kind"], "sooner");
}

/// The search of these bounds is too large, and Kafka has the same known limit in others.
#[test]
fn a_counterexample_that_only_the_change_has_is_decided_on_its_own_events() {
    let hunt = format!("hunt consumer/4.4 --rule confirmation=end-offset-and-epoch {HUNT} --until new --verbose");
    let text = words(&expect(&Folder::new(), &hunt, 1, &["Sooner: Known limit", "no-false-truncation"]));
    assert!(text.contains("holds after the same events") && !text.contains("loses a record"), "{text}");
}

#[test]
fn a_larger_replication_factor_hides_no_loss() {
    for change in [
        "--rule last_member_is_remembered=true --set replication.factor=3",
        "--rule election_completes_reassignment=true --set brokers=3 --set replicas=3",
    ] {
        expect(&Folder::new(), &format!("hunt controller/4.4 {change} {HUNT} --until new"), 1, &["loses a record"]);
    }
}

/// With this rule, the steps of `stale-future-replica` need one more write.
#[test]
fn a_bug_that_needs_one_more_event_is_not_fixed() {
    let pins = only_faults("replication", "moves chosen preferred crashes restarts");
    let folder = Folder::new();
    expect(&folder, &format!("hunt replication/4.4 --rule epoch_mark=first-append {pins} {HUNT}"), 1, &[]);
    let report = folder.report();
    assert!(report.to_string().contains("stale-future-replica"), "{report}");
    let fixed = report["fixed"].as_array().expect("a list");
    assert!(fixed.iter().all(|one| one["cause"] != "stale-future-replica" || one["change"] != "fixed"), "{fixed:#?}");
}

#[test]
fn a_pure_improvement_passes_by_default_and_names_the_larger_bounds() {
    let (folder, hunt) = (Folder::new(), "hunt gaps/4.4 --rule checkpoints_log_start=true --effort 1 --json r.json -v");
    expect(&folder, hunt, 0, &["fixes 1 bug, with no added harm found", "stays away", "equal events in"]);
    assert!(folder.report()["fixed"][0]["raised_budgets"].as_array().is_some_and(|all| !all.is_empty()));
    expect(&folder, &format!("{hunt} --fail-on any"), 1, &["To accept known causes"]);
}

fn write_question(folder: &Folder, text: &str) {
    std::fs::write(folder.0.path().join("q.yaml"), text).expect("written");
}

/// With these pins, the rule acts only in the bounds of its harm, and must still count as tested.
#[test]
fn a_file_accepts_a_harm_only_with_its_cause() {
    let pins = only_faults("controller", "deletions");
    let folder = Folder::new();
    let design = "configuration: controller/4.4/general\nrules: {deletion_waits_for_fenced: true}\n";
    for (accepted, code, words) in [
        ("no-deletion-response because rule-deletion_waits_for_fenced", 0, "the file accepts it"),
        ("no-deletion-response because rule-elr_drains", 1, "introduced  "),
        ("no-leader because rule-deletion_waits_for_fenced", 1, "introduced  "),
        ("no-deletion-response", 2, "is not `HARM because CAUSE`"),
        ("no-reply because rule-elr_drains", 2, "The other harms are record-lost"),
    ] {
        write_question(&folder, &format!("{design}expect: {{accepted: [{accepted}]}}"));
        expect(&folder, &format!("hunt q.yaml --effort 1 --until new --set brokers=2 {pins}"), code, &[words]);
    }
}

#[test]
fn the_report_has_the_line_that_accepts_an_added_violation() {
    let folder = Folder::new();
    let design = "configuration: fencing/4.4/general\nrules: {commit_check: strict}\n";
    write_question(&folder, design);
    let text =
        crate::answers::words(&expect(&folder, "hunt q.yaml --effort 1 --until new -v", 1, &["A file accepts it"]));
    let line = text.split('`').find(|part| part.starts_with("expect: ")).expect("a line to paste");
    write_question(&folder, &format!("{design}{line}"));
    expect(&folder, "hunt q.yaml --effort 1 --until owner-commit-accepted", 0, &["Accepted by the file"]);
}

#[test]
fn an_expected_stall_does_not_accept_the_other_harms_of_its_cause() {
    let folder = Folder::new();
    let design = "configuration: replication/4.4/fast-fail-over\nrules: {request_epoch: none}\n";
    write_question(&folder, &format!("{design}expect: {{truncation-ends: fails because rule-request_epoch}}"));
    expect(&folder, "hunt q.yaml --effort 1 --until new", 1, &["isr-has-committed"]);
}

/// The rule acts only after an unclean election.
#[test]
fn a_rule_that_a_file_leaves_untested_must_act_in_one_of_its_hunts() {
    let pins = only_faults("tiering", "");
    let folder = Folder::new();
    let design = "configuration: tiering/4.4/general\nrules: {reads_within_epochs: true}\n";
    write_question(&folder, &format!("{design}expect: {{untested: [reads_within_epochs]}}"));
    expect(&folder, &format!("hunt q.yaml --effort 1 {pins}"), 2, &["took no effect"]);
    expect(&folder, &format!("hunt q.yaml --effort 1 --more-events {pins}"), 0, &[]);
}

#[test]
fn a_question_that_tests_nothing_is_an_error_in_its_first_line_too() {
    let text = expect(&Folder::new(), "check compaction/4.4/general:replicas=2 --rule offset_index=per-append", 2, &[]);
    assert!(text.starts_with("ERROR  compaction/") && !text.contains("FAIL  "), "{text}");
}

#[test]
fn a_spare_broker_hides_no_cost() {
    for brokers in [3, 4] {
        let hunt = format!("hunt controller/4.4 --rule election_completes_reassignment=true --set brokers={brokers}");
        expect(&Folder::new(), &format!("{hunt} {HUNT} --until new"), 1, &["the design loses a record"]);
    }
}

/// Kafka 3.9.0 and 4.0.0 have this rule, and return no aborted record in the finding's steps.
#[test]
fn a_rule_that_stops_a_long_counterexample_has_taken_effect() {
    let hunt = format!("hunt compaction/4.4 --rule offset_index=per-append {HUNT}");
    expect(&Folder::new(), &hunt, 0, &["with no added harm found", "partly      follower-hides-abort"]);
}

#[test]
fn a_cost_shows_in_a_larger_group_too() {
    let hunt = "hunt fencing/fixed --rule heartbeat_fields=all --set members=3 --effort 1 --until new";
    expect(&Folder::new(), hunt, 1, &["group-epochs-monotonic"]);
}

/// With a follower, a known limit violates the same property in fewer steps.
#[test]
fn a_shorter_known_violation_does_not_hide_an_added_one() {
    let hunt = "hunt compaction/fixed+stays-at-the-horizon --set replication.factor=2 --effort 1 --fail-on new";
    expect(&Folder::new(), &format!("{hunt} --until new"), 1, &["introduced  tombstone-removed"]);
}

#[test]
fn a_hunt_must_reach_the_fault_that_the_user_has_pinned() {
    let pins = only_faults("replication", "lossy crashes");
    expect(
        &Folder::new(),
        &format!("hunt replication/fixed --set lossy=A --set crashes=0 {pins} {HUNT}"),
        2,
        &["never occurred"],
    );
}

#[test]
fn a_kips_table_has_a_column_for_the_change_on_top_of_the_kip() {
    let folder = Folder::new();
    expect(
        &folder,
        "check KIP-279 --rule KIP-320=applied",
        0,
        &["with the change", "0 broken; with the change, 1 property fixed"],
    );
    expect(&folder, "check KIP-1251 --rule commit_check=none", 1, &["with the change", "FAIL  "]);
    expect(&folder, "check KIP-279 --rule future_replica=asks-once", 2, &["took no effect"]);
    expect(&folder, "check KIP-279 --set lossy=A", 2, &["never occurred"]);
}

#[test]
fn a_question_with_a_rule_has_the_column_of_its_baseline() {
    let check = "check replication/4.4/fast-fail-over --rule KIP-279=undone --markdown m";
    let (folder, sentence) = (Folder::new(), "Against Kafka 4.4.0: 0 properties fixed");
    expect(&folder, check, 1, &[sentence, "with the change"]);
    assert!(read(&folder, "m").contains(sentence));
}

#[test]
fn a_design_without_bounds_leads_to_its_hunt() {
    expect(
        &Folder::new(),
        "check fencing/4.4 --rule commit_check=none",
        2,
        &["hunt fencing/4.4 --rule commit_check=none"],
    );
}

#[test]
fn an_expectation_that_cannot_apply_is_refused() {
    // An entry of `untested` that names no key excuses nothing, so files with one stay valid.
    for (expected, code) in [("untested: []", 0), ("untested: [comits]", 0), ("consumer: stuck", 2)] {
        let (folder, file) =
            (Folder::new(), format!("configuration: fencing/4.4\nsteps: [commit a]\nexpect: {{{expected}}}"));
        std::fs::write(folder.0.path().join("q.yaml"), file).expect("written");
        expect(&folder, "check q.yaml", code, &[]);
    }
}

#[test]
fn a_setting_does_not_fix_a_loss_that_it_still_permits() {
    let folder = Folder::new();
    expect(&folder, &format!("hunt replication/4.4 --set min.insync.replicas=2 --set unclean=1 {HUNT}"), 0, &[]);
    let report = folder.report();
    let fixed = report["fixed"].as_array().expect("a list");
    assert!(fixed.iter().all(|entry| entry["change"] != "fixed"), "{fixed:#?}");
}

/// With each of these changes, the experiments in the changed design cannot name one of Kafka's own violations.
#[test]
fn an_unchanged_violation_keeps_the_name_that_it_has_in_the_baseline() {
    let folder = Folder::new();
    for design in ["classic/4.4+generation-not-checked", "compaction/4.4 --rule KIP-534=undone"] {
        expect(&folder, &format!("hunt {design} {HUNT}"), 1, &[]);
        for entry in folder.report()["verdicts"].as_array().expect("a list") {
            assert_eq!(entry["new"], entry["change"] == "added", "{entry}");
        }
    }
}

#[test]
fn a_property_that_the_change_leaves_unexercised_is_not_fixed() {
    let check = "check compaction/4.4/general:offsets=3:rolls=1:clock=3:watch=true --rule stamp=clean";
    expect(&Folder::new(), check, 0, &["not exercised", "0 properties fixed, 0 left, 0 broken, 1 undecided"]);
}

#[test]
fn a_rule_that_the_design_already_has_gets_a_warning() {
    let pins = only_faults("fencing", "");
    let folder = Folder::new();
    for command in ["check fencing/4.4/general:commits=1", &format!("hunt fencing/4.4 {HUNT} {pins}")] {
        expect(&folder, &format!("{command} --rule unrevoked_exit=epoch-kept"), 0, &["already has that value"]);
    }
    expect(&folder, "check KIP-1251 --rule unrevoked_exit=epoch-kept", 0, &["already has your rule"]);
}

#[test]
fn each_bug_of_a_kip_has_its_own_command_in_changed_bounds() {
    let text = expect(&Folder::new(), "check KIP-320 --set writes=1", 0, &["KAFKA-7747"]);
    let commands: Vec<_> = text.lines().filter(|line| line.contains(" show ")).collect();
    assert!(commands.len() > 1 && commands.iter().collect::<HashSet<_>>().len() == commands.len(), "{text}");
}

#[test]
fn a_kip_does_not_list_a_fault_as_both_covered_and_not_covered() {
    let text = expect(&Folder::new(), "check KIP-101", 0, &["2 crashes"]);
    assert!(!text.split_once("Not covered:").expect("that line").1.contains("broker crashes"), "{text}");
}

#[test]
fn a_property_that_breaks_only_after_an_unclean_election_fails_unless_the_user_rules_those_out() {
    let pins = only_faults("tiering", "");
    let hunt = format!("hunt tiering/4.4+read-ignores-epoch --effort 1 --threads 1 --no-stored-paths {pins}");
    expect(&Folder::new(), &hunt, 1, &["introduced  response-has-committed-records", "with unclean elections"]);
    expect(&Folder::new(), &format!("{hunt} --set unclean=false"), 0, &["no added harm found"]);
    // This one needs old brokers, which are off, and an election too.
    expect(
        &Folder::new(),
        "hunt consumer/4.4+version-ignored --effort 3 --threads 1 --until new",
        1,
        &["validation-ends"],
    );
}

#[test]
fn every_example_of_a_design_has_its_settings_and_every_report_has_the_cost_of_its_rule() {
    let pins = only_faults("replication", "resends unfences");
    let folder = Folder::new();
    let hunt = format!("hunt replication/4.3 --set min.insync.replicas=2 {pins} --rule watermark_check=at-once {HUNT}");
    let text = expect(&folder, &hunt, 0, &["partly      resent-proposal"]);
    for entry in folder.report()["verdicts"].as_array().expect("a list") {
        assert!(entry["command"].as_str().expect("a command").contains("min_isr=2"), "{entry}");
    }
    assert!([text, read(&folder, "j"), read(&folder, "m")].iter().all(|report| report.contains("no safe fix")));
}
