//! The steps of a story, and what they do.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_model::testing::story::{Story, StoryResult, Timing, When, vocabularies};
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use indexmap::IndexSet;
use std::fmt::Write;

fn story(configuration: &str, steps: &str) -> Result<(Story, ResolvedConfig), String> {
    let written = fencepost_fixtures::yaml::from_str(steps).expect("YAML");
    Story::new(&written, Question::parse(configuration).expect("a name"), Timing::Rest, &Registry::shipped())
        .map_err(|error| error.to_string())
}

/// The names of the violated properties, and why a step cannot happen.
fn result(configuration: &str, steps: &str, timing: Timing) -> (Vec<&'static str>, Option<String>) {
    let (story, _) = story(configuration, steps).expect("a valid story");
    let (story, ResolvedConfig { instance, .. }) =
        story.with_timing(timing, &Registry::shipped()).expect("valid bounds");
    let StoryResult { played, impossible, limit, .. } = story.tell(instance.as_ref(), &Limits::default());
    let names = played.violations.keys().map(|index| instance.property_name(instance.properties()[*index].id));
    (names.collect(), impossible.or(limit).map(|one| one.text))
}

#[test]
fn a_race_needs_a_hold_or_any_timing() {
    let (kafka, steps) =
        ("replication/1.1/general:start.records=1", "produce A, elect B, produce B, elect A, produce A");
    let diverges = |steps: String, timing| result(kafka, &steps, timing).0.contains(&"follower-log-is-prefix");
    assert!(!diverges(format!("[{steps}]"), Timing::Rest));
    assert!(diverges(format!("[{steps}]"), Timing::Any));
    assert!(!diverges(format!("[{}]", steps.replace(',', ", settle,")), Timing::Any));
    assert!(diverges(format!("[hold A B, {steps}]"), Timing::Rest));
    assert!(!diverges(format!("[hold A B, release B A, {steps}]"), Timing::Rest));
}

#[test]
fn the_controller_replaces_a_leader_whether_or_not_the_story_says_so() {
    for steps in
        ["crash A", "crash A, elect B", "fence A, elect B", "shut_down A, elect B", "crash A, start A, elect B"]
    {
        let steps = format!("[produce A, {steps}, produce B]");
        assert_eq!(result("replication/fixed/general", &steps, Timing::Rest), (Vec::new(), None), "{steps}");
    }
    let returns = "[produce A, crash A, start A, elect B, elect A, produce A, elect B]";
    assert_eq!(result("replication/fixed/general", returns, Timing::Rest), (Vec::new(), None));
}

#[test]
fn convergence_is_judged_although_budgets_are_left() {
    for (configuration, steps, property) in [
        ("replication/fixed/general:chosen=3", "[produce A, elect B]", "replicas-catch-up"),
        ("fencing/fixed/general", "[target b, leave a]", "group-converges"),
    ] {
        let (story, ResolvedConfig { instance, .. }) = story(configuration, steps).expect("a valid story");
        let applied = story.play(instance.as_ref(), &Limits::default()).counted.applied;
        assert_eq!(applied >> instance.find_property(property).expect("a property") & 1, 1, "{steps}");
    }
}

#[test]
fn an_impossible_step_has_its_reason() {
    for (model, steps, reason) in [
        ("replication", "produce B", "B is not the leader"),
        ("replication", "hold B, elect B, produce B", "B has not applied the metadata"),
        ("replication", "fence B, elect B", "B is not in the ISR"),
        ("compaction", "append k, clean, clean", "the cleaner has no work"),
        ("fencing", "crash a, commit a", "member a has crashed"),
    ] {
        let text = result(&format!("{model}/fixed/general"), &format!("[{steps}]"), Timing::Rest).1.unwrap_or_default();
        assert!(text.contains(reason) && text.contains("can happen there"), "{steps}: {text}");
    }
}

#[test]
fn a_limit_is_named_as_one() {
    for (steps, reason) in [
        ("elect B, elect A, elect B, elect A, elect B, elect A, elect B", "leader epoch 6"),
        ("produce A, produce A, produce A, produce A, produce A", "Step 5 of the story, `produce A`, exceeds a limit"),
    ] {
        let text = result("replication/fixed/general", &format!("[{steps}]"), Timing::Rest).1.unwrap_or_default();
        assert!(text.contains(reason) && text.contains("says nothing about Kafka"), "{steps}: {text}");
    }
}

#[test]
fn a_mistyped_step_names_its_number_and_the_right_words() {
    for (steps, message) in [
        (
            "[produce A, write A]",
            "step 2, `write A`: this model has no such verb. It has hold, release, settle, produce",
        ),
        ("[{delete_records: 1}]", "If none fits, write a trace, which has more operations (docs/guide/stories.md)"),
        ("[{produce: A, produce: B}]", "a step has one verb"),
        ("[produce E]", "`E` does not fit. `produce` takes broker (A, B, C, D)"),
        ("[elect]", "`leader` is missing"),
        ("[produce A, release B]", "that is not held"),
        ("[hold crash, produce A]", "or a routine verb"),
        ("[hold A]", "has no event"),
    ] {
        let error = story("replication/fixed/general", steps).err().unwrap_or_default();
        assert!(error.contains(message), "{steps}: {error}");
    }
}

#[test]
fn a_model_without_stories_names_the_route_that_works() {
    for (model, route) in [("classic", "serve --group"), ("tiering", "write a trace")] {
        let error = story(&format!("{model}/fixed/general"), "[commit a]").err().unwrap_or_default();
        assert!(error.contains(route) && error.ends_with("(docs/guide/stories.md)"), "{error}");
    }
}

#[test]
fn every_step_of_a_model_reads_back_as_itself() {
    let registry = Registry::shipped();
    for (model, vocabulary) in vocabularies() {
        let (mut moves, mut bounds) = (IndexSet::new(), IndexSet::new());
        let own = registry.instances().filter(|one| one.name().starts_with(&format!("{model}/")));
        for instance in own.filter(|one| bounds.insert(one.name().rsplit('/').next())) {
            let path = instance.random_path(1, 0, 25);
            moves
                .extend((1..=path.0.len()).flat_map(|length| instance.next_moves(&Indices(path.0[..length].to_vec()))));
        }
        assert!(moves.len() > vocabulary.verbs.len());
        for one in moves {
            let text = format!("- {}", vocabulary.written(&one));
            let steps = vocabulary.steps(&fencepost_fixtures::yaml::from_str(&text).expect("YAML")).expect(&text);
            assert!(
                steps[0].event().is_some_and(|event| event.fits(&one) && event.arguments.len() == one.arguments.len()),
                "{text}"
            );
            assert!(!one.is_routine || vocabulary.verbs[one.verb].when != When::Never, "{text}");
        }
    }
}

/// `FENCEPOST_BLESS=1` writes the table.
#[test]
fn the_manual_has_the_table_of_verbs() {
    let mut table = String::new();
    for (model, vocabulary) in vocabularies() {
        let _ = writeln!(table, "\n### Verbs of {model}\n");
        for (name, verb) in &vocabulary.verbs {
            let takes = verb.takes.iter().map(|(name, words)| {
                let mark = if words.is_required { "" } else { "?" };
                match (&words.default, words.text.as_str()) {
                    (Some(default), text) => format!("`{name}`: **{default}**{}", &text[default.len()..]),
                    // The page says once how brokers and members are named.
                    (None, "A, B, C, D" | "A, B, C" | "a, b, c") => format!("`{name}`{mark}"),
                    (None, text) => format!("`{name}`{mark}: {text}"),
                }
            });
            let takes = takes.collect::<Vec<_>>().join("; ");
            let takes = if takes.is_empty() { takes } else { format!(" ({takes})") };
            let routine = match verb.when {
                When::Never => "",
                When::Routine => ", *routine*",
                When::Unnamed => ", *routine unless named*",
                When::Last => ", *routine at the end*",
            };
            let _ = writeln!(table, "- `{name}`{takes}{routine}: {}", verb.does);
        }
    }
    let page = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/stories.md");
    // A package of this crate alone has no manual.
    let Ok(text) = std::fs::read_to_string(page) else { return };
    let (before, stored) = text.split_at(text.find("\n### Verbs of ").unwrap_or(text.len()));
    if std::env::var_os("FENCEPOST_BLESS").is_some() {
        return std::fs::write(page, format!("{before}{table}")).expect("the page is writable");
    }
    assert_eq!(stored, table);
}
