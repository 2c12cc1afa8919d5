//! Stories: the `steps` of a question file, which `docs/stories.md` describes.
//!
//! | module | subject |
//! |---|---|
//! | `vocabulary` | each model's verbs |
//! | `syntax` | reads the steps |
//! | `bounds` | the bounds that the steps need |
//! | `shipped` | the stories of the KIPs |

mod bounds;
mod shipped;
mod syntax;
#[cfg(test)]
mod tests;
mod vocabulary;

use indexmap::IndexSet;
use serde::Deserialize;

pub(crate) use self::shipped::{shipped, stories_of};
pub(crate) use self::syntax::Written;
use self::syntax::{Kind, Pattern, Step};
use self::vocabulary::When;
pub(crate) use self::vocabulary::{Vocabulary, vocabularies};
use crate::engine::limits::Limits;
use crate::engine::plot::{Line, Move, Played, Plot, Run, Turn};
use crate::registry::custom::{Custom, Question, QuestionError};
use crate::registry::{Registry, Subject};

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize, strum::Display)]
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
pub(crate) struct Story {
    pub(crate) title: Option<String>,
    pub(crate) timing: Timing,
    /// The question without the derived bounds.
    pub(crate) given: Question,
    vocabulary: &'static Vocabulary,
    /// The user's steps, and then one that releases everything.
    steps: Vec<Step>,
    /// The index of the first step for which the model has no room, and the limit.
    beyond: Option<(usize, String)>,
    /// The derived bounds that the user has replaced, as `key=value`.
    replaced: Vec<String>,
}

/// A step that no run of the story takes.
#[derive(Clone)]
pub(crate) struct Impossible {
    /// Its number in the file, from 1.
    pub(crate) step: usize,
    /// Sentences with the reason, and with what can happen instead.
    pub(crate) text: String,
}

impl Story {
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
        let staged = |count: usize| with([derived(count), given.bounds.clone()].concat());
        let (custom, beyond) = match staged(steps.len()) {
            Ok(custom) => (custom, None),
            Err(error) => {
                // The user's bounds may be valid only with those of the first steps.
                let first = (0..steps.len()).find(|count| staged(*count).is_ok()).ok_or(error)?;
                let exceeding = (first..).find_map(|last| Some((last, staged(last + 1).err()?.to_string())));
                let (last, limit) = exceeding.expect("all steps together exceed a limit");
                (staged(last)?, Some((last, limit.replace('\n', ". "))))
            }
        };
        let is_replaced = |(key, _): &(String, String)| !key.starts_with("start.") && is_given(&given, &custom, key);
        let replaced =
            derived(steps.len()).into_iter().filter(is_replaced).map(|(key, value)| format!("{key}={value}")).collect();
        Ok((Self { title: None, timing: Timing::Rest, given, vocabulary, steps, beyond, replaced }, custom))
    }

    /// The steps as the user wrote them.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        self.steps[..self.steps.len() - 1].iter().map(|step| step.text.as_str())
    }

    pub(crate) fn play(&self, subject: &dyn Subject, limits: &Limits) -> Played {
        let line = |(index, step): (usize, &Step)| Line {
            waits: match step.kind {
                Kind::Settle => true,
                _ => self.timing == Timing::Rest && !self.is_leading_hold(index),
            },
            is_event: step.event().is_some() || self.is_beyond(index),
        };
        let plot =
            Plot { lines: self.steps.iter().enumerate().map(line).collect(), turn: &|at, step| self.turn(at, step) };
        subject.internal().and_then(|model| model.play(&plot, limits)).expect("a model with verbs plays stories")
    }

    fn is_leading_hold(&self, index: usize) -> bool {
        self.steps[..=index].iter().all(|step| matches!(step.kind, Kind::Hold(_)))
    }

    fn is_beyond(&self, index: usize) -> bool {
        self.beyond.as_ref().is_some_and(|(first, _)| index == *first)
    }

    /// What a step of the model does before the story's step with this index.
    fn turn(&self, index: usize, step: &Move) -> Turn {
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
        let is_held = self.timing == Timing::Rest && next.held.iter().any(|hold| hold.stops(step));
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

    pub(crate) fn impossible(&self, subject: &dyn Subject, played: &Played) -> Option<Impossible> {
        let (index, model, path) = (played.impossible?, subject.internal()?, &played.calm.path);
        let step = &self.steps[index];
        let reason = match (&self.beyond, step.event()) {
            (Some((first, limit)), _) if *first == index => {
                Some(format!("it exceeds a limit of the model or of your bounds ({limit})"))
            }
            (_, Some(Pattern { verb: "deliver", .. })) => Some("no such message is in flight".to_owned()),
            (_, event) => event.and_then(|event| model.obstacle(path, event.verb, &event.arguments)),
        };
        let reason = reason.unwrap_or_else(|| "the model does not allow it in that state".to_owned());
        let mut sentences = vec![format!("Step {} of the story, `{}`, cannot happen: {reason}.", index + 1, step.text)];
        if !self.replaced.is_empty() {
            sentences.push(format!("Your bounds replace {}, which the steps imply.", self.replaced.join(" and ")));
        }
        let moves = model.next_moves(path);
        let effects = moves.iter().filter(|one| one.is_routine).filter_map(|one| one.effect.as_deref());
        let possible: IndexSet<_> =
            effects.chain(&moves).map(|one| format!("`{}`", self.vocabulary.written(one))).collect();
        sentences.push(match Vec::from_iter(possible).join(", ").as_str() {
            "" => "Within the story's bounds, nothing else can happen there.".to_owned(),
            list => format!("Within the story's bounds, these can happen there: {list}."),
        });
        Some(Impossible { step: index + 1, text: sentences.join(" ") })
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

    /// What a search of the story leaves out.
    pub(crate) fn scope(&self) -> &'static str {
        match self.timing {
            Timing::Rest => {
                "The system settled before each step of the story, so other races were not tried. To try them, add `timing: any` to the file."
            }
            Timing::Any => "The story's events were tried in their order, with every timing of the routine steps.",
        }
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
