//! The law about forgetting: on random bounds, with and without a mutant, a search that forgets has the verdicts and the
//! counterexamples of the full one.

use std::sync::LazyLock;

use fencepost_engine::flags::ones;
use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::simulate::Random;
use fencepost_engine::survey::{Request, SearchResult, Strategy};
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::{ModelInstance, Registry};

use crate::seeded;

/// The full search ends after this many states. A larger question is compared up to the depth that it has completed.
const STATES: u64 = 20_000;
/// The states in which `audit` also compares what only a story forgets.
const AUDITED_STATES: usize = 400;

static REGISTRY: LazyLock<Registry> = LazyLock::new(Registry::shipped);

fn config(name: &str) -> Option<ResolvedConfig> {
    REGISTRY.configure(&Question::parse(name).expect("a well-formed name")).ok()
}

/// A registered configuration of the model, with those of a few random changes that the model accepts.
fn question(model: &str, random: &mut Random) -> ResolvedConfig {
    let has_mutant = *random.pick(&[false, true]);
    let fits = |name: &&str| name.starts_with(model) && name.contains('+') == has_mutant && !name.contains("/tla-");
    let names: Vec<_> =
        REGISTRY.instances().filter(|one| one.walks().is_none()).map(|one| one.name()).filter(fits).collect();
    let mut current = config(random.pick::<&str>(&names)).expect("it is registered");
    for _ in 0..*random.pick(&[0, 1, 2, 3, 4]) {
        let key = random.pick(&current.bounds);
        let schema = key.schema();
        let schema = schema.get("anyOf").map_or(&schema, |options| &options[0]);
        let value = match schema.get("items").unwrap_or(schema)["enum"].as_array() {
            Some(options) => text(random.pick(options)),
            None => random.pick(&[0, 1, 2, 3]).to_string(),
        };
        let name = format!("{}:{}={value}", current.instance.name(), key.name);
        current = config(&name).unwrap_or(current);
    }
    current
}

/// Compares a search that forgets for these properties with the `full` one.
fn compare(instance: &dyn ModelInstance, full: &SearchResult, properties: u64, strategy: Strategy) {
    let (name, expected) = (instance.name(), full.counted());
    let limits = Limits { states: expected.cut.map(|_| STATES), ..Limits::default() };
    let request = Request { properties, strategy, forgets: true, ..Request::new(&limits, &Silent) };
    let lean = instance.state_space().expect(name).survey(&request);
    let found = lean.counted();
    assert!(found.cut.is_none() || found.cut == expected.cut, "{name} ends with {:?}", found.cut);
    // A search that was cut short has checked the paths of fewer steps than this.
    let depth = [&expected, &found].into_iter().filter(|one| one.cut.is_some()).map(|one| one.progress.depth).min();
    for index in ones(properties) {
        let [path, lean_path] = [full, &lean]
            .map(|one| one.violation(index).filter(|path| depth.is_none_or(|depth| (path.steps() as u64) < depth)));
        assert_eq!(lean_path, path, "{name}: {}", instance.properties()[index].id);
    }
    if expected.cut.is_none() {
        let judged = properties | u64::MAX << instance.properties().len();
        assert_eq!(found.failed & properties, expected.failed & properties, "{name}: the violated properties");
        assert_eq!(found.applied & judged, expected.applied & judged, "{name}: the exercised ones and the conditions");
    }
}

/// Compares the searches for all properties, for the rows of a random table, and for one violated property.
fn check(instance: &dyn ModelInstance, random: &mut Random) {
    let (name, count) = (instance.name(), instance.properties().len());
    let limits = Limits { states: Some(STATES), ..Limits::default() };
    let full = instance.state_space().expect(name).survey(&Request::new(&limits, &Silent));
    let table = (0..*random.pick(&[1, 2, 3])).fold(0, |bits, _| bits | 1 << random.choose(count).expect("a property"));
    // A property that holds would also hold if a search lost all its data.
    let violated: Vec<_> = ones(full.counted().failed).collect();
    let alone = (!violated.is_empty()).then(|| 1 << random.pick(&violated));
    for properties in [(1 << count) - 1, table].into_iter().chain(alone) {
        compare(instance, &full, properties, Strategy::Explicit);
        // The symbolic search has no first states.
        if full.cut.is_none() {
            compare(instance, &full, properties, Strategy::Symbolic);
        }
    }
    assert_eq!(instance.state_space().expect(name).audit(AUDITED_STATES, false).err(), None, "{name}");
}

#[test]
fn a_table_of_fencing_leaves_its_condition_in_the_same_state_as_the_full_search() {
    for name in ["fencing/kafka-4.4/crash", "fencing/fixed/two-members-two-targets:targets=1:commits=0:stuck=true"] {
        let space = config(name).expect(name).instance.state_space().expect(name);
        assert_eq!(space.audit(AUDITED_STATES, false).err(), None, "{name}");
    }
}

fn play(model: &str) {
    seeded::play(16, |draw| {
        let mut random = draw.random();
        check(question(model, &mut random).instance.as_ref(), &mut random);
    });
}

mod laws {
    #[test]
    fn forgetting_changes_no_result_of_replication() {
        super::play("replication/");
    }

    #[test]
    fn forgetting_changes_no_result_of_compaction() {
        super::play("compaction/");
    }

    #[test]
    fn forgetting_changes_no_result_of_fencing() {
        super::play("fencing/");
    }

    #[test]
    fn forgetting_changes_no_result_of_consumer() {
        super::play("consumer/");
    }
}
