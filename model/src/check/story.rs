//! The check of a story. Its results take the place of a search's, so that every report treats both alike.

use std::time::Instant;

use fencepost_bugs::KafkaRelease;
use fencepost_engine::limits::{Limits, Progress, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::program;
use fencepost_engine::runs::Shortest;
use fencepost_registry::{ModelInstance, Registry};

use super::Options;
use super::outcome::Run;
use super::plan::Job;
use super::schedule::{Item, Results, collect};
use crate::cause::{Diagnosis, harm_rank};
use crate::question::Expected;
use crate::story::{Demand, EventOutcome, EventResult, Impossible, Story, StoryResult, Timing};

/// The limit of each search that follows a pass.
const VARIATION_STATES: u64 = 20_000;

/// What a story's check adds to its verdicts.
pub(crate) struct StoryReport {
    pub(crate) story: Story,
    pub(crate) impossible: Option<Impossible>,
    /// The run that fails an expected event, or else the calmest, and then that of each violation. Each has the story's steps as
    /// its headings.
    pub(crate) runs: Vec<(Indices, Vec<(usize, String)>)>,
    /// The limit of the model that kept the story from being told to its end.
    pub(crate) limit: Option<Impossible>,
    pub(crate) events: Vec<EventResult>,
    /// Why the consumer does not read on after the last step.
    pub(super) stall: Option<String>,
    pub(crate) warnings: Vec<String>,
    /// After a pass, what the story does with any timing and without conditions.
    pub(crate) variations: Vec<Variation>,
    /// True if a step cannot happen, and the file does not expect that.
    pub(crate) is_stuck: bool,
    /// The file and the flags, as `show` and `explore` take them.
    pub(crate) arguments: String,
    /// The properties that the story violates, one bit each, and the conditions that it has left.
    failed: u64,
    left: Vec<&'static str>,
}

/// The result of the story under a weaker assumption. It does not change the exit code.
pub(crate) struct Variation {
    /// `timing` or `unconditional`.
    pub(super) name: &'static str,
    /// The properties that fail only there, the most harmful first.
    pub(crate) violated: Vec<&'static str>,
    /// True if every run was told to its end.
    pub(super) complete: bool,
    pub(crate) text: String,
    /// The command that shows the first violation.
    pub(crate) command: Option<String>,
    /// The cause of the first violation.
    pub(crate) cause: Option<Diagnosis>,
    /// True if the search was cut short without a result. Only the JSON and `--verbose` report that.
    pub(crate) is_undecided: bool,
}

/// Plays the job's story.
pub(super) fn execute(job: &Job, item: &Item, options: &Options) -> (Results, StoryReport) {
    let (start, check) = (Instant::now(), job.own.as_ref().expect("the job has a question"));
    let (story, instance) = (check.story.as_ref().expect("it is a story"), item.instance.as_ref());
    let StoryResult { played, impossible, limit, events, stall, warnings } = story.tell(instance, &options.limits);
    let mut counted = played.counted.clone();
    let is_expected = |index: &usize| check.expected.verdicts.get(index).is_some_and(|one| one.is_failure());
    let unmet = events.iter().find_map(EventResult::counterexample);
    // A limit leaves the story undecided, unless it has already failed.
    if limit.is_some() && played.violations.keys().all(is_expected) && unmet.is_none() {
        counted.cut = counted.cut.or(Some(StopReason::States));
    }
    let run = |property| Shortest {
        path: Some(played.violations[&property].path.clone()),
        progress: Progress { depth: played.violations[&property].path.0.len() as u64, ..played.counted.progress },
        cut: None,
        cost: played.counted.cost,
    };
    let conditions = (instance.properties().len()..).zip(instance.conditions());
    let is_unexpected = |stop: &Impossible| check.expected.impossible != Some(stop.step);
    let runs = std::iter::once(unmet.unwrap_or(&played.calm)).chain(played.violations.values());
    let story_report = StoryReport {
        is_stuck: limit.is_none() && impossible.as_ref().is_some_and(is_unexpected),
        story: story.clone(),
        runs: runs.map(|run| (run.path.clone(), story.headings(run))).collect(),
        impossible,
        limit,
        events,
        stall,
        warnings,
        variations: Vec::new(),
        arguments: check.arguments.clone(),
        failed: counted.failed,
        left: conditions.filter(|(bit, _)| counted.applied >> bit & 1 == 1).map(|(_, one)| one.outside).collect(),
    };
    let results = collect(item, options, counted, &run);
    (Results { seconds: start.elapsed().as_secs_f64(), ..results }, story_report)
}

impl StoryReport {
    /// Says how the story's end and its events differ from the expected ones.
    pub(super) fn differences(&self, expected: &Expected, run: &Run) -> Vec<String> {
        // A required event may only be missing because the later steps are.
        let counts = |one: &&EventResult| !self.is_stuck || one.event.demand == Demand::Never;
        let unmet = self.events.iter().filter(|one| one.counterexample().is_some()).filter(counts);
        self.difference(expected, run).into_iter().chain(unmet.map(|one| one.text.clone())).collect()
    }

    /// True if an expected event has happened, or has failed the story. A forbidden one that stays away may only lack the work.
    pub(super) fn has_decisive_event(&self) -> bool {
        self.events.iter().any(|one| match one.outcome {
            EventOutcome::Met => one.event.demand == Demand::Happens,
            EventOutcome::Unmet(..) => true,
            EventOutcome::Undecided => false,
        })
    }

    fn difference(&self, expected: &Expected, run: &Run) -> Option<String> {
        let is_cut = run.counted().cut.is_some();
        Some(match (&self.limit, &self.impossible, expected.impossible) {
            (Some(limit), ..) => limit.text.clone(),
            (_, Some(Impossible { step, text, .. }), _) if self.is_stuck => {
                format!("{text} If that is right, add `impossible: {step}` to `expect`.")
            }
            (_, None, Some(step)) if !is_cut => {
                format!("step {step} of the story is expected to be impossible, but every step happens")
            }
            _ => match (&self.stall, expected.is_stuck) {
                (Some(stall), false) => format!("{stall} If that is right, add `consumer: stuck` to `expect`."),
                (None, true) if !is_cut => "the consumer is expected to be stuck at the end, but it is not".to_owned(),
                _ => return None,
            },
        })
    }

    /// A pass or a forbidden step says little about a ticket of an old release, unless the model has that bug.
    pub(crate) fn unknown_bugs(&self) -> Option<String> {
        let release = self.story.release()?;
        let denies = self.limit.is_none() && (self.failed == 0 || self.impossible.is_some());
        let note = format!("This model has only some of the bugs that `findings` lists for Kafka {release}.");
        (denies && release < KafkaRelease::latest()).then(|| note + " It plays every other bug as fixed.")
    }

    /// What the story does without the conditions that it has left, if that was tried.
    pub(crate) fn without_conditions(&self) -> Option<&String> {
        self.variations.iter().find(|one| one.name == "unconditional" && !one.is_undecided).map(|one| &one.text)
    }

    /// Plays a story that has passed with any timing, and without the conditions that it has left.
    pub(super) fn vary(&mut self, registry: &Registry, limits: &Limits) {
        let states = limits.states.map_or(VARIATION_STATES, |own| own.min(VARIATION_STATES));
        let limits = Limits { states: Some(states), ..limits.clone() };
        let any = (self.story.timing == Timing::Rest).then(|| self.story.with_timing(Timing::Any, registry));
        if let Some(Ok((story, config))) = any {
            let left_out = story.left_out_in_words().map_or_default(|text| format!(" {text}"));
            let passes = format!("With `timing: any`, nothing new fails.{left_out}");
            let words = Words { name: "timing", flag: "--timing any", with: "With other timings", passes: &passes };
            self.variations.push(self.variation(registry, (&story, config.instance.as_ref()), &words, &limits));
        }
        if !self.left.is_empty() {
            let with = format!("Some properties are not claimed {}. If they were", self.left.join(" or "));
            let passes = format!("{with}, the story would still pass.");
            let words = Words { name: "unconditional", flag: "--unconditional", with: &with, passes: &passes };
            let instance = self.story.instance(registry, true);
            self.variations.push(self.variation(registry, (&self.story, instance.as_ref()), &words, &limits));
        }
    }

    fn variation(
        &self,
        registry: &Registry,
        (story, instance): (&Story, &dyn ModelInstance),
        words: &Words<'_>,
        limits: &Limits,
    ) -> Variation {
        let (played, events) = story.play_with_events(instance, limits);
        let unmet = events.iter().find(|one| one.counterexample().is_some());
        let properties = instance.properties();
        let new = played.violations.keys().filter(|index| self.failed >> *index & 1 == 0);
        let mut new: Vec<_> = new.copied().collect();
        new.sort_by_key(|index| harm_rank(story.protocol, properties[*index].id));
        let violated: Vec<_> = new.iter().map(|index| instance.property_name(properties[*index].id)).collect();
        // The experiments that name a cause would meet a failed assertion again.
        let first = new.first().filter(|_| played.counted.cut != Some(StopReason::Panicked));
        let diagnoser = Story::diagnoser(Some(story), registry);
        let cause =
            first.and_then(|at| diagnoser.diagnose_path(instance, &played.violations[at].path, properties[*at].id));
        let (Words { name, flag, with, passes }, states) = (words, limits.states.unwrap_or_default());
        let escapes = self.impossible.as_ref().filter(|one| played.calm.starts.len() >= one.step);
        let text = match (&violated[..], escapes, played.counted.cut) {
            ([only], ..) => format!("{with}, {only} would be violated."),
            ([first, rest @ ..], ..) => format!("{with}, {first} would be violated, and also {}.", rest.join(", ")),
            (_, Some(Impossible { step, .. }), _) => format!("{with}, step {step} can happen."),
            _ if let Some(EventResult { event, .. }) = unmet => {
                let verb = if event.demand == Demand::Never { "can" } else { "need not" };
                format!("{with}, {} {verb} happen.", event.quoted())
            }
            (.., Some(StopReason::States)) => format!(
                "{with}, the search is too large: its first {states} states have no new violation. To go on, add {flag}."
            ),
            (.., Some(cut)) => format!("{with}, the search was cut short ({cut})."),
            _ => match &played.blocked {
                Some(blocked) => format!("{with}, nothing new fails, but some runs meet a limit: {}.", blocked.reason),
                None => (*passes).to_owned(),
            },
        };
        let limit = played.counted.cut.map_or_default(|_| format!(" --state-limit {states}"));
        let wanted = violated.first().map(|first| format!(" --violates {first}")).or(unmet.map(|_| String::new()));
        let command = wanted.map(|wanted| format!("{} show {} {flag}{wanted}{limit}", program(), self.arguments));
        let complete = played.counted.cut.is_none() && played.blocked.is_none();
        let is_large = played.counted.cut.is_some_and(|cut| cut != StopReason::Panicked);
        let is_undecided = is_large && violated.is_empty() && escapes.is_none() && unmet.is_none();
        Variation { name, violated, complete, text, command, cause, is_undecided }
    }
}

/// How a variation is named and reported.
struct Words<'a> {
    name: &'static str,
    flag: &'a str,
    /// The start of a sentence about it.
    with: &'a str,
    passes: &'a str,
}
