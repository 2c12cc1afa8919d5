//! The loop that plays a seeded law, and the sample that a test takes of a long list. All test programs include this file.
//!
//! | variable | meaning | default |
//! |---|---|---|
//! | `LAW_SEED` | the seed of every law and every sample | 1 |
//! | `LAW_CASES` | a law plays at least this many cases | the few that `cargo test` affords |
//! | `LAW_SECONDS` | after those cases, a law goes on until it has used this time | 0 |
//! | `LAW_CASE` | a law plays only this case | |

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use fencepost_engine::simulate::Random;

/// One case of a law.
#[derive(Clone, Copy)]
pub(crate) struct Draw {
    pub(crate) seed: u64,
    pub(crate) number: u64,
}

impl Draw {
    pub(crate) fn random(self) -> Random {
        Random::new(self.seed, self.number)
    }

    /// Successive cases take the items in this order, and then start again.
    pub(crate) fn in_turn<T>(self, items: &[T]) -> &T {
        &items[usize::try_from(self.number).expect("a small number") % items.len()]
    }

    /// Successive cases take the items in an order that the seed chooses, and then start again.
    pub(crate) fn item<T>(self, items: &[T]) -> &T {
        self.in_turn::<&T>(&shuffled(items, self.seed))
    }
}

fn variable(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} must be a whole number, but is `{text}`")))
}

pub(crate) fn seed() -> u64 {
    variable("LAW_SEED").unwrap_or(1)
}

fn shuffled<T>(items: impl IntoIterator<Item = T>, seed: u64) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    let mut random = Random::new(seed, u64::MAX);
    for last in 1..items.len() {
        items.swap(last, random.choose(last + 1).expect("there is an item"));
    }
    items
}

/// `count` of the items, which the seed chooses.
pub(crate) fn sample<T>(items: impl IntoIterator<Item = T>, count: usize) -> Vec<T> {
    let mut items = shuffled(items, seed());
    assert!(!items.is_empty(), "there is nothing to sample");
    println!("LAW_SEED={} chooses {count} of {} items", seed(), items.len());
    items.truncate(count);
    items
}

/// Plays the cases 0, 1, 2 and so on, and returns their number. `cargo test` plays `few`.
pub(crate) fn play(few: u64, mut law: impl FnMut(Draw)) -> usize {
    let seed = seed();
    let least = variable("LAW_CASES").unwrap_or(few);
    let end = Instant::now() + Duration::from_secs(variable("LAW_SECONDS").unwrap_or(0));
    let numbers: Box<dyn Iterator<Item = u64>> = match variable("LAW_CASE") {
        Some(only) => Box::new(std::iter::once(only)),
        None => Box::new((0..u64::MAX).take_while(|number| *number < least || Instant::now() < end)),
    };
    let mut played = 0;
    for number in numbers {
        let result = catch_unwind(AssertUnwindSafe(|| law(Draw { seed, number })));
        assert!(result.is_ok(), "the law fails with LAW_SEED={seed} LAW_CASE={number}");
        played += 1;
    }
    println!("played {played} cases of seed {seed}");
    played
}
