//! One name, one answer: the laws that every command keeps for every bug's name.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader};
use std::panic::catch_unwind;
use std::process::Stdio;

use fencepost_bugs::Bug;
use fencepost_registry::Registry;

use crate::answers::words;
use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::sample;

/// A bug of each kind, with each way in which its shown run can differ from its shortest.
const SAMPLE: [&str; 7] = [
    "KAFKA-4545",
    "KAFKA-19233",
    "KAFKA-9724",
    "KAFKA-15608",
    "epoch-of-an-emptied-marker",
    "replaced-record",
    "limit-the-position-has-no-leader-epoch",
];

/// The names of all findings, past bugs and known limits that a model shows.
fn all_names() -> BTreeSet<String> {
    let past = Bug::past().filter(|bug| bug.shown_by.is_some() || !bug.example.is_empty());
    let mut names: BTreeSet<_> = past.map(|bug| bug.name.to_owned()).collect();
    names.extend(Bug::modelled_findings().map(|finding| finding.name.to_owned()));
    for file in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/data/hunt/paths")).expect("a folder") {
        let text = fs::read_to_string(file.expect("an entry").path()).expect("text");
        let limits = text.lines().filter_map(|line| line.strip_prefix("- about: limit-"));
        names.extend(limits.map(|rest| format!("limit-{rest}")));
    }
    // A limit that stands for a finding without a model has no run under its name.
    names.retain(|name| !name.starts_with("limit-") || Folder::new().run(&format!("check --list {name}")).0 == 0);
    names
}

fn number_after(text: &str, start: &str) -> Option<usize> {
    let (_, rest) = text.split_once(start)?;
    rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// What `explore` prints until it serves.
fn announcement(folder: &Folder, name: &str) -> String {
    let mut command = folder.shell(&format!("fencepost-model explore '{name}' --address 127.0.0.1:0"));
    let mut server = command.stdout(Stdio::piped()).spawn().expect("it starts");
    let lines = BufReader::new(server.stdout.take().expect("a pipe")).lines().map_while(Result::ok);
    let text = lines.take_while(|line| !line.starts_with("Press Ctrl-C")).collect::<Vec<_>>().join("\n");
    server.kill().expect("it is a child");
    server.wait().expect("it ends");
    text
}

fn assert_own_statements(page: &str, name: &str) {
    let registry = Registry::shipped();
    let instances = registry.protocols.iter().map(|entry| &entry.instances[0]);
    let own: Vec<_> = instances
        .flat_map(|instance| {
            instance.properties().into_iter().map(|one| (instance.property_name(one.id), one.statement))
        })
        .map(|(name, statement)| format!("{name}: {statement}."))
        .collect();
    let escapes = [("&#x27;", "'"), ("&#x2f;", "/"), ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
    let page = escapes.iter().fold(page.to_owned(), |page, (escape, letter)| page.replace(escape, letter));
    let claims = ["</a> violates ", "This violates "].into_iter().flat_map(|start| page.split(start).skip(1));
    let claims: Vec<_> = claims.filter_map(|rest| rest.lines().next()).collect();
    assert!(!claims.is_empty(), "the page of {name} states no property");
    for claim in claims {
        assert!(own.iter().any(|one| claim.starts_with(one)), "the page of {name} says: {claim}");
    }
}

fn assert_one_answer(name: &str) {
    let folder = Folder::new();
    // The matrix does not expect a known limit's violation in bounds that it lacks, and those can be very large.
    let limit = if name.starts_with("limit-") { "--state-limit 300000" } else { "" };
    let (code, summary) = folder.run(&format!("check {name} {limit} --format summary 2>/dev/null"));
    assert!(code == 0 || [1, 4].contains(&code) && name.starts_with("limit-"), "{name}: exit {code}\n{summary}");
    println!("{summary}");
    let table: Vec<_> = summary.lines().skip_while(|line| !line.starts_with("    ")).collect();
    let has_fix = table[0].contains(" with ");
    let says = |text: &str| words(&summary).contains(text);
    if code == 4 {
        // A table that was cut short may end before the column with the fix.
        assert!(says("cut short"), "{summary}");
    } else {
        assert_ne!(has_fix, says("No rule of its model fixes it") || says("No safe fix"), "{summary}");
        assert!(!says("did not confirm"), "{summary}");
    }
    let shortest = number_after(table[1], "FAIL, ");

    // A run that is not the shortest comes after the shortest length, and never "fails in" its own.
    let text = words(&expect(&folder, &format!("show {name} 2>/dev/null"), 0, &[]));
    let (said, longer) = (number_after(&text, "\" fails in "), number_after(&text, "is violated in this run of "));
    let said = said.or_else(|| number_after(&text, "which takes "));
    // A table that was cut short can lack the length. The other commands must then agree with each other.
    let shortest = if code == 4 { shortest.or(said) } else { shortest };
    assert!(said == shortest || said.is_none() && longer >= shortest, "{summary}\n{text}");
    let shown = longer.or(said).expect("a length");

    expect(&folder, &format!("gallery --out g {name}"), 0, &[]);
    let listed = read(&folder, "g/index.html");
    let listed = listed.split_once("&nbsp;steps").and_then(|(before, _)| before.rsplit('>').next()?.parse().ok());
    assert!(listed.is_none() || listed == shortest, "the index of {name} has {listed:?} steps\n{summary}");

    let announced = announcement(&folder, name);
    let links: Vec<_> = announced.lines().filter(|line| line.contains("http://")).collect();
    let [link] = links[..] else { panic!("{announced}") };
    let page = read(&folder, &format!("g/{}", link.rsplit('/').next().expect("a file")));
    let alone = expect(&folder, &format!("show {name} --format html"), 0, &[]);
    for page in [page, alone] {
        assert_own_statements(&page, name);
        let has_step = |step: usize| page.contains(&format!("data-at=\"step-{step}\""));
        assert!(has_step(shown) && !has_step(shown + 1), "the page of {name} does not have {shown} steps");
    }
}

#[test]
fn every_command_gives_a_name_the_same_answer() {
    SAMPLE.into_iter().for_each(assert_one_answer);
}

#[test]
#[ignore = "runs in the release pass"]
fn every_command_gives_every_name_the_same_answer() {
    let names = all_names();
    assert!(names.len() > 150 && SAMPLE.iter().all(|name| names.contains(*name)));
    let names = sample(&names, names.len() / 6);
    let wrong: Vec<_> = names.iter().filter(|name| catch_unwind(|| assert_one_answer(name)).is_err()).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn the_further_columns_change_no_report() {
    let folder = Folder::new();
    for question in
        ["replaced-record", "replaced-record --set commits=1", "KAFKA-9724", "replaced-record --state-limit 9"]
    {
        let [table, summary] = ["table", "summary"].map(|format| {
            let (code, _) =
                folder.run(&format!("check {question} --threads 1 --format {format} --json r.json --junit j"));
            let report = folder.report();
            let verdicts = report["verdicts"].as_array().expect("a list").iter();
            let verdicts = verdicts.map(|one| ["configuration", "property", "found"].map(|key| one[key].clone()));
            (code, verdicts.collect::<Vec<_>>(), read(&folder, "j").matches("<testcase ").count())
        });
        assert_eq!(table, summary, "{question}");
    }
    assert!(!expect(&folder, "check replaced-record --format table", 0, &["PROTOCOL"]).contains("our fix"));
}

#[test]
fn a_findings_table_follows_the_users_bounds_and_keeps_its_counterexample() {
    let (folder, check) = (Folder::new(), "check replaced-record --format summary");
    expect(&folder, &format!("{check} --set commits=1"), 1, &["commits=1", "with our fix", "FAIL  "]);
    expect(&folder, &format!("{check} --set unclean=0 --set clean=1"), 2, &["did not confirm", "never occurred"]);
    assert!(!expect(&folder, &format!("{check} --time-limit 0"), 4, &["cut short"]).contains("PASS"));
}

#[test]
fn a_column_of_any_bugs_table_can_be_opened() {
    let folder = Folder::new();
    for (name, property) in [("full-tier-stalls-follower", "followers-catch-up"), ("KAFKA-19233", "group-converges")] {
        expect(&folder, &format!("show {name} --violates {property} --column before"), 0, &["fails in"]);
        expect(&folder, &format!("show {name} --violates {property} --column with"), 1, &["holds"]);
    }
    expect(&folder, "show limit-the-position-has-no-leader-epoch --column with", 2, &["no rule of its model fixes it"]);
    expect(&folder, "show consumer/kip-320/lost-suffix --column with", 2, &["--column needs"]);
}

#[test]
fn a_path_of_the_users_fails_in_its_length_only_if_it_is_a_shortest_one() {
    let folder = Folder::new();
    let finding =
        Bug::modelled_findings().find(|finding| finding.name == "epoch-of-an-emptied-marker").expect("a finding");
    let show = |path: &str| format!("show {} --path {path}", finding.configuration);
    expect(&folder, &show(finding.path), 0, &["fails in 10 steps"]);
    assert!(!expect(&folder, &show(finding.story().1), 0, &["in this run of 11 steps"]).contains("fails in"));
}

#[test]
fn a_design_opens_under_the_name_of_its_source() {
    let folder = Folder::new();
    for (theirs, ours) in [
        ("'KafkaConsumer#findOffsets(offset, leaderEpoch)'", "find-offsets"),
        ("seekToNearest", "seek-to-nearest"),
        ("LOG_TRUNCATION", "leader-detects"),
        ("KIP-515", "checkpoint-pair"),
        ("seekToRecord", "seek-with-epoch"),
    ] {
        for command in ["show", "check --list"] {
            let [first, second] = [theirs, ours].map(|name| expect(&folder, &format!("{command} {name}"), 0, &[]));
            assert_eq!(first, second);
        }
    }
    assert_eq!(announcement(&folder, "findOffsets").matches("http://").count(), 1);
    expect(&folder, "show seekToNeerest", 2, &["seek-to-nearest"]);
}

#[test]
fn a_reason_against_a_design_names_its_source_or_is_marked_as_ours() {
    let text = expect(&Folder::new(), "check KIP-279 KIP-320 KIP-534 KIP-1251 --alternatives --time-limit 0", 4, &[]);
    assert_eq!(text.matches("Our analysis: ").count(), 19, "{text}");
    let text = words(&text);
    assert!(
        text.contains("The review of PR 4882: It was not rejected, but left to a separate Jira issue. Our analysis:")
    );
    assert!(text.contains("checkpoint-list ERROR, cut short Our analysis: The checkpoint"), "{text}");
}

#[test]
fn typed_steps_keep_the_length_of_their_own_run() {
    let bounds = "offsets=3:deletable=0:producers=1:rolls=2:clock=2:truncations=1:expiry=1:snapshots=true";
    let steps =
        "a client writes,rolls,producer p writes,aborts,clock,p expires,truncated to offset 2,rolls,cleaner runs";
    let steps = steps.split(',').map(|step| format!("--step '{step}'")).collect::<Vec<_>>().join(" ");
    let show = format!("fencepost-model show compaction/kafka-4.4/general:{bounds} --violates latest-value-kept");
    for (flags, length) in [(steps.as_str(), "fails in 9 steps"), ("", "fails in 8 steps")] {
        let output = Folder::new().shell(&format!("{show} {flags}")).output().expect("it starts");
        assert!(String::from_utf8_lossy(&output.stdout).contains(length), "{output:?}");
    }
}

#[test]
fn the_check_of_a_known_limit_passes_if_the_limit_appears() {
    let folder = Folder::new();
    for limit in ["last-leader-lacks-records", "position-outlives-topic"] {
        assert!(words(&expect(&folder, &format!("check {limit}"), 0, &[])).contains("Its counterexample violates"));
    }
}
