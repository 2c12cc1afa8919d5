//! Finds the bugs that some words refer to, or that a pasted log line is a symptom of.

use fencepost_bugs::{Bug, Status};

/// This share of a symptom's pairs of words must be in a log line that was cut off or reworded, in per cent.
const SIMILAR: usize = 70;
/// This many pairs are enough, however long the symptom is.
const ENOUGH_PAIRS: usize = 6;

pub struct Match {
    pub bug: &'static Bug,
    /// The symptom that matches. Without one, the words are in the bug's text.
    pub symptom: Option<&'static str>,
}

/// The best kind of match that some bug has: the text has a whole symptom, it resembles one, or it is in the bug's text.
pub fn search(text: &str) -> Vec<Match> {
    let query = words(text);
    let by_symptom = |fits: &dyn Fn(&str) -> bool| -> Vec<Match> {
        let mut all = Vec::new();
        for bug in Bug::all() {
            let fitting: Vec<_> = bug.symptoms.iter().copied().filter(|symptom| fits(symptom)).collect();
            all.extend(fitting.first().map(|symptom| (fitting.len(), Match { bug, symptom: Some(symptom) })));
        }
        // An excerpt of a log can have several symptoms of one finding.
        all.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
        all.into_iter().map(|(_, found)| found).collect()
    };
    let by_text = || {
        let wanted: Vec<_> = text.split_whitespace().map(str::to_lowercase).collect();
        let has_all = |bug: &&'static Bug| {
            let own = text_of(bug).to_lowercase();
            !wanted.is_empty() && wanted.iter().all(|word| own.contains(word))
        };
        Bug::all().filter(has_all).map(|bug| Match { bug, symptom: None }).collect::<Vec<_>>()
    };
    let whole = by_symptom(&|symptom| contains(&query, symptom));
    [whole, by_text(), by_symptom(&|symptom| resembles(&query, symptom))]
        .into_iter()
        .find(|matches| !matches.is_empty())
        .unwrap_or_default()
}

/// Numbers are left out, because they differ from run to run.
fn words(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| word.chars().any(char::is_alphabetic)).map(str::to_lowercase).collect()
}

/// The runs of words between a symptom's `...`.
fn parts(symptom: &str) -> impl Iterator<Item = Vec<String>> {
    symptom.split("...").map(words).filter(|part| !part.is_empty())
}

fn contains(mut query: &[String], symptom: &str) -> bool {
    parts(symptom).all(|part| {
        let found = query.windows(part.len()).position(|window| window == part);
        found.inspect(|at| query = &query[at + part.len()..]).is_some()
    })
}

fn resembles(query: &[String], symptom: &str) -> bool {
    let all: Vec<_> = parts(symptom).collect();
    let pairs: Vec<_> = all.iter().flat_map(|part| part.windows(2)).collect();
    let shared = pairs.iter().filter(|pair| query.windows(2).any(|own| own == **pair)).count();
    // An exporter spells a metric's name in its own way.
    let has_metric =
        symptom.rsplit_once("name=").is_some_and(|(_, metric)| query.concat().contains(&metric.to_lowercase()));
    let is_log_line = !symptom.contains("name=");
    has_metric
        || is_log_line
            && shared >= 3
            && (shared >= ENOUGH_PAIRS || 100 * shared >= SIMILAR * pairs.len().min(query.len() - 1))
}

fn text_of(bug: &Bug) -> String {
    // A known limit with a finding is found under that finding's name.
    if bug.attribution.finding.is_some() {
        return String::new();
    }
    let mut texts = vec![bug.name, bug.title, bug.impact];
    if bug.status == Status::Finding {
        texts.extend([bug.conditions, bug.cause, bug.root_cause, bug.actual, bug.upstream, bug.component]);
        texts.extend(bug.workaround.into_iter().chain(bug.introduced_by));
        texts.extend(bug.symptoms.iter().chain(&bug.related).chain(&bug.features));
    }
    texts.join("\n")
}
