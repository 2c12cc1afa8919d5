//! `fencepost-model audit`.

use std::num::NonZeroUsize;

use clap::Args;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::protocol::Tier;
use fencepost_fixtures::program::counted;
use fencepost_registry::Registry;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};

use crate::error::CliError;
use crate::output::graph;
use crate::request::assertion::Attempt;
use crate::terminal::print;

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
    /// Returns `None` if it only prints a graph.
    pub(super) fn run(&self, registry: &Registry) -> Result<Option<Conclusion>, CliError> {
        if let Some((name, states)) = self.print_graph.as_ref().zip(self.states) {
            return graph::run(name, states.get(), &self.path).map(|_| None);
        }
        let mut instances = self.configs.iter().map(|name| registry.resolve(name)).collect::<Result<Vec<_>, _>>()?;
        if instances.is_empty() {
            instances.extend(
                registry
                    .instances()
                    .filter(|instance| instance.tier() == Tier::Smoke && instance.walks().is_none())
                    .cloned(),
            );
        }
        let (mut states, mut ledger) = (0, Ledger::default());
        for instance in &instances {
            let attempt = Attempt::of(|| {
                let space = instance.state_space().ok_or(CliError::Usage("random walks use no cache"))?;
                Ok(space.audit(self.states.map_or(usize::MAX, NonZeroUsize::get), true))
            });
            match attempt.explained(Some(instance.as_ref()), &Limits::default())? {
                Ok(compared) => {
                    ledger.require(instance.name(), compared > 0, || "No state was compared.".to_owned());
                    states += compared;
                }
                Err(difference) => {
                    print(format!("{}: {difference}\n", instance.name()))?;
                    print("FAIL  The audit stopped at its first difference.\n")?;
                    ledger.require(instance.name(), true, String::new);
                    ledger.mark(Cause::Unexpected);
                    return Ok(Some(ledger.close()));
                }
            }
        }
        let checked = counted(instances.len(), "configuration", "configurations");
        print(format!("Cached, symbolic and uncached results agree in {states} states of {checked}.\n"))?;
        print("No run among these states ends in a cycle that escapes the convergence properties.\n")?;
        let conclusion = ledger.close();
        print(if conclusion.exit_code() == 0 {
            format!("PASS  {checked}\n")
        } else {
            "ERROR  A configuration had no state to compare.\n".to_owned()
        })?;
        Ok(Some(conclusion))
    }
}
