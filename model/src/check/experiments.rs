//! The further searches that the verdict of a question needs. They run before any run is judged.

use std::time::Instant;

use fencepost_engine::limits::Limits;
use fencepost_registry::Registry;

use super::judge::{Judge, Remark};
use super::outcome::Run;
use crate::cause::Diagnosis;
use crate::question::UnsafeRule;

/// What the experiments on one run have shown.
#[derive(Default)]
pub(super) struct Experiments {
    pub(super) remarks: Vec<Remark>,
    /// The causes of expected violations that their `fails because` does not name.
    pub(super) refused_causes: Vec<Diagnosis>,
    pub(super) seconds: f64,
}

impl Experiments {
    /// Searches for other causes of the expected violations, and for the effect of the user's changes.
    pub(super) fn on(run: &Run, judge: &Judge<'_>, registry: &Registry, limits: &Limits) -> Self {
        let Some(own) = run.own() else { return Self::default() };
        let start = Instant::now();
        let mut refused_causes = Vec::new();
        let mut remarks = own.other_causes(run, &mut refused_causes, registry, limits);
        if let Some(advice) = own.missing_evidence(run, registry) {
            remarks.push(Remark::Untested(None, advice));
        }
        // Only a pass needs to know that each change took effect.
        let harms = run
            .job
            .baseline
            .as_ref()
            .map_or_default(|other| UnsafeRule::all(&own.config.compared(), &other.compared(), &own.policy));
        let is_unsafe = harms.iter().any(|harm| harm.ruling.fails);
        if remarks.is_empty() && !is_unsafe && !judge.has_objection(run) {
            remarks = own.missing_effects(run, registry, limits);
        }
        Self { remarks, refused_causes, seconds: start.elapsed().as_secs_f64() }
    }
}
