//! Runs the built-in traces as Rust tests of an implementation.
//!
//! ```no_run
//! # use fencepost_conformance::reference_target::ReferenceTarget as MyCoordinator;
//! // tests/conformance.rs, with `harness = false` in Cargo.toml
//! fn main() {
//!     fencepost_conformance::suite::fencing(MyCoordinator::new).exit();
//! }
//! ```
//!
//! Each trace that the fixed variant passes becomes a test named after its id, so `cargo test NAME` runs a single
//! trace. An inconclusive trace is reported as ignored, with the reason.

use std::sync::Arc;

use fencepost_fixtures::Protocol;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::open::{Document, OPEN_SCHEMA_VERSION, corpus};
use fencepost_fixtures::replication::Replication;
use libtest_mimic::{Arguments, Completion, Conclusion, Failed, Trial};

use crate::replay::document::replay_open_document;
use crate::replay::fingerprint::oracle;
use crate::replay::replayer::Verdict;
use crate::report::terminal;
use crate::targets::implementation::{CompactionOnly, ConsumerOnly, FencingOnly, Implementation, ReplicationOnly};
use crate::targets::{Settings, Target};

/// Runs the built-in fencing traces as tests, each on a new target. Fails if every trace is inconclusive.
pub fn fencing<T, F>(new: F) -> Conclusion
where
    T: Target<Fencing> + Send,
    F: Fn() -> T + Send + Sync + 'static,
{
    run(Protocol::Fencing, move |document| test(document, &mut FencingOnly(new())))
}

/// Runs the built-in compaction traces as tests, each on a new target. Fails if every trace is inconclusive.
pub fn compaction<T, F>(new: F) -> Conclusion
where
    T: Target<Compaction> + Send,
    F: Fn() -> T + Send + Sync + 'static,
{
    run(Protocol::Compaction, move |document| test(document, &mut CompactionOnly(new())))
}

/// Runs the built-in replication traces as tests, each on a new target. Fails if every trace is inconclusive.
pub fn replication<T, F>(new: F) -> Conclusion
where
    T: Target<Replication> + Send,
    F: Fn() -> T + Send + Sync + 'static,
{
    run(Protocol::Replication, move |document| test(document, &mut ReplicationOnly(new())))
}

/// Runs the built-in consumer traces as tests, each on a new target. Fails if every trace is inconclusive.
pub fn consumer<T, F>(new: F) -> Conclusion
where
    T: Target<Consumer> + Send,
    F: Fn() -> T + Send + Sync + 'static,
{
    run(Protocol::Consumer, move |document| test(document, &mut ConsumerOnly(new())))
}

fn run(
    protocol: Protocol,
    test: impl Fn(&Document) -> Result<Completion, Failed> + Send + Sync + 'static,
) -> Conclusion {
    let test = Arc::new(test);
    let traces = corpus::read_where(OPEN_SCHEMA_VERSION, |id| id.starts_with(protocol.name())).flatten();
    let traces = traces.map(|fixture| fixture.document).filter(|document| {
        document.header().holds_for.iter().any(|variant| Some(variant.as_str()) == oracle(protocol))
    });
    let tests = traces.map(|document| {
        let test = Arc::clone(&test);
        Trial::ignorable_test(document.header().id.to_string(), move || test(&document))
    });
    let arguments = Arguments::from_args();
    let mut conclusion = libtest_mimic::run(&arguments, tests.collect());
    // A filter may select only inconclusive traces, and `--bench` ignores every test.
    let ran_all = conclusion.num_filtered_out == 0 && !arguments.bench;
    if ran_all && conclusion.num_ignored > 0 && conclusion.num_passed + conclusion.num_failed == 0 {
        eprintln!("error: every trace was inconclusive; check the target's hello");
        conclusion.num_failed = 1;
    }
    conclusion
}

fn test(document: &Document, target: &mut dyn Implementation) -> Result<Completion, Failed> {
    let hello = target.open_hello()?;
    let settings = Settings { variant: oracle(document.header().protocol), ..Settings::default() };
    let replay = replay_open_document(document, &hello, target, settings);
    match replay.verdict {
        Verdict::Passed => Ok(Completion::Completed),
        Verdict::Inconclusive(reason) => Ok(Completion::ignored_with(reason)),
        Verdict::Failed(failure) => Err(terminal::abridged_failure(&document.header().id, &failure).into()),
        Verdict::Broken(breakdown) => Err(breakdown.fault.to_string().into()),
    }
}
