//! Runs the compaction traces as the tests of a small log. In your own crate, this is a test with `harness = false`.
//!
//! ```sh
//! cargo test --workspace --example compacting_log                     # passes
//! BEFORE_KIP_534=1 cargo test --workspace --example compacting_log    # plants a bug, and fails
//! ```

mod log;
mod target;

use log::Expiry;
use target::LogTarget;

fn main() {
    let expiry = if std::env::var_os("BEFORE_KIP_534").is_some() { Expiry::SegmentAge } else { Expiry::DeleteHorizon };
    fencepost_conformance::suite::compaction(move || LogTarget::new(expiry)).exit();
}
