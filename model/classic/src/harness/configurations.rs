//! The variants, the named bounds, and the keys that users can set.

use std::mem::{Discriminant, discriminant};

use serde_json::json;

use super::events::Event;
use crate::coordinator::Input;
use crate::message::{IDS_PER_CONSUMER, Request};
use crate::setting::{Bounds, Mutant, Rules, Setting};
use crate::{Classic, input_of};
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::harness::tunable::{Tunable, Variant, mutants};
use fencepost_engine::keys::{Key, require, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Tier::{Full, Smoke};
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::ActionOf;

pub const KAFKA: &str = "kafka-4.4";
pub const KAFKA_RULES: Rules = Rules { transaction_metadata: true, stable_fetch: true, gap_loses_partitions: false };
const BEFORE_KIP_447: &str = "before-kip-447";

type List = Scenarios<Mutant, Bounds>;

const OFFSETS: Bounds = Bounds { commits: 1, transactions: 1, ..Bounds::IDLE };
const EAGER: Bounds = Bounds { joins: 1, ..OFFSETS };
const COOPERATIVE: Bounds = Bounds { cooperative: true, ..EAGER };
const LEAVE: Bounds = Bounds { leaves: 1, ..EAGER };
const RESTART: Bounds = Bounds { members: 1, statics: 0b1, restarts: 1, ..EAGER };
const STANDALONE: Bounds = Bounds { members: 1, outside: 1, joins: 2, standalone_commits: 1, ..Bounds::IDLE };
const FETCH: Bounds = Bounds { commits: 0, fetches: 1, ..EAGER };
const MEMBERSHIP: Bounds = Bounds { joins: 1, heartbeats: 1, sessions: 1, rebalances: 1, ..Bounds::IDLE };

fn designs(list: &mut List) {
    let mut add = |tier, name, bounds, reason| {
        list.add(tier, name, bounds).about(reason).under(&[KAFKA]);
    };
    add(Smoke, "eager", EAGER, "a partition moves in one rebalance");
    add(Smoke, "cooperative", COOPERATIVE, "a member keeps or revokes a partition in one rebalance");
    add(Smoke, "restart", RESTART, "a static member's successor takes over");
    add(Smoke, "standalone", STANDALONE, "a consumer outside the group commits");
    add(Smoke, "membership", MEMBERSHIP, "heartbeats and both timeouts, without commits");
    add(Full, "leave", LEAVE, "a member leaves while its commit is in flight");
    add(Full, "last-leave", Bounds { members: 1, ..LEAVE }, "the only member leaves");
    add(Full, "static-leave", Bounds { statics: 0b11, ..LEAVE }, "a static member leaves");
    add(Full, "eager-twice", Bounds { joins: 2, ..EAGER }, "a partition moves and returns");
    add(Full, "cooperative-twice", Bounds { joins: 2, ..COOPERATIVE }, "a partition moves in two rebalances");
    add(Full, "two-partitions", Bounds { partitions: 2, ..COOPERATIVE }, "a member revokes one partition of two");
    add(Full, "session-timeout", Bounds { sessions: 1, ..EAGER }, "a live member's session times out");
    add(Full, "rebalance-timeout", Bounds { rebalances: 1, ..EAGER }, "a member rejoins too late");
    add(Full, "static-timeout", Bounds { statics: 0b1, rebalances: 1, ..EAGER }, "a static member rejoins too late");
    add(
        Full,
        "dynamic-restart",
        Bounds { statics: 0, sessions: 1, ..RESTART },
        "a crashed member blocks its successor",
    );
    add(Full, "restart-in-rebalance", Bounds { members: 2, ..RESTART }, "a static member restarts during a rebalance");
    add(
        Full,
        "static-membership",
        Bounds { statics: 0b1, restarts: 1, leaves: 1, sessions: 0, ..MEMBERSHIP },
        "the requests of a replaced static member, without commits",
    );
    add(
        Full,
        "static-rejoin",
        Bounds { statics: 0b1, restarts: 1, joins: 2, ..Bounds::IDLE },
        "a static member restarts while its join or sync is under way",
    );
    add(Full, "leader-epochs", Bounds { members: 1, leader_epochs: true, ..OFFSETS }, "commits carry leader epochs");
    add(
        Full,
        "cooperative-static-timeout",
        Bounds { statics: 0b1, rebalances: 1, fetches: 1, commits: 0, joins: 2, ..COOPERATIVE },
        "the leader reassigns a partition that a late static member still holds",
    );
    add(
        Full,
        "three-members",
        Bounds { members: 3, partitions: 2, commits: 0, fetches: 1, sessions: 1, ..COOPERATIVE },
        "three cooperative members with transactions",
    );
    list.add(Smoke, "fetch", FETCH).about("a new owner fetches during a transaction").under(&[KAFKA, BEFORE_KIP_447]);
}

fn planted(list: &mut List) {
    let plain = Bounds { transactions: 0, ..LEAVE };
    list.case(Mutant::MemberNotChecked, ("leave-plain", plain)).violates(&["S11"]);
    list.case(Mutant::InstanceNotChecked, ("restart", RESTART)).violates(&["S3"]);
    list.case(Mutant::GenerationNotChecked, ("eager", EAGER)).violates(&["S3"]);
    list.case(Mutant::CommitWhileCompleting, ("cooperative", COOPERATIVE)).violates(&["S7"]);
    list.case(Mutant::CommitRefusedWhilePreparing, ("eager", EAGER)).violates(&["S4"]);
    list.case(Mutant::AnonymousCommit, ("standalone", STANDALONE)).violates(&["S3"]);
    list.case(Mutant::TransactionNotChecked, ("fetch", FETCH)).violates(&["S3"]);
    list.case(Mutant::UnstableOffsetAnswered, ("fetch", FETCH)).violates(&["S9"]);
    list.case(Mutant::MarkerWins, ("offsets", OFFSETS)).violates(&["S12"]);
    list.case(Mutant::RevocationSkipped, ("cooperative", COOPERATIVE));
}

pub(super) fn scenarios() -> List {
    List::of(KAFKA, &[designs, planted])
        .with_general(Bounds::IDLE)
        .with_starters(KAFKA, [Bounds { sessions: 1, ..EAGER }; 2])
}

impl Catalogue for Classic {
    fn configurations() -> Vec<Configuration<Self>> {
        scenarios().configurations(|name, mutant, scenario| {
            let variant = Self::variants().into_iter().find(|variant| variant.name == name)?;
            let rules = serde_json::from_value(variant.rules).ok()?;
            Some(Self::new(Setting { rules, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds }))
        })
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((KAFKA, Self::new(Setting { rules: KAFKA_RULES, bugs: Bugs::default(), ..self.setting })))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        same_kind(one, other) && input_of(one).map(kind) == input_of(other).map(kind)
    }
}

impl Tunable for Classic {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = Rules;

    const FIXED: &'static str = KAFKA;

    fn variants() -> Vec<Variant> {
        vec![
            Variant {
                name: BEFORE_KIP_447,
                summary: "Before KIP-447: a transactional commit has no generation, and a fetch ignores open transactions.",
                kafka: &["0.9", "0.10", "0.11", "1.0", "1.1", "2.0", "2.1", "2.2", "2.3", "2.4"],
                rules: json!(Rules { transaction_metadata: false, stable_fetch: false, ..KAFKA_RULES }),
            },
            Variant {
                name: KAFKA,
                summary: "A commit must come from a member of the current generation. It is also the fixed variant, and has the finding static-member-misses-a-rebalance.",
                kafka: &[
                    "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9",
                    "4.0", "4.1", "4.2", "4.3", "4.4",
                ],
                rules: json!(KAFKA_RULES),
            },
        ]
    }

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        vec![
            Key::number("members", &mut bounds.members, 1..=3, "Consumers in the group")
                .counts(Noun::Member)
                .limits(&[Noun::Consumer]),
            Key::number("partitions", &mut bounds.partitions, 1..=3, "Partitions of the topic").counts(Noun::Partition),
            Key::number("outside", &mut bounds.outside, 0..=3, "Members that have not joined at the start"),
            Key::set("statics", &mut bounds.statics, &["a", "b", "c"], "The static members"),
            Key::flag("cooperative", &mut bounds.cooperative, "Members keep their partitions when they rejoin"),
            Key::number("joins", &mut bounds.joins, 0..=IDS_PER_CONSUMER - 1, "JoinGroup requests per member")
                .fault(Event::Join, "joins"),
            Key::number("heartbeats", &mut bounds.heartbeats, 0..=4, "Heartbeats per member"),
            Key::number("commits", &mut bounds.commits, 0..=4, "Plain commits per member").counts(Noun::Commit),
            Key::number("transactions", &mut bounds.transactions, 0..=4, "Transactional commits per member")
                .counts(Noun::Transaction),
            Key::number("standalone_commits", &mut bounds.standalone_commits, 0..=4, "Commits from outside the group")
                .fault(Event::StandaloneCommit, "commits from outside the group"),
            Key::flag("leader_epochs", &mut bounds.leader_epochs, "In traces, commits carry a leader epoch")
                .only_with("commits|transactions|standalone_commits"),
            Key::number("fetches", &mut bounds.fetches, 0..=4, "Offset fetches per member"),
            Key::number("leaves", &mut bounds.leaves, 0..=4, "Leaves per member")
                .fault(Event::Leave, "members leaving"),
            Key::number("restarts", &mut bounds.restarts, 0..=4, "Restarts per member, with a new member id")
                .fault(Event::Restart, "member restarts"),
            Key::number("sessions", &mut bounds.sessions, 0..=6, "Session timeouts")
                .fault(Event::SessionTimeout, "session timeouts"),
            Key::number("rebalances", &mut bounds.rebalances, 0..=6, "Rebalance timeouts")
                .fault(Event::RebalanceTimeout, "rebalance timeouts")
                .needs(true, "a rebalance that a member does not join"),
        ]
    }

    fn validate(bounds: &Bounds, _: Mutant) -> Result<(), String> {
        within("outside", bounds.outside, 0..=bounds.members)?;
        require(bounds.statics >> bounds.members == 0, "statics names a member that does not exist")
    }

    fn rebuilt(&self, _: &'static str, rules: Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}

/// What two requests share if they stand for the same choice under different rules: their type, and a commit's offset.
fn kind(input: Input) -> Option<(Discriminant<Request>, Option<u8>)> {
    let Input::Request(request) = input else { return None };
    Some((discriminant(&request), if let Request::Commit(commit) = request { Some(commit.offset) } else { None }))
}
