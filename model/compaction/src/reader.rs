//! A consumer that reads the log once, one batch at a time and at any speed (`docs/protocols/compaction.md` 6.4).
//!
//! The consumer always has a fetch or its response in flight, so the delivery order determines its speed. A response in
//! flight models a read from a segment file that the cleaner may replace meanwhile.

use serde::{Deserialize, Serialize};

use super::batch::NONE;
use super::bounds::MAX_KEYS;
use super::message::Msg;

/// The last value that the consumer has read for one key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct View {
    /// The value's offset plus 1. It is 0 if the consumer has read no value, or has read a tombstone since.
    pub offset: u8,
    /// The time at which the broker served the value.
    pub time: u8,
}

/// The consumer's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reader {
    /// The next offset to fetch.
    pub at: u8,
    /// The offset at which the consumer stops: the end offset in its first response, or [`NONE`] before that.
    pub target: u8,
    /// The last value read for each key.
    pub view: [View; MAX_KEYS],
}

impl Default for Reader {
    fn default() -> Self {
        Self { at: 0, target: NONE, view: [View::default(); MAX_KEYS] }
    }
}

impl Reader {
    /// Handles a fetch response. Returns the next fetch, or `None` once the consumer has reached its target.
    pub(crate) fn receive(&mut self, msg: Msg) -> Option<Msg> {
        let Msg::Fetched { batch, next, end, time } = msg else { return None };
        if self.target == NONE {
            self.target = end;
        }
        for (offset, record) in batch.iter().flat_map(super::batch::Batch::keyed) {
            let view = View { offset: offset + 1, time };
            self.view[usize::from(record.key)] = if record.tombstone { View::default() } else { view };
        }
        self.at = next;
        let done = self.at >= self.target;
        if done {
            // No property depends on a finished consumer, so clearing its values merges equivalent states.
            *self = Self { at: self.target, target: self.target, view: [View::default(); MAX_KEYS] };
        }
        (!done).then_some(Msg::Fetch { from: self.at })
    }
}
