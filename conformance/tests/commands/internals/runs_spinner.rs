//! Tests of `runs::spinner`.

use std::sync::mpsc;
use std::time::Duration;

use fencepost_conformance::testing::runs::{Spinner, log_lines};
use indicatif::ProgressBar;

#[test]
fn a_log_names_the_current_phase_until_the_run_ends() {
    let (running, ended) = mpsc::channel();
    let spinner = Spinner { bar: ProgressBar::hidden(), running };
    let mut lines = log_lines(spinner.bar.clone(), Duration::ZERO, ended);
    let mut next = || lines.next().map(|line| line.split_once(" s] ").expect("the seconds").1.to_owned());
    spinner.counted_phase("Traces", 3);
    spinner.advance();
    assert_eq!(next().as_deref(), Some("Traces: 1/3"));
    spinner.phase("Cleaning up");
    assert_eq!(next().as_deref(), Some("Cleaning up"));
    drop(spinner);
    assert_eq!(next(), None);
}
