//! The rows of a review. A row is one bug, so the harms that have one cause are counted once.

use fencepost_bugs::Bug;
use indexmap::IndexMap;

use super::equal_events::Cost;
use super::kind::{HarmKind, is_outage};
use super::recorded::RecordedHarm;
use super::{HuntResult, Judged};
use crate::cause::Cause;
use crate::compare::{Compared, Effect};

/// What the change does to a bug, in the order of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    Added(HarmKind),
    /// Both designs have it, but no known cause explains it.
    Unexplained,
    MaybeAdded,
    Permitted,
    Fixed,
    /// One of its harms is gone, but its faulty step is not.
    Partly,
    MaybeFixed,
    Unchanged,
}

impl Verdict {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Added(HarmKind::Introduced) => "introduced",
            Self::Added(HarmKind::TradeOff) => "trade-off",
            Self::Added(HarmKind::Sooner) => "sooner",
            Self::Unexplained => "unexplained",
            Self::MaybeAdded | Self::MaybeFixed => "undecided",
            Self::Permitted => "permitted",
            Self::Fixed => "fixed",
            Self::Partly => "partly",
            Self::Unchanged => "unchanged",
        }
    }

    pub(super) fn of_design(judged: &Judged) -> Self {
        let entry = &judged.entry;
        match entry.effect() {
            _ if entry.cause().permitted().is_some() => Self::Permitted,
            Some(Effect::Added) => Self::Added(entry.kind.unwrap_or(HarmKind::Introduced)),
            Some(Effect::Unchanged) if entry.is_new() => Self::Unexplained,
            Some(Effect::Unchanged) => Self::Unchanged,
            _ => Self::MaybeAdded,
        }
    }

    pub(super) fn of_baseline(judged: &Judged) -> Self {
        let entry = &judged.entry;
        if entry.effect() == Some(Effect::Fixed) {
            Self::Fixed
        } else if entry.compared.as_ref().is_some_and(Compared::is_partial) {
            Self::Partly
        } else {
            Self::MaybeFixed
        }
    }
}

#[derive(Clone, Copy)]
pub(super) enum Harm<'a> {
    Violation(&'a Judged),
    Cost(&'a Cost),
    Recorded(&'a RecordedHarm),
    /// A past bug of the baseline, without a run.
    Unseen(&'static Bug),
}

pub struct Row<'a> {
    pub verdict: Verdict,
    /// The name of its known bug, or else that of its cause.
    pub bug: String,
    pub fails: bool,
    /// The first one stands for the row.
    pub(super) harms: Vec<Harm<'a>>,
}

impl Row<'_> {
    /// True if one of its violations has the cause with this name.
    #[must_use]
    pub fn has_cause(&self, name: &str) -> bool {
        self.harms.iter().any(|harm| matches!(harm, Harm::Violation(judged) if judged.entry.name() == name))
    }
}

/// Equal for the harms of one row.
#[derive(PartialEq, Eq, Hash)]
struct Key {
    bug: String,
    /// One rule can both lose records and cause outages, which are different bugs. `None` for a known bug.
    is_outage: Option<bool>,
    is_added: bool,
    fails: bool,
}

#[derive(Default)]
struct Rows<'a>(IndexMap<Key, Row<'a>>);

impl<'a> Rows<'a> {
    fn add(&mut self, key: Key, verdict: Verdict, harm: Harm<'a>) {
        let new = Row { verdict, bug: key.bug.clone(), fails: key.fails, harms: Vec::new() };
        self.0.entry(key).or_insert(new).harms.push(harm);
    }

    fn add_violation(&mut self, judged: &'a Judged, verdict: Verdict, fails: bool) {
        let entry = &judged.entry;
        let label = entry.diagnosis.label();
        let is_outage = label.is_none().then(|| is_outage(entry.case.config.model(), entry.case.property_name()));
        let is_added = matches!(verdict, Verdict::Added(_) | Verdict::MaybeAdded);
        let key = Key { bug: label.unwrap_or_else(|| entry.name()), is_outage, is_added, fails };
        self.add(key, verdict, Harm::Violation(judged));
    }
}

/// The failing rows come first.
#[must_use]
pub fn rows(outcome: &HuntResult) -> Vec<Row<'_>> {
    let mut own = Rows::default();
    for judged in &outcome.entries {
        own.add_violation(judged, Verdict::of_design(judged), judged.ruling.fails);
    }
    for cost in &outcome.costs {
        let label = cost.known.as_ref().map(Cause::label);
        let is_outage = label.is_none().then_some(cost.outage.is_some());
        let bug = label.unwrap_or_else(|| cost.cause.clone());
        own.add(
            Key { bug, is_outage, is_added: true, fails: cost.fails() },
            Verdict::Added(cost.kind),
            Harm::Cost(cost),
        );
    }
    for harm in &outcome.recorded {
        let key =
            Key { bug: harm.pair.cause.clone(), is_outage: Some(false), is_added: true, fails: harm.ruling.fails };
        own.add(key, Verdict::Added(HarmKind::Introduced), Harm::Recorded(harm));
    }
    // A bug with several causes is fixed only if all of them are, so the least certain one comes first.
    let mut missing: Vec<_> = outcome.fixed.iter().collect();
    missing.sort_by_key(|judged| Verdict::of_baseline(judged) == Verdict::Fixed);
    let mut of_baseline = Rows::default();
    for judged in missing {
        of_baseline.add_violation(judged, Verdict::of_baseline(judged), false);
    }
    for unseen in &outcome.unseen {
        let key = Key { bug: unseen.bug.name.to_owned(), is_outage: None, is_added: false, fails: false };
        let verdict = if unseen.can_show { Verdict::MaybeFixed } else { Verdict::Fixed };
        of_baseline.add(key, verdict, Harm::Unseen(unseen.bug));
    }
    let mut all: Vec<_> = own.0.into_values().chain(of_baseline.0.into_values()).collect();
    all.sort_by_key(|row| (!row.fails, row.verdict));
    all
}
