//! Every report agrees with the exit code and shows foreign text literally. A lost report is an error.

use crate::sandbox::{BUG, PASSING, Sandbox, TRACE, assert_contains};

const REPORTS: &str = "--junit r.xml --markdown r.md --json r.json";

#[test]
fn a_nonzero_exit_is_a_failure_in_every_format() {
    let both = format!("{PASSING} {BUG} --hold-against right");
    for (mode, arguments, exit, cause) in [
        ("die no-fencing", both.as_str(), 2, "the driver exited"),
        ("skip newer-epoch", &both, 2, "Nothing was compared"),
        ("fence", &format!("{BUG} --hold-against right"), 2, "Nothing was compared"),
        ("fence", &format!("{PASSING} --expect list.yaml"), 3, "newer-epoch passes"),
        ("interrupt", PASSING, 4, "cut short"),
        ("fence", "missing.yaml", 2, "missing.yaml"),
        ("", PASSING, 2, "instead of answering hello"),
    ] {
        let sandbox = Sandbox::new();
        sandbox.write("list.yaml", &format!("- {{trace: {PASSING}, step: 1, message: m, reason: r}}"));
        let terminal = sandbox.replay(mode, &format!("{arguments} {REPORTS}"), exit);
        assert_contains(&terminal, cause);
        for (file, failure) in [("r.xml", "<error "), ("r.md", "**Failed**"), ("r.json", &format!("\"exit\": {exit}"))]
        {
            assert_contains(&sandbox.read(file), cause);
            assert_contains(&sandbox.read(file), failure);
        }
    }
}

#[test]
fn output_paths_are_checked_before_the_driver_starts() {
    let sandbox = Sandbox::new();
    sandbox.write("list.yaml", "# mine\n");
    for output in [
        "--junit my-trace.yaml/r.xml",
        "--expect kafka-logs/t-0/l.yaml --update-expect",
        "--expect list.yaml --json ./list.yaml",
        "--expect new.yaml --update-expect --json new.yaml",
        "--json my-trace.yaml",
        "--markdown faulty.py",
        "--junit r --json ./r",
        "--json /dev/stdin - < my-trace.yaml",
    ] {
        sandbox.run(&format!("fencepost-conformance replay --target 'touch started' {output}"), 2);
        assert!(!sandbox.path("started").exists(), "{output}");
    }
    assert_eq!(sandbox.read("list.yaml"), "# mine\n");
    assert_eq!(sandbox.read("my-trace.yaml"), TRACE);
    assert!(!sandbox.path("new.yaml").exists() && !sandbox.path("kafka-logs/t-0/l.yaml").exists());
}

#[test]
fn every_command_replaces_its_own_reports_and_nothing_else() {
    let sandbox = Sandbox::new();
    for (command, exit) in [
        ("replay my-trace.yaml --junit new/r.xml --markdown new/r.md --json", 0),
        ("replay missing.yaml --junit new/r.xml --markdown new/r.md --json", 2),
        ("serve missing.yaml --junit new/r.xml --markdown new/r.md --json", 2),
        ("verify-log kafka-logs --json", 0),
        ("verify-log kafka-logs/t-0 --json", 0),
        ("verify-log missing --json", 2),
    ] {
        for (path, is_refused) in
            [("new/r.json", false), ("new/r.json", false), ("my-trace.yaml", true), ("kafka-logs/t-0/r", true)]
        {
            let output =
                sandbox.run(&format!("fencepost-conformance {command} {path}"), if is_refused { 2 } else { exit });
            assert_eq!(output.contains("cannot write"), is_refused, "{output}");
        }
    }
    assert_eq!(sandbox.read("my-trace.yaml"), TRACE);
}

#[test]
fn a_report_from_standard_output_is_replaced_unless_it_was_edited() {
    let sandbox = Sandbox::new();
    sandbox.write("consumer.py", include_str!("../data/naive_consumer.py"));
    let mut runs = vec![("verify-log kafka-logs", "--json -".to_owned(), "json", 0)];
    for (command, exit) in [
        ("replay my-trace.yaml", 0),
        ("replay missing.yaml", 2),
        ("test my-trace.yaml --saved-only --compatible-with 4.3 --target 'python3 faulty.py fence'", 2),
        ("serve missing.yaml -- python3 consumer.py", 2),
    ] {
        runs.extend(["json", "junit", "markdown"].map(|format| (command, format!("--format {format}"), format, exit)));
    }
    for (command, prints, format, exit) in runs {
        let run = |flags: &str, exit| {
            sandbox.run(&format!("fencepost-conformance {}", command.replacen(' ', &format!(" {flags} "), 1)), exit)
        };
        run(&format!("{prints} > report"), exit);
        let printed = sandbox.read("report");
        let output = run(&format!("--{format} report"), exit);
        assert!(printed.contains("checksum") && !output.contains("cannot write"), "{command} {prints}: {output}");

        let older = printed.lines().filter(|line| !line.contains("checksum")).collect::<Vec<_>>().join("\n") + "\n";
        for kept in [printed.replacen('\n', "\n \n", 1), older] {
            sandbox.write("report", &kept);
            assert_contains(&run(&format!("--{format} report"), 2), "not a fencepost report with a valid checksum");
            assert_eq!(sandbox.read("report"), kept);
        }
    }
}

#[test]
fn a_killed_run_or_a_rejected_command_line_leaves_no_earlier_result() {
    let sandbox = Sandbox::new();
    let killed = format!("fencepost-conformance replay --target 'python3 faulty.py kill' {PASSING} {REPORTS} || true");
    let rejected = format!("fencepost-conformance replay --no-such-flag {REPORTS} || true");
    for (command, cause) in [(killed, "did not finish"), (rejected, "invalid command line")] {
        sandbox.replay("fence", &format!("{PASSING} {REPORTS}"), 0);
        sandbox.run(&command, 0);
        for (file, failure) in [("r.xml", "<error "), ("r.md", "**Failed**"), ("r.json", "\"passed\": 0")] {
            assert_contains(&sandbox.read(file), cause);
            assert_contains(&sandbox.read(file), failure);
        }
    }
    sandbox.run("fencepost-conformance verify-log kafka-logs --json r.json", 0);
    sandbox.run("fencepost-conformance verify-log --no-such-flag --json r.json", 2);
    assert_contains(&sandbox.read("r.json"), "\"exit\": 2");
}

#[test]
fn properties_in_the_wrong_place_are_not_repeated() {
    let sandbox = Sandbox::new();
    sandbox.write("client.properties", "security.protocol=SSL\nssl.key.password=made-up\n");
    for arguments in [
        // The properties are read before any connection is made.
        "--bootstrap 127.0.0.1:0 --command-config \"$(cat client.properties)\"",
        "--expect \"$(cat client.properties)\"",
        "--expect client.properties",
        "client.properties",
    ] {
        let output = sandbox.run(&format!("fencepost-conformance replay {PASSING} {arguments} {REPORTS}"), 2);
        assert!(!(output + &sandbox.read("r.xml")).contains("made-up"), "{arguments}");
    }
}

#[test]
fn a_failed_write_to_standard_output_is_an_error() {
    let sandbox = Sandbox::new();
    for command in [
        "replay my-trace.yaml",
        "show my-trace.yaml",
        "list my-trace.yaml",
        "completions bash",
        "verify-log kafka-logs/t-0",
        "--help",
    ] {
        let output = sandbox.run(&format!("trap '' XFSZ; ulimit -f 0; fencepost-conformance {command} > out"), 2);
        assert_contains(&output, "too large");
    }
}

#[test]
fn a_failed_report_leaves_no_earlier_result_and_shows_in_the_other_reports() {
    let sandbox = Sandbox::new();
    sandbox.run("fencepost-conformance replay my-trace.yaml --json r.json", 0);
    let line = format!("trap '' XFSZ; ulimit -f 3; fencepost-conformance replay my-trace.yaml {REPORTS}");
    assert_contains(&sandbox.run(&line, 2), "1 passed");
    assert_contains(&sandbox.read("r.json"), "did not finish");
    assert_contains(&sandbox.read("r.md"), "cannot write r.json");
}

#[test]
fn a_closed_pipe_keeps_the_exit_code() {
    let sandbox = Sandbox::new();
    for (arguments, exit) in [("", 0), ("--variant assignment-epoch-owned", 1), ("missing.yaml", 2)] {
        let (_, closed) = std::io::pipe().expect("a pipe");
        let mut command = sandbox.command(&format!("fencepost-conformance replay my-trace.yaml {arguments} 2>&1"));
        assert_eq!(command.stdout(closed).status().expect("a shell").code(), Some(exit));
    }
}

#[test]
fn an_ignored_hangup_does_not_end_the_run() {
    let line = format!("nohup fencepost-conformance replay {PASSING} --target 'python3 faulty.py hangup'");
    assert_contains(&Sandbox::new().run(&line, 0), "1 passed");
}

#[test]
fn text_from_a_driver_stays_text() {
    let sandbox = Sandbox::new();
    let terminal = sandbox.replay("text", &format!("{PASSING} {REPORTS}"), 1);
    for report in [terminal, sandbox.read("r.xml"), sandbox.read("r.md")] {
        assert!(!report.contains(['\x1b', '\0', '\u{ffff}']) && !report.contains("\nexit 0"), "{report:?}");
    }
    assert_contains(&sandbox.read("r.md"), r"\_\_init\_\_ !\[image\](x.png) &lt;b\> a&#92;\|b");
    assert_contains(&sandbox.read("r.json"), r#""name": "\u001b[2J"#);
}

#[test]
#[ignore = "runs in the release pass"]
fn markdown_fits_a_github_summary_and_shows_failures_first() {
    let sandbox = Sandbox::new();
    let markdown = sandbox.replay("huge", "--format markdown", 1);
    assert!(markdown.len() < 1 << 20, "{} bytes", markdown.len());
    assert_contains(&markdown, "more are not shown");
    assert!(markdown.lines().take(20).any(|line| line.contains("` | failed")));
    assert_eq!(markdown.matches("the target has functions only").count(), 1);
}

#[test]
fn mermaid_gives_each_name_its_own_lane() {
    let sandbox = Sandbox::new();
    for (a, b) in [("m-1", "m.1"), ("end", "coordinator")] {
        let renamed = TRACE.replace("member: a", &format!("member: {a}")).replace("member: b", &format!("member: {b}"));
        sandbox.write("names.yaml", &renamed);
        let diagram = sandbox.run("fencepost-conformance show names.yaml --format mermaid", 0);
        assert_contains(&diagram, &format!("p0 as coordinator\n  participant p1 as {a}\n  participant p2 as {b}\n"));
    }
}

#[test]
fn mermaid_shows_the_messages_between_brokers() {
    let line = "fencepost-conformance show \"$CRATE/../fixtures/tests/examples/replication.yaml\" --format mermaid";
    insta::assert_snapshot!(Sandbox::new().run(line, 0));
}
