//! A saved history: the promise that it was saved for, and a list of steps, each of which is a map with one key.
//!
//! A file can also be only that list, as in release 0.1.2. It is then judged by all promises.

use std::path::{Path, PathBuf};

use fencepost_fixtures::yaml::{self, YamlError};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};

use super::Mode;

const FORM: &str = "A history has `promise: NAME` and `steps:`, or only the steps. Those are a YAML list with one step per \
                    line: `- VERB: ARGUMENT`, or `- VERB: {}` without one.";

/// A valid history.
pub(crate) struct Saved {
    pub(crate) path: PathBuf,
    pub(crate) mode: Mode,
    pub(super) promise: Option<&'static str>,
    /// The Kafka bug that the history shows. No release then excuses a breach of its promise.
    pub(super) bug: Option<String>,
    pub(super) text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `promise` and `steps`, or a list of steps")]
struct Contents<T> {
    promise: String,
    bug: Option<String>,
    steps: T,
}

impl Saved {
    /// Reads a history for one of the `modes`.
    pub(crate) fn read(path: &Path, modes: &[Mode]) -> Result<Self, String> {
        Self::parse(path, read(path)?, modes)
    }

    /// Like [`Self::read`], for a history that is a part of the file at `path`.
    pub(crate) fn parse(path: &Path, text: String, modes: &[Mode]) -> Result<Self, String> {
        let mut modes = modes.to_vec();
        let invalid = |error: YamlError| format!("{}:{}: {error}\n{FORM}", path.display(), position(&error).0);
        let (mut promise, mut bug) = (None, None);
        if !is_list(&text) {
            let head: Contents<IgnoredAny> = yaml::from_str(&text).map_err(invalid)?;
            let known: Vec<_> = modes.iter().flat_map(|mode| mode.promises).map(|promise| promise.name).collect();
            let unknown =
                || format!("{}: unknown promise `{}`; choose from {}", path.display(), head.promise, known.join(", "));
            promise = Some(known.iter().copied().find(|name| *name == head.promise).ok_or_else(unknown)?);
            modes.retain(|mode| mode.promises.iter().any(|own| own.name == head.promise));
            bug = head.bug;
        }
        let mut errors = Vec::new();
        for mode in modes {
            match (mode.parse)(&text) {
                Ok(0) => return Err(format!("{} has no steps", path.display())),
                Ok(_) => return Ok(Self { path: path.to_owned(), mode, promise, bug, text }),
                Err(error) => errors.push(error),
            }
        }
        // The protocol that has read the most is the one that was meant.
        Err(invalid(errors.into_iter().rev().max_by_key(position).expect("there is a mode")))
    }
}

fn position(error: &YamlError) -> (usize, usize) {
    error.place.map_or((1, 1), |place| (place.line, place.column))
}

/// The lines without comments and document markers.
fn significant(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().map(|line| line.trim().trim_start_matches("---").trim());
    lines.filter(|line| !line.is_empty() && !line.starts_with(['#', '%']))
}

fn is_list(text: &str) -> bool {
    significant(text).next().is_none_or(|line| line.starts_with(['-', '[']))
}

/// True unless the file is meant as a trace. Every trace has the key `schema`, and only a trace can be large.
pub(crate) fn is_history(path: &Path) -> bool {
    // A pipe can be read only once.
    path.is_file()
        && read(path).is_ok_and(|text| is_list(&text) || !significant(&text).any(|line| line.contains("schema")))
}

pub(super) fn steps<S: DeserializeOwned>(text: &str) -> Result<Vec<S>, YamlError> {
    if is_list(text) { yaml::from_str(text) } else { yaml::from_str::<Contents<Vec<S>>>(text).map(|it| it.steps) }
}

/// Reads the text of a history.
fn read(path: &Path) -> Result<String, String> {
    fencepost_fixtures::program::read_text(path, 1).map_err(|error| format!("cannot read {}: {error}", path.display()))
}

/// Writes one step per line.
pub(super) fn write(promise: Option<&str>, bug: Option<&str>, history: &[impl Serialize]) -> String {
    let mut lines = vec!["# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)".to_owned()];
    lines.extend(promise.map(|name| format!("promise: {name}")));
    lines.extend(bug.map(|name| format!("bug: {name}")));
    lines.extend(promise.map(|_| "steps:".to_owned()));
    lines.extend(history.iter().map(|step| format!("- {}", entries(step))));
    lines.join("\n") + "\n"
}

/// A value in YAML's flow style. A map has no braces around it.
pub(super) fn entries(value: &impl Serialize) -> String {
    let line = yaml::to_line(&serde_json::to_value(value).expect("all keys are strings"));
    line.strip_circumfix('{', '}').unwrap_or(&line).to_owned()
}
