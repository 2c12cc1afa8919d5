//! Records what a target declares and which operations it skips. Both decide what a run tests, so a change in either
//! can hide a bug without failing any test.

use std::collections::BTreeSet;

use fencepost_fixtures::json;
use serde::{Deserialize, Serialize};

use crate::targets::Hello;

/// The names are plain text, so that a list still opens in a release that lacks one of them.
type Names = BTreeSet<String>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct TargetRecord {
    #[serde(skip_serializing_if = "Names::is_empty")]
    protocols: Names,
    #[serde(skip_serializing_if = "Names::is_empty")]
    kinds: Names,
    #[serde(skip_serializing_if = "Names::is_empty")]
    features: Names,
    #[serde(skip_serializing_if = "Names::is_empty")]
    unseen: Names,
    #[serde(skip_serializing_if = "Names::is_empty")]
    skipped: Names,
    /// These two are absent if they have their defaults.
    #[serde(skip_serializing_if = "Option::is_none")]
    replicas: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit_rule: Option<String>,
}

fn names(values: &impl Serialize) -> Names {
    serde_json::to_value(values).and_then(|names| json::from_value(&names)).expect("a set of names")
}

impl TargetRecord {
    pub(crate) fn new(hello: &Hello, skipped: Names) -> Self {
        Self {
            protocols: names(&hello.protocols),
            kinds: names(&hello.kinds),
            features: names(&hello.features),
            unseen: names(&hello.unseen),
            skipped,
            replicas: (hello.replicas < 3).then_some(hello.replicas),
            commit_rule: (!hello.commit_rule.is_default()).then(|| hello.commit_rule.to_string()),
        }
    }

    /// A run that is not whole may never have sent an operation that the target still skips.
    pub(super) fn changes(&self, now: &Self, is_whole: bool) -> Vec<String> {
        let mut changes = Vec::new();
        let mut note = |what: &str, these: &Names, others: &Names| {
            let names: Vec<_> = these.difference(others).map(|name| format!("`{name}`")).collect();
            if !names.is_empty() {
                changes.push(format!("the target {what} {}", names.join(", ")));
            }
        };
        for (key, before, after) in [
            ("protocols", &self.protocols, &now.protocols),
            ("kinds", &self.kinds, &now.kinds),
            ("features", &self.features, &now.features),
            ("unseen", &self.unseen, &now.unseen),
        ] {
            note(&format!("no longer declares, under {key},"), before, after);
            note(&format!("now declares, under {key},"), after, before);
        }
        note("now skips", &now.skipped, &self.skipped);
        if is_whole {
            note("no longer skips", &self.skipped, &now.skipped);
        }
        if self.replicas != now.replicas {
            changes.push("the target declares another number of replicas".to_owned());
        }
        if self.commit_rule != now.commit_rule {
            changes.push("the target declares another commit rule".to_owned());
        }
        changes
    }

    pub(super) fn updated(&self, mut now: Self, is_whole: bool) -> Self {
        if !is_whole {
            now.skipped.extend(self.skipped.iter().cloned());
        }
        now
    }
}
