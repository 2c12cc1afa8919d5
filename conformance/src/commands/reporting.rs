//! The flags for reports and for the expectation list.

use std::path::{Path, PathBuf};

use clap::Args;
use fencepost_run::{earlier_reports, write_interim_report};

use crate::assessment::Assessment;
use crate::exit::Exit;
use crate::runs::output::{cannot_write, fail};
use crate::runs::reporting::{Format, Reports, render};
use crate::verify_log::report::Report;

#[derive(Debug, Args)]
pub(super) struct ReportArgs {
    /// The expectation list: the target's known failures, and the traces that it must compare
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    expect: Option<PathBuf>,
    /// Update the expectation list after a complete run; you then add a reason to each new entry
    #[arg(long, requires = "expect", help_heading = "Reports")]
    update_expect: bool,
    #[command(flatten)]
    formats: FormatArgs,
}

impl ReportArgs {
    pub(super) fn has_list(&self) -> bool {
        self.expect.is_some()
    }

    pub(super) fn list_file(&self) -> Option<&Path> {
        self.expect.as_deref()
    }

    pub(super) fn reports(&self) -> Reports<'_> {
        Reports { list: self.list_file(), updates_list: self.update_expect, ..self.formats.reports() }
    }
}

#[derive(Debug, Args)]
pub(super) struct FormatArgs {
    /// Format of the report on standard output
    #[arg(long, value_name = "FORMAT", default_value = "terminal", help_heading = "Reports")]
    format: Format,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    junit: Option<PathBuf>,
    /// Also write the results as Markdown, for the summary of a CI run
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    markdown: Option<PathBuf>,
    /// Also write the results as JSON
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    json: Option<PathBuf>,
    /// Also list each trace, the failures that you have accepted, and whole states
    #[arg(long, short, help_heading = "Reports")]
    verbose: bool,
}

impl FormatArgs {
    pub(super) fn reports(&self) -> Reports<'_> {
        let files = [(&self.junit, Format::Junit), (&self.markdown, Format::Markdown), (&self.json, Format::Json)];
        Reports {
            list: None,
            updates_list: false,
            format: self.format,
            files: files.into_iter().filter_map(|(path, format)| Some((path.as_deref()?, format))).collect(),
            verbose: self.verbose,
        }
    }
}

/// Replaces the earlier reports that this process's command line names, because the parser has rejected it.
pub(super) fn reject_command_line(error: &clap::Error) {
    let arguments: Vec<_> = std::env::args_os().collect();
    // The parser's message may quote an argument, which may be a password.
    let message = format!("invalid command line: {}", error.kind());
    let assessment = Assessment { errors: vec![message.clone()], ..Assessment::empty("no target") };
    for (flag, path) in earlier_reports(&arguments, &["--junit", "--markdown", "--json"]) {
        let text = match [Format::Junit, Format::Markdown, Format::Json][flag] {
            Format::Json if arguments.get(1).is_some_and(|command| command == "verify-log") => {
                Report::without_result(Path::new(""), &message, Exit::Broken).to_json()
            }
            format => render(format, &assessment, false),
        };
        if let Err(error) = write_interim_report(&path, &text) {
            fail(cannot_write(&path, &error));
        }
    }
}
