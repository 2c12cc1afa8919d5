//! The events that a story requires or forbids under `expect`, and what its runs do about them.

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::plot::{Played, Run, Sighting, Sought};
use fencepost_engine::timeline::Phrase;
use fencepost_fixtures::program::printable;
use fencepost_registry::ModelInstance;

use super::Story;
use super::schedule::Play;
use super::waits::without_later_waits;

/// The key under `expect` that has an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display, strum::EnumString, strum::VariantArray)]
#[strum(serialize_all = "lowercase")]
pub enum Demand {
    /// Every run that tells the story has the event.
    Happens,
    /// No run has it.
    Never,
}

#[derive(Clone, Debug)]
pub struct ExpectedEvent {
    pub(crate) demand: Demand,
    /// As the user wrote it.
    pub(crate) text: String,
    pub(super) sought: Sought,
}

/// What the runs of a story do about one expected event.
#[derive(Clone)]
pub struct EventResult {
    pub(crate) event: ExpectedEvent,
    pub outcome: EventOutcome,
    /// The outcome in a sentence.
    pub(crate) text: String,
}

#[derive(Clone)]
pub enum EventOutcome {
    Met,
    /// This run has a forbidden event at the step with this number, or lacks a required one.
    Unmet(Run, Option<usize>),
    /// A limit has kept some run from its end.
    Undecided,
}

impl ExpectedEvent {
    /// Reads `WORDS`, or `WORDS from step N`. `last` is the number of the story's last step that can happen.
    pub fn new(demand: Demand, text: &str, last: usize) -> Result<Self, String> {
        // `show` prints an arrow before a note.
        let whole = Phrase::new(text.trim_start().trim_start_matches("=>"));
        let (words, from_line) = match whole.as_str().rsplit_once(" from step ") {
            Some((words, number)) => {
                let number = number.parse().ok().filter(|number| (1..=last).contains(number));
                (words, number.ok_or_else(|| format!("`from step` takes a step of the story, from 1 to {last}"))?)
            }
            None => (whole.as_str(), 0),
        };
        if !words.contains(char::is_alphabetic) {
            return Err("it has no words".to_owned());
        }
        if ["at step", "before step", "after step"].iter().any(|other| Phrase::new(other).is_in(words)) {
            return Err("leave out the number of a run's step, which differs between runs. To skip the story's first \
                        steps, end with `from step N`"
                .to_owned());
        }
        Ok(Self { demand, text: text.trim().to_owned(), sought: Sought { phrase: Phrase::new(words), from_line } })
    }

    pub fn phrase(&self) -> &Phrase {
        &self.sought.phrase
    }

    pub(crate) fn quoted(&self) -> String {
        format!("\"{}\"", printable(&self.text))
    }
}

impl EventResult {
    /// The run that does not do what is expected.
    pub fn counterexample(&self) -> Option<&Run> {
        if let EventOutcome::Unmet(run, _) = &self.outcome { Some(run) } else { None }
    }
}

impl Story {
    /// Like [`Self::play`], and also judges the expected events.
    pub(crate) fn play_with_events(&self, instance: &dyn ModelInstance, limits: &Limits) -> (Played, Vec<EventResult>) {
        let (mut play, _) = self.search(instance, limits);
        let is_limited = play.played.blocked.is_some();
        let events = self.judge_events(instance, limits, &mut play, is_limited);
        (play.played, events)
    }

    /// Repeats `play` with the words of each step, which makes it much slower. If that is cut short, so is `play`.
    pub(super) fn judge_events(
        &self,
        instance: &dyn ModelInstance,
        limits: &Limits,
        play: &mut Play,
        is_limited: bool,
    ) -> Vec<EventResult> {
        if self.events.is_empty() || play.played.counted.cut == Some(StopReason::Panicked) {
            return Vec::new();
        }
        let sought: Vec<_> = self.events.iter().map(|event| event.sought.clone()).collect();
        let own = self.seek(instance, limits, play.ended.clone(), &sought);
        let other = without_later_waits(&play.ended).map(|ended| self.seek(instance, limits, ended, &sought));
        let cut = &mut play.played.counted.cut;
        *cut = cut.or(own.counted.cut).or(other.as_ref().and_then(|other| other.counted.cut));
        let is_whole = cut.is_none() && !is_limited;
        let mut results = Vec::new();
        for (index, (event, mut sighting)) in self.events.iter().zip(own.sightings).enumerate() {
            if event.demand == Demand::Never && sighting.with.is_none() {
                sighting.with = other.as_ref().and_then(|other| other.sightings[index].with.clone());
            }
            results.push(self.judge_event(event, sighting, is_whole));
        }
        results
    }

    fn judge_event(&self, event: &ExpectedEvent, Sighting { with, without }: Sighting, is_whole: bool) -> EventResult {
        let words = event.quoted();
        let (outcome, text) = match (event.demand, with, without) {
            (Demand::Never, Some((run, step)), _) => {
                let heading = self.headings(&run).into_iter().rfind(|(before, _)| *before < step);
                let place = heading.map_or_default(|(_, heading)| format!(", under `{heading}`"));
                let text = format!("The forbidden event {words} happens in step {step} of a run{place}.");
                (EventOutcome::Unmet(run, Some(step)), text)
            }
            _ if !is_whole => (EventOutcome::Undecided, format!("It is undecided whether {words} happens.")),
            (Demand::Never, None, _) => (EventOutcome::Met, format!("As expected, {words} happens in no run.")),
            (Demand::Happens, _, None) => (EventOutcome::Met, format!("As expected, {words} happens in every run.")),
            (Demand::Happens, with, Some(run)) => {
                let runs = if with.is_some() { "only in some runs" } else { "in no run" };
                (EventOutcome::Unmet(run, None), format!("The required event {words} happens {runs}."))
            }
        };
        EventResult { event: event.clone(), outcome, text }
    }
}
