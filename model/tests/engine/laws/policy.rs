//! The laws of the policy: all spellings of a question agree, `check` agrees with a hunt, and no known harm passes.

use std::collections::BTreeSet;
use std::fs;

use fencepost_bugs::{Bug, Cost, Status};
use fencepost_engine::keys::text;
use fencepost_model::testing::cause::{Diagnoser, Repair};
use fencepost_model::testing::embedded::{MODELS, Model, records};
use fencepost_model::testing::hunt::Stored;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use serde_json::Value;

use crate::program::Folder;
use crate::seeded::{Draw, play};

const CHECK: &str = "--state-limit 20000 --threads 1 --json r.json";
const HUNT: &str = "--effort 0.05 --threads 1 --json r.json";

/// A release with one rule that we know, and the bounds of a stored counterexample of its model.
struct Drawn {
    design: String,
    rule: (String, String),
    bounds: String,
}

fn drawn(draw: Draw, registry: &Registry) -> Drawn {
    let mut random = draw.random();
    let model = *draw.in_turn(&["gaps", "tiering", "controller", "classic", "compaction", "consumer", "fencing"]);
    let fixes = Bug::modelled_findings().filter(|bug| bug.protocol == model).filter_map(|bug| bug.rule);
    let costs = Cost::all().iter().filter(|cost| cost.model == model).filter_map(|cost| cost.rule.split_once('='));
    let rules: Vec<_> = fixes.chain(costs).collect();
    let (key, value) = *random.pick(&rules);
    let stored = Stored::all(registry, model);
    let origin = &random.pick(&stored).origin;
    let keys = origin.bounds.iter().map(|(key, value)| format!("{key}={value}"));
    let bounds: Vec<_> = [origin.parts().bounds.to_owned()].into_iter().chain(keys).collect();
    Drawn { design: format!("{model}/kafka-4.4"), rule: (key.to_owned(), value.to_owned()), bounds: bounds.join(":") }
}

/// The exit code, and each verdict without the figures that depend on the run or the spelling.
fn result(folder: &Folder, arguments: &str) -> (i32, Vec<Value>) {
    let (code, _) = folder.run(arguments);
    let report = folder.report();
    let fields = ["configuration", "property", "found", "as_expected", "cause", "change", "path"];
    let verdicts = report["verdicts"].as_array().into_iter().flatten();
    (code, verdicts.map(|verdict| fields.iter().map(|field| verdict[field].clone()).collect()).collect())
}

#[test]
fn each_spelling_of_a_question_has_the_same_exit_code_and_verdicts() {
    let registry = Registry::shipped();
    play(2, |draw| {
        let Drawn { design, rule: (key, value), bounds } = drawn(draw, &registry);
        let is_unconditional = draw.random().choose(2) == Some(0);
        let (flag, suffix, line) = if is_unconditional {
            ("--unconditional", ":unconditional=true", "unconditional: true\n")
        } else {
            ("", "", "")
        };
        let name = format!("{design}/{bounds}");
        let folder = Folder::new();
        let file = format!("configuration: {name}\nrules: {{{key}: {value}}}\n{line}");
        fs::write(folder.0.path().join("q.yaml"), file).expect("written");
        let flags = format!("--rule {key}={value} {flag}");

        let check = |spelling: &str| result(&folder, &format!("check {spelling} {CHECK}"));
        let of_file = check("q.yaml");
        assert_eq!(check(&format!("{name} {flags}")), of_file, "{name} {flags}");
        assert_eq!(check(&format!("{name}:rule.{key}={value}{suffix}")), of_file, "{name} {flags}");

        // A hunt takes no bounds in a name, and takes a file's settings as pins.
        let file = format!("configuration: {design}/general\nrules: {{{key}: {value}}}\n{line}");
        fs::write(folder.0.path().join("q.yaml"), file).expect("written");
        let hunt = |spelling: &str| result(&folder, &format!("hunt {spelling} {HUNT}"));
        assert_eq!(hunt(&format!("{design} {flags}")), hunt("q.yaml"), "{design} {flags}");
    });
}

#[test]
fn check_finds_no_added_harm_in_bounds_that_a_passing_hunt_has_covered() {
    let registry = Registry::shipped();
    let mut checked = 0;
    play(2, |draw| {
        let Drawn { design, rule: (key, value), .. } = drawn(draw, &registry);
        let folder = Folder::new();
        if folder.run(&format!("hunt {design} --rule {key}={value} --effort 0.2 --threads 1 --json r.json")).0 != 0 {
            return;
        }
        let report = folder.report();
        let covered = report["coverage"]["equal_events"]["configurations"].as_array().expect("a list");
        let mut random = draw.random();
        for _ in 0..covered.len().min(4) {
            let name = random.pick(covered).as_str().expect("a name");
            let (code, printed) = folder.run(&format!("check {name} --state-limit 200000 --threads 1"));
            assert_ne!(code, 1, "{name}\n{printed}");
            checked += 1;
        }
    });
    println!("checked {checked} configurations");
}

/// The finding whose fix also removes this one from the fixed variant. The change that causes the harm then undoes both.
fn covering(finding: &Bug, registry: &Registry) -> Option<&'static Bug> {
    let own = Question::parse(finding.configuration).ok()?;
    let instance = registry.configure(&own).ok()?.instance;
    let script = instance.script(&finding.path.parse().ok()?);
    let property = instance.find_property(finding.properties[0]).ok()?;
    let fails_without = |fixes: &[&Bug]| {
        let base = Name { variant: "fixed", ..own.parts() }.to_string();
        let rules = fixes.iter().map(|fix| (fix.name.to_owned(), "undone".to_owned())).collect();
        Diagnoser::quick(registry).case(Question { base, rules, ..own.clone() }, property, &script).is_some()
    };
    if fails_without(&[finding]) {
        return None;
    }
    Bug::modelled_findings().find(|other| other.protocol == finding.protocol && fails_without(&[finding, other]))
}

/// The arguments of `hunt` for each change whose harm the catalogue, `costs.yaml` or a stored path records.
fn harmful_changes(registry: &Registry) -> Vec<String> {
    let mut all = BTreeSet::new();
    for cost in Cost::all() {
        all.insert(format!("{}/latest --rule {}", cost.model, cost.rule));
    }
    for bug in Bug::all().filter(|bug| MODELS.iter().any(|model| model.name() == bug.protocol)) {
        let rules = |design: &str| {
            let question = Question::parse(&format!("{}/{design}/general", bug.protocol)).expect("a name");
            registry.configure(&question).expect("a configuration").rules
        };
        let has = |design, (key, value): (&str, &str)| {
            rules(design).iter().any(|rule| rule.name == key && text(&rule.value) == value)
        };
        match (bug.status, bug.rule) {
            (Status::Past, _) if Repair::of(bug).is_some() => {
                // A later design can make a bug harmless, so it returns to the design of its stored path.
                let stored = records(Model::named(bug.protocol).expect("a model"));
                let origin = stored.iter().find(|path| path.about == bug.name).map(|path| &path.configuration);
                let usual = if bug.fixed_in.is_empty() { "fixed" } else { "latest" };
                let design = origin.map_or(usual, |name| Name::of(name).variant);
                all.insert(format!("{}/{design} --rule {}=undone", bug.protocol, bug.name));
            }
            // No design has an unsafe fix, so no change can undo it.
            (Status::Finding, Some(fix)) if has("fixed", fix) => {
                let others = covering(bug, registry).map_or_default(|other| format!(" --rule {}=undone", other.name));
                all.insert(format!("{}/fixed --rule {}=undone{others}", bug.protocol, bug.name));
            }
            (Status::Limit, Some(fix @ (key, _))) if has("fixed", fix) && !has("latest", fix) => {
                let kafka = rules("latest").into_iter().find(|rule| rule.name == key).expect("the model has the rule");
                all.insert(format!("{}/fixed --rule {key}={}", bug.protocol, text(&kafka.value)));
            }
            _ => {}
        }
    }
    for model in MODELS {
        for stored in Stored::all(registry, model.name()).iter().filter(|stored| !stored.is_boundary) {
            let parts = stored.origin.parts();
            let design = format!("{}/{}", model.name(), parts.variant);
            if let Some(mutant) = parts.mutant.filter(|mutant| *mutant == stored.about) {
                all.insert(format!("{design}+{mutant}"));
            } else if let Some((key, _)) = stored.about.split_once('=') {
                // The path's own variant can have the rule already.
                let is_change = stored.config.changed_rules.iter().any(|(own, _)| own == key);
                let design = if is_change { design } else { format!("{}/fixed", model.name()) };
                let others = stored.config.changed_rules.iter().filter(|(own, _)| own != key && is_change);
                let others: String = others.flat_map(|(key, value)| [" --rule ", key, "=", value]).collect();
                all.insert(format!("{design} --rule {}{others}", stored.about));
            }
        }
    }
    all.into_iter().collect()
}

#[test]
fn each_recorded_harm_fails_the_review_of_its_change() {
    let changes = harmful_changes(&Registry::shipped());
    println!("{} changes:\n{}", changes.len(), changes.join("\n"));
    play(4, |draw| {
        let change = draw.item(&changes);
        let folder = Folder::new();
        let (code, printed) = folder.run(&format!("hunt {change} --until new {HUNT}"));
        let report = folder.report();
        let list = |key: &str| report[key].as_array().cloned().unwrap_or_default();
        let is_added = list("verdicts").iter().any(|one| one["change"] == "added") || !list("costs").is_empty();
        assert!(code == 1 && is_added, "{change} exits with {code}\n{printed}");
    });
}
