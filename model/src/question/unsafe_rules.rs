//! The rules that `fixtures/bugs/costs.yaml` calls unsafe, as harms that a change adds.
//!
//! A check cannot show such a harm outside its own bounds, so the record fails it. A hunt repeats each harm that a model
//! shows, and needs the record only for the losses that only a cluster has shown.

use fencepost_bugs::{Bug, Cost};
use fencepost_engine::comparison;
use fencepost_engine::keys::text;
use fencepost_engine::program;
use fencepost_fixtures::service::Service;
use fencepost_registry::config::ComparedConfig;

use super::{Accepted, Harm, Policy, Ruling, harm_name};

/// A recorded harm of a rule that the design has and its baseline lacks.
#[derive(Clone)]
pub(crate) struct UnsafeRule {
    pub(crate) cost: &'static Cost,
    /// The harm and its cause, as a file accepts them.
    pub(crate) pair: Accepted,
    pub(crate) ruling: Ruling,
}

impl UnsafeRule {
    pub(crate) fn all(design: &ComparedConfig, baseline: &ComparedConfig, policy: &Policy) -> Vec<Self> {
        let mut all = Vec::new();
        for rule in &design.rules {
            if baseline.rules.iter().any(|old| old.name == rule.name && old.value == rule.value) {
                continue;
            }
            for cost in Cost::of(&rule.name, &text(&rule.value)).filter(|cost| cost.is_unsafe) {
                let pair = Accepted { harm: name_of(cost).to_owned(), cause: format!("rule-{}", rule.name) };
                all.push(Self { cost, ruling: policy.judge(Harm::Cost(&pair)), pair });
            }
        }
        all
    }

    /// True if no model shows the harm, so that no search can find it.
    pub(crate) fn needs_a_cluster(&self) -> bool {
        self.cost.harm.is_none()
    }

    /// The finding whose withdrawn patch has the rule.
    pub(crate) fn finding(&self) -> Option<&'static Bug> {
        let rule = self.cost.rule.split_once('=');
        Bug::findings().find(|finding| finding.patch_withdrawn.is_some() && finding.patch_rule.or(finding.rule) == rule)
    }

    /// The command that has the evidence.
    pub(crate) fn command(&self) -> String {
        match self.finding().filter(|_| self.needs_a_cluster()) {
            Some(finding) => format!("{} findings {}", program(), finding.name),
            None => format!("{} hunt {}/latest --rule {}", program(), self.cost.model, self.cost.rule),
        }
    }

    /// What happened on the cluster, in sentences. It is empty for a harm that a model shows.
    pub(crate) fn evidence(&self) -> &'static str {
        if !self.needs_a_cluster() {
            return "";
        }
        self.finding().and_then(|finding| finding.patch_withdrawn).unwrap_or_default()
    }

    /// True if this is the warning with which the other commands say the same.
    pub(crate) fn replaces(&self, warning: &str) -> bool {
        warning.strip_prefix(&self.cost.rule).is_some_and(|rest| rest.starts_with(" is no safe fix"))
    }
}

fn name_of(cost: &'static Cost) -> &'static str {
    let Some(words) = &cost.harm else { return harm_name(comparison::Harm::Loses) };
    if let Some(property) = words.strip_prefix("violates ") {
        return property;
    }
    let services = [Service::Leader, Service::Writes, Service::Deletion, Service::Reassignment];
    let mut harms = services.map(comparison::Harm::Lacks).into_iter().chain([comparison::Harm::Loses]);
    harm_name(harms.find(|harm| harm.to_string().starts_with(words)).expect("costs.yaml has a comparison's words"))
}
