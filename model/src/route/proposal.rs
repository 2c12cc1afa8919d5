//! The designs that the KIPs and their discussions proposed, under our names and under those of the sources.

use std::collections::BTreeMap;

use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use serde::Deserialize;

use super::{BugRun, designs};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Proposal {
    /// Bounds that show its flaw, or that exercise it if we know of none.
    pub configuration: String,
    /// The id of the property whose violation `show` opens.
    pub property: Option<String>,
    /// The rules with which the design that was taken replaces it, on the release that it was proposed for. A design that is
    /// a mutant needs none.
    #[serde(default)]
    taken: BTreeMap<String, String>,
    /// What the KIP or its discussion calls it, where that is not our name in another spelling.
    #[serde(default)]
    names: Vec<String>,
    /// A source, and the reason that it gives against the design. A reason of our own never goes here.
    reason: Option<[String; 2]>,
}

/// Removes the letter case, the separators and the class from a name such as `KafkaConsumer#seekToNearest()`.
fn bare(name: &str) -> String {
    let method = name.rsplit('#').next().unwrap_or(name);
    method.to_lowercase().replace(['-', '_', ' ', '(', ')', ','], "")
}

impl Proposal {
    /// The design with our name for it. A method's parameters matter only if they tell two designs apart.
    pub fn named(name: &str) -> Option<(&'static str, &'static Self)> {
        let find = |wanted: &str| Self::names().find(|(spelling, _)| bare(spelling) == bare(wanted));
        let (_, ours) = find(name).or_else(|| find(name.strip_suffix(')')?.split_once('(')?.0))?;
        Some((ours, &designs().proposals[ours]))
    }

    /// Each name of each design, with our name for that design.
    pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
        let all = designs().proposals.iter();
        all.flat_map(|(ours, one)| [ours].into_iter().chain(&one.names).map(|name| (name.as_str(), ours.as_str())))
    }

    /// The design that was taken instead, within the bounds of this one's `question`.
    pub(crate) fn taken(&self, question: &Question) -> Question {
        let mut taken = Question { base: Name { mutant: None, ..question.parts() }.to_string(), ..question.clone() };
        taken.rules.extend(self.taken.clone());
        taken
    }

    /// The run that shows its flaw.
    pub(crate) fn run(&self) -> Option<BugRun> {
        Some(BugRun::new(&self.configuration, self.property.as_ref()?, None))
    }

    /// What its KIP or discussion says against it, after the name of that source.
    pub(crate) fn reason(&self) -> Option<String> {
        self.reason.as_ref().map(|[source, reason]| format!("{source}: {reason}"))
    }
}
