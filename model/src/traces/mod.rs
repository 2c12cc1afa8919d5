//! Writes the paths of the built-in models as traces, with one folder per model.
//!
//! No search runs this code, so it is here and not in the models' optimised crates. The goals in a model's `harness`
//! say which paths `export` writes.

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]

mod classic;
pub mod compaction;
pub mod consumer;
mod controller;
mod exporter;
pub mod fencing;
mod gaps;
mod rendering;
pub mod replication;
mod tiering;
mod tla;

use fencepost_classic::Classic;
use fencepost_compaction::Compaction;
use fencepost_consumer::Consumer;
use fencepost_controller::Controller;
use fencepost_engine::protocol::Goal;
use fencepost_fencing::Fencing;
use fencepost_fixtures::{Document, TraceId};
use fencepost_gaps::Gaps;
use fencepost_registry::traces::{Exporter, exporter};
use fencepost_registry::{Entry, ModelInstance};
use fencepost_replication::Replication;
use fencepost_tiering::Tiering;
use fencepost_tla::{Tla, async_isr::AsyncIsr, variants};

use self::replication::convergence;

/// Returns the exporter of a configuration.
#[must_use]
pub fn of(instance: &dyn ModelInstance) -> Box<dyn Exporter + '_> {
    match instance.model() {
        "fencing" => exporter::<Fencing, fencing::Traces>(instance),
        "compaction" => exporter::<Compaction, compaction::Traces>(instance),
        "replication" => exporter::<Replication, replication::Traces>(instance),
        "consumer" => exporter::<Consumer, consumer::Traces>(instance),
        "classic" => exporter::<Classic, classic::Traces>(instance),
        "gaps" => exporter::<Gaps, gaps::Traces>(instance),
        "controller" => exporter::<Controller, controller::Traces>(instance),
        "tiering" => exporter::<Tiering, tiering::Traces>(instance),
        "tla-parity" => exporter::<Tla<variants::Replication>, tla::Traces>(instance),
        "tla-parity-async-isr" => exporter::<Tla<AsyncIsr>, tla::Traces>(instance),
        _ => instance.own_exporter().expect("every built-in model is listed here"),
    }
}

/// The ids of a protocol's traces that are enumerated, and so need no goal and no search.
pub(crate) fn case_ids(entry: &Entry) -> Vec<TraceId> {
    if has_cases(entry) { convergence::ids().collect() } else { Vec::new() }
}

/// The traces with those ids.
pub(crate) fn cases(entry: &Entry) -> Vec<Document> {
    if has_cases(entry) { convergence::traces().collect() } else { Vec::new() }
}

fn has_cases(entry: &Entry) -> bool {
    entry.model() == "replication"
}

/// The ids of all of a protocol's traces that `export` can select.
pub(crate) fn ids(entry: &Entry) -> impl Iterator<Item = TraceId> {
    entry.goals.iter().flat_map(Goal::trace_ids).cloned().chain(case_ids(entry))
}
