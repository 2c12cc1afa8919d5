//! One connection to a broker, with one request in flight and a deadline for each response.

use std::io::{self, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest};
use kafka_protocol::protocol::{Request, StrBytes};
use rustls::pki_types::ServerName;
use rustls::{ClientConfig, ClientConnection};

use super::error::{Error, Result, check};
use super::response::{Exchange, Response, api_name};
use super::versions::{VersionCap, Versions};
use super::{text, tls};
use crate::codec::{self, CodecError};
use crate::targets::sync::lock;
use crate::targets::{Fault, FaultKind};

const FRAME_LIMIT: usize = 4 << 20;
/// The age at which a connection is replaced, because brokers close idle connections.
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
    pub(super) timeout: Duration,
    cancelled: Arc<AtomicBool>,
    opened: Instant,
    max_age: Duration,
    correlation_id: i32,
    pub(super) versions: Versions,
    /// The pause that the last response asked for.
    pub(super) throttle: Duration,
}

impl Connection {
    pub(super) fn open(
        address: &str,
        tls: Option<&Arc<ClientConfig>>,
        timeout: Duration,
        cancelled: &Arc<AtomicBool>,
    ) -> Result<Self> {
        let failed = |error| Fault::new(FaultKind::NotStarted, format!("cannot connect to {address}: {error}"));
        Ok(Self {
            address: address.to_owned(),
            socket: connect(address, timeout).map_err(failed)?,
            tls: tls.map(|config| start_tls(address, config)).transpose().map_err(failed)?,
            timeout,
            cancelled: Arc::clone(cancelled),
            opened: Instant::now(),
            max_age: MAX_AGE,
            correlation_id: 0,
            versions: Versions::default(),
            throttle: Duration::ZERO,
        })
    }

    /// Sends `ApiVersions` in this version, and keeps the response.
    pub(super) fn negotiate(&mut self, version: i16, caps: &[VersionCap]) -> Result<()> {
        let request = ApiVersionsRequest::default()
            .with_client_software_name(text("fencepost"))
            .with_client_software_version(text(env!("CARGO_PKG_VERSION")));
        let offered = self.send_version(&request, version)?;
        check(offered.error_code)?;
        if offered.api_keys.is_empty() {
            return Err(Error::malformed("it lists no APIs"));
        }
        self.versions = Versions { offered, caps: caps.to_vec(), invalid: None };
        Ok(())
    }

    /// Makes the client replace this connection long before its SASL session ends (KIP-368).
    pub(super) fn limit_to_session(&mut self, lifetime: Duration) {
        self.max_age = self.max_age.min(lifetime / 2);
    }

    pub(super) fn is_fresh(&self) -> bool {
        self.opened.elapsed() < self.max_age
    }

    pub(super) fn send<R: Request<Response: Response>>(
        &mut self,
        request: &R,
        versions: RangeInclusive<i16>,
    ) -> Result<R::Response> {
        self.send_version(request, self.versions.choose(R::KEY, versions)?)
    }

    fn send_version<R: Request<Response: Response>>(&mut self, request: &R, version: i16) -> Result<R::Response> {
        let key = R::KEY;
        self.correlation_id += 1;
        let id = self.correlation_id;
        let response = codec::encode_request(request, version, id).and_then(|frame| {
            codec::decode_response::<R>(without_null_assignment(key, version, self.round_trip(&frame)?), version, id)
        });
        let response = response.map_err(|error| self.explain(key, version, &error))?;
        Exchange::record(key, version, response.error_message().map(StrBytes::as_str));
        self.throttle = Duration::from_millis(response.throttle_time_ms().try_into().unwrap_or(0));
        Ok(response)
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

    fn explain(&self, key: i16, version: i16, error: &CodecError) -> Error {
        let api = api_name(key);
        let (kind, problem) = match error {
            CodecError::Unencodable(_) => return Error::Unsupported(format!("{api} v{version}: {error}")),
            CodecError::Io(error) if error.kind() == io::ErrorKind::TimedOut => {
                (FaultKind::TimedOut, format!("no response within {:?} (--step-timeout)", self.timeout))
            }
            // TLS reports a rejected certificate or record in this way.
            CodecError::Io(cause) if cause.kind() == io::ErrorKind::InvalidData => {
                (FaultKind::Garbage, error.to_string())
            }
            CodecError::Closed | CodecError::Io(_) => (FaultKind::Died, error.to_string()),
            _ => (FaultKind::Garbage, error.to_string()),
        };
        let mut message = format!("{api} v{version} to {} failed: {problem}", self.address);
        if let CodecError::Io(error) = error
            && let Some(advice) = tls::advice(error)
        {
            message.extend([". ", advice]);
        } else if matches!(error, CodecError::Malformed(_)) && version > 0 {
            if let Some(invalid) = &self.versions.invalid {
                lock(invalid).insert((key, version));
            }
            message = format!("{message}. To try an older version, add --max-version {api}={}", version - 1);
        } else if self.correlation_id <= HANDSHAKE_REQUESTS && is_first_contact(key) {
            message += ". Check that this is a Kafka listener, and that --command-config has its TLS and SASL settings";
            if key == ApiKey::ApiVersions as i16 && version > 0 && kind == FaultKind::Died {
                message += ". If the broker closes the connection for this version, add --max-version ApiVersions=0";
            }
        }
        Fault::new(kind, message).into()
    }
}

/// Some brokers send null instead of an empty assignment in a `SyncGroup` response, and librdkafka accepts that.
fn without_null_assignment(key: i16, version: i16, frame: Bytes) -> Bytes {
    // The correlation id, the throttle time and the error code precede the assignment.
    let start = if version == 0 { 6 } else { 10 };
    let is_null = key == ApiKey::SyncGroup as i16 && frame.get(start..) == Some(&[0xff; 4]);
    if is_null { [&frame[..start], &[0; 4]].concat().into() } else { frame }
}

/// True for the requests with which a client starts to use a cluster.
fn is_first_contact(key: i16) -> bool {
    [ApiKey::ApiVersions, ApiKey::SaslHandshake, ApiKey::Metadata].iter().any(|api| *api as i16 == key)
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
