//! Stories: the `steps` of a question file, which `docs/stories.md` describes.
//!
//! | module | subject |
//! |---|---|
//! | `vocabulary` | each model's verbs |
//! | `syntax` | reads the steps |
//! | `bounds` | the bounds that the steps need |
//! | `ending` | why a story stops early, and the input that had no effect |
//! | `shipped` | the stories of the KIPs |

mod bounds;
mod ending;
mod shipped;
mod syntax;
#[cfg(test)]
mod tests;
mod vocabulary;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Deserialize;

pub(crate) use self::ending::{Impossible, Told};
pub(crate) use self::shipped::{shipped, stories_of};
pub(crate) use self::syntax::Written;
use self::syntax::{Kind, Pattern, Step};
use self::vocabulary::When;
pub(crate) use self::vocabulary::{Vocabulary, vocabularies};
use crate::cause::{Cause, Lab, Retelling};
use crate::engine::limits::Limits;
use crate::engine::path::Indices;
use crate::engine::plot::{Line, Move, Played, Plot, Run, Turn};
use crate::engine::script::Script;
use crate::registry::custom::{Custom, Question, QuestionError};
use crate::registry::{Registry, Subject};

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Deserialize, strum::Display, clap::ValueEnum)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Timing {
    /// The system settles before each step, apart from what is held.
    #[default]
    Rest,
    /// An event can follow any routine step, and nothing is held.
    Any,
}

#[derive(Clone)]
pub(crate) struct Storyline {
    pub(crate) title: Option<String>,
    pub(crate) timing: Timing,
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
    /// Names a property whose bound does not fit the story.
    unchecked: Option<String>,
}

/// The derived bounds that the user has replaced, as `key=value`, and the configuration that has them after all.
type Replaced = (Vec<String>, Option<Arc<dyn Subject>>);

impl Storyline {
    /// Reads the steps, and builds the configuration in which they run.
    pub(crate) fn new(
        written: &Written,
        given: Question,
        registry: &Registry,
    ) -> Result<(Self, Custom), QuestionError> {
        let with =
            |bounds| registry.customize(&Question { bounds, walks: Some(Question::EXHAUSTIVE), ..given.clone() });
        let base = with(Vec::new())?;
        let Some(vocabulary) = vocabularies().get(base.protocol) else {
            let models = vocabularies().keys().cloned().collect::<Vec<_>>().join(", ");
            return Err(QuestionError::Invalid(format!("`steps` needs one of these models: {models}")));
        };
        if given.walks.is_some_and(|walks| walks.number > 0) {
            return Err(QuestionError::Invalid("a story is searched in full, so it takes no random walks".to_owned()));
        }
        let steps = vocabulary.steps(written).map_err(QuestionError::Invalid)?;
        let derived = |count: usize| bounds::derive(&steps[..count], &base, &given.bounds);
        let all = |count: usize| [derived(count), given.bounds.clone()].concat();
        let (count, beyond) = match with(all(steps.len())) {
            Ok(_) => (steps.len(), None),
            Err(error) => {
                // The user's bounds may be valid only with those of the first steps.
                let first = (0..steps.len()).find(|count| with(all(*count)).is_ok()).ok_or(error)?;
                let exceeding = (first..).find_map(|last| Some((last, with(all(last + 1)).err()?.to_string())));
                let (last, limit) = exceeding.expect("all steps together exceed a limit");
                (last, Some((last, limit.replace('\n', ". "))))
            }
        };
        let (mut bounds, mut unchecked) = (all(count), None);
        if let Some((key, property)) = bounds::observer(&steps, &base) {
            let observed = [vec![(key.to_owned(), "true".to_owned())], bounds.clone()].concat();
            match with(observed.clone()) {
                Ok(_) => bounds = observed,
                Err(error) => unchecked = Some(format!("{property} was not checked, because {error}.")),
            }
        }
        let custom = with(bounds.clone())?;
        let is_replaced = |(key, value): &(String, String)| {
            let is_other = || {
                with([bounds.clone(), vec![(key.clone(), value.clone())]].concat())
                    .is_ok_and(|other| other.bound(key) != custom.bound(key))
            };
            !key.starts_with("start.") && is_given(&given, &custom, key) && is_other()
        };
        let replaced: Vec<_> = derived(steps.len()).into_iter().filter(is_replaced).collect();
        let replaced = (!replaced.is_empty()).then(|| {
            let keys = replaced.iter().map(|(key, value)| format!("{key}={value}")).collect();
            (keys, with([bounds.clone(), replaced].concat()).ok().map(|custom| custom.subject))
        });
        let (title, timing, protocol) = (None, Timing::Rest, custom.protocol);
        Ok((Self { title, timing, given, protocol, bounds, vocabulary, steps, beyond, replaced, unchecked }, custom))
    }

    pub(crate) fn with_timing(self, timing: Timing) -> Self {
        Self { timing, ..self }
    }

    /// The story's configuration once more, so that its events are recorded separately.
    pub(crate) fn subject(&self, registry: &Registry, drops_conditions: bool) -> Arc<dyn Subject> {
        let question = Question { unconditional: self.given.unconditional || drops_conditions, ..self.given.clone() };
        registry.customize(&self.in_bounds(&question)).expect("the story has this configuration").subject
    }

    fn in_bounds(&self, design: &Question) -> Question {
        Question { bounds: self.bounds.clone(), walks: Some(Question::EXHAUSTIVE), ..design.clone() }
    }

    /// The steps as the user wrote them.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        self.steps[..self.steps.len() - 1].iter().map(|step| step.text.as_str())
    }

    pub(crate) fn play(&self, subject: &dyn Subject, limits: &Limits) -> Played {
        self.search(subject, limits, &RefCell::default())
    }

    /// `used_holds` gets the index of each hold that has stopped a step.
    fn search(&self, subject: &dyn Subject, limits: &Limits, used_holds: &RefCell<BTreeSet<usize>>) -> Played {
        let line = |index: usize| Line {
            waits: match self.steps[index].kind {
                Kind::Settle => true,
                _ => self.timing == Timing::Rest && !self.is_leading_hold(index),
            },
            // No model knows a reason for an empty verb, so the search calls that a limit.
            event: if self.is_beyond(index) {
                Some(("", &[][..]))
            } else {
                self.steps[index].event().map(|event| (event.verb, &event.arguments[..]))
            },
        };
        let turn = |at, step: &Move| self.turn(at, step, &mut used_holds.borrow_mut());
        let plot = Plot { lines: (0..self.steps.len()).map(line).collect(), turn: &turn };
        subject.internal().and_then(|model| model.play(&plot, limits)).expect("a model with verbs plays stories")
    }

    /// The experiments that name a cause, with every fix confirmed on the story itself.
    pub(crate) fn lab<'a>(&'a self, registry: &'a Registry) -> Lab<'a> {
        Lab { story: Some(self), ..Lab::quick(registry) }
    }

    /// The known cause of a violation in one of the story's runs.
    pub(crate) fn cause(
        &self,
        registry: &Registry,
        subject: &dyn Subject,
        property: usize,
        path: &Indices,
    ) -> Option<Cause> {
        self.lab(registry).known_cause(subject, property, path)
    }

    fn is_leading_hold(&self, index: usize) -> bool {
        self.steps[..=index].iter().all(|step| matches!(step.kind, Kind::Hold(_)))
    }

    fn is_beyond(&self, index: usize) -> bool {
        self.beyond.as_ref().is_some_and(|(first, _)| index == *first)
    }

    /// What a step of the model does before the story's step with this index.
    fn turn(&self, index: usize, step: &Move, used_holds: &mut BTreeSet<usize>) -> Turn {
        let (past, ahead) = self.steps.split_at(index);
        let when = self.vocabulary.verbs[step.verb].when;
        let Some(next) = ahead.first() else {
            let happens = step.is_routine && !stays_fenced(past, step) || when == When::Last;
            return if happens { Turn::Routine } else { Turn::Waits };
        };
        let event = |index: usize| self.steps.get(index).and_then(Step::event).filter(|_| !self.is_beyond(index));
        let brings_about =
            |index| event(index).zip(step.effect.as_deref()).is_some_and(|(event, effect)| event.fits(effect));
        if event(index).is_some_and(|event| event.fits(step)) {
            return Turn::Tells(1 + usize::from(brings_about(index + 1)));
        }
        let naming = if when == When::Unnamed { &self.steps[..] } else { ahead };
        let holds =
            next.held.iter().filter(|(_, hold)| self.timing == Timing::Rest && step.is_routine && hold.stops(step));
        let is_held = holds.map(|(hold, _)| used_holds.insert(*hold)).count() > 0;
        if !step.is_routine || is_held || events(naming).any(|event| event.fits(step)) || stays_fenced(past, step) {
            return Turn::Waits;
        }
        match &step.effect {
            _ if brings_about(index) => Turn::Tells(1),
            Some(effect) if events(ahead).any(|event| event.verb == effect.verb) => Turn::Waits,
            // With `timing: any`, the routine steps before a hold can as well come after it.
            _ if self.is_leading_hold(index)
                || self.timing == Timing::Any && matches!(next.kind, Kind::Hold(_) | Kind::Release(_)) =>
            {
                Turn::Waits
            }
            _ => Turn::Routine,
        }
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

impl Retelling for Storyline {
    fn violation(&self, lab: &Lab<'_>, design: &Question, property: usize) -> Option<(Question, Script)> {
        let question = self.in_bounds(design);
        let subject = lab.registry.customize(&question).ok()?.subject;
        let run = self.play(subject.as_ref(), &lab.limits).violations.remove(&property)?;
        Some((question, subject.internal()?.script(&run.path)))
    }
}

fn events(steps: &[Step]) -> impl DoubleEndedIterator<Item = &Pattern> {
    steps.iter().filter_map(Step::event)
}

/// True for the step that would unfence a broker which the story has fenced.
fn stays_fenced(past: &[Step], step: &Move) -> bool {
    let decides = |event: &&Pattern| {
        matches!(event.verb, "fence" | "unfence" | "start") && event.arguments[0] == step.arguments[0]
    };
    step.verb == "unfence" && events(past).rfind(decides).is_some_and(|event| event.verb == "fence")
}

/// True if the question sets the bound with this name, also by Kafka's name for it.
pub(crate) fn is_given(question: &Question, custom: &Custom, key: &str) -> bool {
    custom.bounds.iter().any(|one| one.name == key && question.bounds.iter().any(|(name, _)| one.is_named(name)))
}
