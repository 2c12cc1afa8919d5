//! Serves a [`Backend`] on loopback, with a port per broker and a thread per connection.

mod admin;
pub(crate) mod apis;
mod group;
mod names;
mod offsets;
mod partition;
pub(crate) mod scripted;
pub(crate) mod sessions;

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::names::Offset;

pub(super) use self::scripted::Scripted;
use super::batch::Response;
use super::cluster::Cluster;
use super::coordinator::{Call, Reply};
use super::phase::Leader;
use super::player::lock;
use crate::codec::{self, CodecError};
use crate::protocols::panics::contain;
use crate::scenarios::Partition;
use crate::targets::Fault;

/// The largest request frame in bytes. A consumer's requests are far smaller.
pub const FRAME_LIMIT: usize = 1 << 20;
const CONNECTIONS_LIMIT: usize = 200;

/// The cluster behind the wire. A broker's index is its node id.
pub trait Backend: Send + Sync + 'static {
    fn brokers(&self) -> usize;
    fn partitions(&self) -> i32;
    /// Caps `fetch.max.wait.ms`. The wait only keeps an idle client from spinning; no verdict depends on it.
    fn max_wait(&self) -> Duration;
    /// The leader of every partition.
    fn deliver_metadata(&self) -> Leader;
    /// The response that `broker` would give now.
    fn peek(&self, broker: usize, partition: Partition, request: &Question) -> Answer;
    fn respond(&self, broker: usize, partition: Partition, request: &Question) -> Response;
    /// Receives the isolation level of each fetch, before its partitions.
    fn note_isolation(&self, _read_committed: bool) {}
    fn high_watermark(&self, broker: usize, partition: Partition) -> Offset;
    /// Handles a request about the group. `None` closes the connection without a response.
    fn call(&self, broker: usize, call: &Call) -> Option<Reply>;
}

/// Dropping the server closes its ports and connections.
pub struct Server<B = Scripted> {
    backend: Arc<B>,
    pub shared: Arc<Shared>,
    acceptors: Vec<JoinHandle<()>>,
}

pub struct Shared {
    backend: Arc<dyn Backend>,
    /// The brokers' addresses, indexed by node id.
    addresses: Vec<SocketAddr>,
    names: names::Names,
    traffic: Mutex<Traffic>,
    sessions: Mutex<sessions::Sessions>,
    connections: Mutex<Vec<Connection>>,
    closed: AtomicBool,
    /// The first panic of the backend, on any thread.
    panic: OnceLock<Fault>,
}

/// What the server knows about the client, apart from its progress.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Traffic {
    /// True if a valid request has arrived since the last restart.
    pub(super) has_client: bool,
    /// The isolation level of the latest fetch.
    pub(super) read_committed: Option<bool>,
    /// True if the latest fetch was too old for KIP-392.
    pub(super) ignores_preferred_replica: bool,
    /// The latest request that suggests a wrong configuration.
    pub rejected: Option<String>,
    /// True if the client has used an API or version that the brokers do not offer.
    pub(super) is_unserved: bool,
    /// True if the client has sent a request for the records or offsets of a partition.
    pub(super) has_reached_a_partition: bool,
    /// Names a feature that the client needs and the brokers lack.
    pub(super) unsupported: Option<&'static str>,
    /// A group id other than `$GROUP` that the client has used.
    other_group: Option<String>,
    producer_ids: BTreeMap<String, i64>,
}

impl Traffic {
    /// True if the client may have given up because it needs something that the brokers do not serve.
    pub(super) fn may_need_more(&self) -> bool {
        self.is_unserved || !self.has_reached_a_partition
    }

    /// Says that the client has used another group id, if it has.
    pub(super) fn wrong_group(&self) -> Option<String> {
        self.other_group.as_ref().map(|id| format!("the program uses the group `{id}` instead of $GROUP"))
    }

    /// Adds what may have kept the client from working.
    pub(super) fn explain(&self, fault: &mut Fault) {
        if let Some(unsupported) = self.unsupported {
            return fault.message.extend(["; ", unsupported]);
        }
        fault.message.extend(self.rejected.as_ref().map(|rejected| format!("; {rejected}")));
        fault.message.extend(
            (self.is_unserved || self.has_client && self.may_need_more()).then(|| format!(". {}", apis::served())),
        );
    }
}

struct Connection {
    stream: Arc<TcpStream>,
    thread: JoinHandle<()>,
}

/// One broker, responding in one version of an API.
pub struct Node<'a> {
    pub shared: &'a Shared,
    pub broker: usize,
    pub version: i16,
}

impl Server {
    pub fn cluster(&self) -> &Mutex<Cluster> {
        &self.backend.cluster
    }
}

impl<B: Backend> Server<B> {
    /// The first broker listens on `bootstrap_port`, or on a free port if that is 0.
    pub fn start(backend: B, bootstrap_port: u16) -> io::Result<Self> {
        let backend = Arc::new(backend);
        let ports = (0..backend.brokers()).map(|broker| if broker == 0 { bootstrap_port } else { 0 });
        let listeners =
            ports.map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port))).collect::<io::Result<Vec<_>>>()?;
        let shared = Arc::new(Shared {
            backend: backend.clone(),
            addresses: listeners.iter().map(TcpListener::local_addr).collect::<io::Result<_>>()?,
            names: names::Names::new(),
            traffic: Mutex::default(),
            sessions: Mutex::default(),
            connections: Mutex::default(),
            closed: AtomicBool::new(false),
            panic: OnceLock::new(),
        });
        let spawn = |(broker, listener)| {
            let shared = Arc::clone(&shared);
            thread::spawn(move || accept(&listener, broker, &shared))
        };
        Ok(Self { acceptors: listeners.into_iter().enumerate().map(spawn).collect(), shared, backend })
    }
}

impl<B> Server<B> {
    pub fn bootstrap(&self) -> SocketAddr {
        self.shared.addresses[0]
    }

    /// The value of `$TOPIC` and `$GROUP` in this play.
    pub(super) fn name(&self) -> &str {
        self.shared.names.own()
    }

    pub(super) fn backend(&self) -> &B {
        &self.backend
    }

    pub fn traffic(&self) -> MutexGuard<'_, Traffic> {
        lock(&self.shared.traffic)
    }

    /// Runs a play. Fails if the backend panics, in `play` itself or while it handles a request.
    pub fn guard<T>(&self, play: impl FnOnce() -> T) -> Result<T, Fault> {
        let played = contain(None, play);
        // A panic in a request is the cause of any later one.
        self.panic().map_or(played, Err)
    }

    /// The panic of the backend in a request, if there was one.
    pub(super) fn panic(&self) -> Option<Fault> {
        self.shared.panic.get().cloned()
    }

    pub(super) fn has_connections(&self) -> bool {
        lock(&self.shared.connections).iter().any(|connection| !connection.thread.is_finished())
    }

    /// Also waits for requests in progress, so that those of a killed process do not count for its successor.
    pub(super) fn disconnect_all(&self) {
        let connections = std::mem::take(&mut *lock(&self.shared.connections));
        for connection in &connections {
            let _ = connection.stream.shutdown(Shutdown::Both);
        }
        for connection in connections {
            let _ = connection.thread.join();
        }
        self.traffic().has_client = false;
    }
}

impl<B> Drop for Server<B> {
    fn drop(&mut self) {
        self.shared.closed.store(true, Ordering::SeqCst);
        for (acceptor, address) in self.acceptors.drain(..).zip(&self.shared.addresses) {
            // Only a connection wakes a thread that is blocked in `accept`.
            if !acceptor.is_finished() && TcpStream::connect(address).is_ok() {
                let _ = acceptor.join();
            }
        }
        self.disconnect_all();
    }
}

fn accept(listener: &TcpListener, broker: usize, shared: &Arc<Shared>) {
    for stream in listener.incoming().take_while(|_| !shared.closed.load(Ordering::SeqCst)) {
        let mut connections = lock(&shared.connections);
        connections.retain(|connection| !connection.thread.is_finished());
        if connections.len() >= CONNECTIONS_LIMIT {
            continue;
        }
        let Ok(stream) = stream.map(Arc::new) else { continue };
        let thread = thread::spawn({
            let (stream, shared) = (Arc::clone(&stream), Arc::clone(shared));
            move || {
                match contain(None, || converse(&stream, broker, &shared)) {
                    Ok(Err(CodecError::Closed | CodecError::Io(_))) => {}
                    Ok(Err(error)) => {
                        lock(&shared.traffic).rejected = Some(format!("a broker closed a connection: {error}"));
                    }
                    Err(fault) => drop(shared.panic.set(fault)),
                }
                let _ = stream.shutdown(Shutdown::Both);
            }
        });
        connections.push(Connection { stream, thread });
    }
}

fn converse(mut stream: &TcpStream, broker: usize, shared: &Shared) -> Result<!, CodecError> {
    stream.set_nodelay(true)?;
    loop {
        let request = codec::read_frame(&mut stream, FRAME_LIMIT)?;
        let response = apis::respond(shared, broker, request)?;
        lock(&shared.traffic).has_client = true;
        stream.write_all(&response)?;
    }
}
