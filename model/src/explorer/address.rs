//! The explorer's address, and the URL that opens it at the last state of a path.

use std::io;
use std::net::{SocketAddr, TcpListener, ToSocketAddrs};

use fencepost_engine::path::Indices;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// An error from opening the explorer's listening socket.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    /// The address cannot be parsed or resolved.
    #[error("`{address}` is not a valid address: {source}; write HOST:PORT, as in 127.0.0.1:3000")]
    Address {
        /// The address as the user gave it.
        address: String,
        /// The error from parsing or resolving it.
        source: io::Error,
    },
    /// The address is already in use.
    #[error("{0} is in use; choose another with --address, or use port 0 to pick a free port")]
    InUse(SocketAddr),
    /// Binding failed for another reason, or no more connections can be accepted.
    #[error("cannot listen on {address}: {source}")]
    Bind {
        /// The resolved address.
        address: SocketAddr,
        /// The underlying I/O error.
        source: io::Error,
    },
}

/// Resolves an address and binds it. Port 0 picks a free port.
pub fn listen(text: &str) -> Result<(TcpListener, SocketAddr), ServeError> {
    let unknown = |source| ServeError::Address { address: text.to_owned(), source };
    let address = text
        .to_socket_addrs()
        .map_err(unknown)?
        .next()
        .ok_or_else(|| unknown(io::Error::from(io::ErrorKind::AddrNotAvailable)))?;
    let bound =
        TcpListener::bind(address).and_then(|listener| listener.local_addr().map(|address| (listener, address)));
    bound.map_err(|source| match source.kind() {
        io::ErrorKind::AddrInUse => ServeError::InUse(address),
        _ => ServeError::Bind { address, source },
    })
}

/// The URL that opens a configuration's explorer at the last state of `path`. It names the configuration, so it shows the same
/// steps whichever question the server has later.
#[must_use]
pub fn page(address: SocketAddr, configuration: &str, path: &Indices) -> String {
    format!("http://{address}/{}#/steps/{path}", of_configuration(configuration))
}

/// What follows the address of a page in a printed link. A server that no longer has the page can still show its steps.
pub(crate) fn query_of_page(configuration: &str, path: &Indices) -> String {
    format!("?path={path}&of={}", of_configuration(configuration))
}

/// The explorer's address for the steps in such a link.
pub(super) fn steps_of_page(url: &str) -> Option<String> {
    let (path, route) = url.split_once("?path=")?.1.split_once("&of=explore/")?;
    Some(format!("/explore/{route}#/steps/{path}"))
}

/// The route of a configuration's explorer, relative to the server's root.
pub(super) fn of_configuration(name: &str) -> String {
    const RESERVED: &AsciiSet = &CONTROLS.add(b' ').add(b'#').add(b'%').add(b'?');
    format!("explore/{}/", utf8_percent_encode(name, RESERVED))
}
