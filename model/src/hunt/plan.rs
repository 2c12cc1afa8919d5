//! The bounds that a hunt varies. `model/data/hunt/README.md` describes the files.

use fencepost_engine::effort::Prices;
use fencepost_engine::keys::{About, text};
use fencepost_engine::simulate::Random;
use fencepost_fixtures::yaml;
use fencepost_registry::config::{ComparedConfig, Question, key_and_value};
use indexmap::{IndexMap, IndexSet};
use serde::Deserialize;
use serde_json::Value;

use crate::embedded::Model;

/// No model has more brokers or members.
const MOST_NODES: u8 = 5;
/// For a protocol without a file.
const USUAL_PRICES: Prices = Prices { successor_ns: 400, diagram_ns: 80, step_ns: 1000, question_ns: 100_000 };

/// Keys and their new values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct Change(pub Vec<(String, String)>);

impl TryFrom<String> for Change {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.split(':').map(key_and_value).collect::<Result<_, _>>().map(Self)
    }
}

impl Change {
    /// The bounds of `to` that differ from those of `from`.
    pub(super) fn between(from: &ComparedConfig, to: &ComparedConfig) -> Self {
        let changed = to.bounds.iter().zip(&from.bounds).filter(|(new, old)| new.value != old.value);
        Self(changed.map(|(key, _)| (key.name.clone(), text(&key.value))).collect())
    }

    /// Adds `other`. Of two numbers for one key, the larger wins.
    pub fn with(mut self, other: &Self) -> Self {
        for (key, value) in &other.0 {
            match self.0.iter_mut().find(|(known, _)| known == key) {
                Some((_, old)) if old.parse::<u8>().is_ok_and(|old| value.parse().is_ok_and(|new: u8| new < old)) => {}
                Some((_, old)) => old.clone_from(value),
                None => self.0.push((key.clone(), value.clone())),
            }
        }
        self
    }

    pub fn text(&self) -> String {
        self.0.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
    }
}

/// Gives the question's bounds the keys' own names, also those that it has among its rules under a Kafka name.
pub(super) fn pin(question: &mut Question, config: &ComparedConfig) {
    let is_bound = |(name, _): &mut (String, String)| config.bounds.iter().any(|key| key.has_kafka_name(name));
    question.bounds.extend(question.rules.extract_if(.., is_bound));
    for (name, value) in &mut question.bounds {
        if let Some(key) = config.bounds.iter().find(|key| key.is_named(name)) {
            (*name, *value) = (key.name.clone(), key.translated(name, value));
        }
    }
}

/// The pins that switch on the model's events which are otherwise off.
pub(crate) fn more_events(protocol: &str) -> Vec<(String, String)> {
    Plan::stored(protocol).map_or_default(|plan| plan.more_events.0)
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Plan {
    pub smallest: Change,
    /// After [`Plan::new`], the first is the smallest size.
    pub sizes: Vec<Change>,
    pub large: Vec<Change>,
    pub probes: Vec<Change>,
    pub long_probes: Vec<Change>,
    pub compared_sizes: Vec<Change>,
    pub compared_probes: Vec<Change>,
    /// The numbers that describe the cluster or its start, besides those of `sized_by` and `fixed`.
    shape: Vec<String>,
    sized_by: Vec<String>,
    /// For a pinned `KEY=VALUE`, the change without which that value has no effect.
    raises: IndexMap<String, Change>,
    pub faults: IndexMap<String, Vec<Change>>,
    pub off: IndexMap<String, String>,
    more_events: Change,
    /// The keys that permit a loss. After [`Plan::new`], only those that the user has switched on.
    pub permits: IndexMap<String, Permit>,
    fixed: Vec<String>,
    prices: Option<Prices>,
}

/// The loss that a setting permits.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Permit {
    /// The words of the condition that the setting can leave.
    pub when: String,
    /// The name of the property that shows the loss.
    pub property: String,
    /// Sets of faults that can lead to it.
    pub with: Vec<Change>,
}

impl Plan {
    /// The plan for a protocol, without the keys in `pins`. `is_valid` tells if a size is valid with those.
    pub fn new(config: &ComparedConfig, pins: &[(String, String)], is_valid: &dyn Fn(&Change) -> bool) -> Self {
        let pinned: Vec<_> = pins.iter().map(|(key, _)| key.clone()).collect();
        let mut plan = Self::stored(config.model()).unwrap_or_else(|| Self::of_keys(&config.bounds));
        if config.is_patched {
            plan.add_unknown_keys(&config.bounds);
        }
        for pin in pins.iter().filter(|(key, _)| plan.sized_by.contains(key)) {
            for sizes in [&mut plan.sizes, &mut plan.large] {
                if sizes.iter().any(|size| size.0.contains(pin)) {
                    sizes.retain(|size| size.0.contains(pin));
                }
            }
        }
        let raised = |size: &Change| plan.raised(size, config, pins, is_valid);
        let small = std::iter::once(&plan.smallest).chain(&plan.sizes).map(raised).collect();
        (plan.sizes, plan.large) = (small, plan.large.iter().map(raised).collect());
        for changes in [&mut plan.sizes, &mut plan.large].into_iter().chain(plan.faults.values_mut()) {
            for change in &mut *changes {
                change.0.retain(|(key, _)| !pinned.contains(key));
            }
            *changes = changes.drain(..).collect::<IndexSet<_>>().into_iter().collect();
        }
        plan.faults.values_mut().for_each(|levels| levels.retain(|level| !level.0.is_empty()));
        plan.faults.retain(|_, levels| !levels.is_empty());
        plan.off.retain(|key, _| !pinned.contains(key));
        // Each of these keys is off in the general bounds.
        let is_changed = |key: &str, value: &str| config.bound(key).is_some_and(|least| text(&least) != value);
        plan.permits.retain(|key, _| pins.iter().rfind(|pin| pin.0 == *key).is_some_and(|pin| is_changed(key, &pin.1)));
        plan
    }

    /// Raises a size as far as the pins need: by their entries in `raises`, and then by more brokers or members until it is
    /// valid. If that fails, it stays as it is.
    pub(super) fn raised(
        &self,
        size: &Change,
        general: &ComparedConfig,
        pins: &[(String, String)],
        is_valid: &dyn Fn(&Change) -> bool,
    ) -> Change {
        let raise = |size: Change, (key, value): &(String, String)| {
            let unstated = if size.0.iter().all(|(own, _)| own != key) { general.bound(key) } else { None };
            let is_enough =
                unstated.and_then(|own| own.as_u64()).zip(value.parse().ok()).is_some_and(|(own, least)| own >= least);
            if is_enough { size } else { size.with(&Change(vec![(key.clone(), value.clone())])) }
        };
        let implied = pins.iter().filter_map(|(key, value)| self.raises.get(&format!("{key}={value}")));
        let effective = implied.flat_map(|change| &change.0).fold(size.clone(), raise);
        let nodes = self
            .nodes_key()
            .into_iter()
            .flat_map(|key| (2..=MOST_NODES).map(|count| (key.to_owned(), count.to_string())));
        let larger = nodes.map(|nodes| raise(effective.clone(), &nodes));
        std::iter::once(effective.clone()).chain(larger).find(is_valid).unwrap_or_else(|| size.clone())
    }

    /// The part of `more_events` that neither a fault nor a pin decides.
    pub(super) fn events_left_off(&self) -> Option<Change> {
        let left: Vec<_> = self.more_events.0.iter().filter(|(key, _)| self.off.contains_key(key)).cloned().collect();
        (!left.is_empty()).then_some(Change(left))
    }

    /// The key that counts the brokers or members.
    pub(super) fn nodes_key(&self) -> Option<&str> {
        self.sized_by.first().map(String::as_str)
    }

    /// True for a key that counts the brokers, the members or the replicas, or that is chosen with them.
    pub(super) fn is_size(&self, key: &String) -> bool {
        self.sized_by.contains(key)
    }

    /// True if the key, if it is a number, limits how often something happens.
    pub(super) fn is_budget(&self, key: &String) -> bool {
        ![&self.sized_by, &self.fixed, &self.shape].iter().any(|keys| keys.contains(key)) && !key.starts_with("start.")
    }

    /// True if a size or a fault gives a key this value.
    pub(super) fn has(&self, pair: &(String, String)) -> bool {
        self.sizes.iter().chain(&self.large).chain(self.faults.values().flatten()).any(|one| one.0.contains(pair))
    }

    pub fn prices(&self) -> Prices {
        self.prices.unwrap_or(USUAL_PRICES)
    }

    pub fn stored(protocol: &str) -> Option<Self> {
        Some(yaml::from_str(Model::named(protocol)?.plan).expect("the built-in plans are valid"))
    }

    /// True if the plan varies the key, or says why it does not.
    pub fn knows(&self, name: &String) -> bool {
        let changes =
            self.sizes.iter().chain(&self.large).chain([&self.smallest]).chain(self.faults.values().flatten());
        changes.flat_map(|change| &change.0).any(|(key, _)| key == name)
            || self.off.contains_key(name)
            || self.fixed.contains(name)
    }

    /// Varies the bounds that a patch has added.
    fn add_unknown_keys(&mut self, keys: &[About]) {
        let unknown: Vec<_> = keys.iter().filter(|key| !self.knows(&key.name)).cloned().collect();
        self.faults.extend(Self::of_keys(&unknown).faults);
    }

    /// For a protocol without a file: every number rises, and every choice takes its other values.
    fn of_keys(keys: &[About]) -> Self {
        let mut faults = IndexMap::new();
        for (About { name, value, .. }, schema) in keys.iter().map(|key| (key, key.schema())) {
            let set = |value: &Value| Change(vec![(name.clone(), text(value))]);
            if let Some((now, most)) = value.as_u64().zip(schema["maximum"].as_u64()) {
                faults.insert(name.clone(), (now + 1..=most).map(|number| set(&number.into())).collect());
            }
            let options = schema["enum"].as_array().into_iter().flatten().filter(|option| *option != value);
            faults.extend(options.map(|option| (set(option).text(), vec![set(option)])));
        }
        Self { sizes: vec![Change::default()], faults, ..Self::default() }
    }

    /// Adds faults to a size. `levels` has one number per fault, which is 0 if it is off.
    pub(super) fn combine(&self, size: Change, levels: &[usize]) -> Change {
        let chosen = self.faults.values().zip(levels).filter_map(|(changes, level)| changes.get(level.checked_sub(1)?));
        chosen.fold(size, Change::with)
    }

    /// Draws a size and a subset of the faults. If there are bounds to stay `near`, it adds only a little to them.
    pub(super) fn draw(&self, random: &mut Random, near: Option<Change>) -> (Change, Vec<usize>) {
        let sizes: Vec<_> = self.sizes.iter().chain(&self.large).collect();
        let size = (*random.pick(&sizes)).clone();
        let (size, expected) = match near {
            Some(near) if random.choose(2) == Some(0) => (near, 2),
            Some(near) => (size.with(&near), 1),
            None => (size, *random.pick(&[2, 3, 4, 6])),
        };
        let level = |changes: &Vec<Change>| {
            let on = random.choose(self.faults.len()).is_some_and(|number| number < expected);
            let level = random.choose(changes.len());
            if on { level.map_or(0, |level| level + 1) } else { 0 }
        };
        (size, self.faults.values().map(level).collect())
    }
}
