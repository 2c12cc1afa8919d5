//! The events that a story requires or forbids.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::plot::Run;
use fencepost_engine::timeline::Phrase;
use fencepost_model::testing::story::{Demand, EventOutcome, ExpectedEvent, Story, Timing, vocabularies};
use fencepost_registry::config::Question;
use fencepost_registry::{ModelInstance, Registry};

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::play;

/// KAFKA-15641: an error that is older than a seek makes the consumer leave its preferred replica.
const STALE_ERROR: &str = "configuration: consumer/4.4
set: {preferred: B, start.alone: false}
steps: [append A, hold: {from: B, to: consumer}, seek 5, deliver B consumer, seek 0]
";
const SYMPTOM: &str = "the consumer forgets its preferred replica B";
/// The commit arrives before or after member a's epoch has risen.
const RACE: &str = "configuration: fencing/4.4\nsteps: [commit a, join b]\n";

fn folder(story: &str, expectations: &str) -> Folder {
    let folder = Folder::new();
    std::fs::write(folder.0.path().join("s.yaml"), format!("{story}expect: {expectations}")).expect("written");
    folder
}

#[test]
fn a_forbidden_event_fails_a_story_that_violates_no_property() {
    let folder = folder(STALE_ERROR, &format!("{{never: {SYMPTOM}}}"));
    let sentence = format!("The forbidden event \"{SYMPTOM}\" happens in step");
    expect(&folder, "check s.yaml --json r.json --junit r.xml", 1, &[&sentence, "No violation", "show s.yaml"]);
    assert!(read(&folder, "r.xml").contains("<failure message=\"The forbidden event"));
    let event = &folder.report()["verdicts"][0]["story"]["events"][0];
    assert!(event["expected"] == "never" && event["as_expected"] == false, "{event}");
    let shown = expect(&folder, "show s.yaml", 0, &[&sentence]);
    let (before, _) = shown.split_once(&format!("=> {SYMPTOM}")).expect("the run has the event");
    let step = before.lines().rev().find_map(|line| line.split_whitespace().next()?.parse::<u64>().ok());
    assert_eq!(step, event["step"].as_u64(), "{shown}");

    let printed = expect(&folder, "check s.yaml --print-config --unconditional", 0, &["never:"]);
    std::fs::write(folder.0.path().join("printed.yaml"), printed).expect("written");
    expect(&folder, "check printed.yaml", 1, &[&sentence]);
}

#[test]
fn a_forbidden_event_passes_if_the_model_has_its_words_elsewhere() {
    let story = STALE_ERROR.replace(", seek 5, deliver B consumer", "");
    expect(&folder(&story, &format!("{{never: {SYMPTOM}}}")), "check s.yaml", 0, &["happens in no run"]);
}

#[test]
fn a_required_event_must_happen_in_every_run() {
    let at_once = "{happens: 'commit #1 is accepted', never: ['commit #1 is accepted from step 2']}";
    let folder_of_rest = folder(RACE, at_once);
    expect(&folder_of_rest, "check s.yaml", 0, &["happens in every run", "With other timings", "--timing any"]);
    expect(&folder_of_rest, "check s.yaml --timing any", 1, &["The forbidden event"]);
    let late = folder(RACE, "{happens: 'commit #1 is accepted from step 2'}");
    expect(&late, "check s.yaml", 1, &["happens in no run"]);
    expect(&late, "check s.yaml --timing any", 1, &["happens only in some runs"]);
    expect(&late, "check s.yaml --state-limit 3", 4, &["CUT SHORT"]);
}

#[test]
fn words_that_the_model_lacks_are_refused() {
    let typo = "the consumer forgets its prefered replica B";
    expect(&folder(STALE_ERROR, &format!("{{never: {typo}}}")), "check s.yaml", 2, &["no step of the model", SYMPTOM]);
    expect(&folder(STALE_ERROR, &format!("{{never: {typo}, untested: [never]}}")), "check s.yaml", 0, &[]);
    for (story, expectations, message) in [
        (RACE, "{never: ''}", "no words"),
        (RACE, "{never: [a: target]}", "need quotes"),
        (RACE, "{happens: }", "the words of an event"),
        (RACE, "{never: b gets from step 3}", "from 1 to 2"),
        (RACE, "{never: b gets from step 2, impossible: 2}", "from 1 to 1"),
        (RACE, "{never: sent at step 1}", "differs between runs"),
        ("configuration: fencing/4.4/fetch\n", "{never: b gets}", "needs a story"),
    ] {
        expect(&folder(story, expectations), "check s.yaml", 2, &[message]);
    }
}

#[test]
fn a_step_can_be_chosen_by_its_effect() {
    let arguments = "show fencing/4.4/general:commits=1 --step 'a sends a commit' --step 'commit #1 is accepted'";
    expect(&Folder::new(), arguments, 0, &["2 steps"]);
}

/// The lines that `show` prints for a step, without those that name the number of a step.
fn shown_lines(instance: &dyn ModelInstance, path: &Indices) -> Vec<Vec<String>> {
    let timeline = instance.timeline(path).expect("the path fits");
    let of_step = |step: usize| {
        let frame = &timeline.frames[step];
        let mut lines = [vec![frame.action.clone()], timeline.requests(step), timeline.changes(step)].concat();
        lines.extend(frame.scene.events.iter().map(|event| event.text.clone()));
        lines.retain(|line| !line.contains(" step "));
        lines
    };
    (1..=path.steps()).map(of_step).collect()
}

#[test]
fn law_every_line_that_show_prints_for_a_step_is_among_its_words() {
    let registry = Registry::shipped();
    let models: Vec<_> = vocabularies().keys().collect();
    play(16, |draw| {
        let own: Vec<_> = registry.instances().filter(|one| one.model() == *draw.in_turn(&models)).collect();
        let instance = draw.random().pick(&own).as_ref();
        let path = instance.random_path(draw.seed, draw.number, 30);
        for (shown, words) in shown_lines(instance, &path).iter().zip(instance.words_on(&path).expect("it fits")) {
            for line in shown {
                assert!(
                    Phrase::new(line).is_among(&words),
                    "{} {path}: `{line}` is not in {words:#?}",
                    instance.name()
                );
            }
        }
    });
}

fn can_follow(instance: &dyn ModelInstance, path: &Indices, phrase: &Phrase, steps: usize) -> bool {
    let actions = instance.next_actions(path).expect("the path fits").len();
    (0..actions).map(|action| Indices([&path.0[..], &[action]].concat())).any(|longer| {
        let words = instance.words_on(&longer).expect("the path fits");
        phrase.is_among(&words[path.steps()]) || steps > 1 && can_follow(instance, &longer, phrase, steps - 1)
    })
}

/// The search computes a step's words from its own states, and this law from whole paths of the full model.
#[test]
fn law_an_event_is_judged_as_the_printed_runs_show_it() {
    let stories = [
        ("replication/1.1/general:start.records=1", "[hold A B, produce A, elect B, produce B, elect A, produce A]"),
        ("replication/4.4/general", "[produce A, crash A, produce B, start A, produce B, elect A]"),
        ("consumer/4.4/general", "[append A, append A, elect B unclean, append B, seek 0, commit, restart]"),
        ("compaction/4.4/general", "[append k, append k tombstone, read, append l, clean, tick, append l, clean]"),
        ("fencing/4.2/general", "[commit a, join b, deliver a commit, target b, commit b, leave b]"),
    ];
    let registry = Registry::shipped();
    play(5, |draw| {
        let (name, steps) = draw.in_turn(&stories);
        let written = fencepost_fixtures::yaml::from_str(steps).expect("YAML");
        let question = Question::parse(name).expect("a name");
        let (mut story, config) = Story::new(&written, question, Timing::Rest, &registry).expect("a story");
        let instance = config.instance.as_ref();
        let calm = story.play(instance, &Limits::default()).calm;
        let lines = shown_lines(instance, &calm.path);
        let mut random = draw.random();
        let step = random.choose(lines.len()).expect("the run has steps");
        let line = random.pick(&lines[step]);
        let last = steps.split(',').count();
        let first = 1 + random.choose(last).expect("the story has steps");
        let text = format!("{line} from step {first}");
        story.events =
            [Demand::Never, Demand::Happens].map(|demand| ExpectedEvent::new(demand, &text, last).expect(&text)).into();
        let phrase = story.events[0].phrase();
        assert_eq!(story.find_words(phrase, instance, &registry), Ok(()), "{text}");

        let has_event = |run: &Run| {
            let words = instance.words_on(&run.path).expect("the run fits");
            run.starts.get(first - 1).is_some_and(|start| words[*start..].iter().any(|lines| phrase.is_among(lines)))
        };
        let result = story.tell(instance, &Limits::default());
        let [never, happens] = [0, 1].map(|index| &result.events[index]);
        assert!(result.events.iter().all(|one| !matches!(one.outcome, EventOutcome::Undecided)), "{text}");
        assert!(never.counterexample().map_or(!has_event(&calm), has_event), "never {text}");
        match happens.counterexample() {
            Some(run) => assert!(!has_event(run), "happens {text}"),
            // A run at rest goes on with its periodic requests.
            None => assert!(has_event(&calm) || can_follow(instance, &calm.path, phrase, 4), "happens {text}"),
        }
    });
}
