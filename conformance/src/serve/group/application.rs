//! The user's program, as the application that a scenario keeps busy.
//!
//! Its output is a pipe that any thread can empty without blocking. The stage does so before it handles a request. A
//! line that was printed before a request was sent is therefore always seen first, however loaded the machine is.

use std::process::{Command, ExitStatus, Stdio};
use std::sync::Arc;

use crate::scenarios::Partition;
use crate::serve::Options;
use crate::serve::TARGET_NAME;
use crate::targets::driver::not_started;
use crate::targets::driver::process::Process;
use crate::targets::{Fault, FaultKind, FreeText};

/// The most bytes that are kept of a line.
const LINE_LIMIT: usize = 1000;
/// The most bytes that one call reads, so that a program that prints without end cannot block the stage. No pipe holds more.
const READ_LIMIT: u64 = 1 << 20;

pub(super) enum Line {
    Read {
        partition: i32,
        offset: i64,
    },
    Error(String),
    /// The program asks for answers that name their record.
    NamedAnswers,
}

/// Dropping it kills the program's process group.
pub(super) struct Application {
    process: Process,
    partial_line: Vec<u8>,
    /// The application is kept busy with the first record of this partition at or above this offset.
    pub(super) trap: Option<(Partition, i64)>,
    /// The records that the application is kept busy with.
    pub(super) busy_with: Vec<(Partition, i64)>,
    /// True if an answer names its record. The other records can then finish while the application is kept busy.
    pub(super) has_named_answers: bool,
    pub(super) is_closing: bool,
    pub(super) has_joined: bool,
    pub(super) last_error: Option<String>,
}

impl Application {
    pub(super) fn start(options: &Options<'_>, environment: &[(&str, String)]) -> Result<Self, Fault> {
        let (program, arguments) = options.command.split_first().expect("`--group` requires a command");
        let mut command = Command::new(program);
        command.args(arguments).env_remove("INSTANCE").env_remove("MAX_POLL_MS").envs(environment.iter().cloned());
        let process = Process::spawn(command, Stdio::piped(), Arc::clone(options.cancelled));
        Ok(Self {
            process: process.map_err(|error| not_started(TARGET_NAME, &error))?,
            partial_line: Vec::new(),
            trap: None,
            busy_with: Vec::new(),
            has_named_answers: false,
            is_closing: false,
            has_joined: false,
            last_error: None,
        })
    }

    /// Returns the lines that the program has completed since the last call, without those that have no meaning.
    pub(super) fn take_lines(&mut self) -> Vec<Line> {
        let mut lines = Vec::new();
        for byte in self.process.printed(READ_LIMIT) {
            if byte == b'\n' {
                lines.extend(parse(&String::from_utf8_lossy(&std::mem::take(&mut self.partial_line))));
            } else if self.partial_line.len() < LINE_LIMIT {
                self.partial_line.push(byte);
            }
        }
        lines
    }

    pub(super) fn is_busy(&self) -> bool {
        !self.busy_with.is_empty()
    }

    /// Lets the application finish the record that it has printed, unless the scenario keeps it busy. Returns true if it
    /// may finish.
    pub(super) fn process(&mut self, partition: Partition, offset: i64) -> bool {
        // A pool may print a later record first. That one must finish, so that a commit can pass the slow one.
        let fits = |from| if self.has_named_answers { offset == from } else { offset >= from };
        let is_trapped = self.trap.take_if(|(trapped, from)| *trapped == partition && fits(*from)).is_some();
        // An answer without a name could reach the slow record.
        let must_wait = is_trapped || (self.is_busy() && !self.has_named_answers);
        if must_wait {
            self.busy_with.push((partition, offset));
        } else {
            self.answer(partition, offset, false);
        }
        !must_wait
    }

    fn answer(&mut self, partition: Partition, offset: i64, closes: bool) {
        self.process.write(&match (self.has_named_answers, closes) {
            (true, true) => format!("close {} {offset}", partition.index()),
            (true, false) => format!("done {} {offset}", partition.index()),
            (false, true) => "close".to_owned(),
            (false, false) => String::new(),
        });
    }

    /// An idle application gets the line `close` at once, and a busy one as the answer to its record.
    pub(super) fn close(&mut self) {
        self.is_closing = true;
        if !self.is_busy() {
            self.process.write("close");
        }
    }

    /// Returns the records that the application may now finish.
    pub(super) fn resume(&mut self) -> Vec<(Partition, i64)> {
        let finished = std::mem::take(&mut self.busy_with);
        for (partition, offset) in &finished {
            self.answer(*partition, *offset, self.is_closing);
        }
        finished
    }

    /// True if two records of the partition wait for an answer.
    pub(super) fn has_several_open(&self, partition: Partition) -> bool {
        self.busy_with.iter().filter(|(busy, _)| *busy == partition).count() > 1
    }

    pub(super) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.process.exit_status()
    }

    /// Returns the end of the program's standard error.
    pub(super) fn kill(&mut self) -> FreeText {
        self.process.kill()
    }

    pub(super) fn fault(&self, kind: FaultKind, message: &str) -> Fault {
        let error = self.last_error.as_ref().map(|error| format!("; it printed `error {error}`"));
        Fault::new(kind, format!("{message}{}", error.unwrap_or_default()))
    }
}

fn parse(line: &str) -> Option<Line> {
    match line.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["error", text @ ..] => Some(Line::Error(text.join(" "))),
        ["answers", "named"] => Some(Line::NamedAnswers),
        ["read", partition, offset, ..] => {
            Some(Line::Read { partition: partition.parse().ok()?, offset: offset.parse().ok()? })
        }
        _ => None,
    }
}
