//! Saves the histories and the random sequences that have failed.

use std::path::{Path, PathBuf};

use fencepost_fixtures::Document;
use fencepost_fixtures::program::FileError;
use fencepost_fixtures::trace::Role;
use fencepost_run::TestFolder;

/// Where a run saves its failures.
pub struct Output<'a> {
    pub(crate) folder: &'a Path,
    /// One message for each file that could not be written.
    pub(crate) errors: Vec<String>,
}

impl Output<'_> {
    /// Writes `history-NAME-HASH.yaml`, and returns its path.
    pub(crate) fn save(&mut self, name: &str, text: &str) -> Option<String> {
        let saved = TestFolder::open(self.folder).and_then(|folder| folder.save(&format!("history-{name}"), text));
        self.enter(saved)
    }

    /// Like [`Self::save`], for a trace of random operations.
    pub(crate) fn save_sequence(&mut self, name: &str, trace: &Document) -> Option<String> {
        let mut trace = trace.clone();
        trace.header_mut().role = Role::Sequence;
        let folder = TestFolder::open(self.folder);
        self.enter(folder.and_then(|folder| folder.save_trace(&format!("history-{name}"), &trace)))
    }

    fn enter(&mut self, saved: Result<PathBuf, FileError>) -> Option<String> {
        match saved {
            Ok(path) => Some(path.display().to_string()),
            Err(error) => {
                self.errors.push(format!("cannot write {error}"));
                None
            }
        }
    }
}
