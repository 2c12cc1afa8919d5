//! The configurations that the summary of one bug compares. They have the columns of a KIP's table.

use fencepost_core::registry::Registry;
use fencepost_core::registry::custom::{Question, QuestionError};
use fencepost_fixtures::variants::KafkaRelease;

use super::kip::today;
use super::{Column, NamedBug, changed, release_of};

#[derive(Clone, Debug)]
pub(crate) struct BugTable {
    pub(crate) bug: NamedBug,
    /// The full name of the design with the bug.
    pub(crate) before: String,
    /// That design with only the bug's fix.
    pub(crate) with: Option<String>,
    /// The latest release within the same bounds. `None` if its model cannot have them.
    pub(crate) latest: Option<String>,
    /// The user's changes, if they have an effect. Their `base` means nothing.
    pub(crate) changes: Option<Question>,
}

impl BugTable {
    /// `name` is what the user typed, and `changes` has the user's bounds, conditions and walks.
    pub(crate) fn of(
        bug: NamedBug,
        name: &str,
        changes: &Question,
        registry: &Registry,
    ) -> Result<Self, QuestionError> {
        let (before, changes) = changed(&bug.shortest.configuration, name, changes, registry)?;
        let is_latest = release_of(registry.resolve(&before)?.as_ref()) == Some(KafkaRelease::latest());
        let latest = if is_latest { Some(before.clone()) } else { today(&before, registry).ok() };
        Ok(Self { with: bug.with_fix(&before, registry)?, bug, before, latest, changes })
    }

    pub(crate) fn column(&self, column: Column) -> Option<&String> {
        match column {
            Column::Before => Some(&self.before),
            Column::With => self.with.as_ref(),
            Column::Latest => self.latest.as_ref(),
        }
    }

    /// The columns to print. The latest release is not repeated if it is the design with the bug.
    pub(crate) fn columns(&self) -> impl Iterator<Item = (Column, &String)> {
        let latest = self.latest.iter().filter(|name| **name != self.before).map(|name| (Column::Latest, name));
        [(Column::Before, &self.before)]
            .into_iter()
            .chain(self.with.iter().map(|name| (Column::With, name)))
            .chain(latest)
    }
}
