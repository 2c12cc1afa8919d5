//! The paragraphs about one configuration in the table format. A summary has some of them with `--verbose`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

use fencepost_core::engine::keys::{is_on, text};
use fencepost_core::engine::limits::Cut;
use fencepost_core::registry::custom::Question;
use fencepost_core::registry::names::Name;
use fencepost_core::registry::shipped::Shipped;
use indexmap::{IndexMap, IndexSet};

use super::scope::{self, list};
use super::table::grouped;
use crate::cause::{Diagnosis, Length, harm_rank};
use crate::check::outcome::{Outcome, Run};
use crate::check::plan::Decider;
use crate::check::story::Variation;
use crate::check::verdict::{Answer, Verdict};
use crate::matrix::Matrix;
use crate::render::file_name::free_name;
use crate::render::saved::Chosen;
use crate::render::show;
use crate::render::text::paragraph;
use crate::render::trace;

/// The known causes that a report has explained, each with the violation that showed it.
#[derive(Default)]
pub(super) struct Explained(BTreeMap<String, String>);

impl Explained {
    /// Explains the unexpected verdicts of a run. Only the most harmful violation of a known cause names that cause and
    /// shows its steps.
    pub(super) fn unexpected(&mut self, outcome: &Outcome, run: &Run, program: &str) -> Vec<String> {
        let mut verdicts: Vec<_> = outcome.unexpected(run).collect();
        verdicts.sort_by_key(|verdict| (!verdict.is_summary(), harm_rank(run.subject.model(), &verdict.property)));
        let (mut texts, mut repeated) = (Vec::new(), String::new());
        for verdict in verdicts {
            let cause = run.causes.get(verdict.property.as_str()).filter(|_| !verdict.steps.is_empty());
            let cause = cause.and_then(Diagnosis::known_name);
            let Some(first) = cause.as_ref().and_then(|cause| self.0.get(cause)) else {
                self.0.extend(cause.map(|cause| (cause, run.property_name(&verdict.property).to_owned())));
                texts.push(unexpected(run, verdict, program));
                continue;
            };
            let title = run.subject.property_title(&verdict.property);
            let caveat = run.length_caveat(&verdict.property);
            let _ =
                writeln!(repeated, "  {title} {} steps{caveat}, from the same cause as {first} above.", verdict.found);
        }
        texts.extend((!repeated.is_empty()).then(|| format!("{}:\n{repeated}", run.heading())));
        texts
    }
}

/// Explains an unexpected verdict. A new violation comes with its counterexample.
fn unexpected(run: &Run, verdict: &Verdict, program: &str) -> String {
    let (subject, mut out) = (run.subject.as_ref(), String::new());
    for difference in &verdict.differences {
        if run.telling.is_some() {
            out += &paragraph(difference);
        } else {
            let _ = writeln!(out, "  {difference}");
        }
    }
    match (verdict.found, &verdict.path) {
        (Answer::FailsIn(_), Some(path)) => {
            if verdict.steps.is_empty() {
                let _ = writeln!(out, "  {}", headline(run, verdict));
            } else {
                let shown = path.parse().and_then(|path| show::text(subject, &path, Some(&verdict.property)));
                out.push_str(&shown.expect("the search found this path"));
            }
            let cause = run.causes.get(verdict.property.as_str()).and_then(|one| {
                one.words(Length::Long).or_else(|| Some(format!("It disappears {}.", one.cause.repair()?)))
            });
            out.extend(cause.map(|line| line + "\n"));
            if run.sampled.contains(&verdict.property.as_str()) {
                out += "A random walk found these steps. The search was cut short before it had the shortest path.\n";
            }
            out += &labelled(&commands(run, verdict, run.arguments(), program));
        }
        _ if verdict.is_summary() && run.failed_assertion.is_some() => {
            out.extend(run.failed_assertion.iter().map(ToString::to_string));
        }
        // Give advice on a search that hit a limit only if it got beyond the initial state.
        (Answer::Cut(_), _) if verdict.is_summary() && verdict.unique > 1 && run.story_limit().is_none() => {
            let _ = writeln!(out, "  {}", headline(run, verdict));
            out.extend(sampling(run, verdict, program).map(|(label, command)| format!("  {label} {command}\n")));
        }
        _ => {}
    }
    if out.is_empty() { out } else { format!("{}:\n{out}", run.heading()) }
}

/// The command that goes on where a limit has ended the search.
pub(super) fn sampling(run: &Run, summary: &Verdict, program: &str) -> Option<(&'static str, String)> {
    let is_cut = matches!(summary.found, Answer::Cut(cut) if cut != Cut::Panicked) && summary.unique > 1;
    (is_cut && summary.simulated.is_none() && run.telling.is_none()).then(|| {
        ("To sample deeper states:", format!("{program} check {} --walks 10000 --seed 1", summary.configuration))
    })
}

/// The commands that open and save a counterexample, each after its label. `arguments` name the configuration.
pub(super) fn commands(run: &Run, verdict: &Verdict, arguments: &str, program: &str) -> Vec<(&'static str, String)> {
    let name = run.property_name(&verdict.property);
    let mut arguments = format!("{arguments} --violates {name}");
    if run.sampled.contains(&verdict.property.as_str()) {
        // Those commands take the same walks, and show their violation once a limit ends their own search.
        let _ = write!(arguments, " --time-limit {:.0}", (2.0 * verdict.seconds).ceil());
    }
    let mut all = vec![("Explore it:", format!("{program} explore {arguments}"))];
    let path = verdict.path.as_ref().and_then(|path| path.parse().ok());
    let subject = run.subject.as_ref();
    let has_trace = |path| {
        let property = subject.properties().iter().map(|one| one.id).find(|id| *id == verdict.property);
        trace::yaml(subject, &path, &verdict.property).is_ok()
            || run.telling.is_some() && Chosen { subject, path: &path, property, title: None }.has_trace()
    };
    if path.is_some_and(has_trace) {
        // The shell empties the file before `show` reads its input, which can have the property's name too.
        let file = free_name(Path::new(""), &name.to_lowercase(), &|_| false);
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
            run.subject.property_title(&verdict.property),
            verdict.found,
            run.length_caveat(&verdict.property),
            verdict.expected
        );
    }
    match (verdict.found, verdict.differences.first()) {
        (Answer::Cut(cut), _) if verdict.is_summary() => {
            let depth = match (run.complete_depth, run.decider) {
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

/// Says what was established about each property of one configuration, and within which bounds.
pub(super) fn established(outcome: &Outcome, run: &Run) -> String {
    if run.unviolated.is_none() {
        return String::new();
    }
    let violation = |verdict: &Verdict| {
        let expected = if verdict.as_expected { " (expected)" } else { "" };
        format!("{} {} steps{expected}", run.property_name(&verdict.property), verdict.found)
    };
    let violated = list("Violated", outcome.verdicts(run)[1..].iter().map(violation));
    format!("{}\n{}{violated}{}", title(run), paragraph(&verdict_line(outcome, run, &[])), scope(outcome, run))
}

/// The run's heading. Users select a fixed variant as `fixed`, so it explains the name that the variant has of its own.
pub(super) fn title(run: &Run) -> String {
    let variant = run.subject.name().split(['/', '+']).nth(1).unwrap_or_default();
    let is_fixed = Shipped::named(run.subject.model()).is_some_and(|shipped| shipped.fixed == variant);
    if is_fixed && variant != "fixed" && !variant.starts_with("kafka-") {
        format!("{} ({variant} is the fixed variant)", run.heading())
    } else {
        run.heading()
    }
}

/// The result of one configuration in a sentence, which lists what it `tried`.
pub(super) fn verdict_line(outcome: &Outcome, run: &Run, tried: &[String]) -> String {
    let summary = &outcome.verdicts(run)[0];
    let states = grouped(summary.unique);
    let searched = match (summary.found, summary.simulated) {
        _ if run.story_limit().is_some() => format!("the {states} states before the limit"),
        (Answer::Cut(_), _) => format!("the first {states} states"),
        (_, Some(walks)) => format!("{} random walks through {states} states", grouped(walks.number)),
        (_, None) if matches!(run.decider, Decider::Symbolic { .. }) && tried.is_empty() => {
            format!("all {states} states (symbolic search)")
        }
        (_, None) if matches!(run.decider, Decider::Lean { .. }) => {
            format!("all {states} reduced states (lean symbolic search)")
        }
        (_, None) if run.decider == Decider::Reduced => format!("all {states} reduced states (lean search)"),
        (_, None) if run.telling.as_ref().is_some_and(|one| one.impossible.is_some()) => {
            format!("the {states} states before the story gets stuck")
        }
        (_, None) if run.telling.is_some() => format!("all {states} states of the story"),
        (_, None) => format!("all {states} states"),
    };
    let tried = if tried.is_empty() { String::new() } else { format!(": {}", tried.join(", ")) };
    let partly = run.unviolated.as_ref().is_some_and(|rest| !rest.unchecked.is_empty());
    let violations = outcome.verdicts(run).iter().filter(|verdict| verdict.is_violation());
    match violations.count() {
        0 if summary.simulated.is_some() => format!("No violation in {searched}{tried}. They prove nothing."),
        0 if partly && tried.is_empty() => {
            format!("No violation in {searched}, but some properties were not checked in all of them.")
        }
        0 => format!("No violation in {searched}{tried}."),
        1 => format!("1 property is violated. Checked {searched}{tried}."),
        count => format!("{count} properties are violated. Checked {searched}{tried}."),
    }
}

/// The bounds of a finished run, the properties that it did not violate, and what it left out.
pub(super) fn scope(outcome: &Outcome, run: &Run) -> String {
    let Some(unviolated) = &run.unviolated else { return String::new() };
    let bounds = run.bounds.iter().filter(|key| is_on(&key.value));
    let rest = (!run.bounds.is_empty()).then(|| "all others 0, false or none".to_owned());
    let mut out = list("Bounds", bounds.map(|key| format!("{}={}", key.name, text(&key.value))).chain(rest));
    out += &scope::faults(unviolated);
    let held = if unviolated.sampled { "Not violated" } else { "Holds" };
    out += &scope::names(run.subject.as_ref(), held, unviolated.throughout());
    out += &broken_elsewhere(run);
    out += &scope::names(run.subject.as_ref(), "Not exercised", unviolated.not_exercised.iter().copied());
    out += &scope::unchecked(run.subject.as_ref(), unviolated);
    out += &scope::warnings(&run.warnings);
    out.extend(remarks(outcome, run).iter().map(|remark| paragraph(remark)));
    out
}

/// The footnote to the properties that hold in a release. Each has the first finding that breaks it.
pub(super) fn broken_elsewhere(run: &Run) -> String {
    let all = run.broken_elsewhere().into_iter();
    let items = all.map(|(id, findings)| format!("{} ({})", run.property_name(id), findings[0]));
    list("Outside these bounds, our findings break", items)
}

/// A run's notes, and what its count of states shows.
pub(super) fn remarks(outcome: &Outcome, run: &Run) -> Vec<String> {
    let (summary, violations) = outcome.verdicts(run).split_first().expect("every run has a summary");
    let mut all = outcome.notes(run, &variation);
    if run.decider == (Decider::Symbolic { other_count: true }) {
        all.push("A step that reads two actors violates a property, so --engine fencepost counts more states.".into());
    }
    let is_counted = run.unviolated.is_some() && !matches!(run.decider, Decider::Reduced | Decider::Story);
    if violations.is_empty() && is_counted && adds_no_states(run, summary) {
        all.push("The state count equals that of the unchanged bounds. Another bound may block your change.".into());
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
    let all = run.telling.iter().flat_map(|telling| &telling.variations);
    all.filter(|one| one.is_undecided).map(|one| paragraph(&one.text)).collect()
}

/// The footnote and the warnings of a configuration whose whole result is not shown.
pub(super) fn warnings(run: &Run) -> String {
    let text = broken_elsewhere(run) + &scope::warnings(&run.warnings);
    if text.is_empty() { text } else { format!("{}\n{text}", run.heading()) }
}

/// States each event after which some properties were not checked, such as an unclean election, once for all `runs`.
pub(super) fn unchecked(runs: &[&Run]) -> String {
    let mut notes = IndexMap::<_, (Vec<&str>, IndexSet<&str>)>::new();
    for run in runs {
        for left in run.unviolated.iter().flat_map(|rest| &rest.unchecked) {
            let (configurations, properties) = notes.entry((run.protocol, left.when)).or_default();
            configurations.push(run.subject.name());
            properties.extend(left.properties.iter().map(|id| run.property_name(id)));
        }
    }
    let mut out = String::new();
    for ((protocol, when), (configurations, properties)) in notes {
        let _ = match configurations[..] {
            [only] => writeln!(out, "{only}"),
            _ => writeln!(out, "{} configurations of {protocol}", configurations.len()),
        };
        out += &list(&format!("Not checked {when}"), properties.into_iter().map(str::to_owned));
    }
    out
}

fn adds_no_states(run: &Run, summary: &Verdict) -> bool {
    let changed = Question::parse(&summary.configuration).ok().filter(|question| !question.bounds.is_empty());
    changed.is_some_and(|question| {
        Matrix::embedded(run.subject.model()).rows.iter().any(|row| {
            Name::of(&row.configuration).bounds == Name::of(&question.base).bounds
                && (row.unique, row.generated) == (summary.unique, summary.generated)
        })
    })
}
