//! Splits a text into the terms that the search compares. `explorer/web/search.js` splits a query in the same way.

use fencepost_bugs::names::is_id;

/// Words that tell no bug from another. They only count as parts of pairs.
pub(super) const COMMON: &str = "a after all an and any apache are as at be been between but by can could do does error \
    exception false for from has have if in into is it its java kafka kip lang may must no not of on or org over pr should some \
    than that the then there this to true v was when which while will with would";
/// A word loses the first of these that leaves [`SHORTEST_STEM`] letters, so "divergence" finds "diverges".
pub(super) const SUFFIXES: [&str; 9] = ["ences", "ence", "ions", "ion", "ing", "ed", "es", "e", "s"];
pub(super) const SHORTEST_STEM: usize = 3;

/// The form in which names are compared: without letter case, spaces and punctuation.
pub(crate) fn key(name: &str) -> String {
    name.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// The runs of letters, digits and `._-`. A name, a setting or a class with its package is one token.
pub(super) fn tokens(text: &str) -> impl Iterator<Item = &str> {
    let runs = text.split(|letter: char| !letter.is_alphanumeric() && !"._-".contains(letter));
    runs.map(|run| run.trim_matches(['.', '_', '-'])).filter(|token| !token.is_empty())
}

/// The parts of each token, in lower case. A number continues the token before it, as in "KIP 279" and `pull/24211`.
pub(super) fn parts_of_tokens(text: &str) -> Vec<Vec<String>> {
    let mut all: Vec<Vec<String>> = Vec::new();
    for token in tokens(text) {
        let parts = token.split(['.', '_', '-']).map(str::to_lowercase);
        match all.last_mut() {
            Some(previous) if token.bytes().all(|byte| byte.is_ascii_digit()) => previous.extend(parts),
            _ => all.push(parts.collect()),
        }
    }
    all
}

/// The stems of the words in their order, without addresses. `MemberEpoch` has two words. Anything with a digit is left out,
/// because it differs from run to run.
pub(super) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for chunk in text.split_whitespace().filter(|chunk| !chunk.contains("://")) {
        spaced.push(' ');
        for letter in chunk.chars() {
            if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
                spaced.push(' ');
            }
            spaced.push(letter);
        }
    }
    let runs = spaced.split(|letter: char| !letter.is_alphanumeric());
    runs.filter(|run| !run.is_empty() && !run.contains(char::is_numeric)).map(stem).collect()
}

pub(super) fn stem(word: &str) -> String {
    let word = word.to_lowercase();
    let mut stems = SUFFIXES.iter().filter_map(|suffix| word.strip_suffix(suffix));
    stems.find(|stem| stem.chars().count() >= SHORTEST_STEM).unwrap_or(&word).to_owned()
}

pub(super) fn pairs(words: &[String]) -> Vec<String> {
    words.windows(2).map(|pair| pair.join(" ")).collect()
}

/// The keys of the KIPs, Jira issues and pull requests that a text cites.
pub(super) fn ids(text: &str) -> Vec<String> {
    let mut ids = Vec::new();
    for parts in parts_of_tokens(text) {
        for [tracker, number] in parts.array_windows() {
            // A broker's host is often called kafka-1.
            if number.len() < 2 || !is_id(&format!("pr-{number}")) {
                continue;
            }
            match tracker.as_str() {
                "kip" | "kafka" => ids.push(format!("{tracker}{number}")),
                "pr" | "pull" | "request" => ids.extend([format!("pr{number}"), format!("pull{number}")]),
                _ => {}
            }
        }
    }
    ids
}

/// The errors, classes, requests and settings in a text, as they are written.
pub(crate) fn identifiers(text: &str) -> Vec<&str> {
    let is_class = |name: &&str| {
        let mut humps = name.as_bytes().windows(2);
        name.starts_with(|first: char| first.is_ascii_uppercase())
            && humps.any(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase())
    };
    let mut all = Vec::new();
    for token in tokens(text) {
        let is_error = token.contains('_') && token.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
        let is_setting = token.contains('.') && token.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'.');
        if is_error || is_setting {
            all.push(token);
        } else {
            all.extend(token.split(['.', '-']).filter(is_class));
        }
    }
    all
}

/// An identifier's keys. Kafka's errors and their exceptions have the same name, so each stands for the other.
pub(super) fn keys_of_identifier(identifier: &str) -> Vec<String> {
    let mut keys = vec![key(identifier)];
    if identifier.contains('_') {
        keys.push(key(identifier.trim_end_matches("_ERROR")) + "exception");
    } else if let Some(error) = identifier.strip_suffix("Exception").filter(|error| words(error).len() > 1) {
        keys.push(key(error));
    }
    keys
}
