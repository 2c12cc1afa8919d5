//! Decides which of a model's steps happen before each step of a story, and runs the search.
//!
//! A routine step waits for the story's last mention of it, and the controller replaces a leader by itself only if no
//! `elect` follows. Kafka knows nothing of later steps, though. If such a wait leaves the story stuck, it is played again,
//! and the steps after the stuck one then keep nothing waiting before it.

use std::cell::RefCell;
use std::collections::BTreeSet;

use super::coverage::oldest_release;
use super::syntax::{Kind, Pattern, Step};
use super::vocabulary::When;
use super::{Storyline, Timing};
use crate::engine::limits::Limits;
use crate::engine::plot::{Line, Move, Played, Plot, Turn};
use crate::registry::Subject;

/// A routine step that has waited for a line of the story.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Wait {
    /// The index of the line before which the step was due.
    position: usize,
    line: usize,
    /// True if it waited because it would have brought about an election.
    is_election: bool,
    /// True if the line names that very step or election.
    is_named: bool,
}

/// One search's decisions.
struct Schedule<'a> {
    story: &'a Storyline,
    /// The lines at which earlier searches were stuck, in ascending order.
    horizons: &'a [usize],
    used_holds: RefCell<BTreeSet<usize>>,
    waits: RefCell<BTreeSet<Wait>>,
}

impl Storyline {
    /// Also returns the index of each hold that has stopped a step.
    pub(super) fn search(&self, subject: &dyn Subject, limits: &Limits) -> (Played, BTreeSet<usize>) {
        let mut horizons = Vec::new();
        let (mut played, mut used_holds, mut waits) = self.search_once(subject, limits, &horizons);
        while let Some(stuck) = played.stuck {
            waits.retain(|wait| wait.position <= stuck && stuck < wait.line + usize::from(wait.is_election));
            if waits.is_empty() {
                break;
            }
            horizons.push(stuck);
            let other = self.search_once(subject, limits, &horizons);
            let is_better = match other.0.stuck {
                None => true,
                Some(again) if again == stuck => waits.iter().any(|wait| wait.is_election),
                // If the line that a step had waited for now finds nothing to do, the story did mean that wait.
                Some(again) => again > stuck && !waits.iter().any(|wait| wait.is_named && wait.line == again),
            };
            if !is_better {
                break;
            }
            (played, used_holds, waits) = other;
        }
        (played, used_holds)
    }

    fn search_once(
        &self,
        subject: &dyn Subject,
        limits: &Limits,
        horizons: &[usize],
    ) -> (Played, BTreeSet<usize>, BTreeSet<Wait>) {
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
        let schedule = Schedule { story: self, horizons, used_holds: RefCell::default(), waits: RefCell::default() };
        let plot = Plot {
            lines: (0..self.steps.len()).map(line).collect(),
            turn: &|index, step| schedule.turn(index, step),
            release: oldest_release(&self.given),
        };
        let played = subject.internal().and_then(|model| model.play(&plot, limits));
        (played.expect("a model with verbs plays stories"), schedule.used_holds.take(), schedule.waits.take())
    }

    fn is_leading_hold(&self, index: usize) -> bool {
        self.steps[..=index].iter().all(|step| matches!(step.kind, Kind::Hold(_)))
    }

    fn is_beyond(&self, index: usize) -> bool {
        self.beyond.as_ref().is_some_and(|(first, _)| index == *first)
    }
}

impl Schedule<'_> {
    /// What a step of the model does before the story's step with this index.
    fn turn(&self, index: usize, step: &Move) -> Turn {
        let story @ Storyline { steps, timing, .. } = self.story;
        let (when, is_due) =
            (story.vocabulary.verbs[step.verb].when, step.is_routine && !stays_fenced(&steps[..index], step));
        let Some(next) = steps.get(index) else {
            return if is_due || when == When::Last { Turn::Routine } else { Turn::Waits };
        };
        let event = |index: usize| steps.get(index).and_then(Step::event).filter(|_| !story.is_beyond(index));
        let brings_about =
            |index| event(index).zip(step.effect.as_deref()).is_some_and(|(event, effect)| event.fits(effect));
        if event(index).is_some_and(|event| event.fits(step)) {
            return Turn::Tells(1 + usize::from(brings_about(index + 1)));
        }
        let holds = next.held.iter().filter(|(_, hold)| *timing == Timing::Rest && step.is_routine && hold.stops(step));
        let holds: Vec<_> = holds.map(|(hold, _)| *hold).collect();
        self.used_holds.borrow_mut().extend(&holds);
        if !holds.is_empty() || !is_due {
            return Turn::Waits;
        }
        let horizon = self.horizons.iter().copied().find(|line| *line >= index).unwrap_or(steps.len() - 1);
        let events = |lines: std::ops::Range<usize>| lines.filter_map(|line| Some((line, steps[line].event()?)));
        let first = if when == When::Unnamed { 0 } else { index };
        if let Some((line, _)) = events(first..horizon + 1).find(|(_, event)| event.fits(step)) {
            return self.waits(Wait { position: index, line, is_election: false, is_named: true });
        }
        if brings_about(index) {
            return Turn::Tells(1);
        }
        if let Some(effect) = step.effect.as_deref()
            && let Some((line, event)) = events(index..horizon).find(|(_, event)| event.verb == effect.verb)
        {
            return self.waits(Wait { position: index, line, is_election: true, is_named: event.fits(effect) });
        }
        // With `timing: any`, the routine steps before a hold can as well come after it.
        let is_mark = *timing == Timing::Any && matches!(next.kind, Kind::Hold(_) | Kind::Release(_));
        if story.is_leading_hold(index) || is_mark { Turn::Waits } else { Turn::Routine }
    }

    fn waits(&self, wait: Wait) -> Turn {
        self.waits.borrow_mut().insert(wait);
        Turn::Waits
    }
}

/// True for the step that would unfence a broker which the story has fenced.
fn stays_fenced(past: &[Step], step: &Move) -> bool {
    let decides = |event: &&Pattern| {
        matches!(event.verb, "fence" | "unfence" | "start") && event.arguments[0] == step.arguments[0]
    };
    step.verb == "unfence" && past.iter().filter_map(Step::event).rfind(decides).is_some_and(|one| one.verb == "fence")
}
