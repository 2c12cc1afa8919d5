//! Plays a stuck story again, without the wait that has stopped it.
//!
//! A routine step waits for a later line that names it, but Kafka knows nothing of later lines. So a stuck line may be
//! possible after all. Every other wait stays, because the story's bug can depend on it.

use fencepost_engine::limits::Limits;
use fencepost_registry::ModelInstance;

use super::Story;
use super::schedule::{Ended, Play, Wait, is_across};

/// The plays of one story.
struct Plays<'a> {
    story: &'a Story,
    instance: &'a dyn ModelInstance,
    /// The design that each play is compared with.
    baseline: Option<&'a dyn ModelInstance>,
    limits: &'a Limits,
}

impl Story {
    /// Returns the play that counts, and a warning for each wait that has decided it.
    pub(super) fn search(&self, instance: &dyn ModelInstance, limits: &Limits) -> (Play, Vec<String>) {
        self.search_beside(instance, None, limits)
    }

    /// Like [`Self::search`], and also compares the states of that play with `baseline`.
    pub(super) fn search_beside(
        &self,
        instance: &dyn ModelInstance,
        baseline: Option<&dyn ModelInstance>,
        limits: &Limits,
    ) -> (Play, Vec<String>) {
        let plays = Plays { story: self, instance, baseline, limits };
        let (mut play, mut expected) = (plays.without(Vec::new()), None);
        while let Some(stuck) = play.played.stuck {
            let Some(other) = plays.beyond(&play, stuck) else {
                // After the fail-over, the line has its true obstacle.
                let election = plays.waits_at(&play, stuck).into_iter().find(|wait| wait.is_election);
                let other = election.map(|wait| plays.without([&play.ended[..], &[wait]].concat()));
                play = other.filter(|other| other.played.stuck == Some(stuck)).unwrap_or(play);
                break;
            };
            // A file that expects this result means its routine steps to be late. No story chooses when a fail-over comes.
            if self.impossible == Some(stuck + 1) {
                expected = other.ended[play.ended.len()..].iter().copied().find(|wait| !wait.is_election);
                if expected.is_some() {
                    break;
                }
            }
            play = other;
        }
        plays.add_violations_without_waits(&mut play);
        let step = |index: usize| format!("step {}, `{}`", index + 1, self.steps[index].text);
        let ended = play.ended.iter().map(|Ended { stuck, line, is_election }| {
            let what = if *is_election { "the fail-over" } else { "the routine step" };
            format!("The story was stuck at {}, so {what} did not wait for {}.", step(*stuck), step(*line))
        });
        let kept = expected.map(|Ended { stuck, line, .. }| {
            format!("The story is stuck at {}, only because a routine step waits for {}.", step(stuck), step(line))
        });
        let warnings = ended.chain(kept).collect();
        (play, warnings)
    }
}

impl Play {
    /// True if it has taken this line. A play that a limit has cut short may have.
    fn passes(&self, line: usize) -> bool {
        self.played.stuck.is_none_or(|stuck| stuck > line)
    }
}

impl Plays<'_> {
    fn without(&self, ended: Vec<Ended>) -> Play {
        self.story.play_once((self.instance, self.baseline), self.limits, ended, &(0..0))
    }

    fn add_violations_without_waits(&self, Play { played, ended, .. }: &mut Play) {
        let Some(ended) = without_later_waits(ended) else { return };
        let other = self.without(ended).played;
        played.differs |= other.differs;
        played.counted.failed |= other.counted.failed;
        played.counted.applied |= other.counted.applied;
        played.counted.cut = played.counted.cut.or(other.counted.cut);
        for (property, run) in other.violations {
            played.violations.entry(property).or_insert(run);
        }
    }

    /// The waits that last beyond the line `stuck`. The fail-over comes first, and the others in the order of their lines.
    fn waits_at(&self, play: &Play, stuck: usize) -> Vec<Ended> {
        let mut waits: Vec<_> = across(play, stuck).collect();
        waits.sort_by_key(|wait| (!wait.is_election, wait.line));
        let mut all = Vec::new();
        for wait in waits {
            if !all.iter().any(|ended| self.story.ends(*ended, wait)) {
                all.push(Ended { stuck, line: wait.line, is_election: wait.is_election });
            }
        }
        all
    }

    /// A play that takes the line at which `play` is stuck, and that ends as few further waits as possible.
    fn beyond(&self, play: &Play, stuck: usize) -> Option<Play> {
        let waits = self.waits_at(play, stuck);
        let with = |added: &[Ended]| self.without([&play.ended, added].concat());
        let mut best: Option<Play> = None;
        for wait in &waits {
            let other = with(&[*wait]);
            if other.passes(stuck) && !self.was_meant(play, &other) {
                if other.played.stuck.is_none() {
                    return Some(other);
                }
                if best.as_ref().is_none_or(|best| best.played.stuck < other.played.stuck) {
                    best = Some(other);
                }
            }
        }
        if best.is_some() || waits.is_empty() {
            return best;
        }
        // The line may need several steps, of which one brings about the next.
        let mut added = waits;
        let mut other = with(&added);
        while !other.passes(stuck) {
            let further = self.waits_at(&other, stuck);
            if further.is_empty() {
                return None;
            }
            added.extend(further);
            other = with(&added);
        }
        for index in (0..added.len()).rev() {
            let fewer = [&added[..index], &added[index + 1..]].concat();
            if let Some(smaller) = (!fewer.is_empty()).then(|| with(&fewer)).filter(|one| one.passes(stuck)) {
                (added, other) = (fewer, smaller);
            }
        }
        Some(other).filter(|other| !self.was_meant(play, other))
    }

    /// True if the story did mean a wait that `other` has ended: the line that names the step now fails, and does so only
    /// because the step has come before the line at which `play` is stuck.
    fn was_meant(&self, play: &Play, other: &Play) -> bool {
        let (Some(stuck), Some(line)) = (play.played.stuck, other.played.stuck) else { return false };
        let is_ended = |wait: Wait| other.ended.iter().any(|ended| self.story.ends(*ended, wait));
        let once = |ended: &[Ended], skipped| {
            self.story.play_once((self.instance, None), self.limits, ended.to_vec(), &skipped)
        };
        let is_named = across(play, stuck).any(|wait| wait.is_named && wait.line == line && is_ended(wait))
            || other.ended[play.ended.len()..].iter().any(|ended| !ended.is_election && ended.line == line);
        // The line is to blame itself if it happens without the lines in between, or fails without the stuck one too.
        is_named
            && (line == stuck + 1 || !once(&other.ended, stuck + 1..line).passes(line))
            && once(&play.ended, stuck..stuck + 1).played.stuck != Some(line)
    }
}

/// After the stuck line, a routine step waits again for its later line. The story does not say that it must, so the
/// violations also count that need the step before that line. Returns the waits that such a play leaves out, if it differs.
pub(super) fn without_later_waits(ended: &[Ended]) -> Option<Vec<Ended>> {
    let to_its_line = |one: &Ended| Ended { stuck: if one.is_election { one.stuck } else { one.line - 1 }, ..*one };
    let longer: Vec<_> = ended.iter().map(to_its_line).collect();
    (longer != ended).then(|| [ended, &longer].concat())
}

fn across(play: &Play, stuck: usize) -> impl Iterator<Item = Wait> {
    play.waits.iter().copied().filter(move |wait| is_across(stuck, wait.position, wait.line, wait.is_election))
}
