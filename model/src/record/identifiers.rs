//! Lists the errors, requests and settings in each bug's run, since users search for what they see.

use std::collections::BTreeMap;

use fencepost_bugs::Bug;
use fencepost_engine::limits::Limits;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::Registry;
use indexmap::IndexSet;

use crate::cause::repaired;
use crate::route::{NamedBug, Violation};
use crate::text_search::identifiers;

/// By the bug's name, with spaces between them. They come from the two runs of its page.
pub(super) fn results(registry: &Registry) -> BTreeMap<&'static str, String> {
    let mut all = BTreeMap::new();
    for bug in Bug::all().filter(|bug| bug.attribution.finding.is_none()).filter_map(NamedBug::of) {
        let Violation { instance, path, .. } =
            bug.shown().open(registry, &Limits::default()).expect("a bug's run fits its model");
        let fixed = bug.fix.as_ref().and_then(|fix| registry.configure(&repaired(instance.question(), [fix])).ok());
        let mut runs = Vec::from_iter(instance.timeline(&path));
        runs.extend(fixed.map(|fixed| fixed.instance.repeated(&instance.script(&path))));
        let texts: Vec<_> = runs.iter().flat_map(texts).collect();
        let unique: IndexSet<_> = texts.iter().flat_map(|text| identifiers(text)).collect();
        if !unique.is_empty() {
            all.insert(bug.known.name, Vec::from_iter(unique).join(" "));
        }
    }
    all
}

fn texts(timeline: &Timeline) -> Vec<String> {
    let mut texts = Vec::new();
    for (step, frame) in timeline.frames.iter().enumerate() {
        texts.push(frame.action.clone());
        texts.extend(timeline.requests(step));
        texts.extend(frame.scene.events.iter().map(|event| event.text.clone()));
    }
    texts
}
