//! The guards and the progress lines of the commands.

use fencepost_engine::limits::Progress;
use fencepost_model::testing::check::{Periodic, Tally};
use fencepost_model::testing::is_foreign;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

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

#[test]
fn a_log_gets_one_line_per_period_even_if_nothing_finishes() {
    let start = Instant::now();
    let watcher = Periodic::since(start);
    let prints = |second: &u64| {
        watcher.tally().line(start + Duration::from_secs(*second), 0, "a", Progress::default()).is_some()
    };
    assert_eq!((0..18).filter(prints).collect::<Vec<_>>(), [5, 10, 15]);
}

#[test]
fn a_line_says_what_it_counts() {
    let start = Instant::now();
    let mut tally = Tally { start, due: start, done: 1, all: 3, unique: BTreeMap::new() };
    let line = tally.line(start, 0, "a", Progress::default()).expect("the line is due");
    assert!(line.starts_with("[1 of 3 configurations] 0 states"), "{line}");
}
