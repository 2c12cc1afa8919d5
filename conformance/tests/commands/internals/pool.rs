//! Tests of `pool`.

use std::ops::ControlFlow;
use std::sync::{Mutex, mpsc};

use fencepost_conformance::testing::pool::in_order;

#[test]
fn results_are_collected_in_order_and_none_after_a_break() {
    let (sender, receiver) = mpsc::channel();
    let receiver = Mutex::new(receiver);
    // The first item ends only after the second thread has done four later ones.
    let work = |item: usize| {
        match item {
            0 => receiver.lock().unwrap().recv().unwrap(),
            5 => sender.send(()).unwrap(),
            _ => {}
        }
        item
    };
    let mut collected = Vec::new();
    in_order(2, 0..100, work, |item| {
        collected.push(item);
        if item == 2 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    });
    assert_eq!(collected, [0, 1, 2]);
}
