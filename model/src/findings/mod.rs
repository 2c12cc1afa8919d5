//! The bugs that fencepost has found in released Kafka. One table feeds the `findings` command, the browser pages and
//! `docs/findings/README.md`.

mod table;

use serde::Serialize;

pub use table::FINDINGS;

/// The latest Kafka release that the models describe.
pub(crate) const LATEST_RELEASE: &str = "4.4";

/// A bug in released Kafka.
#[derive(Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The name of its page, such as `lost-ack`.
    pub name: &'static str,
    /// The bug's short id in the protocol pages under `docs/`, if it has one.
    pub alias: Option<&'static str>,
    /// The bug in one line.
    pub title: &'static str,
    /// The consequence for users.
    pub impact: &'static str,
    /// The configuration that shows it best.
    pub configuration: &'static str,
    /// A smaller configuration that reaches the bug, but stops before its worst harm.
    smaller_configuration: Option<&'static str>,
    /// The ids of the properties that the bug violates in `configuration`. The first describes the harm to users.
    pub properties: &'static [&'static str],
    /// The shortest path to a violation of the first property.
    pub path: &'static str,
    pub(crate) notes: Notes,
}

/// What an operator or a Kafka committer needs to know about a finding.
#[derive(Debug, Serialize)]
pub(crate) struct Notes {
    pub(crate) protocol: &'static str,
    /// The one rule that fixes the bug, and its fixed value.
    pub(crate) rule: Option<(&'static str, &'static str)>,
    /// Terms on bounds and Kafka settings, without which the bug cannot happen. `model/causes/README.md` has the syntax.
    pub(crate) needs: &'static str,
    pub(crate) conditions: &'static str,
    pub(crate) cause: &'static str,
    pub(crate) workaround: Option<&'static str>,
    pub(crate) fix: &'static str,
    /// Related Jira issues. None of them reports the bug.
    pub(crate) related: &'static [&'static str],
    /// The releases whose classes showed the bug.
    pub(crate) classes: &'static [&'static str],
    /// The releases whose running brokers showed the bug.
    pub(crate) cluster: &'static [&'static str],
    /// The argument of `conformance/drivers/kafka-broker/demo`, if a script shows the bug on running brokers.
    pub(crate) demo: Option<&'static str>,
}

impl Finding {
    /// Looks a finding up by its name or short id, in any letter case.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        FINDINGS.iter().find(|finding| {
            finding.alias.into_iter().chain([finding.name]).any(|known| known.eq_ignore_ascii_case(name))
        })
    }

    /// All findings, most harmful first. Unlike [`FINDINGS`], they include those that no model shows.
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        FINDINGS.iter().flat_map(|modelled| {
            let next = table::UNMODELLED.iter().filter(|(after, _)| *after == modelled.name);
            [modelled].into_iter().chain(next.map(|(_, finding)| finding))
        })
    }

    /// Its position in [`Self::all`].
    pub(crate) fn rank(&self) -> usize {
        Self::all().take_while(|other| other.name != self.name).count()
    }

    /// The releases that showed the bug, in words.
    pub(crate) fn seen_in(&self) -> String {
        let places = [("the classes of", self.notes.classes), ("running brokers of", self.notes.cluster)];
        let places = places.iter().filter(|(_, releases)| !releases.is_empty());
        places.map(|(place, releases)| format!("{place} {}", releases.join(", "))).collect::<Vec<_>>().join("; ")
    }

    pub(crate) fn shows_in(&self, configuration: &str) -> bool {
        self.configuration == configuration || self.smaller_configuration == Some(configuration)
    }

    /// Its page, relative to the repository's root.
    #[must_use]
    pub fn page(&self) -> String {
        format!("docs/findings/{}.md", self.name)
    }
}
