//! What is known about each bug in Kafka, and which run shows it.
//!
//! | module | subject |
//! |---|---|
//! | `runs` | the recorded results of the demos |
//! | `presence` | whether a release has a finding |
//! | `claims` | the releases on which a claim about a setting was checked |
//! | `search` | the bugs that a word or a log line refers to |

pub(crate) mod claims;
#[cfg(test)]
mod laws;
pub(crate) mod presence;
mod search;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::bug_names::normalized;
use fencepost_fixtures::variants::history::{Bug, release_table};
use fencepost_registry::findings::Finding;
use fencepost_registry::names::Name;
use fencepost_registry::variant_of_release;

pub(crate) use self::presence::{Evidence, Presence, Setup};
pub(crate) use self::search::{Match, search};
use crate::cause::Limit;
pub(crate) use crate::demos::{DemoResult, runs, runs_of_fixed};
use crate::embedded::{MODELS, Model};

/// A bug that the programs can name.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Known {
    /// fencepost found it. Kafka may have fixed it since.
    Finding(&'static Finding),
    /// Kafka has fixed it, or has an issue for it.
    Fixed(&'static Bug),
    /// A known violation without a finding, and its model.
    Limit(&'static Limit, &'static str),
}

impl Known {
    /// The findings by rank, and then the bugs that Kafka has fixed, and the known limits.
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let limits = MODELS
            .iter()
            .map(Model::name)
            .flat_map(|protocol| Limit::all(protocol).iter().map(move |limit| Self::Limit(limit, protocol)));
        Finding::all().map(Self::Finding).chain(release_table().bugs.iter().map(Self::Fixed)).chain(limits)
    }

    /// Accepts every name that a report, a page or a script prints, in any letter case. A demo or a fix that several
    /// findings share stands for the most harmful one.
    pub(crate) fn named(name: &str) -> Option<Self> {
        let wanted = normalized(Limit::successors(name).first().map_or(name, String::as_str));
        let is_own = |known: &Self| [known.name(), known.cause_name()].iter().any(|own| normalized(own) == wanted);
        let own = Self::all().find(is_own).map(|known| match known {
            Self::Limit(limit, _) => limit.finding().map_or(known, Self::Finding),
            other => other,
        });
        let has_other_name = |finding: &&Finding| finding.other_names().any(|one| normalized(one) == wanted);
        let by_harm = |finding: &&Finding| finding.rank;
        own.or_else(|| Finding::all().filter(has_other_name).min_by_key(by_harm).map(Self::Finding))
    }

    pub(crate) fn name(self) -> String {
        match self {
            Self::Finding(finding) => finding.name.to_owned(),
            Self::Fixed(bug) => bug.id.clone(),
            Self::Limit(limit, _) => limit.report.as_ref().map_or_else(|| limit.name(), |report| report.name.clone()),
        }
    }

    /// Its name in a hunt's results and in a question file.
    pub(crate) fn cause_name(self) -> String {
        if let Self::Limit(limit, _) = self { limit.name() } else { self.name() }
    }

    /// The first fixed release of each branch.
    pub(crate) fn fixed_in(self) -> Vec<KafkaRelease> {
        match self {
            Self::Finding(finding) => finding.fixed_in(),
            Self::Fixed(bug) => bug.fixed.clone(),
            Self::Limit(..) => Vec::new(),
        }
    }

    /// The ids of the features without which a cluster cannot have it.
    pub(crate) fn features(self) -> Vec<&'static str> {
        match self {
            Self::Finding(finding) => finding.features.to_vec(),
            Self::Fixed(bug) => {
                bug.features.iter().chain(bug.feature().map(|one| &one.id)).map(String::as_str).collect()
            }
            Self::Limit(limit, _) => limit.report.iter().flat_map(|one| &one.features).map(String::as_str).collect(),
        }
    }

    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Finding(finding) => finding.title,
            Self::Fixed(bug) => &bug.title,
            Self::Limit(limit, _) => &limit.cause,
        }
    }
}

/// The first release of each line that the models know, in order.
pub(crate) fn lines() -> Vec<KafkaRelease> {
    KafkaRelease::lines().collect()
}

/// Such as "2.8, 3.9 to 4.4".
pub(crate) fn in_words(releases: &[KafkaRelease]) -> String {
    let is_given = |line: &KafkaRelease| releases.iter().any(|release| release.shares_branch(*line));
    let all = lines();
    let ranges = all.split(|line| !is_given(line)).filter_map(|range| match range {
        [] => None,
        [only] => Some(only.minor()),
        [first, .., last] => Some(format!("{} to {}", first.minor(), last.minor())),
    });
    ranges.collect::<Vec<_>>().join(", ")
}

pub(crate) fn is_modelled(protocol: &str, release: KafkaRelease) -> bool {
    variant_of_release(protocol, &release.to_string()).is_some()
}

/// The configuration and the property that show a bug that Kafka has fixed: in `wanted` if the model has it there, and
/// otherwise in the latest release that does.
pub(crate) fn counterexample(bug: &'static Bug, wanted: Option<KafkaRelease>) -> Option<(String, &'static str)> {
    let [bounds, property] = bug.shown_by.as_ref()?;
    let mut candidates = wanted.into_iter().chain(lines().into_iter().rev()).chain([bug.since]);
    let release = candidates.find(|release| bug.affects(*release) && is_modelled(&bug.protocol, *release))?;
    // A mutant in the name replaces the release's other mutants, which could have shorter counterexamples.
    let name = Name { protocol: &bug.protocol, variant: &release.to_string(), mutant: bug.mutant.as_deref(), bounds };
    Some((name.to_string(), property))
}

#[cfg(test)]
mod tests;
