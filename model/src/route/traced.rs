//! The run that a bug's traces record.
//!
//! The design of a bug in Kafka's history has only that bug. Its trace has the same steps in a whole release, so that this
//! release passes it.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use fencepost_registry::release::Release;

use super::{NamedBug, Violation, designs, in_release};
use crate::bugs::{is_modelled, lines};
use crate::cause::{Case, Diagnoser, Repair};

impl NamedBug {
    /// For a bug in Kafka's history, the last release at which the design changes while it has the bug. `None` if no
    /// release's design has it.
    pub(crate) fn release(&self) -> Option<KafkaRelease> {
        let bug = self.past()?;
        let changes = Bug::past().filter(|other| other.protocol == bug.protocol);
        let changes = changes.flat_map(|other| other.fixed_in.iter().copied().chain([other.since]));
        changes.chain(lines()).filter(|release| bug.is_played_in(*release)).max()
    }

    /// Moves the opened [`Self::shortest`] run to [`Self::release`], if there is one. The error is a sentence.
    pub(crate) fn traced(&self, shortest: &Violation, registry: &Registry) -> Result<Violation, String> {
        let Some((bug, release)) = self.past().zip(self.release()) else { return Ok(shortest.clone()) };
        let case = self.moved_to(bug, release, shortest, registry);
        let case = case.ok_or_else(|| format!("The steps of {} do not show it in Kafka {release}.", bug.name))?;
        let instance = registry.configure(case.config.question()).map_err(|error| error.to_string())?.instance;
        Ok(Violation { instance, path: case.path, property: shortest.property })
    }

    /// The same steps under the rules and all the bugs of the release, if they show the violation there.
    fn moved_to(&self, bug: &Bug, release: KafkaRelease, shortest: &Violation, registry: &Registry) -> Option<Case> {
        let protocol = &bug.protocol;
        let (configuration, path) = match designs().exported.get(bug.name) {
            Some([bounds, path]) => (format!("{protocol}/{release}/{bounds}"), path.parse().expect("a valid path")),
            None => (self.shortest.configuration.clone(), shortest.path.clone()),
        };
        let own = registry.resolve(&configuration).ok()?;
        // If the release's model lacks the bug, a later release without its newer fixes stands for it.
        let later = lines().into_iter().filter(|line| *line > release);
        let start =
            [release].into_iter().chain(later).find(|it| is_modelled(protocol, *it) && bug.is_modelled_in(*it))?;
        let mut question = in_release(&Question::parse(&configuration).ok()?, start, registry).ok()?;
        question.bounds.extend(Release::of(protocol, &start.to_string())?.missing_bounds());
        let newer = release.bugs().filter(|other| other.protocol == *protocol && !other.affects(start));
        let newer = newer.filter(|other| Repair::of(other).is_some() && !other.is_withdrawn());
        question.rules.extend(newer.map(|other| (other.name.to_owned(), "undone".to_owned())));
        let script = own.stored_script(&path).ok()?;
        Diagnoser::quick(registry).case(question, own.find_property(shortest.property).ok()?, &script)
    }
}
