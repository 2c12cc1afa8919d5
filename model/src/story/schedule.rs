//! Decides which of a model's steps happen before each step of a story, and plays the story once.
//!
//! A routine step waits for the story's last mention of it, and the controller replaces a leader by itself only if no
//! `elect` follows. The module `waits` decides which of those waits a play leaves out.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::ops::Range;

use fencepost_bugs::KafkaRelease;
use fencepost_engine::limits::Limits;
use fencepost_engine::plot::{Line, Played, Plot, Sought, Turn};
use fencepost_engine::verbs::Move;
use fencepost_registry::ModelInstance;

use super::coverage::oldest_release;
use super::syntax::{Kind, Pattern, Step};
use super::vocabulary::When;
use super::{Story, Timing};

/// A routine step that has waited for a line of the story.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Wait {
    /// The index of the line before which the step was due.
    pub(super) position: usize,
    pub(super) line: usize,
    /// True if it waited because it would have brought about an election.
    pub(super) is_election: bool,
    /// True if the line names that very step or election.
    pub(super) is_named: bool,
}

/// A wait that a play leaves out. It covers every later line with the same routine step, or else every later `elect`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Ended {
    /// The line that the wait had stopped. After it, the step waits again.
    pub(super) stuck: usize,
    /// The first line that the step would wait for.
    pub(super) line: usize,
    pub(super) is_election: bool,
}

/// One search of a story.
pub(super) struct Play {
    pub(super) played: Played,
    /// The index of each hold that has stopped a step.
    pub(super) used_holds: BTreeSet<usize>,
    pub(super) waits: BTreeSet<Wait>,
    pub(super) ended: Vec<Ended>,
}

/// One search's decisions.
struct Schedule<'a> {
    story: &'a Story,
    ended: &'a [Ended],
    /// The lines whose events are left out.
    skipped: &'a Range<usize>,
    used_holds: RefCell<BTreeSet<usize>>,
    waits: RefCell<BTreeSet<Wait>>,
}

impl Story {
    /// Plays the story without the waits in `ended`, and without the events of the lines in `skipped`.
    pub(super) fn play_once(
        &self,
        designs: (&dyn ModelInstance, Option<&dyn ModelInstance>),
        limits: &Limits,
        ended: Vec<Ended>,
        skipped: &Range<usize>,
    ) -> Play {
        self.play_for(&[], designs, limits, ended, skipped)
    }

    /// Plays the story without the waits in `ended`, and looks for these words in each step.
    pub(super) fn seek(
        &self,
        instance: &dyn ModelInstance,
        limits: &Limits,
        ended: Vec<Ended>,
        sought: &[Sought],
    ) -> Played {
        self.play_for(sought, (instance, None), limits, ended, &(0..0)).played
    }

    fn play_for(
        &self,
        sought: &[Sought],
        (instance, baseline): (&dyn ModelInstance, Option<&dyn ModelInstance>),
        limits: &Limits,
        ended: Vec<Ended>,
        skipped: &Range<usize>,
    ) -> Play {
        let (used_holds, waits) = Default::default();
        let schedule = Schedule { story: self, ended: &ended, skipped, used_holds, waits };
        let line = |index: usize| Line {
            waits: match self.steps[index].kind {
                Kind::Settle => true,
                _ => self.timing == Timing::Rest && !self.is_leading_hold(index),
            },
            // No model knows a reason for an empty verb, so the search calls that a limit.
            event: if self.is_beyond(index) {
                Some(("", &[][..]))
            } else {
                schedule.event(index).map(|event| (event.verb, &event.arguments[..]))
            },
        };
        let oldest = oldest_release(&self.given);
        let plot = Plot {
            lines: (0..self.steps.len()).map(line).collect(),
            turn: &|index, step| schedule.turn(index, step),
            is_before: &|name| {
                oldest.is_some_and(|oldest| oldest < KafkaRelease::named(name).expect("a known release"))
            },
            baseline: baseline.map(fencepost_registry::ComparedInstance::protocol),
            sought,
        };
        let played = instance.play(&plot, limits);
        let (used_holds, waits) = (schedule.used_holds.take(), schedule.waits.take());
        Play { played: played.expect("a model with verbs plays stories"), used_holds, waits, ended }
    }

    /// True if a step that is due before the line `position` does not wait for `line`, because of `ended`.
    pub(super) fn ends(&self, ended: Ended, Wait { position, line, is_election, .. }: Wait) -> bool {
        let is_same = is_election || self.steps[line].event() == self.steps[ended.line].event();
        is_same && is_election == ended.is_election && is_across(ended.stuck, position, line, is_election)
    }

    fn is_leading_hold(&self, index: usize) -> bool {
        self.steps[..=index].iter().all(|step| matches!(step.kind, Kind::Hold(_)))
    }

    fn is_beyond(&self, index: usize) -> bool {
        self.beyond.as_ref().is_some_and(|(first, _)| index == *first)
    }
}

/// True if a step that is due before `position` still waits for `line` at the line `stuck`. A fail-over can be what an
/// `elect` itself needs first.
pub(super) fn is_across(stuck: usize, position: usize, line: usize, is_election: bool) -> bool {
    position <= stuck && stuck < line + usize::from(is_election)
}

impl<'a> Schedule<'a> {
    fn event(&self, index: usize) -> Option<&'a Pattern> {
        self.story.steps.get(index).and_then(Step::event).filter(|_| !self.skipped.contains(&index))
    }

    /// What a step of the model does before the story's step with this index.
    fn turn(&self, index: usize, step: &Move) -> Turn {
        let story @ Story { steps, timing, .. } = self.story;
        let (when, is_due) =
            (story.vocabulary.verbs[step.verb].when, step.is_routine && !stays_fenced(&steps[..index], step));
        let Some(next) = steps.get(index) else {
            return if is_due || when == When::Last { Turn::Routine } else { Turn::Waits };
        };
        let event = |index: usize| self.event(index).filter(|_| !story.is_beyond(index));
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
        let events = |first: usize| (first..steps.len()).filter_map(|line| Some((line, self.event(line)?)));
        let lasts = |wait: &Wait| !self.ended.iter().any(|ended| story.ends(*ended, *wait));
        let first = if when == When::Unnamed { 0 } else { index };
        let mentions = events(first).filter(|(_, event)| event.fits(step));
        let named = |(line, _)| Wait { position: index, line, is_election: false, is_named: true };
        if let Some(wait) = mentions.map(named).find(lasts) {
            return self.waits(wait);
        }
        if brings_about(index) {
            return Turn::Tells(1);
        }
        let election = |(line, event): (usize, &Pattern)| {
            let effect = step.effect.as_deref().filter(|effect| effect.verb == event.verb)?;
            Some(Wait { position: index, line, is_election: true, is_named: event.fits(effect) })
        };
        if let Some(wait) = events(index).filter_map(election).find(lasts) {
            return self.waits(wait);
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
