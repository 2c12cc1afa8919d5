//! Parses the hosts file, which has one line per process, in the order of the process indices.
//!
//! ```text
//! # advertised address            bind address, if different
//! 10.0.0.1:2101
//! 10.0.0.2:2101                   0.0.0.0:2101
//! ```
//!
//! Every machine must have the same file. The processes compare it during the handshake.

use std::collections::BTreeSet;
use std::fmt;
use std::net::{IpAddr, SocketAddr, ToSocketAddrs};
use std::path::{Path, PathBuf};

use fencepost_terms::input::{invisible, lines, read_text};

/// The addresses of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host {
    /// The advertised address, to which the other processes connect.
    pub address: String,
    /// The address on which the process listens.
    pub bind: String,
}

impl fmt::Display for Host {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.address)
    }
}

/// An error from reading a hosts file.
#[derive(Debug, thiserror::Error)]
pub enum HostsError {
    /// The file could not be read.
    #[error("{}: {source}", path.display())]
    File {
        /// The path of the hosts file.
        path: PathBuf,
        /// The underlying I/O error.
        source: std::io::Error,
    },
    /// A line is invalid.
    #[error("{}:{line}: {message}", path.display())]
    Line {
        /// The path of the hosts file.
        path: PathBuf,
        /// The line number, starting at 1.
        line: usize,
        /// A description of the problem.
        message: String,
    },
    /// The file has no line for this process's index.
    #[error("{} names {hosts} processes, numbered from 0; there is no process {process}", path.display())]
    Process {
        /// The path of the hosts file.
        path: PathBuf,
        /// The number of processes in the file.
        hosts: usize,
        /// The requested process index.
        process: usize,
    },
}

/// Reads a hosts file, and checks that it has a line for the index `process`.
pub fn read(path: &Path, process: usize) -> Result<Vec<Host>, HostsError> {
    let text = read_text(path, 1).map_err(|source| HostsError::File { path: path.to_owned(), source })?;
    let hosts = parse(&text).map_err(|(line, message)| HostsError::Line { path: path.to_owned(), line, message })?;
    if process >= hosts.len() {
        return Err(HostsError::Process { path: path.to_owned(), hosts: hosts.len(), process });
    }
    Ok(hosts)
}

fn parse(text: &str) -> Result<Vec<Host>, (usize, String)> {
    let mut hosts: Vec<Host> = Vec::new();
    let mut addresses = BTreeSet::new();
    for (number, line) in lines(text).enumerate() {
        let wrong = |message: String| (number + 1, message);
        let line = line.split('#').next().unwrap_or_default();
        let words: Vec<&str> = line.split_whitespace().collect();
        let (address, bind) = match words.as_slice() {
            [] => continue,
            [address] => (address, address),
            [address, bind] => (address, bind),
            _ => return Err(wrong("a line has HOST:PORT, and where to bind if that differs".to_owned())),
        };
        for word in [address, bind] {
            // Such a name would never resolve, and the process would wait for it.
            if let Some(character) = word.chars().find_map(invisible) {
                return Err(wrong(format!("the address has {character}")));
            }
            let port = word
                .rsplit_once(':')
                .and_then(|(host, port)| if host.is_empty() { None } else { port.parse::<u16>().ok() });
            if port.is_none_or(|port| port == 0) {
                return Err(wrong(format!("`{word}` is not HOST:PORT")));
            }
        }
        if !addresses.insert((*address).to_owned()) {
            return Err(wrong(format!("{address} is listed twice")));
        }
        hosts.push(Host { address: (*address).to_owned(), bind: (*bind).to_owned() });
    }
    if hosts.is_empty() { Err((1, "it names no process".to_owned())) } else { Ok(hosts) }
}

/// Resolves `HOST:PORT` to at least one socket address.
pub(crate) fn resolve(address: &str) -> Result<Vec<SocketAddr>, String> {
    let found: Vec<SocketAddr> = address.to_socket_addrs().map_err(|error| format!("{address}: {error}"))?.collect();
    if found.is_empty() { Err(format!("{address} has no address")) } else { Ok(found) }
}

/// Returns true for a loopback, link-local or private address.
#[must_use]
pub fn is_private(address: &IpAddr) -> bool {
    match address {
        IpAddr::V4(v4) => v4.is_loopback() || v4.is_private() || v4.is_link_local(),
        IpAddr::V6(v6) => {
            let private = v6.is_loopback() || v6.is_unique_local() || v6.is_unicast_link_local();
            v6.to_ipv4_mapped().map_or(private, |v4| is_private(&IpAddr::V4(v4)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_defines_the_next_process() {
        let hosts = parse("# three\n10.0.0.1:2101\n\nb:2101  0.0.0.0:2101 # behind a router\n[::1]:7\n").unwrap();
        let shown: Vec<_> = hosts.iter().map(|host| (host.address.as_str(), host.bind.as_str())).collect();
        assert_eq!(shown, [("10.0.0.1:2101", "10.0.0.1:2101"), ("b:2101", "0.0.0.0:2101"), ("[::1]:7", "[::1]:7")]);
    }

    #[test]
    fn an_error_gives_the_number_of_the_invalid_line() {
        for (text, line) in
            [("a:1\nb\n", 2), ("a:1\n\na:1\n", 3), ("a:70000", 1), ("a:0", 1), (":5", 1), ("", 1), ("a:1 b:2 c:3", 1)]
        {
            assert_eq!(parse(text).unwrap_err().0, line, "{text}");
        }
    }

    /// RFC 1918, RFC 4193, RFC 3927 and RFC 4291 define the private, link-local and loopback ranges.
    #[test]
    fn only_loopback_link_local_and_private_ranges_are_private() {
        for private in [
            "127.0.0.1",
            "10.1.2.3",
            "172.16.0.1",
            "192.168.7.7",
            "169.254.0.1",
            "::1",
            "fd00::1",
            "fe80::1",
            "::ffff:10.0.0.1",
        ] {
            assert!(is_private(&private.parse().unwrap()), "{private}");
        }
        for public in ["8.8.8.8", "172.32.0.1", "0.0.0.0", "::", "2001:db8::1", "::ffff:8.8.8.8"] {
            assert!(!is_private(&public.parse().unwrap()), "{public}");
        }
    }
}
