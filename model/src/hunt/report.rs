//! The result of a hunt, in the formats of `check`.

use std::fmt::Write;

use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};
use serde_json::{Value, json};

use super::base::Regression;
use super::coverage::{Coverage, Size, StoredPaths};
use super::searches::internal;
use super::{Entry, Outcome};
use crate::cause::{Case, Cause};
use crate::check::verdict::Answer;
use crate::engine::fair::Stall;
use crate::render::bug::kafka_bug;
use crate::render::check::ci::code_block;
use crate::render::check::table::grouped;
use crate::render::check::{assumptions, paragraph, scope, wrapped};

pub(crate) fn text(outcome: &Outcome, program: &str) -> String {
    let mut out = format!("{}\n", headline(outcome));
    out.extend(outcome.failed_assertion.iter().map(ToString::to_string));
    for (number, entry) in (1..).zip(&outcome.entries) {
        let _ = write!(out, "\n{number}. {}", entry_text(entry, program));
    }
    out + "\n" + &coverage(outcome)
}

pub(crate) fn entry_text(entry: &Entry, program: &str) -> String {
    format!("{}\n{}", title(entry), details(entry, program))
}

/// What a hunt has found so far, for its progress line. A log repeats that line, so it names no cause.
pub(super) fn so_far(entries: &[Entry]) -> String {
    let new = entries.iter().filter(|entry| entry.is_new()).count();
    match entries.len() {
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
    let new = outcome.entries.iter().filter(|entry| entry.is_new()).count();
    let permitted = outcome.entries.iter().filter(|entry| entry.cause.permitted().is_some() && !entry.is_new()).count();
    let mut found = match outcome.entries.len() - permitted {
        0 => "no violation".to_owned(),
        1 => format!("1 cause ({new} new)"),
        causes => format!("{causes} causes ({new} new)"),
    };
    match permitted {
        0 => {}
        1 => found.push_str(", besides 1 loss that the settings permit,"),
        _ => found = format!("{found}, besides {permitted} losses that the settings permit,"),
    }
    let cut = outcome.cut.as_ref().map(|cut| format!(" Cut short: {cut}."));
    let untested = outcome.conclusion().untested(&outcome.design).map(|advice| format!(" NOTHING TESTED: {advice}"));
    let problem = cut.or(untested).unwrap_or_default();
    let length = match outcome.effort {
        Some(effort) => format!("with effort {} and", effort.as_secs()),
        None => format!("in {:.0} s, with", outcome.seconds),
    };
    format!("{}: {found} {length} seed {}.{problem}", outcome.design, outcome.seed)
}

fn title(Entry { cause, case, regression, came_later, .. }: &Entry) -> String {
    let property = case.custom.subject.property_name(case.property_id());
    let title = match cause {
        _ if *came_later => {
            format!("{property} is violated in the model, in a way that is known only from later releases")
        }
        Cause::Finding(finding) => format!("Known finding {}: {}", finding.name, finding.title),
        Cause::FixedInKafka(bug, _) => format!("{}: {}", kafka_bug(bug), bug.title),
        Cause::Limit(limit) => limit.title(),
        Cause::Permitted(when) => format!("Permitted by the settings: {property} is violated {when}"),
        Cause::Design(_) | Cause::Several | Cause::Unknown => format!("NEW: {property} is violated"),
    };
    if regression.is_some() && !cause.is_new() { format!("NEW in this design: {title}") } else { title }
}

fn details(Entry { cause, case, needs_fixes, regression, properties, .. }: &Entry, program: &str) -> String {
    let (subject, id, steps) = (&case.custom.subject, case.property_id(), case.path.steps());
    let length = if case.shortest { "" } else { ", and perhaps in fewer" };
    let stall = stall(case);
    let mut sentences = vec![match &stall {
        Some(Stall { goal, rounds, .. }) => format!(
            "The faults stop after {steps} steps, but {rounds} rounds of a fair schedule miss the goal that {goal}."
        ),
        None => format!("{} fails in {steps} steps{length}.", subject.property_title(id)),
    }];
    if cause.is_new() && stall.is_none() {
        sentences.push(format!("Its promise is \"{}\".", case.statement()));
    }
    let story = subject.story(&case.path);
    if cause.limit().is_none() {
        sentences.extend(
            story.as_ref().and_then(|story| Some(story.violation(steps, Some(id))?.harm.as_ref()?.text.clone())),
        );
    }
    sentences.extend(match cause {
        Cause::Several => Some("It disappears only if several rules change.".to_owned()),
        Cause::Permitted(_) => Some("The protocol does not promise the property there.".to_owned()),
        _ => cause.repair().map(|repair| format!("It disappears {repair}.")),
    });
    sentences.extend(regression.map(|regression| match regression {
        Regression::NotInBase => "Without your rules and mutant, these steps do not violate the property.".to_owned(),
        Regression::ClaimedFixed => "The fixed variant is meant to remove this cause.".to_owned(),
    }));
    if let [_, others @ ..] = &properties[..]
        && !others.is_empty()
    {
        sentences.push(format!("The cause also violates {}.", others.join(", ")));
    }
    let limit = cause.similar_limit(case);
    sentences.extend(limit.map(|limit| format!("That may only delay a known limit: {}", limit.cause)));
    sentences.extend(needs_fixes.then(|| "It was seen only after other causes were fixed.".to_owned()));
    if let Some(stall) = stall {
        let command = format!("  {program} show {} --path {}\n", subject.name(), case.path);
        return paragraph(&sentences.join(" ")) + &numbered_steps(case) + &endless_steps(&stall) + &command;
    }
    // A new cause has no page, so its own path must be visible.
    let mut own_steps = String::new();
    if (cause.is_new() || regression.is_some()) && !case.shortest {
        sentences.push(
            "The command prints a shortest violation, whose cause can differ from that of these steps.".to_owned(),
        );
        own_steps = numbered_steps(case);
    }
    format!(
        "{}{own_steps}  {program} show {} --violates {}\n",
        paragraph(&sentences.join(" ")),
        subject.name(),
        subject.property_name(id)
    )
}

fn stall(case: &Case) -> Option<Stall> {
    case.is_stall().then(|| internal(&case.custom).stall(&case.path))?
}

fn numbered_steps(case: &Case) -> String {
    let mut out = String::new();
    for (number, step) in (1..).zip(case.custom.subject.narrate(&case.path).expect("the hunt found this path")) {
        let _ = writeln!(out, "  {number:>4}  {step}");
    }
    out
}

fn endless_steps(Stall { repeated_steps, last_state, .. }: &Stall) -> String {
    let indented = |text: &str| text.lines().flat_map(|line| ["        ", line, "\n"]).collect::<String>();
    let what = if repeated_steps.is_empty() { "no step is left." } else { "only these steps repeat:" };
    format!("  In the end, {what}\n{}  The last state:\n{}", indented(&repeated_steps.join("\n")), indented(last_state))
}

fn coverage(outcome: &Outcome) -> String {
    let Coverage {
        sizes,
        possible,
        exhausted,
        sampled_configurations,
        walks,
        fair_runs,
        only_sampled,
        never_enabled,
        never_occurred,
        never_varied,
        never_checked,
        stored_paths: StoredPaths { replayed, violating, searched, skipped, unfit },
        warnings,
        gaps,
        ..
    } = &outcome.coverage;
    let fixes = outcome.entries.iter().any(|entry| entry.cause.repair().is_some());
    let mut out = String::new();
    if *replayed > 0 {
        let _ = writeln!(
            out,
            "Stored counterexamples: {replayed} replayed, {violating} still failing; {searched} brief searches in the others' bounds."
        );
    }
    if *unfit > 0 {
        let _ = writeln!(out, "Stored counterexamples that do not fit your settings: {unfit} not replayed.");
    }
    if *skipped > 0 {
        let _ = writeln!(out, "Stored counterexamples that no longer fit the model: {skipped} skipped.");
    }
    let _ = writeln!(
        out,
        "Exhausted {} configurations with {} states{}:",
        grouped(exhausted.len() as u64),
        grouped(exhausted.values().fold(0, |sum, states| states.saturating_add(sum))),
        if fixes { ", mostly with the fixes above" } else { "" },
    );
    for Size { bounds, combinations, complete, all_triples } in sizes {
        let count = |faults: usize| combinations.get(faults).copied().unwrap_or(0);
        let (more, [singles, pairs]) = (combinations.iter().skip(3).sum::<usize>(), possible);
        let reach = match count(0) {
            _ if *complete => "every combination of faults".to_owned(),
            _ if *all_triples => {
                format!("every three kinds of fault; {} sets in all", combinations.iter().sum::<usize>())
            }
            0 => "not exhausted".to_owned(),
            _ => format!("{} of {singles} single faults, {} of {pairs} pairs, {more} larger sets", count(1), count(2)),
        };
        let _ = writeln!(out, "  {}: {reach}", if bounds.is_empty() { "the given bounds" } else { bounds });
    }
    if sizes.iter().any(|size| !size.complete) || *walks > 0 && !only_sampled.is_empty() {
        let (walks, configurations) = (grouped(*walks), grouped(*sampled_configurations));
        let _ = writeln!(
            out,
            "Only sampled: more faults and larger sizes, by {walks} walks on {configurations} configurations."
        );
        if !only_sampled.is_empty() {
            out += &wrapped("  In no exhausted configuration:", 4, only_sampled.iter().cloned());
        }
    }
    if *fair_runs > 0 {
        let _ = writeln!(out, "Endless work: sampled by {} fair runs without further faults.", grouped(*fair_runs));
    }
    if !never_enabled.is_empty() {
        out += &wrapped("Never enabled:", 2, never_enabled.iter().cloned());
    }
    if !never_occurred.is_empty() {
        out += &wrapped("Enabled, but never occurred:", 2, never_occurred.iter().map(ToString::to_string));
    }
    if !never_varied.is_empty() {
        out += &wrapped("Never varied:", 2, never_varied.iter().cloned());
    }
    if !never_checked.is_empty() {
        out += &wrapped("Never checked:", 2, never_checked.iter().map(ToString::to_string));
    }
    if !gaps.is_empty() {
        let _ = write!(out, "Properties:\n{gaps}");
    }
    out += &assumptions(&outcome.assumptions);
    out + &scope::warnings(warnings) + "This says nothing about bounds that were not exhausted.\n"
}

/// The JSON, `JUnit` and Markdown reports.
pub(crate) fn files(outcome: &Outcome, program: &str) -> [String; 3] {
    let conclusion = outcome.conclusion();
    let json = json!({
        "version": env!("CARGO_PKG_VERSION"),
        "design": outcome.design,
        "assumptions": outcome.assumptions,
        "verdicts": outcome.entries.iter().map(|entry| verdict(entry, outcome.fails(entry))).collect::<Vec<_>>(),
        "coverage": outcome.coverage,
        "warnings": outcome.coverage.warnings,
        "cut": outcome.cut.is_some(),
        "cut_by": outcome.cut,
        "failed_assertion": outcome.failed_assertion,
        "untested": conclusion.untested(&outcome.design),
        "seconds": outcome.seconds,
        "effort": outcome.effort.map(|effort| effort.as_secs()),
        "seed": outcome.seed,
        "exit_code": conclusion.exit_code(),
    });
    let (mut report, mut suite) = (Report::new(program), TestSuite::new(&outcome.design));
    for entry in &outcome.entries {
        // A cause that does not fail the hunt is not a pass either.
        let mut status = if outcome.fails(entry) {
            TestCaseStatus::non_success(NonSuccessKind::Failure)
        } else {
            TestCaseStatus::skipped()
        };
        status.set_message(title(entry)).set_description(details(entry, program));
        suite.add_test_case(TestCase::new(entry.name(), status));
    }
    // With exit code 1, an entry shows the failure.
    let mut status = if conclusion.exit_code() > 1 {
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
    for warning in &outcome.coverage.warnings {
        whole.add_property(("warning", warning.as_str()));
    }
    suite.add_test_case(whole);
    report.add_test_suite(suite);
    let result = match conclusion.exit_code() {
        0 if outcome.entries.is_empty() => "no violation found",
        0 if outcome.entries.iter().all(|entry| entry.cause.permitted().is_some()) => {
            "only losses that the settings permit"
        }
        0 => "no new cause found",
        2 => "FAILED, nothing was tested",
        4 => "FAILED, cut short",
        _ => "FAILED",
    };
    let warned = if outcome.coverage.warnings.is_empty() { "" } else { "; see the warnings" };
    let mut markdown = format!("## Hunt: {result}{warned}\n\n");
    code_block(&mut markdown, &text(outcome, program));
    [format!("{json:#}\n"), report.to_string().expect("writing XML to a string cannot fail"), markdown]
}

/// An entry, with the keys that a violation has in the report of `check`.
fn verdict(entry: &Entry, fails: bool) -> Value {
    let Case { custom, path, shortest, .. } = &entry.case;
    let (subject, id) = (&custom.subject, entry.case.property_id());
    json!({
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
        "cause": entry.name(),
        "properties": entry.properties,
        "new": entry.is_new(),
        "regression": entry.regression.is_some(),
        "stored": entry.is_stored,
        "finding": entry.cause.reported_finding().filter(|_| !entry.came_later).map(|finding| finding.name),
        "kafka_bug": entry.cause.kafka_bug().filter(|_| !entry.came_later).map(|bug| &bug.id),
        "known_limit": entry.cause.limit().map(|limit| &limit.cause),
        "permitted": entry.cause.permitted(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cause::{Lab, Repair};
    use crate::embedded::{Model, records};
    use crate::engine::fair;
    use crate::registry::Registry;
    use crate::registry::custom::Question;

    /// The endless truncation of KAFKA-15608.
    #[test]
    fn a_stall_has_its_goal_and_its_loop_and_ends_with_the_fix() {
        let registry = Registry::shipped();
        let (lab, paths) = (Lab::quick(&registry), records(Model::named("replication").expect("a model")));
        let stored = paths.iter().find(|path| path.about.starts_with("limit-a-move")).expect("a stored path");
        let question = Question::parse(&stored.configuration).expect("a name");
        let script =
            internal(&registry.customize(&question).expect("valid")).script(&stored.path.parse().expect("a path"));
        let case = lab.case(question, fair::PROPERTY, &script).expect("a stall");
        assert!(!lab.survives(&case, [&Repair::rule("moved_epoch", "kept")]));
        let entry = Entry::new(Cause::Unknown, case);
        let text = entry_text(&entry, "fencepost-model");
        let (head, repeated) = text.split_once("only these steps repeat").expect("a loop");
        assert!(head.starts_with("NEW: work-ends") && repeated.contains("fetch from offset"), "{text}");
        assert!(verdict(&entry, true)["stall"]["goal"].as_str().is_some_and(|goal| goal.starts_with("every running")));
    }

    #[test]
    fn a_new_cause_lists_its_steps_unless_show_prints_them() {
        let (registry, name) = (Registry::shipped(), "tiering/kafka-4.4/expiry");
        let (lab, question) = (Lab::quick(&registry), Question::parse(name).expect("a name"));
        let subject = registry.resolve(name).expect("a configuration");
        let case = lab.searched(question, subject.find_property("T5").expect("a property"), &lab.limits);
        let mut case = case.expect("a violation");
        let last = subject.narrate(&case.path).expect("a path").pop().expect("a step");
        for shortest in [true, false] {
            case.shortest = shortest;
            let entry = Entry::new(Cause::Unknown, case.clone());
            assert_eq!(details(&entry, "fencepost-model").contains(&last), !shortest);
        }
    }
}
