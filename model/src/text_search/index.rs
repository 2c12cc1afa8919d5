//! An inverted index, and the ranking of its documents for a query.
//!
//! A gallery has no server, so its index page carries this data, and `explorer/web/search.js` repeats [`SearchIndex::find`].
//! A browser test compares the two.

use std::collections::BTreeMap;

use indexmap::IndexSet;
use serde::Serialize;

use super::terms::{self, COMMON, SHORTEST_STEM, SUFFIXES};

/// A log line that was cut off or reworded resembles a symptom if they share at least this many pairs of words,
const FEWEST_PAIRS: usize = 3;
/// and this many per cent of the pairs of the shorter one,
const SIMILAR: usize = 70;
/// or this many pairs, however long both are.
const ENOUGH_PAIRS: usize = 6;
/// A document that lacks some of the query's words needs this many per cent of the best score.
const NEAR_THE_BEST: u32 = 75;

/// One thing that can be found.
#[derive(Default)]
pub(crate) struct Document {
    /// Its names. Among equal matches, the document that has the query in its names or titles comes first.
    pub(crate) names: Vec<String>,
    pub(crate) titles: Vec<String>,
    pub(crate) texts: Vec<String>,
    /// Log lines with `...` for their variable parts, and metrics.
    pub(crate) symptoms: Vec<&'static str>,
}

#[derive(Serialize)]
pub(crate) struct SearchIndex {
    size: u32,
    /// The documents of each term: a word, a pair of words, `#` and an id, `@` and an identifier, or `^` and one of those if
    /// a name or a title has it.
    postings: BTreeMap<String, Vec<usize>>,
    symptoms: Vec<Symptom>,
    common: Vec<String>,
    suffixes: [&'static str; 9],
    limits: [usize; 5],
}

#[derive(Serialize)]
struct Symptom {
    document: usize,
    #[serde(skip)]
    text: &'static str,
    terms: IndexSet<String>,
}

pub(crate) struct Hit {
    pub(crate) document: usize,
    pub(crate) symptom: Option<&'static str>,
}

fn symptom_terms(symptom: &str) -> IndexSet<String> {
    // An exporter spells a metric in its own way, and keeps only the letters of its name.
    if let Some((_, metric)) = symptom.rsplit_once("name=") {
        return IndexSet::from([format!("@{}", terms::key(metric))]);
    }
    symptom.split("...").flat_map(|part| terms::pairs(&terms::words(part))).collect()
}

fn terms_of(text: &str) -> Vec<String> {
    let ids = terms::ids(text).into_iter().map(|id| format!("#{id}"));
    let identifiers = terms::identifiers(text).into_iter().flat_map(terms::keys_of_identifier);
    ids.chain(identifiers.map(|key| format!("@{key}"))).chain(terms::words(text)).collect()
}

/// Each exception with the words before "Exception". A title that says "log truncation" is about `LogTruncationException`.
fn exceptions(documents: &[Document]) -> BTreeMap<&str, Vec<String>> {
    let texts = documents.iter().flat_map(|document| &document.texts).filter(|text| text.contains("Exception"));
    let names = texts.flat_map(|text| terms::identifiers(text));
    let spelled = names.filter_map(|name| Some((name, terms::words(name.strip_suffix("Exception")?))));
    spelled.filter(|(_, words)| words.len() > 1).collect()
}

impl SearchIndex {
    pub(crate) fn new(documents: &[Document]) -> Self {
        let mut postings = BTreeMap::<_, Vec<_>>::new();
        let mut symptoms = Vec::new();
        let exceptions = exceptions(documents);
        for (number, document) in documents.iter().enumerate() {
            let mut own = IndexSet::new();
            for heading in document.names.iter().chain(&document.titles) {
                for term in terms_of(heading) {
                    own.insert(format!("^{term}"));
                    own.insert(term);
                }
                let words = terms::words(heading);
                for (name, spelled) in &exceptions {
                    if words.windows(spelled.len()).any(|run| run == spelled) {
                        own.extend(terms_of(name));
                    }
                }
                own.extend(terms::pairs(&words));
            }
            own.extend(document.texts.iter().flat_map(|text| terms_of(text)));
            for text in &document.symptoms {
                let symptom = Symptom { document: number, text, terms: symptom_terms(text) };
                own.extend(symptom.terms.iter().cloned());
                if !text.contains("name=") {
                    own.extend(terms_of(text));
                }
                symptoms.push(symptom);
            }
            for term in own {
                postings.entry(term).or_default().push(number);
            }
        }
        Self {
            size: documents.len().try_into().expect("the documents are few"),
            postings,
            symptoms,
            common: COMMON.split(' ').map(terms::stem).collect(),
            suffixes: SUFFIXES,
            limits: [SHORTEST_STEM, FEWEST_PAIRS, SIMILAR, ENOUGH_PAIRS, NEAR_THE_BEST as usize],
        }
    }

    /// The documents with the best kind of match that any has, the best first. The kinds are an id, a whole symptom, a
    /// similar one, an identifier, and more than half of the words.
    pub(crate) fn find(&self, query: &str) -> Vec<Hit> {
        let sequence = terms::words(query);
        let pairs: IndexSet<_> = terms::pairs(&sequence).into_iter().collect();
        let words = self.telling_words(&sequence);
        let ids = self.known_runs(query, '#');
        let identifiers = self.known_runs(query, '@');
        let all: IndexSet<_> = pairs.iter().chain(&words).chain(&ids).chain(&identifiers).cloned().collect();
        let scores = self.scores(&all);

        let shared = |symptom: &Symptom| symptom.terms.iter().filter(|term| all.contains(*term)).count();
        let is_whole = |symptom: &Symptom| shared(symptom) == symptom.terms.len().max(1);
        let is_similar = |symptom: &Symptom| {
            let count = shared(symptom);
            let shorter = symptom.terms.len().min(pairs.len());
            count >= ENOUGH_PAIRS || count >= FEWEST_PAIRS && 100 * count >= SIMILAR * shorter
        };
        let kinds = [
            self.with_any(&ids),
            self.with_symptom(&is_whole),
            self.with_symptom(&is_similar),
            self.with_any(&identifiers),
            self.with_most(&words, &scores),
        ];
        let mut hits = kinds.into_iter().find(|hits| !hits.is_empty()).unwrap_or_default();
        hits.sort_by_key(|hit| (u32::MAX - scores[hit.document], hit.document));
        hits.dedup_by_key(|hit| hit.document);
        hits
    }

    /// True if the query has nothing but common words and numbers, as "Kafka 4.3" has.
    pub(crate) fn is_blank(&self, query: &str) -> bool {
        let has_name = ['#', '@'].into_iter().any(|mark| !self.known_runs(query, mark).is_empty());
        !has_name && self.telling_words(&terms::words(query)).is_empty()
    }

    fn documents(&self, term: &str) -> &[usize] {
        self.postings.get(term).map_or(&[], Vec::as_slice)
    }

    /// The words that are not common. The last one may be unfinished, and then stands for its most frequent completion.
    fn telling_words(&self, sequence: &[String]) -> IndexSet<String> {
        let mut words: Vec<_> = sequence.iter().filter(|word| !self.common.contains(word)).cloned().collect();
        if let Some(last) = words.last_mut().filter(|last| self.documents(last).is_empty()) {
            let completions = self.postings.iter().filter(|(term, _)| term.starts_with(&*last) && !term.contains(' '));
            if let Some((term, _)) = completions.min_by_key(|(_, documents)| usize::MAX - documents.len()) {
                last.clone_from(term);
            }
        }
        words.into_iter().collect()
    }

    /// The longest runs of a token's parts that are terms with this mark. So a class is found behind its package.
    fn known_runs(&self, query: &str, mark: char) -> Vec<String> {
        const LONGEST: usize = 12;
        let mut found = Vec::new();
        for parts in terms::parts_of_tokens(query) {
            let mut rest = &parts[..];
            while !rest.is_empty() {
                let term = |length: usize| format!("{mark}{}", rest[..length].concat());
                let length = (1..=rest.len().min(LONGEST)).rfind(|length| self.postings.contains_key(&term(*length)));
                found.extend(length.map(term));
                rest = &rest[length.unwrap_or(1)..];
            }
        }
        found
    }

    /// A term weighs one more for each halving of the documents that have it. Whole numbers give equal ranks in a browser.
    fn scores(&self, query: &IndexSet<String>) -> Vec<u32> {
        let mut scores = vec![0; self.size as usize];
        for term in query.iter().flat_map(|term| [term.clone(), format!("^{term}")]) {
            let documents = self.documents(&term);
            for document in documents {
                scores[*document] += 1 + (self.size as usize / documents.len()).ilog2();
            }
        }
        scores
    }

    fn with_any(&self, terms: &[String]) -> Vec<Hit> {
        terms.iter().flat_map(|term| self.documents(term)).map(|&document| Hit { document, symptom: None }).collect()
    }

    fn with_symptom(&self, fits: &dyn Fn(&Symptom) -> bool) -> Vec<Hit> {
        let fitting = self.symptoms.iter().filter(|symptom| fits(symptom));
        fitting.map(|symptom| Hit { document: symptom.document, symptom: Some(symptom.text) }).collect()
    }

    fn with_most(&self, words: &IndexSet<String>, scores: &[u32]) -> Vec<Hit> {
        let mut counts = vec![0; scores.len()];
        for document in words.iter().flat_map(|word| self.documents(word)) {
            counts[*document] += 1;
        }
        let candidates: Vec<_> = (0..counts.len()).filter(|document| 2 * counts[*document] > words.len()).collect();
        let best = candidates.iter().map(|document| scores[*document]).max().unwrap_or_default();
        let is_shown =
            |document: &usize| counts[*document] == words.len() || 100 * scores[*document] >= NEAR_THE_BEST * best;
        candidates.into_iter().filter(is_shown).map(|document| Hit { document, symptom: None }).collect()
    }
}
