//! The ways in which a test has failed, and where it showed each. An expectation list accepts only those.
//!
//! An *occurrence* is written as `PLACE=DIGEST`. The place is a history's name or a trace's step, and the digest covers
//! all wrong responses with that harm. Expectation lists store all of this, so nothing here may be reworded.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};

/// Stands for every history, or for every digest.
pub(crate) const ANY_HISTORY: &str = "any";
/// How many places a message names for one harm.
const PLACES_SHOWN: usize = 5;

/// A checksum of a sequence of wrong responses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digest(u32);

impl Digest {
    /// The digest of no response.
    pub(crate) const NONE: Self = Self(0);

    #[must_use]
    pub(crate) fn with(self, response: &str) -> Self {
        Self(crc32c::crc32c_append(self.0, response.as_bytes()))
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:08x}", self.0)
    }
}

/// The occurrences of each harm, separated by spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Harms(pub BTreeMap<String, String>);

/// The name of a seed's history: the seed for its first, and `SEED.N` for each further one.
pub(crate) fn history_name(seed: u64, index: usize) -> String {
    if index == 0 { seed.to_string() } else { format!("{seed}.{index}") }
}

fn is_place(word: &str) -> bool {
    let (seed, index) = word.split_once('.').unwrap_or((word, "0"));
    match (seed.parse(), index.parse()) {
        (Ok(seed), Ok(index)) => history_name(seed, index) == word,
        _ => is_planned_history(word),
    }
}

/// The histories that every run plays have names such as `kip-101-crash`.
fn is_planned_history(word: &str) -> bool {
    let is_name = word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    is_name && word.contains('-') && word.starts_with(char::is_lowercase)
}

fn is_digest(word: &str) -> bool {
    u32::from_str_radix(word, 16).is_ok_and(|digest| Digest(digest).to_string() == word)
}

fn is_occurrence(word: &str) -> bool {
    match word.split_once('=') {
        Some((place, digest)) => is_place(place) && (digest == ANY_HISTORY || is_digest(digest)),
        None => word == ANY_HISTORY || is_place(word),
    }
}

fn key(harm: &str, bug: Option<&str>) -> String {
    bug.map_or_else(|| harm.to_owned(), |bug| format!("{harm} ({bug})"))
}

fn place_of(occurrence: &str) -> &str {
    occurrence.split_once('=').map_or(occurrence, |(place, _)| place)
}

impl Harms {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Refuses a word that is no occurrence, because the list would silently not accept the intended one.
    pub fn checked(self) -> Result<Self, String> {
        if let Some((harm, word)) = self.occurrences().find(|(_, word)| !is_occurrence(word)) {
            return Err(format!(
                "harms: `{word}` names no history or step, in \"{harm}\". Separate words such as `3=0a1b2c3d` and `3.1={ANY_HISTORY}` by spaces, or write `{ANY_HISTORY}`"
            ));
        }
        Ok(self)
    }

    /// `bug` is the Kafka bug that has this harm and this cause. Responses that vary between runs have no `digest`.
    pub(crate) fn add(&mut self, harm: &str, bug: Option<&str>, place: &str, digest: Option<Digest>) {
        let occurrence = match digest {
            _ if place == ANY_HISTORY => ANY_HISTORY.to_owned(),
            Some(digest) => format!("{place}={digest}"),
            None => format!("{place}={ANY_HISTORY}"),
        };
        self.insert(&key(harm, bug), &occurrence);
    }

    fn insert(&mut self, harm: &str, occurrence: &str) {
        let all = self.0.entry(harm.to_owned()).or_default();
        if all.split(' ').next_back() != Some(occurrence) {
            all.extend([if all.is_empty() { "" } else { " " }, occurrence]);
        }
    }

    fn occurrences(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().flat_map(|(harm, all)| all.split_whitespace().map(move |one| (harm.as_str(), one)))
    }

    fn select(&self, is_selected: impl Fn(&str, &str) -> bool) -> Self {
        let mut selected = Self::default();
        for (harm, occurrence) in self.occurrences().filter(|(harm, occurrence)| is_selected(harm, occurrence)) {
            selected.insert(harm, occurrence);
        }
        selected
    }

    pub(crate) fn extend(&mut self, other: &Self) {
        other.occurrences().for_each(|(harm, occurrence)| self.insert(harm, occurrence));
    }

    /// True if the harm occurs somewhere.
    pub(crate) fn has(&self, harm: &str, bug: Option<&str>) -> bool {
        self.0.contains_key(&key(harm, bug))
    }

    pub(crate) fn shares_a_harm_with(&self, other: &Self) -> bool {
        self.0.keys().any(|harm| other.0.contains_key(harm))
    }

    /// Each harm alone, with its name.
    pub(crate) fn split(self) -> impl Iterator<Item = (String, Self)> {
        self.0.into_iter().map(|(harm, all)| (harm.clone(), Self([(harm, all)].into())))
    }

    /// True if a history has no digest, as in the lists of release 0.2.0.
    pub(crate) fn lacks_digests(&self) -> bool {
        self.occurrences().any(|(_, occurrence)| occurrence != ANY_HISTORY && !occurrence.contains('='))
    }

    /// The occurrences of those harms that `other` has too, anywhere.
    pub(crate) fn of_kinds_in(&self, other: &Self) -> Self {
        self.select(|harm, _| other.0.contains_key(harm))
    }

    /// The occurrences that `accepted` lacks.
    pub fn beyond(&self, accepted: &Self) -> Self {
        let known: BTreeSet<_> = accepted.occurrences().collect();
        self.select(|harm, occurrence| {
            let with_any_digest = format!("{}={ANY_HISTORY}", place_of(occurrence));
            [occurrence, ANY_HISTORY, &with_any_digest].iter().all(|form| !known.contains(&(harm, *form)))
        })
    }

    /// The occurrences in whose place `other` does not have the same harm, whatever the responses. Only some places count.
    pub(crate) fn absent_from(&self, other: &Self, counts: impl Fn(&str) -> bool) -> Self {
        let places: BTreeSet<_> = other.occurrences().map(|(harm, occurrence)| (harm, place_of(occurrence))).collect();
        self.select(|harm, occurrence| {
            let place = place_of(occurrence);
            counts(place) && !places.contains(&(harm, place)) && !places.contains(&(harm, ANY_HISTORY))
        })
    }

    /// What is left of these accepted harms after a run has `found` those. An `any` of the user's stays while it has a use.
    pub fn confirmed_by(&self, found: &Self) -> Self {
        let seen: BTreeSet<_> = found.occurrences().collect();
        let places: BTreeSet<_> = seen.iter().map(|(harm, occurrence)| (*harm, place_of(occurrence))).collect();
        self.select(|harm, occurrence| match occurrence.split_once('=') {
            Some((place, ANY_HISTORY)) => places.contains(&(harm, place)),
            Some(_) => seen.contains(&(harm, occurrence)),
            None => found.0.contains_key(harm),
        })
    }

    /// Names each harm and its first places, if there are any. `noun` is the kind of place, as in `in history`.
    pub(crate) fn describe(&self, noun: &str) -> Option<String> {
        let describe = |(harm, all): (&String, &String)| {
            let places: Vec<_> = all.split_whitespace().map(place_of).collect();
            let more = if places.len() > PLACES_SHOWN { " and more" } else { "" };
            format!("\"{harm}\" {noun} {}{more}", places[..places.len().min(PLACES_SHOWN)].join(", "))
        };
        (!self.is_empty()).then(|| self.0.iter().map(describe).collect::<Vec<_>>().join(", or "))
    }
}
