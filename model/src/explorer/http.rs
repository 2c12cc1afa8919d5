//! Receives the browser's requests, refuses those that another site's page makes, and sends the responses.

use std::io;
use std::net::{IpAddr, TcpListener};

use tiny_http::{Header, Request, Response, Server};

pub(super) struct Reply {
    pub(super) status: u16,
    pub(super) header: (&'static str, String),
    pub(super) body: String,
}

impl Reply {
    pub(super) fn new(status: u16, content_type: &str, body: impl Into<String>) -> Self {
        Self { status, header: ("Content-Type", format!("{content_type}; charset=utf-8")), body: body.into() }
    }

    pub(super) fn text(status: u16, body: impl Into<String>) -> Self {
        Self::new(status, "text/plain", body)
    }
}

pub(super) fn header<'a>(request: &'a Request, name: &'static str) -> Option<&'a str> {
    request.headers().iter().find(|header| header.field.equiv(name)).map(|header| header.value.as_str())
}

/// Serves until no connection can be accepted. `address` is the listener's address as the user wrote it.
pub(super) fn serve(listener: TcpListener, address: &str, reply: &mut dyn FnMut(&Request) -> Reply) -> io::Result<()> {
    // Validate the `Host` header only on loopback. On other interfaces, the server cannot know all of its host names.
    let own_name = listener.local_addr()?.ip().is_loopback().then(|| host_name(address));
    let server = Server::from_listener(listener, None).map_err(io::Error::other)?;
    loop {
        let request = server.recv()?;
        let Reply { status, header, body } =
            if is_foreign(header(&request, "Host"), header(&request, "Origin"), own_name.as_deref()) {
                Reply::text(403, "The request names another site. Use the address that `explore` printed.\n")
            } else {
                reply(&request)
            };
        let mut response = Response::from_data(body).with_status_code(status).with_chunked_threshold(usize::MAX);
        // After a restart, the same address can have other contents.
        for (name, value) in [header, ("Cache-Control", "no-store".to_owned())] {
            response.add_header(Header::from_bytes(name, value).expect("media types and locations are ASCII"));
        }
        // A client that reads slowly must not block the others, and one that has left is not an error.
        std::thread::spawn(move || request.respond(response));
    }
}

/// Returns true for a request from another site's page. The `Origin` header reveals that, or the `Host` header does
/// after DNS rebinding.
pub fn is_foreign(host: Option<&str>, origin: Option<&str>, own_name: Option<&str>) -> bool {
    let is_local = |name: &str| {
        name.parse::<IpAddr>().is_ok() || name.rsplit('.').next() == Some("localhost") || Some(name) == own_name
    };
    let foreign_host = own_name.is_some() && host.is_some_and(|host| !is_local(&host_name(host)));
    foreign_host
        || origin.is_some_and(|origin| origin.split_once("://").map(|(_, site)| site) != Some(host.unwrap_or("")))
}

/// Removes the port, and the brackets of an IPv6 address.
fn host_name(address: &str) -> String {
    let name = address.rsplit_once(':').filter(|(_, port)| !port.ends_with(']')).map_or(address, |(name, _)| name);
    name.trim_matches(['[', ']']).to_ascii_lowercase()
}
