//! A violation in short: its steps, its harm, and the explanation that `show` and the pages give.

use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Frame;
use fencepost_registry::{ComparedInstance, Registry};

use crate::cause::{Diagnosis, ViolatingPath};
use crate::route::mistake_in;

#[derive(Clone)]
pub(crate) struct Counterexample {
    path: Indices,
    /// The id of the violated property.
    property: &'static str,
    /// Each step with its effects.
    pub(crate) steps: Vec<(String, String)>,
    /// The violation in concrete values, or else the broken promise.
    pub(crate) harm: String,
    /// The heading of the step at which the design errs, and the sentences after it.
    pub(crate) explanation: Option<(String, String)>,
}

impl Counterexample {
    pub(crate) fn of(instance: &dyn ComparedInstance, path: &Indices, id: &str) -> Self {
        let property = instance.properties()[instance.find_property(id).expect("the path violates a property")];
        let timeline = instance.timeline(path).expect("the search found this path");
        let step = |frame: &Frame| {
            let effects: Vec<_> = frame.scene.events.iter().map(|event| event.text.as_str()).collect();
            (frame.action.lines().next().unwrap_or_default().to_owned(), effects.join("; "))
        };
        let harm =
            timeline.verdict(id).filter(|one| one.harm.is_some()).map(|one| timeline.explain(timeline.steps(), one));
        Self {
            path: path.clone(),
            property: property.id,
            steps: timeline.frames[1..].iter().map(step).collect(),
            harm: harm.unwrap_or_else(|| format!("That breaks the promise \"{}\".", property.statement)),
            explanation: None,
        }
    }

    /// Repeats the steps with the cause's fix, to find the step at which the design errs.
    pub(crate) fn explain(&mut self, registry: &Registry, instance: &dyn ComparedInstance, cause: Option<&Diagnosis>) {
        let Self { path, property, harm, .. } = &*self;
        let timeline =
            instance.timeline(path).filter(|timeline| timeline.has_pictures() && timeline.verdict(property).is_some());
        let mistake = timeline.map(|timeline| {
            mistake_in(registry, ViolatingPath { instance, path, property, timeline: &timeline }, cause)
        });
        self.explanation = mistake
            .filter(|mistake| mistake.why != *harm)
            .map(|one| (one.heading(), format!("{} {}", one.why, one.instead.as_deref().unwrap_or_default())));
    }
}
