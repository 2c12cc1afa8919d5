//! The step of a counterexample at which the design errs, and the same steps with the fix.

use std::sync::Arc;

use fencepost_fixtures::variants::history::{Bug, history};

use super::{Case, Cause, Lab, Repair, bug_on_path, rejected_in, repaired};
use crate::engine::path::Indices;
use crate::engine::story::Story;
use crate::engine::survey::Facts;
use crate::findings::FINDINGS;
use crate::registry::custom::Question;
use crate::registry::shipped::Shipped;
use crate::registry::{Registry, Subject};

const KAFKAS_BUG: &str = "is the bug";
/// A fix can also change a harmless step, for example by adding an epoch to each request.
const FIRST_DIFFERENCE: &str = "The runs with and without the fix first differ";
const PLANTED: &str = "The planted bug acts";
const FIRST_VIOLATION: &str = "The first property fails";
const NEVER_IN_KAFKA: &str = "Kafka never had this design.";

pub(crate) struct Mistake {
    pub(crate) cause: Cause,
    pub(crate) step: usize,
    /// What happens at that step, as in "The guarantee ends".
    lead: &'static str,
    pub(crate) why: String,
    /// What the fix changes at that step, unless [`Self::why`] says that.
    pub(crate) instead: Option<String>,
    pub(crate) fix: Option<Fix>,
}

/// A path's choices under another design.
pub(crate) struct Fix {
    /// Names the design, as in "with --rule stamp=mapped".
    pub(crate) design: String,
    pub(crate) story: Story,
    /// If the design differs by one change: its configuration, and what its last state shows.
    pub(crate) outcome: Option<(Arc<dyn Subject>, Facts)>,
}

/// A violation whose story is being told.
#[derive(Clone, Copy)]
pub(crate) struct Told<'a> {
    pub(crate) subject: &'a dyn Subject,
    pub(crate) path: &'a Indices,
    /// The id of the violated property.
    pub(crate) property: &'a str,
    pub(crate) story: &'a Story,
}

/// The finding that is stored for this property of this configuration.
pub(crate) fn stored_cause(configuration: &str, property: &str) -> Option<Cause> {
    let mut findings = FINDINGS.iter().filter(|finding| finding.properties.contains(&property));
    findings.find(|finding| finding.shows_in(configuration)).map(Cause::Finding)
}

impl Mistake {
    /// Without a `cause`, this takes the first change that stops these steps.
    pub(crate) fn of(registry: &Registry, told: Told<'_>, cause: Option<Cause>) -> Self {
        let (lab, Told { subject, path, property, story }) = (Lab::quick(registry), told);
        let script = subject.internal().map(|internal| internal.script(path));
        let case = script.as_ref().and_then(|script| {
            lab.case(Question::parse(subject.name()).ok()?, subject.find_property(property).ok()?, script)
        });
        let cause = cause.or_else(|| case.as_ref().map(|case| first_cause(&lab, case))).unwrap_or(Cause::Unknown);
        let cause = case.as_ref().and_then(|case| cause.historic(&lab, case)).unwrap_or(cause);
        let with_one_change = || {
            let (repair, script) = (cause.repair()?, script.as_ref()?);
            let subject = registry.customize(&repaired(&case.as_ref()?.question, [&repair])).ok()?.subject;
            let (story, facts) = subject.internal().map(|one| (one.repeated(script), one.facts_after(script)))?;
            let design = match (cause.kafka_bug(), &repair) {
                (Some(bug), Repair::Mutant(_)) if !bug.is_withdrawn() => format!("with the fix for {}", bug.id),
                _ => repair.to_string(),
            };
            Some(Fix { design, story, outcome: Some((subject, facts)) })
        };
        let fixed_variant = || {
            let fixed = subject.fixed_story(path)?;
            Some(Fix { design: "in the fixed variant".to_owned(), story: fixed.story, outcome: None })
        };
        let fix = with_one_change().or_else(fixed_variant);
        // The fixed variant can avoid these steps to a limit, but that does not make its difference a fix.
        let has_fix = cause.limit().is_none() || cause.repair().is_some();
        let helps = fix.as_ref().filter(|fix| has_fix && fix.story.verdict(property).is_none());
        let fork = helps.and_then(|fix| Some((story.fork(&fix.story, property)?, &fix.story)));
        let first = story.frames.iter().flat_map(|frame| &frame.violations).next();
        let step = fork.map(|(step, _)| step).or(first.map(|violation| violation.since)).unwrap_or(story.steps());
        let observed = || {
            let contrast = fork.and_then(|(step, fixed)| story.contrast(fixed, step));
            let violation = story.violation(step, Some(property)).map(|violation| story.explain(step, violation));
            contrast.or(violation).unwrap_or_else(|| "From here on, the steps differ with the fix.".to_owned())
        };
        let mut rejected = case.as_ref().and_then(|case| rejection(case, &cause)).unwrap_or_default();
        // A step is the bug if the runs agree before it, and it makes the violating decision that the fix does not make.
        let decides = |fixed: &Story| story.frames[step].scene.events != fixed.frames[step].scene.events;
        let blame = match fork {
            Some((_, fixed)) if decides(fixed) && story.verdict(property).is_some_and(|one| one.since == step) => {
                KAFKAS_BUG
            }
            Some(_) => FIRST_DIFFERENCE,
            None => FIRST_VIOLATION,
        };
        let (lead, step, why) = match &cause {
            Cause::Finding(finding) => {
                let marked = finding.notes.mistake_event.zip(case.as_ref()).and_then(|(event, case)| {
                    case.events()
                        .iter()
                        .take(story.frames.len())
                        .rposition(|events| events.iter().any(|one| one == event))
                });
                let lead = if marked.is_some() { KAFKAS_BUG } else { blame };
                (lead, marked.unwrap_or(step), finding.notes.mistake.map_or_else(observed, str::to_owned))
            }
            Cause::FixedInKafka(bug, _) => (if bug.is_withdrawn() { PLANTED } else { blame }, step, mistake_of(bug)),
            Cause::Limit(limit) => {
                let events = if fork.is_none() { case.as_ref().map(Case::events) } else { None };
                let events = events.unwrap_or_default();
                let triggered =
                    (1..events.len().min(story.frames.len())).find(|step| limit.trigger().is_on(&events[..=*step]));
                let lead = if limit.finding().is_some() { "A known finding shows" } else { "A known limit shows" };
                (lead, triggered.unwrap_or(step), limit.cause.clone())
            }
            Cause::Permitted(when) => {
                let why = format!("The property is not claimed {when}, and the settings permit that.");
                (
                    "The guarantee ends",
                    case.as_ref().and_then(|case| condition_left(registry, case, when)).unwrap_or(step),
                    why,
                )
            }
            Cause::Design(Repair::Mutant(name)) => {
                // The explanation of a rejected design says more than its mutant's summary.
                let summary =
                    case.as_ref().and_then(|case| summary(case.custom.protocol, name)).unwrap_or_else(observed);
                let is_rejected = rejected.starts_with(NEVER_IN_KAFKA);
                (PLANTED, step, if is_rejected { std::mem::take(&mut rejected) } else { summary })
            }
            // The first difference can be a harmless step, so it is not called the mistake.
            _ if fork.is_some() => {
                let design = helps.map_or("", |fix| &fix.design);
                let why = format!("{rejected}The run first differs at step {step} from the one {design}.");
                let step = story.verdict(property).map_or(story.steps(), |violation| violation.since);
                return Self { cause, step, lead: "The property fails", why, instead: None, fix };
            }
            _ => (FIRST_VIOLATION, step, observed()),
        };
        let instead = helps.and_then(|fix| story.instead(&fix.story, step)).filter(|text| !text.starts_with(&why));
        let why = format!("{why} {rejected}").trim_end().to_owned();
        Self { cause, step, lead, why, instead, fix }
    }

    /// Calls the step the bug, because the caller knows that it is. A planted bug keeps its name.
    pub(crate) fn established(self) -> Self {
        if self.lead == PLANTED { self } else { Self { lead: KAFKAS_BUG, ..self } }
    }

    /// The words before [`Self::why`].
    pub(crate) fn heading(&self) -> String {
        if self.lead == KAFKAS_BUG {
            format!("Step {} {KAFKAS_BUG}.", self.step)
        } else {
            format!("{} at step {}.", self.lead, self.step)
        }
    }
}

/// What goes wrong in a run with the bug. A withdrawn mutant does not make Kafka's mistake, so it has its own words.
fn mistake_of(bug: &Bug) -> String {
    match bug.mutant.as_ref().filter(|_| bug.is_withdrawn()).and_then(|mutant| summary(&bug.protocol, mutant)) {
        Some(summary) => format!("{summary} No release has this planted bug."),
        None => format!("{} ({}).", bug.mistake.as_ref().unwrap_or(&bug.title).trim_end_matches('.'), bug.label()),
    }
}

/// Says that a KIP rejected the design, and explains its flaw. Ends in a space.
fn rejection(case: &Case, cause: &Cause) -> Option<String> {
    let rejected = rejected_in(&case.custom);
    let is_cause = |key: &&str| match cause.repair() {
        Some(Repair::Mutant(name)) => key.strip_prefix('+') == Some(&name),
        repair => repair.is_some_and(|repair| repair.changes(key)),
    };
    Some(match rejected.iter().find(|(keys, _)| keys.iter().any(is_cause)) {
        Some((_, flaw)) => format!("{NEVER_IN_KAFKA} {flaw} "),
        None => format!("This design also has a rule that Kafka never had. {} ", rejected.first()?.1),
    })
}

fn first_cause(lab: &Lab<'_>, case: &Case) -> Cause {
    let permitted = lab.permitted(case);
    let mut relevant = Repair::all(&case.custom);
    relevant.retain(|repair| permitted.is_none() || repair.undoes_a_change(&case.custom));
    relevant.retain(|repair| !lab.survives(case, [repair]));
    let first = relevant.iter().find_map(|repair| {
        let cause = Cause::of_repair(repair, case);
        let is_false = cause.is_new() && lab.only_stalls(case, repair) || lab.outlives_its_fix(&cause, case);
        (!is_false && !cause.is_later_than(&case.question)).then_some(cause)
    });
    first.unwrap_or_else(|| permitted.map_or_else(|| Cause::without_repair(lab, case), Cause::Permitted))
}

impl Cause {
    /// The bug of Kafka's history that a mutant or a changed rule has brought back, as the cause of the same violation.
    pub(crate) fn historic(&self, lab: &Lab<'_>, case: &Case) -> Option<Self> {
        let Self::Design(repair) = self else { return None };
        if let Some(bug) = bug_on_path(repair.historic_bugs(&case.custom), case) {
            return Some(Self::FixedInKafka(bug, repair.clone()));
        }
        // The repair can also be a bug's own key, or today's value of a rule that several fixes have changed.
        let mut undone = history().bugs.iter().filter(|bug| self.brings_back(&bug.id, case));
        undone.find_map(|bug| {
            let fix = Repair::of_bug(bug).filter(|fix| !lab.survives(case, [fix]))?;
            Some(Self::FixedInKafka(bug, fix))
        })
    }
}

/// The first step after which the property is not claimed.
fn condition_left(registry: &Registry, case: &Case, when: &str) -> Option<usize> {
    let claimed = registry.customize(&Question { unconditional: false, ..case.question.clone() }).ok()?.subject;
    let bit = claimed.properties().len() + claimed.conditions().iter().position(|one| one.outside == when)?;
    let (own, other) = (case.custom.subject.internal()?, claimed.internal()?);
    let prefix = |step: usize| own.script(&Indices(case.path.0[..=step].to_vec()));
    (0..=case.path.steps()).find(|step| other.facts_after(&prefix(*step)).applied >> bit & 1 == 1)
}

fn summary(protocol: &str, mutant: &str) -> Option<String> {
    let (_, summary) = (Shipped::named(protocol)?.mutants)().into_iter().find(|(name, _)| name == mutant)?;
    Some(summary.split_whitespace().collect::<Vec<_>>().join(" "))
}
