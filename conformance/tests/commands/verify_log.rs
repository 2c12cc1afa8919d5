//! The `verify-log` command on directories that Kafka wrote, and on pairs of replicas.

use std::fs;

use fencepost_reference::storage::batch::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::names::{LeaderEpoch, Millis, Offset, ProducerId};
use fencepost_reference::storage::producer_entry::ProducerEntry;
use fencepost_reference::storage::producer_snapshot;
use fencepost_reference::storage::record::Record;
use serde_json::{Value, json};

use crate::sandbox::{Sandbox, assert_contains};

/// A copy of the healthy `log.dirs` folder, after `change` has run in `orders-0`. `poke FILE BYTE` overwrites a byte.
fn changed(change: &str) -> Sandbox {
    let sandbox = Sandbox::new();
    let poke = "poke() { printf '\\177' | dd of=$1 bs=1 seek=$2 conv=notrunc; }";
    sandbox.run(&format!("{poke}; cp -r \"$CRATE/tests/data/log-dir\" logs && cd logs/orders-0 && {change}"), 0);
    sandbox
}

#[track_caller]
fn verify(sandbox: &Sandbox, arguments: &str, exit: i32) -> Value {
    sandbox.run(&format!("fencepost-conformance verify-log {arguments} --json report.json"), exit);
    serde_json::from_str(&sandbox.read("report.json")).unwrap()
}

fn rules(report: &Value) -> Vec<&str> {
    report["findings"].as_array().unwrap().iter().map(|finding| finding["rule"].as_str().unwrap()).collect()
}

fn check<'a>(report: &'a Value, rule: &str) -> &'a Value {
    report["checks"].as_array().unwrap().iter().find(|check| check["rule"] == rule).unwrap()
}

#[test]
fn one_cause_gives_one_finding() {
    for (change, rule, text) in [
        ("rm *24.*", "missing", "offsets 24 to 35"),
        ("rm *24.log", "missing", "offsets 24 to 35"),
        (": > 00000000000000000012.log", "missing", "offsets 12 to 23"),
        ("rm *48.*", "missing", "acknowledged offsets 48 to 59"),
        ("rm *.log", "missing", "acknowledged offsets 0 to 59"),
        ("rm *", "missing", "acknowledged offsets 0 to 59"),
        ("rm *.log ../replication*", "missing", "indexes are still there"),
        ("rm *00.log", "missing", "its indexes are still there"),
        ("printf '0\\n1\\norders 0 61' > ../replication-offset-checkpoint", "missing", "offsets 60 to 60"),
        ("printf '0\\n2\\n7 30\\n3 900' > leader-epoch-checkpoint", "epochs", "follows epoch 7"),
        ("printf '0\\n2\\n0 0\\n1 59' > leader-epoch-checkpoint", "epochs", "offset 59 in epoch 1"),
        ("printf '0\\n2\\n0 0\\n1 61' > leader-epoch-checkpoint", "epochs", "the log ends at 60"),
        ("poke *12.index 7", "indexes", "at byte 127"),
        ("poke *12.timeindex 0", "indexes", "with timestamp"),
        ("poke *12.txnindex 34", "indexes", "1 of 34 bytes"),
        ("rm *12.txnindex", "s9", "file is missing"),
        ("poke *12.txnindex 17", "s9", "starts at 127"),
        ("dd if=/dev/zero of=00000000000000000012.txnindex bs=1 seek=17 count=1 conv=notrunc", "s11", "starts at 0"),
        ("poke *48.log 320", "offsets", "too far above"),
        ("printf '\\200' | dd of=00000000000000000012.log bs=1 seek=12 conv=notrunc", "epochs", "epoch -2147483648"),
        ("poke *12.log 8", "batch", "incomplete batch"),
        ("poke *12.log 11", "checksum", "checksum"),
        ("dd if=/dev/zero of=00000000000000000048.log bs=20 count=1 conv=notrunc", "batch", "12 bytes"),
        ("printf '0\\n1\\norders 0 61' > ../cleaner-offset-checkpoint", "checkpoints", "above the log end"),
        ("printf '0\\n1\\norders 0 x' > ../cleaner-offset-checkpoint", "checkpoints", "not an offset"),
    ] {
        let report = verify(&changed(change), "logs/orders-0", 1);
        assert_eq!(rules(&report), [rule], "{change}");
        assert_contains(report["findings"][0]["text"].as_str().unwrap(), text);
    }
}

#[test]
fn what_a_healthy_broker_leaves_is_no_finding() {
    for change in [
        "true",
        "rm *00.*",
        "for file in *48.log *48.index *48.timeindex; do head -c 2400 /dev/zero >> $file; done",
        "mv *24.log 00000000000000000024.log.swap",
        "printf '0\\n2\\n0 0\\n1 60' > leader-epoch-checkpoint",
        "printf '0\\n0\\n' > ../log-start-offset-checkpoint",
        "rm *12.txnindex; printf '0\\n1\\n0 23' > leader-epoch-checkpoint",
        "mkdir ../lost+found ../gone-0.1234-delete",
        "cd ..; cp replication-offset-checkpoint recovery-point-offset-checkpoint; mv orders-0 orders-0.1234-future",
    ] {
        let report = verify(&changed(change), "logs", 0);
        assert_eq!(report["partitions"].as_array().unwrap().iter().map(rules).collect::<Vec<_>>(), [[""; 0]; 2]);
    }
}

#[test]
fn only_an_open_index_may_end_with_the_entries_of_truncated_batches() {
    for (segment, zeros, exit, verdict) in [(48, 24, 0, "not checked"), (48, 0, 1, "violated"), (36, 24, 1, "violated")]
    {
        for (kind, entry) in [("index", r"\0\0\0\77\0\0\77\0"), ("timeindex", r"\0\0\77\0\0\0\0\0\0\0\0\77")] {
            let change = format!("(printf '{entry}'; head -c {zeros} /dev/zero) >> {segment:020}.{kind}");
            assert_eq!(
                check(&verify(&changed(&change), "logs/orders-0", exit), "indexes")["verdict"],
                verdict,
                "{change}"
            );
        }
    }
}

#[test]
fn the_copy_of_a_move_between_disks_is_checked_against_its_checkpoints() {
    let report = verify(&changed("rm *48.*; cd ..; mv orders-0 orders-0.1234-future"), "logs", 1);
    assert_eq!((rules(&report["partitions"][0]), &report["missing"]), (vec!["missing"], &json!([])));
}

/// The follower has truncated below its checkpointed high watermark, as after an unclean election.
#[test]
fn a_running_broker_gets_time_to_checkpoint_or_to_remove_a_partition() {
    let checkpoint =
        |offset| format!("printf '0\\n1\\norders 0 {offset}' > new; mv new logs/replication-offset-checkpoint");
    for (meanwhile, exit, text) in [
        (checkpoint(48), 0, "logs/orders-0: no findings"),
        (checkpoint(60), 1, "acknowledged offsets 48 to 59"),
        (
            format!("mv logs/orders-0 logs/orders-0.1-delete; {}", checkpoint(60)),
            0,
            "Partitions with violations: 0 of 1",
        ),
    ] {
        let sandbox = changed("rm *48.*; touch ../.lock");
        let line =
            format!("(sleep 1.5; {meanwhile}) & fencepost-conformance verify-log logs; code=$?; wait; exit $code");
        assert_contains(&sandbox.run(&line, exit), text);
    }
}

#[test]
fn a_damaged_or_unreadable_file_does_not_stop_the_run() {
    let sandbox = changed("poke *12.txnindex 34; rm *24.log; mkfifo 00000000000000000024.log; poke *36.log 70");
    let report = verify(&sandbox, "logs", 2);
    assert_eq!(rules(&report["partitions"][0]), ["indexes", "checksum"]);
    assert_eq!(check(&report["partitions"][0], "s9")["verdict"], "not checked");
    assert_eq!(check(&report["partitions"][1], "s13")["verdict"], "holds");
}

#[test]
fn a_check_does_not_hold_where_damage_cannot_be_ruled_out() {
    for (change, rule) in [
        ("poke *48.log 327", "missing"),
        ("printf '0\\n2\\norders 0 6' > ../replication-offset-checkpoint", "checkpoints"),
        ("printf '0\\n2\\norders 0 60\\nother 0' > ../replication-offset-checkpoint", "checkpoints"),
    ] {
        assert_eq!(check(&verify(&changed(change), "logs/orders-0", 0), rule)["verdict"], "not checked", "{change}");
    }
}

/// A broker moves the first leader epoch at once after `DeleteRecords`, and checkpoints the log start offset later.
#[test]
fn duplicate_keys_are_a_violation_only_above_every_known_log_start() {
    for (change, exit, verdict) in [
        ("true", 0, "holds"),
        ("rm ../log-start*", 0, "not checked"),
        ("rm ../log-start* ../purged-case-0/leader-epoch*", 1, "violated"),
    ] {
        let sandbox = changed(change);
        let inside = sandbox.run("cd logs/purged-case-0 && fencepost-conformance verify-log . --json -", exit);
        for report in [serde_json::from_str(&inside).unwrap(), verify(&sandbox, "logs/purged-case-0", exit)] {
            assert_eq!(check(&report, "s13")["verdict"], verdict, "{change}");
        }
    }
}

#[test]
fn a_link_into_or_out_of_the_log_dir_finds_the_checkpoints() {
    let sandbox = changed("cd ../..; ln -s logs/purged-case-0 link; mv logs/orders-0 .; ln -s ../orders-0 logs/");
    assert_eq!(verify(&sandbox, "link", 0)["log_start"], 10);
    assert_eq!(verify(&sandbox, "logs/orders-0", 0)["high_watermark"], 60);
}

#[test]
fn old_message_formats_are_checked() {
    let text = Sandbox::new().run("fencepost-conformance verify-log \"$CRATE/tests/data/old-format-0\" --json -", 1);
    let report: Value = serde_json::from_str(&text).unwrap();
    assert_eq!((rules(&report), &report["log_end"]), (vec!["checksum"], &json!(14318)));
}

/// Writes a segment. Each word is a leader epoch and a key, `-` for a compacted offset, or `_` for a deleted one.
/// An upper-case key is a tombstone.
fn write_log(sandbox: &Sandbox, directory: &str, words: &str) {
    let batches = (0..).map(Offset).zip(words.split_whitespace()).filter_map(|(offset, word)| {
        let (epoch, key) = word.split_at(1);
        let header = BatchHeader { leader_epoch: LeaderEpoch(epoch.parse().ok()?), ..BatchHeader::plain(offset) };
        let record = Record::new(
            offset,
            Millis(0),
            Some(key.to_lowercase().as_bytes()),
            (key != key.to_uppercase()).then_some(b"v"),
        );
        Some(BatchBuilder::new(header).record(record).build().unwrap())
    });
    fs::create_dir_all(sandbox.path(directory)).unwrap();
    let file = sandbox.path(&format!("{directory}/{:020}.log", words.matches('_').count()));
    fs::write(file, batches.flatten().collect::<Vec<u8>>()).unwrap();
}

#[test]
fn findings_are_counted_beyond_the_cap() {
    let sandbox = Sandbox::new();
    write_log(&sandbox, "t-0", &"0k ".repeat(1500));
    sandbox.write("cleaner-offset-checkpoint", "0\n1\nt 0 1500\n");
    let report = verify(&sandbox, "t-0", 1);
    assert_eq!((rules(&report).len(), &check(&report, "s13")["found"]), (1000, &json!(1499)));
}

#[test]
fn replicas_diverge_where_compaction_retention_and_lag_explain_nothing() {
    for (one, other, offset) in [
        ("0a 0b 0a 0c", "- 0b 0a 0c", None),
        ("0a 0b 0c", "_ _ 0c 0d", None),
        // The lagging replica may not have received a's tombstone yet.
        ("0a 0b", "- 0b - 0c", None),
        // KIP-279: after two fast leader changes, one offset has records of different epochs.
        ("1a 1b 3c", "1a 2b 3c", Some(1)),
        ("0a 0b 0c", "0a 0x 0y", Some(1)),
        ("0a - 0b 1c", "0a 1c - 1c", Some(1)),
        // One replica missed a's tombstone.
        ("0b 0a - 0c", "0b - - 0c", Some(1)),
        // A tombstone can expire in one replica first, but only after its value is gone.
        ("0b 0a 0A 0c", "0b - - 0c", None),
        ("0a 0A 0c", "0a - 0c", Some(1)),
        ("0a 0A 0A 0c", "0a 0A - 0c", None),
        ("0a 0A 0a", "0a - 0a", None),
    ] {
        let sandbox = Sandbox::new();
        write_log(&sandbox, "a/t-0", one);
        write_log(&sandbox, "b/t-0", other);
        let exit = i32::from(offset.is_some());
        let single = verify(&sandbox, "a/t-0 --compare b/t-0", exit);
        for report in [&single, &verify(&sandbox, "b --compare a", exit)["partitions"][0]] {
            assert_eq!(report["comparison"]["divergence"]["offset"].as_i64(), offset, "{one} | {other}");
        }
    }
}

/// Compares two brokers' partition in a copy of a demo's directories. Returns the divergence.
fn in_demo(demo: &str, [one, other]: [&str; 2], exit: i32) -> Value {
    let sandbox = Sandbox::new();
    sandbox.run(&format!("cp -r \"$CRATE/tests/data/hidden-divergence/{demo}/.\" ."), 0);
    let [divergence, reversed] = [[one, other], [other, one]].map(|[one, other]| {
        verify(&sandbox, &format!("broker-{one}-0 --compare broker-{other}-0"), exit)["comparison"]["divergence"].take()
    });
    assert_eq!(divergence, reversed);
    divergence
}

#[test]
fn a_tombstone_that_compaction_hid_from_the_leader_is_a_divergence() {
    let divergence = in_demo("compaction", ["1/bug", "4/bug"], 1);
    assert_eq!((&divergence["offset"], &divergence["resembles"]), (&json!(1), &json!("compaction-hides-divergence")));
    assert_eq!(in_demo("compaction", ["1/control", "4/control"], 0), Value::Null);
}

#[test]
fn a_transaction_that_only_one_replica_has_open_is_a_divergence() {
    let divergence = in_demo("log-start", ["1/open", "2/open"], 1);
    assert_eq!((&divergence["offset"], &divergence["resembles"]), (&json!(1), &json!("log-start-hides-divergence")));
    assert_contains(divergence["text"].as_str().unwrap(), "only broker-1/open-0 has producer");
    assert_eq!(in_demo("log-start", ["1/open-control", "2/open-control"], 0), Value::Null);
}

#[test]
fn snapshots_show_an_open_transaction_whose_records_are_deleted() {
    let minutes = |count: i64| Millis(count * 60_000);
    let open = ProducerEntry {
        transaction_start: Some(Offset(1)),
        last_timestamp: minutes(-1),
        ..ProducerEntry::empty(ProducerId(7))
    };
    let ended = ProducerEntry { transaction_start: None, ..open.clone() };
    let overdue = ProducerEntry { last_timestamp: minutes(-16), ..open.clone() };
    for (one, other, offset) in [
        (&open, Some(&open), None),
        (&open, Some(&ended), Some(1)),
        // A replica that was copied after the deletion does not know of a transaction in progress.
        (&open, None, None),
        (&overdue, None, Some(1)),
    ] {
        let sandbox = Sandbox::new();
        for (directory, entry) in [("a/t-0", Some(one)), ("b/t-0", other)] {
            write_log(&sandbox, directory, "_ _ 0a 0b");
            fs::write(
                sandbox.path(&format!("{directory}/{:020}.snapshot", 2)),
                producer_snapshot::encode(entry.into_iter()),
            )
            .unwrap();
        }
        let report = verify(&sandbox, "a/t-0 --compare b/t-0", i32::from(offset.is_some()));
        assert_eq!(report["comparison"]["divergence"]["offset"].as_i64(), offset, "{one:?} | {other:?}");
    }
}

#[test]
fn a_partition_that_the_checkpoints_list_must_exist() {
    for change in ["cd ..; rm -r orders-0", "cd ..; rm -r *-0"] {
        assert_eq!(verify(&changed(change), "logs", 4)["missing"][0], "logs/orders-0");
    }
    for deleted in
        ["mv orders-0 orders-0.1234-delete", "rm -r orders-0; printf '0\\n0\\n' > recovery-point-offset-checkpoint"]
    {
        assert_eq!(verify(&changed(&format!("cd ..; {deleted}")), "logs", 0)["missing"], json!([]));
    }
}

#[test]
fn a_comparison_of_nothing_does_not_pass() {
    let empty = "rm 0* ../*-checkpoint; : > 00000000000000000000.log";
    for (change, arguments, exit, text) in [
        (empty, "other --compare logs", 4, "no offset in common"),
        (&format!("{empty}; cp -r . ../../copy-0"), "copy-0 --compare logs/orders-0", 4, "No record was compared"),
        ("perl -pi -e s/8Xw/AAA/ partition.metadata", "other --compare logs", 4, "topic ids are"),
        (": > partition.metadata", "other --compare logs", 4, "no topic_id"),
        ("ln -s logs ../../link", "logs --compare link", 2, "the same directory"),
        ("cd ..; rm -r orders-0 replication*", "logs --compare other", 0, "other/orders-0: not compared"),
        ("cp -r . ../orders-1; perl -pi -e s/8Xw/AAA/ partition.metadata", "logs", 1, "DIFFERENT TOPIC IDS"),
    ] {
        let line = format!("cp -r \"$CRATE/tests/data/log-dir\" other; fencepost-conformance verify-log {arguments}");
        assert_contains(&changed(change).run(&line, exit), text);
    }
}

#[test]
fn a_directory_name_cannot_add_a_line_to_the_report() {
    let sandbox = changed("cp -r . \"$(printf '../a\\nforged\\033-0')\"; mkdir \"$(printf '../b\\nforged')\"");
    let report = sandbox.run("fencepost-conformance verify-log logs", 0);
    assert!(!report.contains("\nforged") && !report.contains('\x1b'), "{report}");
}

#[test]
fn a_partition_without_segments_hides_nothing_else() {
    let sandbox = changed("cp -r .. ../../other; rm *.log; mkdir ../new-0");
    for arguments in ["logs", "logs --compare other"] {
        let report = sandbox.run(&format!("fencepost-conformance verify-log {arguments}"), 1);
        assert_contains(&report, "Partitions with violations: 1 of 3");
    }
}

#[test]
fn a_controller_is_not_advised_to_move_its_metadata_log() {
    let sandbox = changed("poke *12.log 70; cp -r . ../__cluster_metadata-0");
    let action = |name: &str| verify(&sandbox, &format!("logs/{name}"), 1)["findings"][0]["action"].to_string();
    assert_contains(&action("orders-0"), "move the directory");
    assert_contains(&action("__cluster_metadata-0"), "keep the directory in place");
}

#[test]
fn a_directory_that_kafka_wrote_has_only_the_warning_about_an_old_index_entry() {
    assert_eq!(rules(&verify(&Sandbox::new(), "kafka-logs/t-0", 0)), ["n2"]);
}

#[test]
fn each_defect_planted_in_a_directory_that_kafka_wrote_is_found() {
    let segment = "t-0/00000000000000000000.log";
    let plant = |file: &str, change: &dyn Fn(&mut Vec<u8>)| {
        let root = Sandbox::new();
        let path = root.path("kafka-logs").join(file);
        let mut bytes = fs::read(&path).expect("the file");
        change(&mut bytes);
        fs::write(&path, bytes).expect("the file");
        rules(&verify(&root, "kafka-logs/t-0", 1)).join(" ")
    };
    assert_eq!(plant(segment, &|bytes| bytes[64] ^= 1), "checksum n2");
    assert_eq!(plant(segment, &|bytes| bytes.truncate(bytes.len() - 1)), "batch n2");
    assert_eq!(plant(segment, &|bytes| bytes[7] = 9), "offsets n2");
    // Change the index entry's last offset to 3, where there is no ABORT marker.
    assert_eq!(plant("t-0/00000000000000000000.txnindex", &|bytes| bytes[25] = 3), "s11 n2");
    // Move the cleaner checkpoint past the cleaned range, so that it covers the duplicates of `b` (offsets 4 and 5) and
    // `a` (3 and 6). The warning about a stale abort entry (N2) disappears, because the segment that contains
    // offset 8 has no transaction index entry.
    let beyond = plant("cleaner-offset-checkpoint", &|bytes| *bytes = b"0\n1\nt 0 8\n".to_vec());
    assert_eq!(beyond, "s13 s13");
}
