//! Stories: the `steps` of a question file, which `docs/guide/stories.md` describes.
//!
//! | module | subject |
//! |---|---|
//! | `vocabulary` | each model's verbs |
//! | `syntax` | reads the steps |
//! | `bounds` | the bounds that the steps need |
//! | `room` | the steps that compete for a limit of the model |
//! | `schedule` | which routine steps wait before each of the story's steps |
//! | `waits` | which wait a stuck story goes without |
//! | `coverage` | the delays that `timing: any` leaves out, and the features that a release lacks |
//! | `ending` | why a story stops early, and the input that had no effect |
//! | `events` | the events that a story requires or forbids |
//! | `wording` | refuses an event whose words the model does not use |
//! | `shipped` | the stories of the KIPs |

mod bounds;
mod coverage;
pub(crate) mod ending;
mod events;
mod room;
mod schedule;
mod shipped;
mod syntax;
pub(crate) mod vocabulary;
mod waits;
mod wording;

use std::sync::Arc;

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::plot::{Played, Run};
use fencepost_engine::script::Script;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::{ModelInstance, Registry};
use serde::Deserialize;

use self::bounds::Needs;
pub(crate) use self::coverage::LeftOut;
pub(crate) use self::ending::{Impossible, StoryResult};
pub use self::events::{Demand, EventOutcome, EventResult, ExpectedEvent};
pub(crate) use self::shipped::{shipped, stories_of};
use self::syntax::Step;
pub(crate) use self::syntax::Written;
pub(crate) use self::vocabulary::{Vocabulary, vocabularies};
use crate::cause::{Diagnoser, StorySearch};

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Deserialize, strum::Display, clap::ValueEnum)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Timing {
    /// The system settles before each step, apart from what is held.
    #[default]
    Rest,
    /// An event can follow any routine step, and nothing is held. The result names the delays that this leaves out.
    Any,
}

/// A user's sequence of events, checked against the verbs of its model.
///
/// A story fixes the order of its own steps, and its search tries every order of the routine work between them. The
/// bounds follow from the steps, so each step has room unless `beyond` names it.
#[derive(Clone)]
pub struct Story {
    pub(crate) title: Option<String>,
    pub(crate) timing: Timing,
    /// The number of the step that the file expects to be impossible.
    pub(crate) impossible: Option<usize>,
    /// The events that the file requires or forbids.
    pub events: Vec<ExpectedEvent>,
    /// The question without the derived bounds.
    pub(crate) given: Question,
    pub(crate) protocol: &'static str,
    /// The derived bounds, and then the user's.
    bounds: Vec<(String, String)>,
    vocabulary: &'static Vocabulary,
    /// The user's steps, and then one that releases everything.
    steps: Vec<Step>,
    /// The index of the first step for which the model has no room, and the limit.
    beyond: Option<(usize, String)>,
    replaced: Option<Replaced>,
    /// The property whose bound does not fit the story, and the features that the story's release lacks.
    warnings: Vec<String>,
    /// With `timing: any`, what only a hold adds to the search.
    pub(crate) left_out: Vec<LeftOut>,
}

/// The derived bounds that the user has replaced, as `key=value`, and the configuration that has them after all.
type Replaced = (Vec<String>, Option<Arc<dyn ModelInstance>>);

impl Story {
    /// Reads the steps, and builds the configuration in which they run.
    pub fn new(
        written: &Written,
        given: Question,
        timing: Timing,
        registry: &Registry,
    ) -> Result<(Self, ResolvedConfig), QuestionError> {
        let base = configured(&given, Vec::new(), registry)?;
        let Some(vocabulary) = vocabularies().get(base.model()) else {
            let models = vocabularies().keys().cloned().collect::<Vec<_>>().join(", ");
            let route = if base.model() == "classic" {
                "Test a client of a classic group with the scenarios of `fencepost-conformance serve --group`, and a \
                 coordinator with a written trace"
            } else {
                "For another model, write a trace"
            };
            let message = format!("`steps` needs one of these models: {models}. {route} (docs/guide/stories.md)");
            return Err(QuestionError::Invalid(message));
        };
        if given.walks.is_some_and(|walks| walks.number > 0) {
            return Err(QuestionError::Invalid("a story is searched in full, so it takes no random walks".to_owned()));
        }
        let steps = vocabulary.steps(written).map_err(QuestionError::Invalid)?;
        Self::of_steps(steps, given, &base, timing, registry)
    }

    /// The same steps with another timing, which needs bounds of its own.
    pub fn with_timing(&self, timing: Timing, registry: &Registry) -> Result<(Self, ResolvedConfig), QuestionError> {
        let base = configured(&self.given, Vec::new(), registry)?;
        let (story, config) = Self::of_steps(self.steps.clone(), self.given.clone(), &base, timing, registry)?;
        Ok((Self { events: self.events.clone(), ..story }, config))
    }

    /// `base` is the configuration without the user's bounds.
    fn of_steps(
        steps: Vec<Step>,
        given: Question,
        base: &ResolvedConfig,
        timing: Timing,
        registry: &Registry,
    ) -> Result<(Self, ResolvedConfig), QuestionError> {
        let (with, vocabulary) = (|bounds| configured(&given, bounds, registry), &vocabularies()[base.model()]);
        let needs = Needs { steps: &steps, base, given: &given.bounds, timing, held: None };
        let all = |count: usize| Needs { steps: &steps[..count], ..needs }.with_given();
        let (count, beyond) = match with(all(steps.len())) {
            Ok(_) => (steps.len(), None),
            Err(error) => {
                // The user's bounds may be valid only with those of the first steps.
                let first = (0..steps.len()).find(|count| with(all(*count)).is_ok()).ok_or(error)?;
                let exceeding = (first..).find_map(|last| Some((last, with(all(last + 1)).err()?)));
                let (last, error) = exceeding.expect("all steps together exceed a limit");
                let rivals = room::rivals(Needs { steps: &steps[..=last], ..needs }, &|bounds| with(bounds).is_ok());
                (last, Some((last, rivals.unwrap_or_else(|| error.to_string().replace('\n', ". ")))))
            }
        };
        let (mut bounds, mut warnings) = (all(count), Vec::new());
        if let Some((key, property)) = needs.observer() {
            let observed = [vec![(key.to_owned(), "true".to_owned())], bounds.clone()].concat();
            if with(observed.clone()).is_ok() {
                bounds = observed;
            } else {
                warnings.push(format!(
                    "{property} was not checked, because the model has no room to follow so many changes of ownership."
                ));
            }
        }
        let config = with(bounds.clone())?;
        let is_replaced = |(key, value): &(String, String)| {
            let is_other = || {
                with([bounds.clone(), vec![(key.clone(), value.clone())]].concat())
                    .is_ok_and(|other| other.bound(key) != config.bound(key))
            };
            !key.starts_with("start.") && is_given(&given, &config, key) && is_other()
        };
        let replaced: Vec<_> = needs.derived().into_iter().filter(is_replaced).collect();
        let replaced = (!replaced.is_empty()).then(|| {
            let keys = replaced.iter().map(|(key, value)| format!("{key}={value}")).collect();
            (keys, with([bounds.clone(), replaced].concat()).ok().map(|config| config.instance))
        });
        warnings.extend(coverage::missing_features(needs, &given, &config, vocabulary));
        let (title, protocol, left_out) = (None, config.protocol, coverage::left_out(needs, vocabulary));
        let story = Self {
            title,
            timing,
            impossible: None,
            events: Vec::new(),
            given,
            protocol,
            bounds,
            vocabulary,
            steps,
            beyond,
            replaced,
            warnings,
            left_out,
        };
        Ok((story, config))
    }

    /// The story's configuration once more, so that its events are recorded separately.
    pub(crate) fn instance(&self, registry: &Registry, drops_conditions: bool) -> Arc<dyn ModelInstance> {
        let question = Question { unconditional: self.given.unconditional || drops_conditions, ..self.given.clone() };
        registry.configure(&self.in_bounds(&question)).expect("the story has this configuration").instance
    }

    pub(crate) fn in_bounds(&self, design: &Question) -> Question {
        Question { bounds: self.bounds.clone(), walks: Some(Question::EXHAUSTIVE), ..design.clone() }
    }

    /// The steps as the user wrote them.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        self.steps[..self.steps.len() - 1].iter().map(|step| step.text.as_str())
    }

    pub fn play(&self, instance: &dyn ModelInstance, limits: &Limits) -> Played {
        self.search(instance, limits).0.played
    }

    /// True if a state of the story has other successors in `baseline`.
    pub(crate) fn differs(
        &self,
        instance: &dyn ModelInstance,
        baseline: &dyn ModelInstance,
        limits: &Limits,
    ) -> Result<bool, StopReason> {
        let Played { differs, counted, .. } = self.search_beside(instance, Some(baseline), limits).0.played;
        counted.cut.filter(|_| !differs).map_or(Ok(differs), Err)
    }

    /// The experiments that name a cause. For a story, they confirm every fix on the story itself.
    pub(crate) fn diagnoser<'a>(story: Option<&'a Self>, registry: &'a Registry) -> Diagnoser<'a> {
        Diagnoser { story: story.map(|story| story as _), ..Diagnoser::quick(registry) }
    }

    /// A heading for each step of the story that a run reaches, with the number of the model's steps before it.
    pub(crate) fn headings(&self, run: &Run) -> Vec<(usize, String)> {
        let mut all: Vec<_> = run
            .starts
            .iter()
            .zip(self.lines())
            .zip(1..)
            .map(|((at, text), number)| (*at, format!("[{number}] {text}")))
            .collect();
        let end = run.starts.get(all.len()).filter(|at| **at < run.path.steps());
        all.extend(end.map(|at| (*at, "[end] nothing is held or kept for a later step".to_owned())));
        all
    }
}

impl StorySearch for Story {
    fn violation(&self, diagnoser: &Diagnoser<'_>, design: &Question, property: usize) -> Option<(Question, Script)> {
        let question = self.in_bounds(design);
        let instance = diagnoser.registry.configure(&question).ok()?.instance;
        let run = self.play(instance.as_ref(), &diagnoser.limits).violations.remove(&property)?;
        Some((question, instance.script(&run.path)))
    }
}

fn configured(
    given: &Question,
    bounds: Vec<(String, String)>,
    registry: &Registry,
) -> Result<ResolvedConfig, QuestionError> {
    registry.configure(&Question { bounds, walks: Some(Question::EXHAUSTIVE), ..given.clone() })
}

/// True if the question sets the bound with this name, also by Kafka's name for it.
pub(crate) fn is_given(question: &Question, config: &ResolvedConfig, key: &str) -> bool {
    config.bounds.iter().any(|one| one.name == key && question.bounds.iter().any(|(name, _)| one.is_named(name)))
}
