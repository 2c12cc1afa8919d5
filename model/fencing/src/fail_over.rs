//! The high watermark of `__consumer_offsets`, and coordinator fail-overs (`docs/protocols/fencing.md` 4.3, 3.7
//! and 3.8).
//!
//! The coordinator responds to a write once the high watermark has passed it, but returns errors immediately. The model
//! therefore keeps two copies of its state: the latest one, and the one at the high watermark.
//!
//! The high watermark advances to the log end offset in one step, because a partial advance is like an advance before the
//! later writes. In a fail-over, waiting requests fail with `NOT_COORDINATOR`. The new coordinator loads the state at the
//! high watermark, or with the bound `surviving_writes` also the latest one. The model lacks the states in between.
//! With the bound `failed_writes`, the same coordinator can also go back to the state at the high watermark.

use fencepost_terms::KafkaError;
use fencepost_terms::variants::{CommitCheck, FencingRules, Release};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::Setting;
use super::coordinator::{AWAY, Coordinator, Phase, Run};
use super::labels::{Label, Labels};
use super::message::Msg;
use super::mutant::Mutant;
use super::partitions::MAX_PARTITIONS;

/// The placeholder for an assignment epoch that is missing from the record, because a broker older than 4.3 wrote it.
pub const MISSING: i8 = 15;

/// The replicated state, and the responses that wait for the high watermark.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Held {
    /// The coordinator's state as of the high watermark.
    pub replicated: Coordinator,
    /// The waiting responses in order, each with the index of its recipient.
    pub answers: SmallVec<(u8, Msg), 4>,
    /// With `failed_writes`: true if a timeout has written one of the later records. Kafka repeats such a write until it
    /// succeeds, so the model does not let it fail.
    pub has_timeout: bool,
}

impl Held {
    /// Starts with all of `coordinator` replicated and no waiting responses.
    #[must_use]
    pub fn new(coordinator: &Coordinator) -> Self {
        Self { replicated: coordinator.persisted(), answers: SmallVec::new(), has_timeout: false }
    }

    /// True if there are records above the high watermark.
    #[must_use]
    pub fn lags(&self, coordinator: &Coordinator) -> bool {
        coordinator.persisted() != self.replicated
    }

    /// Called after a request wrote a record. The record must be replicated even if it changes nothing or restores the
    /// replicated state, as a marker without offsets or an abort does.
    pub fn mark_written(&mut self, coordinator: &Coordinator) {
        if !self.lags(coordinator) {
            // Make `lags` return true by changing `fail_overs` in the replicated copy. That field is otherwise 0 there
            // and is never loaded, so nothing else is affected.
            self.replicated.fail_overs = 1;
        }
    }

    /// Ends the assignment interval (KIP-1263) in the replicated state too, because it ends by the clock and not by a
    /// record.
    pub fn expire_interval(&mut self) {
        self.replicated.interval_runs = false;
    }
}

/// The rules of a coordinator that runs `next`, after a fail-over in the design `own`. The clients' rules and our proposed
/// ones stay. A fail-over names only a line of releases, so the design's own line also keeps the design's patches.
#[must_use]
pub fn after_fail_over(own: FencingRules, next: FencingRules) -> FencingRules {
    let FencingRules { client, heartbeat_fields, revocation_sent, current_epoch, static_leave, .. } = own;
    let patched = if own.release == next.release { own } else { next };
    let FencingRules { epoch_zero_rejoins, full_group_takes_successor, empty_group_catches_up, .. } = patched;
    let FencingRules { assignor_offload, revert_restarts_timers, .. } = patched;
    FencingRules {
        client,
        heartbeat_fields,
        revocation_sent,
        current_epoch,
        static_leave,
        epoch_zero_rejoins,
        full_group_takes_successor,
        empty_group_catches_up,
        assignor_offload,
        revert_restarts_timers,
        ..next
    }
}

/// Returns the rules of the current coordinator. They change after a fail-over to another release.
#[must_use]
pub fn rules_of(setting: &Setting, coordinator: &Coordinator) -> FencingRules {
    match setting.bounds.other {
        Some(release) if coordinator.other => after_fail_over(setting.rules, release.rules()),
        _ => setting.rules,
    }
}

/// True if a member's record has assignment epochs.
#[must_use]
pub fn stores_assignment_epochs(rules: &FencingRules) -> bool {
    // Kafka stores them since KIP-1251, and so does any design whose commit check reads them.
    rules.release >= Release::V4_3
        || matches!(rules.commit_check, CommitCheck::AssignmentEpoch | CommitCheck::AssignmentEpochOwned)
}

impl Coordinator {
    /// Returns the state that the log's records hold. It excludes timers, the environment and ghost state.
    #[must_use]
    pub fn persisted(&self) -> Self {
        let mut log = self.without_history();
        for member in &mut log.members {
            member.armed = 0;
            member.heard = false;
            member.timed = false;
        }
        Self {
            script: Self::empty().script,
            script_version: 0,
            run: Run::NONE,
            other: false,
            sessions: 0,
            rebalances: 0,
            fail_overs: 0,
            ..log
        }
    }

    /// Advances the high watermark to the log end offset.
    pub fn replicate(&mut self, held: &mut Held, labels: &mut Labels) {
        labels.mark(Label::Replicated);
        held.replicated = self.persisted();
        held.has_timeout = false;
    }

    /// Reverts the writes above the high watermark, because their append has failed. The timers and the assignor's run are
    /// not part of the reverted state, so a restored member has lost its timers (KAFKA-21279).
    pub fn revert(&mut self, rules: &FencingRules, held: &mut Held) {
        let before = *self;
        *self = Self {
            script: before.script,
            script_version: before.script_version,
            run: before.run,
            other: before.other,
            sessions: before.sessions,
            rebalances: before.rebalances,
            fail_overs: before.fail_overs + 1,
            ..held.replicated
        };
        for (member, timers) in self.members.iter_mut().zip(before.members).filter(|(member, _)| member.exists()) {
            // Replacing a static member does not cancel its session timer.
            let was_replaced = member.epoch == AWAY && before.static_member(member.instance).is_some();
            member.timed = timers.timed || was_replaced || rules.revert_restarts_timers;
            // The member's next heartbeat comes before its rebalance timeout.
            (member.armed, member.heard) = (timers.armed, false);
        }
        *held = Held::new(self);
    }

    /// Fails over to another broker, which runs the second release if `other` is true. The environment carries over.
    pub fn fail_over(&mut self, setting: &Setting, held: &mut Held, other: bool, labels: &mut Labels) {
        let before = rules_of(setting, self);
        let mut next = *self;
        next.other = other;
        let rules = rules_of(setting, &next);
        if rules.release < before.release {
            labels.mark(Label::RolledBack);
        }
        self.take_over(setting, &rules, held, labels);
        self.other = other;
        self.fail_overs += 1;
    }

    /// Replaces the state with the one at the high watermark, as loaded by a broker with `rules`. Waiting responses are
    /// discarded.
    pub fn take_over(&mut self, setting: &Setting, rules: &FencingRules, held: &mut Held, labels: &mut Labels) {
        let lost = held.lags(self);
        labels.mark(if lost { Label::FailedOverLoss } else { Label::FailedOver });
        let before = *self;
        *self = Self {
            script: before.script,
            script_version: before.script_version,
            sessions: before.sessions,
            rebalances: before.rebalances,
            fail_overs: before.fail_overs,
            ..held.replicated
        };
        self.load(setting, rules, labels);
        // Mutant: `LoadForgets` loses committed offsets that were below the high watermark.
        if setting.bugs.has(Mutant::LoadForgets) {
            self.committed = [0; MAX_PARTITIONS];
        }
        *held = Held::new(self);
    }

    /// Finishes a load: fills in missing assignment epochs and restarts the timers.
    fn load(&mut self, setting: &Setting, rules: &FencingRules, labels: &mut Labels) {
        for member in self.members.iter_mut().filter(|member| member.exists()) {
            if stores_assignment_epochs(rules) {
                for since in member.since.iter_mut().filter(|since| **since == MISSING) {
                    labels.mark(Label::LoadedWithoutEpochs);
                    // The member epoch is never below the true assignment epoch, so this default can only reject more
                    // commits.
                    // Mutant: `LoadsZero` uses 0, which accepts commits from before the assignment.
                    *since = if setting.bugs.has(Mutant::LoadsZero) { 0 } else { member.epoch.max(0) };
                }
            }
            if rules.commit_check == CommitCheck::RevocationEpoch {
                // The model does not persist the revocation epoch. After a load it is unknown, so no older epoch is
                // accepted.
                member.mark = MISSING;
            }
            // Timers are not in the log, so the new coordinator must start them again.
            // Mutant: `TimersNotArmed` does not, so a crashed member is never removed.
            let arms = !setting.bugs.has(Mutant::TimersNotArmed);
            member.timed = arms;
            member.armed =
                if arms && member.phase == Phase::Unrevoked && member.epoch != AWAY { member.epoch } else { 0 };
        }
    }
}

/// Turns a waiting response into the `NOT_COORDINATOR` error that its request gets after a fail-over.
#[must_use]
#[deny(clippy::wildcard_enum_match_arm)]
pub fn failed(answer: Msg) -> Msg {
    let error = Some(KafkaError::NotCoordinator);
    match answer {
        Msg::HeartbeatAnswer { seq, .. } => Msg::HeartbeatRefusal { seq, error: KafkaError::NotCoordinator },
        Msg::CommitAnswer { id, .. } => Msg::CommitAnswer { id, error },
        Msg::TxnAnswer { id, .. } => Msg::TxnAnswer { id, error },
        Msg::FetchAnswer { partition, .. } => Msg::FetchAnswer { partition, id: 0, error },
        // The marker may be lost, so it goes back to its sender, which writes it again.
        Msg::TransactionEnded { commit } => Msg::EndTransaction { commit },
        Msg::Heartbeat(_)
        | Msg::HeartbeatRefusal { .. }
        | Msg::Commit(_)
        | Msg::Target(_)
        | Msg::Leave { .. }
        | Msg::Fetch(_)
        | Msg::Hand(_)
        | Msg::TxnCommit(_)
        | Msg::EndTransaction { .. }
        | Msg::Handed { .. } => answer,
    }
}
