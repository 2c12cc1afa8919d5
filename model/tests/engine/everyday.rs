//! A law about the models of old releases: an everyday story passes on each, or stops at a limit of the model.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use fencepost_registry::release::Release;
use serde_json::{Value, json};

use crate::program::Folder;
use crate::seeded::sample;

/// Each release at which a model can change.
fn releases() -> BTreeSet<KafkaRelease> {
    let of_bugs = Bug::past().flat_map(|bug| bug.fixed_in.iter().copied().chain([bug.since]));
    let of_changes = release_table().changes.iter().flat_map(|change| change.first_releases().into_iter());
    KafkaRelease::lines().chain(of_bugs).chain(of_changes).collect()
}

fn require_the_law(releases: &BTreeSet<KafkaRelease>) {
    let all: BTreeMap<String, BTreeMap<String, Value>> =
        fencepost_fixtures::yaml::from_str(include_str!("everyday.yaml")).expect("valid stories");
    let (folder, mut count) = (Folder::new(), 0);
    for (model, stories) in &all {
        for release in releases.iter().filter(|release| Release::of(model, &release.to_string()).is_some()) {
            for (name, story) in stories {
                let mut tickets = story["except"].as_array().into_iter().flatten();
                if tickets.any(|id| release.bugs().any(|bug| *id == bug.name)) {
                    continue;
                }
                let set = story.get("set").cloned().unwrap_or_else(|| json!({}));
                let file = json!({"configuration": format!("{model}/{release}"), "set": set, "steps": story["steps"]});
                let path = folder.0.path().join(format!("{model}-{name}@{release}.yaml"));
                std::fs::write(path, file.to_string()).expect("written");
                count += 1;
            }
        }
    }
    // The limit is far above every story's size. It shortens the searches with other timings.
    let (_, text) = folder.run("check . --state-limit 600 --json r.json");
    assert!(folder.0.path().join("r.json").exists(), "{text}");
    let (mut file, mut passed, mut wrong) = (String::new(), 0, Vec::new());
    for verdict in folder.report()["verdicts"].as_array().expect("a list") {
        let story = &verdict["story"];
        file = verdict["file"].as_str().map_or(file, str::to_owned);
        if verdict["path"].is_string() {
            wrong.push(format!("{file} violates {}, because of {}", verdict["name"], verdict["kafka_bug"]));
        } else if story["limit"].is_null() && verdict["as_expected"] != true {
            wrong.push(format!("{file}: {}", verdict["differences"]));
        }
        passed += usize::from(story.is_object() && story["limit"].is_null());
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    // Calling everything a limit would keep the law, and test nothing.
    assert!(10 * passed > 9 * count, "only {passed} of {count} stories were told to their end");
}

#[test]
fn an_everyday_story_passes_on_a_sample_of_releases() {
    require_the_law(&["2.2", "3.2", "latest"].map(|name| KafkaRelease::named(name).expect("a release")).into());
}

#[test]
#[ignore = "runs in the release pass"]
fn an_everyday_story_passes_on_every_release() {
    let all = releases();
    require_the_law(&sample(all.iter().copied(), all.len() / 6).into_iter().collect());
}
