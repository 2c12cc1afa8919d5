//! What all processes of one driver have done in a run: the lines that they got, the operations that they skipped, and
//! the evidence that they still worked at their end.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write as _};
use std::sync::{Mutex, OnceLock};

use serde_json::Value;

use crate::sync::lock;
use crate::{Fault, FreeText};

/// The first line of every conversation, and so of every transcript.
pub const HELLO: &str = r#"{"cmd":"hello","protocol_version":0}"#;

/// The most exceptions that a run shows.
const EXCEPTIONS_SHOWN: usize = 10;

#[derive(Debug, Default)]
pub struct Journal {
    transcript: Option<Mutex<File>>,
    /// The commands of the first test up to its first step, which has succeeded.
    pub(super) control: OnceLock<Vec<String>>,
    skipped: Mutex<BTreeSet<String>>,
    fault: OnceLock<Fault>,
    exceptions: Mutex<Vec<FreeText>>,
}

impl Journal {
    /// Writes all commands to `file` as one conversation, which a single process can read.
    pub fn with_transcript(mut file: File) -> io::Result<Self> {
        writeln!(file, "{HELLO}")?;
        Ok(Self { transcript: Some(Mutex::new(file)), ..Self::default() })
    }

    /// Takes the commands of a whole test, so that parallel processes do not mix theirs.
    pub(super) fn transcribe(&self, commands: &[String]) {
        let Some(file) = self.transcript.as_ref().filter(|_| !commands.is_empty()) else { return };
        if let Err(error) = writeln!(lock(file), "{}", commands.join("\n")) {
            self.note_fault(Fault::broken(format!("cannot write the transcript: {error}")));
        }
    }

    pub fn note_skipped(&self, command: &str) {
        let command: Value = serde_json::from_str(command).expect("a command is JSON");
        lock(&self.skipped).insert(operation_of(&command).to_owned());
    }

    /// Keeps the first fault, because every later process is likely to repeat it.
    pub(super) fn note_fault(&self, fault: Fault) {
        self.fault.get_or_init(|| fault);
    }

    pub(super) fn note_exception(&self, exception: FreeText) {
        let mut known = lock(&self.exceptions);
        if known.len() < EXCEPTIONS_SHOWN && !known.contains(&exception) {
            known.push(exception);
        }
    }

    /// The first different exceptions.
    pub fn exceptions(&self) -> Vec<FreeText> {
        lock(&self.exceptions).clone()
    }

    /// The names of the operations that the driver has skipped.
    pub fn skipped(&self) -> BTreeSet<String> {
        lock(&self.skipped).clone()
    }

    /// The reason why the driver's results cannot be trusted.
    pub fn fault(&self) -> Option<Fault> {
        self.fault.get().cloned()
    }
}

/// The name of a command's operation or function.
fn operation_of(command: &Value) -> &str {
    // A setup operation can wrap the operation, to name its broker.
    let candidates = [&command["do"]["do"], &command["do"], &command["call"]];
    let name = candidates.into_iter().find_map(|value| value.as_object()?.keys().next());
    name.map_or(if command["cmd"] == "reset" { "reset" } else { "observe" }, String::as_str)
}
