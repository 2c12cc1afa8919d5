//! The sentences, lists and commands in the answer to one question.

use std::fmt::Write;
use std::path::Path;

use fencepost_engine::keys::{is_on, text};
use fencepost_engine::limits::StopReason;
use fencepost_engine::program;
use fencepost_registry::shipped::Shipped;

use super::scope::{self, list};
use crate::cause::Length;
use crate::check::outcome::Run;
use crate::check::schedule::Decider;
use crate::check::story::Variation;
use crate::check::verdict::{Answer, Verdict};
use crate::render::file_name::free_name;
use crate::render::saved::Chosen;
use crate::render::text::{grouped, paragraph};
use crate::render::trace;

/// The command that goes on where a limit has ended the search.
pub(super) fn sampling(run: &Run) -> Option<(&'static str, String)> {
    let (summary, program) = (run.summary(), program());
    let is_cut = matches!(summary.found, Answer::Cut(cut) if cut != StopReason::Panicked) && summary.unique > 1;
    (is_cut && summary.simulated.is_none() && run.story_report.is_none()).then(|| {
        ("To sample deeper states:", format!("{program} check {} --walks 10000 --seed 1", summary.configuration))
    })
}

/// The commands that open and save a counterexample, each after its label. `arguments` name the configuration.
pub(super) fn commands(run: &Run, verdict: &Verdict, arguments: &str) -> Vec<(&'static str, String)> {
    let (name, program) = (run.property_name(&verdict.property), program());
    let mut arguments = format!("{arguments} --violates {name}");
    if run.is_sampled(&verdict.property) {
        // Those commands take the same walks, and show their violation once a limit ends their own search.
        let _ = write!(arguments, " --time-limit {:.0}", (2.0 * verdict.seconds).ceil());
    }
    let mut all = vec![("Explore it:", format!("{program} explore {arguments}"))];
    let path = verdict.path.as_ref().and_then(|path| path.parse().ok());
    let instance = run.instance.as_ref();
    let has_trace = |path| {
        let property = instance.properties().iter().map(|one| one.id).find(|id| *id == verdict.property);
        trace::yaml(instance, &path, &verdict.property).is_ok()
            || run.story_report.is_some() && Chosen { instance, path: &path, property, title: None }.has_trace()
    };
    if path.is_some_and(has_trace) {
        // The shell empties the file before `show` reads its input, which can have the property's name too.
        let file = free_name(Path::new(""), &name.to_lowercase());
        all.push(("Save it:", format!("{program} show {arguments} --format yaml > {}", file.display())));
    }
    all
}

pub(super) fn labelled(commands: &[(&str, String)]) -> String {
    commands.iter().map(|(label, command)| format!("{label:13} {command}\n")).collect::<Vec<_>>().concat()
}

/// An unexpected verdict in one line.
pub(super) fn headline(run: &Run, verdict: &Verdict) -> String {
    if let Some(failed) = run.failed_assertion.as_ref().filter(|_| verdict.is_summary()) {
        return failed.headline();
    }
    if let Some(limit) = run.story_limit().filter(|_| verdict.is_summary()) {
        return limit.to_owned();
    }
    if !verdict.is_summary() && verdict.differences.is_empty() {
        return format!(
            "{} {}{}; expected: {}",
            run.instance.property_title(&verdict.property),
            verdict.found,
            run.length_caveat(&verdict.property),
            verdict.expected
        );
    }
    match (verdict.found, verdict.differences.first()) {
        (Answer::Cut(cut), _) if verdict.is_summary() => {
            let depth = match (run.complete_depth(), run.decider) {
                (Some(depth), _) => format!("; complete up to depth {depth}"),
                (None, Decider::Stateright) => "; a depth-first search completes no depth".to_owned(),
                (None, _) => String::new(),
            };
            format!("cut short ({cut}) after {} states{depth}", grouped(verdict.unique))
        }
        (_, Some(difference)) => difference.clone(),
        (_, None) => "no row in the matrix".to_owned(),
    }
}

/// The run's heading. Users select a fixed variant as `fixed`, so it explains the name that the variant has of its own.
pub(super) fn title(run: &Run) -> String {
    let variant = run.instance.name().split(['/', '+']).nth(1).unwrap_or_default();
    let is_fixed = Shipped::named(run.instance.model()).is_some_and(|shipped| shipped.fixed == variant);
    if is_fixed && variant != "fixed" && !variant.starts_with("kafka-") {
        format!("{} ({variant} is the fixed variant)", run.heading())
    } else {
        run.heading()
    }
}

/// The result of one configuration in a sentence.
pub(super) fn verdict_line(run: &Run) -> String {
    let summary = run.summary();
    let states = grouped(summary.unique);
    let searched = match (summary.found, summary.simulated) {
        _ if run.story_limit().is_some() => format!("the {states} states before the limit"),
        (Answer::Cut(_), _) => format!("the first {states} states"),
        _ if run.ended_at_rows => format!("{states} states, until every row of the table had failed"),
        (_, Some(walks)) => format!("{} random walks through {states} states", grouped(walks.number)),
        (_, None) if matches!(run.decider, Decider::Symbolic { .. }) => {
            format!("all {states} states (symbolic search)")
        }
        (_, None) if matches!(run.decider, Decider::Lean { .. }) => {
            format!("all {states} reduced states (lean symbolic search)")
        }
        (_, None) if matches!(run.decider, Decider::Reduced | Decider::Forgetting) => {
            format!("all {states} reduced states (lean search)")
        }
        (_, None) if run.story_report.as_ref().is_some_and(|one| one.impossible.is_some()) => {
            format!("the {states} states before the story gets stuck")
        }
        (_, None) if run.story_report.is_some() => format!("all {states} states of the story"),
        (_, None) => format!("all {states} states"),
    };
    let partly = run.unviolated.as_ref().is_some_and(|rest| !rest.unchecked.is_empty());
    let violations = run.judged.verdicts.iter().filter(|verdict| verdict.is_violation());
    match violations.count() {
        0 if summary.simulated.is_some() => format!("No violation in {searched}. They prove nothing."),
        0 if partly => {
            format!("No violation in {searched}, but some properties were not checked in all of them.")
        }
        0 => format!("No violation in {searched}."),
        1 => format!("1 property is violated. Checked {searched}."),
        count => format!("{count} properties are violated. Checked {searched}."),
    }
}

/// The bounds of a finished run, the properties that it did not violate, and what it left out.
pub(super) fn scope(run: &Run) -> String {
    let Some(unviolated) = &run.unviolated else { return String::new() };
    let bounds = run.bounds().filter(|key| is_on(&key.value));
    let rest = run.bounds().next().map(|_| "all others 0, false or none".to_owned());
    let mut out = list("Bounds", bounds.map(|key| format!("{}={}", key.name, text(&key.value))).chain(rest));
    out += &scope::faults(unviolated);
    let held = if unviolated.sampled { "Not violated" } else { "Holds" };
    out += &scope::names(run.instance.as_ref(), held, unviolated.throughout());
    out += &broken_elsewhere(run);
    out += &scope::names(run.instance.as_ref(), "Not exercised", unviolated.not_exercised.iter().copied());
    out += &scope::unchecked(run.instance.as_ref(), unviolated);
    out += &scope::warnings(&run.judged.warnings);
    out.extend(remarks(run).iter().map(|remark| paragraph(remark)));
    out
}

/// The footnote to the properties that hold in a release. Each has the first finding that breaks it.
fn broken_elsewhere(run: &Run) -> String {
    let all = run.broken_elsewhere().into_iter();
    let items = all.map(|(id, findings)| format!("{} ({})", run.property_name(id), findings[0]));
    list("Outside these bounds, our findings break", items)
}

/// A run's notes, and why its count of states can differ.
pub(super) fn remarks(run: &Run) -> Vec<String> {
    let mut all = run.notes(&variation);
    if run.decider == (Decider::Symbolic { other_count: true }) {
        all.push("A step that reads two actors violates a property, so --engine fencepost counts more states.".into());
    }
    all
}

/// A story's result under a weaker assumption, with the cause of its first violation.
fn variation(one: &Variation) -> Option<String> {
    let cause = one.cause.as_ref().filter(|one| one.cause.permitted().is_none());
    let cause = cause.and_then(|one| one.words(Length::Short));
    let cause = cause.map(|cause| format!(" The cause of {}: {}.", one.violated[0], cause.trim_end_matches('.')));
    (!one.is_undecided).then(|| one.text.clone() + &cause.unwrap_or_default())
}

/// The searches after a story's pass that were too large to decide anything.
pub(super) fn undecided(run: &Run) -> String {
    let all = run.story_report.iter().flat_map(|story_report| &story_report.variations);
    all.filter(|one| one.is_undecided).map(|one| paragraph(&one.text)).collect()
}
