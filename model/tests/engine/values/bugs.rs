//! The catalogue agrees with the recorded runs, and the history with the models.

use fencepost_bugs::{Bug, KafkaRelease};
use fencepost_engine::protocol::Aim;
use fencepost_model::testing::bugs::{DemoResult, Presence, in_words, is_modelled, lines, model_shows, runs, search};
use fencepost_model::testing::embedded::{MODELS, Model};
use fencepost_registry::config::Question;
use fencepost_registry::{GENERAL, Registry};

fn release(name: &str) -> KafkaRelease {
    KafkaRelease::named(name).expect("a release")
}

#[test]
fn the_controllers_traces_of_findings_are_the_violations_that_the_catalogue_names() {
    let registry = Registry::shipped();
    let goals = registry.protocols.iter().flat_map(|entry| &entry.goals);
    let named: Vec<_> = goals
        .filter_map(|goal| Some((goal.id.as_str().strip_prefix("replication/controller/model/finding/")?, goal)))
        .collect();
    assert!(!named.is_empty());
    for (name, goal) in named {
        let finding = Bug::findings().find(|finding| finding.name == name).expect(name);
        assert_eq!(goal.configuration, finding.configuration);
        assert!(matches!(goal.aim, Aim::Violation(id) if id == finding.properties[0]), "{name}");
    }
}

#[test]
fn each_demo_has_run_on_every_line_that_has_its_features() {
    for finding in Bug::findings().filter(|finding| finding.demo.is_some()) {
        let has_features = |line: &KafkaRelease| finding.features.iter().all(|feature| line.has(feature));
        for line in lines().into_iter().filter(|line| *line >= release("3.9")).filter(has_features) {
            assert!(runs(finding.name).any(|(ran, _)| ran.shares_branch(line)), "run survey_demos.py {}", finding.name);
        }
    }
}

#[test]
fn a_findings_first_release_and_symptoms_are_those_that_its_demo_saw() {
    for finding in Bug::findings().filter(|finding| finding.demo.is_some()) {
        for (ran, _) in runs(finding.name).filter(|(_, run)| run.bug == DemoResult::Present) {
            assert!(finding.affects(ran), "{} is in {ran}", finding.name);
        }
        for symptom in &finding.symptoms {
            let was_seen = runs(finding.name).any(|(_, run)| run.symptoms.iter().any(|seen| seen == symptom));
            assert!(was_seen, "the demo of {} has not seen `{symptom}`", finding.name);
        }
    }
}

/// `survey_demos.py` compares each result with the finding's `since`, and this test compares the model with both.
#[test]
fn a_model_shows_a_finding_on_the_releases_where_its_demo_does() {
    let (mut differing, mut compared) = (Vec::new(), 0);
    for finding in Bug::findings().filter(|finding| !finding.path.is_empty()) {
        for (ran, run) in runs(finding.name).filter(|(ran, _)| is_modelled(finding.protocol, *ran)) {
            let is_shown = model_shows(finding.name, ran);
            let differs = run.bug != DemoResult::Unknown && is_shown != (run.bug == DemoResult::Present);
            differing.extend(differs.then(|| format!("{} is {:?} on {ran}", finding.name, run.bug)));
            compared += 1;
        }
    }
    assert!(differing.is_empty() && compared > 100, "the models disagree: {differing:#?}");
}

#[test]
fn the_catalogue_is_complete_and_its_names_exist() {
    for finding @ Bug { name, .. } in Bug::findings() {
        let texts = [finding.root_cause, finding.component, finding.expected, finding.actual];
        assert!(
            texts.iter().all(|text| !text.is_empty()) && !finding.takes.is_empty() && finding.steps.len() >= 3,
            "{name}"
        );
        assert!(finding.fixed_in.is_sorted(), "{name}");
        assert!(finding.workaround_sets_up.iter().all(|other| Bug::named(other).is_some()), "{name}");
    }
    assert!(Bug::findings().all(|finding| finding.lead().same_cause_as.is_none()));
}

#[test]
fn only_a_run_or_a_missing_feature_decides() {
    for (name, version, expected) in [
        ("compaction-hides-divergence", "3.9.1", "present"),
        ("compaction-hides-divergence", "3.7.1", "unknown"),
        ("watermark-below-log-start", "3.9.2", "absent"),
        ("watermark-below-log-start", "3.8.0", "unknown"),
        ("minimum-raised", "3.9.2", "absent"),
        // The demo ran on 4.3.2, which has fixes in the coordinator that 4.3.0 lacks.
        ("group-gone", "4.3.2", "present"),
        ("group-gone", "4.3.0", "unknown"),
    ] {
        let finding = Bug::findings().find(|finding| finding.name == name).expect("a finding");
        assert_eq!(Presence::recorded(finding, release(version)).word(), expected, "{name} in {version}");
    }
}

#[test]
fn lines_are_written_as_ranges() {
    assert_eq!(in_words(&["2.8.2", "3.9.2", "4.0", "4.1", "4.4"].map(release)), "2.8, 3.9 to 4.1, 4.4");
}

#[test]
fn a_pasted_line_finds_its_finding() {
    for (line, expected) in [
        (
            "[2026-03-01 10:00:01,120] WARN [UnifiedLog partition=a-7, dir=/d] Non-monotonic update of high watermark from \
             (offset=9, segment=[0:1]) to (offset=8, segment=[-1:-1]) (kafka.log.UnifiedLog)",
            "lost-ack",
        ),
        ("Topic ID 3xQ existed in isrMembers, but not", "deleted-topic-blocks-registration"),
        (
            "Cannot increment the log start offset to 77 of partition pay-3 since it is larger",
            "watermark-below-log-start",
        ),
        ("UNKNOWN_SERVER_ERROR", "early-upgrade"),
        ("kafka_controller_kafkacontroller_offlinepartitionscount > 0", "minimum-change-strands-partition"),
        ("kafka-12759", "static-subscription"),
        ("https://issues.apache.org/jira/browse/KAFKA-21410?focusedId=1", "stale-abort-entry"),
        ("https://github.com/apache/kafka/pull/24992", "elr-on-strands-partition"),
        ("org.apache.kafka.common.errors.StaleMemberEpochException: The member epoch is stale.", "KIP-1251"),
        ("ILLEGAL_GENERATION", "KIP-1251"),
        ("leader epoch checkpoint corrupted", "limit-the-broker-trusts-a-damaged-leader"),
        ("Tombstones can survive forever", "KAFKA-8522"),
    ] {
        let names: Vec<_> = search(line).iter().map(|found| found.bug.name).collect();
        assert!(names.contains(&expected) && names.len() <= 6, "{line}: {names:?}");
    }
    for line in ["java.lang.OutOfMemoryError: Java heap space", "Connection to node 1 could not be established", " "] {
        assert!(search(line).is_empty(), "{line}");
    }
}

#[test]
fn each_way_to_paste_an_error_or_a_setting_finds_the_same_bugs() {
    let names = |text: &str| search(text).iter().map(|found| found.bug.name).collect::<std::collections::BTreeSet<_>>();
    for (expected, spellings) in [
        (
            "KIP-320",
            ["FENCED_LEADER_EPOCH", "FencedLeaderEpochException", "o.a.k.c.e.FencedLeaderEpochException: stale"],
        ),
        (
            "lost-ack",
            [
                "unclean.leader.election.enable",
                "unclean.leader.election.enable=true",
                "UNCLEAN_LEADER_ELECTION_ENABLE: 1",
            ],
        ),
    ] {
        assert!(names(spellings[0]).contains(expected), "{expected}");
        for spelling in spellings {
            assert_eq!(names(spelling), names(spellings[0]), "{spelling}");
        }
    }
}

#[test]
fn every_rule_in_which_two_releases_differ_has_a_row_in_the_history() {
    let (registry, mut compared) = (Registry::shipped(), 0);
    let mut releases = lines();
    releases.extend(Bug::past().flat_map(|bug| bug.fixed_in.iter().copied()));
    releases.sort_unstable();
    for protocol in MODELS.iter().map(Model::name) {
        let modelled = releases.iter().filter(|release| is_modelled(protocol, **release)).map(|release| {
            let question = Question { base: format!("{protocol}/{release}/{GENERAL}"), ..Question::default() };
            (*release, registry.configure(&question).expect("a release").rules)
        });
        for pair in modelled.collect::<Vec<_>>().windows(2) {
            let [(old, before), (new, after)] = pair else { unreachable!() };
            // A release without a finding's code has the finding's fixed rule.
            let findings = Bug::findings().filter(|finding| finding.affects(*old) != finding.affects(*new));
            let mut known: Vec<_> = findings.filter_map(|finding| Some(finding.rule?.0)).collect();
            known.extend(old.differences(*new).into_iter().flat_map(|row| row.keys));
            for (was, is) in before.iter().zip(after).filter(|(was, is)| was.name == is.name && was.value != is.value) {
                assert!(known.contains(&was.name.as_str()), "{protocol}: {} is {} since {new}", is.name, is.value);
                compared += 1;
            }
        }
    }
    assert!(compared >= 15, "{compared}");
}

/// One rule of the fencing model stands for many differences, so each comparison with it must cite its row.
#[test]
fn every_branch_on_a_release_cites_a_row_of_the_history() {
    let (mut folders, mut branches) = (vec![std::path::PathBuf::from("fencing/src")], 0);
    while let Some(path) = folders.pop() {
        if path.is_dir() {
            folders.extend(path.read_dir().expect("a folder").map(|entry| entry.expect("an entry").path()));
            continue;
        }
        let source = std::fs::read_to_string(&path).expect("a source file");
        let all: Vec<_> = source.lines().collect();
        let is_branch = |line: &str| line.contains(".release >= Release::V") || line.contains(".release < Release::V");
        let is_harness = path.components().any(|part| part.as_os_str() == "harness");
        for (at, line) in all.iter().enumerate().filter(|(_, line)| is_branch(line) && !is_harness) {
            let version = line.split("Release::V").nth(1).expect("a release")[..3].replace('_', ".");
            let previous = lines().into_iter().rfind(|line| *line < release(&version)).expect("an older line");
            let comment = all[at.saturating_sub(2)..=at].join("\n");
            let is_cited = previous.differences(release(&version)).iter().any(|row| comment.contains(row.id));
            assert!(is_cited, "{}:{}", path.display(), at + 1);
            branches += 1;
        }
    }
    assert!(branches >= 6, "{branches}");
}
