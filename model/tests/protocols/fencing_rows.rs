//! Tests that `export` writes a trace for every violation that the expected results in `model/matrix` list for fencing.

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Aim, Catalogue as _};
use fencepost_fencing::Fencing;
use fencepost_fencing::harness::configurations::FIXED;
use fencepost_fencing::harness::configurations::rules;
use fencepost_fencing::mutant::Mutant;
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Document, corpus};
use fencepost_model::traces::fencing::meets;
use strum::VariantArray as _;

/// Splits a configuration's name into `VARIANT[+MUTANT]` and the bounds.
fn parts(configuration: &str) -> (&str, &str) {
    let mut words = configuration.split('/').skip(1);
    (words.next().unwrap_or_default(), words.next().unwrap_or_default())
}

/// True if a trace of the fixed variant has the request that this mutant wrongly accepts.
fn is_shown_elsewhere(mutant: Mutant, property: &str) -> bool {
    let id = match (mutant, property) {
        (Mutant::OlderHeartbeat, "S16") => "row/2.3-row-4-the-previous-epoch-without-an-owned-set-fenced-member-epoch",
        (Mutant::NewerHeartbeat, "S16") => "row/2.3-row-2-the-epoch-is-above-the-member-epoch-fenced-member-epoch",
        (Mutant::UnknownAccepted, "S18") => "leave/dynamic",
        _ => return false,
    };
    let fixture = corpus::find(&format!("fencing/{id}")).expect("a trace");
    let Document::Fencing(Trace { body: Body::Behaviour(behaviour), .. }) = fixture else { return false };
    let fixed = rules(FIXED).expect("the fixed variant");
    [Mutant::None, mutant].map(|mutant| meets(&behaviour, fixed, Bugs::of(&[mutant]))) == [Ok(true), Ok(false)]
}

#[test]
fn every_expected_violation_is_a_counterexample() {
    let matrix = crate::matrix::matrix("fencing");
    let goals = Fencing::goals();
    let shown = |rules: &str, property: &str| {
        goals.iter().any(|goal| {
            let holds = || {
                let fixture = corpus::find(goal.id.as_str()).expect("the trace of a goal");
                fixture.header().holds_for.iter().any(|variant| variant == rules)
            };
            // A trace also counts for the other variants that pass it. A mutant needs its own trace.
            let (own, _) = parts(&goal.configuration);
            matches!(goal.aim, Aim::Violation(id) if id == property)
                && (own == rules || (!own.contains('+') && holds()))
        })
    };
    let mut missing = Vec::new();
    for row in &matrix.rows {
        let (rules, bounds) = parts(&row.configuration);
        let mutant = rules
            .split_once('+')
            .and_then(|(_, name)| Mutant::VARIANTS.iter().find(|mutant| mutant.to_string() == name));
        let oracles = |property: &String| {
            matrix
                .rows
                .iter()
                .any(|row| parts(&row.configuration) == (FIXED, bounds) && row.fails.contains_key(property))
        };
        for property in row.fails.keys() {
            let excused = mutant.is_some_and(|mutant| {
                mutant.untraced().is_some() || oracles(property) || is_shown_elsewhere(*mutant, property)
            });
            // Both properties fail for the same response, which accepts a former owner's commit. A trace has only responses.
            let property = if property == "S21" { "S3" } else { property };
            if !excused && !shown(rules, property) {
                missing.push(format!("{rules} {property}"));
            }
        }
    }
    assert!(missing.is_empty(), "no trace shows {missing:#?}");
}
