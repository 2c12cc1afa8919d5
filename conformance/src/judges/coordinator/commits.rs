//! The promises about commits: `former-owner-refused` and `owner-accepted`.
//!
//! A commit can be delayed for any time, and the window of a bug is often a single step. But a commit changes no
//! membership. So every commit that a member could have sent is delivered again whenever its situation has changed.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::fencing::{self, Operation, TxnCommit};
use fencepost_fixtures::names::Epoch;

use super::group::{Group, Stop, required};
use super::history::{Name, Partition, Partitions};
use super::{
    AFTER_FAIL_OVER, FORMER_OWNER_REFUSED, IN_TRANSACTION, KIP_1251, OLDER_OWNER_ACCEPTED, OLDER_OWNER_REFUSED,
    OLDER_ZOMBIE_REFUSED, OWNER_ACCEPTED,
};

const TXN_COMMIT: &str = "txn_commit";

/// The commits that a play sends.
pub(super) enum Sent {
    All,
    /// Only these, to show a breach briefly.
    Only {
        numbers: Vec<i64>,
        fetches: bool,
    },
}

/// A commit of partitions that the member owned while it had this epoch.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Commit {
    pub(super) member: Name,
    pub(super) epoch: i32,
    /// Each partition with its grant.
    pub(super) partitions: BTreeMap<Partition, usize>,
}

/// What the response to a commit can plausibly depend on.
#[derive(PartialEq, Eq)]
pub(super) struct Situation {
    /// The commit's partitions that another member has received since.
    taken: Partitions,
    /// The sender's epoch and assignment, if it is a member.
    sender: Option<(i32, Partitions)>,
    /// For a commit with the sender's newest epoch, true if another member has a higher one.
    is_behind: bool,
    is_transactional: bool,
    fail_overs: usize,
}

pub(super) struct Commits {
    pub(super) sent: Sent,
    /// The number of the last commit, from which `offsets` derives its values.
    pub(super) number: i64,
    /// Each commit that could be in flight, with the situation in which it was last delivered.
    pub(super) in_flight: BTreeMap<Commit, Option<Situation>>,
    /// True if those commits arrive only when the history says so, and at its end.
    pub(super) are_held: bool,
    /// The members that commit in transactions.
    transactional: BTreeSet<Name>,
    /// The operations with which an owner has succeeded. Until then, a refusal proves nothing.
    working: BTreeSet<&'static str>,
}

impl Commits {
    pub(super) fn new(sent: Sent) -> Self {
        Self {
            sent,
            number: 0,
            in_flight: BTreeMap::new(),
            are_held: false,
            transactional: BTreeSet::new(),
            working: BTreeSet::new(),
        }
    }

    pub(super) fn is_transactional(&self, member: Name) -> bool {
        self.transactional.contains(&member)
    }

    /// Numbers the next commit. Returns `None` if this play leaves it out.
    pub(super) fn next_number(&mut self) -> Option<i64> {
        self.number += 1;
        match &self.sent {
            Sent::Only { numbers, .. } if !numbers.contains(&self.number) => None,
            _ => Some(self.number),
        }
    }
}

impl Group<'_> {
    /// The commit's partitions that another member has received since.
    pub(super) fn taken(&self, commit: &Commit) -> Partitions {
        let is_taken = |(partition, grant): &(&Partition, &usize)| {
            self.grants[**grant..].iter().any(|(granted, owner)| granted == *partition && *owner != commit.member)
        };
        commit.partitions.iter().filter(is_taken).map(|(partition, _)| *partition).collect()
    }

    /// `None` if either response is right: the sender has lost a partition, and no other member has received it yet.
    /// The same holds while a partition has two owners, which is a breach of its own.
    fn situation(&self, commit: &Commit) -> Option<Situation> {
        let (member, taken) = (&self.members[&commit.member], self.taken(commit));
        let (known, owned) = (&member.known, &member.client.owned);
        let is_owner = known.is_member && commit.partitions.iter().all(|(it, grant)| owned.get(it) == Some(grant));
        (is_owner == taken.is_empty()).then(|| Situation {
            taken,
            sender: known.is_member.then(|| (known.epoch, known.assigned.clone())),
            is_behind: commit.epoch == known.epoch && self.members.values().any(|it| it.known.epoch > known.epoch),
            is_transactional: self.commits.transactional.contains(&commit.member),
            fail_overs: self.fail_overs,
        })
    }

    /// Notes the commits that the members could send now, and delivers those that are due unless they are held.
    pub(super) fn end_step(&mut self) -> Result<(), Stop> {
        self.pass_step()?;
        for (&member, state) in self.members.iter().filter(|(_, it)| !it.client.owned.is_empty()) {
            let whole = Commit { member, epoch: state.client.epoch, partitions: state.client.owned.clone() };
            if self.commits.in_flight.contains_key(&whole) {
                continue;
            }
            for (&partition, &grant) in &whole.partitions {
                self.commits.in_flight.entry(Commit { partitions: [(partition, grant)].into(), ..whole }).or_default();
            }
            self.commits.in_flight.insert(whole, None);
        }
        if self.commits.are_held { Ok(()) } else { self.deliver_commits() }
    }

    /// Delivers each commit whose situation has changed since it last arrived.
    pub(super) fn deliver_commits(&mut self) -> Result<(), Stop> {
        let is_due = |(commit, last): (&Commit, &Option<Situation>)| {
            self.situation(commit).filter(|now| last.as_ref() != Some(now)).map(|now| (commit.clone(), now))
        };
        let mut due: Vec<_> = self.commits.in_flight.iter().filter_map(is_due).collect();
        // An owner's offset would cover one that a refused commit has stored.
        due.sort_by_key(|(commit, now)| (!now.taken.is_empty(), commit.partitions.len()));
        let before = self.exchanges.len();
        for (commit, now) in due {
            self.deliver(&commit, None, false)?;
            self.commits.in_flight.insert(commit, Some(now));
        }
        if self.exchanges.len() > before { self.check_offsets() } else { Ok(()) }
    }

    /// Commits what the member owns, and selects the request for its later commits. This one transaction is aborted.
    pub(super) fn commit_owned(&mut self, member: Name, is_transactional: bool) -> Result<(), Stop> {
        self.commits.transactional.remove(&member);
        self.commits.transactional.extend(is_transactional.then_some(member));
        self.commit_all(member, None, is_transactional)
    }

    /// Commits what the member owns, with this offset.
    pub(super) fn commit_offset(&mut self, member: Name, offset: i64) -> Result<(), Stop> {
        self.commit_all(member, Some(offset), false)
    }

    fn commit_of(&self, member: Name) -> Commit {
        let client = &self.members[&member].client;
        Commit { member, epoch: client.epoch, partitions: client.owned.clone() }
    }

    pub(super) fn can_judge_commit_of(&self, member: Name) -> bool {
        self.situation(&self.commit_of(member)).is_some()
    }

    fn commit_all(&mut self, member: Name, offset: Option<i64>, aborts: bool) -> Result<(), Stop> {
        let commit = self.commit_of(member);
        if commit.partitions.is_empty() || self.situation(&commit).is_none() {
            return Ok(());
        }
        self.deliver(&commit, offset, aborts)?;
        self.check_offsets()
    }

    fn deliver(&mut self, commit: &Commit, offset: Option<i64>, aborts: bool) -> Result<(), Stop> {
        let Some(number) = self.commits.next_number() else { return Ok(()) };
        let mut offsets: BTreeMap<_, _> = commit.partitions.keys().map(|&it| (it, self.value(it, offset))).collect();
        let is_transactional = self.commits.transactional.contains(&commit.member);
        let producer = is_transactional.then(|| self.choose_producer(commit.member, aborts)).transpose()?;
        let request = {
            let (member, epoch) = (commit.member.in_requests(), Epoch(commit.epoch));
            let (id, instance, version, late) = (None, None, None, false);
            let offsets = offsets.iter().map(|(it, at)| (it.name(), at.clone())).collect();
            match producer.map(|it| it.name.parse().expect("a valid name")) {
                None => Operation::Commit(fencing::Commit { id, member, epoch, offsets, instance, version }),
                Some(producer) => {
                    Operation::TxnCommit(TxnCommit { id, producer, member, epoch, offsets, instance, version, late })
                }
            }
        };
        let operation = if is_transactional { TXN_COMMIT } else { "commit" };
        let taken = self.taken(commit);
        let promise = if taken.is_empty() { OWNER_ACCEPTED } else { FORMER_OWNER_REFUSED };
        let listed = match self.request(operation, Some(promise), request)? {
            None => {
                self.commits.transactional.remove(&commit.member);
                return Ok(());
            }
            Some(Err(_)) => BTreeSet::new(),
            Some(Ok(answer)) if is_transactional => required(answer.staged, operation, "staged")?,
            Some(Ok(answer)) => required(answer.committed, operation, "committed")?,
        };
        offsets.retain(|partition, _| listed.contains(&partition.name()));
        let is_whole = offsets.len() == commit.partitions.len();
        // A broker may refuse an offset beyond the end of its log.
        if self.live.is_none() || offset.is_none_or(|chosen| chosen <= number) || is_whole {
            self.judge(commit, &taken, operation, &offsets.keys().copied().collect());
        }
        self.note_accepted(offsets, producer, is_whole)
    }

    fn judge(&mut self, commit: &Commit, taken: &Partitions, operation: &'static str, accepted: &Partitions) {
        let name = commit.member;
        let known = &self.members[&name].known;
        let (is_older, works) =
            (known.is_member && commit.epoch < known.epoch, self.commits.working.contains(operation));
        let situation = if taken.is_empty() {
            self.count(OWNER_ACCEPTED);
            if let Some(refused) = commit.partitions.keys().find(|it| !accepted.contains(it)) {
                // Before KIP-1251, Kafka accepts the current epoch, and refuses every older one.
                let bug = (is_older && !self.outcome.played.has(OLDER_OWNER_ACCEPTED)).then_some(KIP_1251);
                let owns = format!("{name} has owned {} ever since it had epoch {}", refused.name(), commit.epoch);
                self.known_breach(
                    OWNER_ACCEPTED,
                    "the commit of an owner is refused",
                    bug,
                    format!("{owns}, but its commit with that epoch is refused"),
                );
                Some(OLDER_OWNER_REFUSED)
            } else {
                self.commits.working.insert(operation);
                Some(OLDER_OWNER_ACCEPTED)
            }
        } else {
            if works {
                self.count(FORMER_OWNER_REFUSED);
                // Kafka would have kept the epoch in which the member gave these up, and would accept the commit.
                let excuses = &self.members[&name].excuses;
                let exposed: Vec<_> = taken.difference(accepted).filter_map(|it| excuses.get(it).copied()).collect();
                for finding in exposed {
                    self.count(finding);
                }
            }
            for &partition in taken.intersection(accepted) {
                self.judge_zombie(commit, partition);
            }
            taken.is_disjoint(accepted).then_some(OLDER_ZOMBIE_REFUSED)
        };
        if let Some(situation) = situation.filter(|_| is_older && works) {
            self.count(situation);
            let index = usize::from(!taken.is_empty());
            if operation == TXN_COMMIT {
                self.count(IN_TRANSACTION[index]);
            }
            if self.fail_overs > 0 {
                self.count(AFTER_FAIL_OVER[index]);
            }
        }
    }
}
