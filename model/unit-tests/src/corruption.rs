//! In a test build, lets a test corrupt an actor's output between its handler and its observer.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// Changes a step, given the actor's state before it, the input, the output and the state after it.
pub type Corrupt<S, I, O> = fn(&S, &I, &mut O, &mut S);

thread_local! {
    pub static ACTIVE: RefCell<Option<Rc<dyn Any>>> = const { RefCell::new(None) };
    pub static HAS_OCCURRED: Cell<bool> = const { Cell::new(false) };
}

/// Applies this thread's corruption, if it has one for steps of these types.
pub fn apply<S, I: 'static, O>(before: &S, input: &I, output: &mut O, after: &mut S)
where
    S: Clone + PartialEq + 'static,
    O: Clone + PartialEq + 'static,
{
    let active = ACTIVE.with_borrow(|active| active.as_ref()?.downcast_ref::<Corrupt<S, I, O>>().copied());
    if let Some(corrupt) = active {
        let (right_output, right_state) = (output.clone(), after.clone());
        corrupt(before, input, output, after);
        if *output != right_output || *after != right_state {
            HAS_OCCURRED.set(true);
        }
    }
}
