//! The coordinator checks its own invariants.

use fencepost_reference::coordinator::{Config, Coordinator, Mutant, Rules};
use fencepost_reference::testing::add_second_state;

fn with_a_needless_second_state(rules: Rules) -> Coordinator {
    let mut coordinator = Coordinator::new(rules, Config::default());
    add_second_state(&mut coordinator);
    coordinator
}

#[test]
#[should_panic = "only an unreplicated tail needs a second state"]
fn a_broken_invariant_panics() {
    with_a_needless_second_state(Rules::default()).validate();
}

#[test]
fn a_mutant_may_break_an_invariant() {
    with_a_needless_second_state(Rules::default().with(Mutant::TransactionNotVerified)).validate();
}
