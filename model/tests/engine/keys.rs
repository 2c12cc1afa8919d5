//! Bounds, rules and mutants that few configurations use work in names, question files and traces.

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

#[test]
fn a_split_fetch_refutes_the_reset_and_accepts_the_replacement() {
    let folder = Folder::new();
    let reset = "replication/fixed/skipped-epoch --rule follower_state=reset";
    expect(&folder, &format!("check {reset}"), 2, &["`follower_state` took no effect"]);
    let show = format!("show {reset} --set split_fetches=true --violates isr-has-committed");
    expect(&folder, &show, 0, &["fails in 14 steps", "B still counts C at offset 1"]);
    expect(&folder, &format!("{show} --format yaml"), 2, &["has no traces"]);
    expect(&folder, "check replication/fixed/skipped-epoch --set split_fetches=true", 0, &[]);
}

/// The path is too long for a search in a test. C truncates and fetches again while B still holds its old fetch.
#[test]
fn a_discarded_follower_state_expands_the_isr_unless_the_leader_checks_it() {
    const BOUNDS: &str = "skipped-epoch:split_fetches=true:fails=0,0,1:chosen=1:fences=0:fenced=none:start.isr=A,B";
    const PATH: &str = "0/1/1/0/1/0/1/4/1/0/0/2/0/0/5/3/1/0/0/0/1/0/0/1/2/3/2/1/2/2";
    let folder = Folder::new();
    let trace = expect(&folder, "show lost-ack --format yaml", 0, &[]);
    for (rule, code, part) in [("replaced-unchecked", 0, "B proposes ISR {A B C}"), ("replaced", 2, "P4b holds")] {
        let replace = |line: &str| match line.split_once(':') {
            Some((key @ "    property", _)) => format!("{key}: P4b"),
            Some((key @ "    configuration", _)) => {
                format!("{key}: replication/fixed/{BOUNDS}:rule.follower_state={rule}")
            }
            Some((key @ "    path", _)) => format!("{key}: {PATH}"),
            _ => line.to_owned(),
        };
        let text: Vec<_> = trace.lines().map(replace).collect();
        std::fs::write(folder.0.path().join("path.yaml"), text.join("\n") + "\n").expect("a writable folder");
        expect(&folder, "show path.yaml", code, &[part]);
    }
}

#[test]
fn checking_ownership_while_revoking_is_not_enough_but_while_behind_is() {
    let folder = Folder::new();
    let bounds = "fencing/4.4/smaller-subscription";
    let show = format!("show {bounds} --violates S3 --rule current_epoch=checked-while-revoking");
    expect(&folder, &show, 0, &["fails in 13 steps"]);
    expect(&folder, &format!("check {bounds} --rule current_epoch=checked-while-behind"), 0, &[]);
}

#[test]
fn full_heartbeats_repair_a_late_heartbeat_but_a_repeated_revocation_does_not() {
    let folder = Folder::new();
    let subscriptions = "check fencing/kafka-4.4/general:members=1:other_partitions=1:give_ups=1:subscriptions=2";
    expect(
        &folder,
        &format!("{subscriptions} --rule revocation_sent=until-revoked"),
        0,
        &["1 left to late-subscription"],
    );
    for check in [subscriptions, "check fencing/kafka-4.4/late-subscription", "check fencing/kafka-4.4/one-lost-answer"]
    {
        expect(&folder, &format!("{check} --rule heartbeat_fields=all"), 1, &["No violation", "group-converges"]);
    }
}

#[test]
fn a_static_return_revives_a_commit_unless_the_leave_keeps_the_assignment_epochs() {
    let folder = Folder::new();
    let trace = std::fs::read_to_string("../fixtures/generated/fencing/late-commit-after-a-static-return.yaml")
        .expect("a trace");
    for (rule, code, part) in [("resets-epochs", 0, "fails in 15 steps"), ("keeps-epochs", 2, "S7 holds")] {
        let changed = trace.replace("/static-return", &format!("/static-return:rule.static_leave={rule}"));
        std::fs::write(folder.0.path().join("path.yaml"), changed).expect("a writable folder");
        expect(&folder, "show path.yaml", code, &[part]);
    }
}
