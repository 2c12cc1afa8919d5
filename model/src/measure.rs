//! Measures the user CPU time and memory of an exhaustive search, as the operating system reports them.
//!
//! Each measurement runs in a separate process, so that it has its own memory peak. It uses CPU time because wall-clock
//! time depends on the machine's other load.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use fencepost_fixtures::program::{Outputs, write_file};
use serde::{Deserialize, Serialize};

use crate::check::report::grouped;
use crate::engine::limits::{Limits, Silent, peak_bytes};
use crate::engine::runs::Order;
use crate::registry::Subject;

/// One measurement.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Measured {
    /// The configuration's name.
    pub configuration: String,
    /// The search order: `breadth first` or `depth first`.
    pub order: String,
    /// The number of distinct states.
    pub unique: u64,
    /// The number of states generated, including duplicates.
    pub generated: u64,
    /// The user CPU time of all threads during the search, in seconds.
    pub user_seconds: f64,
    /// The growth of the process's peak memory during the search, in bytes.
    pub memory_bytes: u64,
}

/// Clock ticks per second in `/proc` (`USER_HZ`). This does not depend on the kernel's internal tick rate.
const TICKS: f64 = 100.0;

/// Returns the process's user CPU time in seconds, or 0 if the system does not report it.
fn user_seconds() -> f64 {
    let stat = fs::read_to_string("/proc/self/stat").unwrap_or_default();
    // The program name is in parentheses and may contain spaces. `utime` is the 12th field after it.
    let after = stat.rsplit_once(')').map_or("", |(_, after)| after);
    let ticks: f64 = after.split_whitespace().nth(11).and_then(|field| field.parse().ok()).unwrap_or(0.0);
    ticks / TICKS
}

/// An error from building the table of measurements.
#[derive(Debug, thiserror::Error)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum MeasureError {
    /// The child process for a measurement could not be started.
    #[error("a measurement could not be started: {0}")]
    Start(#[source] io::Error),
    /// The child process for this configuration did not print a valid measurement.
    #[error("the measurement of {0} failed")]
    Failed(String),
    /// The Markdown page could not be read or written.
    #[error("{}: {source}", path.display())]
    Page {
        /// The path of the page.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
}

const BEGIN: &str = "<!-- measured: written by `just bench` -->";
const END: &str = "<!-- end of what was measured -->";

/// Measures each configuration in both search orders, each time in a new process.
///
/// Writes the table between the marker comments in `page`, and returns it.
pub fn table(configurations: &[String], page: &Path) -> Result<String, MeasureError> {
    let in_page = |source| MeasureError::Page { path: page.to_owned(), source };
    Outputs::default().claim_update(page).map_err(in_page)?;
    let program = std::env::current_exe().map_err(MeasureError::Start)?;
    let mut rows = Vec::new();
    for configuration in configurations {
        for order in [&["--breadth-first"][..], &[]] {
            let output = Command::new(&program)
                .arg("measure")
                .arg(configuration)
                .args(order)
                .output()
                .map_err(MeasureError::Start)?;
            let row: Measured =
                serde_json::from_slice(&output.stdout).map_err(|_| MeasureError::Failed(configuration.clone()))?;
            rows.push(row);
        }
    }
    let table = format!("{BEGIN}\n\n{}\n\n{}\n{END}\n", machine(), markdown(&rows));
    let old = match fs::read_to_string(page) {
        Ok(old) => old,
        Err(error) if error.kind() == io::ErrorKind::NotFound => "# Performance\n\n".to_owned(),
        Err(source) => return Err(in_page(source)),
    };
    let (before, after) = match (old.split_once(BEGIN), old.split_once(END)) {
        (Some((before, _)), Some((_, after))) => (before, after.trim_start_matches('\n')),
        _ => (old.as_str(), ""),
    };
    write_file(page, format!("{before}{table}{after}")).map_err(in_page)?;
    Ok(table)
}

/// Describes this machine's processor, memory and operating system in one sentence.
fn machine() -> String {
    let first = |file: &str, key: &str| {
        let text = fs::read_to_string(file).unwrap_or_default();
        let line = text.lines().find_map(|line| line.strip_prefix(key)?.trim_start().strip_prefix(':'));
        line.map_or_else(|| "unknown".to_owned(), |value| value.trim().to_owned())
    };
    let processors = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let memory: u64 = fs::read_to_string("/proc/meminfo")
        .ok()
        .and_then(|text| text.lines().next()?.split_whitespace().nth(1)?.parse().ok())
        .unwrap_or(0);
    format!(
        "Measured on {} ({processors} processors seen), {} GB, {} {}; one thread.",
        first("/proc/cpuinfo", "model name"),
        memory.div_ceil(1_000_000),
        std::env::consts::OS,
        std::env::consts::ARCH,
    )
}

fn markdown(rows: &[Measured]) -> String {
    let mut text = "| configuration | order | unique states | generated | user CPU, s | unique/s | bytes per state |\n\
                    |---|---|---:|---:|---:|---:|---:|\n"
        .to_owned();
    for row in rows {
        let _ = writeln!(
            text,
            "| {} | {} | {} | {} | {:.2} | {} | {} |",
            row.configuration,
            row.order,
            grouped(row.unique),
            grouped(row.generated),
            row.user_seconds,
            grouped(rate(row.unique, row.user_seconds)),
            row.memory_bytes / row.unique.max(1),
        );
    }
    text
}

fn rate(number: u64, seconds: f64) -> u64 {
    #[expect(clippy::cast_precision_loss, clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a rate")]
    let rate = (number as f64 / seconds.max(0.01)) as u64;
    rate
}

/// Searches all states of a configuration on `threads` threads, and measures the cost.
pub fn measure(subject: &dyn Subject, order: Order, threads: usize) -> Measured {
    let before = (user_seconds(), peak_bytes().unwrap_or(0));
    let counted = subject.count(order, threads, &Limits::default(), &Silent);
    let after = (user_seconds(), peak_bytes().unwrap_or(0));
    Measured {
        configuration: subject.name().to_owned(),
        order: match order {
            Order::BreadthFirst => "breadth first",
            Order::DepthFirst => "depth first",
        }
        .to_owned(),
        unique: counted.progress.unique,
        generated: counted.progress.generated,
        user_seconds: after.0 - before.0,
        memory_bytes: after.1.saturating_sub(before.1),
    }
}
