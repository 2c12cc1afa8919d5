//! The checker follows each command of an actor, or fails.

use std::borrow::Cow;
use std::fmt;

use clap::Parser;
use fencepost_engine::protocol::{Catalogue, Claim, Configuration, Protocol, Tier};
use fencepost_engine::reads::{Reads, Scope};
use fencepost_engine::world::{ActionOf, Envelope, WorldState};
use fencepost_model::testing::{Program, run};
use fencepost_registry::Registry;
use fencepost_registry::traces::Exported;
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out, model_timeout};

use crate::program::Folder;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
enum Timer {
    Tick,
    Retry,
}

/// One actor that ticks three times. Its name says what else it does in its second tick. `timers` never lists a retry.
#[derive(Clone, Debug)]
struct Clock(&'static str);

impl Actor for Clock {
    type Msg = ();
    type Timer = Timer;
    type State = u8;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> u8 {
        out.set_timer(if self.0 == "starts-with-retry" { Timer::Retry } else { Timer::Tick }, model_timeout());
        0
    }

    fn on_timeout(&self, _: Id, ticks: &mut Cow<'_, u8>, _: &Timer, out: &mut Out<Self>) {
        *ticks.to_mut() += 1;
        match (self.0, **ticks) {
            ("sets-retry", 2) => out.set_timer(Timer::Retry, model_timeout()),
            ("cancels-tick", 2) => out.cancel_timer(Timer::Tick),
            ("saves", 2) => out.save(()),
            ("withdraws-retry", 2) => {
                out.set_timer(Timer::Retry, model_timeout());
                out.cancel_timer(Timer::Retry);
            }
            ("sets-tick", 2) | ("sets-tick-too-often", _) => out.set_timer(Timer::Tick, model_timeout()),
            _ => {}
        }
    }
}

impl Protocol for Clock {
    type Msg = ();
    type Timer = Timer;
    type ActorState = u8;
    type Actor = Self;
    type Actors = u8;

    const NAME: &'static str = "clock";

    fn actors(&self) -> &[Self] {
        std::slice::from_ref(self)
    }

    fn pack(&self, states: Vec<u8>) -> u8 {
        states[0]
    }

    fn actor_state(&self, ticks: &u8, _: u8) -> u8 {
        *ticks
    }

    fn set_actor_state(&self, ticks: &mut u8, _: u8, state: u8) {
        *ticks = state;
    }

    fn timers(&self, ticks: &u8, _: u8, each: &mut dyn FnMut(Timer)) {
        if *ticks < 3 {
            each(Timer::Tick);
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &[Claim {
            id: "stops",
            statement: "the clock ticks at most three times",
            assumption: "",
            holds: |_, state| state.actors <= 3,
            applies: |_, state| state.actors == 3,
        }]
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} ticks", state.actors)
    }
}

/// Each actor, with the words of its error and the number of steps that lead there.
const WRONG: [(&str, &str, usize); 5] = [
    ("starts-with-retry", "sets a timer that `Protocol::timers` does not list: Retry", 0),
    ("sets-retry", "sets a timer that `Protocol::timers` does not list: Retry", 2),
    ("sets-tick-too-often", "sets a timer that `Protocol::timers` does not list: Tick", 3),
    ("cancels-tick", "cancels a timer that `Protocol::timers` still lists: Tick", 2),
    ("saves", "which the checker cannot follow", 2),
];
const RIGHT: [&str; 2] = ["sets-tick", "withdraws-retry"];

impl Catalogue for Clock {
    fn configurations() -> Vec<Configuration<Self>> {
        let names = WRONG.into_iter().map(|(name, ..)| name).chain(RIGHT);
        let configuration = |name| Configuration {
            name: format!("clock/{name}/three"),
            tier: Tier::Full,
            reason: "a test",
            walks: None,
            protocol: Self(name),
        };
        names.map(configuration).collect()
    }
}

impl Exported for Clock {}

impl Reads for Clock {
    type View = u8;

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, ticks: &u8) -> Option<u8> {
        Some(*ticks)
    }

    fn network_view(&self, _: &[Envelope<()>]) -> Option<u8> {
        None
    }
}

fn registries() -> [Registry; 2] {
    [Registry::default().with::<Clock>(), Registry::default().with_cached::<Clock>()]
}

fn exit_code(registry: &Registry, folder: &Folder, arguments: &[&str]) -> u8 {
    let report = format!("--json={}", folder.0.path().join("r.json").display());
    let cli = Program::try_parse_from([&["clock"], arguments, &[&report]].concat()).expect("a command");
    run(cli, registry).expect("it runs")
}

#[test]
fn a_command_that_the_checker_would_ignore_ends_a_check_with_its_steps() {
    for registry in registries() {
        for ((name, words, steps), engine) in WRONG.into_iter().flat_map(|one| [(one, "auto"), (one, "stateright")]) {
            let folder = Folder::new();
            let arguments = ["check", &format!("clock/{name}/three"), "--engine", engine];
            assert_eq!(exit_code(&registry, &folder, &arguments), 4, "{name}");
            let failed = folder.report()["verdicts"][0]["failed_assertion"].take();
            assert!(failed["message"].as_str().is_some_and(|text| text.contains(words)), "{name}: {failed}");
            assert_eq!(failed["steps"].as_array().map(Vec::len), Some(steps), "{name}");
        }
    }
}

#[test]
fn such_a_command_ends_a_hunt() {
    for registry in registries() {
        for (name, ..) in WRONG {
            assert_eq!(exit_code(&registry, &Folder::new(), &["hunt", &format!("clock/{name}")]), 4, "{name}");
        }
    }
}

#[test]
fn timers_that_agree_with_the_list_pass() {
    for registry in registries() {
        for name in RIGHT {
            let name = format!("clock/{name}/three");
            let folder = Folder::new();
            assert_eq!(exit_code(&registry, &folder, &["check", &name]), 3, "{name} lacks only its row in the matrix");
            assert_eq!(folder.report()["verdicts"][0]["unique"], 4, "{name}");
        }
    }
}

#[test]
fn the_commands_without_a_report_give_the_same_steps() {
    for registry in registries() {
        for (name, words, steps) in WRONG {
            let name = format!("clock/{name}/three");
            let commands: [&[&str]; 4] =
                [&["audit"], &["show"], &["show", "--violates", "stops"], &["show", "--path", "0/0/0/0"]];
            for command in commands {
                let cli = Program::try_parse_from([&["clock"], command, &[&name]].concat()).expect("a command");
                let error = run(cli, &registry).expect_err("the assertion fails");
                let text = error.to_string();
                assert_eq!(error.exit_code(), 4, "{command:?}: {text}");
                assert!(text.contains(words) && text.lines().count() == 2 + steps, "{command:?}: {text}");
            }
        }
    }
}
