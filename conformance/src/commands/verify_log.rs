//! `verify-log`: reads a partition's directory, with a progress bar where there is a terminal.

use std::path::PathBuf;

use clap::Args;
use fencepost_fixtures::program::{interruption_flag, write_file};
use indicatif::{ProgressBar, ProgressStyle};

use super::output::{cannot_write, check_output, fail, finish};
use crate::exit::Exit;
use crate::report::printable_lines;
use crate::verify_log::{Directory, VerifyError, pass};

/// Check a Kafka partition directory for corruption and compaction errors
///
/// The directory is only read. Stop the broker first, or check a copy. The command finds:
///   - unreadable batches, wrong checksums and offsets that do not increase
///   - transaction markers that were removed before their data (S8)
///   - aborted transactions that do not match the transaction index (S9, S11)
///   - duplicate keys below the cleaner checkpoint (S13)
///
/// It warns about index entries that the cleaner may apply to a later transaction (N2).
/// See docs/compaction.md for the rules.
///
/// Example:
///   fencepost-conformance verify-log kafka-logs/orders-0
///
/// Exit codes: 0 no violation, 1 violation, 2 usage or file error, 4 interrupted.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct VerifyLogArgs {
    /// The TOPIC-PARTITION directory; checkpoint files are read from its parent
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Also write the findings as JSON
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

pub(super) fn run(arguments: &VerifyLogArgs) -> Exit {
    if let Some(Err(error)) = arguments.json.as_deref().map(check_output) {
        return fail(error);
    }
    let stop = interruption_flag();
    let directory = match Directory::open(&arguments.directory) {
        Ok(directory) => directory,
        Err(error) => return fail(error),
    };
    // Drawn to standard error, and only where that is a terminal.
    let bar = ProgressBar::new(directory.bytes());
    if let Ok(style) = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {binary_bytes_per_sec} {eta}") {
        bar.set_style(style);
    }
    let found = pass::verify(&directory, &stop, &mut |bytes| bar.set_position(bytes));
    bar.finish_and_clear();
    let report = match found {
        Ok(report) => report,
        Err(error @ VerifyError::Interrupted) => {
            fail(error);
            return Exit::CutShort;
        }
        Err(error) => return fail(error),
    };
    let mut exit = if report.has_faults() { Exit::NotAsExpected } else { Exit::AsExpected };
    if let Some(path) = &arguments.json {
        let json = serde_json::to_string_pretty(&report).map_err(std::io::Error::from);
        if let Err(error) = json.and_then(|json| write_file(path, json + "\n")) {
            exit = fail(cannot_write(path, &error));
        }
    }
    finish(&printable_lines(&report.text()), exit)
}
