//! The random histories of a group: the kinds of step among which the swarm chooses, and their values.

use strum::VariantArray as _;

use super::group::Group;
use super::history::{ChosenOffset, Name, Nothing, Selection, Step, Subscription, Topic, topics};
use crate::judges::History;
use crate::judges::swarm::{Occurs, Random, Swarm};
use crate::targets::Feature;

const HISTORIES_PER_SEED: u8 = 8;
const FEATURE_ODDS: [(Feature, usize); 5] = [
    (Feature::Timers, 2),
    (Feature::Transactions, 2),
    (Feature::LeaderEpochs, 3),
    (Feature::Targets, 5),
    (Feature::TopicsChange, 8),
];
/// The partitions of `t`, `u` and `v`. With one partition, its loser keeps nothing, and so has no reason to report again.
/// The others have several topics with the same numbers, and a number with two digits.
const LAYOUTS: [[u8; 3]; 12] = [
    [1, 0, 0],
    [1, 0, 0],
    [2, 0, 0],
    [1, 1, 0],
    [1, 1, 0],
    [2, 1, 0],
    [2, 1, 0],
    [3, 1, 0],
    [3, 3, 0],
    [2, 2, 2],
    [2, 2, 2],
    [11, 1, 0],
];
/// The largest is the last integer that a driver in JavaScript can read.
const OFFSETS: [u64; 8] = [0, 0, 0, 1, 2, 1 << 31, (1 << 32) + 1, (1 << 53) - 1];
/// Each partition multiplies the late commits.
const PARTITIONS_LIMIT: usize = 8;

#[derive(Clone, Copy)]
enum Kind {
    Heartbeat,
    Reconcile,
    Join,
    FullHeartbeat,
    TimeOut,
    Release,
    Subscribe,
    Unsubscribe,
    Leave,
    Commit,
    CommitOffset,
    AdminCommit,
    DeliverCommits,
    LateHeartbeat,
    LateReport,
    FailOver,
    Settle,
    Expire,
    TxnCommit,
    Target,
    AddPartition,
    SubscribeAll,
}

const KINDS: [(Kind, Occurs); 22] = [
    (Kind::Heartbeat, Occurs::Always),
    (Kind::Reconcile, Occurs::Always),
    (Kind::Join, Occurs::Sometimes),
    (Kind::FullHeartbeat, Occurs::Sometimes),
    (Kind::TimeOut, Occurs::Sometimes),
    (Kind::Release, Occurs::Always),
    (Kind::Subscribe, Occurs::Sometimes),
    (Kind::Unsubscribe, Occurs::Sometimes),
    (Kind::Leave, Occurs::Sometimes),
    (Kind::Commit, Occurs::Sometimes),
    (Kind::CommitOffset, Occurs::Sometimes),
    (Kind::AdminCommit, Occurs::Sometimes),
    (Kind::DeliverCommits, Occurs::Sometimes),
    (Kind::LateHeartbeat, Occurs::Sometimes),
    (Kind::LateReport, Occurs::Sometimes),
    (Kind::FailOver, Occurs::Sometimes),
    (Kind::Settle, Occurs::Sometimes),
    (Kind::Expire, Occurs::With(Feature::Timers)),
    (Kind::TxnCommit, Occurs::With(Feature::Transactions)),
    (Kind::Target, Occurs::With(Feature::Targets)),
    (Kind::AddPartition, Occurs::With(Feature::TopicsChange)),
    (Kind::SubscribeAll, Occurs::With(Feature::TopicsChange)),
];

pub(super) fn histories(seed: u64) -> impl Iterator<Item = History<Step>> {
    (0..HISTORIES_PER_SEED).map(move |index| {
        let mut random = Random::new(seed, index);
        let features = random.features(index, &FEATURE_ODDS);
        let mut first = vec![Step::Topics(topics(random.pick(&LAYOUTS)))];
        // Late commits cost most of the requests, and can refresh what a coordinator would otherwise get wrong.
        if !random.one_in(3) {
            first.push(Step::HoldCommits(Nothing {}));
        }
        History::of_swarm(features, first, random)
    })
}

/// Chooses the steps of one history.
pub(super) struct Draw {
    swarm: Swarm<Kind>,
    members: &'static [Name],
}

impl Draw {
    /// `None` for a history that has all its steps.
    pub(super) fn of(history: &mut History<Step>) -> Option<Self> {
        let mut random = history.take_random()?;
        let members = &Name::VARIANTS[..random.pick(&[2, 2, 3])];
        Some(Self { swarm: Swarm::new(random, &KINDS, &history.features), members })
    }

    pub(super) fn step(&mut self, group: &Group<'_>) -> Option<Step> {
        self.swarm.choose(|kind, random| {
            let proposals: Vec<_> =
                self.members.iter().filter_map(|name| propose(kind, *name, group, random)).collect();
            random.pick_any(proposals.into_iter().filter(|step| group.obstacle(step).is_none()))
        })
    }
}

/// A step of this kind for the member, unless it would only repeat what another kind does.
fn propose(kind: Kind, member: Name, group: &Group<'_>, random: &mut Random) -> Option<Step> {
    let state = &group.members[&member];
    let selection = Selection { member, skip: random.pick(&[0, 0, 1, 2]) };
    Some(match kind {
        Kind::Join | Kind::FullHeartbeat | Kind::Unsubscribe if !state.has_joined() => return None,
        Kind::FailOver if group.grants.is_empty() => return None,
        Kind::AddPartition if group.partitions.len() >= PARTITIONS_LIMIT => return None,
        Kind::Heartbeat => Step::Heartbeat(member),
        Kind::Reconcile => Step::Reconcile(member),
        Kind::Join => Step::Join(member),
        Kind::FullHeartbeat => Step::FullHeartbeat(member),
        Kind::TimeOut => Step::TimeOut(member),
        Kind::Release if state.revoked().len() < 2 => return None,
        Kind::Release => Step::Release(selection),
        Kind::Subscribe => {
            let topics = group.topics.iter().copied().filter(|_| !random.one_in(3)).collect();
            if topics == state.topics {
                return None;
            }
            Step::Subscribe(Subscription { member, topics })
        }
        Kind::Unsubscribe if state.topics.is_empty() => return None,
        Kind::Unsubscribe => Step::Unsubscribe(member),
        Kind::Leave => Step::Leave(member),
        Kind::Commit => Step::Commit(member),
        Kind::CommitOffset => Step::CommitOffset(ChosenOffset { member, offset: random.pick(&OFFSETS) }),
        Kind::AdminCommit => Step::AdminCommit(Nothing {}),
        Kind::DeliverCommits => Step::DeliverCommits(Nothing {}),
        Kind::LateHeartbeat => Step::LateHeartbeat(selection),
        Kind::LateReport => Step::LateReport(member),
        Kind::FailOver => Step::FailOver(Nothing {}),
        Kind::Settle => Step::Settle(Nothing {}),
        Kind::Expire => Step::Expire(member),
        Kind::TxnCommit => Step::TxnCommit(member),
        Kind::Target => {
            Step::Target((0..random.pick(&[1, 1, 3])).map(|_| (random.pick(&group.partitions), member)).collect())
        }
        Kind::AddPartition => Step::AddPartition(random.pick_any(group.topics.union(&state.topics).copied())?),
        Kind::SubscribeAll if state.topics.len() == Topic::VARIANTS.len() => return None,
        Kind::SubscribeAll => Step::SubscribeAll(member),
    })
}
