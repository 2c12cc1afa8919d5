//! Computes the results that the program embeds. The example `record` runs it.
//!
//! | module | subject |
//! |---|---|
//! | `presence` | `results/presence.json`: the releases whose model shows each finding |
//! | `claims` | `results/claims.json`: the releases whose model confirms each claim about a setting |
//! | `identifiers` | `results/identifiers.json`: the errors and requests in each bug's run, for the search |
//! | `paths` | `hunt/paths`: the counterexamples that a hunt replays |

pub(crate) mod claims;
mod identifiers;
mod paths;
pub(crate) mod presence;

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use clap::{Parser, ValueEnum};
use fencepost_registry::Registry;

use crate::embedded::MODELS;

/// Write the results that fencepost-model embeds
#[derive(Parser)]
struct Arguments {
    #[arg(required = true)]
    results: Vec<Results>,
    /// Write nothing, and fail if a file differs
    #[arg(long)]
    check: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum Results {
    Presence,
    Claims,
    Identifiers,
    Paths,
}

/// `folder` is that of this crate.
pub fn main(folder: &Path) -> ExitCode {
    let (arguments, registry, mut problems) = (Arguments::parse(), Registry::shipped(), Vec::new());
    let read = |file: &str| fs::read_to_string(folder.join(file)).map_err(|error| format!("{file}: {error}"));
    let save = |file: &str, text: String| match read(file)? == text {
        true => Ok(()),
        false if arguments.check => Err(format!("{file} is stale; run this without --check")),
        false => fs::write(folder.join(file), text).map_err(|error| format!("{file}: {error}")),
    };
    for results in &arguments.results {
        match results {
            Results::Presence => {
                problems.extend(save("data/results/presence.json", json(&presence::results(&registry))).err());
            }
            Results::Claims => {
                problems.extend(save("data/results/claims.json", json(&claims::results(&registry))).err());
            }
            Results::Identifiers => {
                problems.extend(save("data/results/identifiers.json", json(&identifiers::results(&registry))).err());
            }
            Results::Paths => {
                for file in MODELS.iter().map(|model| format!("data/hunt/paths/{}.yaml", model.name())) {
                    match read(&file).and_then(|text| paths::completed(&text, &registry)) {
                        Ok((text, missing)) => problems.extend(missing.into_iter().chain(save(&file, text).err())),
                        Err(error) => problems.push(format!("{file}: {error}")),
                    }
                }
            }
        }
    }
    for problem in &problems {
        eprintln!("error: {problem}");
    }
    u8::from(!problems.is_empty()).into()
}

fn json(results: &impl serde::Serialize) -> String {
    serde_json::to_string_pretty(results).expect("plain data") + "\n"
}
