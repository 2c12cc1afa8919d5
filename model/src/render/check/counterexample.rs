//! A violation in short: its steps, its harm, and the explanation that `show` and the pages give.

use std::fmt::Write;

use fencepost_core::engine::path::Indices;
use fencepost_core::engine::story::Story;
use fencepost_core::registry::{Registry, Subject};
use fencepost_fixtures::program::wrap;

use super::markdown::{code_block, escaped};
use crate::cause::{Diagnosis, Mistake, Told};
use crate::render::text::{COLUMNS, paragraph};
use crate::route::mistake_in;

pub(crate) struct Counterexample {
    /// The numbered steps with their effects.
    steps: String,
    /// The violation in concrete values, or else the broken promise.
    pub(crate) harm: String,
    mistake: Option<Mistake>,
}

impl Counterexample {
    pub(crate) fn of(
        registry: &Registry,
        subject: &dyn Subject,
        path: &Indices,
        id: &str,
        cause: Option<&Diagnosis>,
    ) -> Self {
        let property = subject.properties()[subject.find_property(id).expect("the path violates a property")];
        let story = subject.story(path);
        let violation = story.as_ref().and_then(|story| Some((story, story.verdict(id)?)));
        let steps = match &story {
            Some(story) => (1..=story.steps()).map(|step| with_effects(story, step)).collect(),
            None => subject.narrate(path).expect("the search found this path"),
        };
        let harm =
            violation.filter(|(_, one)| one.harm.is_some()).map(|(story, one)| story.explain(story.steps(), one));
        let told = violation.filter(|(story, _)| story.has_pictures());
        Self {
            steps: crate::render::text::numbered(&steps),
            harm: harm.unwrap_or_else(|| format!("That breaks the promise \"{}\".", property.statement)),
            mistake: told.map(|(story, _)| mistake_in(registry, Told { subject, path, property: id, story }, cause)),
        }
    }

    /// The mistake's heading, and the sentences after it.
    fn explanation(&self) -> Option<(String, String)> {
        let mistake = self.mistake.as_ref().filter(|mistake| mistake.why != self.harm)?;
        Some((mistake.heading(), format!("{} {}", mistake.why, mistake.instead.as_deref().unwrap_or_default())))
    }

    pub(crate) fn text(&self) -> String {
        let explanation = self.explanation().map(|(heading, why)| paragraph(&format!("{heading} {why}")));
        format!("{}{}{}", self.steps, paragraph(&self.harm), explanation.unwrap_or_default())
    }

    pub(crate) fn markdown(&self) -> String {
        let mut out = String::new();
        if let Some((heading, why)) = self.explanation() {
            let _ = writeln!(out, "**{heading}** {}\n", escaped(why.trim_end()));
        }
        format!("{out}{}\n{}\n\n", code_block(&self.steps), escaped(&self.harm))
    }
}

fn with_effects(story: &Story, step: usize) -> String {
    let frame = &story.frames[step];
    let action = format!("{:.1$}", frame.action.lines().next().unwrap_or_default(), COLUMNS - 6);
    let effects = frame.scene.events.iter().map(|event| event.text.as_str()).collect::<Vec<_>>().join("; ");
    if effects.is_empty() {
        action
    } else if action.len() + effects.len() + 11 <= COLUMNS {
        format!("{action}  => {effects}")
    } else {
        format!("{action}\n  => {}", wrap(&effects, COLUMNS - 11).join("\n     "))
    }
}
