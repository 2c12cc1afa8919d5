//! `fencepost-model audit`.

use std::num::NonZeroUsize;

use clap::Args;

use super::{CliError, graph, print};
use crate::engine::path::Indices;
use crate::engine::protocol::Tier;
use crate::registry::Registry;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Full names of configurations [default: those that `check` runs]
    configs: Vec<String>,
    /// Compare only the first N states of each
    #[arg(long, value_name = "N")]
    states: Option<NonZeroUsize>,
    /// Only print the configuration's states and steps, for model/proofs
    #[arg(long, hide = true, value_name = "CONFIG", conflicts_with = "configs", requires = "states")]
    print_graph: Option<String>,
    /// Take this path first
    #[arg(long, hide = true, default_value = "0", requires = "print_graph")]
    path: Indices,
}

impl Arguments {
    pub(super) fn run(&self, registry: &Registry) -> Result<u8, CliError> {
        if let Some((name, states)) = self.print_graph.as_ref().zip(self.states) {
            return graph::run(name, states.get(), &self.path);
        }
        let mut subjects = self.configs.iter().map(|name| registry.resolve(name)).collect::<Result<Vec<_>, _>>()?;
        if subjects.is_empty() {
            subjects.extend(
                registry
                    .subjects()
                    .filter(|subject| subject.tier() == Tier::Smoke && subject.walks().is_none())
                    .cloned(),
            );
        }
        let mut states = 0;
        for subject in &subjects {
            let space = subject.state_space().ok_or(CliError::Usage("random walks use no cache"))?;
            match space.audit_with_quiescence(self.states.map_or(usize::MAX, NonZeroUsize::get)) {
                Ok(compared) => states += compared,
                Err(difference) => {
                    print(format!("{}: {difference}\n", subject.name()))?;
                    return Ok(1);
                }
            }
        }
        let noun = if subjects.len() == 1 { "configuration" } else { "configurations" };
        print(format!(
            "Cached, symbolic and uncached results agree in {states} states of {} {noun}.\n",
            subjects.len()
        ))?;
        print("No run among these states ends in a cycle that escapes the convergence properties.\n")?;
        Ok(0)
    }
}
