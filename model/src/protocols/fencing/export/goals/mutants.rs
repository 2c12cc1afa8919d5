//! A goal for each violation in [`mutant::cases`]. [`Mutant::untraced`] names the mutants that no trace can show.

use super::ORACLE;
use crate::protocols::fencing::mutant::{self, Mutant};
use crate::protocols::goal_list::GoalList;

/// A goal for each slip and each property that it breaks.
pub(super) fn goals(list: &mut GoalList) {
    let mut cases = mutant::cases();
    cases.sort_by_key(|case| case.mutant as usize);
    for case in cases {
        let mutant = case.mutant;
        for (property, title) in &case.violations {
            let name = match *property {
                "S3'" => "s3-with-an-older-epoch".to_owned(),
                other => other.to_lowercase(),
            };
            let id = format!("slip/{mutant}/{name}");
            super::violation(list, &case.configuration(ORACLE), property, &id, title, &rests_on(mutant));
        }
    }
}

/// The public reports that a slip's summary begins with; else the KIPs of the rules that it undoes.
fn rests_on(mutant: Mutant) -> Vec<&'static str> {
    let source = mutant.summary().split_once(':').map_or("", |(source, _)| source);
    let reports: Vec<_> = source
        .split(", ")
        .filter(|word| word.starts_with("KAFKA-") || word.contains(" #") || word.starts_with("PR "))
        .collect();
    if reports.is_empty() { vec!["KIP-848", "KIP-1251"] } else { reports }
}
