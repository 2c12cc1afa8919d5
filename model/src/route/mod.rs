//! What the name of a bug selects: its counterexample, its fix, and the designs to compare.
//!
//! | module | subject |
//! |---|---|
//! | `example` | the counterexample of a bug in Kafka's history |
//! | `designs` | the overview and the KIPs' comparisons, from `model/designs.yaml` |

mod designs;
mod example;

use fencepost_fixtures::variants::bug_names::{normalized, resolve};

pub(crate) use self::designs::{Design, designs, releases_of};
pub(crate) use self::example::Example;
use crate::bugs::Known;
use crate::findings::{FINDINGS, Finding};
use crate::registry::Registry;

/// The bugs that a name selects. A program without Kafka's protocols knows none.
pub(crate) fn bugs_named(name: &str, registry: &Registry) -> Vec<Known> {
    if FINDINGS.iter().all(|finding| registry.finding(finding.name).is_none()) {
        return Vec::new();
    }
    let names = |one: &'static Finding| {
        (one.name, [one.alias, one.notes.demo, one.notes.patch].into_iter().flatten().collect())
    };
    let resolved = resolve(name, Finding::all().map(names)).into_iter().filter_map(Known::named);
    let lead = lead_named(name);
    lead.into_iter().chain(resolved.filter(|bug| lead.is_none_or(|lead| lead.name() != bug.name()))).collect()
}

/// The one bug that a name means above its others, as `KIP-320` means the brokers' bug. `KIP-534` has none.
pub(crate) fn lead_named(name: &str) -> Option<Known> {
    Known::named(&normalized(name))
}

/// Why no trace passes with the bug and fails with its fix, if a model has it.
pub(crate) fn why_untraced(name: &str) -> Option<String> {
    let mut lines = include_str!("../../untraced.txt").lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(own, _)| *own == name)
        .map(|(_, why)| format!("No trace tells {name} from its fix, because {}", why.trim()))
}
