//! Replays a trace of any protocol on the matching target of an implementation.

use fencepost_fixtures::Document;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use fencepost_fixtures::trace::Vocabulary;

use super::replayer::{Counts, Replay, Verdict, replay};
use crate::targets::implementation::Implementation;
use crate::targets::{Hello, Settings};

/// Replays a trace of any protocol.
///
/// `settings` is what the target is set to, as far as it can be set. Without a variant that is the one that the trace was
/// recorded under, and its slip.
pub fn replay_document(
    document: &Document,
    hello: &Hello,
    implementation: &mut dyn Implementation,
    settings: Settings<'_>,
) -> Replay {
    let header = document.header();
    let settable = !hello.variants.is_empty();
    let variant = settable.then_some(settings.variant.unwrap_or(&header.variant));
    if let Some(variant) = variant
        && !hello.variants.iter().any(|known| known == variant)
    {
        return inconclusive(format!("the target can't be set to {variant}"));
    }
    let own_slip = header.mutant.as_deref().filter(|_| settings.variant.is_none());
    let slip = settings.slip.or(own_slip).filter(|_| settable);
    let settings = Settings { variant, slip, only: settings.only };
    match document {
        Document::Fencing(trace) => match implementation.fencing() {
            Some(target) => replay(trace, hello, target, settings),
            None => absent::<Fencing>(),
        },
        Document::Compaction(trace) => match implementation.compaction() {
            Some(target) => replay(trace, hello, target, settings),
            None => absent::<Compaction>(),
        },
        Document::Replication(trace) => match implementation.replication() {
            Some(target) => replay(trace, hello, target, settings),
            None => absent::<Replication>(),
        },
        Document::Consumer(trace) => match implementation.consumer() {
            Some(target) => replay(trace, hello, target, settings),
            None => absent::<Consumer>(),
        },
    }
}

fn absent<V: Vocabulary>() -> Replay {
    inconclusive(format!("the target does not have {}", V::PROTOCOL))
}

fn inconclusive(reason: String) -> Replay {
    Replay {
        verdict: Verdict::Inconclusive(reason),
        compared: Counts::default(),
        not_compared: Counts::default(),
        operations: 0,
    }
}
