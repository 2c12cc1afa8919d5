//! A *draft* collects the records that a request produces, and applies them to a copy of the group before they are
//! written.
//!
//! Dropping a draft changes nothing, so a request can fail at any point (`rejection-changes-nothing`). All records of a
//! draft form one atomic batch (docs/protocols/fencing.md 2.4).

use std::borrow::Cow;
use std::collections::BTreeSet;

use crate::coordinator::config::{Config, ScriptedTarget};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::{ConsumerGroup, Member};
use crate::coordinator::names::{Epoch, GroupId, MemberId, TopicPartition};
use crate::coordinator::reconciliation::CurrentAssignment;
use crate::coordinator::records::{
    ConsumerGroupMemberMetadataValue, ConsumerGroupMetadataValue, ConsumerGroupTargetAssignmentMetadataValue,
    MemberKey, Record, RegularExpressionKey,
};
use crate::coordinator::replay::{group_key, target_value};
use crate::coordinator::rules::Rules;
use crate::coordinator::timers::TimerKind;
use crate::coordinator::topics::Topics;

/// The read-only inputs of a request handler, apart from the group itself.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) rules: &'a Rules,
    pub(crate) config: &'a Config,
    pub(crate) topics: &'a Topics,
    /// The target assignment that a test has set in place of the assignor's result, and its version.
    pub(crate) script: Option<(&'a ScriptedTarget, u64)>,
    /// True if topics or test-supplied target assignments may have changed since the group last checked its metadata
    /// hash.
    pub(crate) refresh: bool,
    /// The current time for the assignment interval. It can run ahead of the timers' clock.
    pub(crate) assignor_now_ms: i64,
}

/// A change to a member's timers that takes effect only if the request is accepted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum TimerAction {
    /// Starts or restarts the timer.
    Arm { member_id: MemberId, kind: TimerKind, delay_ms: i64, epoch: Option<Epoch> },
    /// Starts the timer unless it is already running.
    ArmIfIdle { member_id: MemberId, kind: TimerKind, delay_ms: i64 },
    /// Stops the timer.
    Cancel { member_id: MemberId, kind: TimerKind },
    /// Stops all of the member's timers.
    CancelAll { member_id: MemberId },
}

/// Unwritten records and timer changes, and the group with those records applied.
pub(crate) struct Draft<'a> {
    rules: &'a Rules,
    group: Cow<'a, ConsumerGroup>,
    pub(crate) records: Vec<Record>,
    pub(crate) timers: Vec<TimerAction>,
    /// For each member, the new epoch of its last revocation. Only `CommitCheck::RevocationEpoch` uses these.
    pub(crate) revocation_epochs: Vec<(MemberId, Epoch)>,
}

/// The records and timer changes of an accepted request, ready to be written.
pub(crate) struct Accepted {
    /// The group after the records, or `None` if there are no records.
    pub(crate) group: Option<ConsumerGroup>,
    pub(crate) records: Vec<Record>,
    pub(crate) timers: Vec<TimerAction>,
    pub(crate) revocation_epochs: Vec<(MemberId, Epoch)>,
}

impl<'a> Draft<'a> {
    /// Starts an empty set of unwritten changes to an existing group.
    pub(crate) fn of(rules: &'a Rules, group: &'a ConsumerGroup) -> Self {
        Self::over(rules, Cow::Borrowed(group))
    }

    /// Starts a set of unwritten changes that creates a group.
    pub(crate) fn new_group(rules: &'a Rules, group_id: GroupId) -> Self {
        Self::over(rules, Cow::Owned(ConsumerGroup::new(group_id, rules.first_group_epoch)))
    }

    fn over(rules: &'a Rules, group: Cow<'a, ConsumerGroup>) -> Self {
        let (records, timers, revocation_epochs) = (Vec::new(), Vec::new(), Vec::new());
        Self { rules, group, records, timers, revocation_epochs }
    }

    /// Returns the group as it will be once the collected records are written.
    pub(crate) fn group(&self) -> &ConsumerGroup {
        &self.group
    }

    pub(crate) fn member(&self, member_id: &MemberId) -> Option<&Member> {
        self.group.members.get(member_id)
    }

    pub(crate) fn accept(self) -> Accepted {
        let group = (!self.records.is_empty()).then_some(self.group).map(Cow::into_owned);
        let Self { records, timers, revocation_epochs, .. } = self;
        Accepted { group, records, timers, revocation_epochs }
    }

    /// Adds a record in the record format that the rules select. A record that cannot be replayed is a coordinator bug,
    /// and gives `UNKNOWN_SERVER_ERROR`.
    fn push(&mut self, record: Record) -> Result<(), ErrorCode> {
        let record = record.known_to(self.rules.record_format);
        self.group.to_mut().replay(self.rules, &record).map_err(|_| ErrorCode::UnknownServerError)?;
        self.records.push(record);
        Ok(())
    }

    fn member_key(&self, member_id: &MemberId) -> MemberKey {
        MemberKey { group_id: group_key(&self.group.group_id), member_id: member_id.as_str().to_owned() }
    }

    pub(crate) fn member_metadata(
        &mut self,
        member_id: &MemberId,
        value: ConsumerGroupMemberMetadataValue,
    ) -> Result<(), ErrorCode> {
        let key = self.member_key(member_id);
        self.push(Record::ConsumerGroupMemberMetadata { key, value: Some(value) })
    }

    pub(crate) fn current_assignment(
        &mut self,
        member_id: &MemberId,
        current: &CurrentAssignment,
    ) -> Result<(), ErrorCode> {
        let key = self.member_key(member_id);
        self.push(Record::ConsumerGroupCurrentMemberAssignment { key, value: Some(current.to_value()) })
    }

    pub(crate) fn target_member(
        &mut self,
        member_id: &MemberId,
        target: &BTreeSet<TopicPartition>,
    ) -> Result<(), ErrorCode> {
        let key = self.member_key(member_id);
        self.push(Record::ConsumerGroupTargetAssignmentMember { key, value: Some(target_value(target)) })
    }

    pub(crate) fn target_metadata(&mut self, epoch: Epoch, timestamp_ms: i64) -> Result<(), ErrorCode> {
        let group_id = group_key(&self.group.group_id);
        let value = ConsumerGroupTargetAssignmentMetadataValue {
            assignment_epoch: epoch.0,
            assignment_timestamp_ms: timestamp_ms,
        };
        self.push(Record::ConsumerGroupTargetAssignmentMetadata { group_id, value: Some(value) })
    }

    pub(crate) fn group_metadata(&mut self, epoch: Epoch, metadata_hash: i64) -> Result<(), ErrorCode> {
        let group_id = group_key(&self.group.group_id);
        let value = ConsumerGroupMetadataValue { epoch: epoch.0, metadata_hash };
        self.push(Record::ConsumerGroupMetadata { group_id, value: Some(value) })
    }

    pub(crate) fn regular_expression(&mut self, regex: &str, topics: Option<Vec<String>>) -> Result<(), ErrorCode> {
        let key =
            RegularExpressionKey { group_id: group_key(&self.group.group_id), regular_expression: regex.to_owned() };
        let value = topics.map(|topics| crate::coordinator::records::ConsumerGroupRegularExpressionValue {
            topics,
            version: 0,
            timestamp_ms: 0,
        });
        self.push(Record::ConsumerGroupRegularExpression { key, value })
    }

    /// Adds a member's three tombstones in the order that replay requires: current assignment, target assignment,
    /// metadata.
    pub(crate) fn remove_member(&mut self, member_id: &MemberId) -> Result<(), ErrorCode> {
        let key = self.member_key(member_id);
        self.push(Record::ConsumerGroupCurrentMemberAssignment { key: key.clone(), value: None })?;
        self.push(Record::ConsumerGroupTargetAssignmentMember { key: key.clone(), value: None })?;
        self.push(Record::ConsumerGroupMemberMetadata { key, value: None })
    }

    /// Adds the tombstones that delete an empty group.
    pub(crate) fn remove_group(&mut self) -> Result<(), ErrorCode> {
        let group_id = group_key(&self.group.group_id);
        self.push(Record::ConsumerGroupTargetAssignmentMetadata { group_id: group_id.clone(), value: None })?;
        let regexes: Vec<String> = self.group.regexes.keys().cloned().collect();
        for regex in regexes {
            self.regular_expression(&regex, None)?;
        }
        self.push(Record::ConsumerGroupMetadata { group_id, value: None })
    }
}
