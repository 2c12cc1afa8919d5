//! A goal for each violation in [`scenarios`].
//!
//! `markers-by-key` has none: it needs a record key with the bytes of a marker's key, and keys in traces are words.

use crate::engine::protocol::Aim;
use crate::protocols::compaction::configurations::ORACLE;
use crate::protocols::compaction::mutant::{Mutant, scenarios};
use crate::protocols::goal_list::GoalList;
use crate::protocols::scenario::{Scenarios, Violation};

/// Violations without a twin, because the fixed variant violates the same property.
const ALIKE: &[(Mutant, &str)] = &[(Mutant::StaysAtHorizon, "L6")];

pub(super) fn goals(list: &mut GoalList) {
    for Violation { mutant, configuration, properties, sources } in Scenarios::of(ORACLE, &[scenarios]).violations() {
        for &property in properties {
            let id = format!("slip/{mutant}/{}", property.to_lowercase().replace('\'', "-whole"));
            let twin = (!ALIKE.contains(&(mutant, property))).then_some("/repaired");
            list.add(&id, &configuration, Aim::Violation(property), &[&["KIP-534"], sources].concat(), twin);
        }
    }
    // The client's horizon causes this violation without the mutant. The id was released, so it stays.
    let id = "slip/old-files-deleted-last-first/s7";
    list.add(id, "kafka-4.4/crash", Aim::Violation("S7"), &["KIP-534"], Some("/repaired"));
}
