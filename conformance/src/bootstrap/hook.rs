//! Runs the user's command for an administrative step: `--move-leader` or `--compact`.

use std::io::{self, Write as _};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, Instant};

use kafka_protocol::messages::BrokerId;

use super::client::error::{Error, Result};
use super::partition::Partition;
use crate::targets::driver::process::{CANCEL_INTERVAL, Process};
use crate::targets::sync::lock;

pub(super) struct Hook {
    flag: &'static str,
    line: String,
    /// Set once the command has timed out. It is not run again, because every trace would wait as long.
    timeout: OnceLock<Error>,
    /// What the first call that did not work did instead.
    first_problem: OnceLock<String>,
    has_worked: AtomicBool,
    /// The calls that have left work in the background. It is killed when the run ends.
    background: Mutex<Vec<Process>>,
}

impl Hook {
    pub(super) fn new(flag: &'static str, line: String) -> Self {
        let (timeout, first_problem) = (OnceLock::new(), OnceLock::new());
        Self { flag, line, timeout, first_problem, has_worked: AtomicBool::new(false), background: Mutex::default() }
    }

    /// Runs the command in a shell, with the partition in its environment. A failure loses the trace.
    pub(super) fn run(&self, partition: &Partition, new_leader: Option<BrokerId>, limit: Duration) -> Result<()> {
        if let Some(timeout) = self.timeout.get() {
            return Err(timeout.clone());
        }
        let client = &partition.client;
        let mut command = Command::new("sh");
        command.args(["-c", &self.line]).env("BOOTSTRAP", client.bootstrap());
        command.env("TOPIC", &partition.topic).env("PARTITION", "0");
        command.envs(partition.replicas.first().map(|id| ("LEADER", id.to_string())));
        command.envs(new_leader.map(|id| ("NEW_LEADER", id.to_string())));
        let mut process = Process::spawn(command, Stdio::null(), client.interruption_flag())
            .map_err(|error| self.problem(&format!("cannot be started: {error}")))?;
        let start = Instant::now();
        while start.elapsed() < limit {
            match process.end() {
                Some(status) if status.success() => {
                    let mut background = lock(&self.background);
                    background.push(process);
                    background.retain(Process::has_descendants);
                    return Ok(());
                }
                Some(status) => {
                    // The shell may quote the command line, so its output goes into no report.
                    if self.first_problem.get().is_none() {
                        let _ = writeln!(io::stderr(), "The command of {} has failed.", self.flag);
                        process.kill().print();
                    }
                    return Err(self.problem(&format!("failed ({status})")));
                }
                None => client.wait(CANCEL_INTERVAL)?,
            }
        }
        Err(self.timeout.get_or_init(|| self.problem(&format!("ran longer than {limit:?}"))).clone())
    }

    /// Records that the broker shows the effect of a call.
    pub(super) fn confirm(&self) {
        self.has_worked.store(true, Ordering::Relaxed);
    }

    /// Records that a call did not work, and returns the reason for its trace.
    pub(super) fn problem(&self, what: &str) -> Error {
        self.first_problem.get_or_init(|| what.to_owned());
        Error::Lost(format!("the {} command {what}", self.flag))
    }

    /// The error of a run in which the command was called and never worked.
    pub(super) fn failure(&self) -> Option<String> {
        if self.has_worked.load(Ordering::Relaxed) {
            return None;
        }
        let problem = self.first_problem.get()?;
        Some(format!("the {} command never succeeded. It {problem}", self.flag))
    }
}
