//! The explorer's panel on the current path, and that path's own page.

use fencepost_engine::path::Indices;
use fencepost_registry::Registry;
use serde_json::{Value, json};

use super::catalogue::Counterexample;
use super::proxy::View;
use crate::cause::{Diagnoser, Diagnosis, Length};
use crate::check::path::{Focus, judge};
use crate::render::saved::Chosen;
use crate::render::scenario::main_violation;

/// The violation of a path that the explorer explains. Finding its cause takes a moment, so a server keeps it.
pub(super) struct Explained {
    property: &'static str,
    cause: Option<Diagnosis>,
}

impl Explained {
    pub(super) fn of(view: &View, path: &Indices, registry: &Registry) -> Option<Self> {
        let property = main_violation(view.instance.as_ref(), path, view.property.as_deref())?;
        Some(Self { property, cause: Diagnoser::quick(registry).diagnose_path(view.instance.as_ref(), path, property) })
    }

    pub(super) fn page(&self, view: &View, path: &Indices, registry: &Registry) -> Counterexample {
        let chosen = Chosen { instance: view.instance.as_ref(), path, property: Some(self.property), title: None };
        let trace = chosen.saved(self.cause.as_ref().and_then(Diagnosis::known), registry);
        let page = Counterexample::of_steps(&view.instance, path, self.property, None, self.cause.clone());
        page.chosen(trace, Vec::new(), Vec::new())
    }
}

/// The texts of the panel for a path that fits the view, of which the reader looks at one step.
pub(super) fn panel(
    view: &View,
    path: &Indices,
    step: usize,
    explained: Option<&Explained>,
    registry: &Registry,
) -> Value {
    let focus = explained.map(|one| Focus { property: one.property, cause: one.cause.as_ref(), registry });
    let judgement = judge(view.instance.as_ref(), path, focus).expect("the path fits");
    let mut verdict = judgement.verdict_from(step);
    if view.instance.next_actions(path).is_ok_and(|actions| actions.is_empty()) {
        verdict += " The bounds allow no further step.";
    }
    let blame = judgement.blame.as_ref();
    let cause = explained.and_then(|one| one.cause.as_ref()?.words(Length::Short));
    json!({
        "verdict": verdict,
        "caveats": judgement.caveats_at(path.steps()).join(" "),
        "faulty_step": blame.map(|blame| blame.mistake.heading()),
        "cause": cause.map(|cause| format!("Cause: {}.", cause.trim_end_matches('.'))),
        "why": blame.map(|blame| &blame.mistake.why),
        "harm": blame.map(|blame| &blame.harm),
    })
}
