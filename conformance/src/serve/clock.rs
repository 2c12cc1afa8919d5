//! The clock for every limit that a verdict depends on. It stands still while the machine keeps this process waiting.
//!
//! The user's program shares that machine, so such time says nothing about the program.

use std::sync::Once;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

const TICK: Duration = Duration::from_millis(10);
/// The most that one tick counts, however late it comes.
const LONGEST_TICK: Duration = Duration::from_millis(25);

#[derive(Clone, Copy, Debug)]
pub(super) struct Moment(Duration);

impl Moment {
    pub(super) fn now() -> Self {
        static NANOSECONDS: AtomicU64 = AtomicU64::new(0);
        static START: Once = Once::new();
        START.call_once(|| {
            std::thread::spawn(|| {
                loop {
                    let before = Instant::now();
                    std::thread::sleep(TICK);
                    NANOSECONDS.fetch_add(before.elapsed().min(LONGEST_TICK).subsec_nanos().into(), Ordering::Relaxed);
                }
            });
        });
        Self(Duration::from_nanos(NANOSECONDS.load(Ordering::Relaxed)))
    }

    pub(super) fn elapsed(self) -> Duration {
        Self::now().0.saturating_sub(self.0)
    }
}
