//! How the search of a story has ended: at its last step, at a step that cannot happen, or at a limit of the model.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_engine::limits::Limits;
use fencepost_engine::plot::{Blocked, Played};
use fencepost_engine::verbs::{By, Since, Undone};
use fencepost_registry::ModelInstance;
use indexmap::IndexSet;

use super::schedule::Play;
use super::syntax::{Kind, Step};
use super::{EventResult, Story, Timing};

const UNDECIDED: &str = "The story was not told to its end, so this says nothing about Kafka.";

/// The result of a story's search.
pub struct StoryResult {
    pub played: Played,
    /// The step that cannot happen in any run. `None` if a limit may be the reason.
    pub impossible: Option<Impossible>,
    /// The limit that kept some run from taking a step. Only the violations are then results.
    pub limit: Option<Impossible>,
    /// One for each of the story's expected events.
    pub events: Vec<EventResult>,
    /// Why the consumer does not read on after the last step.
    pub(crate) stall: Option<String>,
    /// The steps that had no effect, the work that was left, and the properties that were not checked.
    pub(crate) warnings: Vec<String>,
}

/// A step at which the story stops.
#[derive(Clone)]
pub struct Impossible {
    /// Its number in the file, from 1. The end of the story has the number after the last step.
    pub(crate) step: usize,
    /// Sentences with the reason.
    pub text: String,
    /// The sentence that names the method in Kafka which refuses the step.
    pub(crate) check: Option<String>,
}

impl Story {
    pub fn tell(&self, instance: &dyn ModelInstance, limits: &Limits) -> StoryResult {
        let (mut play, waits) = self.search(instance, limits);
        let played = &play.played;
        let limit = played.blocked.as_ref().map(|blocked| self.at_limit(blocked));
        let limit = limit.or_else(|| self.at_users_bound(played.stuck?, limits));
        let limit = limit.or_else(|| self.at_replica_order(played.stuck?, instance, played));
        let impossible = played.stuck.filter(|_| limit.is_none()).map(|index| self.forbidden(index, instance, played));
        let events = self.judge_events(instance, limits, &mut play, limit.is_some());
        let Play { played, used_holds, .. } = play;
        let (mut warnings, mut stall) = ([self.warnings.clone(), waits].concat(), None);
        if played.counted.cut.is_none() && limit.is_none() {
            warnings.extend(self.idle_holds(&played, &used_holds));
            warnings.extend(self.idle_events(instance, &played));
            warnings.extend(played.deviations.iter().map(|(index, Since { release, before, .. })| {
                let step = self.step_named(*index);
                format!("{step} is played as in Kafka {release}. Before that, {before}, so later steps can differ.")
            }));
            match instance.left_undone(&played.calm.path).filter(|_| played.stuck.is_none()) {
                Some(Undone::Stuck(reason)) => stall = Some(reason),
                Some(Undone::ByModel(reason)) => warnings.push(reason),
                None => {}
            }
        }
        StoryResult { played, impossible, limit, events, stall, warnings }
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
                format!("{} exceeds a limit of the model: {limit}.", self.step_named(index))
            }
            (None, _) => format!("{} meets a limit of the model: {reason}.", self.step_named(index)),
        };
        let sentences: Vec<_> =
            [Some(head), self.replaced_bounds(), Some(UNDECIDED.to_owned())].into_iter().flatten().collect();
        Impossible { step: index + 1, text: sentences.join(" "), check: None }
    }

    /// The user's bounds can keep away the state in which a step happens, so a second search goes without them.
    fn at_users_bound(&self, index: usize, limits: &Limits) -> Option<Impossible> {
        let other = self.play(self.replaced.as_ref()?.1.as_deref()?, limits);
        (other.stuck.is_none_or(|stuck| stuck > index) || other.blocked.is_some()).then(|| Impossible {
            step: index + 1,
            check: None,
            text: format!(
                "{} meets a limit of your bounds. {} {UNDECIDED}",
                self.step_named(index),
                self.replaced_bounds().unwrap_or_default()
            ),
        })
    }

    /// Kafka's controller prefers the replicas in the order of the partition's list, which a story cannot set. If the
    /// stuck step's broker would have won the last election with another order, Kafka can take that step.
    fn at_replica_order(
        &self,
        index: usize,
        instance: &dyn ModelInstance,
        Played { calm, .. }: &Played,
    ) -> Option<Impossible> {
        let event = self.steps[index].event()?;
        let needs_leader = matches!(event.verb, "produce" | "shrink_isr" | "finish_fetch" | "elect");
        let broker = *event.arguments.first().filter(|_| needs_leader)?;
        let moves = instance.moves_on(&calm.path);
        let at = moves.iter().rposition(|step| step.verb == "elect" || step.effect.is_some())?;
        let election = moves[at].effect.as_deref().filter(|election| election.has_rival(broker))?;
        let tells = |(start, step): (&usize, &Step)| *start == at && step.event().is_some_and(|one| one.fits(election));
        let is_refused = matches!(instance.why_not(&calm.path, event.verb, &event.arguments)?.by, By::Check(_));
        (is_refused && !calm.starts.iter().zip(&self.steps).any(tells)).then(|| {
            let reason = format!(
                "its controller chose {} among several replicas, in alphabetical order. `elect: {broker}` chooses another",
                election.arguments[0]
            );
            let text = format!("{} meets a limit of the model: {reason}. {UNDECIDED}", self.step_named(index));
            Impossible { step: index + 1, text, check: None }
        })
    }

    fn forbidden(&self, index: usize, instance: &dyn ModelInstance, played: &Played) -> Impossible {
        let path = &played.calm.path;
        let event = self.steps[index].event().expect("only an event can be impossible");
        let obstacle = instance.why_not(path, event.verb, &event.arguments).expect("the model has stories");
        let check = match obstacle.by {
            By::Check(method) => Some(format!("Current Kafka refuses step {} in `{method}`.", index + 1)),
            By::Story => None,
            By::Limit | By::NoEffect => unreachable!("the search has dealt with every other obstacle"),
        };
        let moves = instance.next_moves(path);
        let effects = moves.iter().filter(|one| one.is_routine).filter_map(|one| one.effect.as_deref());
        let possible: IndexSet<_> =
            effects.chain(&moves).map(|one| format!("`{}`", self.vocabulary.written(one))).collect();
        let instead = match Vec::from_iter(possible).join(", ").as_str() {
            "" => "nothing else can happen there".to_owned(),
            list => format!("these can happen there: {list}"),
        };
        let head = format!("{} cannot happen: {}.", self.step_named(index), obstacle.reason);
        Impossible { step: index + 1, text: format!("{head} Within the story's bounds, {instead}."), check }
    }

    /// A hold that is still open where the story gets stuck may be meant for a later step.
    fn idle_holds(&self, played: &Played, used: &BTreeSet<usize>) -> Vec<String> {
        let mut holds = self.steps.iter().enumerate().filter(|(_, step)| matches!(step.kind, Kind::Hold(_)));
        if self.timing == Timing::Any {
            let warning =
                |_| "With `timing: any`, a hold delays nothing. It only adds what it names to the search.".to_owned();
            return Vec::from_iter(holds.next().map(warning));
        }
        let is_open = |hold: usize| {
            played.stuck.is_some_and(|at| hold > at || self.steps[at].held.iter().any(|(one, _)| *one == hold))
        };
        let idle = holds.filter(|(index, _)| !used.contains(index) && !is_open(*index));
        let why = "holds nothing: under these rules, no such step is due before its release";
        idle.map(|(index, _)| format!("{} {why}.", self.step_named(index))).chain(self.idle_settle()).collect()
    }

    /// Under the default timing, everything settles after each step anyway. The last step is the story's implicit end.
    fn idle_settle(&self) -> Option<String> {
        let written = &self.steps[..self.steps.len() - 1];
        let index = written.iter().position(|step| matches!(step.kind, Kind::Settle))?;
        Some(format!("{} has an effect only with `timing: any`.", self.step_named(index)))
    }

    fn idle_events(&self, instance: &dyn ModelInstance, Played { calm, idle: skipped, .. }: &Played) -> Vec<String> {
        let moves = instance.moves_on(&calm.path);
        let events = calm
            .starts
            .iter()
            .enumerate()
            .filter_map(|(index, at)| Some((index, self.steps[index].event()?, moves.get(*at)?)));
        let idle =
            events.filter(|(_, event, step)| event.fits(step)).filter_map(|(index, _, step)| Some((index, step.idle?)));
        let skipped = skipped.iter().map(|(index, reason)| (*index, reason.as_str()));
        let idle: BTreeMap<_, _> = idle.chain(skipped).collect();
        let mut all: Vec<_> = idle.into_iter().map(|(index, reason)| (self.step_named(index), reason)).collect();
        for (at, step) in moves.iter().enumerate() {
            if let Some(reason) = step.idle.filter(|reason| all.iter().all(|(_, known)| known != reason)) {
                let after = calm.starts.partition_point(|start| *start <= at).min(self.lines().count());
                all.push((format!("After step {after}, the routine step `{}`", self.vocabulary.written(step)), reason));
            }
        }
        all.into_iter().map(|(step, reason)| format!("{step} has no effect, because {reason}.")).collect()
    }
}
