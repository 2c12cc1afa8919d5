//! Builds the TLS configuration from Kafka's `ssl.*` properties.

use std::collections::HashMap;
use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{WebPkiServerVerifier, verify_server_name};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};

pub(super) const TRUSTED: &str = "ssl.truststore.certificates";
pub(super) const CHAIN: &str = "ssl.keystore.certificate.chain";
pub(super) const KEY: &str = "ssl.keystore.key";

pub(super) fn config(properties: &HashMap<String, String>) -> Result<ClientConfig, String> {
    let trusted = match properties.get(TRUSTED) {
        Some(text) => certificates(text),
        None => rustls_native_certs::load_native_certs().certs,
    };
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(trusted.iter().cloned());
    #[allow(deprecated, reason = "a test client needs no post-quantum key exchange, and ring builds much faster")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider)).build();
    let verifier = verifier.map_err(|_| "the truststore has no PEM certificate; check ssl.truststore.location")?;
    let builder = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.expect("the provider supports the default versions");
    let checks_host_name = !properties.get("ssl.endpoint.identification.algorithm").is_some_and(String::is_empty);
    let verifier = Verifier { chain: verifier, trusted, checks_host_name };
    let builder = builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier));
    match (properties.get(CHAIN), properties.get(KEY)) {
        (None, None) => Ok(builder.with_no_client_auth()),
        (Some(chain), Some(key)) => {
            let key = PrivateKeyDer::from_pem_slice(with_line_breaks(key).as_bytes())
                .map_err(|_| "the keystore has no unencrypted PEM private key; ssl.key.password is not supported")?;
            builder
                .with_client_auth_cert(certificates(chain), key)
                .map_err(|error| format!("invalid keystore: {error}"))
        }
        _ => Err(format!("set both {CHAIN} and {KEY}")),
    }
}

fn certificates(text: &str) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(with_line_breaks(text).as_bytes()).map_while(Result::ok).collect()
}

/// Restores the line breaks that PEM needs. A value that continues over several lines of a properties file loses them.
fn with_line_breaks(pem: &str) -> String {
    let part = |part: &str| {
        if part.starts_with("BEGIN ") || part.starts_with("END ") {
            format!("\n-----{part}-----\n")
        } else {
            part.split_whitespace().collect()
        }
    };
    pem.split("-----").map(part).collect()
}

/// Says how to get a certificate that works, if `error` is the rejection of the broker's certificate.
pub(super) fn advice(error: &std::io::Error) -> Option<&'static str> {
    let Error::InvalidCertificate(problem) = error.get_ref()?.downcast_ref()? else { return None };
    Some(match problem {
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            "The broker's certificate must name its host as a subject alternative name. A common name is not enough. \
             Add `-addext subjectAltName=DNS:HOST` to `openssl req` and `-copy_extensions copy` to `openssl x509`, or \
             set ssl.endpoint.identification.algorithm to an empty value"
        }
        // rustls has no variant for this error, and does not export the type that it wraps.
        other if format!("{other:?}").contains("UnsupportedCertVersion") => {
            "The broker's certificate must be X.509 version 3. Sign it with an extension: \
             `openssl x509 -req ... -extfile <(echo subjectAltName=DNS:HOST)`"
        }
        _ => "Check that the broker's certificate is current, and that the truststore has it or its issuer",
    })
}

/// Verifies a chain as usual. Like Java, it also accepts a certificate that is itself in the truststore.
#[derive(Debug)]
struct Verifier {
    chain: Arc<WebPkiServerVerifier>,
    trusted: Vec<CertificateDer<'static>>,
    checks_host_name: bool,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let result = if self.trusted.iter().any(|trusted| trusted.as_ref() == certificate.as_ref()) {
            verify_server_name(&ParsedCertificate::try_from(certificate)?, name)
                .map(|()| ServerCertVerified::assertion())
        } else {
            self.chain.verify_server_cert(certificate, intermediates, name, ocsp, now)
        };
        // rustls checks the host name last, so a name error means that the rest of the certificate is valid.
        match result {
            Err(Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) if !self.checks_host_name => Ok(ServerCertVerified::assertion()),
            result => result,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.chain.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.chain.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.chain.supported_verify_schemes()
    }
}
