//! What a hunt exhausted, only sampled, and never enabled, varied or checked.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use fencepost_engine::events::Observed;
use fencepost_engine::fair;
use fencepost_engine::flags::{PropertyFlags, ones};
use fencepost_engine::keys::text;
use fencepost_registry::ComparedInstance;
use fencepost_registry::config::ComparedConfig;
use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::equal_events::Covered;
use super::find::Finder;
use super::ladder::Ladder;
use super::plan::Change;
use super::searches::Searched;
use crate::cause::Case;
use crate::check::scope::{Unviolated, idleness};
use crate::render::check::scope;
use crate::render::text::grouped;

/// The work so far.
#[derive(Default)]
pub(super) struct Tally {
    /// The states and the time of each exhausted configuration.
    exhausted: BTreeMap<String, (u64, Duration)>,
    /// True if one of them had the model's work.
    has_evidence: bool,
    samples: u64,
    walks: u64,
    pub(super) fair_runs: u64,
    /// The indices of the plan's faults that some search had.
    enabled: BTreeSet<usize>,
    /// The violations, preconditions and left conditions of all searches.
    flags: PropertyFlags,
    /// The number of properties in the design, whose bits `flags` has. Other bounds can add an optional one.
    properties: usize,
    /// The ids of the properties that some search exercised.
    checked: BTreeSet<&'static str>,
    /// The keys that had the same value in all searches. `None` before the first search.
    constant: Option<IndexMap<String, Value>>,
    pub(super) stored: StoredPaths,
    /// The properties that a lean search left out, one bit each.
    skipped: u64,
    /// The faults and the work of all searches, and of the exhausted ones.
    observed: Observed,
    in_exhausted: Observed,
    /// The faults that every search ruled out, if the model records no events.
    impossible: Option<Vec<&'static str>>,
}

/// What became of the stored counterexamples.
#[derive(Clone, Copy, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(super) struct StoredPaths {
    /// The paths that fit the pins.
    pub(super) replayed: usize,
    pub(super) violating: usize,
    /// The searches in the bounds of the other paths.
    pub(super) searched: usize,
    /// The paths whose steps an edited model no longer has.
    pub(super) skipped: usize,
    /// The paths that lead to no violation under the pins, even in their own design.
    pub(super) unfit: usize,
    /// The paths for which no time was left.
    pub(super) not_reached: usize,
}

/// Converts the bits of [`PropertyFlags`] between two numbers of properties. The conditions follow the properties.
fn converted(bits: u64, from: usize, to: usize) -> u64 {
    bits & ((1 << from.min(to)) - 1) | bits >> from << to
}

fn observed(config: &ComparedConfig) -> Observed {
    config.instance.observed().unwrap_or_default()
}

impl Tally {
    pub(super) fn new(design: &ComparedConfig) -> Self {
        Self { properties: design.instance.properties().len(), ..Self::default() }
    }

    pub(super) fn enable(&mut self, levels: &[usize]) {
        self.enabled.extend((0..levels.len()).filter(|fault| levels[*fault] > 0));
    }

    /// Adds a stored path that still leads to its violation.
    pub(super) fn note_stored(&mut self, case: &Case) {
        self.stored.violating += 1;
        self.note(&case.config, PropertyFlags { failed: 1 << case.property, applied: 0 });
    }

    /// Adds a search or a sample that has just ended.
    pub(super) fn note(&mut self, config: &ComparedConfig, flags: PropertyFlags) {
        let properties = config.instance.properties();
        self.flags.failed |= converted(flags.failed, properties.len(), self.properties);
        self.flags.applied |= converted(flags.applied, properties.len(), self.properties);
        self.checked.extend(ones(flags.failed | flags.applied).filter_map(|index| Some(properties.get(index)?.id)));
        let first = || config.bounds.iter().map(|key| (key.name.clone(), key.value.clone())).collect();
        self.constant.get_or_insert_with(first).retain(|key, value| config.bound(key).as_ref() == Some(value));
        let seen = observed(config);
        if seen.faults.is_empty() {
            let impossible = config.instance.impossible_faults();
            self.impossible.get_or_insert_with(|| impossible.clone()).retain(|fault| impossible.contains(fault));
        }
        self.observed.merge(seen);
    }

    /// Adds the search for a loss after `when`. It ran without the conditions that `design` has.
    pub(super) fn note_permitted(&mut self, searched: &ComparedConfig, design: &ComparedConfig, when: &str) {
        let bits = (searched.instance.properties().len()..).zip(design.instance.conditions());
        let applied = bits.filter(|(_, condition)| condition.outside == when).map(|(bit, _)| 1 << bit).sum();
        self.note(searched, PropertyFlags { failed: 0, applied });
    }

    /// The preconditions that no state has met yet, and the conditions that none has left.
    pub(super) fn unmet(&self, config: &ComparedConfig) -> u64 {
        !converted(self.flags.applied, self.properties, config.instance.properties().len())
    }

    pub(super) fn exhaust(&mut self, config: &ComparedConfig, Searched { counted, time, skipped, .. }: &Searched) {
        self.skipped |= skipped;
        self.has_evidence |= idleness(config.instance.as_ref(), counted).is_none();
        self.exhausted.insert(config.instance.name().to_owned(), (counted.progress.unique, *time));
        self.in_exhausted.merge(observed(config));
    }

    pub(super) fn sample(&mut self, walks: u64) {
        self.samples += 1;
        self.walks += walks;
    }

    /// The time that it took to exhaust this configuration, if that was done.
    pub(super) fn time_of(&self, config: &ComparedConfig) -> Option<Duration> {
        self.exhausted.get(config.instance.name()).map(|(_, time)| *time)
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} configurations exhausted, {} walks", self.exhausted.len(), grouped(self.walks))
    }
}

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Coverage {
    pub(super) sizes: Vec<Size>,
    /// The number of combinations with one fault, and with two.
    pub(super) possible: [usize; 2],
    /// The number of states of each exhausted configuration.
    pub(super) exhausted: BTreeMap<String, u64>,
    pub(super) sampled_configurations: u64,
    pub(super) walks: u64,
    /// The number of states from which a fair run was judged.
    pub(super) fair_runs: u64,
    /// The faults that no exhausted configuration had.
    pub(super) only_sampled: Vec<String>,
    pub(super) never_enabled: Vec<String>,
    /// The faults that some search enabled, but in which they did not occur.
    pub(super) never_occurred: Vec<String>,
    /// The keys that had one value in all searches, as `KEY=VALUE`.
    pub(super) never_varied: Vec<String>,
    /// The names of the model's properties that no search exercised.
    pub(super) never_checked: Vec<String>,
    /// The configurations in which a comparison of equal events was due, and which were too large for it.
    pub(super) costs_not_compared: BTreeSet<String>,
    /// `None` if the hunt had no such comparison to make.
    pub equal_events: Option<Covered>,
    pub(super) stored_paths: StoredPaths,
    occurred: Vec<String>,
    not_checked: Vec<String>,
    not_exercised: Vec<String>,
    /// True if an exhausted configuration had the model's work.
    #[serde(skip)]
    pub(super) has_evidence: bool,
    #[serde(skip)]
    pub(super) warnings: Vec<String>,
    /// A sentence for each fault that the user has switched on, and that never occurred.
    #[serde(skip)]
    pub(super) absent_pins: Vec<String>,
    /// The properties that were not exercised or not checked, as text.
    #[serde(skip)]
    pub(super) gaps: String,
}

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(super) struct Size {
    pub(super) bounds: String,
    /// The number of exhausted combinations with no fault, one fault, and so on.
    pub(super) combinations: Vec<usize>,
    /// True if every combination was exhausted.
    pub(super) complete: bool,
    /// True for the smallest size, once every combination of up to three kinds of fault is exhausted there.
    pub(super) all_triples: bool,
}

impl Coverage {
    pub(super) fn set_compared(&mut self, covered: Covered) {
        self.costs_not_compared.clone_from(&covered.too_large);
        self.equal_events = Some(covered);
    }

    pub(super) fn new(finder: &Finder<'_>, ladder: &Ladder, tally: &Tally) -> Self {
        let design = finder.design;
        let plan = &design.plan;
        let instance = design.config.instance.as_ref();
        let seen = &tally.observed;
        let mut rest = Unviolated::new(instance, tally.flags, true).with(instance, Some(seen.clone()));
        rest.skip(instance, tally.skipped);
        let occurred = seen.words(&|fault| seen.has(fault));
        let size = |(index, size): (usize, &Change)| {
            let mut combinations = Vec::new();
            for faults in ladder.exhausted().filter(|point| point.0 == index).map(|point| point.1.iter().sum::<usize>())
            {
                combinations.resize(combinations.len().max(faults + 1), 0);
                combinations[faults] += 1;
            }
            let all_triples = index == 0 && ladder.has_finished_opening();
            Size { bounds: size.text(), combinations, complete: ladder.is_complete(index), all_triples }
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
        // The bounds of a stored path can also have a fault's keys.
        let is_raised = |(key, _): &(String, String)| {
            tally.constant.as_ref().is_some_and(|all| all.get(key) != design.general.bound(key).as_ref())
        };
        let is_in_stored = |fault: usize| tally.stored.replayed > 0 && plan.faults[fault][0].0.iter().all(is_raised);
        let mut never = faults(&|fault| !tally.enabled.contains(&fault) && !is_in_stored(fault));
        let off = rest.absent(&|fault| !fault.enabled).into_iter().chain(tally.impossible.iter().flatten().copied());
        for fault in plan.off.values().map(String::as_str).chain(off.map(|fault| -> &str { fault })) {
            never.extend((!never.iter().any(|known| known == fault)).then(|| fault.to_owned()));
        }
        never.retain(|fault| !occurred.contains(&fault.as_str()));
        let is_exhausted = |fault: usize| ladder.exhausted().any(|point| point.1[fault] > 0);
        let mut only_sampled = faults(&|fault| tally.enabled.contains(&fault) && !is_exhausted(fault));
        for fault in seen.words(&|fault| seen.has(fault) && !tally.in_exhausted.has(fault)) {
            only_sampled.extend((!only_sampled.iter().any(|known| known == fault)).then(|| fault.to_owned()));
        }
        // A size that the pinned keys make invalid has neither exhausted nor open combinations.
        let sizes =
            plan.sizes.iter().enumerate().map(size).filter(|size| !size.combinations.is_empty() || !size.complete);
        let constant = design.config.bounds.iter().filter_map(|key| {
            let value = tally.constant.as_ref().map_or(Some(&key.value), |constant| constant.get(&key.name))?;
            Some(format!("{}={}", key.name, text(value)))
        });
        // Only some configurations have an optional property.
        let of_model = design.diagnoser.registry.protocols.iter().filter(|entry| entry.name == design.config.protocol);
        let all =
            of_model.flat_map(|entry| &entry.instances).map(|one| &**one as &dyn ComparedInstance).chain([instance]);
        let fullest = all.max_by_key(|one| one.properties().len()).unwrap_or(instance);
        let unchecked = fullest.properties().into_iter().filter(|property| !tally.checked.contains(property.id));
        let goals = (design.config.instance.has_goals() && tally.fair_runs == 0).then_some(fair::NAME);
        let is_pinned = |key: &str| design.diagnoser.pinned.iter().any(|pinned| pinned == key);
        let is_accepted = |key: &str| {
            let mut keys = design.config.bounds.iter().filter(|own| own.name == key);
            keys.any(|key| finder.policy.untested.iter().any(|name| key.is_named(name)))
        };
        Self {
            never_varied: constant.collect(),
            never_checked: unchecked
                .map(|property| fullest.property_name(property.id))
                .chain(goals)
                .map(str::to_owned)
                .collect(),
            costs_not_compared: BTreeSet::new(),
            equal_events: None,
            stored_paths: tally.stored,
            sizes: sizes.collect(),
            possible: [kinds, kinds * kinds.saturating_sub(1) / 2 + repeatable],
            exhausted: tally.exhausted.iter().map(|(name, (states, _))| (name.clone(), *states)).collect(),
            has_evidence: tally.has_evidence,
            sampled_configurations: tally.samples,
            walks: tally.walks,
            fair_runs: tally.fair_runs,
            only_sampled,
            never_enabled: never,
            never_occurred: rest.absent(&|fault| fault.enabled).into_iter().map(str::to_owned).collect(),
            occurred: occurred.into_iter().map(str::to_owned).collect(),
            not_checked: rest.unchecked.iter().map(|left| left.when.to_owned()).collect(),
            // A hunt that has ended at its cause was not meant to cover more.
            warnings: if finder.has_found_wanted() { Vec::new() } else { rest.warnings(&is_pinned) },
            absent_pins: rest.absent_faults(&|key| is_pinned(key) && !is_accepted(key)),
            gaps: scope::gaps(instance, &rest),
            not_exercised: rest.not_exercised.into_iter().map(str::to_owned).collect(),
        }
    }
}
