//! How long one tombstone or marker stays while `delete.retention.ms` changes.
//!
//! Kafka fixes a delete horizon with the value at one cleaning. Other logs store the time of that cleaning, and add the
//! current value. Both are right, but no value that was replaced before the record was written can apply to it.

#[derive(Clone, Copy)]
pub(crate) struct Retention {
    /// The earliest time from which it can count, and the lowest setting at a cleaning since then.
    started: Option<(i64, i64)>,
    /// The highest setting at a cleaning since the record was written.
    pub(crate) longest_ms: i64,
}

impl Retention {
    pub(crate) const NEW: Self = Self { started: None, longest_ms: 0 };

    pub(crate) fn note_cleaning(&mut self, now_ms: i64, setting_ms: i64, is_replicated: bool) {
        self.longest_ms = self.longest_ms.max(setting_ms);
        if is_replicated {
            let (from_ms, shortest_ms) = self.started.unwrap_or((now_ms, setting_ms));
            // The clock can also go back.
            self.started = Some((from_ms.min(now_ms), shortest_ms.min(setting_ms)));
        }
    }

    /// A consumer can still read what the record deletes or decides, so only a later cleaning starts the retention.
    pub(crate) fn postpone(&mut self) {
        self.started = None;
    }

    pub(crate) fn started_ms(self) -> Option<i64> {
        self.started.map(|(from_ms, _)| from_ms)
    }

    /// The earliest time at which it can be over.
    pub(crate) fn deadline_ms(self) -> Option<i64> {
        self.started.map(|(from_ms, shortest_ms)| from_ms.saturating_add(shortest_ms))
    }

    pub(crate) fn may_be_over(self, now_ms: i64, setting_ms: i64) -> bool {
        self.started.is_some_and(|(from_ms, shortest_ms)| now_ms >= from_ms.saturating_add(shortest_ms.min(setting_ms)))
    }
}
