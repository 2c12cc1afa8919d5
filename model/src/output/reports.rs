//! The report files of `check` and `hunt`.
//!
//! From the start of a run, each file says that the run did not finish, and lists the violations found so far. So a killed
//! run leaves neither an earlier green report nor less than it knew. The result replaces that once, in [`Reports::publish`].

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use fencepost_engine::program;
use fencepost_fixtures::program::printable;
use fencepost_run::junit::{self, Status, Suite};
use fencepost_run::{Outputs, UNFINISHED, earlier_reports, write_interim_report, write_report};
use serde_json::json;

use crate::error::CliError;
use crate::render::check::ci;
use crate::report::{Found, Report};
use crate::request::limits::CUT_SHORT;
use crate::request::watchdog::{self, Stage};
use crate::terminal::{print, warn};

/// The flags of the three reports.
const FLAGS: [&str; 3] = ["--json", "--junit", "--markdown"];

/// One result in the three formats.
#[derive(Clone)]
pub(crate) struct Rendered {
    pub(crate) json: Report,
    pub(crate) junit: Vec<Suite>,
    pub(crate) markdown: String,
}

impl Rendered {
    /// The reports of a run that has no result. `found` has the violations so far.
    fn without_result(message: &str, exit_code: u8, found: &[(String, Found)]) -> Self {
        let verdicts = found.iter().map(|(_, verdict)| verdict.clone()).collect();
        let sentences: String = found.iter().map(|(sentence, _)| printable(sentence) + "\n").collect();
        Self {
            json: Report::unfinished(message, exit_code, verdicts),
            junit: vec![ci::whole_run(Status::Error, message, &sentences)],
            markdown: ci::failure(&format!("{message}\n{sentences}")),
        }
    }

    /// The same result, after an error has changed the exit code.
    fn with_error(mut self, error: &CliError) -> Self {
        let message = error.to_string();
        self.json.error = Some(message.clone());
        self.json.exit_code = error.exit_code();
        self.junit.push(ci::whole_run(Status::Error, &message, ""));
        self.markdown = format!("{}\n{}", ci::failure(&message), self.markdown);
        self
    }

    fn into_texts(self) -> [String; 3] {
        let time = self.junit.iter().flat_map(|suite| &suite.cases).map(|case| case.time).sum();
        [format!("{:#}\n", json!(self.json)), junit::render(program(), time, &self.junit), self.markdown]
    }
}

/// The paths of the JSON, `JUnit` and Markdown reports.
#[derive(Clone, Default)]
pub(crate) struct Reports {
    paths: [Option<PathBuf>; 3],
    /// The violations so far, each as a sentence and as an entry of `verdicts`. The lock also orders the writes.
    found: Arc<Mutex<Vec<(String, Found)>>>,
}

impl Reports {
    /// Checks before the run that the three report paths can be written. If one cannot, the error is written to the
    /// other reports. So is the watchdog's, if that ends the run.
    pub(crate) fn claim(paths: [Option<&Path>; 3], outputs: &mut Outputs) -> Result<Self, CliError> {
        let (mut reports, mut refusal) = (Self::default(), None);
        for (claimed, path) in reports.paths.iter_mut().zip(paths).filter_map(|(slot, path)| Some((slot, path?))) {
            match outputs.claim_report(path) {
                Ok(()) => *claimed = Some(path.to_owned()),
                Err(source) => refusal = refusal.or(Some(CliError::File { path: path.to_owned(), source })),
            }
        }
        let Some(error) = refusal.or_else(|| reports.write_unfinished(&[]).err()) else {
            let on_exit = reports.clone();
            watchdog::before_exit(move |message| on_exit.fail(message, CUT_SHORT));
            return Ok(reports);
        };
        reports.paths = reports.paths.map(|path| path.filter(|path| path.is_file()));
        reports.fail(&error.to_string(), error.exit_code());
        Err(error)
    }

    /// Replaces the earlier reports that this process's command line names, because the parser has rejected it.
    pub(crate) fn reject_command_line(error: &clap::Error) {
        Self::replace_earlier(error.to_string().lines().next().unwrap_or_default());
    }

    /// Replaces the earlier reports that this process's command line names by an error about its arguments.
    pub(crate) fn replace_earlier(message: &str) {
        let mut reports = Self::default();
        for (flag, path) in earlier_reports(&std::env::args_os().collect::<Vec<_>>(), &FLAGS) {
            reports.paths[flag] = Some(path);
        }
        reports.fail(message, CliError::Usage("").exit_code());
    }

    /// Adds a violation to the reports of a run that is still searching. It replaces a random walk's.
    pub(crate) fn add_violation(&self, sentence: String, verdict: Found) {
        let mut found = self.found();
        found.retain(|(_, old)| old.subject() != verdict.subject());
        found.push((sentence, verdict));
        // The final write reports a lasting error.
        let _ = self.write_unfinished(&found);
    }

    /// Ends a command: prints its last `text`, and writes the reports of its closed ledger.
    ///
    /// `error` is one that came after the result. It, or a failed write, changes the exit code. The reports and the last
    /// line then say so too.
    pub(crate) fn publish(
        &self,
        text: &str,
        error: Option<CliError>,
        render: impl FnOnce() -> Rendered,
    ) -> Result<(), CliError> {
        // The reader of a pipe may take any time.
        watchdog::enter(Stage::Waiting);
        let printed = print(text).map_err(CliError::from);
        let mut ending = error.map_or(printed, Err);
        if self.paths.iter().any(Option::is_some) {
            ending = self.write_result(render(), ending);
        }
        if ending.is_err() {
            // The first error is the one to report.
            let _ = print("ERROR  The result could not be saved in full.\n");
        }
        ending
    }

    fn write_result(&self, result: Rendered, ending: Result<(), CliError>) -> Result<(), CliError> {
        if let Err(error) = ending {
            self.write_texts(&result.with_error(&error).into_texts()).unwrap_or_else(|other| warn(&other.to_string()));
            return Err(error);
        }
        let Err(error) = self.write_texts(&result.clone().into_texts()) else { return Ok(()) };
        // The files that were written have the wrong exit code now. The one that failed will fail again.
        let texts = result.with_error(&error).into_texts();
        let _ = self.write_each(&|index, path| write_interim_report(path, &texts[index]));
        Err(error)
    }

    fn write_texts(&self, texts: &[String; 3]) -> Result<(), CliError> {
        self.write_each(&|index, path| write_report(path, &texts[index]))
    }

    /// Ends the reports with this error. They keep the violations found so far.
    pub(crate) fn fail(&self, message: &str, exit_code: u8) {
        let found = self.found();
        if let Err(error) = self.write_texts(&Rendered::without_result(message, exit_code, &found).into_texts()) {
            warn(&error.to_string());
        }
    }

    fn found(&self) -> MutexGuard<'_, Vec<(String, Found)>> {
        self.found.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn write_unfinished(&self, found: &[(String, Found)]) -> Result<(), CliError> {
        if self.paths.iter().all(Option::is_none) {
            return Ok(());
        }
        let texts = Rendered::without_result(UNFINISHED, CUT_SHORT, found).into_texts();
        self.write_each(&|index, path| write_interim_report(path, &texts[index]))
    }

    /// Attempts all files, so that one failure does not lose the result of the run.
    fn write_each(&self, write: &dyn Fn(usize, &Path) -> io::Result<()>) -> Result<(), CliError> {
        let mut saved = Ok(());
        for (index, path) in self.paths.iter().enumerate().filter_map(|(index, path)| Some((index, path.as_ref()?))) {
            saved = saved.and(write(index, path).map_err(|source| CliError::File { path: path.clone(), source }));
        }
        saved
    }
}
