//! Tests of the command line's help, error messages and exit codes.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::process::Stdio;

use clap::Parser;
use fencepost_model::testing::{Program, run};

use crate::program::Folder;
use crate::toy::registry;

/// Runs a command line, and returns its exit code and its error message, if any.
fn code(arguments: &[&str]) -> (u8, String) {
    let cli = match Program::try_parse_from(std::iter::once("fencepost-model").chain(arguments.iter().copied())) {
        Ok(cli) => cli,
        Err(error) => return (u8::try_from(error.exit_code()).expect("small"), error.to_string()),
    };
    match run(cli, &registry()) {
        Ok(code) => (code, String::new()),
        Err(error) => (error.exit_code(), error.to_string()),
    }
}

#[test]
fn the_help_texts_are_as_they_were_reviewed() {
    let mut command = fencepost_model::testing::command().term_width(100);
    insta::assert_snapshot!("help", command.render_long_help().to_string());
    for name in ["check", "explore", "show", "gallery", "export", "simulate"] {
        let sub = command.find_subcommand_mut(name).expect("a command");
        let mut sub = std::mem::take(sub).term_width(100).bin_name(format!("fencepost-model {name}"));
        insta::assert_snapshot!(format!("help_{name}"), sub.render_long_help().to_string());
    }
}

#[test]
fn the_argument_definitions_pass_claps_checks() {
    fencepost_model::testing::command().debug_assert();
}

#[test]
fn the_explorer_does_not_call_an_idle_property_safe() {
    let folder = Folder::new();
    let mut command = folder.shell("fencepost-model explore classic/fixed/general --address 127.0.0.1:0");
    let mut server = command.stdout(Stdio::piped()).spawn().expect("it starts");
    let mut lines = BufReader::new(server.stdout.take().expect("a pipe")).lines().map_while(Result::ok);
    let address = lines.find_map(|line| Some(line.strip_prefix("http://")?.split('/').next()?.to_owned()));
    let response = TcpStream::connect(address.expect("a URL")).and_then(|mut stream| {
        stream.write_all(b"GET /.states HTTP/1.0\r\n\r\n")?;
        std::io::read_to_string(stream)
    });
    server.kill().and_then(|()| server.wait()).expect("it stops");
    let response = response.expect("a response");
    assert!(response.contains("Not exercised in this state"), "{response}");
}

#[test]
fn the_matrix_that_an_earlier_release_wrote_for_a_users_protocol_still_passes() {
    let matrix = concat!(env!("CARGO_MANIFEST_DIR"), "/../.ci/released");
    assert_eq!(code(&["check", "--all", "--matrix", matrix]), (0, String::new()));
}

#[test]
fn an_unknown_name_gets_suggestions() {
    let (exit, message) = code(&["show", "toy/carless/one-ask", "--violates", "T1"]);
    assert_eq!(exit, 2);
    assert!(message.contains("did you mean toy/careless/one-ask"), "{message}");
    let (exit, message) = code(&["explore", "toy/careless/one-ask", "--violates", "t7"]);
    assert_eq!(exit, 2);
    assert!(message.contains("no property `t7`"), "{message}");
    let (exit, message) = code(&["simulate", "toy"]);
    assert_eq!(exit, 2);
    assert!(message.contains("did you mean toy/"), "{message}");
}

#[test]
fn show_fails_without_a_counterexample_a_property_or_a_file() {
    let (exit, message) = code(&["show", "toy/polite/one-ask", "--violates", "T1"]);
    assert_eq!((exit, message.as_str()), (1, "T1 holds in toy/polite/one-ask: there is no counterexample"));
    let (exit, message) = code(&["show", "toy/polite/one-ask", "--format", "yaml"]);
    assert_eq!(exit, 2);
    assert!(message.contains("--violates"), "{message}");
    let (exit, message) = code(&["show", "no/such/file.yaml"]);
    assert_eq!(exit, 2);
    assert!(message.starts_with("no/such/file.yaml: "), "{message}");
}

#[test]
fn a_trace_that_no_longer_fits_is_an_error() {
    let registry = registry();
    let instance = registry.find("toy/careless/one-ask").expect("a configuration");
    let path = "0/0/0/0/0/0/0".parse().expect("a path");
    let yaml = fencepost_model::testing::trace::yaml(instance.as_ref(), &path, "T1").expect("a trace");
    let directory = tempfile::tempdir().expect("a directory");
    let file = directory.path().join("trace.yaml");
    let name = file.to_str().expect("a name");
    let with = |from: &str, to: &str| {
        assert!(yaml.contains(from), "{yaml}");
        std::fs::write(&file, yaml.replace(from, to)).expect("written");
        code(&["show", name])
    };
    let (exit, message) = with("path: 0/0/0/0/0/0/0", "path: 0/0/0/0/5/0/0");
    assert_eq!(exit, 2);
    assert!(message.contains("no longer fits") && message.contains("step 4 takes action 5"), "{message}");
    let (exit, message) = with("path: 0/0/0/0/0/0/0", "path: 0/0");
    assert_eq!(exit, 2);
    assert!(message.contains("T1 holds at its end"), "{message}");
    let (exit, message) = with("configuration: toy/careless/one-ask", "configuration: toy/careless/gone");
    assert_eq!(exit, 2);
    assert!(message.contains("no configuration `toy/careless/gone`"), "{message}");
}

#[test]
fn a_usage_error_exits_with_2() {
    assert_eq!(code(&["check", "--threads", "0"]).0, 2);
    assert_eq!(code(&["export", "--prove-all"]).0, 2);
    assert_eq!(code(&["frobnicate"]).0, 2);
    assert_eq!(code(&["simulate", "toy/polite/one-ask", "--count", "0"]).0, 0);
}

#[test]
fn workers_do_not_skip_a_sampled_configuration() {
    let directory = tempfile::tempdir().expect("a directory");
    let matrix = directory.path().to_str().expect("a name");
    let report = format!("{matrix}/report.json");
    assert_eq!(code(&["check", "--all", "--bless", "--matrix", matrix]).0, 0);
    for names in [&["toy/careless/walks"][..], &["toy/careless/walks", "toy/polite/one-ask"]] {
        assert_eq!(code(&[&["check", "--workers", "1", "--matrix", matrix, "--json", &report], names].concat()).0, 0);
        let json = std::fs::read_to_string(&report).expect("a report");
        assert!(names.iter().all(|name| json.contains(&format!("\"configuration\": \"{name}\""))), "{json}");
    }
}
