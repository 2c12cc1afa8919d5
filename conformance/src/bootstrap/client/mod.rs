//! A small blocking Kafka client: version negotiation, routing, throttling, and retries for set-up requests.

mod connection;
pub(crate) mod error;
pub(crate) mod jaas;
mod properties;
pub(super) mod response;
mod sasl;
mod tls;
mod versions;

use std::collections::{BTreeSet, VecDeque};
use std::io::{self, Write};
use std::ops::RangeInclusive;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use fencepost_fixtures::program::printable;
use indexmap::IndexMap;
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::{
    ApiVersionsRequest, BrokerId, FindCoordinatorRequest, MetadataRequest, MetadataResponse,
};
use kafka_protocol::protocol::{Request, StrBytes};

use crate::targets::sync::lock;
use crate::targets::{Fault, FaultKind};
use connection::Connection;
use error::{Error, Result, check};
pub(crate) use properties::Security;
use response::{Exchange, Response};
pub(crate) use versions::VersionCap;

const FIRST_BACKOFF: Duration = Duration::from_millis(5);
const MAX_BACKOFF: Duration = Duration::from_millis(200);
/// The limit for retrying an error that has already outlasted `--start-timeout` once.
const REPEATED_RETRY_TIMEOUT: Duration = Duration::from_secs(2);
/// How often a set-up request is sent again after the broker closed the connection.
const RECONNECTS: usize = 2;
/// The first version of `ApiVersions` that reports the cluster's feature levels.
const API_VERSIONS_WITH_FEATURES: i16 = 3;

/// `HOST:PORT`.
pub(super) type Address = String;

#[derive(Clone, Copy)]
pub(super) enum Coordinator {
    Group = 0,
    Transaction = 1,
}

/// A client for one Kafka cluster. Clones share their connections.
#[derive(Clone)]
pub(crate) struct Client {
    /// The given and the advertised addresses. A request for any broker goes to the first, and one that fails goes last.
    known: Arc<Mutex<VecDeque<Address>>>,
    security: Arc<Security>,
    caps: Arc<[VersionCap]>,
    request_timeout: Duration,
    retry_timeout: Duration,
    cancelled: Arc<AtomicBool>,
    is_cleaning_up: bool,
    idle: Arc<Mutex<IndexMap<Address, Vec<Connection>>>>,
    /// The errors that have outlasted `retry_timeout`.
    persistent: Arc<Mutex<BTreeSet<String>>>,
    invalid: versions::Invalid,
}

/// Why a cluster cannot be used.
struct Unreachable {
    message: String,
    may_be_starting: bool,
}

impl Client {
    /// Connects to the first of `addresses` that responds, and then to every broker that it advertises. It waits for
    /// a cluster that is still starting, for at most `retry_timeout`.
    pub(crate) fn connect(
        addresses: &[Address],
        security: Security,
        caps: &[VersionCap],
        request_timeout: Duration,
        retry_timeout: Duration,
        cancelled: Arc<AtomicBool>,
    ) -> std::result::Result<Self, String> {
        let security = Arc::new(security);
        let client = Self {
            known: Arc::default(),
            security,
            caps: caps.into(),
            request_timeout,
            retry_timeout,
            cancelled,
            is_cleaning_up: false,
            idle: Arc::default(),
            persistent: Arc::default(),
            invalid: None,
        };
        let (start, mut has_waited) = (Instant::now(), false);
        loop {
            let Err(Unreachable { message, may_be_starting }) = client.reach(addresses) else { return Ok(client) };
            if !may_be_starting {
                return Err(message);
            }
            let seconds = retry_timeout.as_secs_f64();
            if start.elapsed() >= retry_timeout {
                return Err(format!("{message}\nThe broker did not start within {seconds} s (--start-timeout)."));
            }
            // A wrong address looks the same, so the user must not wait for the cause.
            if !std::mem::replace(&mut has_waited, true) {
                let _ = writeln!(io::stderr(), "Waiting up to {seconds} s for the broker: {}", printable(&message));
            }
            client.wait(MAX_BACKOFF).map_err(|_| message)?;
        }
    }

    fn reach(&self, addresses: &[Address]) -> std::result::Result<(), Unreachable> {
        let (mut messages, mut may_be_starting) = (Vec::new(), false);
        for address in addresses {
            match self.first_contact(address) {
                Ok(cluster) => {
                    self.check_listeners(address, &cluster)?;
                    self.learn([address].into_iter().chain(addresses).cloned());
                    self.learn(advertised(&cluster));
                    return Ok(());
                }
                Err(failure) => {
                    messages.push(failure.message);
                    may_be_starting |= failure.may_be_starting;
                }
            }
        }
        Err(Unreachable { message: messages.join("\n"), may_be_starting })
    }

    fn first_contact(&self, broker: &str) -> std::result::Result<MetadataResponse, Unreachable> {
        Exchange::forget();
        self.metadata(broker, None).map_err(|error| {
            // A container's published port accepts and closes connections until the broker listens. A broker that has
            // responded once is running, and has closed the connection for another reason, such as missing credentials.
            let is_silent = matches!(&error, Error::Fault(fault) if fault.kind != FaultKind::Garbage);
            Unreachable { message: error.to_string(), may_be_starting: is_silent && Exchange::last().is_none() }
        })
    }

    fn check_listeners(&self, first: &str, cluster: &MetadataResponse) -> std::result::Result<(), Unreachable> {
        if cluster.brokers.is_empty() {
            return Err(Unreachable { message: format!("{first} lists no brokers"), may_be_starting: true });
        }
        for broker in &cluster.brokers {
            let advertised = address(&broker.host, broker.port);
            let (problem, may_be_starting) = match self.first_contact(&advertised) {
                Ok(other) if other.cluster_id == cluster.cluster_id => continue,
                Ok(_) => (format!("{advertised} belongs to another cluster"), false),
                Err(failure) => (failure.message, failure.may_be_starting),
            };
            let message = format!("check advertised.listeners of broker {}: {problem}", *broker.node_id);
            return Err(Unreachable { message, may_be_starting });
        }
        Ok(())
    }

    /// A client that stops using a request version once it has got an invalid response to it.
    pub(crate) fn avoiding_invalid_versions(self) -> Self {
        Self { invalid: Some(Arc::default()), ..self }
    }

    pub(super) fn invalid_versions(&self) -> BTreeSet<(i16, i16)> {
        self.invalid.as_ref().map_or_default(|invalid| lock(invalid).clone())
    }

    /// One sentence per API that had an invalid response.
    pub(super) fn describe_invalid_versions(&self) -> Vec<String> {
        let mut lowest = Vec::from_iter(self.invalid_versions());
        lowest.dedup_by_key(|(key, _)| *key);
        let describe = |(key, version): (i16, i16)| {
            let api = response::api_name(key);
            format!(
                "the response to {api} v{version} is invalid, so the run tried an older version; \
                 to accept that, add --max-version {api}={}",
                version - 1
            )
        };
        lowest.into_iter().map(describe).collect()
    }

    /// A client for cleaning up, which ignores Ctrl-C.
    pub(super) fn uninterruptible(&self) -> Self {
        Self { is_cleaning_up: true, ..self.clone() }
    }

    /// A client that shares no connection with this one.
    pub(super) fn with_own_connections(&self) -> Self {
        Self { idle: Arc::default(), ..self.clone() }
    }

    /// A client for a request whose response the broker may delay.
    pub(super) fn with_timeout(self, request_timeout: Duration) -> Self {
        Self { request_timeout, ..self }
    }

    pub(super) fn request_timeout(&self) -> Duration {
        self.request_timeout
    }

    /// The address that gets the requests for any broker.
    pub(super) fn bootstrap(&self) -> Address {
        lock(&self.known).front().expect("a connected client knows a broker").clone()
    }

    fn learn(&self, addresses: impl Iterator<Item = Address>) {
        let mut known = lock(&self.known);
        for address in addresses {
            if !known.contains(&address) {
                known.push_back(address);
            }
        }
    }

    /// Tries each known address in turn, as Kafka's clients do. The request must be harmless if it arrives twice.
    pub(super) fn at_any_broker<T>(&self, call: impl Fn(&str) -> Result<T>) -> Result<T> {
        let mut addresses = lock(&self.known).clone();
        let mut result = call(&addresses.pop_front().expect("a connected client knows a broker"));
        for address in addresses {
            if !result.as_ref().is_err_and(Error::is_unreachable) {
                break;
            }
            result = call(&address);
        }
        result
    }

    /// Sends `request` once, in the highest of `versions` that the broker supports.
    pub(super) fn send<R: Request<Response: Response>>(
        &self,
        broker: &str,
        request: &R,
        versions: RangeInclusive<i16>,
    ) -> Result<R::Response> {
        self.with_connection(broker, |connection| connection.send(request, versions))
    }

    /// The highest of `versions` that the cluster supports. Fails if there is none.
    pub(super) fn require<R: Request>(&self, versions: RangeInclusive<i16>) -> Result<i16> {
        self.at_any_broker(|broker| {
            self.with_connection(broker, |connection| connection.versions.choose(R::KEY, versions.clone()))
        })
    }

    pub(super) fn supports<R: Request>(&self, versions: RangeInclusive<i16>) -> Result<bool> {
        Ok(error::optional(self.require::<R>(versions))?.is_some())
    }

    /// True if producers may use the request versions of KIP-890. A broker offers them even if the feature is off.
    pub(super) fn has_transaction_protocol_2(&self) -> Result<bool> {
        self.at_any_broker(|broker| {
            self.with_connection(broker, |connection| Ok(connection.versions.feature_level("transaction.version") >= 2))
        })
    }

    fn with_connection<T>(&self, broker: &str, call: impl FnOnce(&mut Connection) -> Result<T>) -> Result<T> {
        self.check_cancelled()?;
        let idle = lock(&self.idle).get_mut(broker).and_then(Vec::pop).filter(Connection::is_fresh);
        let result = idle.map_or_else(|| self.open(broker), Ok).and_then(|mut connection| {
            connection.timeout = self.request_timeout;
            connection.versions.invalid.clone_from(&self.invalid);
            let result = call(&mut connection);
            let throttle = std::mem::take(&mut connection.throttle);
            // The caller gets the response even if Ctrl-C ends the pause, because it may have created something.
            let is_unmuted = self.wait(throttle.min(self.retry_timeout)).is_ok() && throttle <= self.retry_timeout;
            if is_unmuted && !matches!(result, Err(Error::Fault(_))) {
                lock(&self.idle).entry(broker.to_owned()).or_default().push(connection);
            }
            result
        });
        if let Err(error @ Error::Fault(_)) = &result {
            self.note_fault(broker, error);
            // An interruption shortens the wait for a response, which is no fault of the broker.
            self.check_cancelled()?;
        }
        result
    }

    fn note_fault(&self, broker: &str, error: &Error) {
        if error.is_disconnect() {
            // The broker has probably closed the other connections too.
            lock(&self.idle).swap_remove(broker);
        }
        if error.is_unreachable() {
            lock(&self.known).make_contiguous().sort_by_key(|address| address == broker);
        }
    }

    fn open(&self, broker: &str) -> Result<Connection> {
        let newest = VersionCap::highest(&self.caps, ApiVersionsRequest::KEY).clamp(0, API_VERSIONS_WITH_FEATURES);
        let mut connection = match self.negotiate(broker, newest) {
            // Version 0 reports no features, so a failed connection must not lead to it.
            Err(error) if error.is_unreachable() => return Err(error),
            // An older broker responds in the layout of version 0.
            Err(_) if newest > 0 => self.negotiate(broker, 0)?,
            result => result?,
        };
        if let Some(sasl) = &self.security.sasl {
            sasl.authenticate(&mut connection)?;
        }
        Ok(connection)
    }

    /// A load balancer or a starting container may close a connection, so that is tried again in the same version.
    fn negotiate(&self, broker: &str, version: i16) -> Result<Connection> {
        let mut reconnects = 0..RECONNECTS;
        loop {
            let mut connection =
                Connection::open(broker, self.security.tls.as_ref(), self.request_timeout, &self.cancelled)?;
            match connection.negotiate(version, &self.caps) {
                Err(error) if error.is_disconnect() && reconnects.next().is_some() => self.wait(FIRST_BACKOFF)?,
                result => return result.map(|()| connection),
            }
        }
    }

    /// Repeats `attempt` while it fails with a retriable error. If the error persists, the trace is lost.
    ///
    /// Never use this for a request from the trace, whose first response must be compared.
    pub(super) fn retry<T>(&self, attempt: impl FnMut() -> Result<T>) -> Result<T> {
        self.retry_for(self.retry_timeout, attempt)
    }

    /// As [`Self::retry`], but for at most `limit`.
    pub(super) fn retry_for<T>(&self, limit: Duration, mut attempt: impl FnMut() -> Result<T>) -> Result<T> {
        let (start, mut backoff, mut reconnects) = (Instant::now(), FIRST_BACKOFF, 0..RECONNECTS);
        loop {
            match attempt() {
                Err(error) if error.is_retriable() => {
                    let (text, mut persistent) = (error.to_string(), lock(&self.persistent));
                    let limit = if persistent.contains(&text) { limit.min(REPEATED_RETRY_TIMEOUT) } else { limit };
                    if start.elapsed() > limit.min(self.retry_timeout) {
                        let reason = format!("gave up retrying (--start-timeout): {text}");
                        persistent.insert(text);
                        return Err(Error::Lost(reason));
                    }
                }
                Err(error) if error.is_disconnect() && reconnects.next().is_some() => {}
                result => return result,
            }
            self.wait(backoff)?;
            backoff = MAX_BACKOFF.min(backoff * 2);
        }
    }

    /// Waits, unless the run is interrupted.
    pub(super) fn wait(&self, duration: Duration) -> Result<()> {
        let start = Instant::now();
        while let Some(left) = duration.checked_sub(start.elapsed()) {
            self.check_cancelled()?;
            std::thread::sleep(left.min(MAX_BACKOFF));
        }
        Ok(())
    }

    pub(super) fn check_cancelled(&self) -> Result<()> {
        if self.cancelled.load(Ordering::Relaxed) && !self.is_cleaning_up {
            return Err(Fault::new(FaultKind::Interrupted, "the run was interrupted").into());
        }
        Ok(())
    }

    pub(super) fn interruption_flag(&self) -> Arc<AtomicBool> {
        Arc::clone(&self.cancelled)
    }

    pub(super) fn retry_timeout(&self) -> Duration {
        self.retry_timeout
    }

    /// The value for the `timeout_ms` field of a request.
    pub(super) fn timeout_ms(&self) -> i32 {
        self.request_timeout.as_millis().try_into().unwrap_or(i32::MAX)
    }

    pub(super) fn metadata(&self, broker: &str, topic: Option<&str>) -> Result<MetadataResponse> {
        let topics = topic.map(|name| MetadataRequestTopic::default().with_name(Some(text(name))));
        let request = MetadataRequest::default().with_topics(Some(Vec::from_iter(topics)));
        self.with_connection(broker, |connection| {
            let version = connection.versions.choose(MetadataRequest::KEY, 1..=13)?;
            // A client can forbid the creation of a topic only since version 4.
            connection.send(&request.with_allow_auto_topic_creation(version < 4), version..=version)
        })
    }

    pub(super) fn cluster(&self) -> Result<MetadataResponse> {
        let cluster = self.at_any_broker(|broker| self.metadata(broker, None))?;
        self.learn(advertised(&cluster));
        Ok(cluster)
    }

    pub(super) fn topic_metadata(&self, topic: &str) -> Result<MetadataResponse> {
        self.at_any_broker(|broker| self.metadata(broker, Some(topic)))
    }

    pub(super) fn controller(&self) -> Result<Address> {
        let cluster = self.cluster()?;
        Ok(address_of(&cluster, cluster.controller_id).unwrap_or_else(|_| self.bootstrap()))
    }

    pub(super) fn coordinator(&self, kind: Coordinator, key: &str) -> Result<Address> {
        let request = FindCoordinatorRequest::default().with_key(text(key)).with_key_type(kind as i8);
        // Version 0 finds only group coordinators.
        let response = self.at_any_broker(|broker| self.send(broker, &request, i16::from(kind as i8)..=3))?;
        check(response.error_code)?;
        Ok(address(&response.host, response.port))
    }
}

pub(super) fn address_of(cluster: &MetadataResponse, id: BrokerId) -> Result<Address> {
    let broker = cluster.brokers.iter().find(|broker| broker.node_id == id);
    broker.map(|broker| address(&broker.host, broker.port)).ok_or(Error::Pending("the partition's broker is online"))
}

fn advertised(cluster: &MetadataResponse) -> impl Iterator<Item = Address> {
    cluster.brokers.iter().map(|broker| address(&broker.host, broker.port))
}

fn address(host: &str, port: i32) -> Address {
    if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

/// Converts to one of the protocol's string types.
pub(super) fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from_string(text.to_owned()).into()
}
