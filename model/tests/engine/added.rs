//! The bounds, rules and mutants that are not in the public API work like the released ones.

use crate::program::Folder;
use crate::questions::expect;

const EMPTY_EPOCH: &str = "replication/kafka-4.4/move-in-an-empty-epoch";

#[test]
fn every_engine_follows_an_added_rule_and_an_added_mutant() {
    let folder = Folder::new();
    for engine in ["--engine fencepost", "--engine symbolic", "--engine stateright", "--workers 2"] {
        expect(&folder, &format!("check {EMPTY_EPOCH} --set expires=true {engine}"), 1, &["truncation-ends"]);
        expect(&folder, &format!("check {EMPTY_EPOCH} --rule moved_epoch=kept {engine}"), 0, &[]);
        let mutant = "compaction/kafka-4.4+clean-segments-skipped/two-rounds --set snapshots=true";
        expect(&folder, &format!("check {mutant} {engine}"), 1, &["superseded-before-horizon"]);
    }
}

#[test]
fn added_rules_decide_which_variant_a_question_names() {
    let folder = Folder::new();
    let released =
        "replication/kafka-4.4/lost-message:rule.remote_state=skipped-epoch:rule.known_record=keeps-proposal";
    expect(&folder, &format!("check --list {released}"), 0, &["kafka-4.4/"]);
    let all = format!("{released}:rule.moved_epoch=kept:rule.future_mark=every-truncation");
    expect(&folder, &format!("check --list {all}"), 0, &["proposal-kept/"]);
}

#[test]
fn the_listings_include_what_was_added() {
    let folder = Folder::new();
    let keys = ["snapshots: true", "round_events: false", "snapshot_replay: always"];
    expect(&folder, "check compaction/fixed/reopened-transaction --print-config", 0, &keys);
    expect(&folder, "check --print-schema", 0, &["above_watermark", "revocation_sent", "watermark_check"]);
    expect(&folder, "variants --mutants", 0, &["records-renumbered", "leader-keeps-role"]);
}

#[test]
fn an_added_bound_without_effect_is_refused() {
    let folder = Folder::new();
    for (key, problem) in [
        ("round_events=true", "round_events requires grain=steps"),
        ("above_watermark=true", "above_watermark requires lagging=true"),
        ("expiry=1", "requires snapshots=true"),
    ] {
        expect(&folder, &format!("check compaction/kafka-4.4/truncation --set {key}"), 2, &[problem]);
    }
}
