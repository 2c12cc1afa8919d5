//! Shortens a history that breaks a promise.

use super::coordinator::CONVERGES;
use super::{Example, Judge, Stage};
use crate::assessment::promises::Breach;
use crate::targets::Fault;

/// Deletes steps while the history still breaks `promise`, and still tests it. A fault leaves the example valid.
pub(super) fn shrink<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &'static str,
    example: &mut Example<J::Step>,
) -> Result<(), Fault> {
    let (mut history, mut breach) = (example.history.clone(), example.breach.clone());
    let shrunk = minimize(&mut history, &mut breach, |steps| attempt::<J>(stage, promise, example, steps));
    // The attempts got little time, so a stall in one of them may only have been a slow response.
    if promise == CONVERGES && stage.venue.live.is_some() && stage.venue.has_stalled() {
        shrunk.clone()?;
        stage.progress.confirms_stall = true;
        let is_confirmed = stage.play::<J>(&history)?.breaches.contains_key(promise);
        stage.progress.confirms_stall = false;
        if !is_confirmed {
            return Ok(());
        }
    }
    (example.history, example.breach) = (history, breach);
    shrunk?;
    let bug = example.breach.bug;
    let abridged = J::abridge(promise, example, stage);
    example.breach.bug = bug;
    abridged
}

/// The breach of `steps`, if they can replace the example. An unknown mistake must not shrink into a known bug, nor a
/// new harm into a listed one.
fn attempt<J: Judge>(
    stage: &mut Stage<'_>,
    promise: &str,
    example: &Example<J::Step>,
    steps: &[J::Step],
) -> Result<Option<Breach>, Fault> {
    let mut played = stage.play::<J>(steps)?;
    let is_as_new = |it: &Breach| example.breach.is_listed || !it.is_listed;
    let is_fit = !example.is_test || J::tests(promise, steps, &played, stage.venue);
    Ok(played
        .breaches
        .remove(promise)
        .filter(|it| is_fit && is_as_new(it) && (it.bug.is_none() || it.bug == example.breach.bug)))
}

/// Replaces each step by its `plain` form, if the history then still breaks `promise`.
pub(super) fn simplify<J: Judge<Step: PartialEq>>(
    stage: &mut Stage<'_>,
    promise: &str,
    example: &mut Example<J::Step>,
    plain: fn(&J::Step) -> J::Step,
) -> Result<(), Fault> {
    for index in 0..example.history.len() {
        let mut plainer = example.history.clone();
        plainer[index] = plain(&plainer[index]);
        if plainer != example.history
            && let Some(breach) = attempt::<J>(stage, promise, example, &plainer)?
        {
            (example.history, example.breach) = (plainer, breach);
        }
    }
    Ok(())
}

/// Deletes ever shorter runs of items while `attempt` still finds a breach, and keeps the last one.
pub(super) fn minimize<T: Clone>(
    items: &mut Vec<T>,
    breach: &mut Breach,
    mut attempt: impl FnMut(&[T]) -> Result<Option<Breach>, Fault>,
) -> Result<(), Fault> {
    let mut size = items.len().div_ceil(2);
    while size > 0 {
        let before = items.len();
        for start in (0..before).step_by(size).rev() {
            let mut shorter = items.clone();
            shorter.drain(start..shorter.len().min(start + size));
            if let Some(found) = attempt(&shorter)? {
                (*items, *breach) = (shorter, found);
            }
        }
        // One deletion can make another possible, also of two steps that undo each other.
        size = if size == 1 && items.len() < before { 2 } else { size / 2 };
    }
    Ok(())
}
