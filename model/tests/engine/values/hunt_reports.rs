//! A hunt's report and its conclusion.

use super::{hunted, with_effort};
use fencepost_engine::fair;
use fencepost_model::testing::cause::{Cause, Diagnoser, Repair};
use fencepost_model::testing::compare::{Compared, Doubt, Effect, Presence};
use fencepost_model::testing::embedded::{Model, records};
use fencepost_model::testing::hunt::report::{self, command, description, endless_steps, stall, title};
use fencepost_model::testing::hunt::{
    Covered, Entry, HuntResult, HuntVerdict, Judged, Options, conclusion, request_of,
};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

/// The endless truncation of KAFKA-15608.
#[test]
fn a_stall_has_its_goal_and_its_loop_and_ends_with_the_fix() {
    let registry = Registry::shipped();
    let (diagnoser, paths) = (Diagnoser::quick(&registry), records(Model::named("replication").expect("a model")));
    let stored = paths.iter().find(|path| path.about.starts_with("limit-a-move")).expect("a stored path");
    let question = Question::parse(&stored.configuration).expect("a name");
    let script = registry.configure(&question).expect("valid").instance.script(&stored.path.parse().expect("a path"));
    let case = diagnoser.case(question, fair::PROPERTY, &script).expect("a stall");
    assert!(!diagnoser.survives(&case, [&Repair::rule("moved_epoch", "kept")]));
    let policy = request_of(case.question.clone(), None, &registry).expect("a design").policy;
    let entry = Judged::new(Entry::new(Cause::Unknown, case), vec!["work-ends"], &policy);
    let steps = endless_steps(&stall(&entry.entry.case).expect("a stall"));
    let text = format!("{}\n{}\n{steps}", title(&entry), description(&entry));
    let (head, repeated) = text.split_once("only these steps repeat").expect("a loop");
    assert!(head.starts_with("NEW: work-ends") && repeated.contains("fetch from offset"), "{text}");
    assert!(HuntVerdict::of(&entry, true).stall.is_some_and(|stall| stall.goal.starts_with("every running")));
}

#[test]
fn the_command_of_a_cause_has_its_path_unless_that_is_the_shortest() {
    let (registry, name) = (Registry::shipped(), "tiering/kafka-4.4/expiry");
    let (diagnoser, question) = (Diagnoser::quick(&registry), Question::parse(name).expect("a name"));
    let instance = registry.resolve(name).expect("a configuration");
    let case = diagnoser.searched(question, instance.find_property("T5").expect("a property"), &diagnoser.limits);
    let mut case = case.expect("a violation");
    for shortest in [true, false] {
        case.shortest = shortest;
        assert_eq!(command(&case).ends_with(&format!("--path {}", case.path)), !shortest);
    }
}

fn reviewed(name: &str, until: Option<&str>) -> HuntResult {
    let options = Options { until: until.map(str::to_owned), ..with_effort(0.2) };
    hunted(&Registry::shipped(), &Question::parse(name).expect("a name"), options)
}

#[test]
fn the_work_of_a_review_grows_with_its_effort_and_stays_within_the_budget() {
    let design = Question::parse("gaps/kafka-4.4/general:rule.checkpoints_log_start=true").expect("a name");
    let work = |effort| {
        let options = Options { replays_stored: false, ..with_effort(effort) };
        hunted(&Registry::shipped(), &design, options).seconds / effort
    };
    for per_effort in [work(0.1), work(0.4)] {
        assert!((2.0..10.0).contains(&per_effort), "{per_effort}");
    }
}

#[test]
fn what_is_undecided_is_not_green_but_hides_no_added_harm() {
    let mut outcomes = vec![reviewed("gaps/kafka-4.4/general:rule.checkpoints_log_start=true", None)];
    assert_eq!(conclusion(&outcomes).exit_code(), 0);

    let covered = outcomes[0].coverage.equal_events.replace(Covered::default());
    assert_eq!(conclusion(&outcomes).exit_code(), 4);
    assert!(report::text(&outcomes[0], false).contains("nothing could be compared"));
    outcomes[0].coverage.equal_events = covered;

    let compared = outcomes[0].entries[0].entry.compared.take().expect("each entry is compared");
    let presence = Presence::Undecided(Doubt::TooLarge);
    outcomes[0].entries[0].entry.compared = Some(Compared { effect: Effect::Undecided, presence, ..compared });
    assert_eq!(conclusion(&outcomes).exit_code(), 4);
    assert!(report::text(&outcomes[0], false).contains("\n  undecided   "));
    assert!(!report::result(&outcomes).contains("no added harm found"));

    outcomes.push(reviewed("gaps/fixed/general:rule.checkpoints_log_start=false", Some("new")));
    assert_eq!(conclusion(&outcomes).exit_code(), 1);
}
