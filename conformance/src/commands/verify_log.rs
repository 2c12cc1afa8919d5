//! The flags of `verify-log`.

use std::path::PathBuf;

use clap::Args;
use fencepost_run::ledger::Conclusion;

use crate::runs::verify_log::{self, Request};

/// Check Kafka log directories for corruption, lost data and compaction errors
///
/// The files are only read, and the broker may be running. The command finds:
///   - missing partitions and segments, and a high watermark above the end of the log
///   - unreadable batches, wrong checksums and offsets that do not increase
///   - indexes and leader epochs that disagree with the batches
///   - lost transaction markers, and aborts that do not match the transaction index
///   - duplicate keys in the compacted part of the log (this takes about 20 bytes of memory per key)
///
/// Each finding says what consumers will see and what to do. See docs/reference/verify-log.md.
///
/// Examples:
///   fencepost-conformance verify-log kafka-logs/orders-0
///   fencepost-conformance verify-log kafka-logs --json findings.json
///
/// Exit codes: 0 no violation, 1 violation or divergence, 2 usage or file error, 4 incomplete.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub(super) struct VerifyLogArgs {
    /// A log.dirs folder, or one TOPIC-PARTITION directory in it
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Also find the first offset at which this other replica (or log.dirs folder) diverges
    #[arg(long, value_name = "DIR")]
    compare: Option<PathBuf>,
    /// Also write the findings as JSON; `-` prints them instead of the text
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

pub(super) fn run(VerifyLogArgs { directory, compare, json }: &VerifyLogArgs) -> Conclusion {
    verify_log::run(&Request { directory, compare: compare.as_deref(), json: json.as_deref() })
}
