//! What a check found, on one screen.

use std::collections::BTreeSet;
use std::fmt::Write;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::Bug;
use indexmap::IndexMap;

use super::explanation::headline;
use super::table::{NOTABLE_COLLISIONS, notices, totals};
use super::{COLUMNS, comparison, kip, overview, paragraph, single, wrapped};
use crate::check::outcome::{FEW, Outcome, Run};
use crate::check::progress::short;
use crate::check::verdict::{Answer, Verdict};
use crate::drawing::canvas::wrap;
use crate::findings::FINDINGS;
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;
use crate::registry::variant_of_release;
use crate::route::{Comparison, designs};

const LINES: usize = 50;

/// What the command line adds to a summary.
#[derive(Default)]
pub(crate) struct View {
    pub(crate) verbose: bool,
    pub(crate) alternatives: bool,
    pub(crate) kips: Vec<Comparison>,
    /// The full names of the configurations that ran only for those KIPs.
    pub(crate) covered: Vec<String>,
    /// The full names of the configurations that come first.
    pub(crate) order: Vec<String>,
    /// The named bugs that the run has shown, each with a sentence about its fix.
    pub(crate) confirmed: Vec<(&'static Bug, String)>,
}

pub(crate) fn text(outcome: &Outcome, view: &View, program: &str) -> String {
    let has_room = outcome.runs.len() <= FEW && outcome.report.stale.is_empty();
    let (mut few, many): (Vec<_>, Vec<_>) = outcome.runs.iter().partition(|run| run.named || has_room);
    few.sort_by_key(|run| view.order.iter().position(|name| name == run.subject.name()).unwrap_or(usize::MAX));
    let is_covered = |run: &&Run| run.file.is_none() && view.covered.iter().any(|name| name == run.subject.name());
    // A question file has expectations of its own, so it is never a column.
    let mut tables = comparison::by_bounds(few.iter().copied().filter(|run| run.file.is_none() && !is_covered(run)));
    tables.retain(|_, runs| runs.len() > 1);
    let compared: Vec<_> = tables.values().flatten().copied().chain(few.iter().copied().filter(is_covered)).collect();
    few.retain(|run| view.verbose || compared.iter().all(|other| !std::ptr::eq(*other, *run)));

    let problems = problems(outcome, &[&compared[..], &many].concat(), program);
    let overview = overview::rows(outcome).filter(|_| !many.is_empty());
    let end = result(outcome, view) + &next_steps(outcome, view, overview.is_some(), program);
    let room = LINES.saturating_sub(problems.lines().count() + end.lines().count()).max(LINES / 6);
    let protocols = |is_brief| -> String {
        many.chunk_by(|a, b| a.protocol == b.protocol).map(|runs| protocol(outcome, runs, is_brief)).collect()
    };
    let mut out = problems;
    out += &view.kips.iter().map(|one| kip::text(outcome, one, view)).collect::<Vec<_>>().join("\n");
    out.extend(tables.values().map(|runs| comparison::table(outcome, runs)));
    out.extend(few.iter().map(|run| single::text(outcome, run, program, room, view.verbose)));
    out += &match overview {
        overview if view.verbose => overview.unwrap_or_default() + &protocols(false),
        Some(rows) => rows + &overview::rest(outcome),
        None => fit(&protocols(protocols(false).lines().count() > room), room),
    };
    let answered: Vec<_> = view.kips.iter().flat_map(|one| kip::bugs(one)).collect();
    for (bug, result) in view.confirmed.iter().filter(|(bug, _)| !answered.contains(bug)) {
        let title = wrap(&format!("{}: {}", bug.label(), bug.title), COLUMNS).join("\n");
        let _ = writeln!(out, "{title}\n{}", paragraph(result));
    }
    out + &super::assumptions(&outcome.assumptions) + &end
}

/// The last word. A run that was cut short or tested nothing needs the details.
fn result(outcome: &Outcome, view: &View) -> String {
    let (report, conclusion) = (&outcome.report, outcome.conclusion());
    let cost = format!("{} states in {:.1} s", short(report.unique), report.seconds);
    let wrong = outcome.runs.iter().filter(|run| outcome.unexpected(run).next().is_some()).count();
    match conclusion.exit_code() {
        _ if view.verbose || report.expected_collisions >= NOTABLE_COLLISIONS => totals(report, &conclusion),
        0 => format!("PASS  All as expected: {cost}.\n"),
        1 if wrong > 0 => {
            format!("FAIL  Unexpected results in {wrong} of {}: {cost}.\n", configurations(outcome.runs.len()))
        }
        _ => totals(report, &conclusion),
    }
}

/// Cuts text to the screen's width and to `lines` lines.
fn fit(text: &str, lines: usize) -> String {
    let all = text.lines().count();
    let shown = if all > lines { lines - 1 } else { all };
    let mut out = String::new();
    for line in text.lines().take(shown) {
        let _ = if line.chars().count() > COLUMNS {
            let start = format!("{line:.0$}", COLUMNS - 3);
            writeln!(out, "{} ...", start.rsplit_once(' ').map_or("", |(words, _)| words))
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
    let (started, waiting): (Vec<&Run>, _) = runs.iter().partition(|run| {
        run.unviolated.is_some() || run.failed_assertion.is_some() || outcome.verdicts(run)[0].unique > 1
    });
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
    out.push_str(&other_designs(outcome, &designs, is_brief));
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
        format!("{} ({steps} steps)", run.property_name(&verdict.property))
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

/// The properties that each earlier or rejected design violates. The brief form has only the designs.
fn other_designs(outcome: &Outcome, runs: &[&Run], is_brief: bool) -> String {
    let mut violated = IndexMap::<_, BTreeSet<_>>::new();
    for run in runs {
        for (verdict, _) in violations(outcome, run) {
            violated
                .entry(Name::of(run.subject.name()).variant)
                .or_default()
                .insert(run.property_name(&verdict.property).to_owned());
        }
    }
    if is_brief && !violated.is_empty() {
        return wrapped("  Designs that fail:", 4, violated.into_keys().map(str::to_owned));
    }
    violated.into_iter().map(|(variant, names)| wrapped(&format!("  {variant} violates"), 6, names)).collect()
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

fn next_steps(outcome: &Outcome, view: &View, has_overview: bool, program: &str) -> String {
    let mut steps = Vec::new();
    if outcome.runs.len() > 1 && outcome.report.cut {
        steps.push("check NAME --walks 10000 --seed 1".to_owned());
    } else if outcome.runs.len() > 1 && outcome.conclusion().exit_code() != 0 {
        steps.push("check NAME".to_owned());
    }
    if has_overview {
        let kip = designs().kips.keys().next().expect("a KIP has a comparison");
        steps.extend([format!("check {kip}"), format!("show {kip}"), "explore".to_owned()]);
    } else if view.confirmed.is_empty() {
        steps.extend(to_show(outcome).map(|arguments| format!("show {arguments}")));
    }
    steps.extend(view.confirmed.iter().map(|(bug, _)| format!("show {}", bug.id)));
    let with_more = view.kips.iter().filter(|one| !view.alternatives && !one.alternatives.is_empty());
    steps.extend(with_more.map(|one| format!("check {} --alternatives", one.kip)));
    if !outcome.not_run.is_empty() {
        steps.push("check --all".to_owned());
    }
    if steps.is_empty() {
        String::new()
    } else {
        wrapped("Next:", 6, steps.iter().map(|step| format!("`{program} {step}`")))
    }
}

/// A story or a finding that the check has run, or else its first expected violation.
fn to_show(outcome: &Outcome) -> Option<String> {
    let finding = FINDINGS.iter().find(|finding| outcome.runs.iter().any(|run| finding.shows_in(run.subject.name())));
    let first = |run: &Run| {
        let (verdict, _) = violations(outcome, run).find(|(verdict, _)| verdict.as_expected)?;
        Some(format!("{} --violates {}", run.arguments(), run.property_name(&verdict.property)))
    };
    let story = outcome
        .runs
        .iter()
        .filter(|run| run.telling.is_some())
        .min_by_key(|run| outcome.unexpected(run).next().is_none());
    let name = story.map(Run::arguments).or(finding.map(|finding| finding.name));
    name.map(str::to_owned).or_else(|| outcome.runs.iter().find_map(first))
}

fn configurations(count: usize) -> String {
    if count == 1 { "1 configuration".to_owned() } else { format!("{count} configurations") }
}
