//! A child process with line-based input and output, which cannot block the caller or exhaust its memory.
//!
//! The caller's thread writes the child's input and reads its output through pipes that never block, because a thread in
//! between would double the context switches of each request. Lines have a size limit, only the end of standard error
//! is kept, and every wait has a deadline.
//!
//! The child leads its own process group. Dropping a [`Process`] kills that group and reaps the child, so none of its
//! descendants is left running.

use std::collections::VecDeque;
use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::os::fd::AsFd;
use std::process::{ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use fencepost_run::ExitGuard;
use nix::fcntl::{FcntlArg, OFlag, fcntl};
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use process_wrap::std::{ChildWrapper, CommandWrap, ProcessGroup};

use crate::FreeText;

/// The longest line that a child may write, in bytes. This is about 1,000 times the longest response in the built-in
/// traces.
const LINE_LIMIT: usize = 4 << 20;
/// The number of bytes kept from the end of standard error.
const STANDARD_ERROR_LIMIT: usize = 4 << 10;
/// The interval at which a wait checks for cancellation.
pub const CANCEL_INTERVAL: Duration = Duration::from_millis(20);
/// The time that a child gets to exit after it closes its output or receives `bye`.
const END_LIMIT: Duration = Duration::from_secs(2);

/// A running child process, which is killed on drop.
#[derive(Debug)]
pub struct Process {
    child: Box<dyn ChildWrapper>,
    input: Option<ChildStdin>,
    /// The bytes that the input pipe has not taken yet.
    unwritten: Vec<u8>,
    output: Option<BufReader<ChildStdout>>,
    /// The start of the next line of the output.
    line: Vec<u8>,
    standard_error: Arc<Mutex<Tail>>,
    standard_error_ended: Receiver<()>,
    cancelled: Arc<AtomicBool>,
    _exit_guard: ExitGuard,
}

/// The reason that [`Process::read`] returned no line.
#[derive(Debug)]
pub enum NoLine {
    /// The deadline passed.
    TimedOut,
    /// The child closed its standard output. Contains its exit status if it has exited.
    Ended(Option<ExitStatus>),
    /// The line exceeds the size limit. Contains the limit in bytes.
    TooLong(usize),
    /// The line is not UTF-8. Contains its first 200 characters, with invalid bytes replaced.
    NotText(String),
    /// The run was cancelled.
    Cancelled,
}

impl Process {
    /// Starts the command. [`Self::read`] needs [`Stdio::piped`] as `stdout`. Setting `cancelled` ends any wait early.
    pub fn spawn(mut command: Command, stdout: Stdio, cancelled: Arc<AtomicBool>) -> std::io::Result<Self> {
        let exit_guard = ExitGuard::acquire();
        if cancelled.load(Ordering::SeqCst) {
            return Err(ErrorKind::Interrupted.into());
        }
        command.stdin(Stdio::piped()).stdout(stdout).stderr(Stdio::piped());
        let mut child = CommandWrap::from(command).wrap(ProcessGroup::leader()).spawn()?;
        let (input, output) = (child.stdin().take(), child.stdout().take().map(BufReader::new));
        let standard_error = Arc::new(Mutex::new(Tail::default()));
        let (ended, standard_error_ended) = mpsc::channel();
        if let Some(stderr) = child.stderr().take() {
            let tail = Arc::clone(&standard_error);
            thread::spawn(move || {
                drain(stderr, &tail);
                // The receiver may already have been dropped.
                let _ = ended.send(());
            });
        }
        let process = Self {
            child,
            input,
            unwritten: Vec::new(),
            output,
            line: Vec::new(),
            standard_error,
            standard_error_ended,
            cancelled,
            _exit_guard: exit_guard,
        };
        let mut pipes =
            process.input.iter().map(AsFd::as_fd).chain(process.output.iter().map(|it| it.get_ref().as_fd()));
        pipes.try_for_each(|pipe| fcntl(pipe, FcntlArg::F_SETFL(OFlag::O_NONBLOCK)).map(drop))?;
        Ok(process)
    }

    /// Sends a line to the child's standard input. Never blocks: what the pipe cannot take waits for a later call.
    pub fn write(&mut self, line: &str) {
        self.unwritten.extend_from_slice(line.as_bytes());
        self.unwritten.push(b'\n');
        self.flush();
    }

    fn flush(&mut self) {
        let Some(input) = self.input.as_mut().filter(|_| !self.unwritten.is_empty()) else { return };
        match input.write(&self.unwritten) {
            Ok(count) => drop(self.unwritten.drain(..count)),
            Err(error) if error.kind() == ErrorKind::WouldBlock => {}
            // The child has stopped reading, so the next `read` reports the failure.
            Err(_) => self.unwritten.clear(),
        }
    }

    /// Waits at most `limit` for the next line of the child's standard output.
    pub fn read(&mut self, limit: Duration) -> Result<String, NoLine> {
        let deadline = Instant::now() + limit;
        while !self.cancelled.load(Ordering::Relaxed) {
            self.flush();
            let left = deadline.saturating_duration_since(Instant::now());
            let output = self.output.as_mut().expect("the output is a pipe");
            if output.buffer().is_empty() {
                let readable = PollFd::new(output.get_ref().as_fd(), PollFlags::POLLIN);
                let timeout = PollTimeout::try_from(left.min(CANCEL_INTERVAL)).expect("a short time");
                // After a signal or a time-out, the read below finds nothing.
                let _ = match self.input.as_ref().filter(|_| !self.unwritten.is_empty()) {
                    Some(input) => poll(&mut [readable, PollFd::new(input.as_fd(), PollFlags::POLLOUT)], timeout),
                    None => poll(&mut [readable], timeout),
                };
            }
            // Read one byte past the limit, to distinguish a line that is too long from one that just fits.
            match output.take((LINE_LIMIT + 1 - self.line.len()) as u64).read_until(b'\n', &mut self.line) {
                Err(error) if error.kind() == ErrorKind::WouldBlock && left.is_zero() => return Err(NoLine::TimedOut),
                Err(error) if error.kind() == ErrorKind::WouldBlock => {}
                _ if self.line.is_empty() => return Err(NoLine::Ended(self.end())),
                _ if self.line.len() > LINE_LIMIT => return Err(NoLine::TooLong(LINE_LIMIT)),
                _ => return as_text(std::mem::take(&mut self.line)),
            }
        }
        Err(NoLine::Cancelled)
    }

    /// Returns at most `limit` bytes of what the child has printed, without waiting.
    pub fn printed(&mut self, limit: u64) -> Vec<u8> {
        self.flush();
        let mut bytes = Vec::new();
        // An empty pipe gives `WouldBlock`, and `bytes` keeps what came before.
        let _ = self.output.as_mut().expect("the output is a pipe").take(limit).read_to_end(&mut bytes);
        bytes
    }

    /// Closes the child's input and waits for it to exit. Returns `None` after two seconds, or if the run is cancelled.
    pub fn end(&mut self) -> Option<ExitStatus> {
        self.input = None;
        let deadline = Instant::now() + END_LIMIT;
        while Instant::now() < deadline && !self.cancelled.load(Ordering::Relaxed) {
            if let Ok(Some(status)) = self.child.try_wait() {
                return Some(status);
            }
            thread::sleep(Duration::from_millis(1));
        }
        None
    }

    /// Returns `None` while the child is running.
    pub fn exit_status(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok().flatten()
    }

    /// True if a process of the child's group is still running.
    pub fn has_descendants(&self) -> bool {
        // SIGWINCH, which a process ignores by default.
        self.child.signal(28).is_ok()
    }

    /// Kills the child and its process group, and returns the end of its standard error.
    pub fn kill(&mut self) -> FreeText {
        self.stop();
        // Let the reader drain the pipe, but only briefly: a grandchild may keep it open.
        let _ = self.standard_error_ended.recv_timeout(Duration::from_millis(200));
        let text = self.standard_error.lock().unwrap_or_else(PoisonError::into_inner).text();
        FreeText::new("The target's standard error ends with", text)
    }

    /// The input closes last, because a child could take its end for the line that it is waiting for.
    fn stop(&mut self) {
        // Errors are ignored, because the child may have exited already.
        let _ = self.child.start_kill();
        let _ = self.child.wait();
        self.input = None;
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.stop();
    }
}

fn as_text(line: Vec<u8>) -> Result<String, NoLine> {
    let text = String::from_utf8(line).map(|text| text.trim_end_matches(['\n', '\r']).to_owned());
    text.map_err(|error| NoLine::NotText(String::from_utf8_lossy(error.as_bytes()).chars().take(200).collect()))
}

fn drain(mut stderr: impl Read, tail: &Mutex<Tail>) {
    let mut buffer = [0; 4096];
    while let Ok(count) = stderr.read(&mut buffer) {
        if count == 0 {
            return;
        }
        tail.lock().unwrap_or_else(PoisonError::into_inner).push(&buffer[..count]);
    }
}

/// The last bytes of a stream.
#[derive(Debug, Default)]
struct Tail {
    bytes: VecDeque<u8>,
    cut: bool,
}

impl Tail {
    fn push(&mut self, bytes: &[u8]) {
        self.bytes.extend(bytes);
        if self.bytes.len() > STANDARD_ERROR_LIMIT {
            self.cut = true;
            self.bytes.drain(..self.bytes.len() - STANDARD_ERROR_LIMIT);
        }
    }

    fn text(&mut self) -> String {
        let text = String::from_utf8_lossy(self.bytes.make_contiguous()).trim_end().to_owned();
        if self.cut { format!("... {text}") } else { text }
    }
}
