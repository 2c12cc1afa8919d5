//! Tests of the `fencepost-conformance` commands and the files that they read and write.

mod bootstrap;
mod bootstrap_quirks;
mod bug_names;
mod causes;
mod command_line;
mod compatibility;
mod evidence;
mod expectations;
mod fuzz;
mod help_examples;
mod history;
mod inputs;
mod mock_broker;
mod mock_group;
mod pinned_lists;
mod plain_log;
mod red_runs;
mod reports;
mod sandbox;
mod schema;
mod serve;
mod serve_group;
mod verdicts;
mod verify_log;
mod verify_log_command;
