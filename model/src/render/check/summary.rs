//! What a check found, on one screen.

use std::collections::BTreeSet;
use std::fmt::Write;

use fencepost_fixtures::variants::KafkaRelease;

use super::explanation::{headline, warnings};
use super::table::{notices, totals};
use super::{COLUMNS, single, wrapped};
use crate::check::outcome::{Outcome, Run};
use crate::check::verdict::{Answer, Verdict};
use crate::findings::FINDINGS;
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;
use crate::registry::variant_of_release;

const LINES: usize = 50;

pub(crate) fn text(outcome: &Outcome, program: &str) -> String {
    // A user who names one configuration, or changes one, gets its whole result.
    let (detailed, runs): (Vec<_>, Vec<_>) = outcome.runs.iter().partition(|run| run.own || outcome.runs.len() == 1);
    let problems = problems(outcome, &runs, program);
    let warnings: String = runs.iter().map(|run| warnings(run)).collect();
    let end = totals(&outcome.report, &outcome.conclusion()) + &next_steps(outcome, program);
    let room = LINES.saturating_sub(problems.lines().count() + end.lines().count()).max(LINES / 6);
    let protocols = |is_brief| -> String {
        runs.chunk_by(|a, b| a.protocol == b.protocol).map(|runs| protocol(outcome, runs, is_brief)).collect()
    };
    let protocols = protocols(protocols(false).lines().count() > room);
    let details = detailed.iter().map(|run| single::text(outcome, run, program, room));
    let details: Vec<_> = details.filter(|detail| !detail.is_empty()).collect();
    let assumptions = super::assumptions(&outcome.assumptions);
    format!("{problems}{}{}{warnings}{assumptions}{end}", details.join("\n"), fit(&protocols, room))
}

/// Cuts text to the screen's width and to `lines` lines.
fn fit(text: &str, lines: usize) -> String {
    let all = text.lines().count();
    let shown = if all > lines { lines - 1 } else { all };
    let mut out = String::new();
    for line in text.lines().take(shown) {
        let _ = if line.chars().count() > COLUMNS {
            writeln!(out, "{line:.0$}...", COLUMNS - 3)
        } else {
            writeln!(out, "{line}")
        };
    }
    if shown < all {
        let _ = writeln!(out, "  ({} more lines; --format table shows everything)", all - shown);
    }
    out
}

fn problems(outcome: &Outcome, runs: &[&Run], program: &str) -> String {
    let mut out = String::new();
    let (started, waiting): (Vec<&Run>, _) =
        runs.iter().partition(|run| run.unviolated.is_some() || outcome.verdicts(run)[0].unique > 1);
    for run in started.into_iter().filter(|run| outcome.unexpected(run).next().is_some()) {
        let _ = writeln!(out, "UNEXPECTED {}", run.subject.name());
        for verdict in outcome.unexpected(run) {
            let _ = writeln!(out, "  {}", headline(run, verdict));
        }
    }
    if !waiting.is_empty() {
        let _ = writeln!(out, "NOT STARTED: {}", configurations(waiting.len()));
    }
    fit(&out, LINES / 3) + &fit(notices(&outcome.report, program).replace("\n\n", "\n").trim(), LINES / 6)
}

fn protocol(outcome: &Outcome, runs: &[&Run], is_brief: bool) -> String {
    let shipped = Shipped::named(runs[0].protocol);
    let kafka = variant_of_release(runs[0].protocol, "latest");
    // Look up the variant with all known fixes only for protocols that model a Kafka release. The TLA+ ports do not.
    let fixed = kafka.and(shipped).map(|shipped| shipped.fixed);
    let [mut released, mut repaired, mut designs, mut mutants] = <[Vec<&Run>; 4]>::default();
    for run in runs {
        let name = Name::of(run.subject.name());
        let is_finding = FINDINGS.iter().any(|finding| finding.shows_in(run.subject.name()));
        match Some(name.variant) {
            _ if name.mutant.is_some() => mutants.push(run),
            variant if variant == kafka || is_finding => released.push(run),
            variant if variant == fixed => repaired.push(run),
            _ => designs.push(run),
        }
    }
    let groups = [(&designs, "other designs"), (&mutants, "mutants")];
    let caught: Vec<_> = groups.into_iter().filter_map(|(runs, what)| caught(outcome, runs, what)).collect();
    let mut out = format!("{}: {}", runs[0].protocol, configurations(runs.len()));
    let _ =
        if caught.is_empty() { writeln!(out) } else { writeln!(out, "; {} fail as expected", caught.join(" and ")) };
    out.push_str(&released_violations(outcome, &released, is_brief));
    out.push_str(&fixed_variant(outcome, &repaired));
    let sampled = runs.iter().filter(|run| run.subject.walks().is_some());
    let sampled: BTreeSet<_> = sampled.map(|run| Name::of(run.subject.name()).bounds.to_owned()).collect();
    if !sampled.is_empty() {
        out.push_str(&wrapped("  Only sampled:", 4, sampled));
    }
    let left = runs.iter().flat_map(|run| &run.unviolated).flat_map(|rest| &rest.unchecked);
    let left: BTreeSet<_> = left.map(|unchecked| unchecked.when.to_owned()).collect();
    if !left.is_empty() {
        out.push_str(&wrapped("  Some properties were not checked", 6, left));
    }
    out
}

/// How many of the designs or mutants that should fail did so in every configuration.
fn caught(outcome: &Outcome, runs: &[&Run], what: &str) -> Option<String> {
    let (mut should, mut missed) = (BTreeSet::new(), BTreeSet::new());
    for verdict in runs
        .iter()
        .flat_map(|run| outcome.verdicts(run))
        .filter(|verdict| matches!(verdict.expected, Answer::FailsIn(_)))
    {
        let name = Name::of(&verdict.configuration);
        let name = name.mutant.unwrap_or(name.variant);
        should.insert(name);
        missed.extend((!verdict.as_expected).then_some(name));
    }
    (!should.is_empty()).then(|| format!("{} of {} {what}", should.len() - missed.len(), should.len()))
}

fn violations<'a>(outcome: &'a Outcome, run: &Run) -> impl Iterator<Item = (&'a Verdict, u64)> + use<'a> {
    outcome.verdicts(run).iter().filter_map(|verdict| match verdict.found {
        Answer::FailsIn(steps) => Some((verdict, steps)),
        _ => None,
    })
}

/// Lists the violations in released Kafka: one entry per known bug, then the other violated properties with the bounds
/// that show them. The brief form has only the bugs' names.
fn released_violations(outcome: &Outcome, runs: &[&Run], is_brief: bool) -> String {
    let found: Vec<_> = runs.iter().flat_map(|run| violations(outcome, run)).collect();
    let (mut listed, mut names, mut out) = (BTreeSet::new(), Vec::new(), String::new());
    let item = |(verdict, steps): &(&Verdict, u64)| {
        let run = runs.iter().find(|run| run.subject.find_property(&verdict.property).is_ok()).expect("a run has it");
        format!("{} ({steps})", run.property_name(&verdict.property))
    };
    for finding in FINDINGS {
        let shown = finding.properties.iter().filter_map(|id| {
            found.iter().find(|(verdict, _)| verdict.property == *id && finding.shows_in(&verdict.configuration))
        });
        // Skip a property that is already listed, unless it is the main property that this bug violates.
        let shown = shown.enumerate().filter(|(index, (verdict, _))| listed.insert(&verdict.property) || *index == 0);
        let items: Vec<_> = shown.map(|(_, violation)| item(violation)).collect();
        if !items.is_empty() {
            out.push_str(&wrapped(&format!("  Kafka bug {}:", finding.name), 6, items));
            names.push(finding.name.to_owned());
        }
    }
    if is_brief && !names.is_empty() {
        out = wrapped("  Kafka bugs:", 4, names);
    }
    let rest = found.iter().filter(|(verdict, _)| listed.insert(&verdict.property));
    let rest: Vec<_> = rest
        .map(|violation| format!("{} in {}", item(violation), Name::of(&violation.0.configuration).bounds))
        .collect();
    if !rest.is_empty() {
        out.push_str(&wrapped(&format!("  Kafka {}:", KafkaRelease::latest().minor()), 6, rest));
    }
    out
}

fn fixed_variant(outcome: &Outcome, runs: &[&Run]) -> String {
    let finished: Vec<_> = runs.iter().filter(|run| run.unviolated.is_some()).collect();
    match (finished.iter().filter(|run| violations(outcome, run).next().is_some()).count(), finished.len()) {
        (_, 0) => String::new(),
        (0, _) => "  In the fixed variant, no configuration has a violation\n".to_owned(),
        (failing, all) => {
            format!(
                "  In the fixed variant, {failing} of {all} configurations have a violation; see docs/violations.md\n"
            )
        }
    }
}

fn next_steps(outcome: &Outcome, program: &str) -> String {
    let ran = |finding: &&crate::findings::Finding| outcome.runs.iter().any(|run| finding.shows_in(run.subject.name()));
    let mut steps = Vec::new();
    if outcome.runs.len() > 1 && outcome.report.cut {
        steps.push("check NAME --walks 10000 --seed 1".to_owned());
    } else if outcome.runs.len() > 1 && outcome.conclusion().exit_code() != 0 {
        steps.push("check NAME".to_owned());
    }
    steps.extend(FINDINGS.iter().find(ran).map(|finding| format!("show {}", finding.name)));
    if outcome.runs.len() > 1 {
        steps.push("explore".to_owned());
    }
    if !outcome.not_run.is_empty() {
        steps.push("check --all".to_owned());
    }
    let legend = if outcome.runs.len() > 1 {
        "Numbers in parentheses are the steps of the shortest counterexample.\n"
    } else {
        ""
    };
    if steps.is_empty() {
        String::new()
    } else {
        legend.to_owned() + &wrapped("Next:", 6, steps.iter().map(|step| format!("`{program} {step}`")))
    }
}

fn configurations(count: usize) -> String {
    if count == 1 { "1 configuration".to_owned() } else { format!("{count} configurations") }
}
