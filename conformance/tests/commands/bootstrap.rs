//! `replay --bootstrap` with servers and settings that do not work. The checks in `.ci/checks` use real brokers.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::thread;

use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::metadata_response::MetadataResponseBroker;
use kafka_protocol::messages::{ApiKey, ApiVersionsResponse, MetadataResponse};
use kafka_protocol::protocol::Encodable;

use crate::sandbox::{Sandbox, assert_contains};

/// Starts a server that writes `respond(request, own address)` for each request.
fn server(respond: impl Fn(&[u8], SocketAddr) -> Vec<u8> + Copy + Send + 'static) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    let serve = move |mut stream: TcpStream| -> std::io::Result<()> {
        loop {
            let mut size = [0; 4];
            stream.read_exact(&mut size)?;
            let mut request = vec![0; u32::from_be_bytes(size) as usize];
            stream.read_exact(&mut request)?;
            stream.write_all(&respond(&request, address))?;
        }
    };
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            thread::spawn(move || serve(stream));
        }
    });
    address
}

/// The response of a broker that has only `Metadata` v4 and `DeleteTopics` v0.
fn old_broker(request: &[u8], advertised: SocketAddr) -> Vec<u8> {
    broker_with(ApiKey::DeleteTopics, 0, request, advertised)
}

/// The response of a broker that has `Metadata` v4, and lists one more API.
fn broker_with(key: ApiKey, version: i16, request: &[u8], advertised: SocketAddr) -> Vec<u8> {
    let mut body = request[4..8].to_vec();
    if request[1] == ApiKey::ApiVersions as u8 {
        let api = |key: ApiKey, max| ApiVersion::default().with_api_key(key as i16).with_max_version(max);
        let apis = vec![api(ApiKey::Metadata, 4), api(key, version)];
        ApiVersionsResponse::default().with_api_keys(apis).encode(&mut body, 0).unwrap();
    } else {
        let broker =
            MetadataResponseBroker::default().with_host("127.0.0.1".into()).with_port(advertised.port().into());
        MetadataResponse::default().with_brokers(vec![broker]).encode(&mut body, 4).unwrap();
    }
    [u32::try_from(body.len()).unwrap().to_be_bytes().to_vec(), body].concat()
}

fn error(arguments: impl std::fmt::Display) -> String {
    Sandbox::new()
        .run(&format!("fencepost-conformance replay my-trace.yaml --start-timeout 0.1 --bootstrap {arguments}"), 2)
}

#[test]
fn an_unreachable_address_or_advertised_listener_is_named() {
    // The local end of a connection holds a port on which nothing listens.
    let connection = TcpStream::connect(server(old_broker)).unwrap();
    let closed = connection.local_addr().unwrap();
    assert_contains(&error(closed), &format!("cannot connect to {closed}"));
    assert_contains(&error(closed), "did not start within 0.1 s (--start-timeout)");
    let misconfigured = server(move |request, _| old_broker(request, closed));
    let expected = format!("advertised.listeners of broker 0: cannot connect to {closed}");
    assert_contains(&error(format!("{closed},{misconfigured}")), &expected);
}

#[test]
fn a_broker_that_is_still_starting_is_awaited() {
    // A container's published port closes each connection until the broker listens.
    let (listener, broker) = (TcpListener::bind("127.0.0.1:0").unwrap(), server(old_broker));
    let published = listener.local_addr().unwrap();
    thread::spawn(move || {
        for client in listener.incoming().flatten().skip(4) {
            let server = TcpStream::connect(broker).unwrap();
            for (mut from, mut to) in [(client.try_clone().unwrap(), server.try_clone().unwrap()), (server, client)] {
                thread::spawn(move || std::io::copy(&mut from, &mut to));
            }
        }
    });
    let command = format!("fencepost-conformance replay 'compaction/black-box/log-*' --bootstrap {published}");
    let report = Sandbox::new().run(&command, 2);
    assert_eq!(report.matches("Waiting up to 60 s for the broker").count(), 1, "{report}");
    assert_contains(&report, "the broker lacks CreateTopics");
}

#[test]
fn a_server_that_is_not_kafka_is_an_error() {
    for (response, expected) in [
        (&b"HTTP/1.1 400 Bad Request\r\n\r\n"[..], "Check that this is a Kafka listener"),
        (b"\x7f\xff\xff\xff", "claims 2147483647 bytes"),
        (b"\0\0\0\x0a\0\0\0\x01\0\0\x7f\xff\xff\xff", "malformed"),
    ] {
        let report = error(server(move |_, _| response.to_vec()));
        assert_contains(&report, expected);
        assert!(!report.contains("Waiting"), "{report}");
    }
    assert_contains(&error(format!("{} --step-timeout 0.5", server(|_, _| Vec::new()))), "no response within");
}

#[test]
fn a_missing_api_is_named() {
    let command =
        format!("fencepost-conformance replay 'compaction/black-box/log-*' --bootstrap {}", server(old_broker));
    let report = Sandbox::new().run(&command, 2);
    for part in ["2 inconclusive: the broker lacks CreateTopics", "Check the selected traces and the reasons"] {
        assert_contains(&report, part);
    }
}

#[test]
fn invalid_settings_name_the_key_and_show_no_secret() {
    let (sandbox, address) = (Sandbox::new(), server(old_broker));
    for (properties, expected) in [
        ("security.protocol=hunter2", "security.protocol must be"),
        ("\u{feff}security.protocol = hunter2\r\n", "line 1: the key has a byte order mark"),
        ("\u{feff}# C:\\users\r\nsecurity.protocol = hunter2\u{a0}\r\n", "security.protocol has a no-break space"),
        ("sasl.jaas.config=hunter2", "no security.protocol"),
        ("a=hunter2\\uZZZZ", "line 1"),
        ("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=hunter2", "sasl.mechanism must be"),
        ("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=M r password=hunter2;", "username"),
        ("security.protocol=SSL\nssl.truststore.location=hunter2", "cannot read ssl.truststore.location"),
        ("security.protocol=SSL\nssl.truststore.certificates=hunter2", "no PEM certificate"),
    ] {
        sandbox.write("p", properties);
        let output = sandbox
            .run(&format!("fencepost-conformance replay my-trace.yaml --bootstrap {address} --command-config p"), 2);
        assert_contains(&output, expected);
        assert!(!output.contains("hunter2"), "{output}");
    }
    assert!(!error(format!("kafka://user:hunter2@{address}")).contains("hunter2"));
}

#[test]
fn a_fault_during_a_trace_is_attributed_to_the_broker() {
    let address = server(|request, address| {
        if request[1] == ApiKey::CreateTopics as u8 {
            b"garbage".to_vec()
        } else {
            broker_with(ApiKey::CreateTopics, 7, request, address)
        }
    });
    let report = Sandbox::new()
        .run(&format!("fencepost-conformance replay 'compaction/black-box/log-*' --bootstrap {address}"), 2);
    assert_contains(&report, ": broker error\n");
    assert!(!report.to_lowercase().replace("it needs a driver", "").contains("driver"), "{report}");
}
