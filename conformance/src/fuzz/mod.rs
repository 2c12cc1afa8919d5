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
use crate::replay::replayer::{Replay, Verdict};
use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{Fault, FaultKind, Hello, Kind, Settings};

/// The length of a sequence in rolls (arrays of random bytes). The first chooses the configuration, and the others
/// choose operations.
const ROLLS: std::ops::RangeInclusive<usize> = 1..=60;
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

impl Fuzzer<'_> {
    /// Runs one sequence per seed, up to the first difference.
    pub(crate) fn run(&mut self, seeds: &mut dyn Iterator<Item = u64>) -> Result<Campaign, Fault> {
        let mut campaign = Campaign::default();
        let interval = if self.subject == Subject::Tiering { 1 } else { STATE_INTERVAL };
        for seed in seeds {
            let header = self.header(seed);
            let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
            let strategy = proptest::collection::vec(proptest::arbitrary::any::<Roll>(), ROLLS);
            let mut tree = strategy.new_tree(&mut runner).expect("the strategy rejects nothing");
            let (trace, replay, _) = self.attempt(&header, &tree.current(), interval, usize::MAX)?;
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
                    let shrunk = matches!(verdict, Verdict::Failed(_)).then(|| self.shrink(&header, &mut tree));
                    let (trace, verdict) = shrunk.flatten().unwrap_or((trace, verdict));
                    campaign.difference = Some(Difference { seed, original_steps: replay.operations, trace, verdict });
                    break;
                }
            }
        }
        Ok(campaign)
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
        header: &Header,
        rolls: &[Roll],
        state_interval: usize,
        max_steps: usize,
    ) -> Result<(Document, Replay, Limits), Fault> {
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
            Subject::Compaction => record::<compaction::Log>(&recording, &mut limits).map(Document::Compaction),
        };
        let trace = trace.map_err(|fault| Fault::broken(format!("the reference cannot run {}: {fault}", header.id)))?;
        let settings = Settings { variant: Some(&self.design), slip: self.mutant, only: None };
        let mut hello = self.hello.clone();
        // The controller's steps need no brokers, and a target would start them to show their state.
        hello.kinds.retain(|kind| self.subject != Subject::Controller || *kind != Kind::State);
        let played = replay_annotated(&trace, &hello, self.target.as_mut(), settings);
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
    fn failure(&mut self, header: &Header, rolls: &[Roll], max_steps: usize) -> Option<(usize, Limits)> {
        if self.cancelled.load(Ordering::Relaxed) {
            return None;
        }
        let (_, replay, limits) = self.attempt(header, rolls, 1, max_steps).ok()?;
        match replay.verdict {
            Verdict::Failed(failure) => Some((failure.at.step, limits)),
            _ => None,
        }
    }

    /// Returns `None` if the difference does not repeat.
    fn shrink(&mut self, header: &Header, tree: &mut dyn ValueTree<Value = Vec<Roll>>) -> Option<(Document, Verdict)> {
        let mut rolls = tree.current();
        let (mut steps, mut limits) = self.failure(header, &rolls, usize::MAX)?;
        let mut still_fails = true;
        for _ in 0..SHRINK_ATTEMPTS {
            if !(if still_fails { tree.simplify() } else { tree.complicate() }) {
                break;
            }
            let candidate = tree.current();
            // Most changes to a random byte lead to the same operations, so the target need not run them again.
            still_fails = limits.choose_alike(&rolls, &candidate);
            if !still_fails && let Some(failure) = self.failure(header, &candidate, steps) {
                ((steps, limits), still_fails) = (failure, true);
            }
            if still_fails {
                rolls = candidate;
            }
        }
        // Try again to remove each `Roll`. proptest tries that only once, before it simplifies the remaining ones.
        while let Some(smaller) = (1..rolls.len()).rev().find_map(|index| {
            let fewer = [&rolls[..index], &rolls[index + 1..]].concat();
            self.failure(header, &fewer, usize::MAX).map(|(step, _)| (fewer, step))
        }) {
            (rolls, steps) = smaller;
        }
        let (trace, replay, _) = self.attempt(header, &rolls, 1, steps).ok()?;
        matches!(replay.verdict, Verdict::Failed(_)).then_some((trace, replay.verdict))
    }
}
