//! The laws of a review, on seeded random designs.

use crate::seeded::play;
use crate::values::with_effort;
use fencepost_bugs::Bug;
use fencepost_engine::simulate::Random;
use fencepost_model::testing::compare::{Effect, Presence};
use fencepost_model::testing::embedded::{MODELS, Model};
use fencepost_model::testing::hunt::{Entry, Hunt, HuntResult, Label, Options, Row, Verdict, request_of, rows};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use std::collections::BTreeSet;

/// A design with a random fix of a finding, and the same design without it. Another random fix is in both.
fn random_designs(model: &str, random: &mut Random) -> [Question; 2] {
    let rules: Vec<_> =
        Bug::modelled_findings().filter(|one| one.protocol == model).filter_map(|one| one.rule).collect();
    let [shared, own] = [(); 2].map(|()| *random.pick(&rules));
    let design = |rules: &[(&str, &str)]| Question {
        base: format!("{model}/kafka-4.4/general"),
        rules: rules.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect(),
        ..Question::default()
    };
    if shared.0 == own.0 { [design(&[own]), design(&[])] } else { [design(&[shared, own]), design(&[shared])] }
}

fn compared(registry: &Registry, design: &Question, baseline: &Question, seed: u64) -> HuntResult {
    let mut request = request_of(design.clone(), None, registry).expect("a design");
    request.baseline = Some(baseline.clone());
    let hunt = Hunt::new(registry, &request, Options { seed, ..with_effort(1.0) }).expect("a design");
    let outcome = hunt.run(Label::of(""), &mut |_, _| {});
    // Every counterexample replays under the design that it is listed for.
    for (entries, question) in [(&outcome.entries, design), (&outcome.fixed, baseline)] {
        let rules = registry.configure(question).expect("a design").changed_rules;
        for Entry { case, .. } in entries.iter().map(|one| &one.entry).filter(|entry| !entry.case.is_stall()) {
            let Question { bounds, unconditional, .. } = case.question.clone();
            let own = registry.configure(&Question { bounds, unconditional, ..question.clone() }).expect("valid");
            assert_eq!((own.instance.name(), &own.changed_rules), (case.config.instance.name(), &rules));
            let violated = own.instance.violated(&case.path).expect("the steps exist");
            assert!(violated.iter().any(|property| property.id == case.property_id()), "{}", own.instance.name());
        }
    }
    outcome
}

fn names(outcome: &HuntResult, effect: Effect) -> BTreeSet<String> {
    let all = outcome.entries.iter().chain(&outcome.fixed).map(|one| &one.entry);
    all.filter(|entry| entry.effect() == Some(effect)).map(Entry::name).collect()
}

/// Returns the number of bugs that the random fix removes.
fn assert_laws(model: &str, seed: u64, random: &mut Random) -> usize {
    let registry = Registry::shipped();
    let [with, without] = random_designs(model, random);
    let itself = compared(&registry, &with, &with, seed);
    assert_eq!(names(&itself, Effect::Unchanged).len(), itself.entries.len() + itself.fixed.len(), "{with:?}");
    // With another seed, the two reviews find different paths.
    let (applied, undone) =
        (compared(&registry, &with, &without, seed), compared(&registry, &without, &with, seed + 1));
    let added = names(&undone, Effect::Added);
    let fixed = names(&applied, Effect::Fixed);
    assert!(fixed.is_subset(&added), "{with:?}: {fixed:?} {added:?}");
    // A fix can also prevent a harm after some events, although its cause remains after others.
    let entries = undone.entries.iter().map(|one| &one.entry);
    for entry in entries.filter(|entry| entry.is_added() && !fixed.contains(&entry.name())) {
        let presence = entry.compared.as_ref().map(|one| &one.presence);
        let is_partial = |row: &Row<'_>| row.verdict == Verdict::Partly && row.has_cause(&entry.name());
        let is_sooner = matches!(presence, Some(Presence::Avoided { .. })) || rows(&applied).iter().any(is_partial);
        assert!(is_sooner, "{with:?}: {}", entry.name());
    }
    fixed.len()
}

#[test]
fn a_design_equals_itself_and_undoing_a_fix_adds_what_applying_it_fixes() {
    // `cargo test` plays only the first case, so the smallest model comes first.
    let mut models: Vec<_> = MODELS.iter().map(Model::name).collect();
    models.sort_by_key(|model| *model != "gaps");
    let mut fixed = 0;
    let played = play(1, |draw| {
        fixed += assert_laws(draw.in_turn(&models), draw.seed.wrapping_add(draw.number), &mut draw.random());
    });
    println!("the random fixes removed {fixed} bugs");
    assert!(fixed >= played / 3, "the cases test too little");
}
