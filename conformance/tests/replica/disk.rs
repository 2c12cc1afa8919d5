//! Tests of recovery at startup (docs/protocols/replication.md 1.4, 1.5, 1.8 and 1.9).

use std::path::Path;
use std::sync::Arc;

use fencepost_reference::replica::EpochFileFault;
use fencepost_reference::replica::broker::{Broker, BrokerError, BrokerSetup, Start};
use fencepost_reference::replica::effects::Input;
use fencepost_reference::replica::names::BrokerId;
use fencepost_reference::replica::rules::Rules;
use fencepost_reference::storage::fs::{FileSystem, read_all};
use fencepost_reference::storage::memory_fs::MemoryFs;

use crate::cluster::{A, B, Cluster, epoch, fixed, record};

/// Follower B has two records in each of the epochs 0, 2 and 5. It stops or crashes, and restarts with a damaged epoch
/// file.
fn restarted(rules: Rules, orderly: bool, fault: EpochFileFault) -> Cluster {
    let mut cluster = Cluster::new(2, 1, rules);
    for leader_epoch in [0, 2, 5] {
        cluster.lead(&[A, B], A, leader_epoch, &[A, B]);
        cluster.settle(&[A, B]);
        cluster.write(A, &["x", "y"]);
        cluster.replicate(A, &[B]);
    }
    assert_eq!(cluster.epochs(B), [(0, 0), (2, 2), (5, 4)]);
    cluster.input(B, Input::Checkpoint);
    if orderly {
        cluster.stop(B);
    } else {
        cluster.crash(B);
    }
    cluster.start_with(B, &Start { epoch_file: Some(fault), ..Start::default() });
    cluster
}

#[test]
fn crash_recovery_restores_only_newer_epochs_from_the_batches() {
    let all = vec![(0, 0), (2, 2), (5, 4)];
    for (fault, epochs) in [
        (EpochFileFault::Missing, all.clone()),
        (EpochFileFault::Empty, all.clone()),
        (EpochFileFault::WithoutNewest, all),
        // Recovery restores only epochs above the file's latest.
        (EpochFileFault::WithoutOldest, vec![(2, 2), (5, 4)]),
    ] {
        assert_eq!(restarted(fixed(), false, fault).epochs(B), epochs, "{fault:?}");
    }
}

#[test]
fn after_a_clean_shutdown_the_epoch_file_is_trusted() {
    for (fault, epochs) in [
        (EpochFileFault::Missing, vec![]),
        (EpochFileFault::Empty, vec![]),
        (EpochFileFault::WithoutNewest, vec![(0, 0), (2, 2)]),
        (EpochFileFault::WithoutOldest, vec![(2, 2), (5, 4)]),
    ] {
        assert_eq!(restarted(fixed(), true, fault).epochs(B), epochs, "{fault:?}");
    }
}

#[test]
fn a_follower_without_its_newest_epoch_agrees_with_its_leader_again() {
    for fault in
        [EpochFileFault::Missing, EpochFileFault::Empty, EpochFileFault::WithoutNewest, EpochFileFault::WithoutOldest]
    {
        for orderly in [false, true] {
            let mut cluster = restarted(fixed(), orderly, fault);
            cluster.metadata(B, vec![record(Some(A), 5, &[A, B])]);
            cluster.settle(&[A, B]);
            assert_eq!(cluster.log(B), cluster.log(A), "{fault:?}");
            // Without the newest entry, B's last records seem to belong to the previous epoch, which ends earlier on
            // the leader. B therefore truncates committed records and fetches them again.
            let too_deep = orderly && fault == EpochFileFault::WithoutNewest;
            let below = cluster.truncated_below.iter().map(|(_, below)| (below.to.0, below.high_watermark.0));
            assert_eq!(below.collect::<Vec<_>>(), if too_deep { vec![(4, 6)] } else { vec![] }, "{fault:?}");
        }
    }
}

type Turn<'a> = (BrokerId, &'a [&'a str]);

/// A and B share the `common` records, and then lead in turns without replicating. B restarts with a damaged epoch file
/// and follows A. Returns both logs after B has caught up.
fn reconciled(common: &[&str], turns: &[Turn<'_>], fault: Option<EpochFileFault>) -> (Vec<String>, Vec<String>) {
    let mut cluster = Cluster::new(2, 1, fixed());
    if !common.is_empty() {
        cluster.lead(&[A, B], A, 0, &[A, B]);
        cluster.write(A, common);
        cluster.replicate(A, &[B]);
    }
    for ((leader, values), leader_epoch) in turns.iter().zip(0..) {
        cluster.lead(&[A, B], *leader, leader_epoch, &[A, B]);
        cluster.write(*leader, values);
        cluster.mail.clear();
    }
    cluster.stop(B);
    cluster.metadata(A, vec![record(Some(A), 9, &[A, B])]);
    cluster.start_with(B, &Start { epoch_file: fault, ..Start::default() });
    cluster.metadata(B, vec![record(Some(A), 9, &[A, B])]);
    cluster.write(A, &["new"]);
    cluster.settle(&[A, B]);
    (cluster.log(A), cluster.log(B))
}

/// Matching logs depend on each replica's epoch cache. Clean elections do not compensate for a wrong one.
#[test]
fn a_follower_that_lost_an_epoch_entry_can_keep_divergent_records() {
    let newest: (&[&str], &[Turn<'_>]) = (&["x"], &[(A, &["a1", "a2"]), (B, &["b1", "b2"])]);
    let oldest: (&[&str], &[Turn<'_>]) = (&[], &[(A, &["a0", "a1", "a2"]), (B, &["b0", "b1"]), (B, &["b2", "b3"])]);
    for ((common, turns), fault) in [(newest, EpochFileFault::WithoutNewest), (oldest, EpochFileFault::WithoutOldest)] {
        let (leader, follower) = reconciled(common, turns, None);
        assert_eq!(leader, follower, "with all of its epochs it agrees");
        let (leader, follower) = reconciled(common, turns, Some(fault));
        assert_eq!(leader.last(), follower.last(), "{fault:?}: it is in sync, by all that anybody sees");
        assert_eq!(leader.len(), follower.len(), "{fault:?}");
        assert_ne!(leader, follower, "{fault:?}");
    }
}

/// The follower stays a prefix of the leader, but can truncate more than necessary.
#[test]
fn a_follower_without_epochs_truncates_to_its_high_watermark() {
    let turns: &[Turn<'_>] = &[(A, &["a1", "a2"]), (B, &["b1", "b2"])];
    for fault in [EpochFileFault::Missing, EpochFileFault::Empty] {
        let (leader, follower) = reconciled(&["x"], turns, Some(fault));
        assert_eq!(leader, follower, "{fault:?}: it cut at 1");
        let mut cluster = restarted(fixed(), true, fault);
        let committed = cluster.high_watermark(B);
        cluster.metadata(B, vec![record(Some(A), 5, &[A, B])]);
        assert_eq!(cluster.end(B), committed, "{fault:?}");
    }
}

#[test]
fn a_leader_that_lost_its_oldest_epoch_ends_it_at_its_first_entry() {
    let mut cluster = restarted(fixed(), true, EpochFileFault::WithoutOldest);
    cluster.metadata(B, vec![record(Some(B), 6, &[B])]);
    let answer = crate::serving::ask_epoch(&mut cluster, B, 0, None);
    let end = fencepost_reference::replica::epoch_cache::EpochEnd {
        epoch: epoch(0),
        end_offset: fencepost_reference::replica::names::Offset(2),
    };
    assert_eq!(answer, Some(fencepost_reference::replica::effects::Answer::EpochEnd(end)));
}

#[test]
fn a_crash_loses_the_high_watermark_since_the_checkpoint_and_a_stop_does_not() {
    let mut cluster = Cluster::new(2, 1, fixed());
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.replicate(A, &[B]);
    cluster.input(B, Input::Checkpoint);
    cluster.write(A, &["r1"]);
    cluster.replicate(A, &[B]);
    assert_eq!(cluster.high_watermark(B), 2);
    cluster.crash(B);
    cluster.start(B);
    assert_eq!((cluster.high_watermark(B), cluster.end(B)), (1, 2));
    cluster.metadata(B, vec![record(Some(A), 0, &[A, B])]);
    cluster.replicate(A, &[B]);
    cluster.stop(B);
    cluster.start(B);
    assert_eq!(cluster.high_watermark(B), 2);
    let fs = cluster.broker(B).fs().clone();
    let file = read_all(&*fs, Path::new("/logs/replication-offset-checkpoint")).expect("a file");
    assert_eq!(file, b"0\n1\nt 0 2\n");
}

#[test]
fn a_checkpointed_high_watermark_is_limited_to_the_recovered_log_end() {
    let mut cluster = Cluster::new(2, 1, fixed());
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.write(A, &["r0", "r1", "r2"]);
    cluster.replicate(A, &[B]);
    cluster.input(B, Input::Checkpoint);
    cluster.crash(B);
    cluster.restart_as(B, 2, Some(1));
    assert_eq!((cluster.high_watermark(B), cluster.end(B), cluster.epochs(B)), (1, 1, vec![(0, 0)]));
    cluster.crash(B);
    cluster.restart_as(B, 3, Some(0));
    assert_eq!((cluster.high_watermark(B), cluster.end(B), cluster.epochs(B)), (0, 0, vec![]));
}

#[test]
fn an_epoch_whose_records_are_lost_is_removed() {
    let mut cluster = Cluster::new(1, 1, fixed());
    cluster.lead(&[A], A, 0, &[A]);
    cluster.write(A, &["r0"]);
    cluster.lead(&[A], A, 3, &[A]);
    cluster.write(A, &["r1"]);
    cluster.crash(A);
    cluster.restart_as(A, 2, Some(1));
    assert_eq!(cluster.epochs(A), [(0, 0)]);
}

#[test]
fn a_truncated_epoch_can_return_after_a_crash_if_the_flush_is_late() {
    // The truncation is not flushed, and appends in an epoch that is already in the file do not rewrite it.
    let mut cluster = Cluster::with_setup(2, 1, fixed(), |setup| setup.flushes_epochs_late = true);
    cluster.lead(&[A, B], A, 2, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.replicate(A, &[B]);
    cluster.metadata(B, vec![record(Some(B), 3, &[B])]);
    cluster.write(A, &["r1", "r2"]);
    cluster.mail.clear();
    assert_eq!(cluster.epochs(B), [(2, 0), (3, 1)]);
    cluster.metadata(B, vec![record(Some(A), 2, &[A, B])]);
    cluster.metadata(A, vec![record(Some(B), 3, &[B]), record(Some(A), 4, &[A])]);
    cluster.metadata(B, vec![record(Some(A), 4, &[A])]);
    crate::truncating::reconnect(&mut cluster, B, A);
    cluster.settle(&[A, B]);
    assert_eq!(cluster.epochs(B), [(2, 0)]);
    cluster.crash(B);
    cluster.start(B);
    assert_eq!(cluster.epochs(B), [(2, 0), (3, 1)], "records 1 and 2 are of epoch 2");
    // The stale entry makes B truncate too far once, and it fetches the records again.
    cluster.metadata(B, vec![record(Some(A), 4, &[A])]);
    cluster.settle(&[A, B]);
    assert_eq!((cluster.log(B), cluster.epochs(B)), (cluster.log(A), vec![(2, 0)]));
}

#[test]
fn damaged_files_are_errors() {
    for (file, text) in
        [("/logs/t-0/leader-epoch-checkpoint", "0\n1\nx\n"), ("/logs/replication-offset-checkpoint", "1\n0\n")]
    {
        let fs = Arc::new(MemoryFs::new());
        let mut broker = Broker::new(BrokerSetup::new(A, &[A], 1, fixed(), Path::new("/logs")), fs.clone());
        broker.start(&Start::default()).expect("fresh");
        assert_eq!(broker.start(&Start::default()), Err(BrokerError::Up));
        broker.stop().expect("stopped");
        assert_eq!(broker.handle(Input::Poll), Err(BrokerError::Down));
        fs.create(Path::new(file)).expect("a file");
        fs.append(Path::new(file), text.as_bytes()).expect("written");
        assert!(matches!(broker.start(&Start::default()), Err(BrokerError::Log(_))), "{file}");
    }
}
