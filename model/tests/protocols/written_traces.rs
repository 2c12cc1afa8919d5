//! Tests the models against the traces in `fixtures/written` that settled a disagreement between a model and
//! fencepost's reference implementation.

use fencepost_compaction::harness;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Document, corpus};
use fencepost_model::traces;
use fencepost_registry::Registry;

fn trace(id: &str) -> Document {
    corpus::find(id).expect("a trace of the corpus")
}

#[test]
fn the_compaction_model_gives_kafkas_results() {
    let rules = harness::configurations::rules("kafka-4.4").expect("a variant");
    for name in [
        "abort-entry-after-a-recovery-without-snapshots",
        "empty-fetch-keeps-the-position",
        "first-dirty-offset-in-a-gap",
        "log-end-after-a-loss-above-a-gap",
        "near-horizon-does-not-grow-a-batch",
        "read-below-the-log-start",
    ] {
        let document = trace(&format!("compaction/regression/{name}"));
        let Document::Compaction(Trace { body: Body::Behaviour(behaviour), .. }) = document else {
            panic!("{name} is not a compaction behaviour");
        };
        assert_eq!(traces::compaction::meets(&behaviour, rules, Bugs::default()), Ok(true), "{name}");
    }
}

fn passing_variants(document: &Document) -> Vec<&'static str> {
    let registry = Registry::shipped();
    let passes = |variant: &&str| {
        let design = registry.resolve(&format!("fencing/{variant}/general")).expect("a design");
        traces::of(design.as_ref()).passes_trace(document) == Some(true)
    };
    fencepost_fixtures::variants::of(document.header().protocol).map(|variant| variant.name).filter(passes).collect()
}

#[test]
fn only_the_fixed_variant_accepts_a_repeated_static_join() {
    assert_eq!(passing_variants(&trace("fencing/static/static-member-repeats-its-join")), ["assignment-epoch-owned"]);
}

#[test]
fn the_fencing_model_gives_the_results_of_fail_overs_with_other_events() {
    for id in [
        "fencing/held/abort-waits-for-the-high-watermark",
        "fencing/held/end-of-the-interval-writes-nothing",
        "fencing/mixed-versions/no-interval-before-4-3",
        "fencing/fail-over/current-epoch-without-a-revocation-epoch",
    ] {
        let document = trace(id);
        assert_eq!(passing_variants(&document), document.header().holds_for, "{id}");
    }
}
