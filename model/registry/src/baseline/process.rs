//! One process of a baseline, and the list of all of them for the watchdog.

use std::io::{self, BufRead, BufReader, BufWriter, Read, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError, mpsc};
use std::time::Duration;

use super::wire::{Call, GREETING, GREETING_WITHOUT_DIGESTS, encoded, read_frame, write_frame};

/// The flag of `hunt` that makes a program serve as a baseline.
pub const SERVING_FLAG: &str = "as-baseline";
/// A program that has not greeted after this time is taken for another kind of program.
const START_TIME: Duration = Duration::from_secs(20);

static CHILDREN: Mutex<Vec<Child>> = Mutex::new(Vec::new());

fn children() -> MutexGuard<'static, Vec<Child>> {
    CHILDREN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Whether any process of a baseline runs.
#[must_use]
pub fn has_processes() -> bool {
    !children().is_empty()
}

/// The resident memory of the largest process of a baseline. It is 0 on a system without `/proc`.
#[must_use]
pub fn largest_process_bytes() -> u64 {
    children().iter().filter_map(resident_bytes).max().unwrap_or(0)
}

fn resident_bytes(child: &Child) -> Option<u64> {
    let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let kilobytes: u64 = line.split_whitespace().next()?.parse().ok()?;
    Some(kilobytes << 10)
}

/// Exits without leaving a process of a baseline behind.
pub fn end_processes_and_exit(code: i32) -> ! {
    // The lock stays taken, so that no other thread starts a process, or reports the end of one as a failure.
    let mut children = children();
    for child in children.iter_mut() {
        let _ = child.kill();
    }
    std::process::exit(code)
}

/// The ID of one of the [`CHILDREN`], which ends when this is dropped.
struct Running(u32);

impl Running {
    fn end(&self) -> Option<ExitStatus> {
        let mut child = children().extract_if(.., |child| child.id() == self.0).next()?;
        let _ = child.kill();
        child.wait().ok()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.end();
    }
}

pub(super) struct Process {
    child: Running,
    input: BufWriter<ChildStdin>,
    output: BufReader<ChildStdout>,
    pub(super) has_digests: bool,
}

impl Process {
    pub(super) fn start(path: &Path) -> Result<Self, String> {
        let mut command = Command::new(path);
        command.args(["hunt", &format!("--{SERVING_FLAG}")]).stdin(Stdio::piped()).stdout(Stdio::piped());
        // A wrong program would complain about a flag that the user has not typed. A model's panic comes as a result.
        command.stderr(Stdio::null());
        let mut all = children();
        let spawned = all.push_mut(command.spawn().map_err(|error| error.to_string())?);
        let input = BufWriter::new(spawned.stdin.take().expect("it is piped"));
        let mut output = BufReader::new(spawned.stdout.take().expect("it is piped"));
        let child = Running(spawned.id());
        drop(all);

        let (sender, greeted) = mpsc::channel();
        std::thread::spawn(move || {
            let mut line = Vec::new();
            let _ = output.by_ref().take(2 * GREETING.len() as u64).read_until(b'\n', &mut line);
            let _ = sender.send((line, output));
        });
        match greeted.recv_timeout(START_TIME) {
            Ok((line, output)) if line == GREETING.as_bytes() || line == GREETING_WITHOUT_DIGESTS.as_bytes() => {
                Ok(Self { child, input, output, has_digests: line == GREETING.as_bytes() })
            }
            Ok((line, _)) if line.starts_with(b"fencepost baseline") => {
                Err("it has another version of the protocol. Build it from a revision that is closer to the patch"
                    .to_owned())
            }
            _ => Err("it is no fencepost-model of 0.3.0 or later".to_owned()),
        }
    }

    /// Returns the frames of the outcome and of the result. After an error the process has ended, and the error says how.
    pub(super) fn exchange(&mut self, call: &Call, most_bytes: u64) -> Result<[Vec<u8>; 2], String> {
        let mut frames = || -> io::Result<_> {
            write_frame(&mut self.input, &encoded(call))?;
            self.input.flush()?;
            Ok([read_frame(&mut self.output, most_bytes)?, read_frame(&mut self.output, most_bytes)?])
        };
        frames().map_err(|error| match self.child.end() {
            Some(status) if error.kind() != io::ErrorKind::FileTooLarge => format!("it ended with {status}"),
            _ => error.to_string(),
        })
    }
}
