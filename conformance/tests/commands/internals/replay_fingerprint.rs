//! Tests of `replay::fingerprint`.

use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::replayer::{Counts, Replay};
use fencepost_conformance::testing::replay::{Fingerprint, Source, TraceResult, fingerprints};
use fencepost_fixtures::Protocol;

/// A passed trace with `answers` steps.
fn passed(answers: usize, holds_for: &str) -> TraceResult {
    let (id, compared) = (format!("replication/t{answers}").parse().unwrap(), Counts { answers, ..Counts::default() });
    let replay = Replay { compared, as_written: Some(true), ..Verdict::Passed.into() };
    let result = TraceResult::new(&id, "", Protocol::Replication, Source::Trace, replay);
    TraceResult { holds_for: vec![holds_for.to_owned()], ..result }
}

#[test]
fn the_variant_with_the_fewest_exceptions_wins_and_the_shortest_trace_breaks_a_tie() {
    let results = [passed(1, "kip-320"), passed(2, "kafka-4.4"), passed(3, "kafka-4.4")];
    let found = |results| {
        let Fingerprint { like, exceptions, .. } = fingerprints(results).remove(0);
        (like, exceptions)
    };
    assert_eq!(found(&results), (vec!["kafka-4.4"], vec![results[0].id.clone()]));
    assert_eq!(found(&results[..2]), (vec!["kip-320"], vec![results[1].id.clone()]));
}
