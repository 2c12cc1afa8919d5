//! A finding as an issue for Kafka's Jira, in Kafka's terms and without ours.

use std::fmt::Write;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::history;

use crate::bugs::{Known, Presence, runs};
use crate::findings::Finding;
use crate::render::bug::{same_cause, seen, tested};

pub(super) fn report(finding: &'static Finding) -> String {
    let notes = &finding.notes;
    let mut out = String::new();
    if notes.private {
        out += "PRIVATE: one client can harm other tenants. Send this to security@kafka.apache.org, and do not file it in public.\n\n";
    }
    let (kind, priority) = match (notes.kind, notes.harm) {
        ("bug", "loss") => ("Bug", "Critical"),
        ("bug", "minor") => ("Bug", "Minor"),
        ("bug", _) => ("Bug", "Major"),
        _ => ("Improvement", "Minor"),
    };
    let _ = writeln!(out, "Summary: {}\nType: {kind}\nPriority: {priority}", finding.title);
    let _ = writeln!(out, "Component: {}\nAffects versions: {}", notes.component, versions(finding));
    out.extend(notes.introduced_by.map(|change| format!("Introduced by: {change}\n")));
    if !notes.related.is_empty() {
        let _ = writeln!(out, "Related: {}", notes.related.join(", "));
    }
    let mut section = |heading: &str, paragraphs: Vec<String>| {
        let _ = write!(out, "\n{heading}\n{}\n", paragraphs.join("\n\n"));
    };
    section("Description", vec![format!("{} Impact: {}.", notes.conditions, finding.impact)]);
    let steps: Vec<_> = notes.steps.iter().zip(1..).map(|(step, number)| format!("{number}. {step}")).collect();
    section("Steps to reproduce", vec![steps.join("\n")]);
    section("Expected result", vec![notes.expected.to_owned()]);
    let observed = notes.symptoms.iter().map(|symptom| format!("Observed: {}", seen(symptom)));
    section(
        "Actual result",
        vec![[notes.actual.to_owned()].into_iter().chain(observed).collect::<Vec<_>>().join("\n")],
    );
    section("Cause", [notes.cause].iter().chain(notes.analysis).map(|text| (*text).to_owned()).collect());
    let is_partner = |other: &&Finding| {
        let shares_cause = same_cause(finding).any(|same| same.name == other.name);
        other.name != finding.name && (shares_cause || notes.filing.is_some() && other.notes.filing == notes.filing)
    };
    for Finding { title, notes, .. } in Finding::all().filter(is_partner) {
        let texts = [notes.conditions, notes.actual, notes.cause].join(" ");
        section(&format!("Related case: {title}"), vec![texts]);
    }
    section("Proposed fix", fix(finding));
    section("Workaround", vec![workaround(finding)]);
    section("Test", vec![test(finding)]);
    let _ = writeln!(out, "\nEarlier reports, as of {}: {}", notes.searched, notes.upstream);
    out
}

/// The releases that were run, with the bug and without it.
fn versions(finding: &Finding) -> String {
    let notes = &finding.notes;
    let listed = [notes.classes, notes.cluster, notes.scripted].concat().into_iter().filter_map(KafkaRelease::named);
    let mut ran: Vec<_> = listed.chain(runs(finding.name).map(|(ran, _)| ran)).collect();
    ran.sort_unstable();
    ran.dedup();
    let with = |word: &str| {
        let releases = ran.iter().filter(|release| Presence::recorded(finding, **release).word() == word);
        releases.map(ToString::to_string).collect::<Vec<_>>().join(", ")
    };
    let mut text = format!("{} (reproduced)", with("present"));
    if !with("absent").is_empty() {
        let _ = write!(text, "; not reproduced on {}", with("absent"));
    }
    let features = history().features.iter().filter(|feature| notes.features.contains(&feature.id.as_str()));
    match features.max_by_key(|feature| feature.since) {
        Some(feature) => format!("{text}. It needs {} ({}). Other releases were not run.", feature.title, feature.id),
        None => format!("{text}. Other releases were not run."),
    }
}

fn fix(Finding { notes, .. }: &Finding) -> Vec<String> {
    let mut texts = vec![notes.fix.to_owned()];
    match (notes.patch, notes.patch_withdrawn) {
        (Some(_), None) => texts.push("A patch is attached.".to_owned()),
        (_, Some(reason)) => texts.push(format!("No patch is attached, because an attempt was withdrawn. {reason}")),
        (None, None) => {}
    }
    texts.extend(notes.patch_upstream.map(|need| format!("The change needs {need}.")));
    if notes.patch_withdrawn.is_none() {
        for other in notes.patch_needs.iter().filter_map(|name| Known::named(name)) {
            texts.push(format!("The patch includes the fix for this problem, which it needs: {}.", other.title()));
        }
    }
    vec![texts.join(" ")]
}

fn workaround(finding: &Finding) -> String {
    let Some(workaround) = finding.notes.workaround else { return "None is known.".to_owned() };
    let risks = finding.notes.workaround_sets_up.iter().filter_map(|name| Known::named(name));
    let risks: Vec<_> = risks.map(|other| format!("\n- {}", other.title())).collect();
    let heading = if risks.is_empty() { "" } else { " It can lead to these other problems:" };
    format!("{workaround} {}{heading}{}", tested(finding), risks.concat())
}

fn test(Finding { notes, .. }: &Finding) -> String {
    match notes.patch_test {
        Some(command) => {
            format!("The attached unit test needs no cluster, and fails without the fix:\n\n    {command}")
        }
        None => "There is no unit test yet. Follow the steps above.".to_owned(),
    }
}
