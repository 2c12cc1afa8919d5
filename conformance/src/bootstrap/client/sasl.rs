//! SASL PLAIN and SCRAM. Errors leave out the broker's own message, which may repeat the credentials.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use kafka_protocol::messages::{SaslAuthenticateRequest, SaslHandshakeRequest};
use kafka_protocol::protocol::StrBytes;
use rsasl::prelude::{Mechname, SASLClient, SASLConfig};

use super::connection::Connection;
use super::error::{Error, check};
use super::jaas;
use crate::targets::{Fault, FaultKind};

const MECHANISMS: [&str; 3] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"];

pub(super) struct Sasl {
    mechanism: &'static str,
    config: Arc<SASLConfig>,
}

impl Sasl {
    pub(super) fn new(properties: &HashMap<String, String>) -> Result<Self, String> {
        let name = properties.get("sasl.mechanism").map_or("", String::as_str);
        let mechanism = MECHANISMS.into_iter().find(|known| known.eq_ignore_ascii_case(name));
        let mechanism = mechanism.ok_or_else(|| format!("sasl.mechanism must be one of {}", MECHANISMS.join(", ")))?;
        let option = |name| {
            let value = properties.get("sasl.jaas.config").and_then(|config| jaas::option(config, name));
            value.ok_or_else(|| format!("sasl.jaas.config needs {name}=\"...\""))
        };
        let config = SASLConfig::with_credentials(None, option("username")?, option("password")?);
        Ok(Self { mechanism, config: config.map_err(|_| "sasl.jaas.config has invalid credentials")? })
    }

    pub(super) fn authenticate(&self, connection: &mut Connection) -> Result<(), Fault> {
        self.exchange(connection).map_err(|error| {
            Fault::new(FaultKind::NotStarted, format!("cannot authenticate with {}: {error}", self.mechanism))
        })
    }

    fn exchange(&self, connection: &mut Connection) -> Result<(), Error> {
        let handshake = SaslHandshakeRequest::default().with_mechanism(StrBytes::from_static_str(self.mechanism));
        check(connection.send(&handshake, 1..=1)?.error_code)?;
        let name = Mechname::parse(self.mechanism.as_bytes()).expect("a standard name");
        let mut session =
            SASLClient::new(Arc::clone(&self.config)).start_suggested(&[name]).expect("an enabled mechanism");
        let mut challenge: Option<bytes::Bytes> = None;
        loop {
            let mut message = Vec::new();
            let state = session.step(challenge.as_deref(), &mut message);
            let state =
                state.map_err(|_| Error::unsupported("the credentials or the broker's challenge are invalid"))?;
            if state.has_sent_message() {
                let response =
                    connection.send(&SaslAuthenticateRequest::default().with_auth_bytes(message.into()), 0..=2)?;
                check(response.error_code)?;
                if let Ok(lifetime @ 1..) = u64::try_from(response.session_lifetime_ms) {
                    connection.limit_to_session(Duration::from_millis(lifetime));
                }
                challenge = Some(response.auth_bytes);
            }
            if state.is_finished() {
                return Ok(());
            }
        }
    }
}
