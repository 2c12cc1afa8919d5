//! Checks that every mutant of the coordinator is detected. Each has a *claim*: a scenario that passes under the fixed
//! variant and fails with the mutant.
//!
//! Running it both ways shows that the claim can fail, and that the check which the mutant removes has a test.

mod commits;
mod heartbeats;
mod membership;
mod offsets;
mod reconciling;
mod records;

use fencepost_reference::coordinator::{Mutant, Rules};

/// Runs a scenario under the given rules, and returns true if the coordinator behaves as specified.
type Claim = fn(Rules) -> bool;

fn claim(mutant: Mutant) -> Option<Claim> {
    heartbeats::claim(mutant)
        .or_else(|| reconciling::claim(mutant))
        .or_else(|| membership::claim(mutant))
        .or_else(|| commits::claim(mutant))
        .or_else(|| offsets::claim(mutant))
        .or_else(|| records::claim(mutant))
        .or_else(|| crate::classic_groups::claim(mutant))
}

#[test]
fn every_mutant_breaks_a_claim_that_holds_without_it() {
    let mut wrong = Vec::new();
    for &mutant in Mutant::ALL {
        let Some(claim) = claim(mutant) else {
            wrong.push(format!("{mutant}: no claim"));
            continue;
        };
        // A panic does not count as detection, because no mutant may make the coordinator panic.
        let holds = |rules: Rules| std::panic::catch_unwind(|| claim(rules));
        match holds(Rules::assignment_epoch_owned()) {
            Ok(true) => {}
            Ok(false) => wrong.push(format!("{mutant}: its claim does not hold without it")),
            Err(_) => wrong.push(format!("{mutant}: its claim panics without it")),
        }
        match holds(Rules::assignment_epoch_owned().with(mutant)) {
            Ok(false) => {}
            Ok(true) => wrong.push(format!("{mutant}: its claim holds with it")),
            Err(_) => wrong.push(format!("{mutant}: its claim panics with it")),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn mutant_names_are_unique() {
    let names: std::collections::BTreeSet<&str> = Mutant::ALL.iter().map(|mutant| mutant.name()).collect();
    assert_eq!(names.len(), Mutant::ALL.len());
}
