//! The parts of each KIP. A KIP is kept without a qualification only if the run has tested all of them.

use std::collections::BTreeSet;

use fencepost_bugs::Bug;
use fencepost_fixtures::consumer::CONSUMER;
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Document, Protocol, compaction, fencing, replication};

use super::promises::Judged;
use super::situations::{
    AFTER_FAIL_OVER, COMMITTED, EXPIRY, IN_TRANSACTION, OLDER_OWNER_ACCEPTED, RESTARTED, STALE_MESSAGES,
    TOMBSTONE_LIFETIME, UNCOMMITTED_KEPT, UNKNOWN_EPOCH,
};
use crate::replay::bugs::{fixes, ids_of};
use crate::replay::observed::{Observed, View};
use crate::replay::situations::MARKER_KEPT;
use crate::targets::{Feature, Kind};

struct Part {
    /// It completes "the run did not test ...".
    name: &'static str,
    /// Histories have tested it if they had all of these situations. It is empty if they cannot.
    situations: &'static [&'static str],
    /// True if a pass of this trace tests it. The flag is true for a trace that fails with one of the KIP's bugs.
    is_in: fn(&Document, bool, View<'_>) -> bool,
}

const fn truncation(situations: &'static [&'static str]) -> Part {
    Part { name: "a follower's truncation", situations, is_in: |trace, is_own, _| is_own && has_follower(trace) }
}

const UNCLEAN: Part = Part {
    name: "an unclean election",
    situations: &[COMMITTED],
    is_in: |trace, _, _| {
        let Document::Replication(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
        it.configure.unclean_election && has_follower(trace)
    },
};
const RESTART: Part = Part {
    name: "a replica's restart",
    situations: &[RESTARTED],
    is_in: |trace, _, _| {
        let Document::Replication(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
        it.steps.iter().any(|step| matches!(step.operation, replication::Operation::Start(_))) && has_follower(trace)
    },
};
const KIP_101: &[Part] = &[truncation(&[UNCOMMITTED_KEPT]), UNCLEAN, RESTART];
const KIP_279: &[Part] = &[truncation(&[UNKNOWN_EPOCH]), UNCLEAN];

pub(super) const FENCED_FOLLOWER: &str = "the fencing of a follower";
const KIP_320: &[Part] = &[
    Part {
        name: FENCED_FOLLOWER,
        situations: &STALE_MESSAGES,
        is_in: |trace, is_own, _| is_own && has_follower(trace),
    },
    Part {
        name: "a consumer's detection of a truncation",
        situations: &[],
        is_in: |trace, is_own, view| {
            let Document::Consumer(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
            let mut nodes = it.steps.iter().filter_map(|step| step.at.as_ref());
            is_own && view.abilities.runs_consumer && nodes.any(|node| node.as_str() == CONSUMER)
        },
    },
];

const KIP_534: &[Part] = &[
    Part {
        name: "a tombstone's retention in a running log",
        situations: &TOMBSTONE_LIFETIME,
        is_in: |trace, is_own, _| is_own && !of_log(trace).is_empty(),
    },
    Part {
        name: "a marker's retention (it needs the features `transactions` and `markers`)",
        situations: &[MARKER_KEPT],
        is_in: |trace, is_own, view| {
            let has_marker = of_log(trace).iter().any(|it| matches!(it, compaction::Operation::EndTransaction(_)));
            is_own && has_marker && view.hello.kinds.contains(&Kind::State)
        },
    },
    Part {
        name: "a restart of a cleaned log",
        situations: &[],
        is_in: |trace, _, _| {
            use compaction::Operation::{Clean, Crash, Restart};
            let mut cleaned = of_log(trace).into_iter().skip_while(|it| !matches!(it, Clean(_)));
            cleaned.any(|it| matches!(it, Restart(_) | Crash(_)))
        },
    },
];

const KIP_1251: &[Part] = &[
    Part {
        name: "the commits of a running group",
        situations: &[OLDER_OWNER_ACCEPTED],
        is_in: |trace, is_own, _| is_own && group_has(trace, |_| true),
    },
    Part {
        name: "transactional commits",
        situations: &IN_TRANSACTION,
        is_in: |trace, is_own, _| is_own && group_has(trace, |it| matches!(it, fencing::Operation::TxnCommit(_))),
    },
    Part {
        name: "a coordinator's fail-over",
        situations: &AFTER_FAIL_OVER,
        is_in: |trace, is_own, _| is_own && group_has(trace, |it| matches!(it, fencing::Operation::FailOver(_))),
    },
    Part {
        name: "an expired session",
        situations: &[EXPIRY],
        is_in: |trace, _, _| group_has(trace, |it| matches!(it, fencing::Operation::Expire(_))),
    },
];

/// The parts of the KIP that neither a passed trace nor a history has tested.
pub(super) fn untested(kip: &str, view: View<'_>, observed: &[Observed<'_>], judged: &[Judged]) -> Vec<&'static str> {
    let parts = match kip {
        "KIP-101" => KIP_101,
        "KIP-279" => KIP_279,
        "KIP-320" => KIP_320,
        "KIP-534" => KIP_534,
        "KIP-1251" => KIP_1251,
        _ => unreachable!("{kip} has no parts"),
    };
    let own: BTreeSet<_> = Bug::among(fixes(), kip).into_iter().flat_map(ids_of).collect();
    let passed = || observed.iter().filter(|it| it.is_pass());
    let has = |judged: &Judged, part: &Part| {
        !part.situations.is_empty() && part.situations.iter().all(|it| judged.situations.contains_key(it))
    };
    let is_tested = |part: &Part| {
        judged.iter().any(|it| has(it, part))
            || passed().any(|it| part.situations.iter().any(|name| it.replay.coverage.situations.contains(name)))
            || passed().any(|it| (part.is_in)(it.written, own.contains(it.id().as_str()), view))
    };
    let mut names: Vec<_> = parts.iter().filter(|part| !is_tested(part)).map(|part| part.name).collect();
    if names.is_empty() && judged.iter().any(|it| has(it, &parts[0]) && !it.skipped.is_empty()) {
        names.push("the requests that the target skipped");
    }
    names
}

/// True if the target runs replicas that follow each other. A consumer or a set of functions has none, whatever its features are.
pub(super) fn has_replicas(view: View<'_>) -> bool {
    let hello = view.hello;
    hello.protocols.contains(&Protocol::Replication)
        && hello.kinds.iter().any(|kind| *kind != Kind::Function)
        && hello.features.contains(&Feature::Convergence)
}

/// Says why the KIP cannot count as kept, if the `untested` parts include the fault that it is about.
pub(super) fn missing_fault(untested: &[&str], view: View<'_>) -> Option<String> {
    let has = |feature| view.hello.features.contains(&feature);
    let (fault, feature) = if untested.contains(&RESTART.name) {
        ("no replica restarted", Feature::Restart)
    } else if untested.contains(&FENCED_FOLLOWER) && has_replicas(view) {
        // A target without replicas can still keep the consumer's half of KIP-320.
        ("no replica received a message from an earlier leader epoch", Feature::Network)
    } else {
        return None;
    };
    let advice =
        if has(feature) { "`test` plays".to_owned() } else { format!("with the feature `{feature}`, `test` plays") };
    Some(format!("{fault} in this run; {advice} that fault"))
}

/// True if both a leader and its follower take part.
fn has_follower(trace: &Document) -> bool {
    let Document::Replication(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
    let deliveries = it.steps.iter().filter(|step| matches!(step.operation, replication::Operation::Deliver(_)));
    let receivers: BTreeSet<_> = deliveries.map(|step| &step.at).collect();
    receivers.len() > 1 || it.steps.iter().any(|step| matches!(step.operation, replication::Operation::Follow(_)))
}

fn of_log(trace: &Document) -> Vec<&compaction::Operation> {
    let Document::Compaction(Trace { body: Body::Behaviour(it), .. }) = trace else { return Vec::new() };
    it.setup.iter().chain(it.steps.iter().map(|step| &step.operation)).collect()
}

fn group_has(trace: &Document, is_wanted: fn(&fencing::Operation) -> bool) -> bool {
    let Document::Fencing(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
    it.setup.iter().chain(it.steps.iter().map(|step| &step.operation)).any(is_wanted)
}
