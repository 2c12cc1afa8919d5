//! The output of `findings`.

use std::fmt::Write;

use fencepost_fixtures::program::printable;
use fencepost_fixtures::variants::history::history;
use indexmap::IndexMap;

use super::assessment::{Assessment, Entry, Given, Source};
use crate::engine::program;
use crate::findings::Finding;
use crate::registry::release::closest;
use crate::registry::shipped::Shipped;
use crate::render::check::paragraph;
use crate::settings::{Check, Effect};

/// The size of a summary.
const LINES: usize = 40;
const COLUMNS: usize = 100;

/// A heading, and the bugs under it with the release that has them.
struct List<'a> {
    heading: String,
    entries: Vec<&'a Entry>,
    of: &'a Assessment,
}

pub(super) fn report(assessments: &[Assessment], given: &Given, is_brief: bool) -> String {
    let (lists, mut rest) = match assessments {
        [old, new] => compare(old, new, is_brief),
        _ => list(&assessments[0]),
    };
    rest += &settings(assessments, given, is_brief);
    for assessment in assessments {
        rest += &scope(assessment, is_brief);
    }
    let (mut out, program) = (String::new(), program());
    let hint = if is_brief {
        "`--format full` adds each bug's conditions, settings and workaround.".to_owned()
    } else {
        format!("`{program} show NAME` prints the counterexample of a finding with model evidence.")
    };
    let _ = writeln!(rest, "Other bugs may exist. {hint}");
    // The lists share the lines that remain. A short list leaves more for the others.
    let room = LINES.saturating_sub(rest.lines().count() + 2 * lists.len());
    let fits = |most: &usize| lists.iter().map(|list| list.entries.len().min(*most)).sum::<usize>() <= room;
    let most = (3..LINES).rev().find(fits).unwrap_or(3);
    for List { heading, entries, of } in &lists {
        let _ = writeln!(out, "{heading}: {}", entries.len());
        out += &if is_brief {
            lines(entries, of, most)
        } else {
            entries.iter().map(|one| entry(one, of, given)).collect()
        };
        out.push('\n');
    }
    // A file's name or a topic's may have control characters.
    (out + &rest).lines().flat_map(|line| [printable(line), "\n".to_owned()]).collect()
}

fn list(assessment: &Assessment) -> (Vec<List<'_>>, String) {
    let (release, entries) = (assessment.release, &assessment.entries);
    let (findings, fixed): (Vec<_>, Vec<_>) =
        entries.iter().filter(|one| one.applies()).partition(|one| one.is_finding());
    let mut lists = vec![List {
        heading: format!("Findings in Kafka {release}, most harmful first"),
        entries: findings,
        of: assessment,
    }];
    if entries.iter().any(|entry| !entry.is_finding()) {
        lists.push(List {
            heading: format!("Bugs in {release} that Kafka fixed later"),
            entries: fixed,
            of: assessment,
        });
    }
    let without_evidence = entries.iter().filter(|entry| entry.ruled_out.is_none() && entry.evidence.is_empty());
    (lists, names("No evidence for this release", without_evidence))
}

fn compare<'a>(old: &'a Assessment, new: &'a Assessment, is_brief: bool) -> (Vec<List<'a>>, String) {
    let (from, to) = (old.release, new.release);
    let gone = if from < to {
        format!("Fixed by the upgrade from {from} to {to}")
    } else {
        format!("In Kafka {from}, but not in {to}")
    };
    let lists = vec![
        List { heading: gone, entries: old.only_here(new).collect(), of: old },
        List { heading: format!("In Kafka {to}, but not in {from}"), entries: new.only_here(old).collect(), of: new },
    ];
    let shared = new.entries.iter().filter_map(|entry| Some((entry, old.entry(entry.name)?)));
    let shared: Vec<_> = shared.filter(|(here, there)| here.ruled_out.is_none() && there.ruled_out.is_none()).collect();
    let with_evidence = |wanted| {
        shared.iter().filter(move |(here, there)| (there.applies(), here.applies()) == wanted).map(|(here, _)| *here)
    };
    let mut rest = names("In both", with_evidence((true, true)));
    rest += &names(&format!("Possible in both, but with evidence only in {to}"), with_evidence((false, true)));
    rest += &names(&format!("Possible in both, but with evidence only in {from}"), with_evidence((true, false)));
    let mut changes = String::new();
    for shipped in Shipped::all().iter().filter(|_| !is_brief) {
        let variants = (shipped.variants)();
        let [before, after] = [from, to].map(|release| closest(shipped.name, &variants, release));
        if let Some((before, after)) = before.zip(after).filter(|(before, after)| before.name != after.name) {
            changes += &paragraph(&format!("{}, in {from}: {}", shipped.name, before.summary));
            changes += &paragraph(&format!("{}, in {to}: {}", shipped.name, after.summary));
        }
    }
    (lists, if changes.is_empty() { rest } else { format!("{rest}Rules that change:\n{changes}") })
}

/// Nothing if there are no entries.
fn names<'a>(heading: &str, entries: impl Iterator<Item = &'a Entry>) -> String {
    let names: Vec<_> = entries.map(|entry| entry.name).collect();
    if names.is_empty() { String::new() } else { format!("{heading}:\n{}", paragraph(&names.join(", "))) }
}

/// One line per bug, and at most `most` lines.
fn lines(entries: &[&Entry], of: &Assessment, most: usize) -> String {
    let shown = &entries[..if entries.len() > most { most - 1 } else { entries.len() }];
    let width = shown.iter().map(|entry| entry.name.len()).max().unwrap_or(0);
    let mut out = String::new();
    for entry in shown {
        let line = match entry.source {
            Source::Finding(_) => format!("  {:width$}  {}", entry.name, entry.impact),
            Source::Fixed(bug) => {
                format!("  {:width$}  fixed in {}: {}", entry.name, bug.fixes_after(of.release), entry.impact)
            }
        };
        let _ = match line.get(..COLUMNS - 3).filter(|_| line.len() > COLUMNS) {
            Some(start) => writeln!(out, "{}...", start.rsplit_once(' ').map_or(start, |(words, _)| words)),
            None => writeln!(out, "{line}"),
        };
    }
    if shown.len() < entries.len() {
        let _ = writeln!(out, "  and {} less harmful ones", entries.len() - shown.len());
    }
    out
}

fn entry(entry: &Entry, of: &Assessment, given: &Given) -> String {
    let (mut facts, mut command) = (Vec::new(), String::new());
    match entry.source {
        Source::Finding(Finding { notes, .. }) => {
            let client = if notes.client { " It is in the Java client of this release." } else { "" };
            facts.push(format!("Impact: {}. Evidence: {}.{client}", entry.impact, entry.evidence.join(", ")));
            facts.push(format!("Conditions: {}", notes.conditions));
            facts.push(format!("Workaround: {}", notes.workaround.unwrap_or("We know of none.")));
            let features = history().features.iter().filter(|feature| notes.features.contains(&feature.id.as_str()));
            let needs = features.max_by_key(|feature| feature.since);
            facts.extend(
                needs.map(|feature| format!("It needs {} ({}, since {}).", feature.title, feature.id, feature.since)),
            );
        }
        Source::Fixed(bug) => {
            let advice = bug.advice.as_deref().unwrap_or_default();
            facts.push(format!("Impact: {}. Fixed in {}. {advice}", entry.impact, bug.fixes_after(of.release)));
            facts.extend(bug.unconfirmed.iter().map(|why| format!("The range of releases is not confirmed: {why}")));
            command = format!("  {} show {}\n", program(), of.counterexample(bug));
        }
    }
    for (effect, heading) in
        [(Effect::RulesOut, "Impossible if"), (Effect::MakesRarer, "Rarer if"), (Effect::None, "It happens with any")]
    {
        let checks: Vec<_> = entry.checks.iter().filter(|check| check.effect == effect).collect();
        let conditions: Vec<_> = checks.iter().map(|check| check.condition).collect();
        if !checks.is_empty() {
            let yours = if given.is_empty { String::new() } else { yours(&checks) };
            facts.push(format!(
                "{heading} {}.{yours}",
                conditions.join(if effect == Effect::None { ", " } else { ", or " })
            ));
        }
    }
    format!(
        "\n{}: {}\n{}{command}",
        entry.name,
        entry.title,
        facts.iter().map(|fact| paragraph(fact)).collect::<String>()
    )
}

/// What the user has for these settings, as sentences.
fn yours(checks: &[&Check]) -> String {
    let (mut values, mut missing) = (Vec::new(), Vec::new());
    for check in checks {
        values.extend(check.values.iter().map(String::as_str));
        missing.extend(Some(check.setting).filter(|_| check.met.is_none() && check.effect != Effect::None));
    }
    values.dedup();
    missing.dedup();
    let helps = if checks.iter().any(|check| check.met == Some(true)) { ", so it is rarer for you" } else { "" };
    let values = if values.is_empty() { String::new() } else { format!(" You have {}{helps}.", values.join(", ")) };
    if missing.is_empty() { values } else { format!("{values} Unknown: your {}.", missing.join(" and ")) }
}

/// What was read, and what it rules out.
fn settings(assessments: &[Assessment], given: &Given, is_brief: bool) -> String {
    if given.is_empty {
        return String::new();
    }
    let is_gone = |entry: &&Entry| {
        assessments.iter().all(|one| one.entry(entry.name).is_none_or(|same| same.ruled_out.is_some()))
    };
    let mut ruled_out = IndexMap::new();
    for entry in assessments.iter().flat_map(|assessment| &assessment.entries).filter(is_gone) {
        ruled_out.insert(entry.name, entry);
    }
    let mut by_reason: IndexMap<&str, Vec<&str>> = IndexMap::new();
    for entry in ruled_out.values() {
        by_reason.entry(entry.ruled_out.as_deref().unwrap_or_default()).or_default().push(entry.name);
    }
    let mut out = format!("Ruled out by your settings: {}\n", ruled_out.len());
    for (reason, names) in by_reason.iter().filter(|_| !is_brief) {
        out += &paragraph(&format!("{}: you have {reason}", names.join(", ")));
    }
    let is_inherited =
        |check: &Check| check.is_of_topics() && !check.values.iter().all(|value| value.ends_with("(--set)"));
    let mut deciding = ruled_out.values().flat_map(|entry| Check::ruling_out(&entry.checks));
    if deciding.any(is_inherited) {
        out += &paragraph(if given.settings.has_topics() {
            "This holds for the topics in your files. Kafka's internal topics are always compacted."
        } else {
            "A topic can override a broker's setting, and Kafka's internal topics are always compacted. Add the output of `kafka-topics.sh --describe` with --config."
        });
    }
    let files: Vec<_> = given.settings.files.iter().map(|(file, kinds)| format!("{file} ({kinds})")).collect();
    if !files.is_empty() && !is_brief {
        let _ = write!(out, "Settings read from:\n{}", paragraph(&files.join(", ")));
    }
    match given.settings.ignored {
        0 => out,
        1 => out + "Ignored 1 key that no finding depends on.\n",
        count => format!("{out}Ignored {count} keys that no finding depends on.\n"),
    }
}

/// What the models do not cover.
fn scope(assessment: &Assessment, is_brief: bool) -> String {
    let (release, missing, assumptions) = (assessment.release, assessment.not_modelled(), assessment.assumptions());
    let mut out = String::new();
    if !missing.is_empty() {
        let _ = writeln!(out, "Not modelled for Kafka {release}: {}.", missing.join(", "));
    }
    if is_brief && !assumptions.is_empty() {
        let zookeeper = assumptions.iter().any(|(_, text)| text.contains("ZooKeeper"));
        let example = if zookeeper { ": ZooKeeper's controller is not modelled" } else { "" };
        let _ = writeln!(out, "The models make assumptions for {release}{example}.");
    } else if !assumptions.is_empty() {
        let _ = writeln!(out, "Assumptions for Kafka {release}:");
        out.extend(assumptions.iter().map(|(protocol, text)| paragraph(&format!("{protocol}: {text}"))));
    }
    out
}

/// The table of `docs/findings/README.md`.
pub(super) fn markdown() -> String {
    let mut out = "| Finding | Impact | Model | Classes | Cluster |\n| --- | --- | --- | --- | --- |\n".to_owned();
    for finding @ Finding { title, impact, notes, .. } in Finding::all() {
        let alias = finding.alias.map(|alias| format!(" ({alias})")).unwrap_or_default();
        let model = if finding.configuration.is_empty() { "" } else { "yes" };
        let (classes, scripted) = (notes.classes.join(", "), notes.scripted.join(", "));
        let scripted = (!scripted.is_empty()).then(|| format!("with a scripted controller: {scripted}"));
        let cluster = Some(notes.cluster.join(", ")).filter(|cluster| !cluster.is_empty());
        let cluster = cluster.into_iter().chain(scripted).collect::<Vec<_>>().join("; ");
        let _ =
            writeln!(out, "| [{title}]({}){alias} | {impact} | {model} | {classes} | {cluster} |", finding.page_file());
    }
    out
}
