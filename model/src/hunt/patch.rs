//! What only the review of a patch needs: the names that only one program has, and runs that no other program can repeat.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_engine::comparison::Graph;
use fencepost_engine::path::Indices;
use fencepost_registry::baseline::Unpatched;
use fencepost_registry::config::ComparedConfig;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::check::path::{Judgement, judge, judge_repeated};
use crate::compare::Outcome;

/// The words of each side's events, by their kind.
#[derive(Default)]
pub(super) struct Events {
    baseline: BTreeMap<u64, BTreeSet<String>>,
    patched: BTreeMap<u64, BTreeSet<String>>,
}

impl Events {
    pub(super) fn add(&mut self, outcome: &Outcome) {
        let add = |known: &mut BTreeMap<u64, BTreeSet<String>>, graph: &Graph| {
            for event in graph.events() {
                known.entry(event.kind).or_default().insert(event.text);
            }
        };
        add(&mut self.baseline, &outcome.baseline);
        add(&mut self.patched, &outcome.changed);
    }
}

/// One event of each kind of which `other` has none. A patch can reach other arguments of an event that both have.
fn unmatched(own: &BTreeMap<u64, BTreeSet<String>>, other: &BTreeMap<u64, BTreeSet<String>>) -> Vec<String> {
    let kinds = own.values().filter(|texts| other.values().all(|others| others.is_disjoint(texts)));
    let first: BTreeSet<_> = kinds.filter_map(BTreeSet::first).collect();
    first.into_iter().cloned().collect()
}

/// What only one of the two programs has.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct OneSided {
    /// The keys of bounds.
    bounds: Vec<String>,
    /// The names of properties.
    properties: Vec<String>,
    /// One example of each kind of event that occurred in only this program.
    events: Vec<String>,
}

/// The names that a patch adds and removes.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct Unshared {
    only_patched: OneSided,
    only_baseline: OneSided,
    /// True if the user has also changed a rule on the patched side.
    #[serde(skip)]
    pub(super) has_rules: bool,
}

impl Unshared {
    /// `None` unless another program runs `baseline`. It has the same bounds as `patched`.
    pub(super) fn new(patched: &ComparedConfig, baseline: &ComparedConfig, events: &Events) -> Option<Self> {
        let unpatched = Unpatched::of(baseline.instance.as_ref())?;
        let instance = &patched.instance;
        let bounds: Vec<_> = patched.bounds.iter().map(|key| key.name.clone()).collect();
        let properties: Vec<_> =
            instance.properties().iter().map(|one| instance.property_name(one.id).to_owned()).collect();
        let beyond =
            |own: &[String], other: &[String]| own.iter().filter(|name| !other.contains(name)).cloned().collect();
        Some(Self {
            has_rules: patched.rules.iter().zip(&baseline.rules).any(|(own, other)| own.value != other.value),
            only_patched: OneSided {
                bounds: beyond(&bounds, unpatched.own_bounds()),
                properties: beyond(&properties, unpatched.own_properties()),
                events: unmatched(&events.patched, &events.baseline),
            },
            only_baseline: OneSided {
                bounds: beyond(unpatched.own_bounds(), &bounds),
                properties: beyond(unpatched.own_properties(), &properties),
                events: unmatched(&events.baseline, &events.patched),
            },
        })
    }

    /// True if some runs of one program have no counterpart in the other, or if the patched one is judged by less. A new
    /// property alone leaves nothing open: the hunt fails if the patched program violates it.
    pub(super) fn leaves_open(&self) -> bool {
        let Self { only_patched, only_baseline, .. } = self;
        let has_runs = |side: &OneSided| !side.bounds.is_empty() || !side.events.is_empty();
        has_runs(only_patched) || has_runs(only_baseline) || !only_baseline.properties.is_empty()
    }

    pub(crate) fn sentences(&self) -> Vec<String> {
        let mut all = Vec::new();
        for (who, side) in [("the patched program", &self.only_patched), ("the baseline", &self.only_baseline)] {
            all.extend(
                side.bounds.iter().map(|key| format!("Only {who} has the bound `{key}`, so it was not compared.")),
            );
            all.extend(
                side.properties
                    .iter()
                    .map(|name| format!("Only {who} has the property {name}, so it was not compared.")),
            );
            all.extend(side.events.iter().map(|text| {
                format!("Only {who} has events such as \"{text}\", so what follows them was not compared.")
            }));
        }
        all
    }
}

/// The same steps in both programs, as the data that the pages draw.
#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct Runs {
    /// The run of `configuration`.
    pub(crate) own: Value,
    /// Its repetition in `other_configuration`.
    pub(crate) other: Value,
}

impl Runs {
    pub(super) fn new(own: &ComparedConfig, path: &Indices, other: Option<&ComparedConfig>) -> Self {
        let data = |judgement: Option<Judgement>| {
            let Some(judgement) = judgement else { return Value::Null };
            let mut data = serde_json::to_value(&judgement.timeline).expect("a timeline is plain data");
            data["results"] = judgement.sentences().into();
            data["caveats"] = judgement.caveats_by_step().into();
            data
        };
        let instance = own.instance.as_ref();
        let other = other.map(|other| judge_repeated(other.instance.as_ref(), instance, path));
        Self { own: data(judge(instance, path, None)), other: data(other) }
    }
}
