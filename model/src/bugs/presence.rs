//! Whether a release has a finding. Only a run shows that it does. Only a run, a fix or a missing feature shows that it does not.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::LazyLock;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;

use crate::demos::{DemoResult, runs};

/// Where a release of Kafka has shown a bug. The strongest evidence comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Setup {
    Cluster,
    ScriptedController,
    Classes,
}

impl Setup {
    /// The releases that have shown the finding in each setup.
    pub(crate) fn showing(finding: &Bug) -> [(Self, Vec<KafkaRelease>); 3] {
        let named = |names: &[&str]| -> Vec<_> {
            names.iter().map(|name| KafkaRelease::named(name).expect("a known release")).collect()
        };
        let demos = runs(finding.name).filter(|(_, run)| run.bug == DemoResult::Present).map(|(ran, _)| ran);
        let mut on_cluster: Vec<_> = demos.chain(named(&finding.cluster)).collect();
        on_cluster.sort_unstable();
        on_cluster.dedup();
        [
            (Self::Classes, named(&finding.classes)),
            (Self::Cluster, on_cluster),
            (Self::ScriptedController, named(&finding.scripted)),
        ]
    }
}

impl fmt::Display for Setup {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Cluster => "a running cluster",
            Self::ScriptedController => "a running broker with a scripted controller",
            Self::Classes => "Kafka's code in a test harness",
        })
    }
}

/// One reason to say that a release has a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    Model,
    Sources,
    Run(Setup, KafkaRelease),
}

impl Evidence {
    /// Its released form in a JSON report.
    pub(crate) fn id(self) -> String {
        match self {
            Self::Model => "model".to_owned(),
            Self::Sources => "Kafka's sources".to_owned(),
            Self::Run(Setup::Cluster, release) => format!("cluster ({release})"),
            Self::Run(Setup::ScriptedController, release) => format!("scripted controller ({release})"),
            Self::Run(Setup::Classes, release) => format!("classes ({release})"),
        }
    }
}

impl fmt::Display for Evidence {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Model => formatter.write_str("the model"),
            Self::Sources => formatter.write_str("Kafka's source code"),
            Self::Run(setup, release) => write!(formatter, "{setup} ({release})"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Presence {
    Present(Vec<Evidence>),
    /// With the reason.
    Absent(String, Option<Setup>),
    /// With the reason.
    Unknown(String),
}

impl Presence {
    /// What the recorded runs and the model of the release show.
    pub(crate) fn of(finding: &Bug, release: KafkaRelease) -> Self {
        let recorded = Self::recorded(finding, release);
        if matches!(recorded, Self::Absent(..)) || !model_shows(finding.name, release) {
            return recorded;
        }
        Self::Present([Evidence::Model].into_iter().chain(recorded.evidence().iter().copied()).collect())
    }

    /// Only the model shows a known limit.
    pub(crate) fn of_limit(limit: &Bug, release: KafkaRelease) -> Self {
        match release.missing_features().find(|feature| limit.features.contains(&feature.id.as_str())) {
            Some(feature) => Self::Absent(format!("it lacks {} ({})", feature.title, feature.id), None),
            None if model_shows(limit.name, release) => Self::Present(vec![Evidence::Model]),
            None => Self::Unknown("no model of this release has its steps".to_owned()),
        }
    }

    /// What the recorded runs of Kafka show.
    pub fn recorded(finding: &Bug, release: KafkaRelease) -> Self {
        if let Some(feature) =
            release.missing_features().find(|feature| finding.features.contains(&feature.id.as_str()))
        {
            return Self::Absent(format!("it lacks {} ({})", feature.title, feature.id), None);
        }
        if finding.is_fixed_in(release) {
            return Self::Absent(format!("fixed in {}", finding.fixed_releases()), None);
        }
        let with = |outcome| runs(finding.name).filter(move |(_, run)| run.bug == outcome).map(|(ran, _)| ran);
        let setups = Setup::showing(finding).into_iter();
        let shown: Vec<_> = setups.flat_map(|(setup, all)| all.into_iter().map(move |ran| (setup, ran))).collect();

        // A run covers its line, unless a patch release between the two has changed the finding's protocol.
        let since = finding.stated_since;
        let covers = |ran: KafkaRelease| {
            let is_unchanged = !finding.is_fixed_in(ran)
                && ran.differences(release).iter().all(|row| row.protocol != Some(finding.protocol));
            ran.shares_branch(release) && is_unchanged && since.is_none_or(|since| (since <= ran) == (since <= release))
        };
        let evidence = shown.iter().filter(|(_, ran)| covers(*ran)).map(|(setup, ran)| Evidence::Run(*setup, *ran));
        let (evidence, absent) = (evidence.collect::<Vec<_>>(), with(DemoResult::Absent).find(|ran| covers(*ran)));
        match absent {
            Some(ran) if ran == release || evidence.is_empty() => {
                Self::Absent(format!("its demo ran on {ran} without the bug"), Some(Setup::Cluster))
            }
            _ if !evidence.is_empty() => Self::Present(evidence),
            _ => {
                let nearby = shown.iter().rfind(|(_, ran)| ran.shares_branch(release));
                let nearby = nearby.map(|(_, ran)| format!("it is in {ran}, which differs from this release"));
                let failed = runs(finding.name).filter(|(ran, _)| ran.shares_branch(release));
                let failed = || failed.filter_map(|(ran, run)| Some(format!("on {ran}, {}", run.why.as_ref()?))).last();
                let older =
                    || since.filter(|since| release < *since).map(|since| format!("its code dates from {since}"));
                Self::Unknown(nearby.or_else(failed).or_else(older).unwrap_or_else(|| "nothing was run".to_owned()))
            }
        }
    }

    pub(crate) fn evidence(&self) -> &[Evidence] {
        if let Self::Present(evidence) = self { evidence } else { &[] }
    }

    pub fn word(&self) -> &'static str {
        match self {
            Self::Present(_) => "present",
            Self::Absent(..) => "absent",
            Self::Unknown(_) => "unknown",
        }
    }

    /// The strongest kind of evidence, in words that fit a range of releases.
    pub(crate) fn best_ground(&self) -> String {
        let setups =
            self.evidence().iter().filter_map(|one| if let Evidence::Run(setup, _) = one { Some(setup) } else { None });
        match self {
            Self::Present(_) => setups.min().map_or_else(|| "only the model".to_owned(), ToString::to_string),
            Self::Absent(_, Some(setup)) => setup.to_string(),
            Self::Absent(reason, None) => reason.clone(),
            Self::Unknown(_) => "no run decides".to_owned(),
        }
    }

    /// The evidence, or the reason.
    pub(crate) fn grounds(&self) -> String {
        match self {
            Self::Present(evidence) => evidence.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
            Self::Absent(reason, _) | Self::Unknown(reason) => reason.clone(),
        }
    }
}

/// By a finding's name, the releases at which its model starts and stops to show it, in turn.
type Shown = BTreeMap<String, Vec<KafkaRelease>>;

/// True if the model of the release has the finding or the known limit, as `crate::record` has found.
pub fn model_shows(name: &str, release: KafkaRelease) -> bool {
    static SHOWN: LazyLock<Shown> = LazyLock::new(|| {
        serde_json::from_str(include_str!("../../data/results/presence.json")).expect("the results are valid")
    });
    SHOWN.get(name).is_some_and(|changes| changes.partition_point(|change| *change <= release) % 2 == 1)
}
