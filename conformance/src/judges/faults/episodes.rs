//! Random histories that string whole incidents together. A mistake in what a replica keeps from one incident shows
//! only in a later one, and single random steps seldom complete two.

use std::collections::BTreeSet;

use super::history::{Replica, Step};
use crate::fuzz::dice::{Dice, Limits, rolls};

const EPISODES: usize = 6;
const WRITE: Step = Step::WRITE;

/// The number of ways in which a replica can end: none, a shutdown or a crash, or also a power loss.
const ENDINGS: [usize; 4] = [3, 2, 3, 0];

pub(super) fn history(seed: u64) -> Vec<Step> {
    let endings = ENDINGS[usize::from(seed.to_le_bytes()[0] / 2) % ENDINGS.len()];
    let mut leader = Replica::A;
    let mut limits = Limits::default();
    let mut steps = vec![Step::elect(leader), WRITE, Step::CatchUp(Replica::B), Step::CatchUp(Replica::C)];
    for roll in &rolls(seed ^ (1 << 60), EPISODES) {
        steps.extend(episode(&mut leader, endings, &mut limits.dice(roll)));
    }
    steps
}

fn episode(leader: &mut Replica, endings: usize, dice: &mut Dice<'_>) -> Vec<Step> {
    use Step::{CatchUp, DeliverAll, Expand, Learn, Shrink};
    let old = *leader;
    let mut followers: Vec<_> = Replica::ALL.into_iter().filter(|it| *it != old).collect();
    let (one, other) = (followers.swap_remove(dice.below(2)), followers[0]);
    let write = Step::Write { at: None, records: dice.pick(&[1, 1, 2, 3]) };
    let (exchange, elect) = (|follower| Step::exchange(follower, None), Step::elect);
    // A message with the uncommitted record, or with the news that the follower has it.
    let held = if dice.one_in(2) {
        vec![Learn(one), write.clone(), Step::exchange(one, Some(one))]
    } else {
        vec![Learn(one), write.clone(), exchange(one), Step::exchange(one, Some(old))]
    };
    let ending = |replica, dice: &mut Dice<'_>| {
        let loss = Step::PowerLoss { replica, loses: dice.pick(&[1, 2]) };
        let kinds = [Step::Restart(replica), Step::Crash(replica), loss];
        let step = (endings > 0).then(|| dice.pick(&kinds[..endings]));
        step.into_iter().chain([Learn(replica)]).collect::<Vec<_>>()
    };
    match dice.below(10) {
        // The leadership leaves and returns while a message is in flight.
        0 | 1 => {
            let back = vec![elect(other), CatchUp(old), elect(old), Learn(one)];
            let (before, after) = dice.pick(&[(1, 0), (0, 1)]);
            [held, back, vec![write; before], vec![DeliverAll {}], vec![WRITE; after], vec![CatchUp(other)]].concat()
        }
        // An unclean election replaces committed records, between two restarts of the former leader.
        2 | 3 => {
            *leader = one;
            let commit = vec![Shrink(one), Learn(old), write.clone(), CatchUp(other)];
            let first = if dice.one_in(3) { Vec::new() } else { ending(old, dice) };
            let replace = vec![elect(one), CatchUp(other), Expand(other), write, CatchUp(old)];
            [commit, first, replace, ending(old, dice), vec![CatchUp(old), Expand(old)]].concat()
        }
        // A follower leaves the ISR and returns within one leader epoch.
        4 => {
            let back = vec![Learn(old), WRITE, CatchUp(other), CatchUp(one), Expand(one), write, DeliverAll {}];
            [held, vec![Shrink(one)], ending(one, dice), back].concat()
        }
        // A follower restarts in the middle of its truncation, and then leads or goes on.
        5 => {
            *leader = dice.pick(&[one, other]);
            let diverge = vec![CatchUp(one), write, exchange(one), elect(other), WRITE, Learn(one), exchange(one)];
            [diverge, ending(one, dice), vec![elect(*leader), WRITE, CatchUp(old)]].concat()
        }
        // The leader restarts with a record that only one follower has.
        6 => [held, ending(old, dice), vec![elect(old), WRITE, DeliverAll {}, CatchUp(other)]].concat(),
        // A follower with an uncommitted record misses two elections, and then talks to its old leader.
        7 => {
            let without = BTreeSet::from_iter(dice.one_in(2).then_some(one));
            let away = vec![Step::Elect { leader: other, without, late: false }, WRITE, CatchUp(old), elect(old)];
            let back = vec![CatchUp(other), exchange(one), exchange(one), CatchUp(one), Expand(one)];
            [vec![CatchUp(one), write, exchange(one)], away, back].concat()
        }
        // Two replicas lead in turns, so the loser truncates in several steps, and below its leader's high watermark.
        8 => {
            *leader = one;
            let last = Step::Elect { leader: one, without: [old].into(), late: false };
            let turns = vec![write.clone(), elect(one), WRITE, elect(old), WRITE, last, write];
            [turns, vec![CatchUp(other), CatchUp(old), Expand(old)]].concat()
        }
        _ => vec![write, CatchUp(one), Expand(one), CatchUp(other), Expand(other), exchange(one)],
    }
}
