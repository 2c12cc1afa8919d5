//! Requests a test trace for each property that a planted bug (mutant) violates in [`scenarios`].
//!
//! `markers-by-key` has none: it needs a record key with the bytes of a marker's key, and keys in traces are words.

use crate::harness::configurations::FIXED;
use crate::harness::configurations::mutants::scenarios;
use crate::mutant::Mutant;
use fencepost_engine::harness::goal_list::GoalList;
use fencepost_engine::harness::scenario::{Scenarios, Violation};
use fencepost_engine::protocol::Aim;

/// The mutants and properties that get no second trace with the correct responses (twin), because the fixed variant
/// violates the same property.
const ALIKE: &[(Mutant, &str)] = &[(Mutant::StaysAtHorizon, "L6")];

pub(crate) fn goals(list: &mut GoalList) {
    for Violation { mutant, configuration, properties, sources } in Scenarios::of(FIXED, &[scenarios]).violations() {
        for &property in properties {
            let id = format!("slip/{mutant}/{}", property.to_lowercase().replace('\'', "-whole"));
            let twin = (!ALIKE.contains(&(mutant, property))).then_some("/repaired");
            list.add(&id, &configuration, Aim::Violation(property), &[&["KIP-534"], sources].concat(), twin);
        }
    }
    // This violation comes from a client's own delete horizon, even without the mutant. The trace keeps its id, because
    // stored ids never change.
    let id = "slip/old-files-deleted-last-first/s7";
    list.add(id, "kafka-4.4/crash", Aim::Violation("S7"), &["KIP-534"], Some("/repaired"));
}
