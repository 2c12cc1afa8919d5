//! The processes of a baseline. Each thread that calls it has one to itself for that time.

use std::io::{self, BufRead, BufReader, BufWriter, Read, Write};
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, mpsc};
use std::time::{Duration, Instant};

use fencepost_engine::effort;
use fencepost_engine::limits::Limits;
use fencepost_fixtures::program::printable;
use serde::Deserialize;

use super::instance::Unpatched;
use super::wire::{Call, GREETING, Keys, Method, Outcome, encoded, read_frame, write_frame};
use crate::config::{Question, QuestionError, ResolvedConfig};
use crate::tables::{Cache, cached};

/// The flag of `hunt` that makes a program serve as a baseline.
pub const SERVING_FLAG: &str = "as-baseline";
/// A program that has not greeted after this time is taken for another kind of program.
const START_TIME: Duration = Duration::from_secs(20);

/// An unpatched `fencepost-model`.
pub struct Program {
    path: PathBuf,
    idle: Mutex<Vec<Process>>,
    /// By the name of their configuration.
    keys: Cache<String, Keys>,
    failure: OnceLock<String>,
}

struct Process {
    child: Running,
    input: BufWriter<ChildStdin>,
    output: BufReader<ChildStdout>,
}

/// Ends its process when it is dropped.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Program {
    /// Starts its first process. The error says why it cannot serve.
    pub fn start(path: &Path) -> Result<Self, String> {
        // An existing file wins over a program of that name on the `PATH`.
        let path =
            if path.is_file() && path.parent() == Some(Path::new("")) { &Path::new(".").join(path) } else { path };
        let program =
            Self { path: path.to_owned(), idle: Mutex::default(), keys: Cache::default(), failure: OnceLock::new() };
        let process =
            Process::start(path).map_err(|why| format!("{} cannot serve as the baseline: {why}", program.name()))?;
        program.release(process);
        Ok(program)
    }

    /// Its path as the user wrote it.
    #[must_use]
    pub fn name(&self) -> String {
        printable(&self.path.display().to_string())
    }

    /// Set once a process has died. Each call then unwinds, and no result that needs the baseline counts.
    #[must_use]
    pub fn failure(&self) -> Option<&str> {
        self.failure.get().map(String::as_str)
    }

    /// The baseline's form of one of this program's configurations.
    pub(crate) fn configure(self: &Arc<Self>, mut config: ResolvedConfig) -> Result<ResolvedConfig, QuestionError> {
        let keys = cached(&self.keys, config.instance.name().to_owned(), &|| {
            let keys: Result<Keys, String> =
                self.decoded(&self.call(config.question(), Method::Configure, &Limits::default()));
            keys.map_err(|why| QuestionError::Invalid(format!("in the baseline {}, {why}", self.name())))
        })?;
        // No repair may try a rule that only the patch has.
        config.rules.retain(|rule| keys.rules.contains(&rule.name));
        let instance = Arc::new(Unpatched::new(Arc::clone(self), config.instance, keys));
        Ok(ResolvedConfig { instance, equivalent: None, ..config })
    }

    /// Returns the result's bytes. The baseline's work counts as this thread's, and its model's panic continues here.
    pub(super) fn call(&self, question: &Question, method: Method, limits: &Limits) -> Vec<u8> {
        if let Some(failure) = self.failure() {
            resume_unwind(Box::new(failure.to_owned()));
        }
        let (prices, work) = effort::allowance();
        let left = limits.deadline.map(|end| end.saturating_duration_since(Instant::now()));
        let call = Call {
            question: question.clone(),
            method,
            prices,
            work,
            time: if limits.stopped().is_some() { Some(Duration::ZERO) } else { left },
            states: limits.states,
            memory_bytes: limits.memory_bytes,
        };
        let idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner).pop();
        let mut process = idle.map_or_else(|| Process::start(&self.path), Ok).unwrap_or_else(|why| self.fail(&why));
        let [outcome, result] = process.exchange(&call).unwrap_or_else(|error| self.fail(&process.child.end(&error)));
        self.release(process);
        match self.decoded::<Outcome>(&outcome) {
            Ok(cost) => effort::charge(cost),
            Err(failed) => resume_unwind(Box::new(failed)),
        }
        result
    }

    pub(super) fn decoded<'a, T: Deserialize<'a>>(&self, bytes: &'a [u8]) -> T {
        postcard::from_bytes(bytes).unwrap_or_else(|_| self.garbled())
    }

    pub(super) fn garbled(&self) -> ! {
        self.fail("its response is unreadable. Build it from a revision that is closer to the patch")
    }

    fn release(&self, process: Process) {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner).push(process);
    }

    fn fail(&self, why: &str) -> ! {
        let failure =
            self.failure.get_or_init(|| format!("the baseline {} failed during the review: {why}", self.name()));
        resume_unwind(Box::new(failure.clone()))
    }
}

impl Process {
    fn start(path: &Path) -> Result<Self, String> {
        let mut command = Command::new(path);
        command.args(["hunt", &format!("--{SERVING_FLAG}")]).stdin(Stdio::piped()).stdout(Stdio::piped());
        // A wrong program would complain about a flag that the user has not typed. A model's panic comes as a result.
        command.stderr(Stdio::null());
        let mut child = Running(command.spawn().map_err(|error| error.to_string())?);
        let input = BufWriter::new(child.0.stdin.take().expect("it is piped"));
        let mut output = BufReader::new(child.0.stdout.take().expect("it is piped"));
        let (sender, greeted) = mpsc::channel();
        std::thread::spawn(move || {
            let mut line = Vec::new();
            let _ = output.by_ref().take(2 * GREETING.len() as u64).read_until(b'\n', &mut line);
            let _ = sender.send((line, output));
        });
        match greeted.recv_timeout(START_TIME) {
            Ok((line, output)) if line == GREETING.as_bytes() => Ok(Self { child, input, output }),
            Ok((line, _)) if line.starts_with(b"fencepost baseline") => {
                Err("it has another version of the protocol. Build it from a revision that is closer to the patch"
                    .to_owned())
            }
            _ => Err("it is no fencepost-model of 0.3.0 or later".to_owned()),
        }
    }

    fn exchange(&mut self, call: &Call) -> io::Result<[Vec<u8>; 2]> {
        write_frame(&mut self.input, &encoded(call))?;
        self.input.flush()?;
        Ok([read_frame(&mut self.output)?, read_frame(&mut self.output)?])
    }
}

impl Running {
    /// Says how the process has ended, after its pipe has failed with this error.
    fn end(&mut self, error: &io::Error) -> String {
        let _ = self.0.kill();
        self.0.wait().map_or_else(|_| error.to_string(), |status| format!("it ended with {status}"))
    }
}
