//! The named configurations of the consumer protocol, in the order of the report.

mod keys;
pub mod scenarios;

use super::Consumer;
use super::bounds::{Bounds, Setting};
use super::mutant::Mutant;
use super::rules::rules;
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::protocols::configuration_list::{Configurable, ConfigurationList};

pub use super::rules::ORACLE;

type List = ConfigurationList<Consumer>;

impl Configurable for Consumer {
    type Mutant = Mutant;
    type Bounds = Bounds;

    fn configured(variant: &'static str, mutant: Mutant, bounds: Bounds) -> Option<Self> {
        Some(Self::new(Setting { variant, rules: rules(variant)?, mutant, bounds }))
    }
}

impl Catalogue for Consumer {
    fn configurations() -> Vec<Configuration<Self>> {
        let mut list = ConfigurationList(Vec::new());
        scenarios::clients(&mut list);
        scenarios::positions(&mut list);
        scenarios::divergence(&mut list);
        scenarios::others(&mut list);
        scenarios::slips(&mut list);
        list.0
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}
