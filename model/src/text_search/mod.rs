//! Finds the bugs that a pasted text refers to: a ticket, an exception, a log line, a setting, a release or some words.
//! `findings` and the index page both use it.
//!
//! | module | subject |
//! |---|---|
//! | `terms` | the words, ids and identifiers of a text |
//! | `index` | the index of any documents, and their ranking |

mod index;
mod terms;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use fencepost_bugs::names::is_id;
use fencepost_bugs::{Bug, KafkaRelease, Status};

pub(crate) use self::index::{Document, SearchIndex};
pub(crate) use self::terms::{identifiers, key};
use crate::route::{designs, kafka_bugs_named};
use crate::story::stories_of;

/// What a search without a result says.
pub(crate) const NO_MATCH: &str = "You can write its events as a story, and check whether they do harm";
pub(crate) const GUIDE: &str = "docs/guide/stories.md";

pub struct Match {
    pub bug: &'static Bug,
    /// The symptom that matches. Without one, the words are in the bug's text.
    pub symptom: Option<&'static str>,
}

/// The documents are those of [`Bug::all`], in that order.
pub(crate) static BUGS: LazyLock<SearchIndex> = LazyLock::new(|| {
    let stored = include_str!("../../data/results/identifiers.json");
    let in_runs: BTreeMap<String, String> = serde_json::from_str(stored).expect("the results are valid");
    let mut documents: Vec<_> = Bug::all().map(document).collect();
    for (bug, document) in Bug::all().zip(&mut documents) {
        document.texts.extend(in_runs.get(bug.name).cloned());
    }
    for row in designs().overview.values().flatten() {
        let named = kafka_bugs_named(&row.show);
        let number = Bug::all().position(|bug| Some(&bug) == named.first()).expect("the overview names known bugs");
        documents[number].titles.push(row.harm.clone());
    }
    SearchIndex::new(&documents)
});

fn document(bug: &'static Bug) -> Document {
    // A known limit with a finding is found under that finding's name.
    if bug.attribution.finding.is_some() {
        return Document::default();
    }
    let mut texts = vec![bug.impact, bug.mistake.unwrap_or_default()];
    texts.extend(bug.ruled_out_by.iter().chain(&bug.rarer_with).chain(&bug.despite));
    texts.extend(bug.return_conditions());
    if bug.status == Status::Finding {
        texts.extend([bug.conditions, bug.cause, bug.root_cause, bug.actual, bug.upstream, bug.component]);
        texts.push(bug.expected);
        texts.extend(bug.workaround.into_iter().chain(bug.introduced_by));
        texts.extend(bug.related.iter().chain(&bug.features));
    }
    let mut texts: Vec<_> = texts.into_iter().map(str::to_owned).collect();
    texts.extend(bug.changes.iter().map(|change| format!("{} PR-{}", change.tickets.join(" "), change.pull_request)));
    texts.extend(stories_of(bug).into_iter().map(|(_, title)| title.to_owned()));
    Document {
        names: bug.other_names().chain([bug.name]).map(str::to_owned).collect(),
        titles: vec![bug.title.to_owned()],
        texts,
        symptoms: bug.symptoms.clone(),
    }
}

/// The matching bugs, the best first.
pub fn search(text: &str) -> Vec<Match> {
    let bugs: Vec<_> = Bug::all().collect();
    BUGS.find(text).into_iter().map(|hit| Match { bug: bugs[hit.document], symptom: hit.symptom }).collect()
}

/// The id of the KIP, the Jira issue or the pull request that an address leads to.
pub(crate) fn ticket_at(address: &str) -> Option<String> {
    let address = address.trim();
    if !address.contains("://") || address.contains(char::is_whitespace) {
        return None;
    }
    let tokens = terms::parts_of_tokens(address);
    let mut ids = tokens.iter().flat_map(|parts| parts.windows(2)).map(|pair| pair.join("-").replace("pull", "pr"));
    ids.find(|id| is_id(id)).map(|id| id.to_uppercase())
}

/// Every patch release of every line, as far as fencepost knows them, in ascending order.
pub(crate) fn all_releases() -> Vec<KafkaRelease> {
    const BEYOND_ANY_PATCH: u32 = 99;
    let mut all = Vec::new();
    for line in KafkaRelease::lines() {
        let patch = |number: u32| KafkaRelease::named(&format!("{}.{number}", line.minor()));
        let last = patch(BEYOND_ANY_PATCH).and_then(KafkaRelease::unseen_after).unwrap_or(line);
        all.extend((0..BEYOND_ANY_PATCH).map_while(patch).take_while(|release| *release <= last));
    }
    all
}

/// The first release that a text names. "3.9" means 3.9.0.
pub(crate) fn release_in(text: &str) -> Option<KafkaRelease> {
    terms::tokens(text).find_map(|token| {
        let token = token.to_lowercase();
        let version = token.trim_prefix("kafka-").trim_prefix('v').trim_suffix(".x");
        if !version.contains('.') || !version.starts_with(|first: char| first.is_ascii_digit()) {
            return None;
        }
        all_releases().into_iter().find(|release| format!("{release}.").starts_with(&format!("{version}.")))
    })
}

/// A version that the text calls Kafka's, whether or not fencepost knows it.
pub(crate) fn version_after_kafka(text: &str) -> Option<String> {
    let tokens: Vec<_> = terms::tokens(text).collect();
    let is_version =
        |token: &str| token.contains('.') && token.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    let [_, version] =
        tokens.array_windows().find(|[name, version]| name.eq_ignore_ascii_case("kafka") && is_version(version))?;
    Some((*version).to_owned())
}
