//! A state as the moves from one of its ancestors.

use std::sync::Arc;

/// The most moves in a path, which then has 32 bytes.
pub(super) const LONGEST: usize = 11;
/// The root of a full path advances by this many moves. The others keep it so far back that many paths share it.
const ADVANCE: usize = 4;

#[derive(Clone)]
pub(in crate::survey) struct Path<S> {
    root: Arc<S>,
    moves: [u16; LONGEST],
    length: u8,
}

impl<S: Clone> Path<S> {
    pub(super) fn at(root: Arc<S>) -> Self {
        Self { root, moves: [0; LONGEST], length: 0 }
    }

    pub(super) fn root(&self) -> &S {
        &self.root
    }

    fn push(&mut self, number: u16) {
        self.moves[usize::from(self.length)] = number;
        self.length += 1;
    }

    /// This path with one more move.
    pub(super) fn then(&self, number: u16) -> Self {
        let mut path = self.clone();
        path.push(number);
        path
    }
}

/// Overwrites its last argument with the state after a move.
type Step<'a, S> = &'a mut dyn FnMut(&S, u16, &mut S);

/// Keeps the states inside the last path that it has followed.
pub(super) struct Cursor<S> {
    root: Option<Arc<S>>,
    moves: Vec<u16>,
    /// The state after each of `moves`. Any further ones are outdated.
    states: Vec<S>,
    /// The state after [`ADVANCE`] moves, once it has become a root.
    next_root: Option<Arc<S>>,
}

impl<S: Clone> Cursor<S> {
    pub(super) fn new() -> Self {
        Self { root: None, moves: Vec::new(), states: Vec::new(), next_root: None }
    }

    /// Overwrites `end` with the path's state. Returns a path to the same state that has room for another move.
    pub(super) fn follow(&mut self, path: &Path<S>, end: &mut S, step: Step<'_, S>) -> Path<S> {
        let Some((last, earlier)) = path.moves[..path.length.into()].split_last() else {
            end.clone_from(&path.root);
            return path.clone();
        };
        self.go_to(&path.root, earlier, step);
        step(self.states[..earlier.len()].last().unwrap_or(&path.root), *last, end);
        if usize::from(path.length) < LONGEST {
            return path.clone();
        }
        let root = self.next_root.get_or_insert_with(|| Arc::new(self.states[ADVANCE - 1].clone()));
        let mut shorter = Path::at(Arc::clone(root));
        path.moves[ADVANCE..].iter().for_each(|number| shorter.push(*number));
        shorter
    }

    fn go_to(&mut self, root: &Arc<S>, moves: &[u16], step: Step<'_, S>) {
        if !self.root.as_ref().is_some_and(|own| Arc::ptr_eq(own, root)) {
            self.root = Some(Arc::clone(root));
            self.moves.clear();
        }
        let shared = self.moves.iter().zip(moves).take_while(|(own, wanted)| own == wanted).count();
        self.moves.truncate(shared);
        if shared < ADVANCE {
            self.next_root = None;
        }
        for number in &moves[shared..] {
            if self.states.len() == self.moves.len() {
                self.states.push(S::clone(root));
            }
            let (known, rest) = self.states.split_at_mut(self.moves.len());
            step(known.last().unwrap_or(root), *number, &mut rest[0]);
            self.moves.push(*number);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_level_of_a_binary_tree_takes_under_two_steps_per_state_at_any_depth() {
        let (mut cursor, mut level) = (Cursor::new(), vec![Path::at(Arc::new(1_u32))]);
        for depth in 0..=LONGEST + ADVANCE + 1 {
            let (mut steps, mut deeper, mut state) = (0, Vec::new(), 0);
            for (expected, path) in (1 << depth..).zip(&level) {
                let path = cursor.follow(path, &mut state, &mut |before, bit, after| {
                    steps += 1;
                    *after = 2 * before + u32::from(bit);
                });
                assert_eq!(state, expected);
                deeper.extend([path.then(0), path.then(1)]);
            }
            assert!(steps < 2 * level.len(), "{steps} steps at depth {depth}");
            level = deeper;
        }
    }
}
