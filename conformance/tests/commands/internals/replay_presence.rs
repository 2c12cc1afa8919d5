//! Tests of `replay::presence`.

use fencepost_conformance::testing::replay::Presence::{Absent, Present, Undecided};
use fencepost_conformance::testing::replay::Sign::{AsBug, AsFix, NotThisForm, OtherFailure, Unclear};
use fencepost_conformance::testing::replay::{Presence, Sign, decide};

#[test]
fn a_bug_is_present_or_absent_only_with_proof() {
    type Forms<'a> = &'a [&'a [Sign]];
    let table: [(Forms<'_>, Presence, &[usize]); 15] = [
        (&[], Undecided, &[]),
        (&[&[]], Undecided, &[]),
        (&[&[AsBug, AsBug]], Present, &[0, 1]),
        (&[&[Unclear, AsBug]], Present, &[1]),
        (&[&[AsFix, OtherFailure], &[AsBug]], Present, &[0]),
        (&[&[AsBug, AsBug, AsFix]], Undecided, &[0, 1]),
        (&[&[AsBug, NotThisForm]], Undecided, &[0]),
        (&[&[AsBug, OtherFailure]], Undecided, &[0, 1]),
        (&[&[Unclear]], Undecided, &[0]),
        (&[&[AsFix], &[]], Absent, &[0]),
        (&[&[NotThisForm, AsFix]], Absent, &[1]),
        (&[&[NotThisForm]], Undecided, &[]),
        (&[&[AsFix, OtherFailure]], Undecided, &[1]),
        (&[&[AsFix, Unclear]], Undecided, &[1]),
        (&[&[AsFix], &[NotThisForm, AsBug]], Undecided, &[1]),
    ];
    for (forms, presence, traces) in table {
        let numbered: Vec<Vec<_>> = forms.iter().map(|form| form.iter().copied().enumerate().collect()).collect();
        assert_eq!(decide(&numbered), (presence, traces.to_vec()), "{forms:?}");
    }
}
