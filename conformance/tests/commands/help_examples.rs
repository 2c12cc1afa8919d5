//! Every example in every `--help` succeeds exactly as printed.

use clap::CommandFactory;
use fencepost_conformance::testing::Cli;

use crate::sandbox::Sandbox;

#[test]
#[ignore = "runs in the release pass"]
fn every_help_example_succeeds() {
    let sandbox = Sandbox::new();
    sandbox.write("driver.py", include_str!("../../drivers/python/fencing_functions.py"));
    sandbox.write("consumer.py", include_str!("../data/naive_consumer.py"));
    sandbox.write("member.py", include_str!("../data/naive_member.py"));
    sandbox.run("mv kafka-logs/t-0 kafka-logs/orders-0", 0);
    for command in Cli::command().get_subcommands().map(clap::Command::get_name).chain([""]) {
        let help = sandbox.run(&format!("fencepost-conformance {command} --help"), 0);
        let examples: Vec<&str> = help.lines().filter(|line| line.starts_with("  fencepost-")).collect();
        assert!(!examples.is_empty(), "`{command} --help` has no example");
        for example in examples {
            sandbox.run(example, 0);
        }
    }
}
