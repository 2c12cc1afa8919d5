//! `verify-log`: checks partition directories, and compares them with another replica's.

use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use fencepost_fixtures::program::printable;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};
use fencepost_run::{Outputs, UNFINISHED, interruption_flag, with_checksum, write_interim_report, write_report};
use indicatif::{ProgressBar, ProgressStyle};

use super::output::{cannot_write, conclude, enter_error, print_or_enter};
use crate::exit::Exit;
use crate::report::{printable_lines, printable_path};
use crate::verify_log::VerifyError;
use crate::verify_log::checkpoints::Checkpoints;
use crate::verify_log::compare::compare;
use crate::verify_log::inspection::NEVER_CHECKED;
use crate::verify_log::listing::topic_partition;
use crate::verify_log::live::inspect;
use crate::verify_log::log_dir::LogDir;
use crate::verify_log::report::{Checked, Compared, Folder, Partition, Report, Unreadable, name_of};

pub(crate) struct Request<'a> {
    pub(crate) directory: &'a Path,
    /// The other replica, or its `log.dirs` folder.
    pub(crate) compare: Option<&'a Path>,
    /// The file for the JSON report, or `-` for standard output.
    pub(crate) json: Option<&'a Path>,
}

pub(crate) fn run(request: &Request<'_>) -> Conclusion {
    let mut ledger = Ledger::default();
    let json_file = request.json.filter(|path| *path != Path::new("-"));
    if let Some(path) = json_file {
        let mut outputs = Outputs::default();
        std::iter::once(request.directory).chain(request.compare).for_each(|directory| outputs.protect(directory));
        let unfinished = Report::without_result(request.directory, UNFINISHED, Exit::CutShort).to_json();
        if let Err(error) = outputs.claim_report(path).and_then(|()| write_interim_report(path, &unfinished)) {
            enter_error(&mut ledger, cannot_write(path, &error));
            return conclude(ledger);
        }
    }
    let mut run = Run {
        request,
        stop: &interruption_flag(),
        checkpoints: Checkpoints::default(),
        prints_json: request.json.is_some() && json_file.is_none(),
        compared_anything: false,
        checked_anything: false,
        ledger,
    };
    let checked = match LogDir::read(request.directory, &mut run.checkpoints) {
        Some(log_dir) => run.log_dir(&log_dir),
        None => Checked::Partition(
            run.partition(request.directory, request.compare, false).expect("only a folder skips a partition"),
        ),
    };
    if request.compare.is_some() && !run.compared_anything && !run.ledger.has(Cause::Error) {
        run.ledger.mark(Cause::CutShort);
        run.print("No record was compared.\n");
    }
    if !run.ledger.has(Cause::Error) {
        run.print(&format!("{NEVER_CHECKED}\n"));
    }
    let (mut ledger, directory) = (run.ledger, printable_path(request.directory));
    ledger.require(&directory, run.checked_anything, || format!("{directory} has no current partition directory"));
    let report = Report::new(checked, Exit::of(&ledger.clone().close())).to_json();
    match json_file {
        Some(path) => {
            write_report(path, &report).unwrap_or_else(|error| enter_error(&mut ledger, cannot_write(path, &error)));
        }
        None if run.prints_json => print_or_enter(&mut ledger, &with_checksum(&report)),
        None => {}
    }
    conclude(ledger)
}

struct Run<'a> {
    request: &'a Request<'a>,
    stop: &'a AtomicBool,
    checkpoints: Checkpoints,
    prints_json: bool,
    compared_anything: bool,
    checked_anything: bool,
    ledger: Ledger,
}

impl Run<'_> {
    fn print(&mut self, text: &str) {
        if !self.prints_json {
            print_or_enter(&mut self.ledger, &printable_lines(text));
        }
    }

    /// Enters the result of one partition or comparison.
    fn enter(&mut self, result: Exit) {
        self.ledger.mark(match result {
            Exit::AsExpected => return,
            Exit::NotAsExpected => Cause::Unexpected,
            Exit::Stale => Cause::Stale,
            Exit::CutShort => Cause::CutShort,
            Exit::Broken => Cause::Error,
        });
    }

    fn error(&mut self, directory: &Path, error: &str) -> Unreadable {
        enter_error(&mut self.ledger, printable(error));
        Unreadable::new(directory, error)
    }

    fn log_dir(&mut self, log_dir: &LogDir) -> Checked {
        let directories = &log_dir.directories;
        let other_log_dir = self.request.compare;
        let twin = |path: &PathBuf| Some(other_log_dir?.join(path.file_name()?)).filter(|twin| twin.exists());
        if !directories.is_empty()
            && directories.iter().all(|path| twin(path).is_none())
            && let Some(other) = other_log_dir
        {
            let error = format!("{} is not a log.dirs folder with any of these partitions", other.display());
            return Checked::Partition(Partition::Unreadable(self.error(other, &error)));
        }
        let (mut partitions, mut skipped) = (Vec::new(), Vec::new());
        for path in directories {
            let reason = if self.stop.load(Ordering::Relaxed) {
                self.enter(Exit::CutShort);
                "the run was interrupted"
            } else if topic_partition(path).is_none() || path.symlink_metadata().is_err() {
                "not a current partition directory"
            } else if let Some(report) = self.partition(path, twin(path).as_deref(), true) {
                partitions.push(report);
                if other_log_dir.is_some() && twin(path).is_none() {
                    self.print(&format!("{}: not compared: the other folder has no replica\n", printable_path(path)));
                }
                continue;
            } else {
                "the broker has moved or deleted it"
            };
            self.print(&format!("{}: not checked: {reason}\n", printable_path(path)));
            skipped.push(name_of(path));
        }
        let other = other_log_dir.and_then(|path| LogDir::read(path, &mut self.checkpoints));
        let missing: Vec<_> = log_dir.absent.iter().chain(other.iter().flat_map(|other| &other.absent)).collect();
        for path in &missing {
            self.enter(Exit::CutShort);
            let path = printable_path(path);
            self.print(&format!(
                "{path}: MISSING: the checkpoint files list this partition, but its directory is gone\n"
            ));
        }
        let is_only_there = |path: &&PathBuf| {
            let own = path.file_name().map(|name| self.request.directory.join(name));
            topic_partition(path).is_some() && own.is_some_and(|own| !own.exists())
        };
        let only_there: Vec<_> = other.iter().flat_map(|other| &other.directories).filter(is_only_there).collect();
        for path in &only_there {
            self.print(&format!("{}: not compared: only this folder has a replica\n", printable_path(path)));
        }
        let conflicts = &log_dir.topic_id_conflicts;
        for [one, other] in conflicts.iter().map(|paths| paths.each_ref().map(|path| printable_path(path))) {
            self.enter(Exit::NotAsExpected);
            self.print(&format!("{one} and {other} have DIFFERENT TOPIC IDS: one belongs to a deleted topic\n"));
        }
        let bad = partitions.iter().filter(|partition| partition.has_violation());
        self.print(&format!("Partitions with violations: {} of {}.\n", bad.count(), partitions.len()));
        if !missing.is_empty() {
            self.print(&format!(
                "Missing partitions: {}. Unless this is a partial copy, their data is lost.\n",
                missing.len()
            ));
        }
        let names = |paths: &[&PathBuf]| paths.iter().map(|path| name_of(path)).collect();
        Checked::Folder(Folder {
            partitions,
            not_checked: skipped,
            missing: names(&missing),
            only_in_other: names(&only_there),
            topic_id_conflicts: conflicts.iter().map(|paths| paths.each_ref().map(|path| name_of(path))).collect(),
        })
    }

    /// `brief` is true within a folder. Returns `None` if the partition has left that folder meanwhile.
    fn partition(&mut self, path: &Path, twin: Option<&Path>, brief: bool) -> Option<Partition> {
        // The bar is drawn to standard error, and only on a terminal.
        let style = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {binary_bytes_per_sec} {eta}");
        let bar = ProgressBar::no_length().with_style(style.expect("a valid template"));
        let inspection = inspect(path, &mut self.checkpoints, self.stop, &mut |bytes, total| {
            bar.set_length(total);
            bar.set_position(bytes);
        });
        bar.finish_and_clear();
        let inspection = match inspection {
            Ok(inspection) => inspection,
            Err(error) if brief && has_left(path, &error) => return None,
            Err(error) => return Some(Partition::Unreadable(self.error(path, &with_advice(&error)))),
        };
        let line = if brief { inspection.brief() } else { None };
        self.print(&line.unwrap_or_else(|| format!("{inspection}\n")));
        self.checked_anything = true;
        self.enter(inspection.exit());
        inspection.errors.iter().for_each(|error| enter_error(&mut self.ledger, printable(&with_advice(error))));
        let mut report = inspection.report();
        if let Some(twin) = twin.filter(|twin| is_same_directory(path, twin)) {
            let error =
                format!("{} and {} are the same directory; pass another replica", path.display(), twin.display());
            report.comparison = Some(Compared::Unreadable(self.error(twin, &error)));
        } else if let Some(twin) = twin {
            let compared = match compare([path, twin], &mut self.checkpoints, self.stop) {
                Ok(comparison) => {
                    self.print(&comparison.to_string());
                    self.enter(comparison.exit());
                    self.compared_anything |= comparison.compared_anything();
                    Compared::Result(comparison)
                }
                Err(VerifyError::NoSegments(empty)) if empty == path || (brief && empty == twin) => {
                    // The check of `path` has already reported what it has lost.
                    self.enter(if empty == path { inspection.exit() } else { Exit::CutShort });
                    self.print(&format!("{}: not compared: it has no segment\n", printable_path(&empty)));
                    Compared::Nothing
                }
                Err(error) if brief && (has_left(path, &error) || has_left(twin, &error)) => {
                    self.print(&format!("{}: not compared: a broker has moved or deleted it\n", printable_path(path)));
                    Compared::Nothing
                }
                Err(error) => Compared::Unreadable(self.error(twin, &with_advice(&error))),
            };
            report.comparison = Some(compared);
        }
        Some(Partition::Inspected(Box::new(report)))
    }
}

/// True if the error comes from a directory that was renamed during the run. Another one may have its name by now.
fn has_left(directory: &Path, error: &VerifyError) -> bool {
    let was_absent =
        matches!(error, VerifyError::Io { path, source } if path == directory && source.kind() == ErrorKind::NotFound);
    directory.symlink_metadata().is_err() || was_absent && directory.is_dir()
}

fn is_same_directory(one: &Path, other: &Path) -> bool {
    // Two mounts of one directory have different paths.
    let identity = |path: &Path| path.metadata().map(|found| (found.dev(), found.ino())).ok();
    identity(one).is_some_and(|one| Some(one) == identity(other))
}

fn with_advice(error: &VerifyError) -> String {
    let VerifyError::Io { source, .. } = error else { return error.to_string() };
    match source.kind() {
        ErrorKind::PermissionDenied => format!("{error}; run the command as the broker's user"),
        ErrorKind::NotADirectory => format!("{error}; pass the directory that holds the segment files"),
        _ => error.to_string(),
    }
}
