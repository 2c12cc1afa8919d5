//! Plays the histories of many seeds, or repeats a saved one, and adds up what they have shown.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use super::file::{self, Saved};
use super::shrink::shrink;
use super::{End, Example, Judge, Novelty, Observed, Planned, Stage};
use crate::assessment::promises::{Breach, Judged, PromiseResult};
use crate::replay::harms::{ANY_HISTORY, Harms, history_name};
use crate::saving::Output;
use crate::targets::Fault;

/// A broker's assignor can depend on the random topic ids. If half of them hide a bug, it then passes once in 65,536 runs.
const REPETITIONS_BY_ADDRESS: usize = 16;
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
    fn new<J: Judge<Step = S>>(stage: &Stage<'_>) -> Self {
        let is_named = |name| stage.named.is_empty() || stage.named.iter().any(|test| test.promise == name);
        let is_judged = |name| stage.progress.focus.is_none_or(|focus| focus == name) && is_named(name);
        let promises = J::PROMISES.iter().filter(|it| is_judged(it.name));
        let promises = promises.map(|promise| PromiseResult::new(*promise, stage.allowed)).collect();
        let judged = Judged::new(J::WORKLOAD.protocol(), promises, J::KIPS);
        Self { judged, examples: BTreeMap::new(), excused: BTreeMap::new(), refusal: None, without_result: 0 }
    }

    /// Returns false if further histories are pointless.
    fn add<J: Judge<Step = S>>(
        &mut self,
        history_name: &str,
        history: &[S],
        played: &Observed,
        stage: &Stage<'_>,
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
                match stage.address {
                    Some(_) if bug.is_some() => harms.add(harm, bug, ANY_HISTORY, None),
                    Some(_) => harms.add(harm, bug, history_name, None),
                    None => harms.add(harm, bug, history_name, Some(*digest)),
                }
            }
            result.harms.extend(&harms);
            let novelty = Novelty::of(&harms, stage.excuses.listed.get(name));
            // A known bug is named only if it explains every breach, and a saved file must be able to pass.
            let is_test = J::tests(name, history, played, stage);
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
                let limit = if stage.address.is_some() { 1 } else { WITHOUT_RESULT_LIMIT };
                return judged.histories > 0 || self.without_result < limit;
            }
            End::Dropped(why) => {
                *judged.dropped.entry(why.clone()).or_default() += 1;
                return self.without_result < WITHOUT_RESULT_LIMIT;
            }
            End::Complete | End::Stalled(_) | End::Early => self.without_result = 0,
        }
        judged.histories += 1;
        let is_repeatable = played.end == End::Complete && stage.address.is_none();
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
    stage: &mut Stage<'_>,
    seeds: &mut dyn Iterator<Item = u64>,
    is_sample: bool,
    output: &mut Output<'_>,
) -> Judged {
    let (mut tally, hello, mut is_whole) = (Tally::new::<J>(stage), stage.hello, true);
    let Planned { histories, scope } = J::planned(hello, is_sample);
    tally.judged.scope = scope;
    let random = seeds.flat_map(|seed| {
        J::generate(seed, hello).into_iter().enumerate().map(move |(index, steps)| (history_name(seed, index), steps))
    });
    for (name, history) in histories.into_iter().chain(random) {
        match stage.play::<J>(&history) {
            Ok(played) => is_whole = tally.add::<J>(&name, &history, &played, stage),
            Err(_) if stage.cancelled.load(Ordering::Relaxed) => break,
            Err(fault) => {
                let saved = output
                    .save(&format!("{}-broken-{}", J::WORKLOAD, origin_of(&name)), &file::write(None, None, &history));
                tally.judged.fault = Some((Fault { message: format!("{fault} (history {name})"), ..fault }, saved));
            }
        }
        if !is_whole || tally.judged.fault.is_some() {
            break;
        }
    }
    for (&promise, example) in &mut tally.examples {
        if stage.allows(promise) {
            continue;
        }
        if tally.judged.fault.is_none()
            && let Err(fault) = shrink::<J>(stage, promise, example)
            && !stage.cancelled.load(Ordering::Relaxed)
        {
            tally.judged.fault = Some((Fault { message: format!("shrinking stopped: {fault}"), ..fault }, None));
        }
        let text = file::write(Some(promise), example.breach.bug, &example.history);
        let saved = output.save(&format!("{}-{promise}-{}", J::WORKLOAD, example.origin), &text);
        example.breach.saved = saved;
    }
    tally.finish(is_whole)
}

/// Plays a saved history. It passes only if its promise was tested and kept, and if no step was left out.
pub(super) fn repeat<J: Judge>(stage: &mut Stage<'_>, saved: &Saved) -> Judged {
    let history: Vec<J::Step> = file::steps(&saved.text).expect("it was parsed before");
    (stage.progress.focus, stage.progress.is_saved) = (saved.promise, true);
    stage.excuses.except = saved.promise.filter(|_| saved.bug.is_some());
    let (mut tally, mut is_whole, mut gap) = (Tally::new::<J>(stage), true, None);
    for repetition in 0..if stage.address.is_some() { REPETITIONS_BY_ADDRESS } else { 1 } {
        stage.progress.repetition = repetition;
        let played = match stage.play::<J>(&history) {
            Ok(played) => played,
            Err(fault) => {
                tally.judged.fault = (!stage.cancelled.load(Ordering::Relaxed)).then_some((fault, None));
                gap = Some("the run was interrupted".to_owned());
                break;
            }
        };
        is_whole = tally.add::<J>(&history_name(0, 0), &history, &played, stage);
        gap = gap.or_else(|| match (played.skipped.first(), played.breaches.keys().next(), &played.end) {
            (Some(what), ..) => Some(format!("the target skipped {what}, so the run proves no repair")),
            (_, Some(other), End::Early | End::Stalled(false)) if !stage.allows(other) || saved.promise.is_some() => {
                Some(format!("{other} is broken before the history ends"))
            }
            _ => None,
        });
        gap = gap.or_else(|| played.left_out.map(|promise| format!("allowing {promise} leaves out one of its steps")));
        if !is_whole || tally.examples.keys().any(|promise| !stage.allows(promise)) {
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
