//! A saved history: the promise that it was saved for, and a list of steps, each of which is a map with one key.
//!
//! A file without a promise is judged by all of them. It can also be only the list.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use fencepost_fixtures::yaml::{self, YamlError};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Deserializer, Serialize};

use super::{History, Mode};
use crate::targets::Feature;

const FORM: &str = "A history has `promise: NAME` and `steps:`, or only the steps. Those are a YAML list with one step per \
                    line: `- VERB: ARGUMENT`, or `- VERB: {}` without one.";

const HEADER: &str = "# Play it with: fencepost-conformance test FILE --saved-only --target COMMAND";
/// The first lines of the histories that the releases up to 0.3.0 have saved.
const FORMER_HEADERS: [&str; 2] = [
    "# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)",
    "# fencepost-conformance fuzz --promises",
];

/// Who has written a history. That decides which of its steps must run.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Author {
    #[default]
    #[serde(skip)]
    User,
    Test,
    /// It is the history of an exported twin, and has the fault that its KIP is about.
    Export,
    /// It has kept steps that could not run.
    #[serde(skip)]
    EarlierRelease,
}

/// A valid history.
pub(crate) struct Saved {
    pub(crate) path: PathBuf,
    pub(crate) mode: Mode,
    pub(super) promise: Option<&'static str>,
    /// The Kafka bug that the history shows. No release then excuses a breach of its promise.
    pub(super) bug: Option<String>,
    /// `None` stands for all that the target declares.
    pub(super) features: Option<BTreeSet<Feature>>,
    pub(super) author: Author,
    pub(super) text: String,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `promise` and `steps`, or a list of steps")]
struct Contents<T> {
    promise: Option<String>,
    bug: Option<String>,
    features: Option<BTreeSet<Feature>>,
    #[serde(default)]
    saved_by: Author,
    steps: T,
}

impl Saved {
    /// Reads a history for one of the `modes`.
    pub(crate) fn read(path: &Path, modes: &[Mode]) -> Result<Self, String> {
        Self::parse(path, read(path)?, modes)
    }

    /// Like [`Self::read`], for a history that is a part of the file at `path`.
    pub(crate) fn parse(path: &Path, text: String, modes: &[Mode]) -> Result<Self, String> {
        let invalid = |error: YamlError| format!("{}:{}: {error}\n{FORM}", path.display(), position(&error).0);
        let head: Contents<IgnoredAny> =
            if is_list(&text) { Contents::default() } else { yaml::from_str(&text).map_err(invalid)? };
        let Contents { promise: name, bug, features, saved_by, .. } = head;
        let mut modes = modes.to_vec();
        let mut promise = None;
        if let Some(name) = name {
            let known: Vec<_> = modes.iter().flat_map(|mode| mode.promises).map(|promise| promise.name).collect();
            let unknown = || format!("{}: unknown promise `{name}`; choose from {}", path.display(), known.join(", "));
            promise = Some(known.iter().copied().find(|known| *known == name).ok_or_else(unknown)?);
            modes.retain(|mode| mode.promises.iter().any(|own| own.name == name));
        }
        let is_former = |line: &str| FORMER_HEADERS.iter().any(|header| line.starts_with(header));
        let author = if text.lines().any(is_former) { Author::EarlierRelease } else { saved_by };
        let mut errors = Vec::new();
        for mode in modes {
            match (mode.parse)(&text) {
                Ok(0) => return Err(format!("{} has no steps", path.display())),
                Ok(_) => return Ok(Self { path: path.to_owned(), mode, promise, bug, features, author, text }),
                Err(error) => errors.push(error),
            }
        }
        // The protocol that has read the most is the one that was meant.
        Err(invalid(errors.into_iter().rev().max_by_key(position).expect("there is a mode")))
    }

    /// The file and the line of the step with this index.
    pub(super) fn place_of(&self, index: usize) -> String {
        match line_of_step(&self.text, index) {
            Some(line) => format!("{}:{line}", self.path.display()),
            None => self.path.display().to_string(),
        }
    }
}

fn position(error: &YamlError) -> (usize, usize) {
    error.place.map_or((1, 1), |place| (place.line, place.column))
}

/// The parser reports a position only with an error, so this reads the steps with a type that refuses the wanted one.
fn line_of_step(text: &str, index: usize) -> Option<usize> {
    thread_local!(static STEPS_BEFORE: Cell<usize> = const { Cell::new(0) });
    struct Counted;
    impl<'de> Deserialize<'de> for Counted {
        fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
            let Some(left) = STEPS_BEFORE.get().checked_sub(1) else {
                // Every step is a map, so this fails at the step's position.
                return bool::deserialize(deserializer).map(|_| Self);
            };
            STEPS_BEFORE.set(left);
            IgnoredAny::deserialize(deserializer).map(|_| Self)
        }
    }
    STEPS_BEFORE.set(index);
    Some(steps::<Counted>(text).err()?.place?.line)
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
pub(super) fn write(promise: Option<&str>, bug: Option<&str>, history: &History<impl Serialize>) -> String {
    let mut lines = vec![HEADER.to_owned()];
    lines.extend(promise.map(|name| format!("promise: {name}")));
    lines.extend(bug.map(|name| format!("bug: {name}")));
    lines.push(format!("features: {}", entries(&history.features)));
    lines.extend(["saved_by: test", "steps:"].map(str::to_owned));
    lines.extend(history.steps.iter().map(|step| format!("- {}", entries(step))));
    lines.join("\n") + "\n"
}

/// A value in YAML's flow style. A map has no braces around it.
pub(super) fn entries(value: &impl Serialize) -> String {
    let line = yaml::to_line(&serde_json::to_value(value).expect("all keys are strings"));
    line.strip_circumfix('{', '}').unwrap_or(&line).to_owned()
}
