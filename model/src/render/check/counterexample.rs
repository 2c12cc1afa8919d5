//! A counterexample as text.

use fencepost_fixtures::program::wrap;

use crate::check::counterexample::Counterexample;
use crate::render::text::{COLUMNS, numbered, paragraph};

impl Counterexample {
    pub(crate) fn text(&self) -> String {
        let explanation = self.explanation.as_ref().map(|(heading, why)| paragraph(&format!("{heading} {why}")));
        format!("{}{}{}", self.numbered(), paragraph(&self.harm), explanation.unwrap_or_default())
    }

    fn numbered(&self) -> String {
        let step = |(action, effects): &(String, String)| match wrap(action, COLUMNS - 6).join("\n") {
            action if effects.is_empty() => action,
            action if action.len() + effects.len() + 11 <= COLUMNS => format!("{action}  => {effects}"),
            action => format!("{action}\n  => {}", wrap(effects, COLUMNS - 11).join("\n     ")),
        };
        numbered(&self.steps.iter().map(step).collect::<Vec<_>>())
    }
}
