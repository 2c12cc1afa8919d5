//! `fuzz`: compares a target with the reference on random operations.

use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Instant;

use fencepost_bugs::KafkaRelease;
use fencepost_fixtures::program::counted;
use fencepost_run::{Outputs, TestFolder, interruption_flag};

use super::output::{cannot_write, report_fault};
use super::spinner::Spinner;
use super::{Open, close, unknown};
use crate::assessment::Assessment;
use crate::assessment::kips::judge_histories;
use crate::fuzz::campaign::{Campaign, Difference};
use crate::fuzz::{Fuzzer, Workload};
use crate::judges::sequences;
use crate::protocols::adapter::mutants;
use crate::replay::design::unknown_variant;
use crate::replay::result::{Run, Source, TraceResult};
use crate::replay::verdict::{Counts, Replay, Verdict};
use crate::subjects::{Instance, Subject};
use crate::targets::{Feature, Hello};

/// The default of `--count` for a comparison with the reference.
const SEQUENCES: u64 = 1000;
const OWN_CLEANER_SEEDS: u64 = 500;

pub(crate) struct Request<'a> {
    /// Those that `--protocol` selects.
    pub(crate) workloads: Vec<Workload>,
    pub(crate) variant: &'a str,
    pub(crate) mutant: Option<&'a str>,
    pub(crate) seed: u64,
    pub(crate) count: Option<u64>,
    /// The folder for the trace of a difference.
    pub(crate) out: &'a Path,
    /// The flags with which a sequence gets the same verdict again.
    pub(crate) flags: String,
}

/// The workloads that can run, and a note for each other one.
struct Plan {
    workloads: Vec<Workload>,
    notes: Vec<String>,
}

impl Plan {
    /// Keeps the workloads that the variant and the mutant have.
    fn new(request: &Request<'_>) -> Result<Self, String> {
        let name = request.variant;
        let mut plan = Self { workloads: Vec::new(), notes: Vec::new() };
        for &workload in &request.workloads {
            match workload.design(name) {
                Ok(_) => plan.workloads.push(workload),
                Err(why) => plan.notes.push(format!("{workload}: not tested, because {why}")),
            }
        }
        if plan.workloads.is_empty() {
            let is_known = KafkaRelease::named(name).is_some() || name.contains(':');
            let protocols: Vec<_> = request.workloads.iter().map(|workload| workload.protocol()).collect();
            return Err(if is_known { plan.notes.join("\n") } else { unknown_variant(name, &protocols) });
        }
        if let Some(mutant) = request.mutant {
            let known = plan.workloads.iter().flat_map(|workload| mutants(workload.protocol())).collect();
            plan.workloads.retain(|workload| mutants(workload.protocol()).contains(&mutant));
            if plan.workloads.is_empty() {
                return Err(unknown("mutant", mutant, known));
            }
        }
        Ok(plan)
    }

    /// Keeps the workloads that the target has.
    fn fit(&mut self, request: &Request<'_>, hello: &Hello) -> Result<(), String> {
        if request.mutant.is_some() && hello.variants.is_empty() {
            return Err(format!("{} has no mutants; remove --mutant", hello.title()));
        }
        let wanted = self.workloads[0];
        for workload in self.workloads.extract_if(.., |workload| !hello.protocols.contains(&workload.protocol())) {
            self.notes.push(format!("{workload}: not tested, because the target does not have it"));
        }
        let mut lacking = Vec::new();
        for workload in self.workloads.extract_if(.., |workload| !workload.has_its_features_in(hello)) {
            let features: Vec<_> = workload.features().iter().map(|feature| feature.name()).collect();
            lacking.push(format!(
                "{workload}: not tested, because the target lacks the feature {}",
                features.join(" or ")
            ));
        }
        if !self.workloads.is_empty() {
            self.notes.extend(lacking);
            return Ok(());
        }
        if request.workloads.contains(&Workload::Controller) && hello.features.contains(&Feature::Convergence) {
            return Err(
                "the target has replicas but no controller; judge it with `fencepost-conformance test`".to_owned()
            );
        }
        let lacks_protocol = || format!("{} does not have {}", hello.title(), wanted.protocol());
        Err(lacking.into_iter().next().unwrap_or_else(lacks_protocol))
    }
}

pub(crate) fn run(request: &Request<'_>, open: Open<'_>) -> Result<Assessment, Vec<String>> {
    let plan = Plan::new(request).map_err(|error| [error])?;
    Outputs::default().claim_folder(request.out).map_err(|error| [cannot_write(request.out, &error)])?;
    let subject = open().map_err(|error| [error])?;
    let result = assess(request, plan, &*subject);
    close(subject, result)
}

fn assess(request: &Request<'_>, mut plan: Plan, subject: &dyn Subject) -> Result<Assessment, String> {
    let start = Instant::now();
    let cancelled = interruption_flag();
    let abilities = subject.abilities();
    if abilities.changes_rules && request.mutant.is_none() {
        plan.notes
            .push("The target is the reference, so it is compared with itself. Use --target to test yours.".into());
    }
    let Instance { target, hello } = subject.start().map_err(report_fault)?;
    plan.fit(request, &hello)?;
    let mut assessment = Assessment {
        command: ["fuzz".to_owned(), request.flags.clone()],
        notes: plan.notes,
        ..Assessment::new(Run::new(hello.clone(), Vec::new()), abilities)
    };
    let mut fuzzer = Fuzzer {
        subject,
        target,
        hello,
        workload: plan.workloads[0],
        name: request.variant.to_owned(),
        design: plan.workloads[0].design(request.variant)?.stated,
        mutant: request.mutant,
        accepts_fixed: false,
        cancelled: &cancelled,
    };
    let mut judged = Vec::new();
    for workload in plan.workloads.into_iter().take_while(|_| !cancelled.load(Ordering::Relaxed)) {
        fuzzer.workload = workload;
        fuzzer.design = workload.design(request.variant)?.stated;
        let count = request.count.unwrap_or(if fuzzer.has_own_cleaner() { OWN_CLEANER_SEEDS } else { SEQUENCES });
        let phase = format!("Sequences of {workload}");
        let campaign = fuzzer.run(&mut Spinner::start(&phase).seeds(&phase, request.seed, count));
        let campaign = campaign.map_err(report_fault)?;
        judged.push(sequences::judged(&fuzzer, &campaign, &[], None));
        let result = result_of(request, workload, campaign, &mut assessment.errors);
        assessment.requirements.arguments.insert(format!("the sequences of {workload}"), vec![result.id.clone()]);
        assessment.run.results.push(result);
    }
    let _ = fuzzer.target.bye();
    assessment.run.elapsed = start.elapsed();
    assessment.run.interrupted = cancelled.load(Ordering::Relaxed);
    if !abilities.changes_rules {
        let selected = request.workloads.iter().map(|workload| workload.protocol());
        let protocols: Vec<_> = selected.filter(|protocol| fuzzer.hello.protocols.contains(protocol)).collect();
        assessment.diagnosis.kips = judge_histories(&protocols, &judged);
    }
    Ok(assessment)
}

/// Saves the difference of the campaign, if it has one.
fn result_of(request: &Request<'_>, workload: Workload, campaign: Campaign, errors: &mut Vec<String>) -> TraceResult {
    let Campaign { agreed, operations, inconclusive, mut differences, .. } = campaign;
    let mut summary = format!("{} agreed, {} inconclusive", agreed.len(), inconclusive.values().sum::<u64>());
    let most_common = inconclusive.into_iter().max_by_key(|(_, count)| *count).map(|(reason, _)| reason);
    summary.extend(most_common.iter().map(|reason| format!(" (mostly: {reason})")));
    let (mut id, mut seed) =
        (format!("{}/fuzz/{workload}", workload.protocol()).parse().expect("a valid id"), request.seed);
    let verdict = if let Some(Difference { seed: own, original_steps, trace, verdict, .. }) = differences.pop() {
        (id, seed) = (trace.header().id.clone(), own);
        summary.extend([format!("; seed {seed} differs after "), counted(original_steps, "operation", "operations")]);
        let stem = format!("fuzz-{workload}-{seed}");
        match TestFolder::open(request.out).and_then(|folder| folder.save_trace(&stem, &trace)) {
            Ok(saved) => summary = format!("{summary}, and is saved as {}", saved.display()),
            Err(error) => errors.push(format!("cannot write {error}")),
        }
        verdict
    } else if !agreed.is_empty() {
        Verdict::Passed
    } else {
        Verdict::Inconclusive(most_common.unwrap_or_else(|| "no sequence was compared".to_owned()).into())
    };
    let source = Source::Sequences { summary, arguments: format!("--protocol {workload} --seed {seed} --count 1") };
    let replay = Replay { compared: Counts { answers: operations, ..Counts::default() }, ..verdict.into() };
    TraceResult::new(&id, &format!("{workload} ({})", request.variant), workload.protocol(), source, replay)
}
