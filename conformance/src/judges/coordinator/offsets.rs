//! The promise `stored`: the values that commits carry, their transactions, and the fetches that read them back.
//!
//! A history names none of these. They follow from the number of the last commit, so every play of a history has the
//! same ones.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::fencing::{Fetch, Offset, Operation};
use fencepost_fixtures::names::Epoch;
use serde_json::json;

use super::STORED;
use super::commits::Sent;
use super::group::{Group, Stop, required};
use super::history::{Name, Partition};
use crate::targets::Feature;

const PRODUCERS: [&str; 3] = ["p", "q", "r"];
/// The numbers of steps for which a transaction stays open.
const LIFETIMES: [usize; 6] = [0, 1, 1, 1, 3, 8];
/// A broker may refuse an epoch that its partition has not reached, so it gets only the first two.
const LEADER_EPOCHS: [i32; 6] = [-1, 0, 1, 300, 70_000, i32::MAX];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Inputs {
    /// The offset is the commit's number, one producer ends each transaction at once, and no member fetches. Histories
    /// that an earlier release has saved can depend on that.
    Constant,
    Varied,
}

/// The choices that follow from a commit's number, each independently of the others.
#[derive(Clone, Copy)]
enum Choice {
    LeaderEpoch,
    Producer,
    Abort,
    Lifetime,
    Sender,
    Partitions,
    Stable,
}

/// For each partition, the number of a commit and its value.
type Writes = BTreeMap<Partition, (i64, Offset)>;

/// A producer, and what its current transaction is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Producer {
    pub(super) name: &'static str,
    member: Name,
    aborts: bool,
}

struct Transaction {
    producer: Producer,
    staged: Writes,
    /// The value of [`Offsets::step`] at which its marker is due.
    ends_at: usize,
}

pub(super) struct Offsets {
    inputs: Inputs,
    stored: Writes,
    /// The transactions with a staged offset, by their producer's name.
    open: BTreeMap<&'static str, Transaction>,
    /// The producers whose last commit was refused and that have sent no marker since.
    refused: BTreeSet<&'static str>,
    step: usize,
}

impl Offsets {
    pub(super) fn new(inputs: Inputs) -> Self {
        Self { inputs, stored: Writes::new(), open: BTreeMap::new(), refused: BTreeSet::new(), step: 0 }
    }

    /// True if the write is later than the partition's stored one.
    fn is_newer(&self, partition: Partition, number: i64) -> bool {
        self.stored.get(&partition).is_none_or(|(stored, _)| *stored < number)
    }

    /// True if a marker could still change the partition's offset.
    pub(super) fn is_unstable(&self, partition: Partition) -> bool {
        let mut staged = self.open.values().filter_map(|it| it.staged.get(&partition));
        staged.any(|(number, _)| self.is_newer(partition, *number))
    }
}

impl Group<'_> {
    /// A number below `limit`. Commits come in regular groups, so their numbers are scrambled first.
    fn choose(&self, choice: Choice, limit: usize) -> usize {
        const GOLDEN_RATIO: u64 = 0x9e37_79b9_7f4a_7c15;
        let mixed = (self.commits.number.cast_unsigned() << 3 | choice as u64).wrapping_mul(GOLDEN_RATIO);
        usize::from((mixed ^ (mixed >> 32)).wrapping_mul(GOLDEN_RATIO).to_be_bytes()[0]) % limit
    }

    /// What the current commit carries for this partition. `chosen` is the offset that the history names.
    pub(super) fn value(&self, partition: Partition, chosen: Option<i64>) -> Offset {
        if self.offsets.inputs == Inputs::Constant {
            return Offset::plain(chosen.unwrap_or(self.commits.number));
        }
        let index = self.partitions.partition_point(|other| *other < partition);
        let epochs = match self.live {
            _ if !self.features.contains(&Feature::LeaderEpochs) => &LEADER_EPOCHS[..1],
            Some(_) => &LEADER_EPOCHS[..2],
            None => &LEADER_EPOCHS,
        };
        let leader_epoch = epochs[(self.choose(Choice::LeaderEpoch, epochs.len()) + index) % epochs.len()];
        let own = self.commits.number.saturating_add_unsigned(index as u64);
        Offset { leader_epoch, ..Offset::plain(chosen.unwrap_or(own)) }
    }

    /// A transaction has the commits of one member. If every producer is busy otherwise, one ends its transaction first.
    pub(super) fn choose_producer(&mut self, member: Name, aborts: bool) -> Result<Producer, Stop> {
        if self.offsets.inputs == Inputs::Constant {
            return Ok(Producer { name: PRODUCERS[0], member, aborts });
        }
        let aborts = aborts || self.choose(Choice::Abort, 5) == 0;
        let mut all = PRODUCERS.map(|name| Producer { name, member, aborts });
        all.rotate_left(self.choose(Choice::Producer, PRODUCERS.len()));
        let is_free = |it: &Producer| self.offsets.open.get(it.name).is_none_or(|open| open.producer == *it);
        all.into_iter().find(is_free).map_or_else(|| self.end_transaction(all[0].name).map(|()| all[0]), Ok)
    }

    /// Notes the values that the coordinator has accepted of the current commit. `is_whole` is false after a refusal.
    pub(super) fn note_accepted(
        &mut self,
        values: BTreeMap<Partition, Offset>,
        producer: Option<Producer>,
        is_whole: bool,
    ) -> Result<(), Stop> {
        let number = self.commits.number;
        let writes: Writes = values.into_iter().map(|(partition, value)| (partition, (number, value))).collect();
        let Some(producer) = producer else {
            self.offsets.stored.extend(writes);
            return Ok(());
        };
        if writes.is_empty() && !self.offsets.open.contains_key(producer.name) {
            self.offsets.refused.insert(producer.name);
            return Ok(());
        }
        let lifetime = match self.offsets.inputs {
            Inputs::Constant => 0,
            Inputs::Varied => LIFETIMES[self.choose(Choice::Lifetime, LIFETIMES.len())],
        };
        let new = Transaction { producer, staged: Writes::new(), ends_at: self.offsets.step + lifetime };
        let open = self.offsets.open.entry(producer.name).or_insert(new);
        open.staged.extend(writes);
        // A producer aborts its transaction after any refusal.
        open.producer.aborts |= !is_whole;
        if !is_whole || open.ends_at <= self.offsets.step { self.end_transaction(producer.name) } else { Ok(()) }
    }

    /// Call this after each step, and before its delayed commits, which would cover a staged offset that it has lost.
    pub(super) fn pass_step(&mut self) -> Result<(), Stop> {
        self.offsets.step += 1;
        self.end_transactions(self.offsets.step)
    }

    /// Sends the markers that are due by this step.
    pub(super) fn end_transactions(&mut self, step: usize) -> Result<(), Stop> {
        while let Some(due) = self.offsets.open.values().find(|it| it.ends_at <= step) {
            self.end_transaction(due.producer.name)?;
            self.check_offsets()?;
        }
        Ok(())
    }

    fn end_transaction(&mut self, name: &'static str) -> Result<(), Stop> {
        let Transaction { producer, mut staged, .. } = self.offsets.open.remove(name).expect("the transaction is open");
        let result = if producer.aborts { "abort" } else { "commit" };
        if !self.cause("end_transaction", STORED, &json!({ "producer": name, "result": result }))? {
            return Err(Stop::Over);
        }
        self.offsets.refused.remove(name);
        staged.retain(|partition, (number, _)| !producer.aborts && self.offsets.is_newer(*partition, *number));
        self.offsets.stored.extend(staged);
        Ok(())
    }

    /// Fetches all partitions as an administrator does, and then some as a member does.
    pub(super) fn check_offsets(&mut self) -> Result<(), Stop> {
        if self.commits.number == 0 || matches!(self.commits.sent, Sent::Only { fetches: false, .. }) {
            return Ok(());
        }
        let all = self.partitions.clone();
        self.fetch(None, &all, false)?;
        if self.offsets.inputs == Inputs::Constant {
            return Ok(());
        }
        if !self.offsets.open.is_empty() {
            self.fetch(None, &all, true)?;
        }
        // A coordinator may refuse a fetch unless it has the current member epoch.
        let members = self.members.iter().filter(|(_, it)| it.has_joined() && it.known.is_member);
        let senders: Vec<_> = members.filter(|(_, it)| it.client.lost == 0).map(|(name, _)| *name).collect();
        let sender = senders.get(self.choose(Choice::Sender, senders.len().max(1))).copied();
        let owned: Vec<_> = sender.iter().flat_map(|name| self.members[name].client.owned.keys().copied()).collect();
        let index = self.commits.number.cast_unsigned().try_into().unwrap_or(0) % all.len();
        let partitions = match self.choose(Choice::Partitions, 4) {
            0 | 1 if !owned.is_empty() => &owned,
            2 => &all[index..=index],
            _ => &all[index..],
        };
        let is_stable = self.features.contains(&Feature::Transactions) && self.choose(Choice::Stable, 2) == 0;
        self.fetch(sender, partitions, is_stable)
    }

    fn fetch(&mut self, sender: Option<Name>, partitions: &[Partition], is_stable: bool) -> Result<(), Stop> {
        let epoch = Epoch(sender.map_or(-1, |name| self.members[&name].client.epoch));
        let (member, names) = (sender.map(Name::in_requests), partitions.iter().map(|it| it.name()).collect());
        let fetch = Fetch { id: None, member, epoch, partitions: names, require_stable: is_stable };
        let Some(response) = self.request("fetch", Some(STORED), Operation::Fetch(fetch))? else { return Ok(()) };
        if !self.offsets.stored.is_empty() || !self.offsets.open.is_empty() {
            self.count(STORED);
        }
        // While any transaction is open, a coordinator may ask the sender of a stable fetch to try again.
        let may_wait = is_stable && !(self.offsets.open.is_empty() && self.offsets.refused.is_empty());
        let (offsets, refused) = match response {
            Ok(answer) => (required(answer.offsets, "fetch", "offsets")?, answer.refused),
            Err(_) if may_wait => return Ok(()),
            Err(_) => Default::default(),
        };
        let has_epochs = self.offsets.inputs == Inputs::Varied && self.features.contains(&Feature::LeaderEpochs);
        let phrase = |value: Option<&Offset>| match value.filter(|it| it.offset != -1) {
            Some(it) if has_epochs && it.leader_epoch != -1 => {
                format!("offset {} with leader epoch {}", it.offset, it.leader_epoch)
            }
            Some(it) => format!("offset {}", it.offset),
            None => "no offset".to_owned(),
        };
        let whose = sender.map_or("a".to_owned(), |name| format!("member {name}'s"));
        for &partition in partitions {
            let name = partition.name();
            if may_wait && (refused.contains_key(&name) || !offsets.contains_key(&name)) {
                continue;
            }
            let values = [
                offsets.get(&name).and_then(Option::as_ref),
                self.offsets.stored.get(&partition).map(|(_, value)| value),
            ];
            let ignores_transaction = is_stable && self.offsets.is_unstable(partition);
            if values[0] == values[1] && !ignores_transaction {
                continue;
            }
            let [got, expected] = values.map(phrase);
            let harm = match values.map(|value| value.map_or(-1, |it| it.offset)) {
                [-1, _] => "a fetch returns no offset",
                [got, stored] if got < stored => "a fetch returns a lower offset",
                [got, stored] if got > stored => "a fetch returns a higher offset",
                _ => "a fetch returns another leader epoch",
            };
            if ignores_transaction {
                let why = "although an open transaction has a later offset";
                self.breach(
                    STORED,
                    "a stable fetch ignores an open transaction",
                    format!("{whose} stable fetch returns {got} for {name}, {why}"),
                );
            } else if got != expected {
                self.breach(
                    STORED,
                    harm,
                    format!("{whose} fetch returns {got} for {name}, but the commits have left {expected}"),
                );
            }
        }
        Ok(())
    }
}
