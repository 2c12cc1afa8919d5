//! The ways in which a promise was broken, and the histories that show each. An expectation list accepts only those.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// Stands for every history.
pub(crate) const ANY_HISTORY: &str = "any";
/// How many histories a message names for one harm.
const HISTORIES_SHOWN: usize = 5;

/// The names of the histories, separated by spaces, by harm. Expectation lists store both, so neither may be reworded.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Harms(BTreeMap<String, String>);

/// The name of a seed's history: the seed for its first, and `SEED.N` for each further one.
pub(crate) fn history_name(seed: u64, index: usize) -> String {
    if index == 0 { seed.to_string() } else { format!("{seed}.{index}") }
}

fn is_history_name(word: &str) -> bool {
    let (seed, index) = word.split_once('.').unwrap_or((word, "0"));
    match (seed.parse(), index.parse()) {
        (Ok(seed), Ok(index)) => history_name(seed, index) == word,
        _ => word == ANY_HISTORY,
    }
}

fn key(harm: &str, bug: Option<&str>) -> String {
    bug.map_or_else(|| harm.to_owned(), |bug| format!("{harm} ({bug})"))
}

impl Harms {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Refuses a word that names no history, because the list would silently not accept the intended one.
    pub(crate) fn checked(self) -> Result<Self, String> {
        for (harm, names) in &self.0 {
            if let Some(word) = names.split_whitespace().find(|word| !is_history_name(word)) {
                return Err(format!(
                    "harms: `{word}` is not the number of a history, in \"{harm}\". Separate numbers such as 3 and 3.1 by spaces, or write `{ANY_HISTORY}`"
                ));
            }
        }
        Ok(self)
    }

    /// `bug` is the Kafka bug that has this harm and this cause.
    pub(crate) fn add(&mut self, harm: &str, bug: Option<&str>, history: &str) {
        let names = self.0.entry(key(harm, bug)).or_default();
        if names.split(' ').next_back() != Some(history) {
            names.extend([if names.is_empty() { "" } else { " " }, history]);
        }
    }

    /// True if some history has this harm.
    pub(crate) fn has(&self, harm: &str, bug: Option<&str>) -> bool {
        self.0.contains_key(&key(harm, bug))
    }

    /// Describes the harms that `other` lacks in the histories that count, if there are any.
    pub(crate) fn beyond(&self, other: &Self, counts: &dyn Fn(&str) -> bool) -> Option<String> {
        let describe = |(harm, names): (&String, &String)| {
            let known: BTreeSet<_> = other.0.get(harm).into_iter().flat_map(|it| it.split_whitespace()).collect();
            let new: Vec<_> = names.split_whitespace().filter(|name| !known.contains(name) && counts(name)).collect();
            let more = if new.len() > HISTORIES_SHOWN { " and more" } else { "" };
            let shown = new[..new.len().min(HISTORIES_SHOWN)].join(", ");
            (!new.is_empty() && !known.contains(ANY_HISTORY)).then(|| format!("\"{harm}\" in history {shown}{more}"))
        };
        let new: Vec<_> = self.0.iter().filter_map(describe).collect();
        (!new.is_empty()).then(|| new.join(", or "))
    }

    /// The harms that a run has `found`. One that the user accepts in any history stays so.
    pub(crate) fn updated(&self, mut found: Self) -> Self {
        for (harm, names) in &mut found.0 {
            if self.0.get(harm).is_some_and(|own| own == ANY_HISTORY) {
                ANY_HISTORY.clone_into(names);
            }
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_names_of_histories_are_accepted() {
        let is_accepted = |names: &str| Harms([("harm".to_owned(), names.to_owned())].into()).checked().is_ok();
        assert!(["0 0.1 17", "any"].into_iter().all(is_accepted));
        assert!(!["0, 0.1", "all", "1-3", "01", "1.0"].into_iter().any(is_accepted));
    }
}
