//! Finds and reads the question files that the command line names.

use std::path::{Path, PathBuf};

use fencepost_core::registry::Registry;
use fencepost_fixtures::program::read_text;
use fencepost_fixtures::yaml;
use indexmap::IndexMap;
use serde::de::IgnoredAny;

use super::advice;
use crate::error::CliError;
use crate::question_file::ConfigFile;
use crate::route::bugs_named;
use crate::story::shipped;

fn is_yaml(path: &Path) -> bool {
    path.extension().is_some_and(|end| end.eq_ignore_ascii_case("yaml") || end.eq_ignore_ascii_case("yml"))
}

/// True for a YAML file, a built-in story, or a folder whose name selects no configuration.
pub(crate) fn is_question(argument: &str, registry: &Registry) -> bool {
    let is_folder = Path::new(argument).is_dir()
        && registry.select(&registry.expand(argument)).is_err()
        && bugs_named(argument, registry).is_empty();
    is_folder || is_yaml(Path::new(argument)) || shipped(argument).is_some()
}

/// Returns `path` itself, or the YAML files in that folder and its subfolders, in order. Hidden names are left out.
pub(crate) fn files_in(path: &Path) -> Result<Vec<PathBuf>, CliError> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let (mut files, mut folders, mut visited) = (Vec::new(), vec![path.to_owned()], Vec::new());
    while let Some(folder) = folders.pop() {
        let unreadable = |source| CliError::File { path: folder.clone(), source };
        // A link can lead back to a folder that was already read.
        let real = folder.canonicalize().map_err(unreadable)?;
        if visited.contains(&real) {
            continue;
        }
        visited.push(real);
        for entry in std::fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            match entry.path() {
                _ if entry.file_name().as_encoded_bytes().starts_with(b".") => {}
                inner if inner.is_dir() => folders.push(inner),
                file => files.extend(is_yaml(&file).then_some(file)),
            }
        }
    }
    files.sort();
    if files.is_empty() {
        return Err(CliError::Invalid(format!("{}: the folder has no question file (*.yaml)", path.display())));
    }
    Ok(files)
}

/// The contents of a file, or else of the built-in story with this name.
pub(crate) fn contents(path: &Path) -> Result<String, CliError> {
    if let Some(text) = path.to_str().and_then(shipped).filter(|_| !path.exists()) {
        return Ok(text.to_owned());
    }
    read_text(path, 1).map_err(|source| CliError::File { path: path.to_owned(), source })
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
