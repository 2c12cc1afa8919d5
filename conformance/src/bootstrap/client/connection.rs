//! One connection to a broker, with one request in flight and a deadline for each response.

use std::io::{self, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest};
use kafka_protocol::protocol::Request;
use rustls::pki_types::ServerName;
use rustls::{ClientConfig, ClientConnection};

use super::error::{Error, Result, check};
use super::tls;
use crate::codec::{self, CodecError};
use crate::targets::{Fault, FaultKind};

const FRAME_LIMIT: usize = 4 << 20;
/// The age at which a connection is replaced, because brokers close idle connections and expired SASL sessions.
const MAX_AGE: Duration = Duration::from_secs(30);
/// A broker that expects SASL responds to `ApiVersions` and closes the connection at the second request.
const HANDSHAKE_REQUESTS: i32 = 2;
/// How long to wait for a response after Ctrl-C. If `CreateTopics` were abandoned at once, the topic might never be
/// deleted.
const INTERRUPTED_TIMEOUT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

pub(super) struct Connection {
    address: String,
    socket: TcpStream,
    tls: Option<ClientConnection>,
    timeout: Duration,
    cancelled: Arc<AtomicBool>,
    opened: Instant,
    correlation_id: i32,
    apis: Vec<ApiVersion>,
}

impl Connection {
    pub(super) fn open(
        address: &str,
        tls: Option<&Arc<ClientConfig>>,
        timeout: Duration,
        cancelled: &Arc<AtomicBool>,
    ) -> Result<Self> {
        let failed = |error| Fault::new(FaultKind::NotStarted, format!("cannot connect to {address}: {error}"));
        let mut connection = Self {
            address: address.to_owned(),
            socket: connect(address, timeout).map_err(failed)?,
            tls: tls.map(|config| start_tls(address, config)).transpose().map_err(failed)?,
            timeout,
            cancelled: Arc::clone(cancelled),
            opened: Instant::now(),
            correlation_id: 0,
            apis: Vec::new(),
        };
        // Every broker understands version 0.
        let response = connection.send_version(&ApiVersionsRequest::default(), 0)?;
        check("ApiVersions", response.error_code)?;
        connection.apis = response.api_keys;
        Ok(connection)
    }

    pub(super) fn is_fresh(&self) -> bool {
        self.opened.elapsed() < MAX_AGE
    }

    /// The highest of `versions` that the broker supports.
    pub(super) fn version(&self, key: i16, versions: RangeInclusive<i16>) -> Result<i16> {
        let Some(api) = self.apis.iter().find(|api| api.api_key == key) else {
            return Err(Error::MissingApi(api_name(key)));
        };
        let (lowest, highest) = versions.into_inner();
        (lowest.max(api.min_version)..=highest.min(api.max_version)).next_back().ok_or_else(|| {
            let up_to = if highest > lowest { format!(" to v{highest}") } else { String::new() };
            Error::MissingApi(format!("{} v{lowest}{up_to}", api_name(key)))
        })
    }

    pub(super) fn send<R: Request>(&mut self, request: &R, versions: RangeInclusive<i16>) -> Result<R::Response> {
        self.send_version(request, self.version(R::KEY, versions)?)
    }

    fn send_version<R: Request>(&mut self, request: &R, version: i16) -> Result<R::Response> {
        self.exchange(
            R::KEY,
            |id| codec::encode_request(request, version, id),
            |frame, id| codec::decode_response::<R>(frame, version, id),
        )
    }

    /// Sends one request frame and reads the response. The closures that encode and decode both receive the correlation
    /// id.
    pub(super) fn exchange<T>(
        &mut self,
        key: i16,
        encode: impl FnOnce(i32) -> std::result::Result<Bytes, CodecError>,
        decode: impl FnOnce(Bytes, i32) -> std::result::Result<T, CodecError>,
    ) -> Result<T> {
        self.correlation_id += 1;
        let id = self.correlation_id;
        let response = encode(id).and_then(|frame| decode(self.round_trip(&frame)?, id));
        response.map_err(|error| self.explain(key, &error))
    }

    fn round_trip(&mut self, frame: &[u8]) -> std::result::Result<Bytes, CodecError> {
        fn on(stream: &mut (impl Read + Write), frame: &[u8]) -> std::result::Result<Bytes, CodecError> {
            stream.write_all(frame)?;
            codec::read_frame(stream, FRAME_LIMIT)
        }
        let mut socket =
            WithDeadline { socket: &self.socket, deadline: Instant::now() + self.timeout, cancelled: &self.cancelled };
        match &mut self.tls {
            Some(tls) => on(&mut rustls::Stream::new(tls, &mut socket), frame),
            None => on(&mut socket, frame),
        }
    }

    fn explain(&self, key: i16, error: &CodecError) -> Error {
        let (kind, problem) = match error {
            CodecError::Unencodable(_) => return Error::Unsupported(format!("{}: {error}", api_name(key))),
            CodecError::Io(error) if error.kind() == io::ErrorKind::TimedOut => {
                (FaultKind::TimedOut, format!("no response within {:?} (--step-timeout)", self.timeout))
            }
            CodecError::Closed | CodecError::Io(_) => (FaultKind::Died, error.to_string()),
            _ => (FaultKind::Garbage, error.to_string()),
        };
        let mut message = format!("{} request to {} failed: {problem}", api_name(key), self.address);
        if let CodecError::Io(error) = error
            && let Some(advice) = tls::advice(error)
        {
            message.extend([". ", advice]);
        } else if self.correlation_id <= HANDSHAKE_REQUESTS {
            message += ". Check that this is a Kafka listener, and that --command-config has its TLS and SASL settings";
        }
        Fault::new(kind, message).into()
    }
}

fn api_name(key: i16) -> String {
    format!("{:?}", ApiKey::try_from(key).expect("the key of a request type"))
}

fn connect(address: &str, timeout: Duration) -> io::Result<TcpStream> {
    let mut result = Err(io::Error::other("the host has no address"));
    for candidate in address.to_socket_addrs()? {
        result = result.or_else(|_| TcpStream::connect_timeout(&candidate, timeout));
    }
    let socket = result?;
    socket.set_nodelay(true)?;
    socket.set_write_timeout(Some(timeout))?;
    Ok(socket)
}

fn start_tls(address: &str, config: &Arc<ClientConfig>) -> io::Result<ClientConnection> {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']']);
    let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
    ClientConnection::new(Arc::clone(config), name).map_err(io::Error::other)
}

/// A socket with a deadline for a whole response. The socket's own timeout restarts with every byte.
struct WithDeadline<'a> {
    socket: &'a TcpStream,
    deadline: Instant,
    cancelled: &'a AtomicBool,
}

impl Read for WithDeadline<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            if self.cancelled.load(Ordering::Relaxed) {
                self.deadline = self.deadline.min(Instant::now() + INTERRUPTED_TIMEOUT);
            }
            let left = self.deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return Err(io::ErrorKind::TimedOut.into());
            }
            self.socket.set_read_timeout(Some(left.min(POLL_INTERVAL)))?;
            match self.socket.read(buffer) {
                Err(error) if matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::Interrupted) => {}
                result => return result,
            }
        }
    }
}

impl Write for WithDeadline<'_> {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        self.socket.write(buffer)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.socket.flush()
    }
}
