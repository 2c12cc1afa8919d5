//! Reads the security settings from a file of Kafka client properties. Errors name keys but never show values.

use std::collections::HashMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::sync::Arc;

use rustls::ClientConfig;

use super::sasl::Sasl;
use super::tls;

const SIZE_LIMIT: u64 = 4 << 20;

/// The default is a plaintext connection without authentication.
#[derive(Default)]
pub(crate) struct Security {
    pub(super) tls: Option<Arc<ClientConfig>>,
    pub(super) sasl: Option<Sasl>,
}

impl Security {
    pub(crate) fn read(path: &Path) -> Result<Self, String> {
        let security = read_file(path).map_err(|error| error.to_string()).and_then(|bytes| Self::parse(&bytes));
        security.map_err(|error| format!("{}: {error}", path.display()))
    }

    fn parse(bytes: &[u8]) -> Result<Self, String> {
        let mut properties: HashMap<String, String> = java_properties::read(bytes)
            .map_err(|error| format!("line {} is not a valid property", error.line_number().unwrap_or(1)))?;
        for value in properties.values_mut() {
            *value = value.trim().to_owned();
        }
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
            let bytes = read_file(Path::new(path)).map_err(|error| format!("cannot read {file_key}: {error}"))?;
            let text =
                String::from_utf8(bytes).map_err(|_| format!("{file_key} must be a PEM file, not JKS or PKCS12"))?;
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

fn read_file(path: &Path) -> io::Result<Vec<u8>> {
    let (mut file, mut bytes) = (File::open(path)?.take(SIZE_LIMIT + 1), Vec::new());
    file.read_to_end(&mut bytes)?;
    if file.limit() == 0 {
        return Err(io::Error::other(format!("the file is larger than {} MiB", SIZE_LIMIT >> 20)));
    }
    Ok(bytes)
}
