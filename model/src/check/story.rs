//! The check of a story. Its results take the place of a search's, so that every report treats both alike.

use super::Options;
use super::own::OwnCheck;
use super::plan::{Item, Results, collect};
use crate::engine::runs::Shortest;
use crate::story::{Impossible, Story};

/// What a story's check adds to its verdicts.
pub(crate) struct Telling {
    pub(crate) story: Story,
    pub(crate) impossible: Option<Impossible>,
    /// The file and the flags, as `show` and `explore` take them.
    pub(crate) arguments: String,
}

/// Returns `None` unless the question has a story.
pub(super) fn execute(check: &OwnCheck, options: &Options) -> Option<(Item, Results, Telling)> {
    let (story, item) = (check.story.as_ref()?, check.item());
    let played = story.play(item.subject.as_ref(), &options.limits);
    let counted = &played.counted;
    let run = |property| Shortest {
        path: Some(played.violations[&property].path.clone()),
        progress: counted.progress,
        cut: None,
        cost: counted.cost,
    };
    let impossible = story.impossible(item.subject.as_ref(), &played);
    let results = collect(&item, options, counted.clone(), &run);
    Some((item, results, Telling { story: story.clone(), impossible, arguments: check.arguments.clone() }))
}

impl Telling {
    /// Says how the story's end differs from the expected one. `expected` is the number of the step that cannot happen.
    pub(super) fn difference(&self, expected: Option<usize>) -> Option<String> {
        match (&self.impossible, expected) {
            (Some(Impossible { step, text }), _) if expected != Some(*step) => {
                Some(format!("{text} If that is right, add `impossible: {step}` to `expect`."))
            }
            (None, Some(step)) => {
                Some(format!("step {step} of the story is expected to be impossible, but every step happens"))
            }
            _ => None,
        }
    }
}
