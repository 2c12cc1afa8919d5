//! The rows of a review: their kinds, what blocks a request in an outage, and their short commands.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_model::testing::embedded::MODELS;
use fencepost_model::testing::hunt::{CodedRun, Stored};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

use crate::answers::words;
use crate::program::Folder;
use crate::questions::expect;
use crate::seeded::play;

const BRIEFLY: &str = "--effort 0.1 --threads 1 --json r.json";

/// The command below the row that starts with these words.
fn command_of<'a>(report: &'a str, row: &str) -> &'a str {
    let (_, rest) = report.split_once(row).unwrap_or_else(|| panic!("no row `{row}` in\n{report}"));
    rest.lines().find_map(|line| line.trim_start().strip_prefix("fencepost-model ")).expect("a command")
}

/// docs/findings/pending-changes.md: the change removes only the later exception of `offline-replica-joins`.
#[test]
fn a_bug_whose_faulty_step_remains_is_only_partly_fixed() {
    let folder = Folder::new();
    let hunt = format!("hunt controller/4.4 --rule KAFKA-21749=applied {BRIEFLY}");
    expect(&folder, &hunt, 1, &["fixes 1 bug and", "partly      offline-replica-joins"]);
    let report = folder.report();
    let entry = report["fixed"].as_array().expect("a list").iter().find(|one| one["cause"] == "offline-replica-joins");
    assert!(entry.is_some_and(|one| one["change"] == "undecided" && one["partly_fixed"] == true), "{entry:?}");
}

/// This rule rejects the late commit in another way than the finding's own fix does.
#[test]
fn another_fix_of_the_same_step_fixes_the_bug() {
    let check = "check fencing/4.4/general:partitions=2:targets=2:commits=1 --rule current_epoch=checked-while-behind";
    expect(&Folder::new(), check, 0, &["1 property fixed, 0 left, 0 broken."]);
}

/// KIP-966 keeps a partition offline where the last ISR member may have lost records.
#[test]
fn an_outage_in_place_of_a_loss_is_a_trade_off_and_its_command_says_what_blocks_it() {
    let folder = Folder::new();
    let hunt = format!("hunt replication/3.9 --rule KIP-966=applied {BRIEFLY}");
    let text = expect(&folder, &hunt, 1, &["It trades a loss for 1 outage", "fixed       KIP-966"]);
    let costs = &folder.report()["costs"];
    assert!(costs[0]["kind"] == "trade-off" && costs[1].is_null(), "{costs}");
    let shown = words(&expect(&Folder::new(), command_of(&text, "trade-off   no-leader"), 0, &[]));
    assert!(shown.contains(costs[0]["obstacle"].as_str().expect("a sentence")), "{shown}");
}

#[test]
fn a_past_bug_fails_a_review_even_if_the_model_shows_no_harm_of_it() {
    let folder = Folder::new();
    let design = "configuration: replication/4.4/general\nrules: {KAFKA-15510: undone}\n";
    for (expected, code) in [("{}", 1), ("{accepted: [old-bug because KAFKA-15510]}", 0)] {
        std::fs::write(folder.0.path().join("q.yaml"), format!("{design}expect: {expected}")).expect("written");
        expect(&folder, &format!("hunt q.yaml {BRIEFLY}"), code, &["introduced  KAFKA-15510"]);
    }
}

/// This design never validates a position, so its path has the events of a limit that is about something else.
#[test]
fn no_limit_explains_events_that_only_the_users_rule_brings_about() {
    let bounds = "consumer/4.4.0/general:start.ends=3,1,0:start.read=1:unclean=2:appends=0,1,0:metadata=2";
    let show = format!("show {bounds} --rule detection=leader --violates truncation-reported");
    let text = words(&expect(&Folder::new(), &show, 0, &["last epoch 1"]));
    assert!(!text.contains("has no leader epoch"), "{text}");
}

/// B has crashed and is still in the ISR. Kafka fences it, and then needs a second broker only with a minimum of 2.
#[test]
fn a_write_is_tried_after_the_routine_steps() {
    let registry = Registry::shipped();
    for (minimum, obstacle) in [(1, None), (2, Some("the ISR {A} stays below the minimum of 2"))] {
        let name = format!("replication/4.4/general:min_isr={minimum}:writes=1,0:crashes=0,1:restarts=false");
        let instance = registry.resolve(&name).expect("a configuration");
        let mut path = Indices(vec![0]);
        for step in ["B crashes", "A appends"] {
            let actions = instance.next_actions(&path).expect("a path");
            path.0.push(actions.iter().position(|action| action.contains(step)).expect("that step"));
        }
        let outages = instance.ending(&instance.settled(&instance.script(&path))).outages;
        assert_eq!(outages.len(), usize::from(obstacle.is_some()), "{outages:?}");
        assert!(obstacle.is_none_or(|text| outages[0].obstacle.contains(text)), "{outages:?}");
    }
}

#[test]
fn a_code_stands_for_its_run_and_a_damaged_one_for_none() {
    let registry = Registry::shipped();
    play(16, |draw| {
        let model = draw.in_turn(MODELS).name();
        let mut random = draw.random();
        let base = format!("{model}/fixed/general");
        let stored = Stored::all(&registry, model);
        let keys = &random.pick(&stored).config.bounds;
        let bounds = keys.iter().map(|key| (key.name.clone(), fencepost_engine::keys::text(&key.value))).collect();
        let instance = registry.configure(&Question { base: base.clone(), bounds, ..Question::default() });
        let instance = instance.expect("a configuration").instance;
        let walks = instance.sample(&Indices(vec![0]), &mut Random::new(draw.seed, 0), 30, 0, &Limits::default());
        let property = instance.property_name(random.pick(&instance.properties()).id).to_owned();
        let bounds = instance.question().bounds.clone();
        let run = CodedRun { bounds, property: Some(property), path: walks.paths[0].clone() };

        let code = run.code(&base, &registry).unwrap_or_else(|| panic!("{run:?} has no code"));
        assert_eq!(CodedRun::read(&code, &base, &registry), Some(run));
        assert_eq!(CodedRun::read(&code[..code.len() - 1], &base, &registry), None, "{code}");
    });
    for code in ["", "é", "zz:00", "0:_0é"] {
        expect(&Folder::new(), &format!("show fencing/4.4 --run '{code}'"), 2, &["is no run of fencing/4.4"]);
    }
}
