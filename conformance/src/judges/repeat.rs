//! Plays a saved history. It passes only if its promise was tested and kept, and if every step has run.

use std::collections::BTreeMap;

use super::file::{self, Author, Saved};
use super::tally::Tally;
use super::venue::Progress;
use super::{End, History, Judge, Observed, Obstacle, Venue};
use crate::assessment::promises::Judged;
use crate::replay::harms::history_name;
use crate::subjects::Instances;

/// A broker's assignor can depend on the random topic ids. If half of them hide a bug, it then passes once in 65,536 runs.
const LIVE_REPETITIONS: usize = 16;

pub(super) fn repeat<J: Judge>(mut venue: Venue<'_>, instances: &Instances<'_>, saved: &Saved) -> Judged {
    let steps: Vec<J::Step> = file::steps(&saved.text).expect("it was parsed before");
    let written = History::new(saved.features.as_ref().unwrap_or(&venue.hello.features).clone(), steps);
    if saved.bug.is_some() {
        venue.excuses.except = saved.promise;
    }
    let mut tally = Tally::<J>::new(&venue, saved.promise);
    tally.judged.file = Some(saved.path.display().to_string());
    if let Some(feature) = written.lacking_feature(venue.hello) {
        return Judged { gap: Some(format!("the target lacks the feature `{feature}`")), ..tally.finish(true, &venue) };
    }
    let mut is_whole = true;
    let mut gap = None;
    // The steps that have not run in any repetition.
    let mut idle: Option<BTreeMap<usize, Obstacle>> = None;
    for repetition in 0..if venue.live.is_some() { LIVE_REPETITIONS } else { 1 } {
        let progress = Progress { focus: saved.promise, is_saved: true, repetition, confirms_stall: false };
        let mut history = written.rewound();
        let played = match venue.on_stage(instances, progress, |stage| stage.play::<J>(&mut history)) {
            Ok(played) => played,
            Err(fault) => {
                tally.judged.fault = (!venue.is_cancelled()).then_some((fault, None));
                gap = Some("the run was interrupted".to_owned());
                break;
            }
        };
        is_whole = tally.add(&history_name(0, 0), &history, &played, &venue);
        gap = gap.or_else(|| gap_in(&played, saved, &venue));
        idle.get_or_insert_with(|| history.idle.clone()).retain(|index, _| history.idle.contains_key(index));
        if !is_whole || tally.examples.keys().any(|promise| !venue.allows(promise)) {
            break;
        }
    }
    let mut judged = tally.finish(is_whole, &venue);
    if saved.promise.is_some() && !matches!(saved.author, Author::Export) {
        // One history is about one promise, and says too little about a KIP.
        judged.situations.clear();
    }
    let idle = idle.unwrap_or_default();
    judged.gap = judged.gap.or(gap).or_else(|| first_idle_step(&written.steps, &idle, saved));
    judged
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
    None
}

/// Names the first step that had to run, and could not.
fn first_idle_step(steps: &[impl serde::Serialize], idle: &BTreeMap<usize, Obstacle>, saved: &Saved) -> Option<String> {
    let had_to_run = |obstacle: &Obstacle| match saved.author {
        Author::User => true,
        // The step ran when the history failed, and a repair can remove the situation that it needs.
        Author::Test | Author::Export => !obstacle.depends_on_target,
        Author::EarlierRelease => false,
    };
    let (&index, obstacle) = idle.iter().find(|(_, obstacle)| had_to_run(obstacle))?;
    let step = file::entries(&steps[index]);
    Some(format!("step {} (`{step}`) at {} could not run: {}", index + 1, saved.place_of(index), obstacle.reason))
}
