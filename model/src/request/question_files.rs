//! Finds and reads the question files that the command line names.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use fencepost_fixtures::program::{input_files, is_yaml, read_text};
use fencepost_fixtures::yaml;
use fencepost_registry::shipped::Shipped;
use indexmap::IndexMap;
use serde::de::IgnoredAny;

use super::advice;
use super::deadline::read_in_time;
use crate::error::CliError;
use crate::question_file::ConfigFile;
use crate::route::kafka_bugs_named;
use crate::story::shipped;

pub(crate) const MAX_MIB: u64 = 1;

/// True for an existing file or folder, a name that only a file could have, and a built-in story.
///
/// A path wins over the configuration or the bug of the same name.
pub(crate) fn is_question(argument: &str) -> bool {
    let path = Path::new(argument);
    path.symlink_metadata().is_ok() || is_yaml(path) || shipped(argument).is_some()
}

/// Returns `path` itself, or the question files in that folder and its subfolders, in order.
pub(crate) fn files_in(path: &Path) -> Result<Vec<PathBuf>, CliError> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let files = input_files(path)?;
    if files.is_empty() {
        let name = path.to_string_lossy();
        let is_built_in = Shipped::named(&name).is_some() || !kafka_bugs_named(&name).is_empty();
        let advice = if is_built_in { ". For the built-in name, run the command in another folder" } else { "" };
        return Err(CliError::Invalid(format!("{name}: the folder has no question file (*.yaml){advice}")));
    }
    Ok(files)
}

/// The files of several arguments. A file that more than one of them leads to is listed once.
pub(crate) fn files_of(paths: &[PathBuf]) -> Result<Vec<PathBuf>, CliError> {
    let mut files = paths.iter().map(|path| files_in(path)).collect::<Result<Vec<_>, _>>()?.concat();
    let mut listed = HashSet::new();
    files.retain(|file| listed.insert(file.canonicalize().unwrap_or_else(|_| file.clone())));
    Ok(files)
}

/// The contents of a file, or else of the built-in story with this name.
pub(crate) fn contents(path: &Path) -> Result<String, CliError> {
    if let Some(text) = path.to_str().and_then(shipped).filter(|_| !path.exists()) {
        return Ok(text.to_owned());
    }
    read_in_time(path, |path| read_text(path, MAX_MIB))?
        .map_err(|source| CliError::File { path: path.to_owned(), source })
}

/// True for a built-in story, and for a file that has a question's keys and not a trace's.
pub(crate) fn is_question_file(name: &str) -> bool {
    let is_readable_twice = Path::new(name).is_file() || shipped(name).is_some();
    let Some(Ok(text)) = is_readable_twice.then(|| contents(Path::new(name))) else { return false };
    let keys = yaml::from_str::<IndexMap<String, IgnoredAny>>(&text);
    let has = |key: &str| {
        keys.as_ref().map_or_else(|_| text.lines().any(|line| line.starts_with(key)), |all| all.contains_key(key))
    };
    has("configuration") || has("steps") && !has("schema") && !has("protocol")
}

pub(crate) fn read(path: &Path) -> Result<ConfigFile, CliError> {
    let text = contents(path)?;
    yaml::from_str(&text).map_err(|error| {
        if let Some(advice) = advice::for_file(path, &text) {
            return CliError::Invalid(format!("{}: {advice}", path.display()));
        }
        let place = error.place.map_or_default(|place| format!(":{}:{}", place.line, place.column));
        CliError::Invalid(format!("{}{place}: {}", path.display(), error.message))
    })
}
