//! Adds up what the histories of one judge have shown.

use std::collections::BTreeMap;

use super::{End, Example, History, Judge, Novelty, Observed, Venue};
use crate::assessment::promises::{Breach, Judged, PromiseResult};
use crate::replay::harms::{ANY_HISTORY, Harms};

/// A run ends after this many histories in a row without a result. A broker's first refusal ends it at once.
const WITHOUT_RESULT_LIMIT: u64 = 10;

/// What the histories of a run have shown so far.
pub(super) struct Tally<J: Judge> {
    pub(super) judged: Judged,
    /// The best example of each broken promise.
    pub(super) examples: BTreeMap<&'static str, Example<J::Step>>,
    /// The promise that each excused bug breaks.
    excused: BTreeMap<&'static str, &'static str>,
    /// The last reason for which the target refused the set-up.
    refusal: Option<String>,
    /// The number of histories without a result since the last one with a result.
    without_result: u64,
}

impl<J: Judge> Tally<J> {
    /// With a `focus` or with named bugs, only their promises are judged.
    pub(super) fn new(venue: &Venue<'_>, focus: Option<&str>) -> Self {
        let is_named = |name| venue.named.is_empty() || venue.named.iter().any(|test| test.promise == name);
        let is_judged = |name| focus.is_none_or(|focus| focus == name) && is_named(name);
        let promises = J::PROMISES.iter().filter(|it| is_judged(it.name));
        let promises = promises.map(|promise| PromiseResult::new(*promise, venue.allowed)).collect();
        let judged = Judged::new(J::WORKLOAD.protocol(), promises, J::KIPS);
        Self { judged, examples: BTreeMap::new(), excused: BTreeMap::new(), refusal: None, without_result: 0 }
    }

    /// Returns false if further histories are pointless.
    pub(super) fn add(
        &mut self,
        history_name: &str,
        history: &History<J::Step>,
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
            let is_test = J::tests(name, &history.steps, played, venue);
            let rank = |it: &Breach, novelty, is_test| (!it.is_listed, novelty, it.bug.is_none(), is_test);
            let is_better =
                |old: &Example<J::Step>| rank(breach, novelty, is_test) > rank(&old.breach, old.novelty, old.is_test);
            if self.examples.get(name).is_none_or(is_better) {
                let origin = origin.to_owned();
                let history = history.as_played();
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

    /// True if a promise is broken in a way that neither `--allow` nor the user's list accepts.
    pub(super) fn has_new_failure(&self, venue: &Venue<'_>) -> bool {
        self.examples.iter().any(|(promise, example)| !venue.allows(promise) && example.novelty != Novelty::Listed)
    }

    /// `is_whole` is false if the run has given up.
    pub(super) fn finish(self, is_whole: bool, venue: &Venue<'_>) -> Judged {
        let Self { mut judged, mut examples, excused, refusal, .. } = self;
        // Another mistake breaks the promise anyway, so it may also have caused what looks like the bug.
        judged.excused.retain(|bug, _| !examples.contains_key(excused[bug]));
        if judged.file.is_none() {
            judged.promises.retain(|result| result.broken > 0 || J::applies(result.promise.name, venue.hello));
        }
        for result in &mut judged.promises {
            result.tested = judged.situations.get(result.promise.name).copied().unwrap_or_default();
            result.breach = examples.remove(result.promise.name).map(|example| example.breach);
        }
        let finished = judged.histories;
        let dropped = judged.dropped.values().sum::<u64>();
        if let Some(why) = refusal.filter(|_| finished == 0) {
            judged.gap = Some(format!("the target refused the set-up: {why}"));
        } else if dropped > finished || (dropped > 0 && !is_whole) {
            judged.gap = Some(format!("too few histories finished: {finished} did, and {dropped} were dropped"));
        }
        judged
    }
}

/// The seed or the scenario of a history.
pub(super) fn origin_of(history_name: &str) -> &str {
    history_name.split_once('.').map_or(history_name, |(seed, _)| seed)
}
