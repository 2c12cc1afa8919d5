//! The consumer bounds that users can change, and their limits.

use std::sync::{Arc, LazyLock};

use fencepost_terms::variants::ConsumerRules;
use serde_json::{Value, json};

use crate::bounds::{Bounds, Commits};
use crate::budget::ROUTINE_BUDGETS;
use crate::harness::events::Event;
use crate::message::{NOBODY, Spec, Target};
use crate::mutant::Mutant;
use crate::{Consumer, Setting};
use fencepost_engine::harness::tunable::{Tunable, mutants};
use fencepost_engine::keys::{Key, only_existing_brokers, require, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;

const BROKERS: &[&str] = &["A", "B", "C"];
const RESETS: [(&str, Option<Spec>); 3] =
    [("earliest", Some(Spec::Earliest)), ("latest", Some(Spec::Latest)), ("none", None)];
const FOLLOWERS: [(&str, u8); 3] = [("none", NOBODY), ("B", 1), ("C", 2)];
const COMMITS: [(&str, Commits); 2] = [("offset-and-epoch", Commits::Pair), ("offset", Commits::OffsetAlone)];

impl Tunable for Consumer {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = ConsumerRules;

    const FIXED: &'static str = super::FIXED;

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let Bounds { clean, unclean, elected, metadata, .. } = *bounds;
        vec![
            Key::number("brokers", &mut bounds.brokers, 2..=3, "Brokers in the cluster")
                .counts(Noun::Broker)
                .limits(&[Noun::Replica])
                .kafka("replication.factor"),
            Key::choice("start.epoch", &mut bounds.start.epoch, (0..=6).zip(0..), "The first leader epoch"),
            Key::per_broker("start.ends", &mut bounds.start.ends, 8, "Log end offsets at the start, when A leads")
                .limits(&[Noun::Record]),
            Key::flag("start.alone", &mut bounds.start.alone, "A starts as the only ISR member"),
            Key::number("start.high", &mut bounds.start.high, 0..=8, "The first high watermark, unless start.alone")
                .only_with("start.alone=false"),
            Key::number("start.read", &mut bounds.start.read, 0..=8, "Records that the consumer has already read"),
            position("start.committed", &mut bounds.start.committed, "The group's committed position"),
            position("start.stored", &mut bounds.start.stored, "A position that is stored outside Kafka"),
            Key::choice("reset", &mut bounds.reset, RESETS, "The reset policy").kafka("auto.offset.reset"),
            Key::flag("read_committed", &mut bounds.read_committed, "The consumer reads only committed records")
                .kafka_as("isolation.level", |level, _| {
                    level.replace("read_committed", "true").replace("read_uncommitted", "false")
                }),
            Key::flag("old_format", &mut bounds.old_format, "Records have no leader epoch"),
            Key::flag("old_brokers", &mut bounds.old_brokers, "Brokers lack OffsetsForLeaderEpoch version 3"),
            Key::choice("preferred", &mut bounds.preferred, FOLLOWERS, "The preferred read replica"),
            Key::number("clean", &mut bounds.clean, 0..=6, "Clean elections")
                .counts(Noun::Election)
                .fault(Event::CleanElection, "clean elections")
                .needs(true, "a follower in the ISR; see start.alone and follows"),
            Key::number("unclean", &mut bounds.unclean, 0..=6, "Unclean elections")
                .counts(Noun::Election)
                .kafka_switch("unclean.leader.election.enable")
                .fault(Event::UncleanElection, "unclean elections")
                .needs(elected != 0, "a broker in elected that is outside the ISR"),
            Key::set("elected", &mut bounds.elected, BROKERS, "Brokers that can win an unclean election")
                .only_with("unclean"),
            Key::flag("late_hearing", &mut bounds.late_hearing, "A broker learns of its election in a later step")
                .fault(Event::LateLeader, "a leader that learns of its election late")
                .needs(clean + unclean > 0, "an election"),
            Key::per_broker("follows", &mut bounds.follows, 7, "Times that each broker catches up with the leader"),
            Key::per_broker("appends", &mut bounds.appends, 15, "Batches that each broker appends")
                .counts(Noun::NewBatch)
                .limits(&[Noun::Record]),
            Key::number("batch", &mut bounds.batch, 1..=8, "Records per batch")
                .limits(&[Noun::NewBatch, Noun::Record])
                .only_with("appends"),
            Key::number("offsets", &mut bounds.offsets, 0..=8, "Maximum log end offset").limits(&[Noun::Record]),
            Key::number("recreations", &mut bounds.recreations, 0..=1, "Times that the topic is recreated")
                .fault(Event::Recreation, "recreating the topic"),
            Key::number("transactions", &mut bounds.transactions, 0..=1, "Transactions").counts(Noun::Transaction),
            Key::number("metadata", &mut bounds.metadata, 0..=15, "Metadata responses"),
            Key::number("stale", &mut bounds.stale, 0..=15, "Metadata responses that can be stale")
                .fault(Event::StaleMetadata, "stale metadata")
                .needs(metadata > 0, "an election or a recreation, and metadata of at least 2"),
            Key::number("elapses", &mut bounds.elapses, 0..=15, "Times that a back-off ends"),
            Key::number("fails", &mut bounds.fails, 0..=7, "Lost connections")
                .fault(Event::Disconnect, "lost connections"),
            Key::number("seeks", &mut bounds.seeks, 0..=7, "Seeks by the application")
                .fault(Event::Seek, "seeks")
                .needs(true, "a target that exists, such as a stored position or a reported divergence"),
            targets("targets", &mut bounds.targets, "Positions that the application can seek to").only_with("seeks"),
            Key::number("commits", &mut bounds.commits, 0..=15, "Times that the position is committed or stored"),
            Key::choice("committed", &mut bounds.committed, COMMITS, "The parts of the position that a commit stores")
                .only_with("commits"),
            Key::number("restarts", &mut bounds.restarts, 0..=7, "Restarts of the application")
                .fault(Event::Restart, "application restarts"),
            Key::choice(
                "start.at_end",
                &mut bounds.starts_at_end,
                [(json!("none"), None), (json!(true), Some(true)), (json!(false), Some(false))],
                "The application starts with seekToEnd; with none, it does if targets has end",
            ),
            Key::set("uncounted", &mut bounds.uncounted, ROUTINE_BUDGETS, "Budgets above 0 that never run out"),
        ]
    }

    fn validate(bounds: &Bounds, _: Mutant) -> Result<(), String> {
        let start = bounds.start;
        // If the topic can be recreated, the old and new topic share the bits that record what was read, so fewer
        // leader epochs fit.
        let last = if bounds.recreations > 0 { 3 } else { 6 };
        within("start.epoch + clean + unclean", start.epoch.cast_unsigned() + bounds.clean + bounds.unclean, 0..=last)?;
        within("the longest follower log in start.ends", start.ends[1].max(start.ends[2]), 0..=start.ends[0])?;
        if !start.alone {
            within("start.high", start.high, 0..=start.ends[0])?;
        }
        within("start.read", start.read, 0..=if start.alone { start.ends[0] } else { start.high })?;
        require(bounds.starts_at_end != Some(true) || start.read == 0, "start.at_end requires start.read=0")?;
        require(bounds.preferred == NOBODY || bounds.preferred < bounds.brokers, "preferred=C requires brokers=3")?;
        let budgets = [("start.ends", &start.ends[..]), ("follows", &bounds.follows), ("appends", &bounds.appends)];
        only_existing_brokers(BROKERS, bounds.brokers, &[("elected", bounds.elected)], &budgets)?;
        require(bounds.seeks == 0 || !bounds.targets.is_empty(), "seeks requires targets")
    }

    fn rebuilt(&self, variant: &'static str, rules: Self::Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(variant, Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}

/// Each offset with each leader epoch, or with -1 for none.
fn positions() -> impl Iterator<Item = (i8, i8)> {
    (0..=8).flat_map(|offset| (-1..=6).map(move |epoch| (offset, epoch)))
}

fn name_of((offset, epoch): (i8, i8)) -> String {
    if epoch < 0 { format!("offset-{offset}") } else { format!("offset-{offset}-epoch-{epoch}") }
}

const POSITIONS: &str = "offset-N, offset-N-epoch-E (N up to 8, E up to 6)";

fn position<'a>(name: &str, field: &'a mut Option<(i8, i8)>, help: &str) -> Key<'a> {
    static OPTIONS: LazyLock<Arc<[Value]>> =
        LazyLock::new(|| positions().map(name_of).chain(["none".to_owned()]).map(Value::from).collect());
    static ALLOWED: LazyLock<String> = LazyLock::new(|| format!("none, {POSITIONS}"));
    let current = positions().map(Some).chain([None]).position(|one| one == *field).expect("it is an option");
    Key::indexed(name, current, Arc::clone(&OPTIONS), help, |at| *field = positions().nth(at)).allowing(&ALLOWED)
}

fn targets<'a>(name: &str, field: &'a mut &'static [Target], help: &str) -> Key<'a> {
    const NAMED: [(&str, Target); 8] = [
        ("beginning", Target::Beginning),
        ("end", Target::End),
        ("divergence", Target::Divergence),
        ("divergence-offset", Target::DivergenceOffset),
        ("stored", Target::Stored),
        ("stored-offset", Target::StoredOffset),
        ("found", Target::Found),
        ("nearest", Target::Nearest),
    ];
    static OPTIONS: LazyLock<(Vec<Target>, Vec<&str>)> = LazyLock::new(|| {
        let target = |(offset, epoch)| if epoch < 0 { Target::Offset(offset) } else { Target::Pair(offset, epoch) };
        let numbered = positions().map(|position| (target(position), &*name_of(position).leak()));
        let mut options: Vec<_> = numbered.chain(NAMED.map(|(name, target)| (target, name))).collect();
        // Timers must be listed in ascending order.
        options.sort_unstable();
        options.into_iter().unzip()
    });
    static ALLOWED: LazyLock<String> =
        LazyLock::new(|| format!("a list of {}, {POSITIONS}", NAMED.map(|(name, _)| name).join(", ")));
    let (all, names) = &*OPTIONS;
    let chosen: Vec<_> = (0..all.len()).filter(|at| field.contains(&all[*at])).collect();
    let store = move |chosen: &[usize]| *field = chosen.iter().map(|at| all[*at]).collect::<Vec<_>>().leak();
    Key::subset(name, &chosen, names, help, store).allowing(&ALLOWED)
}
