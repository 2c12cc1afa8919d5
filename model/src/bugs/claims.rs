//! The claims that a setting prevents a bug, or fails to. A claim counts only on the lines where a run has checked it: the
//! bug's demo (`model/data/results/demos.json`), or a search of the bug's own configuration (`model/data/results/claims.json`, from `crate::record`).
//! The exception is a setting that keeps Kafka from starting a feature which the bug needs. No run can check that claim,
//! because Kafka refuses its first request.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::{Feature, release_table};

use super::{Known, lines, runs};
use crate::embedded::Model;
use crate::settings::Effect;

/// Each feature with a condition under which no request reaches its code.
const UNUSED_IF: [(&str, &str); 6] = [
    ("KIP-405", "remote.log.storage.system.enable is false"),
    ("KIP-848", "group.coordinator.rebalance.protocols lacks consumer"),
    ("KIP-848", "group.protocol is classic"),
    ("KIP-1071", "group.coordinator.rebalance.protocols lacks streams"),
    ("KIP-1071", "group.protocol is classic"),
    ("KIP-1071", "group.protocol is consumer"),
];

/// By the bug's name and the claim's key, the lines on which the model confirms it, with spaces between them.
pub(crate) type Searched = BTreeMap<String, BTreeMap<String, String>>;

fn searched() -> &'static Searched {
    static SEARCHED: LazyLock<Searched> = LazyLock::new(|| {
        serde_json::from_str(include_str!("../../data/results/claims.json")).expect("the results are valid")
    });
    &SEARCHED
}

pub(crate) fn key(condition: &str, effect: Effect) -> String {
    format!("{} {condition}", if effect == Effect::RulesOut { "not if" } else { "even if" })
}

impl Known {
    /// Its conditions on Kafka's settings, checked or not.
    pub(crate) fn claims(self) -> Vec<(&'static str, Effect)> {
        match self {
            Self::Finding(finding) => {
                let lists = [
                    (finding.ruled_out_by, Effect::RulesOut),
                    (finding.rarer_with, Effect::MakesRarer),
                    (finding.despite, Effect::None),
                ];
                lists.into_iter().flat_map(|(all, effect)| all.iter().map(move |one| (*one, effect))).collect()
            }
            Self::Fixed(bug) => {
                let of_protocol =
                    Model::named(&bug.protocol).into_iter().flat_map(|model| model.off_if.iter().copied());
                let of_protocol = of_protocol.filter(|condition| bug.despite.iter().all(|other| other != condition));
                of_protocol
                    .chain(bug.ruled_out_by.iter().map(String::as_str))
                    .map(|one| (one, Effect::RulesOut))
                    .collect()
            }
            Self::Limit(..) => Vec::new(),
        }
    }

    /// The feature that the bug needs, and that is not in use under this condition.
    pub(crate) fn unused_feature(self, condition: &str) -> Option<&'static Feature> {
        let (id, _) = UNUSED_IF.iter().find(|(id, own)| *own == condition && self.features().contains(id))?;
        release_table().features.iter().find(|feature| feature.id == *id)
    }

    /// The lines on which a run has confirmed the claim. Where the demo and the model differ, the demo decides.
    pub(crate) fn checked_on(self, condition: &str, effect: Effect) -> Vec<KafkaRelease> {
        let name = self.name();
        let by_model = searched().get(&name).and_then(|claims| claims.get(&key(condition, effect)));
        let is_confirmed = |line: &KafkaRelease| {
            let by_demo = by_demo(&name, condition, effect, *line);
            by_demo.unwrap_or_else(|| by_model.is_some_and(|all| all.split(' ').any(|one| one == line.minor())))
        };
        lines().into_iter().filter(is_confirmed).collect()
    }

    /// True if the demo has confirmed the claim on this line.
    pub(crate) fn cluster_confirms(self, condition: &str, effect: Effect, line: KafkaRelease) -> bool {
        by_demo(&self.name(), condition, effect, line) == Some(true)
    }

    /// True if the demo has shown the bug on some release, although this condition was met.
    pub(crate) fn refutes(self, condition: &str) -> bool {
        runs(&self.name()).any(|(_, run)| run.ruled_out_by.get(condition) == Some(&false))
    }
}

fn by_demo(name: &str, condition: &str, effect: Effect, line: KafkaRelease) -> Option<bool> {
    let (_, run) = runs(name).find(|(ran, _)| ran.shares_branch(line))?;
    match effect {
        Effect::RulesOut => run.ruled_out_by.get(condition).copied(),
        _ => run.despite.iter().any(|seen| seen == condition).then_some(true),
    }
}
