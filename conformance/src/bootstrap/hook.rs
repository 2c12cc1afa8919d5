//! Runs the user's command for an administrative step: `--move-leader` or `--compact`.

use std::process::Command;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use kafka_protocol::messages::BrokerId;

use super::client::error::{Error, Result};
use super::partition::Partition;
use crate::targets::driver::process::{NoLine, Process};

pub(super) struct Hook {
    flag: &'static str,
    line: String,
    /// Set once the command has timed out. It is not run again, because every trace would wait as long.
    timeout: OnceLock<Error>,
}

impl Hook {
    pub(super) fn new(flag: &'static str, line: String) -> Self {
        Self { flag, line, timeout: OnceLock::new() }
    }

    /// Runs the command in a shell, with the partition in its environment. A failure makes the trace inconclusive.
    pub(super) fn run(&self, partition: &Partition, new_leader: Option<BrokerId>, limit: Duration) -> Result<()> {
        if let Some(timeout) = self.timeout.get() {
            return Err(timeout.clone());
        }
        let (client, flag) = (&partition.client, self.flag);
        let mut command = Command::new("sh");
        command.args(["-c", &self.line]).env("BOOTSTRAP", client.bootstrap());
        command.env("TOPIC", &partition.topic).env("PARTITION", "0");
        command.envs(partition.replicas.first().map(|id| ("LEADER", id.to_string())));
        command.envs(new_leader.map(|id| ("NEW_LEADER", id.to_string())));
        let mut process = Process::spawn(command, client.interruption_flag())
            .map_err(|error| Error::Unsupported(format!("cannot start the {flag} command: {error}")))?;
        let start = Instant::now();
        while let Some(left) = limit.checked_sub(start.elapsed()) {
            match process.read(left) {
                Err(NoLine::Ended(Some(status))) if status.success() => return Ok(()),
                Err(NoLine::Ended(Some(status))) => {
                    let output = process.kill();
                    let last_line = output.lines().last().unwrap_or("no error output");
                    return Err(Error::Unsupported(format!("the {flag} command failed ({status}): {last_line}")));
                }
                _ => client.check_cancelled()?,
            }
        }
        Err(self
            .timeout
            .get_or_init(|| Error::Unsupported(format!("the {flag} command ran longer than {limit:?}")))
            .clone())
    }
}
