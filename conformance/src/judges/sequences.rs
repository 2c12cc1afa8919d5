//! The promise that the random sequences of `fuzz` test: the agreement with a Kafka release.

use crate::assessment::kips::{Criterion, KIP_1251};
use crate::assessment::promises::{Breach, Judged, Promise, PromiseResult};
use crate::fuzz::campaign::{Campaign, Difference, NEEDS_KIP_1251};
use crate::fuzz::{Fuzzer, Workload};
use crate::judges::Judge as _;
use crate::judges::log::judge::Log;
use crate::replay::cause::Promise as LogPromise;
use crate::replay::replayer::own_cleaner::harm_of;
use crate::replay::verdict::Verdict;
use crate::report::failure::lines;
use crate::saving::Output;

const SEQUENCE: &str = "a sequence of which the target skips nothing";
const GROUP_MATCHES: Promise = Promise::optional("group-matches-kafka", SEQUENCE);
const LOG_MATCHES: Promise = Promise::optional("log-matches-kafka", SEQUENCE);
const CONTROLLER_MATCHES: Promise = Promise::optional("controller-matches-kafka", SEQUENCE);
const TIERING_MATCHES: Promise = Promise::optional("tiering-matches-kafka", SEQUENCE);
pub(crate) const COMPARISONS: [Promise; 4] = [GROUP_MATCHES, LOG_MATCHES, CONTROLLER_MATCHES, TIERING_MATCHES];

const GROUP_KIPS: &[Criterion] = &[Criterion {
    kip: KIP_1251,
    kept_in: &[NEEDS_KIP_1251],
    cases: NEEDS_KIP_1251,
    outcomes: None,
    hidden_by: &[GROUP_MATCHES.name],
}];

/// With an `output`, this saves the trace of each difference that is not allowed.
pub fn judged(
    fuzzer: &Fuzzer<'_>,
    campaign: &Campaign,
    allowed: &[String],
    mut output: Option<&mut Output<'_>>,
) -> Judged {
    let (promises, kips): (&[Promise], _) = match fuzzer.workload {
        Workload::Compaction if fuzzer.has_own_cleaner() => (Log::PROMISES, Log::KIPS),
        Workload::Compaction => (&[LOG_MATCHES], &[]),
        Workload::Fencing => (&[GROUP_MATCHES], GROUP_KIPS),
        Workload::Controller => (&[CONTROLLER_MATCHES], &[]),
        Workload::Tiering => (&[TIERING_MATCHES], &[]),
    };
    let general = promises[promises.len() - 1].name;
    let results = promises.iter().map(|promise| PromiseResult::new(*promise, allowed)).collect();
    let mut judged = Judged::new(fuzzer.workload.protocol(), results, kips);
    let differing = campaign.differences.iter().filter(|it| it.verdict.failure().is_some()).count();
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
    for Difference { seed, trace, verdict, promise, harms, unjudged, .. } in &campaign.differences {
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
                result.broken = 1;
                result.breach = Some(Breach { requests, saved, ..Breach::new(name, message, message.to_owned()) });
                judged.situations.insert(message, 1);
                result.harms.extend(harms);
                result.unjudged = *unjudged;
            }
            _ => unreachable!("these are no differences"),
        }
    }
    judged
}
