//! Names of configurations: their parts, globs, and suggestions for a misspelled name.

use std::fmt;

use fencepost_bugs::names::is_id;
use fencepost_fixtures::program::pattern;
use strsim::normalized_damerau_levenshtein;

use fencepost_distributed::fingerprint::Fingerprint;

/// The parts of `PROTOCOL/VARIANT[+MUTANT]/BOUNDS`. A missing part is empty.
#[derive(Clone, Copy)]
pub struct Name<'a> {
    pub protocol: &'a str,
    pub variant: &'a str,
    pub mutant: Option<&'a str>,
    pub bounds: &'a str,
}

impl<'a> Name<'a> {
    #[must_use]
    pub fn of(name: &'a str) -> Self {
        let mut parts = name.rsplitn(3, '/');
        let [bounds, rules, protocol] = std::array::from_fn(|_| parts.next().unwrap_or(""));
        let (variant, mutant) =
            rules.split_once('+').map_or((rules, None), |(variant, mutant)| (variant, Some(mutant)));
        Self { protocol, variant, mutant, bounds }
    }
}

impl fmt::Display for Name<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mutant = self.mutant.map_or_default(|mutant| format!("+{mutant}"));
        write!(formatter, "{}/{}{mutant}/{}", self.protocol, self.variant, self.bounds)
    }
}

/// Turns a configuration's name into the start of a trace id, which is short and has only plain words.
#[must_use]
pub fn trace_id_prefix(name: &str) -> String {
    let name = name.replace('+', "-with-").to_lowercase();
    match name.split_once(':') {
        Some((base, changes)) => format!("{base}-{:08x}", <u64 as Fingerprint>::of(changes.as_bytes()) >> 32),
        None => name,
    }
}

/// The error for a name that does not exist, with suggestions.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("there is no {what} `{name}`{}", nearest_text(nearest))]
pub struct UnknownName {
    /// The kind of name, such as `configuration` or `property`.
    pub what: &'static str,
    /// The name as the user gave it.
    pub name: String,
    /// Up to three similar names, most similar first.
    pub nearest: Vec<String>,
}

fn nearest_text(nearest: &[String]) -> String {
    if nearest.is_empty() { String::new() } else { format!("; did you mean {}?", nearest.join(", or ")) }
}

impl UnknownName {
    /// Creates the error, and picks the names in `known` that are most similar to `name`.
    pub fn new(what: &'static str, name: &str, mut known: impl Iterator<Item = String>) -> Self {
        Self::among(what, name, &mut known)
    }

    /// This is not generic, so that the sorting is compiled once.
    fn among(what: &'static str, name: &str, known: &mut dyn Iterator<Item = String>) -> Self {
        // Two tickets with similar numbers have nothing to do with each other.
        let mut scored: Vec<(f64, String)> = known
            .filter(|candidate| !(is_id(name) && is_id(candidate)))
            .map(|candidate| {
                let like = normalized_damerau_levenshtein(name, &candidate);
                // A candidate that contains the name ranks first, however long it is.
                let part = !name.is_empty() && candidate.contains(name.trim_matches(['*', '/']));
                (if part { like + 1.0 } else { like }, candidate)
            })
            .filter(|(score, _)| *score > 0.4)
            .collect();
        scored.sort_by(|(left, a), (right, b)| right.total_cmp(left).then_with(|| a.cmp(b)));
        scored.dedup();
        Self { what, name: name.to_owned(), nearest: scored.into_iter().take(3).map(|(_, name)| name).collect() }
    }
}

/// Returns true if `name` matches `glob`. `*` matches any characters, including `/`, and `?` matches one.
///
/// A glob also matches if it is a prefix of the name that ends at a `/`.
#[must_use]
pub fn matches(glob: &str, name: &str) -> bool {
    let beginning = name.strip_prefix(glob.trim_end_matches('/')).is_some_and(|rest| rest.starts_with('/'));
    beginning || pattern::matches(glob, name)
}
