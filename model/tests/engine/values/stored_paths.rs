//! The paths that a hunt replays before it searches.

use super::{hunted, with_effort};
use fencepost_engine::keys::{About, text};
use fencepost_engine::simulate::Random;
use fencepost_model::testing::cause::Diagnoser;
use fencepost_model::testing::embedded::MODELS;
use fencepost_model::testing::hunt::{Boundary, Change, Options, Stored, enlarged, idle};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

/// The keys that count brokers, members, partitions or their like.
const SIZES: [&str; 6] = ["brokers", "members", "partitions", "other_partitions", "keys", "producers"];
/// A further replica takes part in most steps, so each path is tried with one.
const REPLICAS: &str = "replicas";
/// Besides Kafka's settings and the initial state, these keys change what happens. A larger value does not only allow more.
const NO_BOUNDS: [&str; 9] =
    ["outside", "uploaded", "flushed", "batch", "protocol", "other", "patience", "idle_at", "rebalances"];

fn raised(key: &About) -> Option<(String, String)> {
    let numbers: Option<Vec<u8>> = text(&key.value).split(',').map(|part| part.parse().ok()).collect();
    let parts: Vec<_> = numbers?.iter().map(|number| number.saturating_add(1).to_string()).collect();
    let is_bound = key.kafka_name.is_none() && !key.name.starts_with("start.") && !NO_BOUNDS.contains(&&*key.name);
    (is_bound || key.name == REPLICAS).then(|| (key.name.clone(), parts.join(",")))
}

/// Raises all sizes of each path at once, and a random sample of its bounds one by one.
#[test]
fn a_stored_counterexample_still_fails_in_larger_bounds() {
    let registry = Registry::shipped();
    let (mut random, mut tried, mut lost) = (Random::new(0, 0), 0, Vec::new());
    let paths = MODELS.iter().flat_map(|model| Stored::all(&registry, model.name()));
    for stored in paths.filter(|stored| !stored.is_boundary) {
        let small =
            stored.case(&Diagnoser::quick(&registry), stored.origin.clone()).expect("it fails in its own bounds");
        let raises = stored.config.bounds.iter().filter_map(raised);
        let sizes = raises.clone().filter(|(key, _)| SIZES.contains(&&**key)).collect();
        for pins in
            raises.filter(|(key, _)| key == REPLICAS || random.choose(8) == Some(0)).map(|pin| vec![pin]).chain([sizes])
        {
            let diagnoser =
                Diagnoser { pinned: pins.iter().map(|(key, _)| key.clone()).collect(), ..Diagnoser::quick(&registry) };
            let with = |more: &[_]| Question {
                bounds: [&stored.origin.bounds[..], &pins, more].concat(),
                ..stored.origin.clone()
            };
            let Ok(large) = registry.configure(&with(&[])) else { continue };
            let questions = [with(&idle(&stored.config, &large.compared()).unwrap_or_default().0), with(&[])];
            tried += 1;
            if !questions.iter().any(|question| stored.case(&diagnoser, question.clone()).is_some())
                && !questions.iter().any(|question| enlarged(&diagnoser, &small, question).is_some())
            {
                lost.push(format!("{} with {}", stored.about, Change(pins).text()));
            }
        }
    }
    assert!(tried > 500, "only {tried} questions were valid");
    assert_eq!(lost, [""; 0]);
}

#[test]
fn a_design_that_a_stored_path_turns_red_stays_red_under_larger_pins() {
    let registry = Registry::shipped();
    for (design, pins) in [
        ("fencing/fixed/general:rule.commit_check=assignment-epoch", "members=3:partitions=3"),
        ("fencing/fixed/general:rule.commit_check=strict", "members=3:partitions=4:fail_overs=1"),
        ("fencing/fixed/general:rule.release=4.0", "members=3:crashes=1"),
        ("classic/fixed/general:rule.stable_fetch=false", "members=3:partitions=2"),
        ("replication/fixed/general:rule.moved_epoch=lost", "brokers=3:fences=2"),
        ("consumer/fixed/general:rule.late_fetch=by-offset", "brokers=3:appends=3,3,3"),
        ("compaction/fixed/general:rule.emptied_marker=forgets-epoch", "keys=3:retention=3"),
        ("gaps/fixed/general:rule.clamps_watermark=false", "brokers=4:writes=3"),
        ("tiering/fixed/general:rule.skips_empty_tier=false", "brokers=3:writes=3"),
        ("controller/fixed/general:rule.deletion_updates_index=false", "brokers=5:replicas=4"),
    ] {
        let pins = Change::try_from(pins.to_owned()).expect("a change").0;
        for bounds in [Vec::new(), pins] {
            let options = Options { until: Some("new".to_owned()), ..with_effort(0.05) };
            let question = Question { bounds: bounds.clone(), ..Question::parse(design).expect("a name") };
            let entries = hunted(&registry, &question, options).entries;
            let red = entries.iter().find(|one| one.is_new() && one.entry.is_stored);
            let config = &red.unwrap_or_else(|| panic!("{design} passes with {bounds:?}")).entry.case.config;
            for (key, value) in &bounds {
                assert_eq!(config.bound(key).as_ref().map(text).as_ref(), Some(value), "{design}");
            }
        }
    }
}

/// A path that stops earlier or goes further has met other offsets or epochs than those that it was stored for.
#[test]
fn the_model_takes_exactly_the_steps_of_each_boundary_and_violates_nothing() {
    let registry = Registry::shipped();
    for boundary in MODELS.iter().flat_map(|model| Boundary::all(model.name())) {
        let Boundary { about, configuration, property, steps, .. } = &boundary;
        let config = registry.configure(&Question::parse(configuration).expect("a name")).expect("valid");
        let property = config.instance.find_property(property).expect("a property");
        let path = boundary.path(&config.compared()).filter(|path| path.steps() == steps.len());
        let path = path.unwrap_or_else(|| panic!("`{about}` no longer applies; see model/data/hunt/README.md"));
        let model = &config.instance;
        assert_eq!(model.follow(&model.script(&path), property), None, "{about}");
    }
}
