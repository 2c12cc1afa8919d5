//! The name of a Kafka release selects what that release does.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::sample;

#[test]
fn a_release_has_its_bugs_and_a_variant_keeps_its_rules() {
    let folder = Folder::new();
    let check = "check replication/3.2/wiped-replica --format table --json r.json --junit j --markdown m";
    expect(&folder, check, 1, &["replication/3.2.0/wiped-replica", "KIP-903", "fixed in 3.5.0", "ZooKeeper"]);
    for report in ["r.json", "j", "m"] {
        assert!(read(&folder, report).contains("ZooKeeper"), "{report}");
    }
    for name in ["3.5/wiped-replica", "kafka-4.0/wiped-replica", "3.2/wiped-replica --rule KIP-903=fixed"] {
        expect(&folder, &format!("check replication/{name}"), 0, &[]);
    }
}

#[test]
fn a_name_keeps_its_release() {
    let folder = Folder::new();
    for (name, listed) in [
        ("replication/latest/skipped-epoch", "replication/4.4.0/skipped-epoch "),
        ("compaction/3.9.2/general", "compaction/3.9.2/general "),
        ("compaction/3.9.1/general --set protocol=2", "compaction/3.9.1/general:protocol=2 "),
        ("classic/2.2/cooperative", "classic/2.2.0/cooperative "),
        ("fencing/4.4/general --set fail_overs=1 --set other=kafka-4.1.2", ":other=4.0"),
        ("'replication/3.2/*'", "replication/3.2.0/wiped-replica "),
        ("replication/3.2.0/general:rule.kip_903=fixed", "replication/3.2.0/general:rule.kip_903=fixed "),
    ] {
        expect(&folder, &format!("check --list {name}"), 0, &[listed]);
    }
    expect(&folder, "check fencing/3.9/general", 2, &["starts with Kafka 4.0"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_hunt_names_a_bug_that_kafka_fixed_later() {
    let folder = Folder::new();
    let hunt = "hunt compaction/3.0.1 --until KAFKA-13194 --time-limit 600 --threads 1 --verbose --json r.json";
    expect(&folder, hunt, 1, &["Kafka bug KAFKA-13194, fixed in 3.1.0", "protocol=1."]);
    let report = folder.report();
    let entries = report["verdicts"].as_array().expect("a list");
    assert!(entries.iter().any(|entry| entry["cause"] == "KAFKA-13194" && entry["new"] == false), "{report}");
}

/// KIP-320 is about truncations. Its validation changes the steps after a recreated topic, and can even stop the consumer there.
#[test]
fn a_fix_that_only_changes_the_steps_of_a_known_limit_names_no_bug() {
    let (position, no_ids) = ("keeps its position when the topic is recreated", "Before KIP-516");
    for (bounds, cause) in [
        ("recreations=1:metadata=1:appends=0,2,0", position),
        ("recreations=1:metadata=1:appends=0,1,0:transactions=1", position),
        ("recreations=1:metadata=1:appends=0,2,0:seeks=1:targets=end", position),
        ("recreations=1:metadata=1:appends=2,0,0:start.epoch=1", position),
        ("recreations=1:appends=2,0,0:start.epoch=1", no_ids),
        ("recreations=1:appends=2,0,0", no_ids),
        ("unclean=1:metadata=1:appends=0,2,0", "(KAFKA-7747,"),
    ] {
        let configuration = format!("consumer/2.2.0/general:start.ends=1,0,0:start.read=1:{bounds}");
        assert_explains(&configuration, "truncation-reported", cause);
    }
}

#[test]
fn a_fetch_without_a_leader_epoch_has_its_known_limits() {
    let late = "consumer/2.2.0/general:start.ends=2,2,0:start.alone=false:clean=1:metadata=1";
    assert_explains(late, "no-zombie-read", "accepts a late fetch response from the old leader");
    let deposed = "consumer/4.4/general:brokers=3:start.ends=1,0,0:start.alone=false:start.high=1:start.read=1:clean=2\
                   :follows=1,1,1:transactions=1:metadata=1:old_brokers=true";
    assert_explains(deposed, "no-false-out-of-range", "A deposed old broker cannot fence a fetch");
}

fn assert_explains(configuration: &str, property: &str, cause: &str) {
    let text = expect(&Folder::new(), &format!("show {configuration} --violates {property}"), 0, &[]);
    assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(cause), "{text}");
}

/// Also shows that the table names only existing rules, mutants and bounds.
#[test]
#[ignore = "runs in the release pass"]
fn each_listed_bug_has_a_counterexample_with_the_other_bugs_of_its_release() {
    let folder = Folder::new();
    let shown: Vec<_> = Bug::past().filter(|bug| bug.shown_by.is_some() && !bug.is_withdrawn()).collect();
    for bug in sample(&shown, shown.len() / 6) {
        let [bounds, property] = bug.shown_by.as_ref().expect("a model shows it");
        let candidates = [
            "0.10.2.2", "0.11.0.0", "0.11.0.3", "2.0.0", "2.1.0", "2.3.1", "2.4.0", "2.6.0", "2.8.0", "3.0.0", "3.4.0",
            "3.6.2", "3.9.0", "4.1.2", "4.3.0",
        ];
        let releases = candidates.map(|name| KafkaRelease::named(name).expect("a release"));
        let release = releases.into_iter().rfind(|release| bug.affects(*release)).expect("an affected release");
        let show = format!("show {}/{release}/{bounds} --violates {property} --state-limit 2000000", bug.protocol);
        expect(&folder, &show, 0, &["fails in"]);
    }
}

#[test]
fn a_backported_fix_counts_only_on_its_branch() {
    let bug = Bug::past().find(|bug| bug.name == "KAFKA-13727").expect("a bug");
    for (name, is_affected) in [
        ("0.10.2", false),
        ("2.8.1", true),
        ("2.8.2", false),
        ("3.0.1", true),
        ("3.1", true),
        ("3.1.1", false),
        ("3.2", false),
    ] {
        assert_eq!(bug.affects(KafkaRelease::named(name).expect("a release")), is_affected, "{name}");
    }
}

#[test]
fn the_commit_check_that_requires_ownership_still_accepts_a_repeated_static_join() {
    let folder = Folder::new();
    for variant in ["kafka-4.4", "assignment-epoch-bumped"] {
        let owned = format!("fencing/{variant}/static-leave-and-lost-answer:rule.commit_check=assignment-epoch-owned");
        expect(&folder, &format!("check {owned}"), 0, &[]);
        // The name must keep the user's value, because traces and other machines rebuild the question from it.
        let rejected = format!("{owned}:rule.static_rejoin=rejected");
        let (_, text) = folder.run(&format!("check {owned} --rule static_rejoin=rejected --json r.json"));
        assert!(text.contains("fenced-client-rejoins (L5) fails"), "{text}");
        assert_eq!(folder.report()["verdicts"][0]["configuration"], rejected);
    }
}

#[test]
fn a_row_that_a_release_leaves_unchanged_keeps_its_expectations() {
    let folder = Folder::new();
    expect(&folder, "check 'fencing/4.2/*' --json r.json", 1, &["KAFKA-20634"]);
    let report: serde_json::Value = serde_json::from_str(&read(&folder, "r.json")).expect("JSON");
    let verdicts = report["verdicts"].as_array().expect("a list").iter();
    let row = verdicts.filter(|verdict| verdict["configuration"] == "fencing/kafka-4.2/two-members-two-targets");
    assert_eq!(row.map(|verdict| &verdict["as_expected"]).collect::<Vec<_>>(), [true; 3]);
}

#[test]
fn the_fixes_of_one_patch_release_are_told_apart() {
    let (folder, bounds) = (Folder::new(), "general:leaves=1:restarts=1:statics=a:max_size=2");
    for release in ["4.0", "4.3.1"] {
        expect(&folder, &format!("check fencing/{release}/{bounds}"), 1, &["Kafka bug KAFKA-20601, fixed in 4.3.2"]);
    }
    expect(&folder, "check fencing/4.3.1/static-restart", 1, &["Kafka bug KAFKA-20442"]);
}

/// The expected results are those of two real brokers of each release.
#[test]
fn kip_279_needs_a_common_record_until_kafka_7415() {
    let folder = Folder::new();
    for (release, diverges) in [("1.1.1", [true, true]), ("2.0.0", [true, false]), ("2.0.1", [false, false])] {
        for (records, diverges) in diverges.into_iter().enumerate() {
            let name = format!("replication/{release}/fast-fail-over:start.records={records}");
            let (_, text) = folder.run(&format!("show {name} --violates logs-match-by-epoch"));
            assert_eq!(text.contains("fails in"), diverges, "{name}: {text}");
        }
    }
}

#[test]
fn an_edited_printed_file_has_the_bugs_that_its_first_bounds_did_not_reach() {
    let folder = Folder::new();
    expect(&folder, "check fencing/4.3/starter-2 --print-config > q.yaml", 0, &[]);
    let edited =
        read(&folder, "q.yaml").replace("fail_overs: 0", "fail_overs: 1").replace("sessions: 1", "sessions: 0");
    std::fs::write(folder.0.path().join("q.yaml"), edited).expect("a file");
    expect(&folder, "check --config q.yaml --format summary", 1, &["Kafka 4.3.0", "KAFKA-20634"]);
}

#[test]
fn a_comparison_heads_each_column_with_its_release() {
    let check = "check replication/4.1/fast-fail-over replication/4.2.1/fast-fail-over --format summary";
    let output = expect(&Folder::new(), check, 0, &[]);
    assert!(output.lines().any(|line| line.split_whitespace().eq(["4.1.0", "4.2.1"])), "{output}");
}

/// A real 3.2.3 cluster acknowledged the second write at once. The stall also hid the loss that KIP-966 prevents.
#[test]
fn the_high_watermark_does_not_wait_for_a_fenced_follower_in_any_release() {
    let folder = Folder::new();
    let loss = "{hold: [A, B]}, {produce: A}, {crash: B}, {crash: A}, {start: {broker: A, keep: 1}}";
    for release in ["2.7", "2.8", "3.2", "3.3"] {
        for (set, steps, code, part) in
            [("", "{crash: B}, {produce: A}", 0, "PASS"), ("min_isr: 2", loss, 1, "leader-has-committed (P1b) fails")]
        {
            let story =
                format!("configuration: replication/{release}\nset: {{{set}}}\nsteps: [{{produce: A}}, {steps}]");
            std::fs::write(folder.0.path().join("q.yaml"), story).expect("a file");
            expect(&folder, "check q.yaml --threads 1 --state-limit 2000", code, &[part]);
        }
    }
}

fn words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn withdrawn() -> Vec<&'static Bug> {
    let all: Vec<_> = Bug::past().filter(|bug| bug.is_withdrawn()).collect();
    assert!(all.iter().any(|bug| bug.name == "KAFKA-8335") && all.iter().all(|bug| bug.mutant.is_some()));
    all
}

#[test]
fn a_withdrawn_mutant_is_never_called_kafkas_bug() {
    let folder = Folder::new();
    for bug @ Bug { name: id, since, .. } in withdrawn() {
        let mut texts = vec![
            expect(&folder, &format!("findings {id}"), 0, &[]),
            expect(&folder, &format!("findings {id} --release {since} --format full"), 0, &[]),
            expect(&folder, &format!("show {id}"), 0, &[]),
        ];
        if bug.shown_by.is_some() || !bug.example.is_empty() {
            texts.push(expect(&folder, &format!("show {id} --format html"), 0, &["The planted bug acts"]));
            texts.push(expect(&folder, &format!("show {id} --format yaml | tee t.yaml"), 0, &[]));
            texts.push(expect(&folder, "show t.yaml", 0, &["The planted bug acts"]));
        }
        for text in texts.iter().map(|text| words(text)) {
            assert!(text.contains("planted bug") && text.contains("resembles"), "{id}: {text}");
            assert!(!text.contains(" is the bug.") && !text.contains("Kafka bug KAFKA"), "{id}: {text}");
        }
    }
}

#[test]
fn a_release_has_a_withdrawn_mutant_only_if_the_user_plants_it() {
    let (folder, check) = (Folder::new(), "check consumer/2.5.0/old-brokers --format summary --verbose");
    let own = words(&folder.run(check).1);
    assert!(own.contains("This run leaves out: KAFKA-9724") && !own.contains("validation-ends (P7d) fails"), "{own}");
    let planted = words(&expect(&folder, &format!("{check} --rule KAFKA-9724=undone"), 1, &[]));
    assert!(planted.contains("A planted bug that resembles KAFKA-9724"), "{planted}");
}

#[test]
fn a_trace_from_before_a_withdrawal_still_opens() {
    let folder = Folder::new();
    let trace = expect(&folder, "show KAFKA-9724 --format yaml", 0, &["consumer/kip-320+old-brokers-await/"]);
    let saved = trace.replace("consumer/kip-320+old-brokers-await/", "consumer/2.5.0/");
    std::fs::write(folder.0.path().join("t.yaml"), saved).expect("a file");
    expect(&folder, "show t.yaml", 0, &["The planted bug acts"]);
}

#[test]
fn a_named_bug_says_once_whether_kafka_ran_it() {
    let folder = Folder::new();
    let (read, ran) = ("No run of them is recorded.", "Kafka's code showed it on");
    for (command, sentence) in [
        ("show KAFKA-7128", read),
        ("show KAFKA-7128 --violates isr-has-committed", read),
        ("check KAFKA-7128", read),
        ("check KAFKA-7128 --rule KAFKA-7128=applied", read),
        ("show KIP-101", ran),
        ("check KIP-101", ran),
    ] {
        let text = words(&expect(&folder, command, 0, &[]));
        assert_eq!(text.matches(sentence).count(), 1, "{command}: {text}");
    }
    assert!(!expect(&folder, "findings KIP-1228", 0, &[]).contains("was run"));
}

/// Those releases copied and expired segments in one task, so retention never saw a running upload.
#[test]
fn kafka_17062_needs_a_failed_upload() {
    let name = "tiering/kafka-4.4+failed-copy-counted/size-of-failures:store_failures=0:uploaded=1:retention_size=2";
    let (_, text) = Folder::new().run(&format!("show {name} --violates T2"));
    assert!(text.contains("(T2) holds"), "{text}");
}

/// The classes of 3.2.0 leave an empty batch there.
#[test]
fn a_marker_that_a_key_supersedes_keeps_its_header_for_its_producer() {
    let folder = Folder::new();
    let story = "configuration: compaction/3.2.0\nset: {empty_transactions: true}\n\
                 steps: [{end_transaction: [p, commit]}, {append: k}, roll, clean]";
    std::fs::write(folder.0.path().join("q.yaml"), story).expect("a file");
    let text = words(&folder.run("show q.yaml").1);
    assert!(text.contains("empty batch"), "{text}");
}

#[test]
fn the_manual_counts_the_bugs_that_kafka_ran_and_names_the_withdrawn_ones() {
    let page = words(include_str!("../../../docs/reference/releases.md"));
    let runs: serde_json::Value = serde_json::from_str(include_str!("../../data/results/releases.json")).expect("JSON");
    let all = Bug::past().len();
    let ran = Bug::past().filter(|bug| bug.demo.is_some() || runs.get(bug.name).is_some()).count();
    assert!(page.contains(&format!("{all} bugs, {ran} have")) && page.contains(&format!("The other {} ", all - ran)));
    assert!(withdrawn().iter().all(|bug| page.contains(bug.name)));
}
