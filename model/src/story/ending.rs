//! How the search of a story has ended: at its last step, at a step that the protocol forbids, or at a limit of the model.

use std::cell::RefCell;
use std::collections::BTreeSet;

use indexmap::IndexSet;

use super::syntax::Kind;
use super::{Storyline, Timing};
use crate::engine::limits::Limits;
use crate::engine::plot::{Blocked, By, Played};
use crate::registry::Subject;

/// The result of a story's search.
pub(crate) struct Told {
    pub(crate) played: Played,
    /// The step that the protocol forbids in every run. `None` if a limit may be the reason.
    pub(crate) impossible: Option<Impossible>,
    /// The limit that kept some run from taking a step. Only the violations are then results.
    pub(crate) limit: Option<Impossible>,
    /// The steps that had no effect, the work that was left, and the properties that were not checked.
    pub(crate) warnings: Vec<String>,
}

/// A step at which the story stops.
#[derive(Clone)]
pub(crate) struct Impossible {
    /// Its number in the file, from 1. The end of the story has the number after the last step.
    pub(crate) step: usize,
    /// Sentences with the reason.
    pub(crate) text: String,
}

impl Storyline {
    pub(crate) fn tell(&self, subject: &dyn Subject, limits: &Limits) -> Told {
        let used_holds = RefCell::default();
        let played = self.search(subject, limits, &used_holds);
        let limit = played.blocked.as_ref().map(|blocked| self.at_limit(blocked));
        let limit = limit.or_else(|| self.at_users_bound(played.stuck?, limits));
        let impossible = played.stuck.filter(|_| limit.is_none()).map(|index| self.forbidden(index, subject, &played));
        let mut warnings = Vec::from_iter(self.unchecked.clone());
        if played.counted.cut.is_none() && limit.is_none() {
            warnings.extend(self.idle_holds(&played, &used_holds.borrow()));
            warnings.extend(self.idle_events(subject, &played));
            let model = subject.internal().filter(|_| played.stuck.is_none());
            warnings.extend(model.and_then(|model| model.left_undone(&played.calm.path)));
        }
        Told { played, impossible, limit, warnings }
    }

    fn step_named(&self, index: usize) -> String {
        format!("Step {} of the story, `{}`,", index + 1, self.steps[index].text)
    }

    fn replaced_bounds(&self) -> Option<String> {
        let (keys, _) = self.replaced.as_ref()?;
        Some(format!("Your bounds replace {}, which the steps imply.", keys.join(" and ")))
    }

    fn at_limit(&self, Blocked { position, routine, reason, .. }: &Blocked) -> Impossible {
        let index = (*position).min(self.steps.len() - 1);
        let head = match (routine, &self.beyond) {
            (Some(step), _) => {
                let is_last = index + 1 == self.steps.len();
                let when =
                    if is_last { "After the last step".to_owned() } else { format!("Before step {}", index + 1) };
                format!(
                    "{when}, the routine step `{}` meets a limit of the model: {reason}.",
                    self.vocabulary.written(step)
                )
            }
            (None, Some((first, limit))) if *first == index => {
                format!("{} exceeds a limit of the model or of your bounds: {limit}.", self.step_named(index))
            }
            (None, _) => format!("{} meets a limit of the model: {reason}.", self.step_named(index)),
        };
        let tail = "The story was not told to its end, so this says nothing about Kafka.".to_owned();
        let sentences: Vec<_> = [Some(head), self.replaced_bounds(), Some(tail)].into_iter().flatten().collect();
        Impossible { step: index + 1, text: sentences.join(" ") }
    }

    /// The user's bounds can keep away the state in which a step happens, so a second search goes without them.
    fn at_users_bound(&self, index: usize, limits: &Limits) -> Option<Impossible> {
        let other = self.play(self.replaced.as_ref()?.1.as_deref()?, limits);
        (other.stuck.is_none_or(|stuck| stuck > index) || other.blocked.is_some()).then(|| Impossible {
            step: index + 1,
            text: format!(
                "{} meets a limit of your bounds. {} The story was not told to its end, so this says nothing about Kafka.",
                self.step_named(index),
                self.replaced_bounds().unwrap_or_default()
            ),
        })
    }

    fn forbidden(&self, index: usize, subject: &dyn Subject, played: &Played) -> Impossible {
        let (model, path) = (subject.internal().expect("a story has a model"), &played.calm.path);
        let event = self.steps[index].event().expect("only an event can be impossible");
        let obstacle = model.why_not(path, event.verb, &event.arguments).expect("the model has stories");
        assert!(obstacle.by == By::Protocol, "the search has reported every limit");
        let moves = model.next_moves(path);
        let effects = moves.iter().filter(|one| one.is_routine).filter_map(|one| one.effect.as_deref());
        let possible: IndexSet<_> =
            effects.chain(&moves).map(|one| format!("`{}`", self.vocabulary.written(one))).collect();
        let instead = match Vec::from_iter(possible).join(", ").as_str() {
            "" => "nothing else can happen there".to_owned(),
            list => format!("these can happen there: {list}"),
        };
        let head = format!("{} cannot happen: {}.", self.step_named(index), obstacle.reason);
        Impossible { step: index + 1, text: format!("{head} Within the story's bounds, {instead}.") }
    }

    /// A hold that is still open where the story gets stuck may be meant for a later step.
    fn idle_holds(&self, played: &Played, used: &BTreeSet<usize>) -> Vec<String> {
        let mut holds = self.steps.iter().enumerate().filter(|(_, step)| matches!(step.kind, Kind::Hold(_)));
        if self.timing == Timing::Any {
            let warning = |_| "With `timing: any`, every step can be late, so the holds have no effect.".to_owned();
            return Vec::from_iter(holds.next().map(warning));
        }
        let settles = self.steps.iter().position(|step| matches!(step.kind, Kind::Settle));
        let settles = settles.filter(|index| index + 1 < self.steps.len());
        let settles = settles.map(|index| format!("{} has an effect only with `timing: any`.", self.step_named(index)));
        let is_open = |hold: usize| {
            played.stuck.is_some_and(|at| hold > at || self.steps[at].held.iter().any(|(one, _)| *one == hold))
        };
        let idle = holds.filter(|(index, _)| !used.contains(index) && !is_open(*index));
        idle.map(|(index, _)| {
            format!(
                "{} holds nothing: under these rules, no such step is due before its release.",
                self.step_named(index)
            )
        })
        .chain(settles)
        .collect()
    }

    fn idle_events(&self, subject: &dyn Subject, Played { calm, .. }: &Played) -> Vec<String> {
        let moves = subject.internal().expect("a story has a model").moves_on(&calm.path);
        let events = calm
            .starts
            .iter()
            .enumerate()
            .filter_map(|(index, at)| Some((index, self.steps[index].event()?, moves.get(*at)?)));
        let idle =
            events.filter(|(_, event, step)| event.fits(step)).filter_map(|(index, _, step)| Some((index, step.idle?)));
        let mut all: Vec<_> = idle.map(|(index, reason)| (self.step_named(index), reason)).collect();
        for (at, step) in moves.iter().enumerate() {
            if let Some(reason) = step.idle.filter(|reason| all.iter().all(|(_, known)| known != reason)) {
                let after = calm.starts.partition_point(|start| *start <= at).min(self.lines().count());
                all.push((format!("After step {after}, the routine step `{}`", self.vocabulary.written(step)), reason));
            }
        }
        all.into_iter().map(|(step, reason)| format!("{step} has no effect, because {reason}.")).collect()
    }
}
