//! Saves the histories that have failed.

use std::path::Path;

use fencepost_run::write_new_file;

/// Where a run saves its failures.
pub struct Output<'a> {
    pub(crate) folder: &'a Path,
    /// One message for each file that could not be written.
    pub(crate) errors: Vec<String>,
}

impl Output<'_> {
    /// Writes `history-NAME.yaml`, and never replaces another file.
    pub(crate) fn save(&mut self, name: &str, text: &str) -> Option<String> {
        let path = self.folder.join(format!("history-{name}.yaml"));
        let written = write_new_file(&path, text);
        written
            .map_err(|error| self.errors.push(format!("cannot write {}: {error}", path.display())))
            .ok()
            .map(|it| it.display().to_string())
    }
}
