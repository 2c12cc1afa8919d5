//! What stops a story: a check in Kafka's code, a contradiction, or a limit of the model. The expected results come from
//! the methods of Kafka that the tests name.

use serde_json::Value;

use crate::program::Folder;
use crate::questions::expect;

/// Requires the exit code and the parts of the output. Returns the output on one line, and the JSON of the story.
fn check(configuration: &str, rest: &str, flags: &str, code: i32, parts: &[&str]) -> (String, Value) {
    let folder = Folder::new();
    std::fs::write(folder.0.path().join("s.yaml"), format!("configuration: {configuration}\n{rest}")).expect("written");
    let text = expect(&folder, &format!("check s.yaml --state-limit 3000 --json r.json {flags}"), code, &[]);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(parts.iter().all(|part| text.contains(part)), "{rest}: {text}");
    (text, folder.report()["verdicts"][0]["story"].take())
}

fn steps(configuration: &str, steps: &str, code: i32, part: &str) -> Value {
    check(configuration, &format!("steps: [{steps}]"), "", code, &[part]).1
}

#[test]
fn a_step_that_kafka_takes_is_a_limit_of_the_model() {
    let lagging = "produce A, hold A B, hold A C, produce A, shrink_isr A, crash A";
    let switched = "append l, append l, roll, build_map, alter cleanup_policy";
    for (configuration, story, reason) in [
        // The partition's list of replicas decides (`PartitionChangeBuilder#electAnyLeader`).
        ("replication/4.4", format!("{lagging}, elect C unclean").as_str(), "alphabetical order"),
        ("replication/4.4", "produce A, crash A, produce C", "`elect: C` chooses another"),
        ("replication/4.4", "produce A, crash A, finish_fetch C", "`elect: C` chooses another"),
        ("fencing/4.4", "hold replicate, commit a, fail_over, release, deliver commit, deliver commit", "retried"),
        ("replication/3.5", "produce A, crash C, metadata B 1", "before Kafka 3.6"),
        ("replication/0.10.2", "crash B, produce A, crash A, start B, produce B", "on by default"),
        ("replication/4.4", "produce A, shut_down B, start B", "add `stop`"),
        ("replication/4.4", "produce A, poll B, poll B", "use `expire`"),
        ("replication/4.4", "produce A, crash B, disk_online B", "only while it runs"),
        ("replication/0.10.2", "crash B, crash C, produce A, crash A, start B, start C, fail C", "on by default"),
        ("replication/0.10.2", "produce A 2, crash B, start B 1", "recovered by itself"),
        ("replication/2.4", "produce A, crash B, shut_down A, produce A", "kept leading"),
        ("replication/2.4", "produce A, fence B, crash A, unfence B, elect B", "ZooKeeper session"),
        ("replication/2.4", "produce A, fence B, crash A, unfence B, produce B", "ZooKeeper session"),
        ("consumer/4.4", "append A, hold lead, elect B, append A, follow B", "has learnt of its election"),
        ("consumer/4.4", "append A, hold A, recreate B, append A", "a deleted topic"),
        ("consumer/4.4", "append A, end_transaction A", "no empty one"),
        ("consumer/4.4", "append A, elect B unclean, append B, elect A", "did not start alone"),
        ("consumer/4.4", "append A, elect B, elect A unclean", "no replica leaves it"),
        ("consumer/4.4", "append A, hold deliver offset_for_leader_epoch, elect B, commit", "ready for fetching"),
        // `UnifiedLog#truncateTo` and `#deleteSegments`.
        ("compaction/4.4", "append k, append l, delete_records 1, truncate 0", "never lowers"),
        ("compaction/4.4", "append k, roll, append l, delete_segments, delete_segments", "add `roll`"),
        ("compaction/4.4", "append k, truncate 2", "beyond the log end"),
        (
            "compaction/0.11.0",
            "hold clean, hold high_watermark, append l, roll, delete_segments",
            "before Kafka 0.11.0.1",
        ),
        // The routine steps start a round, which waits for `clean_group`.
        ("compaction/2.8", "append l, alter cleanup_policy, clean_group", "KAFKA-12840"),
        ("compaction/3.0", &format!("{switched}, clean_group"), "KAFKA-12840"),
        ("compaction/2.8", &format!("{switched}, hold build_map, alter cleanup_policy, finish_round"), "KAFKA-12840"),
        ("compaction/4.4", "append_other, clean_other, lose_checkpoint, append k", "for the second log"),
        ("compaction/4.4", "append k, clean A, elect B, append l, clean A", "does not roll by itself"),
        // `TransactionManager.TxnOffsetCommitHandler#handleResponse`.
        ("fencing/4.4", "hold replicate, txn_commit a, fail_over, release, end_transaction commit", "does not retry"),
        // An application can call `commit` and `subscribe`, or start a process, at any time.
        ("fencing/4.4", "commit a, commit b", "`+commit-without-ownership`"),
        ("fencing/4.4", "commit a, leave a, commit a", "has left"),
        ("fencing/4.4", "commit a, crash a, expire a, join a", "no new process"),
        ("fencing/4.4", "commit a, hold b, join b, commit b", "still joining"),
        ("fencing/4.4", "commit a, retry a", "client=listener"),
        ("fencing/4.4", "commit a, target b, reconcile a, reconcile b", "assign_step"),
        // `GroupMetadataManager#onLoaded`.
        (
            "fencing/4.4",
            "commit a, hold reconcile, target b, leave a temporarily, fail_over, expire a rebalance",
            "no such timer in the model",
        ),
    ] {
        let story = steps(configuration, story, 4, reason);
        assert!(story["impossible"].is_null() && story["limit"].is_object(), "{story}");
    }
}

#[test]
fn a_step_that_kafka_takes_with_other_settings_is_a_limit_of_the_model() {
    let (min_isr, listener) = ("set: {min_isr: 2}", "rules: {client: listener}");
    let ahead = "set: {reset: none, start.ends: [2, 1], start.read: 2}";
    for (configuration, settings, story, reason) in [
        ("replication/0.8.1", min_isr, "produce A, crash B, produce A", "before Kafka 0.8.2"),
        ("replication/2.4", min_isr, "produce A, hold metadata B, shut_down B, produce A", "was shutting down"),
        ("replication/2.4", "set: {old_formats: [A, B]}", "produce A 2, crash A, start A 1", "only whole batches"),
        ("consumer/4.4", ahead, "elect B unclean, seek divergence, seek divergence", "its next call"),
        ("consumer/find-offsets", ahead, "elect B unclean, find_offset, seek found, seek found", "its next call"),
        ("consumer/4.4", "set: {start.epoch: 2}", "append A, metadata A 0", "before `start.epoch`"),
        ("fencing/4.4", listener, "hold deliver commit, commit a, expire a, time_out a commit", "has abandoned"),
        ("fencing/4.4", listener, "hold deliver txn_commit, txn_commit a, time_out a commit", "in a transaction"),
    ] {
        check(configuration, &format!("{settings}\nsteps: [{story}]"), "", 4, &[reason]);
    }
    check(
        "replication/0.8.2",
        &format!("{min_isr}\nsteps: [produce A, crash B, produce A]"),
        "",
        1,
        &["cannot happen"],
    );
}

#[test]
fn the_reason_in_the_json_keeps_its_released_words() {
    let story = steps("replication/4.4", "produce B", 1, "Partition#");
    let reason = story["impossible"]["reason"].as_str().expect("a reason");
    assert!(reason.contains("cannot happen: B is not the leader. Within the story's bounds"), "{reason}");
}

#[test]
fn a_named_mutant_takes_the_step() {
    steps("fencing/4.4+commit-without-ownership", "commit a, commit b", 1, "no-zombie-commit");
}

#[test]
fn a_check_in_kafka_or_a_contradiction_makes_a_step_impossible() {
    for (configuration, story, reason) in [
        ("replication/4.4", "produce B", "Kafka refuses step 1 in `Partition#appendRecordsToLeader`"),
        ("replication/4.4", "produce A, crash A, elect B, produce C", "C is not the leader"),
        ("replication/4.4", "hold A B, produce A, shrink_isr A, elect B", "#isValidNewLeader"),
        ("replication/4.4", "produce A, crash C, metadata B 1", "no such metadata"),
        ("replication/4.4", "produce A, crash B, crash B", "B is down"),
        ("replication/4.4", "produce A, crash A, elect A", "A is down"),
        ("replication/0.11.0", "crash B, produce A, crash A, start B, produce B", "B is not the leader"),
        ("replication/0.11.0", "produce A 2, crash B, start B 1", "no batch that ends"),
        ("replication/4.4", "produce A, crash B, shut_down A, produce A", "A is not the leader"),
        ("compaction/0.11.0.1", "hold clean, hold high_watermark, append l, roll, delete_segments", "is not committed"),
        ("compaction/3.1", "append l, append l, roll, build_map, alter cleanup_policy, clean_group", "no round is at"),
        // These switches of the policy end no round, so KAFKA-12840 plays no part.
        ("compaction/2.8", "append l, append l, roll, alter cleanup_policy, abort_round", "no round is at"),
        ("compaction/2.8", "hold clean, append l, append l, roll, alter cleanup_policy, clean_group", "no round is at"),
        ("compaction/3.0", "append l, roll, build_map, alter cleanup_policy, crash, clean_group", "no round is at"),
        ("compaction/4.4", "append k value p, tick, tick, expire_producers", "outside a transaction"),
        (
            "fencing/4.4",
            "hold deliver txn_commit, txn_commit a, leave a, release, end_transaction commit",
            "only abort",
        ),
        ("consumer/4.4", "append B", "B is not the leader"),
        ("compaction/4.4", "append k, delete_records 2", "above the high watermark"),
        ("fencing/4.4", "commit a, crash a, commit a", "has crashed"),
        ("fencing/4.4", "commit a, fail_over, expire a rebalance", "no such timer at the coordinator"),
        ("fencing/4.4", "commit a, deliver commit, deliver commit", "no such message"),
    ] {
        assert!(steps(configuration, story, 1, reason)["impossible"].is_object(), "{story}");
    }
}

#[test]
fn a_story_that_passes_warns_of_a_step_that_its_release_took_differently() {
    let warns = |release: &str, hold: &str| {
        let rest = format!("steps: [append l, roll, {hold} clean, alter cleanup_policy, alter cleanup_policy]");
        check(&format!("compaction/{release}"), &rest, "", 0, &[]).0.contains("is played as in Kafka 3.1")
    };
    assert!(warns("3.0", "hold clean_group,"));
    assert!(!warns("3.1", "hold clean_group,") && !warns("3.0", ""));
}

#[test]
fn a_later_step_makes_no_earlier_one_impossible() {
    for (configuration, story) in [
        ("replication/4.4", "produce A, crash A, produce B, start A, elect A, produce A"),
        ("replication/4.4", "produce A, crash A, start A, elect A, produce A"),
        (
            "replication/4.4",
            "produce A, shut_down A, produce B, stop A, start A, elect A, crash A, produce B, start A, elect A",
        ),
        ("replication/4.4", "produce A, crash A, produce B, start A, fence A"),
        ("compaction/4.4", "append k, clean, append l, roll, clean"),
    ] {
        steps(configuration, story, 0, "No violation in all");
    }
    steps("replication/4.4", "crash A, produce B, start A, elect A, produce B", 1, "Step 5 of the story");
    // These stories themselves say that B learns of its election only after the write.
    steps("replication/4.4", "elect B, produce B, metadata B", 1, "Step 2 of the story");
    steps("replication/4.4", "crash A, produce B, elect B", 1, "Step 2 of the story");
}

#[test]
fn a_step_that_changes_nothing_happens_with_a_warning() {
    for (configuration, story) in [
        ("fencing/4.4", "commit a, join b, target a, commit a"),
        ("fencing/4.4", "subscribe a t, subscribe a t, commit a"),
        ("consumer/4.4", "append A, commit, elect B, commit, append B, commit"),
        ("consumer/4.4", "poll, append A, poll"),
        ("consumer/4.4", "append A, metadata A 0"),
        ("compaction/4.4", "append k, append l, delete_records 1, delete_records 1"),
        ("compaction/4.4", "append k, truncate 1"),
    ] {
        steps(configuration, story, 0, "`, has no effect, because");
    }
}

#[test]
fn a_limit_names_the_steps_that_compete_for_it() {
    for (rest, reason) in [
        ("steps: [produce A, produce A, produce A, produce A, produce A]", "beside the 4 steps `produce A`."),
        ("steps: [produce A, alter_log_dirs B, crash B]", "beside the step `alter_log_dirs B`."),
        ("set: {start.records: 3}\nsteps: [produce A, produce A]", "`produce A` and your value of `start.records`"),
    ] {
        assert!(!check("replication/4.4", rest, "", 4, &[reason]).0.contains("not allowed"));
    }
}

#[test]
fn any_timing_has_the_cheap_delays_and_names_the_others() {
    let round = "steps: [append k, append k value p, roll, end_transaction p abort, clean, truncate 2, append l]";
    check("compaction/4.4", round, "", 0, &["With other timings", "finding truncated-marker"]);
    check("compaction/4.4", round, "--timing any", 1, &["latest-value-kept", "a consumer (`hold: read` or"]);
    let (_, story) = check("replication/4.4", "timing: any\nsteps: [produce A]", "", 0, &["`hold: finish_fetch`"]);
    assert_eq!(story["left_out"][0]["holds"][0], "hold: finish_fetch");
    let (held, _) = check("replication/4.4", "timing: any\nsteps: [hold finish_fetch, produce A]", "", 0, &[]);
    assert!(!held.contains("`hold: finish_fetch`"), "{held}");
}

#[test]
fn another_timing_that_fails_has_its_cause_and_one_that_is_too_large_is_a_detail() {
    for (configuration, flags, code) in [("fencing/4.2", "", 0), ("fencing/4.4", "--rule KIP-1251=undone", 2)] {
        let (_, story) =
            check(configuration, "steps: [commit a, join b]", flags, code, &["The cause of", "KIP-1251, fixed"]);
        assert_eq!(story["variations"][0]["kafka_bug"], "KIP-1251");
    }
    for (flags, is_printed) in [("", false), ("--verbose", true)] {
        let (text, story) = check("replication/4.4", "steps: [produce A, elect B, produce B, elect C]", flags, 0, &[]);
        assert_eq!(text.contains("too large"), is_printed, "{text}");
        assert!(story["variations"][0]["text"].as_str().is_some_and(|text| text.contains("too large")));
    }
}

#[test]
fn a_named_fix_without_effect_gets_a_warning() {
    let story = |rest: &str| format!("set: {{min_isr: 2}}\nsteps: [produce A, stop B, crash A, {rest}]");
    let idle = "applying KIP-966 has an effect only in bounds with `elr`";
    check("replication/4.4", &story("start B, elect B"), "--rule KIP-966=applied", 1, &[idle]);
    let (text, _) = check("replication/4.4", &story("start A 0, start B"), "--rule KIP-966=applied", 0, &[]);
    assert!(!text.contains("KIP-966 has") && !text.contains("every release has the bug"), "{text}");
    for (release, rules, warns, code) in [
        ("4.4", "KIP-279=applied", true, 0),
        ("1.1", "KIP-279=applied", false, 2),
        ("1.1", "KIP-279=undone", true, 0),
        ("4.4", "KIP-101=undone --rule KIP-279=applied", false, 2),
    ] {
        let (text, _) =
            check(&format!("replication/{release}"), "steps: [produce A]", &format!("--rule {rules}"), code, &[]);
        assert_eq!(text.contains("KAFKA-6361 has no effect"), warns, "{release} {rules}: {text}");
    }
}

#[test]
fn a_feature_that_the_release_lacks_gets_a_warning() {
    for (model, [without, with], rest, feature) in [
        ("replication", ["1.0", "1.1"], "steps: [produce A, alter_log_dirs B]", "KIP-113"),
        ("replication", ["3.9", "4.0"], "set: {elr: true}\nsteps: [produce A]", "KIP-966"),
        ("consumer", ["0.10.2", "0.11.0"], "steps: [append A transactional, end_transaction A]", "KIP-98"),
        ("consumer", ["2.3", "2.4"], "set: {preferred: B}\nsteps: [append A, follow B]", "KIP-392"),
        ("fencing", ["4.2", "4.3"], "steps: [hold interval, commit a]", "KIP-1263"),
    ] {
        let warning = format!("({feature}), which Kafka");
        check(&format!("{model}/{without}"), rest, "", 0, &[&warning]);
        assert!(!check(&format!("{model}/{with}"), rest, "", 0, &[]).0.contains("The story uses"));
    }
}
