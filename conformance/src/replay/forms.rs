//! The designs in which the reference has a bug.

use fencepost_fixtures::Protocol::{self, Compaction, Consumer, Fencing, Replication};
use fencepost_fixtures::open::Document;
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::design::{Design, Fix};

use super::annotation::Annotated;
use super::cause::Amount;
use super::compatibility::Release;
use super::design::{Played, family};
use super::document::replay_on_reference;
use crate::targets::{Hello, Settings};

/// The mutants that make a bug's mistake in today's design (model-labelled). Undoing a KIP also brings back older
/// requests and files, which a new implementation with the same mistake does not have.
const MUTANTS: [(&str, Protocol, &[&str]); 7] = [
    ("KAFKA-6361", Replication, &["own-epochs-ignored", "divergence-by-offset-alone", "answer-has-current-epoch"]),
    ("KAFKA-6361", Consumer, &["current-epoch-answered"]),
    ("KIP-320", Replication, &["requests-not-fenced", "zombie-leader-serves"]),
    ("KIP-320", Consumer, &["client-not-fenced"]),
    (
        "KAFKA-4545",
        Compaction,
        &[
            "horizon-from-record-times",
            "tombstone-ignores-horizon",
            "tombstones-dropped-at-once",
            "marker-ignores-horizon",
        ],
    ),
    ("KAFKA-8522", Compaction, &["horizon-renewed"]),
    ("KIP-1251", Fencing, &["commit-refuses-older-epoch"]),
];

/// One rule causes both bugs of KIP-534, so only the records that a log keeps tell them apart.
pub(super) fn symptom(fix: &Fix) -> Option<Amount> {
    match fix.name {
        "KAFKA-4545" => Some(Amount::Fewer),
        "KAFKA-8522" => Some(Amount::More),
        _ => None,
    }
}

/// True if the old design differs in nearly every trace, because the fix adds an epoch to requests and to the state.
/// A target can carry that epoch, and never check it.
pub(super) fn adds_an_epoch(fix: &Fix) -> bool {
    matches!(fix.name, "KIP-320" | "KAFKA-7747")
}

/// A design of the reference that has a bug, and the same design without it.
pub(super) struct Form {
    pub(super) protocol: Protocol,
    pub(super) buggy: Played,
    pub(super) fixed: Played,
    /// `buggy` with this fix alone, if undoing it has also undone the fixes that build on it.
    pub(super) first_fixed: Option<Played>,
    pub(super) source: Source,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// A design with the fix undone.
    Undone,
    /// One of [`MUTANTS`].
    Mutant,
    /// The last release with the bug, or its variant. It also lacks later fixes, so it cannot rule this bug out.
    Release,
}

/// The forms of the bug in each of the `bases`, and in the last release that had it.
pub(super) fn forms(protocol: Protocol, fix: &Fix, bases: impl Iterator<Item = Design>) -> Vec<Form> {
    let mut forms = Vec::new();
    for base in bases {
        let fixed =
            || with_fix(protocol, &base, fix, true).unwrap_or_else(|| Played::new(protocol, base.clone(), None));
        if let Some(buggy) = with_fix(protocol, &base, fix, false) {
            let first_fixed = with_fix(protocol, &buggy.design, fix, true).filter(|it| it.design != fixed().design);
            forms.push(Form { protocol, buggy, fixed: fixed(), first_fixed, source: Source::Undone });
        }
        for buggy in mutants(protocol, &fixed().design, fix) {
            forms.push(Form { protocol, buggy, fixed: fixed(), first_fixed: None, source: Source::Mutant });
        }
    }
    let is_affected = |line: &KafkaRelease| fix.bug.is_some_and(|bug| bug.affects(*line));
    let last = KafkaRelease::lines().filter(is_affected).max().and_then(|line| Release(line).design(protocol));
    let variant = last.as_ref().and_then(|last| family(protocol).design(last.variant));
    forms.extend(last.into_iter().chain(variant).filter(|old| !old.has(fix)).filter_map(|old| {
        let fixed = with_fix(protocol, &Release::baseline().design(protocol)?, fix, true)?;
        let first_fixed = with_fix(protocol, &old, fix, true);
        Some(Form { protocol, buggy: Played::new(protocol, old, None), fixed, first_fixed, source: Source::Release })
    }));
    forms
}

/// `base` with the fix applied or undone, if the protocol has that fix.
pub(super) fn with_fix(protocol: Protocol, base: &Design, fix: &Fix, is_applied: bool) -> Option<Played> {
    let (family, mut design) = (family(protocol), base.clone());
    family.can_change(fix).then(|| {
        family.set_fix(&mut design, fix, is_applied);
        // Half of a later fix must not stay. With KIP-279's request alone, a leader of KIP-101 refuses its followers.
        for later in family.own_fixes().filter(|later| later.rules.len() > 1 && base.has(later)) {
            if !design.has(later) {
                family.set_fix(&mut design, later, false);
            }
        }
        Played::new(protocol, design, None)
    })
}

pub(super) fn mutants(protocol: Protocol, base: &Design, fix: &Fix) -> Vec<Played> {
    let names =
        MUTANTS.iter().filter(|(bug, own, _)| (*bug, *own) == (fix.name, protocol)).flat_map(|(.., names)| *names);
    names.map(|name| Played::new(protocol, base.clone(), Some((*name).to_owned()))).collect()
}

/// Replays a trace on the reference with this design. The reference shows only what a target with this `hello` does.
pub(super) fn play(trace: &Document, design: &Played, hello: &Hello, settings: Settings<'_>) -> Annotated {
    replay_on_reference(trace, hello, design.settings(true, settings))
}
