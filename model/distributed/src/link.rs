//! The control connection between two processes. It carries heartbeats, progress and the reason why a process stops.
//!
//! `timely` detects only a closed connection, and reports it by panicking. It does not detect a hung peer or a machine
//! that has disappeared. So every process sends each peer a heartbeat twice per second, and a peer that sends nothing
//! for [`PEER_TIMEOUT`] has failed.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use timely::communication::allocator::zero_copy::stream::Stream;

use fencepost_engine::limits::{Progress, StopReason};

/// The interval between heartbeats.
pub(crate) const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(500);
/// A peer that sends nothing for this long has failed.
pub(crate) const PEER_TIMEOUT: Duration = Duration::from_secs(6);
/// The maximum size of an encoded message, set by its 16-bit length prefix.
const MAX_MESSAGE_BYTES: usize = u16::MAX as usize;

/// A control message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Message {
    /// A heartbeat, with the sender's progress.
    Beat(Progress),
    /// The sender stops the search because of a limit or Ctrl-C.
    Cut(StopReason),
    /// The sender detected a failure in itself or in another process.
    Fault(String),
    /// The sender has finished normally.
    Bye,
}

/// The result of reading from a peer's control connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Received {
    /// A message arrived.
    Message(Message),
    /// The read timed out.
    Silent,
    /// The connection closed or failed, with this cause.
    Lost(String),
}

/// Sends a length-prefixed message to a peer.
pub(crate) fn send(stream: &mut TcpStream, message: &Message) -> io::Result<()> {
    let mut bytes = postcard::to_vec(message).map_err(io::Error::other)?;
    // Only an error text can be this long. Send a fixed text instead, so that the peer still stops.
    if bytes.len() > MAX_MESSAGE_BYTES {
        bytes = postcard::to_vec(&Message::Fault("a fault too long to tell".to_owned())).map_err(io::Error::other)?;
    }
    let length = u16::try_from(bytes.len()).unwrap_or(u16::MAX).to_le_bytes();
    stream.write_all(&[&length, bytes.as_slice()].concat())
}

/// Passes each message from a peer to `tell`, until the connection fails or times out.
pub(crate) fn listen(mut stream: TcpStream, tell: impl Fn(Received)) {
    if let Err(error) = stream.set_read_timeout(Some(PEER_TIMEOUT)) {
        tell(Received::Lost(error.to_string()));
        return;
    }
    loop {
        match receive(&mut stream) {
            Ok(message) => tell(Received::Message(message)),
            Err(error) if matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut) => {
                tell(Received::Silent);
                return;
            }
            Err(error) => {
                tell(Received::Lost(cause(&error)));
                return;
            }
        }
    }
}

fn cause(error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::UnexpectedEof { "it closed the connection".to_owned() } else { error.to_string() }
}

fn receive(stream: &mut TcpStream) -> io::Result<Message> {
    let mut length = [0; 2];
    stream.read_exact(&mut length)?;
    let mut bytes = vec![0; usize::from(u16::from_le_bytes(length))];
    stream.read_exact(&mut bytes)?;
    postcard::from_bytes(&bytes).map_err(io::Error::other)
}

/// A data connection that reports when it is lost.
///
/// If a connection fails, `timely` panics in that connection's thread. Unwinding drops this stream, which then calls
/// `lost`.
pub(crate) struct Watched {
    stream: TcpStream,
    cause: Arc<Mutex<String>>,
    lost: Arc<dyn Fn(String) + Send + Sync>,
}

impl Watched {
    pub(crate) fn new(stream: TcpStream, lost: Arc<dyn Fn(String) + Send + Sync>) -> Self {
        Self { stream, cause: Arc::default(), lost }
    }

    fn note<T>(&self, result: io::Result<T>) -> io::Result<T> {
        if let Err(error) = &result {
            *self.cause.lock().unwrap_or_else(PoisonError::into_inner) = cause(error);
        }
        result
    }
}

impl Drop for Watched {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let cause = self.cause.lock().unwrap_or_else(PoisonError::into_inner).clone();
            (self.lost)(if cause.is_empty() { "it closed the connection".to_owned() } else { cause });
        }
    }
}

impl Read for Watched {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.stream.read(buffer);
        self.note(read)
    }
}

impl Write for Watched {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        let written = self.stream.write(buffer);
        self.note(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        let flushed = self.stream.flush();
        self.note(flushed)
    }
}

impl Stream for Watched {
    fn try_clone(&self) -> io::Result<Self> {
        let stream = self.stream.try_clone()?;
        Ok(Self { stream, cause: Arc::clone(&self.cause), lost: Arc::clone(&self.lost) })
    }

    fn set_nonblocking(&self, nonblocking: bool) -> io::Result<()> {
        // Clear the handshake's timeouts, because a data connection can be idle while the search expands a whole depth.
        self.stream.set_read_timeout(None)?;
        self.stream.set_write_timeout(None)?;
        self.stream.set_nonblocking(nonblocking)
    }

    fn shutdown(&self, how: Shutdown) -> io::Result<()> {
        self.stream.shutdown(how)
    }
}
