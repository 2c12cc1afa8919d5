//! The one pool of threads. It parses the traces, and runs them, the histories and the plays of `serve`.

use std::ops::ControlFlow;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::targets::sync::lock;
use indexmap::IndexMap;

/// Calls `work` for each item, on `jobs` threads. After a break, the items in progress end, and no other starts.
pub(crate) fn for_each<T>(
    jobs: usize,
    items: impl Iterator<Item = T> + Send,
    work: impl Fn(T) -> ControlFlow<()> + Sync,
) {
    let items = Mutex::new(items.fuse());
    let is_stopped = AtomicBool::new(false);
    let next = || {
        let mut items = lock(&items);
        if is_stopped.load(Ordering::Relaxed) { None } else { items.next() }
    };
    std::thread::scope(|scope| {
        for _ in 0..jobs.max(1) {
            scope.spawn(|| {
                while let Some(item) = next() {
                    is_stopped.fetch_or(work(item).is_break(), Ordering::Relaxed);
                }
            });
        }
    });
}

/// Like `for_each`, but `collect` gets the results in the order of the items, and none after it has broken off.
/// So what it collects does not depend on `jobs`.
pub fn in_order<T, R: Send>(
    jobs: usize,
    items: impl Iterator<Item = T> + Send,
    work: impl Fn(T) -> R + Sync,
    collect: impl FnMut(R) -> ControlFlow<()> + Send,
) {
    let queue = Mutex::new(Queue { waiting: IndexMap::new(), next: Some(0), collect });
    for_each(jobs, items.enumerate(), |(index, item)| {
        let result = work(item);
        lock(&queue).add(index, result)
    });
}

/// The number of threads that can run at once.
pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Returns the result of `work` for each item, in their order. It suits work that needs only a processor.
pub(crate) fn map_on_all_cores<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let mut results = Vec::with_capacity(items.len());
    in_order(cores().min(items.len()), items.iter(), work, |result| {
        results.push(result);
        ControlFlow::Continue(())
    });
    results
}

/// The results that wait for that of an earlier item.
struct Queue<R, F> {
    waiting: IndexMap<usize, R>,
    /// The index of the next result to collect, or `None` after a break.
    next: Option<usize>,
    collect: F,
}

impl<R, F: FnMut(R) -> ControlFlow<()>> Queue<R, F> {
    fn add(&mut self, index: usize, result: R) -> ControlFlow<()> {
        self.waiting.insert(index, result);
        while let Some(next) = self.next {
            let Some(result) = self.waiting.swap_remove(&next) else { return ControlFlow::Continue(()) };
            self.next = (self.collect)(result).is_continue().then_some(next + 1);
        }
        ControlFlow::Break(())
    }
}
