//! The review of each fix that Kafka has shipped credits that fix, blames it for no older bug, and fits one screen.

use std::fmt::Write;

use fencepost_bugs::{Bug, KafkaRelease, Status};
use fencepost_engine::keys::text;
use fencepost_model::testing::bugs::{Presence, model_shows};
use fencepost_model::testing::cause::Repair;
use fencepost_model::testing::hunt::{Plan, Stored};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use serde_json::Value;

use crate::program::Folder;
use crate::seeded::play;

const MOST_LINES: usize = 40;

/// The arguments of `hunt` that review a fix.
struct Review {
    bug: &'static Bug,
    arguments: String,
    /// The release before the fix. If the model lacks that, the review undoes the fix in the latest one.
    release: Option<KafkaRelease>,
}

/// The last release with the bug: the one before the fix in its branch, or else the last line before it.
fn release_before(bug: &Bug) -> Option<KafkaRelease> {
    let fixed = *bug.fixed_in.last()?;
    let patches = (0..4).filter_map(|patch| KafkaRelease::named(&format!("{}.{patch}", fixed.minor())));
    let releases = KafkaRelease::lines().chain(patches);
    releases.filter(|release| *release < fixed && bug.is_played_in(*release) && bug.is_modelled_in(*release)).max()
}

/// The flags for the events on the bug's stored path that a hunt otherwise leaves off.
fn events(bug: &Bug, registry: &Registry) -> String {
    let general = Question::parse(&format!("{}/fixed/general", bug.protocol)).expect("a name");
    let general = registry.compared(&general).expect("a configuration");
    let stored = Stored::all(registry, bug.protocol);
    let Some(path) = stored.iter().find(|path| path.about == bug.name) else { return String::new() };
    let mut flags = String::new();
    for key in Plan::stored(bug.protocol).expect("a plan").off.keys() {
        if let Some(value) = path.config.bound(key).filter(|value| general.bound(key).as_ref() != Some(value)) {
            let _ = write!(flags, " --set {key}={}", text(&value));
        }
    }
    flags
}

fn has(release: KafkaRelease, bug: &Bug) -> bool {
    match bug.status {
        Status::Past => bug.is_played_in(release),
        Status::Finding if matches!(Presence::recorded(bug, release), Presence::Present(_)) => true,
        Status::Finding | Status::Limit => model_shows(bug.name, release),
    }
}

fn reviews(registry: &Registry) -> Vec<Review> {
    let mut all = Vec::new();
    for bug in Bug::past().filter(|bug| !bug.fixed_in.is_empty() && Repair::of(bug).is_some()) {
        let has_bug = |release: &KafkaRelease| {
            let name = format!("{}/{release}/general:rule.{}=applied", bug.protocol, bug.name);
            let config = registry.configure(&Question::parse(&name).expect("a name"));
            config.is_ok_and(|config| !config.changed_rules.is_empty())
        };
        let release = release_before(bug).filter(has_bug);
        let change = match release {
            Some(release) => format!("{release} --rule {}=applied", bug.name),
            None => format!("latest --rule {}=undone", bug.name),
        };
        all.push(Review { bug, arguments: format!("{}/{change}{}", bug.protocol, events(bug, registry)), release });
    }
    all
}

/// The rows of the report's table, each as its verdict and the names in it.
fn rows(report: &Value) -> Vec<(&str, Vec<&str>)> {
    let rows = report["table"].as_array().expect("a table").iter().skip(1);
    rows.map(|row| (row[0].as_str().expect("a word"), row[1].as_str().expect("names").split(", ").collect())).collect()
}

/// What is wrong with the review.
fn faults(review: &Review, effort: &str) -> Vec<String> {
    let folder = Folder::new();
    let command = format!("hunt {} --effort {effort} --threads 1 --json r.json", review.arguments);
    let output = folder.shell(&format!("fencepost-model {command}")).output().expect("it starts");
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    println!("$ fencepost-model {command}\n{text}");
    let report = folder.report();
    let rows = rows(&report);
    let named = |word| rows.iter().filter(move |(own, _)| *own == word).flat_map(|(_, names)| names.iter().copied());

    let mut faults = Vec::new();
    let wanted = if review.release.is_some() { "fixed" } else { "introduced" };
    if !named(wanted).any(|name| name == review.bug.name) {
        faults.push(format!("{} is not called {wanted}", review.bug.name));
    }
    let release = review.release.unwrap_or_else(KafkaRelease::latest);
    for bug in Bug::all().filter(|bug| has(release, bug) && named("introduced").any(|name| name == bug.name)) {
        faults.push(format!("{} is called introduced, but {release} has it", bug.name));
    }
    if text.lines().count() > MOST_LINES {
        faults.push(format!("the report has {} lines", text.lines().count()));
    }
    for line in text.lines().filter_map(|line| line.strip_prefix("    fencepost-model ")) {
        let (code, shown) = Folder::new().run(line);
        if code != 0 || !line.contains(" --run ") && line.starts_with("show") {
            faults.push(format!("`{line}` is long, or exits with {code}: {shown}"));
        }
    }
    faults.iter().map(|fault| format!("{}: {fault}", review.arguments)).collect()
}

#[test]
fn the_review_of_a_shipped_fix_credits_it_and_blames_it_for_no_older_bug() {
    let reviews = reviews(&Registry::shipped());
    println!("{} fixes", reviews.len());
    // The whole benchmark sets this to 5.
    let effort = std::env::var("LAW_EFFORT").unwrap_or_else(|_| "0.3".to_owned());
    play(1, |draw| assert_eq!(faults(draw.item(&reviews), &effort), Vec::<String>::new()));
}
