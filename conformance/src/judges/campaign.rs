//! Plays the scenarios and the random histories of several judges in turns, and shrinks and saves the failures.
//!
//! Each round has as many seeds as all rounds before it. So every kind of history gets an early turn, and the later
//! rounds keep all threads busy.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::shrink::shrink;
use super::tally::{Tally, origin_of};
use super::venue::Progress;
use super::{Example, Judge, Mode, Named, Venue, file};
use crate::assessment::promises::Judged;
use crate::pool;
use crate::saving::Output;
use crate::subjects::Instances;
use crate::targets::Fault;

/// One judge of a run.
pub(crate) struct Entrant<'a> {
    pub(crate) mode: Mode,
    pub(crate) venue: Venue<'a>,
    /// Its number of seeds.
    pub(crate) count: u64,
}

/// What the judges of a run share.
pub(crate) struct Tournament<'a, 's> {
    pub(crate) instances: &'a Instances<'s>,
    pub(crate) first_seed: u64,
    /// True if the first new failure ends the run.
    pub(crate) fails_fast: bool,
    /// Is called before each seed.
    pub(crate) on_seed: &'a (dyn Fn() + Sync),
    /// Is called after the last seed.
    pub(crate) on_shrinking: &'a dyn Fn(),
}

/// The histories of one judge in one round.
pub(crate) struct Turn<'a, 's> {
    tournament: &'a Tournament<'a, 's>,
    venue: &'a Venue<'a>,
    /// The positions of its seeds in the run. The first round also has the scenarios.
    seeds: std::ops::Range<u64>,
}

/// The histories of one [`Judge`] so far, without the type of its steps.
pub(crate) trait Campaign {
    fn play(&mut self, turn: &Turn<'_, '_>, output: &mut Output<'_>);
    fn has_new_failure(&self, venue: &Venue<'_>) -> bool;
    /// Shrinks and saves one history per broken promise.
    fn finish(self: Box<Self>, venue: &Venue<'_>, instances: &Instances<'_>, output: &mut Output<'_>) -> Judged;
}

/// The results of all judges.
pub(crate) struct Standings {
    pub(crate) judged: Vec<Judged>,
    /// True if a failure has ended the run. `judged` then has only the broken promises.
    pub(crate) has_failed_fast: bool,
}

impl Tournament<'_, '_> {
    /// Plays every history, also after a breach, because one bug must not hide another.
    pub(crate) fn play(&self, entrants: &[Entrant<'_>], output: &mut Output<'_>) -> Standings {
        let mut campaigns: Vec<_> = entrants.iter().map(|entrant| (entrant.mode.start)(&entrant.venue)).collect();
        let has_failed_fast = self.play_rounds(entrants, &mut campaigns, output).is_break();
        (self.on_shrinking)();
        let mut judged = Vec::new();
        for (entrant, campaign) in entrants.iter().zip(campaigns) {
            let mut own = campaign.finish(&entrant.venue, self.instances, output);
            if has_failed_fast {
                own.promises.retain(|result| result.broken > 0);
            }
            if !has_failed_fast || own.has_failure() || own.fault.is_some() {
                judged.push(own);
            }
        }
        Standings { judged, has_failed_fast }
    }

    fn play_rounds(
        &self,
        entrants: &[Entrant<'_>],
        campaigns: &mut [Box<dyn Campaign>],
        output: &mut Output<'_>,
    ) -> ControlFlow<()> {
        let most = entrants.iter().map(|entrant| entrant.count).max().unwrap_or_default();
        let mut played = 0;
        while played < most {
            let end = played.saturating_mul(2).max(1);
            for (Entrant { venue, count, .. }, campaign) in entrants.iter().zip(&mut *campaigns) {
                campaign.play(&Turn { tournament: self, venue, seeds: played..end.min(*count) }, output);
                if self.fails_fast && campaign.has_new_failure(venue) {
                    return ControlFlow::Break(());
                }
            }
            played = end;
        }
        ControlFlow::Continue(())
    }
}

struct CampaignOf<J: Judge> {
    tally: Tally<J>,
    /// True once the target has stopped giving results.
    has_given_up: bool,
}

pub(super) fn start<J: Judge>(venue: &Venue<'_>) -> Box<dyn Campaign> {
    Box::new(CampaignOf::<J> { tally: Tally::new(venue, None), has_given_up: false })
}

impl<J: Judge> Campaign for CampaignOf<J> {
    fn play(&mut self, turn: &Turn<'_, '_>, output: &mut Output<'_>) {
        let venue = turn.venue;
        if self.has_given_up || self.tally.judged.fault.is_some() || venue.is_cancelled() {
            return;
        }
        let &Tournament { instances, first_seed, fails_fast, on_seed, .. } = turn.tournament;
        let is_fit = |(_, history): &Named<J::Step>| history.lacking_feature(venue.hello).is_none();
        let mut scenarios = Vec::new();
        if turn.seeds.start == 0 {
            scenarios.extend(J::scenarios().into_iter().filter(is_fit));
            self.tally.judged.scope =
                (!scenarios.is_empty()).then(|| format!("{} scenarios of {}", scenarios.len(), J::SUBJECT));
        }
        let seeds = turn.seeds.clone().inspect(|_| on_seed());
        let random = seeds.flat_map(|position| J::generate(first_seed.wrapping_add(position))).filter(is_fit);
        let play = |(name, mut history): Named<J::Step>| {
            let played = venue.on_stage(instances, Progress::default(), |stage| stage.play::<J>(&mut history));
            (name, history, played)
        };
        pool::in_order(venue.jobs, scenarios.into_iter().chain(random), play, |(name, history, played)| {
            match played {
                Ok(played) => {
                    self.has_given_up = !self.tally.add(&name, &history, &played, venue);
                    let is_over = self.has_given_up || (fails_fast && self.tally.has_new_failure(venue));
                    if !is_over {
                        return ControlFlow::Continue(());
                    }
                }
                Err(_) if venue.is_cancelled() => {}
                Err(fault) => {
                    let text = file::write(None, None, &history.as_played());
                    let saved = output.save(&format!("{}-broken-{}", J::WORKLOAD, origin_of(&name)), &text);
                    let fault = Fault { message: format!("{fault} (history {name})"), ..fault };
                    self.tally.judged.fault = Some((fault, saved));
                }
            }
            ControlFlow::Break(())
        });
    }

    fn has_new_failure(&self, venue: &Venue<'_>) -> bool {
        self.tally.has_new_failure(venue)
    }

    fn finish(self: Box<Self>, venue: &Venue<'_>, instances: &Instances<'_>, output: &mut Output<'_>) -> Judged {
        let Self { mut tally, has_given_up } = *self;
        if tally.judged.fault.is_none() {
            tally.judged.fault = shrink_all::<J>(venue, instances, &mut tally.examples).map(|fault| (fault, None));
        }
        for (promise, example) in tally.examples.iter_mut().filter(|(promise, _)| !venue.allows(promise)) {
            let text = file::write(Some(promise), example.breach.bug, &example.history);
            example.breach.saved = output.save(&format!("{}-{promise}-{}", J::WORKLOAD, example.origin), &text);
        }
        tally.finish(!has_given_up, venue)
    }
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
