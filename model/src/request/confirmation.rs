//! Decides whether a run of `check` has shown a named bug, and whether the bug's fix stops the same steps.

use fencepost_core::registry::Registry;
use fencepost_core::registry::custom::Question;

use crate::cause::{Case, Lab};
use crate::check::outcome::Run;
use crate::check::verdict::Verdict;
use crate::render::steps::counted;
use crate::route::{BugRun, NamedBug};

pub(crate) fn confirmation(bug: &NamedBug, case: &Case) -> String {
    let fix = if bug.safe_fix().is_some() { " With its fix alone, the same steps do not." } else { "" };
    format!("Its counterexample violates {} in {}.{fix}", case.property_name(), counted(case.path.steps()))
}

/// True if the steps no longer violate their property with the fix, or if the bug has no fix to try.
fn is_stopped(bug: &NamedBug, case: &Case, lab: &Lab<'_>) -> bool {
    bug.fix.as_ref().is_none_or(|fix| !lab.survives(case, [fix]))
}

/// The bug's counterexample, if its fix stops that.
pub(crate) fn on_own_steps(
    bug: &NamedBug,
    run: &Run,
    verdicts: &[Verdict],
    registry: &Registry,
) -> Result<Case, &'static str> {
    let (lab, subject, BugRun { property, path, .. }) = (Lab::quick(registry), &run.subject, &bug.shortest);
    let violation = || {
        let shortest = verdicts.iter().find(|one| one.property == *property)?.path.as_ref()?.parse().ok()?;
        let script = subject.stored_script(path.as_ref().unwrap_or(&shortest)).ok()?;
        lab.case(Question::parse(subject.name()).ok()?, subject.find_property(property).ok()?, &script)
    };
    let case = violation().ok_or("does not appear")?;
    if is_stopped(bug, &case, &lab) { Ok(case) } else { Err("remains with its fix") }
}

/// A violation of the run that has the bug as its cause, and that its fix stops.
pub(crate) fn within_own_bounds(
    bug: &NamedBug,
    run: &Run,
    verdicts: &[Verdict],
    registry: &Registry,
) -> Result<Case, &'static str> {
    let (lab, subject) = (Lab::quick(registry), run.subject.as_ref());
    let BugRun { configuration, property, path } = &bug.shortest;
    let found =
        verdicts.iter().filter_map(|one| lab.case_at(subject, &one.path.as_ref()?.parse().ok()?, &one.property));
    let mut found: Vec<_> = found.collect();
    found.sort_by_key(|case| case.property_id() != property);
    let has_the_bug = |case: &&Case| {
        // A brief table names only the causes of its rows.
        let diagnosis = run.causes.get(case.property_id()).cloned().unwrap_or_else(|| lab.diagnose(case));
        // The caller has seen the bug's fix stop these steps. For the bug's own property, that is enough unless they are
        // known to have another cause.
        if diagnosis.known().is_some() { bug.is_cause(&diagnosis) } else { case.property_id() == property }
    };
    // A shorter violation with another cause can hide the bug's own steps.
    let hidden = || {
        let hiding = found.first().filter(|case| case.property_id() == property)?;
        let usual = match path {
            Some(path) => lab.case_at(registry.resolve(configuration).ok()?.as_ref(), path, property),
            None => lab.shortest(&Question::parse(configuration).ok()?, hiding.property, &lab.limits).ok()?,
        };
        lab.moved(&usual?, hiding.question.clone())
    };
    let is_fixed = |case: &Case| is_stopped(bug, case, &lab);
    let shown =
        found.iter().filter(|case| is_fixed(case)).find(has_the_bug).cloned().or_else(|| hidden().filter(is_fixed));
    shown.ok_or(match found.iter().any(|case| case.property_id() == property) {
        _ if subject.walks().is_some() => "These random walks do not show the bug",
        true => "These bounds show another cause, and not the bug",
        false => "These bounds are too small to show the bug",
    })
}
