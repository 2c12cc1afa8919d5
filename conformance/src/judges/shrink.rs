//! Shortens a history that breaks a promise.

use super::coordinator::CONVERGES;
use super::{Example, History, Judge, Stage};
use crate::assessment::promises::Breach;
use crate::targets::Fault;

/// A history in which every step runs, and its breach.
struct Smaller<S> {
    history: History<S>,
    breach: Breach,
    has_skipped: bool,
}

/// Deletes steps and features while the history still breaks `promise`, and still tests it. A fault leaves the example
/// valid.
pub(super) fn shrink<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &'static str,
    example: &mut Example<J::Step>,
) -> Result<(), Fault> {
    let mut best = Smaller { history: example.history.clone(), breach: example.breach.clone(), has_skipped: false };
    let shrunk = minimize(example.history.steps.clone(), |steps| {
        let Some(found) = attempt::<J>(stage, promise, example, example.history.with_steps(steps))? else {
            return Ok(None);
        };
        best = found;
        Ok(Some(best.history.steps.clone()))
    });
    // The attempts got little time, so a stall in one of them may only have been a slow response.
    if promise == CONVERGES && stage.venue.live.is_some() && stage.venue.has_stalled() {
        shrunk.clone()?;
        stage.progress.confirms_stall = true;
        let is_confirmed = stage.play::<J>(&mut best.history.rewound())?.breaches.contains_key(promise);
        stage.progress.confirms_stall = false;
        if !is_confirmed {
            return Ok(());
        }
    }
    example.history = best.history;
    example.breach = best.breach;
    shrunk?;
    drop_features::<J>(stage, promise, example)?;
    let bug = example.breach.bug;
    let abridged = J::abridge(promise, example, stage);
    example.breach.bug = bug;
    abridged
}

/// Plays `candidate`, and returns it if it can replace the example. An unknown mistake must not shrink into a known bug,
/// nor a new harm into a listed one.
fn attempt<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &str,
    example: &Example<J::Step>,
    mut candidate: History<J::Step>,
) -> Result<Option<Smaller<J::Step>>, Fault> {
    if candidate.steps.is_empty() {
        return Ok(None);
    }
    let mut played = stage.play::<J>(&mut candidate)?;
    let is_fit = !example.is_test || J::tests(promise, &candidate.steps, &played, stage.venue);
    let Some(breach) = played.breaches.remove(promise) else { return Ok(None) };
    let is_as_new = example.breach.is_listed || !breach.is_listed;
    let is_other_bug = breach.bug.is_some() && breach.bug != example.breach.bug;
    if !is_fit || !is_as_new || is_other_bug {
        return Ok(None);
    }
    if !candidate.idle.is_empty() {
        return attempt::<J>(stage, promise, example, candidate.as_played());
    }
    Ok(Some(Smaller { history: candidate.rewound(), breach, has_skipped: !played.skipped.is_empty() }))
}

/// Replaces the example's history by `candidate`, if that still breaks `promise` with all its steps.
fn prefer<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &str,
    example: &mut Example<J::Step>,
    candidate: History<J::Step>,
) -> Result<(), Fault> {
    if let Some(found) = attempt::<J>(stage, promise, example, candidate)?
        && found.history.steps.len() == example.history.steps.len()
        && !found.has_skipped
    {
        example.history = found.history;
        example.breach = found.breach;
    }
    Ok(())
}

/// A history with fewer features runs on more drivers.
fn drop_features<J: Judge>(stage: &mut Stage<'_>, promise: &str, example: &mut Example<J::Step>) -> Result<(), Fault> {
    for feature in example.history.features.clone() {
        let mut candidate = example.history.rewound();
        candidate.features.remove(&feature);
        prefer::<J>(stage, promise, example, candidate)?;
    }
    Ok(())
}

/// Replaces each step by the first of its `plainer` forms with which the history still breaks `promise`, and so on.
pub(super) fn simplify<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &str,
    example: &mut Example<J::Step>,
    plainer: fn(&J::Step) -> Vec<J::Step>,
) -> Result<(), Fault> {
    let mut index = 0;
    while let Some(step) = example.history.steps.get(index).cloned() {
        for form in plainer(&step).into_iter().filter(|form| *form != step) {
            let mut candidate = example.history.rewound();
            candidate.steps[index] = form;
            prefer::<J>(stage, promise, example, candidate)?;
            if example.history.steps[index] != step {
                break;
            }
        }
        if example.history.steps[index] == step {
            index += 1;
        }
    }
    Ok(())
}

/// Deletes ever shorter runs of items. `attempt` returns those that it still needs, or `None` if it needs the deleted ones.
pub(super) fn minimize<T: Clone>(
    mut items: Vec<T>,
    mut attempt: impl FnMut(Vec<T>) -> Result<Option<Vec<T>>, Fault>,
) -> Result<(), Fault> {
    let mut size = items.len().div_ceil(2);
    while size > 0 {
        let before = items.len();
        for start in (0..before).step_by(size).rev() {
            if start >= items.len() {
                continue;
            }
            let mut shorter = items.clone();
            shorter.drain(start..shorter.len().min(start + size));
            if let Some(needed) = attempt(shorter)? {
                items = needed;
            }
        }
        // One deletion can make another possible, also of two steps that undo each other.
        size = if size == 1 && items.len() < before { 2 } else { size / 2 };
    }
    Ok(())
}
