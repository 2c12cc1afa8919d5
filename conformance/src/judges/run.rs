//! Plays the histories of many seeds, or repeats a saved one, and adds up what they have shown.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::file::{self, Saved};
use super::shrink::shrink;
use super::venue::Progress;
use super::{End, Example, Judge, Novelty, Observed, Planned, Seeds, Venue};
use crate::assessment::promises::{Breach, Judged, PromiseResult};
use crate::pool;
use crate::replay::harms::{ANY_HISTORY, Harms, history_name};
use crate::saving::Output;
use crate::subjects::Instances;
use crate::targets::Fault;

/// A broker's assignor can depend on the random topic ids. If half of them hide a bug, it then passes once in 65,536 runs.
const LIVE_REPETITIONS: usize = 16;
/// A run ends after this many histories in a row without a result. A broker's first refusal ends it at once.
const WITHOUT_RESULT_LIMIT: u64 = 10;

/// What the histories of a run have shown so far.
struct Tally<S> {
    judged: Judged,
    /// The best example of each broken promise.
    examples: BTreeMap<&'static str, Example<S>>,
    /// The promise that each excused bug breaks.
    excused: BTreeMap<&'static str, &'static str>,
    /// The last reason for which the target refused the set-up.
    refusal: Option<String>,
    /// The number of histories without a result since the last one with a result.
    without_result: u64,
}

impl<S: Clone> Tally<S> {
    /// With a `focus` or with named bugs, only their promises are judged.
    fn new<J: Judge<Step = S>>(venue: &Venue<'_>, focus: Option<&str>) -> Self {
        let is_named = |name| venue.named.is_empty() || venue.named.iter().any(|test| test.promise == name);
        let is_judged = |name| focus.is_none_or(|focus| focus == name) && is_named(name);
        let promises = J::PROMISES.iter().filter(|it| is_judged(it.name));
        let promises = promises.map(|promise| PromiseResult::new(*promise, venue.allowed)).collect();
        let judged = Judged::new(J::WORKLOAD.protocol(), promises, J::KIPS);
        Self { judged, examples: BTreeMap::new(), excused: BTreeMap::new(), refusal: None, without_result: 0 }
    }

    /// Returns false if further histories are pointless.
    fn add<J: Judge<Step = S>>(
        &mut self,
        history_name: &str,
        history: &[S],
        played: &Observed,
        venue: &Venue<'_>,
    ) -> bool {
        let judged = &mut self.judged;
        let origin = origin_of(history_name);
        for result in &mut judged.promises {
            let name = result.promise.name;
            let Some(breach) = played.breaches.get(name) else { continue };
            result.broken += 1;
            if played.last_broken == Some(name) {
                result.unjudged += played.unjudged;
            }
            let mut harms = Harms::default();
            for (&(_, harm, bug), digest) in played.harms.iter().filter(|((promise, ..), _)| *promise == name) {
                result.bugs.insert(bug);
                // A broker's assignor can depend on the random topic ids, so its bug shows in other histories each time.
                match venue.live {
                    Some(_) if bug.is_some() => harms.add(harm, bug, ANY_HISTORY, None),
                    Some(_) => harms.add(harm, bug, history_name, None),
                    None => harms.add(harm, bug, history_name, Some(*digest)),
                }
            }
            result.harms.extend(&harms);
            let novelty = Novelty::of(&harms, venue.excuses.listed.get(name));
            // A known bug is named only if it explains every breach, and a saved file must be able to pass.
            let is_test = J::tests(name, history, played, venue);
            let rank = |it: &Breach, novelty, is_test| (!it.is_listed, novelty, it.bug.is_none(), is_test);
            let is_better =
                |old: &Example<S>| rank(breach, novelty, is_test) > rank(&old.breach, old.novelty, old.is_test);
            if self.examples.get(name).is_none_or(is_better) {
                let (origin, history) = (origin.to_owned(), history.to_vec());
                self.examples.insert(name, Example { origin, history, breach: breach.clone(), novelty, is_test });
            }
        }
        self.without_result += 1;
        match &played.end {
            End::Refused(why) => {
                judged.skipped.insert(format!("`reset`: {why}"));
                self.refusal = Some(why.clone());
                let limit = if venue.live.is_some() { 1 } else { WITHOUT_RESULT_LIMIT };
                return judged.histories > 0 || self.without_result < limit;
            }
            End::Dropped(why) => {
                *judged.dropped.entry(why.clone()).or_default() += 1;
                return self.without_result < WITHOUT_RESULT_LIMIT;
            }
            End::Complete | End::Stalled(_) | End::Early => self.without_result = 0,
        }
        judged.histories += 1;
        let is_repeatable = played.end == End::Complete && venue.live.is_none();
        judged.finished.extend(is_repeatable.then(|| history_name.to_owned()));
        judged.operations += played.operations;
        judged.skipped.extend(played.skipped.iter().cloned());
        for (situation, count) in &played.tested {
            *judged.situations.entry(situation).or_default() += count;
        }
        for (bug, promise) in &played.excused {
            *judged.excused.entry(bug).or_default() += 1;
            self.excused.insert(bug, promise);
        }
        true
    }

    /// `is_whole` is false if the run has given up.
    fn finish(self, is_whole: bool) -> Judged {
        let Self { mut judged, mut examples, excused, refusal, .. } = self;
        // Another mistake breaks the promise anyway, so it may also have caused what looks like the bug.
        judged.excused.retain(|bug, _| !examples.contains_key(excused[bug]));
        for result in &mut judged.promises {
            result.tested = judged.situations.get(result.promise.name).copied().unwrap_or_default();
            result.breach = examples.remove(result.promise.name).map(|example| example.breach);
        }
        let (finished, dropped) = (judged.histories, judged.dropped.values().sum::<u64>());
        if let Some(why) = refusal.filter(|_| finished == 0) {
            judged.gap = Some(format!("the target refused the set-up: {why}"));
        } else if dropped > finished || (dropped > 0 && !is_whole) {
            judged.gap = Some(format!("too few histories finished: {finished} did, and {dropped} were dropped"));
        }
        judged
    }
}

/// The seed or the scenario of a history.
fn origin_of(history_name: &str) -> &str {
    history_name.split_once('.').map_or(history_name, |(seed, _)| seed)
}

/// Plays every history, also after a breach, because one bug must not hide another. Shrinks and saves one per promise.
pub(super) fn random<J: Judge>(
    venue: &Venue<'_>,
    instances: &Instances<'_>,
    seeds: Seeds<'_>,
    is_sample: bool,
    output: &mut Output<'_>,
) -> Judged {
    let mut tally = Tally::new::<J>(venue, None);
    let mut is_whole = true;
    let Planned { histories, scope } = J::planned(venue.hello, is_sample);
    tally.judged.scope = scope;
    let random = seeds.flat_map(|seed| {
        let histories = J::generate(seed, venue.hello).into_iter().enumerate();
        histories.map(move |(index, steps)| (history_name(seed, index), steps))
    });
    let play = |(name, history): (String, Vec<J::Step>)| {
        let played = venue.on_stage(instances, Progress::default(), |stage| stage.play::<J>(&history));
        (name, history, played)
    };
    pool::in_order(venue.jobs, histories.into_iter().chain(random), play, |(name, history, played)| {
        match played {
            Ok(played) if tally.add::<J>(&name, &history, &played, venue) => return ControlFlow::Continue(()),
            Ok(_) => is_whole = false,
            Err(_) if venue.is_cancelled() => {}
            Err(fault) => {
                let text = file::write(None, None, &history);
                let saved = output.save(&format!("{}-broken-{}", J::WORKLOAD, origin_of(&name)), &text);
                tally.judged.fault = Some((Fault { message: format!("{fault} (history {name})"), ..fault }, saved));
            }
        }
        ControlFlow::Break(())
    });
    if tally.judged.fault.is_none() {
        tally.judged.fault = shrink_all::<J>(venue, instances, &mut tally.examples).map(|fault| (fault, None));
    }
    for (promise, example) in tally.examples.iter_mut().filter(|(promise, _)| !venue.allows(promise)) {
        let text = file::write(Some(promise), example.breach.bug, &example.history);
        example.breach.saved = output.save(&format!("{}-{promise}-{}", J::WORKLOAD, example.origin), &text);
    }
    tally.finish(is_whole)
}

/// Shrinks the examples of the promises that are not allowed to fail. Returns the fault that has stopped that.
fn shrink_all<J: Judge>(
    venue: &Venue<'_>,
    instances: &Instances<'_>,
    examples: &mut BTreeMap<&'static str, Example<J::Step>>,
) -> Option<Fault> {
    let shrink_one = |example: &mut Example<J::Step>| {
        let promise = example.breach.promise;
        let progress = Progress { focus: Some(promise), ..Progress::default() };
        venue.on_stage(instances, progress, |stage| shrink::<J>(stage, promise, example))
    };
    let mut stopped_by = None;
    let failures = examples.values_mut().filter(|example| !venue.allows(example.breach.promise));
    pool::in_order(venue.jobs, failures, shrink_one, |shrunk| {
        stopped_by = shrunk.err();
        if stopped_by.is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    });
    if venue.is_cancelled() {
        return None;
    }
    stopped_by.map(|fault| Fault { message: format!("shrinking stopped: {fault}"), ..fault })
}

/// Plays a saved history. It passes only if its promise was tested and kept, and if no step was left out.
pub(super) fn repeat<J: Judge>(mut venue: Venue<'_>, instances: &Instances<'_>, saved: &Saved) -> Judged {
    let history: Vec<J::Step> = file::steps(&saved.text).expect("it was parsed before");
    if saved.bug.is_some() {
        venue.excuses.except = saved.promise;
    }
    let mut tally = Tally::new::<J>(&venue, saved.promise);
    let mut is_whole = true;
    let mut gap = None;
    for repetition in 0..if venue.live.is_some() { LIVE_REPETITIONS } else { 1 } {
        let progress = Progress { focus: saved.promise, is_saved: true, repetition, confirms_stall: false };
        let played = match venue.on_stage(instances, progress, |stage| stage.play::<J>(&history)) {
            Ok(played) => played,
            Err(fault) => {
                tally.judged.fault = (!venue.is_cancelled()).then_some((fault, None));
                gap = Some("the run was interrupted".to_owned());
                break;
            }
        };
        is_whole = tally.add::<J>(&history_name(0, 0), &history, &played, &venue);
        gap = gap.or_else(|| gap_in(&played, saved, &venue));
        if !is_whole || tally.examples.keys().any(|promise| !venue.allows(promise)) {
            break;
        }
    }
    let mut judged = tally.finish(is_whole);
    if saved.promise.is_some() {
        // One history is about one promise, and says too little about a KIP.
        judged.situations.clear();
    }
    judged.gap = judged.gap.or(gap);
    Judged { file: Some(saved.path.display().to_string()), ..judged }
}

/// The reason why this play of a saved history proves no repair.
fn gap_in(played: &Observed, saved: &Saved, venue: &Venue<'_>) -> Option<String> {
    if let Some(what) = played.skipped.first() {
        return Some(format!("the target skipped {what}, so the run proves no repair"));
    }
    if let Some(other) = played.breaches.keys().next()
        && matches!(played.end, End::Early | End::Stalled(false))
        && (!venue.allows(other) || saved.promise.is_some())
    {
        return Some(format!("{other} is broken before the history ends"));
    }
    played.left_out.map(|promise| format!("allowing {promise} leaves out one of its steps"))
}
