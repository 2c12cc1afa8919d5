//! The variants, the named bounds, and the keys that users can set.

use serde_json::json;

use super::events::Event;
use crate::Gaps;
use crate::setting::{Bounds, Budget, Mutant, Rules, Setting};
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::harness::tunable::{Tunable, Variant, mutants};
use fencepost_engine::keys::{Key, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Tier::{Full, Smoke};
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};

pub const KAFKA: &str = "kafka-4.4";
pub const FIXED: &str = "gaps-closed";

type List = Scenarios<Mutant, Bounds>;

const NONE: Budget = Budget::NONE;

const fn two(budget: Budget) -> Bounds {
    Bounds { budget, ..Bounds::IDLE }
}

/// The old leader is fenced with an unreplicated record, and the new one deletes that offset.
const PURGE: Budget = Budget { writes: 2, elections: 1, shrinks: 1, deletions: 1, ..NONE };
const TRANSACTION: Bounds = Bounds { transaction: true, ..two(Budget { writes: 0, pairs: 1, ..PURGE }) };
const PAIR: Bounds = two(Budget { writes: 1, pairs: 1, ..PURGE });
const COPY: Bounds = Bounds { outside: 1, ..two(Budget { writes: 1, pairs: 1, deletions: 1, ..NONE }) };
const CLEAN: Bounds = Bounds { outside: 1, ..two(Budget { writes: 2, pairs: 1, cleanings: 1, restarts: 1, ..NONE }) };
const COPIED_LEADER: Bounds = Bounds {
    brokers: 3,
    outside: 1,
    keys: 2,
    committed: true,
    in_turn: true,
    epoch_records: [2, 2, 0, 0],
    ..two(Budget { writes: 3, elections: 2, shrinks: 1, cleanings: 1, ..NONE })
};
const ELECTIONS: Bounds = two(Budget { writes: 2, elections: 3, ..NONE });
/// The cleaner runs while leaders change, a follower is fenced and a broker restarts.
const STARTER: Bounds = Bounds {
    brokers: 3,
    min_isr: 2,
    ..two(Budget { writes: 2, elections: 2, shrinks: 1, restarts: 1, cleanings: 1, ..NONE })
};

fn designs(list: &mut List) {
    let mut add = |tier, name, bounds, reason| {
        list.add(tier, name, bounds).about(reason).under(&[KAFKA, FIXED]);
    };
    add(Smoke, "deleted-transaction", TRANSACTION, "DeleteRecords passes an unreplicated transactional record");
    add(Smoke, "start-inside-batch", PAIR, "the log starts inside a batch, where another replica diverges");
    add(
        Smoke,
        "lost-response",
        two(Budget { lost_responses: 1, ..PURGE }),
        "a follower joins the ISR, but gets no response",
    );
    add(Smoke, "crash", two(Budget { crashes: 1, ..PURGE }), "a broker crashes before it checkpoints its log start");
    add(Smoke, "copy", COPY, "a new replica copies a log whose start has moved");
    add(Smoke, "cleaned-copy", CLEAN, "a new replica copies a compacted log");
    add(
        Full,
        "retention",
        Bounds { transaction: true, ..two(Budget { writes: 1, elections: 1, shrinks: 1, retentions: 1, ..NONE }) },
        "retention moves one replica's log start",
    );
    add(
        Full,
        "restart",
        two(Budget { writes: 2, elections: 1, deletions: 1, restarts: 1, new_replicas: 1, ..NONE }),
        "a broker restarts cleanly or is replaced, and the log start moves",
    );
    add(
        Full,
        "cleaned-and-deleted",
        Bounds { outside: 1, transaction: true, ..two(Budget { writes: 2, cleanings: 1, deletions: 1, ..NONE }) },
        "the log starts inside a gap, and the cleaner removes an aborted record",
    );
    add(
        Full,
        "leader-returns",
        Bounds { brokers: 3, ..two(Budget { writes: 1, pairs: 1, elections: 2, deletions: 1, ..NONE }) },
        "a leader whose log starts inside a batch loses and regains the leadership",
    );
    add(
        Full,
        "unclean",
        Bounds {
            unclean: true,
            outside: 1,
            ..two(Budget { writes: 2, elections: 2, cleanings: 1, deletions: 1, ..NONE })
        },
        "an unclean election follows the cleaner or DeleteRecords",
    );
    add(Full, "copy-leads", COPIED_LEADER, "a replica that copied a compacted log leads when the first leader returns");
}

fn planted(list: &mut List) {
    let late = Bounds { brokers: 3, outside: 1, ..two(Budget { writes: 2, elections: 1, lost_responses: 1, ..NONE }) };
    list.case(Mutant::DivergenceByOffsetAlone, ("elections", ELECTIONS)).violates(&["G3"]);
    list.case(Mutant::EmptyEpochKept, ("elections", ELECTIONS)).violates(&["G5"]);
    list.case(Mutant::JoinsBelowEpochStart, ("late-replica", late)).violates(&["G1"]);
    list.case(Mutant::FullTruncationKeepsHighWatermark, ("copy", COPY)).violates(&["G6"]);
    list.case(Mutant::BatchAroundStartRejected, ("copy", COPY)).violates(&["G5"]);
    list.case(Mutant::LogStartIgnored, ("start-inside-batch", PAIR)).violates(&["G5"]);
}

pub(super) fn scenarios() -> List {
    List::of(FIXED, &[designs, planted]).with_general(Bounds::IDLE).with_starters(KAFKA, [STARTER; 2])
}

impl Catalogue for Gaps {
    fn configurations() -> Vec<Configuration<Self>> {
        scenarios().configurations(|variant, mutant, scenario| {
            let rules = if variant == FIXED { Rules::FIXED } else { Rules::KAFKA };
            Some(Self::new(variant, Setting { rules, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds }))
        })
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((FIXED, Self::new(FIXED, Setting { rules: Rules::FIXED, bugs: Bugs::default(), ..*self.setting() })))
    }
}

impl Tunable for Gaps {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = Rules;

    const FIXED: &'static str = FIXED;

    fn variants() -> Vec<Variant> {
        vec![
            Variant {
                name: KAFKA,
                summary: "A replica learns leader epochs from the batches that it copies, and forgets those below its log start offset.",
                kafka: &["4.1", "4.2", "4.3", "4.4"],
                rules: json!(Rules::KAFKA),
            },
            Variant {
                name: FIXED,
                summary: "The fixed variant, with our proposed rules: compaction keeps each epoch's start, and a follower discards a log that its leader cannot check.",
                kafka: &[],
                rules: json!(Rules::FIXED),
            },
        ]
    }

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting().bounds
    }

    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let (budget, elects) = (&mut bounds.budget, "a follower in the ISR, or unclean=true");
        let has_elections = budget.elections > 0;
        vec![
            Key::number("brokers", &mut bounds.brokers, 2..=4, "Replicas of the partition")
                .counts(Noun::Broker)
                .limits(&[Noun::Replica])
                .kafka("replication.factor"),
            Key::number("outside", &mut bounds.outside, 0..=3, "Replicas that start outside the ISR"),
            Key::number("min_isr", &mut bounds.min_isr, 1..=4, "The smallest ISR that accepts writes")
                .kafka("min.insync.replicas"),
            Key::number("keys", &mut bounds.keys, 1..=2, "Record keys"),
            Key::flag("committed", &mut bounds.committed, "The ISR starts with one committed record"),
            Key::number("writes", &mut budget.writes, 0..=8, "Batches of one record").counts(Noun::Record),
            Key::number("pairs", &mut budget.pairs, 0..=4, "Batches of two records"),
            Key::flag("transaction", &mut bounds.transaction, "One transaction writes a record, and is aborted"),
            Key::number("elections", &mut budget.elections, 0..=6, "Elections of another leader")
                .counts(Noun::Election)
                .fault(Event::Election, "elections")
                .needs(true, elects),
            Key::flag("in_turn", &mut bounds.in_turn, "Each election chooses the next broker").only_with("elections"),
            Key::per_broker(
                "epoch_records",
                &mut bounds.epoch_records,
                Bounds::MOST_RECORDS,
                "A leader stops writing after this many records in its epoch",
            ),
            Key::flag("unclean", &mut bounds.unclean, "An election can choose a replica outside the ISR")
                .limits(&[Noun::Election])
                .fault(Event::UncleanElection, "unclean elections")
                .needs(has_elections, "an election, and a replica outside the ISR")
                .kafka("unclean.leader.election.enable"),
            Key::number("shrinks", &mut budget.shrinks, 0..=6, "Followers that are fenced and leave the ISR")
                .fault(Event::Shrink, "ISR shrinks"),
            Key::number("cleanings", &mut budget.cleanings, 0..=4, "Cleaning rounds that remove a record")
                .fault(Event::Cleaning, "cleaning rounds")
                .needs(true, "a committed record that is superseded or aborted"),
            Key::number("deletions", &mut budget.deletions, 0..=4, "DeleteRecords requests, for any offset")
                .fault(Event::Deletion, "DeleteRecords requests")
                .needs(true, "a committed record"),
            Key::number(
                "retentions",
                &mut budget.retentions,
                0..=4,
                "Deletions of segments by one replica's retention",
            )
            .fault(Event::Retention, "deletions by retention")
            .needs(true, "a committed record"),
            Key::number(
                "new_replicas",
                &mut budget.new_replicas,
                0..=4,
                "Followers that are replaced by empty replicas",
            )
            .fault(Event::NewReplica, "new replicas"),
            Key::number("restarts", &mut budget.restarts, 0..=4, "Clean restarts")
                .fault(Event::Restart, "clean restarts"),
            Key::number("crashes", &mut budget.crashes, 0..=4, "Crashes, which lose no record but recent checkpoints")
                .counts(Noun::Crash)
                .fault(Event::Crash, "broker crashes"),
            Key::number("lost_responses", &mut budget.lost_responses, 0..=4, "Lost fetch responses")
                .fault(Event::LostResponse, "lost fetch responses")
                .needs(true, "a fetch that changes both the leader and the follower"),
        ]
    }

    fn validate(bounds: &Bounds, _: Mutant) -> Result<(), String> {
        within("outside", bounds.outside, 0..=bounds.brokers - 1)?;
        // The initial record needs a full enough ISR to be committed.
        within("min_isr", bounds.min_isr, 1..=bounds.brokers - if bounds.committed { bounds.outside } else { 0 })
    }

    fn rebuilt(&self, variant: &'static str, rules: Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(variant, Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}
