//! Paths that are too long for the registered bounds. Each needs one clause of a rule, or shows a known limit.

use crate::cluster::Cluster;
use crate::labels::Label;
use crate::setting::{Bounds, Budget, Rules, Setting};
use crate::steps::Step::{self, *};
use crate::violations::{
    Culprit, exposed_abort, stuck_follower, unjustified_start, unreadable_record, unreadable_start,
};
use fencepost_engine::parts::bugs::Bugs;

const A: u8 = 0;
const B: u8 = 1;
const C: u8 = 2;
const UPLOAD: [Step; 2] = [StartCopy, FinishCopy];

/// Only broker A starts in the ISR.
fn unclean(uploaded: u8) -> Bounds {
    let budget =
        Budget { writes: 3, transactional: 2, rolls: 8, elections: 3, expirations: 1, deletions: 1, ..Budget::NONE };
    Bounds { brokers: 3, outside: 2, uploaded, unclean: true, budget, ..Bounds::IDLE }
}

struct Run {
    setting: Setting,
    cluster: Cluster,
    labels: Vec<Label>,
}

impl Run {
    fn new(rules: Rules, bounds: Bounds, path: &[&[Step]]) -> Self {
        let setting = Setting { rules, bugs: Bugs::default(), bounds };
        let (mut cluster, mut labels) = (Cluster::new(&setting), Vec::new());
        for step in path.concat() {
            assert!(cluster.steps(&setting).contains(&step), "{step:?} is not enabled");
            labels.extend(cluster.take(&setting, step).iter());
        }
        Self { setting, cluster, labels }
    }

    fn culprit(&self, property: fn(&Cluster, &Setting) -> Culprit) -> Culprit {
        property(&self.cluster, &self.setting)
    }
}

#[test]
fn the_search_for_aborts_does_not_pass_its_marker_through_a_truncated_segment() {
    let path: &[&[Step]] = &[
        &[WriteInTransaction, Roll(A), Write, Fetch(B), Fetch(B), Roll(B), Write, Roll(A), Abort, Roll(A), StartTask],
        &UPLOAD.repeat(3),
        &[Elect(B), Abort, Roll(B), StartTask, StartCopy, FinishCopy, DeleteLocal(B), DeleteLocal(B)],
    ];
    let run = Run::new(Rules::FIXED, unclean(0), path);
    assert_eq!((run.cluster.leader_log().base(), run.culprit(exposed_abort)), (3, None));
}

#[test]
fn the_search_for_aborts_finds_a_local_marker_below_a_remote_one() {
    let path: &[&[Step]] = &[
        &[WriteInTransaction, Fetch(B), Roll(B), Abort, Roll(A), Fetch(B), Elect(B), Elect(A), StartTask],
        &[StartCopy, FinishCopy, WriteInTransaction, Abort, Roll(A), StartCopy, FinishCopy, Fetch(B), Fetch(B)],
        &[Fetch(B), Age(2), Expire, DeleteRemote, DeleteRemote],
        &[Elect(B), StartTask, StartCopy, FinishCopy, DeleteLocal(B)],
    ];
    let run = Run::new(Rules::FIXED, unclean(0), path);
    assert_eq!((run.cluster.leader_log().base(), run.culprit(exposed_abort)), (1, None));
}

#[test]
fn a_downloaded_epoch_below_the_log_start_does_not_move_it() {
    let path: &[&[Step]] = &[
        &[Fetch(B), Roll(B), Elect(B), StartTask, Write, Roll(B), StartCopy, FinishCopy, DeleteLocal(B)],
        &[DeleteLocal(B), Age(1), Expire, DeleteRemote, DeleteRemote, DeleteRemote, DeleteRemote],
        &[Fetch(C), Fetch(C), Download(C), Download(C), Fetch(C)],
    ];
    assert_eq!(Run::new(Rules::KAFKA, unclean(3), path).culprit(unjustified_start), Some((C, 2)));
    assert_eq!(Run::new(Rules::FIXED, unclean(3), path).culprit(unjustified_start), None);
}

#[test]
fn a_follower_does_not_wait_for_an_upload_that_another_leader_has_deleted() {
    let path: &[&[Step]] = &[&[Write, DeleteRecords(1), SwitchCopy, Elect(B), Expire], &[DeleteRemote; 4], &[Elect(A)]];
    let budget = Budget { copy_switches: 1, ..unclean(2).budget };
    let bounds = Bounds { last_tiered: true, budget, ..unclean(2) };
    assert_eq!(Run::new(Rules::KAFKA, bounds, path).culprit(stuck_follower), Some((B, 0)));
    assert_eq!(Run::new(Rules::FIXED, bounds, path).culprit(stuck_follower), None);
}

#[test]
fn a_shorter_upload_is_labelled_while_an_index_lags() {
    let path: &[&[Step]] = &[
        &[Write, Fetch(B), Roll(B), Write, Fetch(B), Fetch(B), Roll(A), StartTask, StartCopy, FinishCopy],
        &[DeleteLocal(A), Elect(B), StartTask, StartCopy, FinishCopy],
    ];
    let run = Run::new(Rules::KAFKA, Bounds { late_metadata: true, ..unclean(0) }, path);
    assert!(run.labels.contains(&Label::LongerSegmentHidden));
}

#[test]
fn known_limit_a_later_upload_lacks_the_winners_first_epoch() {
    let path: &[&[Step]] = &[
        &[Write, Fetch(B), Roll(B), Fetch(B), Roll(B), DeleteRecords(1), Roll(A), StartCopy, FinishCopy, Elect(B)],
        &[StartTask, DeleteLocal(B), DeleteLocal(B), Fetch(C), Download(C), Download(C), Fetch(C)],
    ];
    let run = Run::new(Rules::FIXED, unclean(1), path);
    assert!(run.labels.contains(&Label::WinnerStartsBelowUploader));
    assert_eq!((run.culprit(unreadable_start), run.culprit(unreadable_record)), (Some((C, 0)), None));
}
