//! A user's protocol that has a built-in one's name, and implements only the methods without a default.

use std::borrow::Cow;
use std::fmt;

use clap::Parser;
use fencepost_bugs::Bug;
use fencepost_model::engine::protocol::{Catalogue, Claim, Configuration, Exported, Protocol, Tier};
use fencepost_model::engine::world::WorldState;
use fencepost_model::registry::Registry;
use fencepost_model::testing::{Program, run};
use fencepost_registry::config::Question;
use stateright::actor::{Actor, Id, Out};

use crate::program::Folder;

const FINDING: &str = "static-return";

/// Counts to two.
#[derive(Clone, Debug)]
struct Counter;

impl Actor for Counter {
    type Msg = ();
    type Timer = ();
    type State = u8;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> u8 {
        0
    }

    fn on_timeout(&self, _: Id, count: &mut Cow<'_, u8>, (): &(), _: &mut Out<Self>) {
        *count.to_mut() += 1;
    }
}

impl Protocol for Counter {
    type Msg = ();
    type Timer = ();
    type ActorState = u8;
    type Actor = Self;
    type Actors = u8;
    const NAME: &'static str = "fencing";

    fn actors(&self) -> &[Self] {
        &[Self]
    }

    fn pack(&self, states: Vec<u8>) -> u8 {
        states[0]
    }

    fn actor_state(&self, count: &u8, _: u8) -> u8 {
        *count
    }

    fn set_actor_state(&self, count: &mut u8, _: u8, new: u8) {
        *count = new;
    }

    fn timers(&self, count: &u8, _: u8, each: &mut dyn FnMut(())) {
        if *count < 2 {
            each(());
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &[Claim {
            id: "S3",
            statement: "the counter never comes to rest",
            assumption: "",
            holds: |world, state| !Self::is_quiescent(world, state),
            applies: |_, _| true,
        }]
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}", state.actors)
    }
}

impl Catalogue for Counter {
    /// Even its configuration has the name of a built-in one.
    fn configurations() -> Vec<Configuration<Self>> {
        vec![Configuration { name: name().to_owned(), tier: Tier::Smoke, reason: "", walks: None, protocol: Self }]
    }
}

impl Exported for Counter {}

fn name() -> &'static str {
    Bug::modelled_finding(FINDING).expect("a finding").configuration
}

fn registries() -> [Registry; 2] {
    [Registry::default(), Registry::shipped()].map(Registry::with::<Counter>)
}

#[test]
fn it_has_none_of_the_built_in_keys_releases_and_findings() {
    let with_key = Question::parse(&format!("{}:commits=1", name())).expect("a name");
    assert!(Registry::shipped().configure(&with_key).is_ok());
    for registry in registries() {
        let error = registry.configure(&with_key).err().expect("it has no keys").to_string();
        assert!(error.contains("has no keys"), "{error}");
        assert!(registry.resolve("fencing/4.3/general").is_err());
        assert!(registry.finding(FINDING).is_none());
        assert_eq!(registry.resolve(name()).expect("it is registered").properties().len(), 1);
    }
}

#[test]
fn its_check_has_neither_the_built_in_matrix_nor_a_built_in_cause() {
    for registry in registries() {
        let folder = Folder::new();
        let report = format!("--json={}", folder.0.path().join("r.json").display());
        let check = Program::try_parse_from(["own", "check", name(), &report]).expect("a command");
        run(check, &registry).expect("it runs");
        let report = folder.report();
        let [summary, violation] = [0, 1].map(|index| &report["verdicts"][index]);
        assert_eq!((&summary["unique"], &summary["expected"]), (&3.into(), &"unknown".into()), "{report}");
        // The default quiescent state is the one without a timer.
        assert_eq!(violation["path"], "0/0/0", "{report}");
        assert!(!report.to_string().contains("docs/findings"), "{report}");

        // The test runs in the checkout, whose matrix it must not replace.
        let bless = Program::try_parse_from(["own", "check", "--state-limit=1", "--bless"]).expect("a command");
        assert!(run(bless, &registry).is_err_and(|error| error.to_string().contains("requires --matrix")));
    }
}
