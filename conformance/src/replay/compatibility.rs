//! `--compatible-with`: compares a target with a Kafka release.
//!
//! A target passes a trace if it responds as the release does throughout, or as the fixed variant does throughout. If
//! the file has other responses, the reference records the missing ones and the target runs the trace again.

use std::fmt;
use std::str::FromStr;

use fencepost_fixtures::open::Document;
use fencepost_fixtures::trace::{Body, Header, Origin, Trace};
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::history;
use fencepost_fixtures::{Protocol, variants};

use super::annotation::Annotated;
use super::design::{Played, design_named, family};
use super::document::{is_judged_by_contract, replay_annotated};
use super::fingerprint::oracle;
use super::reason::Reason;
use super::recording::record;
use super::replayer::{Replay, Verdict};
use crate::protocols::adapter::{REFERENCE_NAME, base_name};
use crate::protocols::reference::Reference;
use crate::targets::{Hello, Settings};

/// Releases before 4.0 have no fencing variant, because they lack the consumer protocol. Their classic groups have
/// the rules of this one.
const OLDEST_FENCING: &str = "kafka-4.0";

/// A Kafka release, such as `kafka-4.4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Release(pub(crate) KafkaRelease);

impl Release {
    pub(crate) fn baseline() -> Self {
        Self(KafkaRelease::latest())
    }

    /// The variant of `protocol` that this release implements.
    pub(crate) fn variant(self, protocol: Protocol) -> Option<&'static str> {
        self.0.variant(protocol).map(|variant| variant.name)
    }

    /// The name of its variant plus the findings that it fixes, if it fixes any. Only the reference accepts such a name.
    pub(crate) fn with_fixed_findings(self, protocol: Protocol) -> Option<String> {
        let family = family(protocol);
        let mut fixed = family.own_fixes().filter(|fix| fix.bug.is_none() && self.0.has_fix(&fix.fixed)).peekable();
        fixed.peek()?;
        let mut design = family.design(self.variant(protocol)?)?;
        fixed.for_each(|fix| family.set_fix(&mut design, fix, true));
        Some(Played::new(protocol, design, None).name)
    }

    /// A warning for the report, unless stock brokers of this minor release are known to pass.
    pub(crate) fn untried(self) -> Option<String> {
        let replayed = &history().replayed;
        let versions: Vec<_> = replayed.iter().map(ToString::to_string).collect();
        (!replayed.iter().any(|tried| tried.shares_branch(self.0))).then(|| {
            format!(
                "The built-in traces were never run on stock brokers of Kafka {}, so those may fail some. \
                 They pass on {}.",
                self.0.minor(),
                versions.join(", ")
            )
        })
    }

    /// The fix that this release lacks, if the reference fails in the same way without it.
    fn missing_fix(
        self,
        document: &Document,
        verdict: &Verdict,
        hello: &Hello,
        settings: Settings<'_>,
    ) -> Option<&'static str> {
        let Verdict::Failed(failure) = verdict else { return None };
        let hello = Hello {
            variants: settings.variant.map(|name| base_name(name).to_owned()).into_iter().collect(),
            ..hello.clone()
        };
        let mut bugs = self.0.bugs().filter(|bug| bug.protocol == document.header().protocol.name());
        bugs.find_map(|bug| {
            let (report, mutant) = (bug.id.as_str(), bug.in_reference.as_deref()?);
            let settings = Settings { slip: Some(mutant), ..settings };
            let reverted = replay_annotated(document, &hello, &mut Reference::default(), settings).replay.verdict;
            let is_alike =
                matches!(reverted, Verdict::Failed(it) if it.at == failure.at && it.message() == failure.message());
            (is_alike && meets(document, &hello, Settings { slip: None, ..settings })).then_some(report)
        })
    }

    /// True if this release fails the trace at the same step as the target did in `played`, and with the same cause.
    pub(crate) fn fails_alike(
        self,
        document: &Document,
        hello: &Hello,
        settings: Settings<'_>,
        played: &Annotated,
    ) -> bool {
        let (Verdict::Failed(failure), Some(variant)) =
            (&played.replay.verdict, self.variant(document.header().protocol))
        else {
            return false;
        };
        if document.header().holds_for.iter().any(|name| name == variant) {
            return false;
        }
        let hello = Hello { variants: vec![variant.to_owned()], ..hello.clone() };
        let settings = Settings { variant: Some(variant), ..settings };
        let kafka = replay_annotated(document, &hello, &mut Reference::default(), settings);
        kafka.annotation.cause == played.annotation.cause
            && matches!(kafka.replay.verdict, Verdict::Failed(it) if it.at == failure.at)
    }

    /// The variants differ only in the batches that they accept, and in the promises that the release breaks.
    fn judge_own_cleaner(
        self,
        document: &Document,
        [fixed, kafka]: [&'static str; 2],
        hello: &Hello,
        settings: Settings<'_>,
        play: &mut dyn FnMut(&Document, Settings<'_>) -> Annotated,
    ) -> Annotated {
        let mut attempt = |variant| {
            let is_written = document.header().holds_for.iter().any(|name| name == variant);
            let trace = if is_written { document.clone() } else { record(document, variant)? };
            let mut played = play(&trace, settings);
            played.annotation.expected_from = (!is_written).then_some(variant);
            Some((played, trace))
        };
        let first = attempt(fixed);
        let second = first.as_ref().is_none_or(|(played, _)| played.failure().is_some()).then(|| attempt(kafka));
        let Some((mut played, trace)) = second.flatten().or(first) else {
            return Replay::inconclusive(format!("the trace's inputs do not apply to {self}")).into();
        };
        if let Some(failure) = played.failure() {
            let hello = Hello { variants: vec![kafka.to_owned()], ..hello.clone() };
            let release = replay_annotated(
                &trace,
                &hello,
                &mut Reference::default(),
                Settings { variant: Some(kafka), ..settings },
            );
            if release.failure().is_some_and(|it| it.differences[0].expected == failure.differences[0].expected) {
                played.set_inconclusive(Reason::Excused(format!("the target breaks a promise that {self} breaks too")));
            }
        }
        played
    }

    /// Judges one trace. `play` replays a trace on the target that `hello` describes.
    pub(crate) fn judge(
        self,
        document: &Document,
        hello: &Hello,
        settings: Settings<'_>,
        play: &mut dyn FnMut(&Document, Settings<'_>) -> Annotated,
    ) -> Annotated {
        let protocol = document.header().protocol;
        let kafka = self.variant(protocol).or(is_classic(document).then_some(OLDEST_FENCING));
        let (Some(closest), Some(fixed)) = (kafka, oracle(protocol)) else {
            return Replay::inconclusive(format!("fencepost has no {protocol} variant for {self}")).into();
        };
        // The reference has the release's own rules. Other targets are compared with its closest variant and its fixed findings.
        let exact = (hello.name == REFERENCE_NAME).then(|| design_named(protocol, &self.0.to_string())).flatten();
        let exact = exact.map(|design| Played::new(protocol, design, None).name);
        let kafka = exact.as_deref().unwrap_or(closest);
        let settings = Settings { variant: settings.variant.or(Some(kafka)), ..settings };
        let with_fixes = self.with_fixed_findings(protocol).filter(|_| exact.is_none());
        let kafka = with_fixes.as_deref().unwrap_or(kafka);
        if is_judged_by_contract(document, hello) {
            return self.judge_own_cleaner(document, [fixed, closest], hello, settings, play);
        }
        let mut written = play(document, settings);
        let verdict = written.replay.verdict.clone();
        if matches!(verdict, Verdict::Inconclusive(_) | Verdict::Broken(_)) {
            return written;
        }
        if let Some(report) = self.missing_fix(document, &verdict, hello, settings) {
            return Replay::inconclusive(format!("the trace needs the fix for {report}, which {self} lacks")).into();
        }
        // The target's mutant is allowed only if this release has that bug too.
        let slip = settings.slip.filter(|slip| self.0.bugs().any(|bug| bug.traced_mutant() == Some(slip)));
        let meets = |document: &Document, variant| {
            meets(document, hello, Settings { variant: Some(variant), slip, ..settings })
        };
        let others: Vec<_> = [kafka, fixed].into_iter().filter(|variant| !meets(document, variant)).collect();
        let file_is_allowed = others.len() < 2;
        if file_is_allowed && verdict == Verdict::Passed {
            written.annotation.has_known_bug = others.contains(&fixed);
            written.annotation.names_known_bug = others.contains(&fixed) && is_about_a_kafka_bug(document.header());
            let holds_for = |variant| document.header().holds_for.iter().any(|name| name == variant);
            if [kafka, fixed].into_iter().any(|variant| !holds_for(variant) && !others.contains(&variant)) {
                // The trace differs from that variant only at another broker, or in state that the target cannot show.
                // This pass must not count when identifying the target's variant.
                written.annotation.verdict_as_written = Some(Verdict::Inconclusive(String::new()));
            }
            return written;
        }
        let mut attempts = Vec::from_iter(file_is_allowed.then_some(written));
        for variant in others {
            let Some(recorded) = record(document, variant) else { continue };
            let mut attempt = play(&recorded, settings);
            attempt.annotation.expected_from = Some(if variant == fixed { fixed } else { closest });
            attempt.annotation.verdict_as_written = Some(verdict.clone());
            match attempt.replay.verdict {
                Verdict::Passed => {
                    attempt.annotation.has_known_bug = !meets(&recorded, fixed);
                    return attempt;
                }
                Verdict::Broken(_) => return attempt,
                Verdict::Failed(_) | Verdict::Inconclusive(_) => attempts.push(attempt),
            }
        }
        // The latest failure is the first step that no allowed variant explains. An inconclusive attempt outranks all
        // failures, because the target may match that variant.
        let furthest = attempts.into_iter().rev().max_by_key(|attempt| match &attempt.replay.verdict {
            Verdict::Failed(failure) => (false, Some(failure.at)),
            _ => (true, None),
        });
        furthest.unwrap_or_else(|| Replay::inconclusive(format!("the trace's inputs do not apply to {self}")).into())
    }
}

fn is_classic(document: &Document) -> bool {
    matches!(document, Document::Fencing(Trace { body: Body::Behaviour(it), .. }) if !it.configure.group_type.is_consumer())
}

/// True if the trace was made to show a bug of a Kafka release. Many others hit such a bug while testing something
/// else.
fn is_about_a_kafka_bug(header: &Header) -> bool {
    let was_released =
        variants::find(header.protocol, &header.variant).is_some_and(|variant| !variant.kafka.is_empty());
    was_released
        && header.mutant.is_none()
        && (header.twin.is_some() || matches!(header.origin, Origin::Counterexample { .. }))
}

/// True if the variant in `settings` gives the trace's responses, as far as a target with this `hello` can show them.
fn meets(document: &Document, hello: &Hello, settings: Settings<'_>) -> bool {
    document.header().holds_for.iter().any(|name| Some(name.as_str()) == settings.variant) || {
        let variants = settings.variant.map(|name| base_name(name).to_owned()).into_iter().collect();
        let hello = Hello { variants, ..hello.clone() };
        replay_annotated(document, &hello, &mut Reference::default(), settings).agrees()
    }
}

impl FromStr for Release {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        KafkaRelease::named(text).map(Self).ok_or_else(|| {
            let known = KafkaRelease::lines().map(KafkaRelease::minor);
            format!("expected a Kafka release, one of {}, or latest", known.collect::<Vec<_>>().join(", "))
        })
    }
}

impl fmt::Display for Release {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "kafka-{}", self.0.minor())
    }
}
