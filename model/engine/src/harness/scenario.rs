//! Builds a protocol's named configurations. A scenario is a set of bounds with the variants and mutants that run in it.

use std::fmt::Display;

use super::tunable::Tunable;
use crate::harness::{GENERAL, LATEST_STARTER, STARTER, STARTERS};
use crate::protocol::{Configuration, Tier, Walks};

/// Scenarios in the order of the report. The default value of `Mutant` means none.
pub struct Scenarios<Mutant, Bounds> {
    fixed: &'static str,
    all: Vec<Scenario<Mutant, Bounds>>,
}

pub struct Scenario<Mutant, Bounds> {
    name: &'static str,
    tier: Tier,
    reason: Option<&'static str>,
    walks: Option<Walks>,
    runs: Vec<(&'static str, Mutant)>,
    violations: Vec<Violation<Mutant>>,
    pub bounds: Bounds,
    /// A broker that runs another variant than the rest.
    pub mixed: Option<(usize, &'static str)>,
}

/// A mutant's counterexamples to export.
pub struct Violation<Mutant> {
    pub mutant: Mutant,
    /// The configuration's name without the protocol.
    pub configuration: String,
    pub properties: &'static [&'static str],
    pub sources: &'static [&'static str],
}

impl<M: Copy + Default + PartialEq + Display, B> Scenarios<M, B> {
    /// Builds the list by calling each function in `groups`. `fixed` names the protocol's fixed variant.
    pub fn of(fixed: &'static str, groups: &[fn(&mut Self)]) -> Self {
        let mut list = Self { fixed, all: Vec::new() };
        for group in groups {
            group(&mut list);
        }
        list
    }

    pub fn add(&mut self, tier: Tier, name: &'static str, bounds: B) -> &mut Scenario<M, B> {
        let (runs, violations) = (Vec::new(), Vec::new());
        self.all.push(Scenario { name, tier, reason: None, walks: None, runs, violations, bounds, mixed: None });
        self.all.last_mut().expect("a scenario was just added")
    }

    /// Adds the least bounds, to which `hunt` adds work and faults.
    #[must_use]
    pub fn with_general(mut self, bounds: B) -> Self {
        let fixed = self.fixed;
        self.add(Tier::Full, GENERAL, bounds).about("no work and no fault; `hunt` starts here").under(&[fixed]);
        self
    }

    /// Adds bounds with work and faults in which `kafka`, the variant of the latest release, violates nothing.
    #[must_use]
    pub fn with_starters(mut self, kafka: &'static str, [first, latest]: [B; 2]) -> Self {
        self.add(Tier::Full, STARTER, first).about("work and faults, for stored question files").under(&[kafka]);
        self.add(Tier::Full, LATEST_STARTER, latest)
            .about("work and faults; start a question file here")
            .under(&[kafka]);
        self
    }

    /// The usual scenario for a mutant: planted in the fixed variant, and part of the default check.
    pub fn case(&mut self, mutant: M, (name, bounds): (&'static str, B)) -> &mut Scenario<M, B> {
        let fixed = self.fixed;
        self.add(Tier::Smoke, name, bounds).about(EXPOSES).mutant(fixed, mutant)
    }

    /// Panics if `model` does not know a variant, or a scenario is incomplete or has bounds that a user could not set, because
    /// these are our own tables.
    pub fn configurations<P: Tunable<Mutant = M>>(
        self,
        model: impl Fn(&'static str, M, &Scenario<M, B>) -> Option<P>,
    ) -> Vec<Configuration<P>>
    where
        B: PartialEq,
    {
        let build = |scenario: &Scenario<M, B>, variant, mutant, name: String, tier, reason| {
            let protocol = model(variant, mutant, scenario)
                .unwrap_or_else(|| panic!("scenario {} names the unknown variant {variant}", scenario.name));
            let name = format!("{}/{name}", P::NAME);
            P::validate(&protocol.bounds(), mutant).unwrap_or_else(|problem| panic!("{name}: {problem}"));
            let protocol = if STARTERS.contains(&scenario.name) { protocol.without_conditions() } else { protocol };
            Configuration { name, tier, reason, walks: scenario.walks, protocol }
        };
        let mut configurations = Vec::new();
        for scenario @ &Scenario { name, tier, reason, .. } in &self.all {
            let reason = reason.unwrap_or_else(|| panic!("scenario {name} has no description"));
            assert!(!scenario.runs.is_empty(), "scenario {name} has no variant");
            for &(variant, mutant) in &scenario.runs {
                let name = scenario.configuration(variant, mutant);
                configurations.push(build(scenario, variant, mutant, name, tier, reason));
            }
        }
        for (scenario, variant, name) in self.missing_controls() {
            configurations.push(build(scenario, variant, M::default(), name, Tier::Full, CONTROL));
        }
        configurations
    }

    /// A mutant causes only those violations that its *control*, the same variant and bounds without it, does not have.
    /// Returns the scenario, variant and name of each control that no scenario lists.
    fn missing_controls(&self) -> Vec<(&Scenario<M, B>, &'static str, String)>
    where
        B: PartialEq,
    {
        let runs = || self.all.iter().flat_map(|scenario| scenario.runs.iter().map(move |run| (scenario, *run)));
        let (listed, mutants): (Vec<_>, Vec<_>) = runs().partition(|(_, (_, mutant))| *mutant == M::default());
        let mut controls: Vec<(&Scenario<M, B>, _, _)> = Vec::new();
        for (scenario, (variant, mutant)) in mutants {
            let is_control = |other, other_variant| other_variant == variant && scenario.has_bounds_of(other);
            if listed.iter().any(|(other, (variant, _))| is_control(other, *variant))
                || controls.iter().any(|(other, variant, _)| is_control(other, *variant))
            {
                continue;
            }
            // Scenarios with different bounds can share a name. Adding a configuration without the mutant must not
            // change which bounds that name selects.
            let ambiguous = self.all.iter().any(|other| other.name == scenario.name && !scenario.has_bounds_of(other));
            let suffix = if ambiguous { format!("-without-{mutant}") } else { String::new() };
            controls.push((scenario, variant, format!("{variant}/{}{suffix}", scenario.name)));
        }
        controls
    }

    #[must_use]
    pub fn violations(self) -> Vec<Violation<M>> {
        self.all.into_iter().flat_map(|scenario| scenario.violations).collect()
    }
}

pub const EXPOSES: &str = "small bounds that expose the mutant";
const CONTROL: &str = "the bounds of a mutant, checked without it";

impl<M: Copy + Default + PartialEq + Display, B> Scenario<M, B> {
    /// Sets the description that `check --list` shows.
    pub fn about(&mut self, reason: &'static str) -> &mut Self {
        self.reason = Some(reason);
        self
    }

    /// Adds one configuration per variant.
    pub fn under(&mut self, variants: &[&'static str]) -> &mut Self {
        self.runs.extend(variants.iter().map(|variant| (*variant, M::default())));
        self
    }

    /// Adds a configuration with `mutant` planted in `variant`.
    pub fn mutant(&mut self, variant: &'static str, mutant: M) -> &mut Self {
        self.runs.push((variant, mutant));
        self
    }

    /// Requests a trace for each of `properties`, showing how the mutant that was added last violates it.
    pub fn violates(&mut self, properties: &'static [&'static str]) -> &mut Self {
        let &(variant, mutant) = self.runs.last().expect("a mutant precedes its violations");
        let configuration = self.configuration(variant, mutant);
        self.violations.push(Violation { mutant, configuration, properties, sources: &[] });
        self
    }

    /// Sets the sources that the traces from the preceding `violates` call cite.
    pub fn citing(&mut self, sources: &'static [&'static str]) -> &mut Self {
        self.violations.last_mut().expect("a violation precedes its sources").sources = sources;
        self
    }

    pub fn with_broker(&mut self, broker: usize, variant: &'static str) -> &mut Self {
        self.mixed = Some((broker, variant));
        self
    }

    /// Takes random walks instead of an exhaustive search.
    pub fn sampled(&mut self, walks: Walks) -> &mut Self {
        self.walks = Some(walks);
        self
    }

    fn has_bounds_of(&self, other: &Self) -> bool
    where
        B: PartialEq,
    {
        (&self.bounds, self.mixed, self.walks) == (&other.bounds, other.mixed, other.walks)
    }

    fn configuration(&self, variant: &str, mutant: M) -> String {
        let plus = if mutant == M::default() { String::new() } else { format!("+{mutant}") };
        format!("{variant}{plus}/{}", self.name)
    }
}
