//! Laws that the reports keep for every known release, and for many settings.

use fencepost_bugs::{Bug, KafkaRelease};
use fencepost_model::testing::assessment::{
    Assessment, Given, KNOWN, actions_report, json_report, lookup_report, text_report,
};
use fencepost_model::testing::bugs::{Match, runs};
use fencepost_model::testing::settings::{ASSUMPTION, Setting};
use proptest::prelude::*;
use serde_json::Value;

use crate::seeded::play;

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
    let surveyed: Vec<_> = runs("lost-ack").map(|(ran, _)| ran).collect();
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

/// The short report on one line, and the JSON of its last release.
fn reports(releases: &[KafkaRelease], given: &Given) -> (String, Value) {
    let assessments = assess(releases, given);
    let short = actions_report(&assessments, given).split_whitespace().collect::<Vec<_>>().join(" ");
    let mut full: Value = serde_json::from_str(&json_report(&assessments, given)).expect("JSON");
    (short, full["releases"][releases.len() - 1].take())
}

/// Compares the short report with the JSON, and returns the number of bugs that have a line.
fn assert_lines_follow_the_rule(releases: &[KafkaRelease], given: &Given) -> usize {
    let (short, full) = reports(releases, given);
    let brackets = short.split('[').skip(1).filter_map(|rest| rest.split_once(']')).map(|(names, _)| names);
    let named: Vec<_> = brackets.flat_map(|names| names.split(", ")).filter_map(|one| one.split(" (").next()).collect();
    let has_line = |bug: &Value| named.iter().any(|name| bug["name"] == *name);
    let list = |key: &str| full[key].as_array().expect("a list").iter();
    let mut omitted = 0;
    for finding in list("findings") {
        let is_loss = finding["harm"] == "loss";
        let is_wanted = finding["likelihood"] == "common" || (is_loss && finding["likelihood"] != "very rare");
        let is_possible = finding["status"] != "ruled-out";
        assert_eq!(has_line(finding), is_wanted && is_possible, "{}: {short}", finding["name"]);
        omitted += usize::from(is_loss && is_possible && !is_wanted);
    }
    let limits = list("known_limits").filter(|limit| limit["status"] == "applies" && !has_line(limit)).count();
    assert!(short.contains(&format!("above: {omitted} very rare loss")), "{omitted}: {short}");
    assert!(short.contains(&format!(", {limits} known limit")), "{limits}: {short}");
    for bug in list("fixed_later").chain(list("unfixed")).filter(|bug| bug["status"] == "applies") {
        let name = bug["name"].as_str().expect("text");
        assert!(bug["harm"] != "loss" || short.contains(name), "{name}: {short}");
    }
    assert!(short.contains("that has lost a disk only when all replicated partitions"), "{short}");
    named.len()
}

#[test]
fn the_short_report_has_a_line_for_each_common_bug_and_likely_loss_and_counts_the_other_losses() {
    let cases = cases();
    let mut lines = 0;
    let played = play(12, |draw| {
        let (releases, values) = draw.item(&cases);
        lines += assert_lines_follow_the_rule(releases, &given(values));
    });
    assert!(lines >= played / 2, "{lines}");
}

#[test]
fn bugs_with_one_impact_have_one_harm() {
    let entries = assess(&[KafkaRelease::latest()], &given(&[])).remove(0).entries;
    let mut first = std::collections::HashMap::new();
    for entry in &entries {
        let other = *first.entry(entry.bug.impact).or_insert(entry);
        assert_eq!(entry.bug.harm, other.bug.harm, "{} and {}", entry.bug.name, other.bug.name);
    }
}

/// Half of the releases have ELR.
fn any_release() -> impl Strategy<Value = KafkaRelease> {
    let (with, without): (Vec<_>, Vec<_>) = KNOWN.iter().copied().partition(|release| release.has("KIP-966"));
    prop_oneof![prop::sample::select(with), prop::sample::select(without)]
}

/// The files of two brokers and a controller, each with this minimum or without one, and perhaps the level of ELR.
fn nodes(minimums: [Option<u8>; 3], elr: Option<bool>) -> Given {
    let mut given = given(&Vec::from_iter(elr.map(|is_on| (VALUES[0].0, if is_on { "1" } else { "0" }))));
    given.is_empty = false;
    for (id, (role, minimum)) in ["broker", "broker", "controller"].into_iter().zip(minimums).enumerate() {
        let line = minimum.map_or_default(|value| format!("min.insync.replicas={value}"));
        let text = format!("node.id={id}\nprocess.roles={role}\n{line}");
        given.settings.read("file", text.as_bytes()).expect("a valid file");
    }
    given
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]

    #[test]
    fn the_rule_of_the_short_report_holds_for_any_settings(
        release in any_release(),
        values in prop::sample::subsequence(VALUES.to_vec(), 0..=VALUES.len()),
    ) {
        assert_lines_follow_the_rule(&[release], &given(&values));
    }

    #[test]
    fn files_clear_the_minimum_only_without_elr_and_no_advice_lowers_it(
        release in any_release(),
        minimums in prop::array::uniform3(prop::option::weighted(0.8, 1..4u8)),
        elr in prop::option::of(any::<bool>()),
    ) {
        let (short, full) = reports(&[release], &nodes(minimums, elr));
        let is_named = |key: &str, field: &str| {
            let mut items = full[key].as_array().expect("a list").iter();
            items.any(|item| item.get(field).unwrap_or(item) == "min.insync.replicas")
        };
        let command = short.split_once("--entity-default --alter --add-config min.insync.replicas=");
        if release.has("KIP-966") && elr != Some(false) {
            prop_assert!(is_named("permitted_losses", "setting") || is_named("unknown_settings", ""), "{short}");
            prop_assert!(command.is_some() && !short.contains("no setting that you gave"), "{short}");
        } else {
            prop_assert!(!is_named("unknown_settings", ""), "{short}");
            let (before, _) = short.split_once("eligible.leader.replicas.version=1").expect("advice on ELR");
            prop_assert!(before.contains("--add-config"), "{short}");
        }
        let stored: u8 = command.and_then(|(_, rest)| rest.split(' ').next()?.parse().ok()).expect("a value");
        prop_assert!(stored >= 2 && minimums[..2].iter().flatten().all(|own| *own <= stored), "{short}");
    }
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
    let cases = cases();
    let played = play(12, |draw| {
        let (releases, values) = draw.item(&cases);
        let given = given(values);
        let assessments = assess(releases, &given);
        let mut all = actions_report(&assessments, &given);
        // These formats take longer, and only the first lines of their advice depend on the settings.
        if values.is_empty() {
            let past: Vec<_> = Bug::past().map(|bug| Match { bug, symptom: None }).collect();
            all += &lookup_report(&past, &assessments[releases.len() - 1..], false);
            all += &text_report(&assessments, &given, false);
        }
        for target in targets(&all) {
            for bug in Bug::all() {
                let fixed = &bug.fixed_in;
                let is_kept = target.has_fix(fixed) || !releases[0].has_fix(fixed);
                assert!(is_kept, "{releases:?} is sent to {target}, which lacks the fix of {}", bug.name);
            }
            let newer = KNOWN.iter().find(|other| other.shares_branch(target) && **other > target);
            assert_eq!(newer, None, "{releases:?} is sent to {target}");
            compared += 1;
        }
    });
    assert!(compared >= played / 4, "{compared}");
}

/// The tags of Kafka's repository give the expected release.
#[test]
fn an_upgrade_target_is_the_last_patch_of_an_old_line() {
    let given = given(&[]);
    let assessments = assess(&[KafkaRelease::named("3.2.3").expect("a release")], &given);
    let bug = Bug::named("KAFKA-13916").expect("a bug");
    assert_eq!(assessments[0].upgrade_for(&[bug]), KafkaRelease::named("3.3.2"));
}

#[test]
fn a_cluster_with_zookeeper_must_migrate_before_it_can_have_elr() {
    for (line, release, migrates) in
        [("zookeeper.connect=z:2181", "3.9.1", true), ("", "2.6.3", true), ("process.roles=broker", "3.9.1", false)]
    {
        let mut given = Given::default();
        given.settings.read("file", format!("broker.id=1\n{line}").as_bytes()).expect("a valid file");
        let report = actions_report(&assess(&[KafkaRelease::named(release).expect("a release")], &given), &given);
        assert_eq!(report.contains("Migrate to KRaft, upgrade to"), migrates, "{report}");
    }
}

#[test]
fn every_format_states_the_assumption_of_a_setting_that_rules_a_bug_out() {
    let mut ruled_out = 0;
    for value in VALUES {
        let given = given(&[value]);
        let assessments = assess(&[KafkaRelease::latest()], &given);
        let report: Value = serde_json::from_str(&json_report(&assessments, &given)).expect("JSON");
        let findings = report["releases"][0]["findings"].as_array().expect("a list");
        for check in findings.iter().flat_map(|one| one["settings"].as_array().expect("a list")) {
            assert_eq!(check["assumes"].as_str(), (check["effect"] == "rules-out").then_some(ASSUMPTION), "{check}");
        }
        let Some(entry) = assessments[0].entries.iter().find(|entry| entry.ruled_out.is_some()) else { continue };
        let twice = [entry.bug; 2].map(|bug| Match { bug, symptom: None });
        for text in [
            actions_report(&assessments, &given),
            text_report(&assessments, &given, true),
            text_report(&assessments, &given, false),
            lookup_report(&twice[..1], &[], false),
            lookup_report(&twice, &assessments, false),
        ] {
            assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(ASSUMPTION), "{value:?}: {text}");
        }
        ruled_out += 1;
    }
    assert!(ruled_out >= 7, "{ruled_out}");
}
