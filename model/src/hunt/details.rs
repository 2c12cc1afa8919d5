//! One harm of a hunt in full: its heading, its steps, and what the other design does.

use std::fmt::Write;

use fencepost_engine::comparison::{Avoided, Timing};
use fencepost_engine::fair::Stall;
use fencepost_engine::program;
use fencepost_registry::baseline::Unpatched;
use fencepost_registry::config::ComparedConfig;

use super::equal_events::Cost;
use super::kind::HarmKind;
use super::recorded::RecordedHarm;
use super::{Entry, HuntResult, Judged};
use crate::cause::{Case, Cause, Length, rejected_in};
use crate::compare::{Compared, Effect, Presence};
use crate::question::Accepted;
use crate::render::scenario::quoted;
use crate::render::steps::counted;
use crate::render::text::{hanging, numbered, paragraph};
use crate::route::inflected;

pub(super) const UNMET: &str = "An expectation is not met";
const ACCEPTED: &str = "Accepted by the file";

pub(super) fn with_noun(count: usize, noun: &str) -> String {
    format!("{count} {}", inflected(noun, count != 1))
}

fn lead(kind: HarmKind) -> &'static str {
    match kind {
        HarmKind::Introduced => "Introduced",
        HarmKind::TradeOff => "Trade-off",
        HarmKind::Sooner => "Sooner",
    }
}

pub(super) fn cost_title(cost: &Cost) -> String {
    let lead = if cost.fails() { lead(cost.kind) } else { ACCEPTED };
    format!("{lead}: the design {}, {}", cost.harmful.harm, cost.harmful.avoided)
}

/// A cost's events, and the command that shows all its steps.
pub(super) fn cost_details(outcome: &HuntResult, cost: &Cost) -> String {
    let text = cost_description(outcome, cost);
    format!("{}{}  {}\n", numbered(&cost.harmful.events), paragraph(&text), cost_command(cost))
}

pub(super) fn cost_description(outcome: &HuntResult, cost: &Cost) -> String {
    let mut text = cost.outage.as_ref().map_or_default(|outage| format!("{} ", outage.obstacle));
    let _ = write!(text, "After the same events, {} never has this harm, in any order of its steps.", outcome.variant);
    if let Some(known) = &cost.known {
        let _ = write!(text, " These steps have the known bug {}.", known.label());
    }
    if cost.kind == HarmKind::TradeOff {
        text += " This outage also follows the steps with which the baseline loses a record.";
    }
    if cost.fails() {
        let pair = Accepted { harm: cost.name().to_owned(), cause: cost.cause.clone() };
        let _ = write!(text, " {}", Accepted::advice(&[pair]));
    }
    text
}

pub(super) fn cost_command(cost: &Cost) -> String {
    format!("{} --path {}", show(&cost.sides.changed), cost.harmful.path)
}

pub(super) fn recorded_title(harm: &RecordedHarm) -> String {
    let lead = if harm.ruling.fails { lead(HarmKind::Introduced) } else { ACCEPTED };
    format!("{lead}: {}", harm.title)
}

pub(super) fn recorded_description(harm: &RecordedHarm) -> String {
    let mut text = format!("{} No model shows that harm.", harm.sentence);
    if harm.ruling.fails {
        let _ = write!(text, " {}", Accepted::advice(std::slice::from_ref(&harm.pair)));
    }
    text
}

pub(super) fn recorded_details(harm: &RecordedHarm) -> String {
    format!("{}{}  {}\n", paragraph(&recorded_description(harm)), paragraph(&harm.evidence), harm.command)
}

pub(super) fn unmet_details(outcome: &HuntResult) -> String {
    outcome.label.unmet.iter().map(|sentence| paragraph(sentence)).collect()
}

/// The start of a command that shows a path. Only the program that has found it can do that.
fn show(config: &ComparedConfig) -> String {
    let instance = config.instance.as_ref();
    match Unpatched::of(instance).map(Unpatched::address) {
        Some((baseline, name)) => format!("{} show {name}", quoted(&baseline)),
        None => format!("{} show {}", program(), instance.name()),
    }
}

/// For a fixed violation, each larger bound in which a whole search has not found its cause either.
pub(super) fn raised_budgets(entry: &Entry) -> &[String] {
    match entry.compared.as_ref().map(|compared| &compared.presence) {
        Some(Presence::Absent { raised }) => raised,
        _ => &[],
    }
}

pub fn title(judged: &Judged) -> String {
    let entry = &judged.entry;
    let title =
        entry.diagnosis.words(Length::Long).unwrap_or_else(|| format!("{} is violated", entry.diagnosis.property));
    let lead = match entry.effect() {
        Some(Effect::Fixed) => "Fixed",
        _ if entry.compared.as_ref().is_some_and(Compared::is_partial) => "Partly fixed",
        _ if judged.is_expected() && entry.is_added() => ACCEPTED,
        _ if judged.is_expected() => "Expected by the file",
        // The kind is known only at the end of the hunt.
        _ if entry.is_added() => entry.kind.map_or("Added", lead),
        Some(Effect::Undecided) => "Undecided",
        _ if judged.is_new() => "NEW",
        _ => return title,
    };
    format!("{lead}: {title}")
}

pub(super) fn details(outcome: &HuntResult, entry: &Judged) -> String {
    let case = &entry.entry.case;
    let steps = match stall(case) {
        Some(stall) => {
            numbered(&case.config.instance.narrate(&case.path).expect("the hunt found this path"))
                + &endless_steps(&stall)
        }
        None => entry.counterexample.iter().map(crate::check::counterexample::Counterexample::text).collect(),
    };
    let comparison = Some(comparison(outcome, entry)).filter(|text| !text.is_empty()).map(|text| hanging("  ", &text));
    format!("{}{steps}{}  {}\n", paragraph(&description(entry)), comparison.unwrap_or_default(), command(case))
}

/// What the experiments on the other side have shown.
pub(super) fn comparison(outcome: &HuntResult, judged: &Judged) -> String {
    let entry = &judged.entry;
    let Some(compared) = &entry.compared else { return String::new() };
    let is_of_baseline = outcome.fixed.iter().any(|one| std::ptr::eq(one, judged));
    let there = if is_of_baseline { "With the change".to_owned() } else { format!("In {}", outcome.variant) };
    // The steps of a known bug already say where they differ from those with its fix.
    let is_sooner = entry.kind == Some(HarmKind::Sooner);
    let is_explained = judged.counterexample.is_some() && entry.diagnosis.known().is_some() && !is_sooner;
    let parting = compared.parting.iter().filter(|_| !is_explained);
    let mut sentences: Vec<_> = parting.map(|(step, how)| format!("The change acts at step {step}. {how}")).collect();
    sentences.extend(match &compared.presence {
        Presence::Elsewhere(_) => Some(format!("{there}, only other settings or bounds have the same cause.")),
        Presence::Avoided { harmful, .. } => {
            let what = if entry.loses() { "nothing is lost" } else { "the property holds" };
            Some(match harmful.avoided {
                Avoided::InTheBounds => format!("{there}, the property holds in every state of these bounds."),
                Avoided::AfterTheEvents(Timing::Any) => {
                    format!("{there}, {what} after the same events, whenever they occur.")
                }
                Avoided::AfterTheEvents(Timing::AtRest) => {
                    format!("{there}, {what} after the same events, if each occurs while the system is at rest.")
                }
            })
        }
        Presence::Undecided(why) if compared.is_partial() => {
            Some(format!("{there}, these steps do not violate the property, but {why}."))
        }
        Presence::NotFound(why) | Presence::Undecided(why) => {
            Some(format!("{there}, these steps do not violate the property, but the experiment is undecided: {why}."))
        }
        Presence::Absent { raised } if !raised.is_empty() => {
            Some(format!("It stays away also with {}.", raised.join(" or ")))
        }
        Presence::Same(_) | Presence::Absent { .. } => None,
    });
    if !compared.shared_fixes.is_empty() {
        let fixes: Vec<_> = compared.shared_fixes.iter().map(ToString::to_string).collect();
        sentences.push(format!("Another bug hides it, so both designs ran {}.", fixes.join(" and ")));
    }
    if entry.kind == Some(HarmKind::TradeOff) {
        sentences.push("This outage also follows the steps with which the baseline loses a record.".to_owned());
    }
    if is_sooner {
        sentences
            .push("The baseline has this bug only after other events, so the change reaches it sooner.".to_owned());
    }
    let property = entry.diagnosis.property;
    let left = outcome.entries.iter().filter(|other| is_of_baseline && other.properties.contains(&property)).count();
    sentences.extend(
        (left > 0)
            .then(|| format!("The design still violates {property} through {}.", with_noun(left, "other cause(s)"))),
    );
    for (pin, words) in &judged.events_off {
        sentences.push(format!(
            "These steps need {words}, which a hunt otherwise leaves off. `--set {pin}` rules that out."
        ));
    }
    if !is_of_baseline && judged.ruling.fails && entry.is_added() {
        sentences.push(acceptance(judged));
    }
    sentences.join(" ")
}

/// How a file accepts an added violation.
fn acceptance(Judged { entry, properties, .. }: &Judged) -> String {
    let cause = entry.diagnosis.name_in_file().unwrap_or_else(|| entry.name());
    let pairs: Vec<_> =
        properties.iter().map(|property| Accepted { harm: (*property).to_owned(), cause: cause.clone() }).collect();
    Accepted::advice(&pairs)
}

/// The command that shows the case's own steps.
pub fn command(case: &Case) -> String {
    let instance = &case.config.instance;
    let path = if case.shortest && !case.is_stall() { String::new() } else { format!(" --path {}", case.path) };
    let property = (!case.is_stall()).then(|| format!(" --violates {}", instance.property_name(case.property_id())));
    format!("{}{}{path}", show(&case.config), property.unwrap_or_default())
}

#[expect(clippy::similar_names, reason = "a case has a cause")]
pub fn description(judged: &Judged) -> String {
    let Judged { entry, properties, counterexample, .. } = judged;
    let case = &entry.case;
    let (cause, instance, id, steps) = (entry.cause(), &case.config.instance, case.property_id(), case.path.steps());
    let length = if case.shortest { "" } else { ", and perhaps in fewer" };
    let mut sentences = vec![match stall(case) {
        Some(Stall { goal, rounds, .. }) => format!(
            "The faults stop after {steps} steps, but {rounds} rounds of a fair schedule miss the goal that {goal}."
        ),
        None => format!("{} fails in {}{length}.", instance.property_title(id), counted(steps)),
    }];
    if counterexample.is_none() && cause.limit().is_none() {
        sentences.extend(harm_in_values(case));
    }
    sentences.extend(match cause {
        Cause::Several => Some("It disappears only if several rules change.".to_owned()),
        Cause::Permitted(_) => Some("The protocol does not promise the property there.".to_owned()),
        _ if entry.effect() == Some(Effect::Fixed) => None,
        _ => cause
            .repair()
            .map(|fix| fix.harm().map_or_else(|| format!("It disappears {fix}."), |_| "No safe fix is known.".into())),
    });
    let rejected = rejected_in(&case.config).pop().filter(|_| entry.is_added() && entry.diagnosis.known().is_none());
    sentences.extend(rejected.map(|(_, flaw)| format!("A KIP rejected this design. {flaw}")));
    let boundary = "The fixed variant is meant to pass these steps, which test a fix's boundary.";
    sentences.extend(entry.is_at_boundary.then(|| boundary.to_owned()));
    if let [_, others @ ..] = &properties[..]
        && !others.is_empty()
    {
        sentences.push(format!("The cause also violates {}.", others.join(", ")));
    }
    sentences
        .extend(cause.similar_limit(case).map(|limit| format!("That may only delay a known limit: {}", limit.title)));
    sentences.join(" ")
}

/// What is wrong in the last state, if the model has words for that.
pub(super) fn harm_in_values(case: &Case) -> Option<String> {
    let timeline = case.config.instance.timeline(&case.path)?;
    Some(timeline.violation(case.path.steps(), Some(case.property_id()))?.harm.as_ref()?.text.clone())
}

pub fn stall(case: &Case) -> Option<Stall> {
    case.is_stall().then(|| case.config.instance.stall(&case.path))?
}

pub fn endless_steps(Stall { repeated_steps, last_state, .. }: &Stall) -> String {
    let indented = |text: &str| text.lines().flat_map(|line| ["        ", line, "\n"]).collect::<String>();
    let what = if repeated_steps.is_empty() { "no step is left." } else { "only these steps repeat:" };
    format!("  In the end, {what}\n{}  The last state:\n{}", indented(&repeated_steps.join("\n")), indented(last_state))
}
