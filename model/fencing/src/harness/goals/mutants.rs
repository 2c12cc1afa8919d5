//! Requests a test trace for each property that a planted bug (mutant) violates in [`mutants::scenarios`].
//! [`Mutant::untraced`] names the mutants that no trace can show.

use strum::EnumMessage;

use crate::harness::configurations::FIXED;
use crate::harness::configurations::mutants;
use crate::mutant::Mutant;
use fencepost_engine::harness::goal_list::GoalList;
use fencepost_engine::harness::scenario::{Scenarios, Violation};

/// Requests one trace for each planted bug (mutant) and each property that it violates.
pub(crate) fn goals(list: &mut GoalList) {
    let mut violations = Scenarios::of(FIXED, &[mutants::scenarios]).violations();
    violations.sort_by_key(|violation| violation.mutant as usize);
    for Violation { mutant, configuration, properties, sources } in violations {
        for property in properties {
            let name = match *property {
                "S3'" => "s3-with-an-older-epoch".to_owned(),
                // The released ids of these traces name the property from which theirs was split.
                "S20" => "s4".to_owned(),
                "S22" => "s9".to_owned(),
                "S16" => "l6".to_owned(),
                other => other.to_lowercase(),
            };
            let id = format!("slip/{mutant}/{name}");
            super::violation(list, &configuration, property, &id, &[&rests_on(mutant), sources].concat());
        }
    }
}

/// Returns the sources that a mutant's traces cite: the bug reports before the colon in its summary, or else KIP-848
/// and KIP-1251.
fn rests_on(mutant: Mutant) -> Vec<&'static str> {
    let source = mutant.get_documentation().unwrap_or_default().split_once(':').map_or("", |(source, _)| source);
    let reports: Vec<_> = source
        .split(", ")
        .filter(|word| word.starts_with("KAFKA-") || word.contains(" #") || word.starts_with("PR "))
        .collect();
    if reports.is_empty() { vec!["KIP-848", "KIP-1251"] } else { reports }
}
