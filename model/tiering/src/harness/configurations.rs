//! The variants and the named bounds.

use serde_json::json;

use super::keys;
use crate::Tiering;
use crate::setting::{Bounds, Budget, Mutant, Rules, Setting};
use fencepost_engine::harness::scenario::{EXPOSES, Scenarios};
use fencepost_engine::harness::tunable::{Tunable, Variant, mutants};
use fencepost_engine::keys::Key;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Tier::{Full, Smoke};
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};

pub const KAFKA: &str = "kafka-4.4";
pub const FIXED: &str = "tier-checked";

type List = Scenarios<Mutant, Bounds>;

const NONE: Budget = Budget::NONE;

const fn two(budget: Budget) -> Bounds {
    Bounds { budget, ..Bounds::IDLE }
}

/// Broker B starts empty and outside the ISR.
const fn with_new_replica(uploaded: u8, budget: Budget) -> Bounds {
    Bounds { outside: 1, uploaded, ..two(budget) }
}

const fn unclean(uploaded: u8, budget: Budget) -> Bounds {
    Bounds { unclean: true, ..with_new_replica(uploaded, budget) }
}

const fn sized(records: u8, bounds: Bounds) -> Bounds {
    Bounds { retention_size: Some(records), ..bounds }
}

const BOOTSTRAP: Bounds =
    with_new_replica(1, Budget { writes: 1, elections: 1, epoch_bumps: 1, store_failures: 1, ..NONE });
const TRANSACTION: Bounds = with_new_replica(0, Budget { transactional: 1, rolls: 1, ..NONE });
const EXPIRY: Bounds = Bounds { uploaded: 1, ..two(Budget { expirations: 1, ..NONE }) };
const TRUNCATION: Bounds = unclean(2, Budget { writes: 1, rolls: 1, elections: 1, ..NONE });
const RESTART: Bounds = with_new_replica(2, Budget { deletions: 1, restarts: 1, ..NONE });
/// The leader changes while the store fails.
const STARTER: Bounds =
    Bounds { uploaded: 1, ..two(Budget { writes: 1, rolls: 2, elections: 2, store_failures: 1, ..NONE }) };

/// The default check and `audit` run only these bounds, which together have a few thousand states.
const DEFAULT: &[&str] = &["bootstrap", "transaction", "off-and-on", "expiry", "unclean-deletion"];

fn designs(list: &mut List) {
    let mut add = |name, bounds, reason| {
        let tier = if DEFAULT.contains(&name) { Smoke } else { Full };
        list.add(tier, name, bounds).about(reason).under(&[KAFKA, FIXED]);
    };
    add("bootstrap", BOOTSTRAP, "a new replica's download fails, and the leader epoch changes");
    add("transaction", TRANSACTION, "a new replica starts inside a transaction");
    add(
        "bootstrap-crash",
        with_new_replica(1, Budget { writes: 1, crashes: 1, deletions: 1, ..NONE }),
        "a broker crashes in a bootstrap, or before it checkpoints its log start",
    );
    add(
        "late-upload",
        two(Budget { writes: 2, rolls: 2, elections: 1, late_records: 1, ..NONE }),
        "a deposed leader's upload finishes after its successor's",
    );
    add(
        "off-and-on",
        Bounds { uploaded: 1, ..two(Budget { switches: 2, ..NONE }) },
        "tiering is switched off and on again",
    );
    add(
        "failed-purge",
        Bounds { uploaded: 2, ..two(Budget { switches: 2, elections: 1, store_failures: 1, ..NONE }) },
        "the store fails while tiering is switched off",
    );
    add(
        "copy-paused",
        Bounds { uploaded: 1, ..two(Budget { writes: 1, rolls: 1, expirations: 1, copy_switches: 2, ..NONE }) },
        "records expire while copying is switched off",
    );
    add("expiry", EXPIRY, "the leader deletes an expired segment before its follower knows the log start");
    add(
        "size",
        sized(1, with_new_replica(2, Budget { deletions: 1, ..NONE })),
        "retention by size follows DeleteRecords",
    );
    add(
        "size-after-upload",
        sized(2, Bounds { uploaded: 1, ..two(Budget { writes: 1, rolls: 1, elections: 1, ..NONE }) }),
        "a new leader applies retention by size before it has learnt of the last upload",
    );
    add(
        "last-tiered",
        Bounds { last_tiered: true, ..with_new_replica(1, Budget { writes: 1, deletions: 1, ..NONE }) },
        "a new replica starts after the last upload (KIP-1023)",
    );
    add(
        "empty-tier",
        Bounds { last_tiered: true, ..with_new_replica(0, Budget { writes: 1, deletions: 1, ..NONE }) },
        "a new replica with KIP-1023 joins a leader that has uploaded nothing",
    );
    add(
        "all-uploaded",
        Bounds { last_tiered: true, ..with_new_replica(1, NONE) },
        "a new replica with KIP-1023 joins a leader that has uploaded its whole log",
    );
    add(
        "unclean-cut",
        unclean(0, Budget { writes: 3, rolls: 2, elections: 1, ..NONE }),
        "an unclean election cuts the log inside an uploaded segment",
    );
    add("unclean-truncation", TRUNCATION, "a former leader truncates records that it has uploaded");
    add(
        "unclean-deletion",
        unclean(0, Budget { writes: 2, deletions: 1, elections: 1, ..NONE }),
        "a former leader truncates below the offset of DeleteRecords",
    );
    add(
        "unclean-return",
        unclean(1, Budget { elections: 2, late_records: 1, ..NONE }),
        "an empty replica leads between two terms of the first leader",
    );
}

/// Bounds that reach the events of the known limits. Kafka's own bugs would hide those, so only the fixed rules run.
fn limits(list: &mut List) {
    let mut add = |name, bounds, reason| {
        list.add(Full, name, bounds).about(reason).under(&[FIXED]);
    };
    let returns = unclean(1, Budget { elections: 2, ..NONE });
    add(
        "unclean-lag",
        Bounds { brokers: 3, late_metadata: true, ..returns },
        "a follower's index lags behind an empty leader's deletion",
    );
    add(
        "unclean-start",
        unclean(0, Budget { writes: 2, rolls: 1, deletions: 1, elections: 1, ..NONE }),
        "an upload follows DeleteRecords, which the next leader has missed",
    );
    add(
        "unclean-bootstrap",
        unclean(0, Budget { writes: 2, rolls: 2, elections: 1, new_replicas: 1, ..NONE }),
        "a new replica bootstraps from a segment that an unclean election has cut",
    );
    add(
        "unclean-marker",
        sized(0, unclean(0, Budget { transactional: 1, rolls: 2, elections: 2, ..NONE })),
        "a returning leader has the records of a transaction, but not its deleted marker",
    );
    add(
        "unclean-transaction",
        unclean(0, Budget { writes: 2, transactional: 1, deletions: 2, elections: 1, ..NONE }),
        "two leaders delete different records at one offset, and the first was in a transaction",
    );
}

/// The fixes hide some bugs, so those are planted in Kafka's rules.
fn planted(list: &mut List) {
    let overlap = ("overlap", two(Budget { writes: 2, rolls: 2, elections: 1, expirations: 2, ..NONE }));
    let covered = ("covered", two(Budget { writes: 3, rolls: 3, elections: 1, ..NONE }));
    let epochs = ("size-of-epochs", sized(2, two(Budget { writes: 2, rolls: 1, epoch_bumps: 1, ..NONE })));
    let failure = ("size-of-failures", sized(1, two(Budget { writes: 1, rolls: 1, store_failures: 1, ..NONE })));
    let tiers = ("size-of-tiers", sized(1, Bounds { uploaded: 1, ..two(Budget { shrinks: 1, restarts: 1, ..NONE }) }));
    for (variant, mutant, (name, bounds), properties) in [
        (KAFKA, Mutant::OverlapsStayIndexed, covered, &["T1"] as &[_]),
        (FIXED, Mutant::CursorPassesEpoch, ("unclean-truncation", TRUNCATION), &["T9"]),
        (FIXED, Mutant::RestartDropsRemoteRange, ("restart", RESTART), &["T2"]),
        (FIXED, Mutant::StartNotCheckpointed, ("restart", RESTART), &["T5", "T8"]),
        (FIXED, Mutant::DeletesBeforeStartMoves, ("expiry", EXPIRY), &["T5"]),
        (FIXED, Mutant::LocalStartLeftBehind, ("bootstrap", BOOTSTRAP), &["T1"]),
        (FIXED, Mutant::LastSegmentSetsStart, overlap, &["T5"]),
        (FIXED, Mutant::OverlapNeverExpires, overlap, &["T10"]),
        (KAFKA, Mutant::SegmentCountedPerEpoch, epochs, &["T2"]),
        (KAFKA, Mutant::FailedCopyCounted, failure, &["T2"]),
        (KAFKA, Mutant::BothTiersCounted, tiers, &["T2"]),
        (KAFKA, Mutant::LastUploadCountedTwice, tiers, &["T2"]),
        (FIXED, Mutant::BootstrapSkipsEpochs, ("bootstrap", BOOTSTRAP), &["T6"]),
        (FIXED, Mutant::BootstrapSkipsSnapshot, ("transaction", TRANSACTION), &["T4", "T7"]),
        (FIXED, Mutant::ReadIgnoresEpoch, ("unclean-truncation", TRUNCATION), &["T3"]),
    ] {
        list.add(Full, name, bounds).about(EXPOSES).mutant(variant, mutant).violates(properties);
    }
}

pub(super) fn scenarios() -> List {
    List::of(FIXED, &[designs, limits, planted]).with_general(Bounds::IDLE).with_starters(KAFKA, [STARTER; 2])
}

impl Catalogue for Tiering {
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

impl Tunable for Tiering {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = Rules;

    const FIXED: &'static str = FIXED;

    fn variants() -> Vec<Variant> {
        vec![
            Variant {
                name: KAFKA,
                summary: "A replica's leader epoch cache decides which remote segments it reads, trusts and deletes.",
                kafka: &["3.9", "4.0", "4.1", "4.2", "4.3", "4.4"],
                rules: json!(Rules::KAFKA),
            },
            Variant {
                name: FIXED,
                summary: "The fixed variant, with our proposed rules: a bootstrap is complete or repeated, and a replica trusts only uploads that exist and continue its log.",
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
        keys::keys(bounds)
    }

    fn validate(bounds: &Bounds, _: Mutant) -> Result<(), String> {
        keys::validate(bounds)
    }

    fn rebuilt(&self, variant: &'static str, rules: Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(variant, Setting { rules, bugs: Bugs::of(mutants), bounds })
    }
}
