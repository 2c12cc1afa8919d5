//! Random differential testing: runs the same operations on the reference and a target, and shrinks a difference.
//!
//! proptest generates rolls of dice. A workload turns each roll into operations that suit the reference's current state,
//! so a sequence stays meaningful when shrinking removes part of it. The reference's responses make the sequence a
//! trace, and the ordinary replayer compares the target with that trace.

mod admission;
mod compaction;
mod controller;
mod dice;
mod fencing;
mod kips;
mod lifetimes;
pub(crate) mod promises;
mod round;
mod tiering;
mod workload;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::trace::{Header, Origin};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngSeed, TestRunner};

use self::dice::{Limits, Roll};
use self::workload::{Recording, record};
use crate::protocols::adapter::base_name;
use crate::replay::design::FUZZED_WITH;
use crate::replay::document::replay_annotated;
use crate::replay::fingerprint::oracle;
use crate::replay::recording;
use crate::replay::replayer::{Replay, Verdict};
use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{Fault, FaultKind, Hello, Kind, Settings};

/// The length of a sequence in rolls (arrays of random bytes). The first chooses the configuration, and the others
/// choose operations.
const ROLLS: std::ops::RangeInclusive<usize> = 1..=60;
/// A roll of `lifetimes` makes up to a dozen operations.
const LIFETIME_ROLLS: std::ops::RangeInclusive<usize> = 8..=24;
const SHRINK_ATTEMPTS: usize = 1000;
/// Reading the state costs more than an operation, so the search compares it only this often and at the end.
/// Tiered storage is the exception, because a later bootstrap can erase a wrong epoch cache or producer state.
const STATE_INTERVAL: usize = 5;

/// What a workload tests. Replication has two, whose seeds are independent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Fencing,
    Compaction,
    Controller,
    Tiering,
}

impl Subject {
    pub(crate) const ALL: [Self; 4] = [Self::Fencing, Self::Compaction, Self::Controller, Self::Tiering];

    pub(crate) fn protocol(self) -> Protocol {
        match self {
            Self::Fencing => Protocol::Fencing,
            Self::Compaction => Protocol::Compaction,
            Self::Controller | Self::Tiering => Protocol::Replication,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        if self == Self::Tiering { "tiering" } else { self.protocol().name() }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

pub(crate) struct Fuzzer<'a> {
    pub(crate) launcher: &'a dyn Launcher,
    pub(crate) target: Box<dyn Implementation>,
    pub(crate) hello: Hello,
    pub(crate) subject: Subject,
    /// The value of `--variant`.
    pub(crate) name: &'a str,
    /// That design's closest variant, with its changed rules and its bugs.
    pub(crate) design: String,
    /// The mutant to plant in the target.
    pub(crate) mutant: Option<&'a str>,
    pub(crate) cancelled: &'a AtomicBool,
}

#[derive(Default)]
pub(crate) struct Campaign {
    pub(crate) agreed: u64,
    pub(crate) operations: usize,
    /// The number of sequences that the target could not run, by reason.
    pub(crate) inconclusive: BTreeMap<String, u64>,
    pub(crate) difference: Option<Difference>,
    /// True if one of the agreed sequences needs KIP-1251.
    needs_kip_1251: bool,
}

pub(crate) struct Difference {
    pub(crate) seed: u64,
    pub(crate) original_steps: usize,
    pub(crate) trace: Document,
    /// `Failed` or `Broken`.
    pub(crate) verdict: Verdict,
}

/// What stays the same while a sequence shrinks.
struct Sequence {
    header: Header,
    /// True for the second workload of a log with its own cleaner.
    has_lifetimes: bool,
}

impl Fuzzer<'_> {
    /// True for a log that is judged by its reads. Each seed then has two sequences, and each of them costs more.
    pub(crate) fn has_own_cleaner(&self) -> bool {
        self.subject == Subject::Compaction && self.hello.has_own_cleaner()
    }

    /// Runs the sequences of each seed, up to the first difference.
    pub(crate) fn run(&mut self, seeds: &mut dyn Iterator<Item = u64>) -> Result<Campaign, Fault> {
        let mut campaign = Campaign::default();
        let interval = if self.subject == Subject::Tiering { 1 } else { STATE_INTERVAL };
        let workloads: &[bool] = if self.has_own_cleaner() { &[false, true] } else { &[false] };
        for (seed, has_lifetimes) in seeds.flat_map(|seed| workloads.iter().map(move |it| (seed, *it))) {
            let sequence = Sequence { header: self.header(seed), has_lifetimes };
            let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
            let length = if has_lifetimes { LIFETIME_ROLLS } else { ROLLS };
            let strategy = proptest::collection::vec(proptest::arbitrary::any::<Roll>(), length);
            let mut tree = strategy.new_tree(&mut runner).expect("the strategy rejects nothing");
            let (trace, replay, _) = self.attempt(&sequence, &tree.current(), interval, usize::MAX)?;
            campaign.operations += replay.operations;
            match replay.verdict {
                _ if self.cancelled.load(Ordering::Relaxed) => break,
                Verdict::Passed => {
                    campaign.agreed += 1;
                    campaign.needs_kip_1251 = campaign.needs_kip_1251 || self.needs_kip_1251(&trace);
                }
                Verdict::Inconclusive(reason) => *campaign.inconclusive.entry(reason).or_default() += 1,
                verdict => {
                    // Shrinking a hang or a crash would cost a timeout or a restart per attempt.
                    let shrunk = matches!(verdict, Verdict::Failed(_)).then(|| self.shrink(&sequence, &mut tree));
                    let (trace, verdict) = shrunk.flatten().unwrap_or((trace, verdict));
                    let trace = self.replayable(&trace, &verdict).unwrap_or(trace);
                    campaign.difference = Some(Difference { seed, original_steps: replay.operations, trace, verdict });
                    break;
                }
            }
        }
        Ok(campaign)
    }

    /// By default, `replay` gives a log with its own cleaner only the fixed variant's traces. Returns such a trace with
    /// the same failure, if there is one.
    fn replayable(&mut self, trace: &Document, verdict: &Verdict) -> Option<Document> {
        if !self.has_own_cleaner() || !matches!(verdict, Verdict::Failed(_)) {
            return None;
        }
        let fixed = with_fixed_responses(trace)?;
        let settings = Settings { variant: Some(&self.design), slip: self.mutant, only: None };
        (replay_annotated(&fixed, &self.hello, self.target.as_mut(), settings).replay.verdict == *verdict)
            .then_some(fixed)
    }

    fn header(&self, seed: u64) -> Header {
        let (subject, protocol) = (self.subject, self.subject.protocol());
        let folder = if subject == Subject::Tiering { "replication/tiering" } else { protocol.name() };
        let variant = base_name(&self.design);
        Header {
            id: format!("{folder}/fuzz/seed-{seed}").parse().expect("a valid id"),
            title: "Random operations, with the responses of the reference".to_owned(),
            protocol,
            variant: variant.to_owned(),
            mutant: None,
            holds_for: Vec::from_iter((variant == self.design).then(|| variant.to_owned())),
            origin: Origin::Written { source: format!("{FUZZED_WITH}{} --seed {seed} --count 1", self.name) },
            twin: None,
            rests_on: vec![if subject == Subject::Tiering {
                "KIP-405".to_owned()
            } else {
                format!("docs/{protocol}.md")
            }],
            decisive: None,
        }
    }

    fn attempt(
        &mut self,
        sequence: &Sequence,
        rolls: &[Roll],
        state_interval: usize,
        max_steps: usize,
    ) -> Result<(Document, Replay, Limits), Fault> {
        let header = &sequence.header;
        let recording = Recording {
            header,
            design: &self.design,
            rolls,
            features: &self.hello.features,
            state_interval,
            max_steps,
        };
        let mut limits = Limits::default();
        let trace = match self.subject {
            Subject::Fencing => record::<fencing::Group>(&recording, &mut limits).map(Document::Fencing),
            Subject::Controller => record::<controller::Requests>(&recording, &mut limits).map(Document::Replication),
            Subject::Tiering => record::<tiering::Tiers>(&recording, &mut limits).map(Document::Replication),
            Subject::Compaction if sequence.has_lifetimes => {
                record::<lifetimes::Lifetimes>(&recording, &mut limits).map(Document::Compaction)
            }
            Subject::Compaction => record::<compaction::Log>(&recording, &mut limits).map(Document::Compaction),
        };
        let mut trace =
            trace.map_err(|fault| Fault::broken(format!("the reference cannot run {}: {fault}", header.id)))?;
        let settings = Settings { variant: Some(&self.design), slip: self.mutant, only: None };
        let mut hello = self.hello.clone();
        // The controller's steps need no brokers, and a target would start them to show their state.
        hello.kinds.retain(|kind| self.subject != Subject::Controller || *kind != Kind::State);
        let mut played = replay_annotated(&trace, &hello, self.target.as_mut(), settings);
        // `replay` asks such a log for the fixed variant's responses, so they must not fail here.
        if self.has_own_cleaner()
            && let Some(at) = played.failure().map(|it| it.at).filter(|_| played.annotation.promise().is_none())
            && let Some(fixed) = with_fixed_responses(&trace)
        {
            let again = replay_annotated(&fixed, &hello, self.target.as_mut(), settings);
            if again.failure().is_none_or(|it| it.at > at) {
                (trace, played) = (fixed, again);
            }
        }
        // A random sequence is about all of its steps, and not about the state after the last one.
        let replay = if played.agrees() { Replay { verdict: Verdict::Passed, ..played.replay } } else { played.replay };
        if matches!(&replay.verdict, Verdict::Broken(broken) if broken.fault.kind != FaultKind::Interrupted)
            && let Ok(mut restarted) = self.launcher.launch()
            && restarted.hello().is_ok()
        {
            self.target = restarted;
        }
        Ok((trace, replay, limits))
    }

    /// The first wrong step, if it is among the first `max_steps`.
    fn failure(&mut self, sequence: &Sequence, rolls: &[Roll], max_steps: usize) -> Option<(usize, Limits)> {
        if self.cancelled.load(Ordering::Relaxed) {
            return None;
        }
        let (_, replay, limits) = self.attempt(sequence, rolls, 1, max_steps).ok()?;
        match replay.verdict {
            Verdict::Failed(failure) => Some((failure.at.step, limits)),
            _ => None,
        }
    }

    /// Returns `None` if the difference does not repeat.
    fn shrink(
        &mut self,
        sequence: &Sequence,
        tree: &mut dyn ValueTree<Value = Vec<Roll>>,
    ) -> Option<(Document, Verdict)> {
        let mut rolls = tree.current();
        let (mut steps, mut limits) = self.failure(sequence, &rolls, usize::MAX)?;
        let mut still_fails = true;
        for _ in 0..SHRINK_ATTEMPTS {
            if !(if still_fails { tree.simplify() } else { tree.complicate() }) {
                break;
            }
            let candidate = tree.current();
            // Most changes to a random byte lead to the same operations, so the target need not run them again.
            still_fails = limits.choose_alike(&rolls, &candidate);
            if !still_fails && let Some(failure) = self.failure(sequence, &candidate, steps) {
                ((steps, limits), still_fails) = (failure, true);
            }
            if still_fails {
                rolls = candidate;
            }
        }
        // Try again to remove each `Roll`. proptest tries that only once, before it simplifies the remaining ones.
        while let Some(smaller) = (1..rolls.len()).rev().find_map(|index| {
            let fewer = [&rolls[..index], &rolls[index + 1..]].concat();
            self.failure(sequence, &fewer, usize::MAX).map(|(step, _)| (fewer, step))
        }) {
            (rolls, steps) = smaller;
        }
        let (trace, replay, _) = self.attempt(sequence, &rolls, 1, steps).ok()?;
        matches!(replay.verdict, Verdict::Failed(_)).then_some((trace, replay.verdict))
    }
}

/// The same operations with the responses of the fixed variant.
fn with_fixed_responses(trace: &Document) -> Option<Document> {
    let fixed = oracle(Protocol::Compaction)?;
    let Document::Compaction(mut trace) = recording::record(trace, fixed)? else { return None };
    // The reference would replay the trace with the design of the original command.
    trace.header.origin = Origin::Written { source: "random operations".to_owned() };
    Some(Document::Compaction(trace))
}
