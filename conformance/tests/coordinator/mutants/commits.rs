//! Claims about offset commits (docs/protocols/fencing.md 3.2 and 3.3).

use fencepost_reference::coordinator::request::{CommitPartition, OffsetCommitRequest};
use fencepost_reference::coordinator::{ErrorCode, Mutant, Rules};

use super::Claim;
use crate::group::{Group, at, named};

const STALE: ErrorCode = ErrorCode::StaleMemberEpoch;

pub(crate) fn claim(mutant: Mutant) -> Option<Claim> {
    Some(match mutant {
        Mutant::CommitCreatesGroup => {
            |rules| Group::new(rules).commit("a", 1, &[("t-0", 5)]) == Err(ErrorCode::GroupIdNotFound)
        }
        Mutant::MetadataLimitIgnored => |rules| {
            let mut group = Group::two(rules);
            let answer = group.commit_request(one_too_long());
            answer == Ok(vec![ErrorCode::None, ErrorCode::OffsetMetadataTooLarge]) && group.stored("t-1") == -1
        },
        // KAFKA-16371: the rejected partition must not stay pending.
        Mutant::OversizedMetadataLeavesPending => |rules| {
            let mut group = Group::two(rules);
            group.commit_request(one_too_long()).is_ok() && group.fetch("a", 2, "t-1") == Ok(-1)
        },
        Mutant::CommitFencedByPartition => |rules| {
            let mut group = moved_on(rules);
            group.commit("a", 2, &[("t-0", 5), ("t-3", 5)]) == Err(STALE) && group.stored("t-0") == -1
        },
        // t-0 passes its check before t-3 fails.
        Mutant::PartialCommit => |rules| {
            let mut group = moved_on(rules);
            group.commit("a", 2, &[("t-0", 5), ("t-3", 5)]) == Err(STALE) && group.stored("t-0") == -1
        },
        Mutant::LeaderEpochLost => |rules| {
            let mut group = Group::two(rules);
            let partition = CommitPartition { leader_epoch: 7, ..CommitPartition::new("t", 0, 5) };
            group.commit_request(OffsetCommitRequest::new("g", "a", 2, vec![partition])).expect("a commits");
            group.fail_over();
            group.describe().is_some_and(|d| d.offsets[&named("t-0")].leader_epoch == 7)
        },
        Mutant::AnonymousCommitAccepted => {
            |rules| Group::two(rules).commit("", -1, &[("t-0", 5)]) == Err(ErrorCode::UnknownMemberId)
        }
        Mutant::TransactionNeedsMember => |rules| Group::two(rules).txn_commit(9, "", -1, &[("t-0", 5)]).is_ok(),
        Mutant::UnknownMemberAccepted => {
            |rules| Group::two(rules).commit("x", 2, &[("t-0", 5)]) == Err(ErrorCode::UnknownMemberId)
        }
        Mutant::CommitVersionNotChecked => |rules| {
            let request = OffsetCommitRequest::new("g", "a", 2, vec![CommitPartition::new("t", 0, 5)]);
            Group::two(rules).commit_request(OffsetCommitRequest { api_version: 8, ..request })
                == Err(ErrorCode::UnsupportedVersion)
        },
        Mutant::CommitFastPath => |rules| Group::two(rules).commit("a", 2, &[("t-3", 5)]) == Err(STALE),
        Mutant::NewerEpochAccepted => |rules| Group::two(rules).commit("a", 3, &[("t-0", 5)]) == Err(STALE),
        Mutant::CommitRefusesOlderEpoch => |rules| moved_on(rules).commit("a", 2, &[("t-0", 5)]).is_ok(),
        Mutant::OwnershipIgnored => |rules| moved_on(rules).commit("a", 2, &[("t-3", 5)]) == Err(STALE),
        // Epoch 1 is below t-0's assignment epoch, 2.
        Mutant::AssignmentEpochIgnored => |rules| moved_on(rules).commit("a", 1, &[("t-0", 5)]) == Err(STALE),
        Mutant::FirstEpochRefused => |rules| {
            let mut group = moved_on(rules);
            group.assigned("a") == at(&[("t-0", 2), ("t-1", 2)]) && group.commit("a", 2, &[("t-0", 5)]).is_ok()
        },
        Mutant::PendingRefused => |rules| {
            let mut group = moved_on(rules);
            group.target(&[("a", &["t-0"])]);
            group.beat("a", 3).expect("a is asked for t-1");
            group.commit("a", 2, &[("t-1", 5)]).is_ok()
        },
        Mutant::ClassicCommitStale => |rules| {
            let mut group = Group::two(rules);
            group.join_classic("c", &["t"]).expect("c joins");
            group.commit("c", 9, &[("t-0", 5)]) == Err(ErrorCode::IllegalGeneration)
        },
        _ => return None,
    })
}

fn one_too_long() -> OffsetCommitRequest {
    let long = CommitPartition { metadata: Some("x".repeat(4097)), ..CommitPartition::new("t", 1, 7) };
    OffsetCommitRequest::new("g", "a", 2, vec![CommitPartition::new("t", 0, 5), long])
}

/// Member a is at epoch 3, and has owned t-0 and t-1 since its previous epoch, 2.
pub(super) fn moved_on(rules: Rules) -> Group {
    let mut group = Group::two(rules);
    group.target(&[("a", &["t-0", "t-1"])]);
    assert_eq!(group.beat("a", 2), Ok((3, None)));
    group
}
