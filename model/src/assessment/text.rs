//! The formats `summary` and `full` of `findings`, and its Markdown table.

use std::fmt::Write;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::Status;
use fencepost_bugs::history::release_table;
use fencepost_engine::program;
use fencepost_registry::release::closest;
use fencepost_registry::shipped::Shipped;
use indexmap::{IndexMap, IndexSet};

use super::actions;
use super::{Assessment, Entry, Given, Group, assumption};
use crate::bugs::{DemoResult, runs};
use crate::render::bug;
use crate::render::text::paragraph;
use crate::settings::{Check, Effect, Mode};

/// The size of a summary.
const LINES: usize = 40;
pub(super) const COLUMNS: usize = 100;
const BRIEF_NAMES: usize = 4;
const SHARED_FEATURES: &str = "In features that both releases have";

/// A heading, and the bugs under it with the release that has them.
struct List<'a> {
    heading: String,
    entries: Vec<&'a Entry>,
    of: &'a Assessment,
}

pub fn report(assessments: &[Assessment], given: &Given, is_brief: bool) -> String {
    let (lists, mut rest) = match assessments {
        [old, new] => compare(old, new, is_brief),
        _ => list(&assessments[0], is_brief),
    };
    rest += &settings(assessments, given, is_brief);
    if !is_brief || assessments.iter().flat_map(|one| &one.entries).any(Entry::is_ruled_out_by_a_setting) {
        rest += &assumption();
    }
    for assessment in assessments {
        rest += &scope(assessment, is_brief);
    }
    let (mut out, program) = (losses(assessments, given, is_brief), program());
    let hint = if is_brief {
        "`--format full` adds each bug's conditions, settings and workaround.".to_owned()
    } else {
        format!("`{program} show NAME` prints the counterexample of a finding that a model shows.")
    };
    let _ = writeln!(rest, "Other bugs may exist. {hint}");
    // The lists share the lines that remain. A short list leaves more for the others.
    let room = LINES.saturating_sub(out.lines().count() + rest.lines().count() + 2 * lists.len());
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
    out + &rest
}

/// The losses that the settings permit, and for an upgrade the features that bring its bugs.
fn losses(assessments: &[Assessment], given: &Given, is_brief: bool) -> String {
    let target = assessments.last().expect("there is a release");
    let mut out = actions::losses(target, given, is_brief);
    if !is_brief {
        for arguments in target.losses.permitted.iter().filter_map(|loss| loss.check) {
            let _ = writeln!(out, "  {} check {arguments}", program());
        }
    }
    if let ([old, new], false) = (assessments, is_brief) {
        let groups = by_feature(new.only_here(old), old.release);
        out.extend((!groups.is_empty()).then(|| format!("\nWhat brings the new bugs of {}:\n", new.release)));
        for (feature, entries) in groups {
            let names: Vec<_> = entries.iter().map(|entry| entry.bug.name).collect();
            out += &paragraph(&format!("{feature}: {}", names.join(", ")));
        }
    }
    out + "\n"
}

/// Groups bugs by the newest of their features that the release `old` lacks.
pub(crate) fn by_feature<'a>(
    entries: impl Iterator<Item = &'a Entry>,
    old: KafkaRelease,
) -> IndexMap<String, Vec<&'a Entry>> {
    let mut groups = IndexMap::<_, Vec<_>>::new();
    for entry in entries {
        let needed = entry.bug.needed_features();
        let missing = old.missing_features().filter(|one| needed.contains(&one.id.as_str()));
        let heading = missing.max_by_key(|feature| feature.since).map(|one| format!("With {} ({})", one.title, one.id));
        groups.entry(heading.unwrap_or_else(|| SHARED_FEATURES.to_owned())).or_default().push(entry);
    }
    // No switch avoids these, so they come first.
    groups.sort_by_key(|heading, _| heading != SHARED_FEATURES);
    groups
}

/// The bugs that an upgrade may add or remove, because they are unknown in exactly one of the releases.
pub(crate) fn undecided<'a>(old: &'a Assessment, new: &'a Assessment) -> impl Iterator<Item = &'a Entry> {
    let differ = |(before, after): &(&Entry, &Entry)| {
        before.presence.word() != after.presence.word() && (before.is_unknown() || after.is_unknown())
    };
    old.beside(new).filter(differ).map(|(_, after)| after)
}

fn list(assessment: &Assessment, is_brief: bool) -> (Vec<List<'_>>, String) {
    let (release, entries) = (assessment.release, &assessment.entries);
    let applying = |group| entries.iter().filter(move |one| one.applies() && one.group() == group);
    let findings: Vec<_> = applying(Group::Findings).collect();
    let bugs = findings.iter().copied().filter(|one| one.finding().is_some_and(|one| one.lead().counts_as_bug()));
    let count = format!(
        "By root cause, {} of the findings are bugs. The others are related, by design or improvements.\n",
        actions::causes(bugs).len()
    );
    let mut lists = vec![List {
        heading: format!("Findings in Kafka {release}, most harmful first"),
        entries: findings,
        of: assessment,
    }];
    if entries.iter().any(|entry| entry.group() == Group::FixedLater && !entry.is_absent()) {
        lists.push(List {
            heading: format!("Bugs in {release} that Kafka fixed later"),
            entries: applying(Group::FixedLater).collect(),
            of: assessment,
        });
    }
    lists.push(List {
        heading: format!("Known limits and other bugs in {release} that no release fixes"),
        entries: applying(Group::Limits).chain(applying(Group::Unfixed)).collect(),
        of: assessment,
    });
    let without_evidence = entries.iter().filter(|entry| entry.is_unknown());
    (lists, count + &names("No evidence for this release, so unknown", without_evidence, is_brief))
}

fn compare<'a>(old: &'a Assessment, new: &'a Assessment, is_brief: bool) -> (Vec<List<'a>>, String) {
    let (from, to) = (old.release, new.release);
    let gone = if from < to {
        let waiting = actions::fixed_by_a_feature(old, new).join(", ");
        let unless = if waiting.is_empty() { waiting } else { format!(" ({waiting} once its feature is on)") };
        format!("Fixed by the upgrade from {from} to {to}{unless}")
    } else {
        format!("In Kafka {from}, but not in {to}")
    };
    let lists = vec![
        List { heading: gone, entries: old.only_here(new).collect(), of: old },
        List { heading: format!("In Kafka {to}, but not in {from}"), entries: new.only_here(old).collect(), of: new },
    ];
    let with = |before: &'static str, after: &'static str| {
        let pairs = old.beside(new).filter(|(there, here)| there.ruled_out.is_none() || here.ruled_out.is_none());
        pairs
            .filter(move |(there, here)| (there.presence.word(), here.presence.word()) == (before, after))
            .map(|(_, here)| here)
    };
    let mut rest = String::new();
    for (heading, before, after) in [
        ("In both".to_owned(), "present", "present"),
        (format!("Possible in both, but with evidence only in {to}"), "unknown", "present"),
        (format!("Possible in both, but with evidence only in {from}"), "present", "unknown"),
        (format!("Not in {from}, and unknown in {to}"), "absent", "unknown"),
        (format!("Not in {to}, and unknown in {from}"), "unknown", "absent"),
        ("Unknown in both".to_owned(), "unknown", "unknown"),
    ] {
        rest += &names(&heading, with(before, after), is_brief);
    }
    let mut changes = String::new();
    if !is_brief {
        for shipped in Shipped::all() {
            let variants = (shipped.variants)();
            let [before, after] = [from, to].map(|release| closest(shipped.name, variants, release));
            if let Some((before, after)) = before.zip(after).filter(|(before, after)| before.name != after.name) {
                changes += &paragraph(&format!("{}, in {from}: {}", shipped.name, before.summary));
                changes += &paragraph(&format!("{}, in {to}: {}", shipped.name, after.summary));
            }
        }
    }
    let differences = from.differences(to);
    for change in
        release_table().changes.iter().filter(|one| !is_brief && differences.iter().any(|row| row.id == one.id))
    {
        let since = KafkaRelease::listing(change.first_releases());
        changes += &paragraph(&format!("{}, since {since}: {} ({}).", change.protocol, change.title, change.id));
    }
    (lists, if changes.is_empty() { rest } else { format!("{rest}Rules that change:\n{changes}") })
}

/// Nothing if there are no entries. A brief list has at most two lines.
fn names<'a>(heading: &str, entries: impl Iterator<Item = &'a Entry>, is_brief: bool) -> String {
    let mut names: Vec<_> = entries.map(|entry| entry.bug.name.to_owned()).collect();
    if is_brief && names.len() > BRIEF_NAMES + 1 {
        let more = names.split_off(BRIEF_NAMES).len();
        names.push(format!("and {more} more"));
    }
    if names.is_empty() { String::new() } else { format!("{heading}:\n{}", paragraph(&names.join(", "))) }
}

/// One line per bug, and at most `most` lines.
fn lines(entries: &[&Entry], of: &Assessment, most: usize) -> String {
    let shown = &entries[..if entries.len() > most { most - 1 } else { entries.len() }];
    let width = shown.iter().map(|entry| entry.bug.name.len()).max().unwrap_or(0);
    let mut out = String::new();
    for entry in shown {
        let is_partial = entry.bug.fixed_in.iter().any(|release| entry.is_partly_fixed_in(*release));
        let verb = if is_partial { "partly fixed" } else { "fixed" };
        let fixed = of.fixed_in(entry).map_or_default(|releases| format!("{verb} in {releases}: "));
        let line = format!("  {:width$}  {fixed}{}", entry.bug.name, entry.bug.impact);
        let _ = match line.get(..COLUMNS - 3) {
            Some(start) if line.len() > COLUMNS => {
                writeln!(out, "{}...", start.rsplit_once(' ').map_or(start, |(words, _)| words))
            }
            _ => writeln!(out, "{line}"),
        };
    }
    if shown.len() < entries.len() {
        let _ = writeln!(out, "  and {} less harmful ones", entries.len() - shown.len());
    }
    out
}

fn entry(entry: &Entry, of: &Assessment, given: &Given) -> String {
    let (mut facts, mut command) = (Vec::new(), String::new());
    if let Some(finding) = entry.finding() {
        let client = if finding.client { " It is in the Java client of this release." } else { "" };
        facts.push(format!("Impact: {}. Evidence: {}.{client}", entry.bug.impact, entry.presence.grounds()));
        facts.extend([bug::kind(finding), format!("Conditions: {}", finding.conditions)]);
        facts.extend(bug::at_kafka(finding));
        facts.extend(bug::symptoms(finding));
        facts.push(bug::workaround(finding));
        facts.extend(bug::feature(finding).map(|feature| format!("It needs {feature}.")));
    }
    if let Some(bug) = entry.fixed() {
        let advice = bug.advice.unwrap_or_default();
        let fixed = of.fixed_in(entry).unwrap_or_else(|| "no release".to_owned());
        facts.push(format!("Impact: {}. Fixed in {fixed}. {advice}", entry.bug.impact));
        facts.extend(bug.uncovered.map(str::to_owned));
        facts.extend(bug.unconfirmed.iter().map(|why| format!("The range of releases is not confirmed: {why}")));
        facts.extend(bug.is_withdrawn().then(|| "The model has only a planted bug that resembles it.".to_owned()));
        command = format!("  {} show {}\n", program(), of.counterexample(bug));
    }
    if entry.bug.status == Status::Limit {
        facts = bug::of_limit(entry.bug);
        command = format!("  {} show {}\n", program(), entry.bug.name);
    }
    facts.extend(of.upgrade_advice(entry));
    for (effect, heading, joint) in bug::CLAIMS {
        let checks: Vec<_> = entry.checks.iter().filter(|check| check.effect == effect).collect();
        let claims: Vec<_> = checks.iter().filter_map(|check| bug::claim(entry.bug, check.claim, effect)).collect();
        if !checks.is_empty() {
            let yours = if given.is_empty { String::new() } else { yours(&checks) };
            facts.push(format!("{heading} {}.{yours}", claims.join(joint)));
        }
    }
    let facts: String = facts.iter().map(|fact| paragraph(fact)).collect();
    format!("\n{}: {}\n{facts}{command}", entry.bug.name, entry.bug.title)
}

/// Sentences with the user's values for the settings that matter to a bug, and with the settings that are still unknown.
fn yours(checks: &[&Check]) -> String {
    let mut values: Vec<_> = checks.iter().flat_map(|check| &check.values).map(String::as_str).collect();
    let unknown = checks.iter().filter(|check| check.met.is_none() && check.effect != Effect::None);
    let mut unknown: Vec<_> = unknown.map(|check| check.setting).collect();
    values.dedup();
    unknown.dedup();
    let mut out = String::new();
    if !values.is_empty() {
        let is_rarer = checks.iter().any(|check| check.met == Some(true));
        let _ =
            write!(out, " You have {}{}.", values.join(", "), if is_rarer { ", so it is rarer for you" } else { "" });
    }
    if !unknown.is_empty() {
        let _ = write!(out, " Unknown: your {}.", unknown.join(" and "));
    }
    out
}

/// What was read, and what it rules out.
fn settings(assessments: &[Assessment], given: &Given, is_brief: bool) -> String {
    if given.is_empty {
        return String::new();
    }
    let is_gone =
        |at: usize| assessments.iter().all(|one| one.entries[at].is_absent() || one.entries[at].ruled_out.is_some());
    let mut ruled_out = IndexMap::new();
    for (at, entry) in assessments.iter().flat_map(|assessment| assessment.entries.iter().enumerate()) {
        if !entry.is_absent() && is_gone(at) {
            ruled_out.insert(entry.bug.name, entry);
        }
    }
    let mut by_reason: IndexMap<&str, Vec<&str>> = IndexMap::new();
    for entry in ruled_out.values() {
        by_reason.entry(entry.ruled_out.as_deref().unwrap_or_default()).or_default().push(entry.bug.name);
    }
    let mut out = format!("Ruled out by your settings: {}\n", ruled_out.len());
    if !is_brief {
        for (reason, names) in &by_reason {
            out += &paragraph(&format!("{}: you have {reason}", names.join(", ")));
        }
    }
    let is_inherited = |check: &Check| check.is_of_topics() && given.settings.has_topics();
    let deciding = || ruled_out.values().flat_map(|entry| Check::ruling_out(&entry.checks));
    if deciding().any(is_inherited) {
        out += &paragraph("This holds for the topics in your files. Kafka's internal topics are always compacted.");
    } else if deciding().any(|check| check.setting == "cleanup.policy") {
        out += &paragraph("This holds for your own topics. Kafka's internal topics are always compacted.");
    }
    let remaining = assessments.iter().flat_map(|one| &one.entries).filter(|entry| entry.applies());
    let undecided = remaining.flat_map(|entry| &entry.checks);
    let undecided = undecided.filter(|check| check.effect == Effect::RulesOut && check.needs_dynamic_values);
    let undecided: Vec<_> = undecided.map(|check| check.setting).collect::<IndexSet<_>>().into_iter().collect();
    if !undecided.is_empty() && !is_brief {
        out += &paragraph(&format!("Your files do not settle {}. {}", undecided.join(", "), actions::DYNAMIC_VALUES));
    }
    let files: Vec<_> = given.settings.files.iter().map(|(file, kinds)| format!("{file} ({kinds})")).collect();
    if !files.is_empty() && !is_brief {
        let _ = write!(out, "Settings read from:\n{}", paragraph(&files.join(", ")));
    }
    match given.settings.ignored {
        0 => out,
        1 => out + "Ignored 1 key, except to recognise a file or the cluster's mode.\n",
        count => format!("{out}Ignored {count} keys, except to recognise a file or the cluster's mode.\n"),
    }
}

/// What the settings and the models do not cover.
fn scope(assessment: &Assessment, is_brief: bool) -> String {
    let (release, missing, assumptions) = (assessment.release, assessment.not_modelled(), assessment.assumptions());
    let mut out = String::new();
    if !is_brief && assessment.unchecked_fixes().next().is_some() {
        let _ = writeln!(out, "Fixes in Kafka {release} that depend on settings that you did not give:");
        for Entry { bug: Bug { name, .. }, returns, .. } in assessment.unchecked_fixes() {
            out += &paragraph(&format!("The bug of {name} returns if {}.", returns.unknown.join(", or if ")));
        }
    }
    if is_brief {
        out += &names(&format!("Only partly fixed in {release}"), assessment.partial_fixes().map(|one| one.0), false);
    } else if assessment.partial_fixes().next().is_some() {
        let _ =
            writeln!(out, "Fixes in Kafka {release} that leave a known case open, which your settings may exclude:");
        for (Entry { bug: Bug { name, title, .. }, .. }, case) in assessment.partial_fixes() {
            out += &paragraph(&format!("{name}: {title}. {case}"));
        }
    }
    if !missing.is_empty() {
        let sentence = format!("Not modelled for Kafka {release}: {}.", missing.join(", "));
        let _ = writeln!(out, "{}", fencepost_fixtures::program::wrap(&sentence, COLUMNS).join("\n"));
    }
    if is_brief && !assumptions.is_empty() {
        let has_zookeeper = Mode::supports_zookeeper(release);
        let example = if has_zookeeper { ": ZooKeeper's controller is not modelled" } else { "" };
        let _ = writeln!(out, "The models make assumptions for {release}{example}.");
    } else if !assumptions.is_empty() {
        let _ = writeln!(out, "Assumptions for Kafka {release}:");
        out.extend(assumptions.iter().map(|(protocol, text)| paragraph(&format!("{protocol}: {text}"))));
    }
    out
}

/// One row per finding.
pub(crate) fn markdown() -> String {
    let mut out = "| Finding | Impact | Model | Classes | Cluster | Kind | Root cause |\n".to_owned()
        + &"| --- ".repeat(7)
        + "|\n";
    for finding @ Bug { title, impact, .. } in Bug::findings() {
        let alias = finding.alias.map_or_default(|alias| format!(" ({alias})"));
        let model = if finding.configuration.is_empty() { "" } else { "yes" };
        let (classes, scripted) = (finding.classes.join(", "), finding.scripted.join(", "));
        let scripted = (!scripted.is_empty()).then(|| format!("with a scripted controller: {scripted}"));
        let shown = runs(finding.name).filter(|(_, run)| run.bug == DemoResult::Present).map(|(ran, _)| ran);
        let shown: std::collections::BTreeSet<_> =
            shown.chain(finding.cluster.iter().filter_map(|name| KafkaRelease::named(name))).collect();
        let cluster =
            Some(shown.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")).filter(|all| !all.is_empty());
        let cluster = cluster.into_iter().chain(scripted).collect::<Vec<_>>().join("; ");
        let (page, kind, cause) = (finding.page_file(), finding.kind, finding.lead().root_cause);
        let _ = writeln!(
            out,
            "| [{title}]({page}){alias} | {impact} | {model} | {classes} | {cluster} | {kind} | `{cause}` |"
        );
    }
    out
}
