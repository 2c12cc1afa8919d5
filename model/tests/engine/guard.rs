//! A hunt can be repeated, and a hunt or a question notices what the user's change adds. The law `changes` tries more changes.

use std::collections::BTreeMap;
use std::fs;

use fencepost_fixtures::yaml;
use serde_json::{Value, json};

use crate::hunt::entry;
use crate::program::Folder;
use crate::questions::{expect, read};

fn write(folder: &Folder, text: &str) {
    fs::write(folder.0.path().join("q.yaml"), text).expect("written");
}

#[test]
fn one_seed_and_effort_give_one_report_on_any_number_of_threads() {
    let folder = Folder::new();
    let [one, three] = [1, 3].map(|threads| {
        let flags = format!("--effort 1 --seed 5 --threads {threads} --json r.json --markdown m");
        expect(&folder, &format!("hunt classic/4.4 {flags}"), 1, &["with effort 1 and seed 5"]);
        (folder.report(), read(&folder, "m"))
    });
    assert_ne!(one.0["coverage"]["walks"], 0);
    assert_eq!(one, three);
}

#[test]
fn the_time_limit_cuts_an_effort_short() {
    expect(&Folder::new(), "hunt gaps/fixed --effort 100000 --time-limit 1 --threads 1", 4, &["raise --time-limit"]);
}

#[test]
fn a_finding_is_new_only_if_the_base_lacks_it() {
    let (folder, cause) = (Folder::new(), "interrupted-bootstrap");
    for (design, code) in
        [("fixed --rule downloads_first=false", 1), ("4.4", 0), ("4.4 --rule skips_empty_tier=true", 0)]
    {
        expect(
            &folder,
            &format!("hunt tiering/{design} --effort 1 --fail-on new --until {cause} --json r.json"),
            code,
            &[],
        );
        let found = entry(&folder, cause);
        assert!(found["new"] == (code == 1) && found["finding"] == cause && found["stored"] == true, "{found}");
    }
}

#[test]
fn an_unrelated_rule_does_not_excuse_an_unnamed_violation() {
    for design in
        ["consumer/leader-detects --rule memory=until-restart", "fencing/no-fencing --rule static-return=applied"]
    {
        expect(&Folder::new(), &format!("hunt {design} --effort 1 --fail-on new --until new"), 1, &["NEW: "]);
    }
}

/// A full group is a known limit, but since KAFKA-20601 it takes a restarted static member back.
#[test]
fn a_known_limit_does_not_excuse_an_undone_fix_with_the_same_events() {
    let folder = Folder::new();
    for variant in ["fixed", "4.4"] {
        let undone = "--rule KAFKA-20601=undone";
        let bounds = "general:leaves=1:restarts=1:statics=a:max_size=2";
        let output = expect(&folder, &format!("check fencing/{variant}/{bounds} {undone}"), 1, &["GROUP_MAX_SIZE"]);
        assert!(!output.contains("The group is full"), "{output}");
        let hunt = format!("hunt fencing/{variant} {undone} --effort 1 --fail-on new --until new");
        expect(&folder, &hunt, 1, &["introduced  KAFKA-20601"]);
    }
    let full = "check fencing/fixed/general:outside=1:max_size=1";
    expect(&folder, full, 1, &["The group is full"]);
}

/// On the finding's path, Kafka 3.0 keeps the tombstone, so only `clean-keys-unique` fails there.
#[test]
fn a_fix_is_blamed_for_a_finding_that_it_reaches_in_smaller_bounds() {
    let hunt = "hunt compaction/3.0 --rule KIP-534=applied --effort 1 --fail-on new --until stale-abort-entry";
    expect(&Folder::new(), hunt, 1, &["Sooner: Known finding stale-abort-entry"]);
}

#[test]
fn a_follower_with_an_old_format_is_a_known_limit_even_if_the_records_have_epochs() {
    let check = "check replication/fixed/general:start.leader=B:writes=0,1,0,0:chosen=2:old_formats=A --format summary";
    expect(&Folder::new(), check, 1, &["caches no epochs"]);
}

#[test]
fn the_shortest_hunts_of_the_fixed_variants_pass_and_exercise_each_promise_of_the_kips() {
    let designs: Value = yaml::from_str(include_str!("../../data/designs.yaml")).expect("it is valid");
    let mut promises = BTreeMap::<_, Vec<_>>::new();
    for kip in designs["kips"].as_object().expect("a map").values() {
        for (name, row) in kip["promises"].as_object().expect("a map") {
            let model = name.split('/').next().expect("a model");
            promises.entry(model).or_default().extend(row["properties"].as_array().expect("a list"));
        }
    }
    assert_eq!(promises.len(), 4);
    for (model, properties) in promises {
        let folder = Folder::new();
        expect(&folder, &format!("hunt {model}/fixed --effort 1 --fail-on new --json r.json"), 0, &[]);
        let coverage = folder.report()["coverage"].take();
        let unchecked = coverage["never_checked"].as_array().expect("a list");
        assert!(
            unchecked.iter().all(|name| properties.iter().all(|own| name != *own) && name != "work-ends"),
            "{unchecked:?}"
        );
        assert!(!coverage["never_varied"].to_string().contains("pairs="), "{model} has no batch of two");
    }
}

/// The first needs leader epochs, and the second needs KIP-497.
#[test]
fn a_hunt_does_not_blame_a_release_for_a_later_bug() {
    let hunt = "hunt replication/0.10.2 --effort 1 --fail-on new --until KAFKA-6361";
    let output = expect(&Folder::new(), hunt, 0, &["known only from later releases"]);
    assert!(!output.contains("Kafka bug KAFKA-6361") && !output.contains("finding resent-proposal"), "{output}");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_stored_path_keeps_its_unclean_elections_unless_the_user_rules_them_out() {
    let folder = Folder::new();
    let hunt = "hunt tiering/fixed --rule reads_within_epochs=false --effort 1 --fail-on new --until new";
    expect(&folder, hunt, 1, &["introduced  unclean-remote-read"]);
    expect(&folder, &format!("{hunt} --set unclean=false"), 2, &["took no effect"]);
}

/// This mutant is KAFKA-15241.
#[test]
fn a_hunt_fails_a_known_bug_that_needs_an_unclean_election() {
    let hunt = "hunt tiering/4.4+cursor-passes-epoch --effort 1 --until new";
    expect(&Folder::new(), hunt, 1, &["closed-segments-uploaded"]);
}

#[test]
fn a_hunt_lists_what_its_own_run_left_out() {
    let folder = Folder::new();
    expect(&folder, "hunt controller/4.4 --until deleted-topic-blocks-heartbeat --effort 1 --json r.json", 1, &[]);
    let coverage = folder.report()["coverage"].take();
    let has = |list: &str, item: &str| coverage[list].as_array().expect("a list").contains(&json!(item));
    assert!(has("never_varied", "resends=0") && has("never_checked", "acked-records-survive"), "{coverage}");
    assert!(!has("never_checked", "no-controller-exception"), "{coverage}");
}

#[test]
fn an_expected_cause_does_not_hide_another() {
    let folder = Folder::new();
    let known = "committed-record-readable: fails because interrupted-bootstrap";
    let printed = expect(&folder, "check tiering/kafka-4.4/bootstrap --print-config", 0, &[known]);
    write(&folder, &printed);
    expect(&folder, "check --config q.yaml", 0, &[]);
    let planted = printed.replace("tiering/kafka-4.4", "tiering/kafka-4.4+bootstrap-skips-epochs");
    write(&folder, &planted);
    expect(&folder, "check --config q.yaml", 1, &["may only fail"]);
    // Plain `fails` accepts any cause that the change does not add, and `--print-config` names them.
    write(&folder, &planted.replace(" because ", " # "));
    expect(&folder, "check --config q.yaml", 1, &["a longer violation that the change adds"]);
    write(&folder, &printed.replace(" because ", " # "));
    expect(&folder, "check --config q.yaml --print-config", 0, &[known]);
}

#[test]
fn an_expected_cause_must_exist_and_belong_to_a_failure() {
    let folder = Folder::new();
    for (verdict, code, words) in [
        ("Fails in 9 because kip-1251", 0, "as expected"),
        ("fails because lost-ack", 1, "KIP-1251"),
        ("fails because lost-acks", 2, "did you mean lost-ack"),
        ("holds because lost-ack", 2, "cannot have a cause"),
    ] {
        write(&folder, &format!("configuration: fencing/kafka-4.2/starter:sessions=0\nexpect: {{S4: {verdict}}}"));
        expect(&folder, "check --config q.yaml", code, &[words]);
    }
}

/// The deposed leader commits the first write after its follower has become the leader and has committed the second.
#[test]
fn a_deposed_leader_does_not_lower_the_high_watermark_of_its_successor() {
    let bounds = "brokers=3:min_isr=1:writes=2:late=A,B,C:reassignments=1:resizes=true";
    expect(&Folder::new(), &format!("check controller/fixed/general:{bounds}"), 0, &["No violation"]);
}
