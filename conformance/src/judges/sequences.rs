//! The promises that the random sequences of `fuzz` test: those of a log, and the agreement with a Kafka release.

use fencepost_fixtures::Protocol;

use crate::assessment::kips::{Criterion, KIP_1251};
use crate::assessment::promises::{Breach, Judged, Promise, PromiseResult};
use crate::assessment::situations::TOMBSTONE_LIFETIME;
use crate::fuzz::campaign::{Campaign, Difference, NEEDS_KIP_1251, harm_of};
use crate::fuzz::{Fuzzer, Workload};
use crate::replay::cause::Promise as LogPromise;
use crate::replay::result::TraceResult;
use crate::replay::verdict::Verdict;
use crate::report::failure::lines;
use crate::saving::Output;

const SEQUENCE: &str = "a sequence of which the target skips nothing";
/// For a log with its own cleaner, the responses that no cleaning can change, such as the offsets of an append.
const RESPONSES: Promise = Promise::required("responses-are-right", SEQUENCE);
const GROUP_MATCHES: Promise = Promise::optional("group-matches-kafka", SEQUENCE);
const LOG_MATCHES: Promise = Promise::optional("log-matches-kafka", SEQUENCE);
const CONTROLLER_MATCHES: Promise = Promise::optional("controller-matches-kafka", SEQUENCE);
const TIERING_MATCHES: Promise = Promise::optional("tiering-matches-kafka", SEQUENCE);
pub(crate) const COMPARISONS: [Promise; 4] = [GROUP_MATCHES, LOG_MATCHES, CONTROLLER_MATCHES, TIERING_MATCHES];
pub(crate) const LOG_PROMISES: [Promise; 9] = [
    Promise::required(LogPromise::RecordKept.name(), "a `read` of a live record after a `clean`"),
    Promise::required(LogPromise::KeyStaysDeleted.name(), "a tombstone that is removed"),
    Promise::required(LogPromise::RetentionHonoured.name(), "a `read` of a young tombstone after a `clean`"),
    Promise::required(LogPromise::TombstoneRemoved.name(), "a `clean` after a tombstone has expired"),
    Promise::required(LogPromise::ValueRemoved.name(), "a `clean` after a value was replaced"),
    Promise::required(LogPromise::ReadsAreExact.name(), "a `read` after a `clean`"),
    Promise::optional(LogPromise::TimestampsKept.name(), "`look_up_ms` or `look_up` after a `clean`"),
    Promise::optional(LogPromise::EndReachable.name(), "a `read` with `batches` that returns `next`, and a `clean`"),
    RESPONSES,
];

const GROUP_KIPS: &[Criterion] = &[Criterion {
    kip: KIP_1251,
    kept_in: &[NEEDS_KIP_1251],
    cases: NEEDS_KIP_1251,
    outcomes: None,
    hidden_by: &[GROUP_MATCHES.name],
}];
const LOG_KIPS: &[Criterion] = &[Criterion {
    kip: "KIP-534",
    kept_in: &TOMBSTONE_LIFETIME,
    cases: "a tombstone within its retention, and after it",
    outcomes: Some([LogPromise::RetentionHonoured.breach(), ""]),
    hidden_by: &[LogPromise::TombstoneRemoved.name(), LogPromise::KeyStaysDeleted.name()],
}];

/// With an `output`, this saves the trace of each difference that is not allowed.
pub fn judged(
    fuzzer: &Fuzzer<'_>,
    campaign: &Campaign,
    allowed: &[String],
    mut output: Option<&mut Output<'_>>,
) -> Judged {
    let (promises, kips): (&[Promise], _) = match fuzzer.workload {
        Workload::Compaction if fuzzer.has_own_cleaner() => (&LOG_PROMISES, LOG_KIPS),
        Workload::Compaction => (&[LOG_MATCHES], &[]),
        Workload::Fencing => (&[GROUP_MATCHES], GROUP_KIPS),
        Workload::Controller => (&[CONTROLLER_MATCHES], &[]),
        Workload::Tiering => (&[TIERING_MATCHES], &[]),
    };
    let general = promises[promises.len() - 1].name;
    let results = promises.iter().map(|promise| PromiseResult::new(*promise, allowed)).collect();
    let mut judged = Judged::new(fuzzer.workload.protocol(), results, kips);
    let differing = campaign.differing.len();
    (judged.histories, judged.finished) = ((campaign.agreed.len() + differing) as u64, campaign.agreed.clone());
    (judged.operations, judged.situations) = (campaign.operations, campaign.situations.clone());
    judged.situations.insert(general, judged.histories);
    for result in &mut judged.promises {
        result.tested = judged.situations.get(result.promise.name).copied().unwrap_or_default();
    }
    if let Some((reason, _)) = campaign.inconclusive.iter().max_by_key(|(_, count)| **count) {
        let count = campaign.inconclusive.values().sum::<u64>();
        judged.skipped.insert(format!("a request in {count} further sequences, for example: {reason}"));
    }
    for Difference { seed, trace, verdict, promise, histories, harms, unjudged, .. } in &campaign.differences {
        let count = histories.len() as u64;
        let name = promise.map_or(general, LogPromise::name);
        let mut save =
            |name: &str| output.as_mut()?.save_sequence(&format!("{}-{name}-{seed}", fuzzer.workload), trace);
        let result = judged.promises.iter_mut().find(|it| it.promise.name == name).expect("a promise of the workload");
        match verdict {
            Verdict::Broken(breakdown) => judged.fault = Some((breakdown.fault.with_seed(*seed), save("broken"))),
            Verdict::Failed(failure) => {
                let message = harm_of(*promise);
                let notes = failure.notes.iter().map(|note| format!("Note: {note}"));
                let requests = lines(&failure.abridged()).into_iter().chain(notes).collect();
                let saved = (!result.is_allowed).then(|| save(name)).flatten();
                result.broken = count;
                result.breach = Some(Breach { requests, saved, ..Breach::new(name, message, message.to_owned()) });
                judged.situations.insert(message, count);
                result.harms.extend(harms);
                result.unjudged = *unjudged;
            }
            _ => unreachable!("these are no differences"),
        }
    }
    judged
}

/// A log's built-in traces are judged by the same promises as its sequences, so they count for those.
pub(crate) fn add_traces(judged: &mut [Judged], traces: &[TraceResult]) {
    let Some(judged) = judged.iter_mut().find(|it| it.protocol == Protocol::Compaction) else { return };
    for situation in traces.iter().flat_map(|trace| &trace.replay.coverage.situations) {
        *judged.situations.entry(situation).or_default() += 1;
    }
    for result in &mut judged.promises {
        for TraceResult { id, replay, .. } in traces {
            let name = result.promise.name;
            result.tested += u64::from(replay.coverage.promises.iter().flatten().any(|promise| promise.name() == name));
            if let Some(promise) = replay.verdict.promises().find(|promise| promise.name() == name) {
                let breach = Breach::new(name, promise.breach(), promise.breach().to_owned());
                result.broken += 1;
                result.breach.get_or_insert(Breach { requests: vec![format!("The trace {id} shows it.")], ..breach });
            }
        }
    }
}
