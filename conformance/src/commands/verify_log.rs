//! `verify-log`: checks partition directories, and compares them with another replica's.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use clap::Args;
use fencepost_fixtures::program::{interruption_flag, write_file};
use fencepost_reference::storage::segment_files::FileName;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::{Value, json};

use super::output::{cannot_write, check_output, fail, finish};
use crate::exit::Exit;
use crate::report::printable_lines;
use crate::verify_log::VerifyError;
use crate::verify_log::compare::compare;
use crate::verify_log::inspection::NEVER_CHECKED;
use crate::verify_log::listing::topic_partition;
use crate::verify_log::live::inspect;

/// Check Kafka log directories for corruption, lost data and compaction errors
///
/// The files are only read, and the broker may be running. The command finds:
///   - missing segments, and a high watermark above the end of the log
///   - unreadable batches, wrong checksums and offsets that do not increase
///   - indexes and leader epochs that disagree with the batches
///   - lost transaction markers, and aborts that do not match the transaction index
///   - duplicate keys in the compacted part of the log (this takes about 20 bytes of memory per key)
///
/// Each finding says what consumers will see and what to do. See docs/verify-log.md.
///
/// Examples:
///   fencepost-conformance verify-log kafka-logs/orders-0
///   fencepost-conformance verify-log kafka-logs --json findings.json
///
/// Exit codes: 0 no violation, 1 violation or divergence, 2 usage or file error, 4 incomplete.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct VerifyLogArgs {
    /// A log.dirs folder, or one TOPIC-PARTITION directory in it
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Also find the first offset at which this other replica (or log.dirs folder) diverges
    #[arg(long, value_name = "DIR")]
    compare: Option<PathBuf>,
    /// Also write the findings as JSON; `-` prints them instead of the text
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

pub(super) fn run(arguments: &VerifyLogArgs) -> Exit {
    let json_file = arguments.json.as_deref().filter(|path| *path != Path::new("-"));
    if let Some(Err(error)) = json_file.map(check_output) {
        return fail(error);
    }
    let prints_json = arguments.json.is_some() && json_file.is_none();
    let mut run = Run { arguments, stop: &interruption_flag(), prints_json, exit: Exit::AsExpected };
    let mut report = match subdirectories_of_log_dir(&arguments.directory) {
        Some(directories) => run.log_dir(&directories),
        None => run.partition(&arguments.directory, arguments.compare.as_deref(), false),
    };
    if run.exit != Exit::Broken {
        run.print(&format!("{NEVER_CHECKED}\n"));
    }
    report["exit"] = run.exit.number().into();
    let report = format!("{report:#}\n");
    match json_file {
        Some(path) => write_file(path, report).map_or_else(|error| fail(cannot_write(path, &error)), |()| run.exit),
        None if prints_json => finish(&report, run.exit),
        None => run.exit,
    }
}

/// Returns `None` unless `path` holds partition directories and is not one itself.
fn subdirectories_of_log_dir(path: &Path) -> Option<Vec<PathBuf>> {
    let entries: Vec<PathBuf> = path.read_dir().ok()?.map(|entry| Some(entry.ok()?.path())).collect::<Option<_>>()?;
    let (files, mut directories): (Vec<_>, Vec<_>) = entries.into_iter().partition(|entry| entry.is_file());
    directories.sort();
    let has_segments = files.iter().filter_map(|file| FileName::parse(file.file_name()?.to_str()?)).count() > 0;
    (!has_segments && directories.iter().any(|entry| topic_partition(entry).is_some())).then_some(directories)
}

struct Run<'a> {
    arguments: &'a VerifyLogArgs,
    stop: &'a AtomicBool,
    prints_json: bool,
    exit: Exit,
}

impl Run<'_> {
    fn print(&mut self, text: &str) {
        if !self.prints_json {
            self.exit = finish(&printable_lines(text), self.exit);
        }
    }

    fn error(&mut self, directory: &Path, error: &str) -> Value {
        self.exit = fail(error);
        json!({ "directory": directory.to_string_lossy(), "errors": [error] })
    }

    fn log_dir(&mut self, directories: &[PathBuf]) -> Value {
        let other_log_dir = self.arguments.compare.as_deref();
        let twin = |path: &PathBuf| Some(other_log_dir?.join(path.file_name()?)).filter(|twin| twin.exists());
        if let Some(other) = other_log_dir.filter(|_| directories.iter().all(|path| twin(path).is_none())) {
            return self
                .error(other, &format!("{} is not a log.dirs folder with any of these partitions", other.display()));
        }
        let (mut partitions, mut skipped) = (Vec::new(), Vec::new());
        for path in directories {
            let reason = if self.stop.load(Ordering::Relaxed) {
                self.exit = self.exit.min(Exit::CutShort);
                "the run was interrupted"
            } else if topic_partition(path).is_none() || path.symlink_metadata().is_err() {
                "not a current partition directory"
            } else {
                partitions.push(self.partition(path, twin(path).as_deref(), true));
                if other_log_dir.is_some() && twin(path).is_none() {
                    self.print(&format!("{}: not compared: the other folder has no replica\n", path.display()));
                }
                continue;
            };
            self.print(&format!("{}: not checked: {reason}\n", path.display()));
            skipped.push(path.to_string_lossy());
        }
        let is_violated = |check: &Value| check["verdict"] == "violated";
        let bad = partitions.iter().filter(|report| {
            report["comparison"]["divergence"].is_object()
                || report["checks"].as_array().is_some_and(|checks| checks.iter().any(is_violated))
        });
        self.print(&format!("Partitions with violations: {} of {}.\n", bad.count(), partitions.len()));
        json!({ "partitions": partitions, "not_checked": skipped })
    }

    fn partition(&mut self, path: &Path, twin: Option<&Path>, brief: bool) -> Value {
        // The bar is drawn to standard error, and only on a terminal.
        let style = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {binary_bytes_per_sec} {eta}");
        let bar = ProgressBar::no_length().with_style(style.expect("a valid template"));
        let inspection = inspect(path, self.stop, &mut |bytes, total| {
            bar.set_length(total);
            bar.set_position(bytes);
        });
        bar.finish_and_clear();
        let inspection = match inspection {
            Ok(inspection) => inspection,
            Err(error) => return self.error(path, &with_advice(&error)),
        };
        self.print(&inspection.brief().filter(|_| brief).unwrap_or_else(|| format!("{inspection}\n")));
        self.exit =
            inspection.errors.iter().map(with_advice).map(fail).fold(self.exit.min(inspection.exit()), Exit::min);
        let mut report = inspection.json();
        if let Some(twin) = twin {
            report["comparison"] = match compare([path, twin], self.stop) {
                Ok(comparison) => {
                    self.print(&comparison.to_string());
                    self.exit = self.exit.min(comparison.exit());
                    json!(comparison)
                }
                Err(error) => self.error(twin, &with_advice(&error)),
            };
        }
        report
    }
}

fn with_advice(error: &VerifyError) -> String {
    let VerifyError::Io { source, .. } = error else { return error.to_string() };
    match source.kind() {
        ErrorKind::PermissionDenied => format!("{error}; run the command as the broker's user"),
        ErrorKind::NotADirectory => format!("{error}; pass the directory that holds the segment files"),
        _ => error.to_string(),
    }
}
