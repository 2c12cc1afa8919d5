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
