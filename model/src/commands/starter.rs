//! What the question file of a model's `starter` bounds guards, and one change that makes it fail.

use crate::embedded::{Model, Starter};
use crate::registry::custom::{Custom, Question};

impl Starter {
    /// Returns `None` if the configuration has other bounds.
    pub(super) fn of(custom: &Custom) -> Option<&'static Self> {
        Question::parse(custom.subject.name()).ok().filter(Question::has_starter_bounds)?;
        Model::named(custom.protocol).map(|model| &model.starter)
    }

    /// The comment at the top of the file.
    pub(super) fn introduction(&self) -> String {
        format!(
            "# With the starter bounds and Kafka 4.4's rules, this question passes. One unsafe change violates {}:\n\
             #   fencepost-model check --config FILE {}\n\
             # After you edit the file, try such a change again. If the question still passes, it guards nothing.\n\n",
            self.property, self.unsafe_change
        )
    }
}
