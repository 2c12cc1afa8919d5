//! The port of `KafkaReplication`: the actions that all five variants share, and the unfenced actions that KIP-320
//! replaces.
//!
//! Each function is one TLA+ action under its original name, and takes the quantified variables as arguments. It
//! returns the next state, or `None` if the guard is false. Logs follow the module `FiniteReplicatedLog`.
//!
//! The *quorum* is the module's name for the cluster's metadata store, which has the true leader, epoch and ISR. A
//! replica's own copy of them can be stale.

use super::state::{Id, Ids, Record, Request, State};

/// The constants that bound the TLA+ modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Constants {
    /// The number of replicas.
    pub replicas: u8,
    /// The maximum number of records per log (`LogSize`).
    pub log_size: u8,
    /// The maximum number of records written in total (`MaxRecords`).
    pub max_records: u8,
    /// The highest leader epoch (`MaxLeaderEpoch`). Epochs start at 0.
    pub max_leader_epoch: u8,
}

impl Constants {
    /// Returns the set of all replicas.
    #[must_use]
    pub const fn all(self) -> Ids {
        Ids::first(self.replicas)
    }

    /// `ControllerUpdateIsr`: each controller change starts a new leader epoch and creates a `LeaderAndIsr` request.
    fn controller_update_isr(self, state: &State, leader: Option<Id>, isr: Ids) -> Option<State> {
        (state.next_epoch <= self.max_leader_epoch).then(|| state.decided(leader, isr))
    }

    /// `ControllerShrinkIsr`: the controller removes a replica from the ISR or from leadership.
    ///
    /// If there is no leader, the last branch can remove the last member. So the ISR can become empty, although the
    /// module's comment says otherwise.
    pub(super) fn controller_shrink_isr(self, state: &State, replica: Id) -> Option<State> {
        let (leader, isr) = (state.quorum_leader(), state.quorum_isr());
        match shrinks(state, replica)? {
            // The last member stays in the ISR, because only it is known to have all committed records.
            Shrink::LeaderAlone => self.controller_update_isr(state, None, isr),
            Shrink::Leader => self.controller_update_isr(state, None, isr.without(replica)),
            Shrink::Other => self.controller_update_isr(state, leader, isr.without(replica)),
        }
    }

    /// `ControllerElectLeader`: elects any ISR member that is not already the leader.
    ///
    /// Only ISR members are eligible, because other replicas may lack committed records.
    pub(super) fn controller_elect_leader(self, state: &State, leader: Id) -> Option<State> {
        let eligible = state.quorum_isr().contains(leader) && state.quorum_leader() != Some(leader);
        if eligible { self.controller_update_isr(state, Some(leader), state.quorum_isr()) } else { None }
    }

    /// `LeaderWrite`: any replica that considers itself the leader appends a record, even if it has been replaced.
    pub(super) fn leader_write(self, state: &State, replica: Id) -> Option<State> {
        let log = state.replica(replica);
        let room = state.next_record < self.max_records && log.end() < self.log_size;
        if !(presumes_leadership(state, replica) && room) {
            return None;
        }
        let record = Record { id: state.next_record, epoch: log.epoch()? };
        let mut next = state.with_replica(replica, log.appended(record));
        next.next_record += 1;
        Some(next)
    }

    /// `LeaderIncHighWatermark` before KIP-320: raises the high watermark by one if every ISR member follows this
    /// leader and has a record at that offset.
    ///
    /// It compares no epochs, so it can count a follower whose record at that offset is a different one.
    pub(super) fn leader_inc_high_watermark(self, state: &State, leader: Id) -> Option<State> {
        let high_watermark = state.replica(leader).high_watermark();
        let acknowledged = |follower| is_following(state, follower, leader) && has(state, follower, high_watermark);
        let guard = presumes_leadership(state, leader)
            && high_watermark < self.log_size
            && state.replica(leader).isr().iter().all(acknowledged);
        guard.then(|| incremented(state, leader))
    }

    /// `ReplicaLog!ReplicateTo`: the follower copies one record and the leader's high watermark, limited to its own log
    /// end offset.
    ///
    /// The follower's high watermark can decrease, because a new leader's may be behind.
    pub(super) fn replicate(self, state: &State, leader: Id, follower: Id) -> Option<State> {
        let log = state.replica(follower);
        if log.end() >= self.log_size {
            return None;
        }
        let record = state.replica(leader).record(log.end())?;
        let log = log.appended(record);
        let high_watermark = state.replica(leader).high_watermark().min(log.end());
        Some(state.with_replica(follower, log.with_high_watermark(high_watermark)))
    }

    /// `FollowerReplicate` before KIP-320: both replicas must agree on the leader, but their leader epochs are not
    /// compared.
    pub(super) fn follower_replicate(self, state: &State, leader: Id, follower: Id) -> Option<State> {
        let guard = presumes_leadership(state, leader) && is_following(state, follower, leader);
        if guard { self.replicate(state, leader, follower) } else { None }
    }
}

/// The branch of `ControllerShrinkIsr` that applies to a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shrink {
    /// The replica is the leader and the only ISR member. It loses leadership but stays in the ISR.
    LeaderAlone,
    /// The replica is the leader, and the ISR has other members. It loses leadership and leaves the ISR.
    Leader,
    /// The replica is an ISR member other than the leader. It leaves the ISR.
    Other,
}

/// Returns the one branch of `ControllerShrinkIsr` that applies to a replica, or `None` if it is neither the leader nor
/// in the ISR.
#[must_use]
pub fn shrinks(state: &State, replica: Id) -> Option<Shrink> {
    let isr = state.quorum_isr();
    if state.quorum_leader() == Some(replica) {
        Some(if isr == Ids::EMPTY.with(replica) { Shrink::LeaderAlone } else { Shrink::Leader })
    } else {
        isr.contains(replica).then_some(Shrink::Other)
    }
}

/// `ReplicaPresumesLeadership`: true if the replica's own metadata names it as the leader.
pub(crate) fn presumes_leadership(state: &State, replica: Id) -> bool {
    is_following(state, replica, replica)
}

/// `ReplicaIsFollowing`: true if the metadata of `follower` names `leader` as the leader, in any epoch.
pub(crate) fn is_following(state: &State, follower: Id, leader: Id) -> bool {
    state.replica(follower).follows(leader)
}

/// `ReplicaLog!HasOffset`: true if the replica has a record at `offset`.
#[must_use]
pub fn has(state: &State, replica: Id, offset: u8) -> bool {
    offset < state.replica(replica).end()
}

/// Returns the state with the leader's high watermark raised by one.
pub(super) fn incremented(state: &State, leader: Id) -> State {
    let replica = state.replica(leader);
    state.with_replica(leader, replica.with_high_watermark(replica.high_watermark() + 1))
}

/// `BecomeLeader`: the replica named in the `LeaderAndIsr` request of `epoch` applies it, if that epoch is higher than
/// its own. Its high watermark does not change.
pub(super) fn become_leader(state: &State, epoch: u8) -> Option<State> {
    let request = state.request(epoch)?;
    let leader = request.leader?;
    state.replica(leader).is_before(epoch).then(|| state.with_replica(leader, state.replica(leader).believing(request)))
}

/// `QuorumUpdateLeaderAndIsr`: the leader changes its own ISR and the quorum's atomically.
///
/// Only the current leader in the current epoch may do so. This stops a replaced leader from shrinking the ISR to
/// commit records alone.
pub(super) fn quorum_update(state: &State, leader: Id, isr: Ids) -> Option<State> {
    let replica = state.replica(leader);
    let is_true_leader = state.quorum_leader() == Some(leader)
        && presumes_leadership(state, leader)
        && replica.epoch() == state.quorum_epoch();
    is_true_leader.then(|| state.with_quorum_isr(isr).with_replica(leader, replica.with_isr(isr)))
}

/// `IsFollowerCaughtUp` before KIP-320: true if the follower's log reaches `end`. It does not compare the records.
fn is_caught_up(state: &State, leader: Id, follower: Id, end: u8) -> bool {
    let reached = |last| has(state, leader, last) && has(state, follower, last);
    is_following(state, follower, leader) && end.checked_sub(1).is_none_or(reached)
}

/// `LeaderShrinkIsr` before KIP-320: removes a follower that has not reached the leader's log end offset, so that it
/// cannot hold back the high watermark.
pub(super) fn leader_shrink_isr(state: &State, leader: Id, follower: Id) -> Option<State> {
    let isr = state.replica(leader).isr();
    let lags = !is_caught_up(state, leader, follower, state.replica(leader).end());
    let guard = isr.contains(follower) && follower != leader && lags;
    if guard { quorum_update(state, leader, isr.without(follower)) } else { None }
}

/// `LeaderExpandIsr` before KIP-320: adds a follower that has reached the leader's high watermark.
///
/// This is unsafe after an election. The new leader's high watermark can be behind, so the follower may lack committed
/// records.
pub(super) fn leader_expand_isr(state: &State, leader: Id, follower: Id) -> Option<State> {
    let isr = state.replica(leader).isr();
    let guard =
        !isr.contains(follower) && is_caught_up(state, leader, follower, state.replica(leader).high_watermark());
    if guard { quorum_update(state, leader, isr.with(follower)) } else { None }
}

/// Returns the `LeaderAndIsr` request of `epoch` and its leader, if that request makes `replica` a follower.
///
/// The request must name another replica as the leader, and its epoch must be higher than the replica's.
pub(super) fn followed(state: &State, epoch: u8, replica: Id) -> Option<(Request, Id)> {
    let request = state.request(epoch)?;
    let leader = request.leader.filter(|leader| *leader != replica)?;
    state.replica(replica).is_before(epoch).then_some((request, leader))
}

/// `BecomeFollowerAndTruncateTo`: applies a request that [`followed`] returned, and truncates the log to `truncation`.
///
/// As in the TLA+ module, the step is disabled if `truncation` is beyond the log end offset.
pub(super) fn become_follower(state: &State, request: Request, replica: Id, truncation: u8) -> Option<State> {
    let log = state.replica(replica);
    (truncation <= log.end()).then(|| {
        let high_watermark = truncation.min(log.high_watermark());
        let log = log.truncated(truncation).with_high_watermark(high_watermark);
        state.with_replica(replica, log.believing(request))
    })
}
