//! The steps that a user has chosen for `show` or `explore`: a story, a trace under other rules, a path, or words.

use std::path::Path;
use std::sync::Arc;

use fencepost_engine::path::Indices;
use fencepost_registry::{ModelInstance, Registry, RenderError};

use super::limits::{CUT_SHORT, LimitArgs};
use super::overrides::Overrides;
use super::own_steps::OwnSteps;
use super::selection::{self, Search, Selection};
use crate::cause::{Diagnosis, harm_rank};
use crate::check::path::judge;
use crate::error::CliError;
use crate::explorer::catalogue::Counterexample;
use crate::explorer::own::PlainRun;
use crate::question;
use crate::render::saved::{Chosen, Saved};
use crate::render::scenario::{self, main_violation};
use crate::story::{EventResult, Story, StoryResult};
use crate::terminal::warn;

pub(crate) struct Scenario {
    pub(crate) instance: Arc<dyn ModelInstance>,
    pub(crate) path: Indices,
    /// The id of the violated property to explain.
    pub(crate) property: Option<&'static str>,
    pub(crate) title: Option<String>,
    /// The steps of a story, each with the number of the model's steps before it.
    pub(crate) headings: Vec<(usize, String)>,
    /// Paragraphs on what a story's search found beyond this path.
    pub(crate) notes: Vec<String>,
    /// Why the path ends before the user's steps do.
    pub(crate) problem: Option<String>,
    /// The exit code that [`Self::problem`] calls for.
    pub(crate) problem_code: u8,
    pub(crate) story: Option<Story>,
}

/// The arguments that `show` and `explore` share.
#[derive(Clone, Copy)]
pub(crate) struct Request<'a> {
    pub(crate) name: &'a str,
    pub(crate) violates: Option<&'a str>,
    pub(crate) steps: &'a OwnSteps,
    pub(crate) overrides: &'a Overrides,
    pub(crate) limits: &'a LimitArgs,
}

impl Scenario {
    /// Returns `None` if the arguments name stored steps or ask for a search.
    pub(crate) fn requested(request: Request<'_>, registry: &Registry) -> Result<Option<Self>, CliError> {
        let Some(mut scenario) = Self::start(request, registry)? else { return Ok(None) };
        let Request { violates, steps, .. } = request;
        // `--path` replaces the steps so far, and `--step` continues them.
        if steps.has_path() {
            scenario = Self::new(scenario.instance, Indices(vec![0]));
        }
        let instance = scenario.instance.as_ref();
        if scenario.problem.is_none() && !steps.is_empty() {
            scenario.path = steps.after(&scenario.path, instance, registry)?;
            scenario.notes.clear();
        }
        let wanted =
            violates.map(|name| instance.find_property(name)).transpose()?.map(|index| instance.properties()[index].id);
        scenario.property = main_violation(instance, &scenario.path, wanted.or(scenario.property));
        Ok(Some(scenario))
    }

    /// The steps that the user's own continue: those of a story, those of a trace, or none.
    fn start(request: Request<'_>, registry: &Registry) -> Result<Option<Self>, CliError> {
        let Request { name, violates, steps, overrides, limits } = request;
        if let Some((check, story)) = overrides.story(name, registry)? {
            return Self::of_story(&check, &story, violates, &Search::start(limits)).map(Some);
        }
        if steps.is_empty() && !overrides.change_keys() {
            return Ok(None);
        }
        if let Some(trace) = selection::stored(name, None, &Overrides::default(), registry)? {
            let trace = Selection::of_trace(Path::new(name), &trace, None, registry)?;
            return Self::of_trace(trace, overrides, registry).map(Some);
        }
        // Without steps, changed keys ask for a search.
        if steps.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self::new(selection::configuration(name, overrides, registry)?, Indices(vec![0]))))
    }

    pub(crate) fn new(instance: Arc<dyn ModelInstance>, path: Indices) -> Self {
        let (property, title, headings, notes, problem, story) = Default::default();
        Self { instance, path, property, title, headings, notes, problem, problem_code: 1, story }
    }

    pub(crate) fn of_story(
        check: &question::Request,
        story: &Story,
        violates: Option<&str>,
        search: &Search,
    ) -> Result<Self, CliError> {
        let (instance, properties) = (&check.config.instance, check.config.instance.properties());
        let wanted = violates.map(|name| instance.find_property(name)).transpose()?;
        let StoryResult { played, impossible, limit, events, stall, warnings } =
            story.tell(instance.as_ref(), &search.limits);
        for warning in warnings.into_iter().chain(stall) {
            warn(&warning);
        }
        // An event is what the file asks about, so its run comes before that of a violation.
        let unmet = events.iter().find(|one| one.counterexample().is_some()).filter(|_| wanted.is_none());
        let has_failure = unmet.is_some() || !played.violations.is_empty();
        let is_found = wanted.map_or(has_failure, |index| played.violations.contains_key(&index));
        if let Some(cut) = played.counted.cut.filter(|_| !is_found) {
            return Err(CliError::Undecided {
                property: "the story".to_owned(),
                configuration: instance.name().to_owned(),
                cut,
            });
        }
        let worst = played.violations.iter().min_by_key(|(index, _)| {
            (Some(**index) != wanted, harm_rank(check.config.model(), properties[**index].id))
        });
        let worst = worst.filter(|_| unmet.is_none());
        let run = unmet.and_then(EventResult::counterexample).or(worst.map(|(_, run)| run)).unwrap_or(&played.calm);
        let mut scenario = Self::new(Arc::clone(instance), run.path.clone());
        (scenario.title, scenario.headings) = (story.title.clone(), story.headings(run));
        scenario.property = worst.map(|(index, _)| properties[*index].id);
        scenario.notes.extend(events.iter().map(|one| one.text.clone()));
        let shown = instance.timeline(&run.path).expect("the search found this path");
        let others =
            played.violations.keys().map(|index| properties[*index].id).filter(|id| shown.verdict(id).is_none());
        let others = others.map(|id| instance.property_name(id)).collect::<Vec<_>>().join(", ");
        if !others.is_empty() {
            scenario.notes.push(format!("Other runs of the story violate {others}. Add --violates to see one."));
        }
        let cut = played
            .counted
            .cut
            .map(|cut| format!("The search was cut short ({cut}), so the run may not tell the whole story."));
        let refusal = impossible.as_ref().and_then(|one| one.check.clone());
        match (cut.or(limit.map(|limit| limit.text)), impossible) {
            (Some(undecided), _) => (scenario.problem, scenario.problem_code) = (Some(undecided), CUT_SHORT),
            (_, Some(impossible)) if check.expected.impossible == Some(impossible.step) => {
                scenario.notes.push(impossible.text);
                scenario.notes.extend(refusal);
            }
            (_, Some(impossible)) => {
                scenario.problem = Some(impossible.text);
                scenario.notes.extend(refusal);
            }
            _ if run.starts.len() < story.lines().count() => {
                scenario.notes.push("The rest of the story happens only in runs without this violation.".to_owned());
            }
            _ => {}
        }
        // The user has asked for this violation, so it does not matter where the story stops after it.
        if wanted.is_some() && is_found {
            scenario.notes.extend(scenario.problem.take());
        }
        Ok(Self { story: Some(story.clone()), ..scenario })
    }

    pub(crate) fn cause(&self, registry: &Registry) -> Option<Diagnosis> {
        Story::diagnoser(self.story.as_ref(), registry).diagnose_path(
            self.instance.as_ref(),
            &self.path,
            self.property?,
        )
    }

    pub(crate) fn saved(&self, cause: Option<&Diagnosis>, registry: &Registry) -> Result<Saved, RenderError> {
        let cause = cause.and_then(Diagnosis::known);
        let Self { instance, path, property, title, .. } = self;
        Chosen { instance: instance.as_ref(), path, property: *property, title: title.as_deref() }
            .saved(cause, registry)
    }

    /// Repeats a trace's actions under the user's rules and bounds, as far as they exist there.
    fn of_trace(trace: Selection, overrides: &Overrides, registry: &Registry) -> Result<Self, CliError> {
        let (own, path) = (trace.instance, trace.path.expect("a trace has a path"));
        let property = own.properties().iter().map(|one| one.id).find(|id| trace.property.as_deref() == Some(id));
        if overrides.is_empty() {
            return Ok(Self { property, ..Self::new(own, path) });
        }
        let instance = registry.resolve(&overrides.name(own.name(), registry)?)?;
        let repeated = instance.replayed(&own.script(&path));
        let (step, next) = (repeated.steps() + 1, scenario::next_actions(instance.as_ref(), &repeated)?);
        let problem = own.timeline(&path).filter(|_| step <= path.steps()).map(|story| {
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
        Ok(Self { property, problem, ..Self::new(instance, repeated) })
    }

    /// The page that explains the violation, if there is one.
    pub(crate) fn page(&self, registry: &Registry) -> Option<Counterexample> {
        let (id, cause) = (self.property?, self.cause(registry));
        let saved = self.saved(cause.as_ref(), registry);
        let entry = Counterexample::of_steps(&self.instance, &self.path, id, self.title.as_deref(), cause);
        Some(entry.chosen(saved, self.headings.clone(), self.all_notes()))
    }

    /// The page of steps without a violation.
    pub(crate) fn plain_run(&self) -> PlainRun {
        let untitled = self.story.as_ref().map(|story| format!("A story of {}", story.protocol));
        let results = [self.results(), self.all_notes()].concat();
        PlainRun::new(
            &self.instance,
            self.path.clone(),
            self.title.clone().or(untitled),
            self.headings.clone(),
            results,
        )
    }

    fn results(&self) -> Vec<String> {
        judge(self.instance.as_ref(), &self.path, None).map_or_default(|judgement| judgement.sentences())
    }

    fn all_notes(&self) -> Vec<String> {
        [&self.notes, self.problem.as_slice()].concat()
    }

    /// An error message if the user has named a property that these steps do not violate.
    pub(crate) fn lacks(&self, violates: Option<&str>) -> Option<String> {
        let instance = self.instance.as_ref();
        let id = instance.properties()[instance.find_property(violates?).ok()?].id;
        let results = || [self.results(), Vec::from_iter(self.problem.clone())].concat().join("\n");
        (self.property != Some(id))
            .then(|| format!("these steps do not violate {}\n{}", instance.property_title(id), results()))
    }
}
