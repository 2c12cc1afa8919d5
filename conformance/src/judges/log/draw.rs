//! The random histories of a log: the kinds of step among which the swarm chooses, and their values.
//!
//! The values lie at the edges of their ranges: keys that are long or nearly equal, more keys than a small map holds,
//! retentions of years, and waits that end just before or after a deadline.

use std::collections::BTreeSet;

use fencepost_fixtures::compaction::CleanupPolicy::{Compact, Delete};
use fencepost_fixtures::compaction::{CleanupPolicy, Isolation, TimestampType, TransactionResult};
use fencepost_fixtures::names::{NAME_LIMIT, ProducerName, RecordName};

use super::history::{Batch, Change, Numbering, RETENTION_MS, Record, Setup, Step};
use crate::judges::History;
use crate::judges::swarm::{Occurs, Random, Swarm};
use crate::replay::replayer::own_cleaner::contract::Contract;
use crate::replay::replayer::own_cleaner::play::Play;
use crate::targets::Feature;

const HISTORIES_PER_SEED: u8 = 10;
const FEATURE_ODDS: [(Feature, usize); 8] = [
    (Feature::Transactions, 2),
    (Feature::Restart, 2),
    (Feature::Followers, 3),
    (Feature::SegmentDeletion, 6),
    (Feature::TimeLookUp, 8),
    (Feature::IsolatedLookUp, 10),
    (Feature::MaxTimestampLookUp, 16),
    (Feature::ProducerExpiration, 16),
];

/// A time in 2027, which does not fit into 32 bits.
const TODAY_MS: u64 = 1_800_000_000_123;
const DAY_MS: u64 = 86_400_000;
/// 20 years end after 2038.
const LONGEST_RETENTION_MS: u64 = 7300 * DAY_MS;
/// 30 days overflow a signed 32-bit number of milliseconds, and 60 days an unsigned one.
const RETENTIONS_MS: [u64; 8] = [0, 1, 100, 1500, DAY_MS, 30 * DAY_MS, 60 * DAY_MS, LONGEST_RETENTION_MS];
/// Kafka refuses a timestamp that is more than an hour ahead.
const FUTURE_MS: i64 = 50_000;
/// A log may round a horizon up by a second.
const ROUNDING_MS: i64 = 1001;
/// The numbers of keys in a wide write.
const WIDTHS: [u16; 6] = [70, 70, 70, 70, 140, 270];
/// It holds three short records, but not two such batches with a marker.
const SEGMENT_BYTES: u32 = 250;
const POLICIES: [&[CleanupPolicy]; 4] = [&[Compact], &[Compact, Delete], &[Delete, Compact], &[Delete]];
const IDEMPOTENT: &str = "i";
const PRODUCERS: [&str; 3] = ["p", "q", IDEMPOTENT];
const ISOLATIONS: [Isolation; 2] = [Isolation::ReadUncommitted, Isolation::ReadCommitted];

#[derive(Clone, Copy)]
enum Kind {
    Append,
    Tidy,
    Wait,
    EndTransaction,
    WithoutKey,
    Roll,
    Replicate,
    Clean,
    Read,
    AlterTime,
    AlterPolicy,
    Transactional,
    Idempotent,
    Retry,
    Misnumbered,
    Restart,
    Crash,
    Lose,
    Truncate,
    DeleteRecords,
    DeleteSegments,
    LookUp,
    IsolatedLookUp,
    MaxTimestamp,
    ExpireProducers,
}

const KINDS: [(Kind, Occurs); 25] = [
    (Kind::Append, Occurs::Always),
    (Kind::Tidy, Occurs::Always),
    (Kind::Wait, Occurs::Always),
    (Kind::EndTransaction, Occurs::Always),
    (Kind::WithoutKey, Occurs::Sometimes),
    (Kind::Roll, Occurs::Sometimes),
    (Kind::Replicate, Occurs::Sometimes),
    (Kind::Clean, Occurs::Sometimes),
    (Kind::Read, Occurs::Sometimes),
    (Kind::AlterTime, Occurs::Sometimes),
    (Kind::AlterPolicy, Occurs::Sometimes),
    (Kind::Transactional, Occurs::With(Feature::Transactions)),
    (Kind::Idempotent, Occurs::With(Feature::Transactions)),
    (Kind::Retry, Occurs::With(Feature::Transactions)),
    (Kind::Misnumbered, Occurs::SometimesWith(Feature::Transactions)),
    (Kind::Restart, Occurs::With(Feature::Restart)),
    (Kind::Crash, Occurs::SometimesWith(Feature::Restart)),
    (Kind::Lose, Occurs::SometimesWith(Feature::Restart)),
    (Kind::Truncate, Occurs::With(Feature::Followers)),
    (Kind::DeleteRecords, Occurs::With(Feature::SegmentDeletion)),
    (Kind::DeleteSegments, Occurs::SometimesWith(Feature::SegmentDeletion)),
    (Kind::LookUp, Occurs::With(Feature::TimeLookUp)),
    (Kind::IsolatedLookUp, Occurs::With(Feature::IsolatedLookUp)),
    (Kind::MaxTimestamp, Occurs::With(Feature::MaxTimestampLookUp)),
    (Kind::ExpireProducers, Occurs::With(Feature::ProducerExpiration)),
];

pub(super) fn histories(seed: u64) -> impl Iterator<Item = History<Step>> {
    (0..HISTORIES_PER_SEED).map(move |index| {
        let mut random = Random::new(seed, index);
        let features = random.features(index, &FEATURE_ODDS);
        let first = vec![Step::Configure(setup(&features, &mut random))];
        History::of_swarm(features, first, random)
    })
}

fn setup(features: &BTreeSet<Feature>, random: &mut Random) -> Setup {
    let delete_retention_ms = random.one_in(2).then(|| random.pick(&RETENTIONS_MS));
    let retention_ms = delete_retention_ms.unwrap_or(RETENTION_MS.cast_unsigned());
    let has_lag = random.one_in(3);
    let deletes = features.contains(&Feature::SegmentDeletion) || random.one_in(6);
    Setup {
        now_ms: random.one_in(2).then_some(TODAY_MS),
        delete_retention_ms,
        min_compaction_lag_ms: has_lag.then(|| time_near(retention_ms, random) + 10),
        cleanup_policy: deletes.then(|| random.pick(&POLICIES[1..3]).to_vec()),
        timestamp_type: random.one_in(if has_lag { 3 } else { 10 }).then_some(TimestampType::LogAppendTime),
        transaction_protocol: random.one_in(2).then_some(1),
        producer_expiration_ms: features.contains(&Feature::ProducerExpiration).then_some(retention_ms.max(1)),
        map_entries: random.one_in(3).then(|| random.pick(&[1, 2, 3])),
        segment_bytes: random.one_in(8).then_some(SEGMENT_BYTES),
    }
}

/// A time that is much shorter or much longer than the retention.
fn time_near(retention_ms: u64, random: &mut Random) -> u64 {
    random.pick(&[retention_ms / 4, LONGEST_RETENTION_MS.min(3 * retention_ms)])
}

/// What the producers of one history write.
struct Habits {
    keys: Vec<RecordName>,
    values: Vec<Option<RecordName>>,
    sizes: &'static [usize],
    /// True if they stamp their records with times in the past or the future.
    is_skewed: bool,
    /// True if they state their epochs and sequence numbers. A driver may skip such batches.
    is_numbered: bool,
    /// True if an operator may switch compaction off. Most histories would otherwise clean too seldom.
    switches_policy: bool,
}

/// Chooses the steps of one history.
pub(super) struct Draw {
    swarm: Swarm<Kind>,
    habits: Habits,
    /// A wide write, and the number of steps before it.
    wide_write: Option<(usize, Step)>,
    ending: Ending,
    /// The steps of the ending that are left, once the swarm has made its last.
    last_steps: Option<std::vec::IntoIter<Step>>,
}

/// What follows the swarm's steps.
struct Ending {
    cleans_up: bool,
    /// True if the cleaner gets to empty each producer's last batch.
    replaces_records: bool,
    restart: Option<Step>,
}

impl Draw {
    /// `None` for a history that has all its steps.
    pub(super) fn of(history: &mut History<Step>) -> Option<Self> {
        let mut random = history.take_random()?;
        let setup = Setup::of(&history.steps);
        let habits = Habits::new(&setup, &mut random);
        // Each key costs a small map one more cleaning.
        let is_wide = setup.map_entries.is_none() && setup.segment_bytes.is_none() && random.one_in(16);
        let wide_write = is_wide.then(|| (random.below(8), Step::AppendKeys(random.pick(&WIDTHS))));
        let restart = if random.one_in(3) { Step::Restart {} } else { Step::LOSS_OF_SNAPSHOTS };
        let ending = Ending {
            cleans_up: is_wide || random.one_in(2),
            replaces_records: random.one_in(2),
            restart: history.features.contains(&Feature::Restart).then_some(restart),
        };
        let swarm = Swarm::new(random, &KINDS, &history.features);
        Some(Self { swarm, habits, wide_write, ending, last_steps: None })
    }

    pub(super) fn step(&mut self, play: &Play<'_, '_>) -> Option<Step> {
        if let Some((_, step)) = self.wide_write.take_if(|(steps_before, _)| *steps_before == 0) {
            return Some(step);
        }
        if let Some((steps_before, _)) = &mut self.wide_write {
            *steps_before -= 1;
        }
        let propose = |kind, random: &mut Random| {
            self.habits.propose(kind, &play.contract, random).filter(|step| play.obstacle(step).is_none())
        };
        if self.last_steps.is_none()
            && let Some(step) = self.swarm.choose(propose)
        {
            return Some(step);
        }
        let last_steps =
            self.last_steps.get_or_insert_with(|| self.ending.steps(&self.habits, &play.contract).into_iter());
        last_steps.find(|step| play.obstacle(step).is_none())
    }
}

/// One transaction, and then the longest questions about its producer. Few random histories have all that they need.
pub(super) fn producer_after_cleaning() -> History<Step> {
    let producer: ProducerName = name(PRODUCERS[0]);
    let key: RecordName = name("a");
    let records = vec![Record { key: Some(key.clone()), value: Some(name("v")), age_ms: None }];
    let batch = Batch { records, producer: Some(producer.clone()), transactional: true, header: Some(Numbering::Next) };
    let ending = Ending { cleans_up: false, replaces_records: true, restart: Some(Step::LOSS_OF_SNAPSHOTS) };
    let steps = [vec![Step::Append(batch)], ending.questions(vec![producer], &[key], RETENTION_MS)].concat();
    History::new([Feature::Transactions, Feature::Restart], steps)
}

impl Ending {
    fn steps(&self, habits: &Habits, contract: &Contract) -> Vec<Step> {
        let has_batches = |producer: &ProducerName| contract.producers.numbered_batches(producer).next().is_some();
        let producers = PRODUCERS.map(name).into_iter().filter(has_batches).collect();
        let mut steps = self.questions(producers, &habits.keys, contract.retention_ms);
        steps.extend(self.cleans_up.then_some(Step::CleanUp {}));
        steps
    }

    /// No read shows what a log knows of a producer. So each one repeats its last batch, and then sends a stale one.
    fn questions(&self, producers: Vec<ProducerName>, keys: &[RecordName], retention_ms: i64) -> Vec<Step> {
        if producers.is_empty() {
            return Vec::new();
        }
        let write = |key: &RecordName| {
            let record = Record { key: Some(key.clone()), value: Some(name("v")), age_ms: None };
            Batch { records: vec![record], ..Batch::default() }
        };
        let mut steps = Vec::new();
        if self.replaces_records {
            let result = TransactionResult::Commit;
            steps.extend(producers.iter().map(|it| Step::EndTransaction { producer: it.clone(), result }));
            steps.extend(keys.iter().map(|key| Step::Append(write(key))));
            let cleaning = [Step::Append(write(&keys[0])), Step::Tidy {}];
            let retention = Step::WaitMs((retention_ms + ROUNDING_MS).cast_unsigned());
            steps.extend([&[Step::Tidy {}][..], &cleaning, &[retention], &cleaning].concat());
        }
        steps.extend(self.restart.clone());
        for producer in producers {
            steps.push(Step::Retry { producer: producer.clone(), skip: 0 });
            let transactional = producer.as_str() != IDEMPOTENT;
            let header = Some(Numbering::OldEpoch);
            steps.push(Step::Append(Batch { producer: Some(producer), transactional, header, ..write(&keys[0]) }));
        }
        steps
    }
}

fn name<T: std::str::FromStr<Err: std::fmt::Debug>>(text: &str) -> T {
    text.parse().expect("a valid name")
}

impl Habits {
    fn new(setup: &Setup, random: &mut Random) -> Self {
        let long = "k".repeat(NAME_LIMIT - 1);
        let keys: Vec<String> = match random.below(if setup.segment_bytes.is_some() { 7 } else { 9 }) {
            0 => vec!["a".to_owned()],
            1 | 2 => ["a", "b"].map(str::to_owned).into(),
            3 => ["a", "b", "c", ""].map(str::to_owned).into(),
            // Java's hash code is the same for the first two.
            4 => ["Aa", "BB", "aA"].map(str::to_owned).into(),
            5 => ["1", "01", "1.0"].map(str::to_owned).into(),
            6 => ["null", "", "0"].map(str::to_owned).into(),
            7 => ["1", "2", ""].map(|end| format!("{long}{end}")).into(),
            _ => ["1", "2", ""].map(|start| format!("{start}{long}")).into(),
        };
        let values: &[Option<&str>] = match random.below(6) {
            0 => &[Some("v")],
            1 => &[Some("v"), None],
            2 | 3 => &[Some("v"), Some("w"), None, None],
            4 => &[Some("v"), Some(""), Some("null"), None],
            _ => &[Some("0"), Some(&keys[0]), None],
        };
        Self {
            values: values.iter().map(|value| value.map(name)).collect(),
            keys: keys.iter().map(|key| name(key)).collect(),
            sizes: random.pick(&[&[1][..], &[1, 2, 3]]),
            is_skewed: random.one_in(3) || setup.timestamp_type.is_some(),
            is_numbered: random.one_in(2),
            switches_policy: random.one_in(3),
        }
    }

    fn batch(&self, contract: &Contract, random: &mut Random) -> Batch {
        let ages_ms = [0, 0, contract.now_ms, 5 * contract.retention_ms + 1, contract.lag_ms, -FUTURE_MS];
        let count = random.pick(self.sizes);
        let record = |_| Record {
            key: Some(random.pick(&self.keys)),
            value: random.pick(&self.values),
            age_ms: self.is_skewed.then(|| random.pick(&ages_ms)),
        };
        Batch { records: (0..count).map(record).collect(), ..Batch::default() }
    }

    fn producers_batch(
        &self,
        producer: ProducerName,
        transactional: bool,
        contract: &Contract,
        random: &mut Random,
    ) -> Batch {
        let header = self.is_numbered.then_some(Numbering::Next);
        Batch { producer: Some(producer), transactional, header, ..self.batch(contract, random) }
    }

    /// A step of this kind, unless it would show nothing now.
    fn propose(&self, kind: Kind, contract: &Contract, random: &mut Random) -> Option<Step> {
        let transactional: ProducerName = name(random.pick(&["p", "p", "q"]));
        let is_idempotent = random.one_in(2);
        let either: ProducerName = name(if is_idempotent { IDEMPOTENT } else { "p" });
        Some(match kind {
            Kind::Idempotent | Kind::Retry | Kind::Misnumbered if !self.is_numbered => return None,
            Kind::Append => Step::Append(self.batch(contract, random)),
            Kind::Transactional => Step::Append(self.producers_batch(transactional, true, contract, random)),
            Kind::Idempotent => Step::Append(self.producers_batch(name(IDEMPOTENT), false, contract, random)),
            Kind::Misnumbered => {
                use Numbering::{Gap, Highest, NewEpoch, NewEpochWithGap, Next, OldEpoch, Overlap};
                let header =
                    Some(random.pick(&[Next, Gap, Overlap, Highest, OldEpoch, OldEpoch, NewEpoch, NewEpochWithGap]));
                let is_transactional = !is_idempotent && !random.one_in(4);
                Step::Append(Batch { header, ..self.producers_batch(either, is_transactional, contract, random) })
            }
            Kind::Retry => Step::Retry { producer: either, skip: random.pick(&[0, 0, 1, 4, 5]) },
            Kind::EndTransaction => {
                let result = random.pick(&[TransactionResult::Commit, TransactionResult::Abort]);
                Step::EndTransaction { producer: transactional, result }
            }
            _ if contract.end == 0 => return None,
            Kind::WithoutKey if !self.switches_policy => return None,
            Kind::WithoutKey => {
                let mut batch = self.batch(contract, random);
                batch.records.last_mut()?.key = None;
                Step::Append(batch)
            }
            Kind::AlterPolicy => {
                let policies = if self.switches_policy { &POLICIES[..] } else { return None };
                Step::Alter(Change { cleanup_policy: Some(random.pick(policies).to_vec()), ..Change::default() })
            }
            _ => return propose_for_log(kind, contract, random),
        })
    }
}

/// A step of this kind for a log that has records.
fn propose_for_log(kind: Kind, contract: &Contract, random: &mut Random) -> Option<Step> {
    let length = usize::try_from(contract.lowest_end - contract.start).ok()?;
    // Most faults concern the newest records.
    let span = random.pick(&[1, 2, 4, length]).min(length);
    let behind = u32::try_from(1 + random.below(span.max(1))).ok()?;
    let age_ms = contract.now_ms - random.pick_any(contract.timestamps_ms()).unwrap_or_default() - random.pick(&[0, 1]);
    Some(match kind {
        Kind::Tidy => Step::Tidy {},
        Kind::Wait => Step::WaitMs(wait_ms(contract, random)),
        Kind::Roll => Step::Roll {},
        Kind::Replicate if contract.high_watermark >= contract.lowest_end => return None,
        Kind::Replicate => Step::Replicate { behind: random.pick(&[0, behind]) },
        Kind::Clean => Step::Clean {},
        Kind::Read => {
            let inside = random.below(length + 1).try_into().ok()?;
            let outside = random.pick(&[-1, i32::try_from(length).ok()? + 1]);
            let behind = if random.one_in(12) { outside } else { inside };
            let committed = contract.has_transactions() && random.one_in(2);
            Step::Read { behind, committed, batches: random.pick(&[None, None, Some(1), Some(2)]) }
        }
        Kind::AlterTime => {
            let near_ms = time_near(contract.retention_ms.cast_unsigned(), random);
            let time_ms = Some(random.pick(&[0, near_ms, near_ms + 10]));
            if random.one_in(3) {
                Step::Alter(Change { min_compaction_lag_ms: time_ms, ..Change::default() })
            } else {
                Step::Alter(Change { delete_retention_ms: time_ms, ..Change::default() })
            }
        }
        Kind::Restart => Step::Restart {},
        Kind::Crash => Step::Crash { loses: 0, loses_snapshots: random.one_in(2) },
        Kind::Lose => Step::Crash { loses: behind, loses_snapshots: false },
        Kind::Truncate => Step::Truncate { behind },
        // A request can arrive late, and then names an offset below the log start.
        Kind::DeleteRecords => {
            let end = usize::try_from(contract.lowest_end).ok()?;
            let span = random.pick(&[length, length, end]);
            Step::DeleteRecords { behind: random.below(span + 1).try_into().ok()? }
        }
        Kind::DeleteSegments => Step::DeleteSegments {},
        Kind::LookUp => Step::LookUp { age_ms, isolation: None },
        Kind::IsolatedLookUp => Step::LookUp { age_ms, isolation: Some(random.pick(&ISOLATIONS)) },
        Kind::MaxTimestamp => Step::LookUpMaxTimestamp(random.pick(&ISOLATIONS)),
        Kind::ExpireProducers => Step::ExpireProducers {},
        _ => unreachable!("the other kinds write"),
    })
}

/// A wait that ends halfway to a deadline, just before it, at it, or after it even if the log has rounded it.
fn wait_ms(contract: &Contract, random: &mut Random) -> u64 {
    let waits_ms = contract.deadlines_ms().into_iter().map(|deadline_ms| deadline_ms - contract.now_ms);
    let until_ms = random.pick_any(waits_ms.chain([contract.retention_ms])).expect("there is a retention");
    random.pick(&[until_ms / 2, until_ms - 1, until_ms, until_ms + ROUNDING_MS]).max(1).cast_unsigned()
}
