//! A goal for each violation in [`cases`].
//!
//! Left out: `markers-by-key`, since a trace's keys are words and a marker's key is none.

use crate::engine::protocol::Aim;
use crate::protocols::compaction::configurations::ORACLE;
use crate::protocols::compaction::mutant::{Mutant, cases};
use crate::protocols::goal_list::GoalList;

/// What the oracle does as well, or what no trace can show.
const ALIKE: &[(Mutant, &str)] = &[(Mutant::StaysAtHorizon, "L6")];

pub(super) fn goals(list: &mut GoalList) {
    for case in cases() {
        let (mutant, configuration) = (case.mutant, case.configuration(ORACLE));
        for (property, title) in case.violations {
            let id = format!("slip/{mutant}/{}", property.to_lowercase().replace('\'', "-whole"));
            let twin = (!ALIKE.contains(&(mutant, property))).then_some("/repaired");
            list.add(&id, title, &configuration, Aim::Violation(property), &["KIP-534"], twin);
        }
    }
}
