//! The rows of the index: one per bug, with the findings first and by rank.

use fencepost_core::findings::Finding;
use fencepost_core::registry::Registry;
use fencepost_core::registry::names::Name;
use fencepost_core::registry::shipped::Shipped;
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::history;
use indexmap::IndexMap;
use serde::Serialize;

use super::catalogue::{Counterexample, Group};
use super::manual;
use crate::bugs::Presence;
use crate::route::{self, Design, bugs_named, designs};

#[derive(Serialize)]
pub(super) struct Bug<'a> {
    group: Group,
    name: &'a str,
    title: &'a str,
    protocol: &'a str,
    impact: Option<&'a str>,
    symptoms: &'a [&'a str],
    /// The title of the finding under which it is listed.
    same_cause_as: Option<&'a str>,
    /// True if the count of bugs includes it.
    counts: bool,
    /// Further text for the search.
    words: String,
    /// The link to the finding's page.
    page: Option<String>,
    releases: Vec<String>,
    /// The first one is the row's main link. A finding that no model shows has none.
    counterexamples: Vec<&'a Counterexample>,
}

/// A row of the overview that `check` prints.
#[derive(Serialize)]
pub(super) struct Summary<'a> {
    fix: &'a str,
    releases: String,
    harm: &'a str,
    show: &'a str,
    slug: &'a str,
}

/// Each protocol's question, with those of its rows that have a page.
pub(super) fn overview<'a>(entries: &'a [Counterexample], registry: &Registry) -> Vec<(&'a str, Vec<Summary<'a>>)> {
    let row = |Design { harm, show, .. }: &'a Design| {
        let bug = *bugs_named(show, registry).first()?;
        let (name, (releases, fix)) = (bug.name(), route::releases_and_fix(bug));
        let page = entries.iter().find(|entry| entry.name == name)?;
        Some(Summary { fix, releases, harm, show, slug: &page.slug })
    };
    let all = designs()
        .overview
        .iter()
        .map(|(question, rows)| (question.as_str(), rows.iter().filter_map(row).collect::<Vec<_>>()));
    all.filter(|(_, rows)| !rows.is_empty()).collect()
}

/// Keeps a bug with one page in the overview, and any other in the table.
pub(super) fn list_once(overview: &mut Vec<(&str, Vec<Summary<'_>>)>, bugs: &mut Vec<Bug<'_>>) {
    for (_, rows) in overview.iter_mut() {
        rows.retain(|row| {
            let own = bugs.iter().position(|bug| matches!(bug.counterexamples[..], [only] if only.slug == row.slug));
            own.map(|index| bugs.remove(index)).is_some()
        });
    }
    overview.retain(|(_, rows)| !rows.is_empty());
}

/// The choices of the filter, the latest first.
pub(super) fn releases() -> Vec<KafkaRelease> {
    let seen = Finding::all().flat_map(|finding| finding.classes.iter().chain(finding.cluster));
    let mut all: Vec<_> = seen.filter_map(|name| KafkaRelease::named(name)).chain(KafkaRelease::lines()).collect();
    all.extend(&history().replayed);
    all.sort_unstable_by(|one, other| other.cmp(one));
    all.dedup();
    all
}

/// The releases under which the filter lists a finding.
fn releases_of(finding: &Finding, all: &[KafkaRelease]) -> Vec<String> {
    let is_absent = |release| matches!(Presence::recorded(finding, release), Presence::Absent(..));
    all.iter()
        .filter(|release| finding.can_be_in(**release) && !is_absent(**release))
        .map(ToString::to_string)
        .collect()
}

/// The releases that a design stands for. A mutant has those of the Kafka bug that it models.
fn releases_of_design(entry: &Counterexample, all: &[KafkaRelease]) -> Vec<String> {
    if let Some(bug) = entry.kafka_bug {
        return all.iter().filter(|release| bug.is_played_in(**release)).map(ToString::to_string).collect();
    }
    let name = Name::of(entry.configuration.split(':').next().unwrap_or_default());
    let variants = Shipped::named(entry.subject.model()).map(|shipped| (shipped.variants)()).unwrap_or_default();
    let is_in = |release: KafkaRelease| match name.mutant {
        Some(mutant) => release.bugs().any(|bug| {
            bug.protocol == entry.subject.model() && bug.mutant.as_deref() == Some(mutant) && !bug.is_withdrawn()
        }),
        None => variants.iter().any(|variant| variant.name == name.variant && release.is_in(variant.kafka)),
    };
    all.iter().filter(|release| is_in(**release)).map(ToString::to_string).collect()
}

/// `findings` are those that get a row.
pub(super) fn bugs<'a>(entries: &'a [Counterexample], findings: &[&'static Finding]) -> Vec<Bug<'a>> {
    let releases = releases();
    let mut by_bug = IndexMap::<&str, Vec<_>>::new();
    for entry in entries {
        by_bug.entry(&entry.bug).or_default().push(entry);
    }
    let mut all = Vec::new();
    for finding in findings {
        let words = [
            finding.alias.unwrap_or_default(),
            finding.jira.unwrap_or_default(),
            finding.demo.unwrap_or_default(),
            finding.cause,
            finding.conditions,
            finding.actual,
        ];
        all.push(Bug {
            group: Group::Finding,
            name: finding.name,
            title: finding.title,
            protocol: finding.protocol,
            impact: Some(finding.impact),
            symptoms: finding.symptoms,
            same_cause_as: finding.same_cause_as.map(|_| finding.lead().title),
            counts: finding.counts_as_bug(),
            words: [&words, finding.related].concat().join(" "),
            page: Some(manual::link(finding)),
            releases: releases_of(finding, &releases),
            counterexamples: by_bug.shift_remove(finding.name).unwrap_or_default(),
        });
    }
    all.extend(by_bug.into_values().map(|counterexamples| {
        let first = counterexamples[0];
        Bug {
            group: first.group,
            name: &first.name,
            title: &first.title,
            protocol: &first.protocol,
            impact: first.finding.map(|finding| finding.impact),
            symptoms: first.finding.map_or(&[], |finding| finding.symptoms),
            same_cause_as: None,
            counts: false,
            words: String::new(),
            page: first.finding.map(manual::link),
            releases: releases_of_design(first, &releases),
            counterexamples,
        }
    }));
    all
}
