//! The one-pass search agrees with Stateright, and the audit catches a wrong declaration.

use fencepost_model::engine::survey::{Reads, Scope, StateSpace};
use fencepost_model::engine::world::{ActionOf, Envelope};
use serde_json::Value;

use crate::program::Folder;
use crate::toy::{AnyToy, DeadToy, Msg, Rule, State, Toy};

/// The second toy hides that its quiescence property reads the network.
impl<const WRONG: bool> Reads for AnyToy<WRONG> {
    type View = ();

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, _: &State) -> Option<()> {
        None
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<()> {
        (WRONG || !network.is_empty()).then_some(())
    }
}

#[test]
fn the_audit_catches_a_wrong_declaration() {
    let toy = Toy::new(Rule::Careless, 2);
    let states = StateSpace::uncached(&toy).audit(usize::MAX).expect("nothing is cached");
    assert_eq!(StateSpace::cached(&toy).audit(usize::MAX), Ok(states));
    let difference = StateSpace::cached(&DeadToy::new(Rule::Careless, 2)).audit(usize::MAX).expect_err("a difference");
    assert!(difference.contains("wrong property results"), "{difference}");
}

#[test]
fn counts_and_paths_depend_on_neither_the_engine_nor_the_threads() {
    let folder = Folder::new();
    let verdicts = |flags: &str| -> Vec<[Value; 3]> {
        // Its levels are wide enough to be shared.
        let (code, text) = folder.run(&format!("check consumer/kip-320/clean-elections --report r.json {flags}"));
        assert_eq!(code, 0, "{text}");
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("verdicts").iter();
        verdicts.map(|verdict| ["property", "found", "path"].map(|key| verdict[key].clone())).collect()
    };
    let expected = verdicts("--engine stateright");
    assert_eq!(verdicts("--threads 1"), expected);
    assert_eq!(verdicts("--threads 3"), expected);
}
