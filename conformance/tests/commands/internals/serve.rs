//! Plays the built-in traces to the reference's client, with and without mutants.

use std::collections::BTreeSet;

use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::testing::assessment::Requirements;
use fencepost_conformance::testing::replay::{built_in, select};
use fencepost_conformance::testing::serve::{
    Batch, Cluster, DEFAULT_TRACES, FIXED_VARIANT, Play, PlayResult, Script, Unplayable, error_of, judge, of_trace,
    select_batch_by_batch, simulate,
};
use fencepost_fixtures::Document;
use fencepost_fixtures::trace::Body;
use fencepost_reference::client::message::{Answer, Fetch, Question};
use fencepost_reference::client::mutant::Mutant;
use fencepost_reference::client::names::{LeaderEpoch, Offset};
use fencepost_reference::client::rules::Rules;
use fencepost_reference::storage::batch::RecordBatch;
use fencepost_reference::storage::batch_reader::BatchReader;

pub(super) fn script(id: &str) -> Result<Script, Unplayable> {
    Script::of(&select(&[format!("consumer/{id}")]).unwrap()[0].document)
}

#[test]
fn at_least_80_traces_play_and_give_the_errors_that_they_record() {
    let mut played = BTreeSet::new();
    for fixture in select(&["consumer/*".to_owned()]).unwrap() {
        let (Ok(script), Document::Consumer(trace)) = (Script::of(&fixture.document), &fixture.document) else {
            continue;
        };
        let Body::Behaviour(behaviour) = &trace.body else { unreachable!() };
        let id = trace.header.id.to_string();
        let mut answers = behaviour.steps[..trace.header.decisive.unwrap()].iter().flat_map(|step| &step.answer);
        let records_an_error = answers.any(|answer| answer.exception.is_some());
        for (variant, rules) in [("strict", Rules::STRICT), ("kip-320", Rules::KIP_320), ("no-epoch", Rules::NO_EPOCH)]
        {
            let play = simulate(&script, rules);
            assert!(
                !matches!(play.outcome, PlayResult::Stalled(_) | PlayResult::WrongRecords(_)),
                "{id}, {variant}: {play:?}"
            );
            assert!(play.is_decisive || !trace.header.holds_for.iter().any(|name| name == variant), "{id}, {variant}");
            if records_an_error && trace.header.holds_for.iter().any(|name| name == variant) {
                assert!(play.cause.is_some_and(|cause| cause.starts_with("printed `error")), "{id}, {variant}");
            }
        }
        played.insert(id);
    }
    assert!(played.len() >= 80, "{}", played.len());
}

#[test]
fn every_default_trace_plays() {
    let defaults =
        select_batch_by_batch(&DEFAULT_TRACES.map(str::to_owned), true, None, &mut Requirements::default()).unwrap();
    assert_eq!(defaults.len(), 28 + 12 + 2 * built_in().len());
    for fixture in defaults {
        let play = simulate(&Script::of(&fixture.document).unwrap(), Rules::STRICT);
        assert!(play.is_decisive && play.outcome.is_safe(), "{}: {play:?}", fixture.id());
    }
}

/// The script of a log in which broker A has done `operations` after the consumer has read its first record.
fn script_of_log(id: &str, operations: &[String]) -> Result<Script, Unplayable> {
    let steps: Vec<_> = operations.iter().map(|operation| format!("{{at: A, do: {{{operation}}}}}")).collect();
    let text = format!(
        "{{schema: 0, id: {id}, title: A log, protocol: consumer, variant: strict, holds_for: [strict], \
         origin: {{written: {{source: none}}}}, rests_on: [], decisive: 1, start: {{}}, \
         configure: {{brokers: [A], reset: none, read_committed: true}}, \
         setup: [{{at: A, do: {{lead: {{leader_epoch: 1, alone: true}}}}}}, {{at: A, do: {{append: {{records: [r0]}}}}}}, \
         {{at: consumer, do: {{assign: {{committed: {{offset: 0}}}}}}}}, {{read: {{from: A, up_to: 1}}}}], steps: [{}]}}",
        steps.join(", ")
    );
    Script::of(&fencepost_fixtures::reader::document(&text).unwrap())
}

#[test]
fn the_size_of_a_response_does_not_change_what_a_correct_client_reads() {
    let operation = |kind: usize, place: usize| {
        let producer = ["p", "q"][kind % 2];
        match kind {
            0 | 1 => format!("append: {{records: [t{place}], producer: {producer}}}"),
            2..=5 => format!("end_transaction: {{producer: {producer}, commit: {}}}", kind < 4),
            _ => format!("append: {{records: [v{place}]}}"),
        }
    };
    let short = (0..7_usize.pow(3)).map(|code| vec![0, code % 7, code / 7 % 7, code / 49]);
    // The long log needs more requests than a client gets for one response.
    let long = [vec![0; 150], vec![4, 6]].concat();
    let mut compared = 0;
    for kinds in short.chain([long]) {
        let operations: Vec<_> = kinds.iter().enumerate().map(|(place, kind)| operation(*kind, place)).collect();
        let Ok(whole) = script_of_log("consumer/log", &operations) else { continue };
        let split = script_of_log("consumer/batch-by-batch/log", &operations).unwrap();
        let [whole, split] = [whole, split].map(|script| simulate(&script, Rules::STRICT));
        assert_eq!([&whole.outcome, &split.outcome], [&PlayResult::Correct; 2], "{operations:?}");
        let largest = |play: &Play| {
            let sizes = play.exchanges.iter().map(|exchange| match &exchange.response {
                Answer::Fetched(Ok(fetched)) => fetched.records.len(),
                _ => 0,
            });
            sizes.max().unwrap()
        };
        assert!(largest(&split) == 1 && largest(&whole) > 1, "{operations:?}");
        compared += 1;
    }
    assert!(compared > 80, "{compared}");
}

#[test]
fn outcomes_name_the_offsets() {
    let (java, old) = (Rules::KIP_320, Rules::NO_EPOCH);
    for (id, rules, passes, outcome) in [
        ("s20/goes-where-the-logs-part-earliest", java, true, "correct"),
        ("s20/goes-where-the-logs-part-earliest", old, false, "records skipped silently (offsets 3, 4)"),
        ("s20/goes-where-the-logs-part-latest", old, false, "records skipped silently (offsets 3, 4)"),
        ("s20/truncation-is-seen", java, true, "truncation reported (offsets 3, 4)"),
        ("reset/none", java, true, "correct"),
        ("regression/kafka-19902-*-epoch-latest", java, true, "correct (the reset policy skips offset 2)"),
        ("regression/kafka-19902-*-epoch-earliest", java, true, "correct (the reset policy repeats offsets 0, 1)"),
        ("transactions/aborted", java.with(Mutant::AbortedHandedOut), false, "wrong records (offset 1)"),
        (
            "commit/offset-alone-restarts-unvalidated",
            java,
            true,
            "records skipped silently (offsets 3, 4); the fixed variant cannot avoid this either",
        ),
    ] {
        let script = script(id).unwrap();
        let judgement = judge(&script, &simulate(&script, rules), "kip-320", None);
        assert_eq!((judgement.verdict.is_pass(), judgement.outcome.unwrap().as_str()), (passes, outcome), "{id}");
    }
}

#[test]
fn s15_is_a_known_bug_of_kafka_and_fails_against_the_fixed_variant() {
    let script = script("s15/replaced-record-accepted-earliest").unwrap();
    let play = simulate(&script, Rules::KIP_320);
    let known = judge(&script, &play, "kip-320", None);
    assert_eq!(known.verdict, Verdict::KnownBug { is_subject: false });
    assert!(known.outcome.unwrap().starts_with("records skipped silently (offset 2); known bug S15"));
    assert!(matches!(judge(&script, &play, FIXED_VARIANT, None).verdict, Verdict::Failed(_)));
}

/// librdkafka sends epoch 0 or its previous epoch if the metadata has none.
#[test]
fn a_broker_that_reports_no_leader_epoch_does_not_fence() {
    let script = script("regression/redpanda-1181-no-leader-epochs").unwrap();
    let mut cluster = Cluster::new(&script);
    cluster.enter(script.phases.last().unwrap());
    let leader = cluster.deliver_metadata();
    let fetch = Fetch { offset: Offset(3), current_leader_epoch: Some(LeaderEpoch(0)), last_epoch: None, topic: None };
    assert_eq!(error_of(&cluster.respond(leader.broker, &Question::Fetch(fetch)).answer), None);
}

#[test]
fn the_same_leader_fences_a_fetch_only_if_it_has_an_epoch() {
    let script = script("s20/same-leader-returns").unwrap();
    let mut cluster = Cluster::new(&script);
    cluster.deliver_metadata();
    cluster.enter(script.phases.last().unwrap());
    for (current_leader_epoch, is_fenced) in [(Some(LeaderEpoch(1)), true), (None, false)] {
        let fetch = Fetch { offset: Offset(5), current_leader_epoch, last_epoch: None, topic: None };
        assert_eq!(error_of(&cluster.respond(0, &Question::Fetch(fetch)).answer).is_some(), is_fenced);
    }
}

#[test]
fn a_harmless_play_that_ends_before_the_decisive_step_does_not_pass() {
    let mut script = script("s20/truncation-is-seen").unwrap();
    // The client reports the truncation, which ends the play before its last phase.
    script.decisive.phase = script.phases.len() - 1;
    let play = simulate(&script, Rules::KIP_320);
    assert!(play.outcome.is_safe());
    assert!(matches!(judge(&script, &play, "kip-320", None).verdict, Verdict::Inconclusive(_)));
}

/// Decodes the bytes that a client gets for a fetch at `offset`: each batch's last offset, with its records' offsets.
fn served_batches(id: &str, offset: i64) -> Vec<(i64, Vec<i64>)> {
    let script = script(id).unwrap();
    let mut cluster = Cluster::new(&script);
    cluster.enter(&script.phases[0]);
    let leader = cluster.deliver_metadata().broker;
    let fetch = Fetch { offset: Offset(offset), current_leader_epoch: None, last_epoch: None, topic: None };
    let decode = |batch: &Batch| {
        let bytes = batch.encode(batch.producer().map(|_| 1)).unwrap();
        let stored = BatchReader::new(&bytes).next().unwrap().unwrap();
        let unpacked = stored.unpacked(bytes.len()).unwrap();
        (stored.last_offset().0, unpacked.records().unwrap().iter().map(|record| record.offset.0).collect())
    };
    cluster.respond(leader, &Question::Fetch(fetch)).batches.iter().map(decode).collect()
}

#[test]
fn a_cleaned_batch_keeps_its_last_offset_and_ends_the_response() {
    assert_eq!(served_batches("compacted/missing-offsets", 2), [(6, vec![4, 6])]);
    assert_eq!(served_batches("compacted/batch-without-its-tail", 2), [(3, vec![0, 1])]);
    assert_eq!(served_batches("compacted/empty-batch", 0), [(0, vec![0]), (2, vec![])]);
    assert_eq!(served_batches("compacted/empty-marker", 1), [(3, vec![])]);
    assert_eq!(served_batches("compacted/empty-marker", 4), [(4, vec![4])]);
}

/// The base offsets of the batches with a delete horizon, and the offsets of the tombstones.
fn horizons_and_tombstones(id: &str) -> [Vec<i64>; 2] {
    let script = script(id).unwrap();
    let (mut horizons, mut tombstones) = (Vec::new(), Vec::new());
    let batches = of_trace(script.phases[0].real_leader().view().log, &script.appended, |_| false);
    for batch in batches.iter().filter(|batch| batch.records().next().is_some()) {
        let bytes = batch.encode(batch.producer().map(|_| 1)).unwrap();
        // The attributes end at byte 22 of the header.
        horizons.extend((bytes[22] & 0x40 != 0).then_some(batch.offsets().start));
        let records = RecordBatch::new(&bytes).unwrap().records().unwrap();
        tombstones.extend(records.iter().filter(|record| record.value.is_none()).map(|record| record.offset.0));
    }
    [horizons, tombstones]
}

#[test]
fn only_a_cleaned_tombstone_or_a_marker_without_data_has_a_delete_horizon() {
    assert_eq!(horizons_and_tombstones("tombstones/before-a-cleaning"), [vec![], vec![3, 5]]);
    assert_eq!(horizons_and_tombstones("tombstones/with-a-horizon"), [vec![1, 2], vec![1, 4]]);
    assert_eq!(horizons_and_tombstones("tombstones/expired"), [vec![1, 4], vec![]]);
    assert_eq!(horizons_and_tombstones("tombstones/in-transactions"), [vec![2, 4, 5], vec![6, 9]]);
}

#[test]
fn an_unplayable_trace_says_why() {
    for (id, reason) in [
        ("s16/late-answer-taken", Unplayable::LateResponse),
        ("commit/after-a-seek", Unplayable::Seek),
        ("commit/epoch-before-any-metadata", Unplayable::StartOrder),
        ("truncation/grown-since", Unplayable::AfterError),
        ("new-leader/row-1-no-leader", Unplayable::Function),
    ] {
        assert_eq!(script(id).unwrap_err(), reason, "{id}");
    }
}
