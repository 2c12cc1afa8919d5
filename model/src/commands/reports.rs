//! The report files of `check`.

use std::path::{Path, PathBuf};

use fencepost_fixtures::program::{Outputs, write_file};

use super::{CliError, warn};
use crate::check::outcome::Outcome;
use crate::engine::program;
use crate::render::check::ci;

/// The paths of the JSON, `JUnit` and Markdown reports.
#[derive(Clone, Default)]
pub(super) struct Reports([Option<PathBuf>; 3]);

impl Reports {
    /// Checks before the run that the three report paths can be written. If one cannot, the error is written to the
    /// other reports.
    pub(super) fn claim(paths: [Option<&Path>; 3], outputs: &mut Outputs) -> Result<Self, CliError> {
        let (mut reports, mut refusal) = (Self::default(), None);
        for (claimed, path) in reports.0.iter_mut().zip(paths).filter_map(|(slot, path)| Some((slot, path?))) {
            match outputs.claim_report(path) {
                Ok(()) => *claimed = Some(path.to_owned()),
                Err(source) => refusal = refusal.or(Some(CliError::File { path: path.to_owned(), source })),
            }
        }
        let Some(error) = refusal else { return Ok(reports) };
        reports.0 = reports.0.map(|path| path.filter(|path| path.is_file()));
        reports.fail(&error.to_string(), error.exit_code());
        Err(error)
    }

    pub(super) fn write(&self, outcome: &Outcome) -> Result<(), CliError> {
        let renderers: [fn(&Outcome, &str) -> String; 3] = [|outcome, _| outcome.json(), ci::junit, ci::markdown];
        self.write_each(|index| renderers[index](outcome, program()))
    }

    pub(super) fn write_texts(&self, texts: &[String; 3]) -> Result<(), CliError> {
        self.write_each(|index| texts[index].clone())
    }

    /// Replaces the reports of an earlier run with this error.
    pub(super) fn fail(&self, message: &str, exit_code: u8) {
        if let Err(error) = self.write_texts(&ci::failure(program(), message, exit_code)) {
            warn(&error.to_string());
        }
    }

    /// Attempts all files, so that one failure does not lose the result of the run.
    fn write_each(&self, text: impl Fn(usize) -> String) -> Result<(), CliError> {
        let mut saved = Ok(());
        for (index, path) in self.0.iter().enumerate().filter_map(|(index, path)| Some((index, path.as_ref()?))) {
            let written = write_file(path, text(index));
            saved = saved.and(written.map_err(|source| CliError::File { path: path.clone(), source }));
        }
        saved
    }
}
