//! The step of a counterexample at which the design errs, and the same steps with the fix.
//!
//! [`Mistake::of`] repeats the counterexample's choices under the fix, and compares the two runs. The cause then decides
//! which step a report points to:
//!
//! | cause | step |
//! |---|---|
//! | a finding | the last one with its `mistake_event`, or else the first difference |
//! | a bug of Kafka's history, or a mutant | the first difference |
//! | a known limit | the first difference, or else the step that completes its trigger |
//! | a permitted loss | the first one after which the property is not claimed |
//! | any other | the one at which the property fails |
//!
//! If the fix does not help, the runs have no first difference, and the first violation of any property takes its place.

use std::sync::Arc;

use fencepost_bugs::Bug;
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::shipped::Shipped;
use fencepost_registry::{ComparedInstance, Registry};

use super::trigger_of;
use super::{Case, Cause, Diagnoser, Diagnosis, Length, Repair, rejected_in, repaired};

/// What a report says about one step of a counterexample: that the design errs there, how, and what the fix does instead.
pub(crate) struct Mistake {
    pub(crate) cause: Cause,
    /// The cause in a few words, unless [`Self::why`] names it.
    pub(crate) name: Option<String>,
    pub(crate) step: usize,
    heading: Heading,
    pub(crate) why: String,
    /// What the fix changes at that step, unless [`Self::why`] says that.
    pub(crate) instead: Option<String>,
    pub(crate) fix: Option<Fix>,
}

/// How much a report claims about the step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Heading {
    Bug,
    Mutant,
    /// Something only becomes visible there, as in "The guarantee ends".
    Shows(&'static str),
}

/// A fix can also change a harmless step, for example by adding an epoch to each request.
const FIRST_DIFFERENCE: Heading = Heading::Shows("The runs with and without the fix first differ");
const FIRST_VIOLATION: Heading = Heading::Shows("The first property fails");

/// A path's choices under another design.
pub(crate) struct Fix {
    /// Names the design, as in "with --rule stamp=mapped".
    pub(crate) design: String,
    pub(crate) timeline: Timeline,
    /// If the design differs by one change: its configuration, and what its last state shows.
    pub(crate) outcome: Option<(Arc<dyn ComparedInstance>, PropertyFlags)>,
}

/// A violation whose story is being told.
#[derive(Clone, Copy)]
pub(crate) struct ViolatingPath<'a> {
    pub(crate) instance: &'a dyn ComparedInstance,
    pub(crate) path: &'a Indices,
    /// The id of the violated property.
    pub(crate) property: &'a str,
    pub(crate) timeline: &'a Timeline,
}

/// A rule or mutant of the design that a KIP rejected.
struct Rejection {
    is_cause: bool,
    text: String,
}

impl Mistake {
    pub(crate) fn of(registry: &Registry, violating: ViolatingPath<'_>, diagnosis: Option<&Diagnosis>) -> Self {
        // Without a bug to name, the steps are only compared with those under the repair.
        let cause = diagnosis.and_then(|one| one.known().cloned().or_else(|| one.cause.repair().map(Cause::Design)));
        let cause = cause.unwrap_or(Cause::Unknown);
        let needs_name = diagnosis.filter(|one| one.came_later || cause.reported_finding().is_some());
        let name = needs_name.and_then(|one| one.words(Length::Short));

        let case = Diagnoser::quick(registry).case_at(violating.instance, violating.path, violating.property);
        let fix = case.as_ref().and_then(|case| Fix::by_repair(registry, violating, case, &cause));
        let fix = fix.or_else(|| Fix::by_fixed_variant(registry, violating));
        let runs = Comparison::new(violating, case.as_ref(), &cause, fix.as_ref());
        let mut rejection = case.as_ref().and_then(|case| rejection(case, &cause));

        let (heading, step, mut why) = match (&cause, runs.diverging_fix()) {
            (Cause::Finding(finding), _) => runs.of_finding(finding),
            (Cause::FixedInKafka(bug, _), _) => runs.of_past_bug(bug),
            (Cause::Limit(limit), _) => runs.of_limit(limit),
            (Cause::Permitted(when), _) => runs.of_permitted_loss(registry, when),
            (Cause::Design(Repair::Mutant(mutant)), _) => runs.of_mutant(mutant, rejection.take_if(|one| one.is_cause)),
            (_, Some(fix)) => runs.of_unknown_mistake(fix, rejection.take()),
            (_, None) => (FIRST_VIOLATION, runs.suspect, runs.observation()),
        };
        let instead = runs.instead(&cause, step).filter(|text| !text.starts_with(&why));
        if let Some(rejection) = rejection {
            why = format!("{why} {}", rejection.text);
        }
        Self { cause, name, step, heading, why, instead, fix }
    }

    /// Calls the step the bug, because the caller knows that it is. A mutant keeps its heading.
    pub(crate) fn established(self) -> Self {
        if self.heading == Heading::Mutant { self } else { Self { heading: Heading::Bug, ..self } }
    }

    /// The words before [`Self::why`].
    pub(crate) fn heading(&self) -> String {
        match self.heading {
            Heading::Bug => format!("Step {} is the bug.", self.step),
            Heading::Mutant => format!("The planted bug acts at step {}.", self.step),
            Heading::Shows(event) => format!("{event} at step {}.", self.step),
        }
    }
}

impl Fix {
    /// The same choices after the one change that removes the cause.
    fn by_repair(registry: &Registry, violating: ViolatingPath<'_>, case: &Case, cause: &Cause) -> Option<Self> {
        let (repair, script) = (cause.repair()?, violating.instance.script(violating.path));
        let instance = registry.compared(&repaired(&case.question, [&repair])).ok()?.instance;
        let (timeline, flags) = (instance.repeated(&script), instance.flags_after(&script));
        let design = match (cause.kafka_bug(), &repair) {
            (Some(bug), Repair::Mutant(_)) if !bug.is_withdrawn() => format!("with the fix for {}", bug.name),
            _ => repair.to_string(),
        };
        Some(Self { design, timeline, outcome: Some((instance, flags)) })
    }

    fn by_fixed_variant(registry: &Registry, violating: ViolatingPath<'_>) -> Option<Self> {
        let ViolatingPath { instance, path, .. } = violating;
        // A model's own fixed variant has its conditions, which would hide a violation that the question asks for.
        let timeline = if instance.question().unconditional {
            registry.compared(&in_fixed_variant(instance.question())).ok()?.instance.repeated(&instance.script(path))
        } else {
            instance.fixed_timeline(path)?
        };
        Some(Self { design: "in the fixed variant".to_owned(), timeline, outcome: None })
    }
}

/// The same bounds and conditions, without the question's rules and mutant.
pub(crate) fn in_fixed_variant(question: &Question) -> Question {
    let base = Name { variant: "fixed", mutant: None, ..question.parts() }.to_string();
    Question { base, rules: Vec::new(), ..question.clone() }
}

/// A counterexample beside the same choices under its fix.
struct Comparison<'a> {
    violating: ViolatingPath<'a>,
    /// `None` if the model cannot repeat steps.
    case: Option<&'a Case>,
    /// The fix, if its run does not violate the property.
    fix: Option<&'a Fix>,
    /// True if that run differs from the counterexample in a step.
    diverges: bool,
    /// The step of the first difference, or else of the first violation.
    suspect: usize,
}

/// A mistake's heading, its step and its explanation.
type Explanation = (Heading, usize, String);

impl<'a> Comparison<'a> {
    fn new(violating: ViolatingPath<'a>, case: Option<&'a Case>, cause: &Cause, fix: Option<&'a Fix>) -> Self {
        let ViolatingPath { timeline, property, .. } = violating;
        // The fixed variant can avoid these steps to a limit, but that does not make its difference a fix.
        let is_fixable = cause.limit().is_none() || cause.repair().is_some();
        let fix = fix.filter(|fix| is_fixable && fix.timeline.verdict(property).is_none());
        let first_difference = fix.and_then(|fix| timeline.fork(&fix.timeline, property));
        let first_violation = timeline.frames.iter().flat_map(|frame| &frame.violations).next().map(|one| one.since);
        let suspect = first_difference.or(first_violation).unwrap_or(timeline.steps());
        Self { violating, case, fix, diverges: first_difference.is_some(), suspect }
    }

    fn diverging_fix(&self) -> Option<&'a Fix> {
        self.fix.filter(|_| self.diverges)
    }

    /// The suspect is the bug if the runs agree before it, and it makes the violating decision that the fix does not make.
    fn heading(&self) -> Heading {
        let (ViolatingPath { timeline, property, .. }, step) = (self.violating, self.suspect);
        let Some(fix) = self.diverging_fix() else { return FIRST_VIOLATION };
        let decides_otherwise = timeline.frames[step].scene.events != fix.timeline.frames[step].scene.events;
        let violates = timeline.verdict(property).is_some_and(|violation| violation.since == step);
        if decides_otherwise && violates { Heading::Bug } else { FIRST_DIFFERENCE }
    }

    /// What the runs themselves show at the suspect. It serves for a cause without an explanation of its own.
    fn observation(&self) -> String {
        let (ViolatingPath { timeline, property, .. }, step) = (self.violating, self.suspect);
        let contrast = self.diverging_fix().and_then(|fix| timeline.contrast(&fix.timeline, "With the fix", step));
        let violation = timeline.violation(step, Some(property)).map(|violation| timeline.explain(step, violation));
        contrast.or(violation).unwrap_or_else(|| "From here on, the steps differ with the fix.".to_owned())
    }

    /// What the fix does at this step.
    fn instead(&self, cause: &Cause, step: usize) -> Option<String> {
        match cause {
            // No fix is named for a loss that the settings permit.
            Cause::Permitted(_) => None,
            // The step is then the violation, and the runs have differed since an earlier one.
            Cause::Design(Repair::Rule { .. } | Repair::Patch) | Cause::Several | Cause::Unknown if self.diverges => {
                None
            }
            _ => self.violating.timeline.instead(&self.fix?.timeline, step),
        }
    }

    /// The events of each frame. Those of the steps that a property only supposes are left out.
    fn events(&self) -> Vec<Vec<String>> {
        let mut events = self.case.map_or_default(Case::events);
        events.truncate(self.violating.timeline.frames.len());
        events
    }

    fn of_finding(&self, finding: &Bug) -> Explanation {
        let why = finding.mistake.map_or_else(|| self.observation(), str::to_owned);
        let last_step_with = |event| self.events().iter().rposition(|step| step.iter().any(|one| one == event));
        match finding.mistake_event.and_then(last_step_with) {
            Some(step) => (Heading::Bug, step, why),
            None => (self.heading(), self.suspect, why),
        }
    }

    fn of_past_bug(&self, bug: &Bug) -> Explanation {
        let heading = if bug.is_withdrawn() { Heading::Mutant } else { self.heading() };
        (heading, self.suspect, mistake_of(bug))
    }

    fn of_limit(&self, limit: &Bug) -> Explanation {
        let heading = if limit.reporting_finding().is_some() { "A known finding shows" } else { "A known limit shows" };
        let events = if self.diverges { Vec::new() } else { self.events() };
        let triggered = (1..events.len()).find(|step| trigger_of(limit).is_on(&events[..=*step]));
        (Heading::Shows(heading), triggered.unwrap_or(self.suspect), limit.title.to_owned())
    }

    fn of_permitted_loss(&self, registry: &Registry, when: &str) -> Explanation {
        let step = self.case.and_then(|case| condition_left(registry, case, when)).unwrap_or(self.suspect);
        let why = format!("The property is not claimed {when}, and the settings permit that.");
        (Heading::Shows("The guarantee ends"), step, why)
    }

    /// The explanation of a rejected design says more than its mutant's summary.
    fn of_mutant(&self, mutant: &str, rejection: Option<Rejection>) -> Explanation {
        let why = rejection.map(|one| one.text).or_else(|| summary(self.case?.config.model(), mutant));
        (Heading::Mutant, self.suspect, why.unwrap_or_else(|| self.observation()))
    }

    /// The first difference can be a harmless step, so it is not called the mistake.
    fn of_unknown_mistake(&self, fix: &Fix, rejection: Option<Rejection>) -> Explanation {
        let ViolatingPath { timeline, property, .. } = self.violating;
        let flaw = rejection.map_or_default(|one| one.text + " ");
        let why = format!("{flaw}The run first differs at step {} from the one {}.", self.suspect, fix.design);
        let step = timeline.verdict(property).map_or(timeline.steps(), |violation| violation.since);
        (Heading::Shows("The property fails"), step, why)
    }
}

/// What goes wrong in a run with the bug. A withdrawn mutant does not make Kafka's mistake, so it has its own words.
fn mistake_of(bug: &Bug) -> String {
    match bug.mutant.as_ref().filter(|_| bug.is_withdrawn()).and_then(|mutant| summary(bug.protocol, mutant)) {
        Some(summary) => format!("{summary} No release has this planted bug."),
        None => format!("{} ({}).", bug.mistake.as_ref().unwrap_or(&bug.title).trim_end_matches('.'), bug.label()),
    }
}

/// Says that a KIP rejected the design, and explains its flaw.
fn rejection(case: &Case, cause: &Cause) -> Option<Rejection> {
    let rejected = rejected_in(&case.config);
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
    let claimed = registry.compared(&Question { unconditional: false, ..case.question.clone() }).ok()?.instance;
    let bit = claimed.properties().len() + claimed.conditions().iter().position(|one| one.outside == when)?;
    let prefix = |step: usize| case.config.instance.script(&Indices(case.path.0[..=step].to_vec()));
    (0..=case.path.steps()).find(|step| claimed.flags_after(&prefix(*step)).applied >> bit & 1 == 1)
}

fn summary(protocol: &str, mutant: &str) -> Option<String> {
    let (_, summary) = (Shipped::named(protocol)?.mutants)().into_iter().find(|(name, _)| name == mutant)?;
    Some(summary.split_whitespace().collect::<Vec<_>>().join(" "))
}
