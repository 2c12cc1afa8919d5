//! A question passes only if the user's faults have occurred, and the user's rules have taken effect.

use crate::program::Folder;
use crate::questions::expect;

const NO_EFFECT: &str = "`KIP-1251` took no effect";

fn check(file: &str, flags: &str, code: i32, parts: &[&str]) -> String {
    let folder = Folder::new();
    std::fs::write(folder.0.path().join("q.yaml"), file).expect("written");
    expect(&folder, &format!("check q.yaml {flags}"), code, parts)
}

#[test]
fn a_rule_must_change_the_successors_of_a_reached_state() {
    let file = "configuration: fencing/4.4/general:commits=1\nrules: {KIP-1251: undone}\n";
    for flags in ["", "--walks 20", "--engine symbolic"] {
        check(file, flags, 2, &[NO_EFFECT]);
    }
    check(&format!("{file}expect: {{untested: [KIP-1251]}}"), "", 0, &[]);
    check(&format!("{file}expect: {{untested: [KIP-1251]}}"), "--print-config", 0, &["\n  untested: [KIP-1251]\n"]);
    // The flag takes the file's rule back.
    check(file, "--rule KIP-1251=applied", 0, &[]);
}

/// Without `answers`, no step delivers a commit, and the properties judge what would happen to it.
#[test]
fn a_rule_takes_effect_if_it_changes_the_result_of_a_property() {
    let file = "configuration: fencing/4.4/general:commits=1:outside=1\nrules: {KIP-1251: undone}\n";
    check(&format!("{file}expect: {{owner-commit-accepted: fails because KIP-1251}}"), "", 0, &[]);
}

#[test]
fn a_sample_must_reach_the_effect_in_its_own_steps() {
    let file = "configuration: fencing/4.2/general:commits=1:outside=1\nrules: {KIP-1251: applied}\n";
    check(file, "", 0, &[]);
    let sampled = format!("{file}expect: {{no-zombie-commit: not exercised}}");
    check(&sampled, "--walks 1 --depth 1", 2, &[NO_EFFECT]);
}

#[test]
fn each_rule_must_take_effect() {
    let file = "configuration: fencing/4.2/general:commits=1:outside=1\nrules: {KIP-1251: applied}\n";
    let text = check(file, "--rule static_rejoin=accepted", 2, &["`static_rejoin` took no effect"]);
    assert!(!text.contains(NO_EFFECT), "{text}");
}

#[test]
fn a_rule_must_take_effect_in_the_steps_of_a_story() {
    let design = "configuration: fencing/4.2\nrules: {KIP-1251: applied}\n";
    check(&format!("{design}steps: [commit a]"), "", 2, &[NO_EFFECT]);
    check(&format!("{design}steps: [commit a, join b, {{deliver: [a, commit]}}]"), "", 0, &[]);
}

#[test]
fn a_setting_must_bring_about_its_fault() {
    let file = "configuration: replication/kafka-4.4/fast-fail-over\nset: {unclean.leader.election.enable: true}\n";
    check(file, "", 2, &["a fault that never occurred"]);
    check(&format!("{file}expect: {{untested: [unclean.leader.election.enable]}}"), "", 0, &[]);
    // A violation is the more useful result.
    check(file, "--rule KIP-279=undone", 1, &[]);
}
