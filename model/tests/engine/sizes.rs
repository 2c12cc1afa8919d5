//! A bug's name with the user's own bounds, and large questions beside small ones. The random choices are seeded.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use fencepost_bugs::Bug;
use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, Progress, StopReason};
use fencepost_engine::simulate::Random;
use fencepost_model::testing::check::Options;
use fencepost_model::testing::check::Watcher;
use fencepost_model::testing::check::{Item, execute};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use serde_json::{Value, json};

use crate::program::Folder;
use crate::questions::expect;
use crate::seeded::seed;

const KIPS: [&str; 5] = ["KIP-101", "KIP-279", "KIP-320", "KIP-534", "KIP-1251"];

/// The cells of each row of a KIP's tables, without their footnotes.
fn cells(text: &str) -> Vec<Vec<&str>> {
    let table = text.lines().skip_while(|line| !line.contains("  before KIP-")).skip(1);
    let rows = table.take_while(|line| !line.is_empty());
    rows.map(|row| row.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).skip(1).collect()).collect()
}

/// One or two flags that set bounds of the bug's configurations. Returns `None` if it has none.
fn random_bounds(name: &str, random: &mut Random, registry: &Registry) -> Option<String> {
    let (code, listed) = Folder::new().run(&format!("check --list {name} 2>/dev/null"));
    let names: Vec<_> = listed.lines().filter_map(|line| line.split_whitespace().nth(1)).collect();
    let configuration = names.iter().find(|word| code == 0 && word.contains('/'))?;
    let keys = registry.configure(&Question::parse(configuration).expect("a name")).expect("a configuration").bounds;
    let mut flags = String::new();
    for _ in 0..*random.pick(&[1, 1, 2]) {
        // The keys that are on decide more than the many that are off.
        let is_on = *random.pick(&[true, true, false]);
        let chosen: Vec<_> = keys.iter().filter(|key| !is_on || key.value.as_u64().is_some_and(|it| it > 0)).collect();
        let key = random.pick(&chosen);
        let value = match (&key.value, key.schema()["enum"].as_array()) {
            (_, Some(values)) => random.pick(values).clone(),
            (Value::Bool(value), _) => json!(!value),
            (value, _) => json!(random.choose(usize::try_from(value.as_u64().unwrap_or(0)).expect("small") + 2)),
        };
        flags.extend([" --set '", &key.name, "=", &text(&value), "'"]);
    }
    Some(flags)
}

fn assert_no_panic(names: &[String], seed: u64, count: u64, states: u64) {
    let registry = Registry::shipped();
    for number in 0..count {
        let mut random = Random::new(seed, number);
        let name = random.pick(names);
        let Some(flags) = random_bounds(name, &mut random, &registry) else { continue };
        let (code, text) = Folder::new().run(&format!("check {name}{flags} --state-limit {states} --threads 1"));
        assert!(code <= 4 && !text.contains("panicked"), "check {name}{flags}\n{text}");
    }
}

#[test]
fn bounds_that_equal_a_row_of_the_matrix_still_need_to_show_the_bug() {
    expect(&Folder::new(), "check KIP-279 --set start.records=0", 2, &["with KIP-279", "do not test its fix"]);
}

#[test]
fn no_bound_on_a_kip_panics() {
    assert_no_panic(&KIPS.map(str::to_owned), 0, 8, 300);
}

#[test]
#[ignore = "runs in the release pass"]
fn no_bound_on_any_bug_panics() {
    let bugs: Vec<_> = Bug::past().map(|bug| bug.name.replace(' ', "-")).collect();
    assert_no_panic(&KIPS.map(str::to_owned), seed(), 8, 30_000);
    assert_no_panic(&bugs, seed(), 20, 30_000);
}

/// Returns false if a limit has ended the full search.
fn assert_brief_equals_full(question: &str) -> bool {
    let run = |flags: &str| Folder::new().run(&format!("check {question} {flags} --threads 1 2>/dev/null"));
    let (full_code, full) = run("--verbose --state-limit 400000");
    if full_code != 4 {
        let (code, brief) = run("");
        assert_eq!((code, cells(&brief)), (full_code, cells(&full)), "{question}\n{brief}\n{full}");
    }
    full_code != 4 && !cells(&full).is_empty()
}

#[test]
fn a_brief_table_has_the_cells_and_the_exit_code_of_the_full_search() {
    for question in ["KIP-1251 --set targets=1", "KIP-279 --set start.records=2", "KIP-1251 --set commits=0"] {
        assert!(assert_brief_equals_full(question), "{question}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_brief_table_equals_the_full_search_on_random_bounds() {
    let registry = Registry::shipped();
    // About half of the draws are invalid or too large.
    let compared = (0..40).filter(|number| {
        let mut random = Random::new(seed(), *number);
        let kip = random.pick(&KIPS);
        assert_brief_equals_full(&format!("{kip}{}", random_bounds(kip, &mut random, &registry).expect("a KIP")))
    });
    assert_eq!(compared.take(3).count(), 3);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_column_ends_when_all_its_rows_have_failed() {
    let thousands = |flags: &str| {
        let text = expect(&Folder::new(), &format!("check KIP-279 --set start.records=2 {flags}"), 0, &[]);
        let count = text.split_once("k states)").and_then(|(before, _)| before.rsplit_once('('));
        count.and_then(|(_, count)| count.parse::<u64>().ok()).expect("a count")
    };
    // That flag asks for every property, and adds no configuration to a table with changed bounds.
    assert!(thousands("") < thousands("--alternatives"));
}

#[test]
fn a_cell_has_a_length_only_if_it_is_the_shortest() {
    let shortest = [["12", "17", ""], ["11", "13", ""], ["11", "14", "19"]].concat();
    let text = expect(&Folder::new(), "check KIP-279 --set brokers=3 --state-limit 120000 --threads 1", 4, &[]);
    let found = cells(&text).concat();
    assert_eq!(found.len(), shortest.len(), "{text}");
    for (cell, length) in found.iter().zip(shortest) {
        let steps = cell.strip_circumfix("FAIL, ", " steps");
        assert!(steps.is_none_or(|own| own == length), "{text}");
    }
    let walked = expect(&Folder::new(), "check KIP-1251 --walks 200", 0, &[]);
    assert!(
        cells(&walked).concat().contains(&"FAIL")
            && !cells(&walked).concat().iter().any(|cell| cell.ends_with(" steps")),
        "{walked}"
    );
}

/// Presses Ctrl-C as soon as a search has more than this number of states.
struct Impatient(Arc<AtomicBool>, u64);

impl Watcher for Impatient {
    fn begin(&self, _: &[Item]) {}
    fn progress(&self, _: usize, _: &Item, progress: Progress) {
        self.0.fetch_or(progress.unique > self.1, Ordering::Relaxed);
    }
    fn finished(&self, _: &Item) {}
    fn end(&self) {}
}

#[test]
fn every_question_gets_a_short_search_before_any_gets_a_long_one() {
    let (registry, limits) = (Registry::shipped(), Limits::default());
    let item = |name: &str| Item {
        instance: registry.resolve(name).expect("a name"),
        protocol: "fencing",
        row: None,
        weight: u64::MAX,
    };
    let items = [
        "fencing/fixed/two-members-two-targets:members=3:commits=3",
        "fencing/kafka-4.2/two-members-two-targets:members=3:commits=3",
        "fencing/kafka-4.4/rebalance-timer",
    ]
    .map(item);
    let watcher = Impatient(Arc::clone(&limits.interrupted), 150_000);
    let options = Options { all: false, threads: 1, bless: false, matrix: "".into(), limits, spread: None };
    let results = execute(&items, &options, false, &watcher);
    let cuts: Vec<_> = results.iter().map(|one| one.counted.as_ref().expect("a count").cut).collect();
    assert_eq!(cuts, [Some(StopReason::Interrupted), Some(StopReason::Interrupted), None]);
    let rejected = &results[1].shortest[&items[1].instance.find_property("S4").expect("a property")];
    assert_eq!((rejected.path.as_ref().map(|path| path.0.len() - 1), rejected.cut), (Some(6), None));
}

#[test]
fn with_a_time_limit_a_starter_question_ends_before_a_large_one_gets_the_rest() {
    let deadline = Some(Instant::now() + Duration::from_secs(3600));
    let (registry, limits) = (Registry::shipped(), Limits { deadline, ..Limits::default() });
    let item = |(protocol, name)| Item {
        instance: registry.resolve(name).expect("a name"),
        protocol,
        row: None,
        weight: u64::MAX,
    };
    let large = ("fencing", "fencing/fixed/two-members-two-targets:members=3:commits=3");
    let items = [large, ("replication", "replication/4.4/starter-2")].map(item);
    let watcher = Impatient(Arc::clone(&limits.interrupted), 1_500_000);
    let options = Options { all: false, threads: 1, bless: false, matrix: "".into(), limits, spread: None };
    let results = execute(&items, &options, false, &watcher);
    let cuts: Vec<_> = results.iter().map(|one| one.counted.as_ref().expect("a count").cut).collect();
    assert_eq!(cuts, [Some(StopReason::Interrupted), None]);
}

#[test]
#[ignore = "runs in the release pass"]
fn the_memory_limit_of_one_search_stops_no_other() {
    let folder = Folder::new();
    let (huge, medium) = ("replication/kip-279/zombie-follower:epochs=3:chosen=2", "replication/4.4/starter-2");
    for threads in [1, 2] {
        let check =
            format!("check {huge} {medium} --engine fencepost --memory-limit 150 --threads {threads} --json r.json");
        expect(&folder, &check, 4, &[]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("verdicts");
        assert_eq!(verdicts[0]["found"], json!({"cut": "memory"}));
        assert_eq!(verdicts[verdicts.len() - 1]["found"], "holds", "{threads} threads");
    }
}
