//! Says what exists for a bug, a KIP or a Jira issue that has no counterexample of its own.

use std::path::Path;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use fencepost_bugs::names::{cites, is_id, normalized, traces_citing};
use fencepost_bugs::{Bug, Status};
use fencepost_engine::program;
use fencepost_registry::Registry;

use crate::render::text::{paragraph, wrapped};

/// The error of a command that needs the bug's steps.
pub(crate) fn without_steps(bug: &'static Bug) -> String {
    let name = bug.name.replace(' ', "-");
    format!("no model has stored steps for {name}; `{} show {name}` describes it\n{}", program(), instead(bug))
}

/// What shows the bug, although no model does.
pub(crate) fn instead(bug: &'static Bug) -> String {
    match bug.status {
        Status::Finding => paragraph(&format!("`conformance/drivers/kafka/finding {}` shows it on Kafka.", bug.name)),
        Status::Past => {
            let planted = bug.mutant.iter().map(|mutant| {
                let what = if bug.is_withdrawn() { "a planted bug that resembles it" } else { "it" };
                paragraph(&format!(
                    "The {} model has {what} as the mutant {mutant}, without a known violation.",
                    bug.protocol
                ))
            });
            let reference =
                bug.in_reference.iter().map(|name| paragraph(&format!("The reference has it as the mutant {name}.")));
            planted.chain(reference).chain(traces(bug.name)).collect()
        }
        Status::Limit => String::new(),
    }
}

fn traces(id: &str) -> Option<String> {
    let command = format!("fencepost-conformance replay {}", id.replace(' ', "-"));
    traces_citing(id).next().map(|_| paragraph(&format!("`{command}` runs the traces that cite it.")))
}

/// What mentions a KIP or a Jira issue that is the name of no bug. `None` if nothing does.
pub(crate) fn mentions(name: &str, registry: &Registry) -> Option<String> {
    if !is_id(name) || Path::new(name).is_file() {
        return None;
    }
    let (id, mut out) = (normalized(name).to_uppercase(), String::new());
    let features = release_table().features.iter().map(|one| (&one.id, &one.title, vec![one.since]));
    let changes = features.chain(release_table().changes.iter().map(|one| (&one.id, &one.title, one.first_releases())));
    for (_, title, since) in changes.filter(|(own, ..)| cites(own, &id)) {
        out += &paragraph(&format!("It came with Kafka {}: {title}.", KafkaRelease::listing(since)));
    }
    let is_related = |one: &&Bug| one.related.iter().chain(&one.features).any(|own| cites(own, &id));
    let findings: Vec<_> = Bug::findings().filter(is_related).map(|one| one.name.to_owned()).collect();
    if !findings.is_empty() {
        out += &wrapped("  Related findings:", 4, findings);
    }
    for entry in &registry.protocols {
        let mutants = entry.shipped.map_or_default(|shipped| (shipped.mutants)());
        for (mutant, summary) in mutants.iter().filter(|(_, summary)| cites(summary, &id)) {
            out += &paragraph(&format!("The mutant {mutant} of {}: {summary}", entry.name));
            let shown = entry.instances.iter().find(|one| one.question().parts().mutant == Some(mutant));
            out.extend(shown.map(|one| format!("    {} show {}\n", program(), one.name())));
        }
    }
    out.extend(traces(&id));
    (!out.is_empty()).then(|| format!("{id} is not among the bugs that have a counterexample of their own.\n{out}"))
}
