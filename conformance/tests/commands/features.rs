//! A target receives only what its features allow, and the report says which features it has declared.

use std::collections::BTreeSet;

use fencepost_conformance::implementation::{Implementation, replay_document};
use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::target::{
    Action, Decision, Fault, Feature, Hello, Input, Question, Ready, Reply, Reset, Settings, Target,
};
use fencepost_conformance::testing::Reference;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use fencepost_fixtures::trace::Vocabulary;
use fencepost_fixtures::{Protocol, corpus, schema};
use serde_json::{Value, json};

use crate::reference_driver;
use crate::sandbox::{PASSING, Sandbox};

/// The features of the first drivers end with this one.
const LAST_OF_THE_FIRST_FEATURES: Feature = Feature::RequestTimeouts;
/// What a driver with those features knows. Each line has a protocol, a key, and the keys that can be below that key.
/// Add a key only if the schemas of release 0.1.5 allow it in a trace of format version 0.
const KNOWN_KEYS: &str = include_str!("../data/keys_of_the_first_drivers.txt");

#[test]
fn the_report_has_everything_that_hello_declares() {
    let declared = json!({ "features": Feature::ALL, "unseen": ["segments", "cleaner"] });
    let (sandbox, target) = (Sandbox::new(), reference_driver::target("kafka-4.4", &declared));
    for command in [format!("replay {PASSING}"), "test my-trace.yaml --saved-only --compatible-with 4.4".to_owned()] {
        sandbox.run(&format!("fencepost-conformance {command} {target} --json r.json"), 0);
        let report: Value = serde_json::from_str(&sandbox.read("r.json")).unwrap();
        for key in ["features", "unseen"] {
            assert_eq!(report["target"][key], declared[key], "{command}");
        }
    }
}

/// The reference, and the inputs that it has received.
#[derive(Default)]
struct Watched(Reference, Vec<Value>);

struct Watcher<'a, V: Vocabulary>(Box<dyn Target<V> + 'a>, &'a mut Vec<Value>);

impl<V: Vocabulary> Target<V> for Watcher<'_, V> {
    fn hello(&mut self) -> Result<Hello, Fault> {
        self.0.hello()
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault> {
        self.1.push(json!({ "configure": reset.configure }));
        self.0.reset(reset)
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        match input.action {
            Action::Setup(operation) => self.1.push(json!({ "do": operation })),
            Action::Operation(operation) => self.1.push(json!({ "do": operation })),
            Action::Observe => {}
        }
        self.0.step(input)
    }

    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        self.1.push(json!({ "given": question.given, "call": question.call }));
        self.0.call(question)
    }
}

macro_rules! watch {
    ($($protocol:ident $method:ident),*) => {$(
        fn $method(&mut self) -> Option<Box<dyn Target<$protocol> + '_>> {
            Some(Box::new(Watcher(self.0.$method()?, &mut self.1)))
        }
    )*};
}

impl Implementation for Watched {
    fn hello(&mut self) -> Result<Hello, Fault> {
        self.0.hello()
    }

    watch!(Fencing fencing, Compaction compaction, Replication replication, Consumer consumer);
}

/// Collects each key of the format in `value`, with the nearest such key above it. Other keys are names.
fn collect(value: &Value, above: &str, is_key: &dyn Fn(&str) -> bool, found: &mut BTreeSet<(String, String)>) {
    for item in value.as_array().into_iter().flatten() {
        collect(item, above, is_key, found);
    }
    for (key, part) in value.as_object().into_iter().flatten() {
        let is_name = !is_key(key);
        found.extend((!is_name).then(|| (above.to_owned(), key.clone())));
        collect(part, if is_name { above } else { key }, is_key, found);
    }
}

/// A driver may reject a key that it does not know, so each key that is newer than a driver needs a newer feature.
#[test]
fn a_target_with_the_first_features_receives_no_newer_key() {
    let mut hello = Reference::default().hello().unwrap();
    hello.features.retain(|feature| *feature <= LAST_OF_THE_FIRST_FEATURES);
    let mut unknown = Vec::new();
    for protocol in Protocol::ALL {
        let schema = schema::text(protocol);
        let keys: BTreeSet<_> =
            schema.lines().filter_map(|line| line.strip_suffix("\": {")?.split('"').nth(1)).collect();
        let lines = KNOWN_KEYS.lines().filter_map(|line| line.strip_prefix(protocol.name())?.trim().split_once(": "));
        let known = lines.flat_map(|(above, keys)| keys.split(' ').map(|key| (above.to_owned(), key.to_owned())));
        let mut known: BTreeSet<_> = known.collect();
        for fixture in corpus::read_where(|id| id.starts_with(protocol.name())) {
            let (trace, mut target, mut found) = (fixture.unwrap().document, Watched::default(), BTreeSet::new());
            let header = trace.header();
            let settings = Settings::of(&header.design);
            let verdict = replay_document(&trace, &hello, &mut target, settings).verdict;
            assert!(matches!(verdict, Verdict::Passed | Verdict::Inconclusive(_)), "{}: {verdict:?}", header.id);
            collect(&Value::Array(target.1), "command", &|key| keys.contains(key), &mut found);
            for (above, key) in found.into_iter().filter(|pair| known.insert(pair.clone())) {
                unknown.push(format!("{protocol} {above}: {key} ({})", header.id));
            }
        }
    }
    assert!(unknown.is_empty(), "these keys need a feature:\n{}", unknown.join("\n"));
}
