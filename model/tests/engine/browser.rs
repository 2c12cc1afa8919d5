//! The explorer in a real browser: headless Chromium. Without it the test is skipped with a notice, or fails under `CI`.

use std::io::Write;
use std::os::unix::fs::MetadataExt;
use std::process::Command;
use std::sync::Arc;

use fencepost_engine::limits::{Limits, Silent};
use fencepost_model::testing::listen;

const CHROMIUM: &str = "chromium";

/// Opens a URL, and returns the DOM after the page's scripts have run.
fn opened(url: &str) -> String {
    let profile = tempfile::tempdir().expect("a directory");
    let is_root = profile.path().metadata().expect("metadata").uid() == 0;
    let output = Command::new(CHROMIUM)
        // Chromium refuses to start as root with its sandbox on.
        .args(is_root.then_some("--no-sandbox"))
        .args(["--headless", "--disable-gpu", "--disable-quic", "--no-first-run"])
        .args(["--disable-background-networking", "--disable-component-update", "--disable-sync"])
        .arg(format!("--user-data-dir={}", profile.path().display()))
        // Virtual time skips idle periods, so this budget adds no real delay.
        .args(["--virtual-time-budget=12000", "--dump-dom", url])
        .output()
        .expect("chromium runs");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn the_page_opens_at_the_last_state_with_the_violated_property_and_the_diagram() {
    if Command::new(CHROMIUM).arg("--version").output().is_err() {
        assert!(std::env::var_os("CI").is_none(), "{CHROMIUM} is not on the PATH");
        // The test harness would capture `eprintln!` and hide the notice.
        std::io::stderr().write_all(b"SKIPPED: the browser test needs chromium on the PATH\n").expect("a notice");
        return;
    }
    let registry = crate::toy::registry();
    let instance = Arc::clone(registry.find("toy/careless/one-ask").expect("a configuration"));
    let path = instance.shortest(0, &Limits::default(), &Silent).path.expect("two holders");
    let address = listen("127.0.0.1:0").expect("a free port").1;
    std::thread::spawn(move || instance.serve(address));
    let dom = opened(&format!("http://{address}/#/steps/{path}"));
    // The page shows the violation, the last state, the steps, the diagram and the properties.
    assert!(dom.contains("VIOLATES T1 \"one client at most holds the ticket\""), "{dom}");
    assert!(dom.contains("client 2: Holding"), "{dom}");
    assert!(dom.contains("Granted of desk arrives"), "{dom}");
    assert!(dom.contains("class=\"message\""), "{dom}");
    assert!(dom.contains("href=\"#/steps/0/"), "{dom}");
    assert!(dom.contains("Always T1<"), "{dom}");
}
