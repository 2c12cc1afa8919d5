//! The ledger's verdicts on short histories.

use fencepost_conformance::testing::serve::{Harm, Ledger};
use fencepost_reference::client::message::{Fetch, Question};
use fencepost_reference::client::names::Offset;

const FALL: Option<Harm> = Some(Harm::Fall);

fn fetch(ledger: &mut Ledger, offset: i64) {
    let fetch = Fetch { offset: Offset(offset), current_leader_epoch: None, last_epoch: None, topic: None };
    ledger.respond(&Question::Fetch(fetch));
}

/// The client has been granted the partition, and has fetched offsets 2 and 3.
fn fetched() -> Ledger {
    let mut ledger = Ledger::new(0.try_into().unwrap(), true);
    ledger.hand_over();
    ledger.grant();
    fetch(&mut ledger, 2);
    ledger
}

#[test]
fn a_heartbeat_may_omit_a_partition_that_the_client_is_still_taking_on() {
    let mut ledger = fetched();
    ledger.omit();
    assert_eq!(ledger.read(2, true), Ok(()));
}

#[test]
fn a_withdrawn_partition_is_released_only_by_the_clients_next_heartbeat() {
    let mut ledger = fetched();
    ledger.withdraw();
    assert_eq!(ledger.read(2, true), Ok(()));
    ledger.omit();
    assert_eq!(ledger.read(3, true).unwrap_err().harm, Harm::ReleasedRead);
}

/// The application has processed offsets 2 and 3 long ago, and the client has committed `offset`.
fn processed(offset: i64) -> Ledger {
    let mut ledger = fetched();
    for offset in [2, 3] {
        ledger.read(offset, true).unwrap();
        ledger.answer(offset, true);
    }
    ledger.commit(offset, 0, FALL).unwrap();
    ledger
}

#[test]
fn a_seek_explains_a_lower_commit_whichever_comes_first() {
    let (mut one, mut other) = (processed(4), processed(4));
    let results = [one.commit(3, 0, FALL), one.read(3, true), other.read(2, true), other.commit(3, 0, FALL)];
    assert!(results.iter().all(Result::is_ok), "{results:?}");
    assert_eq!((one.check_commit(false), other.check_commit(false)), (Ok(()), Ok(())));
}

#[test]
fn a_lower_commit_without_a_seek_has_fallen_even_if_a_later_one_rises() {
    let mut ledger = processed(4);
    assert_eq!((ledger.commit(3, 0, FALL), ledger.commit(4, 0, FALL)), (Ok(()), Ok(())));
    assert_eq!(ledger.check_commit(false).unwrap_err().harm, Harm::Fall);
}

fn harm_of_release(mut ledger: Ledger, program_seeks: bool) -> Option<Harm> {
    ledger.release();
    ledger.require_commit(false);
    ledger.check_commit(program_seeks).err().map(|violation| violation.harm)
}

#[test]
fn a_release_before_the_next_read_does_not_turn_a_seek_into_a_failure() {
    let in_release = Some(Harm::FallInRelease);
    for (fall, fetches, program_seeks, expected) in [
        (FALL, &[][..], false, None),
        (FALL, &[4, 4], false, None),
        (FALL, &[4, 4, 4, 3], false, None),
        (FALL, &[4, 4, 4], true, FALL),
        (in_release, &[], false, in_release),
        (in_release, &[], true, None),
        (in_release, &[3], false, None),
    ] {
        let mut ledger = processed(4);
        ledger.commit(3, 0, fall).unwrap();
        for offset in fetches {
            fetch(&mut ledger, *offset);
        }
        assert_eq!(harm_of_release(ledger, program_seeks), expected, "{fall:?}, {fetches:?}, {program_seeks}");
    }
}

#[test]
fn a_seek_explains_a_release_below_the_processed_records() {
    let mut refetched = processed(3);
    fetch(&mut refetched, 3);
    assert_eq!(harm_of_release(refetched, false), None);
    assert_eq!(harm_of_release(processed(3), true), None);
}

#[test]
fn a_record_that_was_just_answered_need_not_be_committed_in_a_release() {
    for (was_busy, expected) in [(false, None), (true, Some(Harm::Uncommitted))] {
        let mut ledger = processed(3);
        ledger.answer(3, was_busy);
        assert_eq!(harm_of_release(ledger, false), expected);
    }
}

#[test]
fn a_restart_forgets_a_record_whose_line_was_not_answered() {
    let mut ledger = fetched();
    ledger.read(2, true).unwrap();
    assert_eq!(ledger.commit(3, -1, FALL).unwrap_err().harm, Harm::Ahead);
    ledger.restart();
    ledger.grant();
    ledger.read(3, true).unwrap();
    ledger.answer(3, false);
    assert_eq!(ledger.commit(4, -1, FALL).unwrap_err().harm, Harm::Skip);
}

#[test]
fn a_later_record_may_come_first_but_no_commit_may_pass_the_earlier_one() {
    let mut ledger = fetched();
    ledger.read(3, true).unwrap();
    ledger.answer(3, false);
    assert!(!ledger.goes_back(2));
    assert_eq!(ledger.explain_stall().unwrap().harm, Harm::Skip);
    assert_eq!(ledger.commit(4, -1, FALL).unwrap_err().harm, Harm::Skip);
    ledger.read(2, true).unwrap();
    assert_eq!(ledger.commit(4, -1, FALL).unwrap_err().harm, Harm::Ahead);
    ledger.answer(2, false);
    assert_eq!(ledger.commit(4, -1, FALL), Ok(()));
}

#[test]
fn a_repeat_below_the_clients_own_commit_fails_only_without_seeks() {
    assert_eq!(processed(4).read(3, true), Ok(()));
    assert_eq!(processed(4).read(3, false).unwrap_err().harm, Harm::OwnRepeat);
    assert_eq!(processed(3).read(3, false), Ok(()));
}

#[test]
fn a_client_may_resume_at_the_offset_that_it_fetched_before_a_late_commit() {
    let mut ledger = processed(3);
    ledger.offer(3);
    ledger.commit(4, 0, FALL).unwrap();
    assert_eq!(ledger.read(3, false), Ok(()));
}

#[test]
fn a_commit_may_lie_anywhere_between_two_records() {
    let mut ledger = processed(4);
    let produce = "{partition: 0, records: 3, compacted: [1, 2], transaction: commit}";
    ledger.log.produce(&fencepost_fixtures::yaml::from_str(produce).unwrap());
    ledger.log.append(1);
    // Offset 4 is a record, 5 and 6 are removed, 7 is the marker, and 8 is a record.
    fetch(&mut ledger, 4);
    fetch(&mut ledger, 7);
    ledger.read(4, false).unwrap();
    ledger.answer(4, true);
    assert_eq!([5, 7].map(|offset| ledger.read(offset, false).unwrap_err().harm), [Harm::Invention, Harm::HiddenRead]);
    assert_eq!([8, 5].map(|offset| ledger.commit(offset, -1, FALL)), [Ok(()), Ok(())]);
    assert_eq!(ledger.commit(9, -1, FALL).unwrap_err().harm, Harm::Ahead);
    assert_eq!(harm_of_release(ledger, false), None);
}
