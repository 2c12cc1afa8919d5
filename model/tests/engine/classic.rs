//! The model of classic groups.

use crate::program::Folder;
use crate::questions::expect;

const TRACE: &str = "fencing/classic-group/model/mutant/member-not-checked";

#[test]
fn a_pattern_exports_a_counterexample_with_its_twin_and_show_opens_it() {
    let folder = Folder::new();
    expect(&folder, "export --directory traces 'fencing/*/m*/member-not-*'", 0, &[&format!("{TRACE}-twin.yaml")]);
    expect(&folder, &format!("show traces/{TRACE}.yaml"), 0, &["removed-member-fenced"]);
}

#[test]
fn a_matrix_from_before_the_model_gets_its_rows() {
    expect(&Folder::new(), "check classic/3.9/restart --matrix none", 0, &["All as expected"]);
}

#[test]
fn a_static_cooperative_member_that_misses_a_rebalance_is_a_finding() {
    let check = "check classic/fixed/cooperative --set statics=a --set rebalances=1 --set joins=2 --set commits=0";
    let folder = Folder::new();
    expect(&folder, &format!("{check} --json r.json"), 1, &["no-zombie-commit"]);
    assert_eq!(folder.report()["verdicts"][1]["finding"], "static-member-misses-a-rebalance");
    expect(&folder, &format!("{check} --rule gap_loses_partitions=true"), 0, &[]);
    expect(&folder, &format!("{check} --set cooperative=false"), 0, &[]);
}
