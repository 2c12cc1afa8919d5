//! A named cause is on its counterexample's path, and `hunt` can guard a design in CI.

use std::fs;

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read};

/// The finding, the known limit or the condition that `check` names for a property.
fn cause(folder: &Folder, name: &str, property: &str) -> String {
    let (code, text) = folder.run(&format!("check {name} --json r.json"));
    assert!(code == 1 || code == 0 && text.contains("also without the change"), "{text}");
    let report = folder.report();
    let found = report["verdicts"].as_array().expect("a list").iter().find(|verdict| verdict["name"] == property);
    let found = found.unwrap_or_else(|| panic!("{name} does not violate {property}"));
    ["finding", "known_limit", "permitted"].iter().find_map(|key| found[key].as_str()).unwrap_or("new").to_owned()
}

#[test]
fn a_cause_is_not_named_for_a_path_without_its_events() {
    let folder = Folder::new();
    // No AlterPartition request is sent, although the fix of `proposal-taken-back` removes the stall.
    let stall = "replication/kafka-4.4/general:writes=1,0:fences=1:fenced=B:unfences=1:crashes=0,1:restarts=false";
    assert!(cause(&folder, stall, "watermark-reaches-end").contains("waits for a replica outside the ISR"));
    // Nothing is committed or stored.
    let skip = "consumer/fixed/general:start.ends=1,0,0:start.read=1:appends=0,2,0:recreations=1:metadata=1:seeks=1:targets=end";
    assert!(cause(&folder, skip, "truncation-reported").contains("ListOffsets response of the deleted topic"));
}

#[test]
fn a_finding_is_named_only_if_its_conditions_hold_on_the_path() {
    let folder = Folder::new();
    // The fix of `deleted-records-return` also removes this violation, but ELR is off, and the path does not switch it on.
    for more in ["", ":switches=1"] {
        let name =
            format!("controller/kafka-4.4/general:brokers=2:replicas=2:elr=false:down=A:stops=1:deletions=1{more}");
        assert_eq!(cause(&folder, &name, "deleted-stays-deleted"), "deleted-records-rejoin", "{name}");
    }
    // `late-answer` needs an unclean election.
    let clean = "consumer/kip-320/starter:appends=1,1,0:fails=0";
    assert!(cause(&folder, clean, "no-zombie-read").starts_with("After a clean election"));
}

#[test]
fn a_limit_is_named_for_a_step_that_only_the_property_takes() {
    // The leader starts to wait for B only after the last step, when C has joined the ISR.
    let bounds = "brokers=3:min_isr=2:writes=1,0,0,0:fences=1:fenced=B:unfences=1:crashes=0,1,0,0:restarts=false";
    let found = cause(&Folder::new(), &format!("replication/fixed/general:{bounds}"), "watermark-reaches-end");
    assert!(found.contains("waits for a replica outside the ISR"), "{found}");
}

#[test]
fn a_limit_explains_a_milder_harm_than_its_worst() {
    let bounds = "committed=true:pairs=1:elections=2:unclean=true:cleanings=1:new_replicas=1:restarts=1";
    let found = cause(&Folder::new(), &format!("gaps/fixed/general:{bounds}"), "replicas-rejoin-isr");
    assert_eq!(found, "unclean-election-after-compaction");
}

#[test]
fn a_bug_that_a_cluster_has_shown_is_named_as_a_finding() {
    let folder = Folder::new();
    for (bounds, finding) in [("crash", "crash-forgets-log-start"), ("lost-response", "deleted-records-rejoin")] {
        assert_eq!(cause(&folder, &format!("gaps/kafka-4.4/{bounds}:keys=2"), "committed-value-kept"), finding);
    }
}

#[test]
fn a_transaction_that_a_hidden_divergence_leaves_open_is_known_in_tiering() {
    let general = "tiering/fixed/general:writes=2:transactional=1:elections=1";
    // The second case remains with the fix.
    for bounds in ["shrinks=1:deletions=1:rule.discards_unchecked_log=false", "outside=1:unclean=true:deletions=2"] {
        let found = cause(&Folder::new(), &format!("{general}:{bounds}"), "fetch-stops-at-open-transaction");
        assert_eq!(found, "log-start-hides-divergence", "{bounds}");
    }
}

#[test]
fn a_truncation_above_the_high_watermark_excuses_no_reopened_transaction() {
    let name = "reopened-transaction:unconditional=false";
    assert_eq!(cause(&Folder::new(), name, "cleaner-below-lso"), "reopened-transaction");
}

#[test]
fn bounds_that_only_permit_a_limit_do_not_excuse_a_mutant() {
    // A heartbeat may time out, but the group's target stays behind for another reason.
    let name = "fencing/fixed+empty-group-lags/general:members=1:leaves=1:give_ups=1";
    assert_eq!(cause(&Folder::new(), name, "group-converges"), "new");
}

#[test]
fn a_limit_is_named_on_every_variant() {
    for variant in ["kafka-4.4", "fixed", "kafka-4.4 --rule clamp=always"] {
        let (variant, flags) = variant.split_once(' ').unwrap_or((variant, ""));
        let name = format!("compaction/{variant}/general:offsets=3:rolls=3:clock=3:keys=2:watch=true {flags}");
        assert!(
            cause(&Folder::new(), &name, "idle-log-drops-tombstones").starts_with("No cleaning round runs"),
            "{name}"
        );
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_hunt_shows_the_loss_that_a_setting_permits_and_passes() {
    let folder = Folder::new();
    let hunt = "hunt replication/fixed --rule watermark_check=at-once --set unclean.leader.election.enable=true \
                --set moves=none --set outages=0 --set resends=0 --until permitted-after-an-unclean-election --effort 5";
    let title = "Permitted by the settings: no-acked-record-lost is violated after an unclean election";
    let text = expect(
        &folder,
        &format!("{hunt} --verbose --json r.json --junit j --save saved"),
        0,
        &[title, "--unconditional"],
    );
    assert!(!text.contains("NEW") && !read(&folder, "j").contains("<failure"), "{text}");
    assert!(text.lines().filter(|line| line.contains("Warning")).all(|line| line.contains("no safe fix")), "{text}");
    let entry = folder.report()["verdicts"][0].take();
    assert!(entry["new"] == false && entry["steps"].to_string().contains("unclean"), "{entry}");
    let name = entry["configuration"].as_str().expect("a name");
    assert_eq!(cause(&folder, name, "no-acked-record-lost"), "after an unclean election");
    expect(&folder, "check --config saved", 0, &["no-acked-record-lost (P1d) fails in"]);
}

#[test]
fn only_a_new_cause_fails_a_hunt_with_fail_on_new() {
    let folder = Folder::new();
    let known =
        "hunt fencing/fixed --set outside=1 --set max_size=1 --until limit-the-group-is-full-which-is --time-limit 600";
    expect(&folder, known, 1, &["Known limit"]);
    expect(&folder, &format!("{known} --fail-on new --json r.json --junit j --markdown m"), 0, &["Known limit"]);
    assert!(folder.report()["exit_code"] == 0 && !read(&folder, "j").contains("<failure"));
    assert!(read(&folder, "m").contains("## Hunt: no new cause found"));
    expect(
        &folder,
        "hunt fencing/fixed+revoked-at-once --until new --fail-on new --time-limit 600",
        1,
        &["introduced  "],
    );
}

#[test]
fn check_reads_several_question_files_and_folders() {
    let folder = Folder::new();
    let path = |name: &str| folder.0.path().join(name);
    fs::create_dir_all(path("q/inner")).expect("a folder");
    fs::create_dir(path("empty")).expect("a folder");
    std::os::unix::fs::symlink("..", path("q/inner/loop")).expect("a link");
    for (file, commits) in [("q/a.yaml", 1), ("q/b.yaml", 2), ("q/inner/c.yml", 3)] {
        fs::write(path(file), format!("configuration: fencing/fixed/general:members=1:commits={commits}"))
            .expect("written");
    }
    fs::write(path("q/notes.txt"), "no question").expect("written");
    for (arguments, expected) in [
        ("--config q", &["q/a.yaml", "q/b.yaml", "q/inner/c.yml"][..]),
        ("--config q/*.yaml", &["q/a.yaml", "q/b.yaml"]),
        ("--config q/b.yaml --config q/inner/c.yml", &["q/b.yaml", "q/inner/c.yml"]),
    ] {
        expect(&folder, &format!("check {arguments} --json r.json"), 0, expected);
        let report = folder.report();
        let files: Vec<&Value> =
            report["verdicts"].as_array().expect("a list").iter().map(|one| &one["file"]).collect();
        assert_eq!(files, expected);
    }
    expect(&folder, "check --config q/a.yaml fencing/fixed/general:commits=1 --format table", 0, &["2 verdicts"]);
    expect(&folder, "check --config empty", 2, &["no question file"]);
    expect(&folder, "check --config q --json q/b.yaml", 2, &["an input"]);
}

#[test]
fn a_tombstone_that_an_undecided_or_aborted_record_replaces_is_missed_only_above_the_log_start() {
    let check = "check compaction/kafka-4.4/general:offsets=3:producers=1:rolls=1:grain=steps:round_events=true";
    let folder = Folder::new();
    expect(&folder, &format!("{check}:deletes_records=true"), 0, &["All as expected"]);
    expect(
        &folder,
        &format!("{check}:truncations=1"),
        1,
        &["delete-retention-honoured (S7) fails", "truncated-marker"],
    );
}

#[test]
fn each_way_to_miscount_a_tiered_log_has_its_own_finding() {
    let folder = Folder::new();
    for (bounds, finding) in [
        ("size", "size-counted-twice"),
        ("size-after-upload", "counted-in-both-tiers"),
        (
            "general:uploaded=1:writes=1:rolls=1:retention_size=2:store_failures=1:late_records=1",
            "counted-in-both-tiers",
        ),
    ] {
        let name = format!("tiering/4.4.0/{bounds}:rule.waits_for_log_start=true");
        assert_eq!(cause(&folder, &name, "log-start-justified"), finding, "{bounds}");
    }
    // After a crash has lowered the log start offset, the deleted records count again.
    let name = "tiering/4.4.0/general:uploaded=1:writes=1:rolls=1:retention_size=1:shrinks=1:crashes=2";
    assert_eq!(cause(&folder, name, "log-start-justified"), "size-counted-twice");
    // Without that, they count in a local segment whose remote copy is gone.
    let rules = "rule.checkpoints_log_start=true:rule.waits_for_log_start=true:rule.forgets_deleted_uploads=true";
    let show = format!("show {name}:{rules} --violates log-start-justified --path 0/0/4/0/5/5/1/0/5/0/0/3/5/4");
    expect(&folder, &show, 0, &["the log's real size is 1", "Cause: finding size-counted-twice"]);
    let name = "tiering/4.4.0/size-after-upload";
    expect(&folder, &format!("check {name} --rule counted-in-both-tiers=applied"), 0, &[]);
    expect(&folder, &format!("check {name} --rule size-counted-twice=applied"), 2, &["left to counted-in-both-tiers"]);
    // This value was released as the fix of both.
    expect(&folder, &format!("check {name} --rule counts_offsets_once=true"), 0, &[]);
    expect(&folder, "check tiering/fixed/size-after-upload --rule counts_offsets_once=false", 1, &["both-tiers"]);
}

/// A sample of the rule `mutant` in the law `changes`. Kafka 4.4 has no such violation in these bounds.
#[test]
fn no_known_cause_explains_a_mutant() {
    let stale = "start.ends=1,0,0:start.read=1:unclean=1:appends=0,1,0:metadata=2:stale=1:commits=1:restarts=1";
    let late = "start.ends=1,0,0:start.read=1:appends=0,1,0:metadata=1:seeks=1:targets=offset-1";
    let marker = "offsets=3:keys=2:producers=1:rolls=2:retention=0:map_least=1";
    for (design, bounds, property) in [
        ("fencing/4.4+member-epoch-before-revocation", "targets=1:commits=1", "no-zombie-commit"),
        ("fencing/4.4+commit-without-ownership", "commits=1", "no-zombie-commit"),
        ("fencing/4.4+revoked-at-once", "targets=1:commits=1:grip=true", "held-partition-commit-accepted"),
        ("tiering/4.4+last-upload-counted-twice", "uploaded=1:retention_size=1", "log-start-justified"),
        (
            "tiering/4.4+failed-copy-counted",
            "writes=1:rolls=1:retention_size=1:store_failures=1",
            "log-start-justified",
        ),
        (
            "tiering/4.4+segment-counted-per-epoch",
            "writes=2:rolls=1:retention_size=2:epoch_bumps=1",
            "log-start-justified",
        ),
        ("tiering/4.4+both-tiers-counted", "uploaded=2:retention_size=2:shrinks=1:restarts=1", "log-start-justified"),
        ("consumer/4.4+reply-after-seek", &format!("{late}:unclean=1"), "no-false-truncation"),
        ("consumer/4.4+reply-after-seek", &format!("{late}:start.epoch=1:recreations=1"), "no-false-truncation"),
        (
            "consumer/4.4+undefined-ignored",
            "start.epoch=1:start.ends=2,0,0:start.read=1:recreations=1:metadata=1",
            "no-zombie-read",
        ),
        ("consumer/4.4+future-epoch-ends-at-log-end", stale, "response-matches-log"),
        ("compaction/4.4+filtered-twice", marker, "producer-epoch-kept"),
        ("compaction/4.4+tracker-per-group", marker, "producer-epoch-kept"),
        ("controller/4.4+elr-not-elected", "replicas=1:disk_failures=1", "leader-elected"),
    ] {
        let (folder, check) = (Folder::new(), format!("fencepost-model check {design}/general:{bounds} --json r.json"));
        folder.shell(&check).env("FENCEPOST_KEEP_MUTANT", "1").output().expect("it starts");
        let report = folder.report();
        let found = report["verdicts"].as_array().expect("a list").iter().find(|one| one["name"] == property);
        let found = found.unwrap_or_else(|| panic!("{design} does not violate {property}"));
        assert!(found["finding"].is_null() && found["known_limit"].is_null(), "{design}: {}", found["cause"]);
    }
}

const ALL_FIELDS: &str =
    "fencing/kafka-4.4/general:targets=1:commits=1:assign_step=true:outside=2:rule.heartbeat_fields=all";

#[test]
fn a_fix_that_adds_a_zombie_commit_gets_a_warning_and_fails_a_hunt() {
    let folder = Folder::new();
    expect(&folder, &format!("check {ALL_FIELDS}"), 1, &["no safe fix", "With all fields"]);
    let hunt = "hunt fencing/kafka-4.4 --rule heartbeat_fields=all --set interval=false --effort 0.2 --fail-on new";
    expect(
        &folder,
        &format!("{hunt} --until limit-with-all-fields-in-every-heartbeat"),
        1,
        &["Introduced: Known limit"],
    );
}

#[test]
fn a_rule_that_adds_a_zombie_commit_is_offered_as_no_findings_fix() {
    let (folder, bounds) = (Folder::new(), ALL_FIELDS.split(":rule.").next().expect("a name"));
    for finding in ["late-subscription", "late-grant"] {
        expect(&folder, &format!("check {bounds} --rule {finding}=applied"), 1, &["is no safe fix"]);
    }
    let text = expect(&folder, "check late-subscription --format summary", 0, &["No safe fix is known"]);
    assert!(!text.contains("our fix"), "{text}");
    // A stored file keeps its meaning.
    let file = format!("configuration: {bounds}\nrules: {{late-subscription: applied}}\n");
    fs::write(folder.0.path().join("q.yaml"), file).expect("written");
    expect(&folder, "check q.yaml", 1, &["With all fields"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_fix_adds_a_limit_that_it_reaches_sooner() {
    // Without a session timeout, Kafka gives the returning static member a fatal error before H6 can happen.
    let hunt = "hunt fencing/kafka-4.4 --rule static_rejoin=accepted --effort 0.2 --fail-on new --verbose";
    expect(&Folder::new(), hunt, 1, &["Sooner: Known limit: H"]);
    let pins = "--set sessions=0 --set members=1 --set interval=false";
    expect(&Folder::new(), &format!("{hunt} {pins}"), 1, &["Known limit: H6"]);
}

#[test]
fn the_name_of_a_deleted_limit_is_still_accepted() {
    let (folder, name) = (Folder::new(), "limit-a-commit-with-the-current-member");
    let rejoin = "fencing/kafka-4.4/general:targets=1:commits=1:leaves=1:returns=1:interval=true";
    for design in [ALL_FIELDS, rejoin] {
        let file = format!("configuration: {design}\nexpect:\n  no-zombie-commit: fails because {name}\n");
        fs::write(folder.0.path().join("q.yaml"), file).expect("written");
        folder.run("check q.yaml --json r.json");
        let differences = folder.report()["verdicts"][0]["differences"].to_string();
        assert!(differences == "[]" || design == ALL_FIELDS && !differences.contains("may only fail"), "{differences}");
    }
    for command in ["show", "findings"] {
        expect(&folder, &format!("{command} {name}"), 0, &["commit-after-rejoin"]);
    }
}

/// An observer must not lose count: of a client's four releases of one partition, or of data behind two aborts.
#[test]
fn a_long_history_breaks_no_property_in_an_observer_alone() {
    let releases = "fencing/4.4/general:members=1:commits=1:sessions=2:leaves=1:returns=1:grip=true";
    let aborts = "compaction/fixed/general:offsets=4:keys=1:producers=1:empty_transactions=true:rolls=2:grain=steps";
    let aborts = format!("{aborts}:deletes_records=true:watch=true");
    for (name, property) in [(releases, "held-partition-commit-accepted"), (&aborts, "marker-removed")] {
        expect(&Folder::new(), &format!("show {name} --violates {property}"), 1, &["is not exercised"]);
    }
}
