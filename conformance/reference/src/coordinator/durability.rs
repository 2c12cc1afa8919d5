//! Writing, replicating and loading the coordinator's log, and failover (docs/protocols/fencing.md 3.8 and 4.3; Kafka's
//! `CoordinatorRuntime`).
//!
//! A write changes the state at once, but its response waits until the high watermark passes it. An error is returned
//! immediately, so it can reflect state that a failover later loses.

use crate::coordinator::config::{Config, Replication};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::heartbeat::session_timeout_ms;
use crate::coordinator::log::{Entry, Log};
use crate::coordinator::machine::{Activity, Coordinator, Output, Reply, Survives, Ticket, Waiting};
use crate::coordinator::mutant::Mutant;
use crate::coordinator::reconciliation::MemberState;
use crate::coordinator::records::{Record, RecordError, RecordFormat};
use crate::coordinator::replay_error::ReplayError;
use crate::coordinator::request::{Answer, Response};
use crate::coordinator::rules::Rules;
use crate::coordinator::state::State;
use crate::coordinator::timers::{TimerKey, TimerKind, Timers};

/// An error from loading a log.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// A record's bytes are malformed.
    #[error("the log could not be read: {0}")]
    Record(#[from] RecordError),
    /// A record is inconsistent with the records before it.
    #[error("the log could not be replayed at offset {offset}: {error}")]
    Replay {
        /// The record's log offset.
        offset: u64,
        /// The reason that replay failed.
        error: ReplayError,
    },
}

impl Coordinator {
    /// Creates a coordinator from a log and starts the members' timers. Every record is encoded and decoded on the way.
    /// The new coordinator has no topics.
    pub fn load(rules: Rules, config: Config, log: &Log) -> Result<Self, LoadError> {
        let mut coordinator = Self::new(rules, config);
        coordinator.take_over(log)?;
        Ok(coordinator)
    }

    /// Returns true if both coordinators have the same durable state, including tables derived from the records. Timers
    /// and waiting responses are not compared.
    #[must_use]
    pub fn has_state_of(&self, other: &Self) -> bool {
        self.state == other.state
    }

    /// Appends entries, and holds the response back until the whole log is replicated. If the caller has already
    /// applied the entries to a copy of the group, it passes that copy as `group`.
    pub(crate) fn write(&mut self, entries: Vec<Entry>, group: Option<ConsumerGroup>, response: Response) -> Output {
        let appended = self.append(entries, group);
        let waits = self.log.high_watermark() < self.log.end_offset();
        // Mutant: acknowledges a commit that a failover can still lose.
        let early =
            self.rules.has_mutant(Mutant::AnsweredAboveTheHighWatermark) && matches!(response, Response::Commit(_));
        let reply = if waits && !early {
            let ticket = Ticket(self.next_ticket);
            self.next_ticket += 1;
            self.waiting.push_back(Waiting { ticket, position: self.log.end_offset(), response });
            Reply::Waits(ticket)
        } else {
            Reply::Answered(Ok(response))
        };
        Output { reply, appended }
    }

    /// Appends entries that have no response. Returns their log offsets.
    pub(crate) fn append(&mut self, entries: Vec<Entry>, group: Option<ConsumerGroup>) -> std::ops::Range<u64> {
        let start = self.log.end_offset();
        if !entries.is_empty() && self.replicated.is_none() && self.config.replication == Replication::Held {
            self.replicated = Some(self.state.clone());
        }
        for entry in entries {
            if group.is_none() {
                self.replay(self.log.end_offset(), &entry);
            }
            self.log.append(entry);
        }
        if let Some(group) = group {
            self.state.install(group);
        }
        if self.config.replication == Replication::Immediate {
            self.raise_high_watermark(self.log.end_offset());
        }
        start..self.log.end_offset()
    }

    /// Applies an entry that this coordinator created. Panics if replay fails and no mutant is active.
    pub(crate) fn replay(&mut self, log_offset: u64, entry: &Entry) {
        let applied = self.state.replay(&self.rules, log_offset, entry);
        assert!(applied.is_ok() || !self.rules.bugs.is_empty(), "an entry of its own does not fit: {applied:?}");
    }

    /// Advances the high watermark past the write of `through`, or to the log end for `None`. Returns the responses
    /// that this releases, in order. A ticket that is no longer waiting has no effect.
    ///
    /// After [`Coordinator::lose_leadership`], the high watermark stays, and all waiting requests fail with
    /// `NOT_COORDINATOR`.
    pub fn replicate(&mut self, through: Option<Ticket>) -> Vec<(Ticket, Answer)> {
        // This broker no longer leads the partition. The new leader may have replaced its records, so a higher high
        // watermark does not show that they were replicated.
        // Mutant: `HighWatermarkAfterLeadership` acknowledges them anyway (KAFKA-20634).
        if self.activity == Activity::Resigned && !self.rules.has_mutant(Mutant::HighWatermarkAfterLeadership) {
            return self.fail_waiting();
        }
        let to = match through {
            None => self.log.end_offset(),
            Some(ticket) => match self.waiting.iter().find(|waiting| waiting.ticket == ticket) {
                Some(waiting) => waiting.position,
                None => return Vec::new(),
            },
        };
        self.raise_high_watermark(to);
        let mut released = Vec::new();
        while self.waiting.front().is_some_and(|waiting| waiting.position <= self.log.high_watermark()) {
            released.extend(self.waiting.pop_front().map(|waiting| (waiting.ticket, Ok(waiting.response))));
        }
        released
    }

    fn raise_high_watermark(&mut self, to: u64) {
        let from = self.log.high_watermark();
        self.log.advance_high_watermark(to);
        if self.log.high_watermark() == self.log.end_offset() {
            self.replicated = None;
        } else if let Some(replicated) = &mut self.replicated {
            for (offset, entry) in self.log.range(&(from..self.log.high_watermark())) {
                let applied = replicated.replay(&self.rules, *offset, entry);
                assert!(applied.is_ok() || !self.rules.bugs.is_empty(), "what was replayed once does not fit");
            }
        }
    }

    fn fail_waiting(&mut self) -> Vec<(Ticket, Answer)> {
        self.waiting.drain(..).map(|waiting| (waiting.ticket, Err(ErrorCode::NotCoordinator))).collect()
    }

    /// Records that another broker now leads the partition, while this coordinator is still loaded. Requests fail with
    /// `NOT_COORDINATOR` until [`Coordinator::fail_over`].
    pub fn lose_leadership(&mut self) {
        self.activity = Activity::Resigned;
    }

    /// Sets the lifecycle state. Only an active coordinator serves requests.
    pub fn set_activity(&mut self, activity: Activity) {
        self.activity = activity;
    }

    /// Fails a waiting request with `COORDINATOR_NOT_AVAILABLE`. Its records may still be replicated later. Returns
    /// `None` if the request is not waiting.
    pub fn time_out(&mut self, ticket: Ticket) -> Option<Answer> {
        let position = self.waiting.iter().position(|waiting| waiting.ticket == ticket)?;
        self.waiting.remove(position).map(|_| Err(ErrorCode::CoordinatorNotAvailable))
    }

    /// Replaces this coordinator with one that uses `rules`. The new one loads the surviving log and restarts all
    /// timers.
    ///
    /// Returns the requests that were waiting, each with `NOT_COORDINATOR`. If loading fails, nothing changes.
    pub fn fail_over(&mut self, rules: Rules, survives: Survives) -> Result<Vec<(Ticket, Answer)>, LoadError> {
        let mut log = self.log.clone();
        if survives == Survives::HighWatermark {
            if self.rules.has_mutant(Mutant::HighWatermarkIgnored) {
                // Mutant: loses the offset commits below the high watermark.
                let is_commit =
                    |entry: &Entry| matches!(entry, Entry::Record { record: Record::OffsetCommit { .. }, .. });
                log = Log::from_entries(self.log.entries().iter().filter(|(_, entry)| !is_commit(entry)).cloned());
            }
            log.truncate_to(self.log.high_watermark());
        }
        let mut next = Self::new(rules, self.config.clone());
        next.topics.clone_from(&self.topics);
        next.scripts.clone_from(&self.scripts);
        next.world_version = self.world_version;
        next.now_ms = self.now_ms;
        next.assignor_ahead_ms = self.assignor_ahead_ms;
        next.next_ticket = self.next_ticket;
        next.take_over(&log)?;
        let failed = self.fail_waiting();
        *self = next;
        Ok(failed)
    }

    /// Loads the state from a log, and treats the whole log as replicated.
    fn take_over(&mut self, log: &Log) -> Result<(), LoadError> {
        let mut log = log.through_bytes(RecordFormat::WithAssignmentEpochs)?;
        log.advance_high_watermark(log.end_offset());
        let mut reader = self.rules.clone();
        if self.rules.has_mutant(Mutant::LoadIgnoresAssignmentEpochs) {
            // Mutant: drops the stored assignment epochs.
            reader.record_format = RecordFormat::WithoutAssignmentEpochs;
        }
        let mut state = State::default();
        for (offset, entry) in log.entries() {
            state.replay(&reader, *offset, entry).map_err(|error| LoadError::Replay { offset: *offset, error })?;
        }
        self.state = state;
        self.log = log;
        self.replicated = None;
        // Mutant: `TimersNotArmed` starts no timers, so a crashed member is never removed.
        if !self.rules.has_mutant(Mutant::TimersNotArmed) {
            self.start_timers();
        }
        Ok(())
    }

    /// Gives each member a full session timeout after a load, and each UNREVOKED member a full rebalance timeout
    /// (docs/protocols/fencing.md 2.9).
    fn start_timers(&mut self) {
        let mut timers = Timers::default();
        for (group_id, group) in &self.state.groups {
            for (member_id, member) in &group.members {
                let metadata = member.metadata_or_default();
                let key = |kind| TimerKey { group_id: group_id.clone(), member_id: member_id.clone(), kind };
                let session_ms = session_timeout_ms(self.config.session_timeout_ms, &metadata);
                timers.arm(key(TimerKind::Session), self.now_ms.saturating_add(session_ms), None);
                if let Some(current) = member.current.as_ref().filter(|c| c.state == MemberState::Unrevoked) {
                    let due_ms = self.now_ms.saturating_add(i64::from(metadata.rebalance_timeout_ms));
                    timers.arm(key(TimerKind::Rebalance), due_ms, Some(current.member_epoch));
                }
            }
        }
        self.timers = timers;
    }
}
