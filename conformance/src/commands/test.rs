//! The flags of `test`.

use std::path::PathBuf;

use clap::{ArgGroup, Args};
use fencepost_fixtures::Protocol;
use fencepost_run::ledger::Conclusion;

use super::bootstrap::BootstrapArgs;
use super::replay::protocol;
use super::reporting::ReportArgs;
use super::target::TargetArgs;
use crate::replay::compatibility::Release;
use crate::runs::reporting::run_and_report;
use crate::runs::test::{Request, run};

/// Test an implementation with every judge that fits it
///
/// Give a driver with --target, or a broker's address with --bootstrap. The run judges what the
/// protocols promise to a client. A group coordinator may have its own assignor, member epochs and
/// error codes, and a log may have its own cleaner. Offsets, leader epochs, all other error codes and
/// the results of functions must be Kafka's. The run saves each broken promise as a short history.
/// Name those files in later runs, and they are regression tests. So is a folder that
/// `fencepost-model export` has written. See docs/reference/tests.md.
///
/// Examples:
///   fencepost-conformance test --target 'python3 driver.py' --junit report.xml
///   fencepost-conformance test KIP-1251 --target 'python3 driver.py'
///   fencepost-conformance test --target 'python3 driver.py' --compatible-with kafka-4.4
///
/// Exit codes (the first that applies):
///   2  usage, file or driver error, or a protocol, a promise or a file was not tested
///   4  the run was cut short, or a trace timed out
///   3  the expectation list is stale
///   1  a promise is broken, or a trace or a check failed
///   0  all results are as expected
#[derive(Debug, Args)]
#[command(verbatim_doc_comment, group = ArgGroup::new("subject").args(["target", "bootstrap"]).required(true))]
#[command(mut_arg("target", |argument| argument.hide_default_value(true)))]
pub(super) struct TestArgs {
    /// A KIP, a Jira id, a finding or a built-in trace to test alone, or a file or a folder to play as well
    #[arg(value_name = "NAME|FILE|DIR")]
    saved: Vec<PathBuf>,
    #[command(flatten)]
    target: TargetArgs,
    #[command(flatten)]
    broker: BootstrapArgs,
    /// Number of traces or histories to play at once [default: 1 for a driver, 32 with --bootstrap, and one per core
    /// for the reference]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256), help_heading = "Target")]
    jobs: Option<u16>,
    /// Also require the exact responses of a Kafka release, such as kafka-4.4, and excuse its known bugs
    #[arg(long, value_name = "RELEASE", help_heading = "Judges")]
    compatible_with: Option<Release>,
    /// Test only this protocol (repeatable)
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = protocol(), help_heading = "Judges")]
    protocol: Vec<Protocol>,
    /// Let this promise be broken or untested (repeatable)
    #[arg(long, value_name = "PROMISE", value_delimiter = ',', help_heading = "Judges")]
    allow: Vec<String>,
    /// Test only the files that you name
    #[arg(long, requires = "saved", conflicts_with = "protocol", help_heading = "Judges")]
    saved_only: bool,
    /// The first seed of the random histories
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Judges")]
    seed: u64,
    /// Number of seeds per judge [default: it depends on the judge]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..), help_heading = "Judges")]
    count: Option<u64>,
    /// End the run after the first failure that --allow and --expect do not accept
    #[arg(long, conflicts_with = "update_expect", help_heading = "Judges")]
    fail_fast: bool,
    /// The folder for the history of each broken promise
    #[arg(long, value_name = "DIR", default_value = ".", help_heading = "Reports")]
    out: PathBuf,
    #[command(flatten)]
    report: ReportArgs,
}

impl TestArgs {
    /// The flags with which a test gets the same verdict again.
    fn flags(&self) -> String {
        let allowed = (!self.allow.is_empty()).then(|| format!("--allow {}", self.allow.join(",")));
        let reference = (!self.broker.is_set() && self.target.is_reference()).then(|| "--target reference".to_owned());
        let target = self.broker.placeholder(&self.target, self.compatible_with);
        allowed.into_iter().chain(target).chain(reference).collect::<Vec<_>>().join(" ")
    }
}

pub(super) fn test(arguments: &TestArgs) -> Conclusion {
    let TestArgs { target, broker, report, .. } = arguments;
    let request = Request {
        named: &arguments.saved,
        saved_only: arguments.saved_only,
        protocols: &arguments.protocol,
        release: arguments.compatible_with,
        allowed: &arguments.allow,
        seed: arguments.seed,
        count: arguments.count,
        jobs: arguments.jobs.map(usize::from),
        fails_fast: arguments.fail_fast,
        out: &arguments.out,
        list: report.list_file(),
        flags: arguments.flags(),
    };
    let inputs = arguments.saved.iter().map(PathBuf::as_path).chain(broker.command_config());
    let inputs = inputs.chain(target.transcript.as_deref());
    let open = || broker.open_or(target, report.has_list());
    run_and_report(&report.reports(), broker.name_or(target), inputs, || run(&request, &open))
}
