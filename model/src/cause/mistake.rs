//! The step of a counterexample at which the design errs, and the same steps with the fix.

use std::sync::Arc;

use fencepost_core::engine::facts::Facts;
use fencepost_core::engine::path::Indices;
use fencepost_core::engine::story::Story;
use fencepost_core::registry::custom::Question;
use fencepost_core::registry::shipped::Shipped;
use fencepost_core::registry::{Registry, Subject};
use fencepost_fixtures::variants::history::Bug;

use super::{Case, Cause, Diagnosis, Lab, Length, Repair, rejected_in, repaired};

/// What happens at the step that a mistake names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lead {
    Bug,
    Planted,
    /// As in "The guarantee ends".
    Other(&'static str),
}

/// A fix can also change a harmless step, for example by adding an epoch to each request.
const FIRST_DIFFERENCE: Lead = Lead::Other("The runs with and without the fix first differ");
const FIRST_VIOLATION: Lead = Lead::Other("The first property fails");

/// A rule or mutant of the design that a KIP rejected.
struct Rejection {
    is_cause: bool,
    text: String,
}

pub(crate) struct Mistake {
    pub(crate) cause: Cause,
    /// The cause in a few words, unless [`Self::why`] names it.
    pub(crate) name: Option<String>,
    pub(crate) step: usize,
    lead: Lead,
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

impl Mistake {
    pub(crate) fn of(registry: &Registry, told: Told<'_>, diagnosis: Option<&Diagnosis>) -> Self {
        let Told { subject, path, property, story } = told;
        let script = subject.script(path);
        let case = Lab::quick(registry).case_at(subject, path, property);
        // Without a bug to name, the steps are only compared with those under the repair.
        let cause = diagnosis.and_then(|one| one.known().cloned().or_else(|| one.cause.repair().map(Cause::Design)));
        let cause = cause.unwrap_or(Cause::Unknown);
        let name = diagnosis.filter(|one| one.came_later || cause.reported_finding().is_some());
        let name = name.and_then(|one| one.words(Length::Short));
        let with_one_change = || {
            let repair = cause.repair()?;
            let subject = registry.customize(&repaired(&case.as_ref()?.question, [&repair])).ok()?.subject;
            let (story, facts) = (subject.repeated(&script), subject.facts_after(&script));
            let design = match (cause.kafka_bug(), &repair) {
                (Some(bug), Repair::Mutant(_)) if !bug.is_withdrawn() => format!("with the fix for {}", bug.id),
                _ => repair.to_string(),
            };
            Some(Fix { design, story, outcome: Some((subject, facts)) })
        };
        let fixed_variant = || {
            let fixed = subject.fixed_story(path)?;
            Some(Fix { design: "in the fixed variant".to_owned(), story: fixed, outcome: None })
        };
        let fix = with_one_change().or_else(fixed_variant);
        // The fixed variant can avoid these steps to a limit, but that does not make its difference a fix.
        let has_fix = cause.limit().is_none() || cause.repair().is_some();
        let helps = fix.as_ref().filter(|fix| has_fix && fix.story.verdict(property).is_none());
        let fork = helps.and_then(|fix| Some((story.fork(&fix.story, property)?, &fix.story)));
        let first = story.frames.iter().flat_map(|frame| &frame.violations).next();
        let step = fork.map(|(step, _)| step).or(first.map(|violation| violation.since)).unwrap_or(story.steps());
        let observed = || {
            let contrast = fork.and_then(|(step, fixed)| story.contrast(fixed, "With the fix", step));
            let violation = story.violation(step, Some(property)).map(|violation| story.explain(step, violation));
            contrast.or(violation).unwrap_or_else(|| "From here on, the steps differ with the fix.".to_owned())
        };
        let mut rejected = case.as_ref().and_then(|case| rejection(case, &cause));
        // A step is the bug if the runs agree before it, and it makes the violating decision that the fix does not make.
        let decides = |fixed: &Story| story.frames[step].scene.events != fixed.frames[step].scene.events;
        let blame = match fork {
            Some((_, fixed)) if decides(fixed) && story.verdict(property).is_some_and(|one| one.since == step) => {
                Lead::Bug
            }
            Some(_) => FIRST_DIFFERENCE,
            None => FIRST_VIOLATION,
        };
        let (lead, step, why) = match &cause {
            Cause::Finding(finding) => {
                let marked = finding.mistake_event.zip(case.as_ref()).and_then(|(event, case)| {
                    case.events()
                        .iter()
                        .take(story.frames.len())
                        .rposition(|events| events.iter().any(|one| one == event))
                });
                let lead = if marked.is_some() { Lead::Bug } else { blame };
                (lead, marked.unwrap_or(step), finding.mistake.map_or_else(observed, str::to_owned))
            }
            Cause::FixedInKafka(bug, _) => {
                (if bug.is_withdrawn() { Lead::Planted } else { blame }, step, mistake_of(bug))
            }
            Cause::Limit(limit) => {
                let events = if fork.is_none() { case.as_ref().map(Case::events) } else { None };
                let events = events.unwrap_or_default();
                let triggered =
                    (1..events.len().min(story.frames.len())).find(|step| limit.trigger().is_on(&events[..=*step]));
                let lead = if limit.finding().is_some() { "A known finding shows" } else { "A known limit shows" };
                (Lead::Other(lead), triggered.unwrap_or(step), limit.cause.clone())
            }
            Cause::Permitted(when) => {
                let why = format!("The property is not claimed {when}, and the settings permit that.");
                let left = case.as_ref().and_then(|case| condition_left(registry, case, when));
                (Lead::Other("The guarantee ends"), left.unwrap_or(step), why)
            }
            Cause::Design(Repair::Mutant(mutant)) => {
                // The explanation of a rejected design says more than its mutant's summary.
                let flaw = rejected.take_if(|one| one.is_cause).map(|one| one.text);
                let summary = || summary(case.as_ref()?.custom.model(), mutant);
                (Lead::Planted, step, flaw.or_else(summary).unwrap_or_else(observed))
            }
            // The first difference can be a harmless step, so it is not called the mistake.
            _ if fork.is_some() => {
                let design = helps.map_or("", |fix| &fix.design);
                let flaw = rejected.map(|one| one.text + " ").unwrap_or_default();
                let why = format!("{flaw}The run first differs at step {step} from the one {design}.");
                let step = story.verdict(property).map_or(story.steps(), |violation| violation.since);
                return Self { cause, name, step, lead: Lead::Other("The property fails"), why, instead: None, fix };
            }
            _ => (FIRST_VIOLATION, step, observed()),
        };
        // No fix is named for a loss that the settings permit.
        let helps = helps.filter(|_| !matches!(cause, Cause::Permitted(_)));
        let instead = helps.and_then(|fix| story.instead(&fix.story, step)).filter(|text| !text.starts_with(&why));
        let why = rejected.into_iter().fold(why, |why, one| format!("{why} {}", one.text));
        Self { cause, name, step, lead, why, instead, fix }
    }

    /// Calls the step the bug, because the caller knows that it is. A planted bug keeps its name.
    pub(crate) fn established(self) -> Self {
        if self.lead == Lead::Planted { self } else { Self { lead: Lead::Bug, ..self } }
    }

    /// The words before [`Self::why`].
    pub(crate) fn heading(&self) -> String {
        match self.lead {
            Lead::Bug => format!("Step {} is the bug.", self.step),
            Lead::Planted => format!("The planted bug acts at step {}.", self.step),
            Lead::Other(lead) => format!("{lead} at step {}.", self.step),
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

/// Says that a KIP rejected the design, and explains its flaw.
fn rejection(case: &Case, cause: &Cause) -> Option<Rejection> {
    let rejected = rejected_in(&case.custom);
    let is_cause = |key: &&str| match cause.repair() {
        Some(Repair::Mutant(name)) => key.strip_prefix('+') == Some(&name),
        repair => repair.is_some_and(|repair| repair.changes(key)),
    };
    let own = rejected.iter().find(|(keys, _)| keys.iter().any(is_cause));
    let text = match own {
        Some((_, flaw)) => format!("Kafka never had this design. {flaw}"),
        None => format!("This design also has a rule that Kafka never had. {}", rejected.first()?.1),
    };
    Some(Rejection { is_cause: own.is_some(), text })
}

/// The first step after which the property is not claimed.
fn condition_left(registry: &Registry, case: &Case, when: &str) -> Option<usize> {
    let claimed = registry.customize(&Question { unconditional: false, ..case.question.clone() }).ok()?.subject;
    let bit = claimed.properties().len() + claimed.conditions().iter().position(|one| one.outside == when)?;
    let prefix = |step: usize| case.custom.subject.script(&Indices(case.path.0[..=step].to_vec()));
    (0..=case.path.steps()).find(|step| claimed.facts_after(&prefix(*step)).applied >> bit & 1 == 1)
}

fn summary(protocol: &str, mutant: &str) -> Option<String> {
    let (_, summary) = (Shipped::named(protocol)?.mutants)().into_iter().find(|(name, _)| name == mutant)?;
    Some(summary.split_whitespace().collect::<Vec<_>>().join(" "))
}
