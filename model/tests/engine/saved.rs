//! All outputs name one cause, and the files that we write keep their meaning. The law `causes` tries random ones.

use std::fs;

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read, saved_path};

fn with_file(name: &str, text: &str) -> Folder {
    let folder = Folder::new();
    fs::write(folder.0.path().join(name), text).expect("written");
    folder
}

fn verdict(folder: &Folder, is_wanted: impl Fn(&Value) -> bool) -> Value {
    let report = folder.report();
    report["verdicts"].as_array().expect("a list").iter().find(|one| is_wanted(one)).expect("a verdict").clone()
}

#[test]
fn an_undone_fix_is_named_by_every_output() {
    let name = "replication/kafka-4.4/general:writes=1,1,0,0:chosen=2:rule.KIP-279=undone";
    let folder = with_file("q.yaml", &format!("configuration: {name}\nexpect: {{isr-has-committed: fails}}\n"));
    for format in ["summary", "table"] {
        expect(&folder, &format!("check {name} --format {format} --json r.json"), 1, &["KAFKA-6361"]);
    }
    assert_eq!(verdict(&folder, |one| one["name"] == "isr-has-committed")["kafka_bug"], "KAFKA-6361");
    expect(&folder, &format!("show {name}"), 0, &["KAFKA-6361"]);
    expect(&folder, &format!("show {name} --violates isr-has-committed"), 0, &["KAFKA-6361"]);
    expect(&folder, "check q.yaml --print-config", 0, &["isr-has-committed: fails because KAFKA-6361"]);
}

#[test]
fn an_undone_fix_that_the_steps_do_not_need_leaves_them_their_cause() {
    let (folder, bounds) = (Folder::new(), "members=1:other_partitions=1:give_ups=1:rebalances=1:subscriptions=2");
    expect(&folder, &format!("check fencing/4.4/general:{bounds}:rule.KAFKA-19233=undone --json r.json"), 0, &[]);
    assert_eq!(verdict(&folder, |one| one["name"] == "group-converges")["finding"], "late-subscription");
}

#[test]
fn a_setting_in_another_spelling_is_printed_once() {
    let check = "check compaction/4.4/starter-2 --set isolation.level=READ_UNCOMMITTED --print-config";
    let printed = expect(&Folder::new(), check, 0, &["\n  isolation.level: READ_UNCOMMITTED\n"]);
    assert!(!printed.contains("\n  reader:"), "{printed}");
}

#[test]
fn a_later_bug_is_never_written_for_a_release_but_a_stored_file_may_name_it() {
    let bounds = "start.isr=A:writes=1,0,0,0:epochs=1:fences=2:fenced=A,B,C,D:unfences=1:resends=1";
    let file = format!("configuration: replication/1.1.0/general:{bounds}\nexpect:\n  no-acked-record-lost: fails");
    let folder = with_file("q.yaml", &file);
    assert!(!expect(&folder, "check q.yaml --print-config", 0, &["later releases"]).contains("because resent"));
    fs::write(folder.0.path().join("q.yaml"), file + " because resent-proposal").expect("written");
    folder.run("check q.yaml --json r.json");
    assert_eq!(folder.report()["verdicts"][0]["differences"], serde_json::json!([]));
    let lost = verdict(&folder, |one| one["name"] == "no-acked-record-lost");
    assert!(lost["came_later"] == true && lost.get("finding").is_none(), "{lost}");
}

#[test]
fn a_hunt_of_a_release_lists_no_bug_that_needs_the_hunts_own_fixes_and_came_later() {
    let folder = Folder::new();
    let text = expect(&folder, "hunt consumer/2.2 --effort 1 --threads 1 --json r.json", 1, &["KAFKA-7747"]);
    assert!(!text.contains("later releases") && !read(&folder, "r.json").contains("\"late-answer\""), "{text}");
}

#[test]
fn a_printed_file_keeps_kafkas_names_and_adds_no_expectation() {
    let folder = with_file("q.yaml", "configuration: controller/4.4/starter-2\nset: {min.insync.replicas: 2}\n");
    let printed =
        expect(&folder, "check q.yaml --print-config", 0, &["\n  min.insync.replicas: 2\n", "\n  # settings: "]);
    assert!(!printed.contains("\n  min_isr:") && printed.ends_with("expect:\n"), "{printed}");
}

#[test]
fn a_saved_file_gets_only_the_other_fixes_that_it_needs() {
    let folder = Folder::new();
    let text =
        expect(&folder, "hunt consumer/kafka-4.4 --effort 1 --threads 1 --until replaced-record --save s", 1, &[]);
    let file = saved_path(&text, "s/replaced-record-");
    let (fix, text) = ("--rule confirmation=end-offset-and-epoch", read(&folder, file));
    assert!(
        text.starts_with(&format!("# This file fails because of replaced-record, and passes with {fix}.")),
        "{text}"
    );
    expect(&folder, &format!("check {file}"), 1, &["replaced-record"]);
    expect(&folder, &format!("check {file} {fix}"), 0, &[]);
    // Kafka's own value for the one other rule that the file changes.
    let rule = expect(&folder, "check consumer/kafka-4.4/general --print-config", 0, &[]);
    let rule = rule.lines().find_map(|line| line.strip_prefix("  late_fetch: ")).expect("a rule");
    expect(&folder, &format!("check {file} {fix} --rule late_fetch={rule}"), 1, &["late-answer"]);
}

#[test]
fn a_limit_of_one_file_hides_nothing_about_another() {
    let folder = with_file("idle.yaml", "configuration: replication/kafka-4.4/general\n");
    fs::write(folder.0.path().join("large.yaml"), "configuration: replication/kafka-4.4/starter-2\n").expect("written");
    expect(&folder, "check large.yaml --state-limit 1000", 4, &[]);
    expect(&folder, "check idle.yaml large.yaml --state-limit 1000 --json r.json", 2, &["NOTHING TESTED"]);
    assert!(verdict(&folder, |one| one["file"] == "idle.yaml")["untested"].is_string());
    assert!(verdict(&folder, |one| one["file"] == "large.yaml")["untested"].is_null());
}

#[test]
fn junit_has_both_the_violation_and_the_limit_of_a_file() {
    let folder = with_file("q.yaml", "configuration: replication/high-watermark/starter-2\n");
    expect(&folder, "check q.yaml --state-limit 20000 --junit r.xml", 4, &[]);
    let xml = read(&folder, "r.xml");
    let message = xml.split("<error message=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("an error");
    assert!(message.contains("fails in") && message.to_lowercase().contains("cut short"), "{message}");
}

/// The files have the form that version 0.1.3 printed, without the comments and the keys that are still right.
#[test]
fn a_copied_rule_that_the_release_no_longer_has_is_ignored() {
    for (name, copy) in [
        ("replication/1.1.0/general", "kafka_7152: present"),
        ("replication/3.6.0/general", "kafka_15510: present"),
        ("replication/2.1.0/general", "moved_epoch: lost"),
        ("compaction/1.1.0/general", "kafka_7385: present"),
        ("compaction/2.1.0/general", "kafka_8335: present"),
        ("consumer/2.4.0/general", "kafka_9724: present"),
        ("consumer/2.5.1/general", "kafka_10113: present"),
        ("fencing/4.2.2/general", "kafka_20634: present"),
    ] {
        let has_rule = |head: &str| {
            let folder = with_file("q.yaml", &format!("configuration: {name}\n{head}rules: {{{copy}}}\n"));
            let (_, text) = folder.run("check q.yaml --json r.json");
            let has_rule = folder.report()["verdicts"][0]["configuration"] != name;
            assert_ne!(text.contains("is ignored"), has_rule, "{text}");
            has_rule
        };
        let printed = format!("printed_from: {name}\n");
        assert!(!has_rule(&printed), "{copy}");
        // Their authors have chosen it.
        assert!(has_rule("") && has_rule(&format!("{printed}printed_by: 0.1.5\n")), "{copy}");
    }
}

#[test]
fn a_list_of_bugs_marks_a_file_as_printed_and_is_printed_again_as_comments() {
    let file =
        "configuration: replication/1.1/controlled-shutdown\nrules: {kafka_7128: present, kafka_7152: present}\n";
    let folder = with_file("q.yaml", file);
    expect(&folder, "check q.yaml", 0, &["`kafka_7152: present` is ignored"]);
    let printed = expect(&folder, "check q.yaml --print-config", 0, &["\n  # kafka_7128: present\n"]);
    assert!(!printed.contains("\n  kafka_"), "{printed}");
    let chosen = "check replication/1.1/controlled-shutdown --rule kafka_7152=present --print-config";
    fs::write(folder.0.path().join("q.yaml"), expect(&folder, chosen, 0, &[])).expect("written");
    expect(&folder, "check q.yaml", 1, &["replicas-catch-up"]);
}

#[test]
fn a_hunt_whose_time_is_over_checks_no_file_and_replaces_none() {
    let folder = Folder::new();
    let text =
        expect(&folder, "hunt consumer/kafka-4.4 --effort 1 --threads 1 --until replaced-record --save s", 1, &[]);
    let file = saved_path(&text, "s/replaced-record-");
    let checked = read(&folder, file);
    assert!(checked.contains("and passes with"), "{checked}");
    // The search cannot spend this effort, so it leaves no time.
    let hunt = "hunt consumer/kafka-4.4 --effort 1000 --time-limit 3 --threads 1 --save s";
    let text = expect(&folder, hunt, 4, &["cut short (time limit)"]);
    assert_eq!(read(&folder, file), checked, "{text}");
}

#[test]
fn a_gallery_keeps_the_tests_that_an_earlier_release_has_listed_in_its_manifest() {
    let folder = Folder::new();
    let (root, gallery) = (folder.0.path().join("g"), "gallery --out g KIP-1251");
    expect(&folder, gallery, 0, &[]);
    let mut listed = fencepost_run::OutputFolder::open(&root).expect("a folder");
    for name in ["test.yaml", "old.html"] {
        listed.write(&root.join(name), "text").expect("written");
    }
    listed.save_manifest().expect("written");
    expect(&folder, gallery, 0, &[]);
    assert!(root.join("test.yaml").exists() && !root.join("old.html").exists());
}

#[test]
fn the_printed_command_saves_a_trace_beside_a_story_of_the_same_name() {
    let story = "configuration: fencing/4.2\nsteps: [commit a, join b, {deliver: [a, commit]}]\n";
    let folder = with_file("owner-commit-accepted.yaml", story);
    let text = expect(&folder, "check owner-commit-accepted.yaml", 1, &[]);
    let save = text.lines().find_map(|line| line.strip_prefix("Save it:      fencepost-model ")).expect("a command");
    expect(&folder, save, 0, &[]);
    assert_eq!(read(&folder, "owner-commit-accepted.yaml"), story);
    assert!(read(&folder, "owner-commit-accepted-2.yaml").contains("protocol: fencing"));
}

#[test]
fn a_hunt_fails_for_a_loss_that_the_settings_of_an_unconditional_file_permit() {
    let file = "configuration: gaps/fixed/general\nset: {unclean.leader.election.enable: true}\nunconditional:";
    // The setting also adds a finding, so both hunts fail.
    for is_unconditional in [false, true] {
        let folder = with_file("q.yaml", &format!("{file} {is_unconditional}\n"));
        let text = expect(
            &folder,
            "hunt q.yaml --effort 1 --threads 1 --fail-on new",
            1,
            &["permitted   committed-value-kept"],
        );
        assert_eq!(text.contains("The question is unconditional"), is_unconditional, "{text}");
    }
}

#[test]
fn a_variant_that_lacks_the_bugs_of_its_release_is_not_called_that_release() {
    for (name, code, heading) in
        [("4.3", 1, "q.yaml: Kafka 4.3\n"), ("kafka-4.3", 0, "q.yaml: the variant kafka-4.3\n")]
    {
        let folder = with_file("q.yaml", &format!("configuration: fencing/{name}/fail-over\n"));
        expect(&folder, "check q.yaml --format summary", code, &[heading]);
    }
}
