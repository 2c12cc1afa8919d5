//! A finding as an issue for Kafka's Jira, in Kafka's terms and without ours.

use std::fmt::Write;

use fencepost_bugs::Bug;
use fencepost_bugs::Harm;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::Kind;
use fencepost_bugs::history::release_table;

use crate::bugs::{DemoResult, Presence, in_words, lines, runs};
use crate::render::bug::{same_cause, seen, tested};
use crate::settings::{ASSUMPTION, Effect, Loss, exception};

pub(crate) fn report(finding: &'static Bug) -> String {
    let mut out = String::new();
    let (kind, priority) = match (finding.kind, finding.harm) {
        (Kind::Bug, Harm::Loss) if !finding.early_expiry => ("Bug", "Critical"),
        (Kind::Bug, Harm::Minor) => ("Bug", "Minor"),
        (Kind::Bug, _) => ("Bug", "Major"),
        _ => ("Improvement", "Minor"),
    };
    let _ = writeln!(out, "Summary: {}\nType: {kind}\nPriority: {priority}", finding.title);
    let _ = writeln!(out, "Component: {}\nAffects versions: {}", finding.component, versions(finding));
    out.extend(finding.introduced_by.map(|change| format!("Introduced by: {change}\n")));
    if !finding.related.is_empty() {
        let _ = writeln!(out, "Related: {}", finding.related.join(", "));
    }
    let mut section = |heading: &str, paragraphs: Vec<String>| {
        let _ = write!(out, "\n{}\n{}\n", escaped(heading), escaped(&paragraphs.join("\n\n")));
    };
    section("Description", vec![format!("{} Impact: {}.", finding.conditions, finding.impact)]);
    let steps: Vec<_> = finding.steps.iter().zip(1..).map(|(step, number)| format!("{number}. {step}")).collect();
    section("Steps to reproduce", vec![steps.join("\n")]);
    section("Expected result", vec![finding.expected.to_owned()]);
    let observed = finding.symptoms.iter().map(|symptom| format!("Observed: {}", seen(symptom)));
    section(
        "Actual result",
        vec![[finding.actual.to_owned()].into_iter().chain(observed).collect::<Vec<_>>().join("\n")],
    );
    let place = format!("The cause is in {}.", finding.root_cause);
    section(
        "Cause",
        [place.as_str(), finding.cause].iter().chain(&finding.analysis).map(|text| (*text).to_owned()).collect(),
    );
    let is_partner = |other: &&Bug| {
        let shares_cause = same_cause(finding).any(|same| same.name == other.name);
        shares_cause || finding.filed_with == Some(other.name) || other.filed_with == Some(finding.name)
    };
    for finding @ Bug { title, .. } in Bug::findings().filter(is_partner) {
        let texts = [finding.conditions, finding.actual, finding.cause].join(" ");
        section(&format!("Related case: {title}"), vec![texts]);
    }
    section("Proposed fix", fix(finding));
    section("Workaround", vec![workaround(finding)]);
    let _ = writeln!(out, "\nTest\n{}", test(finding));
    let at_apache = finding.earlier_reports();
    if !at_apache.is_empty() {
        let _ = writeln!(out, "\nEarlier reports, as of {}: {}", release_table().last_read.date, escaped(&at_apache));
    }
    out
}

/// A request to fix a bug on the lines that lack Kafka's own fix.
pub(crate) fn backport(bug: &Bug) -> String {
    let ran = |outcome| {
        let with_it = runs(bug.demo.unwrap_or_default()).filter(|(_, run)| run.bug == outcome);
        with_it.map(|(release, _)| release.to_string()).collect::<Vec<_>>().join(", ")
    };
    let affected = in_words(&lines().into_iter().filter(|line| bug.affects(*line)).collect::<Vec<_>>());
    format!(
        "Summary: Backport {} to {affected}\nType: Bug\nPriority: Critical\n\
         Affects versions: {} (reproduced); not reproduced on {}.\n\nDescription\n{}\n",
        bug.name,
        ran(DemoResult::Present),
        ran(DemoResult::Absent),
        escaped(&format!("{}.\n\n{}", bug.title, bug.backport_request.join("\n\n"))),
    )
}

/// Keeps Jira from reading the text as links, macros, tables, emphasis or emoticons.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for (at, letter) in text.char_indices() {
        let rest = &text[at + letter.len_utf8()..];
        let starts_word =
            !text[..at].ends_with(char::is_alphanumeric) && rest.starts_with(|next: char| !next.is_whitespace());
        let is_markup = match letter {
            '[' | ']' | '{' | '}' | '|' => true,
            '*' | '_' | '-' | '+' | '^' | '~' | '!' | '?' => starts_word,
            '(' => ["x)", "y)", "n)", "i)", "/)", "on)", "off)"].iter().any(|emoticon| rest.starts_with(emoticon)),
            _ => false,
        };
        out.extend(is_markup.then_some('\\').into_iter().chain([letter]));
    }
    out
}

/// The releases that were run, with the bug and without it.
fn versions(finding: &Bug) -> String {
    let listed = finding
        .classes
        .iter()
        .chain(&finding.cluster)
        .chain(&finding.scripted)
        .copied()
        .filter_map(KafkaRelease::named);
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
    let features = release_table().features.iter().filter(|feature| finding.features.contains(&feature.id.as_str()));
    match features.max_by_key(|feature| feature.since) {
        Some(feature) => format!("{text}. It needs {} ({}). Other releases were not run.", feature.title, feature.id),
        None => format!("{text}. Other releases were not run."),
    }
}

fn fix(finding: &Bug) -> Vec<String> {
    let mut texts = vec![finding.fix.to_owned()];
    match (finding.patch_review, finding.patch_withdrawn) {
        (Some(review), None) => texts.push(format!("The attached patch is a proposal for review. {review}")),
        (_, Some(reason)) => texts.push(format!("No patch is attached, because an attempt was withdrawn. {reason}")),
        (None, None) => {}
    }
    texts.extend(finding.patch_upstream.map(|need| format!("The change needs {need}.")));
    if finding.patch_withdrawn.is_none() {
        for other in finding.patch_needs.iter().filter_map(|name| Bug::named(name)) {
            texts.push(format!("The patch includes the fix for this problem, which it needs: {}.", other.title));
        }
    }
    vec![texts.join(" ")]
}

fn workaround(finding: &Bug) -> String {
    let Some(workaround) = finding.workaround else {
        let safe = finding.ruled_out_by.iter().filter(|condition| !Loss::is_permitted_by(condition));
        let sentences = safe.map(|condition| match exception(condition, Effect::RulesOut) {
            Some(command) => format!("It does not occur if {condition}, unless {command}."),
            None => format!("It does not occur if {condition}."),
        });
        let all = sentences.reduce(|all, one| format!("{all} {one}"));
        return all.map_or_else(|| "None is known.".to_owned(), |all| format!("{all} This assumes that {ASSUMPTION}."));
    };
    let risks = finding.workaround_sets_up.iter().filter_map(|name| Bug::named(name));
    let risks: Vec<_> = risks.map(|other| format!("\n- {}", other.title)).collect();
    let heading = if risks.is_empty() { "" } else { " It can lead to these other problems:" };
    format!("{workaround} {}{heading}{}", tested(finding, "a test"), risks.concat())
}

fn test(finding: &Bug) -> String {
    match finding.patch_test {
        Some(command) => {
            format!(
                "The attached unit test needs no cluster, and fails without a fix:\n{{noformat}}\n{command}\n{{noformat}}"
            )
        }
        None => "There is no unit test yet. Follow the steps above.".to_owned(),
    }
}

#[test]
fn markup_stays_text() {
    assert_eq!(escaped("[1,2] {a} __offsets *b* -1 f(x)"), r"\[1,2\] \{a\} \_\_offsets \*b* \-1 f\(x)");
    let plain = "read_committed on t-0, 2 * 3\n- Class#method (why?)";
    assert_eq!(escaped(plain), plain);
}
