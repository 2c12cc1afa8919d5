//! Judges one path. `show`, the pages and the explorer only format the [`Judgement`], so they cannot disagree.

use std::collections::BTreeMap;

use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::{ComparedInstance, Registry};
use indexmap::IndexMap;

use super::scope::{Standing, Unviolated};
use crate::cause::{Diagnosis, Mistake, ViolatingPath};
use crate::route::mistake_in;

pub(crate) struct Judgement {
    pub(crate) timeline: Timeline,
    /// The properties that some state violates, in the order of their first steps.
    pub(crate) violated: Vec<Violated>,
    /// For each step: the events that have switched properties off, each with the names of those that are not yet violated.
    switched_off: Vec<BTreeMap<String, Vec<&'static str>>>,
    /// Set if a violation was to be explained, and the path has it.
    pub(crate) blame: Option<Blame>,
}

pub(crate) struct Violated {
    pub(crate) id: &'static str,
    pub(crate) title: String,
    pub(crate) step: usize,
}

/// The faulty step and the harm of one violation.
pub(crate) struct Blame {
    pub(crate) mistake: Mistake,
    pub(crate) harm_step: usize,
    /// The violation in concrete values.
    pub(crate) harm: String,
}

/// The violation that a judgement explains.
#[derive(Clone, Copy)]
pub(crate) struct Focus<'a> {
    /// The property's id.
    pub(crate) property: &'a str,
    pub(crate) cause: Option<&'a Diagnosis>,
    pub(crate) registry: &'a Registry,
}

/// Returns `None` if the path does not fit the configuration.
pub(crate) fn judge(instance: &dyn ComparedInstance, path: &Indices, focus: Option<Focus<'_>>) -> Option<Judgement> {
    let mut judgement = Judgement::new(instance, instance.timeline(path)?, instance, path);
    let timeline = &judgement.timeline;
    if let Some(Focus { property, cause, registry }) = focus
        && let Some(violation) = timeline.verdict(property)
    {
        judgement.blame = Some(Blame {
            mistake: mistake_in(registry, ViolatingPath { instance, path, property, timeline }, cause),
            harm_step: violation.since,
            harm: timeline.explain(violation.since, violation),
        });
    }
    Some(judgement)
}

/// Judges the steps of a path of `source` in another design. The steps keep their numbers, even if one cannot happen.
pub(crate) fn judge_repeated(
    design: &dyn ComparedInstance,
    source: &dyn ComparedInstance,
    path: &Indices,
) -> Judgement {
    Judgement::new(design, design.repeated(&source.script(path)), source, path)
}

/// The id of each property that the path violates, with the first step that does.
pub(crate) fn first_violations(timeline: &Timeline) -> IndexMap<&'static str, usize> {
    let mut first = IndexMap::new();
    for violation in timeline.frames.iter().flat_map(|frame| &frame.violations) {
        first.entry(violation.id).or_insert(violation.since);
    }
    first
}

impl Judgement {
    fn new(design: &dyn ComparedInstance, timeline: Timeline, source: &dyn ComparedInstance, path: &Indices) -> Self {
        let first = first_violations(&timeline);
        let switched_off_at = |step: usize| {
            let mut by_event = BTreeMap::<_, Vec<_>>::new();
            let script = source.script(&Indices(path.0[..=step].to_vec()));
            let rest = Unviolated::new(design, PropertyFlags { failed: 0, ..design.flags_after(&script) }, false);
            for property in design.properties() {
                let is_violated = first.get(property.id).is_some_and(|since| *since <= step);
                if !is_violated
                    && let Standing::Conditional(when) | Standing::NotChecked(when) = rest.standing(property.id)
                {
                    by_event.entry(when).or_default().push(design.property_name(property.id));
                }
            }
            by_event
        };
        let switched_off = (0..=path.steps()).map(switched_off_at).collect();
        let violated = first.iter().map(|(id, step)| Violated { id, title: design.property_title(id), step: *step });
        Self { violated: violated.collect(), switched_off, timeline, blame: None }
    }

    /// The verdict on the whole path, for a reader who looks at one of its steps.
    pub(crate) fn verdict_from(&self, step: usize) -> String {
        let Some(first) = self.violated.first() else { return "This path violates no property.".to_owned() };
        let mut sentences = Vec::new();
        if step < first.step {
            sentences.push(format!("There is no violation up to step {step}."));
        }
        for group in self.violated.chunk_by(|one, next| one.step == next.step) {
            let titles: Vec<_> = group.iter().map(|one| one.title.as_str()).collect();
            sentences.push(format!("Step {} violates {}.", group[0].step, titles.join(", ")));
        }
        sentences.join(" ")
    }

    /// One sentence for each event that has switched properties off up to this step.
    pub(crate) fn caveats_at(&self, step: usize) -> Vec<String> {
        let sentence = |(when, names): (&String, &Vec<&str>)| {
            format!("Not checked {when}, unless you add --unconditional: {}.", names.join(", "))
        };
        self.switched_off[step].iter().map(sentence).collect()
    }

    /// The caveats of each step, as one text per step.
    pub(crate) fn caveats_by_step(&self) -> Vec<String> {
        (0..=self.timeline.steps()).map(|step| self.caveats_at(step).join(" ")).collect()
    }

    /// The verdict and the caveats at the end of the path.
    pub(crate) fn sentences(&self) -> Vec<String> {
        let last = self.timeline.steps();
        [vec![self.verdict_from(last)], self.caveats_at(last)].concat()
    }
}
