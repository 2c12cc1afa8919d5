//! `export BUG`. The script `.ci/checks/route.py` replays what it writes on the reference.

use std::fs;

use crate::program::Folder;
use crate::questions::{expect, read};

const COUNTEREXAMPLE: &str = "t/fencing/bugs/kip-1251.yaml";
const TWIN: &str = "t/fencing/bugs/kip-1251-twin.yaml";

#[test]
fn the_twin_has_the_same_commit_and_the_response_with_the_fix() {
    let folder = Folder::new();
    let undone = format!("fencepost-conformance replay {TWIN} --rule KIP-1251=undone");
    expect(&folder, "export KIP-1251 --directory t", 0, &[&format!("{TWIN} is the regression test"), &undone]);
    let [bug, twin] = [COUNTEREXAMPLE, TWIN].map(|file| read(&folder, file));
    let inputs = |trace: &str| trace.lines().filter(|line| line.starts_with("- do:")).collect::<Vec<_>>().join("\n");
    assert_eq!(inputs(&bug), inputs(&twin));
    let is_rejected = |trace: &str| trace.lines().any(|line| line == "  error: STALE_MEMBER_EPOCH");
    assert!(is_rejected(&bug) && !is_rejected(&twin) && twin.contains("answer: {committed: [t-0]}"), "{bug}{twin}");
    assert!(bug.contains("twin: fencing/bugs/kip-1251-twin"), "{bug}");
}

#[test]
fn a_mistyped_name_leads_to_the_bug() {
    expect(&Folder::new(), "export lost-akc --directory t", 2, &["lost-ack"]);
}

#[test]
fn every_name_of_a_bug_exports_the_same_files() {
    let folder = Folder::new();
    expect(&folder, "export KIP-279 kafka_6361 zombie-commit --directory t", 0, &["4 traces. 4 changes."]);
    for name in ["kip279", "PR-4882", "late-commit-after-second-revocation"] {
        expect(&folder, &format!("export {name} --directory t"), 0, &["2 traces. 0 changes."]);
    }
}

#[test]
fn a_check_fails_for_a_missing_or_changed_trace_and_writes_nothing() {
    let (folder, check) = (Folder::new(), "export KIP-1251 --directory t --check");
    expect(&folder, check, 1, &["is missing"]);
    assert!(!folder.0.path().join("t").exists());
    expect(&folder, "export KIP-1251 --directory t", 0, &[]);
    let twin = read(&folder, TWIN);
    let edit = |text: &str| fs::write(folder.0.path().join(TWIN), text).expect("written");
    edit(&format!("{twin}# A comment is no difference.\n"));
    expect(&folder, check, 0, &["All match"]);
    edit(&twin.replace("epoch: 3", "epoch: 4"));
    expect(&folder, check, 1, &["differs"]);
    edit("[");
    expect(&folder, check, 2, &[TWIN]);
}

#[test]
fn a_check_that_a_limit_ends_does_not_pass_for_the_other_bug_of_the_name() {
    let (folder, export) = (Folder::new(), "export KIP-320 --directory t --threads 1");
    expect(&folder, export, 0, &["4 traces"]);
    for flags in ["--check --state-limit 100000", "--state-limit 100000"] {
        expect(&folder, &format!("{export} {flags}"), 4, &["CUT SHORT"]);
    }
}

#[test]
fn a_check_fails_for_a_twin_that_was_cut_or_names_another_design() {
    let (folder, file) = (Folder::new(), "t/consumer/bugs/kafka-7747-twin.yaml");
    expect(&folder, "export KAFKA-7747 --directory t", 0, &[]);
    let twin = read(&folder, file);
    let shorter = &twin[..twin.find("# 7.").expect("the twin runs on")];
    for text in [shorter, &twin.replace("detection: validation", "detection: leader")] {
        fs::write(folder.0.path().join(file), text).expect("written");
        expect(&folder, "export KAFKA-7747 --directory t --check", 1, &["differs"]);
    }
}

#[test]
fn a_check_says_which_stored_traces_it_has_not_compared() {
    let folder = Folder::new();
    expect(&folder, "export KIP-1251 --directory t", 0, &[]);
    expect(&folder, "export --directory t --check", 1, &["`export BUG --check`"]);
    let file = "t/fencing/bugs/stale-join.yaml";
    fs::write(folder.0.path().join(file), read(&folder, COUNTEREXAMPLE)).expect("written");
    expect(&folder, "export stale-join --directory t --check", 2, &[&format!("{file}: the model no longer has")]);
}

#[test]
fn a_name_and_a_glob_share_a_directory() {
    let folder = Folder::new();
    expect(&folder, "export KIP-1251 'consumer/lost-suffix/*' --directory t", 0, &[TWIN, "t/consumer/lost-suffix/"]);
    let text = expect(&folder, "export --directory t --check --time-limit 0", 4, &["t/fencing/"]);
    assert!(!text.contains("/bugs/"), "{text}");
}

#[test]
fn a_name_without_a_regression_test_gets_the_reason_and_no_file() {
    let folder = Folder::new();
    for (name, reason) in
        [("KIP-447", "the client's requests"), ("stale-join", "no model"), ("KIP-405", "not among the bugs")]
    {
        expect(&folder, &format!("export {name} --directory t"), 2, &[reason]);
    }
    expect(&folder, "export KIP-1251 --directory t --time-limit 0", 4, &["nothing was written"]);
    assert!(!folder.0.path().join("t").exists());
}

#[test]
fn a_harmful_rule_without_a_patch_comes_with_a_warning() {
    let folder = Folder::new();
    for name in ["committed-epoch-before-metadata", "proposal-taken-back"] {
        for command in [format!("show {name}"), format!("export {name} --directory {name}")] {
            let text = expect(&folder, &command, 0, &[]);
            let words: Vec<_> = text.split_whitespace().collect();
            assert!(words.join(" ").contains("is no safe fix"), "{command}: {text}");
        }
    }
}

#[test]
fn a_fix_whose_patch_is_withdrawn_comes_with_a_warning() {
    for (name, is_withdrawn) in [("deleted-replica-elected", true), ("stale-abort-entry", false)] {
        for command in [format!("export {name} --directory t"), format!("show {name}")] {
            let text = expect(&Folder::new(), &command, 0, &[]);
            assert_eq!(text.contains("Our patch is withdrawn."), is_withdrawn, "{text}");
        }
    }
}
