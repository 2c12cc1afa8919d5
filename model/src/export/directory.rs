//! Reads and lists the files of an export.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use fencepost_fixtures::program::FileError;

use super::ExportError;

impl From<FileError> for ExportError {
    fn from(FileError { path, source }: FileError) -> Self {
        Self::File { path, source }
    }
}

/// Adds the path to an I/O error.
pub(super) fn at(path: &Path) -> impl Fn(io::Error) -> ExportError {
    move |source| ExportError::File { path: path.to_owned(), source }
}

/// Reads a file that may not exist.
pub(super) fn read(path: &Path) -> Result<Option<Vec<u8>>, ExportError> {
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        contents => contents.map(Some).map_err(at(path)),
    }
}

/// Lists everything below a directory except directories. Links are listed and not followed.
pub(super) fn files(directory: &Path) -> Result<BTreeSet<PathBuf>, ExportError> {
    let mut found = BTreeSet::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(path) = pending.pop() {
        match path.symlink_metadata() {
            Ok(metadata) if metadata.is_dir() => {
                for entry in fs::read_dir(&path).map_err(at(&path))? {
                    pending.push(entry.map_err(at(&path))?.path());
                }
            }
            Ok(_) => drop(found.insert(path)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(at(&path)(error)),
        }
    }
    Ok(found)
}
