//! The steps that a user has chosen for `show` or `explore`: a story, a trace under other rules, a path, or words.

use std::path::Path;
use std::sync::Arc;

use super::CliError;
use super::limits::LimitArgs;
use super::overrides::Overrides;
use super::own_steps::OwnSteps;
use super::selection::{self, Search, Selection};
use crate::cause::harm_rank;
use crate::check::own::OwnCheck;
use crate::engine::path::Indices;
use crate::explorer::catalogue::Counterexample;
use crate::registry::{Registry, Subject};
use crate::render::scenario::{self, main_violation};
use crate::story::Story;

pub(super) struct Scenario {
    pub(super) subject: Arc<dyn Subject>,
    pub(super) path: Indices,
    /// The id of the violated property to explain.
    pub(super) property: Option<&'static str>,
    pub(super) title: Option<String>,
    /// The steps of a story, each with the number of the model's steps before it.
    pub(super) headings: Vec<(usize, String)>,
    /// Paragraphs on what a story's search found beyond this path.
    pub(super) notes: Vec<String>,
    /// Why the path ends before the user's steps do.
    pub(super) problem: Option<String>,
}

/// The arguments that `show` and `explore` share.
#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    pub(super) name: &'a str,
    pub(super) violates: Option<&'a str>,
    pub(super) steps: &'a OwnSteps,
    pub(super) overrides: &'a Overrides,
    pub(super) limits: &'a LimitArgs,
}

impl Scenario {
    /// Returns `None` if the arguments name stored steps or ask for a search.
    pub(super) fn requested(request: Request<'_>, registry: &Registry) -> Result<Option<Self>, CliError> {
        let Request { name, violates, steps, overrides, limits } = request;
        let mut scenario = if let Some((check, story)) = overrides.story(name, registry)? {
            Self::of_story(&check, &story, violates, limits)?
        } else if steps.is_empty() && !overrides.change_keys() {
            return Ok(None);
        } else if let Some(trace) = selection::stored(name, None, &Overrides::default(), registry)? {
            Self::of_trace(Selection::of_trace(Path::new(name), &trace, None, registry)?, overrides, registry)?
        } else if steps.is_empty() {
            return Ok(None);
        } else {
            Self::new(selection::configuration(name, overrides, registry)?, Indices(vec![0]))
        };
        if steps.has_path() {
            scenario = Self::new(scenario.subject, Indices(vec![0]));
        }
        let subject = scenario.subject.as_ref();
        if scenario.problem.is_none() && !steps.is_empty() {
            scenario.path = steps.after(&scenario.path, subject, registry)?;
            scenario.notes.clear();
        }
        let wanted =
            violates.map(|name| subject.find_property(name)).transpose()?.map(|index| subject.properties()[index].id);
        scenario.property = main_violation(subject, &scenario.path, wanted.or(scenario.property));
        Ok(Some(scenario))
    }

    pub(super) fn new(subject: Arc<dyn Subject>, path: Indices) -> Self {
        Self { subject, path, property: None, title: None, headings: Vec::new(), notes: Vec::new(), problem: None }
    }

    pub(super) fn of_story(
        check: &OwnCheck,
        story: &Story,
        violates: Option<&str>,
        limits: &LimitArgs,
    ) -> Result<Self, CliError> {
        let (subject, properties) = (&check.custom.subject, check.custom.subject.properties());
        let wanted = violates.map(|name| subject.find_property(name)).transpose()?;
        let played = story.play(subject.as_ref(), &Search::start(limits).limits);
        if let Some(cut) = played.counted.cut {
            return Err(CliError::Undecided {
                property: "the story".to_owned(),
                configuration: subject.name().to_owned(),
                cut,
            });
        }
        let worst = played.violations.iter().min_by_key(|(index, _)| {
            (Some(**index) != wanted, harm_rank(check.custom.protocol, properties[**index].id))
        });
        let run = worst.map_or(&played.calm, |(_, run)| run);
        let mut scenario = Self::new(Arc::clone(subject), run.path.clone());
        (scenario.title, scenario.headings) = (story.title.clone(), story.headings(run));
        scenario.property = worst.map(|(index, _)| properties[*index].id);
        let shown = subject.story(&run.path).expect("the search found this path");
        let others =
            played.violations.keys().map(|index| properties[*index].id).filter(|id| shown.verdict(id).is_none());
        let others = others.map(|id| subject.property_name(id)).collect::<Vec<_>>().join(", ");
        if !others.is_empty() {
            scenario.notes.push(format!("Other runs of the story violate {others}. Add --violates to see one."));
        }
        match story.impossible(subject.as_ref(), &played) {
            Some(impossible) if check.expected.impossible == Some(impossible.step) => {
                scenario.notes.push(impossible.text);
            }
            Some(impossible) => scenario.problem = Some(impossible.text),
            None if run.starts.len() < story.lines().count() => {
                scenario.notes.push("The rest of the story happens only in runs without this violation.".to_owned());
            }
            None => scenario.notes.extend(worst.is_none().then(|| story.scope().to_owned())),
        }
        Ok(scenario)
    }

    /// Repeats a trace's actions under the user's rules and bounds, as far as they exist there.
    fn of_trace(trace: Selection, overrides: &Overrides, registry: &Registry) -> Result<Self, CliError> {
        let (own, path) = (trace.subject, trace.path.expect("a trace has a path"));
        let property = own.properties().iter().map(|one| one.id).find(|id| trace.property.as_deref() == Some(id));
        if overrides.is_empty() {
            return Ok(Self { property, ..Self::new(own, path) });
        }
        let subject = registry.resolve(&overrides.name(own.name(), registry)?)?;
        let (old, new) =
            own.internal().zip(subject.internal()).ok_or(CliError::Usage("this model cannot repeat a path"))?;
        let repeated = new.replayed(&old.script(&path));
        let (step, next) = (repeated.steps() + 1, scenario::next_actions(subject.as_ref(), &repeated)?);
        let problem = own.story(&path).filter(|_| step <= path.steps()).map(|story| {
            let instead = if next.is_empty() {
                "Nothing else can.".to_owned()
            } else {
                format!("These can:{}", scenario::listed(&next))
            };
            format!(
                "Step {step} of the trace's path, \"{}\", cannot happen with these changes. {instead}",
                story.frames[step].action
            )
        });
        Ok(Self { property, problem, ..Self::new(subject, repeated) })
    }

    /// The page that explains the violation, if there is one.
    pub(super) fn page(&self, registry: &Registry) -> Option<Counterexample> {
        Some(Counterexample::of_steps(registry, &self.subject, &self.path, self.property?, self.title.as_deref()))
    }

    /// An error message if the user has named a property that these steps do not violate.
    pub(super) fn lacks(&self, violates: Option<&str>) -> Option<String> {
        let subject = self.subject.as_ref();
        let id = subject.properties()[subject.find_property(violates?).ok()?].id;
        let results =
            || [scenario::results(subject, &self.path), Vec::from_iter(self.problem.clone())].concat().join("\n");
        (self.property != Some(id))
            .then(|| format!("these steps do not violate {}\n{}", subject.property_title(id), results()))
    }
}
