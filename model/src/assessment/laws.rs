//! Laws that the reports keep for every known release, and for many settings.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::history;
use serde_json::Value;

use super::upgrade::KNOWN;
use super::{Assessment, Given, actions, json, lookup, text};
use crate::bugs::{Known, Match};
use crate::settings::{ASSUMPTION, Setting};

/// Values that each rule a bug out, permit a loss, or bring a fixed bug back.
const VALUES: [(&str, &str); 11] = [
    ("eligible.leader.replicas.version", "0"),
    ("remote.log.storage.system.enable", "false"),
    ("group.coordinator.rebalance.protocols", "classic"),
    ("group.protocol", "classic"),
    ("log.dirs", "/a"),
    ("cleanup.policy", "delete"),
    ("log.cleaner.enable", "false"),
    ("unclean.leader.election.enable", "false"),
    ("metadata.version", "3.3"),
    ("inter.broker.protocol.version", "1.0"),
    ("replication.factor", "1"),
];

fn given(values: &[(&str, &str)]) -> Given {
    let mut given = Given { is_empty: values.is_empty(), ..Given::default() };
    for (name, value) in values {
        given.settings.set(Setting::named(name).expect("a setting"), (*value).to_owned());
    }
    given
}

fn assess(releases: &[KafkaRelease], given: &Given) -> Vec<Assessment> {
    releases.iter().map(|release| Assessment::new([*release, releases[0]], given, &|_| true)).collect()
}

type Settings = &'static [(&'static str, &'static str)];

/// Each known release without settings and with ELR off. Each surveyed one also with each value alone, with more and
/// more of them, and compared with each other one.
fn cases() -> Vec<(Vec<KafkaRelease>, Settings)> {
    let surveyed: Vec<_> = crate::bugs::runs("lost-ack").map(|(ran, _)| ran).collect();
    assert!(surveyed.len() >= 6);
    let values: &'static [_] = &VALUES;
    let mut all = Vec::new();
    for release in KNOWN.iter() {
        all.extend([&values[..0], &values[..1]].map(|values| (vec![*release], values)));
    }
    for release in &surveyed {
        let several = (1..values.len()).flat_map(|at| [&values[at..=at], &values[..=at]]);
        all.extend(several.map(|values| (vec![*release], values)));
        all.extend(
            surveyed.iter().filter(|other| *other != release).map(|other| (vec![*release, *other], &values[..0])),
        );
    }
    all
}

/// The sum of each "and N more".
fn counted(text: &str) -> usize {
    let words: Vec<_> = text.split_whitespace().collect();
    let counts = words.windows(3).filter(|three| three[0] == "and" && three[2].starts_with("more"));
    counts.filter_map(|three| three[1].parse::<usize>().ok()).sum()
}

#[test]
fn the_short_report_names_or_counts_every_loss_of_the_full_report() {
    let mut losses = 0;
    for (releases, values) in cases() {
        let given = given(values);
        let assessments = assess(&releases, &given);
        let short = actions::report(&assessments, &given);
        let full: Value =
            serde_json::from_str(&json::report(&assessments[releases.len() - 1..], &given)).expect("JSON");
        let words: Vec<_> = short.split(|letter: char| !letter.is_alphanumeric() && letter != '-').collect();
        // Only findings have a harm, so every past bug and known limit is taken for a loss.
        for (list, start) in [
            ("findings", "Other bugs that lose"),
            ("fixed_later", "Kafka has fixed these"),
            ("known_limits", "Known limits"),
        ] {
            let listed = full["releases"][0][list].as_array().expect("a list").iter().filter(|one| match list {
                "findings" => one["harm"] == "loss" && one["status"] != "ruled-out",
                _ => one["status"] == "applies",
            });
            let names = listed.map(|one| one["name"].as_str().expect("a name")).inspect(|_| losses += 1);
            let unnamed: Vec<_> = names.filter(|name| !name.split(' ').all(|part| words.contains(&part))).collect();
            let mut section = short.lines().skip_while(|line| !line.starts_with(start));
            let head = section.next().map_or(0, counted);
            let count = head + section.take_while(|line| line.starts_with(' ')).map(counted).sum::<usize>();
            assert!(unnamed.len() <= count, "{releases:?} with {values:?} omits some of {unnamed:?}:\n{short}");
        }
    }
    assert!(losses > 1000, "{losses}");
}

/// The releases to which a text sends its reader.
fn targets(text: &str) -> Vec<KafkaRelease> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let rests = ["pgrade to ", "fixed these bugs by "].into_iter().flat_map(|start| text.split(start).skip(1));
    rests.filter_map(|rest| KafkaRelease::named(rest.split([' ', ',', ':']).next()?.trim_end_matches('.'))).collect()
}

#[test]
fn no_upgrade_target_lacks_a_fix_that_the_users_release_has() {
    let mut compared = 0;
    for (releases, values) in cases() {
        let given = given(values);
        let assessments = assess(&releases, &given);
        let mut all = actions::report(&assessments, &given);
        // These formats take longer, and only the first lines of their advice depend on the settings.
        if values.is_empty() {
            let past: Vec<_> =
                history().bugs.iter().map(|bug| Match { bug: Known::Fixed(bug), symptom: None }).collect();
            all += &lookup::report(&past, &assessments[releases.len() - 1..], false);
            all += &text::report(&assessments, &given, false);
        }
        for target in targets(&all) {
            for bug in Known::all() {
                let fixed = bug.fixed_in();
                let is_kept = target.has_fix(&fixed) || !releases[0].has_fix(&fixed);
                assert!(is_kept, "{releases:?} is sent to {target}, which lacks the fix of {}", bug.name());
            }
            let newer = KNOWN.iter().find(|other| other.shares_branch(target) && **other > target);
            assert_eq!(newer, None, "{releases:?} is sent to {target}");
            compared += 1;
        }
    }
    assert!(compared > 100, "{compared}");
}

/// The tags of Kafka's repository give the expected release.
#[test]
fn an_upgrade_target_is_the_last_patch_of_an_old_line() {
    let given = given(&[]);
    let assessments = assess(&[KafkaRelease::named("3.2.3").expect("a release")], &given);
    let bug = Known::named("KAFKA-13916").expect("a bug");
    assert_eq!(assessments[0].upgrade_for(&[bug]), KafkaRelease::named("3.3.2"));
}

#[test]
fn a_cluster_with_zookeeper_must_migrate_before_it_can_have_elr() {
    for (line, release, migrates) in
        [("zookeeper.connect=z:2181", "3.9.1", true), ("", "2.6.3", true), ("process.roles=broker", "3.9.1", false)]
    {
        let mut given = Given::default();
        given.settings.read("file", format!("broker.id=1\n{line}").as_bytes()).expect("a valid file");
        let report = actions::report(&assess(&[KafkaRelease::named(release).expect("a release")], &given), &given);
        assert_eq!(report.contains("Migrate to KRaft, upgrade to"), migrates, "{report}");
    }
}

#[test]
fn every_format_states_the_assumption_of_a_setting_that_rules_a_bug_out() {
    let mut ruled_out = 0;
    for value in VALUES {
        let given = given(&[value]);
        let assessments = assess(&[KafkaRelease::latest()], &given);
        let report: Value = serde_json::from_str(&json::report(&assessments, &given)).expect("JSON");
        let findings = report["releases"][0]["findings"].as_array().expect("a list");
        for check in findings.iter().flat_map(|one| one["settings"].as_array().expect("a list")) {
            assert_eq!(check["assumes"].as_str(), (check["effect"] == "rules-out").then_some(ASSUMPTION), "{check}");
        }
        let Some(entry) = assessments[0].entries.iter().find(|entry| entry.ruled_out.is_some()) else { continue };
        let twice = [entry.bug; 2].map(|bug| Match { bug, symptom: None });
        for text in [
            actions::report(&assessments, &given),
            text::report(&assessments, &given, true),
            text::report(&assessments, &given, false),
            lookup::report(&twice[..1], &[], false),
            lookup::report(&twice, &assessments, false),
        ] {
            assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(ASSUMPTION), "{value:?}: {text}");
        }
        ruled_out += 1;
    }
    assert!(ruled_out >= 7, "{ruled_out}");
}
