//! The rows of the index: one per bug, with the findings first and by rank. A row's names work in the search and as addresses.

use std::collections::HashMap;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use fencepost_bugs::names::normalized;
use fencepost_bugs::{Bug, Status};
use fencepost_registry::Registry;
use fencepost_registry::names::Name;
use fencepost_registry::shipped::Shipped;
use indexmap::{IndexMap, IndexSet};
use serde::Serialize;

use super::catalogue::{Counterexample, Group};
use super::manual;
use crate::assessment::{Assessment, Given};
use crate::route::{self, Design, NamedBug, Proposal, bugs_named, designs};

/// The ranks of a row's names. A name that several rows share means the one with the lowest rank, as it does in the
/// commands. A finding's aliases come after an own name, by the finding's rank.
const OWN_NAME: usize = 0;
const PAST_BUGS_ALIAS: usize = 1_000;
const TITLE: usize = 2_000;

#[derive(Serialize)]
pub(super) struct IndexRow<'a> {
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
    /// The [`key`] of each name and title, with its rank.
    names: Vec<(String, usize)>,
    /// Where the title leads.
    link: String,
    /// The link to the finding's page.
    page: Option<String>,
    releases: Vec<String>,
    /// The first one is the row's main link. A bug that no model shows has none.
    counterexamples: Vec<&'a Counterexample>,
}

/// A row of the overview that `check` prints.
#[derive(Serialize)]
pub(super) struct Summary<'a> {
    fix: String,
    releases: String,
    harm: &'a str,
    show: &'a str,
    slug: &'a str,
}

/// Each protocol's question, with those of its rows that have a page.
pub(super) fn overview<'a>(entries: &'a [Counterexample], registry: &Registry) -> Vec<(&'a str, Vec<Summary<'a>>)> {
    let row = |Design { harm, show, .. }: &'a Design| {
        let bug = *bugs_named(show, registry).first()?;
        let (name, (releases, fix)) = (bug.name, route::releases_and_fix(bug));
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
pub(super) fn list_once(overview: &mut Vec<(&str, Vec<Summary<'_>>)>, bugs: &mut Vec<IndexRow<'_>>) {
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
    let seen = Bug::findings().flat_map(|finding| finding.classes.iter().chain(&finding.cluster));
    let mut all: Vec<_> = seen.filter_map(|name| KafkaRelease::named(name)).chain(KafkaRelease::lines()).collect();
    all.extend(&release_table().replayed);
    all.sort_unstable_by(|one, other| other.cmp(one));
    all.dedup();
    all
}

/// The releases in which `findings --release` lists each bug that it reports.
fn releases_by_bug(all: &[KafkaRelease]) -> HashMap<&'static str, Vec<String>> {
    let mut by_bug = HashMap::<_, Vec<_>>::new();
    for release in all {
        for entry in Assessment::new([*release; 2], &Given::default(), &|_| true).entries {
            by_bug.entry(entry.bug.name).or_default().extend((!entry.is_absent()).then(|| release.to_string()));
        }
    }
    by_bug
}

/// The errors, requests and settings that a bug's run names, since users search for what they see.
fn identifiers(entry: &Counterexample, registry: &Registry) -> String {
    let timeline = entry.shown(registry).ok().and_then(|run| run.instance.timeline(&run.path));
    let texts = timeline.iter().flat_map(|timeline| &timeline.frames).flat_map(|frame| {
        let events = frame.scene.events.iter().map(|event| &event.text);
        [&frame.action].into_iter().chain(&frame.scene.action).chain(events)
    });
    let words = texts.flat_map(|text| text.split(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter)));
    let is_identifier = |word: &&str| word.chars().skip(1).any(|letter| letter.is_uppercase() || "._".contains(letter));
    let unique: IndexSet<_> = words.map(|word| word.trim_end_matches('.')).filter(is_identifier).collect();
    Vec::from_iter(unique).join(" ")
}

/// The settings that a bug depends on, or that people expect it to.
fn settings(bug: &Bug) -> impl Iterator<Item = &'static str> {
    bug.ruled_out_by.iter().chain(&bug.rarer_with).chain(&bug.despite).copied().chain(bug.return_conditions())
}

/// The releases that a design stands for. A mutant has those of the Kafka bug that it models.
fn releases_of_design(entry: &Counterexample, all: &[KafkaRelease]) -> Vec<String> {
    if let Some(bug) = entry.kafka_bug {
        return all.iter().filter(|release| bug.is_played_in(**release)).map(ToString::to_string).collect();
    }
    let name = Name::of(entry.configuration.split(':').next().unwrap_or_default());
    let variants = Shipped::named(entry.instance.model()).map_or_default(|shipped| (shipped.variants)());
    let is_in = |release: KafkaRelease| match name.mutant {
        Some(mutant) => release
            .bugs()
            .any(|bug| bug.protocol == entry.instance.model() && bug.mutant == Some(mutant) && !bug.is_withdrawn()),
        None => variants.iter().any(|variant| variant.name == name.variant && release.is_in(variant.kafka)),
    };
    all.iter().filter(|release| is_in(**release)).map(ToString::to_string).collect()
}

/// The form in which names and titles are compared: without letter case, spaces and punctuation. The page's script has
/// the same rule.
pub(super) fn key(name: &str) -> String {
    name.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// The link of the row with this name or title, or that of its counterexample with this name.
pub(super) fn link_named(name: &str, bugs: &[IndexRow<'_>]) -> Option<String> {
    let wanted = key(name);
    let names = bugs.iter().flat_map(|bug| bug.names.iter().map(move |(own, rank)| (own, rank, bug)));
    let (.., bug) = names.filter(|(own, ..)| **own == wanted).min_by_key(|(_, rank, _)| **rank)?;
    let is_named = |one: &&&Counterexample| [&one.name, &one.slug, &one.title].iter().any(|own| key(own) == wanted);
    Some(bug.counterexamples.iter().find(is_named).map_or_else(|| bug.link.clone(), |one| format!("{}.html", one.slug)))
}

/// `findings` are those that get a row. A `complete` index also lists the bugs of Kafka's history that no model shows.
pub(super) fn bugs<'a>(
    entries: &'a [Counterexample],
    findings: &[&'static Bug],
    complete: bool,
    registry: &Registry,
) -> Vec<IndexRow<'a>> {
    // Only a complete index has the filter.
    let releases = if complete { releases() } else { Vec::new() };
    let assessed = releases_by_bug(&releases);
    let mut by_bug = IndexMap::<&str, Vec<_>>::new();
    for entry in entries.iter().filter(|entry| entry.standing.is_none()) {
        by_bug.entry(&entry.bug).or_default().push(entry);
    }
    let mut all = Vec::new();
    for finding in findings {
        let words = [finding.cause, finding.conditions, finding.actual]
            .into_iter()
            .chain(finding.other_names())
            .chain(settings(finding));
        all.push(IndexRow {
            impact: Some(finding.impact),
            symptoms: &finding.symptoms,
            same_cause_as: finding.same_cause_as.map(|_| finding.lead().title),
            counts: finding.counts_as_bug(),
            words: words.chain(finding.related.iter().copied()).collect::<Vec<_>>().join(" "),
            link: manual::link(finding),
            page: Some(manual::link(finding)),
            releases: assessed.get(finding.name).cloned().unwrap_or_default(),
            counterexamples: by_bug.shift_remove(finding.name).unwrap_or_default(),
            ..IndexRow::new(Group::Finding, finding.name, finding.title, finding.protocol)
        });
    }
    all.extend(by_bug.into_values().map(|counterexamples| {
        let first = counterexamples[0];
        let bug = first.named.as_ref().map(|named| named.known);
        let words = match bug {
            Some(bug) if complete => {
                let texts = [bug.impact, bug.mistake.unwrap_or_default()].into_iter().chain(settings(bug));
                format!("{} {}", texts.collect::<Vec<_>>().join(" "), identifiers(first, registry))
            }
            _ => String::new(),
        };
        let listed_in = bug.and_then(|bug| assessed.get(bug.name)).cloned();
        IndexRow {
            impact: first.finding.map(|finding| finding.impact),
            symptoms: first.finding.map_or(&[], |finding| &finding.symptoms),
            words,
            page: first.finding.map(manual::link),
            releases: listed_in.unwrap_or_else(|| releases_of_design(first, &releases)),
            counterexamples,
            ..IndexRow::new(first.group, &first.name, &first.title, &first.protocol)
        }
    }));
    let has_no_model = |bug: &&'static _| complete && !findings.is_empty() && NamedBug::of(bug).is_none();
    all.extend(Bug::past().filter(has_no_model).map(|bug| IndexRow {
        impact: Some(bug.impact.trim_end_matches('.')),
        words: bug.names.iter().copied().chain(settings(bug)).collect::<Vec<_>>().join(" "),
        link: format!("index.html#search={}", normalized(bug.name)),
        releases: assessed.get(bug.name).cloned().unwrap_or_default(),
        ..IndexRow::new(Group::History, bug.name, bug.title, bug.protocol)
    }));
    for bug in &mut all {
        if let Some(first) = bug.counterexamples.first() {
            bug.link = format!("{}.html", first.slug);
        }
    }
    if complete {
        add_names(&mut all, registry);
    }
    all
}

fn add_names(bugs: &mut [IndexRow<'_>], registry: &Registry) {
    let mut names = IndexMap::<&str, Vec<(&str, usize)>>::new();
    for known in Bug::all() {
        let mut own = vec![(known.name, OWN_NAME), (known.cause_name(), OWN_NAME), (known.title, TITLE)];
        let mut row = known.name;
        match known.status {
            Status::Finding => {
                own.extend(known.other_names().map(|name| (name, 1 + usize::from(known.rank))));
            }
            Status::Past => own.extend(known.other_names().map(|name| (name, PAST_BUGS_ALIAS))),
            Status::Limit => row = known.attribution.finding.unwrap_or(row),
        }
        names.entry(row).or_default().extend(own);
    }
    for Design { harm, show, .. } in designs().overview.values().flatten() {
        if let Some(bug) = bugs_named(show, registry).first() {
            names.entry(bug.name).or_default().push((harm, TITLE));
        }
    }
    let proposed: Vec<_> =
        Proposal::names().filter_map(|(name, ours)| Some((name, Proposal::named(ours)?.1))).collect();
    for bug in bugs {
        let mut own = names.get(bug.name).cloned().unwrap_or_default();
        bug.words.extend(own.iter().flat_map(|(name, _)| [" ", name]));
        own.push((bug.title, TITLE));
        for one in &bug.counterexamples {
            own.extend([&one.name, &one.slug, &one.title].map(|name| (name.as_str(), TITLE)));
            let designs = proposed.iter().filter(|(_, design)| design.configuration == one.configuration);
            own.extend(designs.map(|(name, _)| (*name, TITLE)));
        }
        bug.names = own.into_iter().map(|(name, rank)| (key(name), rank)).collect();
        bug.names.sort();
        bug.names.dedup_by(|later, first| later.0 == first.0);
    }
}

impl<'a> IndexRow<'a> {
    fn new(group: Group, name: &'a str, title: &'a str, protocol: &'a str) -> Self {
        let (impact, symptoms, same_cause_as, counts, words, names, link, page, releases, counterexamples) =
            Default::default();
        Self {
            group,
            name,
            title,
            protocol,
            impact,
            symptoms,
            same_cause_as,
            counts,
            words,
            names,
            link,
            page,
            releases,
            counterexamples,
        }
    }
}
