//! The matrix: the stored state counts and verdicts that each configuration is expected to give.
//!
//! Each protocol has one file, `model/matrix/PROTOCOL.yaml`, which `check --bless` writes and which is reviewed like
//! code. `check` fails on any difference, even a smaller state space. So the counts catch changes to a model that no
//! property detects.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use fencepost_engine::protocol::Walks;
use fencepost_fixtures::error::Place;
use fencepost_fixtures::yaml;
use fencepost_run::{Outputs, write_file};
use serde::{Deserialize, Serialize};

/// The names of the configurations in the first release, one per line. Matrix files from that release have no rows for any
/// others.
const RELEASED: &str = include_str!("../matrix/released.txt");

/// Each protocol's name, followed by the ids of its properties in version 0.1.0.
const RELEASED_PROPERTIES: &str = include_str!("../matrix/released-properties.txt");

/// The expected results of one protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Matrix {
    /// One row per configuration, in the order in which the protocol lists them.
    pub rows: Vec<Row>,
    /// The labels that the default check does not reach. `check --all` must reach every label.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub labels_beyond_smoke: Vec<String>,
    /// The properties that no smoke configuration exercises. `check --all` must exercise every property.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub antecedents_beyond_smoke: Vec<String>,
}

/// The expected result of one configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    /// The configuration's name.
    pub configuration: String,
    /// The random walks that replace an exhaustive search, if any. The row then covers only the states that they
    /// visited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub simulated: Option<Walks>,
    /// The number of distinct states.
    pub unique: u64,
    /// The number of states generated, including duplicates and the initial state. Each random walk counts the initial
    /// state again.
    pub generated: u64,
    /// The counts of the search that forgets data and omits wasted steps. If they are stored, a check without `--all` runs
    /// that search instead of the full one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reduced: Option<Counts>,
    /// Maps each violated property to the number of steps in its shortest counterexample. No other property is
    /// violated.
    ///
    /// For random walks, the length is the shortest that they found.
    pub fails: BTreeMap<String, u64>,
    /// The properties that are not exercised, because their precondition is never true in this configuration. Another
    /// configuration must exercise each.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vacuous: Vec<String>,
}

/// The size of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counts {
    /// As [`Row::unique`].
    pub unique: u64,
    /// As [`Row::generated`].
    pub generated: u64,
}

/// An error from reading or writing a matrix file.
#[derive(Debug, thiserror::Error)]
pub enum MatrixError {
    /// The file could not be read or written.
    #[error("{}: {source}", path.display())]
    File {
        /// The path of the matrix file.
        path: PathBuf,
        /// The underlying I/O error.
        source: std::io::Error,
    },
    /// The file is not a valid matrix.
    #[error("{}{}: {message}", path.display(), place.map_or_default(|place| format!(":{}:{}", place.line, place.column)))]
    Syntax {
        /// The path of the matrix file.
        path: PathBuf,
        /// The line and column of the error, if known.
        place: Option<Place>,
        /// A description of the problem.
        message: String,
    },
}

impl Matrix {
    /// Returns the path of a protocol's matrix file.
    #[must_use]
    pub fn file(directory: &Path, protocol: &str) -> PathBuf {
        directory.join(format!("{protocol}.yaml"))
    }

    /// Reads a protocol's matrix. A missing file gives an empty matrix, so `check` reports a missing row for every
    /// configuration.
    pub fn read(directory: &Path, protocol: &str) -> Result<Self, MatrixError> {
        let path = Self::file(directory, protocol);
        let text = match fencepost_fixtures::program::read_text(&path, 64) {
            Ok(text) => text,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Self::default()),
            Err(source) => return Err(MatrixError::File { path, source }),
        };
        yaml::from_str(&text).map_err(|error| MatrixError::Syntax { path, place: error.place, message: error.message })
    }

    /// The matrix that was compiled in. It is empty for a protocol that is defined outside this crate.
    pub fn embedded(protocol: &str) -> Self {
        crate::embedded::Files::of(protocol).map_or_else(Self::default, |files| {
            yaml::from_checked_str(files.matrix).expect("the shipped matrix is valid")
        })
    }

    /// Completes a matrix from an earlier release with the built-in rows of the configurations that were added since.
    pub fn with_later_rows<'a>(mut self, protocol: &str, configurations: impl Iterator<Item = &'a str>) -> Self {
        let is_later = |name: &&str| self.row(name).is_none() && !RELEASED.lines().any(|released| released == *name);
        let configurations: Vec<_> = configurations.collect();
        let later: Vec<_> = configurations.iter().copied().filter(is_later).collect();
        // A protocol that was added since has no file at all.
        let is_new = later.len() == configurations.len();
        if (is_new || !self.rows.is_empty()) && !later.is_empty() {
            let rows = Self::embedded(protocol).rows.into_iter();
            let rows = rows.filter(|row| later.contains(&row.configuration.as_str()));
            // A matrix without reduced counts gets the full search throughout.
            let has_reduced = self.rows.iter().any(|row| row.reduced.is_some());
            self.rows.extend(rows.map(|row| Row { reduced: row.reduced.filter(|_| has_reduced), ..row }));
        }
        self
    }

    /// The ids of the properties that fail, or are not exercised, in some row.
    pub fn mentioned(&self) -> BTreeSet<&str> {
        self.rows.iter().flat_map(|row| row.fails.keys().chain(&row.vacuous)).map(String::as_str).collect()
    }

    /// Completes a matrix from an earlier release with the built-in results of the properties that were added since.
    pub fn with_later_properties(mut self, protocol: &str) -> Self {
        let released = RELEASED_PROPERTIES.lines().find_map(|line| line.strip_prefix(protocol)?.strip_prefix(' '));
        let known = self.mentioned().into_iter().chain(released.unwrap_or_default().split(' '));
        let known: BTreeSet<_> = known.map(str::to_owned).collect();
        let Self { rows, antecedents_beyond_smoke, .. } = Self::embedded(protocol);
        for built_in in rows {
            if let Some(row) = self.rows.iter_mut().find(|row| row.configuration == built_in.configuration) {
                row.fails.extend(built_in.fails.into_iter().filter(|(id, _)| !known.contains(id)));
                row.vacuous.extend(built_in.vacuous.into_iter().filter(|id| !known.contains(id)));
            }
        }
        self.antecedents_beyond_smoke.extend(antecedents_beyond_smoke.into_iter().filter(|id| !known.contains(id)));
        self
    }

    /// Creates the directory and checks that [`Self::write`] can succeed.
    pub(crate) fn prepare_write(directory: &Path, protocol: &str) -> Result<(), MatrixError> {
        let path = Self::file(directory, protocol);
        let checked = Outputs::default().claim_update(&path);
        checked.map_err(|source| MatrixError::File { path, source })
    }

    /// Writes a protocol's matrix. Returns true if the file changed.
    pub fn write(&self, directory: &Path, protocol: &str) -> Result<bool, MatrixError> {
        let path = Self::file(directory, protocol);
        let text = yaml::to_string(self).map_err(|error| MatrixError::Syntax {
            path: path.clone(),
            place: None,
            message: error.message,
        })?;
        if std::fs::read_to_string(&path).is_ok_and(|old| old == text) {
            return Ok(false);
        }
        let written = std::fs::create_dir_all(directory).and_then(|()| write_file(&path, text));
        written.map(|()| true).map_err(|source| MatrixError::File { path, source })
    }

    /// Returns the row of the configuration with this name.
    #[must_use]
    pub fn row(&self, configuration: &str) -> Option<&Row> {
        self.rows.iter().find(|row| row.configuration == configuration)
    }
}
