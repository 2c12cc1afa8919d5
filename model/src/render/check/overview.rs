//! The summary of many configurations: the main bugs that Kafka has released and what fixed them, or each protocol in short.

use std::collections::BTreeSet;
use std::fmt::Write;

use fencepost_bugs::Bug;
use fencepost_fixtures::program::wrap;
use fencepost_registry::names::Name;
use fencepost_registry::shipped::Shipped;
use indexmap::IndexMap;

use crate::check::outcome::{CheckResult, Run};
use crate::check::verdict::{Answer, Verdict};
use crate::embedded::MODELS;
use crate::render::text::{COLUMNS, wrapped};
use crate::route::{Design, designs, kafka_bugs_named, releases_and_fix};

/// Each protocol's bugs, if the check ran all their configurations.
pub(super) fn rows(outcome: &CheckResult) -> Option<String> {
    let mut out = format!("  {:50}{:20}{:12}show ...\n", "bug", "releases", "fixed by");
    for (question, rows) in &designs().overview {
        let _ = writeln!(out, "{question}");
        for Design { evidence: [configuration, property], harm, show } in rows {
            let run = outcome.runs().iter().find(|run| run.instance.name() == configuration)?;
            let answer = match &run.unviolated {
                _ if run.violation(property).is_some() => harm.clone(),
                Some(_) => "this run did not reproduce the bug".to_owned(),
                None => "undecided: the run was cut short".to_owned(),
            };
            let (releases, fix) = releases_and_fix(*kafka_bugs_named(show).first()?);
            let _ = writeln!(out, "  {answer:50}{releases:19} {fix:12}{show}");
        }
        out.push('\n');
    }
    Some(out + "An open bug lists the releases on which we reproduced it. Older ones may have it too.\n")
}

/// What else the check covered, and what it left open.
pub(super) fn rest(outcome: &CheckResult) -> String {
    let has_rows =
        |protocol| designs().overview.values().flatten().any(|row| Name::of(&row.evidence[0]).protocol == protocol);
    let others = MODELS
        .iter()
        .filter(|one| !has_rows(one.name()) && outcome.runs().iter().any(|run| run.instance.model() == one.name()));
    let others: Vec<_> = others.map(|model| model.subject.to_owned()).collect();
    let also = if others.is_empty() { String::new() } else { wrapped("Also checked:", 2, others) };
    let is_partial = |run: &&Run| run.unviolated.as_ref().is_some_and(|rest| !rest.unchecked.is_empty());
    let (all, partial) = (outcome.runs().len(), outcome.runs().iter().filter(is_partial).count());
    let sampled = match outcome.runs().iter().filter(|run| run.instance.walks().is_some()).count() {
        0 => String::new(),
        count => format!(", and {count} were only sampled"),
    };
    let limits = format!(
        "The models are small. In {partial} of {all} configurations, some properties were not checked after an event such as an unclean election{sampled}. --verbose has the details."
    );
    format!("{also}{}\n\n", wrap(&limits, COLUMNS).join("\n"))
}

/// One protocol's findings, the properties that each variant violates, and what the runs left open.
pub(super) fn protocol(runs: &[&Run]) -> String {
    let fixed = Shipped::named(runs[0].instance.model())
        .map(|shipped| shipped.fixed)
        .filter(|name| !name.starts_with("kafka-"));
    let (mut violated, mut mutants) = (IndexMap::<_, BTreeSet<_>>::new(), IndexMap::new());
    for (run, verdict) in runs.iter().flat_map(|run| run.judged.verdicts.iter().map(move |verdict| (run, verdict))) {
        match run.instance.question().parts() {
            Name { mutant: Some(mutant), .. } if matches!(verdict.expected, Answer::FailsIn(_)) => {
                *mutants.entry(mutant).or_insert(true) &= verdict.as_expected;
            }
            Name { mutant: None, variant, .. } if verdict.is_violation() => {
                let name = if Some(variant) == fixed { "fixed" } else { variant };
                violated.entry(name).or_default().insert(run.property_name(&verdict.property).to_owned());
            }
            _ => {}
        }
    }
    let (all, caught) = (mutants.len(), mutants.values().filter(|is_caught| **is_caught).count());
    let mutants = if all == 0 { String::new() } else { format!("; {caught} of {all} mutants fail as expected") };
    let is_shown = |run: &&Run, finding: &fencepost_bugs::Bug| {
        finding.shows_in(run.instance.model(), run.instance.name())
            && run.judged.verdicts.iter().any(Verdict::is_violation)
    };
    let findings = Bug::modelled_findings().filter(|finding| runs.iter().any(|run| is_shown(run, finding)));
    let sampled =
        runs.iter().filter(|run| run.instance.walks().is_some()).map(|run| run.instance.question().parts().bounds);
    let left = runs.iter().flat_map(|run| &run.unviolated).flat_map(|rest| &rest.unchecked).map(|left| left.when);
    let mut lists = vec![
        ("Kafka bugs:".to_owned(), findings.map(|finding| finding.name.to_owned()).collect()),
        ("Only sampled:".to_owned(), sampled.map(str::to_owned).collect()),
        ("Some properties were not checked".to_owned(), left.map(str::to_owned).collect()),
    ];
    lists.extend(violated.into_iter().map(|(variant, names)| (format!("{variant} violates"), names)));
    lists.retain(|(_, items)| !items.is_empty());
    let lists: String = lists.into_iter().map(|(start, items)| wrapped(&format!("  {start}"), 6, items)).collect();
    format!("{}: {}{mutants}\n{lists}", runs[0].job.protocol, configurations(runs.len()))
}

pub(super) fn configurations(count: usize) -> String {
    if count == 1 { "1 configuration".to_owned() } else { format!("{count} configurations") }
}
