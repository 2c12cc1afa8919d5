//! Explains in a story's own words why the model has no room for one of its steps.
//!
//! The model's error names its bounds, which the user has never seen. So this finds out what else would have to go.

use indexmap::IndexMap;

use super::bounds::Needs;
use super::syntax::Step;

/// Names the steps and the user's bounds that compete with the last step of `needs`. `None` if no single one does.
pub(super) fn rivals(needs: Needs<'_>, fits: &dyn Fn(Vec<(String, String)>) -> bool) -> Option<String> {
    let (last, earlier) = needs.steps.split_last().expect("a step exceeds the limit");
    let fits_without = |is_dropped: &dyn Fn(usize, &Step) -> bool| {
        let kept = earlier.iter().enumerate().filter(|(index, step)| !is_dropped(*index, step)).map(|(_, step)| step);
        fits(Needs { steps: &kept.chain([last]).cloned().collect::<Vec<_>>(), ..needs }.with_given())
    };
    let verb = |step: &Step| step.event().map(|event| event.verb);
    let mut steps: Vec<_> = (0..earlier.len()).filter(|own| fits_without(&|index, _| index == *own)).collect();
    let is_one_enough = !steps.is_empty();
    if !is_one_enough {
        steps.extend((0..earlier.len()).filter(|own| fits_without(&|_, step| verb(step) == verb(&earlier[*own]))));
    }
    let mut counts = IndexMap::<_, usize>::new();
    for index in &steps {
        *counts.entry(&earlier[*index].text).or_default() += 1;
    }
    let counted = |(text, count): (&&String, &usize)| match count {
        1 => format!("the step `{text}`"),
        _ => format!("the {count} steps `{text}`"),
    };
    let is_rival = |key: &&String| {
        let others: Vec<_> = needs.given.iter().filter(|(other, _)| other != *key).cloned().collect();
        fits(Needs { given: &others, ..needs }.with_given())
    };
    let keys = needs.given.iter().map(|(key, _)| key).filter(is_rival).map(|key| format!("your value of `{key}`"));
    let all: Vec<_> = counts.iter().map(counted).chain(keys).collect();
    let advice = match (steps.len(), is_one_enough) {
        (0, _) => "Change that value",
        (1, _) => "Leave out one of the two steps",
        (_, true) => "Leave out one of these steps",
        (_, false) => "Leave out either kind of step",
    };
    (!all.is_empty()).then(|| format!("it has no room for this step beside {}. {advice}", all.join(" and ")))
}
