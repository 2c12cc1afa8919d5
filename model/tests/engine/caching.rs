//! Tests that fencepost's cached search agrees with Stateright's, and that `audit` catches a wrong `Reads`
//! implementation.

use fencepost_engine::limits::{Limits, Silent, StopReason};
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::reads::{Hints, Reads, Scope};
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::survey::Request;
use fencepost_engine::world::{Action, ActionOf, Envelope};
use fencepost_fencing::Fencing;
use serde_json::Value;

use crate::program::Folder;
use crate::toy::{Msg, State, Timer, Toy};

/// The dependency that the toy protocol deliberately omits from its `Reads` implementation, for `audit` to detect.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Hidden {
    Nothing,
    TimersReadTheDesk,
    AskingReadsTheDesk,
    StepsReadTheDesk,
    StepsCanViolate,
    QuiescenceReadsTheNetwork,
    /// The views hide everything, which is sound without a view of the network. The hints then call every timer busy.
    BusyStatesReadTheActors,
    /// The views hide everything, and no step can violate a property. But that was declared for another property.
    NewProperties,
}

impl Reads for Toy {
    type View = ();

    fn declared_properties(&self) -> Option<&'static str> {
        (self.peeks == Some(Hidden::NewProperties)).then_some("T4")
    }

    fn timers_read(&self, _: u8) -> Option<u8> {
        (self.peeks != Some(Hidden::TimersReadTheDesk)).then_some(0)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        *timer != Timer::Ask || self.peeks == Some(Hidden::AskingReadsTheDesk)
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        let own = matches!(action, Action::Timeout(..))
            || matches!(self.peeks, Some(Hidden::StepsReadTheDesk | Hidden::NewProperties));
        if own { Scope::Own } else { Scope::Actor(0) }
    }

    fn may_violate(&self, _: &State, _: &ActionOf<Self>) -> bool {
        !matches!(self.peeks, Some(Hidden::StepsCanViolate | Hidden::NewProperties))
    }

    fn actor_view(&self, _: &State) -> Option<()> {
        matches!(self.peeks, Some(Hidden::BusyStatesReadTheActors | Hidden::NewProperties)).then_some(())
    }

    fn hints(&self) -> Hints<Self> {
        let mut hints = Hints::default();
        if self.peeks == Some(Hidden::BusyStatesReadTheActors) {
            hints.is_busy = |_| true;
        }
        hints
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<()> {
        let has_view = self.peeks != Some(Hidden::BusyStatesReadTheActors) && !network.is_empty();
        (self.peeks == Some(Hidden::QuiescenceReadsTheNetwork) || has_view).then_some(())
    }
}

#[test]
fn the_audit_catches_each_kind_of_wrong_declaration() {
    let audit = |space: fn(&Toy) -> StateSpace, hidden| {
        let toy = Toy::peeking(hidden);
        space(&toy).audit(usize::MAX, false)
    };
    let states = audit(StateSpace::uncached, Hidden::Nothing).expect("nothing is cached");
    assert_eq!(audit(StateSpace::cached, Hidden::Nothing), Ok(states));
    assert_eq!(audit(StateSpace::cached, Hidden::NewProperties), Ok(states));
    for (hidden, expected) in [
        (Hidden::TimersReadTheDesk, "wrong timers"),
        (Hidden::AskingReadsTheDesk, "wrong reason to skip"),
        (Hidden::StepsReadTheDesk, "`Granted of desk arrives`"),
        (Hidden::StepsCanViolate, "wrong result of"),
        (Hidden::QuiescenceReadsTheNetwork, "wrong property results"),
        (Hidden::BusyStatesReadTheActors, "`Hints::is_busy`"),
    ] {
        let found = audit(StateSpace::cached, hidden);
        assert!(found.as_ref().is_err_and(|difference| difference.contains(expected)), "{hidden:?}: {found:?}");
    }
}

#[test]
fn a_counterexample_from_a_wrong_declaration_is_not_reported() {
    let search = |hidden| {
        let toy = Toy::peeking(hidden);
        let survey = StateSpace::cached(&toy).survey(&Request::new(&Limits::default(), &Silent));
        (survey.cut, survey.violation(0).map(|path| path.steps()))
    };
    assert_eq!(search(Hidden::Nothing), (None, Some(6)));
    assert_eq!(search(Hidden::TimersReadTheDesk), (Some(StopReason::Panicked), None));
}

#[test]
fn a_large_state_with_messages_in_flight_is_rebuilt_from_its_path() {
    let found = Fencing::configurations().into_iter().find(|one| one.name == "fencing/kafka-4.4/two-commits");
    assert_eq!(StateSpace::uncached(&found.expect("it is built in").protocol).audit(1000, false), Ok(1000));
}

#[test]
fn counts_and_paths_depend_on_neither_the_engine_nor_the_threads() {
    let folder = Folder::new();
    let verdicts = |flags: &str| -> Vec<[Value; 3]> {
        // This configuration has enough states at each depth for the search to split them between threads.
        let (code, text) = folder.run(&format!("check consumer/kip-320/clean-elections --json r.json {flags}"));
        assert_eq!(code, 0, "{text}");
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("verdicts").iter();
        verdicts.map(|verdict| ["property", "found", "path"].map(|key| verdict[key].clone())).collect()
    };
    let expected = verdicts("--engine stateright");
    assert_eq!(verdicts("--threads 1"), expected);
    assert_eq!(verdicts("--threads 3"), expected);
    assert_eq!(verdicts("--engine symbolic"), expected);
    assert_eq!(folder.report()["verdicts"][0]["engine"], "symbolic");
}

#[test]
fn the_lean_engine_keeps_the_metadata_that_a_mutant_reads() {
    let (code, text) =
        Folder::new().run("check replication/proposal-kept+leader-keeps-role/one-election --engine lean");
    assert_eq!(code, 0, "{text}");
}

#[test]
fn the_lean_engine_finds_the_same_counterexamples_in_fewer_states() {
    let folder = Folder::new();
    let verdicts = |engine: &str| {
        let (code, text) = folder.run(&format!("check proposal-taken-back:unfences=1 --json r.json --engine {engine}"));
        assert_eq!(code, 1, "{text}");
        let report = folder.report();
        let paths = report["verdicts"].as_array().expect("verdicts").iter().map(|verdict| verdict["path"].clone());
        (paths.collect::<Vec<_>>(), report["verdicts"][0].clone())
    };
    let ((lean_paths, lean), (paths, explicit)) = (verdicts("lean"), verdicts("fencepost"));
    assert_eq!(lean_paths, paths);
    assert!(lean["unique"].as_u64() < explicit["unique"].as_u64(), "{lean}");
    assert_eq!(lean["not_checked"][0]["properties"][0], "P6c", "{lean}");
    assert!(!lean["not_exercised"].as_array().expect("a list").contains(&"P6c".into()), "{lean}");
}

#[test]
fn a_large_search_moves_to_the_symbolic_engine_and_keeps_its_count() {
    let folder = Folder::new();
    let summary = |flags: &str| {
        let name = "replication/fixed/two-failures:min_isr=2:writes=1:fences=1:unfences=1";
        let (code, text) = folder.run(&format!("check {name} --json r.json {flags}"));
        assert_eq!(code, 0, "{text}");
        ["engine", "unique", "generated", "exercised"].map(|key| folder.report()["verdicts"][0][key].clone())
    };
    let (automatic, explicit) = (summary(""), summary("--engine fencepost"));
    assert_eq!([&automatic[0], &explicit[0]], ["symbolic", "fencepost"]);
    assert_eq!(automatic[1..], explicit[1..]);
}
