//! The claims that a setting prevents a bug, or fails to. A claim counts only on the lines where a run has checked it: the
//! bug's demo (`model/data/results/demos.json`), or a search of the bug's own configuration (`model/data/results/claims.json`, from `crate::record`).
//! The exception is a setting that keeps Kafka from starting a feature which the bug needs. No run can check that claim,
//! because Kafka refuses its first request.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::{Feature, release_table};

use super::{lines, runs};
use crate::embedded::Model;
use crate::settings::Effect;
use fencepost_bugs::{Bug, Status};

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

pub fn key(condition: &str, effect: Effect) -> String {
    format!("{} {condition}", if effect == Effect::RulesOut { "not if" } else { "even if" })
}

/// The bug's conditions on Kafka's settings, checked or not.
pub fn claims_of(bug: &Bug) -> Vec<(&'static str, Effect)> {
    let with = |conditions: &[&'static str], effect| conditions.iter().map(|one| (*one, effect)).collect::<Vec<_>>();
    if bug.status == Status::Past {
        let mut of_protocol = Model::named(bug.protocol).map_or_default(|model| model.off_if.to_vec());
        of_protocol.retain(|condition| !bug.despite.contains(condition));
        return [with(&of_protocol, Effect::RulesOut), with(&bug.ruled_out_by, Effect::RulesOut)].concat();
    }
    [
        with(&bug.ruled_out_by, Effect::RulesOut),
        with(&bug.rarer_with, Effect::MakesRarer),
        with(&bug.despite, Effect::None),
    ]
    .concat()
}

/// The feature that the bug needs, and that is not in use under this condition.
pub fn unused_feature(bug: &Bug, condition: &str) -> Option<&'static Feature> {
    let (id, _) = UNUSED_IF.iter().find(|(id, own)| *own == condition && bug.needed_features().contains(id))?;
    release_table().features.iter().find(|feature| feature.id == *id)
}

/// The lines on which a run has confirmed the claim. Where the demo and the model differ, the demo decides.
pub fn checked_on(bug: &Bug, condition: &str, effect: Effect) -> Vec<KafkaRelease> {
    let by_model = searched().get(bug.name).and_then(|claims| claims.get(&key(condition, effect)));
    let is_confirmed = |line: &KafkaRelease| {
        let by_demo = by_demo(bug.name, condition, effect, *line);
        by_demo.unwrap_or_else(|| by_model.is_some_and(|all| all.split(' ').any(|one| one == line.minor())))
    };
    lines().into_iter().filter(is_confirmed).collect()
}

/// True if the demo has confirmed the claim on this line.
pub(crate) fn cluster_confirms(bug: &Bug, condition: &str, effect: Effect, line: KafkaRelease) -> bool {
    by_demo(bug.name, condition, effect, line) == Some(true)
}

/// True if the demo has shown the bug on some release, although this condition was met.
pub(crate) fn refutes(bug: &Bug, condition: &str) -> bool {
    runs(bug.name).any(|(_, run)| run.ruled_out_by.get(condition) == Some(&false))
}

fn by_demo(name: &str, condition: &str, effect: Effect, line: KafkaRelease) -> Option<bool> {
    let (_, run) = runs(name).find(|(ran, _)| ran.shares_branch(line))?;
    match effect {
        Effect::RulesOut => run.ruled_out_by.get(condition).copied(),
        _ => run.despite.iter().any(|seen| seen == condition).then_some(true),
    }
}
