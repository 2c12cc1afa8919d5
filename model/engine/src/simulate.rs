//! Random paths that a seed reproduces, for state spaces that are too large to search. `simulate` prints them as
//! traces.

use stateright::Model;

use crate::path::Indices;
use crate::protocol::Protocol;
use crate::world::{ActionOf, World, WorldState};

/// The `SplitMix64` random number generator.
///
/// It is implemented here so that a dependency update cannot change the paths that a seed gives.
#[derive(Clone, Debug, serde::Serialize, serde::Deserialize)]
pub struct Random(u64);

impl Random {
    /// Creates the generator for path `number` of a seed. A path does not depend on how many others are generated.
    #[must_use]
    pub fn new(seed: u64, number: u64) -> Self {
        let mut random = Self(seed);
        let mixed = random.next() ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        Self(mixed)
    }

    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a random index below `among`, or `None` if `among` is 0.
    pub fn choose(&mut self, among: usize) -> Option<usize> {
        (among > 0).then(|| self.below(among))
    }

    /// Panics if `items` is empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len())]
    }

    /// Returns a number below `bound`. A state has few actions, and for such bounds the bias is below 2⁻⁴⁸.
    fn below(&mut self, bound: usize) -> usize {
        let wide = u128::from(self.next()) * bound as u128;
        usize::try_from(wide >> 64).unwrap_or(0)
    }
}

/// Continues `path`, which leads to `state`, and returns the longer path.
///
/// `choose` sees each state, with the path to it and its actions. It returns the index of the action to take, or `None` to end
/// the walk.
#[inline]
pub(crate) fn wander<P: Protocol>(
    world: &World<P>,
    mut state: WorldState<P>,
    mut path: Indices,
    mut choose: impl FnMut(&WorldState<P>, &Indices, &[ActionOf<P>]) -> Option<usize>,
) -> Indices {
    let mut actions = Vec::new();
    loop {
        actions.clear();
        world.actions(&state, &mut actions);
        let Some(index) = choose(&state, &path, &actions) else { return path };
        state = world.next_state(&state, actions[index]).expect("a listed action can be taken");
        path.0.push(index);
    }
}

/// Takes the uniform walk that `random` chooses, as long as `goes_on` returns true for a state and the path to it.
#[inline]
pub(crate) fn uniform_walk<P: Protocol>(
    world: &World<P>,
    mut random: Random,
    mut goes_on: impl FnMut(&WorldState<P>, &Indices) -> bool,
) -> Indices {
    wander(world, world.initial(), Indices(vec![0]), |state, path, actions| {
        if goes_on(state, path) { random.choose(actions.len()) } else { None }
    })
}

/// Returns a random path of `depth` steps. It is shorter if it reaches a state without actions.
pub fn random_path<P: Protocol>(protocol: &P, seed: u64, number: u64, depth: usize) -> Indices {
    uniform_walk(&World::new(protocol.clone()), Random::new(seed, number), |_, path| path.steps() < depth)
}
