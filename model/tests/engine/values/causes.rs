//! The cause of a violation. A typo in a limit or a finding must not widen or disable it silently.

use fencepost_bugs::Bug;
use fencepost_bugs::limits::{KnownLimits, Scope};
use fencepost_engine::fair;
use fencepost_engine::simulate::Random;
use fencepost_model::testing::cause::{
    Case, Cause, Diagnoser, Repair, Trigger, between, fitting_limits, repaired, trigger_of,
};
use fencepost_model::testing::embedded::MODELS;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use serde_json::json;

/// The events that a trigger names.
fn names<'a>(trigger: &Trigger<'a, impl AsRef<str>>) -> Vec<&'a str> {
    let all = trigger.0.iter().flat_map(|pattern| pattern.as_ref().split([',', '<', '+', '|']));
    all.map(|name| name.trim().trim_prefix('!')).collect()
}

fn all_names_exist(registry: &Registry, protocol: &str) {
    let question = Question { base: format!("{protocol}/fixed/general"), ..Question::default() };
    let model = registry.configure(&question).expect("a configuration").instance;
    let events = model.event_names();
    let check = |owner: &str, names: Vec<&str>, rules: &[Option<&Repair>]| {
        assert!(!names.is_empty(), "{owner} has no trigger");
        for name in names {
            assert!(events.iter().any(|event| event == name), "{owner}: {protocol} has no event `{name}`");
        }
        let refusal = registry.configure(&repaired(&question, rules.iter().flatten().copied())).err();
        assert_eq!(refusal.map(|error| error.to_string()), None, "{owner}");
    };
    let KnownLimits { scope: Scope { harms, unrelated, except, deleted, .. }, limits, .. } =
        KnownLimits::of(protocol).expect("a file");
    // Only some configurations have an optional property.
    let own = registry.instances().filter(|instance| instance.name().starts_with(&format!("{protocol}/")));
    let fullest = own.chain([&model]).max_by_key(|instance| instance.properties().len()).expect("a configuration");
    let mut properties: Vec<_> = fullest.properties().iter().map(|one| fullest.property_name(one.id)).collect();
    properties.extend(model.has_goals().then_some(fair::NAME));
    let mut listed: Vec<_> = harms.values().flatten().collect();
    properties.sort_unstable();
    listed.sort_unstable();
    assert!(limits.is_empty() || listed == properties, "`harms` of {protocol} must list each of {properties:?} once");
    for (id, trigger) in unrelated {
        assert!(Bug::past().any(|bug| bug.name == *id && bug.protocol == protocol), "{id}");
        check(id, names(&Trigger(trigger)), &[]);
    }
    if !except.is_empty() {
        check("except", names(&Trigger(except)), &[]);
    }
    for (name, causes) in deleted {
        let is_limit = |name: &String| limits.iter().any(|limit| limit.cause_name() == name);
        assert!(!is_limit(name) && is_limit(&causes[0]), "{name}");
        assert!(causes.iter().all(|cause| is_limit(cause) || cause.starts_with("rule-")), "{name}");
    }
    for limit in limits {
        let rules = [limit.rule, limit.attribution.with, limit.attribution.remains_with];
        let rules = rules.map(|rule| rule.map(|(key, value)| Repair::rule(key, value)));
        check(limit.title, names(&trigger_of(limit)), &rules.each_ref().map(Option::as_ref));
        assert!(harms.contains_key(limit.attribution.worst_harm), "{}: `{}`", limit.name, limit.attribution.worst_harm);
        assert_eq!(limit.reporting_finding().map(|finding| finding.name), limit.attribution.finding);
        assert_eq!(limits.iter().filter(|other| other.cause_name() == limit.cause_name()).count(), 1, "{}", limit.name);
    }
    for finding in Bug::modelled_findings().filter(|finding| finding.protocol == protocol) {
        check(finding.name, names(&trigger_of(finding)), &[Repair::of(finding).as_ref()]);
        let model = registry.resolve(finding.configuration).expect("a configuration");
        let script = model.script(&finding.path.parse().expect("a path"));
        let question = Question::parse(finding.configuration).expect("a name");
        let property = model.find_property(finding.properties[0]).expect("a property");
        let case = Diagnoser::quick(registry).case(question, property, &script).expect("a violation");
        let steps = case.events();
        let mut triggered = Bug::modelled_findings().filter(|other| other.rule == finding.rule);
        let first = triggered.find(|other| case.fits(other, &steps));
        assert_eq!(first.map(|first| first.name), Some(finding.name), "{steps:?}");
    }
}

#[test]
fn every_name_exists_and_each_finding_has_its_trigger_and_conditions_on_its_path() {
    let registry = Registry::shipped();
    for model in MODELS {
        all_names_exist(&registry, model.name());
    }
}

#[test]
fn a_limit_explains_no_worse_harm_than_its_own() {
    let harms_of = |property| -> Vec<_> {
        KnownLimits::of("replication")
            .expect("a file")
            .violating(property)
            .map(|limit| limit.attribution.worst_harm)
            .collect()
    };
    assert!(harms_of("watermark-reaches-end").starts_with(&["stall"]) && harms_of("truncation-ends").contains(&"loss"));
    assert!(harms_of("no-acked-record-lost").iter().all(|harm| *harm == "loss"));
    assert_eq!(harms_of("one-leader-per-epoch"), [""; 0]);
}

fn case_of(diagnoser: &Diagnoser<'_>, name: &str, property: &str, path: &str) -> Case {
    let instance = diagnoser.registry.resolve(name).expect("a configuration");
    let script = instance.script(&path.parse().expect("a path"));
    let property =
        if property == fair::NAME { fair::PROPERTY } else { instance.find_property(property).expect("a property") };
    diagnoser.case(Question::parse(name).expect("a name"), property, &script).expect("a violation")
}

fn limit_of(cause: &Cause) -> &str {
    cause.limit().map_or("", |limit| limit.title)
}

/// The log is eligible, and loses to another. After plain shrinking, it is not even eligible.
#[test]
fn shrinking_names_no_cause_that_the_found_violation_lacks() {
    let name = "compaction/fixed/general:offsets=4:keys=3:rolls=3:clock=3:patience=1:dirty_percent=50:other=3";
    let registry = Registry::shipped();
    let diagnoser = Diagnoser::quick(&registry);
    let found = case_of(&diagnoser, name, "L7", "0/5/5/1/7/6/1/4/6/6/5/0/4/2/0/0/0");
    assert!(
        limit_of(&diagnoser.diagnose(&diagnoser.lowered(found.clone())).cause)
            .starts_with("The log is not dirty enough")
    );
    assert!(limit_of(&diagnoser.lowered_with_cause(&found).0).starts_with("A dirtier log"));
}

#[test]
fn fair_runs_find_the_stall_of_the_high_watermark_and_name_it() {
    let name = "replication/fixed/general:writes=1,0,0,0:crashes=0,1,0,0:restarts=false:fences=1:fenced=B:unfences=1";
    let registry = Registry::shipped();
    let (diagnoser, instance) = (Diagnoser::quick(&registry), registry.resolve(name).expect("a configuration"));
    let runs = instance.fair_runs(&mut Random::new(0, 0), 10_000, &diagnoser.limits);
    let (cause, _) = diagnoser.lowered_with_cause(&case_of(&diagnoser, name, fair::NAME, &runs.stalls[0].to_string()));
    assert!(limit_of(&cause).starts_with("The high watermark waits"), "{cause:?}");
}

#[test]
fn a_stuck_client_that_keeps_a_released_partition_is_a_known_stall() {
    let name = "fencing/fixed/general:partitions=2:targets=2:give_ups=1:assign_step=true:outside=2:stuck=true";
    let registry = Registry::shipped();
    let diagnoser = Diagnoser::quick(&registry);
    let (cause, _) = diagnoser.lowered_with_cause(&case_of(&diagnoser, name, fair::NAME, "0/0/4/1/0/0/0/5/1/2/1"));
    assert!(limit_of(&cause).starts_with("H4"), "{cause:?}");
}

#[test]
fn a_forgotten_log_start_hides_the_events_of_a_limit_that_remains_with_its_fix() {
    let bounds = "outside=1:uploaded=1:writes=1:deletions=1:elections=1:unclean=true:crashes=1";
    let name = format!("tiering/fixed/general:{bounds}:rule.checkpoints_log_start=false");
    let registry = Registry::shipped();
    let diagnoser = Diagnoser::quick(&registry);
    let case = case_of(&diagnoser, &name, "T2", "0/2/2/3/0/4/0");
    assert!(limit_of(&diagnoser.diagnose(&case).cause).starts_with("A restarted follower keeps the local log start"));
    let fixed = repaired(&case.question, [&Repair::rule("checkpoints_log_start", "true")]);
    let remaining = diagnoser.moved(&case, fixed).expect("the same steps still fail");
    assert!(limit_of(&diagnoser.diagnose(&remaining).cause).starts_with("A follower keeps the log start offset"));

    // These steps have the same events, but only a broken fix lets them fail with the rule.
    let broken = case_of(&diagnoser, &name.replace("fixed", "fixed+start-not-checkpointed"), "T6", "0/3/4/0/5/0");
    assert!(fitting_limits(&broken).any(|limit| limit.attribution.remains_with.is_some()));
    assert!(diagnoser.diagnose(&broken).cause.is_new());
}

/// Each row of the table ends with a configuration, a property, a path and the cause that they have.
#[test]
fn each_row_of_the_decision_table_has_its_example() {
    // A package of this crate alone has no manual.
    let Ok(page) = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/internals/causes.md")) else {
        return;
    };
    let (registry, mut examples) = (Registry::shipped(), Vec::new());
    let diagnoser = Diagnoser::quick(&registry);
    for line in page.split("```text\n").nth(1).expect("the examples").lines().take_while(|line| *line != "```") {
        let [row, expected, name, property, path] = line.split_whitespace().collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let case = case_of(&diagnoser, name, property, path);
        let (alone, diagnosis) = (diagnoser.single_cause(&case), diagnoser.diagnose(&case));
        let named = |cause: &Cause| cause.name(if matches!(cause, Cause::Several) { "several" } else { "unknown" });
        let (alone, whole) = (named(&alone), named(diagnosis.known().unwrap_or(&diagnosis.cause)));
        let found = if alone == whole { whole } else { format!("{alone}>{whole}") };
        assert_eq!(if diagnosis.came_later { format!("later:{found}") } else { found }, expected, "row {row}");
        examples.push(row);
    }
    let rows = page.lines().filter_map(|line| line.strip_prefix("| ")?.split(' ').next());
    assert_eq!(rows.filter(|row| row.parse::<u8>().is_ok()).collect::<Vec<_>>(), examples);
}

#[test]
fn a_value_for_all_brokers_can_drop_several_at_once() {
    assert!(between(&json!([0, 0, 0, 0]), &json!([2, 2, 2, 2])).contains(&json!([2, 2, 0, 0])));
    assert!(between(&json!([]), &json!(["A", "B", "C", "D"])).contains(&json!(["A", "B"])));
    assert!(between(&json!([1, 0]), &json!([1, 0])).is_empty());
}

#[test]
fn patterns_follow_their_description() {
    let path = ["", "A B", "C", "A"].map(|step| step.split_whitespace().map(str::to_owned).collect());
    for pattern in ["A", "X|C", "A + B", "B < C < A", "A < A", "C, B", "C < A + !B", "X|A + B < C"] {
        assert!(Trigger(&[pattern]).is_on(&path), "{pattern}");
    }
    for pattern in ["", "X", "A + C", "C < B", "B < B", "A < A < A", "A, X", "B + !A", "a"] {
        assert!(!Trigger(&[pattern]).is_on(&path), "{pattern}");
    }
    assert!(Trigger(&["X", "C"]).is_on(&path) && !Trigger::<&str>(&[]).is_on(&path));
}

#[test]
fn a_pattern_is_impossible_only_if_it_needs_a_missing_event() {
    for (pattern, is_possible) in [("A < B", false), ("A|B", true), ("A + !B", true), ("A, B", false)] {
        assert_eq!(Trigger(&[pattern]).is_possible_without(&["B"]), is_possible, "{pattern}");
    }
}
