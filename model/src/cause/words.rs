//! A cause in words, as a name, and as the keys of a JSON report.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Cause, Diagnosis, Repair};

const LATER: &str = "that is known only from later releases";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Length {
    /// A few words that follow a violation.
    Short,
    /// A line that stands alone.
    Long,
}

impl Diagnosis {
    /// Returns `None` for a new cause, unless it is a bug that the user has brought back.
    pub(crate) fn words(&self, length: Length) -> Option<String> {
        let (violated, cause) = (format!("{} is violated", self.property), self.known().unwrap_or(&self.cause));
        let (short, long) = match (cause, cause.reported_finding()) {
            _ if self.came_later => (format!("a cause {LATER}"), format!("{violated} in the model, in a way {LATER}")),
            (_, Some(finding)) => {
                let title = cause.limit().map_or(finding.title, |limit| limit.title);
                (format!("finding {}", finding.name), format!("Known finding {}: {title}", finding.name))
            }
            (Cause::FixedInKafka(bug, _), _) => {
                // An id that is not a Jira issue names the fix.
                let noun = if bug.name.starts_with("KAFKA-") { "Kafka bug " } else { "Kafka's bug before " };
                let name = format!("{}{}", if bug.is_withdrawn() { "" } else { noun }, bug.label());
                let change = if bug.is_withdrawn() { "has a planted bug that resembles" } else { "lacks the fix of" };
                let undone = |_| format!("{violated}, because the design {change} {}", bug.name);
                (name.clone(), format!("{}: {}", self.undone.as_ref().map_or(name, undone), bug.title))
            }
            (Cause::Limit(limit), _) => {
                let name = if limit.is_reported() { format!(" [{}]", limit.name) } else { String::new() };
                (format!("a known limit. {}", limit.title), format!("Known limit: {}{name}", limit.title))
            }
            (Cause::Permitted(when), _) => {
                (format!("Kafka permits that {when}"), format!("Permitted by the settings: {violated} {when}"))
            }
            _ => return None,
        };
        Some(if length == Length::Short { short } else { long })
    }

    pub(crate) fn name(&self) -> String {
        self.cause.name(self.property)
    }

    /// Equal for two violations with the same known cause.
    pub(crate) fn known_name(&self) -> Option<String> {
        Some(self.known()?.name(self.property))
    }

    /// The name under which users know the cause.
    pub(crate) fn label(&self) -> Option<String> {
        self.known().map(Cause::label)
    }

    /// The name after `fails because`. Returns `None` if a file has no name for the cause, or must not blame its release.
    pub(crate) fn name_in_file(&self) -> Option<String> {
        let bug = self.kafka_bug().filter(|bug| !bug.is_withdrawn()).map(|bug| bug.name.to_owned());
        let has_name =
            !self.came_later && !matches!(self.cause, Cause::Design(Repair::Patch) | Cause::Several | Cause::Unknown);
        bug.or_else(|| has_name.then(|| self.name()))
    }
}

/// The keys of a JSON report that name a cause.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct CauseKeys {
    /// The cause's name, or else the property's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) cause: Option<String>,
    /// True if the cause came into Kafka after the release that was checked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) came_later: Option<bool>,
    /// The name of our finding.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) finding: Option<String>,
    /// The id of a bug in Kafka's history.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) kafka_bug: Option<String>,
    /// The description of a known limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) known_limit: Option<String>,
    /// The situation in which the settings permit the violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) permitted: Option<String>,
}

impl CauseKeys {
    pub(crate) fn of(diagnosis: &Diagnosis) -> Self {
        let known = diagnosis.known().unwrap_or(&Cause::Unknown);
        let bug = known.kafka_bug().filter(|bug| diagnosis.undone.is_none() || !bug.is_withdrawn());
        Self {
            cause: (!diagnosis.came_later).then(|| diagnosis.name()),
            came_later: diagnosis.came_later.then_some(true),
            finding: known.reported_finding().map(|finding| finding.name.to_owned()),
            kafka_bug: bug.map(|bug| bug.name.to_owned()),
            known_limit: known.limit().map(|limit| limit.title.to_owned()),
            permitted: known.permitted().map(str::to_owned),
        }
    }
}

impl Cause {
    /// The name under which users know it, if it is a known cause.
    pub(crate) fn label(&self) -> String {
        let reported = self.reported_finding().or(self.limit().filter(|limit| limit.is_reported()));
        reported.map_or_else(|| self.name(""), |bug| bug.name.to_owned())
    }

    /// Its name in a hunt. A cause without one takes that of the violated property.
    pub fn name(&self, property: &str) -> String {
        match self {
            Self::Finding(finding) => finding.name.to_owned(),
            Self::FixedInKafka(bug, _) => bug.name.to_owned(),
            Self::Design(Repair::Mutant(mutant)) => mutant.clone(),
            Self::Design(Repair::Patch) => "patch".to_owned(),
            Self::Design(Repair::Rule { key, .. }) => format!("rule-{key}"),
            Self::Limit(limit) => limit.cause_name().to_owned(),
            Self::Permitted(when) => format!("permitted-{}", when.replace(|c: char| !c.is_alphanumeric(), "-")),
            Self::Several | Self::Unknown => property.to_owned(),
        }
    }
}
