//! What the promises of each kind of implementation cover, and what they do not. The report and
//! docs/reference/promises.md both take that from here.

use fencepost_fixtures::Protocol;

use super::promises::Judged;
use super::situations::{self as it, AFTER_FAIL_OVER, IN_TRANSACTION};
use crate::replay::situations as log;

pub struct Scope {
    protocol: Protocol,
    /// It completes "the promises of ...".
    subject: &'static str,
    /// What a legal client, an operator and a crash can do. The judges play each, and count it.
    pub situations: &'static [&'static str],
    /// It completes "the promises do not judge ...".
    pub not_judged: &'static str,
}

/// In the order of the manual.
pub const SCOPES: [Scope; 3] = [
    Scope {
        protocol: Protocol::Fencing,
        subject: "a coordinator",
        situations: &[
            it::REJOINED,
            it::LEFT,
            it::EXPIRY,
            it::SUBSCRIBED,
            it::UNSUBSCRIBED,
            it::RELEASED_IN_PART,
            it::RESPONSE_LOST,
            it::HEARTBEAT_REPEATED,
            it::OLDER_OWNER_ACCEPTED,
            it::OLDER_ZOMBIE_REFUSED,
            IN_TRANSACTION[0],
            IN_TRANSACTION[1],
            it::UNISSUED_EPOCH,
            it::NO_EPOCH,
            it::EMPTY_GROUP_COMMIT,
            it::PARTITION_ADDED,
            it::FAIL_OVER,
            it::FAIL_OVER_OF_EMPTY_GROUP,
            it::FAIL_OVER_IN_REVOCATION,
            it::FAIL_OVER_IN_TRANSACTION,
            AFTER_FAIL_OVER[0],
            AFTER_FAIL_OVER[1],
        ],
        not_judged: "static and classic members, patterns, deleted topics, rebalance timeouts, delayed heartbeats with \
                     the current epoch or a subscription, fetches with a stale epoch, which partitions of a stable \
                     fetch wait for a transaction, error codes and balance",
    },
    Scope {
        protocol: Protocol::Replication,
        subject: "a replica",
        situations: &[
            it::UNCOMMITTED_KEPT,
            it::UNKNOWN_EPOCH,
            it::DELAYED,
            it::REPEATED,
            it::STALE_AT_LEADER,
            it::STALE_AT_FOLLOWER,
            it::ISR_SHRUNK,
            it::ISR_EXPANDED,
            it::JOINED_BEHIND,
            it::LATE_RESPONSE,
            it::RESTARTED,
            it::POWER_LOSS,
        ],
        not_judged: "a minimum ISR above 1, compaction, a log start above 0, a leader's own changes of the ISR, an old high watermark that a \
                     crash restores after an unclean election, responses to producers, and a crash in the middle of an \
                     operation",
    },
    Scope {
        protocol: Protocol::Compaction,
        subject: "a log",
        situations: &[
            log::RETRY,
            log::ABORT,
            log::OPEN_TRANSACTION,
            log::MARKER_KEPT,
            log::SETTING_CHANGED,
            log::RECORDS_DELETED,
            log::TRUNCATION,
            log::RESTART,
            log::RECORDS_LOST,
            log::RESTART_IN_EVERY_RETENTION,
        ],
        not_judged: "files, the dirty ratio, segment retention, followers, how soon a record with a future timestamp \
                     goes, and a crash in the middle of a cleaning",
    },
];

impl Scope {
    /// The scopes of the protocols in which a run has played random histories.
    pub(crate) fn of(judged: &[Judged]) -> impl Iterator<Item = &'static Self> {
        SCOPES.iter().filter(|scope| scope.results(judged).next().is_some())
    }

    /// A comparison with a Kafka release has only optional promises, and another scope.
    fn results<'a>(&self, judged: &'a [Judged]) -> impl Iterator<Item = &'a Judged> {
        let has_promises = |it: &Judged| it.promises.iter().any(|result| !result.promise.is_optional);
        judged.iter().filter(move |it| it.protocol == self.protocol && it.file.is_none() && has_promises(it))
    }

    pub(crate) fn describe_limits(&self) -> String {
        format!("The promises of {} do not judge {}.", self.subject, self.not_judged)
    }

    /// One line for each situation, with the number of times that it has occurred.
    pub(crate) fn count_situations(&self, judged: &[Judged]) -> Vec<String> {
        let count = |name| self.results(judged).filter_map(|it| it.situations.get(name)).sum::<u64>();
        self.situations.iter().map(|name| format!("{:>8}  {name}", count(name))).collect()
    }
}
