//! Stateright's explorer in child processes.
//!
//! Stateright's server takes one model and never returns, so only the end of its process frees it. A child exits when its
//! standard input closes, which also happens if the parent is killed.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use fencepost_registry::ModelInstance;

/// The maximum number of child processes, each serving one configuration. They keep no state, so one that has ended
/// is restarted at the next request for it.
const CAPACITY: usize = 4;
const TIMEOUT: Duration = Duration::from_secs(60);

/// The child's side: prints its address, then serves until standard input closes.
pub(crate) fn serve(instance: &dyn ModelInstance) -> io::Result<()> {
    // Stateright prefers files in `./ui` to its own assets. The directory is deleted at once, so it stays empty.
    std::env::set_current_dir(tempfile::tempdir()?)?;
    let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
    writeln!(io::stdout(), "{address}")?;
    exit_with_input();
    instance.serve(address);
    Ok(())
}

/// Ends this process as soon as its standard input closes.
pub(super) fn exit_with_input() {
    std::thread::spawn(|| {
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        std::process::exit(0)
    });
}

/// Starts this program's `explore` with these arguments, and with pipes to its input and output.
pub(super) fn spawn(arguments: &[String]) -> io::Result<Child> {
    // On Linux, this link leads to the running program even after a new one was installed over it.
    let running = Some(PathBuf::from("/proc/self/exe")).filter(|link| link.exists());
    let mut command = Command::new(running.map_or_else(std::env::current_exe, Ok)?);
    command.arg("explore").args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()
}

#[derive(Default)]
pub(super) struct Backends {
    /// The running child processes, most recently used first.
    running: VecDeque<Backend>,
}

impl Backends {
    /// Returns the body of a route that Stateright's explorer has for this configuration.
    pub(super) fn get(&mut self, configuration: &str, route: &str) -> io::Result<String> {
        let mut attempt = || {
            let running = self
                .running
                .iter()
                .position(|backend| backend.configuration == configuration)
                .and_then(|index| self.running.remove(index));
            self.running.truncate(CAPACITY - 1);
            let mut backend = running.map_or_else(|| Backend::start(configuration), Ok)?;
            let body = backend.get(route)?;
            self.running.push_front(backend);
            Ok(body)
        };
        // The child may have been killed, or may have lost its port to another process.
        attempt().or_else(|_: io::Error| attempt())
    }
}

struct Backend {
    configuration: String,
    address: SocketAddr,
    process: Process,
}

struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Backend {
    fn start(configuration: &str) -> io::Result<Self> {
        let (mut process, mut line) = (Process(spawn(&[format!("--backend={configuration}")])?), String::new());
        BufReader::new(process.0.stdout.as_mut().expect("the output is piped")).read_line(&mut line)?;
        let address = line.trim().parse().map_err(|_| io::Error::other("the explorer's process did not start"))?;
        Ok(Self { configuration: configuration.to_owned(), address, process })
    }

    /// Stateright does not signal when it listens, so this retries while the process runs.
    fn connect(&mut self) -> io::Result<TcpStream> {
        while self.process.0.try_wait()?.is_none() {
            match TcpStream::connect(self.address) {
                Err(error) if error.kind() == io::ErrorKind::ConnectionRefused => {
                    std::thread::sleep(Duration::from_millis(5));
                }
                result => return result,
            }
        }
        Err(io::Error::other("the explorer's process has ended"))
    }

    /// With HTTP/1.0 the response is not chunked, and it ends when the connection closes.
    fn get(&mut self, route: &str) -> io::Result<String> {
        let (mut stream, mut response) = (self.connect()?, String::new());
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.write_all(format!("GET /{route} HTTP/1.0\r\n\r\n").as_bytes())?;
        stream.read_to_string(&mut response)?;
        let (head, body) = response.split_once("\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
        if head.split(' ').nth(1) == Some("200") { Ok(body.to_owned()) } else { Err(io::Error::other(body.to_owned())) }
    }
}
