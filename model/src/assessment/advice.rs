//! The bugs that get a line in the short report: those that are common, and the losses that are not very rare. Each
//! line says what to do or what happens, and comes from the bug's data.

use std::fmt::Write;

use fencepost_bugs::Status;
use fencepost_bugs::{Bug, Likelihood, Takes};
use fencepost_bugs::{Harm, KafkaRelease};
use indexmap::IndexMap;

use super::{Assessment, Entry};
use crate::bugs::runs;
use crate::render::text::hanging;
use crate::settings::Effect;

/// In the order of the report.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Heading {
    AnyTime,
    Outage,
    Workaround,
    Unavoidable,
}

impl Heading {
    pub fn text(self) -> &'static str {
        match self {
            Self::AnyTime => "At any time",
            Self::Outage => "During an outage",
            Self::Workaround => "Other bugs with a workaround",
            Self::Unavoidable => "No complete workaround",
        }
    }
}

/// The advice for the bugs that the user may meet. Bugs with the same sentence share it.
pub fn report(assessment: &Assessment) -> String {
    let mut sections = IndexMap::<Heading, IndexMap<String, Vec<String>>>::new();
    for entry in likely(assessment) {
        let doubt = if entry.is_unknown() { " (unconfirmed in this release)" } else { "" };
        for (heading, text) in lines(entry.bug, assessment.release) {
            sections.entry(heading).or_default().entry(text).or_default().push(format!("{}{doubt}", entry.bug.name));
        }
    }
    sections.sort_keys();
    let mut out = String::new();
    for (heading, sentences) in sections {
        let _ = writeln!(out, "\n{}:", heading.text());
        out.extend(sentences.iter().map(|(text, names)| hanging("  - ", &format!("{text} [{}]", names.join(", ")))));
    }
    out
}

/// The numbers of losses and of known limits that the user may meet, and that have no line.
pub(super) fn omitted(assessment: &Assessment) -> (usize, usize) {
    let mut rest = likely(assessment);
    rest.retain(|entry| lines(entry.bug, assessment.release).is_empty());
    let losses = rest.iter().filter(|entry| entry.finding().is_some() && entry.bug.harm == Harm::Loss);
    let limits = rest.iter().filter(|entry| entry.applies() && entry.bug.status == Status::Limit);
    (losses.count(), limits.count())
}

/// The bugs that are not ruled out, by rank. The known limits come first, because no upgrade ends them. The bugs that
/// the user is not known to be exposed to come last.
fn likely(assessment: &Assessment) -> Vec<&Entry> {
    let mut entries: Vec<_> = assessment.entries.iter().filter(|entry| entry.applies() || entry.is_unknown()).collect();
    entries.sort_by_key(|entry| {
        let is_off = entry.checks.iter().any(|check| check.effect == Effect::RulesOut && check.is_met_by_default);
        (entry.bug.status != Status::Limit, entry.is_unknown(), is_off)
    });
    entries
}

fn lines(bug: &'static Bug, release: KafkaRelease) -> Vec<(Heading, String)> {
    match bug.status {
        Status::Finding if gets_a_line(bug) => of_finding(bug, release),
        // A listed limit needs only ordinary faults, so it is not very rare.
        Status::Limit if bug.harm == Harm::Loss => match bug.advice {
            Some(advice) => vec![(Heading::Outage, advice.to_owned())],
            None => vec![(Heading::Unavoidable, format!("{}.", bug.impact))],
        },
        // The advice to upgrade names the bugs of Kafka's history.
        Status::Finding | Status::Past | Status::Limit => Vec::new(),
    }
}

fn gets_a_line(finding: &Bug) -> bool {
    finding.likelihood == Likelihood::Common
        || (finding.harm == Harm::Loss && finding.likelihood != Likelihood::VeryRare)
}

/// Its sentences of advice, or else what happens, with its workaround unless that has failed on this line of Kafka.
pub fn of_finding(finding: &Bug, release: KafkaRelease) -> Vec<(Heading, String)> {
    let Bug { name, title, impact, .. } = finding;
    let sentences = [(Heading::AnyTime, finding.at_any_time), (Heading::Outage, finding.in_outage)];
    let sentences: Vec<_> =
        sentences.into_iter().filter_map(|(heading, text)| Some((heading, text?.to_owned()))).collect();
    if !sentences.is_empty() {
        return sentences;
    }
    let mut text = format!("{title}. Impact: {impact}.");
    if finding.client {
        text += " It is in the Java client.";
    }
    if finding.takes.contains(&Takes::AnUncleanElection) {
        text += " It takes an unclean election.";
    }
    let has_failed = runs(name).any(|(ran, run)| ran.shares_branch(release) && run.workaround == Some(false));
    vec![match finding.workaround.filter(|_| !has_failed) {
        Some(workaround) => (Heading::Workaround, format!("{text} {workaround}")),
        None => (Heading::Unavoidable, text),
    }]
}
