//! Reads the security settings from a file of Kafka client properties. Errors name keys but never show values.

use std::collections::HashMap;
use std::fs::File;
use std::io;
use std::path::Path;
use std::sync::Arc;

use fencepost_fixtures::program::{Encoding, decode, properties, read_bytes, read_text};
use rustls::ClientConfig;

use super::sasl::Sasl;
use super::tls;

const LIMIT_MIB: u64 = 4;

/// The default is a plaintext connection without authentication.
#[derive(Default)]
pub(crate) struct Security {
    pub(super) tls: Option<Arc<ClientConfig>>,
    pub(super) sasl: Option<Sasl>,
}

impl Security {
    pub(crate) fn read(path: &Path) -> Result<Self, String> {
        let text = File::open(path).and_then(|file| decode(&read_bytes(file, LIMIT_MIB)?, Encoding::Latin1));
        let security = text.map_err(|error| error.to_string()).and_then(|text| Self::parse(&text));
        security.map_err(|error| format!("{}: {error}", path.display()))
    }

    fn parse(text: &str) -> Result<Self, String> {
        let mut properties = properties::parse(text).map_err(|error| error.to_string())?;
        for value in properties.values_mut() {
            *value = value.trim_ascii().to_owned();
        }
        let stray = ["security.protocol", "sasl.mechanism", "sasl.jaas.config"].into_iter().find_map(|key| {
            Some(format!("; the value of {key} has {}", properties::first_invisible(properties.get(key)?)?))
        });
        Self::new(properties).map_err(|error| error + &stray.unwrap_or_default())
    }

    fn new(mut properties: HashMap<String, String>) -> Result<Self, String> {
        let protocol = properties.get("security.protocol").map(|name| name.to_uppercase());
        let (has_tls, has_sasl) = match protocol.as_deref() {
            None if properties.keys().any(|key| key.starts_with("ssl.") || key.starts_with("sasl.")) => {
                return Err("the file has TLS or SASL settings but no security.protocol".to_owned());
            }
            None | Some("PLAINTEXT") => (false, false),
            Some("SSL") => (true, false),
            Some("SASL_PLAINTEXT") => (false, true),
            Some("SASL_SSL") => (true, true),
            Some(_) => return Err("security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL".to_owned()),
        };
        let mut setting = |key: &str, file_key: &str| {
            let Some(path) = properties.get(file_key).filter(|path| has_tls && !path.is_empty()) else { return Ok(()) };
            let text = read_text(Path::new(path), LIMIT_MIB).map_err(|error| match error.kind() {
                io::ErrorKind::InvalidData => format!("{file_key} must be a PEM file, not JKS or PKCS12"),
                _ => format!("cannot read {file_key}: {error}"),
            })?;
            properties.insert(key.to_owned(), text);
            Ok::<(), String>(())
        };
        setting(tls::TRUSTED, "ssl.truststore.location")?;
        setting(tls::CHAIN, "ssl.keystore.location")?;
        setting(tls::KEY, "ssl.keystore.location")?;
        Ok(Self {
            tls: has_tls.then(|| tls::config(&properties).map(Arc::new)).transpose()?,
            sasl: has_sasl.then(|| Sasl::new(&properties)).transpose()?,
        })
    }
}
