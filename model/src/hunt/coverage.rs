//! What a hunt exhausted, only sampled, and never enabled.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use serde::Serialize;

use super::ladder::Ladder;
use super::plan::{Change, Plan};
use crate::check::outcome::Unviolated;
use crate::engine::runs::Counted;
use crate::registry::custom::Custom;
use crate::render::check::table::grouped;

/// The work so far.
#[derive(Default)]
pub(super) struct Tally {
    /// The states and the time of each exhausted configuration.
    exhausted: BTreeMap<String, (u64, Duration)>,
    samples: u64,
    walks: u64,
    /// The indices of the plan's faults that some search had.
    enabled: BTreeSet<usize>,
    /// The faults that every search ruled out.
    impossible: Option<Vec<&'static str>>,
    /// The situations in which some properties were not checked.
    unchecked: BTreeSet<&'static str>,
}

impl Tally {
    pub(super) fn enable(&mut self, custom: &Custom, levels: &[usize]) {
        self.enabled.extend((0..levels.len()).filter(|fault| levels[*fault] > 0));
        let impossible = custom.subject.impossible_faults();
        self.impossible.get_or_insert_with(|| impossible.clone()).retain(|fault| impossible.contains(fault));
    }

    /// `lean` is true if the search was lean, and left out a property for that.
    pub(super) fn exhaust(&mut self, custom: &Custom, counted: &Counted, time: Duration, lean: bool) {
        self.unchecked.extend(lean.then_some("in the larger searches, which use --engine lean"));
        self.exhausted.insert(custom.subject.name().to_owned(), (counted.progress.unique, time));
        let rest = Unviolated::of(custom.subject.as_ref(), counted);
        self.unchecked.extend(rest.iter().flat_map(|rest| &rest.unchecked).map(|left| left.when));
    }

    pub(super) fn sample(&mut self, walks: u64) {
        self.samples += 1;
        self.walks += walks;
    }

    /// The time that it took to exhaust this configuration, if that was done.
    pub(super) fn time_of(&self, custom: &Custom) -> Option<Duration> {
        self.exhausted.get(custom.subject.name()).map(|(_, time)| *time)
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} configurations exhausted, {} walks", self.exhausted.len(), grouped(self.walks))
    }
}

#[derive(Serialize)]
pub(crate) struct Coverage {
    pub(super) sizes: Vec<Size>,
    /// The number of combinations with one fault, and with two.
    pub(super) possible: [usize; 2],
    /// The number of states of each exhausted configuration.
    pub(super) exhausted: BTreeMap<String, u64>,
    pub(super) sampled_configurations: u64,
    pub(super) walks: u64,
    /// The faults that no exhausted configuration had.
    pub(super) only_sampled: Vec<String>,
    pub(super) never_enabled: Vec<String>,
    pub(super) not_checked: Vec<&'static str>,
}

#[derive(Serialize)]
pub(super) struct Size {
    pub(super) bounds: String,
    /// The number of exhausted combinations with no fault, one fault, and so on.
    pub(super) combinations: Vec<usize>,
    /// True if every combination was exhausted.
    pub(super) complete: bool,
}

impl Coverage {
    pub(super) fn new(plan: &Plan, ladder: &Ladder, tally: &Tally) -> Self {
        let size = |(index, size): (usize, &Change)| {
            let mut combinations = Vec::new();
            for faults in ladder.exhausted().filter(|point| point.0 == index).map(|point| point.1.iter().sum::<usize>())
            {
                combinations.resize(combinations.len().max(faults + 1), 0);
                combinations[faults] += 1;
            }
            Size { bounds: size.text(), combinations, complete: ladder.is_complete(index) }
        };
        let (kinds, repeatable) = (plan.faults.len(), plan.faults.values().filter(|levels| levels.len() > 1).count());
        let faults = |wanted: &dyn Fn(usize) -> bool| {
            plan.faults
                .keys()
                .enumerate()
                .filter(|(index, _)| wanted(*index))
                .map(|(_, name)| name.clone())
                .collect::<Vec<_>>()
        };
        let mut never = faults(&|fault| !tally.enabled.contains(&fault));
        for fault in plan.off.values().map(String::as_str).chain(tally.impossible.iter().flatten().copied()) {
            never.extend((!never.iter().any(|known| known == fault)).then(|| fault.to_owned()));
        }
        let is_exhausted = |fault: usize| ladder.exhausted().any(|point| point.1[fault] > 0);
        // A size that the pinned keys make invalid has neither exhausted nor open combinations.
        let sizes =
            plan.sizes.iter().enumerate().map(size).filter(|size| !size.combinations.is_empty() || !size.complete);
        Self {
            sizes: sizes.collect(),
            possible: [kinds, kinds * kinds.saturating_sub(1) / 2 + repeatable],
            exhausted: tally.exhausted.iter().map(|(name, (states, _))| (name.clone(), *states)).collect(),
            sampled_configurations: tally.samples,
            walks: tally.walks,
            only_sampled: faults(&|fault| tally.enabled.contains(&fault) && !is_exhausted(fault)),
            never_enabled: never,
            not_checked: tally.unchecked.iter().copied().collect(),
        }
    }
}
