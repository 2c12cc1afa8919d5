//! The rows of the index: one per bug, with the findings first and by rank. A row's names work in the search and as addresses.

use std::collections::HashMap;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use fencepost_bugs::names::normalized;
use fencepost_bugs::{Bug, Status};
use fencepost_registry::Registry;
use fencepost_registry::names::Name;
use fencepost_registry::shipped::Shipped;
use indexmap::IndexMap;
use serde::Serialize;

use super::catalogue::{Counterexample, Group};
use super::manual;
use super::own::OwnPages;
use crate::assessment::{Assessment, Given};
use crate::route::{self, Design, NamedBug, Proposal, bugs_named, designs};
use crate::text_search::{BUGS, Document, SearchIndex, all_releases, key};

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
    /// The name of its document in the search.
    found_as: String,
    /// The bug of the catalogue that it lists.
    #[serde(skip)]
    bug: Option<&'static Bug>,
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

/// The link that each name or title leads to, by its [`key`]. A counterexample's own name leads to its page.
pub(super) fn links(rows: &[IndexRow<'_>]) -> HashMap<String, String> {
    let mut names: Vec<_> = rows.iter().flat_map(|row| row.names.iter().map(move |name| (name, row))).collect();
    names.sort_by_key(|((_, rank), _)| *rank);
    let mut links = HashMap::new();
    for ((name, _), row) in names {
        let is_named = |one: &&&Counterexample| [&one.name, &one.slug, &one.title].iter().any(|own| key(own) == *name);
        let page = row.counterexamples.iter().find(is_named).map(|one| format!("{}.html", one.slug));
        links.entry(name.clone()).or_insert(page.unwrap_or_else(|| row.link.clone()));
    }
    links
}

/// Gives each row the releases that the filter lists it under.
pub(super) fn add_releases(rows: &mut [IndexRow<'_>]) {
    let all = all_releases();
    let assessed = releases_by_bug(&all);
    for row in rows {
        let listed = row.bug.and_then(|bug| assessed.get(bug.name)).cloned();
        let of_design = || row.counterexamples.first().map_or_default(|first| releases_of_design(first, &all));
        row.releases = listed.unwrap_or_else(of_design);
    }
}

/// What `web/search.js` needs, as JSON that a script element can hold. The bugs have the index of `findings`, and everything
/// else has a second one.
pub(super) fn search_data(rows: &[IndexRow<'_>], own: &OwnPages) -> String {
    let mut others = IndexMap::new();
    for (number, subject) in own.subjects.iter().enumerate() {
        let entries = subject.entries.iter().map(|entry| entry.title.clone());
        let texts = entries.chain(subject.file.clone()).chain([subject.design.clone()]).collect();
        others.insert(
            format!("subject:{number}"),
            Document { titles: vec![subject.title.clone()], texts, ..Document::default() },
        );
    }
    for run in own.plain.iter().filter(|run| run.standing.is_none()) {
        others.insert(format!("run:{}", run.slug), Document { titles: vec![run.title.clone()], ..Document::default() });
    }
    for row in rows.iter().filter(|row| row.bug.is_none()) {
        let mut document = Document::default();
        for one in &row.counterexamples {
            document.titles.push(one.title.clone());
            document.texts.extend([&one.name, &one.configuration, one.property].map(str::to_owned));
            document.texts.extend(one.cites.iter().cloned());
        }
        others.insert(row.found_as.clone(), document);
    }
    let (names, documents): (Vec<_>, Vec<_>) = others.into_iter().unzip();
    let bugs: Vec<_> = Bug::all().map(|bug| bug.name).collect();
    let releases: Vec<_> = all_releases().iter().map(ToString::to_string).collect();
    let indexes = ((&*BUGS, bugs), (SearchIndex::new(&documents), names));
    serde_json::json!({ "releases": releases, "indexes": indexes }).to_string().replace('<', "\\u003c")
}

/// `findings` are those that get a row. A `complete` index also lists the bugs of Kafka's history that no model shows.
pub(super) fn bugs<'a>(
    entries: &'a [Counterexample],
    findings: &[&'static Bug],
    complete: bool,
    registry: &Registry,
) -> Vec<IndexRow<'a>> {
    let mut by_bug = IndexMap::<&str, Vec<_>>::new();
    for entry in entries.iter().filter(|entry| entry.standing.is_none()) {
        by_bug.entry(&entry.bug).or_default().push(entry);
    }
    let mut all = Vec::new();
    for finding in findings {
        all.push(IndexRow {
            impact: Some(finding.impact),
            symptoms: &finding.symptoms,
            same_cause_as: finding.same_cause_as.map(|_| finding.lead().title),
            counts: finding.counts_as_bug(),
            bug: Some(finding),
            link: manual::link(finding),
            page: Some(manual::link(finding)),
            counterexamples: by_bug.shift_remove(finding.name).unwrap_or_default(),
            ..IndexRow::new(Group::Finding, finding.name, finding.title, finding.protocol)
        });
    }
    all.extend(by_bug.into_values().map(|counterexamples| {
        let first = counterexamples[0];
        IndexRow {
            impact: first.finding.map(|finding| finding.impact),
            symptoms: first.finding.map_or(&[], |finding| &finding.symptoms),
            bug: first.named.as_ref().map(|named| named.known),
            page: first.finding.map(manual::link),
            counterexamples,
            ..IndexRow::new(first.group, &first.name, &first.title, &first.protocol)
        }
    }));
    let has_no_model = |bug: &&'static _| complete && !findings.is_empty() && NamedBug::of(bug).is_none();
    all.extend(Bug::past().filter(has_no_model).map(|bug| IndexRow {
        impact: Some(bug.impact.trim_end_matches('.')),
        bug: Some(bug),
        link: format!("index.html#search={}", normalized(bug.name)),
        ..IndexRow::new(Group::History, bug.name, bug.title, bug.protocol)
    }));
    for bug in &mut all {
        bug.found_as = bug.bug.map_or_else(|| format!("row:{}", bug.name), |known| known.name.to_owned());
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
        let (impact, symptoms, same_cause_as, counts, found_as, bug, names, link, page, releases, counterexamples) =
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
            found_as,
            bug,
            names,
            link,
            page,
            releases,
            counterexamples,
        }
    }
}
