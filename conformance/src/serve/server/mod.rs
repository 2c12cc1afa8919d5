//! Serves a [`Cluster`] on loopback, with a port per broker and a thread per connection.

mod apis;
mod group;
mod partition;
mod sessions;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread::{self, JoinHandle};

use super::cluster::Cluster;
use super::player::lock;
use crate::codec::{self, CodecError};

/// The only topic. It has one partition.
pub(super) const TOPIC: &str = "fencepost";
/// The largest request frame in bytes. A consumer's requests for one partition are far smaller.
const FRAME_LIMIT: usize = 1 << 20;
const CONNECTIONS_LIMIT: usize = 200;

/// Dropping the server closes its ports and connections.
pub(super) struct Server {
    shared: Arc<Shared>,
    acceptors: Vec<JoinHandle<()>>,
}

struct Shared {
    cluster: Mutex<Cluster>,
    /// The brokers' addresses, indexed by node id.
    addresses: Vec<SocketAddr>,
    traffic: Mutex<Traffic>,
    sessions: Mutex<sessions::Sessions>,
    connections: Mutex<Vec<Connection>>,
    closed: AtomicBool,
}

/// What the server knows about the client, apart from its progress.
#[derive(Debug, Default)]
pub(super) struct Traffic {
    /// True if a valid request has arrived since the last restart.
    pub(super) has_client: bool,
    /// The isolation level of the latest fetch.
    pub(super) read_committed: Option<bool>,
    /// True if the latest fetch was too old for KIP-392.
    pub(super) ignores_preferred_replica: bool,
    /// The latest request that suggests a wrong configuration.
    pub(super) rejected: Option<String>,
    generation: i32,
    producer_ids: BTreeMap<String, i64>,
}

struct Connection {
    stream: Arc<TcpStream>,
    thread: JoinHandle<()>,
}

impl Server {
    /// The first broker listens on `bootstrap_port`, or on a free port if that is 0.
    pub(super) fn start(cluster: Cluster, bootstrap_port: u16) -> io::Result<Self> {
        let ports = (0..cluster.phase.replicas.len()).map(|broker| if broker == 0 { bootstrap_port } else { 0 });
        let listeners =
            ports.map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port))).collect::<io::Result<Vec<_>>>()?;
        let shared = Arc::new(Shared {
            cluster: Mutex::new(cluster),
            addresses: listeners.iter().map(TcpListener::local_addr).collect::<io::Result<_>>()?,
            traffic: Mutex::default(),
            sessions: Mutex::default(),
            connections: Mutex::default(),
            closed: AtomicBool::new(false),
        });
        let spawn = |(broker, listener)| {
            let shared = Arc::clone(&shared);
            thread::spawn(move || accept(&listener, broker, &shared))
        };
        Ok(Self { acceptors: listeners.into_iter().enumerate().map(spawn).collect(), shared })
    }

    pub(super) fn bootstrap(&self) -> SocketAddr {
        self.shared.addresses[0]
    }

    pub(super) fn cluster(&self) -> &Mutex<Cluster> {
        &self.shared.cluster
    }

    pub(super) fn traffic(&self) -> MutexGuard<'_, Traffic> {
        lock(&self.shared.traffic)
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

impl Drop for Server {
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
        let Some(stream) = stream.ok().filter(|_| connections.len() < CONNECTIONS_LIMIT).map(Arc::new) else {
            continue;
        };
        let thread = thread::spawn({
            let (stream, shared) = (Arc::clone(&stream), Arc::clone(shared));
            move || {
                let Err(error) = converse(&stream, broker, &shared);
                if !matches!(error, CodecError::Closed | CodecError::Io(_)) {
                    lock(&shared.traffic).rejected = Some(format!("a broker closed a connection: {error}"));
                }
                let _ = stream.shutdown(Shutdown::Both);
            }
        });
        connections.push(Connection { stream, thread });
    }
}

fn converse(mut stream: &TcpStream, broker: usize, shared: &Shared) -> Result<std::convert::Infallible, CodecError> {
    stream.set_nodelay(true)?;
    loop {
        let request = codec::read_frame(&mut stream, FRAME_LIMIT)?;
        let response = apis::respond(shared, broker, request)?;
        lock(&shared.traffic).has_client = true;
        stream.write_all(&response)?;
    }
}
