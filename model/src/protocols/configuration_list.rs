//! Builds a protocol's list of named configurations.

use std::fmt::Display;

use super::mutant_case::MutantCase;
use crate::engine::protocol::{Configuration, Protocol, Tier};

/// A protocol that is built from a variant, a mutant and bounds.
pub(crate) trait Configurable: Protocol {
    /// A planted bug. The default value means none.
    type Mutant: Copy + Default + PartialEq + Display;
    type Bounds: Copy;

    /// Returns `None` if the protocol has no such variant.
    fn configured(variant: &'static str, mutant: Self::Mutant, bounds: Self::Bounds) -> Option<Self>;
}

/// Configurations in the order of the report.
pub(crate) struct ConfigurationList<P>(pub(crate) Vec<Configuration<P>>);

impl<P: Configurable> ConfigurationList<P> {
    /// Adds `PROTOCOL/VARIANT[+MUTANT]/NAME`. Panics on an unknown variant, because the names come from our own tables.
    pub(crate) fn add(
        &mut self,
        tier: Tier,
        variant: &'static str,
        mutant: P::Mutant,
        name: &str,
        reason: &'static str,
        bounds: P::Bounds,
    ) {
        let protocol = P::configured(variant, mutant, bounds)
            .unwrap_or_else(|| panic!("configuration {name} names the unknown variant {variant}"));
        let plus = if mutant == P::Mutant::default() { String::new() } else { format!("+{mutant}") };
        let name = format!("{}/{variant}{plus}/{name}", P::NAME);
        self.0.push(Configuration { name, tier, reason, walks: None, protocol });
    }

    pub(super) fn add_cases(
        &mut self,
        fixed: &'static str,
        reason: &'static str,
        cases: Vec<MutantCase<P::Mutant, P::Bounds>>,
    ) {
        for case in cases {
            let (variant, reason) = (case.variant.unwrap_or(fixed), case.reason.unwrap_or(reason));
            self.add(Tier::Smoke, variant, case.mutant, case.bounds_name, reason, case.bounds);
        }
    }

    /// Adds the same bounds under several variants, without a mutant.
    pub(crate) fn add_variants(
        &mut self,
        tier: Tier,
        variants: &[&'static str],
        name: &str,
        reason: &'static str,
        bounds: P::Bounds,
    ) {
        for variant in variants {
            self.add(tier, variant, P::Mutant::default(), name, reason, bounds);
        }
    }
}
