//! The model of the controller, as its users ask it.

use crate::program::Folder;
use crate::questions::expect;

#[test]
fn a_rule_removes_only_its_own_finding() {
    let folder = Folder::new();
    let check = "check controller/4.4/general --set down=A,B,C --set settings=1 --set switches=1 --json r.json";
    let findings = |rules: &str| {
        expect(&folder, &format!("{check} {rules}"), 1, &["leader-elected"]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("a list").iter();
        verdicts.filter_map(|verdict| verdict["finding"].as_str().map(str::to_owned)).collect::<Vec<_>>()
    };
    assert_eq!(findings("--rule elr_drains=true"), ["minimum-change-strands-partition"]);
    assert_eq!(findings("--rule clearing_keeps_one_eligible=true"), ["elr-off-strands-partition"]);
    expect(
        &folder,
        &format!("{check} --rule elr_drains=true --rule clearing_keeps_one_eligible=true"),
        1,
        &["No violation"],
    );
}

/// Each of these needs three kinds of events, and remains when all other findings are fixed.
#[test]
#[ignore = "runs in the release pass"]
fn a_finding_with_a_longer_path_needs_its_own_rule() {
    let folder = Folder::new();
    for (bounds, rule, finding) in [
        ("replicas=2:down=B:fences=1:deletions=1:stops=1", "deletion_waits_for_proposed", "deleted-records-proposed"),
        (
            "replicas=2:down=B:crashes=1:disk_failures=1:reassignments=1:resizes=true:\
             rule.election_completes_reassignment=true:rule.removed_leaves_elr=true:rule.lost_disk_leaves_elr=true:\
             rule.offline_replica_is_ineligible=true:rule.disk_failure_delays_unfencing=true",
            "offline_replica_is_ineligible",
            "offline-replica-joins",
        ),
    ] {
        let check = format!("check controller/fixed/general:brokers=2:min_isr=1:{bounds} --json r.json");
        // Some of the other rules take effect only without this one.
        let (_, text) = folder.run(&check);
        assert!(text.contains("No violation in all"), "{text}");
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
    expect(&folder, &check, 1, &["finding deleted-records-proposed"]);
    let check = format!("{check} --rule deletion_waits_for_proposed=true");
    expect(&folder, &check, 0, &["left to deleted-records-rejoin"]);
}

/// A reassignment without a leader makes Kafka store -1 as the last known leader, and only ELR clears that again.
#[test]
fn the_rules_for_switches_elect_a_leader_after_elr_was_switched_on_twice() {
    let bounds = "brokers=2:replicas=2:elr=false:down=A,B:switches=3:crashes=1:reassignments=1:resizes=true";
    let rules = ["elr_drains", "last_member_is_remembered", "election_completes_reassignment", "removed_leaves_elr"];
    let rules = rules.map(|rule| format!(":rule.{rule}=true")).concat();
    expect(
        &Folder::new(),
        &format!("check controller/fixed/general:{bounds}{rules}"),
        1,
        &["No violation", "is no safe fix"],
    );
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

/// Each of these was excused while the condition read the controller's own ISR and ELR.
#[test]
fn one_loss_under_a_minimum_of_two_is_judged_and_has_a_cause() {
    let folder = Folder::new();
    for (bounds, cause) in [
        ("brokers=2:down=B:settings=1", "minimum-change-forgets-replica"),
        ("down=B,D:writes=1:reassignments=1:cancellations=1:acked_records_survive=true", "cancellation-drops-copy"),
        ("brokers=2:crashes=2", "Without unclean recovery"),
    ] {
        expect(
            &folder,
            &format!("check controller/fixed/general:replicas=2:crashes=1:lossy=true:{bounds}"),
            1,
            &[cause],
        );
    }
}

/// The last leader returns without its records, and the operator then sets the minimum.
#[test]
fn a_fix_that_drops_a_complete_replica_does_not_excuse_itself() {
    let folder = Folder::new();
    let bounds = "brokers=2:replicas=2:down=A,B:disk_failures=1:settings=1:acked_records_survive=true";
    let disks = "rule.disk_failure_delays_unfencing=true:rule.recreated_replica_leaves_elr=true";
    let clearing = "rule.clearing_keeps_one_eligible=true:rule.clearing_keeps_last_leader=true";
    let name = format!("controller/fixed/general:{bounds}:{disks}:{clearing}");
    expect(&folder, &format!("show {name} --violates acked-records-survive"), 0, &["No broker has r0 any more"]);
    expect(&folder, &format!("check {name}"), 1, &["acked-records-survive", "fails in 12 steps"]);
}

#[test]
fn a_loss_is_excused_once_the_minimum_is_one_and_every_replica_has_had_a_fault() {
    let (folder, check) = (Folder::new(), "check controller/fixed/general:brokers=2:replicas=2:crashes=1:lossy=true");
    let excused = "Not checked after as many replicas";
    for (bounds, is_excused) in
        [("min_isr=1:down=B", true), ("elr=false:down=B", true), ("min_isr=1", false), ("down=B", false)]
    {
        assert_eq!(expect(&folder, &format!("{check}:{bounds}"), 0, &[]).contains(excused), is_excused, "{bounds}");
    }
    expect(
        &folder,
        &format!("{check}:reassignments=1:resizes=true:rule.removed_leaves_elr=true"),
        1,
        &[excused, "No violation"],
    );
}

#[test]
fn the_promise_of_kip_966_is_checked_only_if_the_question_names_it() {
    let (folder, check) = (Folder::new(), "check controller/fixed/general:down=C:crashes=1:lossy=true");
    assert!(!expect(&folder, check, 0, &[]).contains("acked-records-survive"));
    expect(&folder, &format!("{check} --set acked-records-survive=true"), 0, &["acked-records-survive"]);
}

#[test]
fn balanced_recovery_keeps_a_record_that_kafka_and_aggressive_recovery_lose() {
    let (folder, check) = (Folder::new(), "check controller/4.4/loss-and-crash --set writes=1 --rule unclean_recovery");
    expect(&folder, &format!("{check}=last-leader"), 1, &["acked-records-survive (C9) fails"]);
    expect(&folder, &format!("{check}=aggressive"), 1, &["acked-records-survive (C9) fails"]);
    expect(&folder, &format!("{check}=balanced"), 0, &[]);
    let show = "show controller/4.4/loss-and-crash --rule unclean_recovery=aggressive --violates C9 --format yaml";
    expect(&folder, show, 2, &["does not export traces"]);
}
