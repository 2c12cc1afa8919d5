//! The model of the controller, as its users ask it.

use crate::program::Folder;
use crate::questions::expect;

#[test]
fn a_rule_removes_only_its_own_finding() {
    let folder = Folder::new();
    let check = "check controller/4.4/general --set down=A,B,C --set settings=1 --set switches=1 --report r.json";
    let findings = |rules: &str| {
        expect(&folder, &format!("{check} {rules}"), 1, &["leader-elected"]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("a list").iter();
        verdicts.filter_map(|verdict| verdict["finding"].as_str().map(str::to_owned)).collect::<Vec<_>>()
    };
    assert_eq!(findings("--rule elr_drains=true"), ["minimum-change-strands-partition"]);
    assert_eq!(findings("--rule clearing_keeps_last_leader=true"), ["elr-off-strands-partition"]);
    expect(&folder, &format!("{check} --rule elr_drains=true --rule clearing_keeps_last_leader=true"), 0, &[]);
}

/// Each of these needs three kinds of events, and remains when all other findings are fixed.
#[test]
fn the_fixed_variant_needs_each_of_its_rules_for_longer_paths() {
    let folder = Folder::new();
    for (bounds, rule, finding) in [
        ("replicas=2:down=B:fences=1:deletions=1:stops=1", "deletion_waits_for_proposed", "deleted-records-proposed"),
        (
            "replicas=2:down=B:crashes=1:disk_failures=1:reassignments=1:resizes=true",
            "offline_replica_is_ineligible",
            "offline-replica-joins",
        ),
    ] {
        let check = format!("check controller/fixed/general:brokers=2:min_isr=1:{bounds} --report r.json");
        expect(&folder, &check, 0, &[]);
        expect(&folder, &format!("{check} --rule {rule}=false"), 1, &[]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("a list");
        assert!(verdicts.iter().any(|verdict| verdict["finding"] == finding), "{report}");
    }
}

/// With `min_isr=2`, the fix of `deleted-records-return` would stop both paths too.
#[test]
fn a_finding_is_named_by_the_fix_that_works_in_the_given_bounds() {
    let (folder, check) = (Folder::new(), "check controller/4.4/general:brokers=2:replicas=1:min_isr=1");
    let check = format!("{check} --set reassignments=1 --set fences=1 --set deletions=1");
    expect(&folder, &check, 1, &["Finding deleted-records-proposed"]);
    let check = format!("{check} --rule deletion_waits_for_proposed=true");
    expect(&folder, &check, 1, &["Finding deleted-records-rejoin"]);
}

/// A reassignment without a leader makes Kafka store -1 as the last known leader, and only ELR clears that again.
#[test]
fn the_fixed_variant_elects_a_leader_after_elr_was_switched_on_twice() {
    let bounds = "brokers=2:replicas=2:elr=false:down=A,B:switches=3:crashes=1:reassignments=1:resizes=true";
    expect(&Folder::new(), &format!("check controller/fixed/general:{bounds}"), 0, &[]);
}

#[test]
fn a_release_before_the_fix_never_completes_a_reassignment_beside_a_stopped_replica() {
    let folder = Folder::new();
    expect(&folder, "check controller/4.2/general --set down=C --set reassignments=1", 1, &["KAFKA-19975"]);
    expect(&folder, "check controller/4.3/general --set down=C --set reassignments=1", 0, &[]);
}

#[test]
fn a_broker_that_does_not_exist_cannot_be_down() {
    expect(&Folder::new(), "check controller/fixed/general --set brokers=3 --set down=D", 2, &["down"]);
}
