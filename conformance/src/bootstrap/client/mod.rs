//! A small blocking Kafka client: version negotiation, routing, and retries for set-up requests.

mod connection;
pub(super) mod error;
mod jaas;
mod properties;
mod sasl;
mod tls;
mod txn_offset_commit;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::{BrokerId, FindCoordinatorRequest, MetadataRequest, MetadataResponse};
use kafka_protocol::protocol::{Request, StrBytes};

use crate::replay::runner::lock;
use crate::targets::{Fault, FaultKind};
use connection::Connection;
use error::{Error, Result, check};
pub(crate) use properties::Security;

const FIRST_BACKOFF: Duration = Duration::from_millis(5);
const MAX_BACKOFF: Duration = Duration::from_millis(200);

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
    bootstrap: Address,
    security: Arc<Security>,
    request_timeout: Duration,
    retry_timeout: Duration,
    cancelled: Arc<AtomicBool>,
    is_cleaning_up: bool,
    idle: Arc<Mutex<BTreeMap<Address, Vec<Connection>>>>,
}

impl Client {
    /// Connects to the first of `addresses` that responds, and then to every broker that it advertises.
    pub(crate) fn connect(
        addresses: &[Address],
        security: Security,
        request_timeout: Duration,
        retry_timeout: Duration,
        cancelled: Arc<AtomicBool>,
    ) -> std::result::Result<Self, String> {
        let security = Arc::new(security);
        let mut client = Self {
            bootstrap: Address::new(),
            security,
            request_timeout,
            retry_timeout,
            cancelled,
            is_cleaning_up: false,
            idle: Arc::default(),
        };
        let mut errors = Vec::new();
        for address in addresses {
            client.bootstrap.clone_from(address);
            match client.cluster() {
                Ok(cluster) => return client.check_listeners(&cluster).map(|()| client),
                Err(error) => errors.push(error.to_string()),
            }
        }
        Err(errors.join("\n"))
    }

    fn check_listeners(&self, cluster: &MetadataResponse) -> std::result::Result<(), String> {
        if cluster.brokers.is_empty() {
            return Err(format!("{} lists no brokers", self.bootstrap));
        }
        for broker in &cluster.brokers {
            let advertised = address(&broker.host, broker.port);
            let problem = match self.metadata(&advertised, None) {
                Ok(other) if other.cluster_id == cluster.cluster_id => continue,
                Ok(_) => format!("{advertised} belongs to another cluster"),
                Err(error) => error.to_string(),
            };
            return Err(format!("check advertised.listeners of broker {}: {problem}", *broker.node_id));
        }
        Ok(())
    }

    /// A client for cleaning up, which ignores Ctrl-C.
    pub(super) fn uninterruptible(&self) -> Self {
        Self { is_cleaning_up: true, ..self.clone() }
    }

    pub(super) fn bootstrap(&self) -> &str {
        &self.bootstrap
    }

    /// Sends `request` once, in the highest of `versions` that the broker supports.
    pub(super) fn send<R: Request>(
        &self,
        broker: &str,
        request: &R,
        versions: RangeInclusive<i16>,
    ) -> Result<R::Response> {
        self.with_connection(broker, |connection| connection.send(request, versions))
    }

    /// Fails if the broker supports none of these versions of an API.
    pub(super) fn require<R: Request>(&self, versions: RangeInclusive<i16>) -> Result<()> {
        self.with_connection(&self.bootstrap, |connection| connection.version(R::KEY, versions).map(drop))
    }

    fn with_connection<T>(&self, broker: &str, call: impl FnOnce(&mut Connection) -> Result<T>) -> Result<T> {
        self.check_cancelled()?;
        let idle = lock(&self.idle).get_mut(broker).and_then(Vec::pop).filter(Connection::is_fresh);
        let result = idle.map_or_else(|| self.open(broker), Ok).and_then(|mut connection| {
            let result = call(&mut connection);
            if !matches!(result, Err(Error::Fault(_))) {
                lock(&self.idle).entry(broker.to_owned()).or_default().push(connection);
            }
            result
        });
        if matches!(result, Err(Error::Fault(_))) {
            // An interruption shortens the wait for a response, which is no fault of the broker.
            self.check_cancelled()?;
        }
        result
    }

    fn open(&self, broker: &str) -> Result<Connection> {
        let mut connection =
            Connection::open(broker, self.security.tls.as_ref(), self.request_timeout, &self.cancelled)?;
        if let Some(sasl) = &self.security.sasl {
            sasl.authenticate(&mut connection)?;
        }
        Ok(connection)
    }

    /// Repeats `attempt` while it fails with a retriable error. Never use this for a request from the trace, whose
    /// first response must be compared.
    pub(super) fn retry<T>(&self, mut attempt: impl FnMut() -> Result<T>) -> Result<T> {
        let (start, mut backoff) = (Instant::now(), FIRST_BACKOFF);
        loop {
            match attempt() {
                Err(error) if error.is_retriable() && start.elapsed() > self.retry_timeout => {
                    let message = format!("gave up after {:?} (--start-timeout): {error}", self.retry_timeout);
                    return Err(Fault::new(FaultKind::TimedOut, message).into());
                }
                Err(error) if error.is_retriable() => self.wait(backoff)?,
                result => return result,
            }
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

    fn check_cancelled(&self) -> Result<()> {
        if self.cancelled.load(Ordering::Relaxed) && !self.is_cleaning_up {
            return Err(Fault::new(FaultKind::Interrupted, "the run was interrupted").into());
        }
        Ok(())
    }

    /// The value for the `timeout_ms` field of a request.
    pub(super) fn timeout_ms(&self) -> i32 {
        self.request_timeout.as_millis().try_into().unwrap_or(i32::MAX)
    }

    pub(super) fn metadata(&self, broker: &str, topic: Option<&str>) -> Result<MetadataResponse> {
        let topics = topic.map(|name| MetadataRequestTopic::default().with_name(Some(text(name))));
        let request = MetadataRequest::default().with_topics(Some(Vec::from_iter(topics)));
        self.send(broker, &request.with_allow_auto_topic_creation(false), 4..=13)
    }

    pub(super) fn cluster(&self) -> Result<MetadataResponse> {
        self.metadata(&self.bootstrap, None)
    }

    pub(super) fn controller(&self) -> Result<Address> {
        let cluster = self.cluster()?;
        Ok(address_of(&cluster, cluster.controller_id).unwrap_or_else(|_| self.bootstrap.clone()))
    }

    pub(super) fn coordinator(&self, kind: Coordinator, key: &str) -> Result<Address> {
        let request = FindCoordinatorRequest::default().with_key(text(key)).with_key_type(kind as i8);
        let response = self.send(&self.bootstrap, &request, 1..=3)?;
        check("FindCoordinator", response.error_code)?;
        Ok(address(&response.host, response.port))
    }
}

pub(super) fn address_of(cluster: &MetadataResponse, id: BrokerId) -> Result<Address> {
    let broker = cluster.brokers.iter().find(|broker| broker.node_id == id);
    broker.map(|broker| address(&broker.host, broker.port)).ok_or(Error::Pending("the partition's broker is online"))
}

fn address(host: &str, port: i32) -> Address {
    if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

/// Converts to one of the protocol's string types.
pub(super) fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from_string(text.to_owned()).into()
}
