//! The startup handshake. Each pair of processes opens two connections and exchanges a hello message on each.
//!
//! One connection carries the dataflow, and the other carries the control messages of `link`. The process with the
//! higher index connects. A hello identifies its sender and the search that it will run. If two hellos disagree, both
//! processes exit before the search starts.
//!
//! `timely` can open connections itself, but it validates nothing, has no timeout, and panics if an unrelated client
//! connects.

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

use super::fingerprint::Width;
use super::hosts::{Host, is_private, resolve};

/// The first bytes on every connection. They must never change, so that a version mismatch can be reported.
const MAGIC: &[u8; 8] = b"fencpost";
/// The connecting process sends this last, to confirm that it received the peer's hello.
const GO: &[u8; 2] = b"go";
/// The maximum size of a hello, in bytes.
const MAX_HELLO_BYTES: usize = 4096;
/// The timeout for each connect, read and write during the handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(3);
/// The delay between connection attempts.
const RETRY_BACKOFF: Duration = Duration::from_millis(50);

/// The settings that must be equal in all processes of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Common {
    /// The number of workers per process.
    pub workers: usize,
    /// The size of the state fingerprints.
    pub width: Width,
    /// The advertised addresses from the hosts file.
    pub hosts: Vec<String>,
    /// A hash of the configuration names, in order.
    pub configurations: u64,
    /// A hash of the configurations' bounds, rules and first states, which detects builds with different models.
    pub models: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Purpose {
    Data,
    Link,
}

#[derive(Debug, Serialize, Deserialize)]
struct Hello {
    process: usize,
    purpose: Purpose,
    common: Common,
}

/// An error during the startup handshake.
#[derive(Debug, thiserror::Error)]
pub enum MeetError {
    /// This process cannot listen on its bind address.
    #[error("can't bind {address}: {source}")]
    Bind {
        /// The bind address from the hosts file.
        address: String,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// This process's bind address cannot be resolved.
    #[error("the hosts file has an invalid address: {0}")]
    Address(String),
    /// A peer has a different version, hosts file, option or model.
    #[error("{peer} {difference}")]
    Differs {
        /// The peer's index and address.
        peer: String,
        /// A description of the mismatch.
        difference: String,
    },
    /// A peer did not connect in time.
    #[error("process {process} ({address}) did not connect within {seconds} s: {why}")]
    Absent {
        /// The peer's index.
        process: usize,
        /// The peer's address.
        address: String,
        /// How long this process waited.
        seconds: u64,
        /// The error from the last connection attempt.
        why: String,
    },
    /// The user pressed Ctrl-C while this process was waiting for its peers.
    #[error("interrupted while waiting for the other processes")]
    Interrupted,
}

/// The data and control connections to one peer.
pub(crate) struct Peer {
    pub process: usize,
    pub data: TcpStream,
    pub link: TcpStream,
}

/// Returns a warning if the host binds an address that is neither loopback nor private.
pub(crate) fn warning(host: &Host) -> Option<String> {
    let open = resolve(&host.bind).ok()?.into_iter().find(|address| !is_private(&address.ip()))?;
    Some(format!(
        "{open} is neither a loopback nor a private address; what the processes send each other is neither encrypted nor authenticated"
    ))
}

struct Meeting<'a> {
    hosts: &'a [Host],
    process: usize,
    common: &'a Common,
    version: &'a str,
    wait: Duration,
    interrupted: &'a dyn Fn() -> bool,
}

/// Connects this process to all others, and validates their hellos.
pub(crate) fn meet(
    hosts: &[Host],
    process: usize,
    common: &Common,
    version: &str,
    wait: Duration,
    interrupted: &dyn Fn() -> bool,
) -> Result<Vec<Peer>, MeetError> {
    let bind = &hosts[process].bind;
    let addresses = resolve(bind).map_err(MeetError::Address)?;
    let in_bind = |source| MeetError::Bind { address: bind.clone(), source };
    let listener = TcpListener::bind(addresses.as_slice()).map_err(in_bind)?;
    listener.set_nonblocking(true).map_err(in_bind)?;
    Meeting { hosts, process, common, version, wait, interrupted }.hold(&listener)
}

impl Meeting<'_> {
    fn hold(&self, listener: &TcpListener) -> Result<Vec<Peer>, MeetError> {
        let until = Instant::now() + self.wait;
        let mut data: Vec<Option<TcpStream>> = self.hosts.iter().map(|_| None).collect();
        let mut link: Vec<Option<TcpStream>> = self.hosts.iter().map(|_| None).collect();
        let mut why: Vec<String> = self.hosts.iter().map(|_| "no connection from it".to_owned()).collect();
        loop {
            // Connect to the peers with lower indices.
            for peer in 0..self.process {
                for (purpose, streams) in [(Purpose::Data, &mut data), (Purpose::Link, &mut link)] {
                    if streams[peer].is_none() {
                        match self.call(peer, purpose)? {
                            Ok(stream) => streams[peer] = Some(stream),
                            Err(reason) => why[peer] = reason,
                        }
                    }
                }
            }
            // Accept the peers with higher indices. A connection without a valid handshake is closed.
            while let Ok((stream, _)) = listener.accept() {
                if let Some((peer, purpose, stream)) = self.answer(stream)? {
                    let streams = if purpose == Purpose::Data { &mut data } else { &mut link };
                    streams[peer] = Some(stream);
                }
            }
            let missing = (0..self.hosts.len())
                .find(|peer| *peer != self.process && (data[*peer].is_none() || link[*peer].is_none()));
            let Some(missing) = missing else { break };
            if (self.interrupted)() {
                return Err(MeetError::Interrupted);
            }
            if Instant::now() >= until {
                return Err(MeetError::Absent {
                    process: missing,
                    address: self.hosts[missing].address.clone(),
                    seconds: self.wait.as_secs(),
                    why: std::mem::take(&mut why[missing]),
                });
            }
            std::thread::sleep(RETRY_BACKOFF);
        }
        let peers = data.into_iter().zip(link).enumerate();
        Ok(peers.filter_map(|(process, (data, link))| Some(Peer { process, data: data?, link: link? })).collect())
    }

    /// Connects to a peer. The inner error is retriable, and the outer one is fatal.
    fn call(&self, peer: usize, purpose: Purpose) -> Result<Result<TcpStream, String>, MeetError> {
        // A container platform publishes a name only once its container runs.
        let addresses = match resolve(&self.hosts[peer].address) {
            Ok(addresses) => addresses,
            Err(why) => return Ok(Err(why)),
        };
        let mut why = String::new();
        for address in addresses {
            let connected = TcpStream::connect_timeout(&address, HANDSHAKE_TIMEOUT).and_then(|mut stream| {
                prepare(&stream)?;
                self.send_hello(&mut stream, purpose)?;
                Ok((read_hello(&mut stream)?, stream))
            });
            match connected {
                Ok((received, stream)) => {
                    let hello = self.validate_hello(received, Some(peer))?;
                    if hello.is_some_and(|hello| hello.process == peer && hello.purpose == purpose) {
                        let mut stream = stream;
                        return Ok(stream.write_all(GO).map(|()| stream).map_err(|error| error.to_string()));
                    }
                    return Err(self.differs(peer, "says that it is another one; do the hosts files agree?".to_owned()));
                }
                Err(error) => why = error.to_string(),
            }
        }
        Ok(Err(why))
    }

    /// Completes the handshake on an accepted connection. Returns `None` if it is not from a peer or was abandoned.
    fn answer(&self, mut stream: TcpStream) -> Result<Option<(usize, Purpose, TcpStream)>, MeetError> {
        let received =
            stream.set_nonblocking(false).and_then(|()| prepare(&stream)).and_then(|()| read_hello(&mut stream));
        let Ok(received) = received else { return Ok(None) };
        // Respond before validating, so that the peer can also report a mismatch.
        let purpose = match &received {
            Received::Hello { hello, .. } => hello.purpose,
            Received::OtherVersion(_) => Purpose::Link,
        };
        if self.send_hello(&mut stream, purpose).is_err() {
            return Ok(None);
        }
        let Some(hello) = self.validate_hello(received, None)? else { return Ok(None) };
        // Without the confirmation, the peer has timed out and will retry on a new connection.
        let mut go = [0; GO.len()];
        if stream.read_exact(&mut go).is_err() || &go != GO {
            return Ok(None);
        }
        let known = hello.process > self.process && hello.process < self.hosts.len();
        Ok(known.then_some((hello.process, hello.purpose, stream)))
    }

    fn send_hello(&self, stream: &mut TcpStream, purpose: Purpose) -> io::Result<()> {
        let hello = Hello { process: self.process, purpose, common: self.common.clone() };
        let mut bytes = MAGIC.to_vec();
        let mut put = |part: &[u8]| {
            bytes.extend_from_slice(&u32::try_from(part.len()).unwrap_or(u32::MAX).to_le_bytes());
            bytes.extend_from_slice(part);
        };
        put(self.version.as_bytes());
        put(&postcard::to_vec(&hello).map_err(io::Error::other)?);
        stream.write_all(&bytes)
    }

    fn differs(&self, process: usize, difference: String) -> MeetError {
        let peer = match self.hosts.get(process) {
            Some(host) => format!("process {process} ({host})"),
            None => "a process that is not in the hosts file".to_owned(),
        };
        MeetError::Differs { peer, difference }
    }

    /// Checks that a peer has the same version and [`Common`] settings as this process.
    fn validate_hello(&self, received: Received, called: Option<usize>) -> Result<Option<Hello>, MeetError> {
        let (version, hello) = match received {
            Received::Hello { version, hello } => (version, Some(hello)),
            Received::OtherVersion(version) => (version, None),
        };
        let process = called.or(hello.as_ref().map(|hello| hello.process)).unwrap_or(usize::MAX);
        if version != self.version || hello.is_none() {
            let difference = format!("is version {version}, this one is {}", self.version);
            return Err(self.differs(process, difference));
        }
        let Some(hello) = hello else { return Ok(None) };
        let (theirs, ours) = (&hello.common, self.common);
        let difference = if theirs.hosts != ours.hosts {
            "has another hosts file".to_owned()
        } else if theirs.workers != ours.workers {
            format!("has --workers {}, this one {}", theirs.workers, ours.workers)
        } else if theirs.width != ours.width {
            "differs in --exact".to_owned()
        } else if theirs.configurations != ours.configurations {
            "is about to run other configurations".to_owned()
        } else if theirs.models != ours.models {
            "has another model of the same configurations".to_owned()
        } else {
            return Ok(Some(hello));
        };
        Err(self.differs(process, difference))
    }
}

fn prepare(stream: &TcpStream) -> io::Result<()> {
    stream.set_nodelay(true)?;
    stream.set_read_timeout(Some(HANDSHAKE_TIMEOUT))?;
    stream.set_write_timeout(Some(HANDSHAKE_TIMEOUT))
}

enum Received {
    Hello { version: String, hello: Hello },
    OtherVersion(String),
}

fn read_hello(stream: &mut TcpStream) -> io::Result<Received> {
    let mut magic = [0; 8];
    stream.read_exact(&mut magic)?;
    if &magic != MAGIC {
        return Err(io::Error::other("it is not fencepost-model"));
    }
    let mut part = || -> io::Result<Vec<u8>> {
        let mut length = [0; 4];
        stream.read_exact(&mut length)?;
        let length = u32::from_le_bytes(length) as usize;
        if length > MAX_HELLO_BYTES {
            return Err(io::Error::other("its hello is too long"));
        }
        let mut bytes = vec![0; length];
        stream.read_exact(&mut bytes)?;
        Ok(bytes)
    };
    let version = String::from_utf8_lossy(&part()?).into_owned();
    // Another version may use a different hello format, so report a decoding error as a version mismatch.
    Ok(match postcard::from_bytes(&part()?) {
        Ok(hello) => Received::Hello { version, hello },
        Err(_) => Received::OtherVersion(version),
    })
}
