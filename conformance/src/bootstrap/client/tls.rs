//! Builds the TLS configuration from Kafka's `ssl.*` properties.

use std::collections::HashMap;
use std::sync::Arc;

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};

pub(super) const TRUSTED: &str = "ssl.truststore.certificates";
pub(super) const CHAIN: &str = "ssl.keystore.certificate.chain";
pub(super) const KEY: &str = "ssl.keystore.key";

pub(super) fn config(properties: &HashMap<String, String>) -> Result<ClientConfig, String> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(match properties.get(TRUSTED) {
        Some(text) => certificates(text),
        None => rustls_native_certs::load_native_certs().certs,
    });
    #[allow(deprecated, reason = "a test client needs no post-quantum key exchange, and ring builds much faster")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider)).build();
    let verifier = verifier.map_err(|_| "the truststore has no PEM certificate; check ssl.truststore.location")?;
    let builder = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.expect("the provider supports the default versions");
    let builder = if properties.get("ssl.endpoint.identification.algorithm").is_some_and(String::is_empty) {
        builder.dangerous().with_custom_certificate_verifier(Arc::new(AnyHostName(verifier)))
    } else {
        builder.with_webpki_verifier(verifier)
    };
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

/// A property that continues over several lines loses the line breaks that PEM needs.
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

/// Verifies the certificate chain but not the host name.
#[derive(Debug)]
struct AnyHostName(Arc<WebPkiServerVerifier>);

impl ServerCertVerifier for AnyHostName {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        // rustls checks the name last.
        match self.0.verify_server_cert(certificate, intermediates, name, ocsp, now) {
            Err(Error::InvalidCertificate(
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
            )) => Ok(ServerCertVerified::assertion()),
            result => result,
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}
