//! The result of a hunt, in the formats of `check`.

use std::fmt::Write;

use fencepost_core::engine::fair::Stall;
use fencepost_core::engine::program;
use fencepost_core::registry::Registry;
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};
use serde_json::{Value, json};

use super::base::Regression;
use super::{Entry, Label, Outcome, conclusion};
use crate::cause::{Case, Cause, Diagnosis, Length};
use crate::check::verdict::Answer;
use crate::render::check::counterexample::Counterexample;
use crate::render::check::markdown::{code_block, escaped, page, row};
use crate::render::check::scope::{self, assumptions};
use crate::render::steps::counted;
use crate::render::text::numbered;
use crate::render::text::paragraph;
use crate::route::inflected;

pub(crate) fn text(outcome: &Outcome, registry: &Registry, verbose: bool) -> String {
    let mut out = format!("{}\n", headline(outcome));
    out.extend(outcome.missed.iter().map(|until| paragraph(&format!("The hunt did not find {until}."))));
    out.extend(outcome.label.ignored.iter().map(|sentence| paragraph(sentence)));
    out.extend(outcome.failed_assertion.iter().map(ToString::to_string));
    for (number, entry) in (1..).zip(&outcome.entries) {
        let _ =
            write!(out, "\n{number}. {}\n{}", title(entry), details(entry, counterexample(entry, registry).as_ref()));
    }
    if verbose {
        return out + "\n" + &coverage(outcome);
    }
    let covered = fencepost_fixtures::program::wrap(&outcome.coverage.brief(), 100).join("\n");
    let notes: String = outcome.notes.iter().map(|note| paragraph(note)).collect();
    format!(
        "{out}\n{covered}\n{notes}{}--verbose says what else was not covered.\n",
        scope::warnings(&outcome.coverage.warnings)
    )
}

/// The last lines of the command: one for a pass, or one for each hunt that fails.
pub(crate) fn result(outcomes: &[Outcome]) -> String {
    let failures: String = outcomes.iter().filter_map(failure).flat_map(|line| ["FAIL  ".to_owned(), line]).collect();
    if !failures.is_empty() {
        return format!("\n{failures}");
    }
    let entries = || outcomes.iter().flat_map(|outcome| &outcome.entries);
    let hunts = inflected(&format!("{} hunt(s)", outcomes.len()), outcomes.len() != 1);
    if entries().next().is_none() {
        format!("\nPASS  No violation in {hunts}.\n")
    } else if entries().all(|entry| entry.cause().permitted().is_some()) {
        format!("\nPASS  Only losses that the settings permit in {hunts}.\n")
    } else {
        format!("\nPASS  No new cause in {hunts}. With --fail-on new, known causes do not fail the run.\n")
    }
}

fn failure(outcome: &Outcome) -> Option<String> {
    let (name, conclusion) = (&outcome.label.name, outcome.conclusion());
    let failing: Vec<_> = outcome.entries.iter().filter(|entry| outcome.fails(entry)).collect();
    let mut parts = Vec::new();
    if let Some(worst) = failing.first() {
        let new = failing.iter().filter(|entry| entry.is_new()).count();
        let causes = inflected(&format!("{} cause(s) ({new} new)", failing.len()), failing.len() > 1);
        parts.push(format!(
            "{causes}{} {}.",
            if failing.len() > 1 { ", the worst of them" } else { ":" },
            worst.name()
        ));
        if failing.iter().any(|entry| outcome.refuses(entry)) {
            parts.push("The file is unconditional, so it refuses a loss that its settings permit.".to_owned());
        } else if new == 0 {
            parts.push("To accept known causes, add --fail-on new.".to_owned());
        }
    }
    parts.extend(outcome.cut.iter().map(|cut| format!("Cut short: {cut}.")));
    parts.extend(conclusion.untested(name).map(|_| "Nothing was tested.".to_owned()));
    (conclusion.exit_code() != 0).then(|| format!("{name}: {}\n", parts.join(" ")))
}

/// A new cause for the log of a hunt that goes on.
pub(crate) fn news(entry: &Entry) -> String {
    format!("{}\n  {}\n", title(entry), command(&entry.case))
}

/// Only a new cause has its steps in the report, because it has no page.
fn counterexample(entry: &Entry, registry: &Registry) -> Option<Counterexample> {
    let Entry { diagnosis, case, .. } = entry;
    let subject = case.custom.subject.as_ref();
    (entry.is_new() && !case.is_stall())
        .then(|| Counterexample::of(registry, subject, &case.path, case.property_id(), Some(diagnosis)))
}

/// What a hunt has found so far, for its progress line. A log repeats that line, so it names no cause.
pub(super) fn so_far<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> String {
    let (all, new) = entries.into_iter().fold((0, 0), |(all, new), one| (all + 1, new + usize::from(one.is_new())));
    match all {
        0 => "no violation".to_owned(),
        1 => format!("1 cause ({new} new)"),
        causes => format!("{causes} causes ({new} new)"),
    }
}

/// An entry for the reports of a hunt that has not ended: its title, and its part of `verdicts`.
pub(crate) fn found(entry: &Entry) -> (String, Value) {
    (format!("found: {}, in {}", title(entry), entry.case.custom.subject.name()), verdict(entry, true))
}

fn headline(outcome: &Outcome) -> String {
    let (permitted, others): (Vec<_>, Vec<_>) =
        outcome.entries.iter().partition(|entry| entry.cause().permitted().is_some() && !entry.is_new());
    let mut found = so_far(others);
    match permitted.len() {
        0 => {}
        1 => found.push_str(", besides 1 loss that the settings permit,"),
        losses => found = format!("{found}, besides {losses} losses that the settings permit,"),
    }
    let cut = outcome.cut.as_ref().map(|cut| format!(" Cut short: {cut}."));
    let untested =
        outcome.conclusion().untested(&outcome.label.name).map(|advice| format!(" NOTHING TESTED: {advice}"));
    let problem = cut.or(untested).unwrap_or_default();
    let length = match outcome.effort {
        Some(effort) => format!("with effort {} and", effort.as_secs()),
        None => format!("in {:.0} s, with", outcome.seconds),
    };
    format!("{}: {found} {length} seed {}.{problem}", heading(&outcome.label), outcome.seed)
}

fn heading(Label { name, design, .. }: &Label) -> String {
    if name == design { name.clone() } else { format!("{name} ({design})") }
}

fn title(Entry { diagnosis, case, regression, is_expected, .. }: &Entry) -> String {
    let title = diagnosis.words(Length::Long).unwrap_or_else(|| format!("{} is violated", case.property_name()));
    match regression {
        _ if *is_expected => format!("Expected by the file: {title}"),
        _ if diagnosis.cause.is_new() => format!("NEW: {title}"),
        Some(_) => format!("NEW in this design: {title}"),
        None => title,
    }
}

fn details(entry: &Entry, counterexample: Option<&Counterexample>) -> String {
    let case = &entry.case;
    let steps = match stall(case) {
        Some(stall) => {
            numbered(&case.custom.subject.narrate(&case.path).expect("the hunt found this path"))
                + &endless_steps(&stall)
        }
        None => counterexample.map(Counterexample::text).unwrap_or_default(),
    };
    format!("{}{steps}  {}\n", paragraph(&description(entry, counterexample.is_none())), command(case))
}

/// The command that shows the case's own steps.
fn command(case: &Case) -> String {
    let subject = &case.custom.subject;
    let path = if case.shortest && !case.is_stall() { String::new() } else { format!(" --path {}", case.path) };
    let property = (!case.is_stall()).then(|| format!(" --violates {}", subject.property_name(case.property_id())));
    format!("{} show {}{}{path}", program(), subject.name(), property.unwrap_or_default())
}

fn description(entry: &Entry, with_harm: bool) -> String {
    let Entry { diagnosis: Diagnosis { cause, .. }, case, needs_fixes, regression, properties, other_rules, .. } =
        entry;
    let (subject, id, steps) = (&case.custom.subject, case.property_id(), case.path.steps());
    let length = if case.shortest { "" } else { ", and perhaps in fewer" };
    let stall = stall(case);
    let mut sentences = vec![match &stall {
        Some(Stall { goal, rounds, .. }) => format!(
            "The faults stop after {steps} steps, but {rounds} rounds of a fair schedule miss the goal that {goal}."
        ),
        None => format!("{} fails in {}{length}.", subject.property_title(id), counted(steps)),
    }];
    let story = subject.story(&case.path);
    if with_harm && cause.limit().is_none() {
        sentences.extend(
            story.as_ref().and_then(|story| Some(story.violation(steps, Some(id))?.harm.as_ref()?.text.clone())),
        );
    }
    sentences.extend(match cause {
        Cause::Several => Some("It disappears only if several rules change.".to_owned()),
        Cause::Permitted(_) => Some("The protocol does not promise the property there.".to_owned()),
        _ => cause.repair().map(|repair| format!("It disappears {repair}.{}", repair.warning())),
    });
    sentences.extend(regression.map(|regression| match regression {
        Regression::NotInBase if cause.limit().is_some() && cause.reported_finding().is_none() => {
            "The limit is known, but these steps reach it only with your rules or mutant.".to_owned()
        }
        Regression::NotInBase => "Without your rules and mutant, these steps do not violate the property.".to_owned(),
        Regression::ClaimedFixed => "The fixed variant is meant to remove this cause.".to_owned(),
        Regression::AtBoundary => {
            "The fixed variant is meant to pass these steps, which test a fix's boundary.".to_owned()
        }
    }));
    if let [_, others @ ..] = &properties[..]
        && !others.is_empty()
    {
        sentences.push(format!("The cause also violates {}.", others.join(", ")));
    }
    let limit = cause.similar_limit(case);
    sentences.extend(limit.map(|limit| format!("That may only delay a known limit: {}", limit.cause)));
    sentences.extend(needs_fixes.then(|| "It was seen only after other causes were fixed.".to_owned()));
    if !other_rules.is_empty() {
        sentences.push(format!("Unlike your design, these steps have the fixes {}.", other_rules.join(", ")));
    }
    sentences.join(" ")
}

fn stall(case: &Case) -> Option<Stall> {
    case.is_stall().then(|| case.custom.subject.stall(&case.path))?
}

fn endless_steps(Stall { repeated_steps, last_state, .. }: &Stall) -> String {
    let indented = |text: &str| text.lines().flat_map(|line| ["        ", line, "\n"]).collect::<String>();
    let what = if repeated_steps.is_empty() { "no step is left." } else { "only these steps repeat:" };
    format!("  In the end, {what}\n{}  The last state:\n{}", indented(&repeated_steps.join("\n")), indented(last_state))
}

fn coverage(outcome: &Outcome) -> String {
    let fixes = outcome.entries.iter().any(|entry| entry.cause().repair().is_some());
    let assumed = assumptions(&outcome.assumptions);
    format!("{}{assumed}This says nothing about bounds that were not exhausted.\n", outcome.coverage.text(fixes))
}

/// The report of one hunt. Several hunts each have theirs under `hunts`.
pub(crate) fn json(outcomes: &[Outcome]) -> String {
    let of_one = |outcome: &Outcome| {
        let conclusion = outcome.conclusion();
        json!({
            "version": env!("CARGO_PKG_VERSION"),
            "name": outcome.label.name,
            "design": outcome.label.design,
            "ignored": outcome.label.ignored,
            "assumptions": outcome.assumptions,
            "verdicts": outcome.entries.iter().map(|entry| verdict(entry, outcome.fails(entry))).collect::<Vec<_>>(),
            "coverage": outcome.coverage,
            "warnings": outcome.coverage.warnings,
            "cut": outcome.cut.is_some(),
            "cut_by": outcome.cut,
            "failed_assertion": outcome.failed_assertion,
            "untested": conclusion.untested(&outcome.label.name),
            "seconds": outcome.seconds,
            "effort": outcome.effort.map(|effort| effort.as_secs()),
            "seed": outcome.seed,
            "exit_code": conclusion.exit_code(),
        })
    };
    let mut hunts: Vec<_> = outcomes.iter().map(of_one).collect();
    let verdicts: Vec<_> = hunts.iter().filter_map(|hunt| hunt["verdicts"].as_array()).flatten().cloned().collect();
    let json = match hunts.len() {
        1 => hunts.remove(0),
        _ => json!({
            "version": env!("CARGO_PKG_VERSION"),
            "hunts": hunts,
            "verdicts": verdicts,
            "exit_code": conclusion(outcomes).exit_code(),
        }),
    };
    format!("{json:#}\n")
}

/// One suite per hunt, and one test per cause.
pub(crate) fn junit(outcomes: &[Outcome], registry: &Registry) -> String {
    let mut report = Report::new(program());
    for outcome in outcomes {
        let mut suite = TestSuite::new(&outcome.label.name);
        for entry in &outcome.entries {
            // A cause that does not fail the hunt is not a pass either.
            let mut status = if outcome.fails(entry) {
                TestCaseStatus::non_success(NonSuccessKind::Failure)
            } else {
                TestCaseStatus::skipped()
            };
            status.set_message(title(entry)).set_description(details(entry, counterexample(entry, registry).as_ref()));
            suite.add_test_case(TestCase::new(entry.name(), status));
        }
        // With exit code 1, an entry shows the failure.
        let mut status = if outcome.conclusion().exit_code() > 1 {
            TestCaseStatus::non_success(NonSuccessKind::Error)
        } else {
            TestCaseStatus::success()
        };
        status.set_message(headline(outcome));
        if let Some(failed) = &outcome.failed_assertion {
            status.set_description(failed.to_string());
        }
        let mut whole = TestCase::new("the run as a whole", status);
        whole.set_system_out(coverage(outcome));
        whole.add_properties(outcome.coverage.warnings.iter().map(|warning| ("warning", warning.as_str())));
        whole.add_properties(outcome.label.ignored.iter().map(|sentence| ("note", sentence.as_str())));
        suite.add_test_case(whole);
        report.add_test_suite(suite);
    }
    report.to_string().expect("writing XML to a string cannot fail")
}

/// A table of the hunts, then the worst cause of each that fails, and then all causes and the coverage, folded.
pub(crate) fn markdown(outcomes: &[Outcome], registry: &Registry) -> String {
    let entries = || outcomes.iter().flat_map(|outcome| &outcome.entries);
    let result = match conclusion(outcomes).exit_code() {
        0 if entries().next().is_none() => "no violation found",
        0 if entries().all(|entry| entry.cause().permitted().is_some()) => "only losses that the settings permit",
        0 => "no new cause found",
        2 => "FAILED, nothing was tested",
        4 => "FAILED, cut short",
        _ => "FAILED",
    };
    let warned = if outcomes.iter().all(|one| one.coverage.warnings.is_empty()) { "" } else { "; see the warnings" };
    let (mut rows, mut sections, mut folded, mut shown) = (String::new(), Vec::new(), String::new(), Vec::new());
    for outcome @ Outcome { label, entries, coverage: covered, .. } in outcomes {
        let failing: Vec<_> = entries.iter().filter(|entry| outcome.fails(entry)).collect();
        let problem = (outcome.conclusion().exit_code() > 1).then(|| headline(outcome));
        let failure = problem.or_else(|| failing.first().map(|worst| title(worst)));
        rows += &row(&label.name, failure.as_deref(), &format!("Found {}. {}", so_far(entries), covered.brief()));
        sections.extend(outcome.failed_assertion.iter().map(|failed| code_block(&failed.to_string()) + "\n"));
        // The second hunt of a design finds the same causes again.
        let key = |entry: &Entry| (entry.case.custom.protocol, entry.name());
        let failing: Vec<_> = failing.into_iter().filter(|entry| !shown.contains(&key(entry))).collect();
        shown.extend(failing.iter().map(|entry| key(entry)));
        sections.extend(failing.split_first().map(|(worst, others)| section(label, worst, others, registry)));
        sections.extend(covered.warnings.iter().map(|one| format!("- {}: {}\n\n", escaped(&label.name), escaped(one))));
        let ignored: String = label.ignored.iter().map(|sentence| paragraph(sentence)).collect();
        let causes: String = entries
            .iter()
            .flat_map(|entry| {
                [
                    title(entry),
                    "\n".to_owned(),
                    paragraph(&description(entry, true)),
                    format!("  {}\n", command(&entry.case)),
                ]
            })
            .collect();
        let _ = writeln!(folded, "{}\n{ignored}{causes}{}", headline(outcome), coverage(outcome));
    }
    page(&format!("Hunt: {result}{warned}"), &rows, sections, &folded)
}

fn section(label: &Label, worst: &Entry, others: &[&Entry], registry: &Registry) -> String {
    let mut out = format!("### {}\n\n{}\n\n", escaped(&heading(label)), escaped(&title(worst)));
    let _ = match counterexample(worst, registry) {
        Some(steps) => writeln!(
            out,
            "{}\n\n{}To see it:\n\n{}",
            escaped(&description(worst, false)),
            steps.markdown(),
            code_block(&command(&worst.case))
        ),
        None => writeln!(out, "{}", code_block(&details(worst, None))),
    };
    let others: Vec<_> = others.iter().map(|entry| escaped(&entry.name())).collect();
    out.extend((!others.is_empty()).then(|| format!("These causes also fail the hunt: {}.\n\n", others.join(", "))));
    out
}

/// An entry, with the keys that a violation has in the report of `check`.
fn verdict(entry: &Entry, fails: bool) -> Value {
    let Case { custom, path, shortest, .. } = &entry.case;
    let (subject, id) = (&custom.subject, entry.case.property_id());
    let mut json = json!({
        "configuration": subject.name(),
        "property": id,
        "name": subject.property_name(id),
        "statement": entry.case.statement(),
        "expected": Answer::Holds,
        "found": Answer::FailsIn(path.steps() as u64),
        "as_expected": !fails,
        "path": path.to_string(),
        "steps": subject.narrate(path).expect("the hunt found this path"),
        "shortest": shortest,
        "stall": stall(&entry.case),
        "properties": entry.properties,
        "new": entry.is_new(),
        "expected_by_file": entry.is_expected,
        "regression": entry.regression.is_some(),
        "stored": entry.is_stored,
    });
    for (key, value) in entry.diagnosis.keys() {
        json[key] = value;
    }
    // It names the entry and its file, even where the release is not blamed.
    json["cause"] = json!(entry.name());
    json
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cause::{Lab, Repair};
    use crate::embedded::{Model, records};
    use fencepost_core::engine::fair;
    use fencepost_core::registry::custom::Question;

    /// The endless truncation of KAFKA-15608.
    #[test]
    fn a_stall_has_its_goal_and_its_loop_and_ends_with_the_fix() {
        let registry = Registry::shipped();
        let (lab, paths) = (Lab::quick(&registry), records(Model::named("replication").expect("a model")));
        let stored = paths.iter().find(|path| path.about.starts_with("limit-a-move")).expect("a stored path");
        let question = Question::parse(&stored.configuration).expect("a name");
        let script =
            registry.customize(&question).expect("valid").subject.script(&stored.path.parse().expect("a path"));
        let case = lab.case(question, fair::PROPERTY, &script).expect("a stall");
        assert!(!lab.survives(&case, [&Repair::rule("moved_epoch", "kept")]));
        let entry = Entry::new(Cause::Unknown, case);
        let text = format!("{}\n{}", title(&entry), details(&entry, None));
        let (head, repeated) = text.split_once("only these steps repeat").expect("a loop");
        assert!(head.starts_with("NEW: work-ends") && repeated.contains("fetch from offset"), "{text}");
        assert!(verdict(&entry, true)["stall"]["goal"].as_str().is_some_and(|goal| goal.starts_with("every running")));
    }

    #[test]
    fn the_command_of_a_cause_has_its_path_unless_that_is_the_shortest() {
        let (registry, name) = (Registry::shipped(), "tiering/kafka-4.4/expiry");
        let (lab, question) = (Lab::quick(&registry), Question::parse(name).expect("a name"));
        let subject = registry.resolve(name).expect("a configuration");
        let case = lab.searched(question, subject.find_property("T5").expect("a property"), &lab.limits);
        let mut case = case.expect("a violation");
        for shortest in [true, false] {
            case.shortest = shortest;
            assert_eq!(command(&case).ends_with(&format!("--path {}", case.path)), !shortest);
        }
    }
}
