//! The model of classic groups, whose traces have format version 1.

use crate::program::Folder;
use crate::questions::{expect, read};

const TRACE: &str = "fencing/classic-group/model/mutant/member-not-checked";

#[test]
fn an_export_has_version_1_only_if_a_glob_selects_nothing_else() {
    let folder = Folder::new();
    expect(
        &folder,
        "export --directory old 'fencing/*/m*/member-not-*' 'fencing/late-commit-without-fencing*'",
        0,
        &[],
    );
    assert!(read(&folder, &format!("old/{TRACE}-twin.yaml")).starts_with("schema: 1"));
    expect(&folder, &format!("show old/{TRACE}.yaml"), 0, &["removed-member-fenced"]);

    let text = expect(&folder, "export --directory both 'fencing/*marker*'", 0, &[]);
    assert!(!text.contains("classic-group"), "{text}");
}

#[test]
fn a_matrix_from_before_the_model_gets_its_rows() {
    expect(&Folder::new(), "check classic/3.9/restart --matrix none", 0, &["All as expected"]);
}

#[test]
fn a_static_cooperative_member_that_misses_a_rebalance_is_a_finding() {
    let check = "check classic/fixed/cooperative --set statics=a --set rebalances=1 --set joins=2 --set commits=0";
    let folder = Folder::new();
    expect(&folder, &format!("{check} --report r.json"), 1, &["no-zombie-commit"]);
    assert_eq!(folder.report()["verdicts"][1]["finding"], "static-member-misses-a-rebalance");
    expect(&folder, &format!("{check} --rule gap_loses_partitions=true"), 0, &[]);
    expect(&folder, &format!("{check} --set cooperative=false"), 0, &[]);
}
