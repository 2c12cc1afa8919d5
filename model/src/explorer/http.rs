//! Accepts the browser's requests, one per connection, and refuses those that another site's page makes.
//!
//! `tiny_http` is not used, because it stops for good when the process runs out of file descriptors, and it can leave a
//! connection waiting while others stay open.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{IpAddr, TcpListener, TcpStream};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::Duration;

const HEAD_BYTES: u64 = 1 << 20;
/// Frees the descriptor of a connection that sends or reads nothing.
const TIMEOUT: Duration = Duration::from_secs(10);
const ACCEPT_BACKOFF: Duration = Duration::from_millis(50);

pub(super) struct Request {
    pub(super) method: String,
    pub(super) url: String,
    response: Sender<String>,
}

impl Request {
    pub(super) fn respond(self, status: &str, header: &str, body: &str) {
        // A client that has left is not an error.
        let _ = self.response.send(response(status, header, body));
    }
}

fn response(status: &str, header: &str, body: &str) -> String {
    format!("HTTP/1.1 {status}\r\n{header}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{body}", body.len())
}

pub(crate) struct Server(pub(super) Receiver<Request>);

impl Server {
    /// `address` is the listener's address as the user wrote it.
    pub(crate) fn start(listener: TcpListener, address: &str) -> io::Result<Self> {
        // Validate the `Host` header only on loopback. On other interfaces, the server cannot know all of its host
        // names.
        let own_name = listener.local_addr()?.ip().is_loopback().then(|| host_name(address));
        let (sender, requests) = mpsc::channel();
        thread::spawn(move || {
            for stream in listener.incoming() {
                let (sender, own_name) = (sender.clone(), own_name.clone());
                let serve =
                    |stream| thread::Builder::new().spawn(move || exchange(stream, own_name.as_deref(), &sender));
                if stream.and_then(serve).is_err() {
                    thread::sleep(ACCEPT_BACKOFF);
                }
            }
        });
        Ok(Self(requests))
    }
}

/// Runs on the connection's own thread, so that a slow client does not block the others.
fn exchange(mut stream: TcpStream, own_name: Option<&str>, server: &Sender<Request>) -> io::Result<()> {
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.set_write_timeout(Some(TIMEOUT))?;
    let lines = BufReader::new((&stream).take(HEAD_BYTES)).lines();
    let head = lines.take_while(|line| !line.as_ref().is_ok_and(String::is_empty)).collect::<io::Result<Vec<_>>>()?;
    let header = |wanted: &str| {
        let mut headers = head.iter().skip(1).filter_map(|line| line.split_once(':'));
        headers.find(|(name, _)| name.eq_ignore_ascii_case(wanted)).map(|(_, value)| value.trim())
    };
    let plain = |status, body| response(status, "Content-Type: text/plain; charset=utf-8", body);
    let text = match head.first().map(|line| line.split(' ').collect::<Vec<_>>()).as_deref() {
        Some([_, _, _]) if is_foreign(header("Host"), header("Origin"), own_name) => {
            plain("403 Forbidden", "The request names another site. Use the address that `explore` printed.\n")
        }
        Some([method, url, _]) => {
            let (response, answer) = mpsc::channel();
            let request = Request { method: (*method).to_owned(), url: (*url).to_owned(), response };
            server.send(request).map_err(|_| io::ErrorKind::BrokenPipe)?;
            answer.recv().map_err(io::Error::other)?
        }
        _ => plain("400 Bad Request", "This is not an HTTP request.\n"),
    };
    stream.write_all(text.as_bytes())
}

/// Returns true for a request from another site's page. The `Origin` header reveals that, or the `Host` header does
/// after DNS rebinding.
fn is_foreign(host: Option<&str>, origin: Option<&str>, own_name: Option<&str>) -> bool {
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

#[cfg(test)]
mod tests {
    use super::is_foreign;

    #[test]
    fn only_requests_of_another_site_are_foreign() {
        for (host, origin, foreign) in [
            ("127.0.0.1:3000", None, false),
            ("[::1]:3000", Some("http://[::1]:3000"), false),
            ("LocalHost", None, false),
            ("mine:3000", None, false),
            ("example.test:3000", Some("http://example.test:3000"), true),
            ("localhost.example.test", None, true),
            ("localhost:3000", Some("http://localhost:8080"), true),
            ("localhost:3000", Some("null"), true),
        ] {
            assert_eq!(is_foreign(Some(host), origin, Some("mine")), foreign, "{host} {origin:?}");
        }
        assert!(!is_foreign(Some("example.test"), None, None), "a server on another interface has unknown names");
    }
}
