//! Tells a seek from a commit that falls by mistake. Kafka has no request for a seek, so only its effects show.
//!
//! | After a commit that fell, the client | Verdict |
//! | --- | --- |
//! | reads or fetches those records again | It has sought. |
//! | reads, commits or keeps fetching further on | The commit has fallen. |
//! | loses the partition first | It may have sought. |
//! | releases the partition with that commit | The commit has fallen, unless the program seeks elsewhere in the run. |

use super::rules::{Harm, Violation};

/// This many fetches may be under way when the application seeks.
const FETCHES_IN_FLIGHT: u8 = 2;

#[derive(Debug, Default)]
pub(super) struct Seeks {
    /// The offset after the last record that the application has received since the partition was granted.
    position: Option<i64>,
    /// The lowest offset that the client has gone back to. It explains a commit from there on.
    sought: Option<i64>,
    fall: Option<Fall>,
}

/// A commit that fell, and that no seek has explained yet.
#[derive(Debug)]
struct Fall {
    to: i64,
    violation: Violation,
    has_carried_on: bool,
    fetches_further_on: u8,
}

impl Seeks {
    /// True if the client's position may be behind what the application has processed.
    pub(super) fn may_be_behind(&self) -> bool {
        self.sought.is_some() || self.fall.is_some()
    }

    pub(super) fn has_sought(&self) -> bool {
        self.sought.is_some()
    }

    /// True if the application has passed `offset` since the partition was granted.
    pub(super) fn has_passed(&self, offset: i64) -> bool {
        self.position.is_some_and(|position| offset < position)
    }

    pub(super) fn release(&mut self) {
        self.position = None;
    }

    /// Another member or process takes over. A commit that fell still has to be judged.
    pub(super) fn start_afresh(&mut self) {
        (self.position, self.sought) = (None, None);
    }

    fn go_back(&mut self, offset: i64) {
        self.sought = self.sought.or(Some(offset)).min(Some(offset));
        self.fall.take_if(|fall| offset <= fall.to);
    }

    pub(super) fn fetch(&mut self, offset: i64) {
        if self.has_passed(offset) {
            self.go_back(offset);
        } else if let Some(fall) = self.fall.as_mut().filter(|fall| self.position.is_some() && offset > fall.to) {
            fall.fetches_further_on = fall.fetches_further_on.saturating_add(1);
        }
    }

    pub(super) fn read(&mut self, offset: i64, is_repeated: bool) {
        // A pool may get a new record after a later one.
        let next = Some(offset + 1);
        self.position = if is_repeated { next } else { next.max(self.position) };
        if is_repeated {
            self.go_back(offset);
        }
        self.fall.take_if(|fall| offset <= fall.to);
        self.carry_on(offset);
    }

    /// The client reads or commits `offset`.
    pub(super) fn carry_on(&mut self, offset: i64) {
        if let Some(fall) = &mut self.fall {
            fall.has_carried_on |= offset > fall.to;
        }
    }

    pub(super) fn lower_commit(&mut self, to: i64, violation: Violation) {
        if self.sought.is_none_or(|sought| to < sought) {
            self.fall.get_or_insert(Fall { to, violation, has_carried_on: false, fetches_further_on: 0 });
        }
    }

    /// Judges the commit that fell, if there is one. Returns true if a seek may explain it.
    pub(super) fn excuse_fall(&mut self, program_seeks: bool) -> Result<bool, Violation> {
        let Some(fall) = self.fall.take() else { return Ok(false) };
        if fall.has_carried_on || fall.fetches_further_on > FETCHES_IN_FLIGHT {
            Err(Violation { harm: Harm::Fall, ..fall.violation })
        } else if fall.violation.harm == Harm::FallInRelease && !program_seeks {
            Err(fall.violation)
        } else {
            Ok(true)
        }
    }
}
